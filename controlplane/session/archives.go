package session

import (
	"context"

	wire "nervix/generated/session"
)

// BeginBackup queues a backup.
func (d *dispatcher) BeginBackup(action *wire.BeginBackup) {
	d.command(action.Reference, 0, func(ctx context.Context) (wire.Result, error) {
		defer d.session.commands.yield(d.session)()
		return d.session.conversation.BeginBackup(ctx, *action)
	})
}

// BeginRestore queues the start of a restore.
func (d *dispatcher) BeginRestore(action *wire.BeginRestore) {
	d.command(action.Reference, 0, func(ctx context.Context) (wire.Result, error) {
		return d.session.conversation.BeginRestore(ctx, *action)
	})
}

// FetchArchive queues a part of a download. Like an inspection, it leaves the transaction of the session alone.
func (d *dispatcher) FetchArchive(action *wire.FetchArchive) {
	d.submit(d.session.commands, d.inspection(func(ctx context.Context) (wire.Report, error) {
		part, err := d.session.conversation.FetchArchive(ctx, *action)
		return &part, err
	}))
}

// FetchResource queues a part of a download.
func (d *dispatcher) FetchResource(action *wire.FetchResource) {
	d.submit(d.session.commands, d.inspection(func(ctx context.Context) (wire.Report, error) {
		part, err := d.session.conversation.FetchResource(ctx, *action)
		return &part, err
	}))
}
