package scenario

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func (p *process) metrics(ctx context.Context) (string, error) {
	_, page, err := fetch(ctx, "http://"+p.observability+"/metrics")
	return page, err
}

// samples yields the series of a page of metrics with their values.
func samples(page string) func(func(string, float64) bool) {
	return func(yield func(string, float64) bool) {
		for _, line := range lines(page) {
			at := strings.LastIndexByte(line, ' ')
			if value, err := strconv.ParseFloat(line[at+1:], 64); err == nil && at > 0 && line[0] != '#' && !yield(line[:at], value) {
				return
			}
		}
	}
}

func familyOf(series string) string {
	family, _, _ := strings.Cut(series, "{")
	return family
}

// total is the value of a series, or the sum of a family.
func total(page, name string) (sum float64) {
	for series, value := range samples(page) {
		if series == name || familyOf(series) == name {
			sum += value
		}
	}
	return sum
}

// conditions are the families in which each node tells whether something holds. Their sum means nothing.
var conditions = []string{"nervix_domain_running", "nervix_ingestor_held", "nervix_memory_pressure", "nervix_store_healthy"}

// repeated are the families in which each node counts every branch that it has rows of.
var repeated = []string{"nervix_branch_instances", "nervix_branch_evictions_total"}

// summed adds up the pages of several nodes. A condition is shown when all nodes that know it agree.
// What nodes count repeatedly shows as its maximum.
func summed(pages []string) string {
	var order []string
	values := map[string][]float64{}
	for _, page := range pages {
		for series, value := range samples(page) {
			if values[series] == nil {
				order = append(order, series)
			}
			values[series] = append(values[series], value)
		}
	}
	var text strings.Builder
	for _, series := range order {
		terms, sum := values[series], 0.0
		switch family := familyOf(series); {
		case slices.Contains(repeated, family):
			terms = []float64{slices.Max(terms)}
		case slices.Contains(conditions, family):
			if terms = slices.Compact(terms); len(terms) > 1 {
				continue
			}
		}
		for _, term := range terms {
			sum += term
		}
		fmt.Fprintln(&text, series, strconv.FormatFloat(sum, 'f', -1, 64))
	}
	return text.String()
}

func TestMetricsOfNodesAddUp(t *testing.T) {
	require.Equal(t, "rows{a=\"b c\"} 5\nnervix_memory_pressure 1\nnervix_branch_instances 4\nother 1000000\n", summed([]string{
		"# HELP rows of 7\nrows{a=\"b c\"} 2\nnervix_memory_pressure 1\nnervix_store_healthy 1\nnervix_branch_instances 4\n",
		"rows{a=\"b c\"} 3\nnervix_memory_pressure 1\nnervix_store_healthy 0\nother 1e+06\nnervix_branch_instances 3\n",
	}))
}
