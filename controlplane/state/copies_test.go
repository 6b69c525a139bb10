package state

import (
	"bytes"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

var (
	once  = model.Key{Kind: model.KindDeduplicator, Name: "once"}
	plain = model.Key{Kind: model.KindRelay, Name: "r1"}
)

// copied is a log of the members n1 to n3 with the domain d, in which only the step once has state.
type copied struct {
	*log
	models []model.Model
}

func withState(t *testing.T, raised bool) copied {
	l := copied{prepared(t), registrytest.Graph(t, `
		CREATE SCHEMA s (a I64); CREATE RELAY r1 SCHEMA s UNBRANCHED; CREATE RELAY r2 SCHEMA s UNBRANCHED;
		CREATE DEDUPLICATOR once FROM r1 DEDUPLICATE ON a MAX TIME 1m UNBRANCHED TO r2 INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`).Models()}
	if raised {
		l.ok(&record.RaiseRelease{Release: ReleaseOfBuild})
	}
	l.join(1, 2, 3)
	l.effect(&record.DomainCreation{Name: "d"})
	l.declare()
	return l
}

func (l copied) declare() {
	l.effect(&record.ModelChange{Domain: "d", Base: l.base(), Put: l.models, Nodes: owned("n1", 0, 0, "n2")})
}

func owned(primary string, failovers, recoveries uint64, replicas ...string) []record.ScheduledNode {
	return []record.ScheduledNode{
		{Key: plain, Primary: "n1"},
		{Key: model.Key{Kind: model.KindRelay, Name: "r2"}, Primary: "n1"},
		{Key: once, Primary: primary, Replicas: replicas, Failovers: failovers, Recoveries: recoveries},
	}
}

func (l copied) effect(effect record.Effect) {
	r := reference(l.at, uint16(l.index))
	l.ok(admit(r, &statement.StartDomain{}))
	l.ok(&record.Record{Reference: r, Effect: effect, Outcome: text("x"), Final: true})
}

func (l copied) base() uint64 {
	d, err := l.machine.View().Domain("d")
	require.NoError(l.t, err)
	return d.Record.Revision
}

func (l copied) reassign(nodes []record.ScheduledNode) {
	l.ok(&record.Reassignment{Domain: "d", Base: l.base(), Nodes: nodes})
}

func (l copied) copies() record.Copies {
	c, exists := l.machine.View().Copies("d", once)
	require.True(l.t, exists)
	return *c
}

func (l copied) begin(node string) *record.BeginReign {
	return &record.BeginReign{Domain: "d", Key: once, Node: node, Owned: l.copies().Owned}
}

func (l copied) hold(owner string, others ...string) *record.SetHolders {
	return &record.SetHolders{Domain: "d", Key: once, Node: owner, Reign: l.copies().Reign, Base: l.index, Holders: append([]string{owner}, others...)}
}

func TestTheRaiseMakesTheOwnerOfAStateThatHasRunItsHolder(t *testing.T) {
	for _, holders := range [][]string{nil, {"n1"}} {
		l := withState(t, false)
		if holders != nil {
			l.effect(&record.LifecycleChange{Domain: "d", Base: l.base(), To: record.LifecycleStart, Nodes: owned("n1", 0, 0)})
		}
		_, exists := l.machine.View().Copies("d", once)
		require.False(t, exists)
		l.ok(&record.RaiseRelease{Release: ReleaseOfBuild, Members: []uint64{1, 2, 3}})
		require.Equal(t, record.Copies{Domain: "d", Key: once, Reign: l.index, Changed: l.index, Holders: holders}, l.copies())
		_, exists = l.machine.View().Copies("d", plain)
		require.False(t, exists)
	}
}

func TestANamesakeInheritsNoCopy(t *testing.T) {
	for name, drop := range map[string]func(copied){
		"step": func(l copied) {
			l.effect(&record.ModelChange{Domain: "d", Base: l.base(), Drop: []model.Key{once}, Nodes: owned("", 0, 0)[:2]})
		},
		"domain": func(l copied) {
			l.effect(&record.DomainRemoval{Domain: "d", Base: l.base()})
			l.effect(&record.DomainCreation{Name: "d"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := withState(t, true)
			begin, hold := l.begin("n1"), l.hold("n1", "n2")
			l.ok(hold)
			drop(l)
			require.True(t, l.apply(begin).Stale)
			l.declare()
			born := l.index
			require.True(t, l.apply(begin).Stale)
			require.True(t, l.apply(hold).Stale)
			require.Equal(t, record.Copies{Domain: "d", Key: once, Born: born, Owned: born, Reign: born, Changed: born}, l.copies())
		})
	}
}

func TestOnlyThePresentOwnerBeginsAReign(t *testing.T) {
	l := withState(t, true)
	require.True(t, l.apply(l.begin("n2")).Stale)
	late := l.begin("n1")
	l.ok(late)
	require.Equal(t, l.index, l.copies().Reign)
	l.reassign(owned("n2", 1, 1, "n1"))
	l.reassign(owned("n1", 2, 2, "n2"))
	require.True(t, l.apply(late).Stale, "another node has owned it in between")
	l.ok(l.begin("n1"))
}

func TestHoldersAreStaleAfterAnyChangeOfTheirState(t *testing.T) {
	l := withState(t, true)
	staleAfter := func(meanwhile func()) bool {
		hold := l.hold("n1", "n2")
		meanwhile()
		return l.apply(hold).Stale
	}
	require.True(t, l.apply(l.hold("n2")).Stale)
	require.True(t, staleAfter(func() { l.ok(l.begin("n1")) }))
	require.True(t, staleAfter(func() {
		l.reassign(owned("n1", 0, 0, "n3"))
		l.reassign(owned("n1", 0, 0, "n2"))
	}))
	require.Empty(t, l.copies().Holders)
	require.True(t, staleAfter(func() { l.ok(l.hold("n1")) }))
	require.False(t, staleAfter(func() { l.reassign(owned("n1", 0, 0, "n2")) }))
	require.Equal(t, []string{"n1", "n2"}, l.copies().Holders)
}

func TestADroppedMemberHoldsNothing(t *testing.T) {
	l := withState(t, true)
	l.ok(l.hold("n1", "n2"))
	want := l.copies()
	l.join(1, 2)
	require.Equal(t, want, l.copies())
	l.join(1, 3)
	want.Holders, want.Changed = []string{"n1"}, l.index
	require.Equal(t, []*record.Copies{&want}, l.machine.View().HeldOnlyBy("n1"))
	l.join(3)
	want.Holders, want.Changed, want.Born, want.Reign = nil, l.index, l.index, l.index
	require.Equal(t, want, l.copies(), "no leftover counts")
}

func TestATakeoverGoesOnWithTheCopyOnItsDisk(t *testing.T) {
	l := withState(t, true)
	l.ok(l.hold("n1", "n2"))
	d, err := l.machine.View().Domain("d")
	require.NoError(t, err)
	require.NotContains(t, l.machine.View().NewTo(d, "n2"), once)
	require.Contains(t, l.machine.View().NewTo(d, "n3"), once)
	want := l.copies()
	l.ok(&record.Takeover{Node: "n2"})
	want.Holders, want.Owned, want.Changed = nil, l.index, l.index
	require.Equal(t, want, l.copies())
}

func TestOnlyAFailoverWithoutReplicasEmptiesTheHolders(t *testing.T) {
	l := withState(t, true)
	l.ok(l.hold("n1", "n2"))
	l.reassign(owned("n2", 1, 1, "n3"))
	require.Equal(t, []string{"n1", "n2"}, l.copies().Holders)
	require.Equal(t, l.index, l.copies().Owned)
	l.reassign(owned("n3", 2, 1))
	require.Empty(t, l.copies().Holders)
}

func TestAFailoverCarriedIntoAFrozenMoveKeepsItsHolders(t *testing.T) {
	for _, recoveries := range []uint64{0, 1} {
		l := withState(t, true)
		id, commit := reference(l.at, 1000), reference(l.at, 1001)
		l.effect(&record.TransactionOpening{ID: id, Owner: "admin", Domain: "d"})
		step, offered := reported(0, 1, 3)
		l.ok(&record.Append{Owner: "admin", Base: l.base(), Steps: []record.Step{step}, Topologies: offered, Operation: record.Operation{
			Transaction: id, Position: 1, Reference: reference(l.at, 1002), Statement: &statement.StartDomain{}, Source: "START",
		}})
		l.ok(admit(commit, &statement.StartDomain{}))
		step.Effect = &record.ModelChange{Domain: "d", Base: l.base(), Nodes: owned("n3", 0, 0, "n1")}
		l.ok(&record.AdmitCommit{
			Reference: commit, Transaction: id, Base: l.base(), Steps: []record.Step{step}, Topologies: offered, Preview: record.Preview{Transaction: id, Position: 1},
		})
		l.reassign(owned("n2", 1, recoveries))
		l.ok(l.hold("n2"))
		l.ok(&record.RecordStep{Transaction: id, Number: 1})
		d, err := l.machine.View().Domain("d")
		require.NoError(t, err)
		require.Equal(t, owned("n3", 1, recoveries, "n1"), d.Record.Nodes)
		require.Equal(t, []string{"n2"}, l.copies().Holders)
	}
}

func TestCopiesAreInASnapshotAndOnTheDisk(t *testing.T) {
	l := withState(t, true)
	l.ok(l.begin("n1"))
	l.ok(l.hold("n1", "n2"))
	disk := vfs.NewCrashableMem()
	to := newLog(t, disk)
	defer to.machine.Close()
	at, membership := l.machine.Applied()
	require.NoError(t, to.machine.Restore(t.Context(), bytes.NewReader(l.bytes()), at, membership))
	crashed := newLog(t, disk.CrashClone(vfs.CrashCloneCfg{}))
	defer crashed.machine.Close()
	require.Equal(t, l.copies(), copied{log: to}.copies())
	require.Equal(t, l.copies(), copied{log: crashed}.copies())
}
