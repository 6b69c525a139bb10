package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/cluster"
	"nervix/controlplane/state"
	"nervix/generated/message"
	"nervix/generated/statement"
)

// Member is one member of the consensus group.
type Member struct {
	Name, Address string
	Voter         bool
}

// Cluster is what SHOW CLUSTER STATUS needs beyond the committed state.
type Cluster struct {
	ID, Self, Role         string
	Leader                 string // empty when none is known
	HTTP, HTTPS            string // the listeners of the endpoints; empty when one is off
	Term, Index, Applied   uint64
	Members                []Member
	Seeds                  []string
	UnavailabilityInterval time.Duration
	// Peers are the other nodes that gossip knows, as they were at Now.
	Peers []cluster.Peer
	Now   time.Time
	// Foreigners are the nodes of another cluster of this name. Survivors have a newer store than the recovery of this one.
	Foreigners []string
	Survivors  []cluster.Peer
	// Expiring is the end of the node's certificate when that is near; otherwise zero.
	Expiring time.Time
	// Failed has the domains whose last installation on this node failed.
	Failed []string
	// Waits are the batches that wait between the nodes.
	Waits []message.Wait
	// Troubles are those of the domains on all nodes.
	Troubles []message.Trouble
}

// Status writes SHOW CLUSTER STATUS. It shows the schedules and warnings that the viewer may read.
func Status(c *Cluster, view *state.View, mayRead func(domain string) bool) []string {
	live := []string{c.Self}
	var peers []string
	for _, p := range c.Peers {
		if p.Live {
			live = append(live, p.Node)
		}
		peers = append(peers, c.peerLine(p))
	}
	slices.Sort(live)
	lines := []string{
		"[chitchat]", "cluster_id: " + c.ID, "seed_nodes: " + orNone(strings.Join(c.Seeds, ",")), "self: " + c.Self, "live_nodes: " + strings.Join(live, ","),
		"[raft]", "raft.id: " + c.Self, "raft.current_leader: " + orNone(c.Leader),
		fmt.Sprintf("raft.current_term: %d", c.Term), "raft.state: " + c.Role,
		"raft.node_unavailability_timeout: " + c.UnavailabilityInterval.String(), "raft.cordoned_nodes: " + orNone(strings.Join(view.Cordoned, ",")),
		fmt.Sprintf("raft.last_log_index: %d", c.Index), fmt.Sprintf("raft.last_applied: %d", c.Applied),
		fmt.Sprintf("raft.cluster_release: %d", view.Release()), "raft.membership:",
	}
	for _, m := range slices.SortedStableFunc(slices.Values(c.Members), func(a, b Member) int { return cmp.Compare(a.Name, b.Name) }) {
		kind := "learner"
		if m.Voter {
			kind = "voter"
		}
		lines = append(lines, fmt.Sprintf("- %s [%s] %s", m.Name, kind, orDash(m.Address)))
	}
	readable := slices.DeleteFunc(view.Domains(), func(d *state.Domain) bool { return !mayRead(d.Record.Name) })
	warnings, unread := c.readableWarnings(view, mayRead)
	return slices.Concat(lines,
		[]string{"[interconnect]"}, orLine(peers, "- (none)"),
		[]string{"[domains]"}, DomainLines(view),
		[]string{"[schedule]"}, linesOrNone(append(ScheduleLines(view, readable), Hidden("- ", len(view.Domains())-len(readable), "schedule(s)")...)),
		[]string{"[warnings]"}, linesOrNone(append(warnings, Hidden("- ", unread, "warning(s)")...)))
}

// readableWarnings returns the warnings that the viewer may read, and the number of the others.
func (c *Cluster) readableWarnings(view *state.View, mayRead func(domain string) bool) (lines []string, hidden int) {
	recovery, older := c.recovered(view)
	troubles := slices.Concat(c.Troubles, older)
	lines = slices.Concat(c.warnings(), recovery, c.cordons(view.Cordoned), c.lagging(view), c.draining(view), archiving(view), warningLines(troubles, c.Waits, mayRead))
	return lines, len(warningLines(troubles, c.Waits, func(domain string) bool { return !mayRead(domain) }))
}

// Hidden returns the line that stands for entries which the viewer may not read, so that they do not look absent.
func Hidden(prefix string, count int, entries string) []string {
	if count == 0 {
		return nil
	}
	return []string{fmt.Sprintf("%s%d %s hidden; the right READ on a domain shows its own", prefix, count, entries)}
}

