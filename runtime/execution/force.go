package execution

import (
	"context"
	"slices"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/node/emit"
	"nervix/runtime/partition"
	"nervix/runtime/pause"
)

// forcedClose bounds the wait for the sink of a forced emitter to close. Its broker may never answer.
const forcedClose = time.Second

// forced names the emitters that a change replaces without draining them.
type forced struct {
	emitters []string
	record   func(pause.Handover)
}

func (f forced) has(identity revision.Identity) bool {
	return identity.Kind == revision.NodeKindEmitter && slices.Contains(f.emitters, partition.Declared(identity.Name))
}

// closeSink closes the sink of an emitter that has stopped.
func (f forced) closeSink(ctx context.Context, emitter *emit.Emitter) {
	if f.has(emitter.Identity()) {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, forcedClose)
		defer cancel()
	}
	_ = emitter.CloseSink(ctx)
}

// divert makes the named emitters set their rows aside, or publish them again.
func (s *Snapshot) divert(names []string, on bool) {
	for _, name := range names {
		for _, found := range s.running(revision.Identity{Kind: revision.NodeKindEmitter, Name: name}) {
			found.emitter.Divert(on)
		}
	}
}
