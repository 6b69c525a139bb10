package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const repository = "../../.."

func TestEveryTestBelongsToATarget(t *testing.T) {
	tiers, err := loadTiers(repository)
	require.NoError(t, err)
	require.NoError(t, tiers.check(repository))
}

func TestSharedCodeCallsForThePartsThatTestIt(t *testing.T) {
	tiers, err := loadTiers(repository)
	require.NoError(t, err)
	for folder, targets := range map[string][]string{
		"runtime/node":               {"simulation", "duckdb"},
		"runtime/watermark":          {"simulation", "duckdb"},
		"runtime/execution/holdings": {"simulation", "duckdb"},
		"runtime/store/nodestate":    {"simulation", "duckdb"},
		"runtime/connector/pushed":   {"rabbitmq", "sqs"},
	} {
		var called []string
		for _, p := range tiers.parts {
			if p.calledFor([]string{folder + "/any.go"}) {
				called = append(called, p.Target)
			}
		}
		require.Subset(t, called, targets, folder)
	}
}

func TestAPathThatHasMovedIsFound(t *testing.T) {
	tiers, root := sample(t)
	require.NoError(t, os.Rename(filepath.Join(root, "a/b"), filepath.Join(root, "a/moved")))
	require.ErrorContains(t, tiers.check(root), "no change can call for server through a/b")
}

const sampleTiers = `
- {target: test, tier: test, tests: [{packages: [./a/...]}]}
- {target: server, tier: full, when: [a/b], sample: FEW=1, lane: waiting, debian: [redis], tests: [{packages: [./a/b], run: ^TestServer$|Fast/one}]}
- {target: other, tier: ci, tests: [{packages: [./a/c]}]}
- {target: soak, tier: own}
`

func write(t *testing.T, root, name, text string) {
	require.NoError(t, os.MkdirAll(filepath.Join(root, filepath.Dir(name)), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(text), 0o644))
}

// sample returns sampleTiers with tests, each given as DIRECTORY/NAME.
func sample(t *testing.T, tests ...string) (_ *tiers, root string) {
	root = t.TempDir()
	write(t, root, tiersFile, sampleTiers)
	write(t, root, "Makefile", "test: ##\n\t$(PART)\nserver: ##\n\t$(PART)\nother: ##\n\t$(PART)\nsoak: ##\n")
	for _, test := range append(tests, "a/TestTop", "a/b/TestFast", "a/b/TestServer", "a/c/FuzzOther") {
		write(t, root, test+"_test.go", "func TestMain(m *testing.M) {}\nfunc "+filepath.Base(test)+"(t *testing.T) {}\n")
	}
	loaded, err := loadTiers(root)
	require.NoError(t, err)
	return loaded, root
}

func TestATargetRunsWhatNoOtherNamesMoreExactly(t *testing.T) {
	tiers, root := sample(t)
	require.NoError(t, tiers.check(root))
	packages, flags, err := tiers.selection(tiers.parts[0].Tests[0])
	require.NoError(t, err)
	require.Equal(t, []string{"./a", "./a/b"}, packages)
	require.Equal(t, []string{"-skip=^(TestServer)$"}, flags)
}

func TestTestsThatNothingWouldRunAreFound(t *testing.T) {
	tiers, root := sample(t, "ab/TestLost", "a/TestServer")
	write(t, root, "Makefile", "test: ##\n\t$(PART)\nserver: ##\n\t$(PART)\nother: ##\n\ttrue\nsoak: ##\n")
	err := tiers.check(root)
	require.ErrorContains(t, err, "TestLost of ./ab belongs to no target")
	require.ErrorContains(t, err, "two tests named TestServer")
	require.ErrorContains(t, err, "no target other that runs its tests")
}

func TestASkipCountsUnlessTheMachineIsTheCause(t *testing.T) {
	r := newReport(new(strings.Builder))
	r.endTest(event{Action: "skip", Package: "a", Test: "TestFlag"}, "    a_test.go:1: needs a flag\n")
	r.endTest(event{Action: "skip", Package: "a", Test: "TestWhole/part"}, "    a_test.go:1: needs a flag\n")
	r.endTest(event{Action: "skip", Package: "a", Test: "TestVectors"}, "    a_test.go:1: this machine has none\n")
	require.Equal(t, []string{"a TestFlag"}, r.unrun)
}

func TestThePlanFollowsTheChangeAndNamesWhatItLeavesOut(t *testing.T) {
	tiers, _ := sample(t)
	plan := func(tier string, changed ...string) string {
		var out strings.Builder
		tiers.plan(&out, tier, changed)
		return strings.TrimSuffix(strings.Replace(out.String(), "left make soak, which runs only when asked for\n", "left soak\n", 1), "\n")
	}
	require.Equal(t, "alone test\nleft make server, since nothing has changed in a/b\nalone other\nleft soak", plan("ci", "a/bb/x.go", "a/b/README.md", "a/b/doc.go"))
	require.Equal(t, "alone test\nwaiting server FEW=1\nleft the rest of make server, which ran with FEW=1\nalone other\nleft soak\ndebian redis", plan("ci", "a/b/x.go"))
	require.Equal(t, "waiting server\nleft soak\ndebian redis", plan("full"))
}

// newRepository returns an empty repository, and a function that runs git there.
func newRepository(t *testing.T) (root string, git func(...string) string) {
	root = t.TempDir()
	t.Setenv("CI_BASE", "")
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	git = func(arguments ...string) string {
		said, err := exec.Command("git", append([]string{"-C", root, "-c", "user.name=test", "-c", "user.email=test@example.com"}, arguments...)...).CombinedOutput()
		require.NoError(t, err, "%s", said)
		return strings.TrimSpace(string(said))
	}
	git("init")
	return root, git
}

func TestTheChangeIsTheBranchOrTheLatestSeries(t *testing.T) {
	root, git := newRepository(t)
	commit := func(name, hour string) {
		t.Setenv("GIT_COMMITTER_DATE", "2026-01-01T"+hour+":00:00Z")
		write(t, root, name, name)
		git("add", name)
		git("commit", "-m", name)
	}
	changes := func(want string) {
		changed, err := changedFiles(root)
		require.NoError(t, err)
		require.Equal(t, want, strings.TrimSpace(strings.Join(changed, " ")))
	}
	commit("a", "01")
	changes("a")
	commit("b", "10")
	commit("c", "11")
	git("update-ref", "refs/remotes/origin/main", "HEAD")
	changes("b c")
	commit("d", "12")
	changes("d")
	t.Setenv("CI_BASE", "HEAD~2")
	changes("c d")
}
