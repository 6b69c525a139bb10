package scenario

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"
)

// completion returns when an output holds everything that the stopped domains sent to it.
type completion func(context.Context) error

// outputs stops every domain and prints everything that subscriptions and recordings received.
// STOP drains the graph and then ends the subscriptions of one run, so no row can arrive after the comparison.
func outputs(ts *testscript.TestScript, neg bool, args []string) error {
	given, args, err := options(args, "sorted", "distinct", "except", "mask", "optional")
	if err != nil || neg || len(args) > 0 {
		return errors.New("usage: outputs [-sorted FILE]… [-distinct FILE]… [-except FILE]… [-mask REGEXP]… [-optional REGEXP]…")
	}
	mask, err := regexp.Compile(strings.Join(append(lines(given["mask"]), loopbackAddress), "|"))
	if err != nil {
		return err
	}
	optional, err := regexp.Compile(strings.Join(append(lines(given["optional"]), farewell, untimelyNotice), "|"))
	if err != nil {
		return err
	}
	s := stageOf(ts)
	if err := s.complete(); err != nil {
		return err
	}
	for _, file := range slices.Sorted(maps.Keys(s.outputs)) {
		is := func(option string) bool { return slices.Contains(lines(given[option]), file) }
		if is("except") {
			fmt.Fprintf(ts.Stdout(), "== %s is not compared\n", file)
			continue
		}
		arrange := func(text string) string {
			certain := slices.DeleteFunc(lines(mask.ReplaceAllString(text, "…")), optional.MatchString)
			return arranged(certain, is("sorted"), is("distinct"))
		}
		text, twin := arrange(s.asOne(ts.ReadFile(file))), strings.TrimSuffix(file, filepath.Ext(file))+".want"
		if want, err := os.ReadFile(ts.MkAbs(twin)); err == nil && arrange(string(want)) == text {
			fmt.Fprintf(ts.Stdout(), "== %s equals %s\n", file, twin)
			continue
		}
		fmt.Fprintf(ts.Stdout(), "== %s\n%s", file, text)
	}
	return nil
}

// complete stops every domain and waits for the end of every output.
func (s *stage) complete() error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	for _, g := range s.servers {
		if err := g.nodes[s.dice.IntN(len(g.nodes))].stopDomains(ctx); err != nil {
			return err
		}
	}
	for file, complete := range s.outputs {
		if err := complete(ctx); err != nil {
			return fmt.Errorf("%s has no end: %w", file, err)
		}
	}
	return nil
}

var runningDomain = regexp.MustCompile(`(?m)^(\S+) status=Running `)

func (p *process) stopDomains(ctx context.Context) error {
	if !p.running() {
		return nil
	}
	run := func(args ...string) (string, error) {
		command := exec.CommandContext(ctx, filepath.Join(binaries, "nervix-cli"), append(args, "--address", p.session, "-o", "plain")...)
		command.Env = p.environment
		output, err := command.CombinedOutput()
		if err != nil {
			err = fmt.Errorf("%v: %w: %s", args, err, output)
		}
		return string(output), err
	}
	list, err := run("-c", "LIST DOMAINS;")
	for _, domain := range runningDomain.FindAllStringSubmatch(list, -1) {
		if _, err := run("--domain", domain[1], "-c", "STOP;"); err != nil {
			return err
		}
	}
	return err
}

// subscriptionEnd waits for the client that writes a file. A client exits when its subscription ends.
func (s *stage) subscriptionEnd(ctx context.Context, file string) error {
	command := s.subscriptions[file]
	if command == nil {
		return nil
	}
	delete(s.subscriptions, file)
	// The client may have exited already, and its output says why.
	_ = command.Process.Signal(syscall.SIGCONT)
	defer context.AfterFunc(ctx, func() { _ = command.Process.Kill() })()
	_ = command.Wait()
	return ctx.Err()
}

const (
	loopbackAddress = `127\.0\.0\.1:\d+`
	// farewell is what a client prints when its subscription or its server ends.
	farewell = `^(error\[\w+\]: |  = |\{"type":"error")`
	// untimelyNotice depends on the moment of an outage, or races with the end of the subscription.
	untimelyNotice = `^(error|warning) .*( is not available: | loss in domain )`
)

var (
	// notice matches an event of the session.
	notice    = regexp.MustCompile(`^(error|warning|info)[ :]`)
	repeats   = regexp.MustCompile(` \(the first of \d+ such failures\)$`)
	branchKey = regexp.MustCompile(`^key=.*? payload=`)
)

// arranged returns an output without the order that nothing promises. Rows keep their order within a
// branch unless they are sorted. Notices come from many tasks and repeat with retries, so they follow
// the rows, sorted, once each and without their counts.
func arranged(output []string, sorted, distinct bool) string {
	var rows, notices []string
	for _, line := range output {
		if notice.MatchString(line) {
			notices = append(notices, repeats.ReplaceAllString(line, "")+"\n")
		} else {
			rows = append(rows, line+"\n")
		}
	}
	slices.Sort(notices)
	slices.SortStableFunc(rows, func(a, b string) int {
		if sorted || distinct {
			return strings.Compare(a, b)
		}
		return strings.Compare(branchKey.FindString(a), branchKey.FindString(b))
	})
	if distinct {
		rows = slices.Compact(rows)
	}
	return strings.Join(append(rows, slices.Compact(notices)...), "")
}

// A script that only awaits the lines it expects would pass with a surplus or wrong row.
func TestScriptsCompareTheirOutputs(t *testing.T) {
	receives := regexp.MustCompile(`(?m)^(subscribe|(nats|kafka) record) `)
	compares := regexp.MustCompile(`(?m)^outputs\b.*\ncmp stdout `)
	scripts, err := filepath.Glob("testdata/*/*.txtar")
	require.NoError(t, err)
	for _, script := range scripts {
		text, err := os.ReadFile(script)
		require.NoError(t, err)
		if parts := compares.Split(string(text), -1); receives.MatchString(parts[len(parts)-1]) {
			t.Errorf("%s receives rows: end it with 'outputs' and 'cmp stdout outputs.want'", script)
		}
	}
}
