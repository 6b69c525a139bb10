// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import "bytes"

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
		equalMessageGossipEntryLists(a.Entries, b.Entries)
}

// Equal compares all fields deeply.
func (a *Gossip) Equal(b *Gossip) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalMessageGossipSummaryLists(a.Summaries, b.Summaries) &&
		equalMessageGossipDeltaLists(a.Deltas, b.Deltas) &&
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
	return equalMessageRaftMessageLists(a.Messages, b.Messages)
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
	return equalMessageContentLists(a.Contents, b.Contents) &&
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
	return equalMessageContentStatusLists(a.Contents, b.Contents)
}

// Equal compares all fields deeply.
func (a *Channel) Equal(b *Channel) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Relay == b.Relay &&
		a.Role == b.Role
}

// Equal compares all fields deeply.
func (a *Stamp) Equal(b *Stamp) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Source, b.Source) &&
		a.Revision == b.Revision
}

// Equal compares all fields deeply.
func (a *SourceLog) Equal(b *SourceLog) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.ID == b.ID &&
		a.Committed == b.Committed &&
		a.Opened == b.Opened
}

// Equal compares all fields deeply.
func (a *Offer) Equal(b *Offer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Channel.Equal(&b.Channel) &&
		a.Stamp.Equal(&b.Stamp) &&
		a.Sender == b.Sender &&
		a.Sequence == b.Sequence &&
		a.Receiver == b.Receiver &&
		a.Registration == b.Registration &&
		equalMessageSourceLogLists(a.Logs, b.Logs)
}

// Equal compares all fields deeply.
func (a *Fault) Equal(b *Fault) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Code == b.Code &&
		a.Class == b.Class &&
		a.Message == b.Message &&
		a.Hint == b.Hint &&
		equalMessageFaultFieldLists(a.Fields, b.Fields) &&
		equalMessageFaultLists(a.Causes, b.Causes)
}

// Equal compares all fields deeply.
func (a *FaultField) Equal(b *FaultField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *Verdict) Equal(b *Verdict) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Standing == b.Standing &&
		a.Receiver == b.Receiver &&
		a.Epoch == b.Epoch &&
		a.Fault.Equal(b.Fault)
}

// Equal compares all fields deeply.
func (a *FailedRows) Equal(b *FailedRows) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Fault.Equal(&b.Fault) &&
		bytes.Equal(a.Rows, b.Rows)
}

// Equal compares all fields deeply.
func (a *Outcomes) Equal(b *Outcomes) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Registration == b.Registration &&
		bytes.Equal(a.Succeeded, b.Succeeded) &&
		equalMessageFailedRowsLists(a.Failed, b.Failed)
}

// Equal compares all fields deeply.
func (a *Report) Equal(b *Report) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Epoch == b.Epoch &&
		equalMessageOutcomesLists(a.Outcomes, b.Outcomes) &&
		equalUint64Lists(a.Held, b.Held)
}

// Equal compares all fields deeply.
func (a *AbandonedRows) Equal(b *AbandonedRows) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Registration == b.Registration &&
		bytes.Equal(a.Rows, b.Rows)
}

// Equal compares all fields deeply.
func (a *ReportAnswer) Equal(b *ReportAnswer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalMessageAbandonedRowsLists(a.Abandoned, b.Abandoned) &&
		equalUint64Lists(a.Hurried, b.Hurried)
}

// Equal compares all fields deeply.
func (a *Interests) Equal(b *Interests) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Version == b.Version &&
		equalMessageChannelLists(a.Channels, b.Channels)
}

// Equal compares all fields deeply.
func (a *Passage) Equal(b *Passage) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Channel.Equal(&b.Channel) &&
		a.From == b.From &&
		a.To == b.To
}

// Equal compares all fields deeply.
func (a *ListenerReading) Equal(b *ListenerReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Ingestor == b.Ingestor &&
		a.Node == b.Node &&
		a.Latest == b.Latest &&
		a.Mark == b.Mark &&
		a.Busy == b.Busy
}

// Equal compares all fields deeply.
func (a *SourceReading) Equal(b *SourceReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Progress.Equal(&b.Progress) &&
		a.Listens == b.Listens &&
		a.Silence == b.Silence &&
		a.Lag == b.Lag
}

// Equal compares all fields deeply.
func (a *SourceLatest) Equal(b *SourceLatest) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Ingestor == b.Ingestor &&
		a.Latest == b.Latest
}

// Equal compares all fields deeply.
func (a *SourcePause) Equal(b *SourcePause) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Above == b.Above &&
		a.Awaited == b.Awaited
}

