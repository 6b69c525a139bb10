package frontend

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"nervix/controlplane/access"
	"nervix/controlplane/access/audit"
	"nervix/controlplane/backup"
	"nervix/controlplane/command"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	wire "nervix/generated/session"
	"nervix/generated/statement"
	"nervix/runtime/forward"
)

// partBytes is the size of the parts of a download.
const partBytes = 256 << 10

// anyFile takes the place of the file in a statement, so that a client may repeat it with another.
const anyFile = "-"

// archival returns the one statement of a request, which the session may run now.
func archival[S statement.Statement](ctx context.Context, c *conversation, text string) (none S, _ error) {
	c.giveUp()
	if err := c.valid(); err != nil {
		return none, err
	}
	parsed, err := c.server.parsers.parse(ctx, text)
	if err == nil {
		err = withinBounds(ctx, parsed.Statements)
	}
	if err != nil {
		return none, err
	}
	if len(parsed.Statements) == 1 {
		if m, is := parsed.Statements[0].Statement.(S); is {
			c.server.catchUp(ctx)
			return m, cmp.Or(c.server.Commands.Guard(c.peer.Session, m), c.permit("", m))
		}
	}
	return none, &failure.UnexpectedFrame{Frame: "request with another statement than its own"}
}

// BeginBackup implements session.Conversation.
func (c *conversation) BeginBackup(ctx context.Context, begin wire.BeginBackup) (wire.Result, error) {
	m, err := archival[*statement.Backup](ctx, c, begin.Text)
	if err == nil && !m.Cluster && cmp.Or(m.Domain, begin.Domain) == "" {
		err = &failure.NoSelectedDomain{}
	}
	if err != nil {
		return c.uploaded(nil, err)
	}
	m.Path = anyFile
	return c.uploaded(c.server.Commands.Execute(ctx, command.Request{
		Caller: c.caller(), Domain: begin.Domain, Reference: begin.Reference, Item: command.Item{Statement: m},
	}))
}

// FetchArchive implements session.Conversation. It needs no leader: the archive stays where it was made.
func (c *conversation) FetchArchive(ctx context.Context, fetch wire.FetchArchive) (wire.ArchivePart, error) {
	reference, _, err := state.Reference(fetch.Reference)
	if err := cmp.Or(err, c.permit("", &statement.Backup{Cluster: true})); err != nil {
		return wire.ArchivePart{}, err
	}
	if fetch.Offset == 0 {
		c.server.catchUp(ctx)
	}
	peers := &c.server.Peers
	if e, known := c.server.Commands.View().Execution(reference); known && e.Owner == c.peer.User && e.Outcome != nil {
		if slices.ContainsFunc(peers.Others(), func(n forward.Node) bool { return n.Name == e.Outcome.Stager && !n.Lost }) {
			return wire.ArchivePart{}, &failure.NotLeader{Leader: e.Outcome.Stager, Address: peers.Address(e.Outcome.Stager)}
		}
	}
	return c.server.Backups.Fetch(ctx, c.peer.User, reference, fetch.Offset, partBytes)
}

// restore is the RESTORE of a session whose archive is on its way.
type restore struct {
	request command.Request
	archive *backup.Upload
	// admitted tells that the archive comes for a restore that a former leader has begun.
	admitted bool
}

// BeginRestore implements session.Conversation.
func (c *conversation) BeginRestore(ctx context.Context, begin wire.BeginRestore) (wire.Result, error) {
	m, err := archival[*statement.Restore](ctx, c, begin.Text)
	reference, _, invalid := state.Reference(begin.Reference)
	if err := cmp.Or(err, invalid); err != nil {
		return c.uploaded(nil, err)
	}
	m.Path = anyFile
	request := command.Request{
		Caller: c.caller(), Reference: reference, Item: command.Item{Statement: m}, Restoration: &record.Restoration{Size: begin.Size, BLAKE3: begin.Digest},
	}
	result, admitted, err := c.server.Commands.Restorable(ctx, request)
	switch {
	case result != nil || err != nil:
		return c.uploaded(result, err)
	case admitted && c.server.Backups.Has(reference):
		return c.uploaded(nil, &failure.StillApplying{Reference: reference}) // CC-062
	}
	archive, err := c.server.Backups.Receive(request.Restoration)
	if err != nil {
		return c.uploaded(nil, c.refused(request, admitted, err))
	}
	c.restore = &restore{request, archive, admitted}
	return wire.Result{WantsContent: true}, nil
}

