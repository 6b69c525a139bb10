package app

import (
	"fmt"
	"strings"
	"testing"
)

// tellsOf runs on each text as a file. The notice is "" where there must be none.
func tellsOf(t *testing.T, file string, told map[string]string, more ...string) {
	for in, notice := range told {
		t.Run(in[:min(len(in), 60)], func(t *testing.T) {
			tells(t, map[string]string{file: withLineEnds(in)}, notice, append([]string{file}, more...)...)
		})
	}
}

func TestSpellingsThatBecomeOneNumberAreToldAnywhere(t *testing.T) {
	var majors strings.Builder
	for major := range 300 {
		fmt.Fprintf(&majors, "%d.5 / ", major)
	}
	cases := map[string]string{
		"id / 3.9 / 3.10 / 3.1":                      "line 3 has '3.10'",
		"id / 3.10 / 3.11 / 3.1":                     "line 2 has '3.10'",
		"id / 4.5 / 250.0 / 250.00":                  "line 4 has '250.00'",
		"id / 4.5 / 250 / 250.0":                     "line 4 has '250.0'",
		"id / 4.5 / -.5 / -.50":                      "line 4 has '-.50'",
		"id / 4.5 / 1000 / 1E3":                      "line 4 has '1E3'",
		"id / 4.5 / 1.0E3 / 1e3 / 1E+3":              "",
		"id / 4.5 / 1.01 / 1.010":                    "line 4 has '1.010'",
		"id / " + majors.String() + "401.1 / 401.10": "has '401.10'",
		"id / 1.50 / 1.25 / 257.00 / 0 / 0.00":       "",
		"id / 1.5 / 1.25 / 1.0 / 1.05 / 257.0":       "",
	}
	tellsOf(t, "a.csv", cases, "--by", "id", "--sample", "1")
	tellsOf(t, "a.csv", cases, "--by", "id")
	tellsOf(t, "a.csv", map[string]string{"id / 3.1 / 3.2 / beta / 3.10": "line 5 has '3.10'"})
	tellsOf(t, "a.csv", map[string]string{"id / 3.1 / 3.10": ""}, "--by", "id", "--sample", "1", "--type", "id=F64")
	tells(t, map[string]string{"a.csv": "id\n1.5\n3.1\n", "b.csv": "id\n1.5\n3.10\n"}, "b.csv, line 3 has '3.10'", "a.csv", "b.csv", "--by", "id", "--sample", "1")
}

func TestPointsThatCouldGroupThousandsAreToldWithEverySeparator(t *testing.T) {
	const told = "--decimal 'v=,'"
	for _, separator := range []string{",", ";", "\t", "|"} {
		cases := map[string]string{}
		for in, notice := range map[string]string{
			"id,v / a,1.500 / b,2.750":             told,
			"id,v,w / a,1.500,52.5201 / b,950,1.5": told,
			"id,v,ip / a,1.500,10.0.0.1":           told,
			"id,v / a,1.500 / b,0.750":             "",
			"id,v,w / a,1.500,\"-2.5\"":            "",
			"id,v / a,1 / b,2":                     "",
		} {
			cases[strings.ReplaceAll(in, ",", separator)] = notice
		}
		tellsOf(t, "a.csv", cases)
	}
	tellsOf(t, "a.csv", map[string]string{"id,v / a,1.500": ""}, "--decimal", ".")
}

