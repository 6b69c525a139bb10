package client

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThePageQuotesOnlyWhatTheSpecHas(t *testing.T) {
	known, err := load(filepath.Join("..", "..", "spec"))
	require.NoError(t, err)
	fill := func(text string) (string, error) {
		path := filepath.Join(t.TempDir(), "page")
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		page, err := known.page(path)
		return string(page), err
	}
	page, err := fill(`{{size "UploadPart.bytes"}}, {{.Ping}}, {{setting "session-frame-limit"}}`)
	require.NoError(t, err)
	require.Contains(t, page, "1MiB, 22.5 s, `--session-frame-limit` (default 8MiB)")
	for text, want := range map[string]string{
		`{{name "Execute.sql"}}`:                           "no Execute.sql",
		`{{send 1 "Wave"}}`:                                "no Wave",
		`{{receive 1 "CommandResult" "disposition=Done"}}`: "no value Done",
		`{{setting "port"}}`:                               "no flag --port",
	} {
		_, err := fill(text)
		require.ErrorContains(t, err, want)
	}
	delete(known.protocol.Statements, "USE")
	_, err = fill(`{{statements}}`)
	require.ErrorContains(t, err, "the request of USE")
}