// peerLine describes one other node. "connected" says that its last probe was healthy (IC-551).
func (c *Cluster) peerLine(p cluster.Peer) string {
	since := func(t time.Time) string { return c.Now.Sub(t).Round(100 * time.Millisecond).String() }
	status, availability, age := "connecting", "unknown", "-"
	if p.Health.Outcome != cluster.Unobserved {
		age = since(p.Health.At)
	}
	fresh := c.Now.Sub(p.Health.At) < c.UnavailabilityInterval
	switch {
	case !p.Available && p.Health.Outcome == cluster.Failed:
		status, availability = "unavailable for "+since(p.Health.Since), "unavailable"
	case !p.Available && p.Health.Outcome != cluster.Unobserved && !fresh:
		status, availability = "unavailable for "+age, "unavailable"
	case fresh && p.Health.Outcome == cluster.Healthy:
		status, availability = "connected", "available"
	case fresh && p.Health.Outcome == cluster.Failed:
		status, availability = "connecting for "+since(p.Health.Since), "available"
	}
	return fmt.Sprintf("- %s: addr=%s status=%s generation=%d observation=%s age=%s availability=%s sessions=%s",
		p.Node, orDash(p.Endpoint), status, p.Generation, p.Health.Outcome, age, availability, orDash(p.Addresses.Session))
}

// warnings returns where gossip, the probes and the membership disagree.
func (c *Cluster) warnings() (lines []string) {
	if c.Leader == "" {
		lines = append(lines, "- no leader is known; nothing changes or fails over until one is, and this status may be out of date")
	}
	if !c.Expiring.IsZero() {
		lines = append(lines, fmt.Sprintf("- the certificate of node '%s' ends at %s", c.Self, c.Expiring.UTC().Format(time.RFC3339)))
	}
	for _, node := range c.Foreigners {
		lines = append(lines, fmt.Sprintf("- node '%s' belongs to a cluster of the same name that was founded separately; "+
			"start the nodes that are in the wrong one with empty stores, or with --rejoin-cluster after a recovery", node))
	}
	for _, domain := range c.Failed {
		lines = append(lines, fmt.Sprintf("- domain '%s' could not be installed; DESCRIBE DOMAIN or the log tells why", domain))
	}
	for _, p := range c.Peers {
		if p.Live && p.Available && !slices.ContainsFunc(c.Members, func(m Member) bool { return m.Name == p.Node }) {
			lines = append(lines, fmt.Sprintf("- node '%s' is visible in gossip but is no member", p.Node))
		}
	}
	for _, m := range c.Members {
		switch at := slices.IndexFunc(c.Peers, func(p cluster.Peer) bool { return p.Node == m.Name }); {
		case m.Name == c.Self:
		case at < 0:
			lines = append(lines, fmt.Sprintf("- member '%s' is not visible in gossip", m.Name))
		case !c.Peers[at].Available:
			lines = append(lines, fmt.Sprintf("- member '%s' is unavailable", m.Name))
		case c.Peers[at].Unfit:
			lines = append(lines, fmt.Sprintf("- the store of member '%s' takes no changes; its log tells why", m.Name))
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// lagging names the members that keep the release of the cluster from being raised.
func (c *Cluster) lagging(view *state.View) []string {
	var names []string
	for _, m := range c.Members {
		if m.Name != c.Self && !slices.ContainsFunc(c.Peers, func(p cluster.Peer) bool { return p.Node == m.Name && p.SameBuild }) {
			names = append(names, m.Name)
		}
	}
	if view.Raised() || len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return []string{fmt.Sprintf("- the cluster runs as release %d until these members are upgraded or dropped: %s", view.Release(), strings.Join(slices.Compact(names), ","))}
}

// draining names the nodes whose steps are being moved away.
func (c *Cluster) draining(view *state.View) (lines []string) {
	for _, p := range c.Peers {
		if p.Stage == cluster.Terminating && p.Available {
			lines = append(lines, fmt.Sprintf("- node '%s' is draining, because it is terminating; it still owns %d step(s)", p.Node, view.CountOwned(p.Node)))
		}
	}
	for _, e := range view.Unfinished() {
		if drain, is := e.Statement.(*statement.DrainNode); is {
			lines = append(lines, fmt.Sprintf("- node '%s' is draining, because of DRAIN NODE; it still owns %d step(s)", drain.Node, view.CountOwned(drain.Node)))
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// cordons warns when no node may become an owner.
func (c *Cluster) cordons(cordoned []string) []string {
	eligible := func(m Member) bool {
		available := m.Name == c.Self || slices.ContainsFunc(c.Peers, func(p cluster.Peer) bool { return p.Node == m.Name && p.Available })
		return (m.Voter || len(c.Members) > cluster.MostVoters) && available && !slices.Contains(cordoned, m.Name)
	}
	if len(cordoned) == 0 || slices.ContainsFunc(c.Members, eligible) {
		return nil
	}
	return []string{"- every available node is cordoned, so new parts and those of a lost node get no owner"}
}

func orLine(lines []string, instead string) []string {
	if len(lines) == 0 {
		return []string{instead}
	}
	return lines
}

func orNone(text string) string {
	if text == "" {
		return "(none)"
	}
	return text
}
