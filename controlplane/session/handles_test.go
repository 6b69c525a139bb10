package session_test

import (
	"encoding/hex"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/protocol"
	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/runtime/handle"
)

// scriptedStep is a producer whose test gives the outcomes and the end.
type scriptedStep struct {
	client  handle.Client
	answers chan func(handle.Outcome)
	ends    chan wire.HandleEnd
}

func (s *scriptedStep) Submit(_ handle.Batch, answer func(handle.Outcome)) { s.answers <- answer }
func (s *scriptedStep) End(reason wire.HandleEnd, _ error)                 { s.ends <- reason }
func (s *scriptedStep) Cut(reason wire.HandleEnd, cause error)             { s.client.Ended(reason, cause) }

// serveSteps opens every handle. The batches of the emitter huge fit no frame.
func serveSteps(t *testing.T) (*sessiontest.Server, chan *scriptedStep) {
	steps := make(chan *scriptedStep, 64)
	return sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{OnOpenHandle: func(step handle.Step, client handle.Client) (handle.Handle, error) {
		terms := handle.Terms{
			Schema: &revision.Schema{Fields: []revision.Field{{Name: "n", Type: datatype.Type{Kind: datatype.KindI64}}}},
			Types:  []string{"I64"}, Contract: []byte("c"), Bytes: 1 << 10,
		}
		if step.Name == "huge" {
			terms.Bytes = 16 << 20
		}
		if _, err := client.Opened(terms); err != nil {
			return nil, err
		}
		if step.Name == "crowded" { // as the owner on another node may answer
			return nil, &failure.HandleLimit{Holder: "a node"}
		}
		for attempt := uint64(1); step.Name == "repeating" && attempt <= 8; attempt++ {
			client.Output(&wire.Output{Attempt: attempt, Relay: "r", Arrow: make([]byte, terms.Bytes/2)})
		}
		if step.Name == "eager" {
			client.Output(&wire.Output{Relay: "r", Arrow: []byte("rows")})
			client.Admission(true)
		}
		s := &scriptedStep{client, make(chan func(handle.Outcome), 8), make(chan wire.HandleEnd, 8)}
		steps <- s
		return s, nil
	}}), steps
}

// codeOf sends a request and returns the code of the failure in its answer; empty without one.
func (r *raw) codeOf(action wire.Action) string {
	r.request(99, action)
	event := r.next()
	require.EqualValues(r.t, 99, event.Request)
	switch report := event.Report.(type) {
	case *wire.Result:
		return report.Failures[0].Code
	case *wire.Outcome:
		require.Equal(r.t, wire.BatchOutcomeNotAdmitted, report.Outcome)
		return report.Failure.Code
	}
	return ""
}

func TestABatchBeyondTheCreditEndsItsProducer(t *testing.T) {
	server, steps := serveSteps(t)
	r := openRaw(t, server)
	for _, c := range []struct{ batches, size int }{{1, 8}, {8, 3 << 20}} {
		r.request(1, &wire.OpenProducer{Domain: "d", Ingestor: "in", Batches: uint32(c.batches)})
		opened, step := r.next().Report.(*wire.Opened), receive(t, steps)
		require.Equal(t, opened.LargestBytes, opened.Bytes)
		require.Equal(t, "batch_too_large", r.codeOf(&wire.Submit{Handle: opened.Handle, Arrow: make([]byte, opened.LargestBytes+1)}))
		batch := &wire.Submit{Handle: opened.Handle, Arrow: make([]byte, c.size)}
		r.request(2, batch)
		receive(t, step.answers)(handle.Outcome{})
		require.Equal(t, &wire.Event{Request: 2, Report: &wire.Outcome{}}, r.next())

		r.request(3, batch)
		require.Equal(t, "credit_exceeded", r.codeOf(batch))
		require.Equal(t, wire.HandleEndViolation, receive(t, step.ends))
		receive(t, step.answers)(handle.Outcome{})
		step.client.Ended(wire.HandleEndViolation, nil)
		require.Equal(t, &wire.Event{Request: 3, Report: &wire.Outcome{}}, r.next())
		require.Equal(t, &wire.HandleEnded{Handle: opened.Handle, Reason: wire.HandleEndViolation}, r.next().Report)
		require.Equal(t, "handle_ended", r.codeOf(batch))
		require.Equal(t, "handle_ended", r.codeOf(&wire.CloseHandle{Handle: opened.Handle}))
	}
}

func TestOpenedComesFirstAndTheEndAnswersCloseHandle(t *testing.T) {
	server, steps := serveSteps(t)
	r := openRaw(t, server)
	r.request(1, &wire.OpenConsumer{Domain: "d", Emitter: "eager"})
	opened, step := r.next().Report.(*wire.Opened), receive(t, steps)
	require.IsType(t, &wire.Admission{}, r.next().Report)
	require.Equal(t, opened.Handle, r.next().Report.(*wire.Output).Handle)
	require.Equal(t, "handle_ended", r.codeOf(&wire.Submit{Handle: opened.Handle, Arrow: []byte("to a consumer")}))
	r.request(2, &wire.CloseHandle{Handle: opened.Handle})
	step.client.Ended(receive(t, step.ends), nil)
	require.Equal(t, &wire.Event{Request: 2, Report: &wire.HandleEnded{Handle: opened.Handle}}, r.next())
	r.request(3, &wire.Settle{Handle: opened.Handle})
	require.Equal(t, &wire.Settled{Settlement: wire.SettlementStale}, r.next().Report)
}

