package state

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// restoring is a log in which a RESTORE of the domain d is admitted.
type restoring struct {
	copied
	reference string
}

func withRestore(t *testing.T) restoring {
	l := withState(t, true)
	l.effect(&record.DomainRemoval{Domain: "d", Base: l.base()})
	admission := admit(reference(l.at, 999), &statement.Restore{Cluster: true, Path: "-"})
	admission.Execution.Restoration = &record.Restoration{Size: 7}
	l.ok(admission)
	return restoring{l, admission.Execution.Reference}
}

func (l restoring) step(number uint32, change record.RestoreChange) *record.AdvanceRestore {
	return &record.AdvanceRestore{Reference: l.reference, Step: number, Change: change}
}

// define leads to the state in which the leader writes.
func (l restoring) define() {
	l.ok(l.step(0, &record.DomainImport{Domain: record.Domain{Name: "d", Status: record.DomainStatusStopped, StartVersion: 4, Revision: 1000}}))
	l.ok(l.step(1, &record.VersionImport{Domain: "d", Resources: []record.Resource{{Domain: "d", Name: "r", Versions: make([]record.ResourceVersion, 2)}}}))
	l.ok(l.step(2, &record.ModelImport{Change: record.ModelChange{Domain: "d", Base: l.base(), Put: l.models, Nodes: owned("n1", 0, 0, "n2")}}))
	l.ok(l.step(2, &record.StateImport{Domain: "d"}))
}

func (l restoring) completion() *record.AdvanceRestore {
	written := l.copies()
	written.Holders = []string{"n1", "n2"}
	return l.step(2, &record.DomainCompletion{Domain: "d", Copies: []record.Copies{written}, Resume: true, Base: l.base(), Nodes: owned("n1", 0, 0, "n2")})
}

func TestStepsOfARestoreAreAppliedOnceAndInOrder(t *testing.T) {
	l := withRestore(t)
	view := l.machine.View
	refused := func(c record.Command, code failure.Code) { require.ErrorIs(t, l.apply(c).Refusal, code) }
	users := l.step(0, &record.UserImport{Base: view().UserRevision, Users: []record.User{{Name: "ann"}, {Name: "bob"}}, Skipped: 1})
	creation := &record.DomainImport{Domain: record.Domain{Name: "d"}}
	refused(&record.AdvanceRestore{Reference: reference(l.at, 998), Change: creation}, failure.CodeUnknownExecution)
	refused(l.step(1, creation), failure.CodeInvalidTransition)
	refused(l.step(0, &record.VersionImport{Domain: "d"}), failure.CodeUnknownDomain)
	require.True(t, l.apply(l.step(0, &record.UserImport{Base: view().UserRevision + 1, Users: []record.User{{Name: "eve"}}})).Stale)
	l.ok(users)
	revision := view().Revision
	require.Equal(t, &record.Restoration{Size: 7, State: 1, Steps: 1, Created: 2, Skipped: 1}, l.ok(users).Execution.Restoration)
	require.Equal(t, revision, view().Revision, "a recorded step changes nothing")
	_, exists := view().User("eve")
	require.False(t, exists)

	l.ok(l.step(1, creation))
	refused(l.step(2, &record.DomainImport{Domain: record.Domain{Name: "e"}}), failure.CodeInvalidTransition)
	refused(l.step(2, &record.StateImport{Domain: "d"}), failure.CodeInvalidTransition)
	l.ok(l.step(2, &record.VersionImport{Domain: "d"}))
	refused(l.step(3, &record.VersionImport{Domain: "d"}), failure.CodeInvalidTransition)
	refused(l.step(3, &record.DomainCompletion{Domain: "d", Base: l.base()}), failure.CodeInvalidTransition)
}

func TestARestoreTouchesNoDomainThatExists(t *testing.T) {
	l := withRestore(t)
	l.define()
	late := l.completion()
	l.effect(&record.DomainRemoval{Domain: "d", Base: l.base()})
	l.effect(&record.DomainCreation{Name: "d"})
	require.ErrorIs(t, l.apply(late).Refusal, failure.CodeUnknownDomain)

	l = withRestore(t)
	l.effect(&record.DomainCreation{Name: "d"})
	require.ErrorIs(t, l.apply(l.step(0, &record.DomainImport{Domain: record.Domain{Name: "d"}})).Refusal, failure.CodeDuplicateDomain)
}

