package execution

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/report"
)

// slowReporter holds the decoding of a group up at its broken line.
type slowReporter struct{}

func (slowReporter) Report(report.Event) { time.Sleep(100 * time.Millisecond) }

// A group that is being decoded when a pause begins leaves before the gates close.
func TestPauseWaitsForDecoding(t *testing.T) {
	for _, whole := range []bool{false, true} {
		inBubble(t, func(t *testing.T, b *bench) {
			b.host.config.Reporter = slowReporter{}
			b.run(b.passing("pass"))
			const rows = 2000 // so many are decoded outside the lock of the ingestor
			go b.feed(strings.Repeat(`{"tenant":"a","amount":1}`+"\n", rows) + "broken")
			synctest.Wait()
			resume, err := b.engage(t.Context(), []string{"in", "out"}, whole)
			require.NoError(t, err)
			defer resume()
			require.Len(t, b.await("nothing", count(0)), rows)
		})
	}
}

// feeder is a source that always has a large group. It tells when it begins to admit one.
type feeder struct{ ready, admitting chan struct{} }

func (f feeder) Ready() <-chan struct{} { return f.ready }

func (f feeder) Run(ctx context.Context, admission connector.Admission) error {
	lines := []byte(strings.Repeat(`{"tenant":"a","amount":1}`+"\n", 2000))
	close(f.ready)
	for ctx.Err() == nil {
		select {
		case f.admitting <- struct{}{}:
		default:
		}
		if attempt, err := connector.AdmitSuspended(ctx, admission, connector.Payloads{Lines: lines}); err == nil {
			_, _ = attempt.Wait(ctx, 0)
		}
	}
	return nil
}

// Every node of a busy graph is exchanged in place, again and again.
func TestExchangesUnderLoad(t *testing.T) {
	b := newBench(t)
	b.host.config.GateTimeout = time.Minute
	admitting := make(chan struct{})
	b.host.config.Connectors["ENDPOINT"] = connector.System{OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) {
		return feeder{make(chan struct{}), admitting}, nil
	}}
	b.run(b.passing("pass"))
	for i := range byte(60) {
		<-admitting
		release := b.pause("in", "out")
		require.Zero(t, b.host.Domain("shop").Outstanding())
		next := b.passing("pass")
		require.NoError(t, b.move(i+1, next, exchange(next.Nodes[i%3], "in", "out")).Cause)
		release()
	}
}

// bySecond sums up the rows of a source in windows of a second.
func (b *bench) bySecond() *revision.ExecutionRevision {
	second := revision.WindowBound{Duration: int64(time.Second)}
	r := b.with(base(), "sums", countAndSum(second, second), sumRoute())
	r.Nodes[2].Plan.(*revision.Processor).Detached = true
	return r
}

// A window that becomes due behind closed gates leaves after the swap, whichever node is exchanged.
func TestWindowBecomesDueDuringAPause(t *testing.T) {
	for exchanged := range 3 {
		inBubble(t, func(t *testing.T, b *bench) {
			r := b.bySecond()
			b.run(r)
			b.feed(`{"tenant":"a","amount":1}`, `{"tenant":"a","amount":2}`)
			b.pause("in", "out")
			time.Sleep(2 * time.Second)
			b.inPlace(r.Clone(), exchange(r.Nodes[exchanged], "in", "out"))
			require.Equal(t, []string{`{"tenant":"a","amount":3}`}, b.await("the window", count(1)))
		})
	}
}

// A node downstream of a change may come to a closed gate with rows of an input that stays open.
func TestOpenInputDoesNotHoldUpASwap(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.twoSteps()
		r.Relays = append(r.Relays, revision.Relay{Name: "other", Branch: r.Relays[0].Branch, Capacity: 1})
		r.Nodes[2].Plan.(*revision.Processor).Inputs[0].Relay = 3
		r.Nodes[3].Plan.(*revision.Processor).Inputs = []revision.Input{{Relay: 0}, {Relay: 2}}
		b.run(r)
		b.pause("other", "mid", "out")
		b.feed(`{"tenant":"a","amount":1}`)
		rest()
		b.inPlace(r.Clone(), exchange(r.Nodes[2], "other", "mid", "out"))
		b.await("delivery", count(1))
	})
}

