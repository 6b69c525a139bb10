package audit

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestAFloodOfFailedLoginsIsCountedAndHidesNoSuccess(t *testing.T) {
	var text strings.Builder
	log := &Log{To: slog.New(slog.NewTextHandler(&text, nil))}
	for range 1000 {
		log.Login("ann", "a", "", &failure.AuthenticationFailed{})
	}
	log.Login("ann", "a", "", nil)
	log.Flush()
	require.Equal(t, 22, strings.Count(text.String(), "\n"))
	require.Regexp(t, "result=ok\n.*count=980\n$", text.String())
}

func TestTheFileFollowsARotationAndHandsOverWhatItCannotWrite(t *testing.T) {
	var lost string
	file := File{Path: filepath.Join(t.TempDir(), "audit"), Failed: func(line []byte, _ error) { lost += string(line) }}
	for _, line := range []string{"one\n", "two\n"} {
		_, err := file.Write([]byte(line))
		require.NoError(t, err)
		require.NoError(t, os.Rename(file.Path, file.Path+".1"))
		rotated, _ := os.ReadFile(file.Path + ".1")
		require.Equal(t, line, string(rotated))
	}
	require.NoError(t, os.Mkdir(file.Path, 0o700))
	_, err := file.Write([]byte("three\n"))
	require.Error(t, err)
	require.Equal(t, "three\n", lost)
}
