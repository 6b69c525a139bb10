package execution

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
)

// A processor restores its branches from its own plan, before any routing snapshot exists (EP-127).
// The test takes the steps of build and empties the store before the snapshot appears.
func TestRestoringNeedsNoSnapshot(t *testing.T) {
	disk, r := newDisk(t), sums(2)
	before := disk.start()
	before.run(r)
	before.feed(`{"tenant":"a","amount":1}`)
	before.taken(r.Nodes[2].Identity, 1)
	before.save()

	b := disk.crash().start()
	slot := b.host.slot("shop")
	d, err := build(t.Context(), &b.host.config, passive(r), slot.held, slot.subscriptions)
	require.NoError(t, err)
	d.revision = r
	hidden := d.snapshot.Swap(nil)
	env, err := d.environment(r, &Snapshot{})
	require.NoError(t, err)
	made, err := d.prepare(t.Context(), env, func(revision.Identity) bool { return true })
	require.NoError(t, err)
	d.install(env, made)
	require.Nil(t, d.snapshot.Swap(hidden))
	require.NoError(t, b.host.config.Store.PurgeDomain("shop"))

	d.publishSnapshot(env)
	b.host.publish(slot, d)
	d.start(t.Context(), make(chan struct{}, 1))
	require.NoError(t, b.host.Activate(t.Context(), "shop"))
	b.feed(`{"tenant":"a","amount":2}`, `{"tenant":"a","amount":4}`)
	require.Equal(t, []string{`{"tenant":"a","amount":3}`}, b.await("the window", count(1)))
}

// The runtime makes up nothing that a revision lacks, and installs no part of it (EP-022, EP-143).
func TestIncompleteRevisionIsNotInstalled(t *testing.T) {
	for name, damage := range map[string]func(*revision.ExecutionRevision){
		"schema":    func(r *revision.ExecutionRevision) { r.Relays[1].Schema = 9 },
		"connector": func(r *revision.ExecutionRevision) { r.Nodes[1].Plan.(*revision.Emitter).Sink = &revision.KafkaSink{} },
		"column": func(r *revision.ExecutionRevision) {
			r.Nodes[2].Plan.(*revision.Processor).Routes[0].Construction = inherit(0, 9)
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t)
			r := b.passing("pass")
			damage(r)
			_, err := b.apply(r, &revision.Install{})
			require.ErrorIs(t, err, failure.CodeBuildFailed)
			require.Nil(t, b.host.Domain("shop"))
		})
	}
}

// An error record that cannot be delivered is reported, and its source record fails (EP-112).
func TestUndeliveredErrorRecordFailsItsSource(t *testing.T) {
	b := newBench(t)
	r := b.passing("pass")
	r.Relays = append(r.Relays, revision.Relay{Name: "errors", Branch: r.Relays[0].Branch, Capacity: 1})
	r.Nodes[1].Plan.(*revision.Emitter).OnError = revision.ErrorPolicy{Action: revision.ErrorActionSend, Relay: 2, Construction: new(inherit(0, 1))}
	letters := base().Nodes[1]
	letters.Identity.Name = "letters"
	letters.Plan.(*revision.Emitter).Inputs[0].Relay = 2
	r.Nodes = append(r.Nodes, letters)
	b.run(r)
	b.sink.fail(errRecord)
	attempt := b.feed(`{"tenant":"a","amount":1}`)
	settled(t, attempt)
	require.Error(t, attempt.Err(0))
	b.move(1, passive(r), &revision.Lifecycle{Mode: revision.BuildModePassive})
	require.Contains(t, strings.Join(b.events.texts(), "\n"), "emitter 'letters' message error")
}

// An error program is bound when its node is installed. If that fails, the running node still
// delivers the error record that it holds (EP-109, EP-115).
func TestFailedBindingKeepsErrorDelivery(t *testing.T) {
	b := newBench(t)
	sending := func(record revision.Construction) *revision.ExecutionRevision {
		r := b.passing("pass")
		r.Relays = append(r.Relays, revision.Relay{Name: "errors", Branch: r.Relays[0].Branch, Capacity: 1})
		sink := r.Nodes[1].Plan.(*revision.Emitter)
		sink.Flush = revision.Flush{Interval: int64(time.Hour), MaxBytes: 1 << 30}
		sink.OnError = revision.ErrorPolicy{Action: revision.ErrorActionSend, Relay: 2, Construction: &record}
		return r
	}
	b.run(sending(inherit(0, 1)))
	b.sink.fail(errRecord)
	attempt := b.feed(`{"tenant":"a","amount":1}`)
	next := sending(inherit(0, 9))
	_, err := b.apply(next, &revision.EntitySwap{Changed: []revision.Identity{next.Nodes[1].Identity}, GateRelays: []string{"out"}})
	require.ErrorIs(t, err, failure.CodeBuildFailed)
	settled(t, attempt)
	require.NoError(t, attempt.Err(0), "only a delivered error record settles a refused row")
}
