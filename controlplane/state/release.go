package state

import (
	"slices"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/record"
)

// ReleaseOfBuild is the release that this build raises a cluster to.
const ReleaseOfBuild = 5

// firstClusterRelease is that of a state which names none.
const firstClusterRelease = 2

// Release returns the release that every member of the cluster runs at least. It never goes back.
func (v *View) Release() int { return max(int(v.release), firstClusterRelease) }

// Raised reports whether the cluster may use what this build has added.
func (v *View) Raised() bool { return v.Release() >= ReleaseOfBuild }

// Require fails with failure.ReleasePending until the cluster may use a feature of this build.
func (v *View) Require(feature string) error {
	if v.Raised() {
		return nil
	}
	return &failure.ReleasePending{Feature: feature}
}

// Replicates reports whether state has replicas and moves with its step. That is false only before the first raise
// of a new cluster, or of a store that release 2 has written.
func (v *View) Replicates() bool { return v.Release() > firstClusterRelease }

// RequireReplication fails with failure.ReleasePending for a feature that moves or copies state, until the cluster can.
func (v *View) RequireReplication(feature string) error {
	if v.Replicates() {
		return nil
	}
	return v.Require(feature)
}

// Permits fails with failure.ReleasePending for a command that a member may be unable to decode. That member would
// skip the entry, and its state would differ from then on.
func (v *View) Permits(command record.Command) error {
	if _, raises := command.(*record.RaiseRelease); raises || v.Raised() {
		return nil
	}
	// A record has the method only once it has grown beyond the last release.
	if grown, can := any(&record.Envelope{Command: command}).(interface{ Unreleased() string }); can && grown.Unreleased() != "" {
		return v.Require(grown.Unreleased())
	}
	return nil
}

// raise is stale once a member has joined that the leader has not looked at. If that one is of the former release,
// it skips the entry, and so agrees with the others.
func (w *work) raise(c *record.RaiseRelease) (Answer, error) {
	if slices.ContainsFunc(w.Membership.Members, func(m consensus.Member) bool { return !slices.Contains(c.Members, uint64(m.ID)) }) {
		return Answer{Stale: true}, nil
	}
	if int(c.Release) <= w.Release() {
		return Answer{}, nil
	}
	before := w.Release()
	if w.release = c.Release; before == firstClusterRelease {
		return Answer{}, w.beginCopies()
	}
	return Answer{}, nil
}

// snapshotStamp names the former shapes until the raise. The records have no others, and a follower of the former release
// refuses any other stamp.
func (v *View) snapshotStamp() []byte {
	f := *format
	if !v.Raised() {
		f.Fingerprint = record.Released
	}
	return f.Stamp()
}
