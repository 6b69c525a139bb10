package execution

import (
	"context"
	"errors"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/guest"
	"nervix/runtime/node"
	"nervix/runtime/node/wasmprocessor"
	"nervix/runtime/pause"
	"nervix/runtime/store/content"
)

// Node returns the name of this cluster node.
func (h *Host) Node() string { return h.config.Node }

// CompileGuest waits until a module is compiled, or the context ends. The step that needs it reports a failure.
func (h *Host) CompileGuest(ctx context.Context, domain string, version revision.ResourceVersion, path string) {
	_ = h.config.Guests.Compile(ctx, guest.Source{Files: content.Files{Library: h.config.Content, Domain: domain}, Version: version, Path: path})
}

// tryReset has the partitions of a WASM processor start fresh guests. It changes nothing, and fails with failure.ResetRefused.
func (d *Domain) tryReset(ctx context.Context, scope pause.Scope) error {
	until := time.Now().Add(min(resetWait, d.config.GateTimeout/2))
	for _, found := range d.Snapshot().running(revision.Identity{Kind: revision.NodeKindWasmProcessor, Name: scope.Reset}) {
		err := wasmprocessor.TryReset(ctx, found.task.Transform(), scope.Branch, until)
		if err != nil && ctx.Err() != nil {
			err = d.late(scope, ctx.Err())
		}
		if err != nil {
			return (&failure.ResetRefused{Processor: scope.Reset}).WithCause(err)
		}
	}
	return nil
}

// awaitResets fails with failure.ResetUnusable.
func (h *Host) awaitResets(ctx context.Context, tasks []*node.Task) error {
	ctx, cancel := context.WithTimeout(ctx, h.config.DrainTimeout)
	defer cancel()
	var faults []error
	for _, task := range tasks {
		faults = append(faults, wasmprocessor.AwaitResets(ctx, task.Transform()))
	}
	return errors.Join(faults...)
}

// InspectGuest returns what a WASM processor shows; nil unless it runs here.
func (s *Snapshot) InspectGuest(identity revision.Identity) (all *wasmprocessor.Inspection) {
	for _, found := range s.running(identity) {
		all = all.With(wasmprocessor.Inspect(found.task.Transform()))
	}
	return all
}
