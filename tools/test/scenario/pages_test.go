package scenario

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// repository is the root of the module.
const repository = "../../.."

// fragmentary are the pages whose blocks are no whole examples.
var fragmentary = []string{
	"access", "benchmarks", "client", "cluster", "endpoints", "event-time", "files", "installing", "kafka", "limits", "store", "testing", "upgrading",
}

// block is a fenced block of a page.
type block struct {
	language, text string
	// file is the name under which a reader saves the block; empty if the page gives none.
	file string
}

var (
	fencePattern   = regexp.MustCompile("(?ms)(?:`([^`\\s]+)`:\n\n)?^```(\\w*)\n(.*?)^```$")
	makePattern    = regexp.MustCompile(`^make ([a-z-]+)( [A-Z]+=\S+)*$`)
	mentionPattern = regexp.MustCompile("`make ([a-z-]+)")
	metricPattern  = regexp.MustCompile("`nervix_[a-z_]+`")
)

func textOf(t *testing.T, path string) string {
	text, err := os.ReadFile(filepath.Join(repository, path))
	require.NoError(t, err)
	return string(text)
}

func blocksOf(t *testing.T, page string) (blocks []block) {
	for _, found := range fencePattern.FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, block{file: found[1], language: found[2], text: found[3]})
	}
	require.Equal(t, 2*len(blocks), strings.Count(page, "```"), "a block is indented or not closed")
	return blocks
}

// TestPages does what a reader of the README and of each page of the manual would do.
func TestPages(t *testing.T) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	t.Parallel()
	sources, err := filepath.Glob(filepath.Join(repository, "spec/manual/*.md"))
	require.NoError(t, err)
	require.NotEmpty(t, sources)
	paths := []string{"README.md"}
	for _, source := range sources {
		if name := filepath.Base(source); !slices.Contains(fragmentary, strings.TrimSuffix(name, ".md")) {
			paths = append(paths, "generated/manual/"+name)
		}
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			follow(t, textOf(t, path))
		})
	}
}

func follow(t *testing.T, page string) {
	for _, found := range mentionPattern.FindAllStringSubmatch(page, -1) {
		requireTarget(t, found[1])
	}
	for _, metric := range metricPattern.FindAllString(page, -1) {
		require.True(t, strings.Contains(textOf(t, "generated/reference/metrics.md"), metric), "there is no metric %s", metric)
	}
	r := newReader(t)
	var graphs []block
	for _, b := range blocksOf(t, page) {
		switch {
		case b.language == "console":
			r.console(b.text)
		case b.language == "sh":
			requireBuildSteps(t, b.text)
		case b.file != "":
			r.save(b.file, b.text)
			if filepath.Ext(b.file) == ".nspl" {
				graphs = append(graphs, b)
			}
		default:
			t.Fatalf("the block is neither a named file, nor console, nor sh:\n%s", b.text)
		}
	}
	r.awaitTerminals()
	for _, graph := range graphs {
		require.False(t, strings.Contains(graph.text, "CREATE CLIENT") && strings.Contains(graph.text, "START;"),
			"%s would connect to a broker that the test does not own", graph.file)
		r.console("$ nervix-server\n…\n$ nervix-cli apply " + graph.file + " --yes\n…\n")
	}
}

// requireBuildSteps checks the commands that a test cannot run, because they build or test the repository itself.
func requireBuildSteps(t *testing.T, text string) {
	for line := range strings.Lines(text) {
		line, _, _ = strings.Cut(line, "#")
		for step := range strings.SplitSeq(strings.TrimSpace(line), " && ") {
			if step == "git clone ADDRESS nervix" || step == "cd nervix" {
				continue
			}
			found := makePattern.FindStringSubmatch(step)
			require.NotNil(t, found, "%q belongs in a console block, where it is run", step)
			requireTarget(t, found[1])
		}
	}
}

func requireTarget(t *testing.T, target string) {
	require.True(t, strings.Contains(textOf(t, "Makefile"), "\n"+target+":"), "the Makefile has no target %s", target)
}

// The README runs the file.
func TestPageOnTestingShowsTheTestOfTheDemo(t *testing.T) {
	example := blocksOf(t, textOf(t, "generated/manual/testing.md"))[0]
	require.Equal(t, textOf(t, "tools/demo/orders_test.yaml"), example.text)
}

func TestShownOutputIsComparedWhole(t *testing.T) {
	for _, c := range []struct {
		shown, got string
		fits       bool
	}{
		{"a\n", "a\n", true},
		{"a\n", "a\nb\n", false},
		{"b\n", "a\nb\n", false},
		{"", "a\n", false},
		{"a.\n", "ab\n", false},
		{"a\n…\nd\n", "a\nb\nc\nd\n", true},
		{"a\n…\nd\n", "a\nb\n", false},
		{"a … d\n", "a b\nc d\n", false},
	} {
		require.Equal(t, c.fits, fits(c.shown, c.got), "%q and %q", c.shown, c.got)
	}
}
