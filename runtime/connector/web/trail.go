package web

import (
	"context"
	"errors"
	"math"
	"sync/atomic"

	"golang.org/x/sync/semaphore"

	"nervix/generated/checkpoint"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

const (
	// trailBytes bounds the records that are not safe yet, and groupBytes is what a group of them takes beside its payloads.
	trailBytes, groupBytes = 64 << 20, 8 << 10
	mostGroups             = trailBytes / groupBytes
)

// trail follows the records of polls, which go on meanwhile. It repeats those that fail, and saves a cursor once all before it are safe.
type trail struct {
	config    *connector.SourceConfig
	admission connector.Admission
	scope     string
	// reached is the cursor of the last whole poll. It belongs to the goroutine that admits and marks.
	reached *string
	steps   chan *step
	room    *semaphore.Weighted
	bytes   atomic.Int64

	// safe and saved belong to follow.
	safe, saved string
}

// step is a group in the graph, or else a cursor.
type step struct {
	attempt connector.Attempt
	group   connector.Payloads
	weight  int64
	cursor  string
}

func newTrail(config *connector.SourceConfig, scope string, reached *string) *trail {
	return &trail{config: config, scope: scope, reached: reached, steps: make(chan *step, 2*mostGroups), room: semaphore.NewWeighted(trailBytes)}
}

// start follows until the context has ended and stop is called.
func (t *trail) start(ctx context.Context, admission connector.Admission) (stop func()) {
	t.admission = admission
	ctx, cancel := context.WithCancel(ctx)
	ended, uncount := make(chan struct{}), t.config.Holding.Watch(t.bytes.Load)
	go func() {
		defer close(ended)
		t.follow(ctx)
	}()
	return func() {
		cancel()
		close(t.steps)
		<-ended
		uncount()
	}
}

func (t *trail) admit(ctx context.Context, group connector.Payloads) error {
	weight := int64(min(groupBytes+group.Size()+64*len(group.Records), trailBytes))
	if !t.room.TryAcquire(weight) {
		t.config.Limit.Hurry()
		if err := t.room.Acquire(ctx, weight); err != nil {
			return err
		}
	}
	attempt, err := t.admission.Admit(ctx, group)
	if attempt == nil {
		t.room.Release(weight)
		return err
	}
	t.bytes.Add(weight)
	t.steps <- &step{attempt: attempt, group: group, weight: weight}
	return nil
}

// mark tells that all records before the cursor are admitted. It leaves room for the groups; a later call makes up for it.
func (t *trail) mark() {
	if len(t.steps) < mostGroups {
		t.steps <- &step{cursor: *t.reached}
	}
}

func (t *trail) follow(ctx context.Context) {
	whole := true
	for s := range t.steps {
		if s.attempt != nil {
			whole = t.secure(ctx, s) && whole
			t.bytes.Add(-s.weight)
			t.room.Release(s.weight)
		} else if whole {
			t.safe = s.cursor
		}
		if len(t.steps) == 0 {
			t.save(ctx)
		}
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), startupTimeout)
	defer cancel()
	t.save(ctx)
}

// secure returns when all records of a group have succeeded. It reports false if the context ends before.
func (t *trail) secure(ctx context.Context, s *step) bool {
	if settled, _ := s.attempt.Wait(ctx, 1); !settled {
		t.save(ctx)
	}
	defer t.config.Notices.Warn("repeating", "")
	for backoff := connector.NewBackoff(connector.DefaultRetry); ; {
		_ = connector.Settle(ctx, s.attempt, math.MaxInt64) // it fails only without an attempt
		failed, cause := connector.Payloads{Arrived: s.group.Arrived}, error(nil)
		for i, payload := range s.group.Records {
			if err := s.attempt.Err(i); err != nil {
				if failed.Records, cause = append(failed.Records, payload), err; s.group.Headers != nil {
					failed.Headers = append(failed.Headers, s.group.Headers[i])
				}
			}
		}
		if cause == nil || ctx.Err() != nil {
			return cause == nil
		}
		t.config.Notices.Warn("repeating", "records have failed and are repeated, and the cursor waits for them: "+cause.Error())
		if !clock.Sleep(ctx, backoff.Next()) {
			return false
		}
		attempt, err := connector.AdmitSuspended(ctx, t.admission, failed)
		if err != nil {
			return false
		}
		s.attempt, s.group = attempt, failed
	}
}

func (t *trail) save(ctx context.Context) {
	if t.safe == t.saved || t.config.Offsets == nil || ctx.Err() != nil {
		return
	}
	warning := ""
	if err := t.config.Offsets.Save(ctx, &checkpoint.Offsets{Topic: t.scope, Cursor: t.safe}); err == nil {
		t.saved = t.safe
	} else if !errors.Is(ctx.Err(), context.Canceled) { // the end of the source tries once more
		warning = "the cursor is not saved, so a restart repeats records: " + err.Error()
	}
	t.config.Notices.Warn("saving", warning)
}
