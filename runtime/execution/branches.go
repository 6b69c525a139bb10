package execution

import (
	"context"
	"slices"
	"time"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/branch"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

const (
	// questionBytes bounds the keys that one question to another node names.
	questionBytes = 256 << 10
	// expiryShare bounds the questions: one TTL holds no more than so many, unless branches are left over.
	expiryShare = 64
)

// expireBranches evicts idle branches; it wakes when the next one could be due.
func (d *Domain) expireBranches(ctx context.Context) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-timer.C:
		case <-d.rescan:
		}
		wait := d.config.BranchScan
		current := d.snapshot.Load()
		for _, registry := range current.Branches {
			now := d.clock.Now()
			gone, next := d.expire(ctx, current, registry, now)
			d.Evicted(gone)
			if next > 0 {
				wait = min(wait, d.clock.Until(clock.Add(now, int64(next))))
			}
		}
		timer.Reset(max(wait, time.Millisecond))
	}
}

// expire ends the branches that are idle on all nodes, and returns the time until the next look.
func (d *Domain) expire(ctx context.Context, s *Snapshot, registry *branch.Registry, now int64) ([]branch.Eviction, time.Duration) {
	if len(s.layout.others()) == 0 {
		return registry.Expire(now)
	}
	keys, more := registry.Idle(now, questionBytes)
	times, complete := d.ingestions(ctx, s, registry.Name(), keys)
	at := now
	if !complete {
		// A node that restarts may have had rows until these branches became idle here, and none since.
		at = clock.Sub(now, registry.TTL())
	}
	gone := registry.ExpireIdle(at, keys, times)
	if more && (complete || len(gone) > 0) {
		return gone, 1
	}
	return gone, max(time.Duration(registry.NextIdle(now)), time.Duration(registry.TTL()/expiryShare), 1)
}

// ingestions returns when the other nodes have last ingested branches, and whether all have answered that are not lost.
func (d *Domain) ingestions(ctx context.Context, s *Snapshot, name string, keys []string) (times []int64, complete bool) {
	if len(keys) == 0 {
		return nil, true
	}
	port, question := d.config.Peers.port, &message.BranchQuestion{Domain: s.Revision.Domain, Branch: name}
	for _, key := range keys {
		question.Keys = append(question.Keys, message.Chunk{Bytes: []byte(key)})
	}
	times, complete = slices.Repeat([]int64{branch.Unknown}, len(keys)), true
	for _, other := range s.layout.others() {
		if known := port.Node(other); known.Silent {
			complete = complete && known.Lost
			continue
		}
		answer, err := interconnect.Call(ctx, port.Hub(), other, operation.BranchIngestions, question)
		if err != nil || len(answer.Times) != len(keys) {
			complete = false
			continue
		}
		for i, at := range answer.Times {
			times[i] = max(times[i], at)
		}
	}
	return times, complete
}

// Evicted tells every step to forget branches.
func (d *Domain) Evicted(gone []branch.Eviction) {
	if len(gone) == 0 {
		return
	}
	keys := branch.KeysOf(gone)
	d.countEvictions(gone)
	current := d.snapshot.Load()
	for _, r := range current.Relays {
		if state := r.State(); state != nil {
			state.Drop(keys)
		}
		r.Meter.Depths.Drop(keys)
	}
	for _, task := range current.Tasks {
		task.Drop(keys)
	}
}
