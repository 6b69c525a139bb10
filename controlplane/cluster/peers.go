package cluster

import (
	"iter"
	"maps"
	"net"
	"slices"
	"strconv"
	"sync"
	"time"

	"nervix/controlplane/cluster/gossip"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// The gossip keys of this package. Numbers are hexadecimal.
const (
	keyEndpoint = "endpoint/interconnect"
	keyMember   = "raft/member"
	keyBirth    = "raft/birth"
	keyUnfit    = "store/unfit"
	keyBuild    = "wire/build"
	keyStage    = "process/stage"
	keySurvivor = "store/survivor"
	keyRecovery = "raft/recovery"
)

// Addresses are where a node takes sessions and records. One is empty if its listener is off.
type Addresses struct{ Session, Console, HTTP, HTTPS string }

// byKey yields the addresses with their gossip keys.
func (a *Addresses) byKey() iter.Seq2[string, *string] {
	return func(yield func(string, *string) bool) {
		_ = yield("endpoint/client", &a.Session) && yield("endpoint/console", &a.Console) &&
			yield("endpoint/http", &a.HTTP) && yield("endpoint/https", &a.HTTPS)
	}
}

// Peer is what this node knows of the newest process of a node.
type Peer struct {
	interconnect.Target
	// Member is the id of its store. It is 0 until the process shows the birth of this cluster, and while it may not rejoin.
	Member consensus.MemberID
	// Live is the verdict of gossip alone.
	Live bool
	// Available says that the process can be given work.
	Available bool
	Health    Health
	Addresses Addresses
	// Generation counts the processes and endpoints of the node that this process has known, from 1.
	Generation uint64
	// Unfit says that its store takes no changes.
	Unfit bool
	// SameBuild says that the process has shown the contract of this build.
	SameBuild bool
	Stage     Stage
	Survivor  Survivor
}

// peer belongs to one Target. Another incarnation or endpoint gets a new one, so a late probe changes nothing.
type peer struct {
	target        interconnect.Target // never changes
	member        consensus.MemberID
	live, wasLive bool
	joined        bool // the hub keeps connections to it
	exchanging    bool
	health        Health
	addresses     Addresses
	generation    uint64
	unfit         bool
	sameBuild     bool
	stage         Stage
	survivor      Survivor
	recovery      consensus.Recovery
	unreached     int  // the probes in a row that got no answer
	oneWay        bool // it probes this node, whose own probes keep missing it
	missed        bool // the log says that it is unavailable
}

// Peers returns all known nodes in the order of their names, this one included.
func (c *Cluster) Peers() (list []Peer) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.sorted() {
		list = append(list, Peer{p.target, p.member, p.live, p.available(time.Now(), c.config.Unavailability()), p.health, p.addresses, p.generation, p.unfit, p.sameBuild, p.stage, p.survivor})
	}
	return list
}

func (c *Cluster) sorted() (list []*peer) {
	for _, node := range slices.Sorted(maps.Keys(c.peers)) {
		list = append(list, c.peers[node])
	}
	return list
}

func (c *Cluster) publish(key string, number uint64) {
	c.publishText(key, strconv.FormatUint(number, 16))
}

func (c *Cluster) publishText(key, text string) {
	if _, err := c.gossip.Set(key, text); err != nil {
		c.end(err)
	}
}

// published returns the number under a key, or 0.
func published(p gossip.Process, key string) uint64 {
	if number, err := strconv.ParseUint(p.Values[key], 16, 64); err == nil {
		return number
	}
	return 0
}

// endpointOf returns the host:port under a key. One that cannot be read is missing, so that nobody is sent there.
func endpointOf(p gossip.Process, key string) string {
	if _, _, err := net.SplitHostPort(p.Values[key]); err != nil {
		return ""
	}
	return p.Values[key]
}

// refresh makes the peers, the hub and the directory follow gossip. The caller holds the mutex.
func (c *Cluster) refresh() {
	if c.gossip.Replaced() {
		c.end(&failure.ProcessReplaced{Node: c.self.Node})
	}
	membership := c.node.Status().Membership
	c.belongTo(membership.Birth)
	c.publishRecovery(membership.Recovery)
	peers, members := map[string]*peer{}, map[string]consensus.MemberID{}
	var live []string
	for _, process := range c.gossip.Processes(time.Now()) {
		if c.foreign(published(process, keyBirth)) {
			continue
		}
		p := c.follow(process)
		if p.survivor.refuses(membership.Recovery) {
			p.member = 0
		}
		recorded, isMember := membership.Member(p.member)
		if isMember && recorded.Node != process.Node {
			p.member, isMember = 0, false // a copy of another node's store must not speak for it
		}
		present := p.live || p.available(time.Now(), c.config.Unavailability())
		p.joined = process.Node != c.self.Node && (present || isMember) && c.config.Hub.Join(p.target) == nil
		peers[process.Node], members[process.Node] = p, p.member
		if present {
			live = append(live, process.Node)
		}
	}
	for _, former := range c.sorted() {
		if p := peers[former.target.Node]; p == nil || !p.joined {
			c.config.Hub.Leave(former.target.Node)
		}
	}
	c.peers = peers
	c.directory.set(members)
	c.config.Hub.SetLive(live)
}

// follow returns the peer of a process, brought up to date.
func (c *Cluster) follow(process gossip.Process) *peer {
	target := interconnect.Target{Node: process.Node, Endpoint: endpointOf(process, keyEndpoint), Incarnation: process.Incarnation}
	p := c.peers[process.Node]
	if p == nil {
		p = &peer{target: target, generation: 1}
	} else if former := p; former.target != target {
		p = &peer{target: target, generation: former.generation, missed: former.missed}
		// Gossip may tell of a process before it tells of its endpoint.
		if former.target.Incarnation != target.Incarnation || former.target.Endpoint != "" {
			p.generation++
		}
	}
	for key, address := range p.addresses.byKey() {
		*address = endpointOf(process, key)
	}
	p.unfit, p.sameBuild = published(process, keyUnfit) != 0, process.Values[keyBuild] == operation.Fingerprint
	p.stage = Stage(published(process, keyStage))
	p.survivor, p.recovery = survivorOf(process), recoveryOf(process)
	p.live, p.wasLive = process.Live, p.wasLive || process.Live
	if c.birth != 0 && published(process, keyBirth) == c.birth {
		p.member = consensus.MemberID(published(process, keyMember))
	}
	return p
}

// directory implements replication.Directory. It has a lock of its own, so that gossip delays no append.
type directory struct {
	mu      sync.RWMutex
	members map[string]consensus.MemberID
}

func (d *directory) set(members map[string]consensus.MemberID) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.members = members
}

func (d *directory) MemberOf(node string) consensus.MemberID {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.members[node]
}

func (d *directory) NodeOf(member consensus.MemberID) string {
	d.mu.RLock()
	defer d.mu.RUnlock()
	for node, id := range d.members {
		if id == member {
			return node
		}
	}
	return ""
}
