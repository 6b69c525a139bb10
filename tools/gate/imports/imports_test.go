package imports

import (
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// allowed lists the layers that each layer may import. Anything within a layer may import its
// own layer, unless guarded says otherwise.
var allowed = map[string][]string{
	"generated":    {},
	"grammar":      {"generated"},
	"runtime":      {"generated"},
	"controlplane": {"grammar", "runtime", "generated"},
	"gen":          {},
	"cmd":          {"controlplane", "grammar", "runtime", "generated"},
	"tools":        {"controlplane", "grammar", "runtime", "generated", "gen", "cmd"},
}

// models are the packages that describe what users declare. The data plane never sees them: it
// knows revisions, deltas, programs and batches.
var models = []string{"nervix/generated/model", "nervix/generated/statement", "nervix/generated/record", "nervix/generated/nspl"}

// guarded lists packages that only some others may import, even within a layer. The first matching entry decides.
// Patterns are those of path.Match and include the packages below. Imports of tests are not restricted.
var guarded = []struct {
	pattern   string
	importers []string
}{
	{"runtime/connector/remote", []string{"runtime/connector/*"}},
	{"runtime/connector/clienttls", []string{"runtime/connector/*", "runtime/codec/confluent", "controlplane", "cmd", "tools"}},
	{"runtime/connector/amazon", []string{"runtime/connector/*"}},
	// The credential packages of the clouds are large, and read the environment.
	{"runtime/hostidentity", []string{"cmd/nervix-server"}},
	{"runtime/connector/pushed", []string{"runtime/connector/*"}},
	{"runtime/connector/connectortest", nil},
	{"runtime/connector/table", []string{"runtime/connector/*"}},
	{"runtime/connector/servertest", []string{"runtime/connector/*/*test"}},
	// The server owns the listeners of the endpoints.
	{"runtime/connector/intake", []string{"controlplane/server", "cmd", "tools"}},
	// It also brings sessions and client steps together.
	{"runtime/connector/application", []string{"controlplane/server", "cmd", "tools"}},
	// The engine reaches connectors through the registry, and no connector knows another.
	{"runtime/connector/*", []string{"cmd", "tools"}},
	// The client library and the server share only what has a package of its own.
	{"controlplane/client", []string{"cmd/nervix-cli", "tools"}},
	{"controlplane/resource", []string{"controlplane/resource/contentcheck", "controlplane/resource/distribution", "controlplane/backup", "controlplane/frontend", "controlplane/inspect", "controlplane/agent", "controlplane/server", "tools"}},
	{"runtime/node/nodetest", nil},
	// No task and no other operation knows the ingestor or the emitter.
	{"runtime/node/ingest", []string{"runtime/execution"}},
	{"runtime/node/emit", []string{"runtime/execution"}},
	{"runtime/node/kinds", []string{"runtime/execution"}},
	{"runtime/node", []string{"runtime/execution", "controlplane", "tools"}},
	{"runtime/execution", []string{"controlplane", "cmd", "tools"}},
}

// unwanted lists packages that another one must not depend on, not even indirectly.
var unwanted = map[string][]string{
	"nervix/cmd/nervix-cli": {"go.etcd.io/raft/v3", "nervix/controlplane/state"},
}

// trespass returns why guarded forbids an import; empty when it does not.
func trespass(importer, imported string) string {
	for _, rule := range guarded {
		root := match(rule.pattern, imported)
		if root == "" {
			continue
		}
		if match(rule.pattern, importer) == root || slices.ContainsFunc(rule.importers, func(p string) bool { return match(p, importer) != "" }) {
			return ""
		}
		return "it is for " + strings.Join(append([]string{"tests"}, rule.importers...), ", ") + " only"
	}
	return ""
}

// match returns the package, or the one above it, that fits a pattern; empty when none does.
func match(pattern, name string) string {
	for ; name != "."; name = path.Dir(name) {
		if fits, _ := path.Match("nervix/"+pattern, name); fits {
			return name
		}
	}
	return ""
}

type listed struct {
	ImportPath   string
	Imports      []string
	Deps         []string
	TestImports  []string
	XTestImports []string
}

// partsOfTheTask are the only packages below runtime/node on which the task may depend. No kind of step belongs here.
var partsOfTheTask = []string{"flush", "operator", "outbox", "position", "timers"}

func TestTheTaskAndTheKindsOfProcessorDoNotKnowEachOther(t *testing.T) {
	const task = "nervix/runtime/node"
	dependencies := map[string][]string{}
	for _, p := range list(t) {
		dependencies[p.ImportPath] = p.Deps
	}
	require.Contains(t, dependencies[task], task+"/operator")
	for _, dependency := range dependencies[task] {
		name, below := strings.CutPrefix(dependency, task+"/")
		if below && !slices.Contains(partsOfTheTask, name) {
			t.Errorf("the task depends on %s: give the step a role in package operator instead", dependency)
		}
	}
	require.Contains(t, dependencies[task+"/kinds"], task+"/operator")
	require.NotContains(t, dependencies[task+"/kinds"], task, "a kind of processor knows its task only as an operator.Host")
}

func TestImportRules(t *testing.T) {
	for _, p := range list(t) {
		layer := layerOf(p.ImportPath)
		for _, imported := range p.Imports {
			// TestProgramsContainNoHarness keeps the helpers of tests out of the programs.
			if imported == "nervix/tools/harness/effort" && strings.HasSuffix(p.ImportPath, "test") {
				continue
			}
			if fault := cmp.Or(breach(layer, imported), trespass(p.ImportPath, imported)); fault != "" {
				t.Errorf("%s imports %s: %s", p.ImportPath, imported, fault)
			}
		}
		if p.ImportPath == "nervix/controlplane/client" {
			for _, dependency := range p.Deps {
				if slices.Contains(models, dependency) {
					t.Errorf("%s depends on %s: programs of users compile no Model, statement or replicated record", p.ImportPath, dependency)
				}
			}
		}
		for _, heavy := range unwanted[p.ImportPath] {
			if slices.Contains(p.Deps, heavy) {
				t.Errorf("%s depends on %s, which it does not need and which is expensive to compile", p.ImportPath, heavy)
			}
		}
		if layer != "runtime" {
			continue
		}
		for _, dependency := range p.Deps {
			if slices.ContainsFunc(models, func(m string) bool { return dependency == m || strings.HasPrefix(dependency, m+"/") }) {
				t.Errorf("%s depends on %s: the data plane sees no Model", p.ImportPath, dependency)
			}
		}
		for _, imported := range slices.Concat(p.TestImports, p.XTestImports) {
			if to := layerOf(imported); to == "controlplane" || to == "grammar" {
				t.Errorf("the tests of %s import %s: the data plane is tested without the layers above it", p.ImportPath, imported)
			}
		}
	}
}

func breach(layer, imported string) string {
	to := layerOf(imported)
	if to == "" || to == layer {
		return ""
	}
	permitted, known := allowed[layer]
	switch {
	case !known:
		return "the layer " + layer + " is not in the table of allowed imports"
	case !slices.Contains(permitted, to):
		return layer + " may import " + strings.Join(append([]string{"nothing handwritten"}, permitted...), ", ")
	}
	return ""
}

func layerOf(path string) string {
	rest, inside := strings.CutPrefix(path, "nervix/")
	if !inside {
		return ""
	}
	layer, _, _ := strings.Cut(rest, "/")
	return layer
}

func list(t *testing.T) []listed {
	t.Helper()
	output, err := exec.CommandContext(t.Context(), "go", "list", "-deps=false", "-json=ImportPath,Imports,Deps,TestImports,XTestImports", "nervix/...").Output()
	if err != nil {
		var failed *exec.ExitError
		if errors.As(err, &failed) {
			t.Fatalf("go list: %s", failed.Stderr)
		}
		t.Fatal(err)
	}
	var packages []listed
	for decoder := json.NewDecoder(strings.NewReader(string(output))); ; {
		var p listed
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatal(err)
		}
		packages = append(packages, p)
	}
	if len(packages) < 20 {
		t.Fatalf("go list gave only %d packages", len(packages))
	}
	return packages
}

