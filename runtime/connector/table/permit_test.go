package table

import (
	"context"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

// singleRows is a database that takes one row with each write.
type singleRows struct {
	Database
	stored []int32
}

func (*singleRows) Prepare(context.Context) (bool, error) { return false, nil }
func (*singleRows) Held() int                             { return 0 }
func (*singleRows) Disconnect(context.Context)            {}

func (d *singleRows) Insert(_ context.Context, _ []arrow.Array, rows []int32) (int, error) {
	d.stored = append(d.stored, rows...)
	return len(rows), nil
}

func TestAFailoverEndsABatchBetweenTwoWrites(t *testing.T) {
	database := &singleRows{}
	sink := NewSink(connector.SinkConfig{Permit: func(context.Context) error {
		if len(database.stored) > 0 {
			return ack.ErrStopped
		}
		return nil
	}}, Options{}, "t", 10, database)
	outcomes := make([]error, 2)
	sink.Publish(t.Context(), []connector.Message{{Row: &connector.Row{}}, {Row: &connector.Row{Index: 1}}}, outcomes)
	require.Equal(t, []int32{0}, database.stored)
	require.NoError(t, outcomes[0])
	require.ErrorIs(t, outcomes[1], ack.ErrStopped)
	require.False(t, connector.IsRecordError(outcomes[1]))
}
