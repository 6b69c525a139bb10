package database

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

// stored returns a closed database with ten keys in a table and ten in its journal.
func stored(t *testing.T, valueSize int) Config {
	config := on(nil, t.TempDir())
	for run := range 2 {
		db := open(t, config, nil)
		for i := range 10 {
			require.NoError(t, db.Set(key(10*run+i), bytes.Repeat([]byte{1}, valueSize)))
		}
		require.NoError(t, db.Close())
	}
	return config
}

// change rewrites the newest file of a pattern; a nil result removes it.
func change(t *testing.T, config Config, pattern string, how func([]byte) []byte) {
	names, err := filepath.Glob(filepath.Join(config.Dir, pattern))
	require.NoError(t, err)
	name := names[len(names)-1]
	content, err := os.ReadFile(name)
	require.NoError(t, err)
	require.NoError(t, os.Remove(name))
	if content = how(content); content != nil {
		require.NoError(t, os.WriteFile(name, content, 0o600))
	}
}

func remove([]byte) []byte { return nil }

func flip(i int) func([]byte) []byte {
	return func(b []byte) []byte { b[bytes.Index(b, key(i))] ^= 0xff; return b }
}

func TestDamagedJournalsAreRefusedOrReported(t *testing.T) {
	for name, c := range map[string]struct {
		how             func([]byte) []byte
		valueSize, kept int
		unmarked        bool
	}{
		"in the middle":       {how: flip(15), kept: 15},
		"in the last record":  {how: flip(19), kept: 19},
		"in an earlier block": {how: flip(11), valueSize: 10 << 10, kept: 11},
		"cut short":           {how: func(b []byte) []byte { return b[:bytes.Index(b, key(13))] }, kept: 13},
		"empty":               {how: func(b []byte) []byte { return b[:0] }, kept: 10},
		"zeroes":              {how: func(b []byte) []byte { clear(b); return b }, kept: 10},
		"missing":             {how: remove, kept: 10},
		"without a mark":      {how: flip(15), kept: 15, unmarked: true},
	} {
		t.Run(name, func(t *testing.T) {
			config := stored(t, c.valueSize)
			change(t, config, "*.log", c.how)
			if c.unmarked {
				change(t, config, journals.mark, remove)
			}
			_, err := Open(config, nil)
			require.ErrorIs(t, err, failure.CodeStoreDamaged)
			require.ErrorIs(t, err, failure.CodeJournalDamaged)

			var log bytes.Buffer
			env := &Environment{Logger: slog.New(slog.NewTextHandler(&log, nil))}
			config.AfterCut = "it goes on"
			require.Equal(t, c.kept, held(t, config, env))
			require.Regexp(t, `ERROR msg="the newest writes of the sample are lost: it goes on" code=journal_damaged .*\d+\.log`, log.String())
			log.Reset()
			require.Equal(t, c.kept, held(t, config, env))
			require.Empty(t, log.String())
		})
	}
}

func TestOtherDamageIsRefused(t *testing.T) {
	for name, c := range map[string]struct {
		pattern string
		how     func([]byte) []byte
	}{
		"table":            {"*.sst", func(b []byte) []byte { b[10] ^= 0xff; return b }},
		"missing table":    {"*.sst", remove},
		"manifest":         {"MANIFEST-*", func(b []byte) []byte { return b[:len(b)-3] }},
		"missing manifest": {"MANIFEST-*", remove},
		"missing marker":   {"marker.manifest.*", remove},
	} {
		t.Run(name, func(t *testing.T) {
			config := stored(t, 0)
			config.AfterCut = "it goes on"
			change(t, config, c.pattern, c.how)
			for range 2 {
				_, err := Open(config, nil)
				require.ErrorIs(t, err, failure.CodeStoreDamaged)
			}
		})
	}
}

func TestTornWritesAreNoDamage(t *testing.T) {
	for _, pattern := range []string{"*.log", journals.mark} {
		config := stored(t, 0)
		change(t, config, pattern, func(b []byte) []byte { return append(b, "torn"...) })
		require.Equal(t, 20, held(t, config, nil))
	}
}
