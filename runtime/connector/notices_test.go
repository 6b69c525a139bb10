package connector

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAWarningIsToldOnceAndFollowsItsConnection(t *testing.T) {
	var told []string
	teller := func(name string) *Notices { return NewNotices(func(n Notice) { told = append(told, name+" "+n.Text) }) }
	first, second := teller("first"), teller("second")
	first.Warn("s", "weak")
	first.Show("f", "fact")
	second.Inherit(first)
	first.Warn("s", "weak")
	first.Gap(1, "gone")
	first.Gap(1, "gone")
	require.Equal(t, []string{"first weak", "second gone", "second gone"}, told)
	require.Len(t, second.List(), 3)
	first.Warn("s", "")
	require.Len(t, second.List(), 2)
}
