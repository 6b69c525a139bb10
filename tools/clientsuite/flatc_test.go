package clientsuite

import (
	"bufio"
	"context"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/tools/harness/effort"
	"nervix/tools/harness/launch"
)

const sessionSchema = "../../generated/session/session.fbs"

var publishedSchemas = []string{sessionSchema, "../../spec/guest/guest.fbs"}

func run(t *testing.T, program string, arguments ...string) {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		t.Skipf("%s is not installed", program)
	}
	output, err := exec.CommandContext(t.Context(), program, arguments...).CombinedOutput()
	require.NoError(t, err, "%s", output)
}

// flatc returns the folder of the code for a schema, and its files.
func flatc(t *testing.T, schema string, options ...string) (folder string, files []string) {
	folder = t.TempDir()
	run(t, "flatc", append(options, "-o", folder, schema)...)
	require.NoError(t, filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files = append(files, path)
		}
		return err
	}))
	require.NotEmpty(t, files)
	return folder, files
}

func TestFlatcWritesCodeThatCompiles(t *testing.T) {
	for language, compiler := range map[string][]string{
		"cpp":    {"g++", "-std=c++17", "-fsyntax-only", "-xc++"},
		"go":     {"go", "build"},
		"python": {"python3", "-m", "py_compile"},
	} {
		t.Run(language, func(t *testing.T) {
			for _, schema := range publishedSchemas {
				_, files := flatc(t, schema, "--"+language, "--gen-object-api")
				run(t, compiler[0], append(compiler[1:], files...)...)
			}
		})
	}
	// For Dart, flatc refuses a number that may be null.
	flatc(t, sessionSchema, "--dart")
}

var (
	// unscoped matches what cannot collide: strings, comments, members of something else, and associated types of Rust.
	unscoped = regexp.MustCompile(`(?s)"[^"\n]*"|//[^\n]*|/\*.*?\*/|(\.|::|\btype )\w+`)
	declared = regexp.MustCompile(`(?m)^((?:table|enum|union) |\s+)(\w+)( \{| :|:| \()`)
	word     = regexp.MustCompile(`\w+`)
	// harmless fields are named like a keyword that flatc escapes, like a local variable, or like the namespace.
	harmless = []string{"class", "key", "name", "offset", "session"}
)

// collisions returns the types and fields of a schema whose names flatc also uses for something of its own. It finds
// those words in the code for a copy of the schema, in which every name is marked.
func collisions(t *testing.T, schema, language string) (names []string) {
	text := regexp.MustCompile(`//.*`).ReplaceAllString(textOf(t, schema), "")
	marked := regexp.MustCompile(`\b[A-Z][a-z]`).ReplaceAllString(text, "Own$0")
	marked = regexp.MustCompile(`(?m)^ +(\w+:)`).ReplaceAllString(marked, "own$1")
	path := filepath.Join(t.TempDir(), "marked.fbs")
	require.NoError(t, os.WriteFile(path, []byte(marked), 0o600))
	// Fields are compared without case and underscores, because each language spells them in its own way.
	plain := func(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }
	types, fields := map[string]bool{}, map[string]bool{}
	_, files := flatc(t, path, "--"+language)
	for _, file := range files {
		for _, used := range word.FindAllString(unscoped.ReplaceAllString(textOf(t, file), ""), -1) {
			types[used] = true
			// Only C# gives its fields a capital.
			if capital := used[0] >= 'A' && used[0] <= 'Z'; capital == (language == "csharp") && used[0] != '_' {
				fields[plain(used)] = true
			}
		}
	}
	for _, found := range declared.FindAllStringSubmatch(text, -1) {
		name, isField := found[2], found[3] == ":"
		if isField && fields[plain(name)] && !slices.Contains(harmless, name) || !isField && types[name] {
			names = append(names, name)
		}
	}
	return names
}

