package frontend

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/inspect"
	"nervix/controlplane/resource/distribution"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/model"
	"nervix/generated/operation"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/clock"
	"nervix/runtime/forward"
	"nervix/runtime/handle"
	"nervix/runtime/interconnect"
)

// Peers lead to the other nodes of a cluster.
type Peers struct {
	Self string
	Hub  *interconnect.Hub
	// Others lists the other members.
	Others func() []forward.Node
	// Address returns where clients reach a member; it is empty while that is not known.
	Address func(node string) string
	// Link opens a handle of a step that another member runs; see clientlink.Node.Open.
	Link func(ctx context.Context, owner string, step handle.Step, client handle.Client) (handle.Handle, error)
	// Replicas asks the members which of some contents of resources they have.
	Replicas func(ctx context.Context, roots [][]byte) []distribution.Replica
}

// NoPeers returns the peers of a server that runs alone.
func NoPeers(self string) Peers {
	return Peers{
		Self:     self,
		Others:   func() []forward.Node { return nil },
		Address:  func(string) string { return "" },
		Replicas: func(context.Context, [][]byte) []distribution.Replica { return nil },
		Link: func(_ context.Context, _ string, step handle.Step, _ handle.Client) (handle.Handle, error) {
			return nil, &failure.StepUnavailable{Subject: step.String()}
		},
	}
}

// answering lists the other members that are worth a question.
func (p *Peers) answering() (nodes []string) {
	for _, node := range p.Others() {
		if !node.Silent {
			nodes = append(nodes, node.Name)
		}
	}
	return nodes
}

// lost reports whether the cluster goes on without a node.
func (p *Peers) lost(name string) bool {
	return !slices.ContainsFunc(p.Others(), func(node forward.Node) bool { return node.Name == name && !node.Lost })
}

// Serve answers the reads of the other nodes, and takes their notices.
func (s *Server) Serve() error {
	return errors.Join(
		interconnect.HandleCall(s.Peers.Hub, operation.DomainQuestion, s.answerQuestion),
		interconnect.HandleCall(s.Peers.Hub, operation.DomainReadings, s.answerReadings),
		interconnect.HandleEvent(s.Peers.Hub, operation.RuntimeNotices, s.Notices.receive),
	)
}

// survey asks the other nodes what they know of a domain, or without one for their troubles. One that does not answer is left out.
func (s *Server) survey(ctx context.Context, domain string) []inspect.Reading {
	return s.ask(ctx, message.Subject{Domain: domain})
}

// ask is survey for any topic. A node of the last release is asked for what it knows, and its answer names that topic.
func (s *Server) ask(ctx context.Context, subject message.Subject) []inspect.Reading {
	nodes := s.Peers.answering()
	readings := make([]inspect.Reading, len(nodes))
	var asking sync.WaitGroup
	for i, node := range nodes {
		asking.Go(func() {
			answer, err := interconnect.Call(ctx, s.Peers.Hub, node, operation.DomainReadings, &subject)
			if errors.Is(err, failure.CodeReleasePending) {
				answer, err = interconnect.Call(ctx, s.Peers.Hub, node, operation.DomainReadings, &message.Subject{Domain: subject.Domain})
			}
			if err == nil {
				readings[i] = inspect.Reading{Node: node, Readings: answer}
			}
		})
	}
	asking.Wait()
	return slices.DeleteFunc(readings, func(r inspect.Reading) bool { return r.Readings == nil })
}

func (s *Server) answerReadings(ctx context.Context, from interconnect.Peer, subject *message.Subject) (*message.Readings, error) {
	answer, err := s.readings(ctx, *subject)
	if err == nil && !from.SameBuild { // A node of release 4 would refuse the answer.
		answer.Dropped = nil
		for i := range answer.Nodes {
			answer.Nodes[i].Lag, answer.Nodes[i].Facts = nil, nil
		}
	}
	return answer, err
}

// readings returns what this node knows of a subject.
func (s *Server) readings(ctx context.Context, subject message.Subject) (answer *message.Readings, err error) {
	if subject.Domain == "" {
		return s.troubles(subject.Topic), nil
	}
	answer = &message.Readings{Topic: subject.Topic}
	if subject.Topic == message.TopicTraffic {
		answer.Dropped = s.Host.Drops().Of(subject.Domain)
	}
	switch local := s.Host.Domain(subject.Domain); {
	case subject.Topic == message.TopicErrors:
		answer.Errors = s.Host.Errors(subject.Domain)
	case subject.Topic == message.TopicResetDropped:
		answer.Dropped = s.Host.Drops().Reset(subject.Domain)
	case local == nil:
	case subject.Topic == message.TopicTraffic:
		answer.Nodes, answer.Branches = local.Snapshot().Traffic()
	default:
		answer.Waits, answer.Troubles = local.Snapshot().Waits(), s.Host.Troubles(subject.Domain)
		answer.Nodes, err = local.Loaded(ctx).Readings()
	}
	for _, v := range s.slowViewers(subject.Domain) {
		answer.Viewers = append(answer.Viewers, message.Viewer(v))
	}
	if fault := cmp.Or(s.Commands.Down(subject.Domain), s.Absent(subject.Domain)); fault != nil {
		answer.Absent = state.Failure(state.Faults(fault)).Error()
	}
	return answer, err
}

