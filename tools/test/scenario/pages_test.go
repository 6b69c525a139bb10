package scenario

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// repository is the root of the module.
const repository = "../../.."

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
	// setupPattern matches the commands that a test must not run, because they change the machine or a module.
	setupPattern = regexp.MustCompile(`^(export PATH=|git clone |go mod |systemctl |systemd-sysusers$|docker )`)
	// examplePattern finds commands and statements, which a picture must not hide from the test.
	examplePattern    = regexp.MustCompile(`(?m)^\$ |^[A-Z]+ .*;$`)
	valuesPattern     = regexp.MustCompile(`(?m)^\| Expression \| Gives \|.*\n.*\n((?:\|.*\n)+)`)
	expressionPattern = regexp.MustCompile("^\\| `([^`]+)` \\| `([^`]+)` \\|")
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
	paths := []string{"README.md", "generated/reference/functions.md"}
	for _, source := range sources {
		paths = append(paths, "generated/manual/"+filepath.Base(source))
	}
	for _, path := range paths {
		t.Run(strings.TrimPrefix(path, "generated/manual/"), func(t *testing.T) {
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
	r.startBrokers(page)
	var graphs, pictures []string
	for _, b := range blocksOf(t, page) {
		switch {
		case b.language == "console":
			r.console(b.text)
		case b.language == "output":
			r.terminals[len(r.terminals)-1].shown += b.text
			r.awaitTerminals()
		case b.language == "mermaid":
			pictures = append(pictures, b.text)
		case b.language == "sh":
			requireSetup(t, b.text)
		case strings.HasPrefix(b.file, "tools/"):
			require.Equal(t, textOf(t, b.file), b.text, "the page shows a file of the repository")
		case b.file != "":
			r.save(b.file, r.withOwnBrokers(b))
			if filepath.Ext(b.file) == ".nspl" && !strings.Contains(page, "$ nervix-cli apply "+b.file) {
				graphs = append(graphs, b.file)
			}
		case b.language == "text":
			require.NotRegexp(t, examplePattern, b.text, "an example belongs in a block that is run")
		default:
			t.Fatalf("the block is neither a named file, nor console, output, sh, mermaid or text:\n%s", b.text)
		}
	}
	r.awaitTerminals()
	for _, picture := range pictures { // last, because a picture may stand before its file
		command, drawn, _ := strings.Cut(picture, "\n")
		require.Regexp(t, `^%% nervix-cli graph `, command, "a picture begins with the command that draws it")
		r.console("$ " + strings.TrimPrefix(command, "%% ") + "\n" + drawn)
	}
	for _, table := range valuesPattern.FindAllStringSubmatch(page, -1) {
		r.evaluate(table[1])
	}
	for _, graph := range graphs {
		if !r.serving {
			r.console("$ nervix-server\n…\n")
		}
		r.console("$ nervix-cli apply " + graph + " --yes\n…\n")
	}
}

// evaluate computes the expressions of a table in one run, and compares each with the JSON beside it.
func (r *reader) evaluate(table string) {
	r.save("one.jsonl", `{"numbers":[3,1,8]}`)
	command := r.shell(r.t.Context(), `exec nervix-cli run one.jsonl "$@"`)
	command.Args = append(command.Args, "sh")
	var rows [][]string
	for line := range strings.Lines(table) {
		row := expressionPattern.FindStringSubmatch(line)
		require.NotNil(r.t, row, "the line has no expression with a value: %s", line)
		command.Args = append(command.Args, "--set", fmt.Sprintf("v%d = %s", len(rows), strings.ReplaceAll(row[1], `\|`, "|")))
		rows = append(rows, row)
	}
	output, err := command.CombinedOutput()
	require.NoError(r.t, err, "%s", output)
	var values map[string]json.RawMessage
	require.NoError(r.t, json.Unmarshal(output, &values), "%s", output)
	for i, row := range rows {
		value, present := values[fmt.Sprintf("v%d", i)]
		if !present {
			value = []byte("null")
		}
		assert.Equal(r.t, row[2], string(value), row[1])
	}
}

// requireSetup checks the commands that a test cannot run, because they build, test or install the programs.
func requireSetup(t *testing.T, text string) {
	for line := range strings.Lines(text) {
		line, _, _ = strings.Cut(line, "#")
		for command := range strings.SplitSeq(strings.TrimSpace(line), " && ") {
			if setupPattern.MatchString(command) {
				continue
			}
			found := makePattern.FindStringSubmatch(command)
			require.NotNil(t, found, "%q belongs in a console block, where it is run", command)
			requireTarget(t, found[1])
		}
	}
}

func requireTarget(t *testing.T, target string) {
	require.True(t, strings.Contains(textOf(t, "Makefile"), "\n"+target+":"), "the Makefile has no target %s", target)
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
