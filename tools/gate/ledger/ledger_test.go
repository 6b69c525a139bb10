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
	eachLedger(t, func(path string, rows []Row) {
		open := map[string]int{}
		for _, row := range rows {
			for _, fault := range row.Faults(repository.Tests) {
				t.Errorf("%s:%d: %s %s", path, row.Line, row.ID, fault)
			}
			if row.Status == Open {
				open[row.Nodes]++
			}
		}
		t.Logf("%s: %d rows, %d shown, %d open for one node, %d open for several",
			path, len(rows), len(rows)-open[One]-open[Several], open[One], open[Several])
	})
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
		"does not exist":          {Nodes: One, Status: Shown, Tests: []string{"gone"}},
		"shown by no test":        {Nodes: One, Status: Shown},
		"starts a cluster":        {Nodes: Several, Status: Shown, Tests: []string{"alone"}},
		"speaks of 'follower'":    {Nodes: One, Status: Shown, Tests: []string{"alone"}, Requirement: "A follower redirects."},
		"must say 'Waits for":     {Nodes: One, Status: Open},
		"names an issue":          {Nodes: One, Status: Open, Note: "Waits for #1."},
		"neither shown nor open":  {Nodes: One, Status: "done"},
		"neither one nor several": {Nodes: "3", Status: Open, Note: "Waits for failover."},
	} {
		faults := row.Faults(tests)
		require.Len(t, faults, 1, want)
		require.Contains(t, faults[0], want)
	}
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
