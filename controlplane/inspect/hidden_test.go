package inspect

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
)

func TestWhatIsHiddenIsNotShownAsAbsent(t *testing.T) {
	c := &Cluster{
		Self: "a", Leader: "a", Troubles: []message.Trouble{{Domain: "shop", Text: "private"}},
		Waits: []message.Wait{{Channel: message.Channel{Domain: "shop"}, Duration: 1}},
	}
	lines := Status(c, viewOf(t, "shop"), func(string) bool { return false })
	require.Equal(t, []string{
		"[schedule]", "- 1 schedule(s) hidden; the right READ on a domain shows its own",
		"[warnings]", "- 2 warning(s) hidden; the right READ on a domain shows its own",
	}, lines[slices.Index(lines, "[schedule]"):])
}
