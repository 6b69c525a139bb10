package document

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/gen/spec"
)

func parsed(t *testing.T, fields string) spec.File[documents] {
	file, err := spec.Parse[documents]("d.yaml", []byte(`{roots: [{object: A}], objects: [{name: A, doc: a, fields: [`+fields+`]}, {name: B, doc: b}]}`))
	require.NoError(t, err)
	return file
}

func TestBothLanguagesAgreeOnWhatMayBeAbsent(t *testing.T) {
	file := parsed(t, `{name: list, type: "[]B", doc: d}, {name: open, type: "?u64", doc: d}, {name: rare, type: "?B", omit: true, doc: d}`)
	require.NoError(t, check(file))
	for _, line := range []string{"  list: B[];\n", "  open: number | null;\n", "  rare?: B;\n"} {
		require.Contains(t, string(file.Content.typescript()), line)
	}
	for _, line := range []string{"List List[B] `json:\"list\"`", "Open *uint64 `json:\"open\"`", "Rare *B `json:\"rare,omitempty\"`"} {
		require.Contains(t, file.Content.golang().GoString(), line)
	}
}

func TestFaultsOfTheSpecAreNamed(t *testing.T) {
	err := check(parsed(t, `{name: x, type: C, doc: d}, {name: x, type: int, doc: d}`))
	for _, fault := range []string{`unknown type "C"`, `field "x" needs a new`, "no document holds B"} {
		require.ErrorContains(t, err, fault)
	}
}
