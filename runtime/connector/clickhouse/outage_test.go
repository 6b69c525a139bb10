package clickhouse

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

func TestAnOutageThatPausesForOneInsertCostsNoRow(t *testing.T) {
	sink, _ := scripted(t, func(w http.ResponseWriter, insert int, _ string) {
		if insert != 5 {
			w.Header().Set("X-ClickHouse-Exception-Code", "4711")
		}
	})
	rows, outcomes := sink.Rows("["+strings.Repeat("1,", 199)+"1]"), make([]error, 200)
	for range 2 {
		sink.Publish(t.Context(), rows, outcomes)
		require.False(t, slices.ContainsFunc(outcomes, connector.IsRecordError))
		require.ErrorContains(t, outcomes[199], "code 4711")
	}
}