// Equal compares all fields deeply.
func (a *SideProbe) Equal(b *SideProbe) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Join == b.Join &&
		a.Side == b.Side &&
		equalMessageSourceLatestLists(a.Resume, b.Resume) &&
		a.Pause.Equal(b.Pause) &&
		equalMessageSourceReadingLists(a.Readings, b.Readings) &&
		a.Behind == b.Behind
}

// Equal compares all fields deeply.
func (a *Barrier) Equal(b *Barrier) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Window == b.Window &&
		a.Aligned == b.Aligned &&
		a.Mark == b.Mark &&
		a.Held == b.Held &&
		a.Floor == b.Floor &&
		equalMessageListenerReadingLists(a.Listeners, b.Listeners) &&
		equalMessagePassageLists(a.Passed, b.Passed) &&
		a.Side.Equal(b.Side)
}

// Equal compares all fields deeply.
func (a *Probe) Equal(b *Probe) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Channel.Equal(&b.Channel) &&
		a.Number == b.Number &&
		a.Barrier.Equal(&b.Barrier)
}

// Equal compares all fields deeply.
func (a *ProbeAnswer) Equal(b *ProbeAnswer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Barrier.Equal(b.Barrier)
}

// Equal compares all fields deeply.
func (a *SourceProgress) Equal(b *SourceProgress) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Ingestor == b.Ingestor &&
		a.Run == b.Run &&
		a.Started == b.Started &&
		a.Stalled == b.Stalled &&
		a.Latest == b.Latest &&
		a.Snapshot == b.Snapshot
}

// Equal compares all fields deeply.
func (a *Progresses) Equal(b *Progresses) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		equalMessageSourceProgressLists(a.Sources, b.Sources)
}

// Equal compares all fields deeply.
func (a *BranchQuestion) Equal(b *BranchQuestion) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Branch == b.Branch &&
		equalMessageChunkLists(a.Keys, b.Keys)
}

// Equal compares all fields deeply.
func (a *BranchAnswer) Equal(b *BranchAnswer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalInt64Lists(a.Times, b.Times)
}

// Equal compares all fields deeply.
func (a *Subject) Equal(b *Subject) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Topic == b.Topic
}

// Equal compares all fields deeply.
func (a *Moves) Equal(b *Moves) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Count == b.Count
}

// Equal compares all fields deeply.
func (a *Roll) Equal(b *Roll) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Term == b.Term &&
		a.Current == b.Current
}

// Equal compares all fields deeply.
func (a *Attendance) Equal(b *Attendance) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Run == b.Run &&
		a.Arrivals == b.Arrivals &&
		equalTextLists(a.Stuck, b.Stuck)
}

// Equal compares all fields deeply.
func (a *Frontier) Equal(b *Frontier) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Started == b.Started &&
		a.Elapsed == b.Elapsed
}

// Equal compares all fields deeply.
func (a *ClockProgress) Equal(b *ClockProgress) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Term == b.Term &&
		equalMessageFrontierLists(a.Frontiers, b.Frontiers)
}

// Equal compares all fields deeply.
func (a *ClockReceipt) Equal(b *ClockReceipt) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Followed == b.Followed
}

// Equal compares all fields deeply.
func (a *Pause) Equal(b *Pause) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Number == b.Number &&
		a.Whole == b.Whole &&
		equalTextLists(a.Relays, b.Relays) &&
		equalTextLists(a.Entities, b.Entities) &&
		equalTextLists(a.Forced, b.Forced) &&
		a.Handoff == b.Handoff &&
		a.Limit == b.Limit &&
		a.Reset == b.Reset &&
		bytes.Equal(a.Branch, b.Branch) &&
		a.Cut == b.Cut
}

// Equal compares all fields deeply.
func (a *Order) Equal(b *Order) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Term == b.Term &&
		a.Number == b.Number &&
		a.Duty == b.Duty &&
		a.Domain == b.Domain &&
		a.Index == b.Index &&
		a.Base == b.Base &&
		a.Pause.Equal(&b.Pause) &&
		a.Met == b.Met &&
		a.Busy == b.Busy &&
		a.Detach == b.Detach
}

// Equal compares all fields deeply.
func (a *Handover) Equal(b *Handover) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Emitter == b.Emitter &&
		a.Rows == b.Rows &&
		a.Unconfirmed == b.Unconfirmed &&
		a.From == b.From &&
		a.To == b.To &&
		a.Dropped == b.Dropped &&
		a.Undelivered == b.Undelivered
}

