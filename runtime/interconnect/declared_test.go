package interconnect_test

import (
	"context"
	"fmt"
	"go/build"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// ignore lets a node take the requests of an operation, and answer none.
func ignore[Q, A operation.Record](n *node, op *operation.Request[Q, A]) {
	require.NoError(n.w, interconnect.HandleCall(n.Hub, op, func(ctx context.Context, _ interconnect.Peer, _ Q) (none A, _ error) {
		<-ctx.Done()
		return none, ctx.Err()
	}))
}

func ask[Q, A operation.Record](n *node, to string, op *operation.Request[Q, A], request Q) error {
	_, err := interconnect.Call(n.w.Context(), n.Hub, to, op, request)
	return err
}

func TestOperationsHaveTheirDeadlinesAndCountUnderTheirQuotas(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		ignore(b, operation.ApplicationHealth)
		ignore(b, operation.ClockProgress)
		ignore(b, operation.StateFetch)
		require.NoError(w, interconnect.HandleFetch(b.Hub, operation.ResourceArchiveFetch, func(ctx context.Context, _ interconnect.Peer, _ *message.Content) (io.ReadCloser, int64, error) {
			<-ctx.Done()
			return nil, 0, ctx.Err()
		}))
		for _, c := range []struct {
			quota    string
			deadline time.Duration
			call     func() error
		}{
			{"liveness", time.Second, func() error { return ask(a, "b", operation.ApplicationHealth, &message.Process{}) }},
			{"progress", 2 * time.Second, func() error { return ask(a, "b", operation.ClockProgress, &message.ClockProgress{}) }},
			{"state", 10 * time.Second, func() error { return ask(a, "b", operation.StateFetch, &message.StateQuestion{}) }},
			{"resource", 30 * time.Second, func() error {
				_, err := interconnect.Fetch(w.Context(), a.Hub, "b", operation.ResourceArchiveFetch, &message.Content{})
				return err
			}},
		} {
			began, result := time.Now(), make(chan error)
			go func() { result <- c.call() }()
			settle()
			var want [quotas]int
			for q, quota := range operation.Quotas {
				if quota.Name == c.quota {
					want[q] = 1
				}
			}
			sent, received := a.Stats().Outgoing.Admitted, b.Stats().Incoming.Admitted
			require.ErrorIs(w, <-result, failure.CodeExchangeTimeout, c.quota)
			require.Equal(w, []any{c.deadline, want, want}, []any{time.Since(began), sent, received}, c.quota)
			settle()
		}
	})
}

func TestDeclaredDeadlines(t *testing.T) {
	for seconds, ops := range map[time.Duration][]operation.Operation{
		1:  {operation.RelayCancellation.Operation, operation.RaftControl.Operation},
		2:  {operation.RelayDelivery.Operation, operation.DomainOrder.Operation},
		5:  {operation.ClientConsumerStream.Operation},
		10: {operation.DomainQuestion.Operation},
		30: {operation.RaftSnapshot.Operation, operation.ResourceArchiveFetch.Operation, operation.RelayStateFetch.Operation},
	} {
		for _, op := range ops {
			require.Equal(t, seconds*time.Second, op.Deadline, op.Name)
		}
	}
}

func TestProgressIsBoundedOverAllPeersAndCrowdsNothingOut(t *testing.T) {
	simulate(t, func(w *world) {
		const streams, admitted = 4, 128
		leader := w.start("leader")
		for i := range admitted/streams + 1 {
			peer := w.start(fmt.Sprint("n", i))
			ignore(peer, operation.ClockProgress)
			leader.join(peer.name)
		}
		elapse(time.Second)
		results := make(chan error, admitted+streams)
		for i := range cap(results) {
			go func() {
				results <- ask(leader, fmt.Sprint("n", i/streams), operation.ClockProgress, &message.ClockProgress{})
			}()
		}
		settle()
		arrived := 0
		for _, n := range w.nodes {
			arrived += n.Stats().Incoming.Admitted[operation.QuotaProgress]
		}
		require.Equal(w, admitted, arrived)
		for _, q := range []operation.Quota{operation.QuotaLiveness, operation.QuotaAdmission, operation.QuotaCancellation, operation.QuotaTerminal} {
			began := time.Now()
			require.NoError(w, leader.call("n0", echo(q), ""))
			require.Equal(w, 2*latency, time.Since(began))
		}
		w.requireAll(results, failure.CodeExchangeTimeout)
	})
}

