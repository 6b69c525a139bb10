package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
)

func reportOf(t *testing.T, events string) string {
	var out strings.Builder
	r := newReport(&out)
	_, err := io.Copy(r, iotest.OneByteReader(strings.NewReader(events)))
	require.NoError(t, err)
	r.sumUp()
	return out.String()
}

func TestSkipsAreNamedWithTheirPackage(t *testing.T) {
	text := reportOf(t, `{"Action":"output","Package":"nervix/a","Test":"TestOne","Output":"    a_test.go:1: chatter\n"}
{"Action":"pass","Package":"nervix/a","Test":"TestOne"}
{"Action":"output","Package":"nervix/a","Test":"TestTwo","Output":"    server.go:43: initdb is not installed\n"}
{"Action":"output","Package":"nervix/b","Test":"TestTwo","Output":"    server.go:43: initdb is not installed\n"}
{"Action":"skip","Package":"nervix/a","Test":"TestTwo"}
{"Action":"skip","Package":"nervix/b","Test":"TestTwo"}
{"Action":"pass","Package":"nervix/a","Elapsed":1}
{"Action":"pass","Package":"nervix/b","Elapsed":2}
{"Action":"skip","Package":"nervix/untested"}
`)
	require.NotContains(t, text, "chatter")
	require.Regexp(t, `slowest packages:\n +b +2.0s\n +a +1.0s\n`, text)
	require.Contains(t, text, "2 packages: 1 tests passed, 0 failed, 2 skipped\nskipped 2 in a, b: initdb is not installed: apt-get install postgresql\n")
}

func TestEveryKindOfFailureIsShown(t *testing.T) {
	text := reportOf(t, `{"Action":"build-output","ImportPath":"nervix/b","Output":"b.go:1: undefined\n"}
no JSON
{"Action":"output","Package":"nervix/a","Test":"TestWrong","Output":"    a_test.go:1: not equal\n"}
{"Action":"fail","Package":"nervix/a","Test":"TestWrong"}
{"Action":"output","Package":"nervix/a","Test":"TestHangs","Output":"panic: test timed out\n"}
{"Action":"output","Package":"nervix/a","Output":"goroutines leak\n"}
{"Action":"fail","Package":"nervix/a"}
`)
	for _, want := range []string{"undefined", "no JSON", "not equal", "timed out", "leak", "1 failed", "FAILED a TestWrong\nFAILED a\n"} {
		require.Contains(t, text, want)
	}
}

func TestTheSummaryRepeatsTheCause(t *testing.T) {
	text := reportOf(t, `{"Action":"output","Package":"nervix/a","Test":"TestOne","Output":"  \tError Trace:\ta_test.go:1\n  \tError:\tnot equal\n  a log\n"}
{"Action":"fail","Package":"nervix/a","Test":"TestOne"}
{"Action":"output","Package":"nervix/a","Test":"TestTwo","Output":"  > stdout x\n  FAIL: b.txtar:2: no match\n  a log\n"}
{"Action":"fail","Package":"nervix/a","Test":"TestTwo"}
`)
	_, summary, _ := strings.Cut(text, "skipped\n")
	require.Equal(t, "FAILED a TestOne\n  \tError Trace:\ta_test.go:1\n  \tError:\tnot equal\nFAILED a TestTwo\n  FAIL: b.txtar:2: no match\n", summary)
}

func TestAffected(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"low", "high", "high/testdata", "reader"} {
		require.NoError(t, os.Mkdir(name, 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(name, "doc.go"), nil, 0o600))
	}
	const listed = `nervix/low fmt
nervix/high nervix/low
nervix/cmd/nervix-server nervix/high nervix/low
nervix/reader
nervix/reader_test [nervix/reader.test] nervix/tools/harness/launch
nervix/tools/gate/imports
`
	for file, want := range map[string]string{
		"":                    "",
		"low/a.go":            "low high cmd/nervix-server reader tools/gate/imports",
		"low/a_test.go":       "low tools/gate/imports",
		"high/testdata/a.txt": "high reader tools/gate/imports",
		"high/embedded/a.txt": "high cmd/nervix-server reader tools/gate/imports",
		"spec/a.yaml":         "reader tools/gate/imports",
		"go.mod":              "low high cmd/nervix-server reader tools/gate/imports",
	} {
		require.Equal(t, want, strings.Join(affected(strings.Fields(file), []string{"reader/a_test.go"}, listed), " "), file)
	}
}
