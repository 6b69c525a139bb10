package lake

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/apache/iceberg-go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/table/tabletest"
)

var idTable = laketest.Table{Name: "d.t", Columns: []string{"id long"}}

// tableConfig is that of a sink to the table d.t. The pairs are settings of the catalogue.
func tableConfig(cloud *laketest.Cloud, system string, columns []revision.Field, pairs ...string) connector.SinkConfig {
	return connector.SinkConfig{
		Client: cloud.Client(system), Catalog: cloud.Client("ICEBERG_REST", pairs...), Columns: columns,
		Sink: &revision.IcebergSink{Table: "t", Location: buckets[system] + "/d.t"},
	}
}

func openTable(t *testing.T, table laketest.Table, columns ...revision.Field) (*laketest.Cloud, *subject) {
	cloud := laketest.NewCloud(t, nil)
	cloud.Create("s3://lake", table)
	return cloud, open(t, OpenIceberg, tableConfig(cloud, "S3", columns))
}

func isCommit(r *http.Request) bool {
	return r.Method == http.MethodPost && strings.Contains(r.URL.Path, "/tables/")
}

func TestEachCommitAppendsOneSnapshot(t *testing.T) {
	for system, bucket := range buckets {
		for version := 1; version <= 3; version++ {
			t.Run(fmt.Sprint(system, " in format ", version), func(t *testing.T) {
				cloud := laketest.NewCloud(t, nil)
				cloud.Create(bucket, laketest.Table{Name: "d.t", Columns: []string{"note string", "id long"}, Version: version})
				s := open(t, OpenIceberg, tableConfig(cloud, system, ids))
				require.NoError(t, s.commit(s.rows(`[1,2]`)))
				cloud.Change("d.t", "next-row-id", 2)
				require.NoError(t, s.commit(s.rows(`[3]`)))
				require.Equal(t, []string{`{"id":1}`, `{"id":2}`, `{"id":3}`}, cloud.Scan("d.t"))
				snapshots := cloud.Snapshots("d.t")
				require.Len(t, snapshots, 2)
				require.Equal(t, snapshots[0]["snapshot-id"], snapshots[1]["parent-snapshot-id"])
				require.Subset(t, snapshots[1]["summary"], map[string]any{"operation": "append", "added-records": "1", "total-records": "3", "total-data-files": "2"})
				if version == 3 {
					require.Subset(t, snapshots[1], map[string]any{"first-row-id": json.Number("2"), "added-rows": json.Number("1")})
				}
				for _, content := range cloud.Objects("d.t/data/") {
					id, _ := laketest.Parquet(t, content).Schema().Field(0).Metadata.GetValue("PARQUET:field_id")
					require.Equal(t, "2", id)
				}
			})
		}
	}
}

func TestAnUnknownOutcomeNeverAppendsTwice(t *testing.T) {
	t.Run("the commit has succeeded", func(t *testing.T) {
		cloud, s := openTable(t, idTable, ids...)
		part, mend := s.rows(`[1]`), cloud.Play(loseAnswers(isCommit))
		require.ErrorIs(t, s.commit(part), failure.CodeSinkUnavailable)
		mend()
		other := open(t, OpenIceberg, s.config)
		require.NoError(t, other.commit(other.rows(`[2]`)))
		require.NoError(t, s.commit(part))
		require.NoError(t, other.commit(part), "a sink that was opened anew")
		require.Equal(t, []string{`{"id":1}`, `{"id":2}`}, cloud.Scan("d.t"))
	})
	t.Run("it arrives just before its repetition", func(t *testing.T) {
		cloud, s := openTable(t, idTable, ids...)
		var late atomic.Pointer[http.Request]
		cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
			if isCommit(r) && late.Load() == nil {
				body, _ := io.ReadAll(r.Body)
				late.Store(httptest.NewRequest(r.Method, r.RequestURI, bytes.NewReader(body)))
				w.WriteHeader(http.StatusGatewayTimeout)
				return
			}
			if isCommit(r) {
				serve(httptest.NewRecorder(), late.Load())
			}
			serve(w, r)
		})
		part := s.rows(`[1]`)
		require.ErrorContains(t, s.commit(part), "504")
		require.NoError(t, s.commit(part))
		require.Equal(t, []string{`{"id":1}`}, cloud.Scan("d.t"))
	})
	t.Run("it is refused for long", func(t *testing.T) {
		cloud, s := openTable(t, idTable, ids...)
		mend := cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
			if isCommit(r) {
				http.Error(w, `{"error":{"message":"private","type":"ForbiddenException"}}`, http.StatusForbidden)
				return
			}
			serve(w, r)
		})
		part := s.rows(`[1]`)
		for range 3 {
			require.EqualError(t, s.commit(part), "sink of emitter 'e' is not available: the catalogue answered with status 403 Forbidden (ForbiddenException)")
		}
		mend()
		require.NoError(t, s.commit(part))
		require.Len(t, cloud.Objects(""), 3, "data, manifest and list, each once")
	})
}