func TestEveryFormDeclinesInFourClasses(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		classes := map[text]error{
			"rejected": &failure.RemoteRejected{Subject: "s"}, "unavailable": &failure.RemoteUnavailable{Subject: "s"},
			"not ready": &failure.RemoteNotReady{Subject: "s"}, "failed": &failure.RemoteFailed{Subject: "s", Reason: "why"},
		}
		call := request("call", shared)
		event := &operation.Event[text]{Operation: streamed("event", shared, 100), Request: decodeText}
		delivery := &operation.Delivery[text, text]{Operation: streamed("delivery", shared, 100), Request: decodeText, Answer: decodeText}
		b.handle(call, func(_ context.Context, _ interconnect.Peer, q text) (text, error) { return "", classes[q] })
		b.handleTalk(func(_ context.Context, q text, _ *stream) error { return classes[q] })
		require.NoError(w, interconnect.HandleEvent(b.Hub, event, func(_ context.Context, _ interconnect.Peer, q text) error { return classes[q] }))
		require.NoError(w, interconnect.HandleFetch(b.Hub, file, func(_ context.Context, _ interconnect.Peer, q text) (io.ReadCloser, int64, error) {
			return nil, 0, classes[q]
		}))
		require.NoError(w, interconnect.HandleDelivery(b.Hub, delivery, func(_ context.Context, _ interconnect.Peer, q text, _ interconnect.Offer) (text, error) {
			return "", classes[q]
		}))
		for q, want := range classes {
			_, fetched := interconnect.Fetch(w.Context(), a.Hub, "b", file, q)
			_, _, delivered := interconnect.Deliver(w.Context(), a.Hub, "b", delivery, q, []byte("body"), nil)
			s, talked := interconnect.Open(w.Context(), a.Hub, "b", talk, q)
			if talked == nil {
				_, talked = s.Receive(w.Context())
				s.Close()
			}
			require.Equal(w, []error{want, want, want, want, want},
				[]error{a.call("b", call, q), interconnect.Notify(w.Context(), a.Hub, "b", event, q), fetched, delivered, talked})
		}
	})
}

