package storage

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/net/location"
)

func openPath(path string, allowed ...string) (Store, error) {
	return Open(&revision.Client{Name: "c", System: "FOLDER", Settings: []revision.Setting{{Key: "path", Value: path}}}, location.Location{Key: "out"}, nil, allowed)
}

func TestAFolderMustBeAllowed(t *testing.T) {
	base := t.TempDir()
	allowed, other := filepath.Join(base, "lake"), filepath.Join(base, "lake2")
	require.NoError(t, os.Mkdir(allowed, 0o700))
	require.NoError(t, os.Mkdir(other, 0o700))
	for _, path := range []string{base, other, allowed + "/../lake2"} {
		_, err := openPath(path, allowed)
		require.ErrorContains(t, err, "--sink-folders", path)
	}
	_, err := openPath(allowed)
	require.ErrorContains(t, err, "--sink-folders")
	_, err = openPath("lake", allowed)
	require.ErrorContains(t, err, "must be absolute")
	_, err = openPath(allowed, other+","+allowed)
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(other+",old", 0o700))
	_, err = openPath(other, other+",old")
	require.ErrorContains(t, err, "--sink-folders")

	require.NoError(t, os.Symlink(other, filepath.Join(allowed, "out")))
	for _, path := range []string{allowed, allowed + "/out", allowed + "/missing"} {
		store, err := openPath(path, allowed)
		require.NoError(t, err)
		require.Error(t, store.Put(t.Context(), location.Location{Key: "out/a"}, []byte("a")), path)
	}
	entries, err := os.ReadDir(other)
	require.NoError(t, err)
	require.Empty(t, entries, "a link has led out of the folder")
	require.NoDirExists(t, allowed+"/missing")
}

func TestAFolderKeepsOnlyWholeFiles(t *testing.T) {
	folder := t.TempDir()
	drafts := filepath.Join(folder, "out", unfinished)
	require.NoError(t, os.MkdirAll(drafts, 0o700))
	for name, age := range map[string]time.Duration{"old": 2 * abandoned, "young": 0} {
		require.NoError(t, os.WriteFile(filepath.Join(drafts, name), nil, 0o600))
		require.NoError(t, os.Chtimes(filepath.Join(drafts, name), time.Time{}, time.Now().Add(-age)))
	}
	store, err := openPath(folder, folder)
	require.NoError(t, err)
	for range 2 {
		require.NoError(t, store.Put(t.Context(), location.Location{Key: "out/k=private/a"}, []byte("a")))
	}
	err = store.Put(t.Context(), location.Location{Key: "out/k=private/a/b"}, []byte("b"))
	require.Error(t, err)
	require.NotContains(t, err.Error(), "private")
	require.Equal(t, map[string][]byte{"out/k=private/a": []byte("a")}, laketest.Folder(t, folder))
	require.Equal(t, map[string][]byte{"young": {}}, laketest.Folder(t, drafts))
}

func TestAFolderThatHangsDoesNotHoldUpAStop(t *testing.T) {
	path := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		store, err := openPath(path, path)
		require.NoError(t, err)
		disk := &store.(*folder).mu
		disk.Lock()
		defer disk.Unlock()
		ctx, cancel := context.WithCancel(t.Context())
		go cancel()
		require.ErrorIs(t, store.Put(ctx, location.Location{Key: "out/a"}, []byte("a")), context.Canceled)
	}) // waits for the write that was left behind
	require.NoFileExists(t, filepath.Join(path, "out", "a"))
}