func TestWritersThatOvertakeEachOtherKeepTheirFiles(t *testing.T) {
	cloud, first := openTable(t, idTable, ids...)
	var commits atomic.Int32
	cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if isCommit(r) {
			defer commits.Add(-1)
			assert.EqualValues(t, 1, commits.Add(1), "commits take turns")
		}
		serve(w, r)
	})
	var writers sync.WaitGroup
	var want []string
	for writer := range 4 {
		s := open(t, OpenIceberg, first.config)
		var parts []*connector.Part
		for n := range 10 {
			parts, want = append(parts, s.rows(fmt.Sprintf("[%d]", 10*writer+n))), append(want, fmt.Sprintf(`{"id":%d}`, 10*writer+n))
		}
		writers.Go(func() {
			for tries := 0; len(parts) > 0 && tries < 100; tries++ {
				if s.commit(parts[0]) == nil {
					parts = parts[1:]
				}
			}
		})
	}
	writers.Wait()
	require.ElementsMatch(t, want, cloud.Scan("d.t"))
	require.Len(t, cloud.Objects("d.t/data/"), len(want))
}

func TestATableThatIsMadeAnewGetsNewFiles(t *testing.T) {
	cloud, s := openTable(t, idTable, ids...)
	remake := sync.OnceFunc(func() {
		cloud.Create("s3://lake", laketest.Table{Name: "d.t", Columns: []string{"note string", "id int"}})
	})
	cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if isCommit(r) {
			remake()
		}
		serve(w, r)
	})
	require.NoError(t, s.commit(s.rows(`[1]`)))
	require.Equal(t, map[int]int64{2: 1}, cloud.Entries("d.t")[0].DataFile().ValueCounts())
}

func TestFilesInAnotherAccountAreRefused(t *testing.T) {
	cloud := laketest.NewCloud(t, nil)
	cloud.Create(buckets["AZURE_BLOB"], laketest.Table{Name: "d.t", Columns: idTable.Columns, Properties: map[string]string{"write.data.path": "abfss://lake@other/a"}})
	s := open(t, OpenIceberg, tableConfig(cloud, "AZURE_BLOB", ids))
	require.ErrorContains(t, s.commit(s.rows(`[1]`)), "has files in the account 'other'")
}

