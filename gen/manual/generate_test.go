package manual

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/gen/emit"
)

func TestEveryPageIsListedAndPublished(t *testing.T) {
	root := t.TempDir()
	write := func(name, text string) {
		path := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	}
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(root, "generated", "manual", name))
		require.NoError(t, err)
		return string(text)
	}
	const page = "# Joins\n\nPair rows. And more.\n"
	write("spec/manual/contents.yaml", "groups: [{title: Recipes, pages: [join]}]\n")
	require.ErrorContains(t, Generate(root), "join.md")

	write("spec/manual/join.md", page)
	write("generated/manual/removed.md", page)
	require.NoError(t, Generate(root))
	require.Equal(t, emit.PageHeader+page, read("join.md"))
	require.Contains(t, read("index.md"), "| [Joins](join.md) | Pair rows. |\n")
	require.NoFileExists(t, filepath.Join(root, "generated", "manual", "removed.md"))

	write("spec/manual/extra.md", page)
	require.ErrorContains(t, Generate(root), "extra.md: contents.yaml does not list the page")
}
