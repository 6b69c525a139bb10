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

// ToWire fills the wire form of the record.
func (v *Channel) ToWire(w messagewire.Channel, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("relay", v.Relay, w.SetRelay)
	canonical.PutEnum(e, "role", v.Role, w.SetRole)
}

// FromWire reads the wire form of the record.
func (v *Channel) FromWire(w messagewire.Channel, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Relay = d.Text("relay", w.Relay)
	v.Role = canonical.Enum[Role](d, "role", w.Role())
}

// ToWire fills the wire form of the record.
func (v *Stamp) ToWire(w messagewire.Stamp, e *canonical.Encoder) {
	e.Bytes("source", v.Source, w.SetSource)
	w.SetRevision(v.Revision)
}

// FromWire reads the wire form of the record.
func (v *Stamp) FromWire(w messagewire.Stamp, d *canonical.Decoder) {
	v.Source = d.Bytes("source", w.Source)
	v.Revision = w.Revision()
}

// ToWire fills the wire form of the record.
func (v *SourceLog) ToWire(w messagewire.SourceLog, e *canonical.Encoder) {
	w.SetId(v.ID)
	w.SetCommitted(v.Committed)
	if v.Opened != 0 {
		w.SetOpened(v.Opened)
	}
}

// FromWire reads the wire form of the record.
func (v *SourceLog) FromWire(w messagewire.SourceLog, d *canonical.Decoder) {
	v.ID = w.Id()
	v.Committed = w.Committed()
	v.Opened = w.Opened()
}

