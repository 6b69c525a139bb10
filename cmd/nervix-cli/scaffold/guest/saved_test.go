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

	type sparse struct {
		Left int `json:"left,omitempty"`
	}
	require.ErrorContains(t, checkSaved(&holding[sparse]{}), "the field guest.sparse.Left would not be saved while it is empty")
	require.ErrorContains(t, checkSaved(&holding[map[string]any]{}), ".Value would come back from a save with other types")
}

func TestLoadedStateIsTheSavedOne(t *testing.T) {
	type stock struct {
		Left  map[string]int
		cache map[string]int `json:"-"`
	}
	begin := func() *holding[*stock] {
		return &holding[*stock]{Value: &stock{Left: map[string]int{"sold out": 1, "\uFFFD": 2}, cache: map[string]int{"a": 3}}}
	}
	saved, loaded := begin(), begin()
	delete(saved.Value.Left, "sold out")
	save, err := marshal(saved)
	require.NoError(t, err)
	require.NoError(t, unmarshal(save, loaded))
	require.Equal(t, saved, loaded)

	saved.Value.Left["é"[:1]] = 1
	_, err = marshal(saved)
	require.ErrorContains(t, err, "not UTF-8")
}
