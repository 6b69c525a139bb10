package lake

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/table/tabletest"
)

func clientOf(system string, pairs ...string) *revision.Client {
	client := &revision.Client{Name: "c", System: system}
	for pair := range slices.Chunk(pairs, 2) {
		client.Settings = append(client.Settings, revision.Setting{Key: pair[0], Value: pair[1]})
	}
	return client
}

func TestForeignReadersSeeWhatWasWritten(t *testing.T) {
	weed := laketest.NewSeaweed(t)
	keys := func(secret string) *revision.Client {
		return clientOf("S3", "endpoint", weed.S3, "access_key_id", laketest.AccessKey, "secret_access_key", secret)
	}
	tables := []laketest.Table{
		{Name: "d.types", Columns: []string{
			"a boolean", "b int", "c long required", "d float", "e double", "f decimal(9,2)", "g decimal(30,4)", "h date", "i time", "j timestamp", "k timestamptz",
			"l string", "m uuid", "n fixed[2]", "o binary", "p [long]", "q string",
		}},
		{
			Name: "d.parts", Columns: []string{"id long", "at timestamptz", "name string", "price decimal(9,2)", "on date"},
			Partitions: []string{"id bucket[16]", "at day", "name truncate[2]", "price identity", "on month"},
		},
		{Name: "d.old", Columns: []string{"id long", "note string"}, Version: 1},
		{Name: "d.shared", Columns: []string{"id long", "note string"}},
		{
			Name: "d.merged", Columns: []string{"id long", "event-type string"}, Properties: map[string]string{mergeCount: "4", metrics + "default": "truncate(2)"},
			Partitions: []string{"event-type identity event-type", "id bucket[4] 1st a.b"},
		},
	}
	locations := weed.Create(t, tables...)
	table := func(t *testing.T, at int, columns ...revision.Field) *subject {
		t.Parallel()
		return open(t, OpenIceberg, connector.SinkConfig{
			Client: keys(laketest.SecretKey), Catalog: clientOf("ICEBERG_REST", "uri", weed.Catalog, "prefix", "lake"), Columns: columns,
			Sink: &revision.IcebergSink{Table: tables[at].Name, Location: locations[at]},
		})
	}
	column, text, instant := tabletest.Column, datatype.KindString, datatype.KindDatetime

	t.Run("every type", func(t *testing.T) {
		s := table(t, 0, column("a", datatype.KindBool), column("b", datatype.KindU16), column("c", datatype.KindU32), column("d", datatype.KindF32), column("e", datatype.KindF32),
			column("f", datatype.KindF64), column("g", text), column("h", instant), column("i", instant), column("j", instant), column("k", instant),
			column("l", text), column("m", text), column("n", text), column("o", text), column("p", datatype.KindVec, datatype.KindI32))
		const at = `["1969-12-31T23:59:59.1234567Z",null]`
		require.NoError(t, s.commit(s.rows(`[true,null]`, `[65535,null]`, `[4294967295,0]`, `[1.5,null]`, `[2.5,null]`, `[-1.005,null]`, `["12345678901234567890.5",null]`, at, at, at, at,
			`["ä",null]`, `["f79c3e09-677c-4bbd-a479-3f349cb785e7",null]`, `["ab",null]`, `["c",null]`, `[[1,2],null]`)))
		require.Equal(t, []string{
			`{"a":true,"b":65535,"c":4294967295,"d":1.5,"e":2.5,"f":"-1.01","g":"12345678901234567890.5000","h":"1969-12-31","i":"23:59:59.123456",` +
				`"j":"1969-12-31 23:59:59.123456","k":"1969-12-31 23:59:59.123456+00:00","l":"\u00e4","m":"f79c3e09-677c-4bbd-a479-3f349cb785e7","n":"6162","o":"63","p":[1,2],"q":null}`,
			`{"a":null,"b":null,"c":0,"d":null,"e":null,"f":null,"g":null,"h":null,"i":null,"j":null,"k":null,"l":null,"m":null,"n":null,"o":null,"p":null,"q":null}`,
		}, weed.Foreign(t, "scan", "d.types"))
	})
	t.Run("partitions and bounds lead to the right file", func(t *testing.T) {
		s := table(t, 1, ids[0], column("at", instant), column("name", text), column("price", text), column("on", text))
		require.NoError(t, s.commit(s.rows(`[34,-7,null]`, `["2026-01-05T23:59:59Z","1969-12-31T12:00:00Z",null]`, `["äöü","b",null]`, `["-1.5","20",null]`, `["2026-02-01","1969-12-31",null]`)))
		first := `{"at":"2026-01-05 23:59:59+00:00","id":34,"name":"\u00e4\u00f6\u00fc","on":"2026-02-01","price":"-1.50"}`
		second := `{"at":"1969-12-31 12:00:00+00:00","id":-7,"name":"b","on":"1969-12-31","price":"20.00"}`
		conditions := []string{"id = 34", "name = 'äöü'", "price = '-1.50'", "at >= '2026-01-05T23:00:00+00:00'", "id = -7", "at < '1970-01-01T00:00:00+00:00'", "on = '1969-12-31'", "id is null"}
		require.Equal(t, []string{first, first, first, first, second, second, second, `{"at":null,"id":null,"name":null,"on":null,"price":null}`},
			weed.Foreign(t, append([]string{"scan", "d.parts"}, conditions...)...))
		require.Equal(t, slices.Repeat([]string{"1"}, len(conditions)), weed.Foreign(t, append([]string{"plan", "d.parts"}, conditions...)...))
	})
	for _, at := range []int{2, 3} {
		t.Run("another writer changes "+tables[at].Name, func(t *testing.T) {
			s := table(t, at, ids...)
			first := s.rows(`[1]`)
			require.NoError(t, s.commit(first))
			weed.Foreign(t, "change", tables[at].Name, `{"id":2,"note":"theirs"}`, "note", "remark")
			require.NoError(t, s.commit(s.rows(`[3]`)))
			require.NoError(t, s.commit(first), "the catalogue has kept its id")
			require.ElementsMatch(t, []string{`{"id":1,"remark":null}`, `{"id":2,"remark":"theirs"}`, `{"id":3,"remark":null}`}, weed.Foreign(t, "scan", tables[at].Name))
		})
	}
	t.Run("merged manifests with names that Avro lacks", func(t *testing.T) {
		s := table(t, 4, ids[0], column("event-type", text))
		for id := range 9 {
			require.NoError(t, s.commit(s.rows(fmt.Sprintf("[%d]", id), fmt.Sprintf(`["kind%d"]`, id%3))))
			if id == 4 {
				require.Equal(t, []string{"3"}, weed.Foreign(t, "manifests", "d.merged", "id = 1"))
			}
		}
		require.ElementsMatch(t, []string{`{"event-type":"kind1","id":4}`, `{"event-type":"kind1","id":7}`}, weed.Foreign(t, "scan", "d.merged", `"event-type" = 'kind1'`))
		require.Empty(t, connectortest.Standing(s.config.Notices, "manifests"))
		require.Equal(t, []string{"8", "2"}, weed.Foreign(t, "plan", "d.merged", "true", `"event-type" = 'kind1'`))
	})
	t.Run("objects", func(t *testing.T) {
		t.Parallel()
		config := connector.SinkConfig{
			Client: keys("wrong"), Columns: []revision.Field{column("id", datatype.KindU64), column("at", instant)},
			Sink: &revision.ParquetSink{Objects: revision.Objects{Location: "s3://objects/a b", Partitions: []string{"k"}, Compression: revision.CompressionZstd}},
		}
		s := open(t, Folders{}.OpenParquet, config)
		part := partitioned(t, s.rows(`[18446744073709551615,2]`, `["2026-01-05T00:00:00Z",null]`), `["ä/+ %=",""]`)
		require.ErrorIs(t, s.commit(part), failure.CodeStorageRefusal)
		config.Client = keys(laketest.SecretKey)
		for range 2 {
			require.NoError(t, open(t, Folders{}.OpenParquet, config).commit(part))
		}
		require.ElementsMatch(t, []string{`{"at":"2026-01-05 00:00:00+00:00","id":18446744073709551615,"k":"\u00e4/+ %="}`, `{"at":null,"id":2,"k":null}`},
			weed.Foreign(t, "objects", "parquet", "s3://objects/a b"))
		r := newReading(t, "S3")
		r.config.Client, r.plan.Location = config.Client, "s3://objects/a b"
		r.config.Codec, r.config.Schema = &revision.Codec{Wire: &revision.ParquetWire{}}, &revision.Schema{Fields: config.Columns[:1]}
		require.ElementsMatch(t, []string{"18446744073709551615", "2"}, r.once())
	})
}
