// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import (
	"nervix/generated/canonical"
	"nervix/generated/message/messagewire"
)

// ToWire fills the wire form of the record.
func (v *Hello) ToWire(w messagewire.Hello, e *canonical.Encoder) {
	e.Text("node", v.Node, w.SetNode)
	w.SetClass(v.Class)
	e.Text("endpoint", v.Endpoint, w.SetEndpoint)
	w.SetEpoch(v.Epoch)
}

// FromWire reads the wire form of the record.
func (v *Hello) FromWire(w messagewire.Hello, d *canonical.Decoder) {
	v.Node = d.Text("node", w.Node)
	v.Class = w.Class()
	v.Endpoint = d.Text("endpoint", w.Endpoint)
	v.Epoch = w.Epoch()
}

// ToWire fills the wire form of the record.
func (v *Welcome) ToWire(w messagewire.Welcome, e *canonical.Encoder) {
	w.SetEpoch(v.Epoch)
}

// FromWire reads the wire form of the record.
func (v *Welcome) FromWire(w messagewire.Welcome, d *canonical.Decoder) {
	v.Epoch = w.Epoch()
}

// ToWire fills the wire form of the record.
func (v *Reconnect) ToWire(w messagewire.Reconnect, e *canonical.Encoder) {
	w.SetGeneration(v.Generation)
}

// FromWire reads the wire form of the record.
func (v *Reconnect) FromWire(w messagewire.Reconnect, d *canonical.Decoder) {
	v.Generation = w.Generation()
}

// ToWire fills the wire form of the record.
func (v *Refusal) ToWire(w messagewire.Refusal, e *canonical.Encoder) {
	canonical.PutEnum(e, "ground", v.Ground, w.SetGround)
	e.Text("subject", v.Subject, w.SetSubject)
	e.Text("reason", v.Reason, w.SetReason)
}

// FromWire reads the wire form of the record.
func (v *Refusal) FromWire(w messagewire.Refusal, d *canonical.Decoder) {
	v.Ground = canonical.Enum[Ground](d, "ground", w.Ground())
	v.Subject = d.Text("subject", w.Subject)
	v.Reason = d.Text("reason", w.Reason)
}

// ToWire fills the wire form of the record.
func (v *Process) ToWire(w messagewire.Process, e *canonical.Encoder) {
	e.Text("node", v.Node, w.SetNode)
	w.SetIncarnation(v.Incarnation)
}

// FromWire reads the wire form of the record.
func (v *Process) FromWire(w messagewire.Process, d *canonical.Decoder) {
	v.Node = d.Text("node", w.Node)
	v.Incarnation = w.Incarnation()
}

// ToWire fills the wire form of the record.
func (v *GossipSummary) ToWire(w messagewire.GossipSummary, e *canonical.Encoder) {
	canonical.PutStruct(e, "of", w.NewOf, v.Of.ToWire)
	w.SetHeartbeat(v.Heartbeat)
	w.SetVersion(v.Version)
	w.SetFloor(v.Floor)
}

// FromWire reads the wire form of the record.
func (v *GossipSummary) FromWire(w messagewire.GossipSummary, d *canonical.Decoder) {
	canonical.Struct(d, "of", w.Of, v.Of.FromWire)
	v.Heartbeat = w.Heartbeat()
	v.Version = w.Version()
	v.Floor = w.Floor()
}

// ToWire fills the wire form of the record.
func (v *GossipEntry) ToWire(w messagewire.GossipEntry, e *canonical.Encoder) {
	e.Text("key", v.Key, w.SetKey)
	e.Text("value", v.Value, w.SetValue)
	w.SetVersion(v.Version)
	w.SetDeleted(v.Deleted)
}

// FromWire reads the wire form of the record.
func (v *GossipEntry) FromWire(w messagewire.GossipEntry, d *canonical.Decoder) {
	v.Key = d.Text("key", w.Key)
	v.Value = d.Text("value", w.Value)
	v.Version = w.Version()
	v.Deleted = w.Deleted()
}

// ToWire fills the wire form of the record.
func (v *GossipDelta) ToWire(w messagewire.GossipDelta, e *canonical.Encoder) {
	canonical.PutStruct(e, "known", w.NewKnown, v.Known.ToWire)
	w.SetAfter(v.After)
	w.SetThrough(v.Through)
	canonical.PutStructs(e, "entries", v.Entries, w.NewEntries, (*GossipEntry).ToWire)
}

