package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAParameterThatNoScriptHasIsRefused(t *testing.T) {
	const graph = "CREATE DOMAIN d; CREATE INGESTOR i FROM ENDPOINT '/i' DECODE JSON (n I64) INTO r WHERE n > ${least:number};"
	const tests = "tests: [{in: [{n: 2}], out: [{n: 2}]}]"
	d := newDesk(t, map[string]string{
		"a.nspl": graph, "a_test.yaml": "parameters: {least: 1}\n" + tests, "b.nspl": strings.Replace(graph, "${least:number}", "1", 1), "b_test.yaml": tests,
		"wrong/a.nspl": graph, "wrong/a_test.yaml": "parameters: {least: 1, most: 2}\n" + tests,
	})
	for _, command := range []string{"check", "run", "apply", "test"} {
		_, errs := d.ends(2, "", command, "a.nspl", "--param", "least=1", "--param", "laest=5")
		require.Contains(t, errs, "--param names 'laest', which is no parameter of the script; did you mean 'least'?", command)
	}
	d.ends(0, "", "check", "b.nspl", "a.nspl", "--param", "least=1")
	d.ends(0, "", "test", "b.nspl", "a.nspl", "--param", "least=0")
	out, _ := d.ends(2, "", "test", "wrong")
	require.Contains(t, out, "the test file names 'most', which is no parameter of the script; it has least")
}

func TestAFieldThatTheFileOfAHashMapLacksIsTold(t *testing.T) {
	const graph = `CREATE RESOURCE tables; UPLOAD RESOURCE tables VERSION 'tables';
		CREATE HASH MAP towns KEY id FROM RESOURCE tables PATH 'towns' DECODE FORMAT (id I64, contry STRING OPTIONAL, note STRING OPTIONAL);
		CREATE INGESTOR i FROM ENDPOINT '/i' DECODE JSON (n I64) INTO r;`
	const told = "field 'contry' of hash map 'towns' is always null, because no record of file 'towns' has it"
	for name, file := range map[string]struct{ format, text, nearest string }{
		"a table":  {"CSV", "id,Country,Note\n1,fr,\n", "Country"},
		"an array": {"JSON", `[{"id":1,"note":null},{"id":2,"country":"fr"}]`, "country"},
		"lines":    {"JSON", `{"id":1,"Contry":"fr"}` + "\n" + `{"id":2,"note":"a"}`, "Contry"},
	} {
		t.Run(name, func(t *testing.T) {
			d := newDesk(t, map[string]string{"a.nspl": strings.Replace(graph, "FORMAT", file.format, 1), "tables/towns": file.text})
			for _, command := range []string{"check", "run"} {
				_, errs := d.ends(0, "", command, "a.nspl")
				require.Contains(t, errs, told)
				require.Contains(t, errs, "did you mean '"+file.nearest+"'?")
				require.NotContains(t, errs, "field 'note'")
			}
		})
	}
}
