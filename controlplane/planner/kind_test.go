package planner

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/model"
	"nervix/generated/revision"
)

// Three specs name the kinds of nodes. The compiler cannot see that the names agree.
func TestEveryKindOfNodeHasAModelAndAMetricLabel(t *testing.T) {
	var kinds, planned []string
	for kind := revision.NodeKind(0); kind.Valid(); kind++ {
		kinds = append(kinds, kind.String())
	}
	for kind := model.Kind(0); kind.Valid(); kind++ {
		if lowered, runs := nodeKind(kind); runs {
			planned = append(planned, lowered.String())
		}
	}
	require.ElementsMatch(t, kinds, planned)

	labels, err := os.ReadFile("../../spec/metric/labels.yaml")
	require.NoError(t, err)
	values := regexp.MustCompile(`name: target_kind, values: \[(.*?)\]`).FindSubmatch(labels)
	require.NotNil(t, values)
	require.ElementsMatch(t, kinds, strings.Split(string(values[1]), ", "))
}
