package instant

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCalendarFollowsTheClocksOfTheZone(t *testing.T) {
	for _, c := range []struct {
		zone, at string
		unit     Part
		count    int64
		start    string
		added    string
	}{
		{"Europe/Berlin", "2026-03-28T11:00:00Z", Day, 1, "2026-03-27T23:00:00Z", "2026-03-29T10:00:00Z"},
		{"Europe/Berlin", "2026-03-28T01:30:00Z", Day, 1, "2026-03-27T23:00:00Z", "2026-03-29T01:30:00Z"},  // 02:30 is skipped
		{"Europe/Berlin", "2026-10-25T01:30:00Z", Hour, 1, "2026-10-25T01:00:00Z", "2026-10-25T02:30:00Z"}, // the second 02:30
		{"Europe/Berlin", "2026-10-25T01:30:00Z", Day, 0, "2026-10-24T22:00:00Z", "2026-10-25T01:30:00Z"},
		{"Europe/Berlin", "2026-03-31T22:30:00.5Z", Quarter, -1, "2026-03-31T22:00:00Z", "2025-12-31T23:30:00.5Z"},
		{"America/Asuncion", "2023-10-15T12:00:00Z", Month, 1, "2023-10-01T04:00:00Z", "2023-11-15T12:00:00Z"}, // the month has no first midnight
		{"Asia/Kolkata", "2026-01-01T00:00:00Z", Week, 2, "2025-12-28T18:30:00Z", "2026-01-15T00:00:00Z"},
		{"UTC", "2024-02-29T08:00:00Z", Year, 1, "2024-01-01T00:00:00Z", "2025-02-28T08:00:00Z"},
	} {
		parsed := func(text string) int64 { at, _ := Parse(text); return at }
		zone, _ := LoadZone(c.zone)
		start, _ := zone.Truncate(parsed(c.at), c.unit)
		added, _ := zone.Add(parsed(c.at), c.count, c.unit)
		require.Equal(t, parsed(c.start), start, "%v: %s", c, Append(nil, start))
		require.Equal(t, parsed(c.added), added, "%v: %s", c, Append(nil, added))
	}
}
