package scaffold

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestUpdateRenewsOnlyTheSDK(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "My Totals")
	read := func(name string) string {
		content, err := os.ReadFile(filepath.Join(folder, name))
		require.NoError(t, err)
		return string(content)
	}
	require.ErrorIs(t, UpdateGuest(folder), failure.CodeUsageError)
	require.NoError(t, NewGuest(folder))
	require.Contains(t, read("main.go"), `"example.com/my-totals-guest/guest"`)
	require.ErrorIs(t, NewGuest(folder), failure.CodeUsageError)

	for name, content := range map[string]string{"go.mod": "// ours\r\nmodule shop/totals\r\n", "main.go": "edited", "guest/gone.go": "", "guest/batch.go": ""} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600))
	}
	require.NoError(t, UpdateGuest(folder))
	require.Equal(t, "edited", read("main.go"))
	require.Contains(t, read("guest/batch.go"), `"shop/totals/guest/wire"`)
	require.NoFileExists(t, filepath.Join(folder, "guest", "gone.go"))
	require.NoFileExists(t, filepath.Join(folder, "guest", "saved_test.go"))
}
