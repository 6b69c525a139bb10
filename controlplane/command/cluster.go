package command

import (
	"context"

	"nervix/controlplane/agent"
	"nervix/controlplane/consensus"
	"nervix/controlplane/rollout"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// Cluster is the nodes that commands act on.
type Cluster interface {
	rollout.Nodes
	// Redirect returns failure.NotLeader or failure.NoLeaderAddress for a request that needs the leader.
	Redirect() error
	// Remove takes a node out of the membership. It fails with failure.LiveNode for one that is available.
	Remove(ctx context.Context, node string) error
	// Distribute returns once every available node has the content of an upload. Its failures are final unless the
	// context has ended.
	Distribute(ctx context.Context, upload *record.ResourceVersion) error
	// Upgraded reports whether the process of a member has shown the build of this node.
	Upgraded(member consensus.Member) bool
	// Takeover returns what a new leader must store before it installs a domain; nil for nothing.
	Takeover(view *state.View) (*record.Takeover, error)
}

// Single is the Cluster of a server that runs alone.
type Single struct {
	rollout.One
	// Forget removes what this node has saved under the names of some steps of a domain.
	Forget func(domain string, steps []model.Key) error
}

// NewSingle returns the cluster of one node, whose agent runs its domains.
func NewSingle(node string, local *agent.Agent, domains *agent.Domains) Single {
	return Single{rollout.One{Node: node, Local: local}, domains.Forget}
}

// Redirect implements Cluster. No other node could lead.
func (Single) Redirect() error { return &failure.NoLeaderAddress{Reason: "no leader is known"} }

// Remove implements Cluster. The only member is this node.
func (Single) Remove(_ context.Context, node string) error { return &failure.LiveNode{Node: node} }

// Distribute implements Cluster. The node that took the upload has it.
func (Single) Distribute(context.Context, *record.ResourceVersion) error { return nil }

// Upgraded implements Cluster. The only member is this process.
func (Single) Upgraded(consensus.Member) bool { return true }

// Takeover implements Cluster. It gives all steps to this node, which may have had another name, or other members.
func (s Single) Takeover(view *state.View) (*record.Takeover, error) {
	if !view.OwnedElsewhere(s.Node) {
		return nil, nil
	}
	// State here may be that of a dropped namesake. After the takeover nothing tells which steps are new to this node.
	for _, d := range view.Domains() {
		if err := s.Forget(d.Record.Name, view.NewTo(d, s.Node)); err != nil {
			return nil, err
		}
	}
	return &record.Takeover{Node: s.Node}, nil
}
