package specuse

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/model"
	"nervix/generated/revision"
)

// shortestList is the number of kinds that make a list. Code that names fewer kinds is about these alone.
const shortestList = 3

// partial names the lists that need not be complete, by folder and declaration, with the reason. An entry must go with its list.
var partial = map[string]string{
	"controlplane/planner sections": "it sets the other kinds apart from processors, which all share a section",
	"runtime/execution outstanding": "it sets the ends of a graph apart from processors, which are all counted together",
}

// family is a set of kinds that grows with the spec: types or constants of one generated package.
type family struct {
	from  string
	kinds []string
}

// families returns the families whose lists must be complete. Relays and hash maps are no steps.
func families(t *testing.T) []family {
	t.Helper()
	return []family{
		{"model", variants[model.SourceVisitor[any]](all)},
		{"model", variants[model.ModelVisitor[any]](func(m any) bool { return isStep(m.(model.Model).ModelKind()) })},
		{"model", constants(t, isStep)},
		{"revision", variants[revision.SourceVisitor[any]](all)},
		{"revision", variants[revision.ProcessorOperationVisitor[any]](all)},
		{"revision", variants[revision.PlanVisitor[any]](func(plan any) bool {
			_, isRelay := plan.(*revision.RelayNode)
			return !isRelay
		})},
		{"revision", constants(t, func(kind revision.NodeKind) bool {
			return kind != revision.NodeKindRelay && kind != revision.NodeKindLookup
		})},
	}
}

func all[T any](T) bool { return true }

func isStep(kind model.Kind) bool { return kind.IsNode() && kind != model.KindRelay }

// variants names the variants of a union that belong to a family. The visitor of the union has a method for each variant.
func variants[Visitor any](belongs func(variant any) bool) (names []string) {
	visitor := reflect.TypeFor[Visitor]()
	for i := range visitor.NumMethod() {
		variant := visitor.Method(i).Type.In(0).Elem()
		if belongs(reflect.New(variant).Interface()) {
			names = append(names, variant.Name())
		}
	}
	return names
}

