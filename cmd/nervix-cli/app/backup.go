package app

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"nervix/cmd/duration"
	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/controlplane/client"
	"nervix/generated/model"
	"nervix/generated/statement"
)

const aboutBackup = `Backup writes the cluster, or one domain, into one file on this machine. A running domain pauses
until its rows have drained and a snapshot of its state is taken. If the backup fails, the file is unchanged.

An archive holds password hashes, CONFIG values and SENSITIVE fields in the clear.
Here --output is the file, and --format chooses the report. With --output - the report goes to standard error.`

const aboutRestore = `Restore creates domains from an archive, and restore cluster also creates its users. Nothing changes until the
whole archive is verified and planned. The domains are stopped unless --resume is given.`

// scopeOf reads "cluster", or "domain" with a name that may be left out.
func scopeOf(args []string) (cluster bool, domain string, _ error) {
	switch {
	case len(args) == 1 && args[0] == "cluster":
		return true, "", nil
	case len(args) == 1 && args[0] == "domain":
		return false, "", nil
	case len(args) == 2 && args[0] == "domain":
		return false, strings.ToLower(args[1]), nil
	}
	return false, "", misuse("name what is meant: cluster, or domain NAME")
}

func (a *application) backupCommand() *cobra.Command {
	s, format := &statement.Backup{}, "text"
	var withoutState, withoutPause bool
	var timeout time.Duration
	command := &cobra.Command{
		Use: "backup cluster|domain [NAME] --output PATH", Short: "Write the cluster or a domain into an archive", Long: aboutBackup,
		Example: "  nervix-cli backup cluster --output all.nvxb\n  nervix-cli backup domain shop --without-pause --output - | gzip > shop.nvxb.gz",
		RunE: func(c *cobra.Command, args []string) (err error) {
			if s.Cluster, s.Domain, err = scopeOf(args); err != nil {
				return err
			}
			switch {
			case s.Path == "":
				return misuse("--output must name the file, or - for standard output")
			case s.Path == "-" && a.OutTerminal:
				return misuse("an archive is not written to a terminal")
			case withoutState:
				s.Mode = statement.BackupModeWithoutState
			case withoutPause:
				s.Mode = statement.BackupModeWithoutPause
			case c.Flags().Changed("timeout") && timeout < time.Millisecond:
				return misuse("--timeout must be at least 1ms")
			case timeout > 0:
				s.Timeout = &model.Duration{Text: fmt.Sprintf("%dms", timeout.Milliseconds()), Nanoseconds: timeout.Nanoseconds()}
			}
			if s.Path != "-" {
				return a.archival(c.Context(), format, func(ctx context.Context, c *client.Client) (*client.Result, error) { return runner.Backup(ctx, c, s) })
			}
			stream := a.Out
			a.Out, a.OutTerminal = a.Err, a.ErrTerminal
			return a.archival(c.Context(), format, func(ctx context.Context, c *client.Client) (*client.Result, error) {
				return runner.BackupTo(ctx, c, s, stream)
			})
		},
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.StringVarP(&s.Path, "output", "o", "", "the file of the archive; - is standard output")
	flags.StringVar(&format, "format", format, "form of the report: text or json")
	flags.BoolVar(&s.WithoutResources, "without-resources", false, "leave the files of resources out")
	flags.BoolVar(&withoutState, "without-state", false, "take only definitions and resources")
	flags.BoolVar(&withoutPause, "without-pause", false, "take the snapshot while rows flow; some rows may count twice after a restore")
	flags.DurationVar(&timeout, "timeout", 0, "the longest pause of a domain; 0s takes --alteration-drain-timeout of the server")
	command.MarkFlagsMutuallyExclusive("without-state", "without-pause", "timeout")
	duration.Widen(flags)
	return command
}

func (a *application) restoreCommand() *cobra.Command {
	s, format, existing := &statement.Restore{}, "text", "fail"
	var withoutState, withoutOffsets bool
	command := &cobra.Command{
		Use: "restore cluster|domain NAME --input PATH", Short: "Make domains and users from an archive", Long: aboutRestore,
		Example: "  nervix-cli restore cluster --input all.nvxb --on-existing-user skip --resume\n  nervix-cli restore domain shop --as trial --input all.nvxb --dry-run",
		RunE: func(c *cobra.Command, args []string) (err error) {
			if s.Cluster, s.Domain, err = scopeOf(args); err != nil {
				return err
			}
			var known bool
			s.ExistingUser, known = statement.ParseExistingUser(strings.ToUpper(existing))
			switch s.As = strings.ToLower(s.As); {
			case !s.Cluster && s.Domain == "":
				return misuse("name the domain in the archive")
			case s.Path == "" || s.Path == "-":
				return misuse("--input must name the file; it may be read twice, so it cannot be a pipe")
			case !known:
				return misuse("--on-existing-user must be fail, skip or replace")
			case s.Cluster && s.As != "", !s.Cluster && c.Flags().Changed("on-existing-user"):
				return misuse("--as is for a domain, and --on-existing-user for the cluster")
			case withoutState:
				s.Without = statement.RestoreOmissionState
			case withoutOffsets:
				s.Without = statement.RestoreOmissionSourceOffsets
			}
			a.settings.Domain = "" // The one of the environment may be what is to be restored.
			return a.archival(c.Context(), format, func(ctx context.Context, c *client.Client) (*client.Result, error) { return runner.Restore(ctx, c, s) })
		},
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.StringVar(&s.Path, "input", "", "the file of the archive")
	flags.StringVar(&format, "format", format, "form of the report: text or json")
	flags.StringVar(&s.As, "as", "", "the new name of the domain")
	flags.BoolVar(&s.Resume, "resume", false, "resume the domains that were running, with their materialized state and clocks")
	flags.BoolVar(&s.DryRun, "dry-run", false, "verify and plan, and change nothing")
	flags.StringVar(&existing, "on-existing-user", existing, "what to do if a user already exists: fail, skip or replace")
	flags.BoolVar(&withoutState, "without-state", false, "leave the state of all steps out")
	flags.BoolVar(&withoutOffsets, "without-source-offsets", false, "leave the offsets of OFFSET BY DOMAIN out")
	command.MarkFlagsMutuallyExclusive("without-state", "without-source-offsets")
	return command
}

// archival runs a backup or restore, and shows its report also when a step has failed.
func (a *application) archival(ctx context.Context, format string, run func(context.Context, *client.Client) (*client.Result, error)) error {
	if !slices.Contains([]string{"text", "json"}, format) {
		return misuse("--format must be text or json")
	}
	options := a.options()
	if options.Format = output.Plain; format == "json" {
		options.Format = output.JSON
	}
	a.printer = output.New(a.Out, a.Err, options)
	ctx, stop := a.Interruptible(ctx)
	defer stop()
	return a.connected(ctx, func(ctx context.Context, c *client.Client, _ *runner.Runner) error {
		result, err := run(ctx, c)
		switch {
		case err != nil:
			return output.Because("", err)
		case format == "text":
			err = a.printer.Result(result)
		case result.Document != "":
			_, err = fmt.Fprintln(a.Out, result.Document)
		}
		if result.Err() != nil {
			return output.Refused("", 0, result)
		}
		return err
	})
}

// offline answers requests of which none needs a server, and reports whether they are such.
func (a *application) offline(texts []string) (bool, error) {
	if slices.ContainsFunc(texts, func(text string) bool { return runner.Offline(text) == nil }) {
		return false, nil
	}
	for _, text := range texts {
		result, err := runner.DescribeBackup(runner.Offline(text))
		if err != nil {
			return true, output.Because(text, err)
		}
		if err := a.printer.Result(result); err != nil {
			return true, err
		}
	}
	return true, nil
}
