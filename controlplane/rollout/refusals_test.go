package rollout_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

func call[Q, A operation.Record](w *world, op *operation.Request[Q, A], request Q) error {
	_, err := interconnect.Call(w.Context(), w.nodes["a"].hub, "b", op, request)
	return err
}

func TestNodesDeclineInFourClasses(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		place := message.StatePlace{Domain: "d", Kind: "deduplicator", Name: "gone"}
		require.ErrorIs(w, call(w, operation.DomainOrder, &agent.Request{Duty: message.DutyEngage, Domain: "d"}), failure.CodeRemoteRejected, "of an earlier term")
		require.ErrorIs(w, call(w, operation.StateFetch, &message.StateQuestion{Place: place}), failure.CodeRemoteUnavailable)
		require.ErrorIs(w, call(w, operation.SourceProgress, &message.Progresses{Domain: "other"}), failure.CodeRemoteNotReady)
		damaged := message.StatePiece{Sections: []message.Chunk{{Bytes: []byte("without a checksum")}}}
		require.ErrorIs(w, call(w, operation.StateWrite, &message.StateWrite{Place: place, Piece: damaged}), failure.CodeRemoteFailed)

		w.nodes["b"].agent.Leave()
		require.ErrorIs(w, call(w, operation.DomainOrder, &agent.Request{Duty: message.DutyStatus, Domain: "d"}), failure.CodeRemoteNotReady)
		wait := w.meanwhile(replaced(junction("one", "r1 FILTER WHERE input.v > 1", "r2", immediate)))
		elapse(2 * time.Second)
		w.terminate("b")
		w.start("b")
		_, err := wait()
		require.NoError(w, err, "the leader has repeated its request")
		require.True(w, w.confirmed("b", "in", row("x", 1)) && w.confirmed("b", "in", row("x", 2)))
		require.Equal(w, []any{"b", []string{row("x", 2)}}, []any{w.owners("one"), w.take()})
	})
}

func TestPauseIsNamedAfterTheNodeThatHasSentIt(t *testing.T) {
	simulate(t, 1, func(w *world) {
		resume := startStuck(w)
		engaged := make(chan agent.Request, 1)
		w.asked.Store(new(func(_ string, request agent.Request) {
			if request.Duty == message.DutyEngage && w.asked.Swap(nil) != nil {
				engaged <- request
			}
		}))
		wait := w.meanwhile(relocate("JUNCTION one", "c"))
		request := <-engaged
		elapse(time.Second)
		ask := func(from string, duty message.Duty) uint8 {
			about := agent.Request{Duty: duty, Term: request.Term, Pause: message.Pause{Number: request.Pause.Number}}
			status, err := agent.Remote{Hub: w.nodes[from].hub, Node: "b"}.Handle(w.Context(), "a", about)
			require.NoError(w, err)
			return status.State
		}
		state := ask("a", message.DutyStatus)
		require.NotEqual(w, state, ask("c", message.DutyStatus))
		ask("c", message.DutyRelease)
		require.Equal(w, state, ask("a", message.DutyStatus))
		resume()
		_, err := wait()
		require.NoError(w, err)
		require.NotEqual(w, state, ask("a", message.DutyStatus))
	})
}

func TestARefusalNamesItsSubject(t *testing.T) {
	simulate(t, 1, func(w *world) {
		startChain(w, acknowledged)
		place := message.StatePlace{Domain: "d", Kind: "deduplicator", Name: "gone"}
		probe := &message.Probe{Channel: message.Channel{Domain: "d", Relay: "gone", Role: message.RoleRouted}}
		require.Equal(w, &failure.RemoteNotReady{Subject: "domain 'other'"}, call(w, operation.SourceProgress, &message.Progresses{Domain: "other"}))
		require.Equal(w, &failure.RemoteNotReady{Subject: "relay 'gone'"}, call(w, operation.RelayProbe, probe))
		require.Regexp(w, `deduplicator.*gone`, call(w, operation.StateFetch, &message.StateQuestion{Place: place}).(*failure.RemoteUnavailable).Subject)
	})
}
