package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/archive"
	"nervix/controlplane/command"
	"nervix/controlplane/inspect"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// backup is one run of a BACKUP.
type backup struct {
	*Service
	leader    command.Leader
	statement *statement.Backup
	writer    *archive.Writer
	cuts      []archive.Cut
	// contents are those that the archive needs, by root. Each is held until the run has ended.
	contents map[string]neededContent
}

type neededContent struct {
	missing *failure.ResourceMissing
	release func()
}

func (s *Service) backup(ctx context.Context, leader command.Leader, e *record.Execution, m *statement.Backup) (record.Outcome, error) {
	file, err := s.stage()
	var outcome record.Outcome
	if err == nil {
		b := &backup{Service: s, leader: leader, statement: m, writer: archive.NewWriter(file), contents: map[string]neededContent{}}
		if outcome, err = b.run(ctx, e, file); err != nil {
			file.remove()
		}
	}
	switch {
	case err == nil:
		s.count(metric.OutcomeSuccess, 1)
	case ctx.Err() == nil:
		s.count(metric.OutcomeFailure, 1)
		s.config.Logger.Error("a backup has failed", "reference", e.Reference, "error", err)
		err = new(failure.BackupFailed).WithCause(err)
	}
	return outcome, err
}

func (b *backup) run(ctx context.Context, e *record.Execution, file *staged) (none record.Outcome, _ error) {
	defer func() {
		for _, c := range b.contents {
			c.release()
		}
	}()
	manifest := archive.Manifest{Cluster: b.config.Cluster, CapturedAt: time.Now().UTC().Truncate(time.Millisecond), Scope: archive.OfDomain}
	domains := []string{cmp.Or(b.statement.Domain, e.Domain)}
	if view := b.view(); b.statement.Cluster {
		manifest.Scope, domains = archive.OfCluster, nil
		for _, d := range view.Domains() {
			domains = append(domains, d.Record.Name)
		}
		if err := b.writer.Users(archivedUsers(view.Users())); err != nil {
			return none, err
		}
	}
	var warnings []string
	pauses := map[string]*archive.Pause{}
	for _, domain := range domains {
		var err error
		pauses[domain], err = b.take(ctx, domain)
		if b.statement.Cluster && (errors.Is(err, failure.CodeUnknownDomain) || errors.Is(err, failure.CodeRestoreIncomplete)) {
			warnings = append(warnings, fmt.Sprintf("domain '%s' is left out: %v", domain, err))
		} else if err != nil {
			return none, err
		}
	}
	if err := b.addContents(ctx); err != nil {
		return none, err
	}
	manifest.Domains = b.cuts
	manifest.Release = b.archiveRelease() // The release may have been raised during the cuts.
	whole, err := b.writer.Finish(manifest)
	if err != nil {
		return none, err
	}
	written, err := archive.Read(interruptible{ctx, io.NewSectionReader(whole, 0, whole.Size())})
	if err != nil {
		return none, err
	}
	b.keep(e.Reference, &download{staged: file, user: e.Owner, whole: whole, digest: written.Digest})
	b.config.Reached(ctx, Staged)
	outcome := backupOutcome(e.Reference, written, pauses, warnings)
	outcome.Stager = b.config.Self
	return outcome, nil
}

// archiveRelease returns the newest release whose state and definitions the cluster may hold.
func (s *Service) archiveRelease() uint64 {
	if s.view().Raised() {
		return archive.Release
	}
	return archive.Release - 1
}

// interruptible ends a long read with its context.
type interruptible struct {
	ctx  context.Context
	from io.Reader
}

func (r interruptible) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.from.Read(p)
}

