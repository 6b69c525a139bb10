package emit

import (
	"context"
	"time"

	"nervix/generated/message"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// trialWait is how long the first record waits for an attempt that is under way, before it makes its own.
const trialWait = time.Second

// trial connects the sink of an emitter that has had no record yet, so that a wrong address shows long before one comes.
// It has a goroutine of its own, because a drain waits for that of the task. While it runs, the sink is its alone.
type trial struct {
	// finish lets no further attempt begin, and abort also ends the present one.
	finish, abort context.CancelFunc
	ended         chan struct{}
}

// startTrial tries the sink until it connects.
func (e *emitter) startTrial() {
	ctx, abort := context.WithCancel(context.Background())
	wanted, finish := context.WithCancel(ctx)
	p := &trial{finish: finish, abort: abort, ended: make(chan struct{})}
	e.trial = p
	plan := e.plan // the task may adopt another
	go func() {
		defer close(p.ended)
		for backoff := connector.NewBackoff(plan.Delivery.Retry); ; {
			err := e.sink.Connect(ctx)
			switch {
			case ctx.Err() != nil:
				return
			case err == nil:
				e.ready()
				return
			case !clock.Sleep(wanted, e.unready(plan, err, backoff.Next(), 0)):
				return
			}
		}
	}()
}

// endTrial takes the sink back. An attempt that is under way gets a while, unless the context ends.
func (e *emitter) endTrial(ctx context.Context, wait time.Duration) {
	p := e.trial
	if p == nil {
		return
	}
	defer p.abort()
	defer context.AfterFunc(ctx, p.abort)()
	defer time.AfterFunc(wait, p.abort).Stop()
	p.finish()
	<-p.ended
	e.trial = nil
}

// transmit is Publish of the sink.
func (e *emitter) transmit(ctx context.Context, messages []connector.Message, outcomes []error) {
	working := e.host.Watch().Begin(message.OccupationSink)
	e.endTrial(ctx, trialWait)
	if err := e.permit(ctx); err != nil {
		connector.Fill(outcomes, err)
	} else {
		e.sink.Publish(ctx, messages, outcomes)
	}
	e.host.Watch().Resume(working)
}
