package pattern

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/budget"
)

func compiled(t *testing.T, text string) *Pattern {
	t.Helper()
	p, err := Compile(text)
	require.NoError(t, err)
	return p
}

var sixteen = strings.Repeat("|[ab]*a[ab]{900}c", 16)[1:]

func TestOnlyRepetitionsAreExcessive(t *testing.T) {
	require.True(t, compiled(t, sixteen).Excessive())
	require.False(t, compiled(t, "[ab]*a[ab]{900}c").Excessive())
	words := "x"
	for i := range 1500 {
		words += fmt.Sprintf("|%dword", i)
	}
	require.False(t, compiled(t, words).Excessive())
}

func TestSearchesEndWithTheirOwner(t *testing.T) {
	ended := make(chan struct{})
	close(ended)
	p, text := compiled(t, sixteen), bytes.Repeat([]byte("a"), 125_000)
	for name, search := range map[string]func(*Matcher){
		"match": func(m *Matcher) { p.Match(m, text) },
		"find":  func(m *Matcher) { p.Find(m, text) },
		// Each match reads to the end of the text.
		"replace": func(m *Matcher) { compiled(t, "a*b|a").Replace(m, nil, text, &Replacement{slots: 2}, 1<<20) },
	} {
		m := &Matcher{Work: &budget.Work{Done: ended}}
		require.True(t, compiled(t, "a$").Match(m, text), "a short search is completed")
		search(m)
		require.ErrorIs(t, m.Err(), failure.CodeExecutionStopped, name)
		require.Less(t, m.Steps(), 9_000_000, name)
	}
}

func TestStepsOfASearchAreBounded(t *testing.T) {
	p, m := compiled(t, sixteen), &Matcher{steps: maximumSteps - 1_000_000}
	require.False(t, m.search(p, bytes.Repeat([]byte("a"), 125_000), 0, 2))
	require.ErrorIs(t, m.Err(), ErrSteps)
	require.True(t, p.Match(m, []byte("a"+strings.Repeat("b", 900)+"c")), "the next text starts anew")
	require.NoError(t, m.Err())

	require.False(t, compiled(t, "^b+c").Match(m, make([]byte, 16<<20)))
	require.Less(t, m.Steps(), 100, "an anchored pattern reads only the start")
}

func TestPatternsAreBounded(t *testing.T) {
	var c Cache
	of := func(text []byte) *Pattern {
		p, _ := c.Of(text, Compile)
		return p
	}
	for i := range 3 * maximumCached {
		require.True(t, of(fmt.Appendf(nil, `^\w+%d$`, i)).Match(new(Matcher), fmt.Appendf(nil, "x%d", i)))
		require.LessOrEqual(t, len(c.known), maximumCached)
		require.LessOrEqual(t, c.bytes, maximumCachedBytes)
	}
	a := []byte("a")
	require.Same(t, of(a), of(a))
	require.Zero(t, testing.AllocsPerRun(10, func() { of(a) }))
	require.Nil(t, of(bytes.Repeat(a, 1<<20)))
	require.Less(t, c.bytes, 1<<20)
}
