package command

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// isMember reports whether a cluster node is in the committed membership, or counts for schedules.
func (s *Service) isMember(node string) bool {
	return s.View().IsMember(node) || slices.Contains(s.config.members().Live, node)
}

func (s *Service) member(node, path string) error {
	if !s.isMember(node) {
		return &failure.UnknownNode{Node: node, Place: failure.AtPath(path)}
	}
	return nil
}

// cordon routes CORDON NODE and UNCORDON NODE. A cordon belongs to the name, and outlives the membership.
func (s *Service) cordon(node string, on bool) route {
	if err := s.member(node, "node"); err != nil && (on || !slices.Contains(s.View().Cordoned, node)) {
		return route{refusal: err}
	}
	text := fmt.Sprintf("cordoned node '%s'", node)
	if !on {
		text = "un" + text
	}
	return route{decision: func(_ context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
		return &record.Cordoning{Node: node, Cordoned: on}, record.Outcome{Lines: []string{text}}, s.permitted(s.View(), e)
	}}
}

// dropNode routes DROP NODE. The removal is an entry of its own before the result, so an admitted command that
// finds no member has done its work.
func (s *Service) dropNode(e *record.Execution, m *statement.DropNode) route {
	live := &failure.LiveNode{Node: m.Node, Place: failure.AtPath("node")}
	if slices.Contains(s.config.members().Live, m.Node) {
		return route{refusal: live}
	}
	// A recovered cluster waits for the copies of its former members.
	if !s.isMember(m.Node) && s.View().IsHolder(m.Node) {
		return route{decision: func(context.Context, *record.Execution) (record.Effect, record.Outcome, error) {
			return &record.HolderRemoval{Node: m.Node}, s.dropped(m.Node), s.permitted(s.View(), e)
		}}
	}
	if m.IfExists && !s.isMember(m.Node) {
		return route{decision: func(context.Context, *record.Execution) (record.Effect, record.Outcome, error) {
			return nil, record.Outcome{Lines: []string{fmt.Sprintf("node '%s' is no member", m.Node)}}, nil
		}}
	}
	if err := s.member(m.Node, "node"); err != nil && s.unfinished(e.Reference) == nil {
		return route{refusal: err}
	}
	return route{decision: func(ctx context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
		done := s.dropped(m.Node)
		if !s.isMember(m.Node) {
			return nil, done, nil
		}
		if err := s.permitted(s.View(), e); err != nil {
			return nil, done, err
		}
		switch err := s.redirected(s.config.Cluster.Remove(ctx, m.Node)); {
		case errors.Is(err, failure.CodeLiveNode):
			return nil, done, live
		case err != nil:
			return nil, done, interrupted{err}
		}
		if err := s.rollout().Repair(ctx); err != nil {
			return nil, done, interrupted{err}
		}
		return nil, done, nil
	}}
}

// dropped returns the result of DROP NODE, before the node is taken out of the holders.
func (s *Service) dropped(node string) record.Outcome {
	lines := []string{fmt.Sprintf("dropped node '%s'", node)}
	for _, c := range s.View().HeldOnlyBy(node) {
		lines = append(lines, fmt.Sprintf("- domain=%s %s '%s' begins without its state", c.Domain, strings.ToLower(c.Key.Kind.Text()), c.Key.Name))
	}
	return record.Outcome{Lines: lines}
}
