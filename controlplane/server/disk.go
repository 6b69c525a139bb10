package server

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/clock"
	"nervix/runtime/store/database"
)

const diskCheckInterval = time.Second

// makePrivate closes the directories that exist already to other users. A directory that this user
// does not own, such as the root of a volume, must not keep the server from starting.
func (s *Server) makePrivate() {
	for _, dir := range s.config.store.directories() {
		info, err := os.Stat(dir)
		if err != nil || !info.IsDir() || info.Mode().Perm() == database.Private {
			continue
		}
		if info.Mode()&fs.ModeSticky != 0 {
			// Closing a directory like /tmp would break the machine.
			s.log.Warn("the store is in a directory that users share; only the directories below it are private", "path", dir)
		} else if err := os.Chmod(dir, database.Private); err != nil {
			s.log.Warn("a directory of the store stays open to other users", "error", err)
		}
	}
}

// noteDirectories remembers which directories the store has. Only those of the machine can be moved or run full.
func (s *Server) noteDirectories() error {
	files := s.config.store
	s.directories.Reserve = files.minFree
	if s.program.FS != nil {
		return nil
	}
	for _, dir := range files.directories() {
		err := s.directories.Add(dir)
		if err != nil {
			return err
		}
	}
	return nil
}

// watchDisk checks the directories of the store until the context ends.
func (s *Server) watchDisk(ctx context.Context) {
	for clock.Sleep(ctx, diskCheckInterval) {
		s.checkDisk()
		// One full disk must not stop all commands of a cluster.
		if s.health.unfit.Load() != nil {
			s.topology.yield(ctx)
		}
	}
}

// checkDisk publishes the condition of the store, and logs it when it has changed.
func (s *Server) checkDisk() {
	now, _ := errors.AsType[*failure.StoreUnfit](s.directories.Check())
	switch before := s.health.unfit.Swap(now); {
	case now != nil && (before == nil || before.Condition != now.Condition):
		s.log.Warn(now.Error(), "code", now.Code(), "advice", now.Hint())
	case now == nil && before != nil:
		s.log.Info("the store takes changes again")
	default:
		return
	}
	s.topology.setUnfit(now != nil)
}