func TestAnUnfitTableKeepsTheRowsWaiting(t *testing.T) {
	for reason, spoil := range map[string]any{
		"does not exist in the catalogue": nil,
		"has no column 'id'":              []string{"other long"},
		"has the column 'more', which is required or has a default, and VALUES lacks it": []string{"id long", "more long required"},
		"has the column 'id' of type boolean, which takes no I64":                        []string{"id boolean"},
		"has the column 'id' of type variant, which cannot be written":                   []string{"id variant"},
		"lies at 's3://lake/elsewhere', and LOCATION names another place":                map[string]any{"location": "s3://lake/elsewhere"},
		"has format version 4, and only 1 to 3 are written":                              map[string]any{"format-version": 4},
		"is encrypted":                     map[string]any{"properties": map[string]string{"encryption.key-id": "k"}},
		"has a schema that cannot be read": map[string]any{"current-schema-id": 7},
		"has the partition 'id_part', whose transform cannot be computed": laketest.Table{Name: "d.t", Columns: idTable.Columns, Partitions: []string{"id day"}},
	} {
		t.Run(reason, func(t *testing.T) {
			cloud := laketest.NewCloud(t, nil)
			switch spoil := spoil.(type) {
			case laketest.Table:
				cloud.Create("s3://lake", spoil)
			case []string:
				cloud.Create("s3://lake", laketest.Table{Name: "d.t", Columns: spoil})
			case map[string]any:
				cloud.Create("s3://lake", idTable)
				for member, value := range spoil {
					cloud.Change("d.t", member, value)
				}
			}
			s := open(t, OpenIceberg, tableConfig(cloud, "S3", ids))
			require.ErrorContains(t, s.Sink.(connector.ConnectingSink).Connect(t.Context()), "table 'd.t' "+reason)
			part := s.rows(`[1]`)
			require.ErrorIs(t, s.commit(part), failure.CodeUnfitTable)
			require.Empty(t, cloud.Objects(""))
			cloud.Create("s3://lake", idTable)
			require.NoError(t, s.commit(part))
			require.Equal(t, []string{`{"id":1}`}, cloud.Scan("d.t"))
		})
	}
}

func TestAValueThatItsColumnCannotHoldFailsItsRowAlone(t *testing.T) {
	for _, c := range []struct {
		column         string
		from           []datatype.Kind
		values, stored string
		reason         string
	}{
		{"long required", []datatype.Kind{datatype.KindI8}, `[-1,null]`, `-1`, "is null, and the column is required"},
		{"long", []datatype.Kind{datatype.KindU64}, `[9223372036854775807,9223372036854775808]`, `9223372036854775807`, outOfRange},
		{"int", []datatype.Kind{datatype.KindU32}, `[2147483647,2147483648]`, `2147483647`, outOfRange},
		{"decimal(4,2)", []datatype.Kind{datatype.KindF64}, `[1.005,99.995]`, `"1.01"`, outOfRange},
		{"decimal(20,0)", []datatype.Kind{datatype.KindString}, `["-18446744073709551616","1e3"]`, `"-18446744073709551616"`, "is no decimal number"},
		{"decimal(3,1)", []datatype.Kind{datatype.KindI16}, `[-99,100]`, `"-99"`, outOfRange},
		{"date", []datatype.Kind{datatype.KindString}, `["1969-12-31","soon"]`, `"1969-12-31"`, "is no date"},
		{"time", []datatype.Kind{datatype.KindString}, `["09:30:00.25","24:00:00"]`, `"09:30:00.25"`, "is no time"},
		{"uuid", []datatype.Kind{datatype.KindString}, `["f79c3e09-677c-4bbd-a479-3f349cb785e7","f7"]`, `"f79c3e09-677c-4bbd-a479-3f349cb785e7"`, "is no UUID"},
		{"fixed[2]", []datatype.Kind{datatype.KindString}, `["ab","abc"]`, `"YWI="`, "has another length"},
		{"[int]", []datatype.Kind{datatype.KindVec, datatype.KindI64}, `[[1,2],[3,4294967296]]`, `[1,2]`, "has an element that " + outOfRange},
	} {
		t.Run(c.column, func(t *testing.T) {
			cloud, s := openTable(t, laketest.Table{Name: "d.t", Columns: []string{"v " + c.column}}, tabletest.Column("v", c.from...))
			part := s.rows(c.values)
			require.NoError(t, s.commit(part))
			require.Equal(t, []string{`{"v":` + c.stored + `}`}, cloud.Scan("d.t"))
			require.Len(t, part.Left, 1)
			require.ErrorIs(t, part.Left[1], failure.CodeRowRefused)
			require.ErrorContains(t, part.Left[1], c.reason)
		})
	}
	cloud, s := openTable(t, laketest.Table{Name: "d.t", Columns: []string{"id long required"}}, ids...)
	require.NoError(t, s.commit(s.rows(`[null]`)))
	require.Empty(t, cloud.Snapshots("d.t"), "a commit without a row")
}

