package app

import (
	"encoding/base64"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/stretchr/testify/require"
)

// trial is a run on one file. In its texts, " / " ends a line.
type trial struct {
	file, in string
	flags    []string
	code     int
	out      string
	// told are parts of standard error, which is empty without any.
	told []string
}

func flags(list ...string) []string { return list }

func withLineEnds(text string) string {
	if text == "" {
		return ""
	}
	return strings.ReplaceAll(text, " / ", "\n") + "\n"
}

func try(t *testing.T, trials map[string]trial) {
	for name, trial := range trials {
		t.Run(name, func(t *testing.T) {
			d := newDesk(t, map[string]string{trial.file: withLineEnds(trial.in)})
			out, errs := d.ends(trial.code, "", append([]string{"run", trial.file}, trial.flags...)...)
			if _, err := os.Stat("x.parquet"); err == nil {
				out, _ = d.ends(0, "", "run", "x.parquet")
			}
			require.Equal(t, withLineEnds(trial.out), out, errs)
			if trial.told == nil {
				require.Empty(t, errs)
			}
			for _, part := range trial.told {
				require.Contains(t, errs, part)
			}
		})
	}
}

var toParquet = flags("--out", "x.parquet")

func TestOneOddValueLeavesItsColumnAlone(t *testing.T) {
	const (
		films = `{"t":"Jaws"} / {"t":1941} / {"t":"a \"b\""}`
		about = "id,v / 1,5 / 2,about 6 / 3,7"
		none  = "id,v / 1,5 / 2,NA / 3,7 / 4,n/a / 5,\\N / 6,NULL / 7,NaN"
	)
	nulls := strings.Repeat(`{"v":null} / `, 1100)
	mixed, odd := []string{"no single type"}, []string{"line 3 has 'about 6'", "line 3: error[field_type]: field 'v'"}
	try(t, map[string]trial{
		"texts to CSV":            {"a.json", films, flags("--out-format", "csv"), 0, `t / Jaws / 1941 / "a ""b"""`, nil},
		"texts to Parquet":        {"a.json", films, toParquet, 0, `{"t":"Jaws"} / {"t":"1941"} / {"t":"a \"b\""}`, mixed},
		"texts in a filter":       {"a.json", films, flags("--where", "t = 'Jaws' OR t = '1941'"), 0, `{"t":"Jaws"} / {"t":1941}`, mixed},
		"texts that are assigned": {"a.json", films, flags("--set", "t = upper(t)", "--where", "t < 'a'"), 0, `{"t":"JAWS"} / {"t":"1941"}`, mixed},
		"behind the sample":       {"a.json", films, flags("--sample", "1", "--out-format", "csv"), 0, `t / Jaws / 1941 / "a ""b"""`, nil},
		"words for null":          {"a.csv", none, flags("--where", "v > 6"), 0, `{"id":3,"v":7}`, nil},
		"those words as text":     {"a.csv", none, flags("--where", "v = 'NA'", "--out-format", "csv"), 0, "id,v / 2,NA", nil},
		"Namibia":                 {"a.csv", "code / DE / NA", nil, 0, `{"code":"DE"} / {"code":"NA"}`, nil},
		"null in JSON":            {"a.json", `{"v":5} / {"v":"N/A"} / {"v":"8"} / {"v":7}`, flags("--where", "v > 6"), 0, `{"v":"8"} / {"v":7}`, nil},
		"a named null":            {"a.csv", "v,name / -99,x / 7,-99", flags("--null", "-99"), 0, `{"name":"x"} / {"v":7}`, nil},
		"a text in a filter":      {"a.csv", about, flags("--where", "v > 6"), 1, `{"id":3,"v":7}`, odd},
		"half of the values":      {"a.csv", "id,v / 1,5 / 2,about 6", flags("--where", "v > 4"), 1, `{"id":1,"v":5}`, odd},
		"a text to JSON":          {"a.csv", about, nil, 0, `{"id":1,"v":5} / {"id":2,"v":"about 6"} / {"id":3,"v":7}`, odd[:1]},
		"a text to Parquet":       {"a.csv", about, toParquet, 1, `{"id":1,"v":5} / {"id":3,"v":7}`, odd},
		"a text to CSV":           {"a.csv", about, flags("--out-format", "csv"), 0, about, nil},
		"a declared type":         {"a.csv", about, flags("--type", "v=STRING,id=f64", "--where", "id < 2"), 0, `{"id":1.0,"v":"5"}`, nil},
		"among truths":            {"a.csv", "ok / true / maybe / false", flags("--where", "ok"), 1, `{"ok":true}`, []string{"line 3 has 'maybe'"}},
		"among lists":             {"a.json", `{"l":[1]} / {"l":[2,null]} / {"l":[3,4]}`, flags("--where", "count(l) > 1"), 1, `{"l":[3,4]}`, []string{"line 2 has '[2,null]'"}},
		"a code":                  {"a.csv", "zip / 10000 / 20000 / 01234", nil, 0, `{"zip":"10000"} / {"zip":"20000"} / {"zip":"01234"}`, []string{"line 4 has '01234', which"}},
		"no end":                  {"a.csv", "till / 2020-01-01 / 9999-12-31", flags("--where", "till < now()"), 1, `{"till":"2020-01-01"}`, []string{"line 3", "from 1677"}},
		"signs":                   {"a.csv", "d / +1.5 / -2", nil, 0, `{"d":1.5} / {"d":-2.0}`, nil},
		"codes as numbers":        {"a.csv", "zip / 01234 / 02345", flags("--where", "zip < 2000"), 0, `{"zip":"01234"}`, nil},
		"an infinity":             {"a.csv", "v / 0.5 / inf / -Infinity", flags("--where", "v > 0"), 0, `{"v":0.5} / {"v":"+Inf"}`, nil},
		"units":                   {"a.csv", "v / 5 kg / 7 kg", flags("--where", "v > 6"), 2, "", []string{"line 2 has '5 kg'"}},
		"no row":                  {"a.csv", "a,b", flags("--where", "a > 1 AND b"), 0, "", nil},
		"no row for windows":      {"a.csv", "a,b", flags("--window", "1m", "--set", "s = sum(a)"), 0, "", nil},
		"late values in a filter": {"a.json", nulls + `{"v":5}`, flags("--where", "v > 4"), 0, `{"v":5}`, nil},
		"late values to Parquet":  {"a.json", nulls + `{"v":5}`, toParquet, 0, strings.Repeat("{} / ", 1100) + `{"v":5}`, nil},
		"late values of a table":  {"a.csv", "a,v / 1, / 2,5", flags("--sample", "1"), 0, `{"a":1} / {"a":2,"v":5}`, nil},
	})
}

