package state

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"nervix/generated/record"
	"nervix/generated/statement"
)

func TestSnapshotOfSeveralStagesIsRestoredWholeOrNotAtAll(t *testing.T) {
	from := prepared(t)
	const users = 100
	name := func(i int) string { return fmt.Sprint(i, strings.Repeat("u", 16<<10)) }
	for i := range users {
		from.ok(&record.Enrol{User: record.UserCreation{Name: name(i)}})
	}
	stream := from.bytes()
	require.Greater(t, len(stream), 2*stageBytes)
	at, membership := from.machine.Applied()

	disk := vfs.NewCrashableMem()
	to := newLog(t, disk)
	defer to.machine.Close()
	empty := to.bytes()
	require.Error(t, to.machine.Restore(t.Context(), bytes.NewReader(stream[:len(stream)-1]), at, membership))
	require.True(t, bytes.Equal(empty, to.bytes()))
	require.NoError(t, to.machine.Restore(t.Context(), bytes.NewReader(stream), at, membership))

	crashed := newLog(t, disk.CrashClone(vfs.CrashCloneCfg{}))
	defer crashed.machine.Close()
	require.True(t, bytes.Equal(stream, crashed.bytes()))
	for i := range users {
		_, exists := crashed.machine.View().User(name(i))
		require.True(t, exists, "user %d", i)
	}
}

func TestCordonsAreKeptOnDiskAndInSnapshots(t *testing.T) {
	from := prepared(t)
	for i, c := range []record.Cordoning{{Node: "c", Cordoned: true}, {Node: "b", Cordoned: true}, {Node: "a", Cordoned: true}, {Node: "b"}} {
		r := reference(from.at, uint16(i))
		from.ok(admit(r, &statement.StartDomain{}))
		from.ok(&record.Record{Reference: r, Effect: &c, Outcome: text("x"), Final: true})
	}
	disk := vfs.NewCrashableMem()
	to := newLog(t, disk)
	defer to.machine.Close()
	at, membership := from.machine.Applied()
	require.NoError(t, to.machine.Restore(t.Context(), bytes.NewReader(from.bytes()), at, membership))
	crashed := newLog(t, disk.CrashClone(vfs.CrashCloneCfg{}))
	defer crashed.machine.Close()
	require.Equal(t, []string{"a", "c"}, crashed.machine.View().Cordoned)
}