func TestAllThatCouldBelongToATimeIsReadOrTold(t *testing.T) {
	const at = "2026-03-01 10:00:05"
	cases := map[string]string{
		"[" + at + "] PM: x":               "'PM' behind",
		"Sun Mar  1 10:00:05 2026 CET x":   "'CET' behind",
		"Mar  1 10:00:05 PM sshd[1]: x":    "'PM' behind",
		"2026-03-01 10:00:5 x":             "':5' behind",
		at + " a / 2026-03-01 23:59:60 b":  "the line with '23:59:60'",
		at + " a / 01/03/2026 11:00 b":     "the line with '11:00'",
		"20260301T100005 PM x":             "'PM' behind",
		at + " -1000 a / " + at + " +1200": "'+1200' is read",
		at + " +0100 a / " + at + " +0200": "",
		at + " AM: a / " + at + " PM: b":   "",
		"2026-03-01 15:00:05 PM: x":        "",
	}
	for rest, unread := range map[string]string{
		"p x": "p", " PM-INFO x": "PM", "|PM|x": "PM", ", p.m. x": "p.m.", " CET PM x": "PM", " 123 PM x": "PM", " 下午 x": "下午",
		" +1 x": "+1", "+1: x": "+1", " +530 x": "+530", " - +0100 - x": "+0100", " utc+2 x": "utc+2", " EST -0400 x": "-0400", " tz=+02:00 x": "+02:00",
		" cet x": "cet", ", CET, x": "CET", "|IST|x": "IST", " EST5EDT x": "EST", " europe/berlin x": "europe/berlin",
	} {
		cases[at+rest] = "'" + unread + "' behind"
	}
	for rest, read := range map[string]string{" PM: x": "PM", " +1200ms x": "+1200", " -1000.50 x": "-1000", "-1234-INFO x": "-1234"} {
		cases[at+rest] = "'" + read + "' is read"
	}
	for _, rest := range []string{
		"", " - INFO - x", " - 12 rows", " 200 GET /", " [POST] x", "|UTC|x", " -250 x", " +5% x", " CET +0100 x", "Z -1 x", " amount x", " PMD x", " test: x", " -1.25 x", " -- x", " us/east-1 x",
	} {
		cases[at+rest] = ""
	}
	tellsOf(t, "a.log", cases, "--year", "2026")
	tellsOf(t, "a.log", map[string]string{at + "|+01:00|x": ""}, "--zone", "Europe/Berlin")
	tellsOf(t, "a.log", map[string]string{at + " PM: x": ""}, "--time-format", "%Y-%m-%d %I:%M:%S %p")
}

func TestAFirstRowThatPassesForARecordIsTold(t *testing.T) {
	cases := map[string]string{}
	for _, in := range []string{
		"sensor1,ERR / sensor2,21.5", "sensor1,flat / probe22,21.5", "ann@a.test,left / bob@b.test,4", "3fa9,lost / c0de1,4", "c0de,lost / ab12,4 / ff3e,5", "/a/b,gone / /c/d,4",
		"Anna,sick / Bob,4", "anna,OVL / bob,4", "roof,timeout / yard,4", "a,low,low / b,1,2", "ABC,HALT / DEF,4 / GHI,5", "u1,comment / u2,like",
	} {
		cases[in] = "--no-header"
	}
	for _, in := range []string{
		"sensor,temp / sensor2,21.5", "Region,GDP / North,4", "fruit,weightKg / pear,4", "Species,n / Oak,4", "Species,count / Oak,4", "product,Q1 / p7,4", "ipv4,hits / 10.0.0.1,4", "epoch,error / 1,0.5",
	} {
		cases[in] = ""
	}
	tellsOf(t, "a.csv", cases)
}

func TestQuotesThatJoinRowsAreTold(t *testing.T) {
	const told = "the quote that begins a cell in line 2"
	tellsOf(t, "a.csv", map[string]string{
		`id,name,n / 1,"big,5 / 2,nail,6 / 3,pipe 5",7 / 4,x,8`: told + " is read up to the next one, across separators and lines, so that its row has 3 line(s); --no-quotes",
		`id;name / 1;"a / 2;b"`:                                 told,
		`id, name / 1, "a / 2, b"`:                              told,
		`name,n / ",1 / ",2`:                                    told,
		`name / "a / b"`:                                        told,
		`id,"name / 1,a" / 2,b`:                                 "a cell in line 1",
		`id,text / 1,"Main St 5 / Berlin, DE" / 2,"Dear Ann, / yes, please"`: "",
		`id,text,n / 1,"a, b / c, d, e",5`:                                   "",
	})
	try(t, map[string]trial{
		"in a row that fails": {"a.csv", `id,name,n / 1,"a,5 / 2,b,6" / 3,c,7`, nil, 1, `{"id":3,"name":"c","n":7}`, []string{told, "2 line(s)"}},
		"corrected":           {"a.csv", `id,name / 1,"a / 2,b"`, flags("--no-quotes"), 0, `{"id":1,"name":"\"a"} / {"id":2,"name":"b\""}`, nil},
	})
}