func TestFlatcUsesNoNameOfASchema(t *testing.T) {
	for _, language := range []string{"java", "csharp", "kotlin", "rust"} {
		t.Run(language, func(t *testing.T) {
			for _, schema := range publishedSchemas {
				require.Empty(t, collisions(t, schema, language), `%s: rename them, in session.fbs with (was: "…")`, schema)
			}
		})
	}
	t.Run("known collisions are found", func(t *testing.T) {
		const released = "../../spec/released/session-3.fbs"
		require.Equal(t, []string{"Table", "table"}, collisions(t, released, "csharp"))
		require.Contains(t, collisions(t, released, "rust"), "Result")
	})
}

func TestFlatcCostsTheLibrariesNoName(t *testing.T) {
	renamed := regexp.MustCompile(`(\w+)(?:: \w+)? \(was: "(\w+)"`).FindAllStringSubmatch(textOf(t, sessionSchema), -1)
	require.NotEmpty(t, renamed)
	for _, path := range []string{"../typescript/src/wire.ts", "../python/nervix/wire.py"} {
		words := word.FindAllString(textOf(t, path), -1)
		for _, names := range renamed {
			require.False(t, slices.Contains(words, names[1]), "%s must go on saying %s, not %s", path, names[2], names[1])
		}
	}
}

func TestFlatcIsEnoughForAClient(t *testing.T) {
	folder, _ := flatc(t, sessionSchema, "--cpp")
	program := filepath.Join(folder, "client")
	run(t, "g++", "-std=c++17", "-I", folder, "-o", program, "testdata/client.cpp")

	binary, err := launch.Program("nervix-server", t.TempDir())
	require.NoError(t, err)
	address, err := launch.FreeAddress()
	require.NoError(t, err)
	_, port, err := net.SplitHostPort(address)
	require.NoError(t, err)
	// More batches than the window arrive only if the client gives credit.
	const batches, password = 5, "flatc"
	server, err := launch.Start(t.Context(), binary, t.TempDir(), "--console-listen", address, "--superuser-password", password, "--session-row-window", "2")
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, server.Stop()) })

	ctx, cancel := context.WithTimeout(t.Context(), effort.Patience)
	defer cancel()
	fingerprint := strings.TrimSpace(textOf(t, "../../generated/session/session.fingerprint"))
	client := func(password string, statements ...string) *exec.Cmd {
		command := exec.CommandContext(ctx, program, append([]string{port, fingerprint, "admin", "shop", strconv.Itoa(batches)}, statements...)...)
		command.Env = append(command.Environ(), "PASSWORD="+password)
		return command
	}
	for given, want := range map[string]string{"wrong": "authentication_failed: ", password: "unknown_domain: "} {
		output, err := client(given, "START;").CombinedOutput()
		require.Error(t, err)
		require.Contains(t, string(output), want)
	}

	subscriber := client(password, "CREATE DOMAIN shop;", "CREATE INGESTOR orders_in FROM ENDPOINT '/orders' DECODE JSON (id I64) INTO orders;",
		"CREATE SUBSCRIPTION s TO orders;", "START;")
	rows, err := subscriber.StdoutPipe()
	require.NoError(t, err)
	lines, err := subscriber.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, subscriber.Start())
	said := ""
	for scanner := bufio.NewScanner(lines); !strings.Contains(said, "starting domain") && scanner.Scan(); {
		said += scanner.Text() + "\n"
	}
	require.Contains(t, said, "created subscription 's' in domain 'shop'\n")
	for id := range batches {
		row := `{"id":` + strconv.Itoa(id) + `}`
		response, err := http.Post("http://"+server.HTTP+"/orders", "application/json", strings.NewReader(row))
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
		require.Equal(t, http.StatusOK, response.StatusCode, said)
		stream, err := ipc.NewReader(rows)
		require.NoError(t, err)
		require.True(t, stream.Next())
		received, err := stream.RecordBatch().MarshalJSON()
		require.NoError(t, err)
		require.JSONEq(t, "["+row+"]", string(received))
		require.False(t, stream.Next())
		stream.Release()
	}
	require.NoError(t, subscriber.Wait())
}
