package server

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/consensus"
	"nervix/controlplane/registry"
	"nervix/controlplane/resource"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/connector"
	"nervix/runtime/store/database"
	"nervix/runtime/store/nodestate"
)

// crashesName is the file that tells what was running when a process crashed.
const crashesName = "ATTEMPTS"

// exists reports whether an earlier process left any of the databases.
func (s store) exists() bool {
	return database.Exists(s.fs, s.state) || database.Exists(s.fs, s.consensus) || database.Exists(s.fs, s.nodes)
}

func (s store) directories() []string {
	return []string{s.root, s.state, s.consensus, s.nodes, s.resources}
}

// openStores opens the content of resources, the state machine's store, the log over it and the store
// of node state. The databases share one block cache, and the first one that fails ends the process.
func (s *Server) openStores(ctx context.Context) (err error) {
	files := s.config.store
	s.announceStore()
	s.makePrivate()
	if s.resources, err = resource.Open(files.resources, files.limits, files.uploads); err != nil {
		return err
	}
	attempts, err := files.open(filepath.Join(files.root, crashesName))
	if err != nil {
		return database.Unavailable(files.root, err)
	}
	s.crashes = crashloop.Open(attempts)
	fatal := func(err error) {
		s.crashes.Close() // A failing disk is not the fault of what runs.
		s.program.Fatal(err)
	}
	env := &database.Environment{Cache: database.NewCache(files.cache), Logger: s.log, Fatal: fatal, Directories: &s.directories}
	// The databases hold the cache for as long as they are open.
	defer env.Cache.Unref()
	if s.state, err = state.OpenIn(files.fs, files.state, env); err != nil {
		return err
	}
	if s.nodes, err = nodestate.Open(files.fs, files.nodes, env); err != nil {
		return err
	}
	config := s.config.consensus
	config.FS, config.Environment, config.Events = files.fs, env, s.consensusEvents()
	if err := s.recoverStores(config); err != nil {
		return err
	}
	config.StateMachine = s.state
	if s.consensus, err = s.openLog(ctx, adjusted(s.program.Hooks.Consensus, config)); err != nil {
		return err
	}
	return s.noteDirectories()
}

// announceStore writes the first line of the log. It shows a wrong path or a volume that is not mounted.
func (s *Server) announceStore() {
	files := s.config.store
	path, err := filepath.Abs(files.root)
	if err != nil {
		path = files.root
	}
	if !files.exists() {
		s.log.Info("creating a new store", "path", path)
		return
	}
	s.log.Info("opening the existing store", "path", path)
	// The log is created last, so that no interrupted first start leaves it without the others.
	if !database.Exists(files.fs, files.consensus) {
		return
	}
	if !database.Exists(files.fs, files.state) {
		s.log.Warn("the state store is missing: it is built again if the consensus log holds all of it", "path", files.state)
	}
	if !database.Exists(files.fs, files.nodes) {
		s.log.Warn("the node state is missing: recent keys, windows, materialized rows and offsets start empty", "path", files.nodes)
	}
}

// openLog starts consensus, over a new log if the old one is damaged and the operator asked for that.
func (s *Server) openLog(ctx context.Context, config consensus.Config) (*consensus.Node, error) {
	opened, damage := s.topology.openLog(ctx, config)
	rebuild := s.config.store.rebuildLog
	switch {
	case damage == nil && rebuild:
		s.log.Warn("the consensus log is sound and stays; start without --rebuild-consensus-log")
		return opened, nil
	case !errors.Is(damage, failure.CodeStoreDamaged):
		return opened, damage
	}
	if err := s.requireWholeState(damage); err != nil {
		return nil, err
	}
	if !rebuild {
		return nil, damage
	}
	aside, err := consensus.RebuildLog(config)
	if err != nil {
		return nil, err
	}
	s.log.Warn("the consensus log was rebuilt from the state", "old", aside, "error", damage)
	return s.topology.openLog(ctx, config)
}

// requireWholeState refuses to give up a damaged log while the state lacks commands. Only the start that
// cuts the state's journal knows of that, so it leaves a file for the automatic restarts that follow.
func (s *Server) requireWholeState(damage error) error {
	note := filepath.Join(s.config.store.state, "INCOMPLETE")
	if !s.state.Whole() {
		damage = errors.Join(damage, s.config.store.mark(note))
	} else if _, err := s.config.store.fs.Stat(note); err != nil {
		return nil
	}
	return new(failure.LogNotRebuilt{
		Reason: "the state is damaged too",
		Advice: "restore the store from a copy, or remove '" + note + "' to accept the loss of the newest commands",
	}).WithCause(damage)
}

// removeUnusedContent removes what no recorded version and no unfinished upload names.
func (s *Server) removeUnusedContent() {
	if err := s.resources.Sweep(func() [][]byte { return s.state.View().Roots() }); err != nil {
		s.log.Warn("unused content of resources stays", "error", err)
	}
}

// warnOfClientFiles tells of stored clients that name files which a new client may not name.
func (s *Server) warnOfClientFiles() {
	for _, d := range s.state.View().Domains() {
		for _, m := range d.Schedule.Models {
			if client, is := m.(*model.Client); is {
				for _, outside := range s.config.folders.Outside(client, nil) {
					s.log.Warn("a stored client keeps a file that a new one may not name", "domain", d.Record.Name, "cause", outside.Error())
				}
			}
		}
	}
}

// warnOfOverlaps tells of stored endpoints of two domains of which one may get posts that are meant for the other.
func (s *Server) warnOfOverlaps() {
	all, _ := s.state.View().Intakes("") // A graph that cannot be read fails its installation.
	byPath := map[string][]registry.Intake{}
	for _, route := range all {
		path := connector.CanonicalPath(route.Path)
		for _, other := range byPath[path] {
			if other.Domain != route.Domain && other.Overlaps(route) {
				s.log.Warn("endpoints of two domains differ only in a loopback name or the encoding of their path; one may get the posts of the other",
					"domain", route.Domain, "endpoint", route.Endpoint, "other_domain", other.Domain, "other_endpoint", other.Endpoint)
			}
		}
		byPath[path] = append(byPath[path], route)
	}
}

// storeSize sums the files below the store's directory; files that go meanwhile count nothing.
func storeSize(path string) float64 {
	total := int64(0)
	_ = filepath.WalkDir(path, func(_ string, entry os.DirEntry, err error) error {
		if err != nil {
			return nil
		}
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			total += info.Size()
		}
		return nil
	})
	return float64(total)
}
