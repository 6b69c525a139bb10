package server

import (
	"context"
	"errors"
	"path/filepath"
	"time"

	"nervix/controlplane/command"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/setting"
	"nervix/generated/statement"
)

// pastFoundingAlone reports whether the time of --found-alone-until has come.
func pastFoundingAlone(s *setting.Server) bool {
	until, err := time.Parse(time.RFC3339, s.FoundAloneUntil)
	return err == nil && !time.Now().Before(until)
}

// foundedMark is the file by which a founder knows that it has had peers. It must outlive the store.
func (m *member) foundedMark() string { return m.config.identity.Certificate + ".founded" }

func (m *member) hasFounded() bool {
	_, err := m.config.store.fs.Stat(m.foundedMark())
	return err == nil
}

// markFounded waits for a second member, because only then can a cluster outlive the store of its founder.
func (m *member) markFounded(ctx context.Context) {
	if !m.settings.FoundCluster || m.hasFounded() {
		return
	}
	for view, changed := m.state.Watch(); len(view.Membership.Members) < 2; view, changed = m.state.Watch() {
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
	err := m.config.store.markDurably(m.foundedMark())
	if err != nil && m.settings.FoundAloneUntil == "" {
		m.log.Warn("with an empty store this node could found a second cluster; remove --found-cluster, or set --found-alone-until", "error", err)
	}
}

// markDurably is mark for a file that a power cut must not take.
func (s store) markDurably(path string) error {
	if err := s.mark(path); err != nil {
		return err
	}
	dir, err := s.fs.OpenDir(filepath.Dir(path))
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

// astray fails on a node that has no domain and meets another cluster of its name. Senders and backups mean that other one.
func (s *Server) astray() error {
	if others := s.topology.foreigners(); len(others) > 0 && len(s.state.View().Domains()) == 0 {
		return &failure.ForeignCluster{Node: others[0]}
	}
	return nil
}

// executeArchival implements command.Config.Archives.
func (s *Server) executeArchival(ctx context.Context, leader command.Leader, e *record.Execution) (record.Outcome, error) {
	if _, backup := e.Statement.(*statement.Backup); backup {
		if err := s.astray(); err != nil {
			return record.Outcome{}, err
		}
	}
	return s.backups.Execute(ctx, leader, e)
}
