package state

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"os"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// join applies a membership of the given voters.
func (l *log) join(ids ...consensus.MemberID) {
	membership := consensus.Membership{Voters: ids}
	for _, id := range ids {
		membership.Members = append(membership.Members, consensus.Member{ID: id, Node: fmt.Sprint("n", uint64(id))})
	}
	l.index++
	entry := consensus.Entry{Position: consensus.Position{Index: l.index, Term: 1}, Kind: consensus.EntryMembership, Membership: membership}
	_, err := l.machine.Apply(context.Background(), []consensus.Entry{entry})
	require.NoError(l.t, err)
}

func TestTheReleaseOfTheBuildIsThatOfTheSpec(t *testing.T) {
	named, err := os.ReadFile("../../spec/released/build")
	require.NoError(t, err)
	require.Equal(t, fmt.Sprintln(ReleaseOfBuild), string(named))
	require.FileExists(t, fmt.Sprintf("../../spec/released/%d.wire", ReleaseOfBuild-1))
}

func TestARaiseCoversEveryMemberAndIsKept(t *testing.T) {
	l := prepared(t)
	l.join(1, 2, 3)
	require.Equal(t, 2, l.machine.View().Release())
	require.ErrorIs(t, l.machine.View().Require("REBALANCE"), failure.CodeReleasePending)

	require.True(t, l.apply(&record.RaiseRelease{Release: ReleaseOfBuild, Members: []uint64{1, 2}}).Stale)
	require.Equal(t, 2, l.machine.View().Release())
	l.ok(&record.RaiseRelease{Release: ReleaseOfBuild, Members: []uint64{1, 2, 3}})
	l.ok(&record.RaiseRelease{Release: 2, Members: []uint64{1, 2, 3}})
	require.NoError(t, l.machine.View().Require("REBALANCE"))

	disk := vfs.NewCrashableMem()
	to := newLog(t, disk)
	defer to.machine.Close()
	at, membership := l.machine.Applied()
	require.NoError(t, to.machine.Restore(t.Context(), bytes.NewReader(l.bytes()), at, membership))
	crashed := newLog(t, disk.CrashClone(vfs.CrashCloneCfg{}))
	defer crashed.machine.Close()
	require.Equal(t, ReleaseOfBuild, crashed.machine.View().Release())
}

func TestASnapshotHasTheStampOfTheLastReleaseUntilTheRaise(t *testing.T) {
	l := prepared(t)
	stamp := func() string {
		stamp, err := readBytes(bufio.NewReader(bytes.NewReader(l.bytes())), maxFormatBytes)
		require.NoError(t, err)
		return string(stamp)
	}
	require.Equal(t, "1:fbd7a1f82cf9745a23eccf9b1dcfadcef3ee9367eead23d772bc95cb45a6399e", stamp())
	l.ok(&record.RaiseRelease{Release: ReleaseOfBuild})
	require.Equal(t, "1:"+record.Fingerprint, stamp())
}

func TestAFailoverIsStaleOnceItsPremisesHaveChanged(t *testing.T) {
	l := prepared(t)
	l.ok(&record.RaiseRelease{Release: ReleaseOfBuild})
	l.join(1, 2, 3)
	commit := func(effect record.Effect) {
		r := reference(l.at, uint16(l.index))
		l.ok(admit(r, &statement.StartDomain{}))
		l.ok(&record.Record{Reference: r, Effect: effect, Outcome: text("x"), Final: true})
	}
	commit(&record.DomainCreation{Name: "d"})
	staleAfter := func(term uint64, meanwhile func()) bool {
		view := l.machine.View()
		d, err := view.Domain("d")
		require.NoError(t, err)
		meanwhile()
		answer := l.apply(&record.Reassignment{Domain: "d", Base: d.Record.Revision, Premises: view.Premises(term)})
		require.NoError(t, answer.Refusal)
		return answer.Stale
	}
	require.True(t, staleAfter(1, func() { commit(&record.Cordoning{Node: "n2", Cordoned: true}) }))
	require.True(t, staleAfter(1, func() { l.join(1, 2) }))
	require.True(t, staleAfter(2, func() {}))
	// Busy neighbours must not hold a failover up.
	require.False(t, staleAfter(1, func() { commit(&record.DomainCreation{Name: "other"}) }))
}

func TestNothingNewerIsPermittedBeforeTheRaise(t *testing.T) {
	l := prepared(t)
	newer := admit("", &statement.CreateModel{Model: &model.WindowProcessor{TimestampAtEnd: true}})
	require.NoError(t, l.machine.View().Permits(&record.FinishRewind{}))
	require.NoError(t, l.machine.View().Permits(&record.RaiseRelease{}))
	require.ErrorIs(t, l.machine.View().Permits(newer), failure.CodeReleasePending)
	l.ok(&record.RaiseRelease{Release: ReleaseOfBuild})
	require.NoError(t, l.machine.View().Permits(newer))
}