// Equal compares all fields deeply.
func (a *Compliance) Equal(b *Compliance) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Run == b.Run &&
		a.Stage == b.Stage &&
		a.Meeting == b.Meeting &&
		a.Busy == b.Busy &&
		a.Waited == b.Waited &&
		a.Widened == b.Widened &&
		bytes.Equal(a.Outcome, b.Outcome) &&
		a.State == b.State &&
		equalMessageHandoverLists(a.Handovers, b.Handovers) &&
		a.Phase == b.Phase &&
		a.Compiling == b.Compiling
}

// Equal compares all fields deeply.
func (a *Departure) Equal(b *Departure) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Budget == b.Budget
}

// Equal compares all fields deeply.
func (a *DepartureStatus) Equal(b *DepartureStatus) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Done == b.Done &&
		a.Failed == b.Failed &&
		equalTextLists(a.Account, b.Account)
}

// Equal compares all fields deeply.
func (a *Question) Equal(b *Question) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		bytes.Equal(a.Statement, b.Statement)
}

// Equal compares all fields deeply.
func (a *EdgeReading) Equal(b *EdgeReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Sent == b.Sent &&
		bytes.Equal(a.Flow, b.Flow) &&
		a.Rows == b.Rows &&
		a.Bytes == b.Bytes
}

// Equal compares all fields deeply.
func (a *NodeReading) Equal(b *NodeReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Name == b.Name &&
		a.MessageErrors == b.MessageErrors &&
		a.GeneralErrors == b.GeneralErrors &&
		a.Retained == b.Retained &&
		a.Pressed == b.Pressed &&
		equalMessageEdgeReadingLists(a.Edges, b.Edges) &&
		a.Waiting == b.Waiting &&
		a.Activity.Equal(b.Activity) &&
		a.Late == b.Late &&
		a.Skipped == b.Skipped &&
		a.Join.Equal(b.Join) &&
		a.Window.Equal(b.Window) &&
		a.Lag.Equal(b.Lag) &&
		equalMessageFactReadingLists(a.Facts, b.Facts)
}

// Equal compares all fields deeply.
func (a *LagReading) Equal(b *LagReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Unit == b.Unit &&
		a.Amount == b.Amount
}

// Equal compares all fields deeply.
func (a *FactReading) Equal(b *FactReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Subject == b.Subject &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *DropReading) Equal(b *DropReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Name == b.Name &&
		a.Rows == b.Rows &&
		a.Last == b.Last
}

// Equal compares all fields deeply.
func (a *WindowReading) Equal(b *WindowReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Late == b.Late &&
		(a.Watermark == nil) == (b.Watermark == nil) && (a.Watermark == nil || *a.Watermark == *b.Watermark) &&
		(a.Closes == nil) == (b.Closes == nil) && (a.Closes == nil || *a.Closes == *b.Closes) &&
		a.Now == b.Now
}

// Equal compares all fields deeply.
func (a *JoinReading) Equal(b *JoinReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Missing == b.Missing &&
		a.Late == b.Late &&
		a.Waiting == b.Waiting &&
		a.Keys == b.Keys &&
		a.BufferRows == b.BufferRows &&
		a.BufferBytes == b.BufferBytes &&
		a.Limit == b.Limit &&
		(a.LeftTime == nil) == (b.LeftTime == nil) && (a.LeftTime == nil || *a.LeftTime == *b.LeftTime) &&
		(a.RightTime == nil) == (b.RightTime == nil) && (a.RightTime == nil || *a.RightTime == *b.RightTime) &&
		equalTextLists(a.WaitsFor, b.WaitsFor) &&
		a.Lookup.Equal(b.Lookup)
}

// Equal compares all fields deeply.
func (a *LookupReading) Equal(b *LookupReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Asked == b.Asked &&
		a.Hits == b.Hits &&
		a.CacheKeys == b.CacheKeys &&
		a.CacheBytes == b.CacheBytes
}

// Equal compares all fields deeply.
func (a *Wait) Equal(b *Wait) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Channel.Equal(&b.Channel) &&
		a.From == b.From &&
		a.To == b.To &&
		a.Duration == b.Duration &&
		a.Reason == b.Reason &&
		a.Branch == b.Branch
}

// Equal compares all fields deeply.
func (a *Viewer) Equal(b *Viewer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Relay == b.Relay &&
		a.User == b.User &&
		a.Address == b.Address &&
		a.Lost == b.Lost
}

