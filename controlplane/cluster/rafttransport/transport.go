package rafttransport

import (
	"context"
	"errors"
	"sync"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// MaxEntryBytes bounds one command, and the entries of one append, so that they fit a frame.
const MaxEntryBytes = 7 << 20

// Directory tells which member each node advertises. It must not block.
type Directory interface {
	// MemberOf returns the member of a node, or 0.
	MemberOf(node string) consensus.MemberID
	// NodeOf returns the node of a member, or "".
	NodeOf(member consensus.MemberID) string
}

// Member is the part of a consensus.Node that takes what arrives.
type Member interface {
	Step(context.Context, *raftpb.Message) error
	StepDurably(context.Context, ...*raftpb.Message) error
	BeginSnapshot(*raftpb.Message) (*consensus.SnapshotReceiver, error)
	ReportUnreachable(context.Context, consensus.MemberID) error
}

// Transport implements consensus.Transport.
type Transport struct {
	hub       *interconnect.Hub
	directory Directory
	life      context.Context
	end       context.CancelFunc
	workers   sync.WaitGroup

	mu      sync.Mutex
	member  Member // set once, before any worker or handler runs
	lanes   map[route]*lane
	answers map[consensus.MemberID]chan *raftpb.Message // for the newest stream of each leader
}

// New returns a transport that drops all messages until Serve.
func New(hub *interconnect.Hub, directory Directory) *Transport {
	t := &Transport{hub: hub, directory: directory, lanes: map[route]*lane{}, answers: map[consensus.MemberID]chan *raftpb.Message{}}
	t.life, t.end = context.WithCancel(context.Background())
	return t
}

// Serve registers the handlers that feed the member. It is called once.
func (t *Transport) Serve(member Member) error {
	t.mu.Lock()
	t.member = member
	t.mu.Unlock()
	return errors.Join(
		interconnect.HandleEvent(t.hub, operation.RaftControl, t.receiveControl),
		interconnect.HandleStream(t.hub, operation.RaftAppend, t.receiveAppends),
		interconnect.HandleStream(t.hub, operation.RaftSnapshot, t.receiveSnapshot),
	)
}

// Close drops what waits and ends the workers. The handlers end with the hub.
func (t *Transport) Close() {
	t.mu.Lock()
	t.end()
	t.mu.Unlock()
	t.workers.Wait()
}

// Send implements consensus.Transport.
func (t *Transport) Send(messages []*raftpb.Message) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.member == nil || t.life.Err() != nil {
		return
	}
	for _, m := range messages {
		to := consensus.MemberID(m.GetTo())
		if m.GetType() == raftpb.MessageType_MsgAppResp && offer(t.answers[to], m) {
			continue
		}
		if l := t.lane(route{to, isAppend(m)}); !offer(l.queue, m) {
			l.overflowed.Store(true)
		}
	}
}

func isAppend(m *raftpb.Message) bool { return m.GetType() == raftpb.MessageType_MsgApp }

func encode(m *raftpb.Message) (*message.RaftMessage, error) {
	encoded, err := proto.Marshal(m)
	return &message.RaftMessage{Encoded: encoded}, err
}

// decode returns a message that the peer may send. Appends come only from the stream that bounds them.
func (t *Transport) decode(from interconnect.Peer, record *message.RaftMessage, appends bool) (*raftpb.Message, error) {
	m := new(raftpb.Message)
	if err := proto.Unmarshal(record.Encoded, m); err != nil {
		return nil, (&failure.MessageRefused{Reason: "it does not decode"}).WithCause(err)
	}
	if isAppend(m) != appends {
		return nil, &failure.MessageRefused{Reason: "this operation does not carry " + m.GetType().String()}
	}
	return m, t.authenticate(from, consensus.MemberID(m.GetFrom()))
}

func (t *Transport) authenticate(from interconnect.Peer, sender consensus.MemberID) error {
	if sender == 0 || sender != t.directory.MemberOf(from.Node) {
		return &failure.RemoteRejected{Subject: "member " + sender.String()}
	}
	return nil
}

func (t *Transport) step(ctx context.Context, from interconnect.Peer, record *message.RaftMessage) error {
	m, err := t.decode(from, record, false)
	if err != nil {
		return err
	}
	return t.member.Step(ctx, m)
}
