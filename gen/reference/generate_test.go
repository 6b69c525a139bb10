package reference

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// pages writes every listed page below a new root.
func pages(t *testing.T) string {
	root := t.TempDir()
	directory := filepath.Join(root, "generated", "reference")
	require.NoError(t, os.MkdirAll(directory, 0o755))
	for _, group := range groups {
		for _, name := range group.pages {
			text := "<!-- generated -->\n\n# Page " + strings.TrimSuffix(name, ".md") + "\n\nIt is about\none. And more.\n"
			require.NoError(t, os.WriteFile(filepath.Join(directory, name), []byte(text), 0o644))
		}
	}
	return root
}

func TestIndexListsEveryPage(t *testing.T) {
	root := pages(t)
	require.NoError(t, Generate(root))
	first, err := os.ReadFile(filepath.Join(root, "generated", "reference", index))
	require.NoError(t, err)
	require.Contains(t, string(first), "| [Page language](language.md) | It is about one. |\n")
	require.NoError(t, Generate(root))
	second, err := os.ReadFile(filepath.Join(root, "generated", "reference", index))
	require.NoError(t, err)
	require.Equal(t, string(first), string(second))
}

func TestUnknownAndMissingPagesAreFaults(t *testing.T) {
	root := pages(t)
	extra := filepath.Join(root, "generated", "reference", "extra.md")
	require.NoError(t, os.WriteFile(extra, []byte("# Extra\n\nText.\n"), 0o644))
	require.ErrorContains(t, Generate(root), "extra.md: no group of the reference lists the page")
	require.NoError(t, os.Remove(extra))
	require.NoError(t, os.Remove(filepath.Join(root, "generated", "reference", "shapes.md")))
	require.ErrorContains(t, Generate(root), "shapes.md")
}

// Every page of the repository links only to files and headings that exist.
func TestLinksLeadSomewhere(t *testing.T) {
	anchors, links := map[string][]string{}, 0
	for _, path := range allPages(t) {
		for _, link := range linksOf(t, path) {
			links++
			name, anchor, anchored := strings.Cut(link, "#")
			target := path
			if name != "" {
				target = filepath.Join(filepath.Dir(path), name)
			}
			if _, err := os.Stat(target); !assert.NoError(t, err, "%s links to %s", path, link) || !anchored {
				continue
			}
			if anchors[target] == nil {
				anchors[target] = anchorsOf(t, target)
			}
			assert.True(t, slices.Contains(anchors[target], anchor), "%s links to %s, which has no such heading", path, link)
		}
	}
	require.Greater(t, links, 600)
}
