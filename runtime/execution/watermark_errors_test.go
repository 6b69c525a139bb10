package execution

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

// The rows wait for the flush of an emitter across the end of their window, and are refused by its sink then.
func TestRowsThatAnEmitterBuffersAreNotLate(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		b.host.config.Connectors["NATS"] = connector.System{OpenSink: func(_ context.Context, c connector.SinkConfig) (connector.Sink, error) {
			return map[string]connector.Sink{"sink": b.sink, "refusing": &refusingSink{}}[c.Emitter], nil
		}}
		r := before(dated(alignedMinutes()), &revision.Junction{}, revision.Route{})
		r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode = revision.AckModeNoAck
		r.Branches[0].TTL, r.Nodes[3] = int64(time.Hour), r.Clone().Nodes[1]
		r.Nodes[3].Identity.Name = "refusing"
		refusing := r.Nodes[3].Plan.(*revision.Emitter)
		refusing.Inputs[0].Relay, refusing.Schema, refusing.Flush = 0, 2, revision.Flush{Interval: int64(10 * time.Second), MaxBytes: 1 << 20}
		refusing.OnError = revision.ErrorPolicy{Action: revision.ErrorActionSend, Relay: 2, Construction: new(inherit(0, 1))}
		b.run(r)
		time.Sleep(55 * time.Second)
		b.feed(event(7, present+55*time.Second))
		time.Sleep(time.Minute)
		require.Equal(t, []string{sumText("a", 7)}, b.settle())
	})
}

// ones returns a construction of the row {"tenant":"a","amount":1} that reads nothing.
func ones() *revision.Construction {
	return &revision.Construction{Registers: 2, Operations: []revision.ConstructionOperation{
		&revision.AssignColumn{Output: 0, Value: revision.Block{Instructions: []revision.Instruction{
			{Type: typed(datatype.KindString), Step: &revision.ConstantString{Value: "a"}},
		}}},
		&revision.AssignColumn{Output: 1, Value: revision.Block{Result: 1, Instructions: []revision.Instruction{
			{Register: 1, Type: typed(datatype.KindI64), Step: &revision.ConstantInteger{Bits: 1}},
		}}},
	}}
}

// countingFailures returns a graph that counts in ALIGNED minutes what its ingestor refuses, or what fails in its filter.
func countingFailures() *revision.ExecutionRevision {
	r := dated(alignedMinutes())
	r.Relays = append(r.Relays, revision.Relay{Name: "failures", Capacity: 1})
	r.Relays[1].Branch, r.Nodes[2].Branch = revision.BranchContract{}, revision.BranchContract{}
	window, source := r.Nodes[2].Plan.(*revision.Processor), r.Nodes[0].Plan.(*revision.Ingestor)
	window.Inputs[0].Relay, window.Schema, window.Routes[0].Construction.Operations[0] = 2, 0, ones().Operations[0]
	source.GeneralRoute = &revision.ErrorPolicy{Action: revision.ErrorActionSend, Relay: 2, Construction: ones()}
	source.Routes[0].OnError = *source.GeneralRoute
	source.Filter = &revision.Filter{Registers: 3, Predicate: revision.Predicate{Block: revision.Block{Result: 2, Instructions: []revision.Instruction{
		load(0, revision.ColumnSourceInput, 1, datatype.KindI64),
		combine(1, datatype.KindI64, revision.BinaryOperationDivide, 0, 0),
		combine(2, datatype.KindBool, revision.BinaryOperationEqual, 1, 1),
	}}}}
	return r
}

// admitSince admits a line of a body that began some time ago.
func (b *bench) admitSince(ago time.Duration, line string) {
	_, err := b.admission().Admit(b.t.Context(), connector.Payloads{Lines: []byte(line), Arrived: time.Now().Add(-ago).UnixNano()})
	require.NoError(b.t, err)
}

// The error records of an ingestor have the time of their arrival, even where its rows have their own.
func TestErrorRecordsOfASlowBodyAreNotLate(t *testing.T) {
	for name, line := range map[string]string{"refused": "{", "failed in the filter": event(0, present)} {
		for kind, column := range map[string]*uint32{"undated": nil, "dated": new(uint32(2))} {
			t.Run(name+" "+kind, func(t *testing.T) {
				inBubble(t, func(t *testing.T, b *bench) {
					r := countingFailures()
					r.Nodes[0].Plan.(*revision.Ingestor).TimestampColumn = column
					b.run(r)
					b.feed(event(1, present))
					time.Sleep(70 * time.Second)
					b.admitSince(20*time.Second, line)
					time.Sleep(time.Minute)
					require.Equal(t, []string{sumText("a", 1)}, b.settle())
				})
			})
		}
	}
}

// A source keeps what arrives during a pause, and gives it to the successor of its ingestor.
func TestRowsThatWaitedForAnExchangeAreNotLate(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := dated(alignedMinutes())
		r.Nodes[0].Plan.(*revision.Ingestor).TimestampColumn, r.Branches[0].TTL = nil, int64(time.Hour)
		b.run(r)
		time.Sleep(61*time.Second + 100*time.Millisecond) // between two barriers
		b.move(1, r.Clone(), &revision.EntitySwap{Changed: []revision.Identity{r.Nodes[0].Identity}, GateRelays: []string{"in"}})
		b.admitSince(2*time.Second, event(7, 0))
		time.Sleep(time.Minute)
		require.Equal(t, []string{sumText("a", 7)}, b.settle())
	})
}

// Another delivery would fail in the same way, so the record is acknowledged.
func TestRowWithoutItsErrorRecordIsCountedAsLost(t *testing.T) {
	for name, line := range map[string]string{"refused": "{", "failed in the filter": event(0, present)} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, b *bench) {
				r, broken := countingFailures(), ones()
				broken.Registers = 3
				broken.Operations[1] = &revision.AssignColumn{Output: 1, Value: revision.Block{Result: 2, Instructions: []revision.Instruction{
					{Register: 1, Type: typed(datatype.KindI64), Step: &revision.ConstantInteger{}},
					combine(2, datatype.KindI64, revision.BinaryOperationDivide, 1, 1),
				}}}
				source := r.Nodes[0].Plan.(*revision.Ingestor)
				source.GeneralRoute.Construction, source.Routes[0].OnError.Construction = broken, broken
				b.run(r)
				attempt := b.feed(event(1, present), line)
				settled(t, attempt)
				require.NoError(t, attempt.Err(1))
				require.Equal(t, 1, b.lost(metric.LossUnbuilt))
				require.Contains(t, fmt.Sprint(b.host.Troubles("shop")), "has lost 1 row(s) whose dead letter could not be built")
				time.Sleep(recentGap)
				require.EqualValues(t, 1, b.host.Drops().Reset("shop")[0].Rows)
				require.Empty(t, b.host.Troubles("shop"))
			})
		})
	}
}

// The time of an error record says nothing about how far its source has come.
func TestErrorRecordsBeforeTheFirstRowDoNotMoveTheSource(t *testing.T) {
	for _, pause := range []time.Duration{time.Second, 30 * time.Second} {
		t.Run(pause.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b, progress := newDisk(t).startEndpoint(countingFailures())
				for range 90 * time.Second / pause {
					b.feed("{")
					time.Sleep(pause)
				}
				require.Len(t, b.settle(), 1, "the first minute is over")
				latest, _ := progress.Latest()
				require.EqualValues(t, watermark.None, latest)
			})
		})
	}
}