// Equal compares all fields deeply.
func (a *Trouble) Equal(b *Trouble) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *Readings) Equal(b *Readings) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalMessageNodeReadingLists(a.Nodes, b.Nodes) &&
		equalMessageWaitLists(a.Waits, b.Waits) &&
		equalMessageViewerLists(a.Viewers, b.Viewers) &&
		a.Absent == b.Absent &&
		equalMessageTroubleLists(a.Troubles, b.Troubles) &&
		a.Topic == b.Topic &&
		equalMessageBranchReadingLists(a.Branches, b.Branches) &&
		equalMessageErrorReadingLists(a.Errors, b.Errors) &&
		a.Vitals.Equal(b.Vitals) &&
		equalMessageDropReadingLists(a.Dropped, b.Dropped)
}

// Equal compares all fields deeply.
func (a *Notice) Equal(b *Notice) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Severity == b.Severity &&
		a.Time == b.Time &&
		a.Last == b.Last &&
		a.Domain == b.Domain &&
		a.Code == b.Code &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *Notices) Equal(b *Notices) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalMessageNoticeLists(a.Notices, b.Notices)
}

// Equal compares all fields deeply.
func (a *PipeOpening) Equal(b *PipeOpening) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Address == b.Address &&
		equalTextLists(a.Replaces, b.Replaces) &&
		a.OneRun == b.OneRun
}

// Equal compares all fields deeply.
func (a *PipePiece) Equal(b *PipePiece) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Size == b.Size &&
		bytes.Equal(a.Bytes, b.Bytes) &&
		a.Receipt == b.Receipt
}

// Equal compares all fields deeply.
func (a *ClientOpening) Equal(b *ClientOpening) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Node == b.Node
}

// Equal compares all fields deeply.
func (a *ClientFrame) Equal(b *ClientFrame) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Key == b.Key &&
		EqualClientWord(a.Word, b.Word) &&
		a.Size == b.Size &&
		bytes.Equal(a.Bytes, b.Bytes)
}

// Equal compares all fields deeply.
func (a *HandleOpen) Equal(b *HandleOpen) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Step == b.Step &&
		a.User == b.User &&
		a.Log == b.Log &&
		a.Epoch == b.Epoch &&
		a.Grant.Equal(b.Grant)
}

// Equal compares all fields deeply.
func (a *HandleGrant) Equal(b *HandleGrant) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Contract, b.Contract) &&
		a.Batches == b.Batches &&
		a.Bytes == b.Bytes
}

// Equal compares all fields deeply.
func (a *HandleField) Equal(b *HandleField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Type.Equal(&b.Type) &&
		a.Declared == b.Declared &&
		a.Nullable == b.Nullable &&
		a.Sensitive == b.Sensitive &&
		a.Document == b.Document
}

// Equal compares all fields deeply.
func (a *HandleTerms) Equal(b *HandleTerms) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalMessageHandleFieldLists(a.Fields, b.Fields) &&
		bytes.Equal(a.Contract, b.Contract) &&
		a.Window == b.Window &&
		a.AckTimeout == b.AckTimeout &&
		a.Backoff == b.Backoff &&
		a.MaxBackoff == b.MaxBackoff &&
		a.Rows == b.Rows &&
		a.Bytes == b.Bytes &&
		a.Admitting == b.Admitting &&
		a.Epoch == b.Epoch
}

// Equal compares all fields deeply.
func (a *HandleAdmission) Equal(b *HandleAdmission) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Admitting == b.Admitting
}

// Equal compares all fields deeply.
func (a *HandleSubmit) Equal(b *HandleSubmit) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Batch == b.Batch &&
		a.Resumes == b.Resumes &&
		a.Offset == b.Offset &&
		a.Lowest == b.Lowest
}

// Equal compares all fields deeply.
func (a *HandleAdmitting) Equal(b *HandleAdmitting) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Batch == b.Batch
}

// Equal compares all fields deeply.
func (a *HandleClear) Equal(b *HandleClear) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Batch == b.Batch
}

// Equal compares all fields deeply.
func (a *HandleOutcome) Equal(b *HandleOutcome) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Batch == b.Batch &&
		a.Outcome == b.Outcome &&
		a.Fault.Equal(b.Fault) &&
		bytes.Equal(a.Failed, b.Failed)
}

// Equal compares all fields deeply.
func (a *HandleOutput) Equal(b *HandleOutput) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Batch == b.Batch &&
		a.Attempt == b.Attempt &&
		a.Tries == b.Tries &&
		a.Relay == b.Relay &&
		bytes.Equal(a.Branch, b.Branch) &&
		a.Rows == b.Rows &&
		a.Time == b.Time
}

