package execution

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

// rebuild installs a revision under a domain pause.
func (b *bench) rebuild(r *revision.ExecutionRevision) {
	resume, err := b.engage(b.t.Context(), nil, true)
	require.NoError(b.t, err)
	b.run(r)
	resume()
	rest()
}

// unpaired is in → pairs → out → sink, where no row finds a partner and each leaves after an hour.
func (b *bench) unpaired(mode revision.AckMode) *revision.ExecutionRevision {
	operation := correlation()
	operation.LeftTimeout = new(uint32(1))
	r := b.with(base(), "pairs", operation)
	r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode = mode
	r.Branches[0].TTL = int64(2 * time.Hour)
	r.Relays = append(r.Relays, revision.Relay{Name: "right", Branch: revision.BranchContract{Branched: true}, Capacity: 1})
	r.Nodes[2].Plan.(*revision.Processor).Inputs = []revision.Input{{Relay: 0}, {Relay: 2}}
	return r
}

func TestRetainedRowsOutliveARebuild(t *testing.T) {
	rows := []string{`{"tenant":"a","amount":1}`, `{"tenant":"a","amount":2}`}
	for kind, node := range map[string]struct {
		graph   func(*bench, revision.AckMode) *revision.ExecutionRevision
		release func(*bench)
	}{
		"wait":       {(*bench).waiting, (*bench).keep},
		"correlator": {(*bench).unpaired, func(*bench) { time.Sleep(time.Hour) }},
	} {
		for name, test := range map[string]struct {
			mode      revision.AckMode
			change    func(*revision.ExecutionRevision)
			delivered []string
			lost      int
		}{
			"untouched":       {revision.AckModeNoAck, func(*revision.ExecutionRevision) {}, rows, 0},
			"delivered again": {revision.AckModeParallel, func(*revision.ExecutionRevision) {}, nil, 0},
			"dropped":         {revision.AckModeNoAck, func(r *revision.ExecutionRevision) { r.Nodes = r.Nodes[:2] }, nil, 2},
			"another schema": {revision.AckModeNoAck, func(r *revision.ExecutionRevision) {
				r.Schemas[0].Name, r.Nodes[2].State = "other", &revision.StateMeaning{Text: "other"}
			}, nil, 2},
		} {
			if kind == "correlator" && test.mode != revision.AckModeNoAck {
				test.delivered = rows // it has taken them over
			}
			t.Run(kind+"/"+name, func(t *testing.T) {
				inBubble(t, func(t *testing.T, b *bench) {
					r := node.graph(b, test.mode)
					b.run(r)
					for _, row := range rows {
						b.feed(row)
						rest()
					}
					b.rebuild(r)
					next := r.Clone()
					test.change(next)
					b.rebuild(next)
					node.release(b)
					rest()
					require.Equal(t, test.delivered, b.await("nothing more", count(0)))
					require.Equal(t, test.lost, b.lost("stopped"))
					require.Len(t, b.events.texts(), min(test.lost, 1))
				})
			})
		}
	}
}

func TestDroppedWindowsAreReported(t *testing.T) {
	for name, change := range map[string]func(*revision.ExecutionRevision) revision.Change{
		"another meaning": func(r *revision.ExecutionRevision) revision.Change {
			r.Nodes[2].Plan.(*revision.Processor).Operation.(*revision.WindowProcessor).StateFingerprint = []byte("other")
			r.Nodes[2].State = &revision.StateMeaning{Text: "other"}
			return &revision.Install{}
		},
		"purged": func(r *revision.ExecutionRevision) revision.Change {
			sums := []revision.Identity{r.Nodes[2].Identity}
			return &revision.EntitySwap{Changed: sums, Purges: sums}
		},
		"dropped": func(r *revision.ExecutionRevision) revision.Change {
			sums := []revision.Identity{r.Nodes[2].Identity}
			r.Nodes = r.Nodes[:2]
			return &revision.EntitySwap{Removed: sums}
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, b *bench) {
				ten := revision.WindowBound{Messages: 10}
				r := b.with(base(), "sums", countAndSum(ten, ten), sumRoute())
				r.Nodes[0].Plan.(*revision.Ingestor).Delivery.Mode = revision.AckModeNoAck
				b.run(r)
				b.feed(`{"tenant":"a","amount":1}`, `{"tenant":"a","amount":2}`, `{"tenant":"b","amount":3}`)
				b.rebuild(r)
				next := r.Clone()
				b.inPlace(next, change(next))
				b.feed(`{"tenant":"a","amount":4}`)
				b.host.Close(t.Context())
				require.Len(t, b.events.texts(), 1, "neither a rebuild nor a shutdown drops a window")
				require.Contains(t, b.events.texts()[0], "'sums' state loss in domain 'shop': a change dropped 2 open window(s) with 3 row(s)")
			})
		})
	}
}
