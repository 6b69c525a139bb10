package nodestate

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/runtime/store/database/databasetest"
)

var source = Place{Domain: "shop", Kind: "ingestor", Name: "in"}

// Nothing counts as saved once the journal has failed, even when the disk works again.
func TestFailingDiskSavesNothing(t *testing.T) {
	for name, fault := range databasetest.Faults {
		for first, what := range []string{"offsets", "sections"} {
			t.Run(name+" of "+what, func(t *testing.T) {
				disk := databasetest.NewDisk()
				store, part := open(t, disk), newTexts()
				checkpointer := store.Keep(Config{Place: place, Fingerprint: fingerprint, Part: part, Interval: time.Hour})
				saves := []func(string) error{
					func(text string) error { return saveOffsets(store, source, &checkpoint.Offsets{Topic: text}) },
					func(text string) error { part.set(1, text); return checkpointer.Save(t.Context()) },
				}
				for _, save := range saves {
					require.NoError(t, save("saved"))
				}
				disk.Fail(fault...)
				require.ErrorIs(t, saves[first]("lost"), failure.CodeStoreWrite)
				disk.Heal()
				for _, save := range saves {
					require.ErrorIs(t, save("later"), failure.CodeStoreWrite)
				}
				require.ErrorIs(t, checkpointer.Stop(t.Context(), nil), failure.CodeStoreWrite)
				require.NoError(t, store.Close())

				crashed := open(t, disk.Crash())
				defer crashed.Close()
				offsets, err := crashed.LoadOffsets(source)
				require.NoError(t, err)
				require.Equal(t, "saved", offsets.Topic)
				rows, _ := readBack(t, crashed, fingerprint)
				require.Equal(t, map[uint64]string{1: "saved"}, rows)
			})
		}
	}
}

// Release 1 opens only layout 1.
func TestUpgradedStoreIsClosedToRelease1(t *testing.T) {
	disk := databasetest.NewDisk()
	store := open(t, disk)
	require.NoError(t, store.db.Set(format.Key, []byte("1:"+checkpoint.Fingerprint)))
	require.NoError(t, store.Close())
	store = open(t, disk)
	defer store.Close()
	stamp, err := store.db.Get(format.Key)
	require.NoError(t, err)
	require.Equal(t, "3:"+checkpoint.Fingerprint, string(stamp))
}
