package app

import (
	"encoding/base64"
	"errors"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/flight"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"
	"github.com/stretchr/testify/require"
)

func TestLeadingLinesWithAQuoteFaultAreTold(t *testing.T) {
	const weird = "\"Weird\" Al\t1 / b\t2"
	refused := []string{"line 1 has a quoted cell", "--separator", "--no-quotes"}
	try(t, map[string]trial{
		"all lines":         {"a.csv", `"k" ,"v" / "a" ,1`, nil, 2, "", refused},
		"a wrong separator": {"a.csv", `"k";"v" / "a";1`, flags("--separator", ","), 2, "", refused},
		"its own":           {"a.csv", `"k";"v" / "a";1`, nil, 0, `{"k":"a","v":1}`, nil},
		"the header":        {"a.csv", `"x" "y" / 1 2 / 3 4`, flags("--header"), 2, "", refused},
		"its separator":     {"a.csv", `"x" "y" / 1 2`, flags("--separator", " "), 0, `{"x":1,"y":2}`, nil},
		"above texts":       {"a.csv", `"k" ,"v" / a,x / b,y`, nil, 2, "", refused},
		"a record":          {"a.tsv", weird, nil, 1, `{"column_1":"b","column_2":2}`, []string{"line 1: error[malformed_payload]", "--no-quotes"}},
		"without quotes":    {"a.tsv", weird, flags("--no-quotes", "--no-header"), 0, `{"column_1":"\"Weird\" Al","column_2":1} / {"column_1":"b","column_2":2}`, nil},
		"a title":           {"a.csv", `"Sales" of today, final / k,v / a,1`, nil, 0, `{"k":"a","v":1}`, []string{"first 1 line(s)", "--skip"}},
		"one above texts":   {"a.csv", `"Sales" of today / k,v / a,x`, flags("--header"), 0, `{"k":"a","v":"x"}`, []string{"first 1 line(s)"}},
		"an open quote":     {"a.csv", `"k,v / ` + strings.Repeat("a,1 / ", 80_000) + "b,2", flags("--where", "column_2 = 2"), 1, `{"column_1":"b","column_2":2}`, []string{"line 1: error"}},
	})
}

func TestQuotesThatJoinLinesOfTSVAreTold(t *testing.T) {
	const joined = "k\tv / \"a\t5 / b\"\t7"
	try(t, map[string]trial{
		"told":      {"a.tsv", joined, nil, 0, `{"k":"a\t5\nb","v":7}`, []string{"line 2", "--no-quotes"}},
		"corrected": {"a.tsv", joined, flags("--no-quotes"), 0, `{"k":"\"a","v":5} / {"k":"b\"","v":7}`, nil},
		"in CSV":    {"a.csv", `k,v / "a / b",7`, nil, 0, `{"k":"a\nb","v":7}`, nil},
	})
}

func TestRowsThatBeginWithAHashAreNoComments(t *testing.T) {
	const orders, rows = "#1001,5 / #1002,6 / #1003,7", `{"column_1":"#1001","column_2":5} / {"column_1":"#1002","column_2":6} / {"column_1":"#1003","column_2":7}`
	try(t, map[string]trial{
		"guessed":          {"a.csv", orders, nil, 0, rows, []string{"--header"}},
		"without a header": {"a.csv", orders, flags("--no-header"), 0, rows, nil},
		"below a comment":  {"a.csv", "# orders / " + orders, flags("--no-header"), 0, rows, []string{"first 1 line(s)"}},
		"the header too":   {"a.csv", "#id,n / #1,5 / #2,6", nil, 0, `{"#id":"#1","n":5} / {"#id":"#2","n":6}`, nil},
		"the first rows":   {"a.csv", "#a,5 / #b,6 / c,7", flags("--no-header", "--fields", "column_2"), 0, `{"column_2":5} / {"column_2":6} / {"column_2":7}`, nil},
		"above a header":   {"a.csv", "#unit,degC / #x,y / 1,2", nil, 0, `{"#x":1,"y":2}`, []string{"first 1 line(s)"}},
		"long comments":    {"a.csv", strings.Repeat("# a remark / ", 30_000) + "k,v / a,1", nil, 0, `{"k":"a","v":1}`, []string{"first 30000 line(s)"}},
		"nothing else":     {"a.csv", "# 1,5 / # 2,6", nil, 0, "", []string{"first 2 line(s)", "--skip 0"}},
	})
}

