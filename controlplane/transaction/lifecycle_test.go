package transaction

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

func TestPlanFollowsTheStatus(t *testing.T) {
	graph, err := registry.NewGraph("d", nil)
	require.NoError(t, err)
	members := scheduler.Members{Live: []string{"n"}, Eligible: []string{"n"}}
	at := &statement.StartPoint{Now: true, Rate: 2}
	cases := []struct {
		status  record.DomainStatus
		to      record.Lifecycle
		want    record.DomainStatus
		version uint64
		code    failure.Code
	}{
		{record.DomainStatusCreated, record.LifecycleStart, record.DomainStatusRunning, 4, ""},
		{record.DomainStatusStopped, record.LifecycleStart, record.DomainStatusRunning, 4, ""},
		{record.DomainStatusRunning, record.LifecycleStart, 0, 0, failure.CodeDomainRunning},
		{record.DomainStatusRunning, record.LifecycleStop, record.DomainStatusStopped, 3, ""},
		{record.DomainStatusCreated, record.LifecycleStop, 0, 0, failure.CodeDomainStopped},
		{record.DomainStatusStopped, record.LifecycleStop, 0, 0, failure.CodeDomainStopped},
	}
	for _, c := range cases {
		d := &record.Domain{Name: "d", Status: c.status, StartVersion: 3, Revision: 9}
		change, next, err := planLifecycle(d, graph, nil, c.to, at, members)
		if c.code != "" {
			require.ErrorIs(t, err, c.code)
			continue
		}
		require.NoError(t, err)
		require.Equal(t, &record.LifecycleChange{Domain: "d", Base: 9, To: c.to, At: at, Nodes: change.Nodes}, change)
		require.Equal(t, c.want, next.Status)
		require.Equal(t, c.version, next.StartVersion)
	}
}
