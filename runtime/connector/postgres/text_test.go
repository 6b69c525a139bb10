package postgres

import (
	"math"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/table"
)

func TestInstantsAreWrittenAsRFC3339(t *testing.T) {
	instants := []arrow.Timestamp{0, 1, -1, 999, 1000, -1001, 10e9, 100e6, 10e9 + 120_000, 1_767_225_600e9, 1_767_225_599_999_999_999, math.MinInt64, math.MaxInt64}
	builder := array.NewTimestampBuilder(memory.DefaultAllocator, &arrow.TimestampType{Unit: arrow.Nanosecond})
	builder.AppendValues(instants, nil)
	column := builder.NewArray()
	for row, nanoseconds := range instants {
		at := time.Unix(0, int64(nanoseconds)).UTC()
		for form, want := range map[table.Form]string{
			{}:                                    at.Format(time.RFC3339Nano),
			{Microseconds: true}:                  at.Truncate(time.Microsecond).Format(time.RFC3339Nano),
			{Microseconds: true, TimeOfDay: true}: at.Format("15:04:05.999999Z07:00"),
		} {
			require.Equal(t, "0."+want, string(table.AppendText([]byte("0."), column, row, form)))
		}
	}
}
