package guest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

type idle struct{}

func (idle) Process(*Batch, *Output) error { return nil }

type holding[T any] struct {
	idle
	Value T
}

type saving struct {
	idle
	sum byte
}

func (s *saving) Save() ([]byte, error) { return []byte{s.sum}, nil }
func (*saving) Load([]byte) error       { return nil }

func TestStateThatASaveWouldLackIsRefused(t *testing.T) {
	type entry struct{ count int }
	type tree struct {
		Since    time.Time
		Children map[string]*tree
		scratch  []byte `json:"-"`
	}
	require.ErrorContains(t, checkSaved(&holding[map[string][]entry]{Value: map[string][]entry{"a": {{count: 1}}}}), "the field guest.entry.count would not be saved")
	require.ErrorContains(t, checkSaved(holding[int]{}), "register a pointer")
	require.NoError(t, checkSaved(&holding[tree]{Value: tree{scratch: []byte{1}}}))
	require.NoError(t, checkSaved(&saving{}))
}
