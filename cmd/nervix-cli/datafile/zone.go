package datafile

import (
	"slices"
	"sync"
	"time"

	"nervix/runtime/text/instant"
)

// Zone is a time zone that knows its abbreviations and the changes of its clocks.
type Zone struct {
	instant.Zone
	location *time.Location
}

// LoadZone finds a zone by its IANA name; nil if there is none.
func LoadZone(name string) *Zone {
	zone, known := instant.LoadZone(name)
	location, err := time.LoadLocation(name)
	if !known || err != nil {
		return nil
	}
	return &Zone{zone, location}
}

// Name returns that of the IANA.
func (z *Zone) Name() string { return z.location.String() }

// Shifts reports whether multiples of a span since 1970 are other instants on the clocks of the zone, in winter or summer.
func (z *Zone) Shifts(span time.Duration) bool {
	return z != nil && slices.ContainsFunc([]time.Month{time.January, time.July}, func(month time.Month) bool {
		_, offset := time.Date(time.Now().Year(), month, 1, 0, 0, 0, 0, z.location).Zone()
		return time.Duration(offset)*time.Second%span != 0
	})
}

// places holds the zones that inputs have named. The database of zones bounds it.
var places = struct {
	sync.Mutex
	byName map[string]*Zone
}{byName: map[string]*Zone{}}

// placeOf is LoadZone for a name that each line may have.
func placeOf(name []byte) *Zone {
	places.Lock()
	defer places.Unlock()
	zone := places.byName[string(name)]
	if zone == nil {
		if zone = LoadZone(string(name)); zone != nil {
			places.byName[string(name)] = zone
		}
	}
	return zone
}

// offsetOf returns the seconds east of UTC that an abbreviation has in the zone around a time of its clocks.
func (z *Zone) offsetOf(abbreviation []byte, local int64) (int, bool) {
	const day = 24 * 3600
	if z == nil || abbreviation == nil {
		return 0, false
	}
	for _, second := range [...]int64{local - day, local + day} {
		if name, offset := time.Unix(second, 0).In(z.location).Zone(); name == string(abbreviation) {
			return offset, true
		}
	}
	return 0, false
}

// repeats reports whether the clocks are set back so soon after an instant that they show its time again.
func (z *Zone) repeats(at int64) bool {
	if z == nil {
		return false
	}
	now := time.Unix(0, at).In(z.location)
	_, change := now.ZoneBounds()
	_, before := now.Zone()
	_, after := change.Zone()
	return !change.IsZero() && change.Sub(now) <= time.Duration(before-after)*time.Second
}

// skips reports whether an instant was made of a time that the clocks never show.
func (z *Zone) skips(local, at int64) bool {
	made := time.Unix(0, at).In(z.location)
	_, offset := made.Zone()
	return made.Unix()+int64(offset) != local
}
