package server

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"nervix/controlplane/consensus"
	"nervix/controlplane/state"
	"nervix/generated/setting"
	"nervix/runtime/store/database"
)

func birthText(birth uint64) string { return fmt.Sprintf("%016x", birth) }

// checkRecovery refuses flags that could not do what they say.
func checkRecovery(s *setting.Server) error {
	for _, given := range [][2]string{{"recover-cluster", s.RecoverCluster}, {"rejoin-cluster", s.RejoinCluster}} {
		switch birth, err := strconv.ParseUint(given[1], 16, 64); {
		case given[1] == "":
		case err != nil || birth == 0 || birthText(birth) != given[1]:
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
	if !database.Exists(files.state) {
		return invalid("db-path", "names no store")
	}
	lock, err := lockStore(files.root)
	if err != nil {
		return err
	}
	defer lock.Close()
	machine, err := state.Open(nil, files.state)
	if err != nil {
		return err
	}
	applied, m := machine.Applied()
	birth := "none"
	if m.Birth != 0 {
		birth = birthText(m.Birth)
	}
	_, err = fmt.Fprintf(out, "birth: %s\napplied index: %d\nvoters: %s\n", birth, applied.Index, strings.Join(names(m, m.Voters), ","))
	return errors.Join(err, machine.Close())
}

// leaveLostCluster obeys --recover-cluster and --rejoin-cluster. The birth in the state goes last, so a start that was
// interrupted is repeated, and a flag that was forgotten does nothing.
func (s *Server) leaveLostCluster(config consensus.Config) (err error) {
	birth := birthText(s.state.View().Membership.Birth)
	recovers, rejoins := s.settings.RecoverCluster == birth, s.settings.RejoinCluster == birth
	if !recovers && !rejoins {
		if s.settings.RecoverCluster+s.settings.RejoinCluster != "" {
			s.log.Warn("the store is not of the birth that --recover-cluster or --rejoin-cluster names, and stays as it is", "birth", birth)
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
	files := s.config.store
	err := s.state.Close()
	s.state = nil
	for _, dir := range []string{files.consensus, files.state} {
		if err == nil {
			_, err = database.SetAside(vfs.Default, dir, "former")
		}
	}
	if err == nil {
		s.state, err = state.OpenIn(nil, files.state, env)
	}
	return err
}
