package instant_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/runtime/text/instant"
)

func at(t *testing.T, text string) int64 {
	parsed, err := time.Parse(time.RFC3339Nano, text)
	require.NoError(t, err)
	return parsed.UnixNano()
}

func zoneOf(t require.TestingT, name string) instant.Zone {
	if name == "" {
		return instant.Zone{}
	}
	zone, known := instant.LoadZone(name)
	require.True(t, known, name)
	return zone
}

func TestPatternsRead(t *testing.T) {
	const access = "%d/%b/%Y:%H:%M:%S %z"
	for _, c := range []struct {
		pattern, text, zone string
		want                any
	}{
		{access, "10/Oct/2000:13:55:36 -0700", "", "2000-10-10T20:55:36Z"},
		{access, " 1/OCTOBER/2000:3:55:36  +05:30\r\n", "Asia/Tokyo", "2000-09-30T22:25:36Z"},
		{access, "10/oct/2000:13:55:36 Z", "", "2000-10-10T13:55:36Z"},
		{"%a, %d %b %Y %T %Z", "Tue, 10 Jun 2003 04:00:00 GMT", "Europe/Berlin", "2003-06-10T04:00:00Z"},
		{"%Y %b %e %T", "2024 Feb  9 01:02:03", "", "2024-02-09T01:02:03Z"},
		{"%FT%T.%f%z", "1969-12-31t23:59:59.5-01", "", "1970-01-01T00:59:59.5Z"},
		{"%c,%g", "2024-02-29 01:02:03,12345678999", "", "2024-02-29T01:02:03.123456789Z"},
		{"%y%m%d %I%p", "680102 12am", "", "2068-01-02T00:00:00Z"},
		{"%y%m%d %I%p", "690102 12PM", "", "1969-01-02T12:00:00Z"},
		{"%Y-%j 100%%", "2024-366 100%", "", "2024-12-31T00:00:00Z"},
		{"%H:%M", "07:08", "", "1900-01-01T07:08:00Z"},
		{"%c", "2024-07-01 12:00:00", "Europe/Berlin", "2024-07-01T10:00:00Z"},
		{"%c", "2024-10-27 02:30:00", "Europe/Berlin", "2024-10-27T00:30:00Z"},
		{"%c", "2024-03-31 02:30:00", "Europe/Berlin", "2024-03-31T01:30:00Z"},
		{"%c", "2024-11-03 01:30:00", "America/New_York", "2024-11-03T05:30:00Z"},
		{access, "10/Okt/2000:13:55:36 -0700", "", instant.Unmatched},
		{access, "10/Oct/2000:13:55:36 -070", "", instant.Unmatched},
		{access, "10/Oct/2000:13:55:36", "", instant.Unmatched},
		{"%F", "2024-01-02 and more", "", instant.Unmatched},
		{"%F", "", "", instant.Unmatched},
		{"%F", "2023-02-29", "", instant.NoSuchTime},
		{"%Y-%j", "2023-366", "", instant.NoSuchTime},
		{"%T", "24:00:00", "", instant.NoSuchTime},
		{"%F", "2262-04-12", "", instant.OutOfRange},
		{"%F", "0000-01-01", "Europe/Berlin", instant.OutOfRange},
	} {
		pattern, err := instant.CompileReading(c.pattern)
		require.NoError(t, err)
		got, outcome := pattern.Parse([]byte(c.text), zoneOf(t, c.zone))
		if want, is := c.want.(string); is {
			require.Equal(t, instant.Parsed, outcome, c.text)
			require.Equal(t, at(t, want), got, c.text)
		} else {
			require.Equal(t, c.want, outcome, c.text)
		}
	}
}

func TestPatternsWrite(t *testing.T) {
	for text, want := range map[string]string{
		"%d/%b/%Y:%H:%M:%S %z":   "02/Jan/2021:16:05:06 -0800",
		"%a %A %B %e|%-d %-m %y": "Sat Saturday January  2|2 1 21",
		"%I %-I %p %j %u %w":     "04 4 PM 002 6 6",
		"%g %f %n":               "012 012300 012300000",
		"%G-W%V %U %W":           "2020-W53 00 00",
		"%c%:z %Z 5%% é":         "2021-01-02 16:05:06-08:00 PST 5% é",
	} {
		pattern, err := instant.CompileWriting(text)
		require.NoError(t, err)
		require.Equal(t, want, string(pattern.Append(nil, at(t, "2021-01-03T00:05:06.0123Z"), zoneOf(t, "America/Los_Angeles"))))
	}
}