func TestDecimalMarksThatCouldBeWrongAreTold(t *testing.T) {
	const places = "price;lat / 1,5;52.520"
	try(t, map[string]trial{
		"points":    {"a.csv", places, nil, 0, `{"price":1.5,"lat":52520}`, []string{"'lat' is read with decimal commas"}},
		"corrected": {"a.csv", places, flags("--decimal", "lat=."), 0, `{"price":1.5,"lat":52.52}`, nil},
		"commas":    {"a.csv", "a;n / x;1,500", nil, 0, `{"a":"x","n":1.5}`, []string{"so 1,500 is 1.500"}},
		"thousands": {"a.csv", "a;n / x;1,500", flags("--decimal", "."), 0, `{"a":"x","n":1500}`, nil},
		"quoted":    {"a.csv", `id,n / 1,"1,5"`, nil, 0, `{"id":1,"n":"1,5"}`, []string{"--decimal ,"}},
		"no groups": {"a.csv", "p;lat / 1,5;52.52 / 2;48.137", flags("--where", "lat < 50"), 0, `{"p":2.0,"lat":"48.137"}`, []string{"so 1,5 is 1.5"}},
	})
}

func TestColumnsOfParquetKeepTheirTypes(t *testing.T) {
	d := newDesk(t, nil)
	schema := arrow.NewSchema([]arrow.Field{{Name: "ratio", Type: arrow.PrimitiveTypes.Float64}, {Name: "until", Type: arrow.FixedWidthTypes.Timestamp_us}}, nil)
	rows := array.NewRecordBuilder(memory.DefaultAllocator, schema)
	rows.Field(0).(*array.Float64Builder).AppendValues([]float64{1.5, math.Inf(1)}, nil)
	for _, year := range []int{2026, 9999} {
		rows.Field(1).(*array.TimestampBuilder).Append(arrow.Timestamp(time.Date(year, 12, 31, 0, 0, 0, 0, time.UTC).UnixMicro()))
	}
	file, err := os.Create("a.parquet")
	require.NoError(t, err)
	writer, err := pqarrow.NewFileWriter(schema, file, nil, pqarrow.DefaultWriterProps())
	require.NoError(t, err)
	require.NoError(t, errors.Join(writer.Write(rows.NewRecordBatch()), writer.Close()))

	const first, second = `{"ratio":1.5,"until":"2026-12-31T00:00:00+00:00"}`, `{"ratio":"+Inf","until":"9999-12-31T00:00:00Z"}`
	d.gives(first+" "+second, "", "a.parquet", "--where", "ratio > 1")
	d.gives("ratio,until 1.5,2026-12-31T00:00:00+00:00 +Inf,9999-12-31T00:00:00Z", "", "a.parquet", "--out-format", "csv")
	d.ends(0, "", "run", "a.parquet", "--out", "b.parquet")
	for _, name := range []string{"a.parquet", "b.parquet"} {
		out, errs := d.ends(1, "", "run", name, "--where", "until > from_epoch(0)")
		require.Equal(t, first+"\n", out)
		require.Contains(t, errs, "line 2: error[field_type]: field 'until': expected DATETIME from 1677")
		d.gives(first+" "+second, "", name)
	}
}

