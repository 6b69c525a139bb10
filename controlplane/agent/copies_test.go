package agent

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/planner"
	"nervix/generated/model"
	"nervix/runtime/execution/holdings"
)

// A place that the log did not know would be written to one disk, and nobody would be told.
func TestThePlaceOfEveryStateLeadsToItsStep(t *testing.T) {
	for kind := model.Kind(0); kind.Valid(); kind++ {
		if kind.IsNode() {
			key := model.Key{Kind: kind, Name: "n"}
			found, isStep := keyOf(holdings.PlaceOf("d", planner.Identity(key)))
			require.True(t, isStep, kind)
			require.Equal(t, key, found)
		}
	}
}
