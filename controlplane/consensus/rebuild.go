package consensus

import (
	"errors"
	"fmt"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/store/database"
)

const (
	logSubject = "the consensus log"
	logRemedy  = "a single node goes on from its state when it is started with --rebuild-consensus-log"
)

func damagedLog(dir string, cause error) error {
	return new(failure.StoreDamaged{Subject: logSubject, Path: dir, Advice: logRemedy}).WithCause(cause)
}

// RebuildLog moves the log's directory aside and starts a new log behind the state machine's position.
// It returns where the old one is. It is for a log that Open refused with StoreDamaged.
//
// No answered proposal is lost, because a proposal is answered only after the state machine holds it.
// That is true of a sole member alone: one of several would forget its vote, and entries that a quorum
// counted on. Those get LogNotRebuilt. After a crash in here Open refuses the log again.
func RebuildLog(cfg Config) (aside string, err error) {
	if err := cfg.prepare(); err != nil {
		return "", err
	}
	applied, membership := cfg.StateMachine.Applied()
	if m := membership.Members; cfg.Self.ID == 0 && len(m) == 1 && m[0].Node == cfg.Self.Node {
		cfg.Self.ID = m[0].ID
	}
	if err := rebuildable(cfg.Self, membership); err != nil {
		return "", err
	}
	if aside, err = database.SetAside(cfg.FS, cfg.Dir, "damaged"); err != nil {
		return "", err
	}
	return aside, beginLog(cfg, applied)
}

// beginLog makes a log without entries behind a position.
func beginLog(cfg Config, behind Position) error {
	log, err := openLogStore(cfg.FS, cfg.Environment, cfg.Dir, cfg.Self.ID, cfg.Limits.ReadBytes)
	if err != nil {
		return err
	}
	return errors.Join(log.finishInstall(behind, hardState{term: behind.Term, commit: behind.Index}), log.close())
}

// lostEntries is more than a log can have had that a survivor lacks.
const lostEntries = 1 << 32

// Refound sets the log aside, and begins that of a new cluster whose only voter is this node. Its indexes lie above all of
// the former one. The caller must store what it returns in the state machine; until then it may be repeated.
func Refound(cfg Config) (Position, Membership, error) {
	if err := cfg.prepare(); err != nil {
		return Position{}, Membership{}, err
	}
	applied, former := cfg.StateMachine.Applied()
	cfg.Self.ID = drawMemberID()
	recovery := Recovery{Node: cfg.Self.Node, Former: former.Birth, Index: applied.Index, UnixMillis: max(time.Now().UnixMilli(), 0)}
	// The time puts it above an earlier recovery from another survivor too. That one rejoins with copies of its own reigns,
	// and no write replaces a later one.
	next := Position{Index: applied.Index + lostEntries + uint64(recovery.UnixMillis), Term: applied.Term + 1}
	alone := Membership{Voters: []MemberID{cfg.Self.ID}, Members: []Member{cfg.Self}, Lineage: Lineage{Birth: uint64(drawMemberID()), Recovery: recovery}}
	_, err := database.SetAside(cfg.FS, cfg.Dir, "former")
	if err == nil {
		err = beginLog(cfg, next)
	}
	return next, alone, err
}

func rebuildable(self Member, membership Membership) error {
	switch members := membership.Members; {
	case len(members) == 0:
		return &failure.LogNotRebuilt{Reason: "the state is empty", Advice: "restore the store from a copy"}
	case len(members) > 1:
		return &failure.LogNotRebuilt{
			Reason: fmt.Sprintf("the cluster has %d members", len(members)),
			Advice: "remove this node from the cluster and add it again with an empty store",
		}
	case !membership.soleVoter(self.ID):
		return &failure.LogNotRebuilt{
			Reason: fmt.Sprintf("the state belongs to node '%s'", members[0].Node), Advice: "start the node under that name",
		}
	}
	return nil
}
