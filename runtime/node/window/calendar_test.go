package window

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/store/statename"
)

func calendarPlan(unit revision.CalendarUnit, zone string) *revision.WindowProcessor {
	day := revision.WindowBound{Duration: int64(24 * time.Hour)}
	return &revision.WindowProcessor{
		Width: day, Step: day, Alignment: &revision.Alignment{}, Calendar: &revision.Calendar{Unit: unit, Zone: zone},
		Accumulators: []revision.Accumulator{
			{Aggregate: revision.AggregateWindowStart, Type: i64}, {Aggregate: revision.AggregateWindowEnd, Type: i64}, {Aggregate: revision.AggregateRows, Type: i64},
		},
	}
}

// A row comes in each minute around a change of the clocks. A window reaches from the first to the last minute that shows its date.
func TestCalendarWindowsFollowTheClocks(t *testing.T) {
	const day, week, month, year = revision.CalendarUnitDay, revision.CalendarUnitWeek, revision.CalendarUnitMonth, revision.CalendarUnitYear
	for _, c := range []struct {
		zone, date string
		unit       revision.CalendarUnit
	}{
		{"", "2026-03-29", day},
		{"Europe/Berlin", "2026-03-29", day},
		{"Europe/Berlin", "2026-10-25", week},
		{"Europe/Berlin", "2040-12-31", day},
		{"Australia/Lord_Howe", "2026-04-05", day},
		{"America/Sao_Paulo", "2018-11-04", day},   // no midnight
		{"America/Sao_Paulo", "2018-02-18", day},   // 23:00 twice
		{"America/Havana", "2026-11-01", month},    // midnight twice
		{"America/Asuncion", "2023-10-01", month},  // no first midnight
		{"America/Toronto", "1919-03-31", week},    // from 23:30 to 00:30
		{"America/St_Johns", "2006-10-29", day},    // from 00:01 back to 23:01
		{"Pacific/Apia", "2011-12-30", day},        // no such day
		{"Pacific/Kwajalein", "1969-09-30", day},   // 47 hours
		{"Pacific/Kiritimati", "1994-12-31", year}, // no last day
	} {
		zone, err := time.LoadLocation(c.zone)
		require.NoError(t, err)
		middle, _ := time.Parse(time.DateOnly, c.date)
		reach := 24 * time.Hour * map[revision.CalendarUnit]time.Duration{day: 5, week: 12, month: 36, year: 370}[c.unit]
		var times []int64
		var want [][]any
		windows := map[[3]int][]any{}
		for at := middle.Add(-reach); at.Before(middle.Add(reach)); {
			y, m, d := at.In(zone).Date()
			weekYear, number := at.In(zone).ISOWeek()
			name := [...][3]int{day: {y, int(m), d}, week: {weekYear, number}, month: {y, int(m)}, year: {y}}[c.unit]
			if windows[name] == nil {
				windows[name] = []any{at.UnixNano(), nil, int64(0)}
				want = append(want, windows[name])
			}
			step := 30 * time.Minute
			if at.Sub(middle).Abs() <= 30*time.Hour && at.Before(middle.Add(30*time.Hour)) {
				step = time.Minute
				times, windows[name][2] = append(times, at.UnixNano(), at.Add(step).UnixNano()-1), windows[name][2].(int64)+2
			}
			at = at.Add(step)
			windows[name][1] = at.UnixNano()
		}
		for _, emits := range []bool{false, true} {
			plan, random := calendarPlan(c.unit, c.zone), rand.New(rand.NewPCG(0, 0))
			if emits {
				plan.Emit = &revision.Emit{Interval: 1}
			}
			k := keep(t, plan)
			k.now = math.MaxInt64
			var got [][]any
			for left := times; len(left) > 0; {
				some := left[:min(len(left), 1+random.IntN(200))]
				left = left[len(some):]
				refused, _ := k.Add(Rows{Count: len(some), Times: some, Marks: some}, k.now)
				require.Empty(t, refused, c)
				k.Closed = some[len(some)-1]
				require.Greater(t, k.EndAfter(k.Closed), k.Closed)
				k.CloseDue(k.now, math.MaxInt)
				got = append(got, k.take()...)
				if k.write(false); random.IntN(8) == 0 {
					k.succeed(plan, statename.Carry{}, true)
				}
			}
			k.Closed = math.MaxInt64
			k.CloseDue(k.now, math.MaxInt)
			got = append(got, k.take()...)
			for _, w := range want {
				if w[2] != int64(0) {
					require.Equal(t, fmt.Sprint(w), fmt.Sprint(got[0]), c)
					got = got[1:]
				}
			}
			require.Empty(t, got, c)
			refused, _ := k.Add(Rows{Count: 1, Times: times[:1]}, k.now)
			require.Len(t, refused, 1, "a late row")
		}
	}
}

func TestCalendarWindowsAtTheEndsOfTime(t *testing.T) {
	for _, unit := range []revision.CalendarUnit{revision.CalendarUnitDay, revision.CalendarUnitYear} {
		k := keep(t, calendarPlan(unit, "Asia/Tokyo"))
		k.Add(Rows{Count: 3, Times: []int64{math.MaxInt64, math.MinInt64 + 1, math.MaxInt64 - 1}}, 0)
		require.Equal(t, int64(math.MinInt64), k.Earliest())
		k.Closed = math.MaxInt64
		k.CloseDue(0, math.MaxInt)
		got := k.take()
		require.Len(t, got, 2)
		require.Equal(t, []any{int64(math.MinInt64), int64(1), int64(math.MaxInt64), int64(2)}, []any{got[0][0], got[0][2], got[1][1], got[1][2]})
	}
}

func TestACalendarWindowKeepsItsBranchAlive(t *testing.T) {
	k := keep(t, calendarPlan(revision.CalendarUnitDay, ""))
	branches := branch.NewRegistry(&revision.Branch{Name: "by_id", TTL: 1}, &revision.Schema{Fields: []revision.Field{{Name: "id", Type: i64}}})
	rows := Rows{Count: 1, Times: []int64{0}}
	rows.Branches.Table, _, _ = branches.Assign([]arrow.Array{numbers[int64](1)}, 1, 0)
	k.Add(rows, 0)
	gone, _ := branches.Expire(future)
	require.Empty(t, gone)
	k.Closed = int64(24 * time.Hour)
	k.CloseDue(0, math.MaxInt)
	gone, _ = branches.Expire(2 * future)
	require.Len(t, gone, 1)
}
