package datafile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/runtime/codec/file"
)

func pick[T any](random *rand.Rand, from ...T) T { return from[random.IntN(len(from))] }

// reading is all that people see of a file.
type reading struct {
	rows              string
	failures, notices []string
}

// readBySeed reads a file with options and types that a seed chooses, as columns or through JSON.
func readBySeed(t *testing.T, path string, seed uint64, asColumns bool) (r reading) {
	random := rand.New(rand.NewPCG(seed, 2))
	in, err := Options{
		Header: new(true), Skip: new(0), Notice: func(text string) { r.notices = append(r.notices, text) },
		Nulls:    pick(random, nil, nil, nil, []string{"7", "x"}),
		Decimals: pick(random, nil, nil, nil, map[string]byte{"": ','}, map[string]byte{"": '.'}),
		Times:    Times{Zone: pick(random, nil, nil, placeOf([]byte("Europe/Berlin")))},
	}.Open(t.Context(), path, nil)
	require.NoError(t, err)
	defer in.Close()
	var inference Inference
	require.NoError(t, inference.Sample(in, 3))
	var reshaping Reshaping
	columns := slices.Clone(inference.Columns)
	for i, c := range columns {
		other := datatype.Type{Kind: pick(random, datatype.KindU8, datatype.KindI64, datatype.KindF32, datatype.KindF64, datatype.KindString, datatype.KindDatetime)}
		if columns[i] = pick(random, c, c, c.Usual(), c.Usual(), c.Loose(false), c.As(other)); c.Instants && random.IntN(2) == 0 {
			columns[i] = c.As(datetime)
		}
		if columns[i].Converted && random.IntN(2) == 0 {
			reshaping.Converted = append(reshaping.Converted, columns[i].Wire())
		}
	}
	table := tableOf(columns...)
	table.Fields[0].Optional = random.IntN(3) > 0
	target, err := NewTarget(table.Codec(true), table.Schema)
	require.NoError(t, err)
	decoder := target.decoder.Another()
	if !asColumns {
		target = nil
	}
	cut, err := reshaping.Cut(in, table.Fields, target, nil)
	require.NoError(t, err)
	encode, err := jsonLines(table)
	require.NoError(t, err)
	for {
		piece, err := cut()
		if errors.Is(err, io.EOF) {
			return r
		}
		require.NoError(t, err)
		require.Equal(t, asColumns, piece.Record != nil)
		for _, refusal := range piece.Piece.Refused {
			piece.Refused = append(piece.Refused, refusal.Err)
		}
		for i, record := range piece.Records {
			if err := decoder.Append(record); err != nil {
				piece.Refused = append(piece.Refused, piece.Piece.Starts[i].Locate(err))
			}
		}
		for _, err := range piece.Refused {
			r.failures = append(r.failures, fmt.Sprint(err, errors.Unwrap(err)))
		}
		decoded, rows := decoder.Finish()
		if asColumns {
			decoded, rows = piece.Record.Columns(), int(piece.Record.NumRows())
		}
		r.rows += string(encode(nil, decoded, rows))
	}
}

// judge compares both ways for the files that a function makes.
func judge(t *testing.T, name string, content func(*rand.Rand) []byte) {
	path := filepath.Join(t.TempDir(), "part=3", name)
	require.NoError(t, os.Mkdir(filepath.Dir(path), 0o700))
	rows, failures := 0, 0
	for seed := range uint64(200) {
		require.NoError(t, os.WriteFile(path, content(rand.New(rand.NewPCG(seed, 1))), 0o600))
		want, got := readBySeed(t, path, seed, false), readBySeed(t, path, seed, true)
		require.Equal(t, want.rows, got.rows, "seed %d", seed)
		require.Equal(t, want.failures, got.failures, "seed %d", seed)
		require.ElementsMatch(t, want.notices, got.notices, "seed %d", seed)
		rows, failures = rows+strings.Count(want.rows, "\n"), failures+len(want.failures)
	}
	require.Greater(t, min(rows, failures), 200)
}

