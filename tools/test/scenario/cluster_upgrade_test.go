package scenario

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/tools/harness/localcluster"
)

// releasedPrograms returns the directory with the programs of the release that make compat upgrades from, and its number.
// An upgrade raises the release of the cluster only if this build has a higher number; see spec/released/README.md.
func releasedPrograms(t *testing.T) (directory string, number int) {
	number, err := strconv.Atoi(os.Getenv("TEST_RELEASE"))
	if err != nil {
		t.Skip("needs a release: make compat")
	}
	return os.Getenv("TEST_RELEASED"), number
}

// TestRollingUpgrade replaces the nodes of a released cluster one by one. In each mixture each build leads in turn,
// and rows, drains and a STOP cross all three nodes. One domain takes rows and one window stays open all the while,
// also when the release of the cluster is raised. Another domain is stopped, with a row that START RESUME keeps.
func TestRollingUpgrade(t *testing.T) {
	released, release := releasedPrograms(t)
	config := lasting
	config.Binaries = released
	c := startCluster(t, config)
	// Every node takes a row before the upgrade, after each of its three steps, and when the owner of the window has lost its disk.
	const counted = 15
	totals := newOutlet(t)
	c.on(c.Nodes[1], totals.client(), createRelay("totals"), fmt.Sprintf(
		"CREATE WINDOW PROCESSOR total FROM rows WIDTH %d MESSAGES STEP %[1]d MESSAGES UNBRANCHED TO totals SET id = sum(input.id) ON MESSAGE ERROR LOG;", counted))
	c.on(c.Nodes[0], clauses.Replace("CREATE EMITTER totals FROM totals $POST $FLUSH ON GENERAL ERROR LOG;"))
	posted := 0
	count := func() {
		for _, n := range c.Nodes {
			// One bit for each row, so that the total tells which is missing.
			c.posts(n, "/rows", string(oneRow(1<<posted)), http.StatusOK)
			posted++
		}
	}
	count()
	resting := c.in(t, "resting")
	resting.allow(12 * patience)
	resting.run("CREATE DOMAIN resting;", restingGraph, "START;")
	resting.posts(c.Nodes[0], "/resting", string(oneRow(7)), http.StatusOK)
	resting.run("STOP;")
	resting.keepsToRelease(release)
	load := c.in(t, "through").startLine(acked, c.Nodes[0], c.Nodes[1], c.Nodes[2]).startRows(c.Nodes, c.Nodes)

	// A leader that stops hands over to the first of the others, so the first two nodes must differ in each mixture.
	for upgraded, n := range []*localcluster.Node{c.Nodes[0], c.Nodes[2], c.Nodes[1]} {
		n.Binaries = binaries
		c.restart(n)
		load.flows()
		if upgraded < 2 {
			c.showsRelease(n, release)
			warned := strings.Contains(strings.Join(c.status(n).Sections["warnings"], "\n"), "are upgraded or dropped: ")
			require.Equal(t, release < state.ReleaseOfBuild, warned)
			c.part(fmt.Sprintf("new%d_%s", upgraded+1, leading(c.settle())), alterationsLoseNoRow)
			resting.keepsToRelease(release)
			c.electOtherBuild()
			resting.keepsToRelease(release)
			load.flows()
			c.part(fmt.Sprintf("new%d_%s", upgraded+1, leading(c.settle())), alterationsLoseNoRow)
		}
		count()
	}

	for _, n := range c.Nodes {
		c.showsRelease(n, state.ReleaseOfBuild)
	}
	resting.resumes()
	resting.run(newStatement)
	resting.posts(c.Nodes[0], "/resting", string(oneRow(8)), http.StatusOK)
	var replicated []string
	c.shows(c.Nodes[1], "a replica of the window", func(s localcluster.Status) bool {
		replicated = regexp.MustCompile(`name=total owner=(\S+) .* holders=\S+,\S+`).FindStringSubmatch(strings.Join(s.Sections["schedule"], "\n"))
		return replicated != nil
	})
	c.must(c.Node(replicated[1]).Wipe())
	c.startAll()
	load.flows()
	count()

	missing, _ := load.end()
	require.Empty(t, missing, "missing of %d rows", load.last.Load())
	c.run("STOP;")
	require.Equal(t, map[int]int{1<<counted - 1: 1}, line{c, totals}.arrived())

	if release == state.ReleaseOfBuild {
		return
	}
	// The way back is closed now, and the node says so.
	late := c.Nodes[1]
	c.must(late.Wipe())
	late.Binaries = released
	c.must(late.Start())
	c.must(c.Until(c.ctx, func() error {
		if !strings.Contains(late.Output(), "uses another wire contract") {
			return errors.New("the node of the former release is not refused")
		}
		return nil
	}))
}

