package agent

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/execution"
	"nervix/runtime/pause"
)

func TestLeaseEndsAtTheGateDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		host := execution.NewHost(execution.Config{Endpoints: none{}, Reporter: none{}, GateTimeout: time.Minute})
		defer host.Close(t.Context())
		id := pause.Identity{Node: "n", Run: 1, Number: 1}
		require.NoError(t, NewDomains(nil, host, nil, nil).Engage(t.Context(), pause.Alone, id, pause.Scope{Domain: "d", Purpose: pause.Alteration}))
		time.Sleep(time.Minute - time.Millisecond)
		require.Equal(t, pause.Drained, host.Status(id).State)
		time.Sleep(2 * time.Millisecond)
		require.Equal(t, pause.Expired, host.Status(id).State)
	})
}
