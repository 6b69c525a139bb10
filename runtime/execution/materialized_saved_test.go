package execution

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/store/database/databasetest"
	"nervix/runtime/store/nodestate"
)

func TestMaterializedRowIsSavedBeforeItIsAcknowledged(t *testing.T) {
	d := newDisk(t)
	b := d.start()
	b.run(materializing())
	attempt := b.feed(`{"tenant":"a","amount":1}`)
	settled(t, attempt)
	require.NoError(t, attempt.Err(0))

	b = d.crash().start()
	b.run(materializing())
	record, keys, err := b.host.Domain("shop").Snapshot().State("out")
	require.NoError(t, err)
	require.Len(t, keys, 1)
	require.Equal(t, "1", record.Column(1).ValueStr(0))
}

func TestFailingDiskAcknowledgesNoMaterializedRow(t *testing.T) {
	for name, fault := range databasetest.Faults {
		t.Run(name, func(t *testing.T) {
			failing := databasetest.NewDisk()
			store, err := nodestate.Open(failing, "nodes", nil)
			require.NoError(t, err)
			t.Cleanup(func() { require.NoError(t, store.Close()) })
			b := newBenchOn(t, store)
			b.run(materializing())
			failing.Fail(fault...)
			for range 2 {
				attempt := b.feed(`{"tenant":"a","amount":1}`)
				settled(t, attempt)
				require.Error(t, attempt.Err(0))
			}
		})
	}
}
