package instant

import (
	"math"
	"time"
)

// Part is a part of a date or time. Those up to Second are also units that can be added.
type Part uint8

// The values of Part.
const (
	Year Part = iota
	Quarter
	Month
	Week
	Day
	Hour
	Minute
	Second
	Weekday
	ISOWeekday
	YearDay
	ISOYear
)

// Parts are the names of the values of Part.
var Parts = []string{"year", "quarter", "month", "week", "day", "hour", "minute", "second", "dow", "isodow", "doy", "isoyear"}

// The lengths of the units, in what they count: months, or seconds.
var lengths = [...]int64{Year: 12, Quarter: 3, Month: 1, Week: 7 * secondsPerDay, Day: secondsPerDay, Hour: 3600, Minute: 60, Second: 1}

// clock returns what the clocks of the zone show at an instant, as a time in UTC without the fraction.
func (z Zone) clock(nanoseconds int64) time.Time {
	seconds := Seconds.Count(nanoseconds)
	return time.Unix(seconds+z.offset(seconds), 0).UTC()
}

// Part returns a part of what the clocks of the zone show at an instant.
func (z Zone) Part(nanoseconds int64, part Part) int {
	switch clock := z.clock(nanoseconds); part {
	case Year:
		return clock.Year()
	case Quarter:
		return (int(clock.Month()) + 2) / 3
	case Month:
		return int(clock.Month())
	case Week:
		_, week := clock.ISOWeek()
		return week
	case Day:
		return clock.Day()
	case Hour:
		return clock.Hour()
	case Minute:
		return clock.Minute()
	case Second:
		return clock.Second()
	case Weekday:
		return int(clock.Weekday())
	case ISOWeekday:
		return (int(clock.Weekday())+6)%7 + 1
	case YearDay:
		return clock.YearDay()
	default:
		year, _ := clock.ISOWeek()
		return year
	}
}

// Truncate returns the start of the unit that holds an instant; false when it is out of range.
func (z Zone) Truncate(nanoseconds int64, unit Part) (int64, bool) {
	if unit >= Day {
		return z.Floor(nanoseconds, lengths[unit]*int64(Seconds))
	}
	clock := z.clock(nanoseconds)
	year, month, day := clock.Date()
	if unit == Week {
		day -= (int(clock.Weekday()) + 6) % 7
	} else {
		month, day = month-(month-1)%time.Month(lengths[unit]), 1
	}
	return z.Instant(time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Unix(), 0)
}

// End returns the instant at which the clocks of the zone leave the day or longer unit of an instant for the last time;
// false when it is out of range.
func (z Zone) End(nanoseconds int64, unit Part) (int64, bool) {
	clock := z.clock(nanoseconds)
	year, month, day := clock.Date()
	switch unit {
	case Day:
		day++
	case Week:
		day += 7 - (int(clock.Weekday())+6)%7
	default:
		month, day = month-(month-1)%time.Month(lengths[unit])+time.Month(lengths[unit]), 1
	}
	next := time.Date(year, month, day, 0, 0, 0, 0, time.UTC).Unix()
	for _, offset := range [...]int64{z.offset(next + secondsPerDay), z.offset(next - secondsPerDay)} {
		if z.offset(next-offset-1) == offset {
			return join(next-offset, 0)
		}
	}
	jump, _ := time.Unix(z.resolve(next), 0).In(z.location).ZoneBounds() // the clocks skipped the last second
	return join(jump.Unix(), 0)
}

// Add returns an instant plus so many units; false when it is out of range. Days and longer units keep the time on the
// clocks of the zone, and a day that a month lacks becomes its last.
func (z Zone) Add(nanoseconds, count int64, unit Part) (int64, bool) {
	most := int64(math.MaxUint64/uint64(Seconds)) + secondsPerDay
	if unit <= Month {
		most /= 28 * secondsPerDay
	}
	if most /= lengths[unit]; count > most || count < -most {
		return 0, false
	}
	distance, fraction := count*lengths[unit], remainder(nanoseconds, int64(Seconds))
	if unit > Day || count == 0 {
		return join(Seconds.Count(nanoseconds)+distance, fraction)
	}
	clock := z.clock(nanoseconds)
	if unit > Month {
		return z.Instant(clock.Unix()+distance, fraction)
	}
	year, month, day := clock.Date()
	first := time.Date(year, month+time.Month(distance), 1, 0, 0, 0, 0, time.UTC)
	day = min(day, daysIn(first.Year(), int(first.Month())))
	return z.Instant(first.Unix()+int64(day-1)*secondsPerDay+remainder(clock.Unix(), secondsPerDay), fraction)
}
