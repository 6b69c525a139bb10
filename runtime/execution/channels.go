package execution

import (
	"context"
	"maps"
	"slices"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/forward"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/pause"
	"nervix/runtime/relay"
)

// channelTasks are the tasks that take the batches of a graph to other nodes, and from them. A snapshot never
// changes its own.
type channelTasks struct {
	outlets map[forward.Channel]*node.Outlet
	inlets  map[forward.Channel]*node.Inlet
}

// tasks lists those whose channels are chosen: inlets first, as rows pass them.
func (c channelTasks) tasks(chosen func(forward.Channel) bool) (tasks []*node.Task) {
	for channel, inlet := range c.inlets {
		if chosen(channel) {
			tasks = append(tasks, inlet.Task)
		}
	}
	for channel, outlet := range c.outlets {
		if chosen(channel) {
			tasks = append(tasks, outlet.Task)
		}
	}
	return tasks
}

func (c channelTasks) all() []*node.Task { return c.tasks(func(forward.Channel) bool { return true }) }

// without lists the tasks that the others do not have.
func (c channelTasks) without(others channelTasks) []*node.Task {
	theirs := map[*node.Task]bool{}
	for _, task := range others.all() {
		theirs[task] = true
	}
	return slices.DeleteFunc(c.all(), func(task *node.Task) bool { return theirs[task] })
}

// channelTasksOf returns the channel tasks of a revision. Those of the present one stay where their channel does, so that a change
// keeps the order and the queues of the relays that it does not touch.
func (d *Domain) channelTasksOf(env *operator.Environment, l *layout, present channelTasks) channelTasks {
	if env.Revision.Mode != revision.BuildModeRunning {
		return channelTasks{}
	}
	port, next := d.config.Peers.port, channelTasks{map[forward.Channel]*node.Outlet{}, map[forward.Channel]*node.Inlet{}}
	out, in := l.channels()
	for c := range out {
		next.outlets[c] = present.outlets[c]
		if next.outlets[c] == nil {
			next.outlets[c] = node.NewOutlet(env, port, c, func() bool { return d.skipsWait(c.Peer) })
		}
		next.outlets[c].Serve(l.needsBehind(c.Relay))
	}
	for c := range in {
		next.inlets[c] = present.inlets[c]
		if next.inlets[c] == nil {
			next.inlets[c] = node.NewInlet(env, port, c, env.Relay(c.Relay), env.Shape(c.Relay))
		}
	}
	return next
}

// run starts the tasks that the present snapshot adds, and ends the channel tasks that it has no more.
//
// Invariant: a relay never lacks a consumer of its revision, because it would acknowledge rows without it. So new
// tasks attach before old channel tasks leave, and other nodes learn of the revision in between. That makes a failover
// safe without a pause. The rows of the old ones go on, oldest first, before a watermark barrier can pass them by.
func (d *Domain) run(tasks []*node.Task) {
	s := d.snapshot.Load()
	tasks = slices.Concat(tasks, s.channels.without(d.running.channels))
	d.finishInlets(s)
	d.passToConsumers(s, tasks)
	for _, task := range tasks {
		task.Attach()
	}
	d.passToOwners(s)
	s.link()
	if s.Revision.Mode == revision.BuildModeRunning {
		d.route(s)
		for _, inlet := range s.channels.inlets {
			inlet.Receiver.Listen() // an offer that finds the revision without its receiver is refused
		}
		d.remoteSubscriptions.follow(s)
		d.config.Peers.port.Install(s.Revision.Domain, message.Stamp{Source: s.Revision.SourceDigest, Revision: s.Revision.ClusterRevision})
		d.copyStates(s)
	}
	for _, task := range d.running.channels.without(s.channels) {
		task.Stop(ack.ErrStopped)
	}
	for _, outlet := range s.channels.outlets {
		outlet.Resume()
	}
	d.running = s
	for _, task := range tasks {
		task.Start()
	}
}

// link tells the tasks what lies upstream and downstream of them.
func (s *Snapshot) link() {
	node.Link(slices.Concat(s.Tasks, s.channels.all()))
	awaited := s.layout.awaited()
	for _, f := range s.layout.flows {
		found, runs := s.byID[f.identity]
		if runs && found.task.ReadsOn() {
			found.task.Expect(s.layout.waitAhead(f))
		}
		if found.ingestor != nil {
			found.ingestor.Relink(awaited[f.identity])
		}
	}
}

// route lets the producers of every relay reach its owner.
func (d *Domain) route(s *Snapshot) {
	for name, r := range s.Relays {
		outlet := s.outlet(name, message.RoleProduced, s.layout.owners[name])
		switch {
		case s.layout.owns(name):
			r.Route(nil)
		case outlet != nil:
			r.Route(outlet.Inbox())
		default:
			r.Route(nowhere{})
		}
	}
}

// outlet returns that of a relay to a node; nil for none.
func (s *Snapshot) outlet(relay string, role message.Role, peer string) *node.Outlet {
	return s.channels.outlets[forward.Channel{Domain: s.Revision.Domain, Relay: relay, Role: role, Peer: peer}]
}

// nowhere stands for the way to the owner of a relay that has no producer on this node.
type nowhere struct{}

// Publish implements relay.Publisher.
func (nowhere) Publish(_ context.Context, b *batch.Batch) error {
	b.Acks.Resolve(relay.ErrClosed)
	return relay.ErrClosed
}

// copyStates brings the copies of materialized relays up to date. A new owner that awaits no other treats its copy as complete.
func (d *Domain) copyStates(s *Snapshot) {
	for c, inlet := range s.channels.inlets {
		if c.Role == message.RoleRouted {
			inlet.CopyState()
		}
	}
	for name, r := range s.Relays {
		if state := r.State(); state != nil && s.layout.owns(name) && !d.held.Awaits(revision.Identity{Kind: revision.NodeKindRelay, Name: name}) {
			state.Complete()
		}
	}
}

// skipsWait reports whether the outlets to a node may stop waiting for it, which only a drain allows. A failover
// takes the turn of the domain, so it cannot end that wait.
// They keep waiting for a node that seems lost from here while the schedule still places work on it.
func (d *Domain) skipsWait(peer string) bool {
	barrier := d.draining.Load()
	return barrier != nil && (!d.config.Peers.port.Node(peer).Lost || !(*barrier).CountsOn(peer))
}

// beginDrain keeps outlets from waiting for lost nodes until the returned function is called.
func (d *Domain) beginDrain(barrier pause.Barrier) (end func()) {
	d.draining.Store(&barrier)
	return func() { d.draining.Store(nil) }
}

// all lists the tasks of the graph, its channel tasks and those of its subscriptions.
func (d *Domain) all() []*node.Task {
	s := d.snapshot.Load()
	return slices.Concat(s.Tasks, s.channels.all(), d.remoteSubscriptions.channels().all())
}

// withdraw stops the admission of all batches from other nodes.
func (d *Domain) withdraw(ctx context.Context) {
	d.config.Peers.port.Withdraw(d.revision.Domain)
	for _, inlet := range slices.AppendSeq(slices.Collect(maps.Values(d.remoteSubscriptions.channels().inlets)), maps.Values(d.running.channels.inlets)) {
		_ = inlet.Receiver.Shut(ctx) // it is shut also when the wait ends
	}
}
