package pacing

import (
	"context"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
)

// interval is the time between two reports to a node.
const interval = 250 * time.Millisecond

// Pacer is both ends of clock progress on one node.
type Pacer struct {
	Self string
	Hub  *interconnect.Hub
	// Others lists the other members.
	Others func() []forward.Node
	// Authority returns the leader and its term as this node knows them. The name is empty while no progress may be sent.
	Authority func() (leader string, term uint64)
	// Clocks returns the clocks of the paced domains that run here, by domain.
	Clocks func() map[string]*clock.Paced
}

// Serve lets the clocks of this node follow the leader.
func (p *Pacer) Serve() error {
	return interconnect.HandleCall(p.Hub, operation.ClockProgress, p.follow)
}

func (p *Pacer) follow(_ context.Context, from interconnect.Peer, progress *message.ClockProgress) (*message.ClockReceipt, error) {
	if leader, term := p.Authority(); leader != from.Node || term != progress.Term {
		return &message.ClockReceipt{}, nil
	}
	clocks, receipt := p.Clocks(), &message.ClockReceipt{}
	for _, f := range progress.Frontiers {
		if c := clocks[f.Domain]; c != nil && c.Mapping().Wall == f.Started {
			c.Follow(f.Elapsed)
			receipt.Followed++
		}
	}
	return receipt, nil
}

// Run reports to the other nodes whenever this one leads, until the context ends.
func (p *Pacer) Run(ctx context.Context) {
	var reports sync.WaitGroup
	defer reports.Wait()
	var underWay sync.Map // by node
	for clock.Sleep(ctx, interval) {
		leader, term := p.Authority()
		if leader != p.Self {
			continue
		}
		progress := &message.ClockProgress{Term: term}
		for domain, c := range p.Clocks() {
			progress.Frontiers = append(progress.Frontiers, message.Frontier{Domain: domain, Started: c.Mapping().Wall, Elapsed: c.Elapsed()})
		}
		if len(progress.Frontiers) == 0 {
			continue
		}
		for _, node := range p.Others() {
			if _, busy := underWay.LoadOrStore(node.Name, nil); !busy {
				reports.Go(func() {
					defer underWay.Delete(node.Name)
					_, _ = interconnect.Call(ctx, p.Hub, node.Name, operation.ClockProgress, progress) // The next report replaces a lost one.
				})
			}
		}
	}
}
