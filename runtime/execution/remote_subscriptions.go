package execution

import (
	"maps"
	"slices"
	"sync"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/forward"
	"nervix/runtime/node"
	"nervix/runtime/relay"
)

// subscribedBranches bounds the keys that a node remembers for the subscriptions to one relay of another node.
const subscribedBranches = 4096

// remoteSubscriptions carry the rows of relays to the subscriptions of other nodes, and from the owners to those of this
// one. They have channels of their own, so they come and go without a change of the domain.
type remoteSubscriptions struct {
	port *forward.Port

	mu sync.Mutex
	// s is nil before the domain runs and after it has ended.
	s       *Snapshot
	outlets map[forward.Channel]*node.Outlet
	remotes map[*relay.Relay]*remote
}

// remote is what the subscriptions to a relay of another node attach to.
type remote struct {
	name  string // of the relay or its partition
	relay *relay.Relay
	shape forward.Shape
	inlet *node.Inlet // nil while the domain does not run
}

// follow brings the remote subscriptions to a snapshot.
func (v *remoteSubscriptions) follow(s *Snapshot) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.s = s
	for local, r := range v.remotes {
		if s.Relays[r.name] != local || s.layout.owns(r.name) {
			r.disconnect()
			delete(v.remotes, local)
			continue
		}
		r.relay.SetCapacity(local.Capacity())
		v.connect(r)
	}
	v.serve()
}

// review brings the outlets to what the other nodes subscribe to.
func (v *remoteSubscriptions) review() {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.s != nil {
		v.serve()
	}
}

func (v *remoteSubscriptions) serve() {
	var wanted []forward.Channel
	for _, c := range v.port.Watchers(v.s.Revision.Domain) {
		for _, c.Relay = range v.s.layout.relayParts(c.Relay) {
			if v.s.layout.owns(c.Relay) {
				wanted = append(wanted, c)
			}
		}
	}
	for c, outlet := range v.outlets {
		if !slices.Contains(wanted, c) {
			outlet.Task.Stop(ack.ErrStopped)
			delete(v.outlets, c)
		}
	}
	for _, c := range wanted {
		if v.outlets[c] == nil {
			v.outlets[c] = node.NewOutlet(v.s.env, v.port, c, func() bool { return true })
			v.outlets[c].Task.Attach()
			v.outlets[c].Task.Start()
		}
	}
}

// of returns what a subscription to a relay attaches to; nil when there is no such relay.
func (v *remoteSubscriptions) of(s *Snapshot, name string) *relay.Relay {
	local := s.Relays[name]
	if local == nil || s.Revision.Mode != revision.BuildModeRunning {
		return local
	}
	if !s.layout.owns(name) {
		return v.bring(s, name, relay.New(name, local.Schema, local.Capacity()))
	}
	// Subscriptions stay at a divided relay while its partitions move.
	for _, part := range slices.DeleteFunc(s.layout.relayParts(name), s.layout.owns) {
		v.bring(s, part, local)
	}
	return local
}

// bring has the rows of another node's relay come into one here. It returns the one that gets them, which may be an earlier one.
func (v *remoteSubscriptions) bring(s *Snapshot, name string, into *relay.Relay) *relay.Relay {
	v.mu.Lock()
	defer v.mu.Unlock()
	r := v.remotes[s.Relays[name]]
	if r == nil {
		r = &remote{name: name, relay: into, shape: subscribedShape(s, name)}
		v.remotes[s.Relays[name]] = r
	}
	// An installation that changes nothing makes another snapshot of the same environment.
	if v.s != nil && v.s.env == s.env {
		v.connect(r)
	}
	return r.relay
}

// subscribedShape gives the rows branches of their own. Looking at a row must not create or evict a branch of the graph.
func subscribedShape(s *Snapshot, name string) forward.Shape {
	shape := forward.Shape{Schema: s.Relays[name].Schema}
	plan := s.Revision.Relays[slices.IndexFunc(s.Revision.Relays, func(r revision.Relay) bool { return r.Name == name })]
	if plan.Branch.Branched {
		declared := s.Revision.Branches[plan.Branch.Branch]
		declared.MaxInstances, declared.Partitions = subscribedBranches, 0
		shape.Branches = branch.NewRegistry(&declared, &s.Revision.Schemas[declared.Schema])
	}
	return shape
}

// connect gives a remote an inlet from the present owner.
func (v *remoteSubscriptions) connect(r *remote) {
	c := forward.Channel{Domain: v.s.Revision.Domain, Relay: r.name, Role: message.RoleWatched, Peer: v.s.layout.owners[r.name]}
	if r.inlet != nil && r.inlet.Receiver.Channel() == c {
		return
	}
	r.disconnect()
	r.inlet = node.NewInlet(v.s.env, v.port, c, r.relay, r.shape)
	r.inlet.Task.Attach()
	r.inlet.Task.Start()
	r.inlet.Receiver.Listen()
}

func (r *remote) disconnect() {
	if r.inlet != nil {
		r.inlet.Task.Stop(ack.ErrStopped)
		r.inlet = nil
	}
}

// channels returns the present inlets and outlets.
func (v *remoteSubscriptions) channels() channelTasks {
	v.mu.Lock()
	defer v.mu.Unlock()
	present := channelTasks{maps.Clone(v.outlets), map[forward.Channel]*node.Inlet{}}
	for _, r := range v.remotes {
		if r.inlet != nil {
			present.inlets[r.inlet.Receiver.Channel()] = r.inlet
		}
	}
	return present
}

// close ends all remote subscriptions for good.
func (v *remoteSubscriptions) close() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.s = nil
	for _, r := range v.remotes {
		r.disconnect()
	}
	for _, outlet := range v.outlets {
		outlet.Task.Stop(ack.ErrStopped)
	}
	clear(v.outlets)
}