func (b *backup) addContents(ctx context.Context) error {
	for _, root := range slices.Sorted(maps.Keys(b.contents)) {
		if !b.config.Resources.Has([]byte(root)) {
			return b.contents[root].missing
		}
		content, _, err := b.config.Resources.Archive([]byte(root))
		if err == nil {
			err = errors.Join(b.writer.Content([]byte(root), interruptible{ctx, content}), content.Close())
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// describe adds the definitions of the cut.
func (c *cut) describe(places []archive.Place) error {
	d, err := c.view.Domain(c.domain)
	if err := cmp.Or(err, c.view.Complete(c.domain)); err != nil {
		return err
	}
	lines, err := inspect.Script(c.view, c.domain, func(m model.Model) *statement.CreateModel { return &statement.CreateModel{Model: m} })
	if err != nil {
		return err
	}
	r := d.Record
	taken := &archive.Domain{
		Cut: archive.Cut{Domain: c.domain, Revision: r.Revision, Cut: c.kind}, Models: strings.Join(lines, "\n") + "\n",
		Running: d.Running(), StartVersion: r.StartVersion, Clock: (*archive.Clock)(r.Clock), Origin: (*archive.Origin)(r.Origin), Places: places,
		Text: r.Text,
	}
	_, graph, err := definitions(taken, c.domain)
	if err != nil || !slices.EqualFunc(graph.Models(), d.Schedule.Models, model.EqualModel) {
		return c.failed("its definitions are not read back as they are stored")
	}
	for _, name := range slices.Sorted(maps.Keys(c.view.Resources(c.domain))) {
		declared, _ := c.view.Resource(c.domain, name)
		taken.Resources = append(taken.Resources, c.resource(declared))
	}
	for _, n := range r.Nodes {
		for _, reset := range n.Resets {
			taken.Resets = append(taken.Resets, archive.Reset{Processor: n.Key.Name, Number: reset.Number, Branch: reset.Branch, StartVersion: reset.StartVersion})
		}
		if rewind := n.Rewind; rewind != nil && c.kind != archive.Configuration {
			taken.Rewinds = append(taken.Rewinds, archive.Rewind{Ingestor: n.Key.Name, Number: rewind.Number, At: rewind.At, StartVersion: rewind.StartVersion})
		}
	}
	if c.kind != archive.Configuration && r.StartVersion > 0 {
		taken.Groups = c.consumerGroups(d)
	}
	if c.pause != nil {
		taken.Unsent = c.pause.Unsent
	}
	if err := c.writer.Domain(taken); err != nil {
		return err
	}
	c.cuts = append(c.cuts, taken.Cut)
	return nil
}

// resource also keeps the contents from a DROP that comes before they are added.
func (b *backup) resource(declared *record.Resource) archive.Resource {
	taken := archive.Resource{Name: declared.Name}
	for i, v := range declared.Versions {
		taken.Versions = append(taken.Versions, archive.Version{Root: v.Root, Files: v.Files, Bytes: v.Bytes, Node: v.Node, Created: v.Created})
		if _, held := b.contents[string(v.Root)]; !held && !b.statement.WithoutResources {
			b.contents[string(v.Root)] = neededContent{&failure.ResourceMissing{Resource: declared.Name, Version: uint64(i + 1)}, b.config.Resources.Hold(v.Root)}
		}
	}
	return taken
}

func backupOutcome(reference string, written *archive.Archive, pauses map[string]*archive.Pause, warnings []string) record.Outcome {
	report := written.Report(written.Domains)
	report.Reference, report.Warnings = reference, warnings
	subject := "the cluster"
	if written.Scope == archive.OfDomain {
		subject = "domain '" + written.Domains[0].Cut.Domain + "'"
	}
	lines := []string{fmt.Sprintf("backed up %s: %d domains, %d users, %d bytes, digest %x", subject, len(written.Domains), len(written.Users), written.Size, written.Digest)}
	for i, d := range written.Domains {
		told := &report.Domains[i]
		line := fmt.Sprintf("- domain=%s revision=%d cut=%s", d.Cut.Domain, d.Cut.Revision, d.Cut.Cut)
		sizes := fmt.Sprintf(" places=%d state_bytes=%d", len(d.Places), told.StateBytes)
		if told.Pause = pauses[d.Cut.Domain]; told.Pause != nil {
			sizes = fmt.Sprintf(" paused=%dms%s dropped=%d rejected=%d", told.Pause.Milliseconds, sizes, told.Pause.Dropped, told.Pause.Rejected)
		}
		if told.Pause != nil && told.Pause.Waiting > 0 {
			report.Warnings = append(report.Warnings, fmt.Sprintf("%d rows of domain '%s' were in REQUIRED WAIT, and are not in the archive", told.Pause.Waiting, d.Cut.Domain))
		}
		if d.Unsent > 0 {
			report.Warnings = append(report.Warnings, d.UnsentRows())
		}
		lines = append(lines, line+sizes)
	}
	return outcomeOf(report, lines)
}

// outcomeOf adds the warnings and gaps of a report to its lines.
func outcomeOf(report *archive.Report, lines []string) record.Outcome {
	for _, warning := range report.Warnings {
		lines = append(lines, "warning: "+warning)
	}
	for _, gap := range report.Gaps {
		lines = append(lines, "gap: "+gap)
	}
	return record.Outcome{Lines: lines, Document: report.JSON()}
}
