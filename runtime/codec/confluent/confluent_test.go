package confluent

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/codectest"
	"nervix/runtime/codec/format"
	"nervix/runtime/connector"
	"nervix/runtime/store/content"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	row       = codectest.Schema(codectest.Field("name", datatype.KindString, false), codectest.Field("id", datatype.KindI64, false))
	avroPlan  = codectest.AvroPlan(row) // id, name
	jsonPlan  = codectest.FieldPlan(revision.FieldFormatJson, true, row)
	protoPlan = &revision.Codec{Wire: &revision.ProtobufWire{Message: "shop.Row", Ingestion: new("."), MaxFuel: 1000}}
)

const (
	rowMessage = `message Row { string name = 1; int32 id = 2; }`
	protoFile  = `syntax = "proto3"; package shop; `
	protoRow   = "\x0a\x01a\x10\x01"
)

func header(id byte) string { return string([]byte{0, 0, 0, 0, id}) }

type directory string

func (d directory) Directory(string, revision.ResourceVersion) (string, error) { return string(d), nil }

func withFile(t *testing.T, name, text string) string {
	place := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(place, name), []byte(text), 0o600))
	return place
}

// open returns the schemas of a client, and a function that returns the row or the failure of a payload as text.
func open(t *testing.T, plan *revision.Codec, settings ...string) (*Schemas, func(payload string) string) {
	client := &revision.Client{Name: "c"}
	for i := 0; i < len(settings); i += 2 {
		client.Settings = append(client.Settings, revision.Setting{Key: settings[i], Value: settings[i+1]})
	}
	files := content.Files{Library: directory(withFile(t, "row.proto", protoFile+rowMessage+"message Other { message Inner {} }"))}
	schemas, err := New(client, plan, row, files)
	require.NoError(t, err)
	plain, err := format.Decoder(plan, row, files)
	require.NoError(t, err)
	decoder := schemas.Decoder(plain).Another()
	return schemas, func(payload string) string {
		if err := schemas.Prepare(t.Context(), [][]byte{[]byte(payload)}); err != nil {
			return "waits: " + err.Error()
		}
		if err := decoder.Append([]byte(payload)); err != nil {
			return err.Error()
		}
		columns, _ := decoder.Finish()
		return strings.Join(codectest.Texts(columns, 0), " ")
	}
}

type registry struct {
	url           string
	status, asked atomic.Int32 // a status other than 0 answers everything
}

func startRegistry(t *testing.T) *registry {
	evolved := document{ID: 7, Format: formatAvro, References: []reference{{"a/name", 2}}, Text: `{"type":"record","name":"R","fields":[
		{"name":"name","type":"shop.Name"},{"name":"added","type":"boolean","default":true},{"name":"id","type":"int"}]}`}
	answers := map[string]any{
		"/schemas/ids/7": evolved, "/subjects/t-value/versions/latest": evolved,
		"/subjects/a%2Fname/versions/2": map[string]string{"schema": `{"type":"enum","name":"shop.Name","symbols":["z","a"]}`},
		"/schemas/ids/8":                document{Format: formatProtobuf, Text: protoFile + `import "x.proto"; message First {}` + rowMessage},
		"/schemas/ids/9":                document{Format: formatJSON, Text: "{}"},
		"/schemas/ids/6":                map[string]string{"schema": `{"type":"record","name":"R","fields":[{"name":"id","type":"int"}]}`},
	}
	r := &registry{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		r.asked.Add(1)
		answer := answers[request.URL.EscapedPath()]
		switch _, password, _ := request.BasicAuth(); {
		case password != "sesame":
			answer = nil
			w.WriteHeader(http.StatusUnauthorized)
		case r.status.Load() != 0:
			answer = nil
			w.WriteHeader(int(r.status.Load()))
		case answer == nil:
			answer = document{ErrorCode: 40403}
			w.WriteHeader(http.StatusNotFound)
		}
		_ = json.NewEncoder(w).Encode(answer) // the client tells what went wrong
	}))
	t.Cleanup(server.Close)
	r.url = server.URL
	return r
}

func (r *registry) settings(more ...string) []string {
	return append([]string{settingRegistry, r.url, "basic.auth.user.info", "me:sesame"}, more...)
}

func TestHeadersAreReadWithoutSchemas(t *testing.T) {
	_, read := open(t, avroPlan)
	require.Equal(t, "a 1", read(header(7)+"\x02\x02a"))
	_, read = open(t, jsonPlan)
	require.Equal(t, "a 1", read(header(7)+`{"name":"a","id":1}`))
	require.Contains(t, read("\x00{\x00 \x00}"), "UTF-16")
	require.Contains(t, read("\x00\x00\x00{\x00\x00\x00}"), "UTF-32")
	_, read = open(t, protoPlan)
	require.Equal(t, "a 1", read(header(7)+"\x00"+protoRow))
	require.Equal(t, "a 1", read(header(7)+"\x02\x08"+protoRow))
	require.Contains(t, read(header(7)+"\x04\x02\x00"+protoRow), "the record is shop.Other.Inner, not shop.Row")
	require.Contains(t, read(header(7)+"\x04\x02"), "no message indexes")
}