// Equal compares all fields deeply.
func (a *HandleSettle) Equal(b *HandleSettle) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Request == b.Request &&
		a.Attempt == b.Attempt &&
		a.Verdict == b.Verdict &&
		a.Reason == b.Reason
}

// Equal compares all fields deeply.
func (a *HandleSettled) Equal(b *HandleSettled) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Request == b.Request &&
		a.Settlement == b.Settlement
}

// Equal compares all fields deeply.
func (a *HandleClose) Equal(b *HandleClose) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reason == b.Reason &&
		a.Detach == b.Detach
}

// Equal compares all fields deeply.
func (a *HandleEnded) Equal(b *HandleEnded) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reason == b.Reason &&
		a.Fault.Equal(b.Fault)
}

// Equal compares all fields deeply.
func (a *StatePlace) Equal(b *StatePlace) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Kind == b.Kind &&
		a.Name == b.Name
}

// Equal compares all fields deeply.
func (a *StatePosition) Equal(b *StatePosition) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reign == b.Reign &&
		a.Write == b.Write
}

// Equal compares all fields deeply.
func (a *StatePiece) Equal(b *StatePiece) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Fingerprint, b.Fingerprint) &&
		a.At.Equal(&b.At) &&
		a.After.Equal(b.After) &&
		a.Offset == b.Offset &&
		equalMessageChunkLists(a.Sections, b.Sections) &&
		a.More == b.More &&
		a.Rewound == b.Rewound &&
		a.Restored == b.Restored
}

// Equal compares all fields deeply.
func (a *StateWrite) Equal(b *StateWrite) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Place.Equal(&b.Place) &&
		a.Base == b.Base &&
		a.Piece.Equal(&b.Piece)
}

// Equal compares all fields deeply.
func (a *StateQuestion) Equal(b *StateQuestion) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Place.Equal(&b.Place) &&
		a.Reign == b.Reign &&
		a.Offset == b.Offset
}

// Equal compares all fields deeply.
func (a *StateAnswer) Equal(b *StateAnswer) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Verdict == b.Verdict &&
		a.At.Equal(b.At) &&
		a.Doubted == b.Doubted
}

// Equal compares all fields deeply.
func (a *Applied) Equal(b *Applied) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Index == b.Index
}

// Equal compares all fields deeply.
func (a *Activity) Equal(b *Activity) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalMessageTimeReadingLists(a.Times, b.Times) &&
		equalMessageQueueReadingLists(a.Queues, b.Queues) &&
		equalTextLists(a.Holds, b.Holds) &&
		equalTextLists(a.Lacks, b.Lacks) &&
		a.Connection.Equal(b.Connection) &&
		a.Unattended == b.Unattended &&
		a.Stalled == b.Stalled &&
		a.Subscribed == b.Subscribed &&
		a.Awaiting == b.Awaiting &&
		equalTextLists(a.PausedBy, b.PausedBy)
}

// Equal compares all fields deeply.
func (a *TimeReading) Equal(b *TimeReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Occupation == b.Occupation &&
		a.Relay == b.Relay &&
		a.Total == b.Total &&
		a.Recent == b.Recent
}

// Equal compares all fields deeply.
func (a *QueueReading) Equal(b *QueueReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Batches == b.Batches
}

// Equal compares all fields deeply.
func (a *ConnectionReading) Equal(b *ConnectionReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Fault.Equal(b.Fault) &&
		(a.NextTry == nil) == (b.NextTry == nil) && (a.NextTry == nil || *a.NextTry == *b.NextTry)
}

// Equal compares all fields deeply.
func (a *BranchReading) Equal(b *BranchReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Live == b.Live
}

// Equal compares all fields deeply.
func (a *ErrorReading) Equal(b *ErrorReading) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Name == b.Name &&
		a.Event == b.Event &&
		a.Severity == b.Severity &&
		a.Fault.Equal(&b.Fault) &&
		a.Relay == b.Relay &&
		a.Count == b.Count &&
		a.Rows == b.Rows &&
		a.First == b.First &&
		a.Last == b.Last
}

// Equal compares all fields deeply.
func (a *Vitals) Equal(b *Vitals) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Version == b.Version &&
		a.Applied == b.Applied &&
		a.Memory == b.Memory &&
		a.MemoryLimit == b.MemoryLimit
}

