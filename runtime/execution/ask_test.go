package execution

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/budget"
	"nervix/runtime/connector"
	"nervix/runtime/pause"
)

// Keys with answers of their own. Any other below bulky gets ten times itself.
const (
	absentKey, refusedKey, garbledKey = -1, -2, -3
	emptyKey, nullKey                 = -4, -5
	// bulky keys have answers of half the largest size.
	bulky = 1000
)

var (
	asking  = revision.Identity{Kind: revision.NodeKindJoin, Name: "asking"}
	errDown = errors.New("the server is down")
	errMute = errors.New("the server does not answer")
)

// oracle is the system of a lookup.
type oracle struct {
	mu    sync.Mutex
	fault error
	// each is the number of keys that it answers before a fault, and delay what a call takes.
	each  int
	delay time.Duration
	calls [][]int64
}

func (o *oracle) set(change func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	change()
}

func (o *oracle) Ask(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) error {
	var asked []int64
	for _, row := range rows {
		asked = append(asked, keys[0].(*array.Int64).Value(int(row)))
	}
	o.mu.Lock()
	fault, each, delay := o.fault, o.each, o.delay
	if len(rows) > 0 {
		o.calls = append(o.calls, asked)
	}
	o.mu.Unlock()
	if fault == errMute {
		delay = time.Hour
	}
	select {
	case <-time.After(delay):
	case <-ctx.Done():
		return ctx.Err()
	}
	for i, key := range asked {
		switch {
		case fault != nil && i >= each:
		case key == absentKey:
			answers.Miss(rows[i])
		case key == refusedKey:
			answers.Fail(rows[i], &failure.KeyRefused{Reason: "it is bad"})
		case key == garbledKey:
			answers.Find(rows[i], []byte(`{"amount":"ten"}`))
		case key == emptyKey:
			answers.Find(rows[i], nil)
		case key == nullKey:
			answers.Find(rows[i], []byte("null\n"))
		case key >= bulky:
			answers.Find(rows[i], fmt.Appendf(nil, `{"amount":%d}%s`, 10*key, strings.Repeat(" ", connector.MaximumAnswer/2)))
		default:
			answers.Find(rows[i], fmt.Appendf(nil, `{"amount":%d}`, 10*key))
		}
	}
	return fault
}

func (*oracle) Close(context.Context) {}

// taken returns the keys of the calls since the last time.
func (o *oracle) taken() (calls [][]int64) {
	o.set(func() { calls, o.calls = o.calls, nil })
	return calls
}

// lookingUp is a domain that replaces each amount by the answer for it. Rows without one reach the sink as they are.
func (b *bench) lookingUp(cache time.Duration) *revision.ExecutionRevision {
	built := inherit(0)
	built.Registers, built.Operations = 1, append(built.Operations, &revision.AssignColumn{
		Output: 1, Value: revision.Block{Instructions: []revision.Instruction{load(0, revision.ColumnSourceRight, 0, datatype.KindI64)}},
	})
	r := b.with(base(), asking.Name, &revision.Lookup{
		Target: &revision.RedisLookup{Client: 1}, Key: tenantKeys(), KeyTypes: []datatype.Type{typed(datatype.KindI64)},
		Codec: 1, Cache: int64(cache), MissingRelay: new(uint32(1)),
	}, revision.Route{Relay: 1, Construction: built, Flush: &revision.Flush{}, OnError: logged})
	r.Nodes[2].Identity, r.Relays[0].Capacity, r.Branches[0].TTL = asking, 16, int64(time.Hour)
	r.Clients = append(r.Clients, revision.Client{Name: "oracle", System: "REDIS"})
	r.Schemas = append(r.Schemas, revision.Schema{Name: "answer", Fields: []revision.Field{column("amount", datatype.KindI64)}})
	r.Codecs = append(r.Codecs, revision.Codec{Name: "answer", Schema: 2, Wire: &revision.FieldWire{
		Fields: []revision.WireField{{Name: "amount", Type: revision.WireTypeInteger}},
	}})
	return r
}

// withOracle runs a test in simulated time.
func withOracle(t *testing.T, test func(t *testing.T, b *bench, o *oracle)) {
	synctest.Test(t, func(t *testing.T) {
		b, o := newBench(t), &oracle{}
		b.host.config.alarm = nil
		b.host.config.Connectors.WithAskers(map[string]connector.AskerOpener{"REDIS": func(connector.AskerConfig) (connector.Asker, error) { return o, nil }})
		test(t, b, o)
	})
}