func TestWrongPatternsAndZones(t *testing.T) {
	for text, want := range map[string]string{
		"%Y-%q": "%q is no part", "%F %é": "%é is no part", "%Y%": "ends in %", "yyyy-MM-dd": "no part such as", "%G-%V": "cannot be read",
	} {
		_, err := instant.CompileReading(text)
		require.ErrorContains(t, err, want)
	}
	for _, name := range []string{"", "Local", "localtime", "Mars/Olympus", "../zoneinfo/UTC", "Europe"} {
		_, known := instant.LoadZone(name)
		require.False(t, known, name)
	}
}

func TestFloor(t *testing.T) {
	for _, c := range []struct {
		of   string
		span time.Duration
		zone string
		want string
	}{
		{"1969-12-31T23:59:59.999Z", time.Minute, "", "1969-12-31T23:59:00Z"},
		{"1969-12-31T23:59:00Z", time.Minute, "", "1969-12-31T23:59:00Z"},
		{"2024-05-05T10:10:00Z", time.Hour, "Asia/Kolkata", "2024-05-05T09:30:00Z"},
		{"2024-10-27T22:59:00Z", 24 * time.Hour, "Europe/Berlin", "2024-10-26T22:00:00Z"},
		{"2024-10-27T00:30:00Z", time.Hour, "Europe/Berlin", "2024-10-27T00:00:00Z"},
		{"2024-10-27T01:30:00Z", time.Hour, "Europe/Berlin", "2024-10-27T01:00:00Z"},
		{"2024-03-31T01:10:00Z", 45 * time.Minute, "Europe/Berlin", "2024-03-31T01:00:00Z"},
		{"2018-11-04T12:00:00Z", 24 * time.Hour, "America/Sao_Paulo", "2018-11-04T03:00:00Z"},
	} {
		got, ok := zoneOf(t, c.zone).Floor(at(t, c.of), int64(c.span))
		require.True(t, ok)
		require.Equal(t, at(t, c.want), got, c)
	}
	for _, zone := range []string{"", "Europe/Berlin"} {
		_, ok := zoneOf(t, zone).Floor(math.MinInt64, int64(time.Hour))
		require.False(t, ok)
	}
}

func TestEpochNumbers(t *testing.T) {
	for text, want := range map[string]any{
		"1700000000.123": int64(1700000000_123000000), "-0.5": int64(-500000000), "17E+8": int64(1700000000e9), "1e-9": int64(1),
		"0.0000000019": int64(1), "1e-999999999999": int64(0), "0e999999999999": int64(0), "9223372036.854775807": int64(math.MaxInt64),
		"-9223372036.854775808": int64(math.MinInt64), "9223372036.854775808": nil, "1700000000123": nil, "1e999999999999": nil,
	} {
		got, ok := instant.Seconds.OfDecimal([]byte(text))
		if require.Equal(t, want != nil, ok, text); ok {
			require.Equal(t, want, got, text)
		}
	}
	require.Equal(t, int64(-1), instant.Milliseconds.Count(-1))
}

func TestFormsReadWhatTheyWrite(t *testing.T) {
	pattern, err := instant.CompileReading("%A %-d %B %Y %I:%M:%S.%n %p")
	require.NoError(t, err)
	rapid.Check(t, func(t *rapid.T) {
		want := rapid.Int64().Draw(t, "instant")
		got, outcome := pattern.Parse(pattern.Append(nil, want, instant.Zone{}), instant.Zone{})
		require.Equal(t, instant.Parsed, outcome)
		require.Equal(t, want, got)
		got, ok := instant.Milliseconds.OfDecimal(instant.Milliseconds.AppendDecimal(nil, want))
		require.True(t, ok)
		require.Equal(t, want, got)
	})
}
