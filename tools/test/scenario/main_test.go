package scenario

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"nervix/runtime/net/certificate/certificatetest"
	"nervix/tools/harness/launch"
)

var (
	// binaries is the directory with the programs under test.
	binaries string
	programs = []string{"nervix-server", "nervix-cli"}
)

// parallel is how many scenarios run at a time: they wait more than they compute.
const parallel = "4"

var (
	update = flag.Bool("update", false, "rewrite the expected files of the scenarios")
	given  = flag.String("binaries", "", "directory of the programs to test; empty takes $TEST_BINARIES, or builds them")
)

func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "nervix-server" {
		os.Exit(serveWithPoints())
	}
	flag.Parse()
	os.Exit(run(m))
}

// run finds or builds the programs once.
func run(m *testing.M) int {
	if given := flag.Lookup("test.parallel"); given.Value.String() == given.DefValue {
		if err := given.Value.Set(parallel); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
	}
	if err := beginDraws(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	directory, err := os.MkdirTemp("", "nervix-scenario")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer os.RemoveAll(directory)
	if compiledGuests, binaries = directory, *given; binaries != "" || testing.Short() {
		return m.Run()
	}
	for _, name := range programs {
		path, err := launch.Program(name, directory)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
		binaries = filepath.Dir(path)
	}
	return m.Run()
}

// go test notes the files that tests look at, but not those of TestMain. Without this test it would take
// the cached result of other programs.
func TestProgramsAreThere(t *testing.T) {
	if testing.Short() {
		t.Skip("needs the programs")
	}
	for _, name := range programs {
		if _, err := os.Stat(filepath.Join(binaries, name)); err != nil {
			t.Error(err)
		}
	}
}

// scenarios runs the scripts of a directory below testdata, with further commands when there are
// any.
func scenarios(t *testing.T, directory string, further map[string]action) {
	if testing.Short() {
		t.Skip("starts server processes")
	}
	t.Parallel()
	actions := map[string]action{}
	for _, set := range []map[string]action{commonActions, further} {
		for name, do := range set {
			actions[name] = do
		}
	}
	actions["eventually"] = eventually(actions)
	testscript.Run(t, testscript.Params{
		Files: scripts(t, directory), RequireUniqueNames: true, UpdateScripts: *update,
		Cmds: commands(actions), Setup: setUp, Condition: condition,
	})
}

// condition knows [cluster], which holds when servers are clusters, and [partitions].
func condition(name string) (bool, error) {
	switch name {
	case "cluster":
		return *clusterSize > 1, nil
	case "partitions":
		return *partitions > 1, nil
	}
	return false, fmt.Errorf("the condition %s is unknown", name)
}

// setUp gives every script its own stage and ends what the script leaves behind.
func setUp(env *testscript.Env) error {
	s := &stage{
		servers: map[string]*group{}, subscriptions: map[string]*exec.Cmd{}, outputs: map[string]completion{},
		authorities: map[string]*certificatetest.Authority{}, dice: diceOf(*drawSeed, filepath.Base(env.WorkDir)),
		replicas: replicasOf(*drawSeed, filepath.Base(env.WorkDir)),
	}
	env.Values[stageKey{}] = s
	env.Setenv("NERVIX_COLOR", "never")
	small, err := filepath.Abs(filepath.Join(repository, "runtime/guest/testdata/wayward.wasm"))
	if err != nil {
		return err
	}
	env.Setenv("SMALL_GUEST", small)
	env.Setenv("DEMO", filepath.Join(filepath.Dir(small), "../../../tools/demo"))
	env.Setenv("MODELS", filepath.Join(filepath.Dir(small), "../../onnx/testdata"))
	env.Setenv("PATH", binaries+string(filepath.ListSeparator)+env.Getenv("PATH"))
	t := env.T()
	if *clusterSize > 1 {
		t.Log("the clusters of this script have --replica-count", s.replicas)
	}
	env.Defer(func() {
		failed, known := t.(interface{ Failed() bool })
		s.end(t.Log, !known || failed.Failed())
	})
	return nil
}