func withAmounts(amounts ...int) (lines []string) {
	for _, amount := range amounts {
		lines = append(lines, fmt.Sprintf(`{"tenant":"a","amount":%d}`, amount))
	}
	return lines
}

// ask feeds amounts, and lets them come as far as they can.
func (b *bench) ask(amounts ...int) connector.Attempt {
	attempt := b.feed(withAmounts(amounts...)...)
	time.Sleep(100 * time.Millisecond)
	synctest.Wait()
	return attempt
}

func (b *bench) asked() Inspection {
	local, _ := b.host.Domain("shop").Snapshot().Inspect(asking)
	return local
}

// requireOutcome waits as a source does, which gives up after a second without progress.
func (b *bench) requireOutcome(attempt connector.Attempt, want error) {
	b.t.Helper()
	settled, err := attempt.Wait(b.t.Context(), time.Second)
	require.NoError(b.t, err)
	require.True(b.t, settled, "the source would deliver the records again")
	for record := range attempt.Len() {
		require.ErrorIs(b.t, attempt.Err(record), want)
	}
}

func (b *bench) requireStored(amounts ...int) {
	b.t.Helper()
	require.Equal(b.t, withAmounts(amounts...), b.await("the results", count(len(amounts))))
}

func TestLookupAsksOnceForEachKey(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		b.run(b.lookingUp(0))
		b.requireOutcome(b.ask(3, refusedKey, 1, 3, absentKey, garbledKey, 2, refusedKey, 1), nil)
		b.requireStored(30, 10, 30, 20, 10, absentKey)
		require.Equal(t, [][]int64{{3, refusedKey, 1, absentKey, garbledKey, 2}}, o.taken())
		b.ask(3)
		require.Equal(t, [][]int64{{3}}, o.taken(), "there is no cache")
		local := b.asked()
		require.Equal(t, &message.JoinReading{Missing: 1, Lookup: &message.LookupReading{Asked: 7}}, local.Join)
		require.EqualValues(t, 3, local.MessageErrors)
		require.Contains(t, strings.Join(b.events.texts(), "\n"), "the key cannot be looked up: it is bad")
	})
}

func TestAnAnswerWithoutARecordIsMissing(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, _ *oracle) {
		b.run(b.lookingUp(0))
		b.requireOutcome(b.ask(emptyKey, 1, nullKey), nil)
		b.requireStored(10, emptyKey, nullKey)
		require.Zero(t, b.asked().MessageErrors)
	})
}

func TestLookupAsksForQueuedBatchesTogether(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		b.run(b.lookingUp(0))
		b.ask(1)
		o.set(func() { o.delay = time.Second })
		for amount := 2; amount <= 5; amount++ {
			b.ask(amount)
		}
		b.requireStored(10, 20, 30, 40, 50)
		require.Equal(t, [][]int64{{1}, {2}, {3, 4, 5}}, o.taken())
	})
}

func TestLookupWaitsThroughAnOutage(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		r := b.lookingUp(time.Hour)
		r.Nodes[2].Plan.(*revision.Processor).Routes[0].Flush = &revision.Flush{Interval: int64(time.Second), MaxBytes: 1 << 20}
		b.run(r)
		b.ask(1)
		o.set(func() { o.fault = errDown })
		var sources sync.WaitGroup
		for _, attempt := range []connector.Attempt{b.ask(2, 1, 3), b.ask(4)} {
			sources.Go(func() { b.requireOutcome(attempt, nil) })
		}
		time.Sleep(time.Minute)
		b.requireStored(10)
		local := b.asked()
		require.EqualError(t, local.Readiness.Err, "join 'asking' gets no answer from client 'oracle': the server is down")
		require.Equal(t, 4, local.Waiting)
		require.Equal(t, uint64(1), local.Join.Lookup.CacheKeys)
		require.Len(t, b.events.texts(), 1)
		require.Less(t, len(o.taken()), 20)

		o.set(func() { o.fault = nil })
		sources.Wait()
		b.requireStored(10, 20, 10, 30, 40)
		local = b.asked()
		require.True(t, local.Readiness.Ready)
		require.Zero(t, local.Join.Missing+local.MessageErrors)
	})
}