// constants names the values of a generated enum that belong to a family.
func constants[Enum ~uint8](t *testing.T, belongs func(Enum) bool) (names []string) {
	t.Helper()
	enum := reflect.TypeFor[Enum]()
	for _, declaration := range parse(t, filepath.Join(root, "generated", path.Base(enum.PkgPath()), "enums.go")).Decls {
		block, isBlock := declaration.(*ast.GenDecl)
		if !isBlock || block.Tok != token.CONST || owner(block.Specs[0].(*ast.ValueSpec).Type) != enum.Name() {
			continue
		}
		for value, spec := range block.Specs {
			name := spec.(*ast.ValueSpec).Names[0]
			if name.IsExported() && belongs(Enum(value)) {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

func TestEveryListOfKindsIsComplete(t *testing.T) {
	known, stale := families(t), maps.Clone(partial)
	for _, f := range known {
		require.GreaterOrEqual(t, len(f.kinds), shortestList)
	}
	eachFile(t, func(folder string, file *ast.File) {
		for _, f := range known {
			for _, found := range f.gaps(file) {
				name := folder + " " + found.declaration
				delete(stale, name)
				if partial[name] == "" {
					t.Errorf("%s: %s lacks %s of package %s: name every kind, or ask for a fact or trait of the spec",
						positions.Position(found.at), found.declaration, strings.Join(found.missing, ", "), f.from)
				}
			}
		}
	})
	assert.Empty(t, stale, "these lists are gone or complete: remove them from partial")
}

// The planner and the metrics find a kind by its name, so the compiler cannot see that it is missing.
func TestEveryKindOfStepIsPlannedAndMeasured(t *testing.T) {
	labels := map[string]bool{}
	for n := range ast.Preorder(parse(t, filepath.Join(root, "generated", "metric", "label.go"))) {
		value, isValue := n.(*ast.ValueSpec)
		if isValue {
			labels[value.Names[0].Name] = true
		}
	}
	planned := constants(t, all[revision.NodeKind])
	for _, kind := range constants(t, isStep) {
		if !slices.Contains(planned, "Node"+kind) {
			t.Errorf("spec/revision/revision.yaml: the enum NodeKind lacks a value for model.%s", kind)
		}
		if !labels["Target"+kind] {
			t.Errorf("spec/metric/labels.yaml: the label target_kind lacks a value for model.%s", kind)
		}
	}
}

func TestGapsAreFound(t *testing.T) {
	const whole = "switch v.(type) { case *m.A, *m.B, *m.C, *m.D: }; "
	for name, test := range map[string]struct{ body, want string }{
		"complete":              {whole, ""},
		"two kinds":             {"switch v.(type) { case *m.A, *m.B, *m.Other, *other.C: }", ""},
		"one kind thrice":       {"_, _, _ = v.(*m.A), w.(*m.A), x.(*m.A)", ""},
		"made, and not tested":  {"g(&m.A{}, &m.B{}, &m.C{})", ""},
		"tests beside a list":   {whole + "_, _, _ = w.(*m.A), w.(*m.B), w.(*m.C)", "f[D]"},
		"tests within a list":   {"switch v.(type) { case *m.A, *m.B, *m.C, *m.D: _, _, _ = w.(*m.A), w.(*m.B), w.(*m.C) }", ""},
		"type switch":           {"switch v.(type) { case *m.A, *m.B: ; case *m.D: }", "f[C]"},
		"default":               {"switch v { case m.A, m.B, m.C: ; default: }", "f[D]"},
		"second switch":         {whole + "switch w.(type) { case *m.A, *m.B, *m.C: }", "f[D]"},
		"nested switch":         {"switch v { case m.A, m.B, m.C, m.D: switch w { case m.A, m.B, m.C: } }", "f[D]"},
		"switch and assertion":  {"switch v.(type) { case *m.A, *m.B: }; _ = v.(*m.C)", "f[D]"},
		"comparisons":           {"_ = v == m.A || m.B == v || v != m.C", "f[D]"},
		"type arguments":        {"_ = is[m.A](v) || is[*m.B](v) || is[m.C](v)", "f[D]"},
		"slice":                 {"_ = []m.Kind{m.A, m.B, m.C}", "f[D]"},
		"map outside functions": {"}; var table = map[m.Kind]int{m.A: 1, m.B: 2, m.C: 3", "table[D]"},
	} {
		t.Run(name, func(t *testing.T) {
			file, err := parser.ParseFile(positions, "", `package p; import m "nervix/generated/model"; func f() {`+test.body+"}", 0)
			require.NoError(t, err)
			got := ""
			for _, found := range (family{"model", []string{"A", "B", "C", "D"}}).gaps(file) {
				got += fmt.Sprint(found.declaration, found.missing)
			}
			require.Equal(t, test.want, got)
		})
	}
}

// gap is a list that lacks some kinds.
type gap struct {
	at          token.Pos
	declaration string
	missing     []string
}

// gaps finds the incomplete lists of a file. A switch or a literal is a list, and a default does not complete it.
// The tests of a declaration that lie outside of such lists count as one more list.
func (f family) gaps(file *ast.File) (gaps []gap) {
	qualifier := importedAs(file, "nervix/generated/"+f.from)
	if qualifier == "" {
		return nil
	}
	for name, declaration := range declarations(file) {
		judge := func(n ast.Node, tests []ast.Expr) (isList bool) {
			missing := f.missing(qualifier, tests)
			isList = len(f.kinds)-len(missing) >= shortestList
			if isList && len(missing) > 0 {
				gaps = append(gaps, gap{n.Pos(), name.Name, missing})
			}
			return isList
		}
		var scattered []ast.Expr
		var listEnd token.Pos
		for n := range ast.Preorder(declaration) {
			tests := tested(n)
			switch {
			case len(tests) >= shortestList && judge(n, tests):
				listEnd = max(listEnd, n.End())
			case n.Pos() >= listEnd:
				scattered = append(scattered, tests...)
			}
		}
		judge(declaration, scattered)
	}
	return gaps
}

// missing returns the kinds that none of the expressions names.
func (f family) missing(qualifier string, expressions []ast.Expr) []string {
	missing := slices.Clone(f.kinds)
	for _, e := range expressions {
		switch wrapped := e.(type) {
		case *ast.StarExpr:
			e = wrapped.X
		case *ast.KeyValueExpr:
			e = wrapped.Key
		}
		name, qualified := selected(e, qualifier)
		if qualified {
			missing = slices.DeleteFunc(missing, func(kind string) bool { return kind == name })
		}
	}
	return missing
}

// tested returns the expressions by which a node may tell kinds apart.
func tested(n ast.Node) (tests []ast.Expr) {
	switch n := n.(type) {
	case *ast.BlockStmt: // the body of either kind of switch
		for _, statement := range n.List {
			clause, isCase := statement.(*ast.CaseClause)
			if isCase {
				tests = append(tests, clause.List...)
			}
		}
	case *ast.CompositeLit:
		return n.Elts
	case *ast.TypeAssertExpr:
		return []ast.Expr{n.Type}
	case *ast.IndexExpr:
		return []ast.Expr{n.Index}
	case *ast.BinaryExpr:
		return []ast.Expr{n.X, n.Y}
	}
	return tests
}

// declarations returns the functions, variables and constants at the top level of a file.
func declarations(file *ast.File) map[*ast.Ident]ast.Node {
	found := map[*ast.Ident]ast.Node{}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			found[n.Name] = n
		case *ast.ValueSpec:
			found[n.Names[0]] = n
		default:
			return true
		}
		return false
	})
	return found
}
