package ledger

import (
	"io/fs"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

var (
	root    = os.DirFS("../../..")
	scanned = sync.OnceValues(func() (Repository, error) { return Scan(root) })
)

func eachLedger(t *testing.T, visit func(path string, rows []Row)) {
	paths, err := fs.Glob(root, "spec/acceptance/*.tsv")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		rows, err := Read(root, path)
		require.NoError(t, err)
		require.NotEmpty(t, rows, path)
		visit(path, rows)
	}
}

func TestLedgersAreTrue(t *testing.T) {
	repository, err := scanned()
	require.NoError(t, err)
	var all []Row
	eachLedger(t, func(path string, rows []Row) {
		all = append(all, rows...)
		count, open := map[string]int{}, map[string]int{}
		for _, row := range rows {
			for _, fault := range row.Faults(repository.Tests) {
				t.Errorf("%s:%d: %s %s", path, row.Line, row.ID, fault)
			}
			if count[row.Status]++; row.Status == Open {
				open[row.Nodes]++
			}
		}
		t.Logf("%s: %d rows, %d shown, %d replaced, %d open for one node, %d open for several",
			path, len(rows), count[Shown], count[Replaced], open[One], open[Several])
	})
	decisions, err := fs.ReadFile(root, "spec/manual/decisions.md")
	require.NoError(t, err)
	require.Empty(t, Mismatches(all, string(decisions)))
}

func TestCitedRequirementsExist(t *testing.T) {
	repository, err := scanned()
	require.NoError(t, err)
	known := map[string]bool{}
	eachLedger(t, func(_ string, rows []Row) {
		for _, row := range rows {
			known[row.ID] = true
		}
	})
	for id, file := range repository.Cited {
		if !known[id] {
			t.Errorf("%s cites %s, which no ledger holds", file, id)
		}
	}
}

func TestRules(t *testing.T) {
	tests := map[string]Test{"alone": {}, "three": {StartsCluster: true}}
	require.Empty(t, Row{Nodes: Several, Status: Shown, Tests: []string{"alone", "three"}}.Faults(tests))
	for want, row := range map[string]Row{
		"does not exist":           {Nodes: One, Status: Shown, Tests: []string{"gone"}},
		"shown by no test":         {Nodes: One, Status: Shown},
		"starts a cluster":         {Nodes: Several, Status: Shown, Tests: []string{"alone"}},
		"speaks of 'follower'":     {Nodes: One, Status: Shown, Tests: []string{"alone"}, Requirement: "A follower redirects."},
		"must say 'Waits for":      {Nodes: One, Status: Open},
		"names an issue":           {Nodes: One, Status: Open, Note: "Waits for #1."},
		"must say 'Replaced by":    {Nodes: One, Status: Replaced},
		"replaced and names tests": {Nodes: One, Status: Replaced, Tests: []string{"alone"}, Note: "Replaced by A-1."},
		"neither shown, open nor":  {Nodes: One, Status: "done"},
		"neither one nor several":  {Nodes: "3", Status: Open, Note: "Waits for failover."},
	} {
		faults := row.Faults(tests)
		require.Len(t, faults, 1, want)
		require.Contains(t, faults[0], want)
	}
}

func TestRowsMustFitEachOtherAndTheDepartures(t *testing.T) {
	const page = "CC-002\n## Departures from the specification\n| CC-001 CC-003 |\n## Glossary\nCC-002"
	require.Equal(t, []string{
		"CC-002 must say 'Departs.' exactly if the table of departures names it",
		"CC-003 must say 'Departs.' exactly if the table of departures names it",
		"CC-003 has the words of CC-001; let one replace the other",
		"CC-005 is replaced by CC-004, which is no shown row",
	}, Mismatches([]Row{
		{ID: "CC-001", Requirement: "A.", Status: Shown, Note: "Departs. Why."},
		{ID: "CC-002", Requirement: "B.", Status: Shown, Note: "Departs. Why."},
		{ID: "CC-003", Requirement: "A", Status: Shown, Note: "Reworded. Why."},
		{ID: "CC-004", Requirement: "A.", Status: Replaced, Note: "Replaced by CC-001."},
		{ID: "CC-005", Requirement: "C.", Status: Replaced, Note: "Replaced by CC-004."},
	}, page))
}

func TestScan(t *testing.T) {
	repository, err := Scan(fstest.MapFS{
		"p/p_test.go":   {Data: []byte("package p\nfunc TestOne() { /* startCluster() */ }\nfunc TestThree() { startCluster() }")},
		"p/apart.txtar": {Data: []byte("server start a\nserver start b\n")},
		"p/three.txtar": {Data: []byte("# CC-001\ncluster start a b c\n")},
	})
	require.NoError(t, err)
	require.Equal(t, map[string]Test{"p.TestOne": {}, "p.TestThree": {true}, "p/apart.txtar": {}, "p/three.txtar": {true}}, repository.Tests)
	require.Equal(t, map[string]string{"CC-001": "p/three.txtar"}, repository.Cited)
}

func TestPartsOfATestHaveNames(t *testing.T) {
	repository, err := Scan(fstest.MapFS{"p/p_test.go": {Data: []byte(`package p
		func TestA() { startCluster().part("one", f); t.Run("and two", f); t.Log("none", f) }
		func TestB() { _, _ = map[string]int{"key": 1}, []row{{"first", "none"}} }`)}})
	require.NoError(t, err)
	require.Equal(t, map[string]Test{
		"p.TestA": {true}, "p.TestA/one": {true}, "p.TestA/and_two": {true}, "p.TestB": {}, "p.TestB/key": {}, "p.TestB/first": {},
	}, repository.Tests)
}

func TestSimulatedNodesCountOnlyInTheirPackage(t *testing.T) {
	test := &fstest.MapFile{Data: []byte("package p\nfunc TestThree() { trio() }")}
	repository, err := Scan(fstest.MapFS{"p/p_test.go": test, "tools/test/simulation/p_test.go": test})
	require.NoError(t, err)
	require.Equal(t, map[string]Test{"p.TestThree": {}, "tools/test/simulation.TestThree": {true}}, repository.Tests)
}

func TestReadReportsMalformedLines(t *testing.T) {
	const row = "A-1\ts\tr\tc\tone\tshown\tx.TestX\t-\n"
	_, err := Read(fstest.MapFS{"a.tsv": {Data: []byte(strings.Join(columns, "\t") + "\n" + row + row + "A-2\ts\tr\n")}}, "a.tsv")
	require.EqualError(t, err, "a.tsv:3: A-1 stands in line 2 already\na.tsv:4: a row has 8 cells, with - in empty ones")
}
