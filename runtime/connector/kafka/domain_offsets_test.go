package kafka

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/checkpoint"
)

// slowDisk saves once it is open.
type slowDisk struct {
	saved
	open chan struct{}
}

func (d *slowDisk) Save(ctx context.Context, offsets *checkpoint.Offsets) error {
	<-d.open
	return d.saved.Save(ctx, offsets)
}

func TestConsumersShareWritesOfTheDomainOffsets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const consumers = 8
		disk := &slowDisk{saved: saved{offsets: &checkpoint.Offsets{}}, open: make(chan struct{})}
		for partition := range int32(consumers) {
			disk.offsets.Partitions = append(disk.offsets.Partitions, checkpoint.PartitionOffset{Partition: partition})
		}
		d, err := newDomainOffsets(t.Context(), disk, "")
		require.NoError(t, err)
		done := make(chan error, consumers)
		for partition := range int32(consumers) {
			go func() { done <- d.commit(t.Context(), []*kgo.Record{{Partition: partition, Offset: 4}}) }()
			synctest.Wait()
		}
		limit, cancel := context.WithTimeout(t.Context(), commitTimeout)
		defer cancel()
		require.ErrorIs(t, d.commit(limit, nil), context.DeadlineExceeded, "the wait for another's write has a bound")
		require.Empty(t, done, "no commit returns before it is durable")

		close(disk.open)
		synctest.Wait()
		for partition := range int32(consumers) {
			require.NoError(t, <-done)
			require.EqualValues(t, 5, disk.at(partition))
		}
		require.Equal(t, 2, disk.saves)
	})
}