func TestInstantsOfSparkMayHaveAnyYear(t *testing.T) {
	// Three rows with an INT96 column.
	file, err := base64.StdEncoding.DecodeString("UEFSMRUAFTAVMCwVBhUAFQYVBgAAAQAAAAAAAAACAAAAAAAAAAMAAAAAAAAAFQAVSBVILBUGFQAVBhUGAAAA8NnOGh8AAHaNJQAAAAAAAAAAABYv" +
		"IwAASCHHKB8AAHaNJQAVAhk8SAxzcGFya19zY2hlbWEVBAAVBCUAGAJpZAAVBiUAGAR0aWxsABYGGRwZLCYIHBUEGRUAGRgCaWQVABYGFlIWUiYIAAAmWhwVBhkVABkYBHRpbGwVABYGFmoWaiZaAAAWvAEWBgAAagAAAFBBUjE=")
	require.NoError(t, err)
	d := newDesk(t, map[string]string{"old.parquet": string(file)})
	d.gives(`{"id":1,"till":"2026-01-05T09:30:00+00:00"} {"id":2,"till":"1601-01-01T00:00:00Z"} {"id":3,"till":"2026-01-05T09:31:00+00:00"}`, "", "old.parquet")
	d.gives(`{"id":1} {"id":2} {"id":3}`, "", "old.parquet", "--fields", "id")
}

func TestInstantsOfINT96KeepTheirNanoseconds(t *testing.T) {
	d := newDesk(t, nil)
	schema := arrow.NewSchema([]arrow.Field{{Name: "at", Type: arrow.FixedWidthTypes.Timestamp_ns, Nullable: true}}, nil)
	rows := array.NewRecordBuilder(memory.DefaultAllocator, schema)
	rows.Field(0).(*array.TimestampBuilder).AppendValues([]arrow.Timestamp{1_000_000_001, 0, 1_000_000_001}, []bool{true, false, true})
	file, err := os.Create("a.parquet")
	require.NoError(t, err)
	// The file has a dictionary, and a schema of Arrow that calls the column a timestamp.
	writer, err := pqarrow.NewFileWriter(schema, file, nil, pqarrow.NewArrowWriterProperties(pqarrow.WithDeprecatedInt96Timestamps(true), pqarrow.WithStoreSchema()))
	require.NoError(t, err)
	require.NoError(t, errors.Join(writer.Write(rows.NewRecordBatch()), writer.Close()))
	const row = `{"at":"1970-01-01T00:00:01.000000001+00:00"}`
	d.gives(row+" {} "+row, "", "a.parquet")
	d.gives(row+" "+row, "", "a.parquet", "--where", "at < now()")
}

