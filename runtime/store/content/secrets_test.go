package content_test

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/store/content"
)

func TestADomainReadsOnlyItsOwnSecrets(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.CopyFS(root, fstest.MapFS{
		"shop/kafka": {Data: []byte(" two words \n")}, "other/empty": {}, "other/huge": {Data: make([]byte, 1<<20)}, "other/folder/a": {},
	}))
	value, err := content.Secrets(root).Read("shop", "kafka")
	require.NoError(t, err)
	require.Equal(t, " two words ", value)
	for _, name := range []string{"kafka", "../shop/kafka", "..", "empty", "huge", "folder"} {
		_, err := content.Secrets(root).Read("other", name)
		require.ErrorIs(t, err, failure.CodeSecretUnavailable, name)
	}
}
