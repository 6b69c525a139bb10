package command

import (
	"context"
	"errors"
	"slices"
	"time"

	"nervix/controlplane/consensus"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/runtime/clock"
)

// raiseInterval is the time between two looks at the builds of the members.
const raiseInterval = 250 * time.Millisecond

// raise raises the release of the cluster if every member has shown this build. A lost member counts too: it may return.
func (s *Service) raise(ctx context.Context) error {
	view := s.View()
	if view.Raised() {
		return nil
	}
	command := &record.RaiseRelease{Release: state.ReleaseOfBuild}
	for _, m := range view.Membership.Members {
		if !s.config.Cluster.Upgraded(m) {
			return nil
		}
		command.Members = append(command.Members, uint64(m.ID))
	}
	if err := s.settle(ctx, command); err != nil {
		return err
	}
	if s.View().Raised() && len(command.Members) > 1 {
		s.config.Logger.Info("every node is upgraded; the release of the cluster is raised", "release", state.ReleaseOfBuild)
	}
	return nil
}

// completeUpgrade waits for the raise, and then stores the settings that had to wait for it.
func (s *Service) completeUpgrade(ctx context.Context) {
	for clock.Sleep(ctx, raiseInterval) {
		// A proposal fails when the leader changes, and is otherwise tried again.
		if s.raise(ctx) == nil && s.View().Raised() && s.configure(ctx) == nil {
			return
		}
	}
}

// knownToLeader fails with failure.ReleasePending for a request that a leader of the last release would take for a mistake
// of syntax. An upgraded leader decides for itself, because this node may not have heard of the raise yet.
func (s *Service) knownToLeader(items []Item) error {
	view := s.View()
	other, redirects := errors.AsType[*failure.NotLeader](s.Leading())
	isOldLeader := func(m consensus.Member) bool { return m.Node == other.Leader && !s.config.Cluster.Upgraded(m) }
	if !redirects || !slices.ContainsFunc(view.Membership.Members, isOldLeader) {
		return nil
	}
	for _, item := range items {
		if err := view.Permits(&record.Admit{Execution: record.Execution{Statement: item.Statement}}); err != nil {
			return err
		}
	}
	return nil
}
