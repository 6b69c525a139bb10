package resource

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/fileset"
	"nervix/generated/failure"
)

const idle = 2 * time.Minute

func openDefault(t *testing.T) *Store {
	s, err := Open(t.TempDir(), fileset.Limits{Files: 10_000, Bytes: 1 << 30}, Uploads{4, idle})
	require.NoError(t, err)
	return s
}

// zeros returns the manifest of files of zeros, each below folders of its own.
func zeros(files, depth, size int) *fileset.Manifest {
	m, digest := &fileset.Manifest{}, sha256.Sum256(make([]byte, size))
	for i := range files {
		m.Files = append(m.Files, fileset.ManifestFile{Path: fmt.Sprintf("%05d", i) + strings.Repeat("/d", depth), Size: uint64(size), SHA256: digest[:]})
	}
	return m
}

func TestFoldersAreBounded(t *testing.T) {
	s := openDefault(t)
	_, err := s.Begin(t.Context(), "ann", zeros(20, 500, 0))
	require.ErrorIs(t, err, failure.CodeUploadRefused)
	require.ErrorIs(t, s.Limits().Check(zeros(1, 33, 0)), failure.CodeUploadRefused)
	require.NoError(t, s.Limits().Check(zeros(303, 32, 0)))
	require.ErrorIs(t, s.Limits().Check(zeros(304, 32, 0)), failure.CodeUploadTooLarge)
	shared := zeros(9999, 0, 0)
	for i := range shared.Files {
		shared.Files[i].Path = "one/" + shared.Files[i].Path
	}
	require.NoError(t, s.Limits().Check(shared))
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = s.Begin(ctx, "ann", shared)
	require.ErrorIs(t, err, context.Canceled)
	require.Empty(t, entries(t, s.root))
}

func beginFour(t *testing.T, s *Store) (four []*Upload) {
	for range 4 {
		u, err := s.Begin(t.Context(), "ann", zeros(1, 0, 1<<20))
		require.NoError(t, err)
		t.Cleanup(u.Close)
		four = append(four, u)
	}
	return four
}

func TestUploadsWithoutProgressEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openDefault(t)
		four := beginFour(t, s)
		for round := range 16 {
			time.Sleep(idle - time.Second)
			_, err := four[0].Write(t.Context(), make([]byte, 64<<10))
			require.NoError(t, err)
			_, err = four[1].Write(t.Context(), []byte{0})
			require.Equal(t, round == 0, err == nil, "a drip lasts for one idle time")
		}
		require.Len(t, entries(t, s.root), 1)
		for _, left := range four[1:] {
			_, err := left.Complete(t.Context())
			require.ErrorIs(t, err, failure.CodeUploadStalled)
		}
		_, err := four[0].Complete(t.Context())
		require.NoError(t, err)
		four[0].Close()
		beginFour(t, s)
	})
}

func TestUsersShareThePlaces(t *testing.T) {
	s := openDefault(t)
	four := beginFour(t, s)
	for _, displaced := range []*Upload{four[3], four[2]} {
		u, err := s.Begin(t.Context(), "bob", zeros(1, 0, 1))
		require.NoError(t, err)
		defer u.Close()
		_, err = displaced.Write(t.Context(), []byte{0})
		require.ErrorIs(t, err, failure.CodeUploadBusy)
	}
	for _, user := range []string{"ann", "bob"} {
		_, err := s.Begin(t.Context(), user, zeros(1, 0, 1))
		require.ErrorIs(t, err, failure.CodeUploadBusy)
	}
	require.Len(t, entries(t, s.root), 4)
}
