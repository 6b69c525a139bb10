package forward

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/runtime/budget"
	"nervix/runtime/interconnect"
)

// Channel names the batches of one relay between this node and a peer.
type Channel struct {
	Domain, Relay string
	Role          message.Role
	Peer          string
}

// Message returns the channel as both of its ends name it.
func (c Channel) Message() message.Channel {
	return message.Channel{Domain: c.Domain, Relay: c.Relay, Role: c.Role}
}

// ChannelOf returns the channel that a peer names.
func ChannelOf(c message.Channel, peer string) Channel {
	return Channel{Domain: c.Domain, Relay: c.Relay, Role: c.Role, Peer: peer}
}

// Node is another member of the cluster.
type Node struct {
	Name        string
	Incarnation uint64
	// Silent tells that its probes keep failing. Lost tells that the cluster goes on without it.
	Silent, Lost bool
	// Missed tells that its last probe has failed.
	Missed bool
	// Drained tells that it stops, and has ended its domains.
	Drained bool
}

// Config assembles a port.
type Config struct {
	// Self is the name of this node.
	Self string
	Hub  *interconnect.Hub
	// Nodes lists the other members. It is not called for each batch.
	Nodes   func() []Node
	Metrics *metric.Families
	// Budget counts what awaited rows take at both ends. It may be nil.
	Budget *budget.Budget
	// Logger names the nodes whose silence fails rows. Default slog.Default().
	Logger *slog.Logger
}

// Port is the end of all channels in one process. It is safe for concurrent use.
type Port struct {
	config Config
	life   context.Context
	end    context.CancelFunc
	tasks  sync.WaitGroup
	// numbers names senders, receivers and registrations.
	numbers atomic.Uint64

	awaited   awaited
	silences  silences
	interests interests

	mu        sync.Mutex
	stamps    map[string]message.Stamp // of the domains that run
	receivers map[Channel]*Receiver
	changed   chan struct{} // closed and replaced when a stamp or a receiver changes
	reporters map[interconnect.Peer]*reporter
}

// Unconnected returns a port that knows no other node. It has no hub and no channels, and needs no Close.
func Unconnected(self string) *Port {
	p := &Port{
		config: Config{Self: self, Nodes: func() []Node { return nil }}, changed: make(chan struct{}),
		stamps: map[string]message.Stamp{}, receivers: map[Channel]*Receiver{}, reporters: map[interconnect.Peer]*reporter{},
	}
	p.awaited.init()
	p.interests.init()
	return p
}

// New returns a port that serves on the hub until Close.
func New(config Config) (*Port, error) {
	p := Unconnected(config.Self)
	config.Logger = cmp.Or(config.Logger, slog.Default())
	p.config, p.awaited.account = config, config.Budget.Open(metric.HoldingRelays, metric.None, "rows between nodes")
	if err := errors.Join(
		interconnect.HandleDelivery(config.Hub, operation.RelayDelivery, p.take),
		interconnect.HandleCall(config.Hub, operation.RelayCancellation, p.cancel),
		interconnect.HandleCall(config.Hub, operation.RelayReport, p.hear),
		interconnect.HandleEvent(config.Hub, operation.RelayInterests, p.learn),
	); err != nil {
		return nil, err
	}
	config.Metrics.ForwardAwaitedBatches.Watch(func() float64 { return float64(p.awaited.count()) })
	config.Metrics.ForwardOldestAwaitedSeconds.Watch(func() float64 { return p.awaited.oldest().Seconds() })
	p.life, p.end = context.WithCancel(context.Background())
	p.tasks.Go(p.sweep)
	p.tasks.Go(p.announce)
	return p, nil
}

// Close ends the reports and fails the rows that are awaited. Senders and receivers have been closed.
func (p *Port) Close() {
	p.mu.Lock()
	p.end()
	p.mu.Unlock()
	p.tasks.Wait()
	p.awaited.fail(func(*pending) bool { return true })
}

// Self returns the name of this node.
func (p *Port) Self() string { return p.config.Self }

// Hub returns the transport, for the questions that go with the batches.
func (p *Port) Hub() *interconnect.Hub { return p.config.Hub }

// Probe sends a barrier to the sender of a channel.
func (p *Port) Probe(ctx context.Context, node string, probe *message.Probe) (*message.ProbeAnswer, error) {
	return interconnect.Call(ctx, p.config.Hub, node, operation.RelayProbe, probe)
}