func TestEachPartitionHasItsFile(t *testing.T) {
	cloud, s := openTable(t, laketest.Table{Name: "d.t", Columns: []string{"id long", "at timestamptz"}, Partitions: []string{"id truncate[10]", "at hour"}},
		ids[0], tabletest.Column("at", datatype.KindDatetime))
	require.NoError(t, s.commit(s.rows(`[11,-1,19,null]`, `["1970-01-01T01:00:00Z","1969-12-31T23:59:59Z","1970-01-01T01:59:59Z",null]`)))
	var got []string
	for _, entry := range cloud.Entries("d.t") {
		file := entry.DataFile()
		got = append(got, fmt.Sprint(file.Partition(), file.Count(), file.LowerBoundValues()[1], file.NullValueCounts()[1]))
	}
	require.Equal(t, []string{
		"map[1000:10 1001:1] 2 [11 0 0 0 0 0 0 0] 0", "map[1000:-10 1001:-1] 1 [255 255 255 255 255 255 255 255] 0", "map[1000:<nil> 1001:<nil>] 1 [] 1",
	}, got)
}

const mergeCount, metrics = "commit.manifest.min-count-to-merge", "write.metadata.metrics."

func TestManifestsAreMergedAsTheTableSays(t *testing.T) {
	text := datatype.KindString
	for _, c := range []struct {
		version, want   int
		property, value string
	}{
		{1, 2, mergeCount, "4"},
		{2, 2, mergeCount, "4"},
		{3, 2, mergeCount, "4"},
		{2, 6, mergeCount, "7"},
		{2, 6, "commit.manifest-merge.enabled", "false"},
		{2, 6, "commit.manifest.target-size-bytes", "1"},
	} {
		cloud, s := openTable(t, laketest.Table{
			Name: "d.t", Version: c.version, Properties: map[string]string{mergeCount: "4", c.property: c.value},
			Columns:    []string{"a binary", "b decimal(9,2)", "c timestamptz", "d uuid"},
			Partitions: []string{"a identity the-größe 1.a", "b identity 1st", "c identity a.b", "c day a_x2Eb", "d identity"},
		}, tabletest.Column("a", text), tabletest.Column("b", text), tabletest.Column("c", datatype.KindDatetime), tabletest.Column("d", text))
		var want, got []string
		show := func(entry iceberg.ManifestEntry) string {
			file := entry.DataFile()
			return fmt.Sprintf("%v %#v", []any{entry.SnapshotID(), entry.SequenceNum(), file.FilePath(), file.LowerBoundValues(), *cmp.Or(file.FirstRowID(), new(int64))}, file.Partition())
		}
		for n := range 6 {
			cloud.Change("d.t", "next-row-id", 100*n)
			require.NoError(t, s.commit(s.rows(`["",null]`, fmt.Sprintf(`["-%d.5",null]`, n), `["1969-12-31T12:00:00Z",null]`, `["f79c3e09-677c-4bbd-a479-3f349cb785e7",null]`)))
			for _, entry := range cloud.Entries("d.t")[2*n:] {
				want = append(want, show(entry))
			}
		}
		for _, entry := range cloud.Entries("d.t") {
			got = append(got, show(entry))
		}
		require.ElementsMatch(t, want, got, c)
		require.Len(t, cloud.Manifests("d.t"), c.want, c)
	}
}

func TestAManifestThatCannotBeMergedStopsNoCommit(t *testing.T) {
	cloud, s := openTable(t, laketest.Table{Name: "d.t", Columns: idTable.Columns, Properties: map[string]string{mergeCount: "3"}}, ids...)
	for n := range 5 {
		require.NoError(t, s.commit(s.rows(`[1]`)))
		require.Equal(t, n == 2 || n == 3, connectortest.Standing(s.config.Notices, "manifests") != "", n)
		if n == 0 {
			_, key, _ := strings.Cut(cloud.Manifests("d.t")[0].FilePath(), "lake/")
			clear(cloud.Objects(key)[key])
		}
	}
	require.Len(t, cloud.Manifests("d.t"), 4, "the two of the failed merge stay, and the next two are merged")
}

