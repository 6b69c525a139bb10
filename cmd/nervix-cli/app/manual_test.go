package app_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheClientAnswersWhatPackagingAsks(t *testing.T) {
	c, folder := &console{t: t}, t.TempDir()
	require.Equal(t, run{out: "nervix-cli version test\n"}, c.run("--version"))
	require.Equal(t, run{}, c.run("--write-manual", folder))
	for _, page := range []string{"nervix-cli.1", "nervix-cli-explain.1", "nervix-cli-cluster-init.1"} {
		require.FileExists(t, filepath.Join(folder, page))
	}
}
