// The post-quantum key exchange takes an eighth of the time of a world, and decides nothing in it.
//go:debug tlsmlkem=0

package simulation_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/tools/harness/effort"
	"nervix/tools/test/simulation/simnet"
)

var (
	first = flag.Uint64("first", 1, "the first seed")
	seeds = flag.Uint64("seeds", effort.Times[uint64](1, 2), "the number of seeded worlds; make simulation runs hundreds")
)

func TestCommandsSurviveFaults(t *testing.T) {
	for seed := *first; seed < *first+*seeds; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Cleanup(func() {
				if t.Failed() {
					t.Logf("run it again: GOMAXPROCS=1 go test ./tools/test/simulation -run TestCommandsSurviveFaults -first %d -seeds 1 -count 10", seed)
				}
			})
			random := rand.New(rand.NewPCG(seed, 0))
			conditions := simnet.Conditions{
				Latency: time.Millisecond, Jitter: upTo(random, 10*time.Millisecond),
				Loss: random.Float64() / 200, Stall: upTo(random, 1500*time.Millisecond),
			}
			simulateOn(t, seed, conditions, func(w *world) { w.endure(random) })
		})
	}
}

func upTo(random *rand.Rand, d time.Duration) time.Duration {
	return time.Duration(random.Int64N(int64(d)))
}

// endure runs clients through faults, repairs the world, and judges what the clients saw.
func (w *world) endure(random *rand.Rand) {
	all := w.form([]string{"a", "b", "c", "d", "e"}[:max(3, random.IntN(6))]...)
	var h history
	var clients sync.WaitGroup
	defer clients.Wait()
	ctx, stop := context.WithCancel(w.Context())
	defer stop()
	for client := range uint64(3) {
		own := rand.New(rand.NewPCG(random.Uint64(), client))
		clients.Go(func() { h.client(ctx, own, all) })
	}
	for range 12 {
		w.disturb(random)
		time.Sleep(upTo(random, 4*time.Second))
	}
	w.repair()
	before := h.acknowledged.Load()
	w.until("commands are taken again", func() bool { return h.acknowledged.Load() > before+3 })
	stop()
	clients.Wait()
	final := w.agree(all...).state.commands()
	for _, m := range all {
		require.Equal(w, final, m.state.commands(), m.Name)
	}
	require.NoError(w, judge(h.calls, final))
	w.Logf("%d acknowledged commands, %d snapshots", h.acknowledged.Load(), w.snapshots.Load())
}

// disturb causes or ends one fault. Half of them hit a leader.
func (w *world) disturb(random *rand.Rand) {
	m, other := w.machines[random.IntN(len(w.machines))], w.machines[random.IntN(len(w.machines))]
	leader := slices.IndexFunc(w.machines, func(m *machine) bool { return m.running.Load() != nil && m.status().Leading })
	if random.IntN(2) == 0 && leader >= 0 {
		m = w.machines[leader]
	}
	faults := []struct {
		name  string
		cause func()
	}{
		{"cut", func() { w.Cut(m.Host, other.Host) }},
		{"isolate", func() { m.ToAll(w.Cut) }},
		{"reset", func() { m.ToAll(w.Reset) }},
		{"lose the name", func() { w.Resolvable(m.Host, false) }},
		{"crash", m.crash},
		{"restart", func() { m.crash(); m.start() }},
		{"rotate", m.rotate},
		{"wipe", func() {
			// A cluster survives the loss of one store at a time.
			if voters(w.machines) {
				m.wipe()
				m.start()
			}
		}},
		{"repair", w.repair},
	}
	fault := faults[min(random.IntN(len(faults)+2), len(faults)-1)]
	m.Logger().Info(fault.name, "other", other.Name)
	fault.cause()
}

func (m *machine) rotate() {
	if p := m.running.Load(); p != nil {
		require.NoError(m.w, p.Hub.Rotate(m.Certify()))
	}
}

func (w *world) repair() {
	for _, m := range w.machines {
		m.ToAll(w.Heal)
		w.Resolvable(m.Host, true)
		if m.running.Load() == nil {
			m.start()
		}
	}
}

// call is a command, or a read if it has none. Both are answered with the length of the journal.
type call struct {
	command    string
	begin, end int64
	length     int
	err        error
}

type history struct {
	clock, acknowledged atomic.Int64
	mu                  sync.Mutex
	calls               []call
}

// client calls random nodes until the context ends. It repeats no command.
func (h *history) client(ctx context.Context, random *rand.Rand, all []*machine) {
	for ; ctx.Err() == nil; time.Sleep(upTo(random, 200*time.Millisecond)) {
		if p := all[random.IntN(len(all))].running.Load(); p != nil {
			c := h.call(ctx, p, random.IntN(5) == 0)
			h.mu.Lock()
			h.calls = append(h.calls, c)
			h.mu.Unlock()
		}
	}
}

func (h *history) call(ctx context.Context, p *process, read bool) call {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	c := call{begin: h.clock.Add(1)}
	if read {
		_, c.err = p.Consensus.ReadIndex(ctx)
		c.length = len(p.state.commands())
	} else {
		c.command = fmt.Sprint(c.begin)
		result, err := p.Consensus.Propose(ctx, []byte(c.command))
		if c.err = err; err == nil {
			c.length = result.Value.(int)
			h.acknowledged.Add(1)
		}
	}
	c.end = h.clock.Add(1)
	return c
}

var journalModel = porcupine.Model{
	Init: func() any { return 0 },
	Step: func(state, command, answer any) (bool, any) {
		length := state.(int)
		if command != "" {
			length++
		}
		return answer == length, length
	},
}

// judge returns what is wrong with a history. The final journal settles each unknown outcome.
func judge(calls []call, final []string) error {
	if len(slices.Compact(slices.Sorted(slices.Values(final)))) != len(final) {
		return errors.New("a command was repeated")
	}
	var operations []porcupine.Operation
	for _, c := range calls {
		switch place := slices.Index(final, c.command) + 1; {
		case c.err == nil && c.command != "" && place != c.length:
			return fmt.Errorf("command %s was lost from place %d", c.command, c.length)
		case c.err == nil:
		case place == 0:
			continue
		case errors.Is(c.err, failure.ClassOutcomeUnknown):
			c.length, c.end = place, math.MaxInt64
		default:
			return fmt.Errorf("command %s was refused and applied: %w", c.command, c.err)
		}
		operations = append(operations, porcupine.Operation{Input: c.command, Call: c.begin, Output: c.length, Return: c.end})
	}
	if !porcupine.CheckOperations(journalModel, operations) {
		return errors.New("the history is not linearizable")
	}
	return nil
}

func TestJudgeFindsEachKindOfFault(t *testing.T) {
	x := call{command: "x", begin: 1, end: 2, length: 1}
	require.ErrorContains(t, judge([]call{x}, nil), "lost")
	require.ErrorContains(t, judge([]call{x}, []string{"x", "x"}), "repeated")
	staleRead := call{begin: 3, end: 4}
	require.ErrorContains(t, judge([]call{x, staleRead}, []string{"x"}), "not linearizable")
	x.err = &failure.ConsensusStopped{}
	require.ErrorContains(t, judge([]call{x}, []string{"x"}), "refused and applied")
	x.err = &failure.ProposalOutcomeUnknown{}
	require.NoError(t, judge([]call{x, staleRead}, []string{"x"}))
}
