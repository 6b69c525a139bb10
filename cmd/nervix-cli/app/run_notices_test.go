package app

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTextsWithNumbersInThemAreToldWhenOrdered(t *testing.T) {
	told := []string{"the texts of 'v' are ordered letter by letter", "AS F64"}
	const prices = "name,v / a,$9.00 / b,$12.00"
	above := func(where string, more ...string) []string {
		return append(flags("--fields", "name", "--where", where), more...)
	}
	const a, b = `{"name":"a"}`, `{"name":"b"}`
	try(t, map[string]trial{
		"prices":       {"a.csv", prices, above("v > '$2'"), 0, a, told},
		"percentages":  {"a.csv", "name,v / a,9% / b,12%", above("v < '2%'"), 0, b, told},
		"times of day": {"a.csv", "name,v / a,9:30 / b,12:00", above("v >= '2:00'"), 0, a, told},
		"units":        {"a.json", `{"name":"a","v":"9 kg"} / {"name":"b","v":"12 kg"}`, above("v > '2 kg'"), 0, a, told},
		"a part":       {"a.csv", prices, above("replace(v, '$', '') > '2'"), 0, a, told},
		"the largest": {
			"a.csv", "time,v / 2026-03-01T10:00:00Z,v1.9 / 2026-03-01T10:00:00Z,v1.10", flags("--window", "1m", "--time", "time", "--set", "m = max(v)"), 0,
			`{"window_start":"2026-03-01T10:00:00+00:00","m":"v1.9"}`, told,
		},
		"corrected": {"a.csv", prices, above("replace(v, '$', '') AS F64 > 10"), 0, b, nil},
		"confirmed": {"a.csv", prices, above("v > '$2'", "--type", "v=STRING"), 0, a, nil},
		"equality":  {"a.csv", prices, above("v = '$9.00'"), 0, a, nil},
		"words":     {"a.csv", prices, above("name > 'a'"), 0, b, nil},
	})

	d := newDesk(t, map[string]string{"a.csv": "v,w\n$9,9\n$12,12\n"})
	d.ends(0, "", "run", "a.csv", "--type", "w=STRING", "--out", "a.parquet")
	_, errs := d.ends(0, "", "run", "a.parquet", "--where", "v > '$2' AND w > '2'")
	require.Contains(t, errs, "'v' are ordered letter by letter")
	require.Contains(t, errs, "'w' are ordered letter by letter")
}

func TestAHeaderThatNothingProvesIsTold(t *testing.T) {
	for in, told := range map[string]bool{
		"anna,- / bob,4":                               true,
		"anna,? / bob,4 / cy,5":                        true,
		"anna,yes / bob,true":                          true,
		"anna,N / bob,TRUE / cy,FALSE":                 true,
		"anna,absent / bob,4 / cy,5":                   true,
		"anna,about 6 / bob,4 / cy,5":                  true,
		"anna,sick / bob,4 / cy,away / dora,5":         true,
		"anna,sick / bob,4 / anna,5":                   true,
		"anna,unknown / bob,2026-03-01":                true,
		"anna,x / bob,Y":                               true,
		"anna,berlin":                                  true,
		"root / Anna / Bob":                            true,
		"root,/bin/bash / Anna,/bin/sh / Bob,/bin/zsh": true,
		"ABCDEF / A1B2C3 / 9F8E7D / 77AA01":            true,
		"user,shell / Anna,/bin/sh / Bob,/bin/zsh":     false,
		"k,n / a,4":                                    false,
		"k,v / a,9 / b,? / c,100":                      false,
		"k,paid / a,true":                              false,
		"name,missing / a,4":                           false,
		"k,v / a,4 / k,v / b,5":                        false,
		"who,where / Anna,Rome / Bob,Oslo":             false,
		"id,name":                                      false,
	} {
		t.Run(in, func(t *testing.T) {
			d := newDesk(t, map[string]string{"a.csv": withLineEnds(in)})
			if _, errs := d.ends(0, "", "run", "a.csv"); told {
				require.Contains(t, errs, "--no-header")
			} else {
				require.NotContains(t, errs, "-header")
			}
			_, errs := d.ends(0, "", "run", "a.csv", "--header")
			require.NotContains(t, errs, "--no-header")
		})
	}
}

