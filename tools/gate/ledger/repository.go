package ledger

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Repository is what the source files say about tests and requirements.
type Repository struct {
	// Tests holds the Go tests, their parts and the scenarios under the names that ledgers use.
	Tests map[string]Test
	// Cited holds each requirement id with a file that cites it.
	Cited map[string]string
}

// Test is a Go test or a scenario.
type Test struct{ StartsCluster bool }

var (
	sourceFile     = regexp.MustCompile(`\.(go|yaml|md|tsv|txtar|fbs|capnp|g4|nspl)$|/testdata/[^.]+$`)
	requirementID  = regexp.MustCompile(`\b(CC|CP|EP|IC|SC)-\d+\b`)
	testName       = regexp.MustCompile(`^(Test|Fuzz|Benchmark)`)
	clusterCommand = regexp.MustCompile(`(?m)^cluster start\b`)
)

// simulators are the functions that run the shipped part of several nodes in one process, by package.
var simulators = map[string][]string{
	"tools/test/simulation":              {"simulate", "simulateOn", "trio", "scenario"},
	"runtime/interconnect":               {"simulate", "simulateOn", "eitherWay"},
	"controlplane/cluster/rafttransport": {"pair"},
	"controlplane/cluster/gossip":        {"newWorld"},
	"controlplane/rollout":               {"simulate", "simulateWith", "eachSeed", "withFollower", "newCallers"},
	"controlplane/consensus":             {"newNetwork"},
	"controlplane/pacing":                {"simulate"},
	"runtime/clientlink":                 {"simulate"},
	"runtime/replica":                    {"simulate", "calm"},
	"tools/test/scenario":                {"scenarios"}, // under make scenarios-on-three
	"runtime/forward":                    {"simulate", "calm"},
}

// Scan reads the source files of a repository.
func Scan(root fs.FS) (Repository, error) {
	r := Repository{Tests: map[string]Test{}, Cited: map[string]string{}}
	return r, fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") && name != "." || entry.Name() == "node_modules"):
			return fs.SkipDir
		case !entry.Type().IsRegular() || !sourceFile.MatchString(name):
			return nil
		}
		text, err := fs.ReadFile(root, name)
		if err != nil {
			return err
		}
		for _, id := range requirementID.FindAll(text, -1) {
			r.Cited[string(id)] = name
		}
		switch {
		case strings.HasSuffix(name, ".txtar"):
			r.Tests[name] = Test{StartsCluster: clusterCommand.Match(text)}
		case strings.HasSuffix(name, "_test.go") && !strings.Contains(name, "/testdata/"):
			return r.addGoTests(name, text)
		}
		return nil
	})
}

func (r Repository) addGoTests(name string, text []byte) error {
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	for _, declaration := range file.Decls {
		function, isFunction := declaration.(*ast.FuncDecl)
		if isFunction && function.Recv == nil && testName.MatchString(function.Name.Name) {
			whole := path.Dir(name) + "." + function.Name.Name
			r.Tests[whole] = Test{StartsCluster: calls(function, append([]string{"startCluster", "startPointed"}, simulators[path.Dir(name)]...))}
			for _, part := range parts(function) {
				r.Tests[whole+"/"+part] = r.Tests[whole]
			}
		}
	}
	return nil
}

func calls(function *ast.FuncDecl, names []string) bool {
	for node := range ast.Preorder(function) {
		if call, isCall := node.(*ast.CallExpr); isCall {
			if called, isName := call.Fun.(*ast.Ident); isName && slices.Contains(names, called.Name) {
				return true
			}
		}
	}
	return false
}

// parts returns the names that a test gives to subtests and to the cases of its tables, as go test prints them.
func parts(function *ast.FuncDecl) (names []string) {
	for node := range ast.Preorder(function) {
		var name ast.Expr
		switch node := node.(type) {
		case *ast.CallExpr:
			if called, is := node.Fun.(*ast.SelectorExpr); is && len(node.Args) == 2 && (called.Sel.Name == "Run" || called.Sel.Name == "part") {
				name = node.Args[0]
			}
		case *ast.KeyValueExpr:
			name = node.Key
		case *ast.CompositeLit:
			if node.Type == nil && len(node.Elts) > 0 {
				name = node.Elts[0]
			}
		}
		if literal, is := name.(*ast.BasicLit); is {
			if text, err := strconv.Unquote(literal.Value); err == nil {
				names = append(names, strings.ReplaceAll(text, " ", "_"))
			}
		}
	}
	return names
}