func TestAFirstRowWithAnOddValueIsTold(t *testing.T) {
	doubt := []string{"--no-header"}
	try(t, map[string]trial{
		"beside a number": {"a.csv", "1,anna,<5 / 2,bob,6", nil, 0, `{"1":2,"anna":"bob","<5":6}`, doubt},
		"beside a date":   {"a.csv", "2026-03-01,error / 2026-03-02,6", nil, 0, `{"2026-03-01":"2026-03-02","error":6}`, doubt},
		"beside a text":   {"a.csv", "anna,<5 / bob,6", nil, 0, `{"anna":"bob","<5":6}`, doubt},
	})
}

func TestTextsThatAreOrderedAreTold(t *testing.T) {
	const days, later = "s,e / 31.01.2026,01.03.2026 / 01.03.2026,31.01.2026", `{"s":"2026-03-01T00:00:00+00:00"}`
	const hours = "k,at / a,2026-03-01 10:00:00 / b,2026-03-01 08:00:00"
	const timed = "time,e,v / 2026-03-01T10:00:00Z,31.01.2026,9 / 2026-03-01T10:00:00Z,01.03.2026,100"
	top := func(value string) string { return `{"window_start":"2026-03-01T10:00:00+00:00","m":"` + value + `"}` }
	try(t, map[string]trial{
		"with a text":     {"a.csv", days, flags("--where", "s > '2026-02-01'", "--fields", "s"), 0, `{"s":"31.01.2026"}`, []string{"--type s=DATETIME"}},
		"corrected":       {"a.csv", days, flags("--where", "s > '2026-02-01'", "--fields", "s", "--type", "s=DATETIME"), 0, later, nil},
		"confirmed":       {"a.csv", days, flags("--where", "s > '2'", "--fields", "s", "--type", "s=STRING"), 0, `{"s":"31.01.2026"}`, nil},
		"two columns":     {"a.csv", days, flags("--where", "s > e", "--fields", "s"), 0, `{"s":"31.01.2026"}`, []string{"--type s=DATETIME,e=DATETIME"}},
		"both corrected":  {"a.csv", days, flags("--where", "s > e", "--fields", "s", "--type", "s=DATETIME,e=DATETIME"), 0, later, nil},
		"two spellings":   {"a.csv", hours, flags("--where", "at > '2026-03-01T09:00:00Z'"), 0, "", []string{"--type at=DATETIME"}},
		"in a zone":       {"a.csv", hours, flags("--where", "'2026-03-01 09:30' < at", "--type", "at=DATETIME", "--zone", "Asia/Tokyo", "--fields", "k"), 0, `{"k":"a"}`, nil},
		"day or month":    {"a.csv", "k,at / a,01/03/2026", flags("--where", "at > '2026-02-01'"), 0, "", []string{"--type at=DATETIME", "--time-format"}},
		"their spelling":  {"a.csv", "k,at / a,01/03/2026", flags("--where", "at > '2026-02-01'", "--type", "at=DATETIME", "--time-format", "%d/%m/%Y", "--fields", "k"), 0, `{"k":"a"}`, nil},
		"the latest":      {"a.csv", timed, flags("--window", "1m", "--time", "time", "--set", "m = max(e)"), 0, top("31.01.2026"), []string{"--type e=DATETIME"}},
		"as instants":     {"a.csv", timed, flags("--window", "1m", "--time", "time", "--set", "m = max(e)", "--type", "e=DATETIME"), 0, top("2026-03-01T00:00:00+00:00"), nil},
		"numbers":         {"a.csv", timed, flags("--window", "1m", "--time", "time", "--set", "m = min(v)", "--type", "v=STRING"), 0, top("100"), []string{"--type v=F64"}},
		"numbers of JSON": {"a.json", `{"v":"9"} / {"v":"100"}`, flags("--where", "v > '50'"), 0, `{"v":"9"}`, []string{"--type v=F64"}},
	})
}

