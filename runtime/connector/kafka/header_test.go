package kafka

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/runtime/connector"
)

// Headers keep their order and repetition; values that are no text are left out.
func TestHeaders(t *testing.T) {
	record := &kgo.Record{Headers: []kgo.RecordHeader{
		{Key: "b", Value: []byte("1")}, {Key: "a", Value: []byte("2")}, {Key: "b", Value: []byte{0xff}}, {Key: "b", Value: nil},
	}}
	require.Equal(t, []connector.Header{{Name: "b", Value: "1"}, {Name: "a", Value: "2"}, {Name: "b", Value: ""}}, headers(record))
}

// A producer that writes microseconds or nanoseconds dates its records far behind the range of DATETIME.
func TestATimestampBeyondDatetimeIsNone(t *testing.T) {
	for milliseconds, known := range map[int64]bool{
		0: true, 1_700_000_000_123: true, 9_223_372_036_854: true,
		-1: false, 9_223_372_036_855: false, 1 << 45: false, 1_700_000_000_000_000: false, 1_700_000_000_000_000_000: false,
	} {
		var want time.Time
		if known {
			want = time.UnixMilli(milliseconds)
		}
		require.Equal(t, want, taken{record: fetchedAt(t, milliseconds), at: &partition{}}.position().Time, milliseconds)
	}
}

// fetchedAt returns a record with a timestamp as the client library reads it from a broker.
func fetchedAt(t *testing.T, milliseconds int64) *kgo.Record {
	record := kmsg.Record{Length: 6}
	batch := kmsg.RecordBatch{Magic: 2, FirstTimestamp: milliseconds, MaxTimestamp: milliseconds, NumRecords: 1, Records: record.AppendTo(nil)}
	batch.Length = int32(len(batch.AppendTo(nil)) - 12) // the offset and the length itself do not count
	fetched, _ := kgo.ProcessFetchPartition(kgo.ProcessFetchPartitionOpts{DisableCRCValidation: true},
		&kmsg.FetchResponseTopicPartition{RecordBatches: batch.AppendTo(nil)}, kgo.DefaultDecompressor(), nil)
	require.NoError(t, fetched.Err)
	require.Len(t, fetched.Records, 1)
	return fetched.Records[0]
}
