package reference

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	anchorPattern  = regexp.MustCompile(`<a id="([^"]+)"></a>`)
	headingPattern = regexp.MustCompile(`(?m)^#+ (.+)$`)
	linkPattern    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	unlinked       = regexp.MustCompile("[^a-z0-9 _-]")
)

// allPages lists the pages of the repository. The sources of the manual count in their published form, which has the index.
func allPages(t *testing.T) (paths []string) {
	root := filepath.Join("..", "..")
	foreign := []string{".git", "bin", "dist", "node_modules", "testdata"}
	require.NoError(t, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (slices.Contains(foreign, entry.Name()) || path == filepath.Join(root, "spec", "manual")):
			return filepath.SkipDir
		case filepath.Ext(path) == ".md":
			paths = append(paths, path)
		}
		return nil
	}))
	return paths
}

// anchorsOf lists what links into a page can name: its anchors and its headings.
func anchorsOf(t *testing.T, path string) []string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	var anchors []string
	for _, found := range anchorPattern.FindAllStringSubmatch(string(text), -1) {
		anchors = append(anchors, found[1])
	}
	for _, found := range headingPattern.FindAllStringSubmatch(string(text), -1) {
		heading := unlinked.ReplaceAllString(strings.ToLower(found[1]), "")
		anchors = append(anchors, strings.ReplaceAll(heading, " ", "-"))
	}
	return anchors
}

// linksOf lists the targets of a page's links.
func linksOf(t *testing.T, path string) []string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	var links []string
	for _, found := range linkPattern.FindAllStringSubmatch(string(text), -1) {
		links = append(links, found[1])
	}
	return links
}
