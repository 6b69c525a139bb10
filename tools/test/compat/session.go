package main

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	"nervix/tools/harness/launch"
	"nervix/tools/harness/release"
)

// script has the commands of a session, one a line, and the files beside them.
//
//go:embed session.txtar
var script []byte

// stepPatience bounds one command.
const stepPatience = time.Minute

// step is one command with its answer: standard output, standard error behind "2> ", and the exit code
// unless it is 0.
type step struct {
	command string
	answer  []string
}

// played is what a session gave.
type played struct {
	steps   []step
	metrics []string
}

// play runs the script with the clients of one product on a new server of another one.
func play(ctx context.Context, clients, server *release.Tree) (_ *played, err error) {
	home, err := os.MkdirTemp("", "nervix-compat-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(home)) }()
	archive := txtar.Parse(script)
	if err := txtar.Write(archive, home); err != nil {
		return nil, err
	}
	running, err := launch.Start(ctx, filepath.Join(server.Programs, "nervix-server"), home)
	if err != nil {
		return nil, err
	}
	p := &played{}
	for _, command := range lines(string(archive.Comment)) {
		if command == "" || command[0] == '#' {
			continue
		}
		var answer string
		if request, isRequest := strings.CutPrefix(command, "http "); isRequest {
			answer, err = send(ctx, running, request)
		} else {
			answer, err = run(ctx, home, clients.Programs, running, command)
		}
		if err != nil {
			return nil, errors.Join(fmt.Errorf("%s: %w", command, err), running.Stop())
		}
		p.steps = append(p.steps, step{command, lines(veil(answer))})
	}
	_, page, err := fetch(ctx, http.MethodGet, "http://"+running.Observability+"/metrics", "")
	p.metrics = families(page)
	return p, errors.Join(err, running.Stop())
}

// run runs one line of shell.
func run(ctx context.Context, home, programs string, server *launch.Server, line string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, stepPatience)
	defer cancel()
	command := exec.CommandContext(ctx, "sh", "-c", line)
	command.WaitDelay = time.Second
	command.Dir = home
	command.Env = []string{"PATH=" + programs + ":" + os.Getenv("PATH"), "HOME=" + home, "NERVIX_ADDRESS=" + server.Session, "NERVIX_COLOR=never"}
	var output, complaint bytes.Buffer
	command.Stdout, command.Stderr = &output, &complaint
	err := command.Run()
	var failed *exec.ExitError
	if err != nil && (!errors.As(err, &failed) || ctx.Err() != nil) {
		return "", err
	}
	answer := output.String()
	for line := range strings.Lines(complaint.String()) {
		answer += "2> " + line
	}
	if failed != nil {
		answer += fmt.Sprintf("exit code %d\n", failed.ExitCode())
	}
	return answer, nil
}

// send makes a request, METHOD http|observability PATH [BODY], and returns its status.
func send(ctx context.Context, server *launch.Server, request string) (string, error) {
	parts := append(strings.SplitN(request, " ", 4), "")
	address := map[string]string{"http": server.HTTP, "observability": server.Observability}[parts[1]]
	status, _, err := fetch(ctx, parts[0], "http://"+address+parts[2], parts[3])
	return fmt.Sprintf("%d %s", status, http.StatusText(status)), err
}

func fetch(ctx context.Context, method, url, body string) (int, string, error) {
	ctx, cancel := context.WithTimeout(ctx, stepPatience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return 0, "", err
	}
	request.Host = "localhost"
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, "", err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	return response.StatusCode, string(answer), err
}

// changing are the parts of an answer that differ from run to run.
var changing = []struct {
	pattern *regexp.Regexp
	word    string
}{
	{regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`), "ID"},
	{regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z`), "TIME"},
	{regexp.MustCompile(`[0-9a-f]{64}`), "DIGEST"},
	{regexp.MustCompile(`(age|idle): \d+s`), "$1: PERIOD"},
	{regexp.MustCompile(`127\.0\.0\.1:\d{5}`), "ADDRESS"},
}

// veil puts a word in place of what differs from run to run.
func veil(answer string) string {
	for _, c := range changing {
		answer = c.pattern.ReplaceAllString(answer, c.word)
	}
	return answer
}
