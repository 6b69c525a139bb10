package command

import (
	"context"

	"nervix/controlplane/access"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/clock"
)

// sweepLimit bounds the records that one sweep changes.
const sweepLimit = 4096

// Recover begins a tenure, and brings this node to what the cluster has acknowledged: it stores settings
// and superuser where they differ, prepares every domain, starts the running ones, and takes
// up every unfinished execution and COMMITTING transaction. The server calls it each time this node leads with
// everything applied, and Resign in between. Domains and executions go on in the background.
func (s *Service) Recover(ctx context.Context) error {
	s.term.Store(s.View().Position.Term)
	if err := s.raise(ctx); err != nil {
		return err
	}
	upgrading := !s.View().Raised()
	for _, step := range []func(context.Context) error{s.configure, s.enrol, s.takeOver} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	s.config.Crashes.Prune(s.View())
	s.mu.Lock()
	if s.ctx.Err() == nil && s.tenure.Load().ctx.Err() != nil {
		t := s.newTenure()
		s.tenure.Store(t)
		t.group.Go(func() { t.rollout.Run(t.ctx) })
		t.group.Go(func() { s.maintain(t.ctx) })
		if upgrading {
			t.group.Go(func() { s.completeUpgrade(t.ctx) })
		}
	}
	s.mu.Unlock()
	s.resume()
	return nil
}

// configure stores the limits of this leader when they differ (CP-181).
func (s *Service) configure(ctx context.Context) error {
	settings := s.config.Settings
	if !s.View().Replicates() {
		settings.ReplicaCount = 0
	}
	if s.View().Settings.Equal(&settings) {
		return nil
	}
	return s.settle(ctx, &record.Configure{Settings: settings})
}

// enrol stores the superuser when it is new, is given another password, or is no ADMIN of the cluster.
func (s *Service) enrol(ctx context.Context) error {
	if s.config.Superuser == "" {
		return nil
	}
	if u, ok := s.View().User(s.config.Superuser); ok && (s.config.Password == "" || s.hasher.Check(ctx, u, u.Name, s.config.Password) == nil) {
		if access.Holds(s.View(), u.Name, statement.RightAdmin, access.Cluster) {
			return nil
		}
		return s.settle(ctx, &record.Enrol{User: record.UserCreation{Name: u.Name, Secret: u.Secret}})
	}
	secret, err := s.hasher.Hash(ctx, s.config.Password)
	if err != nil {
		return err
	}
	return s.settle(ctx, &record.Enrol{User: record.UserCreation{Name: s.config.Superuser, Secret: secret}})
}

func (s *Service) takeOver(ctx context.Context) error {
	takeover, err := s.config.Cluster.Takeover(s.View())
	if takeover == nil {
		return err
	}
	return s.settle(ctx, takeover)
}

func (s *Service) settle(ctx context.Context, command record.Command) error {
	answer, err := s.propose(ctx, command)
	if err != nil {
		return err
	}
	return answer.Refusal
}

// resume takes up the executions that nobody owns, as far as there is room.
func (s *Service) resume() {
	for _, e := range s.View().Unfinished() {
		if _, err := s.start(e.Reference, true); err != nil {
			return
		}
	}
}

// maintain runs Maintain at its interval until the tenure ends.
func (s *Service) maintain(ctx context.Context) {
	for clock.Sleep(ctx, s.config.Maintenance) {
		if err := s.Maintain(ctx); err != nil && ctx.Err() == nil {
			s.config.Logger.Warn("maintenance of the command history failed", "error", err)
		}
	}
}

// Maintain advances the retry fence, expires results, references and idle transactions that are
// due, and takes up interrupted executions. It does a bounded amount of work, on the leader only.
func (s *Service) Maintain(ctx context.Context) error {
	if s.Leading() != nil {
		return nil
	}
	s.resume()
	s.dropDrafts()
	for _, t := range s.View().Live() {
		if t.Deadline <= s.now() {
			if _, err := s.reported(ctx, t.ID); err != nil {
				return err
			}
		}
	}
	if !s.View().Due(s.now()) {
		return nil
	}
	return s.settle(ctx, &record.Sweep{Limit: sweepLimit})
}