func TestCellsGiveWhatTheirJSONGives(t *testing.T) {
	kinds := [][]string{
		{"0", "7", "-12", "255", "256", "999999999999999", "-0"},
		{"1.5", "-0.25", "3", "1.10", "1.9", "0.1234567890123", "52.520", "-0.0"},
		{"1,5", "2.000", "17"},
		{"x", "a longer text", "Zoë", `"a;""b"""`, "a\tb and more", `back\slash`, "'=1"},
		{"2026-03-01T10:00:00Z", "2026-03-01T10:00:01.5+01:00", "2026-10-25 02:30:00"},
		{"true", "FALSE"},
		{"[1]", "[]"},
	}
	odd := append(slices.Concat(kinds...), "", `""`, " 5 ", "NA", "007", "+4", "-", ".5", "5.", "1.2.3", "1e3", "1E3", "1e-400", "inf", "caf\xe9", "a;b",
		"9007199254740993", "0.30000000000000004", "1.23456789012345678901", "18446744073709551616", "9999-12-31T00:00:00Z", "\"two\nlines\"", "null")
	judge(t, "a.csv", func(random *rand.Rand) []byte {
		text, columns := []byte("a;b;c\n"), [][]string{pick(random, kinds...), pick(random, kinds...), pick(random, kinds...)}
		for row := range 30 {
			for i, values := range columns {
				if row > 1 && random.IntN(6) == 0 {
					values = odd
				}
				text = append(append(text, pick(random, values...)...), ";;\n"[i])
			}
		}
		return text
	})
}

func TestTypedColumnsGiveWhatTheirJSONGives(t *testing.T) {
	const texts = `"x" "" "Zoë" "7" "a\"\n" "2026-03-01T10:00:00Z" "BAD"`
	kinds := []struct {
		of     arrow.DataType
		values string
	}{
		{arrow.PrimitiveTypes.Uint8, "0 7 255"},
		{arrow.PrimitiveTypes.Int32, "-1 7 300"},
		{arrow.PrimitiveTypes.Int64, `-1 7 "9007199254740993"`},
		{arrow.PrimitiveTypes.Float32, `0.1 7 -2.5 "NaN"`},
		{arrow.PrimitiveTypes.Float64, `0.1 7 -0.0 1e300 "NaN" "+Inf"`},
		{arrow.FixedWidthTypes.Boolean, "true false"},
		{arrow.BinaryTypes.String, texts},
		{arrow.BinaryTypes.LargeString, texts},
		{&arrow.DictionaryType{IndexType: arrow.PrimitiveTypes.Int8, ValueType: arrow.BinaryTypes.String}, texts},
		{arrow.BinaryTypes.Binary, `"eA==" ""`},
		{file.DocumentType, `"{\"a\":1}" "2" "null"`},
		{arrow.FixedWidthTypes.Date32, "0 -5 20000 2932896"},
		{arrow.FixedWidthTypes.Timestamp_ms, "0 -1 1772359200123 253402214400000"},
		{&arrow.TimestampType{Unit: arrow.Microsecond}, "0 -1 1792895400000000"},
		{&arrow.Decimal128Type{Precision: 30, Scale: 2}, `"0.10" "-7.00" "1234567890123.45" "123456789012345678901.23"`},
		{arrow.ListOf(arrow.PrimitiveTypes.Int64), "[] [1,2] [null]"},
		{arrow.Null, "null"},
	}
	judge(t, "a.arrow", func(random *rand.Rand) []byte {
		var fields []arrow.Field
		var choices [][]string
		for _, name := range []string{"a", "b", "c"} {
			kind := pick(random, kinds...)
			fields, choices = append(fields, arrow.Field{Name: name, Type: kind.of, Nullable: true}), append(choices, strings.Fields(kind.values+" null"))
		}
		var stream bytes.Buffer
		writer := ipc.NewWriter(&stream)
		for range 5 {
			var rows []string
			for range 1 + random.IntN(9) {
				rows = append(rows, fmt.Sprintf(`{"a":%s,"b":%s,"c":%s}`, pick(random, choices[0]...), pick(random, choices[1]...), pick(random, choices[2]...)))
			}
			batch, _, err := array.RecordFromJSON(memory.DefaultAllocator, arrow.NewSchema(fields, nil), strings.NewReader("["+strings.Join(rows, ",")+"]"))
			require.NoError(t, err)
			require.NoError(t, writer.Write(batch))
		}
		require.NoError(t, writer.Close())
		return bytes.ReplaceAll(stream.Bytes(), []byte("BAD"), []byte("\xa9-\xc3"))
	})
}

func TestAKnownNumberIsNoNewsOfVersions(t *testing.T) {
	random, known := rand.New(rand.NewPCG(3, 4)), 0
	for range 300 {
		var v versions
		for range 30 {
			whole, minor := pick[uint64](random, 0, 1, 257), pick(random, "", ".0", ".00", ".05", ".050", ".5", ".25", ".125", ".10")
			value := fmt.Appendf(nil, "%s%d%s", pick(random, "", "-"), whole, minor)
			knows := v.knows(value, whole, max(0, len(minor)-1))
			if news := v.note(value, 0, sight{new(Input), 1}); knows {
				require.False(t, news, string(value))
				known++
			}
		}
	}
	require.Positive(t, known)
}