func TestSemicolonsLeaveTheDecimalMarkOpen(t *testing.T) {
	const groups, both = "k;v / a;1.234 / b;12", "v;ids / 1.5;1,2 / 2.25;3,4"
	try(t, map[string]trial{
		"points":       {"a.csv", groups, nil, 0, `{"k":"a","v":1.234} / {"k":"b","v":12.0}`, []string{"--decimal 'v=,'"}},
		"corrected":    {"a.csv", groups, flags("--decimal", "v=,"), 0, `{"k":"a","v":1234} / {"k":"b","v":12}`, nil},
		"sure points":  {"a.csv", "v;w / 1.234;1 / 1.5;2", nil, 0, `{"v":1.234,"w":1} / {"v":1.5,"w":2}`, nil},
		"both marks":   {"a.csv", both, nil, 0, `{"v":"1.5","ids":1.2} / {"v":"2.25","ids":3.4}`, []string{"--decimal 'v=.'", "so 1,2 is 1.2"}},
		"each its own": {"a.csv", both, flags("--decimal", "v=.", "--decimal", ","), 0, `{"v":1.5,"ids":1.2} / {"v":2.25,"ids":3.4}`, nil},
		"as they were": {"a.csv", both, flags("--decimal", ".", "--type", "ids=STRING"), 0, `{"v":1.5,"ids":"1,2"} / {"v":2.25,"ids":"3,4"}`, nil},
	})
}

func TestZonesAreReadOrTold(t *testing.T) {
	in := func(zone string) []string { return flags("--fields", "time", "--time", "time", "--zone", zone) }
	at := func(text string) string { return `{"time":"2026-` + text + `:00+00:00"}` }
	twice := []string{"show twice"}
	try(t, map[string]trial{
		"a name":           {"a.log", "[01-Mar-2026 10:00:00 Europe/Berlin] PHP Warning: x", flags("--fields", "time"), 0, at("03-01T09:00"), nil},
		"before the flag":  {"a.csv", "time,n / 2026-03-01 10:00 America/Argentina/Buenos_Aires,1", in("Asia/Tokyo"), 0, at("03-01T13:00"), nil},
		"an unknown name":  {"a.log", "2026-03-01 10:00:00 Europe/Bonn x", flags("--fields", "time"), 0, at("03-01T10:00"), []string{"'Europe/Bonn'", "--zone"}},
		"a path":           {"a.log", "2026-03-01 10:00:00 App/Main x", flags("--fields", "time"), 0, at("03-01T10:00"), nil},
		"a repeated hour":  {"a.csv", "time,n / 2026-10-25 02:30:00,1", in("Europe/Berlin"), 0, at("10-25T00:30"), twice},
		"by a pattern":     {"a.csv", "time,n / 25/10/2026 02:00,1", append(in("Europe/Berlin"), "--time-format", "%d/%m/%Y %H:%M"), 0, at("10-25T00:00"), twice},
		"around it":        {"a.csv", "time,n / 2026-10-25 01:59,1 / 2026-10-25 02:30 +02:00,1 / 2026-10-25 03:00,1", in("Europe/Berlin"), 0, at("10-24T23:59") + " / " + at("10-25T00:30") + " / " + at("10-25T02:00"), nil},
		"its abbreviation": {"a.log", "2026-11-01 01:30:00 CST x", in("America/Chicago"), 0, at("11-01T07:30"), nil},
		"Manila":           {"a.log", "2026-07-01 10:00:00 PST x", in("Asia/Manila"), 0, at("07-01T02:00"), nil},
		"that of another":  {"a.log", "2026-01-01 10:00:00 PST x", in("Europe/Berlin"), 0, at("01-01T18:00"), nil},
		"several meanings": {"a.csv", "time,n / 2026-03-01 10:00:00 IST,1", flags("--window", "1m"), 2, "", []string{"'IST'", "--zone"}},
		"in one row":       {"a.csv", "time,n / 2026-03-01 10:00,1 / 2026-03-01 10:00 IST,1", flags("--time", "time", "--fields", "time"), 1, at("03-01T10:00"), []string{"'IST'", "--zone"}},
	})
}

