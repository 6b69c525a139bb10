package manpage_test

import (
	"io/fs"
	"os"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"nervix/cmd/manpage"
	"nervix/generated/failure"
)

func TestEveryShownCommandHasAPage(t *testing.T) {
	runs := 0
	run := func(*cobra.Command, []string) error { runs++; return nil }
	root := &cobra.Command{Use: "tool", Version: "1.2.3", RunE: run, SilenceErrors: true, SilenceUsage: true}
	root.CompletionOptions.DisableDefaultCmd = true
	sub := &cobra.Command{Use: "sub FILE", Short: "Do it", Long: "It reads \\q…\n.so is text.", Example: "  tool sub 'a'", RunE: run}
	sub.Flags().IntP("count", "n", 3, "How many.")
	root.AddCommand(sub, &cobra.Command{Use: "secret", Hidden: true, RunE: run})
	manpage.Offer(root)
	root.SetArgs([]string{})
	require.NoError(t, root.Execute())

	folder := t.TempDir()
	root.SetArgs([]string{"--write-manual", folder})
	require.NoError(t, root.Execute())
	require.Equal(t, 1, runs)
	pages, err := fs.Glob(os.DirFS(folder), "*")
	require.NoError(t, err)
	require.Equal(t, []string{"tool-sub.1", "tool.1"}, pages)
	read := func(name string) string {
		page, err := fs.ReadFile(os.DirFS(folder), name)
		require.NoError(t, err)
		return string(page)
	}
	require.Contains(t, read("tool.1"), "\\fBtool\\-sub\\fR(1)\nDo it\n")
	require.NotContains(t, read("tool.1"), `write\-manual`)
	for _, part := range []string{
		`.TH TOOL-SUB 1 "" "Nervix 1.2.3"`, "It reads \\eq\\[u2026]\n\\&.so is text.\n",
		"\\fB\\-n, \\-\\-count\\fR \\fIint\\fR\nHow many. (default 3)\n", ".nf\n  tool sub \\(aqa\\(aq\n.fi\n",
	} {
		require.Contains(t, read("tool-sub.1"), part)
	}

	root.SetArgs([]string{"--write-manual", folder + "/missing"})
	require.ErrorIs(t, root.Execute(), failure.CodeWriteFailed)
}
