package typederrors

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// trees have the code that calls other nodes, or judges what they have answered.
var trees = []string{
	"runtime/interconnect", "runtime/forward", "runtime/replica", "runtime/execution", "controlplane/agent", "controlplane/cluster",
	"controlplane/command", "controlplane/consensus", "controlplane/frontend", "controlplane/pacing", "controlplane/resource/distribution",
	"controlplane/rollout", "controlplane/server", "runtime/clientlink",
}

// allowed has the files that compare such a text once, with the reason.
var allowed = map[string]string{"runtime/interconnect/rotation.go": "it does not log the same line twice"}

var searches = regexp.MustCompile(`^(Contains|Cut|EqualFold|Find|Has(Pre|Suf)fix|(Last)?Index|Match)`)

// decisions counts where a file compares or searches the text of an error, or a variable that was given one.
func decisions(t *testing.T, source []byte) (count int) {
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	require.NoError(t, err)
	for _, declaration := range file.Decls {
		texts := map[string]bool{}
		isText := func(e ast.Expr) bool {
			name, isName := e.(*ast.Ident)
			return isName && texts[name.Name] || slices.Contains([]string{"Error", "Message"}, called(e)) && len(e.(*ast.CallExpr).Args) == 0
		}
		for node := range ast.Preorder(declaration) {
			var judged []ast.Expr
			switch n := node.(type) {
			case *ast.AssignStmt:
				for i, value := range n.Rhs {
					if name, isName := n.Lhs[i].(*ast.Ident); isName && isText(value) {
						texts[name.Name] = true
					}
				}
			case *ast.BinaryExpr:
				if n.Op == token.EQL || n.Op == token.NEQ {
					judged = []ast.Expr{n.X, n.Y}
				}
			case *ast.SwitchStmt:
				judged = []ast.Expr{n.Tag}
			case *ast.CallExpr:
				if searches.MatchString(called(n)) {
					judged = n.Args
				}
			}
			if slices.ContainsFunc(judged, isText) {
				count++
			}
		}
	}
	return count
}

// called returns the name of the method or imported function of a call; empty for any other expression.
func called(e ast.Expr) string {
	if call, isCall := e.(*ast.CallExpr); isCall {
		if selected, is := call.Fun.(*ast.SelectorExpr); is {
			return selected.Sel.Name
		}
	}
	return ""
}

func TestNoDecisionReadsTheTextOfAnError(t *testing.T) {
	root := os.DirFS("../../..")
	for _, tree := range trees {
		require.NoError(t, fs.WalkDir(root, tree, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}
			source, err := fs.ReadFile(root, name)
			if want := min(len(allowed[name]), 1); err == nil && decisions(t, source) != want {
				t.Errorf("%s judges the text of an error %d times, not %d; use errors.Is or errors.As", name, decisions(t, source), want)
			}
			return err
		}))
	}
}

func TestDecisionsAreFound(t *testing.T) {
	for body, want := range map[string]int{
		`if strings.Contains(err.Error(), "timeout") {}`:  1,
		`text := err.Error(); _ = late.MatchString(text)`: 1,
		`switch err.Error() {}`:                           1,
		`_ = f.Message() != "closed"`:                     1,
		`switch { case errors.Is(err, io.EOF): }`:         0,
		`log.Error("failed", "error", err.Error())`:       0,
	} {
		require.Equal(t, want, decisions(t, []byte("package p\nfunc f() {"+body+"}")), body)
	}
}
