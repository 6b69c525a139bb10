package app

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/applier"
	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/cmd/nervix-cli/script"
	"nervix/controlplane/apply"
	"nervix/controlplane/client"
	"nervix/generated/document"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

const aboutApply = `Apply brings a domain to what a file describes. It creates and replaces models, and drops
the models that the file does not have. It shows the difference, the steps that it pauses and
the state that it discards, asks for confirmation, and commits one transaction. It refuses if
the domain has changed in between. Applying a file twice changes nothing. At the end it prints
the warnings of the domain, such as a broker that refuses connections.

The text is kept with the domain, with its comments and the values of its parameters. SHOW TEXT
and the console give it back. New comments are no difference, and are kept without a question.

If the file starts a stopped domain, START empties its materialized relays, and the difference
names them. With --keep-state, apply sends START RESUME instead, which keeps their rows.

With --rewind, an ingestor reads its data again as part of the same change. That fills the
table of a new join.

The domain is the one that the file creates or uses, or else the domain of --domain. The
file - is standard input. Without a terminal nothing is changed unless --yes is given.

Several files describe one domain together. A parameter such as ${broker}, ${limit:number},
${domain:name}, ${width:duration} or ${batch:size} stands for one value, which --param gives.

The exit code is 0 when the domain is as the file describes it, and after --dry-run. With
--exit-code, a dry run that finds a difference ends with 7. For the exit codes of
failures, see nervix-cli --help.`

// exitDiffers ends a dry run that has found a difference, with --exit-code. No failure has it.
const exitDiffers = ended(7)

// applying is one run of apply.
type applying struct {
	*application
	yes, dryRun, keepState, exitCode bool
	rewinds                          []string
}

func (a *application) applyCommand() *cobra.Command {
	r := &applying{application: a}
	command := &cobra.Command{
		Use: "apply FILE...", Short: "Bring a domain to what files describe", Args: cobra.MinimumNArgs(1), Long: aboutApply,
		Example: "  nervix-cli apply graph.nspl\n  nervix-cli apply --dry-run --exit-code sources.nspl totals.nspl --param broker=kafka:9092\n  nervix-cli --output json apply --yes graph.nspl",
		RunE:    func(c *cobra.Command, files []string) error { return r.run(c.Context(), files) },
	}
	command.Flags().BoolVarP(&r.yes, "yes", "y", false, "Applies without asking for confirmation.")
	command.Flags().BoolVar(&r.dryRun, "dry-run", false, "Shows the difference and changes nothing.")
	command.Flags().BoolVar(&r.keepState, "keep-state", false, "Refuses a change that discards state of a step or relay, and starts a stopped domain with START RESUME.")
	command.Flags().BoolVar(&r.exitCode, "exit-code", false, "Ends --dry-run with 7 if there is a difference.")
	command.Flags().StringSliceVar(&r.rewinds, "rewind", nil, "Adds REWIND INGESTOR for the ingestor with this `name`. May be repeated.")
	a.declareParameters(command.Flags())
	return command
}

func (r *applying) run(ctx context.Context, paths []string) error {
	if r.exitCode && !r.dryRun {
		return misuse("--exit-code needs --dry-run")
	}
	files, err := r.scripts(paths, r.parameters, apply.Unified)
	if err == nil {
		err = r.parameters.unknown("--param", r.declared)
	}
	if err != nil {
		return err
	}
	text := files.Text()
	file, err := apply.Read(text, strings.ToLower(r.settings.Domain), func(directory string, offset int) string {
		return script.Locate(directory, files.Folder(offset))
	})
	if err == nil {
		for _, name := range r.rewinds {
			file.Rewinds = append(file.Rewinds, strings.ToLower(name))
		}
		r.settings.Domain = "" // It may not exist yet.
		ctx, stop := r.Interruptible(ctx)
		defer stop()
		err = r.connected(ctx, func(ctx context.Context, c *client.Client, _ *runner.Runner) error {
			return r.apply(ctx, &applier.Session{Client: c, Wait: r.settings.WaitTimeout}, file, func(warning failure.Projection) {
				r.warning(files, warning)
			})
		})
	}
	if _, explained := errors.AsType[*output.Problem](err); err == nil || explained || errors.Is(err, exitDiffers) {
		return err
	}
	return r.show(files, output.Because(text, err))
}

