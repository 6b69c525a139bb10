package execution

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/database/databasetest"
	"nervix/runtime/state"
)

// A source is acknowledged for exactly the rows whose keys a crash keeps.
func TestFailingDiskAcknowledgesNothing(t *testing.T) {
	for name, fault := range databasetest.Faults {
		t.Run(name, func(t *testing.T) {
			failing := databasetest.NewDisk()
			store, err := state.Open(failing, "nodes", nil)
			require.NoError(t, err)
			t.Cleanup(func() { require.NoError(t, store.Close()) })
			b := newBenchOn(t, store)
			b.run(unique(revision.AckModeSequential))
			send := func(amount int) error {
				attempt := b.feed(fmt.Sprintf(`{"tenant":"a","amount":%d}`, amount))
				settled(t, attempt)
				return attempt.Err(0)
			}
			require.NoError(t, send(1))
			failing.Fail(fault...)
			require.Error(t, send(2))
			failing.Heal()
			require.Error(t, send(3))
			require.Error(t, send(2), "the repetition of a row is no more durable than the row")

			b = (&disk{t, failing.Crash()}).start()
			b.run(unique(revision.AckModeSequential))
			for amount := 1; amount <= 3; amount++ {
				require.NoError(t, send(amount))
			}
			b.await("the two rows that were not acknowledged", func(records []string, _ int) bool { return len(records) == 2 })
		})
	}
}
