package jsonpath

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]Path{
		`$`:                  nil,
		`$.order.items[10]`:  {{Member, "order"}, {Member, "items"}, {Index: 10}},
		`$.Größe.user-agent`: {{Member, "Größe"}, {Member, "user-agent"}},
		`$["a.\"]b"][""][*]`: {{Member, `a."]b`}, {Member, ""}, {Index: Every}},
	} {
		path, fault := Parse(text)
		require.Nil(t, fault, text)
		require.Equal(t, want, path, text)
	}
	for text, reason := range map[string]string{
		``: "begin with $", `a.b`: "begin with $", `$.`: "a step is", `$..a`: "a step is", `$.a b`: "a step is", `$[-1]`: "a step is",
		`$[1`: "a step is", `$["a]`: "a step is", `$["a\`: "a step is", `$["\ud800"]`: "a step is", `$[99999999999]`: "a step is", `$.*`: "a step is",
		`$[*].a[*]`: "more than one [*]", "$" + strings.Repeat(".a", MaximumSteps+1): "more than 64 steps",
	} {
		_, fault := Parse(text)
		require.NotNil(t, fault, text)
		require.Contains(t, fault.Reason, reason, text)
	}
}

func TestCovers(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{`$`, `$.a`}: true, {`$.a`, `$["a"].b`}: true, {`$.a`, `$.a`}: true, {`$.a.b`, `$.a`}: false, {`$.a`, `$.ab`}: false,
		{`$.a[*]`, `$.a[1].b`}: true, {`$.a[1]`, `$.a[*].b`}: true, {`$.a[0]`, `$.a[1]`}: false, {`$.a[*]`, `$.a.b`}: false,
	} {
		outer, _ := Parse(pair[0])
		inner, _ := Parse(pair[1])
		require.Equal(t, want, outer.Covers(inner), pair)
	}
}

func FuzzParse(f *testing.F) {
	for _, seed := range []string{`$`, `$.a[0]["b\n"][*].c`, `$["\u00e9`, `$[007]`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		path, fault := Parse(text)
		if fault != nil {
			return
		}
		again, fault := Parse(path.String())
		require.Nil(t, fault)
		require.Equal(t, path, again)
	})
}