// TestRollingUpgradeLetsANodeGoBack has a node of the release take its whole state from a snapshot of this build.
func TestRollingUpgradeLetsANodeGoBack(t *testing.T) {
	released, release := releasedPrograms(t)
	config := localcluster.Config{Binaries: released, Settings: maps.Clone(lasting.Settings)}
	config.Settings["snapshot-log-entries"] = "100"
	c := startCluster(t, config)
	for _, n := range c.Nodes[:2] {
		n.Binaries = binaries
		c.restart(n)
	}
	if c.settle().Binaries != binaries {
		c.electOtherBuild()
	}
	leader := c.settle()
	c.run(createRelay("totals"))
	for before := c.status(leader).Applied; c.status(leader).Applied < before+150; {
		c.run(slices.Repeat([]string{createRelay("passing"), "DROP RELAY passing;"}, 5)...)
	}

	back := c.Running(leader, c.Nodes[2])[0]
	c.must(back.Wipe())
	back.Binaries = released
	require.Same(t, leader, c.startAll())
	c.holds(c.Nodes, "totals")
	c.takes(c.Nodes...)
	c.showsRelease(leader, release)
}

// TestRollingUpgradeKeepsArchivesAtTheReleaseOfTheCluster lets the release restore what an upgraded leader has backed up.
func TestRollingUpgradeKeepsArchivesAtTheReleaseOfTheCluster(t *testing.T) {
	released, release := releasedPrograms(t)
	config := lasting
	config.Binaries = released
	c := startCluster(t, config)
	c.Nodes[0].Binaries = binaries
	c.restart(c.Nodes[0])
	if c.settle().Binaries != binaries {
		c.electOtherBuild()
	}
	c.on(c.Nodes[0], latestOf("latest"))
	c.run(keptGraph)
	c.fill(0, 10)
	file, report := c.backUp(backUpAll)
	require.EqualValues(t, release, report.Release)

	const restore = "RESTORE CLUSTER FROM 'x' RESUME ON EXISTING USER REPLACE;"
	if release < state.ReleaseOfBuild {
		newer, _ := addCluster(t, alone).backUp(backUpAll)
		result, err := c.session(client.Config{}).Restore(c.ctx, restore, bytes.NewReader(newer))
		c.must(err)
		require.ErrorIs(t, result.Err(), failure.CodeReleasePending)
	}

	config = alone
	config.Binaries = released
	former := addCluster(t, config)
	former.run("STOP;", "DROP DOMAIN served;")
	former.restore(restore, file)
	former.materialized("latest", `{"id":9}`)
	former.keeps(10)
}

const restingGraph = "CREATE INGESTOR resting FROM ENDPOINT '/resting' DECODE JSON (id I64) INTO latest MATERIALIZED;"

// cli runs the client of this build against the leader.
func (c *running) cli(input string, arguments ...string) (string, error) {
	arguments = append([]string{"--address", c.settle().Session, "--domain", c.domain}, arguments...)
	command := exec.CommandContext(c.ctx, filepath.Join(binaries, "nervix-cli"), arguments...)
	command.Stdin = strings.NewReader(input)
	output, err := command.CombinedOutput()
	return string(output), err
}

// resumes starts the domain, and expects that the relay has kept its row.
func (c *running) resumes() {
	c.t.Helper()
	output, err := c.cli(restingGraph+"START;", "apply", "--keep-state", "--yes", "-")
	require.NoError(c.t, err, output)
	require.Contains(c.t, strings.Join(c.run("SHOW RELAY latest MATERIALIZED STATE;"), "\n"), `{"id":7}`)
}

// newStatement has a clause that the last release lacks. It extends restingGraph.
const newStatement = "CREATE WINDOW PROCESSOR hourly FROM latest WIDTH 1h ALIGNED TIMESTAMP AT END INTO hourly SET n = count(*);"

// keepsToRelease expects that START RESUME works, and that newStatement waits for the raise, whichever build leads.
// It leaves the domain stopped.
func (c *running) keepsToRelease(release int) {
	c.t.Helper()
	c.resumes()
	c.run("STOP;")
	if release == state.ReleaseOfBuild {
		return
	}
	for _, arguments := range [][]string{{"apply", "--yes", "-"}, {"-c", newStatement}} {
		output, err := c.cli(restingGraph+newStatement, arguments...)
		require.Error(c.t, err)
		require.Contains(c.t, output, "release_pending")
	}
	for _, n := range c.Nodes {
		if n.Binaries == binaries {
			s := c.session(client.Config{Address: n.Session})
			refused(c.t, c.ctx, s, newStatement, failure.CodeReleasePending)
			s.Close(c.ctx)
		}
	}
}

func (c *running) showsRelease(n *localcluster.Node, release int) {
	c.t.Helper()
	line := fmt.Sprint("raft.cluster_release: ", release)
	c.shows(n, line, func(s localcluster.Status) bool { return slices.Contains(s.Sections["raft"], line) })
}

func leading(leader *localcluster.Node) string {
	if leader.Binaries == binaries {
		return "today_leads"
	}
	return "release_leads"
}

// electOtherBuild restarts leaders until one of the other build has won.
func (c *running) electOtherBuild() {
	leader := c.settle()
	for former := leader.Binaries; leader.Binaries == former; leader = c.settle() {
		c.restart(leader)
	}
}