// FromWire reads the wire form of the record.
func (v *GossipDelta) FromWire(w messagewire.GossipDelta, d *canonical.Decoder) {
	canonical.Struct(d, "known", w.Known, v.Known.FromWire)
	v.After = w.After()
	v.Through = w.Through()
	v.Entries = canonical.Structs(d, "entries", w.Entries, (*GossipEntry).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Gossip) ToWire(w messagewire.Gossip, e *canonical.Encoder) {
	canonical.PutStructs(e, "summaries", v.Summaries, w.NewSummaries, (*GossipSummary).ToWire)
	canonical.PutStructs(e, "deltas", v.Deltas, w.NewDeltas, (*GossipDelta).ToWire)
	w.SetBirth(v.Birth)
}

// FromWire reads the wire form of the record.
func (v *Gossip) FromWire(w messagewire.Gossip, d *canonical.Decoder) {
	v.Summaries = canonical.Structs(d, "summaries", w.Summaries, (*GossipSummary).FromWire)
	v.Deltas = canonical.Structs(d, "deltas", w.Deltas, (*GossipDelta).FromWire)
	v.Birth = w.Birth()
}

// ToWire fills the wire form of the record.
func (v *GossipAnswer) ToWire(w messagewire.GossipAnswer, e *canonical.Encoder) {
	canonical.PutEnum(e, "verdict", v.Verdict, w.SetVerdict)
	canonical.PutStruct(e, "gossip", w.NewGossip, v.Gossip.ToWire)
}

// FromWire reads the wire form of the record.
func (v *GossipAnswer) FromWire(w messagewire.GossipAnswer, d *canonical.Decoder) {
	v.Verdict = canonical.Enum[GossipVerdict](d, "verdict", w.Verdict())
	canonical.Struct(d, "gossip", w.Gossip, v.Gossip.FromWire)
}

// ToWire fills the wire form of the record.
func (v *RaftMessage) ToWire(w messagewire.RaftMessage, e *canonical.Encoder) {
	e.Bytes("encoded", v.Encoded, w.SetEncoded)
}

// FromWire reads the wire form of the record.
func (v *RaftMessage) FromWire(w messagewire.RaftMessage, d *canonical.Decoder) {
	v.Encoded = d.Bytes("encoded", w.Encoded)
}

// ToWire fills the wire form of the record.
func (v *RaftMessages) ToWire(w messagewire.RaftMessages, e *canonical.Encoder) {
	canonical.PutStructs(e, "messages", v.Messages, w.NewMessages, (*RaftMessage).ToWire)
}

// FromWire reads the wire form of the record.
func (v *RaftMessages) FromWire(w messagewire.RaftMessages, d *canonical.Decoder) {
	v.Messages = canonical.Structs(d, "messages", w.Messages, (*RaftMessage).FromWire)
}

// ToWire fills the wire form of the record.
func (v *RaftRoute) ToWire(w messagewire.RaftRoute, e *canonical.Encoder) {
	w.SetLeader(v.Leader)
	w.SetFollower(v.Follower)
}

// FromWire reads the wire form of the record.
func (v *RaftRoute) FromWire(w messagewire.RaftRoute, d *canonical.Decoder) {
	v.Leader = w.Leader()
	v.Follower = w.Follower()
}

// ToWire fills the wire form of the record.
func (v *Chunk) ToWire(w messagewire.Chunk, e *canonical.Encoder) {
	e.Bytes("bytes", v.Bytes, w.SetBytes)
}

// FromWire reads the wire form of the record.
func (v *Chunk) FromWire(w messagewire.Chunk, d *canonical.Decoder) {
	v.Bytes = d.Bytes("bytes", w.Bytes)
}

// ToWire fills the wire form of the record.
func (v *Receipt) ToWire(w messagewire.Receipt, e *canonical.Encoder) {
	w.SetLength(v.Length)
}

// FromWire reads the wire form of the record.
func (v *Receipt) FromWire(w messagewire.Receipt, d *canonical.Decoder) {
	v.Length = w.Length()
}

// ToWire fills the wire form of the record.
func (v *Content) ToWire(w messagewire.Content, e *canonical.Encoder) {
	e.Bytes("root", v.Root, w.SetRoot)
}

// FromWire reads the wire form of the record.
func (v *Content) FromWire(w messagewire.Content, d *canonical.Decoder) {
	v.Root = d.Bytes("root", w.Root)
}

// ToWire fills the wire form of the record.
func (v *ContentQuestion) ToWire(w messagewire.ContentQuestion, e *canonical.Encoder) {
	canonical.PutStructs(e, "contents", v.Contents, w.NewContents, (*Content).ToWire)
	w.SetAwaited(v.Awaited)
}

// FromWire reads the wire form of the record.
func (v *ContentQuestion) FromWire(w messagewire.ContentQuestion, d *canonical.Decoder) {
	v.Contents = canonical.Structs(d, "contents", w.Contents, (*Content).FromWire)
	v.Awaited = w.Awaited()
}

// ToWire fills the wire form of the record.
func (v *ContentStatus) ToWire(w messagewire.ContentStatus, e *canonical.Encoder) {
	w.SetReady(v.Ready)
	e.Text("fault", v.Fault, w.SetFault)
}

// FromWire reads the wire form of the record.
func (v *ContentStatus) FromWire(w messagewire.ContentStatus, d *canonical.Decoder) {
	v.Ready = w.Ready()
	v.Fault = d.Text("fault", w.Fault)
}

// ToWire fills the wire form of the record.
func (v *ContentAnswer) ToWire(w messagewire.ContentAnswer, e *canonical.Encoder) {
	canonical.PutStructs(e, "contents", v.Contents, w.NewContents, (*ContentStatus).ToWire)
}

// FromWire reads the wire form of the record.
func (v *ContentAnswer) FromWire(w messagewire.ContentAnswer, d *canonical.Decoder) {
	v.Contents = canonical.Structs(d, "contents", w.Contents, (*ContentStatus).FromWire)
}
