package charset

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMarksTellTheEncoding(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "a": "a", "Zo\xeb": "Zo\xeb", Mark: "", Mark + "a" + Mark: "a" + Mark,
		"\xff\xfea\x00\x3d\xd8\x00\xde": "a😀", "\xfe\xff\x00a\xd8\x3d\xde\x00": "a😀",
	} {
		require.Equal(t, want, string(UTF8([]byte(text))))
		streamed, err := io.ReadAll(Reader(strings.NewReader(text)))
		require.NoError(t, err)
		require.Equal(t, want, string(streamed))
	}
}

func TestDamagedUTF16IsNotConverted(t *testing.T) {
	for _, text := range []string{"\xff\xfea", "\xff\xfe\x3d\xd8", "\xff\xfe\x3d\xd8a\x00"} {
		require.Equal(t, text, string(UTF8([]byte(text))))
	}
}
