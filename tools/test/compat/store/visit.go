package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/launch"
)

const (
	// patience bounds one call of the client, and every wait for a condition.
	patience = effort.Patience
	// glance is the time between two looks at a condition.
	glance = 50 * time.Millisecond
)

// visit is what a check has open: a server on a copy of the store, the client beside it, and where the
// findings go.
type visit struct {
	ctx    context.Context
	client string
	home   string
	server *launch.Server
	out    io.Writer
	// err is the first failure; what follows it does nothing.
	err error
}

// say writes a line.
func (v *visit) say(format string, arguments ...any) {
	if v.err == nil {
		_, v.err = fmt.Fprintf(v.out, format+"\n", arguments...)
	}
}

// chapter begins a part of the text.
func (v *visit) chapter(title string) { v.say("\n# %s", title) }

// ask runs the client and returns the lines that it prints. A failure that it reports is part of them.
func (v *visit) ask(arguments ...string) []string {
	if v.err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(v.ctx, patience)
	defer cancel()
	command := exec.CommandContext(ctx, v.client, append([]string{"--address", v.server.Session, "--quiet", "--output", "plain"}, arguments...)...)
	command.Env = []string{"HOME=" + v.home}
	text, err := command.CombinedOutput()
	var failed *exec.ExitError
	if err != nil && (!errors.As(err, &failed) || ctx.Err() != nil) {
		v.err = fmt.Errorf("nervix-cli %s: %w", strings.Join(arguments, " "), err)
	}
	return lines(string(text))
}

// tell writes the lines that pass, or the given word when none does.
func (v *visit) tell(found []string, pass func(string) bool, otherwise string) {
	told := false
	for _, line := range found {
		if pass(line) {
			v.say("%s", line)
			told = true
		}
	}
	if !told {
		v.say("%s", otherwise)
	}
}

// post sends one order to an endpoint.
func (v *visit) post(path string, id int, tenant string) {
	if v.err != nil {
		return
	}
	body := fmt.Sprintf(`{"id":%d,"tenant":%q,"item":"OSL","amount":%d,"card":"4111"}`, id, tenant, id)
	status, answer, err := v.fetch(http.MethodPost, "http://"+v.server.HTTP+path, body)
	if err == nil && status/100 != 2 {
		err = fmt.Errorf("%s refused order %d with %d: %s", path, id, status, answer)
	}
	v.err = err
}

func (v *visit) fetch(method, url, body string) (int, string, error) {
	ctx, cancel := context.WithTimeout(v.ctx, patience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return 0, "", err
	}
	request.Host = "localhost" // the stored virtual host
	request.Close = true
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, "", err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	return response.StatusCode, string(answer), err
}

// until looks again and again, until something is there.
func (v *visit) until(what string, there func() bool) {
	for end := time.Now().Add(patience); v.err == nil && !there(); {
		select {
		case <-v.ctx.Done():
			v.err = v.ctx.Err()
		case <-time.After(glance):
			if time.Now().After(end) {
				v.err = fmt.Errorf("%s: not within %s", what, patience)
			}
		}
	}
}

var subscriptionsGauge = regexp.MustCompile(`(?m)^nervix_session_subscriptions\{[^}]*\} (\d+)$`)

// subscriptions counts the open subscriptions of the server.
func (v *visit) subscriptions() int {
	_, page, err := v.fetch(http.MethodGet, "http://"+v.server.Observability+"/metrics", "")
	if err != nil {
		v.err = err
	}
	open := 0
	for _, sample := range subscriptionsGauge.FindAllStringSubmatch(page, -1) {
		count, err := strconv.Atoi(sample[1])
		if err != nil {
			v.err = err
		}
		open += count
	}
	return open
}

// log returns the lines that the server wrote so far.
func (v *visit) log() []string {
	text, err := os.ReadFile(filepath.Join(v.home, "server.log"))
	if err != nil {
		v.err = errors.Join(v.err, err)
	}
	return lines(string(text))
}

func lines(text string) []string {
	if text = strings.TrimSuffix(text, "\n"); text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}