// A server that limits the rate never answers a whole batch.
func TestLookupKeepsTheAnswersOfAFailedTry(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		b.run(b.lookingUp(0))
		b.ask(1)
		o.set(func() { o.calls, o.each, o.fault = nil, 2, &connector.Postponed{Cause: errDown, For: 30 * time.Second} })
		began := time.Now()
		b.requireOutcome(b.ask(2, 3, 4, 5, 6), nil)
		require.Equal(t, time.Minute, time.Since(began).Round(time.Second))
		require.Equal(t, [][]int64{{2, 3, 4, 5, 6}, {4, 5, 6}, {6}}, o.taken())
		b.requireStored(10, 20, 30, 40, 50, 60)
	})
}

func TestLookupShowsItsConnectionWithoutRows(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		o.fault = errDown
		b.run(b.lookingUp(0))
		time.Sleep(time.Minute)
		require.ErrorIs(t, b.asked().Readiness.Err, errDown)
		o.set(func() { o.fault = nil })
		time.Sleep(10 * time.Second)
		require.True(t, b.asked().Readiness.Ready)
	})
}

func TestLookupCache(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		memory := budget.New(budget.Config{Limit: 32 << 20, Metrics: b.host.config.Metrics})
		b.host.config.Budget = memory
		b.run(b.lookingUp(time.Minute))
		b.ask(1, absentKey, refusedKey, garbledKey)
		time.Sleep(30 * time.Second)
		b.ask(2, 1, absentKey, refusedKey, garbledKey)
		time.Sleep(30 * time.Second)
		b.ask(2, 1, absentKey)
		require.Equal(t, [][]int64{{1, absentKey, refusedKey, garbledKey}, {2, refusedKey, garbledKey}, {1, absentKey}}, o.taken())
		b.requireStored(10, absentKey, 20, 10, absentKey, 20, 10, absentKey)
		require.EqualValues(t, 3, b.asked().Join.Lookup.Hits)

		// A change of the routes keeps the cache.
		next := b.lookingUp(time.Minute)
		next.Nodes[2].Plan.(*revision.Processor).Routes[0].Construction = inherit(0, 1)
		outcome, err := b.apply(next, &revision.Dynamic{Nodes: []revision.DynamicNode{{Node: asking}}})
		require.NoError(t, err)
		require.False(t, outcome.Rebuilt)
		b.ask(1)
		require.Empty(t, o.taken())
		b.requireStored(10, absentKey, 20, 10, absentKey, 20, 10, absentKey, 1)

		var many []int
		for key := range 10 {
			many = append(many, bulky+key)
		}
		b.ask(many...)
		kept := b.asked().Join.Lookup
		require.InDelta(t, 7<<19, kept.CacheBytes, 1<<19, "an eighth of the memory")
		require.GreaterOrEqual(t, memory.Reserved(), int64(kept.CacheBytes))
		o.taken()
		b.ask(bulky, bulky+9)
		require.Equal(t, [][]int64{{bulky}}, o.taken(), "the oldest answers have made room")
		time.Sleep(2 * time.Minute)
		require.Zero(t, b.asked().Join.Lookup.CacheKeys)
		require.Less(t, memory.Reserved(), int64(1<<20))
	})
}

func TestLookupDividesLargeAnswers(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		b.run(b.lookingUp(0))
		var keys, want []int
		for key := range 66 {
			keys, want = append(keys, bulky+key), append(want, 10*(bulky+key))
		}
		b.requireOutcome(b.ask(keys...), nil)
		b.requireStored(want...)
		calls := o.taken()
		require.Equal(t, []int{66, 33, 33}, []int{len(calls[0]), len(calls[1]), len(calls[2])})
	})
}

