package connector

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

// heldOnce is a subscriber whose first group meets a hold.
type heldOnce struct {
	hold     *Held
	arriving []string
	admitted []string
	dropped  uint64
}

func (h *heldOnce) Next(ctx context.Context) (string, int, error) {
	if len(h.arriving) == 0 {
		<-ctx.Done()
		return "", 0, ctx.Err()
	}
	message := h.arriving[0]
	h.arriving = h.arriving[1:]
	return message, len(message), nil
}

func (h *heldOnce) Offer(_ context.Context, messages []string) error {
	if !h.hold.Over() {
		return h.hold
	}
	h.admitted = append(h.admitted, messages...)
	return nil
}

func (h *heldOnce) Dropped(total uint64) { h.dropped = total }

func TestHoldbackKeepsToItsShareOfTheBuffer(t *testing.T) {
	oldest := revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 6, Overflow: revision.OverflowOldest}
	newest := revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 6, Overflow: revision.OverflowNewest}
	for name, c := range map[string]struct {
		quiesce                   revision.Quiesce
		group, arriving, admitted string
		dropped                   uint64
	}{
		"the first group overflows": {oldest, "a b c d", "", "b c d", 1},
		"one displaces several":     {oldest, "a", "b c dd", "c dd", 2},
		"too large displaces none":  {oldest, "a", "bbbb c", "a c", 1},
		"a small one still fits":    {newest, "aa bb", "c d", "aa c", 2},
		"SUSPEND receives nothing":  {revision.Quiesce{Mode: revision.QuiesceModeSuspend}, "a b", "c", "a b", 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			released := make(chan struct{})
			time.AfterFunc(time.Second, func() { close(released) })
			from := &heldOnce{hold: &Held{Released: released}, arriving: strings.Fields(c.arriving)}
			h := NewHoldback[string](from, c.quiesce, 2, &Backlog{})
			for message := range strings.FieldsSeq(c.group) {
				h.Add(message, len(message))
			}
			require.NoError(t, h.Admit(t.Context()), name)
			require.Equal(t, strings.Fields(c.admitted), from.admitted, name)
			require.Equal(t, c.dropped, from.dropped, name)
			require.Zero(t, h.Bytes(), name)
		})
	}
}