func TestOpensAreBounded(t *testing.T) {
	server, _ := serveSteps(t)
	r := openRaw(t, server)
	require.Equal(t, "output_too_large", r.codeOf(&wire.OpenConsumer{Domain: "d", Emitter: "huge"}))
	require.Equal(t, "contract_changed", r.codeOf(&wire.OpenConsumer{Domain: "d", Emitter: "out", Contract: []byte("old")}))
	require.Equal(t, "fields_differ", r.codeOf(&wire.OpenConsumer{Domain: "d", Emitter: "out", Fields: []wire.HandleField{{Name: "n", Type: "I32"}}}))
	consumer := &wire.OpenConsumer{Domain: "d", Emitter: "out", Contract: []byte("c"), Fields: []wire.HandleField{{Name: "n", Type: "I64"}}}
	for range protocol.SessionHandles {
		require.Empty(t, r.codeOf(consumer))
	}
	require.Equal(t, "handle_limit", r.codeOf(consumer))

	greedy := &wire.OpenProducer{Domain: "d", Ingestor: "in", Bytes: 1 << 40}
	require.Empty(t, r.codeOf(greedy))
	require.Equal(t, "handle_limit", r.codeOf(greedy), "of the session")
	for range protocol.NodeCreditBytes/protocol.SessionCreditBytes - 1 {
		require.Empty(t, openRaw(t, server).codeOf(greedy))
	}
	last := openRaw(t, server)
	require.Equal(t, "handle_limit", last.codeOf(greedy), "of the node")
	again := *greedy
	again.Contract = []byte("c")
	require.Equal(t, "step_unavailable", last.codeOf(&again), "its former opening may hold that credit for some seconds")
	r.request(0, &wire.Close{})
	for bye := false; !bye; {
		_, bye = r.next().Report.(*wire.Bye)
	}
	require.Empty(t, last.codeOf(greedy))
}

func TestARefusalOfTheOwnerReturnsTheCredit(t *testing.T) {
	server, _ := serveSteps(t)
	r := openRaw(t, server)
	for range protocol.NodeCreditBytes / protocol.SessionCreditBytes {
		require.Equal(t, "handle_limit", r.codeOf(&wire.OpenProducer{Domain: "d", Ingestor: "crowded", Bytes: 1 << 40}))
	}
	require.Equal(t, "step_unavailable", r.codeOf(&wire.OpenProducer{Domain: "d", Ingestor: "crowded", Contract: []byte("c")}))
	require.Empty(t, r.codeOf(&wire.OpenProducer{Domain: "d", Ingestor: "in", Bytes: 1 << 40}))
}

// Each attempt that comes from another node has bytes of its own.
func TestOutputsThatWaitKeepToTheBytesOfTheCredit(t *testing.T) {
	server, _ := serveSteps(t)
	r := openRaw(t, server)
	require.Empty(t, r.codeOf(&wire.OpenConsumer{Domain: "d", Emitter: "repeating", Batches: 100}))
	require.EqualValues(t, 7, r.next().Report.(*wire.Output).Attempt)
	require.EqualValues(t, 8, r.next().Report.(*wire.Output).Attempt)
}

func TestAnOutcomeArrivesWithoutAFailureThatFitsNoFrame(t *testing.T) {
	server, steps := serveSteps(t)
	r := openRaw(t, server)
	r.request(1, &wire.OpenProducer{Domain: "d", Ingestor: "in"})
	r.request(2, &wire.Submit{Handle: r.next().Report.(*wire.Opened).Handle, Arrow: []byte("rows")})
	receive(t, receive(t, steps).answers)(handle.Outcome{Kind: wire.BatchOutcomeFailed, Failed: []byte{2}, Err: &failure.SinkRejected{Reason: strings.Repeat("x", 2<<20)}})
	outcome, is := r.next().Report.(*wire.Outcome)
	require.True(t, is)
	require.Equal(t, []any{wire.BatchOutcomeFailed, []byte{2}, "frame_too_large"}, []any{outcome.Outcome, outcome.Failed, outcome.Failure.Code})
}

func TestAClientOfAnEarlierReleaseOpensNoHandle(t *testing.T) {
	server, steps := serveSteps(t)
	r, login := dialRaw(t, server), authenticate("alice", sessiontest.Password)
	login.Fingerprint, _ = hex.DecodeString("f3990d55f5b3a866ebb75a367bd178055426b1285739d69a2a8b272293430527")
	r.request(0, login)
	require.IsType(t, &wire.Welcome{}, r.next().Report)
	r.request(1, &wire.OpenProducer{Domain: "d", Ingestor: "in"})
	require.Equal(t, wire.ByeReasonProtocolViolation, r.next().Report.(*wire.Bye).Reason)
	require.Empty(t, steps)
}
