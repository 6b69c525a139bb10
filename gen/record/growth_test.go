package record

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnreleasedMembersAreFoundAtAnyDepth(t *testing.T) {
	root := t.TempDir()
	for path, text := range map[string]string{
		"spec/released/1.shapes": "package shape\nenum Color RED\nstruct Leaf Color:Color\nstruct Fork Trees:[]Tree\nstruct Stone Weight:u8\nunion Tree Leaf Fork\n",
		"spec/model/shape.yaml": `package: shape
exchanged: true
enums: [{name: Color, doc: c, values: [{name: RED, doc: r}, {name: BLUE, doc: b}]}]
structs:
  - {name: Leaf, doc: l, fields: [{name: Color, type: Color, doc: c}, {name: Name, type: string, doc: n}]}
  - {name: Fork, doc: f, fields: [{name: Trees, type: "[]Tree", doc: t}]}
  - {name: Stone, doc: s, fields: [{name: Weight, type: u8, doc: w}]}
  - {name: Twig, doc: t, fields: []}
unions: [{name: Tree, doc: t, variants: [Leaf, Fork, Twig]}]
limits: {bytes: 1024, depth: 8, elements: 16}
`,
		"spec/revision/other.yaml": "package: other\n", "spec/wire/more.yaml": "package: more\n",
	} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, path)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(root, path), []byte(text), 0o644))
	}
	require.NoError(t, generate(root, uncompiled))
	code, err := os.ReadFile(filepath.Join(root, "generated", "shape", "unreleased.go"))
	require.NoError(t, err)
	flat := strings.Join(strings.Fields(string(code)), " ")
	for _, part := range []string{
		`if v >= 1 { return "Color." + v.String() }`, `if name := v.Color.Unreleased(); name != ""`, `if v.Name != "" { return "Leaf.Name" }`,
		`for i := range v.Trees { if name := UnreleasedTree(v.Trees[i]);`, `case *Fork: return v.Unreleased() case *Twig: return "Twig"`,
	} {
		require.Contains(t, flat, part)
	}
	require.NotContains(t, flat, "Stone")
}

// The gate lets stored shapes grow at their end and nothing else.
func TestStoredShapesOnlyGrow(t *testing.T) {
	const released = "package shape\nenum Color RED\nstruct Leaf Width:u8 Color:Color\nunion Tree Leaf\n"
	spec := func(stored, colors, fields, variants string) string {
		return "package: shape\nstored: " + stored + "\nenums: [{name: Color, doc: c, values: [" + colors + "]}]\nstructs:\n" +
			"  - name: Leaf\n    doc: l\n    fields: [" + fields + "]\n  - {name: Twig, doc: t, fields: []}\n" +
			"unions: [{name: Tree, doc: t, variants: [" + variants + "]}]\nlimits: {bytes: 1024, depth: 8, elements: 16}\n"
	}
	const color, leaf = "{name: RED, doc: r}", "{name: Width, type: u8, doc: w}, {name: Color, type: Color, doc: c}"
	for name, test := range map[string]struct{ content, fault string }{
		"as it was":         {spec("true", color, leaf, "Leaf"), ""},
		"longer":            {spec("true", color+", {name: BLUE, doc: b}", leaf+", {name: Name, type: string, doc: n}", "Leaf, Twig"), ""},
		"another type":      {spec("true", color, "{name: Width, type: u16, doc: w}, {name: Color, type: Color, doc: c}", "Leaf"), "spec/model/shape.yaml:7:21: struct Leaf has Width:u16 where release 1 had Width:u8: stored shapes only grow at their end"},
		"a field less":      {spec("true", color, "{name: Width, type: u8, doc: w}", "Leaf"), "struct Leaf has lost Color:Color of release 1, which stored data may hold"},
		"a field between":   {spec("true", color, "{name: Name, type: string, doc: n}, "+leaf, "Leaf"), "struct Leaf has Name:string where release 1 had Width:u8"},
		"no absence":        {spec("true", color, leaf+", {name: Twig, type: Twig, doc: t}", "Leaf"), "field Leaf.Twig came after release 1 and needs a form for its absence: make it optional"},
		"another value":     {spec("true", "{name: BLUE, doc: b}", leaf, "Leaf"), "enum Color has BLUE where release 1 had RED"},
		"another variant":   {spec("true", color, leaf, "Twig, Leaf"), "union Tree has Twig where release 1 had Leaf"},
		"a type less":       {strings.ReplaceAll(spec("true", color, leaf, "Leaf"), "Tree", "Bush"), "union Tree of release 1 is gone from package shape; stored data may hold it"},
		"nothing is stored": {spec("false", "{name: BLUE, doc: b}", "{name: Name, type: string, doc: n}", "Twig"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			for path, text := range map[string]string{
				"spec/model/shape.yaml": test.content, "spec/released/1.shapes": released,
				"spec/revision/other.yaml": "package: other\n", "spec/wire/more.yaml": "package: more\n",
			} {
				require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, path)), 0o755))
				require.NoError(t, os.WriteFile(filepath.Join(root, path), []byte(text), 0o644))
			}
			err := generate(root, uncompiled)
			if test.fault == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, test.fault)
		})
	}
}

// The shapes of a release are kept once.
func TestReleasesAreKeptOnce(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(root, "spec"), os.DirFS(filepath.Join("testdata", "spec"))))
	require.NoError(t, os.MkdirAll(filepath.Join(root, "spec/released"), 0o755))
	require.NoError(t, Keep(root, 1))
	releases, err := loadReleases(root)
	require.NoError(t, err)
	packages, _, err := load(directories(root)...)
	require.NoError(t, err)
	for _, p := range packages {
		require.Equal(t, p.fingerprint(), releases[0].packages[p.name].fingerprint)
	}
	require.ErrorIs(t, Keep(root, 1), os.ErrExist)
}