// The table itself: what it must refuse whatever the module holds at present.
func TestTableRefusesUpwardEdges(t *testing.T) {
	for _, edge := range [][2]string{
		{"generated", "nervix/runtime/batch"},
		{"grammar", "nervix/controlplane/registry"},
		{"grammar", "nervix/runtime/batch"},
		{"runtime", "nervix/grammar"},
		{"runtime", "nervix/controlplane/state"},
		{"controlplane", "nervix/cmd/nervix-server"},
		{"unknown", "nervix/generated/model"},
	} {
		if breach(edge[0], edge[1]) == "" {
			t.Errorf("%s may import %s", edge[0], edge[1])
		}
	}
	for _, edge := range [][2]string{{"controlplane", "nervix/grammar"}, {"runtime", "nervix/generated/revision"}, {"runtime", "nervix/runtime/ack"}, {"generated", "fmt"}} {
		if fault := breach(edge[0], edge[1]); fault != "" {
			t.Errorf("%s may not import %s: %s", edge[0], edge[1], fault)
		}
	}
}

func TestTableGuardsEdgesInsideALayer(t *testing.T) {
	for edge, permitted := range map[[2]string]bool{
		{"runtime/node", "runtime/connector/kafka"}:               false,
		{"runtime/execution", "runtime/connector/future/wire"}:    false,
		{"runtime/connector/nats", "runtime/connector/kafka"}:     false,
		{"runtime/connector/nats", "runtime/node"}:                false,
		{"cmd/nervix-server", "runtime/connector/connectortest"}:  false,
		{"runtime/node/ingest", "runtime/node/emit"}:              false,
		{"runtime/node/emit", "runtime/node"}:                     true,
		{"runtime/node", "runtime/connector"}:                     true,
		{"runtime/connector/nats", "runtime/connector/clienttls"}: true,
		{"runtime/connector/nats", "runtime/connector/nats/wire"}: true,
		{"cmd/nervix-server", "runtime/connector/kafka"}:          true,
	} {
		if fault := trespass("nervix/"+edge[0], "nervix/"+edge[1]); (fault == "") != permitted {
			t.Errorf("%s imports %s: permitted is %t, the fault is %q", edge[0], edge[1], permitted, fault)
		}
	}
}