func (c *conversation) restorePart(ctx context.Context, part []byte) error {
	err := c.restore.archive.Write(ctx, part)
	if err != nil {
		err = c.refused(c.restore.request, c.restore.admitted, err)
		c.giveUp()
	}
	return err
}

// endRestore verifies and plans. Only then is the restore admitted.
func (c *conversation) endRestore(ctx context.Context) (wire.Result, error) {
	defer c.giveUp()
	request, m := c.restore.request, c.restore.request.Statement.(*statement.Restore)
	plan, err := c.restore.archive.Plan(ctx, m)
	if err == nil && !c.restore.admitted {
		// The session that this one replaces may have brought about the admission meanwhile.
		var result *command.Result
		if result, c.restore.admitted, err = c.server.Commands.Restorable(ctx, request); result != nil || err != nil {
			return c.uploaded(result, err)
		}
	}
	if err == nil && !c.restore.admitted {
		err = plan.Check(c.server.Commands.Inputs())
	}
	switch {
	case ctx.Err() != nil:
		return c.uploaded(nil, ctx.Err())
	case err != nil:
		return c.uploaded(nil, c.refused(request, c.restore.admitted, err))
	case m.DryRun:
		c.audit(request, nil)
		outcome := plan.Trial(c.server.Commands.View())
		return wire.Result{Reference: request.Reference, Lines: outcome.Lines, Document: outcome.Document}, nil
	}
	defer c.server.Backups.Offer(ctx, request.Reference, plan)()
	return c.uploaded(c.server.Commands.Execute(ctx, request))
}

func (c *conversation) audit(r command.Request, err error) {
	c.server.Audit.Statement(audit.Event{User: c.peer.User, Address: c.peer.Address, Statement: r.Statement, Reference: r.Reference, Err: err})
}

// refused words and audits why an archive is not taken. One of a later release keeps its own exit code. A restore that was
// admitted may have changed something, which a refusal would deny.
func (c *conversation) refused(r command.Request, admitted bool, cause error) error {
	if admitted {
		cause = new(failure.RestoreFailed{Step: "send the archive again"}).WithCause(cause)
	} else if !errors.Is(cause, failure.CodeArchiveTooNew) {
		cause = new(failure.RestoreRefused).WithCause(cause)
	}
	c.audit(r, cause)
	return cause
}

// download is the content of a resource that a session reads.
type download struct {
	root     []byte
	content  io.ReadCloser
	at, size uint64
	release  func()
}

func (d *download) close() {
	_ = d.content.Close() // It was only read.
	d.release()
}

// FetchResource implements session.Conversation. Files may hold keys, so it needs the right to upload them.
func (c *conversation) FetchResource(ctx context.Context, fetch wire.FetchResource) (part wire.ArchivePart, _ error) {
	view := c.server.Commands.View()
	if fetch.Offset == 0 {
		var err error
		if view, err = c.server.read(ctx); err != nil {
			return part, err
		}
	}
	if err := cmp.Or(c.valid(), access.Require(view, c.peer.User, "the download of a resource", statement.RightChange, fetch.Domain)); err != nil {
		return part, c.denied(fetch.Domain, &statement.DescribeResource{Name: fetch.Resource}, err)
	}
	found, err := view.Resource(fetch.Domain, fetch.Resource)
	if err != nil {
		return part, err
	}
	if fetch.Version == 0 || fetch.Version > uint64(len(found.Versions)) {
		return part, &failure.UnknownResourceVersion{Resource: fetch.Resource, Version: fetch.Version}
	}
	if err := c.seek(found.Versions[fetch.Version-1].Root, fetch.Offset); err == nil {
		d := c.download
		part = wire.ArchivePart{Bytes: make([]byte, min(partBytes, d.size-d.at)), Size: d.size, Digest: d.root}
		if _, err = io.ReadFull(d.content, part.Bytes); err == nil {
			if d.at += uint64(len(part.Bytes)); d.at == d.size {
				c.giveUp()
			}
			return part, nil
		}
	}
	c.giveUp()
	return wire.ArchivePart{}, &failure.ResourceMissing{Resource: fetch.Resource, Version: fetch.Version}
}

// seek makes the download that of a content, at an offset or its end.
func (c *conversation) seek(root []byte, offset uint64) error {
	if d := c.download; d != nil && slices.Equal(d.root, root) && d.at == offset {
		return nil
	}
	c.giveUp()
	release := c.server.Resources.Hold(root)
	content, size, err := c.server.Resources.Archive(root)
	if err != nil {
		release()
		return err
	}
	c.download = &download{root, content, min(offset, uint64(size)), uint64(size), release}
	_, err = io.CopyN(io.Discard, content, int64(c.download.at))
	return err
}
