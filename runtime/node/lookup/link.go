package lookup

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/report"
)

const (
	// patience is how long a drain waits for a system that fails.
	patience = 2 * time.Second
	// lookPause lies between two looks for a drain.
	lookPause = 100 * time.Millisecond
	// closeTimeout bounds the goodbye to a system.
	closeTimeout = time.Second
)

// retry stays short, because every row behind the join waits for the next try.
var retry = revision.Retry{Backoff: connector.DefaultRetry.Backoff, Max: int64(5 * time.Second)}

// link asks the system until it answers, and shows why it does not.
type link struct {
	host    operator.Host
	client  string
	opener  operator.Opener[connector.Asker]
	asker   connector.Asker // nil until it is opened
	version [sha256.Size]byte
	backoff connector.Backoff
	gauge   *operator.Connection
	status  atomic.Pointer[operator.Readiness] // nil until the first try has ended
	// blocked tells that rows have met the failure of status.
	blocked bool
	// nextTrial is when a join without rows tries its connection, on the clock of the task.
	nextTrial int64
	// gaveUp is when a drain has last ended a wait.
	gaveUp time.Time
	open   []int32
}

func (k *link) failing() bool {
	status := k.status.Load()
	return status != nil && !status.Ready
}

// trial connects if that is due. It gives way to a drain.
func (k *link) trial(ctx context.Context, now int64) {
	if k.nextTrial > now {
		return
	}
	ctx, _, end := k.untilDrained(ctx, operator.Emptying, 0)
	defer end()
	if err := k.try(ctx, nil, nil, nil); err != nil && ctx.Err() != nil {
		k.planTrial(patience)
	} else {
		k.note(err, 0)
	}
}

func (k *link) planTrial(delay time.Duration) {
	k.nextTrial = clock.Add(k.host.Clock().Now(), k.host.DomainTime(delay))
}

// ask returns when the rows have their answers, or those are full. So many rows wait for them. It fails only when the task
// ends, or a drain can wait no longer. A drain waits for a system that is merely slow.
func (k *link) ask(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers, waiting int) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if k.failing() && k.host.In(operator.Emptying) && k.host.In(operator.Abandoning) && time.Since(k.gaveUp) < patience {
		return context.Canceled // the batches that were queued behind must not each wait anew
	}
	k.open = append(k.open[:0], rows...)
	var delay time.Duration
	if !k.failing() {
		if delay = k.tryOpen(ctx, keys, answers, waiting); delay == 0 {
			return nil
		}
	}
	k.host.FlushRoutes(ctx)
	k.host.Measure()
	ctx, drains, end := k.untilDrained(ctx, operator.Abandoning|operator.Diverting, patience)
	defer end()
	for {
		working := k.host.Watch().Begin(message.OccupationSink)
		select {
		case <-time.After(delay):
		case <-drains: // the system may be back, and the next try would come too late
			drains = nil
		case <-ctx.Done():
		}
		if k.host.Watch().Resume(working); ctx.Err() != nil {
			k.gaveUp = time.Now()
			return ctx.Err()
		}
		if delay = k.tryOpen(ctx, keys, answers, waiting); delay == 0 {
			return nil
		}
	}
}

// tryOpen asks for the rows that have no answer yet. It returns the delay before the next try; 0 if none is needed.
func (k *link) tryOpen(ctx context.Context, keys []arrow.Array, answers *connector.Answers, waiting int) time.Duration {
	err, before := k.try(ctx, keys, k.open, answers), len(k.open)
	k.open = slices.DeleteFunc(k.open, func(row int32) bool { return answers.Outcome(row) != connector.Open })
	switch {
	case len(k.open) == 0 || answers.Full():
		err = nil
	case ctx.Err() != nil:
		return patience
	case err == nil:
		err = &failure.Internal{Detail: "a lookup has left keys without an answer"}
	case len(k.open) < before:
		k.backoff.Reset() // the delay grows only while nothing gets through
	}
	return k.note(err, waiting)
}

// try opens the asker first, unless it is open and either works or has the present secrets.
func (k *link) try(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) (err error) {
	defer k.host.Watch().Resume(k.host.Watch().Begin(message.OccupationSink))
	if k.asker != nil && k.failing() && k.opener.Renewed(k.version) {
		k.close()
	}
	if k.asker == nil {
		if k.asker, k.version, err = k.opener.Open(ctx); err != nil {
			return err
		}
	}
	return k.asker.Ask(ctx, keys, rows, answers)
}

// note shows the result of a try, and returns the delay until the next one; 0 after a success. It reports a failure when
// that is news, and again when the first rows have to wait for it.
func (k *link) note(err error, waiting int) (delay time.Duration) {
	if err == nil {
		if status := k.status.Load(); status == nil || !status.Ready {
			k.status.Store(&operator.Readiness{Ready: true, Since: time.Now()})
			k.gauge.Report(nil)
		}
		k.backoff.Reset()
		k.nextTrial, k.blocked = never, false
		return 0
	}
	delay = k.backoff.Next()
	if postponed, is := errors.AsType[*connector.Postponed](err); is {
		err, delay = postponed.Cause, max(delay, postponed.For)
	}
	err = (&failure.LookupUnavailable{Join: k.host.Identity().Name, Client: k.client}).WithCause(err)
	if !k.failing() || waiting > 0 && !k.blocked {
		k.host.General(report.GeneralError, err, waiting)
	}
	if waiting > 0 {
		k.blocked = true
		k.host.CountGeneral()
	}
	k.status.Store(&operator.Readiness{Err: err, Backoff: delay, Since: time.Now()})
	k.gauge.Report(err)
	k.planTrial(delay)
	return delay
}

// untilDrained returns a context that ends when a drain in any of the modes has waited for a time, and what
// is signalled when a drain begins.
func (k *link) untilDrained(ctx context.Context, modes operator.Mode, wait time.Duration) (_ context.Context, drains <-chan struct{}, end func()) {
	ctx, cancel := context.WithCancel(ctx)
	began := make(chan struct{}, 1)
	var watching sync.WaitGroup
	watching.Go(func() {
		defer cancel()
		for waited := time.Duration(0); clock.Sleep(ctx, lookPause); {
			if !k.host.In(operator.Emptying) {
				waited = 0
				continue
			}
			if waited == 0 && len(began) == 0 {
				began <- struct{}{}
			}
			if waited += lookPause; waited > wait && k.host.In(modes) {
				return
			}
		}
	})
	return ctx, began, func() {
		cancel()
		watching.Wait()
	}
}

func (k *link) close() {
	if k.asker != nil {
		ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
		defer cancel()
		k.asker.Close(ctx)
		k.asker = nil
	}
}
