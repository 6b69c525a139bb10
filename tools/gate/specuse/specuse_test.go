package specuse

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const root = "../../.."

// product lists the trees of handwritten code that ships.
var product = []string{"cmd", "controlplane", "grammar", "runtime"}

// uses is what handwritten code says about generated names.
type uses struct {
	// read are the names selected from settings, measured those selected from metrics.
	read, measured map[string]bool
	// configured are the folders that import the settings of clients, and selected has the names that each folder selects.
	configured []string
	selected   map[[2]string]bool
	// failures are the failures that are made. Comparing a code raises nothing.
	failures map[string]bool
	// machines are the machines of which an event is named.
	machines map[string]bool
}

// unused lists what the spec declares and no code uses, with the reason. An entry must go once it is used.
var unused = map[string]string{
	"failure ViewUnconfirmed": "clients know it already; only a barrier over several nodes can raise it",
	"machine Branch":          "it only documents what branch.Registry does",
	"machine Drain":           "its states name the waits at a pause.Barrier; its events only document their order",
	"machine Connection":      "it only documents what operator.Readiness reports",
}

func requireUse(t *testing.T, name string, used bool) {
	t.Helper()
	switch reason := unused[name]; {
	case used && reason != "":
		t.Errorf("the %s is used now: remove it from unused", name)
	case !used && reason == "":
		t.Errorf("nothing raises or runs the %s", name)
	}
}

func TestEverySettingIsRead(t *testing.T) {
	used := collect(t)
	for program, file := range map[string]string{"Server": "server.go", "CLI": "cli.go"} {
		settings := fields(t, filepath.Join(root, "generated", "setting", file), program)
		require.NotEmpty(t, settings)
		for _, name := range settings {
			if !used.read[name] {
				t.Errorf("nothing reads the setting %s of %s", name, program)
			}
		}
	}
}

func TestEverySettingOfAClientIsRead(t *testing.T) {
	used, file := collect(t), filepath.Join(root, "generated", "clientconfig", "clientconfig.go")
	for _, client := range structs(t, file) {
		for _, name := range fields(t, file, client) {
			read := slices.ContainsFunc(used.configured, func(folder string) bool { return used.selected[[2]string{folder, name}] })
			if !read {
				t.Errorf("nothing reads the setting %s of %s", name, client)
			}
		}
	}
}

func TestEveryMetricIsMeasured(t *testing.T) {
	used := collect(t)
	families := fields(t, filepath.Join(root, "generated", "metric", "family.go"), "Families")
	require.NotEmpty(t, families)
	for _, name := range families {
		if !used.measured[name] {
			t.Errorf("nothing measures the metric family %s", name)
		}
	}
}

func TestEveryFailureIsRaised(t *testing.T) {
	used := collect(t)
	areas, err := filepath.Glob(filepath.Join(root, "generated", "failure", "area_*.go"))
	require.NoError(t, err)
	require.NotEmpty(t, areas)
	for _, area := range areas {
		for _, name := range structs(t, area) {
			requireUse(t, "failure "+name, used.failures[name])
		}
	}
}

func TestEveryMachineRuns(t *testing.T) {
	used := collect(t)
	files, err := filepath.Glob(filepath.Join(root, "generated", "machine", "*.go"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		for _, spec := range types(t, file) {
			if name, isMachine := strings.CutSuffix(spec.Name.Name, "Event"); isMachine {
				requireUse(t, "machine "+name, used.machines[name])
			}
		}
	}
}

func collect(t *testing.T) uses {
	t.Helper()
	used := uses{read: map[string]bool{}, measured: map[string]bool{}, failures: map[string]bool{}, machines: map[string]bool{}, selected: map[[2]string]bool{}}
	eachFile(t, used.add)
	return used
}

// eachFile visits all handwritten code but its tests. The folder is relative to the root.
func eachFile(t *testing.T, visit func(folder string, file *ast.File)) {
	t.Helper()
	for _, tree := range product {
		err := filepath.WalkDir(filepath.Join(root, tree), func(path string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() && strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") {
				visit(strings.TrimPrefix(filepath.Dir(path), root+"/"), parse(t, path))
			}
			return err
		})
		require.NoError(t, err)
	}
}

