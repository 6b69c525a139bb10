package app

import (
	"strings"

	"github.com/spf13/pflag"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/replay"
	"nervix/generated/datatype"
	"nervix/runtime/text/csv"
	"nervix/runtime/text/instant"
)

// reading holds the flags that correct the guesses about input files.
type reading struct {
	format, separator, encoding string
	zone, timeFormat, each      string
	header, noHeader, noQuotes  bool
	skip, year                  int
	nulls, decimals, types      []string
}

func (r *reading) declare(flags *pflag.FlagSet) {
	flags.StringVar(&r.timeFormat, "time-format", "", "Format of timestamps, such as '%d/%m/%Y %H:%M', or the unit of numbers since 1970: s, ms, us or ns.")
	flags.StringVar(&r.zone, "zone", "", "Time zone of timestamps without an offset, of functions in flags and of calendar windows, such as Europe/Berlin. Default: UTC.")
	flags.IntVar(&r.year, "year", 0, "Year of dates that have none; in a log, the year of the first line. Default: the latest year that does not put the date in the future.")
	flags.BoolVar(&r.header, "header", false, "Reads the first row of a table as the names of its columns.")
	flags.BoolVar(&r.noHeader, "no-header", false, "Reads the first row of a table as a record. The columns are column_1 and so on, or the fields of a graph.")
	flags.IntVar(&r.skip, "skip", 0, "Lines to skip before the header or the first record. Default: titles and comments are skipped.")
	flags.StringVar(&r.each, "each", "", "List in each JSON value whose elements are the records, such as data or result.items.")
	flags.StringVar(&r.separator, "separator", "", "Character between the cells of a table, or tab. Default: the one that fits.")
	flags.BoolVar(&r.noQuotes, "no-quotes", false, "Reads the double quotes in a table as ordinary characters, so that each line is a row.")
	flags.StringArrayVar(&r.nulls, "null", nil, "String that stands for null. May be repeated. Default: NA, NULL and the like, except in string columns.")
	flags.StringArrayVar(&r.decimals, "decimal", nil, "Decimal mark, . or , for all columns or as COLUMN=MARK; the other one may group thousands. May be repeated.")
	flags.StringVar(&r.encoding, "encoding", "", "Encoding of files without a byte order mark, such as windows-1252 or shift_jis. Default: UTF-8, else Windows-1252.")
	flags.StringSliceVar(&r.types, "type", nil, "COLUMN=TYPE gives a column a type, such as zip=STRING or amount=F64.")
}

func (r *reading) options(given func(flag string) bool) (o datafile.Options, err error) {
	if o.Format, err = formatOf("--in-format", r.format, datafile.Read); err != nil {
		return o, err
	}
	separator, separates := csv.SeparatorOf(r.separator)
	switch {
	case given("header") && given("no-header"):
		return o, misuse("--header and --no-header contradict each other")
	case r.skip < 0:
		return o, misuse("--skip counts lines, from 0")
	case given("separator") && !separates:
		return o, misuse("--separator takes one character of ASCII, or tab")
	case given("separator"):
		o.Separator = separator
	}
	if given("each") {
		if o.Each, err = datafile.EachOf(r.each); err != nil {
			return o, misuse("--each takes the place of a list, such as data or result.items: %v", err)
		}
	}
	if given("header") || given("no-header") {
		o.Header = new(r.header || given("no-header") && !r.noHeader)
	}
	if o.NoQuotes = r.noQuotes; given("skip") {
		o.Skip = &r.skip
	}
	if given("null") {
		o.Nulls = append([]string{}, r.nulls...)
	}
	o.Decimals = map[string]byte{}
	for _, text := range r.decimals {
		column, mark := cutSetting(text)
		if mark != "." && mark != "," {
			return o, misuse("--decimal takes . or , alone or behind a column, as in lat=.")
		}
		o.Decimals[column] = mark[0]
	}
	if given("encoding") {
		var known bool
		if o.Encoding, known = datafile.EncodingOf(r.encoding); !known {
			return o, misuse("--encoding takes a name such as utf-8, utf-16le, windows-1252, iso-8859-2 or shift_jis")
		}
	}
	o.Times, err = r.times(given)
	return o, err
}

func (r *reading) times(given func(flag string) bool) (t datafile.Times, err error) {
	if t.Year = r.year; given("year") && (r.year < 1678 || r.year > 2261) {
		return t, misuse("--year takes a year from 1678 to 2261")
	}
	if given("zone") {
		if t.Zone = datafile.LoadZone(r.zone); t.Zone == nil {
			return t, misuse("--zone takes the IANA name of a time zone, such as Europe/Berlin or UTC")
		}
	}
	t.Format = r.timeFormat
	if t.Unit = datafile.Units[r.timeFormat]; given("time-format") && t.Unit == 0 {
		if t.Pattern, err = instant.CompileReading(r.timeFormat); err != nil {
			return t, misuse("--time-format takes s, ms, us, ns or a pattern such as '%%d/%%m/%%Y %%H:%%M': %v", err)
		}
	}
	return t, nil
}

// cutSetting cuts COLUMN=VALUE. The name of a column may have an equals sign.
func cutSetting(text string) (column, value string) {
	at := strings.LastIndexByte(text, '=')
	return text[:max(at, 0)], strings.TrimSpace(text[at+1:])
}

// declareTypes gives columns the types of --type. It also makes sure that those of --decimal exist.
func (r *reading) declareTypes(inference *datafile.Inference) error {
	for _, text := range r.decimals {
		if name, _ := cutSetting(text); name != "" {
			if _, err := replay.Column(inference.Columns, "--decimal", name); err != nil {
				return err
			}
		}
	}
	for _, text := range r.types {
		name, written := cutSetting(text)
		kind, known := datatype.ParseKind(strings.ToUpper(written))
		if !known || name == "" || kind > datatype.KindDatetime {
			return misuse("--type takes COLUMN=TYPE, with a type such as STRING, I64, F64, BOOL or DATETIME")
		}
		column, err := replay.Column(inference.Columns, "--type", name)
		if err != nil {
			return err
		}
		inference.Declare(column, datatype.Type{Kind: kind})
	}
	return nil
}
