package report

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

type heard chan Event

func (h heard) Report(event Event) { h <- event }

// total takes all events and returns the number of failures that they stand for.
func (h heard) total() (count int) {
	for len(h) > 0 {
		count += (<-h).Count
	}
	return count
}

func failed(format string, values ...any) Event {
	return Event{Kind: GeneralError, Domain: "d", Message: fmt.Sprintf(format, values...), Rows: 1}
}

func tallied(t *testing.T, run func(*testing.T, *Tally, heard)) {
	synctest.Test(t, func(t *testing.T) {
		log := make(heard, 1000)
		tally := NewTally(log)
		defer tally.Flush()
		run(t, tally, log)
	})
}

func TestEqualFailuresAreReportedOnceWithTheirCount(t *testing.T) {
	tallied(t, func(t *testing.T, tally *Tally, log heard) {
		for line := 1; line <= 2000; line++ {
			tally.Report(failed("line %d: field 'a1[%d]': expected I64", line, line))
			time.Sleep(time.Millisecond)
		}
		tally.Report(failed("line 7: field 'a2[0]': expected I64"))
		first := <-log
		require.Equal(t, "general error in domain 'd': line 1: field 'a1[1]': expected I64 (the first of 2000 such failures)", first.Text())
		require.Equal(t, 2000, first.Rows)
		require.Equal(t, "general error in domain 'd': line 7: field 'a2[0]': expected I64", (<-log).Text())
		time.Sleep(time.Minute)
		require.Empty(t, log)
	})
}

func TestASteadyStreamOfFailuresIsReportedAtIntervals(t *testing.T) {
	for _, gap := range []time.Duration{10 * time.Millisecond, 400 * time.Millisecond} {
		tallied(t, func(t *testing.T, tally *Tally, log heard) {
			count := int(time.Minute / gap)
			for offset := range count {
				tally.Report(failed("offset %d", offset))
				time.Sleep(gap)
			}
			require.InDelta(t, 12, len(log), 1)
			tally.Flush()
			require.Equal(t, count, log.total())
		})
	}
}

func TestEverNewTextsMakeFewReports(t *testing.T) {
	tallied(t, func(t *testing.T, tally *Tally, log heard) {
		for i := range 500 {
			tally.Report(failed("undeclared field 'f%d'", i))
		}
		tally.Flush()
		require.Len(t, log, variety+1)
		require.Equal(t, 500, log.total())
	})
}

func TestLossesAreReportedAtOnce(t *testing.T) {
	tallied(t, func(t *testing.T, tally *Tally, log heard) {
		tally.Report(Event{Kind: RowLoss, Rows: 3})
		require.Len(t, log, 1)
	})
}
