package rafttransport

import (
	"bytes"
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

const (
	app       = raftpb.MessageType_MsgApp
	heartbeat = raftpb.MessageType_MsgHeartbeat
)

// letters makes node a member 1, and node b member 2.
type letters struct{}

func (letters) MemberOf(node string) consensus.MemberID { return consensus.MemberID(node[0] - 'a' + 1) }
func (letters) NodeOf(id consensus.MemberID) string     { return string(rune('a' + id - 1)) }

// side is a transport with a member that answers every append once its disk is closed.
type side struct {
	*Transport
	bundle          func() interconnect.Bundle
	disk            chan struct{}
	stepped, losses chan uint64
	// bare is the hub of the node c, which has no handlers.
	bare *interconnect.Hub
}

func (s *side) Step(_ context.Context, m *raftpb.Message) error {
	s.stepped <- m.GetIndex()
	return nil
}

func (s *side) StepDurably(ctx context.Context, messages ...*raftpb.Message) error {
	select {
	case <-s.disk:
	case <-ctx.Done():
		return ctx.Err()
	}
	for _, m := range messages {
		s.Send([]*raftpb.Message{{Type: raftpb.MessageType_MsgAppResp.Enum(), From: m.To, To: m.From, Index: m.Index}})
	}
	return nil
}

func (s *side) BeginSnapshot(*raftpb.Message) (*consensus.SnapshotReceiver, error) {
	return nil, &failure.SnapshotRefused{}
}

func (s *side) ReportUnreachable(_ context.Context, id consensus.MemberID) error {
	s.losses <- uint64(id)
	return nil
}

func (s *side) send(kind raftpb.MessageType, from, index uint64, entries ...*raftpb.Entry) {
	s.Send([]*raftpb.Message{{Type: &kind, From: &from, To: new(uint64(2)), Index: &index, Entries: entries}})
}

func elapse(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func pair(t *testing.T, test func(t *testing.T, a, b *side)) {
	synctest.Test(t, func(t *testing.T) {
		defer elapse(time.Minute)
		network := simnet.NewNetwork(1, simnet.Conditions{Latency: time.Millisecond})
		ca := simnet.NewAuthority(t, network.Entropy("ca"))
		start := func(name string) *side {
			identity, host := interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}, network.Host(name)
			s := &side{disk: make(chan struct{}), stepped: make(chan uint64, 1000), losses: make(chan uint64, 1000)}
			s.bundle = func() interconnect.Bundle {
				certificate, key := ca.Issue(identity.URI(), name)
				return interconnect.Bundle{CA: ca.PEM, Certificate: certificate, Key: key}
			}
			credentials, err := interconnect.NewCredentials(identity, s.bundle(), nil)
			require.NoError(t, err)
			listener, err := host.Listen("1")
			require.NoError(t, err)
			hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener, Dial: host.Dial})
			require.NoError(t, err)
			s.Transport = New(hub, letters{})
			hub.Start()
			return s
		}
		sides := []*side{start("a"), start("b"), start("c")}
		for _, s := range sides {
			defer s.hub.Close()
			defer s.Close()
		}
		sides[0].bare = sides[2].hub
		require.NoError(t, errors.Join(sides[0].Serve(sides[0]), sides[1].Serve(sides[1])))
		// Only a dials, so an answer of b can arrive on no other way than the stream.
		require.NoError(t, sides[0].hub.Join(interconnect.Target{Node: "b", Endpoint: "b:1"}))
		elapse(time.Second)
		test(t, sides[0], sides[1])
	})
}

func TestAppendsKeepTheirOrderThroughRotations(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		close(b.disk)
		var sent []uint64
		for i := range uint64(200) {
			if s := map[uint64]*side{50: a, 120: b}[i]; s != nil {
				require.NoError(t, s.hub.Rotate(s.bundle()))
			}
			a.send(app, 1, i)
			sent = append(sent, i)
			elapse(time.Millisecond)
		}
		elapse(3 * idleLife)
		require.Equal(t, sent, waiting(a.stepped))
		require.Empty(t, a.losses)
		require.Empty(t, a.lanes)
		require.Empty(t, b.answers)
	})
}

func TestStalledFollowerHoldsFourAppendsAndHearsHeartbeats(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		held := func() int { return b.hub.Stats().Memory[operation.BudgetCommands] }
		entry := &raftpb.Entry{Data: make([]byte, 100<<10)}
		a.send(app, 1, 1, entry)
		elapse(time.Second)
		one := held()
		require.Greater(t, one, len(entry.Data))
		for range 2 * queueLength {
			a.send(app, 1, 1, entry)
		}
		elapse(time.Second)
		require.Equal(t, 4*one, held())
		require.NotEmpty(t, a.losses, "the queue was full")
		for range queueLength {
			a.send(heartbeat, 1, 0)
		}
		elapse(10 * time.Millisecond)
		require.Len(t, b.stepped, queueLength)
		elapse(answerSilence)
		require.Zero(t, held())
	})
}