func (r *applying) apply(ctx context.Context, session *applier.Session, file *apply.File, warn func(failure.Projection)) error {
	plan, err := session.Plan(ctx, file)
	if err != nil {
		return err
	}
	for _, warning := range plan.Warnings {
		warn(warning)
	}
	obstacle := ""
	if r.keepState && plan.Resumable() {
		if plan.Present.BeforeRelease4 {
			obstacle = ", and START RESUME needs release 4 on every node"
		} else {
			plan.Resume()
		}
	}
	// Whoever may only read a domain can still see the difference.
	if err := session.Preview(ctx, plan); err != nil && (!r.dryRun || !errors.Is(err, failure.CodePermissionDenied)) {
		return err
	}
	if err := r.printer.Difference(plan); err != nil {
		return err
	}
	if discards := plan.Difference.Discards; r.keepState && len(discards) > 0 {
		return &failure.WouldDiscard{Steps: output.Discards(discards) + obstacle}
	}
	for _, each := range plan.Restarts {
		if r.keepState && len(each.Lost) > 0 {
			return &failure.WouldDiscard{Steps: each.Lost[0] + " in " + output.Names([]document.Key{each.Key})}
		}
	}
	if replaced := plan.Difference.Replaced; r.keepState && len(replaced) > 0 {
		return &failure.WouldDiscard{Steps: "a column or argument of " + output.Names(replaced)}
	}
	if r.exitCode && len(plan.Difference.Changes) > 0 {
		return exitDiffers
	}
	if r.dryRun {
		return nil
	}
	if len(plan.Difference.Changes) == 0 {
		r.conclude(ctx, session, plan)
		return nil
	}
	if err := r.confirm(ctx, file.Domain); err != nil {
		return err
	}
	if err := session.Commit(ctx, plan); err != nil {
		return err
	}
	if err := r.printer.Applied(plan.Difference); err != nil {
		return err
	}
	r.conclude(ctx, session, plan)
	return nil
}

// conclude keeps the text, and prints the warnings of the domain, which may be applied and do no work.
func (r *applying) conclude(ctx context.Context, session *applier.Session, plan *apply.Plan) {
	var warnings []string
	if err := session.Keep(ctx, plan); errors.Is(err, failure.CodeTextNotKept) {
		warnings = []string{err.Error()}
	} else if err != nil {
		warnings = []string{"the text is not kept for the console: " + err.Error()}
	}
	domain := plan.Difference.Domain
	for _, text := range append(warnings, session.Warnings(ctx, domain)...) {
		r.printer.Notice(wire.Notice{Severity: wire.SeverityWarning, UnixNanos: time.Now().UnixNano(), Domain: domain, Text: text})
	}
}

// confirm returns nil when the changes are wanted.
func (r *applying) confirm(ctx context.Context, domain string) error {
	if r.yes {
		return nil
	}
	if !r.InTerminal || !r.ErrTerminal {
		return &failure.NotConfirmed{Reason: "there is no terminal to ask on"}
	}
	fmt.Fprintf(r.Err, "Apply this to domain '%s'? [y/N] ", domain)
	answers := make(chan string, 1)
	// A read of the terminal cannot be interrupted, and ends with the process.
	go func() {
		line, _ := bufio.NewReader(r.In).ReadString('\n')
		answers <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case answer := <-answers:
		if answer != "y" && answer != "yes" {
			return &failure.NotConfirmed{Reason: "the answer was not yes"}
		}
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