func TestGuessesOfTheHeaderAreRightOrTold(t *testing.T) {
	const paid = `{"date":"2026-03-01","amount":5}`
	title, doubt := []string{"--skip"}, []string{"--no-header"}
	try(t, map[string]trial{
		"no header":            {"a.csv", "1,anna / 2,bob", nil, 0, `{"column_1":1,"column_2":"anna"} / {"column_1":2,"column_2":"bob"}`, []string{"--header"}},
		"numbers as names":     {"a.csv", "1,anna / 2,bob", flags("--header"), 0, `{"1":2,"anna":"bob"}`, nil},
		"years as names":       {"a.csv", "land,2019,2020 / de,1,2", nil, 0, `{"land":"de","2019":1,"2020":2}`, doubt},
		"only texts":           {"a.csv", "Anna,Berlin / Bob,Paris", nil, 0, `{"Anna":"Bob","Berlin":"Paris"}`, doubt},
		"only texts, told":     {"a.csv", "Anna,Berlin", flags("--no-header"), 0, `{"column_1":"Anna","column_2":"Berlin"}`, nil},
		"usual names":          {"a.csv", "Name,City / Bob,Paris", nil, 0, `{"Name":"Bob","City":"Paris"}`, nil},
		"no name of a format":  {"a.txt", "1,anna / 2,bob", nil, 0, `{"line":"1,anna"} / {"line":"2,bob"}`, doubt},
		"comments":             {"a.csv", "# station: Roof, unit: degC / # \"more / date,amount / 2026-03-01,5", nil, 0, paid, title},
		"a commented header":   {"a.csv", "# Roof / # x,y / 1,2", nil, 0, `{"# x":1,"y":2}`, title},
		"a column named #":     {"a.csv", "#,name / 1,anna", nil, 0, `{"#":1,"name":"anna"}`, nil},
		"a title of two cells": {"a.csv", "Account,12345 /  / date,amount / 2026-03-01,5", nil, 0, paid, title},
		"without a gap":        {"a.csv", "Account,12345 / Owner,Ann / date,amount / 2026-03-01,5", nil, 0, paid, title},
		"groups of columns":    {"a.csv", "When,,What, / date,amount,a,b / 2026-03-01,5,,", nil, 0, paid, title},
		"skipped lines":        {"a.csv", "a,1 / b,2 / date,amount / 2026-03-01,5", flags("--skip", "2"), 0, paid, nil},
		"skipped before JSON":  {"a.json", "Export / " + paid, flags("--skip", "1"), 0, paid, nil},
		"one column":           {"a.csv", "tags / a|b / c|d", nil, 0, `{"tags":"a|b"} / {"tags":"c|d"}`, []string{"one column"}},
		"one of numbers":       {"a.csv", "price / 1,5 / 2,25", nil, 0, `{"price":1.5} / {"price":2.25}`, []string{"one column"}},
		"two separators":       {"a.csv", "id,b;c / 1,x;y", nil, 0, `{"id":1,"b;c":"x;y"}`, []string{"--separator"}},
		"a named separator":    {"a.txt", "date amount / 2026-03-01 5", flags("--separator", " "), 0, paid, nil},
		"folders":              {"country=de/year=2026/a.csv", "n / 1", flags("--where", "year > 2000"), 0, `{"n":1,"country":"de","year":2026}`, nil},
	})
}

func TestEncodingsOfTables(t *testing.T) {
	late := "n,name / " + strings.Repeat("1,plain / ", 40_000) + "2,M\xfcller"
	try(t, map[string]trial{
		"Windows-1252": {"a.csv", "Gr\xf6\xdfe;name / 1;\x80 M\xfcller", nil, 0, `{"Größe":1,"name":"€ Müller"}`, []string{"Windows-1252"}},
		"late":         {"a.csv", late, flags("--where", "n = 2"), 0, `{"n":2,"name":"Müller"}`, []string{"Windows-1252"}},
		"named":        {"a.csv", "n,name / 1,\xc8\xe2\xe0\xed", flags("--encoding", "windows-1251"), 0, `{"n":1,"name":"Иван"}`, nil},
		"damaged":      {"a.csv", "n,name / 1,Zoë / 2,\xff", nil, 1, `{"n":1,"name":"Zoë"}`, []string{"line 3"}},
		"JSON":         {"a.json", "{\"a\":\"\xfc\"}", nil, 1, "", []string{"--encoding"}},
	})
}

