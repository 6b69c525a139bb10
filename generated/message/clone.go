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

// Clone copies the record deeply; nil gives nil.
func (v *Channel) Clone() *Channel {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Stamp) Clone() *Stamp {
	if v == nil {
		return nil
	}
	c := *v
	c.Source = slices.Clone(v.Source)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SourceLog) Clone() *SourceLog {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Offer) Clone() *Offer {
	if v == nil {
		return nil
	}
	c := *v
	c.Channel = *v.Channel.Clone()
	c.Stamp = *v.Stamp.Clone()
	c.Logs = slices.Clone(v.Logs)
	for i := range c.Logs {
		c.Logs[i] = *v.Logs[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Fault) Clone() *Fault {
	if v == nil {
		return nil
	}
	c := *v
	c.Fields = slices.Clone(v.Fields)
	for i := range c.Fields {
		c.Fields[i] = *v.Fields[i].Clone()
	}
	c.Causes = slices.Clone(v.Causes)
	for i := range c.Causes {
		c.Causes[i] = *v.Causes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FaultField) Clone() *FaultField {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Verdict) Clone() *Verdict {
	if v == nil {
		return nil
	}
	c := *v
	c.Fault = v.Fault.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FailedRows) Clone() *FailedRows {
	if v == nil {
		return nil
	}
	c := *v
	c.Fault = *v.Fault.Clone()
	c.Rows = slices.Clone(v.Rows)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Outcomes) Clone() *Outcomes {
	if v == nil {
		return nil
	}
	c := *v
	c.Succeeded = slices.Clone(v.Succeeded)
	c.Failed = slices.Clone(v.Failed)
	for i := range c.Failed {
		c.Failed[i] = *v.Failed[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Report) Clone() *Report {
	if v == nil {
		return nil
	}
	c := *v
	c.Outcomes = slices.Clone(v.Outcomes)
	for i := range c.Outcomes {
		c.Outcomes[i] = *v.Outcomes[i].Clone()
	}
	c.Held = slices.Clone(v.Held)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AbandonedRows) Clone() *AbandonedRows {
	if v == nil {
		return nil
	}
	c := *v
	c.Rows = slices.Clone(v.Rows)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ReportAnswer) Clone() *ReportAnswer {
	if v == nil {
		return nil
	}
	c := *v
	c.Abandoned = slices.Clone(v.Abandoned)
	for i := range c.Abandoned {
		c.Abandoned[i] = *v.Abandoned[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Interests) Clone() *Interests {
	if v == nil {
		return nil
	}
	c := *v
	c.Channels = slices.Clone(v.Channels)
	for i := range c.Channels {
		c.Channels[i] = *v.Channels[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Passage) Clone() *Passage {
	if v == nil {
		return nil
	}
	c := *v
	c.Channel = *v.Channel.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ListenerReading) Clone() *ListenerReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Barrier) Clone() *Barrier {
	if v == nil {
		return nil
	}
	c := *v
	c.Listeners = slices.Clone(v.Listeners)
	for i := range c.Listeners {
		c.Listeners[i] = *v.Listeners[i].Clone()
	}
	c.Passed = slices.Clone(v.Passed)
	for i := range c.Passed {
		c.Passed[i] = *v.Passed[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Probe) Clone() *Probe {
	if v == nil {
		return nil
	}
	c := *v
	c.Channel = *v.Channel.Clone()
	c.Barrier = *v.Barrier.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ProbeAnswer) Clone() *ProbeAnswer {
	if v == nil {
		return nil
	}
	c := *v
	c.Barrier = v.Barrier.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SourceProgress) Clone() *SourceProgress {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Progresses) Clone() *Progresses {
	if v == nil {
		return nil
	}
	c := *v
	c.Sources = slices.Clone(v.Sources)
	for i := range c.Sources {
		c.Sources[i] = *v.Sources[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *BranchQuestion) Clone() *BranchQuestion {
	if v == nil {
		return nil
	}
	c := *v
	c.Keys = slices.Clone(v.Keys)
	for i := range c.Keys {
		c.Keys[i] = *v.Keys[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *BranchAnswer) Clone() *BranchAnswer {
	if v == nil {
		return nil
	}
	c := *v
	c.Times = slices.Clone(v.Times)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Subject) Clone() *Subject {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Moves) Clone() *Moves {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Roll) Clone() *Roll {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Attendance) Clone() *Attendance {
	if v == nil {
		return nil
	}
	c := *v
	c.Stuck = slices.Clone(v.Stuck)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Frontier) Clone() *Frontier {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ClockProgress) Clone() *ClockProgress {
	if v == nil {
		return nil
	}
	c := *v
	c.Frontiers = slices.Clone(v.Frontiers)
	for i := range c.Frontiers {
		c.Frontiers[i] = *v.Frontiers[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ClockReceipt) Clone() *ClockReceipt {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Pause) Clone() *Pause {
	if v == nil {
		return nil
	}
	c := *v
	c.Relays = slices.Clone(v.Relays)
	c.Entities = slices.Clone(v.Entities)
	c.Forced = slices.Clone(v.Forced)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Order) Clone() *Order {
	if v == nil {
		return nil
	}
	c := *v
	c.Pause = *v.Pause.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Handover) Clone() *Handover {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Compliance) Clone() *Compliance {
	if v == nil {
		return nil
	}
	c := *v
	c.Outcome = slices.Clone(v.Outcome)
	c.Handovers = slices.Clone(v.Handovers)
	for i := range c.Handovers {
		c.Handovers[i] = *v.Handovers[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Departure) Clone() *Departure {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DepartureStatus) Clone() *DepartureStatus {
	if v == nil {
		return nil
	}
	c := *v
	c.Account = slices.Clone(v.Account)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Question) Clone() *Question {
	if v == nil {
		return nil
	}
	c := *v
	c.Statement = slices.Clone(v.Statement)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *EdgeReading) Clone() *EdgeReading {
	if v == nil {
		return nil
	}
	c := *v
	c.Flow = slices.Clone(v.Flow)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *NodeReading) Clone() *NodeReading {
	if v == nil {
		return nil
	}
	c := *v
	c.Edges = slices.Clone(v.Edges)
	for i := range c.Edges {
		c.Edges[i] = *v.Edges[i].Clone()
	}
	c.Activity = v.Activity.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Wait) Clone() *Wait {
	if v == nil {
		return nil
	}
	c := *v
	c.Channel = *v.Channel.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Viewer) Clone() *Viewer {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Trouble) Clone() *Trouble {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Readings) Clone() *Readings {
	if v == nil {
		return nil
	}
	c := *v
	c.Nodes = slices.Clone(v.Nodes)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	c.Waits = slices.Clone(v.Waits)
	for i := range c.Waits {
		c.Waits[i] = *v.Waits[i].Clone()
	}
	c.Viewers = slices.Clone(v.Viewers)
	for i := range c.Viewers {
		c.Viewers[i] = *v.Viewers[i].Clone()
	}
	c.Troubles = slices.Clone(v.Troubles)
	for i := range c.Troubles {
		c.Troubles[i] = *v.Troubles[i].Clone()
	}
	c.Branches = slices.Clone(v.Branches)
	for i := range c.Branches {
		c.Branches[i] = *v.Branches[i].Clone()
	}
	c.Errors = slices.Clone(v.Errors)
	for i := range c.Errors {
		c.Errors[i] = *v.Errors[i].Clone()
	}
	c.Vitals = v.Vitals.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Notice) Clone() *Notice {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Notices) Clone() *Notices {
	if v == nil {
		return nil
	}
	c := *v
	c.Notices = slices.Clone(v.Notices)
	for i := range c.Notices {
		c.Notices[i] = *v.Notices[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PipeOpening) Clone() *PipeOpening {
	if v == nil {
		return nil
	}
	c := *v
	c.Replaces = slices.Clone(v.Replaces)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PipePiece) Clone() *PipePiece {
	if v == nil {
		return nil
	}
	c := *v
	c.Bytes = slices.Clone(v.Bytes)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ClientOpening) Clone() *ClientOpening {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ClientFrame) Clone() *ClientFrame {
	if v == nil {
		return nil
	}
	c := *v
	c.Word = CloneClientWord(v.Word)
	c.Bytes = slices.Clone(v.Bytes)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleOpen) Clone() *HandleOpen {
	if v == nil {
		return nil
	}
	c := *v
	c.Grant = v.Grant.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleGrant) Clone() *HandleGrant {
	if v == nil {
		return nil
	}
	c := *v
	c.Contract = slices.Clone(v.Contract)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleField) Clone() *HandleField {
	if v == nil {
		return nil
	}
	c := *v
	c.Type = *v.Type.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleTerms) Clone() *HandleTerms {
	if v == nil {
		return nil
	}
	c := *v
	c.Fields = slices.Clone(v.Fields)
	for i := range c.Fields {
		c.Fields[i] = *v.Fields[i].Clone()
	}
	c.Contract = slices.Clone(v.Contract)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleAdmission) Clone() *HandleAdmission {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleSubmit) Clone() *HandleSubmit {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleAdmitting) Clone() *HandleAdmitting {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleClear) Clone() *HandleClear {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleOutcome) Clone() *HandleOutcome {
	if v == nil {
		return nil
	}
	c := *v
	c.Fault = v.Fault.Clone()
	c.Failed = slices.Clone(v.Failed)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleOutput) Clone() *HandleOutput {
	if v == nil {
		return nil
	}
	c := *v
	c.Branch = slices.Clone(v.Branch)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleSettle) Clone() *HandleSettle {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleSettled) Clone() *HandleSettled {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleClose) Clone() *HandleClose {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleEnded) Clone() *HandleEnded {
	if v == nil {
		return nil
	}
	c := *v
	c.Fault = v.Fault.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StatePlace) Clone() *StatePlace {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StatePosition) Clone() *StatePosition {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StatePiece) Clone() *StatePiece {
	if v == nil {
		return nil
	}
	c := *v
	c.Fingerprint = slices.Clone(v.Fingerprint)
	c.At = *v.At.Clone()
	c.After = v.After.Clone()
	c.Sections = slices.Clone(v.Sections)
	for i := range c.Sections {
		c.Sections[i] = *v.Sections[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StateWrite) Clone() *StateWrite {
	if v == nil {
		return nil
	}
	c := *v
	c.Place = *v.Place.Clone()
	c.Piece = *v.Piece.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StateQuestion) Clone() *StateQuestion {
	if v == nil {
		return nil
	}
	c := *v
	c.Place = *v.Place.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StateAnswer) Clone() *StateAnswer {
	if v == nil {
		return nil
	}
	c := *v
	c.At = v.At.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Applied) Clone() *Applied {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Activity) Clone() *Activity {
	if v == nil {
		return nil
	}
	c := *v
	c.Times = slices.Clone(v.Times)
	for i := range c.Times {
		c.Times[i] = *v.Times[i].Clone()
	}
	c.Queues = slices.Clone(v.Queues)
	for i := range c.Queues {
		c.Queues[i] = *v.Queues[i].Clone()
	}
	c.Holds = slices.Clone(v.Holds)
	c.Lacks = slices.Clone(v.Lacks)
	c.Connection = v.Connection.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TimeReading) Clone() *TimeReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *QueueReading) Clone() *QueueReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ConnectionReading) Clone() *ConnectionReading {
	if v == nil {
		return nil
	}
	c := *v
	c.Fault = v.Fault.Clone()
	if v.NextTry != nil {
		copied := *v.NextTry
		c.NextTry = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *BranchReading) Clone() *BranchReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ErrorReading) Clone() *ErrorReading {
	if v == nil {
		return nil
	}
	c := *v
	c.Fault = *v.Fault.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Vitals) Clone() *Vitals {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CutOrder) Clone() *CutOrder {
	if v == nil {
		return nil
	}
	c := *v
	c.Places = slices.Clone(v.Places)
	for i := range c.Places {
		c.Places[i] = *v.Places[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CutReport) Clone() *CutReport {
	if v == nil {
		return nil
	}
	c := *v
	c.Offsets = slices.Clone(v.Offsets)
	for i := range c.Offsets {
		c.Offsets[i] = *v.Offsets[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *GroupOffset) Clone() *GroupOffset {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CutQuestion) Clone() *CutQuestion {
	if v == nil {
		return nil
	}
	c := *v
	c.Place = *v.Place.Clone()
	return &c
}

// CloneClientWord copies a value of the union deeply; nil gives nil.
func CloneClientWord(value ClientWord) ClientWord {
	switch v := value.(type) {
	case *HandleOpen:
		return v.Clone()
	case *HandleTerms:
		return v.Clone()
	case *HandleAdmission:
		return v.Clone()
	case *HandleSubmit:
		return v.Clone()
	case *HandleAdmitting:
		return v.Clone()
	case *HandleClear:
		return v.Clone()
	case *HandleOutcome:
		return v.Clone()
	case *HandleOutput:
		return v.Clone()
	case *HandleSettle:
		return v.Clone()
	case *HandleSettled:
		return v.Clone()
	case *HandleClose:
		return v.Clone()
	case *HandleEnded:
		return v.Clone()
	}
	return nil
}