func TestHoursAsNumbersAreTimesOfDay(t *testing.T) {
	joined := flags("--time", "date,hour", "--fields", "date")
	at := func(text string) string { return `{"date":"2026-03-01T` + text + `+00:00"}` }
	try(t, map[string]trial{
		"hours":   {"a.csv", "date,hour / 2026-03-01,0 / 2026-03-01,10", joined, 0, at("00:00:00") + " / " + at("10:00:00"), []string{"as hours;"}},
		"minutes": {"a.csv", "date,hour / 2026-03-01,5 / 2026-03-01,1000", joined, 0, at("00:05:00") + " / " + at("10:00:00"), []string{"hours and minutes"}},
		"seconds": {"a.json", `{"date":"2026-03-01","hour":"093005"}`, joined, 0, at("09:30:05"), []string{"seconds"}},
		"no time": {"a.csv", "date,hour / 2026-03-01,1075", joined, 1, "", []string{"line 2"}},
	})
}

func TestHintsLeadToNoWrongAnswer(t *testing.T) {
	d := newDesk(t, map[string]string{"odd.csv": "k,v\na,9\nb,?\nc,100\n", "prices.csv": "price\n1,5\n2,25\n3\n"})
	_, errs := d.ends(1, "", "run", "odd.csv", "--where", "v > 10")
	require.Contains(t, errs, "--null")
	require.NotContains(t, errs, "STRING")
	d.gives(`{"price":1.5} {"price":2.25} {"price":3.0}`, "", "prices.csv")
	_, errs = d.ends(2, "", "run", "odd.csv", "--where", "k BETWEEN 1 AND 2")
	require.Contains(t, errs, "convert the text with AS I64")
}

func TestColumnsOfSeveralFiles(t *testing.T) {
	d := newDesk(t, map[string]string{"a.csv": "k,v\na,1\n", "b.csv": "V,K\n2.5,b\n", "c.csv": "c,3\nd,4\n", "d.csv": "K,k\n1,x\n"})
	d.gives(`{"k":"a","v":1.0} {"k":"b","v":2.5}`, "", "a.csv", "b.csv")
	d.gives(`{"k":"a"} {"k":"x"}`, "", "a.csv", "d.csv", "--fields", "k")
	out, errs := d.ends(0, "", "run", "a.csv", "c.csv", "--where", "v > 0")
	require.Equal(t, `{"k":"a","v":1}`+"\n", out)
	require.Contains(t, errs, "c.csv: it has no column 'v'")
}

func TestOnlyANameOfAHostIsTheHost(t *testing.T) {
	const request = ` 192.0.2.7 - - [01/Mar/2026:10:00:05 +0000] "GET /a HTTP/1.1" 500 512`
	trials, both := map[string]trial{}, flags("--fields", "host,prefix")
	for _, prefix := range []string{"[pod/web-1/nginx]", "10.1.1.1,", "nginx:"} {
		trials[prefix] = trial{"a.log", prefix + request, both, 0, `{"host":"192.0.2.7","prefix":"` + prefix + `"}`, nil}
	}
	for written, host := range map[string]string{"my_shop.test:443": "my_shop.test", "10.1.1.1": "10.1.1.1", "2001:db8::1": "2001:db8::1"} {
		trials[written] = trial{"a.log", written + request, both, 0, `{"host":"` + host + `"}`, nil}
	}
	try(t, trials)
}

