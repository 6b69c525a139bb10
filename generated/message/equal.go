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
func (a *GossipSummary) Equal(b *GossipSummary) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Of.Equal(&b.Of) &&
		a.Heartbeat == b.Heartbeat &&
		a.Version == b.Version &&
		a.Floor == b.Floor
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
func (a *GossipDelta) Equal(b *GossipDelta) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Known.Equal(&b.Known) &&
		a.After == b.After &&
		a.Through == b.Through &&
		slices.EqualFunc(a.Entries, b.Entries, func(x, y GossipEntry) bool {
			return x.Equal(&y)
		})
}

// Equal compares all fields deeply.
func (a *Gossip) Equal(b *Gossip) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Summaries, b.Summaries, func(x, y GossipSummary) bool {
		return x.Equal(&y)
	}) &&
		slices.EqualFunc(a.Deltas, b.Deltas, func(x, y GossipDelta) bool {
			return x.Equal(&y)
		}) &&
		a.Birth == b.Birth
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

// Equal compares all fields deeply.
func (a *Content) Equal(b *Content) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Root, b.Root)
}

// Equal compares all fields deeply.
func (a *ContentQuestion) Equal(b *ContentQuestion) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Contents, b.Contents, func(x, y Content) bool {
		return x.Equal(&y)
	}) &&
		a.Awaited == b.Awaited
}

// Equal compares all fields deeply.
func (a *ContentStatus) Equal(b *ContentStatus) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Ready == b.Ready &&
		a.Fault == b.Fault
}

// Equal compares all fields deeply.
func (a *ContentAnswer) Equal(b *ContentAnswer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Contents, b.Contents, func(x, y ContentStatus) bool {
		return x.Equal(&y)
	})
}