// ToWire fills the wire form of the record.
func (v *Offer) ToWire(w messagewire.Offer, e *canonical.Encoder) {
	canonical.PutStruct(e, "channel", w.NewChannel, v.Channel.ToWire)
	canonical.PutStruct(e, "stamp", w.NewStamp, v.Stamp.ToWire)
	w.SetSender(v.Sender)
	w.SetSequence(v.Sequence)
	w.SetReceiver(v.Receiver)
	w.SetRegistration(v.Registration)
	canonical.PutStructs(e, "logs", v.Logs, canonical.SizedList(w.Segment(), v.Logs, (*SourceLog).WireSize, w.SetLogs), (*SourceLog).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Offer) FromWire(w messagewire.Offer, d *canonical.Decoder) {
	canonical.Struct(d, "channel", w.Channel, v.Channel.FromWire)
	canonical.Struct(d, "stamp", w.Stamp, v.Stamp.FromWire)
	v.Sender = w.Sender()
	v.Sequence = w.Sequence()
	v.Receiver = w.Receiver()
	v.Registration = w.Registration()
	v.Logs = canonical.Structs(d, "logs", w.Logs, (*SourceLog).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Fault) ToWire(w messagewire.Fault, e *canonical.Encoder) {
	e.Text("code", v.Code, w.SetCode)
	e.Text("class", v.Class, w.SetClass)
	e.Text("message", v.Message, w.SetMessageField)
	if v.Hint != "" {
		e.Text("hint", v.Hint, w.SetHint)
	}
	canonical.PutStructs(e, "fields", v.Fields, w.NewFields, (*FaultField).ToWire)
	canonical.PutStructs(e, "causes", v.Causes, canonical.SizedList(w.Segment(), v.Causes, (*Fault).WireSize, w.SetCauses), (*Fault).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Fault) FromWire(w messagewire.Fault, d *canonical.Decoder) {
	v.Code = d.Text("code", w.Code)
	v.Class = d.Text("class", w.Class)
	v.Message = d.Text("message", w.MessageField)
	v.Hint = d.Text("hint", w.Hint)
	v.Fields = canonical.Structs(d, "fields", w.Fields, (*FaultField).FromWire)
	v.Causes = canonical.Structs(d, "causes", w.Causes, (*Fault).FromWire)
}

// ToWire fills the wire form of the record.
func (v *FaultField) ToWire(w messagewire.FaultField, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	e.Text("value", v.Value, w.SetValue)
}

// FromWire reads the wire form of the record.
func (v *FaultField) FromWire(w messagewire.FaultField, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	v.Value = d.Text("value", w.Value)
}

// ToWire fills the wire form of the record.
func (v *Verdict) ToWire(w messagewire.Verdict, e *canonical.Encoder) {
	canonical.PutEnum(e, "standing", v.Standing, w.SetStanding)
	w.SetReceiver(v.Receiver)
	w.SetEpoch(v.Epoch)
	if v.Fault != nil {
		canonical.PutStruct(e, "fault", canonical.Sized(w.Segment(), v.Fault.WireSize(), w.SetFault), v.Fault.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *Verdict) FromWire(w messagewire.Verdict, d *canonical.Decoder) {
	v.Standing = canonical.Enum[Standing](d, "standing", w.Standing())
	v.Receiver = w.Receiver()
	v.Epoch = w.Epoch()
	if w.HasFault() {
		v.Fault = new(Fault)
		canonical.Struct(d, "fault", w.Fault, v.Fault.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *FailedRows) ToWire(w messagewire.FailedRows, e *canonical.Encoder) {
	canonical.PutStruct(e, "fault", canonical.Sized(w.Segment(), v.Fault.WireSize(), w.SetFault), v.Fault.ToWire)
	e.Bytes("rows", v.Rows, w.SetRows)
}

// FromWire reads the wire form of the record.
func (v *FailedRows) FromWire(w messagewire.FailedRows, d *canonical.Decoder) {
	canonical.Struct(d, "fault", w.Fault, v.Fault.FromWire)
	v.Rows = d.Bytes("rows", w.Rows)
}

// ToWire fills the wire form of the record.
func (v *Outcomes) ToWire(w messagewire.Outcomes, e *canonical.Encoder) {
	w.SetRegistration(v.Registration)
	e.Bytes("succeeded", v.Succeeded, w.SetSucceeded)
	canonical.PutStructs(e, "failed", v.Failed, w.NewFailed, (*FailedRows).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Outcomes) FromWire(w messagewire.Outcomes, d *canonical.Decoder) {
	v.Registration = w.Registration()
	v.Succeeded = d.Bytes("succeeded", w.Succeeded)
	v.Failed = canonical.Structs(d, "failed", w.Failed, (*FailedRows).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Report) ToWire(w messagewire.Report, e *canonical.Encoder) {
	w.SetEpoch(v.Epoch)
	canonical.PutStructs(e, "outcomes", v.Outcomes, w.NewOutcomes, (*Outcomes).ToWire)
	canonical.PutScalars(e, "held", v.Held, w.NewHeld)
}

// FromWire reads the wire form of the record.
func (v *Report) FromWire(w messagewire.Report, d *canonical.Decoder) {
	v.Epoch = w.Epoch()
	v.Outcomes = canonical.Structs(d, "outcomes", w.Outcomes, (*Outcomes).FromWire)
	v.Held = canonical.Scalars[uint64](d, "held", w.Held)
}

// ToWire fills the wire form of the record.
func (v *AbandonedRows) ToWire(w messagewire.AbandonedRows, e *canonical.Encoder) {
	w.SetRegistration(v.Registration)
	e.Bytes("rows", v.Rows, w.SetRows)
}

// FromWire reads the wire form of the record.
func (v *AbandonedRows) FromWire(w messagewire.AbandonedRows, d *canonical.Decoder) {
	v.Registration = w.Registration()
	v.Rows = d.Bytes("rows", w.Rows)
}

// ToWire fills the wire form of the record.
func (v *ReportAnswer) ToWire(w messagewire.ReportAnswer, e *canonical.Encoder) {
	canonical.PutStructs(e, "abandoned", v.Abandoned, w.NewAbandoned, (*AbandonedRows).ToWire)
}

// FromWire reads the wire form of the record.
func (v *ReportAnswer) FromWire(w messagewire.ReportAnswer, d *canonical.Decoder) {
	v.Abandoned = canonical.Structs(d, "abandoned", w.Abandoned, (*AbandonedRows).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Interests) ToWire(w messagewire.Interests, e *canonical.Encoder) {
	w.SetVersion(v.Version)
	canonical.PutStructs(e, "channels", v.Channels, w.NewChannels, (*Channel).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Interests) FromWire(w messagewire.Interests, d *canonical.Decoder) {
	v.Version = w.Version()
	v.Channels = canonical.Structs(d, "channels", w.Channels, (*Channel).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Passage) ToWire(w messagewire.Passage, e *canonical.Encoder) {
	canonical.PutStruct(e, "channel", w.NewChannel, v.Channel.ToWire)
	e.Text("from", v.From, w.SetFrom)
	e.Text("to", v.To, w.SetTo)
}

// FromWire reads the wire form of the record.
func (v *Passage) FromWire(w messagewire.Passage, d *canonical.Decoder) {
	canonical.Struct(d, "channel", w.Channel, v.Channel.FromWire)
	v.From = d.Text("from", w.From)
	v.To = d.Text("to", w.To)
}

// ToWire fills the wire form of the record.
func (v *ListenerReading) ToWire(w messagewire.ListenerReading, e *canonical.Encoder) {
	e.Text("ingestor", v.Ingestor, w.SetIngestor)
	e.Text("node", v.Node, w.SetNode)
	w.SetLatest(v.Latest)
	w.SetMark(v.Mark)
	w.SetBusy(v.Busy)
}

// FromWire reads the wire form of the record.
func (v *ListenerReading) FromWire(w messagewire.ListenerReading, d *canonical.Decoder) {
	v.Ingestor = d.Text("ingestor", w.Ingestor)
	v.Node = d.Text("node", w.Node)
	v.Latest = w.Latest()
	v.Mark = w.Mark()
	v.Busy = w.Busy()
}

// ToWire fills the wire form of the record.
func (v *Barrier) ToWire(w messagewire.Barrier, e *canonical.Encoder) {
	e.Text("window", v.Window, w.SetWindow)
	w.SetAligned(v.Aligned)
	w.SetMark(v.Mark)
	w.SetHeld(v.Held)
	w.SetFloor(v.Floor)
	canonical.PutStructs(e, "listeners", v.Listeners, w.NewListeners, (*ListenerReading).ToWire)
	canonical.PutStructs(e, "passed", v.Passed, w.NewPassed, (*Passage).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Barrier) FromWire(w messagewire.Barrier, d *canonical.Decoder) {
	v.Window = d.Text("window", w.Window)
	v.Aligned = w.Aligned()
	v.Mark = w.Mark()
	v.Held = w.Held()
	v.Floor = w.Floor()
	v.Listeners = canonical.Structs(d, "listeners", w.Listeners, (*ListenerReading).FromWire)
	v.Passed = canonical.Structs(d, "passed", w.Passed, (*Passage).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Probe) ToWire(w messagewire.Probe, e *canonical.Encoder) {
	canonical.PutStruct(e, "channel", w.NewChannel, v.Channel.ToWire)
	w.SetNumber(v.Number)
	canonical.PutStruct(e, "barrier", w.NewBarrier, v.Barrier.ToWire)
}

// FromWire reads the wire form of the record.
func (v *Probe) FromWire(w messagewire.Probe, d *canonical.Decoder) {
	canonical.Struct(d, "channel", w.Channel, v.Channel.FromWire)
	v.Number = w.Number()
	canonical.Struct(d, "barrier", w.Barrier, v.Barrier.FromWire)
}

// ToWire fills the wire form of the record.
func (v *ProbeAnswer) ToWire(w messagewire.ProbeAnswer, e *canonical.Encoder) {
	if v.Barrier != nil {
		canonical.PutStruct(e, "barrier", w.NewBarrier, v.Barrier.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *ProbeAnswer) FromWire(w messagewire.ProbeAnswer, d *canonical.Decoder) {
	if w.HasBarrier() {
		v.Barrier = new(Barrier)
		canonical.Struct(d, "barrier", w.Barrier, v.Barrier.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *SourceProgress) ToWire(w messagewire.SourceProgress, e *canonical.Encoder) {
	e.Text("ingestor", v.Ingestor, w.SetIngestor)
	w.SetRun(v.Run)
	w.SetStarted(v.Started)
	w.SetStalled(v.Stalled)
	w.SetLatest(v.Latest)
}

// FromWire reads the wire form of the record.
func (v *SourceProgress) FromWire(w messagewire.SourceProgress, d *canonical.Decoder) {
	v.Ingestor = d.Text("ingestor", w.Ingestor)
	v.Run = w.Run()
	v.Started = w.Started()
	v.Stalled = w.Stalled()
	v.Latest = w.Latest()
}

// ToWire fills the wire form of the record.
func (v *Progresses) ToWire(w messagewire.Progresses, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutStructs(e, "sources", v.Sources, w.NewSources, (*SourceProgress).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Progresses) FromWire(w messagewire.Progresses, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Sources = canonical.Structs(d, "sources", w.Sources, (*SourceProgress).FromWire)
}

// ToWire fills the wire form of the record.
func (v *BranchQuestion) ToWire(w messagewire.BranchQuestion, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("branch", v.Branch, w.SetBranch)
	canonical.PutStructs(e, "keys", v.Keys, w.NewKeys, (*Chunk).ToWire)
}

// FromWire reads the wire form of the record.
func (v *BranchQuestion) FromWire(w messagewire.BranchQuestion, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Branch = d.Text("branch", w.Branch)
	v.Keys = canonical.Structs(d, "keys", w.Keys, (*Chunk).FromWire)
}

// ToWire fills the wire form of the record.
func (v *BranchAnswer) ToWire(w messagewire.BranchAnswer, e *canonical.Encoder) {
	canonical.PutScalars(e, "times", v.Times, w.NewTimes)
}

// FromWire reads the wire form of the record.
func (v *BranchAnswer) FromWire(w messagewire.BranchAnswer, d *canonical.Decoder) {
	v.Times = canonical.Scalars[int64](d, "times", w.Times)
}

// ToWire fills the wire form of the record.
func (v *Subject) ToWire(w messagewire.Subject, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	if v.Topic != 0 {
		canonical.PutEnum(e, "topic", v.Topic, w.SetTopic)
	}
}

// FromWire reads the wire form of the record.
func (v *Subject) FromWire(w messagewire.Subject, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Topic = canonical.Enum[Topic](d, "topic", w.Topic())
}

// ToWire fills the wire form of the record.
func (v *Moves) ToWire(w messagewire.Moves, e *canonical.Encoder) {
	w.SetCount(v.Count)
}

// FromWire reads the wire form of the record.
func (v *Moves) FromWire(w messagewire.Moves, d *canonical.Decoder) {
	v.Count = w.Count()
}

// ToWire fills the wire form of the record.
func (v *Roll) ToWire(w messagewire.Roll, e *canonical.Encoder) {
	w.SetTerm(v.Term)
	w.SetCurrent(v.Current)
}

// FromWire reads the wire form of the record.
func (v *Roll) FromWire(w messagewire.Roll, d *canonical.Decoder) {
	v.Term = w.Term()
	v.Current = w.Current()
}

// ToWire fills the wire form of the record.
func (v *Attendance) ToWire(w messagewire.Attendance, e *canonical.Encoder) {
	w.SetRun(v.Run)
	w.SetArrivals(v.Arrivals)
	canonical.PutTexts(e, "stuck", v.Stuck, w.NewStuck)
}

// FromWire reads the wire form of the record.
func (v *Attendance) FromWire(w messagewire.Attendance, d *canonical.Decoder) {
	v.Run = w.Run()
	v.Arrivals = w.Arrivals()
	v.Stuck = canonical.Texts(d, "stuck", w.Stuck)
}

// ToWire fills the wire form of the record.
func (v *Frontier) ToWire(w messagewire.Frontier, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetStarted(v.Started)
	w.SetElapsed(v.Elapsed)
}

// FromWire reads the wire form of the record.
func (v *Frontier) FromWire(w messagewire.Frontier, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Started = w.Started()
	v.Elapsed = w.Elapsed()
}

// ToWire fills the wire form of the record.
func (v *ClockProgress) ToWire(w messagewire.ClockProgress, e *canonical.Encoder) {
	w.SetTerm(v.Term)
	canonical.PutStructs(e, "frontiers", v.Frontiers, w.NewFrontiers, (*Frontier).ToWire)
}

// FromWire reads the wire form of the record.
func (v *ClockProgress) FromWire(w messagewire.ClockProgress, d *canonical.Decoder) {
	v.Term = w.Term()
	v.Frontiers = canonical.Structs(d, "frontiers", w.Frontiers, (*Frontier).FromWire)
}

// ToWire fills the wire form of the record.
func (v *ClockReceipt) ToWire(w messagewire.ClockReceipt, e *canonical.Encoder) {
	w.SetFollowed(v.Followed)
}

// FromWire reads the wire form of the record.
func (v *ClockReceipt) FromWire(w messagewire.ClockReceipt, d *canonical.Decoder) {
	v.Followed = w.Followed()
}

// ToWire fills the wire form of the record.
func (v *Pause) ToWire(w messagewire.Pause, e *canonical.Encoder) {
	w.SetNumber(v.Number)
	w.SetWhole(v.Whole)
	canonical.PutTexts(e, "relays", v.Relays, w.NewRelays)
	canonical.PutTexts(e, "entities", v.Entities, w.NewEntities)
	canonical.PutTexts(e, "forced", v.Forced, w.NewForced)
	if v.Handoff {
		w.SetHandoff(v.Handoff)
	}
	if v.Limit != 0 {
		w.SetLimit(v.Limit)
	}
}

// FromWire reads the wire form of the record.
func (v *Pause) FromWire(w messagewire.Pause, d *canonical.Decoder) {
	v.Number = w.Number()
	v.Whole = w.Whole()
	v.Relays = canonical.Texts(d, "relays", w.Relays)
	v.Entities = canonical.Texts(d, "entities", w.Entities)
	v.Forced = canonical.Texts(d, "forced", w.Forced)
	v.Handoff = w.Handoff()
	v.Limit = w.Limit()
}

// ToWire fills the wire form of the record.
func (v *Order) ToWire(w messagewire.Order, e *canonical.Encoder) {
	w.SetTerm(v.Term)
	w.SetNumber(v.Number)
	canonical.PutEnum(e, "duty", v.Duty, w.SetDuty)
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetIndex(v.Index)
	w.SetBase(v.Base)
	canonical.PutStruct(e, "pause", canonical.Sized(w.Segment(), v.Pause.WireSize(), w.SetPause), v.Pause.ToWire)
	w.SetMet(v.Met)
	w.SetBusy(v.Busy)
	if v.Detach {
		w.SetDetach(v.Detach)
	}
}

// FromWire reads the wire form of the record.
func (v *Order) FromWire(w messagewire.Order, d *canonical.Decoder) {
	v.Term = w.Term()
	v.Number = w.Number()
	v.Duty = canonical.Enum[Duty](d, "duty", w.Duty())
	v.Domain = d.Text("domain", w.Domain)
	v.Index = w.Index()
	v.Base = w.Base()
	canonical.Struct(d, "pause", w.Pause, v.Pause.FromWire)
	v.Met = w.Met()
	v.Busy = w.Busy()
	v.Detach = w.Detach()
}

// ToWire fills the wire form of the record.
func (v *Handover) ToWire(w messagewire.Handover, e *canonical.Encoder) {
	e.Text("emitter", v.Emitter, w.SetEmitter)
	w.SetRows(v.Rows)
	w.SetUnconfirmed(v.Unconfirmed)
	w.SetFrom(v.From)
	w.SetTo(v.To)
	w.SetDropped(v.Dropped)
	w.SetUndelivered(v.Undelivered)
}

// FromWire reads the wire form of the record.
func (v *Handover) FromWire(w messagewire.Handover, d *canonical.Decoder) {
	v.Emitter = d.Text("emitter", w.Emitter)
	v.Rows = w.Rows()
	v.Unconfirmed = w.Unconfirmed()
	v.From = w.From()
	v.To = w.To()
	v.Dropped = w.Dropped()
	v.Undelivered = w.Undelivered()
}

// ToWire fills the wire form of the record.
func (v *Compliance) ToWire(w messagewire.Compliance, e *canonical.Encoder) {
	w.SetRun(v.Run)
	canonical.PutEnum(e, "stage", v.Stage, w.SetStage)
	w.SetMeeting(v.Meeting)
	w.SetBusy(v.Busy)
	w.SetWaited(v.Waited)
	w.SetWidened(v.Widened)
	e.Bytes("outcome", v.Outcome, w.SetOutcome)
	w.SetState(v.State)
	canonical.PutStructs(e, "handovers", v.Handovers, w.NewHandovers, (*Handover).ToWire)
	if v.Phase != "" {
		e.Text("phase", v.Phase, w.SetPhase)
	}
}

// FromWire reads the wire form of the record.
func (v *Compliance) FromWire(w messagewire.Compliance, d *canonical.Decoder) {
	v.Run = w.Run()
	v.Stage = canonical.Enum[Stage](d, "stage", w.Stage())
	v.Meeting = w.Meeting()
	v.Busy = w.Busy()
	v.Waited = w.Waited()
	v.Widened = w.Widened()
	v.Outcome = d.Bytes("outcome", w.Outcome)
	v.State = w.State()
	v.Handovers = canonical.Structs(d, "handovers", w.Handovers, (*Handover).FromWire)
	v.Phase = d.Text("phase", w.Phase)
}

// ToWire fills the wire form of the record.
func (v *Departure) ToWire(w messagewire.Departure, e *canonical.Encoder) {
	w.SetBudget(v.Budget)
}

// FromWire reads the wire form of the record.
func (v *Departure) FromWire(w messagewire.Departure, d *canonical.Decoder) {
	v.Budget = w.Budget()
}

// ToWire fills the wire form of the record.
func (v *DepartureStatus) ToWire(w messagewire.DepartureStatus, e *canonical.Encoder) {
	w.SetDone(v.Done)
	w.SetFailed(v.Failed)
	canonical.PutTexts(e, "account", v.Account, w.NewAccount)
}

// FromWire reads the wire form of the record.
func (v *DepartureStatus) FromWire(w messagewire.DepartureStatus, d *canonical.Decoder) {
	v.Done = w.Done()
	v.Failed = w.Failed()
	v.Account = canonical.Texts(d, "account", w.Account)
}

// ToWire fills the wire form of the record.
func (v *Question) ToWire(w messagewire.Question, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Bytes("statement", v.Statement, w.SetStatement)
}

// FromWire reads the wire form of the record.
func (v *Question) FromWire(w messagewire.Question, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Statement = d.Bytes("statement", w.Statement)
}

// ToWire fills the wire form of the record.
func (v *EdgeReading) ToWire(w messagewire.EdgeReading, e *canonical.Encoder) {
	e.Text("relay", v.Relay, w.SetRelay)
	w.SetSent(v.Sent)
	e.Bytes("flow", v.Flow, w.SetFlow)
	if v.Rows != 0 {
		w.SetRows(v.Rows)
	}
	if v.Bytes != 0 {
		w.SetBytes(v.Bytes)
	}
}

// FromWire reads the wire form of the record.
func (v *EdgeReading) FromWire(w messagewire.EdgeReading, d *canonical.Decoder) {
	v.Relay = d.Text("relay", w.Relay)
	v.Sent = w.Sent()
	v.Flow = d.Bytes("flow", w.Flow)
	v.Rows = w.Rows()
	v.Bytes = w.Bytes()
}

// ToWire fills the wire form of the record.
func (v *NodeReading) ToWire(w messagewire.NodeReading, e *canonical.Encoder) {
	w.SetKind(v.Kind)
	e.Text("name", v.Name, w.SetName)
	w.SetMessageErrors(v.MessageErrors)
	w.SetGeneralErrors(v.GeneralErrors)
	w.SetRetained(v.Retained)
	w.SetPressed(v.Pressed)
	canonical.PutStructs(e, "edges", v.Edges, canonical.SizedList(w.Segment(), v.Edges, (*EdgeReading).WireSize, w.SetEdges), (*EdgeReading).ToWire)
	if v.Waiting != 0 {
		w.SetWaiting(v.Waiting)
	}
	if v.Activity != nil {
		canonical.PutStruct(e, "activity", w.NewActivity, v.Activity.ToWire)
	}
	if v.Late != 0 {
		w.SetLate(v.Late)
	}
}

// FromWire reads the wire form of the record.
func (v *NodeReading) FromWire(w messagewire.NodeReading, d *canonical.Decoder) {
	v.Kind = w.Kind()
	v.Name = d.Text("name", w.Name)
	v.MessageErrors = w.MessageErrors()
	v.GeneralErrors = w.GeneralErrors()
	v.Retained = w.Retained()
	v.Pressed = w.Pressed()
	v.Edges = canonical.Structs(d, "edges", w.Edges, (*EdgeReading).FromWire)
	v.Waiting = w.Waiting()
	if w.HasActivity() {
		v.Activity = new(Activity)
		canonical.Struct(d, "activity", w.Activity, v.Activity.FromWire)
	}
	v.Late = w.Late()
}

// ToWire fills the wire form of the record.
func (v *Wait) ToWire(w messagewire.Wait, e *canonical.Encoder) {
	canonical.PutStruct(e, "channel", w.NewChannel, v.Channel.ToWire)
	e.Text("from", v.From, w.SetFrom)
	e.Text("to", v.To, w.SetTo)
	w.SetDuration(v.Duration)
	e.Text("reason", v.Reason, w.SetReason)
	e.Text("branch", v.Branch, w.SetBranch)
}

// FromWire reads the wire form of the record.
func (v *Wait) FromWire(w messagewire.Wait, d *canonical.Decoder) {
	canonical.Struct(d, "channel", w.Channel, v.Channel.FromWire)
	v.From = d.Text("from", w.From)
	v.To = d.Text("to", w.To)
	v.Duration = w.Duration()
	v.Reason = d.Text("reason", w.Reason)
	v.Branch = d.Text("branch", w.Branch)
}

// ToWire fills the wire form of the record.
func (v *Viewer) ToWire(w messagewire.Viewer, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	e.Text("relay", v.Relay, w.SetRelay)
	e.Text("user", v.User, w.SetUser)
	e.Text("address", v.Address, w.SetAddress)
	w.SetLost(v.Lost)
}

// FromWire reads the wire form of the record.
func (v *Viewer) FromWire(w messagewire.Viewer, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	v.Relay = d.Text("relay", w.Relay)
	v.User = d.Text("user", w.User)
	v.Address = d.Text("address", w.Address)
	v.Lost = w.Lost()
}

// ToWire fills the wire form of the record.
func (v *Trouble) ToWire(w messagewire.Trouble, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("text", v.Text, w.SetText)
}

// FromWire reads the wire form of the record.
func (v *Trouble) FromWire(w messagewire.Trouble, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Text = d.Text("text", w.Text)
}

// ToWire fills the wire form of the record.
func (v *Readings) ToWire(w messagewire.Readings, e *canonical.Encoder) {
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*NodeReading).WireSize, w.SetNodes), (*NodeReading).ToWire)
	canonical.PutStructs(e, "waits", v.Waits, w.NewWaits, (*Wait).ToWire)
	canonical.PutStructs(e, "viewers", v.Viewers, w.NewViewers, (*Viewer).ToWire)
	e.Text("absent", v.Absent, w.SetAbsent)
	canonical.PutStructs(e, "troubles", v.Troubles, w.NewTroubles, (*Trouble).ToWire)
	if v.Topic != 0 {
		canonical.PutEnum(e, "topic", v.Topic, w.SetTopic)
	}
	canonical.PutStructs(e, "branches", v.Branches, w.NewBranches, (*BranchReading).ToWire)
	canonical.PutStructs(e, "errors", v.Errors, w.NewErrors, (*ErrorReading).ToWire)
	if v.Vitals != nil {
		canonical.PutStruct(e, "vitals", w.NewVitals, v.Vitals.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *Readings) FromWire(w messagewire.Readings, d *canonical.Decoder) {
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*NodeReading).FromWire)
	v.Waits = canonical.Structs(d, "waits", w.Waits, (*Wait).FromWire)
	v.Viewers = canonical.Structs(d, "viewers", w.Viewers, (*Viewer).FromWire)
	v.Absent = d.Text("absent", w.Absent)
	v.Troubles = canonical.Structs(d, "troubles", w.Troubles, (*Trouble).FromWire)
	v.Topic = canonical.Enum[Topic](d, "topic", w.Topic())
	v.Branches = canonical.Structs(d, "branches", w.Branches, (*BranchReading).FromWire)
	v.Errors = canonical.Structs(d, "errors", w.Errors, (*ErrorReading).FromWire)
	if w.HasVitals() {
		v.Vitals = new(Vitals)
		canonical.Struct(d, "vitals", w.Vitals, v.Vitals.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *Notice) ToWire(w messagewire.Notice, e *canonical.Encoder) {
	w.SetSeverity(v.Severity)
	w.SetTime(v.Time)
	w.SetLast(v.Last)
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("code", v.Code, w.SetCode)
	e.Text("text", v.Text, w.SetText)
}

// FromWire reads the wire form of the record.
func (v *Notice) FromWire(w messagewire.Notice, d *canonical.Decoder) {
	v.Severity = w.Severity()
	v.Time = w.Time()
	v.Last = w.Last()
	v.Domain = d.Text("domain", w.Domain)
	v.Code = d.Text("code", w.Code)
	v.Text = d.Text("text", w.Text)
}

// ToWire fills the wire form of the record.
func (v *Notices) ToWire(w messagewire.Notices, e *canonical.Encoder) {
	canonical.PutStructs(e, "notices", v.Notices, w.NewNotices, (*Notice).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Notices) FromWire(w messagewire.Notices, d *canonical.Decoder) {
	v.Notices = canonical.Structs(d, "notices", w.Notices, (*Notice).FromWire)
}

// ToWire fills the wire form of the record.
func (v *PipeOpening) ToWire(w messagewire.PipeOpening, e *canonical.Encoder) {
	e.Text("address", v.Address, w.SetAddress)
	canonical.PutTexts(e, "replaces", v.Replaces, w.NewReplaces)
	w.SetOneRun(v.OneRun)
}

// FromWire reads the wire form of the record.
func (v *PipeOpening) FromWire(w messagewire.PipeOpening, d *canonical.Decoder) {
	v.Address = d.Text("address", w.Address)
	v.Replaces = canonical.Texts(d, "replaces", w.Replaces)
	v.OneRun = w.OneRun()
}

// ToWire fills the wire form of the record.
func (v *PipePiece) ToWire(w messagewire.PipePiece, e *canonical.Encoder) {
	w.SetSize(v.Size)
	e.Bytes("bytes", v.Bytes, w.SetBytes)
	w.SetReceipt(v.Receipt)
}

// FromWire reads the wire form of the record.
func (v *PipePiece) FromWire(w messagewire.PipePiece, d *canonical.Decoder) {
	v.Size = w.Size()
	v.Bytes = d.Bytes("bytes", w.Bytes)
	v.Receipt = w.Receipt()
}

// ToWire fills the wire form of the record.
func (v *ClientOpening) ToWire(w messagewire.ClientOpening, e *canonical.Encoder) {
	e.Text("node", v.Node, w.SetNode)
}

// FromWire reads the wire form of the record.
func (v *ClientOpening) FromWire(w messagewire.ClientOpening, d *canonical.Decoder) {
	v.Node = d.Text("node", w.Node)
}

// ToWire fills the wire form of the record.
func (v *ClientFrame) ToWire(w messagewire.ClientFrame, e *canonical.Encoder) {
	w.SetKey(v.Key)
	if v.Word != nil {
		canonical.PutUnion(e, "word", v.Word, w.NewWord, ClientWordToWire)
	}
	w.SetSize(v.Size)
	e.Bytes("bytes", v.Bytes, w.SetBytes)
}

// FromWire reads the wire form of the record.
func (v *ClientFrame) FromWire(w messagewire.ClientFrame, d *canonical.Decoder) {
	v.Key = w.Key()
	if w.HasWord() {
		v.Word = canonical.Union(d, "word", w.Word, ClientWordFromWire)
	}
	v.Size = w.Size()
	v.Bytes = d.Bytes("bytes", w.Bytes)
}

// ToWire fills the wire form of the record.
func (v *HandleOpen) ToWire(w messagewire.HandleOpen, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("step", v.Step, w.SetStep)
	e.Text("user", v.User, w.SetUser)
	e.Text("log", v.Log, w.SetLog)
	w.SetEpoch(v.Epoch)
	if v.Grant != nil {
		canonical.PutStruct(e, "grant", w.NewGrant, v.Grant.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *HandleOpen) FromWire(w messagewire.HandleOpen, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Step = d.Text("step", w.Step)
	v.User = d.Text("user", w.User)
	v.Log = d.Text("log", w.Log)
	v.Epoch = w.Epoch()
	if w.HasGrant() {
		v.Grant = new(HandleGrant)
		canonical.Struct(d, "grant", w.Grant, v.Grant.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *HandleGrant) ToWire(w messagewire.HandleGrant, e *canonical.Encoder) {
	e.Bytes("contract", v.Contract, w.SetContract)
	w.SetBatches(v.Batches)
	w.SetBytes(v.Bytes)
}

// FromWire reads the wire form of the record.
func (v *HandleGrant) FromWire(w messagewire.HandleGrant, d *canonical.Decoder) {
	v.Contract = d.Bytes("contract", w.Contract)
	v.Batches = w.Batches()
	v.Bytes = w.Bytes()
}

// ToWire fills the wire form of the record.
func (v *HandleField) ToWire(w messagewire.HandleField, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	canonical.PutStruct(e, "type", w.NewType, v.Type.ToWire)
	e.Text("declared", v.Declared, w.SetDeclared)
	w.SetNullable(v.Nullable)
	w.SetSensitive(v.Sensitive)
	w.SetDocument(v.Document)
}

// FromWire reads the wire form of the record.
func (v *HandleField) FromWire(w messagewire.HandleField, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	canonical.Struct(d, "type", w.Type, v.Type.FromWire)
	v.Declared = d.Text("declared", w.Declared)
	v.Nullable = w.Nullable()
	v.Sensitive = w.Sensitive()
	v.Document = w.Document()
}

// ToWire fills the wire form of the record.
func (v *HandleTerms) ToWire(w messagewire.HandleTerms, e *canonical.Encoder) {
	canonical.PutStructs(e, "fields", v.Fields, w.NewFields, (*HandleField).ToWire)
	e.Bytes("contract", v.Contract, w.SetContract)
	w.SetWindow(v.Window)
	w.SetAckTimeout(v.AckTimeout)
	w.SetBackoff(v.Backoff)
	w.SetMaxBackoff(v.MaxBackoff)
	w.SetRows(v.Rows)
	w.SetBytes(v.Bytes)
	w.SetAdmitting(v.Admitting)
	w.SetEpoch(v.Epoch)
}

// FromWire reads the wire form of the record.
func (v *HandleTerms) FromWire(w messagewire.HandleTerms, d *canonical.Decoder) {
	v.Fields = canonical.Structs(d, "fields", w.Fields, (*HandleField).FromWire)
	v.Contract = d.Bytes("contract", w.Contract)
	v.Window = w.Window()
	v.AckTimeout = w.AckTimeout()
	v.Backoff = w.Backoff()
	v.MaxBackoff = w.MaxBackoff()
	v.Rows = w.Rows()
	v.Bytes = w.Bytes()
	v.Admitting = w.Admitting()
	v.Epoch = w.Epoch()
}

// ToWire fills the wire form of the record.
func (v *HandleAdmission) ToWire(w messagewire.HandleAdmission, e *canonical.Encoder) {
	w.SetAdmitting(v.Admitting)
}

// FromWire reads the wire form of the record.
func (v *HandleAdmission) FromWire(w messagewire.HandleAdmission, d *canonical.Decoder) {
	v.Admitting = w.Admitting()
}

// ToWire fills the wire form of the record.
func (v *HandleSubmit) ToWire(w messagewire.HandleSubmit, e *canonical.Encoder) {
	w.SetBatch(v.Batch)
	w.SetResumes(v.Resumes)
	w.SetOffset(v.Offset)
	w.SetLowest(v.Lowest)
}

// FromWire reads the wire form of the record.
func (v *HandleSubmit) FromWire(w messagewire.HandleSubmit, d *canonical.Decoder) {
	v.Batch = w.Batch()
	v.Resumes = w.Resumes()
	v.Offset = w.Offset()
	v.Lowest = w.Lowest()
}

// ToWire fills the wire form of the record.
func (v *HandleAdmitting) ToWire(w messagewire.HandleAdmitting, e *canonical.Encoder) {
	w.SetBatch(v.Batch)
}

// FromWire reads the wire form of the record.
func (v *HandleAdmitting) FromWire(w messagewire.HandleAdmitting, d *canonical.Decoder) {
	v.Batch = w.Batch()
}

// ToWire fills the wire form of the record.
func (v *HandleClear) ToWire(w messagewire.HandleClear, e *canonical.Encoder) {
	w.SetBatch(v.Batch)
}

// FromWire reads the wire form of the record.
func (v *HandleClear) FromWire(w messagewire.HandleClear, d *canonical.Decoder) {
	v.Batch = w.Batch()
}

// ToWire fills the wire form of the record.
func (v *HandleOutcome) ToWire(w messagewire.HandleOutcome, e *canonical.Encoder) {
	w.SetBatch(v.Batch)
	w.SetOutcome(v.Outcome)
	if v.Fault != nil {
		canonical.PutStruct(e, "fault", canonical.Sized(w.Segment(), v.Fault.WireSize(), w.SetFault), v.Fault.ToWire)
	}
	e.Bytes("failed", v.Failed, w.SetFailed)
}

// FromWire reads the wire form of the record.
func (v *HandleOutcome) FromWire(w messagewire.HandleOutcome, d *canonical.Decoder) {
	v.Batch = w.Batch()
	v.Outcome = w.Outcome()
	if w.HasFault() {
		v.Fault = new(Fault)
		canonical.Struct(d, "fault", w.Fault, v.Fault.FromWire)
	}
	v.Failed = d.Bytes("failed", w.Failed)
}

// ToWire fills the wire form of the record.
func (v *HandleOutput) ToWire(w messagewire.HandleOutput, e *canonical.Encoder) {
	w.SetBatch(v.Batch)
	w.SetAttempt(v.Attempt)
	w.SetTries(v.Tries)
	e.Text("relay", v.Relay, w.SetRelay)
	e.Bytes("branch", v.Branch, w.SetBranch)
	w.SetRows(v.Rows)
	w.SetTime(v.Time)
}

// FromWire reads the wire form of the record.
func (v *HandleOutput) FromWire(w messagewire.HandleOutput, d *canonical.Decoder) {
	v.Batch = w.Batch()
	v.Attempt = w.Attempt()
	v.Tries = w.Tries()
	v.Relay = d.Text("relay", w.Relay)
	v.Branch = d.Bytes("branch", w.Branch)
	v.Rows = w.Rows()
	v.Time = w.Time()
}

// ToWire fills the wire form of the record.
func (v *HandleSettle) ToWire(w messagewire.HandleSettle, e *canonical.Encoder) {
	w.SetRequest(v.Request)
	w.SetAttempt(v.Attempt)
	w.SetVerdict(v.Verdict)
	e.Text("reason", v.Reason, w.SetReason)
}

// FromWire reads the wire form of the record.
func (v *HandleSettle) FromWire(w messagewire.HandleSettle, d *canonical.Decoder) {
	v.Request = w.Request()
	v.Attempt = w.Attempt()
	v.Verdict = w.Verdict()
	v.Reason = d.Text("reason", w.Reason)
}

// ToWire fills the wire form of the record.
func (v *HandleSettled) ToWire(w messagewire.HandleSettled, e *canonical.Encoder) {
	w.SetRequest(v.Request)
	w.SetSettlement(v.Settlement)
}

// FromWire reads the wire form of the record.
func (v *HandleSettled) FromWire(w messagewire.HandleSettled, d *canonical.Decoder) {
	v.Request = w.Request()
	v.Settlement = w.Settlement()
}

// ToWire fills the wire form of the record.
func (v *HandleClose) ToWire(w messagewire.HandleClose, e *canonical.Encoder) {
	w.SetReason(v.Reason)
	w.SetDetach(v.Detach)
}

// FromWire reads the wire form of the record.
func (v *HandleClose) FromWire(w messagewire.HandleClose, d *canonical.Decoder) {
	v.Reason = w.Reason()
	v.Detach = w.Detach()
}

// ToWire fills the wire form of the record.
func (v *HandleEnded) ToWire(w messagewire.HandleEnded, e *canonical.Encoder) {
	w.SetReason(v.Reason)
	if v.Fault != nil {
		canonical.PutStruct(e, "fault", canonical.Sized(w.Segment(), v.Fault.WireSize(), w.SetFault), v.Fault.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *HandleEnded) FromWire(w messagewire.HandleEnded, d *canonical.Decoder) {
	v.Reason = w.Reason()
	if w.HasFault() {
		v.Fault = new(Fault)
		canonical.Struct(d, "fault", w.Fault, v.Fault.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *StatePlace) ToWire(w messagewire.StatePlace, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("kind", v.Kind, w.SetKind)
	e.Text("name", v.Name, w.SetName)
}

// FromWire reads the wire form of the record.
func (v *StatePlace) FromWire(w messagewire.StatePlace, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Kind = d.Text("kind", w.Kind)
	v.Name = d.Text("name", w.Name)
}

// ToWire fills the wire form of the record.
func (v *StatePosition) ToWire(w messagewire.StatePosition, e *canonical.Encoder) {
	w.SetReign(v.Reign)
	w.SetWrite(v.Write)
}

// FromWire reads the wire form of the record.
func (v *StatePosition) FromWire(w messagewire.StatePosition, d *canonical.Decoder) {
	v.Reign = w.Reign()
	v.Write = w.Write()
}

// ToWire fills the wire form of the record.
func (v *StatePiece) ToWire(w messagewire.StatePiece, e *canonical.Encoder) {
	e.Bytes("fingerprint", v.Fingerprint, w.SetFingerprint)
	canonical.PutStruct(e, "at", w.NewAt, v.At.ToWire)
	if v.After != nil {
		canonical.PutStruct(e, "after", w.NewAfter, v.After.ToWire)
	}
	w.SetOffset(v.Offset)
	canonical.PutStructs(e, "sections", v.Sections, w.NewSections, (*Chunk).ToWire)
	w.SetMore(v.More)
	w.SetRewound(v.Rewound)
}

// FromWire reads the wire form of the record.
func (v *StatePiece) FromWire(w messagewire.StatePiece, d *canonical.Decoder) {
	v.Fingerprint = d.Bytes("fingerprint", w.Fingerprint)
	canonical.Struct(d, "at", w.At, v.At.FromWire)
	if w.HasAfter() {
		v.After = new(StatePosition)
		canonical.Struct(d, "after", w.After, v.After.FromWire)
	}
	v.Offset = w.Offset()
	v.Sections = canonical.Structs(d, "sections", w.Sections, (*Chunk).FromWire)
	v.More = w.More()
	v.Rewound = w.Rewound()
}

// ToWire fills the wire form of the record.
func (v *StateWrite) ToWire(w messagewire.StateWrite, e *canonical.Encoder) {
	canonical.PutStruct(e, "place", w.NewPlace, v.Place.ToWire)
	w.SetBase(v.Base)
	canonical.PutStruct(e, "piece", w.NewPiece, v.Piece.ToWire)
}

// FromWire reads the wire form of the record.
func (v *StateWrite) FromWire(w messagewire.StateWrite, d *canonical.Decoder) {
	canonical.Struct(d, "place", w.Place, v.Place.FromWire)
	v.Base = w.Base()
	canonical.Struct(d, "piece", w.Piece, v.Piece.FromWire)
}

// ToWire fills the wire form of the record.
func (v *StateQuestion) ToWire(w messagewire.StateQuestion, e *canonical.Encoder) {
	canonical.PutStruct(e, "place", w.NewPlace, v.Place.ToWire)
	w.SetReign(v.Reign)
	w.SetOffset(v.Offset)
}

// FromWire reads the wire form of the record.
func (v *StateQuestion) FromWire(w messagewire.StateQuestion, d *canonical.Decoder) {
	canonical.Struct(d, "place", w.Place, v.Place.FromWire)
	v.Reign = w.Reign()
	v.Offset = w.Offset()
}

// ToWire fills the wire form of the record.
func (v *StateAnswer) ToWire(w messagewire.StateAnswer, e *canonical.Encoder) {
	canonical.PutEnum(e, "verdict", v.Verdict, w.SetVerdict)
	if v.At != nil {
		canonical.PutStruct(e, "at", w.NewAt, v.At.ToWire)
	}
	w.SetDoubted(v.Doubted)
}

// FromWire reads the wire form of the record.
func (v *StateAnswer) FromWire(w messagewire.StateAnswer, d *canonical.Decoder) {
	v.Verdict = canonical.Enum[StateVerdict](d, "verdict", w.Verdict())
	if w.HasAt() {
		v.At = new(StatePosition)
		canonical.Struct(d, "at", w.At, v.At.FromWire)
	}
	v.Doubted = w.Doubted()
}

// ToWire fills the wire form of the record.
func (v *Applied) ToWire(w messagewire.Applied, e *canonical.Encoder) {
	w.SetIndex(v.Index)
}

// FromWire reads the wire form of the record.
func (v *Applied) FromWire(w messagewire.Applied, d *canonical.Decoder) {
	v.Index = w.Index()
}

// ToWire fills the wire form of the record.
func (v *Activity) ToWire(w messagewire.Activity, e *canonical.Encoder) {
	canonical.PutStructs(e, "times", v.Times, w.NewTimes, (*TimeReading).ToWire)
	canonical.PutStructs(e, "queues", v.Queues, w.NewQueues, (*QueueReading).ToWire)
	canonical.PutTexts(e, "holds", v.Holds, w.NewHolds)
	canonical.PutTexts(e, "lacks", v.Lacks, w.NewLacks)
	if v.Connection != nil {
		canonical.PutStruct(e, "connection", w.NewConnection, v.Connection.ToWire)
	}
	w.SetUnattended(v.Unattended)
	e.Text("stalled", v.Stalled, w.SetStalled)
	w.SetSubscribed(v.Subscribed)
}

// FromWire reads the wire form of the record.
func (v *Activity) FromWire(w messagewire.Activity, d *canonical.Decoder) {
	v.Times = canonical.Structs(d, "times", w.Times, (*TimeReading).FromWire)
	v.Queues = canonical.Structs(d, "queues", w.Queues, (*QueueReading).FromWire)
	v.Holds = canonical.Texts(d, "holds", w.Holds)
	v.Lacks = canonical.Texts(d, "lacks", w.Lacks)
	if w.HasConnection() {
		v.Connection = new(ConnectionReading)
		canonical.Struct(d, "connection", w.Connection, v.Connection.FromWire)
	}
	v.Unattended = w.Unattended()
	v.Stalled = d.Text("stalled", w.Stalled)
	v.Subscribed = w.Subscribed()
}

// ToWire fills the wire form of the record.
func (v *TimeReading) ToWire(w messagewire.TimeReading, e *canonical.Encoder) {
	canonical.PutEnum(e, "occupation", v.Occupation, w.SetOccupation)
	e.Text("relay", v.Relay, w.SetRelay)
	w.SetTotal(v.Total)
	w.SetRecent(v.Recent)
}

// FromWire reads the wire form of the record.
func (v *TimeReading) FromWire(w messagewire.TimeReading, d *canonical.Decoder) {
	v.Occupation = canonical.Enum[Occupation](d, "occupation", w.Occupation())
	v.Relay = d.Text("relay", w.Relay)
	v.Total = w.Total()
	v.Recent = w.Recent()
}

// ToWire fills the wire form of the record.
func (v *QueueReading) ToWire(w messagewire.QueueReading, e *canonical.Encoder) {
	e.Text("relay", v.Relay, w.SetRelay)
	w.SetBatches(v.Batches)
}

// FromWire reads the wire form of the record.
func (v *QueueReading) FromWire(w messagewire.QueueReading, d *canonical.Decoder) {
	v.Relay = d.Text("relay", w.Relay)
	v.Batches = w.Batches()
}

// ToWire fills the wire form of the record.
func (v *ConnectionReading) ToWire(w messagewire.ConnectionReading, e *canonical.Encoder) {
	if v.Fault != nil {
		canonical.PutStruct(e, "fault", canonical.Sized(w.Segment(), v.Fault.WireSize(), w.SetFault), v.Fault.ToWire)
	}
	if v.NextTry != nil {
		w.SetNextTryPresent(true)
		w.SetNextTry(*v.NextTry)
	}
}

// FromWire reads the wire form of the record.
func (v *ConnectionReading) FromWire(w messagewire.ConnectionReading, d *canonical.Decoder) {
	if w.HasFault() {
		v.Fault = new(Fault)
		canonical.Struct(d, "fault", w.Fault, v.Fault.FromWire)
	}
	if w.NextTryPresent() {
		value := w.NextTry()
		v.NextTry = &value
	}
}

// ToWire fills the wire form of the record.
func (v *BranchReading) ToWire(w messagewire.BranchReading, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	w.SetLive(v.Live)
}

// FromWire reads the wire form of the record.
func (v *BranchReading) FromWire(w messagewire.BranchReading, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	v.Live = w.Live()
}

// ToWire fills the wire form of the record.
func (v *ErrorReading) ToWire(w messagewire.ErrorReading, e *canonical.Encoder) {
	w.SetKind(v.Kind)
	e.Text("name", v.Name, w.SetName)
	e.Text("event", v.Event, w.SetEvent)
	w.SetSeverity(v.Severity)
	canonical.PutStruct(e, "fault", canonical.Sized(w.Segment(), v.Fault.WireSize(), w.SetFault), v.Fault.ToWire)
	e.Text("relay", v.Relay, w.SetRelay)
	w.SetCount(v.Count)
	w.SetRows(v.Rows)
	w.SetFirst(v.First)
	w.SetLast(v.Last)
}

// FromWire reads the wire form of the record.
func (v *ErrorReading) FromWire(w messagewire.ErrorReading, d *canonical.Decoder) {
	v.Kind = w.Kind()
	v.Name = d.Text("name", w.Name)
	v.Event = d.Text("event", w.Event)
	v.Severity = w.Severity()
	canonical.Struct(d, "fault", w.Fault, v.Fault.FromWire)
	v.Relay = d.Text("relay", w.Relay)
	v.Count = w.Count()
	v.Rows = w.Rows()
	v.First = w.First()
	v.Last = w.Last()
}

// ToWire fills the wire form of the record.
func (v *Vitals) ToWire(w messagewire.Vitals, e *canonical.Encoder) {
	e.Text("version", v.Version, w.SetVersion)
	w.SetApplied(v.Applied)
	w.SetMemory(v.Memory)
	w.SetMemoryLimit(v.MemoryLimit)
}

// FromWire reads the wire form of the record.
func (v *Vitals) FromWire(w messagewire.Vitals, d *canonical.Decoder) {
	v.Version = d.Text("version", w.Version)
	v.Applied = w.Applied()
	v.Memory = w.Memory()
	v.MemoryLimit = w.MemoryLimit()
}

// ToWire fills the wire form of the record.
func (v *CutOrder) ToWire(w messagewire.CutOrder, e *canonical.Encoder) {
	e.Text("cut", v.Cut, w.SetCut)
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutStructs(e, "places", v.Places, w.NewPlaces, (*StatePlace).ToWire)
	w.SetPin(v.Pin)
	w.SetEnd(v.End)
}

// FromWire reads the wire form of the record.
func (v *CutOrder) FromWire(w messagewire.CutOrder, d *canonical.Decoder) {
	v.Cut = d.Text("cut", w.Cut)
	v.Domain = d.Text("domain", w.Domain)
	v.Places = canonical.Structs(d, "places", w.Places, (*StatePlace).FromWire)
	v.Pin = w.Pin()
	v.End = w.End()
}

// ToWire fills the wire form of the record.
func (v *CutReport) ToWire(w messagewire.CutReport, e *canonical.Encoder) {
	e.Text("fault", v.Fault, w.SetFault)
	w.SetDropped(v.Dropped)
	w.SetRejected(v.Rejected)
	canonical.PutStructs(e, "offsets", v.Offsets, w.NewOffsets, (*GroupOffset).ToWire)
	w.SetWaiting(v.Waiting)
}

// FromWire reads the wire form of the record.
func (v *CutReport) FromWire(w messagewire.CutReport, d *canonical.Decoder) {
	v.Fault = d.Text("fault", w.Fault)
	v.Dropped = w.Dropped()
	v.Rejected = w.Rejected()
	v.Offsets = canonical.Structs(d, "offsets", w.Offsets, (*GroupOffset).FromWire)
	v.Waiting = w.Waiting()
}

// ToWire fills the wire form of the record.
func (v *GroupOffset) ToWire(w messagewire.GroupOffset, e *canonical.Encoder) {
	e.Text("ingestor", v.Ingestor, w.SetIngestor)
	w.SetPartition(v.Partition)
	w.SetNext(v.Next)
}

// FromWire reads the wire form of the record.
func (v *GroupOffset) FromWire(w messagewire.GroupOffset, d *canonical.Decoder) {
	v.Ingestor = d.Text("ingestor", w.Ingestor)
	v.Partition = w.Partition()
	v.Next = w.Next()
}

// ToWire fills the wire form of the record.
func (v *CutQuestion) ToWire(w messagewire.CutQuestion, e *canonical.Encoder) {
	e.Text("cut", v.Cut, w.SetCut)
	canonical.PutStruct(e, "place", w.NewPlace, v.Place.ToWire)
	w.SetOffset(v.Offset)
}

// FromWire reads the wire form of the record.
func (v *CutQuestion) FromWire(w messagewire.CutQuestion, d *canonical.Decoder) {
	v.Cut = d.Text("cut", w.Cut)
	canonical.Struct(d, "place", w.Place, v.Place.FromWire)
	v.Offset = w.Offset()
}

// ClientWordToWire fills the wire form of the union.
func ClientWordToWire(value ClientWord, w messagewire.ClientWord, e *canonical.Encoder) {
	switch v := value.(type) {
	case *HandleOpen:
		canonical.PutVariant(e, w.NewHandleOpen, v.ToWire)
	case *HandleTerms:
		canonical.PutVariant(e, w.NewHandleTerms, v.ToWire)
	case *HandleAdmission:
		canonical.PutVariant(e, w.NewHandleAdmission, v.ToWire)
	case *HandleSubmit:
		canonical.PutVariant(e, w.NewHandleSubmit, v.ToWire)
	case *HandleAdmitting:
		canonical.PutVariant(e, w.NewHandleAdmitting, v.ToWire)
	case *HandleClear:
		canonical.PutVariant(e, w.NewHandleClear, v.ToWire)
	case *HandleOutcome:
		canonical.PutVariant(e, w.NewHandleOutcome, v.ToWire)
	case *HandleOutput:
		canonical.PutVariant(e, w.NewHandleOutput, v.ToWire)
	case *HandleSettle:
		canonical.PutVariant(e, w.NewHandleSettle, v.ToWire)
	case *HandleSettled:
		canonical.PutVariant(e, w.NewHandleSettled, v.ToWire)
	case *HandleClose:
		canonical.PutVariant(e, w.NewHandleClose, v.ToWire)
	case *HandleEnded:
		canonical.PutVariant(e, w.NewHandleEnded, v.ToWire)
	default:
		e.Missing()
	}
}

// ClientWordFromWire reads the wire form of the union.
func ClientWordFromWire(w messagewire.ClientWord, d *canonical.Decoder) ClientWord {
	switch w.Which() {
	case messagewire.ClientWord_Which_handleOpen:
		v := new(HandleOpen)
		canonical.Variant(d, w.HandleOpen, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleTerms:
		v := new(HandleTerms)
		canonical.Variant(d, w.HandleTerms, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleAdmission:
		v := new(HandleAdmission)
		canonical.Variant(d, w.HandleAdmission, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleSubmit:
		v := new(HandleSubmit)
		canonical.Variant(d, w.HandleSubmit, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleAdmitting:
		v := new(HandleAdmitting)
		canonical.Variant(d, w.HandleAdmitting, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleClear:
		v := new(HandleClear)
		canonical.Variant(d, w.HandleClear, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleOutcome:
		v := new(HandleOutcome)
		canonical.Variant(d, w.HandleOutcome, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleOutput:
		v := new(HandleOutput)
		canonical.Variant(d, w.HandleOutput, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleSettle:
		v := new(HandleSettle)
		canonical.Variant(d, w.HandleSettle, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleSettled:
		v := new(HandleSettled)
		canonical.Variant(d, w.HandleSettled, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleClose:
		v := new(HandleClose)
		canonical.Variant(d, w.HandleClose, v.FromWire)
		return v
	case messagewire.ClientWord_Which_handleEnded:
		v := new(HandleEnded)
		canonical.Variant(d, w.HandleEnded, v.FromWire)
		return v
	}
	d.Missing()
	return nil
}