func TestGuessesOfTheTimeAreRightOrTold(t *testing.T) {
	hourly := func(more ...string) []string { return append(flags("--window", "1h"), more...) }
	at := func(hour int) string {
		return fmt.Sprintf(`{"window_start":"2026-03-01T%02d:00:00+00:00","count":1}`, hour)
	}
	const apart = "date,time,n / 2026-03-01,10:00:00,1 / 2026-03-01,11:00:00,2"
	try(t, map[string]trial{
		"date and time":    {"a.csv", apart, hourly(), 0, at(10) + " / " + at(11), []string{"'date' and the time of day in 'time'"}},
		"named both":       {"a.json", `{"d":"1.3.2026","c":"1:30 PM"}`, hourly("--time", "d,c", "--zone", "Europe/Berlin"), 0, at(12), nil},
		"only a date":      {"a.csv", "day,n / 2026-03-01,1", hourly(), 0, at(0), []string{"no time of day"}},
		"a zone":           {"a.log", "2026-03-01 10:00:05.123 CET [1] LOG: x", hourly(), 0, at(9), nil},
		"hours of a zone":  {"a.log", "2026-03-01 10:00:05.123 +03 [1] LOG: x", hourly(), 0, at(7), nil},
		"an unclear zone":  {"a.log", "2026-03-01 10:00:05 IST x", hourly(), 0, at(10), []string{"'IST'", "--zone"}},
		"a named zone":     {"a.log", "2026-03-01 10:00:05 IST x", hourly("--zone", "Asia/Kolkata"), 0, at(4), []string{"clocks of UTC"}},
		"afternoon":        {"a.log", "2026-03-01 01:00:05 PM started", hourly(), 0, at(13), nil},
		"midnight":         {"a.log", "2026-03-01 12:00:05 am GET /", hourly(), 0, at(0), nil},
		"twelve digits":    {"a.csv", "time,q / 202603011000,2", hourly(), 0, at(10), nil},
		"ten digits":       {"a.csv", "time,q / 2026030110,2", hourly(), 0, `{"window_start":"2034-03-15T10:00:00+00:00","count":1}`, []string{"as seconds"}},
		"their spelling":   {"a.csv", "time,q / 2026030110,2", hourly("--time-format", "%Y%m%d%H"), 0, at(10), nil},
		"two units":        {"a.json", `{"ts":1772359200} / {"ts":1772362800000}`, hourly(), 0, at(10) + " / " + at(11), []string{"unit"}},
		"day or month":     {"a.csv", "at,n / 01/03/2026 10:00,1", hourly(), 2, "", []string{"--time-format"}},
		"a named spelling": {"a.csv", "at,n / 01/03/2026 10:00,1", hourly("--time-format", "%d/%m/%Y %H:%M"), 0, at(10), nil},
		"syslog":           {"a.log", "Mar  1 10:00:05 h sshd: x", hourly("--year", "2026"), 0, at(10), nil},
		"a guessed year":   {"a.log", "Mar  1 10:00:05 h sshd: x", hourly("--where", "line = ''"), 0, "", []string{"--year"}},
		"errors of Apache": {"a.log", "[Sun Mar 01 10:00:05.123456 2026] [core:error] x", hourly(), 0, at(10), nil},
		"keys and values":  {"a.log", `level=info time="2026-03-01T11:00:05+01:00" msg=x`, hourly(), 0, at(10), nil},
		"made by --set": {
			"a.csv", "w,n / 10h 1.3.2026,1 / never,1 / 11h 1.3.2026,1", hourly("--time", "t", "--set", "t = parse_time(w, '%Hh %d.%m.%Y'), count = sum(n)"),
			1, at(10) + " / " + at(11),
			[]string{"line 3"},
		},
	})
}