func TestARestoredDomainRunsOnlyWithItsStateOnItsHolders(t *testing.T) {
	l := withRestore(t)
	l.define()
	require.Greater(t, l.base(), uint64(1000))
	require.Equal(t, map[string]uint64{"r": 2}, l.machine.View().Resources("d"))
	former, reign := l.completion(), l.copies().Reign
	l.ok(l.step(2, &record.StateImport{Domain: "d"}))
	require.Greater(t, l.copies().Reign, reign, "a write of the former attempt is refused by its reign")
	require.True(t, l.apply(former).Stale)

	former = l.completion()
	l.reassign(owned("n1", 0, 0, "n3"))
	l.reassign(owned("n1", 0, 0, "n2"))
	former.Change.(*record.DomainCompletion).Base = l.base()
	require.True(t, l.apply(former).Stale, "the replica may have purged its copy")

	l.ok(l.completion())
	d, _ := l.machine.View().Domain("d")
	require.Equal(t, []any{true, uint64(4), "", []string{"n1", "n2"}}, []any{d.Running(), d.Record.StartVersion, d.Record.Restoring, l.copies().Holders})
}

func TestAFailedRestoreLeavesADomainThatCanOnlyBeDropped(t *testing.T) {
	l := withRestore(t)
	l.define()
	l.ok(&record.Finish{Reference: l.reference, Outcome: record.Outcome{Faults: Faults(&failure.RestoreFailed{})}})
	r := reference(l.at, 900)
	l.ok(admit(r, &statement.StartDomain{}))
	for _, effect := range []record.Effect{
		&record.LifecycleChange{Domain: "d", Base: l.base(), To: record.LifecycleStart}, &record.ModelChange{Domain: "d", Base: l.base()},
		&record.ResourceImport{Domain: "d", Name: "r", Number: 3}, &record.ResourceRemoval{Domain: "d", Base: l.base(), Name: "r"},
	} {
		require.ErrorIs(t, l.apply(&record.Record{Reference: r, Effect: effect, Final: true}).Refusal, failure.CodeRestoreIncomplete)
	}
	l.ok(&record.Record{Reference: r, Effect: &record.DomainRemoval{Domain: "d", Base: l.base()}, Outcome: text("x"), Final: true})
}

func TestGrantsOnADomainComeWithItsCreation(t *testing.T) {
	l := withRestore(t)
	all := []statement.Grant{{Right: statement.RightRead}, {Right: statement.RightRead, Domain: "d"}, {Right: statement.RightAdmin, Domain: "shop"}}
	grants := func(name string) []statement.Grant {
		u, _ := l.machine.View().User(name)
		return u.Grants
	}
	users := []record.User{{Name: "eve", Limited: true, Grants: all}, {Name: "bob", Limited: true, Grants: all}}
	l.ok(l.step(0, &record.UserImport{Base: l.machine.View().UserRevision, Users: users, GrantsWait: true}))
	require.Equal(t, all[:1], grants("eve"))
	l.ok(&record.Enrol{User: record.UserCreation{Name: "bob"}})
	l.ok(l.step(1, &record.DomainImport{Domain: record.Domain{Name: "d"}}))
	require.Equal(t, all[:2], grants("eve"))
	require.Empty(t, grants("bob"), "a namesake of the imported user")
}

func TestOnlyTheOwnerFinishesARewind(t *testing.T) {
	l := withRestore(t)
	l.define()
	reader, completion := record.GroupReader{Client: "c", Group: "g", Topic: "t"}, l.completion()
	change := completion.Change.(*record.DomainCompletion)
	change.Rewinds = []record.Rewind{{Reader: reader, Done: []int32{1}}}
	change.Nodes = append(change.Nodes, record.ScheduledNode{Key: model.Key{Kind: model.KindIngestor, Name: "i"}, Primary: "n1"})
	slices.SortFunc(change.Nodes, func(a, b record.ScheduledNode) int { return registry.CompareKeys(a.Key, b.Key) })
	l.ok(completion)
	domain := func() *record.Domain {
		d, _ := l.machine.View().Domain("d")
		return d.Record
	}
	finish := func(node string, born uint64, partition int32) *record.FinishRewind {
		return &record.FinishRewind{Domain: "d", Born: born, Ingestor: "i", Node: node, Reader: reader, Partitions: []int32{partition}, Of: 3}
	}
	before := domain()
	require.True(t, l.apply(finish("n2", before.Born, 0)).Stale)
	require.True(t, l.apply(finish("n1", before.Born-1, 0)).Stale)
	l.ok(finish("n1", before.Born, 0))
	require.Equal(t, []int32{0, 1}, domain().Rewinds[0].Done)
	l.ok(finish("n1", before.Born, 2))
	require.Empty(t, domain().Rewinds)
	require.Equal(t, before.Revision, domain().Revision)
}
