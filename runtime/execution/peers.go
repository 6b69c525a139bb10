package execution

import (
	"bytes"
	"context"
	"errors"
	"io"
	"sync/atomic"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
)

// Peers joins the host of a process to those of the other nodes. It answers what their tasks ask beside the batches.
// No answer waits for the turn of a domain.
type Peers struct {
	port *forward.Port
	host atomic.Pointer[Host]
	// placed returns the steps of a revision whose placement counts. All others run here.
	placed func(*revision.ExecutionRevision) []revision.Node
}

// noPeers leads nowhere. The placements of a revision may name other nodes all the same, so none of them counts.
func noPeers(self string) *Peers {
	return &Peers{port: forward.Unconnected(self), placed: func(*revision.ExecutionRevision) []revision.Node { return nil }}
}

// NewPeers serves on the hub of a port.
func NewPeers(port *forward.Port) (*Peers, error) {
	p, hub := &Peers{port: port, placed: func(r *revision.ExecutionRevision) []revision.Node { return r.Nodes }}, port.Hub()
	port.OnWatchers(func(domain string) {
		if d, err := p.running(domain); err == nil {
			d.remoteSubscriptions.review()
		}
	})
	return p, errors.Join(
		interconnect.HandleCall(hub, operation.RelayProbe, p.probe),
		interconnect.HandleFetch(hub, operation.RelayStateFetch, p.state),
		interconnect.HandleCall(hub, operation.SourceProgress, p.progress),
		interconnect.HandleCall(hub, operation.BranchIngestions, p.ingestions),
		interconnect.HandleCall(hub, operation.DomainFlush, p.flush),
	)
}

// running returns a domain that runs here, or failure.RemoteNotReady.
func (p *Peers) running(domain string) (*Domain, error) {
	if h := p.host.Load(); h != nil {
		if d := h.Domain(domain); d != nil && d.Snapshot().Revision.Mode == revision.BuildModeRunning {
			return d, nil
		}
	}
	return nil, &failure.RemoteNotReady{Subject: "domain '" + domain + "'"}
}

func noChannel(c forward.Channel) error {
	return &failure.RemoteNotReady{Subject: "relay '" + c.Relay + "'"}
}

func (p *Peers) probe(ctx context.Context, from interconnect.Peer, probe *message.Probe) (*message.ProbeAnswer, error) {
	c := forward.ChannelOf(probe.Channel, from.Node)
	d, err := p.running(c.Domain)
	if err != nil {
		return nil, err
	}
	outlet := d.Snapshot().channels.outlets[c]
	if outlet == nil {
		return nil, noChannel(c)
	}
	return &message.ProbeAnswer{Barrier: outlet.Probe(ctx, probe.Number, probe.Barrier)}, nil
}

// state gives the rows of a relay to a node whose outlet is attached, so that no later row passes it by.
func (p *Peers) state(ctx context.Context, from interconnect.Peer, offer *message.Offer) (io.ReadCloser, int64, error) {
	c := forward.ChannelOf(offer.Channel, from.Node)
	if !p.port.Reached(ctx, c.Domain, offer.Stamp) {
		return nil, 0, noChannel(c)
	}
	d, err := p.running(c.Domain)
	if err != nil {
		return nil, 0, err
	}
	s := d.Snapshot()
	if s.channels.outlets[c] == nil || s.Relays[c.Relay].State() == nil || s.Relays[c.Relay].State().Lacks() {
		return nil, 0, noChannel(c)
	}
	rows, err := forward.EncodeState(s.env.Shape(c.Relay), s.Relays[c.Relay].State())
	return io.NopCloser(bytes.NewReader(rows)), int64(len(rows)), err
}

func (p *Peers) progress(_ context.Context, from interconnect.Peer, question *message.Progresses) (*message.Progresses, error) {
	d, err := p.running(question.Domain)
	if err != nil {
		return nil, err
	}
	answer := &message.Progresses{Domain: question.Domain}
	for _, asked := range question.Sources {
		if ingestor := d.Snapshot().Ingestor(asked.Ingestor); ingestor != nil {
			told := ingestor.Progress().Answer(asked)
			if !from.SameBuild { // A node of release 4 would refuse the answer.
				told.Snapshot = 0
			}
			answer.Sources = append(answer.Sources, told)
		}
	}
	return answer, nil
}

func (p *Peers) ingestions(_ context.Context, _ interconnect.Peer, question *message.BranchQuestion) (*message.BranchAnswer, error) {
	d, err := p.running(question.Domain)
	if err != nil {
		return nil, err
	}
	registry, answer := d.Snapshot().Branches[question.Branch], &message.BranchAnswer{Times: make([]int64, len(question.Keys))}
	for i, key := range question.Keys {
		answer.Times[i] = branch.Unknown
		if registry != nil {
			answer.Times[i] = registry.Ingested(key.Bytes)
		}
	}
	return answer, nil
}

func (p *Peers) flush(ctx context.Context, _ interconnect.Peer, subject *message.Subject) (*message.Moves, error) {
	answer := &message.Moves{}
	if d, err := p.running(subject.Domain); err == nil {
		answer.Count, _ = flushRound(ctx, d.all())
	}
	return answer, nil
}
