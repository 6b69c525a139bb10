package app

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// tells runs on some files. Standard error has a text, or is empty without one.
func tells(t *testing.T, files map[string]string, told string, arguments ...string) {
	t.Run(told, func(t *testing.T) {
		_, errs := newDesk(t, files).ends(0, "", append([]string{"run"}, arguments...)...)
		if told == "" {
			require.Empty(t, errs)
		}
		require.Contains(t, errs, told)
	})
}

func TestNumbersThatBecomeTimesAreTold(t *testing.T) {
	typed, seconds := flags("--type", "at=DATETIME", "--fields", "at"), []string{"numbers of 'at' are read as seconds since 1970", "--time-format"}
	at := func(text string) string { return `{"at":"` + text + `+00:00"}` }
	try(t, map[string]trial{
		"of a spreadsheet": {"a.csv", "n,at / a,46082", typed, 0, at("1970-01-01T12:48:02"), seconds},
		"an earlier day":   {"a.csv", "n,at / a,18264", typed, 0, at("1970-01-01T05:04:24"), seconds},
		"an hour":          {"a.json", `{"at":2026030110}`, typed, 0, at("2034-03-15T10:08:30"), seconds},
		"corrected":        {"a.csv", "n,at / a,2026030110", append(flags("--time-format", "%Y%m%d%H"), typed...), 0, at("2026-03-01T10:00:00"), nil},
		"confirmed":        {"a.csv", "n,at / a,46082", append(flags("--time-format", "s"), typed...), 0, at("1970-01-01T12:48:02"), nil},
		"plausible":        {"a.csv", "n,at / a,1772359200", typed, 0, at("2026-03-01T10:00:00"), nil},
		"two units":        {"a.csv", "n,at / a,1772359200 / b,1772359200000", typed, 0, at("2026-03-01T10:00:00") + " / " + at("2026-03-01T10:00:00"), []string{"each in the unit"}},
		"among dates": {
			"a.csv", "n,at / a,46082 / b,2026-03-01 / c,2026-03-01", flags("--window", "1d", "--time", "at"), 0,
			`{"window_start":"1970-01-01T00:00:00+00:00","count":1} / {"window_start":"2026-03-01T00:00:00+00:00","count":2}`, seconds,
		},
	})
	const graph = "CREATE SCHEMA s (n STRING, at DATETIME); CREATE RELAY r SCHEMA s UNBRANCHED;"
	tells(t, map[string]string{"a.csv": "n,at\na,46082\n", "g.nspl": graph}, seconds[0], "g.nspl", "--in", "r=a.csv", "--out", "r=-")
}

func TestTheZoneHoldsForFunctionsAndIsToldForWindows(t *testing.T) {
	in := func(more ...string) []string { return append(flags("--header", "--zone", "Europe/Berlin"), more...) }
	set := func(value string) []string { return in("--set", "t = "+value, "--fields", "t") }
	const local, read = "at / 01.03.2026 00:30", `{"t":"2026-02-28T23:30:00+00:00"}`
	try(t, map[string]trial{
		"parse_time":  {"a.csv", local, set("parse_time(at, '%d.%m.%Y %H:%M')"), 0, read, nil},
		"an alias":    {"a.csv", local, set("try_strptime(at, '%d.%m.%Y %H:%M')"), 0, read, nil},
		"its own":     {"a.csv", local, set("parse_time(at, '%d.%m.%Y %H:%M', 'UTC')"), 0, `{"t":"2026-03-01T00:30:00+00:00"}`, nil},
		"format_time": {"a.csv", local, set("format_time(at, '%F')"), 0, `{"t":"2026-03-01"}`, nil},
		"time_floor":  {"a.csv", local, set("time_floor(at, '1d')"), 0, `{"t":"2026-02-28T23:00:00+00:00"}`, nil},
		"the time":    {"a.csv", local, append(set("parse_time(at, '%d.%m.%Y %H:%M')"), "--time", "t"), 0, read, nil},
		"days":        {"a.csv", local, in("--window", "1d"), 0, `{"window_start":"2026-02-28T00:00:00+00:00","count":1}`, []string{"clocks of UTC", "Europe/Berlin"}},
		"hours":       {"a.csv", local, in("--window", "1h"), 0, `{"window_start":"2026-02-28T23:00:00+00:00","count":1}`, nil},
		"half an hour off": {
			"a.csv", local, flags("--header", "--zone", "Asia/Kolkata", "--window", "1h"), 0, `{"window_start":"2026-02-28T19:00:00+00:00","count":1}`, []string{"clocks of UTC"},
		},
	})
}

