package agent

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
	"nervix/generated/record"
)

func TestNothingIsKeptOfADroppedDomain(t *testing.T) {
	now := time.Now()
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(now)) // References carry the latest time of any test.
		c := start(t)
		a := New(Config{State: c.machine, Runtime: c.Domains})
		defer a.Close()
		c.effect(&record.DomainRemoval{Domain: "d", Base: Revision(c.machine.View(), "d")})
		request := Request{Term: 1, Number: 1, Duty: message.DutyPrepare, Domain: "d"}
		for status := (Status{}); status.Stage != message.StageDone; request.Met = status.Meeting {
			var err error
			status, err = a.Handle(t.Context(), "n", request)
			require.NoError(t, err)
		}
		for _, kept := range []int{1, 0} {
			_, err := a.Heartbeat(t.Context(), &Heartbeat{Term: 1})
			require.NoError(t, err)
			require.Equal(t, []int{kept, kept, 0}, []int{len(a.operations), len(a.installed), len(c.domains)})
			time.Sleep(sweepInterval)
		}
	})
}
