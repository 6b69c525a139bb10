// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import (
	"bytes"
	"slices"
)

// Equal compares all fields deeply.
func (a *Hello) Equal(b *Hello) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Node == b.Node &&
		a.Class == b.Class &&
		a.Endpoint == b.Endpoint &&
		a.Epoch == b.Epoch
}

// Equal compares all fields deeply.
func (a *Welcome) Equal(b *Welcome) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Epoch == b.Epoch
}

// Equal compares all fields deeply.
func (a *Reconnect) Equal(b *Reconnect) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Generation == b.Generation
}

// Equal compares all fields deeply.
func (a *Refusal) Equal(b *Refusal) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Ground == b.Ground &&
		a.Subject == b.Subject &&
		a.Reason == b.Reason
}

// Equal compares all fields deeply.
func (a *Process) Equal(b *Process) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Node == b.Node &&
		a.Incarnation == b.Incarnation
}

// Equal compares all fields deeply.
func (a *GossipDigest) Equal(b *GossipDigest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Process.Equal(&b.Process) &&
		a.Heartbeat == b.Heartbeat &&
		a.Version == b.Version &&
		a.Base == b.Base
}

// Equal compares all fields deeply.
func (a *GossipEntry) Equal(b *GossipEntry) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Key == b.Key &&
		a.Value == b.Value &&
		a.Version == b.Version &&
		a.Deleted == b.Deleted
}

// Equal compares all fields deeply.
func (a *GossipUpdate) Equal(b *GossipUpdate) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reached.Equal(&b.Reached) &&
		a.Whole == b.Whole &&
		slices.EqualFunc(a.Entries, b.Entries, func(x, y GossipEntry) bool {
			return x.Equal(&y)
		})
}

// Equal compares all fields deeply.
func (a *Gossip) Equal(b *Gossip) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Digests, b.Digests, func(x, y GossipDigest) bool {
		return x.Equal(&y)
	}) &&
		slices.EqualFunc(a.Updates, b.Updates, func(x, y GossipUpdate) bool {
			return x.Equal(&y)
		})
}

// Equal compares all fields deeply.
func (a *GossipAnswer) Equal(b *GossipAnswer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Verdict == b.Verdict &&
		a.Gossip.Equal(&b.Gossip)
}

// Equal compares all fields deeply.
func (a *RaftMessage) Equal(b *RaftMessage) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Encoded, b.Encoded)
}

// Equal compares all fields deeply.
func (a *RaftMessages) Equal(b *RaftMessages) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Messages, b.Messages, func(x, y RaftMessage) bool {
		return x.Equal(&y)
	})
}

// Equal compares all fields deeply.
func (a *RaftRoute) Equal(b *RaftRoute) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Leader == b.Leader &&
		a.Follower == b.Follower
}

// Equal compares all fields deeply.
func (a *Chunk) Equal(b *Chunk) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Bytes, b.Bytes)
}

// Equal compares all fields deeply.
func (a *Receipt) Equal(b *Receipt) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Length == b.Length
}
