package ack

import "time"

// Lease is the silence after which a node may fail the rows that it has forwarded, so that their source delivers
// them to another owner.
const Lease = time.Second

// Standing tells whether the node that has forwarded a row still awaits it.
type Standing uint8

const (
	// InForce is also the standing of every row that was not forwarded, or that no source awaits.
	InForce Standing = iota
	// InDoubt means that the sender has not answered within the Lease.
	InDoubt
	// Disowned means that the sender has failed the row. Another owner may have emitted it and later ones.
	Disowned
)

// Vouch tells that the sender of a forwarded root awaited it at a time or later.
func (r *Root) Vouch(at *time.Time) { r.vouched.Store(at) }

// Disown fails the open rows of a forwarded root whose sender is gone or has forgotten it.
func (r *Root) Disown() {
	if r.Open() > 0 {
		r.disowned.Store(true)
	}
	for record := range r.Len() {
		r.GiveUp(record, ErrStopped)
	}
}

// Standing returns the standing of a share at a time. A caller that waits passes the same time again, so that even
// a slow answer ends the doubt.
func (s Share) Standing(at time.Time) Standing {
	for s.root != nil && s.root.above != nil {
		s = s.root.above(int(s.index))
	}
	if s.root == nil {
		return InForce
	}
	open := s.root.Open() > 0 // read first: Disown sets its mark before it settles a row
	switch vouched := s.root.vouched.Load(); {
	case s.root.disowned.Load():
		return Disowned
	case open && vouched != nil && at.Sub(*vouched) >= Lease:
		return InDoubt
	}
	return InForce
}

// InForce reports whether all shares of the set are in force at a time.
func (s Set) InForce(at time.Time) bool {
	var last *Root
	for _, share := range s.shares {
		if share.root == nil || share.root == last && last.above == nil {
			continue
		}
		if last = share.root; share.Standing(at) != InForce {
			return false
		}
	}
	return true
}