func TestHabitsOfSQLInFlags(t *testing.T) {
	const people, ann = "First Name,n / Ann,2", `{"First Name":"Ann","n":2}`
	const foreign, row = "Größe,名前 / 2,x", `{"Größe":2,"名前":"x"}`
	try(t, map[string]trial{
		"double quotes":   {"a.csv", people, flags("--where", `"First Name" = 'Ann'`), 2, "", []string{"first_name"}},
		"misspelled":      {"a.csv", people, flags("--where", `n > 0 AND "Frist Name" = 'Ann'`), 2, "", []string{"first_name"}},
		"in a call":       {"a.csv", people, flags("--where", `contains("First Name", 'A')`), 2, "", []string{"first_name"}},
		"as a value":      {"a.csv", people, flags("--set", `x = "First Name"`, "--fields", "x"), 0, `{"x":"First Name"}`, []string{"first_name"}},
		"backticks":       {"a.csv", people, flags("--where", "`First Name` = 'Ann' AND 1 = 1"), 0, ann, nil},
		"two types":       {"a.csv", "q,p / 2,1.5", flags("--set", "x = q * p, y = p - q / 4.0", "--where", "q > 1.5"), 0, `{"q":2,"p":1.5,"x":3.0,"y":1.0}`, nil},
		"quotes and IN":   {"a.csv", people, flags("--set", `x = "First Name" IN ('Ann')`), 2, "", []string{"first_name"}},
		"quotes and LIKE": {"a.csv", people, flags("--where", `n > 0 AND "Frist Name" LIKE 'A%'`), 2, "", []string{"first_name"}},
		"several types":   {"a.csv", "q,p / 2,1.5", flags("--set", "x = greatest(q, p)", "--where", "q BETWEEN p AND 2.5 AND q IN (2, 0.5)"), 0, `{"q":2,"p":1.5,"x":2.0}`, nil},
		"zone of a date":  {"a.csv", "t / 2026-03-01T23:30:00Z", flags("--zone", "Asia/Tokyo", "--set", "d = date_part('day', date_add('day', 1, t))", "--fields", "d"), 0, `{"d":3}`, nil},
		"names":           {"a.csv", foreign, flags("--where", "größe = 2 AND groesse = 2 AND 名前 = 'x' AND column_2 = 'x'"), 0, row, nil},
		"names of before": {"a.csv", foreign, flags("--where", "gr_e = 2 AND input.field = 'x'", "--fields", "gr_e,field"), 0, row, nil},
	})
}

func TestAccessLogsLoseNothing(t *testing.T) {
	const request = ` - - [01/Mar/2026:10:00:05 +0000] "GET /a HTTP/1.1" 500 512`
	try(t, map[string]trial{
		"carriage returns": {"a.log", "192.0.2.7" + request + "\r192.0.2.8" + request, flags("--fields", "client"), 0, `{"client":"192.0.2.7"} / {"client":"192.0.2.8"}`, nil},
		"those of a text":  {"a.log", "one two\rthree", nil, 0, `{"line":"one two"} / {"line":"three"}`, nil},
		"behind the agent": {"a.log", "192.0.2.7" + request + ` "-" "curl" "10.0.0.1" 0.5`, flags("--fields", "agent,rest"), 0, `{"agent":"curl","rest":"\"10.0.0.1\" 0.5"}`, nil},
		"Docker Compose":   {"a.log", "web-1  | 192.0.2.7" + request, flags("--fields", "client,user,prefix"), 0, `{"client":"192.0.2.7","prefix":"web-1"}`, nil},
		"syslog":           {"a.log", "Mar  1 10:00:05 w nginx: 192.0.2.7" + request, flags("--fields", "host,client,user"), 0, `{"host":"192.0.2.7","client":"192.0.2.7"}`, nil},
		"grep":             {"a.log", "old.log:192.0.2.7" + request, flags("--fields", "client,prefix"), 0, `{"client":"192.0.2.7","prefix":"old.log"}`, nil},
	})
}