func (u *uses) add(folder string, file *ast.File) {
	if imports(file, "nervix/generated/clientconfig") {
		u.configured = append(u.configured, folder)
	}
	settings, metrics := imports(file, "nervix/generated/setting"), imports(file, "nervix/generated/metric")
	ast.Inspect(file, func(n ast.Node) bool {
		switch found := n.(type) {
		case *ast.CompositeLit:
			if name, made := selected(found.Type, "failure"); made {
				u.failures[name] = true
			}
		case *ast.CallExpr:
			if made, isName := found.Fun.(*ast.Ident); isName && made.Name == "new" {
				if name, isFailure := selected(found.Args[0], "failure"); isFailure {
					u.failures[name] = true
				}
			}
		case *ast.SelectorExpr:
			name, of := found.Sel.Name, strings.ToLower(owner(found.X))
			u.selected[[2]string{folder, name}] = true
			// A part may be handed both without naming their package.
			u.read[name] = u.read[name] || settings || strings.HasSuffix(of, "settings")
			u.measured[name] = u.measured[name] || metrics || strings.HasSuffix(of, "metrics")
			if machine, _, isEvent := strings.Cut(name, "Event"); isEvent && of == "machine" {
				u.machines[machine] = true
			}
		}
		return true
	})
}

// selected returns the name that an expression selects from a package.
func selected(e ast.Expr, from string) (string, bool) {
	selector, isSelector := e.(*ast.SelectorExpr)
	if !isSelector {
		return "", false
	}
	of, isName := selector.X.(*ast.Ident)
	return selector.Sel.Name, isName && of.Name == from
}

// owner returns the last name of an expression.
func owner(e ast.Expr) string {
	switch found := e.(type) {
	case *ast.Ident:
		return found.Name
	case *ast.SelectorExpr:
		return found.Sel.Name
	}
	return ""
}

func imports(file *ast.File, path string) bool { return importedAs(file, path) != "" }

// importedAs returns the name of a package in a file; it is empty if the file does not import the package.
func importedAs(file *ast.File, path string) string {
	for _, spec := range file.Imports {
		if spec.Path.Value != `"`+path+`"` {
			continue
		}
		if spec.Name != nil {
			return spec.Name.Name
		}
		return filepath.Base(path)
	}
	return ""
}

// fields lists the exported fields of a struct.
func fields(t *testing.T, path, name string) []string {
	t.Helper()
	var list []string
	for _, spec := range types(t, path) {
		structure, isStruct := spec.Type.(*ast.StructType)
		if spec.Name.Name != name || !isStruct {
			continue
		}
		for _, field := range structure.Fields.List {
			for _, each := range field.Names {
				if each.IsExported() {
					list = append(list, each.Name)
				}
			}
		}
	}
	return list
}

// structs lists the exported structs of a file.
func structs(t *testing.T, path string) []string {
	t.Helper()
	var list []string
	for _, spec := range types(t, path) {
		if _, isStruct := spec.Type.(*ast.StructType); isStruct && spec.Name.IsExported() {
			list = append(list, spec.Name.Name)
		}
	}
	return list
}

func types(t *testing.T, path string) []*ast.TypeSpec {
	t.Helper()
	var list []*ast.TypeSpec
	for _, declaration := range parse(t, path).Decls {
		if general, isGeneral := declaration.(*ast.GenDecl); isGeneral {
			for _, spec := range general.Specs {
				if found, isType := spec.(*ast.TypeSpec); isType {
					list = append(list, found)
				}
			}
		}
	}
	return list
}

var positions = token.NewFileSet()

func parse(t *testing.T, path string) *ast.File {
	t.Helper()
	file, err := parser.ParseFile(positions, path, nil, parser.SkipObjectResolution)
	require.NoError(t, err)
	return file
}
