package report_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/report"
)

type counting struct{ events int }

func (c *counting) Report(report.Event) { c.events++ }

func TestAFailureThatGoesOnDisplacesNoOther(t *testing.T) {
	passed := &counting{}
	j := report.NewJournal(passed)
	tell := func(step, text string, second int64) {
		j.Report(report.Event{
			Domain: "d", Node: revision.Identity{Kind: revision.NodeKindJunction, Name: step}, Message: text, Count: 2, Rows: 3,
			Time: time.Unix(second, 0), Last: time.Unix(second, 5),
		})
	}
	tell("rare", "once", 0)
	for i := range int64(500) {
		tell("noisy", fmt.Sprintf("line %d is wrong", i), 1+i)
	}
	entries := j.Entries("d")
	require.Len(t, entries, 2)
	noisy := entries[1]
	require.Equal(t, []any{"line 499 is wrong", uint64(1000), uint64(1500), int64(1e9), int64(500e9 + 5)},
		[]any{noisy.Fault.Message, noisy.Count, noisy.Rows, noisy.First, noisy.Last})

	for i := range 99 {
		tell(fmt.Sprint("step", i), "once", 600)
	}
	require.Len(t, j.Entries("d"), 100)
	require.Equal(t, "noisy", j.Entries("d")[0].Name)
	require.Equal(t, 600, passed.events)
	require.Empty(t, j.Entries("other"))
}

func TestAnEntryHasItsHintAndFitsAMessage(t *testing.T) {
	j := report.NewJournal(&counting{})
	hinted := &failure.DomainChanged{Domain: "d"}
	j.Report(report.Event{Domain: "d", Message: "\xff" + strings.Repeat("é", 1<<20), Cause: new(failure.SinkUnavailable).WithCause(hinted)})
	fault := j.Entries("d")[0].Fault
	require.Equal(t, failure.Project(hinted)[0].Hint, fault.Hint)
	require.Less(t, len(fault.Message), 4200)
	require.True(t, utf8.ValidString(fault.Message))
	require.Equal(t, "a\ufffd", report.FaultOf(errors.New("a\xff")).Message)
}
