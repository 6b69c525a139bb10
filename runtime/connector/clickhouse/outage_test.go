package clickhouse

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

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

func TestAnOutageThatComesAndGoesCostsNoRow(t *testing.T) {
	for name, works := range map[string]func(insert int, rows string) bool{
		"it comes back for good":        func(insert int, _ string) bool { return insert == 2 },
		"it lets a refused row pass":    func(insert int, rows string) bool { return rows == "" || insert > 7 && rows == "1" },
		"it lets the last of them pass": func(insert int, rows string) bool { return rows == "" || rows == "12" || insert > 7 && rows == "4" },
	} {
		t.Run(name, func(t *testing.T) {
			sink, _ := scripted(t, func(w http.ResponseWriter, insert int, rows string) {
				if !works(insert, rows) {
					w.Header().Set("X-ClickHouse-Exception-Code", "4711")
				}
			})
			outcomes := make([]error, 4)
			sink.Publish(t.Context(), sink.Rows("[1,2,3,4]"), outcomes)
			require.False(t, slices.ContainsFunc(outcomes, connector.IsRecordError))
			require.ErrorContains(t, outcomes[2], "code 4711")
		})
	}
}

func TestOnlyTheFirstRowWithACodeWaitsForItsVerdict(t *testing.T) {
	opened, _ := scripted(t, func(w http.ResponseWriter, _ int, rows string) {
		if strings.Contains(rows, "2") {
			w.Header().Set("X-ClickHouse-Exception-Code", "4711")
		}
	})
	s, began := opened.Sink.(*sink), time.Now()
	s.pause = 4 * time.Millisecond
	require.Contains(t, opened.Reasons("[1,2]")[1], "code 4711")
	require.GreaterOrEqual(t, time.Since(began), 15*s.pause)
	s.pause = time.Hour
	require.Contains(t, opened.Reasons("[1,2]")[1], "code 4711")
}
