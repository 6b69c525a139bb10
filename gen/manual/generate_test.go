package manual

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/gen/emit"
)

const (
	userPage      = "# Joins\n\nPair rows. And more.\n"
	developerPage = "# Design\n\nHow it is built.\n"
)

// tree is a repository whose manual has the page join for users, and the page design for developers.
type tree struct {
	t    *testing.T
	root string
}

func newTree(t *testing.T) tree {
	r := tree{t, t.TempDir()}
	r.limit(1000, 3)
	r.write("spec/manual/join.md", userPage)
	r.write("spec/manual/design.md", developerPage)
	return r
}

func (r tree) limit(words, cellWords int) {
	const lists = "groups: [{title: Recipes, pages: [join]}]\ndevelopers: [design]\n"
	r.write("spec/manual/contents.yaml", fmt.Sprintf("limits: {words: %d, cell_words: %d}\n%s", words, cellWords, lists))
}

func (r tree) write(name, text string) {
	path := filepath.Join(r.root, name)
	require.NoError(r.t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(r.t, os.WriteFile(path, []byte(text), 0o644))
}

func (r tree) published(name string) string {
	text, err := os.ReadFile(filepath.Join(r.root, "generated", "manual", name))
	require.NoError(r.t, err)
	return string(text)
}

func TestEveryPageIsListedAndPublished(t *testing.T) {
	r := newTree(t)
	r.write("generated/manual/removed.md", userPage)
	require.NoError(t, Generate(r.root))
	require.Equal(t, emit.PageHeader+userPage, r.published("join.md"))
	require.Contains(t, r.published("index.md"), "## Recipes\n\n- [Joins](join.md): Pair rows.\n")
	require.NoFileExists(t, filepath.Join(r.root, "generated", "manual", "removed.md"))

	r.write("spec/manual/extra.md", userPage)
	require.ErrorContains(t, Generate(r.root), "extra.md: contents.yaml does not list the page")

	r.write("spec/manual/contents.yaml", "groups: [{title: Recipes, pages: [join, join]}]\n")
	require.ErrorContains(t, Generate(r.root), "join.md: contents.yaml lists the page twice")

	r.write("spec/manual/contents.yaml", "groups: [{title: Recipes, pages: [missing]}]\n")
	require.ErrorContains(t, Generate(r.root), "missing.md")
}

func TestDevelopersHaveTheirOwnIndex(t *testing.T) {
	r := newTree(t)
	require.NoError(t, Generate(r.root))
	require.Equal(t, emit.PageHeader+developerPage, r.published("design.md"))
	require.Contains(t, r.published("developers.md"), "- [Design](design.md): How it is built.\n")
	require.Contains(t, r.published("index.md"), "](developers.md)")
	require.NotContains(t, r.published("index.md"), "design.md")
}

func TestTooManyWordsForUsersAreRefused(t *testing.T) {
	r := newTree(t)
	r.write("spec/manual/design.md", developerPage+strings.Repeat("uncounted ", 2000))
	require.NoError(t, Generate(r.root))
	words := len(strings.Fields(r.published("index.md") + r.published("join.md")))
	r.limit(words, 3)
	require.NoError(t, Generate(r.root))

	r.write("spec/manual/join.md", userPage+"Surplus.\n")
	require.ErrorContains(t, Generate(r.root), fmt.Sprintf("have %d words, and contents.yaml allows %d", words+1, words))
	require.Contains(t, r.published("join.md"), "Surplus.")
}

func TestLongCellsAreRefused(t *testing.T) {
	for _, name := range []string{"join.md", "design.md"} {
		t.Run(name, func(t *testing.T) {
			r := newTree(t)
			generate := func(text string) error {
				r.write("spec/manual/"+name, "# Title\n\nIntroduction.\n\n"+text)
				return Generate(r.root)
			}
			const head = "| A | B |\n| --- | --- |\n"
			require.NoError(t, generate(head+"| one two three | one two three |\n"))
			require.NoError(t, generate("```text\n| a sketch is no table |\n```\n"))
			require.EqualError(t, generate(head+"| one | one two three four |\n"), name+":7: a table cell has 4 words, and contents.yaml allows 3")
			require.ErrorContains(t, generate(head+`| one two \| four | one |`), "has 4 words")
			require.ErrorContains(t, generate("```text\n```\n"+head+"| one two three four | one |\n"), "has 4 words")
		})
	}
}

func TestTheChartShowsTheTablesOfTheBenchmarks(t *testing.T) {
	const page = "## Against <them>\n\n| Work | CPU: Nervix | Peer 2.1 | Ratio |\n| --- | --: | --: | --: |\n| `win` | **1.00** | 4.00 | 4.0 |\n| loss | 2.00 | 1.00 | 0.5 |\n" +
		"\n| Work | CPU | Memory | Records |\n| --- | --: | --: | --: |\n| other | 1 | 2 | 3 |\n"
	tables, err := comparisons(page)
	require.NoError(t, err)
	require.Equal(t, []comparison{{"Against <them>", "Peer 2.1", []bar{{"win", 1, 4}, {"loss", 2, 1}}}}, tables)
	drawn := string(chart(tables))
	require.Contains(t, drawn, "Against &lt;them&gt;")
	require.Regexp(t, `(?s)<rect x="360" y="\d+" width="116".*4.0× \(1.00 s, Peer 4.00 s\).*<rect x="302" y="\d+" width="58"`, drawn)

	_, err = comparisons(strings.Replace(page, "0.5", "2.0", 1))
	require.ErrorContains(t, err, "the ratio of 'loss' does not follow")
}