// troubles returns what waits or fails on this node, of all domains.
func (s *Server) troubles(topic message.Topic) *message.Readings {
	all := &message.Readings{Topic: topic}
	if topic == message.TopicVitals {
		all.Vitals = &message.Vitals{Version: s.Version, Applied: s.Cluster().Applied, Memory: uint64(s.Budget.Used()), MemoryLimit: uint64(s.Budget.Limit())}
	}
	for _, d := range s.Commands.View().Domains() {
		if local := s.Host.Domain(d.Record.Name); local != nil {
			all.Waits = append(all.Waits, local.Snapshot().Waits()...)
		}
		all.Troubles = append(all.Troubles, s.Host.Troubles(d.Record.Name)...)
	}
	return all
}

const (
	// ownerTimeout is how long a read waits for an owner that is not lost. One that has restarted serves the leader a
	// moment before the other nodes have found it.
	ownerTimeout = 3 * time.Second
	ownerPoll    = 100 * time.Millisecond
)

// atOwner answers a read about a step on the node that owns it.
func (i immediate) atOwner(key model.Key, read statement.Statement) answer {
	s := i.server
	view, err := s.read(i.ctx)
	if err != nil {
		return answer{err: err}
	}
	var owners []string
	if d, err := view.Domain(i.domain); err == nil {
		owners = scheduler.Owners(d.Schedule, key)
	}
	if owners == nil { // every node has a hash map, and runs an endpoint
		owners = []string{s.Peers.Self}
	}
	lines, err := i.askOwner(owners[0], key, read)
	if _, showsRows := read.(*statement.ShowState); showsRows && err == nil {
		for _, owner := range owners[1:] {
			more, err := i.askOwner(owner, key, read)
			if err != nil {
				return answer{err: err}
			}
			lines = inspect.JoinStates(lines, more)
		}
	}
	// A branch exists once a row of it has reached any node.
	if err == nil && inspect.Missing(read, lines) {
		for _, node := range append(s.Peers.answering(), s.Peers.Self) {
			if other, _, err := s.describeOn(i.ctx, node, i.domain, read); err == nil && !inspect.Missing(read, other) {
				return linesOf(other, nil)
			}
		}
	}
	return linesOf(lines, err)
}

// askOwner is describeOn with patience. It fails with failure.OwnerUnreachable when the node does not answer.
func (i immediate) askOwner(owner string, key model.Key, read statement.Statement) ([]string, error) {
	s := i.server
	lines, answered, err := s.describeOn(i.ctx, owner, i.domain, read)
	for deadline := time.Now().Add(ownerTimeout); !answered && !s.Peers.lost(owner) && time.Now().Before(deadline) && clock.Sleep(i.ctx, ownerPoll); {
		lines, answered, err = s.describeOn(i.ctx, owner, i.domain, read)
	}
	if !answered {
		return nil, (&failure.OwnerUnreachable{Node: owner, Subject: key.Kind.Text() + " '" + key.Name + "'"}).WithCause(err)
	}
	return lines, err
}

// describeOn is describe on a cluster node.
func (s *Server) describeOn(ctx context.Context, node, domain string, read statement.Statement) (_ []string, answered bool, _ error) {
	if node == s.Peers.Self {
		lines, err := s.describe(ctx, domain, read)
		return lines, true, err
	}
	if !slices.Contains(s.Peers.answering(), node) {
		return nil, false, &failure.PeerDeparted{Node: node}
	}
	encoded, err := statement.EncodeStatement(read)
	if err != nil {
		return nil, true, err
	}
	reply, err := interconnect.Call(ctx, s.Peers.Hub, node, operation.DomainQuestion, &message.Question{Domain: domain, Statement: encoded})
	if err != nil {
		return nil, errors.Is(err, failure.CodeRemoteFailed), err
	}
	outcome, err := record.DecodeOutcome(reply.Bytes)
	if err != nil {
		return nil, true, err
	}
	return outcome.Lines, true, state.Failure(outcome.Faults)
}

func (s *Server) answerQuestion(ctx context.Context, _ interconnect.Peer, question *message.Question) (*message.Chunk, error) {
	read, err := statement.DecodeStatement(question.Statement)
	if err != nil {
		return nil, err
	}
	lines, err := s.describe(ctx, question.Domain, read)
	encoded, err := (&record.Outcome{Lines: lines, Faults: state.Faults(err)}).Encode()
	return &message.Chunk{Bytes: encoded}, err
}

// describe answers DESCRIBE of a model, or SHOW of a state, from the runtime of this node.
func (s *Server) describe(ctx context.Context, domain string, read statement.Statement) ([]string, error) {
	subject, err := s.installed(ctx, domain)
	if err != nil {
		return nil, err
	}
	switch read := read.(type) {
	case *statement.ShowState:
		// An owner that has just begun gets its saved rows within moments, unless their holders are gone.
		for deadline := time.Now().Add(ownerTimeout); ; {
			lines, err := subject.State(read)
			awaited := errors.Is(err, failure.CodeDomainComingUp) || errors.Is(err, failure.CodeStateUnavailable)
			if !awaited || time.Now().After(deadline) || !clock.Sleep(ctx, ownerPoll) {
				return lines, err
			}
		}
	case *statement.DescribeModel:
		if subject.Spread(read.Key) {
			subject.Elsewhere = s.survey(ctx, domain)
		}
		return subject.Describe(read)
	}
	return nil, &failure.NotExecutable{Form: read.Form()}
}