func TestNullsDurationsAndInfinitiesOfParquet(t *testing.T) {
	write := func(t *testing.T, field arrow.Field, stored arrow.DataType, fill func(array.Builder)) desk {
		d := newDesk(t, nil)
		at := arrow.Field{Name: "time", Type: arrow.FixedWidthTypes.Timestamp_ms}
		schema := arrow.NewSchema([]arrow.Field{at, {Name: field.Name, Type: stored, Nullable: true}}, nil)
		rows := array.NewRecordBuilder(memory.DefaultAllocator, schema)
		rows.Field(0).(*array.TimestampBuilder).Append(0)
		fill(rows.Field(1))
		file, err := os.Create("a.parquet")
		require.NoError(t, err)
		writer, err := pqarrow.NewFileWriter(schema, file, nil, pqarrow.DefaultWriterProps())
		require.NoError(t, err)
		// As pyarrow does, the file names a type of Arrow that Parquet has not.
		declared := flight.SerializeSchema(arrow.NewSchema([]arrow.Field{at, field}, nil), memory.DefaultAllocator)
		require.NoError(t, writer.AppendKeyValueMetadata("ARROW:schema", base64.StdEncoding.EncodeToString(declared)))
		require.NoError(t, errors.Join(writer.Write(rows.NewRecordBatch()), writer.Close()))
		return d
	}
	t.Run("nulls", func(t *testing.T) {
		d := write(t, arrow.Field{Name: "v", Type: arrow.Null, Nullable: true}, arrow.Null, array.Builder.AppendNull)
		d.gives("", "", "a.parquet", "--where", "v > 10")
		d.gives(`{"time":"1970-01-01T00:00:00+00:00"}`, "", "a.parquet")
	})
	t.Run("durations", func(t *testing.T) {
		d := write(t, arrow.Field{Name: "v", Type: arrow.FixedWidthTypes.Duration_ms}, arrow.PrimitiveTypes.Int64, func(b array.Builder) { b.(*array.Int64Builder).Append(1500) })
		d.gives(`{"v":"1500ms"}`, "", "a.parquet", "--fields", "v")
	})
	t.Run("infinities", func(t *testing.T) {
		float := arrow.PrimitiveTypes.Float64
		d := write(t, arrow.Field{Name: "v", Type: float}, float, func(b array.Builder) { b.(*array.Float64Builder).Append(math.Inf(1)) })
		d.gives(`{"window_start":"1970-01-01T00:00:00+00:00","top":"+Inf"}`, "", "a.parquet", "--window", "1m", "--set", "top = max(v)")
		d.gives(`{"v":"+Inf","w":"+Inf"}`, "", "a.parquet", "--set", "w = v, v = w", "--fields", "v,w")
	})
}

func TestSignsAndScriptsTellColumnsApart(t *testing.T) {
	d := newDesk(t, map[string]string{"dollar.csv": "Price ($),Цена 1\n1,2\n", "euro.csv": "Price (€),Вес 1\n3,4\n", "plain.csv": "price,ЦЕНА 1\n5,6\n"})
	out, errs := d.ends(0, "", "run", "dollar.csv", "euro.csv")
	require.Equal(t, withLineEnds(`{"Price ($)":1,"Цена 1":2} / {"Price (€)":3,"Вес 1":4}`), out)
	require.Empty(t, errs)
	out, errs = d.ends(0, "", "run", "dollar.csv", "plain.csv")
	require.Equal(t, withLineEnds(`{"Price ($)":1,"Цена 1":2} / {"Price ($)":5,"Цена 1":6}`), out)
	require.Equal(t, "plain.csv: its column 'price' is read as 'Price ($)' of another file\n", errs)
}

func TestNoNoticeSpeaksOfFlagsThatAreNotGiven(t *testing.T) {
	d := newDesk(t, map[string]string{"a.csv": "id,名前\n1,a\n", "b.csv": "id,住所\n2,b\n"})
	_, errs := d.ends(0, "", "run", "a.csv", "b.csv")
	require.Empty(t, errs)
}

func TestAHeaderAsItIsWrittenMeansItsColumn(t *testing.T) {
	const quotes = "% Change,Change / 1,20"
	try(t, map[string]trial{
		"as it is written": {"a.csv", quotes, flags("--set", "x = Change", "--fields", "x"), 0, `{"x":20}`, nil},
		"in small letters": {"a.csv", quotes, flags("--set", "x = change", "--fields", "x"), 0, `{"x":1}`, []string{"change is the column '% Change'", "change_2"}},
		"in backticks":     {"a.csv", quotes, flags("--set", "x = `% Change`", "--fields", "x"), 0, `{"x":1}`, nil},
	})
}

