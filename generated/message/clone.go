// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import "slices"

// Clone copies the record deeply; nil gives nil.
func (v *Hello) Clone() *Hello {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Welcome) Clone() *Welcome {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Reconnect) Clone() *Reconnect {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Refusal) Clone() *Refusal {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Process) Clone() *Process {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *GossipSummary) Clone() *GossipSummary {
	if v == nil {
		return nil
	}
	c := *v
	c.Of = *v.Of.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *GossipEntry) Clone() *GossipEntry {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *GossipDelta) Clone() *GossipDelta {
	if v == nil {
		return nil
	}
	c := *v
	c.Known = *v.Known.Clone()
	c.Entries = slices.Clone(v.Entries)
	for i := range c.Entries {
		c.Entries[i] = *v.Entries[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Gossip) Clone() *Gossip {
	if v == nil {
		return nil
	}
	c := *v
	c.Summaries = slices.Clone(v.Summaries)
	for i := range c.Summaries {
		c.Summaries[i] = *v.Summaries[i].Clone()
	}
	c.Deltas = slices.Clone(v.Deltas)
	for i := range c.Deltas {
		c.Deltas[i] = *v.Deltas[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *GossipAnswer) Clone() *GossipAnswer {
	if v == nil {
		return nil
	}
	c := *v
	c.Gossip = *v.Gossip.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RaftMessage) Clone() *RaftMessage {
	if v == nil {
		return nil
	}
	c := *v
	c.Encoded = slices.Clone(v.Encoded)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RaftMessages) Clone() *RaftMessages {
	if v == nil {
		return nil
	}
	c := *v
	c.Messages = slices.Clone(v.Messages)
	for i := range c.Messages {
		c.Messages[i] = *v.Messages[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RaftRoute) Clone() *RaftRoute {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Chunk) Clone() *Chunk {
	if v == nil {
		return nil
	}
	c := *v
	c.Bytes = slices.Clone(v.Bytes)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Receipt) Clone() *Receipt {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Content) Clone() *Content {
	if v == nil {
		return nil
	}
	c := *v
	c.Root = slices.Clone(v.Root)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ContentQuestion) Clone() *ContentQuestion {
	if v == nil {
		return nil
	}
	c := *v
	c.Contents = slices.Clone(v.Contents)
	for i := range c.Contents {
		c.Contents[i] = *v.Contents[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ContentStatus) Clone() *ContentStatus {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ContentAnswer) Clone() *ContentAnswer {
	if v == nil {
		return nil
	}
	c := *v
	c.Contents = slices.Clone(v.Contents)
	for i := range c.Contents {
		c.Contents[i] = *v.Contents[i].Clone()
	}
	return &c
}
