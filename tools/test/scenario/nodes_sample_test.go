package scenario

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	clusterSize   = flag.Int("nodes", 1, "number of nodes of every server that a scenario starts")
	drawSeed      = flag.Uint64("draws", 0, "seed of the nodes that take requests, and of -sample; 0 draws one")
	givenReplicas = flag.Int("replicas", -1, "replica count of the clusters of -nodes; -1 draws 0 or 1 for each scenario")
	sampled       = flag.Bool("sample", false, "run only the scenarios that the change touches and a tenth of the others")
)

// beginDraws settles the seed, and prints it if anything depends on it.
func beginDraws() error {
	switch {
	case *clusterSize < 1 || *clusterSize > 9:
		return errors.New("-nodes must lie between 1 and 9")
	case *clusterSize > 1 && *update:
		return errors.New("-update needs one node, which gives the expected output")
	case *drawSeed == 0:
		*drawSeed = 1 + rand.Uint64N(1_000_000)
	}
	if *clusterSize > 1 || *sampled {
		fmt.Printf("scenarios run with -nodes %d -draws %d\n", *clusterSize, *drawSeed)
	}
	return nil
}

// diceOf returns the random numbers of a name. They do not depend on what else runs.
func diceOf(seed uint64, name string) *rand.Rand {
	hash := fnv.New64a()
	hash.Write([]byte(name))
	return rand.New(rand.NewPCG(seed, hash.Sum64()))
}

// replicasOf returns the replica count of the clusters of a script.
func replicasOf(seed uint64, script string) int {
	if *givenReplicas >= 0 {
		return *givenReplicas
	}
	return diceOf(seed, "replicas of "+script).IntN(2)
}

// scripts lists the files of a directory below testdata that are to run.
func scripts(t *testing.T, directory string) []string {
	all, err := filepath.Glob(filepath.Join("testdata", directory, "*.txtar"))
	require.NoError(t, err)
	require.NotEmpty(t, all)
	if *sampled {
		all = sample(all, touched("."), *drawSeed)
		t.Log("the sample is", all)
	}
	if *partitions > 1 {
		return withPartitions(t, all)
	}
	return all
}

// sample returns the files that are touched and a tenth of the others, rounded up.
func sample(all, touched []string, seed uint64) (chosen []string) {
	var others []string
	for _, file := range all {
		if slices.Contains(touched, file) {
			chosen = append(chosen, file)
		} else {
			others = append(others, file)
		}
	}
	// Each file draws its own lot, so that a new or touched one does not change the whole sample.
	slices.SortFunc(others, func(a, b string) int { return cmp.Compare(diceOf(seed, a).Uint64(), diceOf(seed, b).Uint64()) })
	return append(chosen, others[:(len(others)+9)/10]...)
}

// touched lists the files below a directory that differ from the merge base with main, or on main from the previous
// commit. It lists fewer where git cannot tell.
func touched(directory string) []string {
	git := func(args ...string) []string {
		command := exec.Command("git", append([]string{"-c", "core.quotePath=false"}, args...)...)
		command.Dir = directory
		output, err := command.Output()
		if err != nil {
			return nil
		}
		return lines(string(output))
	}
	base := git("merge-base", "HEAD", "origin/main")
	if base == nil {
		base = git("merge-base", "HEAD", "main")
	}
	if base == nil || slices.Equal(base, git("rev-parse", "HEAD")) {
		base = git("rev-parse", "--verify", "HEAD~1")
	}
	if base == nil {
		base = []string{"HEAD"}
	}
	return append(git("diff", "--name-only", "--relative", base[0], "--"), git("ls-files", "--others", "--exclude-standard")...)
}

func TestSampleHasWhatIsTouchedAndATenth(t *testing.T) {
	all := strings.Split("abcdefghijklmnopqrstuvw", "")
	draw := func(seed uint64) []string {
		return sample(all, []string{"w", "gone", "c"}, seed)
	}
	require.Len(t, slices.Compact(slices.Sorted(slices.Values(draw(1)))), 2+3)
	require.Subset(t, draw(1), []string{"c", "w"})
	require.Equal(t, draw(1), draw(1))
	require.NotEqual(t, draw(1), draw(2))
}

func TestScriptsDrawBothReplicaCounts(t *testing.T) {
	if *givenReplicas >= 0 {
		t.Skip("-replicas leaves nothing to draw")
	}
	scripts, err := filepath.Glob("testdata/flow/*.txtar")
	require.NoError(t, err)
	drawn := map[int]int{}
	for _, script := range scripts {
		drawn[replicasOf(1, script)]++
	}
	require.Len(t, drawn, 2)
	require.InDelta(t, drawn[0], drawn[1], float64(len(scripts))/2)
}

func TestGitTellsWhatIsTouched(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	directory := t.TempDir()
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(directory))
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	git := func(args ...string) {
		output, err := exec.Command("git", append([]string{"-C", directory, "-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...).CombinedOutput()
		require.NoError(t, err, "%s", output)
	}
	write := func(name string) {
		require.NoError(t, os.WriteFile(filepath.Join(directory, name), []byte(name), 0o600))
	}
	commit := func(name string) {
		write(name)
		git("add", name)
		git("commit", "-m", name)
	}
	require.Empty(t, touched(directory))
	git("init", "-b", "main")
	commit("a")
	require.Empty(t, touched(directory))
	commit("b")
	require.Equal(t, []string{"b"}, touched(directory))
	git("switch", "-c", "topic")
	commit("c")
	commit("d")
	write("e")
	require.Equal(t, []string{"c", "d", "e"}, touched(directory))
}

// A line that one node runs and a cluster does not, or the other way round, could hide a fault.
func TestScriptsSayWhyAClusterDiffers(t *testing.T) {
	marked := regexp.MustCompile(`^\[!?cluster\] `)
	reasoned := regexp.MustCompile(`^(\[cluster\] (skip|stop|stay) '.+'|# One process: .+)$`)
	scripts, err := filepath.Glob("testdata/*/*.txtar")
	require.NoError(t, err)
	for _, script := range scripts {
		text, err := os.ReadFile(script)
		require.NoError(t, err)
		for paragraph := range strings.SplitSeq(string(text), "\n\n") {
			explained := false
			for _, line := range lines(paragraph) {
				if explained = explained || reasoned.MatchString(line); !explained && marked.MatchString(line) {
					t.Errorf("%s: give the reason in a comment '# One process: …' above %q", script, line)
				}
			}
		}
	}
}