func TestProgramsContainNoHarness(t *testing.T) {
	harness := regexp.MustCompile(`^nervix/tools/|^nervix/.*test$|^testing/|^pgregory.net/rapid|/kfake$`)
	all := list(t)
	programs := slices.DeleteFunc(slices.Clone(all), func(p listed) bool {
		return !slices.Contains([]string{"nervix/cmd/nervix-server", "nervix/cmd/nervix-cli"}, p.ImportPath)
	})
	if len(programs) != 2 {
		t.Fatalf("go list gave %d programs", len(programs))
	}
	for _, p := range programs {
		importers := importersOfTestify(t, p.ImportPath)
		for _, dependency := range p.Deps {
			// iceberg-go has a mock of its own in a file that is no test. Nothing else may bring testify along.
			if strings.HasPrefix(dependency, testify) && slices.Equal(importers, []string{"github.com/apache/iceberg-go/internal"}) {
				continue
			}
			// graphtest is the command nervix-cli test.
			if harness.MatchString(dependency) && dependency != "nervix/cmd/nervix-cli/graphtest" {
				t.Errorf("%s depends on %s", p.ImportPath, dependency)
			}
		}
		// The library of Iceberg ships its mocks, and with them testify. No package of ours may.
		for _, own := range all {
			if slices.Contains(p.Deps, own.ImportPath) && strings.Contains(strings.Join(own.Imports, " "), "stretchr/testify") {
				t.Errorf("%s imports testify", own.ImportPath)
			}
		}
	}
}

const testify = "github.com/stretchr/testify"

// importersOfTestify returns the packages of a program that import it directly.
func importersOfTestify(t *testing.T, program string) (importers []string) {
	output, err := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", "{{.ImportPath}} {{.Imports}}", program).Output()
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(output)) {
		if name, imports, _ := strings.Cut(line, " "); !strings.HasPrefix(name, testify) && strings.Contains(imports, testify) {
			importers = append(importers, name)
		}
	}
	return importers
}