func TestAnOddValueFailsNoExpressionThatNeedsNoType(t *testing.T) {
	const rooms = "time,v / 2026-03-01T10:00:00Z,101 / 2026-03-01T10:00:01Z,12B / 2026-03-01T10:00:02Z,102"
	const start = `{"window_start":"2026-03-01T10:00:00+00:00",`
	odd := []string{"line 3 has '12B'"}
	try(t, map[string]trial{
		"a count":        {"a.csv", rooms, flags("--window", "1m", "--set", "n = count(v)"), 0, start + `"n":3}`, odd},
		"a test of null": {"a.csv", rooms, flags("--where", "NOT is_null(v)", "--fields", "v"), 0, `{"v":101} / {"v":"12B"} / {"v":102}`, odd},
		"a cast to text": {"a.csv", rooms, flags("--set", "v = v AS STRING", "--fields", "v"), 0, `{"v":"101"} / {"v":"12B"} / {"v":"102"}`, odd},
		"with an order":  {"a.csv", rooms, flags("--window", "1m", "--set", "n = count(v), m = max(v)"), 1, start + `"n":2,"m":102}`, odd},
		"with a null":    {"a.csv", "v / 1 / 12B / NA / 2", flags("--where", "is_null(v)"), 1, "{}", odd},
	})
}

func TestValuesThatAreWrittenAnewAreTold(t *testing.T) {
	try(t, map[string]trial{
		"a word for null": {"a.csv", "v,n / 1,1 / None,2", flags("--where", "v = 'None'"), 0, `{"n":2}`, []string{"line 3 has 'None'", "--type 'v=STRING'"}},
		"corrected":       {"a.csv", "v,n / 1,1 / None,2", flags("--where", "v = 'None'", "--type", "v=STRING"), 0, `{"v":"None","n":2}`, nil},
		"addresses": {
			"a.csv", "ip;v / 10.0.0.1;1,5 / 192.168.100.200;2 / 192.168.100.201;3", flags("--fields", "ip"), 0,
			`{"ip":"10.0.0.1"} / {"ip":"192.168.100.200"} / {"ip":"192.168.100.201"}`, nil,
		},
	})
}

func TestMoreGuessesOfTheFirstLinesAreTold(t *testing.T) {
	comments := strings.Repeat("# a remark / ", 30)
	try(t, map[string]trial{
		"a null in the first row": {"a.csv", "Ann,NA / Bob,3", nil, 0, `{"Ann":"Bob","NA":3}`, []string{"--no-header"}},
		"a title of one column":   {"a.csv", "Sales report /  / day / 2026-03-01", nil, 0, `{"Sales report":"day"} / {"Sales report":"2026-03-01"}`, []string{"--skip 1"}},
		"corrected":               {"a.csv", "Sales report /  / day / 2026-03-01", flags("--skip", "1"), 0, `{"day":"2026-03-01"}`, nil},
		"all lines skipped":       {"a.csv", "k / 1", flags("--skip", "5"), 0, "", []string{"--skip 5 leaves nothing of its 2 line(s)"}},
		"ragged below comments": {
			"a.tab", comments + "AD\tAndorra / AE\tDubai / AF\tKabul / AQ\tCasey\tbase", flags("--where", "line > 'AF'"), 0,
			`{"line":"AF\tKabul"} / {"line":"AQ\tCasey\tbase"}`, nil,
		},
	})
}

func TestHintsFitTheValuesOfTheirColumn(t *testing.T) {
	d := newDesk(t, map[string]string{
		"truths.csv": "v\ntrue\nmaybe\nfalse\n", "lists.json": `{"v":[1]} {"v":[2,null]} {"v":[3]}`,
		"long.csv": "v\n1.5\n2.5\n12345678901234567890.12\n", "codes.json": `{"v":"007"} {"v":12} {"v":"008"}`,
	})
	_, errs := d.ends(0, "", "run", "truths.csv", "--where", "v = 'maybe'")
	require.Contains(t, errs, "--type 'v=BOOL'")
	for file, code := range map[string]int{"lists.json": 1, "long.csv": 0} {
		_, errs = d.ends(code, "", "run", file, "--set", "x = v")
		require.Contains(t, errs, "does not hold all its values")
		require.NotContains(t, errs, "--null takes")
	}
	_, errs = d.ends(0, "", "run", "codes.json", "--out", "x.parquet")
	require.Contains(t, errs, "has '007', which")
}
