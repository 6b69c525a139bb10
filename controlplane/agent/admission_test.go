package agent

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
)

func TestNothingIsInstalledBeforeTheAdmission(t *testing.T) {
	c := start(t)
	c.commit(graph)
	admitted := make(chan error)
	a := New(Config{State: c.machine, Runtime: c.Domains, Admit: func(context.Context) error { return <-admitted }})
	defer a.Close()
	request := Request{Term: 1, Number: 1, Duty: message.DutyPrepare, Domain: "d", Base: Revision(c.machine.View(), "d")}
	status, err := a.Handle(t.Context(), "leader", request)
	close(admitted)
	require.NoError(t, err)
	require.Equal(t, message.StageWorking, status.Stage)

	for status.Stage != message.StageDone {
		request.Met = status.Meeting
		status, err = a.Handle(t.Context(), "leader", request)
		require.NoError(t, err)
	}
	require.Equal(t, c.digest(), c.installed().Revision.SourceDigest)
}
