package protobuf

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/encoding/protowire"

	"nervix/runtime/codec/document"
	"nervix/tools/harness/effort"
)

func TestManyEmptyMessagesAreTooHeavy(t *testing.T) {
	f := formOf(t, `syntax = "proto2"; import "google/protobuf/any.proto";
message M { repeated M m = 1; optional string s = 2; repeated group G = 3 {} optional google.protobuf.Any any = 4; extensions 5; }
extend M { repeated M more = 5; }`, "M")
	many := func(part string) []byte { return bytes.Repeat([]byte(part), 8<<20/len(part)) }
	most := document.MaximumWeight(8 << 20)
	boxed := protowire.AppendBytes([]byte{0x22}, protowire.AppendBytes([]byte("\x0a\x03x/M\x12"), many("\x0a\x00")))
	for i, payload := range effort.Sample(4, [][]byte{many("\x0a\x00"), many("\x1b\x1c"), many("\x2a\x00"), boxed}) {
		require.Greater(t, f.Weigh(payload), most, i)
	}
	require.Less(t, f.Weigh(many("\x0a\x12\x12\x10an ordinary text")), most)
	require.Zero(t, f.Weigh([]byte("\x0a\x00")))
}