func TestADivisionOfGuessedIntegersIsTold(t *testing.T) {
	const order, told = "time,total,qty / 2026-03-01,10,4", "--type total=F64"
	set := func(list string, more ...string) []string {
		return append(flags("--set", list, "--fields", "u"), more...)
	}
	window := func(list string) []string { return flags("--window", "1d", "--set", list) }
	const day = `{"window_start":"2026-03-01T00:00:00+00:00",`
	try(t, map[string]trial{
		"two columns":   {"a.csv", order, set("u = total / qty"), 0, `{"u":2}`, []string{told, "--type total=I64,qty=I64"}},
		"of JSON":       {"a.json", `{"total":10}`, set("u = (total + 1) / 4"), 0, `{"u":2}`, []string{told}},
		"in a filter":   {"a.csv", order, flags("--where", "total / qty > 2"), 0, "", []string{told}},
		"a sum":         {"a.csv", order, window("u = sum(total) / count(*)"), 0, day + `"u":10}`, []string{told}},
		"within one":    {"a.csv", order, window("u = max(total / qty)"), 0, day + `"u":2}`, []string{told}},
		"an assignment": {"a.csv", order, set("a = total, u = a / 4"), 0, `{"u":2}`, []string{told}},
		"corrected":     {"a.csv", order, set("u = total / qty", "--type", "total=F64"), 0, `{"u":2.5}`, nil},
		"confirmed":     {"a.csv", order, set("u = total / qty", "--type", "total=I64,qty=I64"), 0, `{"u":2}`, nil},
		"a cast":        {"a.csv", order, set("u = (total AS I64) / 4"), 0, `{"u":2}`, nil},
		"by a float":    {"a.csv", order, set("u = total / 4.0"), 0, `{"u":2.5}`, nil},
		"a count":       {"a.csv", order, window("u = count(total) / 1"), 0, day + `"u":1}`, nil},
	})
}

func TestAFileOfJSONThatLacksAFieldOfAFlagIsNamed(t *testing.T) {
	files := map[string]string{"a.json": `{"time":"2026-03-01","v":1,"r":{"h":1},"v_id":1}`, "b.json": `{"time":"2026-03-01","V":5,"id":2}`}
	const lacks = "b.json: its first records have no member "
	tells(t, files, lacks+"'v', so the flags see null there; the nearest is 'V'", "a.json", "b.json", "--window", "1d", "--set", "s = sum(v)")
	tells(t, files, lacks+"'v_id'", "a.json", "b.json", "--window", "1d", "--by", "v_id")
	tells(t, files, lacks+"'r.h'", "a.json", "b.json", "--where", "r.h = 1")
	tells(t, files, "", "a.json", "b.json", "--set", "other_id = time")
}

func TestTheSecondColumnOfAHeaderIsTold(t *testing.T) {
	const twice, told = "id,total,total / 1,2,30", "column 3 is headed 'total' too; that name reads column 2, and total_column_3 the other"
	try(t, map[string]trial{
		"in a filter": {"a.csv", twice, flags("--where", "total > 10"), 0, "", []string{told}},
		"both named":  {"a.csv", twice, flags("--where", "total_column_3 > total", "--fields", "id"), 0, `{"id":1}`, nil},
		"none named":  {"a.csv", twice, nil, 0, `{"id":1,"total":2,"total_column_3":30}`, nil},
	})
	const graph = "CREATE SCHEMA s (id I64, total I64); CREATE RELAY r SCHEMA s UNBRANCHED;"
	for in, told := range map[string]string{twice: told, "id,Total,TOTAL / 1,2,30": "column 3 is headed 'TOTAL' too", "id,total,TOTAL / 1,2,30": ""} {
		tells(t, map[string]string{"a.csv": withLineEnds(in), "g.nspl": graph}, told, "g.nspl", "--in", "r=a.csv", "--out", "r=-")
	}
}