func TestManifestsHaveTheMetricsThatTheTableAllows(t *testing.T) {
	for mode, want := range map[string]string{"none": "map[] -", "Counts": "map[1:2] -", "truncate(2)": "map[1:2] aä-zc", "full": "map[1:2] aäa-zbz"} {
		for _, properties := range []map[string]string{{metrics + "default": mode}, {metrics + "default": "truncate(1)", metrics + "column.x": mode}} {
			cloud, s := openTable(t, laketest.Table{Name: "d.t", Columns: []string{"x string"}, Properties: properties}, tabletest.Column("x", datatype.KindString))
			require.NoError(t, s.commit(s.rows(`["zbz","aäa"]`)))
			file := cloud.Entries("d.t")[0].DataFile()
			require.Equal(t, want, fmt.Sprintf("%v %s-%s", file.ValueCounts(), file.LowerBoundValues()[1], file.UpperBoundValues()[1]))
		}
	}
}

func TestAnEmptyTextIsTheBoundOfItsPartitions(t *testing.T) {
	cloud, s := openTable(t, laketest.Table{Name: "d.t", Columns: []string{"x string"}, Partitions: []string{"x identity"}}, tabletest.Column("x", datatype.KindString))
	require.NoError(t, s.commit(s.rows(`["","a"]`)))
	require.NoError(t, s.commit(s.rows(`[""]`)))
	var bounds []string
	for _, manifest := range cloud.Manifests("d.t") {
		summary := manifest.Partitions()[0]
		require.NotNil(t, summary.LowerBound)
		require.NotNil(t, summary.UpperBound)
		bounds = append(bounds, string(*summary.LowerBound), string(*summary.UpperBound))
	}
	require.Equal(t, []string{"", "", "", "a"}, bounds)
}

func TestLoginsOfACatalogue(t *testing.T) {
	for name, c := range map[string]struct {
		settings      []string
		header, shape string
	}{
		"token":      {[]string{"token", "abc"}, "Authorization", "^Bearer abc$"},
		"credential": {[]string{"credential", "me:a:b", "scope", "all"}, "Authorization", `^Bearer /v1/oauth/tokens\|client_id=me&client_secret=a%3Ab&grant_type=client_credentials&scope=all$`},
		"issuer": {
			[]string{"credential", "s", "oauth2-server-uri", "CLOUD/token/?a=b", "audience", "x", "resource", "y", "header.X-Realm", "shop"},
			"Authorization", `^Bearer /token/\?a=b\|shopaudience=x&client_secret=s&grant_type=client_credentials&resource=y&scope=catalog$`,
		},
		"signature": {[]string{"rest.sigv4-enabled", "true", "rest.signing-name", "glue", "rest.signing-region", "eu"}, "Authorization", `^AWS4-HMAC-SHA256 Credential=test/\d+/eu/glue/`},
		"header":    {[]string{"header.X-Realm", "shop"}, "X-Realm", "^shop$"},
	} {
		t.Run(name, func(t *testing.T) {
			cloud := laketest.NewCloud(t, nil)
			cloud.Create("s3://lake", laketest.Table{Name: "a.b.t", Columns: idTable.Columns})
			var header, warehouse atomic.Value
			cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
				switch {
				case strings.Contains(r.URL.Path, "/token") && r.ParseForm() == nil:
					w.Header().Set("Content-Type", "application/json")
					fmt.Fprintf(w, `{"access_token":"%s|%s%s"}`, r.RequestURI, r.Header.Get("X-Realm"), r.PostForm.Encode())
					return
				case r.URL.Path == "/v1/config":
					warehouse.Store(r.FormValue("warehouse"))
				case isCommit(r):
					header.Store(r.Header.Get(c.header))
				}
				serve(w, r)
			})
			settings := strings.Fields(strings.Replace(strings.Join(c.settings, " "), "CLOUD", cloud.URL, 1))
			config := tableConfig(cloud, "S3", ids, append(settings, "warehouse", "a&b")...)
			config.Sink = &revision.IcebergSink{Table: "a.b.t", Location: "s3://lake/a.b.t/"}
			s := open(t, OpenIceberg, config)
			require.NoError(t, s.commit(s.rows(`[1]`)))
			require.Regexp(t, c.shape, header.Load())
			require.Equal(t, "a&b", warehouse.Load())
		})
	}
}