func TestDeclaredCapacities(t *testing.T) {
	t.Run("quotas", func(t *testing.T) {
		admitted := map[string]int{}
		for _, quota := range operation.Quotas {
			admitted[quota.Name] = quota.Admitted
		}
		require.Equal(t, map[string]int{
			"management": 256, "liveness": 192, "discovery": 128, "admission": 128, "terminal": 128, "cancellation": 64, "progress": 128,
			"commands": 128, "replication": 64, "append": 128, "relay": 512, "resource": 16, "snapshot": 8, "bulk": 8, "state": 256,
		}, admitted)
	})
	t.Run("budgets", func(t *testing.T) {
		bytesOf := func(classes ...operation.Class) (sum int) {
			used := map[operation.Budget]bool{}
			for _, quota := range operation.Quotas {
				if slices.Contains(classes, quota.Class) && !used[quota.Budget] {
					used[quota.Budget], sum = true, sum+operation.Budgets[quota.Budget].Bytes
				}
			}
			return sum
		}
		require.Equal(t, []int{16 << 20, 48 << 20, 160 << 20, 32 << 20}, []int{
			bytesOf(operation.ClassManagement), bytesOf(operation.ClassCommands, operation.ClassReplication), bytesOf(operation.ClassRelay), bytesOf(operation.ClassBulk),
		})
		require.Equal(t, 8<<20, operation.Budgets[operation.Quotas[shared].Budget].Bytes)
		relay := operation.Budgets[operation.BudgetRelay]
		require.Equal(t, 2, (relay.Bytes-relay.Reserve)/(2*operation.RelayDelivery.Limit))
	})
	t.Run("workers", func(t *testing.T) {
		var got [][2]int
		for _, class := range operation.Classes[:operation.ClassState] {
			got = append(got, [2]int{operation.Crews[class.Crew].Workers, operation.Crews[class.Crew].Waiting})
		}
		require.Equal(t, [][2]int{{2, 256}, {2, 128}, {2, 128}, {4, 128}, {2, 32}}, got)
		require.Equal(t, operation.Classes[operation.ClassCommands].Crew, operation.Classes[operation.ClassReplication].Crew)
	})
	t.Run("operations", func(t *testing.T) {
		for quota, ops := range map[operation.Quota][]operation.Operation{
			shared:                      {operation.RuntimeNotices.Operation, operation.RelayInterests.Operation},
			operation.QuotaLiveness:     {operation.ApplicationHealth.Operation, operation.RaftControl.Operation},
			operation.QuotaDiscovery:    {operation.GossipExchange.Operation},
			operation.QuotaAdmission:    {operation.RollCall.Operation},
			operation.QuotaTerminal:     {operation.RelayReport.Operation},
			operation.QuotaCancellation: {operation.RelayCancellation.Operation},
			operation.QuotaProgress:     {operation.SourceProgress.Operation, operation.ClockProgress.Operation},
		} {
			for _, op := range ops {
				require.Equal(t, []any{quota, operation.ClassManagement}, []any{op.Quota, op.Quota.Class()}, op.Name)
			}
		}
		for _, op := range []operation.Operation{operation.DomainOrder.Operation, operation.DomainQuestion.Operation, operation.RelayDelivery.Operation} {
			require.Equal(t, operation.Classes[op.Quota.Class()].Name, operation.Quotas[op.Quota].Name, "the shared quota of its class")
		}
		require.Equal(t, 64<<10, operation.GossipExchange.Limit)
		require.Equal(t, []any{32 << 20, 5 * time.Second}, []any{operation.RelayDelivery.Limit, operation.RelayDelivery.Progress})
	})
}

// The offer is damaged in its shape, in its first text, and in its last.
func TestADamagedRecordReachesNoHandlerAndKeepsNothing(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		var handled atomic.Int32
		require.NoError(w, interconnect.HandleCall(b.Hub, operation.RelayCancellation, func(context.Context, interconnect.Peer, *message.Offer) (*message.Verdict, error) {
			handled.Add(1)
			return nil, &failure.RemoteRejected{}
		}))
		good, err := (&message.Offer{Channel: message.Channel{Domain: "domain", Relay: "relay", Role: message.RoleRouted}}).Encode()
		require.NoError(w, err)
		raw := &operation.Request[text, text]{Operation: operation.RelayCancellation.Operation, Answer: decodeText}
		for _, damaged := range []string{
			string(good[:len(good)-8]), "garbage!", strings.Replace(string(good), "domain", "dom\xffin", 1), strings.Replace(string(good), "relay", "rel\xffy", 1),
		} {
			require.ErrorIs(w, a.call("b", raw, text(damaged)), failure.CodeExchangeMalformed)
			settle()
			require.Equal(w, interconnect.Traffic{Sockets: 5, Connections: standing}, b.Stats().Incoming)
			require.Zero(w, b.Stats().Memory)
		}
		require.Zero(w, handled.Load())
		require.ErrorIs(w, a.call("b", raw, text(good)), failure.CodeRemoteRejected)
	})
}

// Nothing but the configuration can tell a simulation from a server, and nothing can reach a store.
func TestTheTransportHasOneBuildAndNoStore(t *testing.T) {
	for _, folder := range []string{".", "../forward", "../columnar/arrowipc", "../../generated/message"} {
		p, err := build.ImportDir(folder, 0)
		require.NoError(t, err)
		require.Empty(t, p.AllTags, folder)
		for _, imported := range p.Imports {
			require.NotRegexp(t, `^testing|^nervix/tools/|^nervix/runtime/store|pebble`, imported, folder)
		}
	}
	var settings []string
	for _, field := range reflect.VisibleFields(reflect.TypeFor[interconnect.Config]()) {
		settings = append(settings, field.Name)
	}
	require.Equal(t, []string{"Credentials", "Listener", "Dial", "Entropy", "Raised", "Ended", "Logger"}, settings, "doc.go lists those that touch the world")
}
