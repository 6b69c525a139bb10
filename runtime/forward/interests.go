package forward

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// announceInterval is the time between two looks at whether a node lacks the interests of this one.
const announceInterval = 200 * time.Millisecond

// interests are the relays that sessions subscribe to. Every node knows those of all others, so that the next owner
// of a relay sends its rows without being asked again.
type interests struct {
	notify chan struct{}

	mu      sync.Mutex
	own     map[message.Channel]int
	version uint64
	told    map[string]*telling
	// confirmed is closed and replaced when a node has taken a list, or is not waited for any more.
	confirmed chan struct{}

	// learning orders the lists of other nodes with the calls of changed.
	learning sync.Mutex
	others   map[string]foreign // guarded by mu
	changed  func(domain string)
}

// telling is what one process has of the own interests.
type telling struct {
	incarnation, version uint64
	busy                 bool
}

// foreign is the list of another process.
type foreign struct {
	epoch uint64
	*message.Interests
}

func (i *interests) init() {
	i.notify, i.confirmed, i.version = make(chan struct{}, 1), make(chan struct{}), 1
	i.own, i.told, i.others, i.changed = map[message.Channel]int{}, map[string]*telling{}, map[string]foreign{}, func(string) {}
}

// Watch asks for the rows of a relay until release is called. It returns once every node that answers knows of that,
// or the context has ended.
func (p *Port) Watch(ctx context.Context, domain, relay string) (release func()) {
	i, c := &p.interests, message.Channel{Domain: domain, Relay: relay, Role: message.RoleWatched}
	version := i.count(c, 1)
	for ctx.Err() == nil {
		nodes := p.config.Nodes()
		i.mu.Lock()
		lacks := slices.ContainsFunc(nodes, func(n Node) bool {
			told := i.told[n.Name]
			return !n.Silent && (told == nil || told.incarnation != n.Incarnation || told.version < version)
		})
		confirmed := i.confirmed
		i.mu.Unlock()
		if !lacks {
			break
		}
		select {
		case <-confirmed:
		case <-ctx.Done():
		}
	}
	return sync.OnceFunc(func() { i.count(c, -1) })
}

// count changes the number of subscriptions to a relay, and returns the version of the list.
func (i *interests) count(c message.Channel, change int) uint64 {
	i.mu.Lock()
	defer i.mu.Unlock()
	before := i.own[c]
	if i.own[c] += change; i.own[c] == 0 {
		delete(i.own, c)
	}
	if before == 0 || i.own[c] == 0 {
		i.version++
		wake(i.notify)
	}
	return i.version
}

// announce keeps every process up to date.
func (p *Port) announce() {
	i := &p.interests
	var sending sync.WaitGroup
	defer sending.Wait()
	for p.life.Err() == nil {
		nodes := p.config.Nodes()
		i.mu.Lock()
		for _, node := range nodes {
			told := i.told[node.Name]
			if told == nil || told.incarnation != node.Incarnation {
				told = &telling{incarnation: node.Incarnation}
				i.told[node.Name] = told
			}
			if !told.busy && told.version < i.version && !node.Lost {
				told.busy = true
				list := &message.Interests{Version: i.version, Channels: slices.Collect(maps.Keys(i.own))}
				sending.Go(func() { p.tellInterests(node.Name, told, list) })
			}
		}
		close(i.confirmed)
		i.confirmed = make(chan struct{})
		i.mu.Unlock()
		select {
		case <-i.notify:
		case <-time.After(announceInterval):
		case <-p.life.Done():
		}
	}
}

func (p *Port) tellInterests(node string, told *telling, list *message.Interests) {
	err := interconnect.Notify(p.life, p.config.Hub, node, operation.RelayInterests, list)
	i := &p.interests
	i.mu.Lock()
	defer i.mu.Unlock()
	if told.busy = false; err == nil {
		told.version = list.Version
		wake(i.notify)
	}
}

// OnWatchers sets what is called when Watchers has changed for a domain. The node that asked waits for the call.
func (p *Port) OnWatchers(changed func(domain string)) {
	p.interests.learning.Lock()
	defer p.interests.learning.Unlock()
	p.interests.changed = changed
}

// learn takes the interests of another process.
func (p *Port) learn(_ context.Context, from interconnect.Peer, list *message.Interests) error {
	i := &p.interests
	i.learning.Lock()
	defer i.learning.Unlock()
	i.mu.Lock()
	before := i.others[from.Node]
	if before.epoch == from.Epoch && before.Version >= list.Version {
		i.mu.Unlock()
		return nil
	}
	i.others[from.Node] = foreign{from.Epoch, list}
	i.mu.Unlock()
	domains := map[string]bool{}
	for _, known := range []*message.Interests{before.Interests, list} {
		for at := 0; known != nil && at < len(known.Channels); at++ {
			domains[known.Channels[at].Domain] = true
		}
	}
	for domain := range domains {
		i.changed(domain)
	}
	return nil
}

// Watchers returns the channels to the other nodes that subscribe to relays of a domain.
func (p *Port) Watchers(domain string) (channels []Channel) {
	i := &p.interests
	i.mu.Lock()
	defer i.mu.Unlock()
	for node, list := range i.others {
		for _, c := range list.Channels {
			if c.Domain == domain {
				channels = append(channels, Channel{Domain: domain, Relay: c.Relay, Role: message.RoleWatched, Peer: node})
			}
		}
	}
	return channels
}