func TestAFieldOfAGraphWithoutAColumnIsTold(t *testing.T) {
	const graph = "CREATE SCHEMA s (id I64, name STRING OPTIONAL, unit_price F64 OPTIONAL); CREATE RELAY r SCHEMA s UNBRANCHED;"
	for _, c := range []struct{ file, in, told string }{
		{"a.csv", "id,name,unit_prize / 1,a,2", "it has no column 'unit_price', so that field is null; the nearest is 'unit_prize'"},
		{"a.csv", "id,name / 1,a", "it has no column 'unit_price', so that field is null\n"},
		{"a.csv", "ID,Name,Unit Price,more / 1,a,2,3", ""},
		{"a.json", `{"id":1,"Name":"a","unit_price":2}`, "have no member 'name', so that field is null there; the nearest is 'Name'"},
		{"a.json", `[{"id":1,"name":"a","unitPrice":2}]`, "the nearest is 'unitPrice'"},
		{"a.json", `{"id":1,"name":"a","cost":2}`, "have no member 'unit_price'"},
		{"a.json", `{"id":1,"name":"a","unit_price":2} / {"id":2,"NAME":"b"}`, "the nearest is 'NAME'"},
		{"a.json", `{"id":1} / {"id":2,"name":"a"}`, ""},
		{"a.json", `{"id":1,"name":null,"unit_price":2,"names":3}`, ""},
	} {
		t.Run(c.in, func(t *testing.T) {
			d := newDesk(t, map[string]string{c.file: withLineEnds(c.in), "g.nspl": graph})
			if _, errs := d.ends(0, "", "run", "g.nspl", "--in", "r="+c.file, "--out", "r=-"); c.told == "" {
				require.Empty(t, errs)
			} else {
				require.Contains(t, errs, c.told)
			}
		})
	}
}

func TestRowsWithoutAValueAreTold(t *testing.T) {
	told := []string{"line 3", "--null ''"}
	try(t, map[string]trial{
		"one column":        {"a.csv", "v / 1 /  / 3", nil, 0, `{"v":1} / {"v":3}`, told},
		"corrected":         {"a.csv", "v / 1 /  / 3", flags("--null", ""), 0, `{"v":1} / {} / {"v":3}`, nil},
		"texts":             {"a.tsv", "name / a /  / b", flags("--null", ""), 0, `{"name":"a"} / {} / {"name":"b"}`, nil},
		"at the end":        {"a.csv", "v / 1 / ", nil, 0, `{"v":1}`, nil},
		"empty cells":       {"a.csv", "k,v / a,1 / , / b,3", nil, 0, `{"k":"a","v":1} / {"k":"b","v":3}`, told},
		"as the last row":   {"a.csv", "k,v / a,1 / ,", nil, 0, `{"k":"a","v":1}`, told},
		"kept":              {"a.csv", "k,v / a,1 / , /  / b,3", flags("--null", ""), 0, `{"k":"a","v":1} / {} / {"k":"b","v":3}`, nil},
		"too few for a row": {"a.csv", "k,v / a,1 /  / b,3", nil, 0, `{"k":"a","v":1} / {"k":"b","v":3}`, nil},
	})
}

func TestValuesWithoutTheListOfEachAreTold(t *testing.T) {
	const page, other = `{"data":[{"a":1}]}`, `{"errors":["rate limit"]}`
	each := flags("--each", "data")
	try(t, map[string]trial{
		"behind a page": {"a.json", page + " / " + other, each, 0, `{"a":1}`, []string{"value 2 is the first without a list"}},
		"before one":    {"a.json", `{"data":null} / ` + page, each, 0, `{"a":1}`, []string{"value 1 is the first without a list"}},
		"an empty list": {"a.json", page + ` / {"data":[]}`, each, 0, `{"a":1}`, nil},
	})
}

func TestAKeyInTwoSpellingsIsTold(t *testing.T) {
	const keys = `{"userId":1,"v":1} / {"user_id":1,"v":2}`
	usual, other := strings.Repeat(`{"user_id":1} / `, 1100), strings.Repeat(`{"userId":1} / `, 1200)
	sum, later := flags("--set", "s = sum(user_id)"), []string{"later records have a member 'userId', which is not read as 'user_id'"}
	try(t, map[string]trial{
		"behind the sample": {"a.json", usual + `{"userId":1}`, sum, 0, `{"s":1100}`, later},
		"in the middle":     {"a.json", usual + other + usual, sum, 0, `{"s":2200}`, later},
		"in an array":       {"a.json", "[" + strings.ReplaceAll(usual+other+usual, " / ", ",") + "{}]", sum, 0, `{"s":2200}`, later},
		"read":              {"a.json", keys, flags("--where", "user_id = 1", "--fields", "v"), 0, `{"v":2}`, []string{"'user_id' and 'userId' are two fields"}},
		"not read":          {"a.json", keys, flags("--where", "v = 1", "--fields", "v"), 0, `{"v":1}`, nil},
	})
}