// Equal compares all fields deeply.
func (a *CutOrder) Equal(b *CutOrder) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Cut == b.Cut &&
		a.Domain == b.Domain &&
		equalMessageStatePlaceLists(a.Places, b.Places) &&
		a.Pin == b.Pin &&
		a.End == b.End
}

// Equal compares all fields deeply.
func (a *CutReport) Equal(b *CutReport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Fault == b.Fault &&
		a.Dropped == b.Dropped &&
		a.Rejected == b.Rejected &&
		equalMessageGroupOffsetLists(a.Offsets, b.Offsets) &&
		a.Waiting == b.Waiting &&
		a.Unsent == b.Unsent
}

// Equal compares all fields deeply.
func (a *GroupOffset) Equal(b *GroupOffset) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Ingestor == b.Ingestor &&
		a.Partition == b.Partition &&
		a.Next == b.Next &&
		bytes.Equal(a.TopicID, b.TopicID) &&
		a.Topic == b.Topic
}

// Equal compares all fields deeply.
func (a *CutQuestion) Equal(b *CutQuestion) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Cut == b.Cut &&
		a.Place.Equal(&b.Place) &&
		a.Offset == b.Offset
}

// EqualClientWord compares two values of the union deeply; nil equals nil alone.
func EqualClientWord(a, b ClientWord) bool {
	switch x := a.(type) {
	case *HandleOpen:
		y, same := b.(*HandleOpen)
		return same && x.Equal(y)
	case *HandleTerms:
		y, same := b.(*HandleTerms)
		return same && x.Equal(y)
	case *HandleAdmission:
		y, same := b.(*HandleAdmission)
		return same && x.Equal(y)
	case *HandleSubmit:
		y, same := b.(*HandleSubmit)
		return same && x.Equal(y)
	case *HandleAdmitting:
		y, same := b.(*HandleAdmitting)
		return same && x.Equal(y)
	case *HandleClear:
		y, same := b.(*HandleClear)
		return same && x.Equal(y)
	case *HandleOutcome:
		y, same := b.(*HandleOutcome)
		return same && x.Equal(y)
	case *HandleOutput:
		y, same := b.(*HandleOutput)
		return same && x.Equal(y)
	case *HandleSettle:
		y, same := b.(*HandleSettle)
		return same && x.Equal(y)
	case *HandleSettled:
		y, same := b.(*HandleSettled)
		return same && x.Equal(y)
	case *HandleClose:
		y, same := b.(*HandleClose)
		return same && x.Equal(y)
	case *HandleEnded:
		y, same := b.(*HandleEnded)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

//go:noinline
func equalMessageGossipEntryLists(a, b []GossipEntry) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageGossipSummaryLists(a, b []GossipSummary) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageGossipDeltaLists(a, b []GossipDelta) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageRaftMessageLists(a, b []RaftMessage) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageContentLists(a, b []Content) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageContentStatusLists(a, b []ContentStatus) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageSourceLogLists(a, b []SourceLog) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageFaultFieldLists(a, b []FaultField) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageFaultLists(a, b []Fault) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageFailedRowsLists(a, b []FailedRows) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageOutcomesLists(a, b []Outcomes) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalUint64Lists(a, b []uint64) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalMessageAbandonedRowsLists(a, b []AbandonedRows) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageChannelLists(a, b []Channel) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageSourceLatestLists(a, b []SourceLatest) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageSourceReadingLists(a, b []SourceReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageListenerReadingLists(a, b []ListenerReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessagePassageLists(a, b []Passage) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageSourceProgressLists(a, b []SourceProgress) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageChunkLists(a, b []Chunk) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalInt64Lists(a, b []int64) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalTextLists(a, b []string) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalMessageFrontierLists(a, b []Frontier) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageHandoverLists(a, b []Handover) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageEdgeReadingLists(a, b []EdgeReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageFactReadingLists(a, b []FactReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageNodeReadingLists(a, b []NodeReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageWaitLists(a, b []Wait) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageViewerLists(a, b []Viewer) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageTroubleLists(a, b []Trouble) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageBranchReadingLists(a, b []BranchReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageErrorReadingLists(a, b []ErrorReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageDropReadingLists(a, b []DropReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageNoticeLists(a, b []Notice) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageHandleFieldLists(a, b []HandleField) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageTimeReadingLists(a, b []TimeReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageQueueReadingLists(a, b []QueueReading) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageStatePlaceLists(a, b []StatePlace) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalMessageGroupOffsetLists(a, b []GroupOffset) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}
