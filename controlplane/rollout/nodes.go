package rollout

import (
	"context"
	"time"

	"nervix/controlplane/agent"
	"nervix/controlplane/scheduler"
	"nervix/runtime/interconnect"
)

// Nodes are the nodes that a leader works with.
type Nodes interface {
	// Members returns those that count for schedules. The live ones get every request.
	Members() scheduler.Members
	// Silent reports whether requests wait for a node that does not answer and is not lost yet.
	Silent() bool
	// Agent returns the agent of a live node.
	Agent(node string) Agent
}

// Agent is that of this node or of another.
type Agent interface {
	Heartbeat(ctx context.Context, beat *agent.Heartbeat) (*agent.Presence, error)
	Handle(ctx context.Context, leader string, request agent.Request) (agent.Status, error)
}

// One is a cluster of one node.
type One struct {
	Node  string
	Local *agent.Agent
}

// Members implements Nodes.
func (o One) Members() scheduler.Members {
	return scheduler.Members{Live: []string{o.Node}, Eligible: []string{o.Node}}
}

// Silent implements Nodes. A node that stops takes no request, and leaves the work to its next process.
func (o One) Silent() bool { return o.Local.Left() }

// Agent implements Nodes.
func (o One) Agent(string) Agent { return o.Local }

// Several is a cluster whose nodes are reached through the interconnect.
type Several struct {
	*Liveness
	Local *agent.Agent
	Hub   *interconnect.Hub
}

// Agent implements Nodes.
func (s Several) Agent(node string) Agent {
	if node == s.self {
		return heeded{s.Local, node, s.Liveness}
	}
	return heeded{watched{agent.Remote{Hub: s.Hub, Node: node}, s.Liveness}, node, s.Liveness}
}

// heeded tells the liveness which replicas a node waits for in vain.
type heeded struct {
	Agent
	node     string
	liveness *Liveness
}

func (h heeded) Heartbeat(ctx context.Context, beat *agent.Heartbeat) (*agent.Presence, error) {
	presence, err := h.Agent.Heartbeat(ctx, beat)
	if err == nil {
		h.liveness.noteStuck(h.node, presence.Stuck)
	}
	return presence, err
}

// watched tells the liveness how the heartbeats of a node end.
type watched struct {
	agent.Remote
	liveness *Liveness
}

func (w watched) Heartbeat(ctx context.Context, beat *agent.Heartbeat) (*agent.Presence, error) {
	sent := time.Now()
	presence, err := w.Remote.Heartbeat(ctx, beat)
	w.liveness.answered(w.Node, sent, err == nil)
	return presence, err
}
