package session_test

import (
	"context"
	"io"
	"net/url"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"nervix/controlplane/session"
	"nervix/controlplane/session/frames"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/message"
	wire "nervix/generated/session"
)

// The tests of these lists run over gRPC by themselves. dialRaw takes another transport when the name of its test says so.
var (
	// ofLogins concern the node that the client has dialled.
	ofLogins = []func(*testing.T){
		TestFirstFrameIsRefused, TestSilenceIsRefused, TestRightPasswordPassesWrongOnes, TestRefusedPasswordsAreCounted,
		TestStopSaysByeAndWaits,
	}
	ofSessions = []func(*testing.T){
		TestSessionsAreBounded, TestViolationsEndTheSession, TestCommandsRunInOrderWhileInspectionsGoOn,
		TestEndedWaitsLeaveTheOutcomeUnknown, TestFailuresBecomeDispositions, TestOutputBeyondTheFrameIsRefusedWhole,
		TestCleanAndUncleanEnds, TestNoticesBeyondTheBoundAreCounted, TestWaitingFramesAreBoundedAndAccounted,
		TestOnlyItsUserReplacesASession, TestRequestsAreCountedByClass, TestDroppedNoticesAreCounted,
		TestStalledBlockingSubscriberHoldsOnlyItsPublisher, TestBlockedDeliveryEnds, TestDroppingSubscriberCountsWhatItMisses,
		TestOneStalledSubscriptionDoesNotHoldAnother, TestSubscriptionNamesAndEnds, TestSubscriptionsAreBounded,
		TestOnlySubscribersOutliveTheAdmission, TestAWaitingCommandHoldsUpNothingElse, TestPingsAreBounded,
		TestLargeFramesArriveWhole, TestOneRunReachesTheHandler, TestClientsLearnWhatTheirReleaseKnowsOfNodes,
		TestABatchBeyondTheCreditEndsItsProducer, TestOpenedComesFirstAndTheEndAnswersCloseHandle, TestOpensAreBounded,
	}
)

func TestOverWebSocket(t *testing.T) { runAll(t, slices.Concat(ofLogins, ofSessions)) }

func TestThroughAPipe(t *testing.T) { runAll(t, ofSessions) }

func runAll(t *testing.T, tests []func(*testing.T)) {
	t.Parallel()
	for _, test := range tests {
		t.Run(path.Ext(runtime.FuncForPC(reflect.ValueOf(test).Pointer()).Name())[1:], func(t *testing.T) {
			t.Parallel()
			test(t)
		})
	}
}

// dialRaw opens a stream with pairs of gRPC metadata, over the transport of the test.
func dialRaw(t *testing.T, server *sessiontest.Server, pairs ...string) *raw {
	query := url.Values{}
	for pair := range slices.Chunk(pairs, 2) {
		query.Add(strings.TrimPrefix(pair[0], "nervix-"), pair[1])
	}
	switch top, _, _ := strings.Cut(t.Name(), "/"); top {
	case "TestOverWebSocket":
	case "TestThroughAPipe":
		server = followerOf(t, server, session.DefaultConfig())
		query.Set("node", "leader")
	default:
		return dialGRPC(t, server, pairs...)
	}
	socket := server.ListenWeb(t, session.Web{}).Dial(t, query.Encode(), nil)
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	t.Cleanup(cancel)
	return &raw{t, rawSocket{ctx, socket.Conn}, func() { _ = socket.CloseNow() }}
}

// requireRefusal reads the end of a stream that was refused.
func (r *raw) requireRefusal(code codes.Code) {
	if _, socket := r.stream.(rawSocket); socket {
		require.Equal(r.t, websocket.StatusPolicyViolation, websocket.CloseStatus(r.end()))
	} else {
		require.Equal(r.t, code, status.Code(r.end()))
	}
}

// rawSocket makes a WebSocket look like a stream of gRPC.
type rawSocket struct {
	ctx  context.Context
	conn *websocket.Conn
}

func (s rawSocket) SendMsg(frame any) error {
	return s.conn.Write(s.ctx, websocket.MessageBinary, frame.(*frames.Frame).Bytes)
}

func (s rawSocket) RecvMsg(frame any) (err error) {
	if _, frame.(*frames.Frame).Bytes, err = s.conn.Read(s.ctx); websocket.CloseStatus(err) == websocket.StatusNormalClosure {
		return io.EOF
	}
	return err
}

func (s rawSocket) CloseSend() error { return s.conn.Close(websocket.StatusGoingAway, "") }

// followerOf starts a node that passes sessions on to the node "leader". Its lines break when one of the contexts ends.
func followerOf(t *testing.T, leader *sessiontest.Server, config session.Config, network ...context.Context) *sessiontest.Server {
	config.Node = "follower"
	config.Nodes = func() []wire.ClusterNode { return []wire.ClusterNode{{Name: "follower"}, {Name: "leader"}} }
	config.Pipe = func(ctx context.Context, _ string, opening *message.PipeOpening) (session.Line, error) {
		ctx, reset := context.WithCancel(ctx)
		for _, each := range network {
			context.AfterFunc(each, reset)
		}
		up, down := make(chan *message.PipePiece, 16), make(chan *message.PipePiece, 16)
		go func() {
			far := line{ctx, reset, up, down}
			leader.ServePipe(ctx, opening, far)
			_ = far.CloseSend()
		}()
		return line{ctx, reset, down, up}, nil
	}
	return sessiontest.StartInMemory(t, config, &sessiontest.Handler{})
}

// line is one end of an exchange in memory. nil ends a direction.
type line struct {
	ctx     context.Context
	reset   func()
	in, out chan *message.PipePiece
}

func (l line) Send(piece *message.PipePiece) error {
	if l.ctx.Err() != nil {
		return l.ctx.Err()
	}
	select {
	case l.out <- piece:
	default:
		l.reset() // A real line that is not read stalls its connection.
	}
	return nil
}

func (l line) CloseSend() error { return l.Send(nil) }

func (l line) Receive(ctx context.Context) (*message.PipePiece, error) {
	select {
	case piece := <-l.in:
		if piece == nil {
			return nil, io.EOF
		}
		return piece, nil
	case <-ctx.Done():
	case <-l.ctx.Done():
	}
	return nil, context.Canceled
}