func TestABareDatumThatBeginsWithZeroKeepsItsMeaning(t *testing.T) {
	for _, settings := range [][]string{nil, startRegistry(t).settings()} {
		_, read := open(t, avroPlan, settings...)
		require.Equal(t, "abc\x02\x02d 0", read("\x00\x0cabc\x02\x02d"))
	}
}

func TestSchemasComeFromTheRegistryOnce(t *testing.T) {
	r := startRegistry(t)
	_, read := open(t, avroPlan, r.settings()...)
	for range 2 {
		require.Equal(t, "a 3", read(header(7)+"\x02\x00\x06"))
		require.Contains(t, read(header(9)+"{}"), "its format is JSON, not AVRO")
	}
	require.EqualValues(t, 3, r.asked.Load())
	require.Equal(t, "schema id 5 is unknown", read(header(5)+"\x02\x02a"))
	_, read = open(t, protoPlan, r.settings()...)
	require.Equal(t, "a 1", read(header(8)+"\x02\x02"+protoRow))
	require.Contains(t, read(header(8)+"\x00"+protoRow), "the record is shop.First")
}

func TestRecordsWaitForARegistryThatIsAway(t *testing.T) {
	r, payload := startRegistry(t), header(9)+`{"name":"a","id":1}`
	_, read := open(t, jsonPlan, r.settings()...)
	for _, status := range []int32{200, 403, 404, 503} {
		r.status.Store(status)
		require.Contains(t, read(payload), "waits: schema registry of client 'c' is not available")
	}
	_, second := open(t, jsonPlan, r.settings(settingRegistry, r.url+", "+startRegistry(t).url+"/")...)
	require.Equal(t, "a 1", second(payload))
	_, uploaded := open(t, jsonPlan, r.settings(settingDirectory, withFile(t, "9-row.json", "{}"))...)
	require.Equal(t, "a 1", uploaded(payload))
	r.status.Store(0)
	require.Equal(t, "a 1", read(payload))
}

// write returns the framed payloads and the failure of each, or else why none can be framed.
func write(t *testing.T, plan *revision.Codec, settings []string, payloads ...string) (framed []string, outcomes []error, unready error) {
	schemas, _ := open(t, plan, settings...)
	framer, err := schemas.Framer("t")
	if framer == nil && err == nil {
		return payloads, nil, nil
	}
	if err == nil {
		err = framer.Prepare(t.Context())
	}
	if err != nil {
		return nil, nil, err
	}
	for _, payload := range payloads {
		whole, err := framer.Append(nil, []byte(payload))
		outcomes = append(outcomes, err)
		if err == nil {
			framed = append(framed, string(whole))
		}
	}
	return framed, outcomes, nil
}

func TestHeadersAreWrittenOnRequest(t *testing.T) {
	r := startRegistry(t)
	for _, c := range []struct {
		plan     *revision.Codec
		settings []string
		want     string
	}{
		{jsonPlan, r.settings(), ""},
		{jsonPlan, r.settings(settingID, "9"), header(9)},
		{avroPlan, []string{settingID, "3"}, header(3)},
		{protoPlan, []string{settingID, "3"}, header(3) + "\x00"},
		{protoPlan, r.settings(settingID, "8"), header(8) + "\x02\x02"},
	} {
		got, _, _ := write(t, c.plan, c.settings, "payload")
		require.Equal(t, []string{c.want + "payload"}, got)
	}
	got, outcomes, _ := write(t, avroPlan, r.settings(settingLatest, "true"), "\x06\x02q", "\x06\x02a")
	require.Equal(t, []string{header(7) + "\x02\x01\x06"}, got)
	require.Error(t, outcomes[0], "q is no symbol of the enum")
	require.NoError(t, outcomes[1])
}

func TestAWrongSchemaOfAnEmitterCondemnsNoRecord(t *testing.T) {
	for id, want := range map[string]error{"5": failure.CodeExternalMissing, "6": failure.CodeUnfitSchema, "x": failure.CodeConnectorSetting} {
		got, _, unready := write(t, avroPlan, startRegistry(t).settings(settingID, id), "\x06\x02a")
		require.Empty(t, got)
		require.ErrorIs(t, unready, want)
		require.False(t, connector.IsRecordError(unready))
	}
}
