// Code generated from spec/ by go generate. DO NOT EDIT.

package message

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
	c.Entries = append(v.Entries[:0:0], v.Entries...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Gossip) Clone() *Gossip {
	if v == nil {
		return nil
	}
	c := *v
	c.Summaries = append(v.Summaries[:0:0], v.Summaries...)
	c.Deltas = append(v.Deltas[:0:0], v.Deltas...)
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
	c.Encoded = append(v.Encoded[:0:0], v.Encoded...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RaftMessages) Clone() *RaftMessages {
	if v == nil {
		return nil
	}
	c := *v
	c.Messages = append(v.Messages[:0:0], v.Messages...)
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
	c.Bytes = append(v.Bytes[:0:0], v.Bytes...)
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
	c.Root = append(v.Root[:0:0], v.Root...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ContentQuestion) Clone() *ContentQuestion {
	if v == nil {
		return nil
	}
	c := *v
	c.Contents = append(v.Contents[:0:0], v.Contents...)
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
	c.Contents = append(v.Contents[:0:0], v.Contents...)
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
	c.Source = append(v.Source[:0:0], v.Source...)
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
	c.Stamp = *v.Stamp.Clone()
	c.Logs = append(v.Logs[:0:0], v.Logs...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Fault) Clone() *Fault {
	if v == nil {
		return nil
	}
	c := *v
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	c.Causes = append(v.Causes[:0:0], v.Causes...)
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
	c.Rows = append(v.Rows[:0:0], v.Rows...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Outcomes) Clone() *Outcomes {
	if v == nil {
		return nil
	}
	c := *v
	c.Succeeded = append(v.Succeeded[:0:0], v.Succeeded...)
	c.Failed = append(v.Failed[:0:0], v.Failed...)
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
	c.Outcomes = append(v.Outcomes[:0:0], v.Outcomes...)
	for i := range c.Outcomes {
		c.Outcomes[i] = *v.Outcomes[i].Clone()
	}
	c.Held = append(v.Held[:0:0], v.Held...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AbandonedRows) Clone() *AbandonedRows {
	if v == nil {
		return nil
	}
	c := *v
	c.Rows = append(v.Rows[:0:0], v.Rows...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ReportAnswer) Clone() *ReportAnswer {
	if v == nil {
		return nil
	}
	c := *v
	c.Abandoned = append(v.Abandoned[:0:0], v.Abandoned...)
	for i := range c.Abandoned {
		c.Abandoned[i] = *v.Abandoned[i].Clone()
	}
	c.Hurried = append(v.Hurried[:0:0], v.Hurried...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Interests) Clone() *Interests {
	if v == nil {
		return nil
	}
	c := *v
	c.Channels = append(v.Channels[:0:0], v.Channels...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Passage) Clone() *Passage {
	if v == nil {
		return nil
	}
	c := *v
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
func (v *SourceReading) Clone() *SourceReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SourceLatest) Clone() *SourceLatest {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SourcePause) Clone() *SourcePause {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SideProbe) Clone() *SideProbe {
	if v == nil {
		return nil
	}
	c := *v
	c.Resume = append(v.Resume[:0:0], v.Resume...)
	c.Pause = v.Pause.Clone()
	c.Readings = append(v.Readings[:0:0], v.Readings...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Barrier) Clone() *Barrier {
	if v == nil {
		return nil
	}
	c := *v
	c.Listeners = append(v.Listeners[:0:0], v.Listeners...)
	c.Passed = append(v.Passed[:0:0], v.Passed...)
	c.Side = v.Side.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Probe) Clone() *Probe {
	if v == nil {
		return nil
	}
	c := *v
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
	c.Sources = append(v.Sources[:0:0], v.Sources...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *BranchQuestion) Clone() *BranchQuestion {
	if v == nil {
		return nil
	}
	c := *v
	c.Keys = append(v.Keys[:0:0], v.Keys...)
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
	c.Times = append(v.Times[:0:0], v.Times...)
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
	c.Stuck = append(v.Stuck[:0:0], v.Stuck...)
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
	c.Frontiers = append(v.Frontiers[:0:0], v.Frontiers...)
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
	c.Relays = append(v.Relays[:0:0], v.Relays...)
	c.Entities = append(v.Entities[:0:0], v.Entities...)
	c.Forced = append(v.Forced[:0:0], v.Forced...)
	c.Branch = append(v.Branch[:0:0], v.Branch...)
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
	c.Outcome = append(v.Outcome[:0:0], v.Outcome...)
	c.Handovers = append(v.Handovers[:0:0], v.Handovers...)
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
	c.Account = append(v.Account[:0:0], v.Account...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Question) Clone() *Question {
	if v == nil {
		return nil
	}
	c := *v
	c.Statement = append(v.Statement[:0:0], v.Statement...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *EdgeReading) Clone() *EdgeReading {
	if v == nil {
		return nil
	}
	c := *v
	c.Flow = append(v.Flow[:0:0], v.Flow...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *NodeReading) Clone() *NodeReading {
	if v == nil {
		return nil
	}
	c := *v
	c.Edges = append(v.Edges[:0:0], v.Edges...)
	for i := range c.Edges {
		c.Edges[i] = *v.Edges[i].Clone()
	}
	c.Activity = v.Activity.Clone()
	c.Join = v.Join.Clone()
	c.Window = v.Window.Clone()
	c.Lag = v.Lag.Clone()
	c.Facts = append(v.Facts[:0:0], v.Facts...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *LagReading) Clone() *LagReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FactReading) Clone() *FactReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DropReading) Clone() *DropReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *WindowReading) Clone() *WindowReading {
	if v == nil {
		return nil
	}
	c := *v
	if v.Watermark != nil {
		copied := *v.Watermark
		c.Watermark = &copied
	}
	if v.Closes != nil {
		copied := *v.Closes
		c.Closes = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *JoinReading) Clone() *JoinReading {
	if v == nil {
		return nil
	}
	c := *v
	if v.LeftTime != nil {
		copied := *v.LeftTime
		c.LeftTime = &copied
	}
	if v.RightTime != nil {
		copied := *v.RightTime
		c.RightTime = &copied
	}
	c.WaitsFor = append(v.WaitsFor[:0:0], v.WaitsFor...)
	c.Lookup = v.Lookup.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *LookupReading) Clone() *LookupReading {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Wait) Clone() *Wait {
	if v == nil {
		return nil
	}
	c := *v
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
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	c.Waits = append(v.Waits[:0:0], v.Waits...)
	c.Viewers = append(v.Viewers[:0:0], v.Viewers...)
	c.Troubles = append(v.Troubles[:0:0], v.Troubles...)
	c.Branches = append(v.Branches[:0:0], v.Branches...)
	c.Errors = append(v.Errors[:0:0], v.Errors...)
	for i := range c.Errors {
		c.Errors[i] = *v.Errors[i].Clone()
	}
	c.Vitals = v.Vitals.Clone()
	c.Dropped = append(v.Dropped[:0:0], v.Dropped...)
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
	c.Notices = append(v.Notices[:0:0], v.Notices...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PipeOpening) Clone() *PipeOpening {
	if v == nil {
		return nil
	}
	c := *v
	c.Replaces = append(v.Replaces[:0:0], v.Replaces...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *PipePiece) Clone() *PipePiece {
	if v == nil {
		return nil
	}
	c := *v
	c.Bytes = append(v.Bytes[:0:0], v.Bytes...)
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
	c.Bytes = append(v.Bytes[:0:0], v.Bytes...)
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
	c.Contract = append(v.Contract[:0:0], v.Contract...)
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
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	for i := range c.Fields {
		c.Fields[i] = *v.Fields[i].Clone()
	}
	c.Contract = append(v.Contract[:0:0], v.Contract...)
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
	c.Failed = append(v.Failed[:0:0], v.Failed...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HandleOutput) Clone() *HandleOutput {
	if v == nil {
		return nil
	}
	c := *v
	c.Branch = append(v.Branch[:0:0], v.Branch...)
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
	c.Fingerprint = append(v.Fingerprint[:0:0], v.Fingerprint...)
	c.After = v.After.Clone()
	c.Sections = append(v.Sections[:0:0], v.Sections...)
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
	c.Piece = *v.Piece.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StateQuestion) Clone() *StateQuestion {
	if v == nil {
		return nil
	}
	c := *v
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
	c.Times = append(v.Times[:0:0], v.Times...)
	c.Queues = append(v.Queues[:0:0], v.Queues...)
	c.Holds = append(v.Holds[:0:0], v.Holds...)
	c.Lacks = append(v.Lacks[:0:0], v.Lacks...)
	c.Connection = v.Connection.Clone()
	c.PausedBy = append(v.PausedBy[:0:0], v.PausedBy...)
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
	c.Places = append(v.Places[:0:0], v.Places...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CutReport) Clone() *CutReport {
	if v == nil {
		return nil
	}
	c := *v
	c.Offsets = append(v.Offsets[:0:0], v.Offsets...)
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
	c.TopicID = append(v.TopicID[:0:0], v.TopicID...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *CutQuestion) Clone() *CutQuestion {
	if v == nil {
		return nil
	}
	c := *v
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
