package cluster

import (
	"cmp"
	"context"
	cryptorand "crypto/rand"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"nervix/controlplane/cluster/gossip"
	"nervix/controlplane/cluster/rafttransport"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// MinUnavailability spans two probes that fail.
const MinUnavailability = 3 * probeInterval

// Config assembles one node of a cluster.
type Config struct {
	// Hub is started by its owner after Start, and closed after Close.
	Hub *interconnect.Hub
	// Consensus has the node and the endpoint of the hub in Self. Start sets Self.ID, Transport and Bootstrap.
	Consensus consensus.Config
	// Addresses are told to the other nodes.
	Addresses Addresses
	// Seeds are endpoints at which nodes are expected. The own one may be among them.
	Seeds []string
	// Found lets a node with an empty store found the cluster, if it hears of none.
	Found bool
	// Wary lets it found one only when a majority of the seeds and itself has answered.
	Wary bool
	// Survivor is the store that the node has set aside, while it is in no cluster.
	Survivor Survivor
	// Unavailability returns how long probes must fail. Default 10 s; at least MinUnavailability.
	Unavailability func() time.Duration
	// AllVote reports whether more than MostVoters members vote: a leader of release 2 gives learners no work. Default: never.
	AllVote func() bool
	Logger  *slog.Logger
}

func (c *Config) prepare() error {
	if c.Unavailability == nil {
		c.Unavailability = func() time.Duration { return 10 * time.Second }
	}
	if c.AllVote == nil {
		c.AllVote = func() bool { return false }
	}
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	c.Consensus.Self.ID, c.Consensus.Bootstrap = 0, false
	limits := &c.Consensus.Limits
	limits.ProposalBytes = cmp.Or(limits.ProposalBytes, rafttransport.MaxEntryBytes)
	switch {
	case max(uint64(limits.ProposalBytes), limits.MessageBytes) > rafttransport.MaxEntryBytes:
		return &failure.InvalidConsensusConfig{Reason: "a proposal or an append may exceed what one frame holds"}
	case c.Unavailability() < MinUnavailability:
		return &failure.InvalidConsensusConfig{Reason: "the unavailability interval does not span two probes"}
	}
	return nil
}

// Cluster is one node's part in a cluster. It is safe for concurrent use.
type Cluster struct {
	config    Config
	self      message.Process
	node      *consensus.Node
	transport *rafttransport.Transport
	directory directory
	removals  chan removal
	changes   changes
	isolated  bool // the log says so; probeRounds owns it

	life   context.Context
	end    context.CancelCauseFunc
	tasks  sync.WaitGroup
	done   chan struct{}
	closed error // readable once done is closed

	mu       sync.Mutex // never held during an exchange
	random   *rand.Rand
	gossip   *gossip.Gossip
	birth    uint64
	founding bool // the birth will come from the own log, and from no peer
	peers    map[string]*peer
	// foreigners has the time at which each node of another birth was last met.
	foreigners map[string]time.Time
}

// Start opens the consensus member and begins to look for the others. The context bounds only Start.
func Start(ctx context.Context, config Config) (_ *Cluster, err error) {
	if err := config.prepare(); err != nil {
		return nil, err
	}
	var seed [32]byte
	_, _ = cryptorand.Read(seed[:]) // never fails
	c := &Cluster{
		config: config, random: rand.New(rand.NewChaCha8(seed)), removals: make(chan removal), done: make(chan struct{}),
		self: message.Process{Node: config.Consensus.Self.Node, Incarnation: uint64(time.Now().UnixNano())}, foreigners: map[string]time.Time{},
	}
	if c.gossip, err = gossip.New(c.self, c.random); err != nil {
		return nil, err
	}
	c.transport = rafttransport.New(config.Hub, &c.directory)
	config.Consensus.Transport = c.transport
	if c.node, err = consensus.Open(ctx, config.Consensus); err != nil {
		c.transport.Close()
		return nil, err
	}
	c.life, c.end = context.WithCancelCause(context.WithoutCancel(ctx))
	if err := c.introduce(ctx); err != nil {
		c.end(err)
		c.release()
		return nil, errors.Join(err, c.closed)
	}
	for _, task := range []func(){c.askSeeds, c.gossipRounds, c.probeRounds, c.admit} {
		c.tasks.Go(task)
	}
	go c.release()
	return c, nil
}

// introduce publishes what the store knows, and registers the handlers.
func (c *Cluster) introduce(ctx context.Context) error {
	if _, err := c.node.WaitApplied(ctx, c.node.Status().Committed); err != nil {
		return err
	}
	status := c.node.Status()
	c.founding = status.Membership.IsVoter(status.Self)
	_, build := c.gossip.Set(keyBuild, operation.Fingerprint)
	_, endpoint := c.gossip.Set(keyEndpoint, c.config.Consensus.Self.Address)
	for key, address := range c.config.Addresses.byKey() {
		_, err := c.gossip.Set(key, *address)
		endpoint = errors.Join(endpoint, err)
	}
	c.publish(keyMember, uint64(status.Self))
	c.publishSurvivor()
	c.refresh()
	return errors.Join(build, endpoint, c.transport.Serve(c.node),
		interconnect.HandleCall(c.config.Hub, operation.GossipExchange, c.answerGossip),
		interconnect.HandleCall(c.config.Hub, operation.ApplicationHealth, c.answerProbe))
}

// release waits for any end, and then stops everything.
func (c *Cluster) release() {
	select {
	case <-c.life.Done():
	case <-c.node.Done():
		c.end(c.node.Err())
	}
	c.closed = c.node.Close()
	c.tasks.Wait()
	c.transport.Close()
	close(c.done)
}

// Node returns the consensus member. Only the Cluster may change its membership.
func (c *Cluster) Node() *consensus.Node { return c.node }

// Done returns a channel that is closed when the node has stopped, by Close or by itself.
func (c *Cluster) Done() <-chan struct{} { return c.done }

// Err returns why the node stopped by itself, ProcessReplaced, StoreNewer or ConsensusFaulted, and otherwise nil.
func (c *Cluster) Err() error {
	if err := context.Cause(c.life); err != context.Canceled {
		return err
	}
	return nil
}

// Close cancels all exchanges and closes the consensus member. It may be called again.
func (c *Cluster) Close() error {
	c.end(nil)
	<-c.done
	return c.closed
}
