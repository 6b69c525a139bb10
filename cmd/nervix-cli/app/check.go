package app

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"nervix/cmd/connectors"
	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/replay"
	"nervix/cmd/nervix-cli/script"
	"nervix/controlplane/check"
	"nervix/generated/failure"
	"nervix/runtime/store/content"
)

const aboutCheck = `Check verifies the syntax, names and types of scripts, without a server. It warns about a window
that only run and test can execute, such as WIDTH ALL without EMIT EACH, because a server refuses it.

Each file is a script of its own, unless --together joins the files; the file - is standard
input. Mistakes go to standard output: with an excerpt of the script, as lines of
FILE:LINE:COLUMN with --output plain, or as JSON documents with --output json.

Check assumes an empty server, or the models that the scripts of --catalogue create, such as
the saved output of SHOW CREATE. A script that selects no domain gets an implied domain.
After a mistake, check goes on as if the statement had worked, so that nothing is
reported twice. Resources have as many versions as the script uploads.

A step that is not implemented is a mistake if the script has a START, and otherwise a warning
on standard error. A file of a resource that does not load is a warning. With --run both are
mistakes, and the whole script is built as run would build it. Check also warns about a script
that ends inside a transaction, and about a client setting that has no effect. A setting that
can never work is a mistake of the step that uses it.

Exit codes: 0 all files are valid, 1 there are mistakes, 2 a file cannot be read or the
command line is wrong.`

const aboutDerive = "Accepts ingestors without ON QUIESCE, as a server with --derive-quiesce does."

const aboutSecrets = "Directory of the secrets that expressions name, each in a file DOMAIN/NAME."

// ended is an exit code that was explained already.
type ended int

func (e ended) Error() string { return fmt.Sprintf("ended with exit code %d", int(e)) }

// The exit codes of the commands that judge files.
const (
	exitFindings = ended(1)
	exitUnusable = ended(2)
)

// checking is one run of check.
type checking struct {
	*application
	catalogue []string
	syntax    bool
	derive    bool
	runs      bool
	together  bool
	// code is the exit code so far.
	code ended
}

func (a *application) checkCommand() *cobra.Command {
	c := &checking{application: a}
	command := &cobra.Command{
		Use: "check FILE...", Short: "Check NSPL files without a server", Args: cobra.MinimumNArgs(1), Long: aboutCheck,
		Example: "  nervix-cli check graph.nspl\n  nervix-cli check --catalogue live.nspl --output json change.nspl",
		RunE:    func(command *cobra.Command, files []string) error { return c.run(command.Context(), files) },
	}
	flags := command.Flags()
	flags.StringArrayVar(&c.catalogue, "catalogue", nil, "Script with the models that already exist. May be repeated; the scripts are read in order.")
	flags.BoolVar(&c.syntax, "syntax", false, "Checks only the syntax, without names, types and rules of models.")
	flags.BoolVar(&c.derive, "derive-quiesce", false, aboutDerive)
	flags.StringVar(&a.secrets, "secrets-dir", "", aboutSecrets)
	a.declareParameters(flags)
	flags.BoolVar(&c.runs, "run", false, "Counts what run and START would refuse as mistakes, not as warnings.")
	flags.BoolVar(&c.together, "together", false, "Checks the files as one script, as apply and run read them.")
	return command
}

// run checks all files and goes on after mistakes.
func (c *checking) run(ctx context.Context, files []string) error {
	base := check.New(check.Options{DeriveQuiesce: c.derive, SyntaxOnly: c.syntax, Connectors: connectors.Checks()})
	for _, file := range c.catalogue {
		if err := c.script(ctx, base, []string{file}, false); err != nil {
			return err
		}
	}
	each := 1
	if c.together {
		each = len(files)
	}
	for paths := range slices.Chunk(files, each) {
		if err := c.script(ctx, base.Clone(), paths, true); err != nil {
			return err
		}
	}
	if err := c.parameters.unknown("--param", c.declared); err != nil && c.code != exitUnusable {
		return err
	}
	if c.code > 0 {
		return c.code
	}
	if c.ErrTerminal {
		c.printer.Remark(fmt.Sprintf("no mistakes in %d file(s)", len(files)))
	}
	return nil
}

// script checks one script. own tells that it is no catalogue, and so gets warnings and is built. The error is that of the output.
func (c *checking) script(ctx context.Context, r *check.Checker, paths []string, own bool) error {
	files, err := c.scripts(paths, c.parameters, nil)
	if err != nil {
		c.printer.Problem(output.Because("", err))
		c.code = exitUnusable
		return nil
	}
	text := files.Text()
	bar := c.reading(paths[0], len(text))
	found := r.Script(text, bar.to)
	bar.end()
	if own {
		for _, warning := range r.Warnings() {
			c.warning(files, warning.Failure)
		}
	}
	if begin, unended := r.Unended(); unended && len(found) == 0 {
		// It is no mistake, because a further file of the same session may end the transaction.
		warning := failure.Project(&failure.InputEndsInTransaction{Input: "the script"})[0]
		warning.Place = begin
		c.warning(files, warning)
	}
	if len(found) == 0 && own && !c.syntax && c.code != exitUnusable {
		found = c.refusals(ctx, r, files)
	}
	if len(found) > 0 {
		c.code = max(c.code, exitFindings)
	}
	if len(found) == check.MaximumFindings {
		c.printer.Remark(fmt.Sprintf("%s: only the first %d mistakes are reported", files[0].Name, len(found)))
	}
	for _, file := range files {
		var its []check.Finding
		for _, finding := range found {
			if in, placed := files.Place(finding.Failure); in.Name == file.Name {
				finding.Failure = placed
				its = append(its, finding)
			}
		}
		if err := c.printer.Findings(file.Name, file.Text, its); err != nil {
			return err
		}
	}
	return nil
}

// refusals returns what keeps a script from running, as far as that is a mistake, and warns of the rest.
func (c *checking) refusals(ctx context.Context, r *check.Checker, files script.Files) (found []check.Finding) {
	graph := replay.Checked(r, files)
	graph.Secrets = content.Secrets(c.secrets)
	refusals, warnings := graph.Refusals(ctx, c.runs)
	for _, warning := range warnings {
		c.warning(files, warning)
	}
	for _, window := range graph.Endless() {
		if graph.Starts || !c.runs {
			c.warning(files, window.Failure)
		}
	}
	for _, refusal := range refusals {
		// The resources of a catalogue lie on its server.
		if unsupported := refusal.Failure.Class == failure.ClassUnsupported; c.runs || unsupported && graph.Starts {
			found = append(found, refusal)
		} else if unsupported || len(c.catalogue) == 0 {
			c.warning(files, refusal.Failure)
		}
	}
	return found
}

// named is what a file is called in messages.
func named(file string) string {
	if file == "-" {
		return "<standard input>"
	}
	return file
}
