package client

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestABatchBehindAFailedOneMayHaveEntered(t *testing.T) {
	failed, underWay, unsent := &Pending{doubts: 1}, &Pending{request: 2, offset: 1}, &Pending{offset: 2}
	p := &Producer{log: &producerLog{next: 3}, queue: []*Pending{failed, underWay, unsent}}
	for _, b := range p.queue {
		b.done = make(chan struct{})
	}
	p.detached(&failure.SessionClosed{})
	p.finished(closedHandle())
	require.ErrorIs(t, failed.err, failure.CodeBatchUnknown)
	require.ErrorIs(t, underWay.err, failure.CodeBatchUnknown)
	require.ErrorContains(t, unsent.err, "NotAdmitted")
}