func TestCredentialsThatTheCatalogueHandsOut(t *testing.T) {
	for system, c := range map[string]struct{ own, config string }{
		"S3":         {"access_key_id  secret_access_key ", `{"s3.access-key-id":"KEY","s3.secret-access-key":"b","s3.endpoint":"no address","tls_ca_file":"/a"}`},
		"GCS":        {"token ", `{"gcs.oauth2.token":"KEY","gcs.oauth2.token-expires-at":1}`},
		"AZURE_BLOB": {"account_key ", `{"adls.sas-token.account.dfs.core.windows.net":"sig=KEY","adls.sas-token.accounts":"sig=other"}`},
	} {
		cloud := laketest.NewCloud(t, nil)
		config, location := tableConfig(cloud, system, ids), cloud.Create(buckets[system], idTable)
		var loads, expired atomic.Int32
		handOut := func(members string) {
			cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
				login, loaded := r.Header.Get("Authorization")+r.URL.RawQuery, httptest.NewRecorder()
				switch {
				case r.Method == http.MethodGet && strings.Contains(r.URL.Path, "/tables/") && r.Header.Get("X-Iceberg-Access-Delegation") == "vended-credentials":
					serve(loaded, r)
					fmt.Fprint(w, "{", strings.ReplaceAll(members, "KEY", fmt.Sprint("key", loads.Add(1))), ",", loaded.Body.String()[1:])
				case loads.Load() > 0 && !strings.HasPrefix(r.URL.Path, "/v1/") && (!strings.Contains(login, fmt.Sprint("key", loads.Load())) || loads.Load() == expired.Load()):
					http.Error(w, "<Code>ExpiredToken</Code>", http.StatusBadRequest)
				default:
					serve(w, r)
				}
			})
		}
		handOut(`"config":{}`)
		s := open(t, OpenIceberg, config)
		require.NoError(t, s.commit(s.rows(`[1]`)), "a client with a login asks for none")
		config.Client = cloud.Client(system, strings.Split(c.own, " ")...)
		s = open(t, OpenIceberg, config)
		part, wrong := s.rows(`[2]`), strings.ReplaceAll(c.config, "KEY", "wrong")
		require.ErrorContains(t, s.commit(part), "comes without usable credentials from the catalogue: client 'c' needs the setting")
		handOut(`"config":` + c.config)
		expired.Store(2)
		require.ErrorContains(t, s.commit(part), "ExpiredToken")
		require.NoError(t, s.commit(part))
		handOut(fmt.Sprintf(`"config":%[1]s,"storage-credentials":[{"prefix":"%[3]s/","config":%[2]s},{"prefix":"%[4]s","config":%[1]s},{"prefix":"%[3]s/other","config":%[1]s}]`, wrong, c.config, location, buckets[system]))
		require.NoError(t, s.commit(s.rows(`[3]`)))
		require.Equal(t, []string{`{"id":1}`, `{"id":2}`, `{"id":3}`}, cloud.Scan("d.t"))
	}
}

func TestAnAnswerOfAnotherServerIsNoCommit(t *testing.T) {
	for _, body := range []string{"<html>", "{}", `{"metadata":{}}`} {
		cloud, s := openTable(t, idTable, ids...)
		cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
			if isCommit(r) {
				fmt.Fprint(w, body)
				return
			}
			serve(w, r)
		})
		require.ErrorIs(t, s.commit(s.rows(`[1]`)), failure.CodeBrokerProtocol)
	}
}
