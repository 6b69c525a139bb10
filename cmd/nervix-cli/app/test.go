package app

import (
	"context"
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/graphtest"
	"nervix/cmd/nervix-cli/output"
	"nervix/controlplane/check"
	"nervix/generated/failure"
)

const aboutTest = `Test runs the tests of graphs, in this process and on a clock that only the tests move.

The tests of graph.nspl stand beside it in graph_test.yaml. A path is such a file, a graph, or
a folder that is searched for them; without one, the current folder is.

  tests:
    - name: large orders pass
      in:
        orders_in:
          - {tenant: acme, amount: 120}
          - {tenant: acme, amount: 30}
      out:
        large_orders:
          - {tenant: acme, amount: 120}

Exit codes: 0 all passed, 1 a test failed, 2 a test could not run or none was found.`

// testRun is one run of test.
type testRun struct {
	*application
	only, junit string
	derive      bool
	results     []graphtest.Result
}

func (a *application) testCommand() *cobra.Command {
	t := &testRun{application: a}
	command := &cobra.Command{
		Use: "test [PATH...]", Short: "Run the tests of graphs, without a server", Long: aboutTest,
		Example: "  nervix-cli test\n  nervix-cli test graph.nspl --only 'late rows'\n  nervix-cli test graphs --junit report.xml",
		RunE: func(c *cobra.Command, paths []string) error {
			ctx, stop := a.Interruptible(c.Context())
			defer stop()
			return t.run(ctx, paths)
		},
	}
	flags := command.Flags()
	flags.StringVar(&t.only, "only", "", "Runs the tests whose names match this regular expression.")
	flags.StringVar(&t.junit, "junit", "", "Writes a JUnit report to this file.")
	flags.BoolVar(&t.derive, "derive-quiesce", false, aboutDerive)
	flags.StringVar(&a.secrets, "secrets-dir", "", aboutSecrets)
	a.declareParameters(flags)
	return a.tellReplaced(command)
}

func (t *testRun) run(ctx context.Context, paths []string) error {
	only, err := regexp.Compile(t.only)
	if err != nil {
		return misuse("--only: %s", err)
	}
	if len(paths) == 0 {
		paths = []string{"."}
	}
	for _, path := range paths {
		files, err := graphtest.Find(path)
		if err != nil {
			return err
		}
		if len(files) == 0 {
			return misuse("no test file at '%s'; the tests of graph.nspl stand in graph_test.yaml", path)
		}
		for _, file := range files {
			if err := t.file(ctx, file, only); err != nil {
				return err
			}
		}
	}
	if len(t.results) == 0 {
		return misuse("--only matches no test")
	}
	// One --param may be for some of the graphs only, and a file that cannot run may be the one that has it.
	if err := t.parameters.unknown("--param", t.declared); err != nil && !slices.ContainsFunc(t.results, broken) {
		return err
	}
	return t.conclude()
}

// file runs the tests of one file. A file that cannot run counts as one test.
func (t *testRun) file(ctx context.Context, file string, only *regexp.Regexp) error {
	suite, err := graphtest.Read(file)
	if err != nil {
		return t.note(graphtest.Result{File: file, Name: "the file", Err: err})
	}
	before := len(t.declared)
	graph, err := t.graph(suite.Graph, t.parameters.over(suite.Parameters), check.Options{DeriveQuiesce: t.derive})
	if err == nil {
		err = parameters(suite.Parameters).unknown("the test file", t.declared[before:])
	}
	if errors.Is(err, exitUnusable) {
		err = &failure.InvalidTest{Path: file, Reason: "its graph has mistakes, which nervix-cli check " + strings.Join(suite.Graph, " ") + " shows"}
	}
	if err != nil {
		return t.note(graphtest.Result{File: file, Name: "the file", Err: err})
	}
	for i := range suite.Tests {
		if !only.MatchString(suite.Tests[i].Name) {
			continue
		}
		result := suite.Run(ctx, graph, &suite.Tests[i])
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err := t.note(result); err != nil {
			return err
		}
	}
	return nil
}

func (t *testRun) note(result graphtest.Result) error {
	t.results = append(t.results, result)
	shown := output.Test{File: result.File, Name: result.Name, Outcome: output.Passed, Details: result.Differences}
	if result.Err != nil {
		shown.Outcome, shown.Details = output.Broken, []string{result.Err.Error()}
	} else if !result.Passed() {
		shown.Outcome = output.Failed
	}
	return t.printer.Test(shown)
}

func broken(result graphtest.Result) bool { return result.Err != nil }

func (t *testRun) conclude() error {
	passed := 0
	for _, result := range t.results {
		if result.Passed() {
			passed++
		}
	}
	if err := t.printer.Tests(passed, len(t.results)-passed); err != nil {
		return err
	}
	if t.junit != "" {
		report, err := graphtest.JUnit(t.results)
		if err == nil {
			err = os.WriteFile(t.junit, report, 0o666)
		}
		if err != nil {
			return (&failure.WriteFailed{Path: t.junit}).WithCause(failure.Safe(err))
		}
	}
	switch {
	case slices.ContainsFunc(t.results, broken):
		return exitUnusable
	case passed < len(t.results):
		return exitFindings
	}
	return nil
}
