package gossip

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/tools/harness/effort"
)

// world has processes whose names are their numbers.
type world struct {
	t      *testing.T
	random *rand.Rand
	now    time.Time
	all    []*Gossip
	cut    map[int]bool // one side of a partition
}

func newWorld(t *testing.T, seed uint64, count int) *world {
	w := &world{t: t, random: rand.New(rand.NewPCG(seed, 0)), now: time.Unix(1e9, 0), all: make([]*Gossip, count), cut: map[int]bool{}}
	for i := range w.all {
		w.start(i)
	}
	w.run(10, Interval)
	return w
}

// start begins a new run of a node, whose seed is node 0.
func (w *world) start(i int) {
	w.now = w.now.Add(1)
	w.all[i], _ = New(message.Process{Node: strconv.Itoa(i), Incarnation: uint64(w.now.UnixNano())}, w.random)
	w.exchange(i, 0)
}

func (w *world) exchange(a, b int) {
	if w.cut[a] != w.cut[b] {
		return
	}
	if rest := w.all[a].Close(w.all[b].Answer(w.all[a].Open(w.now), w.now), w.now); rest != nil {
		w.all[b].Answer(rest, w.now)
	}
}

func (w *world) run(rounds int, each time.Duration) {
	for range rounds {
		w.now = w.now.Add(each)
		for a, g := range w.all {
			for _, peer := range g.Round(w.now) {
				b, _ := strconv.Atoi(peer.Node)
				w.exchange(a, b)
			}
		}
	}
}

func (w *world) set(i int, key, value string) {
	_, err := w.all[i].Set(key, value)
	require.NoError(w.t, err)
}

// agree requires that everybody knows everybody as live, with its own values.
func (w *world) agree() {
	w.t.Helper()
	want := w.all[0].Processes(w.now)
	for _, g := range w.all {
		require.Equal(w.t, want, g.Processes(w.now))
	}
}

func TestAKeyReaches64NodesInThreeRounds(t *testing.T) {
	w := newWorld(t, 1, 64)
	w.set(63, "endpoint", "host:1")
	w.run(3, Interval)
	w.agree()
}

func TestASilentProcessIsDeadThenTriedForADayThenForgotten(t *testing.T) {
	w := newWorld(t, 1, 3)
	w.cut[2] = true
	w.run(15, Interval)
	require.True(t, w.all[0].Processes(w.now)[2].Live)
	w.run(5, Interval)
	require.False(t, w.all[0].Processes(w.now)[2].Live)
	w.start(1)
	require.False(t, w.all[1].Processes(w.now)[2].Live, "hearsay makes nobody live")

	w.run(23, time.Hour)
	w.cut[2] = false
	w.run(3, Interval)
	w.agree()

	w.cut[2] = true
	w.run(6, time.Hour)
	w.start(1) // it keeps the dead process six hours longer than node 0
	w.run(20, time.Hour)
	require.Len(t, w.all[0].Processes(w.now), 2)
}

func TestANewIncarnationInheritsNothing(t *testing.T) {
	w := newWorld(t, 1, 2)
	w.set(1, "terminating", "true")
	w.run(1, Interval)
	old := w.all[1]
	w.start(1)
	w.all[0].Answer(old.Answer(w.all[0].Open(w.now), w.now), w.now)
	require.Empty(t, w.all[0].Processes(w.now)[1].Values)
	require.True(t, old.Replaced())
	require.False(t, w.all[1].Replaced())
}

func TestAStaleCopyBringsNoDeletedKeyBack(t *testing.T) {
	w := newWorld(t, 1, 3)
	for i := range 100 {
		w.set(0, strconv.Itoa(i), strings.Repeat("v", 1000))
	}
	w.run(3, Interval)
	w.cut[0] = true
	w.all[0].Delete("70", w.now)
	w.run(2, time.Hour)
	w.cut[0] = false
	w.exchange(1, 0) // one message holds half of the state
	w.exchange(1, 2)
	w.run(5, Interval)
	w.agree()
	require.Len(t, w.all[1].Processes(w.now)[0].Values, 99)
}

func TestLostRepeatedAndLateMessagesEndInAgreement(t *testing.T) {
	for seed := range effort.Times[uint64](10, 100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := newWorld(t, seed, 4)
			sent := []*message.Gossip{{}}
			for step := range 300 {
				i, j := w.random.IntN(4), w.random.IntN(4)
				switch w.random.IntN(12) {
				case 0, 1, 2:
					for range 20 {
						w.set(i, strconv.Itoa(w.random.IntN(100)), strings.Repeat(strconv.Itoa(step), 300))
						w.all[i].Delete(strconv.Itoa(w.random.IntN(400)), w.now)
					}
				case 3:
					w.now = w.now.Add(30 * time.Minute)
				case 4, 5:
					w.all[i].Round(w.now)
				case 6, 7:
					w.exchange(i, j)
				case 8, 9:
					sent = append(sent, w.all[i].Answer(w.all[j].Open(w.now), w.now))
				default:
					w.all[i].Close(sent[w.random.IntN(len(sent))], w.now)
				}
			}
			w.run(10, Interval)
			w.agree()
		})
	}
}

func TestMessagesAndStateAreBounded(t *testing.T) {
	w := newWorld(t, 1, 1)
	g := w.all[0]
	_, err := g.Set("k", strings.Repeat("v", maxEntry))
	require.ErrorIs(t, err, failure.CodePayloadTooLarge)
	for i := range 2 * maxNodes {
		g.hear(message.GossipSummary{Of: message.Process{Node: fmt.Sprintf("%128d", i), Incarnation: 1}, Heartbeat: 1}, w.now)
	}
	require.Len(t, g.Processes(w.now), maxNodes)
	for i := range 1000 {
		w.set(0, fmt.Sprintf("%8d", i), "12345678") // the worst padding
	}
	encoded, err := g.fill(g.Open(w.now), nil, w.now).Encode()
	require.NoError(t, err)
	require.LessOrEqual(t, len(encoded), MaxMessage)
	require.Greater(t, len(encoded), MaxMessage*3/4)
	for i := 0; i < 1000 && err == nil; i++ {
		_, err = g.Set(strconv.Itoa(i), strings.Repeat("v", 1000))
	}
	require.ErrorIs(t, err, failure.CodePayloadTooLarge)
}
