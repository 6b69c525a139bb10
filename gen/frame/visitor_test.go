package frame

import (
	"testing"

	"github.com/stretchr/testify/require"

	sample "nervix/generated/sampleframe"
)

// firstVisitor was written against release 1 of the sample, which had no Empty.
type firstVisitor struct{ seen []string }

func (v *firstVisitor) Node(*sample.Node) { v.seen = append(v.seen, "node") }

type fullVisitor struct {
	sample.EveryContent
	firstVisitor
}

func (v *fullVisitor) Empty(*sample.Empty) { v.seen = append(v.seen, "empty") }

func TestLaterVariantsReachOnlyAFullVisitor(t *testing.T) {
	var first firstVisitor
	var full fullVisitor
	for _, content := range []sample.Content{&sample.Node{}, &sample.Empty{}} {
		sample.VisitContent(content, &first)
		sample.VisitContent(content, &full)
	}
	require.Equal(t, []string{"node"}, first.seen)
	require.Equal(t, []string{"node", "empty"}, full.seen)
}