func TestANumberForNullMatchesInEverySpelling(t *testing.T) {
	below := func(more ...string) []string {
		return append(flags("--null=-9999", "--where", "t < 10", "--fields", "n"), more...)
	}
	const b = `{"n":"b"}`
	try(t, map[string]trial{
		"a fraction":  {"a.csv", "n,t / a,-9999.0 / b,5.5 / c,-9.999e3", below(), 0, b, nil},
		"a comma":     {"a.csv", "n;t / a;-9999,00 / b;5,5", below(), 0, b, nil},
		"in the flag": {"a.csv", "n,t / a,-99 / b,5", below("--null=-99.0"), 0, b, nil},
		"of JSON":     {"a.json", `{"n":"b","t":5.5} / {"n":"a","t":-9999} / {"n":"c","t":-9999.0}`, below("--sample", "1"), 0, b, nil},
		"to CSV":      {"a.csv", "n,t,u / a,-9999.0,-9999.0 / b,5.5,", flags("--null=-9999", "--out-format", "csv"), 0, "n,t,u / a,, / b,5.5,", nil},
		"thousands":   {"a.csv", "n;t / a;1.000 / b;1,0", flags("--null=1", "--decimal", ","), 0, `{"n":"a","t":1000} / {"n":"b"}`, nil},
		"a code":      {"a.csv", "n,t / a,007 / b,x / c,7.0 / d,y", flags("--header", "--null=7", "--fields", "t"), 0, `{"t":"007"} / {"t":"x"} / {"t":"7.0"} / {"t":"y"}`, nil},
	})
}

func TestRowsThatRepeatTheHeaderAreCounted(t *testing.T) {
	const calls = "GET,ok / PUT,ok / GET,ok / GET,ok"
	try(t, map[string]trial{
		"confirmed": {"a.csv", calls, flags("--header"), 0, `{"GET":"PUT","ok":"ok"}`, []string{"2 row(s) from line 3 on repeat the header, and are left out"}},
		"guessed":   {"a.csv", "k,v / a,4 / k,v", nil, 0, `{"k":"a","v":4}`, []string{"1 row(s) from line 3 on"}},
	})
}

func TestPointsBesideDecimalCommasAreToldWithEverySeparator(t *testing.T) {
	told, row := []string{"--decimal 'Menge=,'", "'Preis'"}, `{"Preis":"1,5","Menge":1.234}`
	try(t, map[string]trial{
		"tabs":      {"a.tsv", "Preis\tMenge / 1,5\t1.234", nil, 0, row, told},
		"commas":    {"a.csv", `Preis,Menge / "1,5",1.234`, nil, 0, row, told},
		"corrected": {"a.tsv", "Preis\tMenge / 1,5\t1.234", flags("--decimal", ","), 0, `{"Preis":1.5,"Menge":1234}`, nil},
		"no comma":  {"a.tsv", "Preis\tMenge / 1\t1.234", nil, 0, `{"Preis":1,"Menge":1.234}`, told[:1]},
	})
}

func TestATimeFormatThatDoesNotFitIsNamed(t *testing.T) {
	window := flags("--window", "1d", "--time-format", "%d/%m/%Y")
	try(t, map[string]trial{
		"two digits":  {"a.csv", "at,v / 01/03/26,1", window, 2, "", []string{"--time-format does not fit", "'01/03/26'", "%y"}},
		"other texts": {"a.csv", "at,v / March 26,1", window, 2, "", []string{"no field has times that fit --time-format"}},
	})
}
