package server

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nervix/controlplane/cluster"
	"nervix/controlplane/consensus"
	"nervix/controlplane/state"
	"nervix/generated/setting"
	"nervix/runtime/store/database"
)

// checkRecovery refuses flags that could not do what they say.
func checkRecovery(s *setting.Server) error {
	for _, given := range [][2]string{{"recover-cluster", s.RecoverCluster}, {"rejoin-cluster", s.RejoinCluster}, {"rejoin-anyway", s.RejoinAnyway}} {
		switch birth, err := strconv.ParseUint(given[1], 16, 64); {
		case given[1] == "":
		case err != nil || birth == 0 || cluster.BirthText(birth) != given[1]:
			return invalid(given[0], "must be the 16 digits of a birth, as --describe-store prints them")
		case s.InterconnectListen == "":
			return invalid("interconnect-listen", "is needed for --"+given[0])
		}
	}
	if s.RecoverCluster != "" && s.RecoverCluster == s.RejoinCluster {
		return invalid("rejoin-cluster", "excludes --recover-cluster: one survivor recovers, and the others rejoin")
	}
	return nil
}

// DescribeStore prints what an operator needs to choose the survivor that recovers a cluster.
func DescribeStore(settings *setting.Server, out io.Writer) error {
	files := configure(settings).store
	if !database.Exists(files.fs, files.state) {
		return invalid("db-path", "names no store")
	}
	lock, err := files.lock()
	if err != nil {
		return err
	}
	defer lock.Close()
	applied, m, err := files.readState(files.state)
	if err != nil {
		return err
	}
	birth := "none"
	if m.Birth != 0 {
		birth = cluster.BirthText(m.Birth)
	}
	_, err = fmt.Fprintf(out, "birth: %s\napplied index: %d\nvoters: %s\n", birth, applied.Index, strings.Join(names(m, m.Voters), ","))
	if err != nil || applied.Index != 0 {
		return err
	}
	formers, err := files.formerStates()
	for i := 0; i < len(formers) && err == nil; i++ {
		if applied, m, err = files.readState(formers[i]); err == nil {
			_, err = fmt.Fprintf(out, "set aside in %s: birth %s, applied index %d\n", filepath.Base(formers[i]), cluster.BirthText(m.Birth), applied.Index)
		}
	}
	return err
}

func (s store) readState(dir string) (consensus.Position, consensus.Membership, error) {
	machine, err := state.Open(s.fs, dir)
	if err != nil {
		return consensus.Position{}, consensus.Membership{}, err
	}
	applied, m := machine.Applied()
	return applied, m, machine.Close()
}

// formerStates lists the directories that --rejoin-cluster has set aside.
func (s store) formerStates() (dirs []string, _ error) {
	entries, err := s.fs.List(s.root)
	if err != nil {
		return nil, database.Unavailable(s.root, err)
	}
	slices.Sort(entries)
	for _, entry := range entries {
		if strings.HasPrefix(entry, filepath.Base(s.state)+".former-") {
			dirs = append(dirs, filepath.Join(s.root, entry))
		}
	}
	return dirs, nil
}

// recoverStores obeys --recover-cluster and --rejoin-cluster. Until a node that has left its cluster is in another, what it
// has set aside may be the only copy. It then founds none, which would remove its resources and the state of its steps.
func (s *Server) recoverStores(config consensus.Config) error {
	if err := s.takeBack(config.Environment); err != nil {
		return err
	}
	if err := s.leaveLostCluster(config); err != nil || s.state.View().Position.Index != 0 {
		return err
	}
	formers, err := s.config.store.formerStates()
	if formers != nil {
		s.config.member.Found, s.config.member.Survivor = false, s.survivor(formers)
		s.log.Warn("this node has left a cluster and is in no other yet; if no survivor has recovered that cluster, start this one with --recover-cluster", "keep", formers)
	}
	return err
}

// survivor describes the latest of the states that were set aside. Indexes grow from one cluster to the next.
func (s *Server) survivor(formers []string) (latest cluster.Survivor) {
	for _, dir := range formers {
		applied, m, err := s.config.store.readState(dir)
		if err != nil {
			s.log.Warn("a state that was set aside cannot be compared with the recovered cluster", "path", dir, "error", err)
		} else if applied.Index > latest.Index {
			latest = cluster.Survivor{Birth: m.Birth, Index: applied.Index, Anyway: s.settings.RejoinAnyway == cluster.BirthText(m.Birth)}
		}
	}
	return latest
}

// takeBack undoes a --rejoin-cluster that has led into no cluster, for a --recover-cluster of the same birth.
func (s *Server) takeBack(env *database.Environment) error {
	if s.settings.RecoverCluster == "" || s.state.View().Position.Index != 0 {
		return nil
	}
	files := s.config.store
	formers, err := files.formerStates()
	for i := 0; i < len(formers) && err == nil; i++ {
		var m consensus.Membership
		if _, m, err = files.readState(formers[i]); err == nil && cluster.BirthText(m.Birth) == s.settings.RecoverCluster {
			return s.replaceState(env, func() error {
				_, err := database.SetAside(files.fs, files.state, "empty")
				if err != nil {
					return err
				}
				if err := files.fs.Rename(formers[i], files.state); err != nil {
					return database.Unavailable(formers[i], err)
				}
				return nil
			})
		}
	}
	return err
}

// leaveLostCluster changes the birth in the state last, so a start that was interrupted is repeated, and a flag that was
// forgotten does nothing.
func (s *Server) leaveLostCluster(config consensus.Config) (err error) {
	birth := cluster.BirthText(s.state.View().Membership.Birth)
	recovers, rejoins := s.settings.RecoverCluster == birth, s.settings.RejoinCluster == birth
	if !recovers && !rejoins {
		if s.settings.RecoverCluster+s.settings.RejoinCluster != "" {
			s.log.Warn("the store is not of the birth that --recover-cluster or --rejoin-cluster names, and stays as it is; to leave its present cluster, name its present birth", "birth", birth)
		}
		return nil
	}
	// Steps may have seen results that the surviving copies lack.
	if err := s.nodes.RewindAll(); err != nil {
		return err
	}
	kind := "RECOVER CLUSTER"
	if recovers {
		err = s.refound(config)
	} else {
		kind, err = "REJOIN CLUSTER", s.forgetCluster(config.Environment)
	}
	if err == nil {
		s.log.Warn("this node has left a cluster that lost its majority: answered commands may be missing, and state may be older", "former", birth, "founds", recovers)
		s.config.commands.Audit.Recovery(kind, birth)
	}
	return err
}

func (s *Server) refound(config consensus.Config) error {
	config.StateMachine = s.state
	at, alone, err := consensus.Refound(config)
	if err != nil {
		return err
	}
	return s.state.Refound(at, alone)
}

// forgetCluster leaves the state of steps and the resources, which the recovered cluster finds by the name of this node.
func (s *Server) forgetCluster(env *database.Environment) error {
	return s.replaceState(env, func() (err error) {
		for _, dir := range []string{s.config.store.consensus, s.config.store.state} {
			if err == nil {
				_, err = database.SetAside(s.config.store.fs, dir, "former")
			}
		}
		return err
	})
}

// replaceState has the state closed while its directory is moved.
func (s *Server) replaceState(env *database.Environment, move func() error) error {
	err := s.state.Close()
	if s.state = nil; err == nil {
		err = move()
	}
	if err == nil {
		s.state, err = state.OpenIn(s.config.store.fs, s.config.store.state, env)
	}
	return err
}
