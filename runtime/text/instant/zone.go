package instant

import (
	"math"
	"time"
	_ "time/tzdata" // a machine without zone files knows the same names
)

// Zone is a time zone. The zero Zone is UTC.
type Zone struct{ location *time.Location }

// LoadZone finds a zone by its IANA name. Names that mean the machine's own zone are unknown, because the nodes of a
// cluster must agree.
func LoadZone(name string) (Zone, bool) {
	if name == "" || name == "Local" || name[0] < 'A' || name[0] > 'Z' {
		return Zone{}, false
	}
	location, err := time.LoadLocation(name)
	return Zone{location}, err == nil
}

// at returns the abbreviation and the seconds east of UTC at a second since the epoch.
func (z Zone) at(seconds int64) (name string, offset int64) {
	if z.location == nil {
		return "UTC", 0
	}
	name, east := time.Unix(seconds, 0).In(z.location).Zone()
	return name, int64(east)
}

func (z Zone) offset(seconds int64) int64 {
	_, offset := z.at(seconds)
	return offset
}

// resolve returns the second at which the clocks of the zone show a time. Of two it is the first, and a time that
// they skip moves forward by the gap.
func (z Zone) resolve(local int64) int64 {
	before := z.offset(local - secondsPerDay)
	if z.offset(local-before) == before {
		return local - before
	}
	if after := z.offset(local + secondsPerDay); z.offset(local-after) == after {
		return local - after
	}
	return local - before
}

// Instant returns the instant at which the clocks of the zone show a second since 1970-01-01T00:00 and its fraction;
// false when it is out of range.
func (z Zone) Instant(local, nanoseconds int64) (int64, bool) {
	return join(z.resolve(local), nanoseconds)
}

// Floor returns the start of the span that holds an instant; false when it is out of range. Spans are positive, and
// are counted from 1970-01-01T00:00 on the clocks of the zone.
func (z Zone) Floor(nanoseconds, span int64) (int64, bool) {
	if z.location == nil {
		past := remainder(nanoseconds, span)
		return nanoseconds - past, nanoseconds >= math.MinInt64+past
	}
	seconds := Seconds.Count(nanoseconds)
	offset := z.offset(seconds)
	past := int64((uint64(remainder(nanoseconds, span)) + uint64(remainder(offset*int64(Seconds), span))) % uint64(span))
	if nanoseconds < math.MinInt64+past {
		return 0, false
	}
	start := nanoseconds - past
	second := Seconds.Count(start)
	// An hour that occurs twice is two spans, but a day is one.
	if span < secondsPerDay*int64(Seconds) && z.offset(second) == offset {
		return start, true
	}
	resolved := z.resolve(second + offset)
	if z.offset(resolved) != second+offset-resolved { // the clocks skipped the start, so the span begins with their jump
		jump, _ := time.Unix(resolved, 0).In(z.location).ZoneBounds()
		return join(jump.Unix(), 0)
	}
	return join(resolved, remainder(start, int64(Seconds)))
}

// remainder is never negative.
func remainder(value, divisor int64) int64 {
	rest := value % divisor
	if rest < 0 {
		rest += divisor
	}
	return rest
}
