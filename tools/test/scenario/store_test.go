package scenario

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
)

// Validation, previews and installation compile an expression, and none of them stores the program
// (EP-031). Only a program spells the field with its scope. The server is killed, so its journals
// hold every write uncompressed.
func TestStoreHoldsNoProgram(t *testing.T) {
	p := begun(t)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	completed(t, ctx, sessionOf(t, ctx, p, client.Config{}), "CREATE DOMAIN shop;")
	completed(t, ctx, sessionOf(t, ctx, p, client.Config{Domain: "shop"}),
		"CREATE SCHEMA s (qz STRING);", "CREATE RELAY a SCHEMA s UNBRANCHED;", "CREATE RELAY b SCHEMA s UNBRANCHED;", "START;",
		"CREATE JUNCTION j FROM a FILTER WHERE qz = 'ordinary' UNBRANCHED TO b INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;",
		"BEGIN;", "ALTER JUNCTION j SET FILTER WHERE qz = 'appended';", "COMMIT;")
	require.NoError(t, p.kill())
	require.Subset(t, p.directoriesWith(t, "ordinary"), []string{"consensus", "state"})
	require.Subset(t, p.directoriesWith(t, "appended"), []string{"consensus", "state"})
	require.Empty(t, p.directoriesWith(t, "input.qz"))
}

// The log, the replicated state and the state of nodes have a database and a journal each (CP-026, CP-027).
func TestStoreHasSeparateDatabases(t *testing.T) {
	p := begun(t)
	for _, database := range []string{"consensus", "state", "nodes"} {
		for _, pattern := range []string{"MANIFEST-*", "*.log"} {
			files, err := filepath.Glob(filepath.Join(p.store, database, pattern))
			require.NoError(t, err)
			require.NotEmpty(t, files, "%s/%s", database, pattern)
		}
	}
}

// directoriesWith returns the directory of every file in the store that holds a text.
func (p *process) directoriesWith(t *testing.T, text string) (found []string) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(p.store, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		if bytes.Contains(content, []byte(text)) {
			found = append(found, filepath.Base(filepath.Dir(path)))
		}
		return err
	}))
	return found
}