func TestTimesThatMayMeanOthersAreTold(t *testing.T) {
	days := func(column string) []string { return flags("--time", column, "--window", "1d", "--out-format", "csv") }
	on := func(day string) string { return "window_start,count / " + day + "T00:00:00+00:00,1" }
	try(t, map[string]trial{
		"the day first":        {"a.csv", "date,v / 12032026,1", days("date"), 0, on("1970-05-20"), []string{"as seconds since 1970"}},
		"a year of two digits": {"a.csv", "date,v / 260301,1", days("date"), 0, on("1970-01-04"), []string{"as seconds since 1970"}},
		"a zone in the header": {"a.csv", "Time (GMT-05:00),v / 2026-03-01 22:00:00,1", days("Time (GMT-05:00)"), 0, on("2026-03-01"), []string{"seems to tell a zone"}},
		"a unit in the name":   {"a.csv", "time_ms,v / 1500,1", days("time_ms"), 0, on("1970-01-01"), []string{"another unit than the name says"}},
		"a span of time":       {"a.csv", "time,v / 2026-03-01 13:00-14:00,1", days("time"), 0, on("2026-03-02"), []string{"read as an offset from UTC"}},
		"an offset":            {"a.csv", "time,v / 2026-03-01 13:00:00-14:00,1", days("time"), 0, on("2026-03-02"), nil},
		"the right unit":       {"a.csv", "time_ms,v / 1772359200000,1", days("time_ms"), 0, on("2026-03-01"), nil},
		"a column of zones":    {"a.csv", "time,Time Zone / 2026-03-01 22:00:00,America/Lima", days("time"), 0, on("2026-03-01"), []string{"'time_zone' is not read as a part"}},
		"a column of PM":       {"a.csv", "time,AM/PM / 2026-03-01 01:00:00,PM", days("time"), 0, on("2026-03-01"), []string{"'am_pm' is not read as a part"}},
		"UTC in the header":    {"a.csv", "Time (UTC),v / 2026-03-01 22:00:00,1", days("Time (UTC)"), 0, on("2026-03-01"), nil},
	})
}

func TestNumbersThatMayBeVersionsAreTold(t *testing.T) {
	const versions = "n,v / a,1.10 / b,1.1"
	told, both := []string{"line 2 has '1.10'", "--type 'v=STRING'"}, `{"n":"a","v":1.1} / {"n":"b","v":1.1}`
	try(t, map[string]trial{
		"written":   {"a.csv", versions, nil, 0, both, told},
		"selected":  {"a.csv", versions, flags("--fields", "v", "--out-format", "csv"), 0, "v / 1.1 / 1.1", told},
		"passed":    {"a.csv", versions, flags("--out-format", "csv"), 0, versions, nil},
		"corrected": {"a.csv", versions, flags("--type", "v=STRING"), 0, `{"n":"a","v":"1.10"} / {"n":"b","v":"1.1"}`, nil},
		"confirmed": {"a.csv", versions, flags("--type", "v=F64"), 0, both, nil},
		"commas":    {"a.csv", "n;v / a;1,10 / b;1,1", nil, 0, both, []string{"line 2 has '1,10'"}},
		"prices":    {"a.csv", "v / 1.10 / 1.25 / 2.5", nil, 0, `{"v":1.1} / {"v":1.25} / {"v":2.5}`, nil},
		"a group": {
			"a.csv", "time,v / 2026-03-01,1.10 / 2026-03-01,1.1", flags("--window", "1d", "--by", "v"), 0,
			`{"window_start":"2026-03-01T00:00:00+00:00","v":1.1,"count":2}`, told,
		},
	})
}

func TestTablesOfOtherProgramsAreReadOrTold(t *testing.T) {
	const at = "at,v / 2026-03-01T10:00:00+00:00,1"
	try(t, map[string]trial{
		"a series":        {"a.csv", ",v / 0,5 / 1,6 / 2,7", flags("--set", "s = sum(v)"), 0, `{"s":18}`, nil},
		"swapped columns": {"a.csv", "user,city / ann,oslo / City,User / oslo,cy", flags("--set", "n = count(*)", "--header"), 0, `{"n":3}`, []string{"line 3 has the names of the header in another order"}},
		"equal instants":  {"a.csv", at, flags("--where", "at != '2026-03-01T10:00:00Z'", "--fields", "v"), 0, `{"v":1}`, []string{"--type at=DATETIME compares their values"}},
		"equal days":      {"a.csv", "at,v / 2026-03-01,1", flags("--where", "at = '2026-03-01'", "--fields", "v"), 0, `{"v":1}`, nil},
	})
}