func TestUnansweredAppendEndsItsStreamAfterFiveSeconds(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		a.send(app, 1, 1)
		elapse(4900 * time.Millisecond)
		require.Empty(t, a.losses)
		elapse(200 * time.Millisecond)
		require.Equal(t, []uint64{2}, waiting(a.losses))
		close(b.disk)
		a.send(app, 1, 7)
		elapse(time.Second)
		require.Equal(t, []uint64{7}, waiting(a.stepped))
	})
}

func TestNodeSpeaksOnlyForItsMember(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		close(b.disk)
		a.send(app, 1, 1)
		elapse(time.Second)
		// The first append finds the stream open, and the second opens one.
		for _, kind := range []raftpb.MessageType{app, app, heartbeat, raftpb.MessageType_MsgPreVote, raftpb.MessageType_MsgVote} {
			a.send(kind, 3, 2)
			elapse(time.Second)
			require.Len(t, waiting(a.losses), 1, kind)
		}
		require.Equal(t, []uint64{1}, waiting(a.stepped))
		require.Empty(t, b.stepped)
	})
}

func (s *side) streams() int { return s.hub.Stats().Outgoing.Admitted[operation.QuotaAppend] }

func TestTheFirstAppendOpensAStreamThatStays(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		close(b.disk)
		a.send(heartbeat, 1, 0)
		elapse(time.Second)
		require.Zero(t, a.streams())
		a.send(app, 1, 1, &raftpb.Entry{Data: make([]byte, 200<<10)})
		a.send(app, 1, 2)
		a.send(app, 1, 3)
		elapse(idleLife / 2)
		require.Equal(t, []uint64{1, 2, 3}, waiting(a.stepped))
		require.Equal(t, 1, a.streams(), "no answer is owed")
		require.Empty(t, a.losses)
	})
}

func TestAStreamThatDoesNotOpenIsReportedOnceAfterFiveSeconds(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		close(b.disk)
		require.NoError(t, a.hub.Join(interconnect.Target{Node: "b", Endpoint: "b:2"}))
		a.send(app, 1, 1)
		elapse(5*time.Second - 1)
		require.Empty(t, a.losses)
		elapse(1)
		require.Equal(t, []uint64{2}, waiting(a.losses))
		require.NoError(t, a.hub.Join(interconnect.Target{Node: "b", Endpoint: "b:1"}))
		elapse(idleLife / 2)
		require.Zero(t, a.streams()+len(a.stepped)+len(a.losses))
	})
}

func TestAFollowerThatTakesBytesKeepsItsStream(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		for i := range uint64(4) {
			a.send(app, 1, i)
			elapse(4 * time.Second)
		}
		close(b.disk)
		elapse(time.Second)
		require.Equal(t, []uint64{0, 1, 2, 3}, waiting(a.stepped))
		require.Empty(t, a.losses)
	})
}

func TestAFullStreamDelaysNoOtherMessage(t *testing.T) {
	pair(t, func(t *testing.T, a, b *side) {
		for range 16 {
			a.send(app, 1, 1, &raftpb.Entry{Data: make([]byte, 100<<10)})
		}
		elapse(time.Second)
		for _, kind := range []raftpb.MessageType{
			heartbeat, raftpb.MessageType_MsgPreVote, raftpb.MessageType_MsgVote, raftpb.MessageType_MsgTimeoutNow,
			raftpb.MessageType_MsgReadIndex, raftpb.MessageType_MsgReadIndexResp,
		} {
			a.send(kind, 1, 7)
			elapse(2 * time.Millisecond)
			require.Equal(t, []uint64{7}, waiting(b.stepped), kind)
		}
	})
}

// image is a snapshot of zeros.
type image struct{ io.ReadCloser }

func (image) Applied() (at consensus.Position, members consensus.Membership) { return at, members }

func TestASnapshotTravelsInChunksOnOneBulkStream(t *testing.T) {
	pair(t, func(t *testing.T, a, _ *side) {
		var chunks []int
		require.NoError(t, interconnect.HandleStream(a.bare, operation.RaftSnapshot,
			func(ctx context.Context, _ *message.RaftMessage, s *interconnect.Stream[*message.Receipt, *message.Chunk]) error {
				chunks = nil
				for chunk, err := s.Receive(ctx); err == nil; chunk, err = s.Receive(ctx) {
					chunks = append(chunks, len(chunk.Bytes))
				}
				in := a.bare.Stats().Incoming
				assert.Equal(t, []int{1, 1}, []int{in.Admitted[operation.QuotaSnapshot], in.Connections[operation.ClassBulk]})
				return s.Send(&message.Receipt{})
			}))
		require.NoError(t, a.hub.Join(interconnect.Target{Node: "c", Endpoint: "c:1"}))
		require.NoError(t, a.SendSnapshot(t.Context(), &raftpb.Message{To: new(uint64(3))}, image{io.NopCloser(bytes.NewReader(make([]byte, 200<<10)))}))
		require.Equal(t, []int{64 << 10, 64 << 10, 64 << 10, 8 << 10}, chunks)
	})
}
