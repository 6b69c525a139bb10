package agent

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/quiesce"
	"nervix/generated/model"
	"nervix/runtime/execution"
	"nervix/runtime/pause"
)

func TestLeaseEndsAtTheGateDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		host := execution.NewHost(execution.Config{Endpoints: none{}, Reporter: none{}, GateTimeout: time.Minute})
		defer host.Close(t.Context())
		id := pause.Identity{Node: "n", Run: 1, Number: 1}
		require.NoError(t, New(nil, host, nil, nil).Engage(t.Context(), id, "d", &quiesce.Result{Level: model.LevelEntityPause}))
		time.Sleep(time.Minute - time.Millisecond)
		require.Equal(t, pause.Drained, host.Status(id).State)
		time.Sleep(2 * time.Millisecond)
		require.Equal(t, pause.Expired, host.Status(id).State)
	})
}