func TestTwoEntriesOfAnAccessLogInOneLineFail(t *testing.T) {
	const entry = `10.0.0.1 - - [01/Mar/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 5 "-" "c"`
	count := flags("--set", "n = count(*)")
	try(t, map[string]trial{
		"joined":             {"a.log", strings.Repeat(entry+" / ", 3) + entry + entry, count, 1, `{"n":3}`, []string{"line 4", "the line has two entries"}},
		"torn in the client": {"a.log", strings.Repeat(entry+" / ", 3) + entry[:6] + entry, count, 1, `{"n":3}`, []string{"line 4", "the line has two entries"}},
		"torn in the user":   {"a.log", strings.Repeat(entry+" / ", 3) + entry[:11] + entry, count, 1, `{"n":3}`, []string{"line 4", "the line has two entries"}},
		"torn in the time":   {"a.log", strings.Repeat(entry+" / ", 3) + entry[:30] + entry, count, 1, `{"n":3}`, []string{"line 4", "the line has two entries"}},
		"torn in the agent":  {"a.log", strings.Repeat(entry+" / ", 3) + entry[:len(entry)-1] + entry, count, 1, `{"n":3}`, []string{"line 4", "the line has two entries"}},
		"a hole": {
			"a.log", strings.Repeat(entry+" / ", 99) + strings.Repeat("\x00", 512) + entry, append(count, "--where", "client = '10.0.0.1'"), 0, `{"n":100}`,
			[]string{"line 100 begins with NUL bytes"},
		},
		"a trace": {"a.log", entry + ` [id 7] "x"`, count, 0, `{"n":1}`, nil},
	})
}

func TestValuesThatDropOutOfAResultAreTold(t *testing.T) {
	const ports = "name,v / Oslo,1 / Oslo ,2"
	sum := func(more ...string) []string {
		return append(flags("--set", "s = sum(v)", "--out-format", "csv"), more...)
	}
	padded, path := []string{"line 3 has 'Oslo '"}, flags("--set", "s = sum(r.v)")
	try(t, map[string]trial{
		"a padded key":         {"a.csv", ports, flags("--by", "name"), 0, `{"name":"Oslo","count":1} / {"name":"Oslo ","count":1}`, padded},
		"a padded operand":     {"a.csv", ports, sum("--where", "name = 'Oslo'"), 0, "s / 1", padded},
		"a padded item":        {"a.csv", ports, sum("--where", "name IN ('Oslo')"), 0, "s / 1", padded},
		"distinct by padding":  {"a.csv", ports, flags("--set", "n = count_distinct(name)"), 0, `{"n":2}`, padded},
		"trimmed":              {"a.csv", ports, sum("--where", "trim(name) = 'Oslo'"), 0, "s / 3", nil},
		"confirmed":            {"a.csv", ports, sum("--where", "name = 'Oslo'", "--type", "name=STRING"), 0, "s / 1", nil},
		"a padded number":      {"a.csv", "name,v / a,1  / b,2", sum("--where", "v = 1"), 0, "s / 1", nil},
		"a second header":      {"a.csv", "name,v / ,2024 / a,1 / b,2", sum(), 0, "s / 2027", []string{"line 2, is the only one without 'name'"}},
		"a path into a number": {"a.json", `{"r":{"v":1}} / {"r":7}`, path, 0, `{"s":1}`, []string{"'r.v' is null"}},
		"a path into a list":   {"a.json", `{"r":{"v":1}} / {"r":[{"v":2}]}`, path, 0, `{"s":1}`, []string{"'r.v' is null"}},
		"a path into nothing":  {"a.json", `{"r":{"v":1}} / {"r":null} / {"r":{}} / {}`, path, 0, `{"s":1}`, nil},
	})
}

func TestAJoinTellsOfLateAndDroppedRows(t *testing.T) {
	const rows = 20_000
	var sorted, unsorted strings.Builder
	for i := range rows {
		fmt.Fprintf(&sorted, `{"at":%d,"k":%d}`+"\n", 1e9+i, i%2)
		fmt.Fprintf(&unsorted, `{"at":%d,"k":0,"pad":"%0400d"}`+"\n", 1e9+i%(rows/2), 0)
	}
	side := func(name string) string {
		return "CREATE INGESTOR " + name + " FROM ENDPOINT '/" + name + "' DECODE JSON (at DATETIME AS EPOCH, k I64) TIMESTAMP AT at INTO " + name + ";"
	}
	d := newDesk(t, map[string]string{
		"sorted.jsonl": sorted.String(), "unsorted.jsonl": unsorted.String(),
		"j.nspl": "CREATE DOMAIN d;" + side("l") + side("r") + "CREATE JOIN j FROM l WITH r ON k = right.k MATCH ASOF ON MISSING DROP INTO pairs;",
	})
	_, errs := d.ends(0, "", "run", "j.nspl", "--in", "l=sorted.jsonl", "--in", "r=sorted.jsonl")
	require.Empty(t, errs)
	_, errs = d.ends(0, "", "run", "j.nspl", "--in", "l=sorted.jsonl", "--in", "r=unsorted.jsonl")
	require.Equal(t, 1, strings.Count(errs, "rows have come late"), errs)
	require.Contains(t, errs, "join 'j' has dropped 10000 row(s) without a partner")
}
