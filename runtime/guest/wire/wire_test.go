package wire

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// flatc runs the compiler of the FlatBuffers project over the published schema.
func flatc(t *testing.T, name string, content []byte, result string, arguments ...string) []byte {
	if _, err := exec.LookPath("flatc"); err != nil && os.Getenv("REQUIRE_TYPESCRIPT") == "" {
		t.Skip("needs flatc: apt-get install flatbuffers-compiler")
	}
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, name), content, 0o600))
	output, err := exec.Command("flatc", append(append([]string{"--size-prefixed", "-o", folder}, arguments...), filepath.Join(folder, name))...).CombinedOutput()
	require.NoError(t, err, string(output))
	made, err := os.ReadFile(filepath.Join(folder, result))
	require.NoError(t, err)
	return made
}

const published = "../../../spec/guest/guest.fbs"

func asJSON(t *testing.T, message []byte) string {
	return string(flatc(t, "m.bin", message, "m.json", "--json", "--strict-json", "--raw-binary", published, "--"))
}

var sampleInit = Init{
	Domain: "d", Key: "{}", Input: Schema{"in", []Field{{"v", Type{Kind: Array, Element: &Type{Kind: F32}, Length: 3}, true}}},
	Outputs: []Schema{{"out", []Field{{"n", Type{Kind: I64}, false}}}},
}

func TestInitIsThatOfThePublishedSchema(t *testing.T) {
	message := sampleInit.Encode(nil, Earlier)
	var read Init
	require.NoError(t, read.Decode(message))
	require.Equal(t, sampleInit, read)
	require.ErrorIs(t, read.Decode(sampleInit.Encode(nil, Later)), ErrMalformed)
	require.JSONEq(t, `{"content_type": "Init", "content": {"domain": "d", "mode": "runtime", "key": [123, 125],
		"input": {"relay": "in", "fields": [{"name": "v", "type": {"kind": "Array", "element": {"kind": "F32", "length": 0}, "length": 3}, "optional": true}]},
		"outputs": [{"relay": "out", "fields": [{"name": "n", "type": {"kind": "I64", "length": 0}, "optional": false}]}]}}`, asJSON(t, message))
}

func TestLaterIdentifierHasAKindMore(t *testing.T) {
	fields := open(sampleInit.Encode(nil, Later), Later, tagInit).child(3)
	fields.children(1, func(field table) { require.EqualValues(t, F32+1, field.child(1).child(1).byte(0)) })
}

func TestInputIsThatOfThePublishedSchema(t *testing.T) {
	fields := []Field{{"n", Type{Kind: U8}, false}}
	message := (&Input{Rows: 2, First: 7, Columns: []Column{{Rows: 2, Values: []byte{4, 5}}}}).Encode(nil, Earlier, fields)
	var read Input
	require.NoError(t, read.Decode(message, fields))
	require.Equal(t, []any{2, uint64(7), []byte{4, 5}}, []any{read.Rows, read.First, read.Columns[0].Values})
	var shown struct {
		Content struct{ Sidecar json.RawMessage }
	}
	require.NoError(t, json.Unmarshal([]byte(asJSON(t, message)), &shown))
	require.JSONEq(t, `{"rows": [{"tokens": [7], "source": 7}, {"tokens": [8], "source": 8}], "acknowledged": [], "failed": [], "message_errors": []}`, string(shown.Content.Sidecar))
}

var sampleRouted = Routed{Relay: "out", Columns: []Reference{{FromInput, 0}, {FromPool, 3}}, Sidecar: Sidecar{
	Sources: []uint64{0, NoSource}, Ends: []int32{2, 2}, Tokens: []uint64{0, 9}, Acknowledged: []uint64{1, 2},
	Failed: []Reason{{[]uint64{3}, "later"}}, Refused: []Reason{{[]uint64{4, 5}, "never"}},
}}

func TestOutputOfAnotherWriterIsRead(t *testing.T) {
	foreign := flatc(t, "m.json", []byte(`{"content_type": "Output", "content": {"pool": [], "routed": [{"relay": "out",
		"columns": [{}, {"origin": "Pool", "index": 3}], "sidecar": {"rows": [{"tokens": [0, 9], "source": 0}, {"tokens": []}],
		"acknowledged": [{"tokens": [1]}, {"tokens": [2]}], "failed": [{"tokens": [3], "reason": "later"}],
		"message_errors": [{"tokens": [4, 5], "reason": "never"}]}}]}}`), "m.bin", "--binary", published)
	for _, message := range [][]byte{foreign, EncodeOutput(nil, Earlier, &sampleRouted, nil, nil)} {
		var read Output
		require.NoError(t, read.Decode(message, Earlier))
		require.Equal(t, []Routed{sampleRouted}, read.Routed)
	}
}

func FuzzOutput(f *testing.F) {
	f.Add(EncodeOutput(nil, Earlier, &sampleRouted, nil, nil))
	f.Fuzz(func(t *testing.T, message []byte) {
		var read Output
		if read.Decode(message, Earlier) != nil {
			return
		}
		for _, routed := range read.Routed {
			require.LessOrEqual(t, len(routed.Tokens)+len(routed.Sources), len(message)+1024)
			for row := range routed.Sources {
				routed.TokensOf(row)
			}
		}
	})
}