// A drain that ends the lookup fails the rows of a system that fails, and waits for one that is slow.
func TestLookupGivesWayToDrains(t *testing.T) {
	drains := map[string]func(*bench){
		"stop": func(b *bench) {
			b.move(1, passive(b.lookingUp(0)), &revision.Lifecycle{Mode: revision.BuildModePassive})
		},
		"pause": func(b *bench) {
			release, err := b.engage(b.t.Context(), nil, true)
			require.NoError(b.t, err)
			release()
		},
		"pause of the join": func(b *bench) {
			require.NoError(b.t, b.engageScope(pause.Scope{Relays: []string{"in"}, Entities: []string{"JOIN asking"}}))
		},
		"change": func(b *bench) {
			outcome, err := b.apply(b.lookingUp(time.Minute), &revision.EntitySwap{Changed: []revision.Identity{asking}, GateRelays: []string{"in"}})
			require.NoError(b.t, err)
			require.False(b.t, outcome.Rebuilt)
		},
	}
	for name, drain := range drains {
		for _, fault := range []error{errDown, errMute, nil} {
			t.Run(fmt.Sprint(name, " ", fault), func(t *testing.T) {
				withOracle(t, func(t *testing.T, b *bench, o *oracle) {
					b.run(b.lookingUp(0))
					b.ask(1)
					if o.set(func() { o.fault = errDown }); fault == nil {
						o.set(func() { o.fault, o.delay = nil, 4*time.Second })
					}
					attempts := []connector.Attempt{b.ask(2)}
					if o.set(func() { o.fault = fault }); fault != nil {
						attempts = append(attempts, b.ask(3), b.ask(4))
						time.Sleep(time.Minute)
					}
					began := time.Now()
					drain(b)
					if fault == nil {
						b.requireOutcome(attempts[0], nil)
						b.requireStored(10, 20)
						return
					}
					require.Less(t, time.Since(began), 3*time.Second)
					for _, attempt := range attempts {
						b.requireOutcome(attempt, ack.ErrStopped)
					}
					b.requireStored(10)
				})
			})
		}
	}
}

var onlyPause = pause.Identity{Node: "bench", Number: 1}

func (b *bench) engageScope(scope pause.Scope) error {
	scope.Domain = "shop"
	return b.host.Engage(b.t.Context(), pause.Alone, onlyPause, scope, time.Hour)
}

func TestLookupKeepsItsRowsThroughBackupsAndMoves(t *testing.T) {
	for name, scope := range map[string]pause.Scope{
		"backup":          {Purpose: pause.Cut, Whole: true},
		"move":            {Purpose: pause.Handoff, Relays: []string{"in"}, Entities: []string{"JOIN asking"}},
		"change upstream": {Relays: []string{"in"}, Entities: []string{"INGESTOR source"}},
	} {
		for mode, unsent := range map[revision.AckMode]uint64{revision.AckModeNoAck: 4, revision.AckModeParallel: 0} {
			t.Run(fmt.Sprint(name, " ", mode), func(t *testing.T) {
				withOracle(t, func(t *testing.T, b *bench, o *oracle) {
					r := b.lookingUp(0)
					r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode, o.fault = mode, errDown
					b.run(r)
					b.ask(1, 2)
					b.ask(3)
					b.ask(4)
					err := b.engageScope(scope)
					o.set(func() { o.fault = nil })
					time.Sleep(time.Minute)
					if scope.Whole {
						require.NoError(t, err)
						report, err := b.host.Cut(t.Context(), "shop", nil)
						require.NoError(t, err)
						require.Equal(t, unsent, report.Unsent, "the rows stay aside until the pause ends")
					} else {
						require.ErrorContains(t, err, "join 'asking': waiting for answers")
					}
					require.NoError(t, b.host.Release(t.Context(), onlyPause))
					b.requireStored(10, 20, 30, 40)
				})
			})
		}
	}
}

func TestLookupTellsOfRowsThatADrainLoses(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		r := b.lookingUp(0)
		r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode, o.fault = revision.AckModeNoAck, errDown
		b.run(r)
		b.ask(1, 2)
		release, err := b.engage(t.Context(), nil, true)
		require.NoError(t, err)
		release()
		require.True(t, slices.ContainsFunc(b.events.texts(), func(text string) bool {
			return strings.Contains(text, "2 row(s) that no source delivers again were lost, because a drain could not wait for their answers")
		}), b.events.texts())
	})
}

// A first request that gets no answer has not failed yet, so only the end of the task ends it.
func TestStopEndsALookupThatHangs(t *testing.T) {
	withOracle(t, func(t *testing.T, b *bench, o *oracle) {
		b.run(b.lookingUp(0))
		b.ask(1)
		o.set(func() { o.fault = errMute })
		attempt, began := b.ask(2), time.Now()
		b.move(1, passive(b.lookingUp(0)), &revision.Lifecycle{Mode: revision.BuildModePassive})
		require.Less(t, time.Since(began), 10*time.Second)
		b.requireOutcome(attempt, ack.ErrStopped)
	})
}
