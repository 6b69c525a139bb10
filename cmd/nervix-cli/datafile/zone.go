package datafile

import (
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