// slowToEnd is a source that takes two seconds to end.
type slowToEnd struct{ *pipe }

func (s slowToEnd) Run(ctx context.Context, admission connector.Admission) error {
	defer time.Sleep(2 * time.Second)
	return s.pipe.Run(ctx, admission)
}

func (b *bench) endSlowly() {
	b.host.config.Connectors["ENDPOINT"] = connector.System{
		OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) {
			return slowToEnd{b.source}, nil
		},
	}
}

// A window that becomes due after the drain of a stop is kept for the next execution.
func TestWindowBecomesDueDuringAStop(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.endSlowly()
		r := b.bySecond()
		r.Nodes[1].Plan.(*revision.Emitter).Flush = revision.Flush{Interval: int64(3 * time.Second), MaxBytes: 1 << 30}
		b.run(r)
		b.feed(`{"tenant":"a","amount":1}`)
		b.move(1, r.Clone(), &revision.Rebuild{})
		b.await("the window", count(1))
	})
}

// The ingestor of a paused relay also feeds a node outside the pause, whose rows wait for state.
func TestPauseDoesNotWaitForStateBesideIt(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.waiting(revision.AckModeParallel)
		r.Relays = append(r.Relays, revision.Relay{Name: "other", Branch: r.Relays[0].Branch, Capacity: 1})
		source := r.Nodes[0].Plan.(*revision.Ingestor)
		source.Routes = append(source.Routes, source.Routes[0])
		source.Routes[1].Relay = 3
		b.run(r)
		for range 3 {
			b.feed(`{"tenant":"a","amount":1}`)
			rest()
		}
		b.pause("other")
		b.keep()
		b.await("delivery during the pause", count(3))
	})
}

// A paused domain stays drained: a sink that breaks before the rebuild would lose what a timer emitted.
func TestWindowBecomesDueDuringADomainPause(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.run(b.bySecond())
		b.feed(`{"tenant":"a","amount":1}`, `{"tenant":"a","amount":2}`)
		resume, err := b.engage(t.Context(), nil, true)
		require.NoError(t, err)
		time.Sleep(2 * time.Second)
		require.Empty(t, b.settle())
		resume()
		require.Equal(t, []string{`{"tenant":"a","amount":3}`}, b.await("the window", count(1)))
	})
}

// A generator may stand behind rows that wait for state. A stop makes room before it waits for the generator.
func TestStopDrainsAGeneratorBehindWaitingRows(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.waiting(revision.AckModeNoAck)
		r.Relays = append(r.Relays, revision.Relay{Name: "empty", Branch: r.Relays[0].Branch, Capacity: 1, Materialized: true})
		r.Nodes[2].Plan.(*revision.Processor).States[0].Relay = 3
		beat := revision.Construction{Registers: 2, Operations: []revision.ConstructionOperation{
			&revision.AssignColumn{Output: 0, Value: revision.Block{Instructions: []revision.Instruction{phrase(0, "a")}}},
			&revision.AssignColumn{Output: 1, Value: revision.Block{Instructions: []revision.Instruction{integer(1, 1)}, Result: 1}},
		}}
		b.with(r, "beats", &revision.Generator{Interval: int64(time.Second)}, revision.Route{Construction: beat, Flush: immediate, OnError: logged})
		r.Nodes[3].Identity.Kind, r.Nodes[3].Plan.(*revision.Processor).Inputs = revision.NodeKindGenerator, nil
		r.Nodes[3].Plan.(*revision.Processor).States = []revision.StateDependency{{Relay: 2}}
		b.run(r)
		b.feed(`{"tenant":"a","amount":1}`)
		rest()
		b.keep()
		time.Sleep(3 * time.Second)
		began := time.Now()
		b.host.Close(t.Context())
		require.Less(t, time.Since(began), time.Second)
	})
}
