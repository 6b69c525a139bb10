package search

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
)

// condition is how a sink treats records.
type condition string

const (
	works   condition = ""
	fails   condition = "fails"   // with an error that a retry may cure, after a part of the records
	refuses condition = "refuses" // some records for good
	hangs   condition = "hangs"
)

// recovery is the time in which an emitter notices that its sink works again.
const recovery = 100 * time.Millisecond

var errInjected = errors.New("an injected fault")

// faults is the state of everything around the host that can go wrong.
type faults struct {
	*journal
	emitters []*node
	// kinds are the faults of this run. A run without some of them is judged more strictly.
	kinds   []func(dice) (repair func())
	skew    atomic.Int64 // of the system's UTC
	unsaved atomic.Int64 // faults of the offset store

	mu       sync.Mutex
	sinks    map[string]condition
	blocking int       // sinks that fail or hang
	repaired time.Time // the last of them
}

func newFaults(j *journal, d dice, g *graph) *faults {
	f := &faults{journal: j, emitters: g.all(emitter), sinks: map[string]condition{}}
	for _, kind := range []func(dice) func(){f.breakSink, f.breakSink, f.breakOffsets, f.setClock} {
		if d.oneIn(2) {
			f.kinds = append(f.kinds, kind)
		}
	}
	return f
}

// cause lets faults come and go. All are repaired when it returns.
func (f *faults) cause(ctx context.Context, d dice) {
	var lasting sync.WaitGroup
	defer lasting.Wait()
	for len(f.kinds) > 0 && clock.Sleep(ctx, d.upTo(600*time.Millisecond)) {
		repair, lasts := pick(d, f.kinds...)(d), d.upTo(pick(d, 200*time.Millisecond, 2*time.Second, 10*time.Second))
		lasting.Go(func() {
			clock.Sleep(ctx, lasts)
			repair()
		})
	}
}

func (f *faults) breakSink(d dice) (repair func()) {
	name := pick(d, f.emitters...).name
	f.set(name, pick(d, fails, refuses, hangs))
	return func() { f.set(name, works) }
}

func (f *faults) set(sink string, to condition) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.say("the sink of %s %s%s", sink, to, when(to == works, "works"))
	if from := f.sinks[sink]; from == fails || from == hangs {
		f.blocking, f.repaired = f.blocking-1, time.Now()
	}
	if f.sinks[sink] = to; to == fails || to == hangs {
		f.blocking++
	}
}

func (f *faults) of(sink string) condition {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.sinks[sink]
}

// blocked reports whether a sink may be holding the graph back at present.
func (f *faults) blocked() bool { return f.blockedSince(time.Now()) }

func (f *faults) blockedSince(moment time.Time) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.blocking > 0 || !f.repaired.Add(recovery).Before(moment)
}

func (f *faults) breakOffsets(dice) (repair func()) {
	f.say("offsets cannot be saved")
	f.unsaved.Add(1)
	return func() {
		if f.unsaved.Add(-1) == 0 {
			f.say("offsets can be saved")
		}
	}
}

func (f *faults) setClock(d dice) (repair func()) {
	step := pick(d, 50*time.Millisecond, 5*time.Second, time.Hour) * pick[time.Duration](d, -1, 1)
	f.say("the clock jumps by %v", step)
	f.reach("clock set " + when(step < 0, "back") + when(step > 0, "forward"))
	f.skew.Add(int64(step))
	return func() {}
}

func (f *faults) utc() int64 { return time.Now().UnixNano() + f.skew.Load() }

// offsets is an offset store that fails for a while.
type offsets struct {
	connector.OffsetStore
	faults *faults
}

func (o offsets) Save(ctx context.Context, positions *checkpoint.Offsets) error {
	if o.faults.unsaved.Load() > 0 {
		o.faults.reach("offsets not saved")
		return errInjected
	}
	return o.OffsetStore.Save(ctx, positions)
}

// sink enters what it gets in the ledger.
type sink struct {
	*run
	name string
}

func (s sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	state := s.faults.of(s.name)
	if state != works {
		s.reach("sink " + string(state))
	}
	for state == hangs && clock.Sleep(ctx, recovery/4) {
		state = s.faults.of(s.name)
	}
	for i, message := range messages {
		switch {
		case state == hangs, state == fails && i >= len(messages)/2:
			outcomes[i] = errInjected
		case state == refuses && i%3 == 0:
			outcomes[i] = &connector.RecordError{Cause: (&failure.Internal{}).WithCause(errInjected)}
			s.ledger.arrive(s.name, message.Payload, refused)
		default:
			s.ledger.arrive(s.name, message.Payload, delivered)
		}
	}
}

func (sink) Close(context.Context) error { return nil }