// Node returns what is known of a peer. One that is no member is lost.
func (p *Port) Node(name string) Node {
	nodes := p.config.Nodes()
	if at := slices.IndexFunc(nodes, func(n Node) bool { return n.Name == name }); at >= 0 {
		return nodes[at]
	}
	return Node{Name: name, Silent: true, Lost: true}
}

// Install tells which revision of a domain runs. Its consumers are attached, its receivers listen, and none of
// its new senders has begun.
func (p *Port) Install(domain string, stamp message.Stamp) {
	p.change(func() { p.stamps[domain] = stamp })
}

// Withdraw tells that a domain does not run any more.
func (p *Port) Withdraw(domain string) { p.change(func() { delete(p.stamps, domain) }) }

func (p *Port) change(edit func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	edit()
	close(p.changed)
	p.changed = make(chan struct{})
}

func (p *Port) stamp(domain string) message.Stamp {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.stamps[domain]
}

// Reached returns true once this node runs the revision of a sender or a later one, and false if it does not when
// the context ends.
func (p *Port) Reached(ctx context.Context, domain string, stamp message.Stamp) bool {
	_, standing := p.find(ctx, Channel{Domain: domain}, stamp)
	return standing == message.StandingRefused // no channel is without a relay
}

// find returns the receiver of a channel once the revision of its sender is reached; otherwise nil and why.
func (p *Port) find(ctx context.Context, c Channel, stamp message.Stamp) (*Receiver, message.Standing) {
	for {
		p.mu.Lock()
		own, runs := p.stamps[c.Domain]
		found, changed := p.receivers[c], p.changed
		p.mu.Unlock()
		if runs && reaches(own, stamp) {
			return found, message.StandingRefused
		}
		select {
		case <-changed:
		case <-ctx.Done():
			if !runs {
				return nil, message.StandingAbsent
			}
			return nil, message.StandingWaiting
		}
	}
}

func reaches(own, stamp message.Stamp) bool {
	return bytes.Equal(own.Source, stamp.Source) || own.Revision > stamp.Revision
}

// takesBodies reports whether a channel has a receiver for a sender of some revision now.
func (p *Port) takesBodies(c Channel, stamp message.Stamp) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	own, runs := p.stamps[c.Domain]
	r := p.receivers[c]
	return runs && reaches(own, stamp) && r != nil && !r.finishing.Load()
}

// offerTimeout is how long a receiver lets an offer wait for its answer.
const offerTimeout = 500 * time.Millisecond

// take answers an offer.
func (p *Port) take(ctx context.Context, from interconnect.Peer, offer *message.Offer, body interconnect.Offer) (*message.Verdict, error) {
	waiting, cancel := context.WithTimeout(ctx, offerTimeout)
	defer cancel()
	c := ChannelOf(offer.Channel, from.Node)
	verdict := &message.Verdict{Epoch: p.config.Hub.Epoch()}
	if body.Arrived && !p.takesBodies(c, offer.Stamp) {
		verdict.Standing = message.StandingWaiting // The sender offers again, and waits with a batch that is not in doubt.
		return verdict, nil
	}
	r, standing := p.find(waiting, c, offer.Stamp)
	if r == nil {
		if verdict.Standing = standing; standing == message.StandingRefused {
			verdict.Fault = faultOf(p.refusal(c, "the graph has changed, and it takes no rows of that relay from this node any more"))
		}
		return verdict, nil
	}
	if verdict.Receiver = r.id; offer.Receiver != r.id {
		verdict.Standing = message.StandingStranger
		return verdict, nil
	}
	err := r.take(waiting, from, offer, body, verdict)
	if verdict.Standing == message.StandingAbsent && !body.Arrived {
		<-waiting.Done() // the sender asks again at once
	}
	return verdict, err
}

// cancel answers the withdrawal of an offer.
func (p *Port) cancel(ctx context.Context, from interconnect.Peer, offer *message.Offer) (*message.Verdict, error) {
	p.mu.Lock()
	r := p.receivers[ChannelOf(offer.Channel, from.Node)]
	p.mu.Unlock()
	verdict := &message.Verdict{Standing: message.StandingStranger, Epoch: p.config.Hub.Epoch()}
	if r == nil || r.id != offer.Receiver {
		return verdict, nil
	}
	verdict.Receiver = r.id
	return verdict, r.cancel(ctx, from, offer, verdict)
}

func (p *Port) refusal(c Channel, reason string) error {
	return &failure.DeliveryRefused{Node: p.config.Self, Relay: c.Relay, Reason: reason}
}

func wake(notify chan<- struct{}) {
	select {
	case notify <- struct{}{}:
	default:
	}
}
