// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import (
	"nervix/generated/canonical"
	"nervix/generated/datatype"
)

// HelloToWire fills the wire form of the record.
func HelloToWire(e *canonical.Encoder, v *Hello) {
	e.Text("node", 0, v.Node)
	e.Uint8(0, v.Class)
	e.Text("endpoint", 1, v.Endpoint)
	e.Uint64(8, v.Epoch)
}

// HelloFromWire reads the wire form of the record.
func HelloFromWire(d *canonical.Decoder, v *Hello) {
	v.Node = d.Text("node", 0)
	v.Class = d.Uint8(0)
	v.Endpoint = d.Text("endpoint", 1)
	v.Epoch = d.Uint64(8)
}

// WelcomeToWire fills the wire form of the record.
func WelcomeToWire(e *canonical.Encoder, v *Welcome) {
	e.Uint64(0, v.Epoch)
}

// WelcomeFromWire reads the wire form of the record.
func WelcomeFromWire(d *canonical.Decoder, v *Welcome) {
	v.Epoch = d.Uint64(0)
}

// ReconnectToWire fills the wire form of the record.
func ReconnectToWire(e *canonical.Encoder, v *Reconnect) {
	e.Uint64(0, v.Generation)
}

// ReconnectFromWire reads the wire form of the record.
func ReconnectFromWire(d *canonical.Decoder, v *Reconnect) {
	v.Generation = d.Uint64(0)
}

// RefusalToWire fills the wire form of the record.
func RefusalToWire(e *canonical.Encoder, v *Refusal) {
	e.Enum("ground", 0, uint8(v.Ground), 7)
	e.Text("subject", 0, v.Subject)
	e.Text("reason", 1, v.Reason)
}

// RefusalFromWire reads the wire form of the record.
func RefusalFromWire(d *canonical.Decoder, v *Refusal) {
	v.Ground = Ground(d.Enum("ground", 0, 7))
	v.Subject = d.Text("subject", 0)
	v.Reason = d.Text("reason", 1)
}

// ProcessToWire fills the wire form of the record.
func ProcessToWire(e *canonical.Encoder, v *Process) {
	e.Text("node", 0, v.Node)
	e.Uint64(0, v.Incarnation)
}

// ProcessFromWire reads the wire form of the record.
func ProcessFromWire(d *canonical.Decoder, v *Process) {
	v.Node = d.Text("node", 0)
	v.Incarnation = d.Uint64(0)
}

// GossipSummaryToWire fills the wire form of the record.
func GossipSummaryToWire(e *canonical.Encoder, v *GossipSummary) {
	if e.Enter("of", 0, canonical.SizeOf(1, 1)) {
		ProcessToWire(e, &v.Of)
		e.Leave()
	}
	e.Uint64(0, v.Heartbeat)
	e.Uint64(8, v.Version)
	e.Uint64(16, v.Floor)
}

// GossipSummaryFromWire reads the wire form of the record.
func GossipSummaryFromWire(d *canonical.Decoder, v *GossipSummary) {
	if d.Enter("of", 0) {
		ProcessFromWire(d, &v.Of)
		d.Leave()
	}
	v.Heartbeat = d.Uint64(0)
	v.Version = d.Uint64(8)
	v.Floor = d.Uint64(16)
}

// GossipEntryToWire fills the wire form of the record.
func GossipEntryToWire(e *canonical.Encoder, v *GossipEntry) {
	e.Text("key", 0, v.Key)
	e.Text("value", 1, v.Value)
	e.Uint64(0, v.Version)
	e.Bool(64, v.Deleted)
}

// GossipEntryFromWire reads the wire form of the record.
func GossipEntryFromWire(d *canonical.Decoder, v *GossipEntry) {
	v.Key = d.Text("key", 0)
	v.Value = d.Text("value", 1)
	v.Version = d.Uint64(0)
	v.Deleted = d.Bool(64)
}

// GossipDeltaToWire fills the wire form of the record.
func GossipDeltaToWire(e *canonical.Encoder, v *GossipDelta) {
	if e.Enter("known", 0, canonical.SizeOf(3, 1)) {
		GossipSummaryToWire(e, &v.Known)
		e.Leave()
	}
	e.Uint64(0, v.After)
	e.Uint64(8, v.Through)
	if e.List("entries", 1, len(v.Entries), canonical.SizeOf(2, 2)) {
		for i := 0; e.Element(i); i++ {
			GossipEntryToWire(e, &v.Entries[i])
		}
	}
}

// GossipDeltaFromWire reads the wire form of the record.
func GossipDeltaFromWire(d *canonical.Decoder, v *GossipDelta) {
	if d.Enter("known", 0) {
		GossipSummaryFromWire(d, &v.Known)
		d.Leave()
	}
	v.After = d.Uint64(0)
	v.Through = d.Uint64(8)
	if n := d.List("entries", 1); n > 0 {
		v.Entries = make([]GossipEntry, n)
		for i := 0; d.Element(i); i++ {
			GossipEntryFromWire(d, &v.Entries[i])
		}
	}
}

// GossipToWire fills the wire form of the record.
func GossipToWire(e *canonical.Encoder, v *Gossip) {
	if e.List("summaries", 0, len(v.Summaries), canonical.SizeOf(3, 1)) {
		for i := 0; e.Element(i); i++ {
			GossipSummaryToWire(e, &v.Summaries[i])
		}
	}
	if e.List("deltas", 1, len(v.Deltas), canonical.SizeOf(2, 2)) {
		for i := 0; e.Element(i); i++ {
			GossipDeltaToWire(e, &v.Deltas[i])
		}
	}
	e.Uint64(0, v.Birth)
}

// GossipFromWire reads the wire form of the record.
func GossipFromWire(d *canonical.Decoder, v *Gossip) {
	if n := d.List("summaries", 0); n > 0 {
		v.Summaries = make([]GossipSummary, n)
		for i := 0; d.Element(i); i++ {
			GossipSummaryFromWire(d, &v.Summaries[i])
		}
	}
	if n := d.List("deltas", 1); n > 0 {
		v.Deltas = make([]GossipDelta, n)
		for i := 0; d.Element(i); i++ {
			GossipDeltaFromWire(d, &v.Deltas[i])
		}
	}
	v.Birth = d.Uint64(0)
}

// GossipAnswerToWire fills the wire form of the record.
func GossipAnswerToWire(e *canonical.Encoder, v *GossipAnswer) {
	e.Enum("verdict", 0, uint8(v.Verdict), 5)
	if e.Enter("gossip", 0, canonical.SizeOf(1, 2)) {
		GossipToWire(e, &v.Gossip)
		e.Leave()
	}
}

// GossipAnswerFromWire reads the wire form of the record.
func GossipAnswerFromWire(d *canonical.Decoder, v *GossipAnswer) {
	v.Verdict = GossipVerdict(d.Enum("verdict", 0, 5))
	if d.Enter("gossip", 0) {
		GossipFromWire(d, &v.Gossip)
		d.Leave()
	}
}

// RaftMessageToWire fills the wire form of the record.
func RaftMessageToWire(e *canonical.Encoder, v *RaftMessage) {
	e.Bytes("encoded", 0, v.Encoded)
}

// RaftMessageFromWire reads the wire form of the record.
func RaftMessageFromWire(d *canonical.Decoder, v *RaftMessage) {
	v.Encoded = d.Bytes("encoded", 0)
}

// RaftMessagesToWire fills the wire form of the record.
func RaftMessagesToWire(e *canonical.Encoder, v *RaftMessages) {
	if e.List("messages", 0, len(v.Messages), canonical.SizeOf(0, 1)) {
		for i := 0; e.Element(i); i++ {
			RaftMessageToWire(e, &v.Messages[i])
		}
	}
}

// RaftMessagesFromWire reads the wire form of the record.
func RaftMessagesFromWire(d *canonical.Decoder, v *RaftMessages) {
	if n := d.List("messages", 0); n > 0 {
		v.Messages = make([]RaftMessage, n)
		for i := 0; d.Element(i); i++ {
			RaftMessageFromWire(d, &v.Messages[i])
		}
	}
}

// RaftRouteToWire fills the wire form of the record.
func RaftRouteToWire(e *canonical.Encoder, v *RaftRoute) {
	e.Uint64(0, v.Leader)
	e.Uint64(8, v.Follower)
}

// RaftRouteFromWire reads the wire form of the record.
func RaftRouteFromWire(d *canonical.Decoder, v *RaftRoute) {
	v.Leader = d.Uint64(0)
	v.Follower = d.Uint64(8)
}

// ChunkToWire fills the wire form of the record.
func ChunkToWire(e *canonical.Encoder, v *Chunk) {
	e.Bytes("bytes", 0, v.Bytes)
}

// ChunkFromWire reads the wire form of the record.
func ChunkFromWire(d *canonical.Decoder, v *Chunk) {
	v.Bytes = d.Bytes("bytes", 0)
}

// ReceiptToWire fills the wire form of the record.
func ReceiptToWire(e *canonical.Encoder, v *Receipt) {
	e.Uint64(0, v.Length)
}

// ReceiptFromWire reads the wire form of the record.
func ReceiptFromWire(d *canonical.Decoder, v *Receipt) {
	v.Length = d.Uint64(0)
}

// ContentToWire fills the wire form of the record.
func ContentToWire(e *canonical.Encoder, v *Content) {
	e.Bytes("root", 0, v.Root)
}

// ContentFromWire reads the wire form of the record.
func ContentFromWire(d *canonical.Decoder, v *Content) {
	v.Root = d.Bytes("root", 0)
}

// ContentQuestionToWire fills the wire form of the record.
func ContentQuestionToWire(e *canonical.Encoder, v *ContentQuestion) {
	if e.List("contents", 0, len(v.Contents), canonical.SizeOf(0, 1)) {
		for i := 0; e.Element(i); i++ {
			ContentToWire(e, &v.Contents[i])
		}
	}
	e.Uint64(0, v.Awaited)
}

// ContentQuestionFromWire reads the wire form of the record.
func ContentQuestionFromWire(d *canonical.Decoder, v *ContentQuestion) {
	if n := d.List("contents", 0); n > 0 {
		v.Contents = make([]Content, n)
		for i := 0; d.Element(i); i++ {
			ContentFromWire(d, &v.Contents[i])
		}
	}
	v.Awaited = d.Uint64(0)
}

// ContentStatusToWire fills the wire form of the record.
func ContentStatusToWire(e *canonical.Encoder, v *ContentStatus) {
	e.Bool(0, v.Ready)
	e.Text("fault", 0, v.Fault)
}

// ContentStatusFromWire reads the wire form of the record.
func ContentStatusFromWire(d *canonical.Decoder, v *ContentStatus) {
	v.Ready = d.Bool(0)
	v.Fault = d.Text("fault", 0)
}

// ContentAnswerToWire fills the wire form of the record.
func ContentAnswerToWire(e *canonical.Encoder, v *ContentAnswer) {
	if e.List("contents", 0, len(v.Contents), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			ContentStatusToWire(e, &v.Contents[i])
		}
	}
}

// ContentAnswerFromWire reads the wire form of the record.
func ContentAnswerFromWire(d *canonical.Decoder, v *ContentAnswer) {
	if n := d.List("contents", 0); n > 0 {
		v.Contents = make([]ContentStatus, n)
		for i := 0; d.Element(i); i++ {
			ContentStatusFromWire(d, &v.Contents[i])
		}
	}
}

// ChannelToWire fills the wire form of the record.
func ChannelToWire(e *canonical.Encoder, v *Channel) {
	e.Text("domain", 0, v.Domain)
	e.Text("relay", 1, v.Relay)
	e.Enum("role", 0, uint8(v.Role), 3)
}

// ChannelFromWire reads the wire form of the record.
func ChannelFromWire(d *canonical.Decoder, v *Channel) {
	v.Domain = d.Text("domain", 0)
	v.Relay = d.Text("relay", 1)
	v.Role = Role(d.Enum("role", 0, 3))
}

// StampToWire fills the wire form of the record.
func StampToWire(e *canonical.Encoder, v *Stamp) {
	e.Bytes("source", 0, v.Source)
	e.Uint64(0, v.Revision)
}

// StampFromWire reads the wire form of the record.
func StampFromWire(d *canonical.Decoder, v *Stamp) {
	v.Source = d.Bytes("source", 0)
	v.Revision = d.Uint64(0)
}

// SourceLogToWire fills the wire form of the record.
func SourceLogToWire(e *canonical.Encoder, v *SourceLog) {
	e.Uint64(0, v.ID)
	e.Int64(8, v.Committed)
	e.Int64(16, v.Opened)
}

// SourceLogFromWire reads the wire form of the record.
func SourceLogFromWire(d *canonical.Decoder, v *SourceLog) {
	v.ID = d.Uint64(0)
	v.Committed = d.Int64(8)
	v.Opened = d.Int64(16)
}

// OfferToWire fills the wire form of the record.
func OfferToWire(e *canonical.Encoder, v *Offer) {
	if e.Enter("channel", 0, canonical.SizeOf(1, 2)) {
		ChannelToWire(e, &v.Channel)
		e.Leave()
	}
	if e.Enter("stamp", 1, canonical.SizeOf(1, 1)) {
		StampToWire(e, &v.Stamp)
		e.Leave()
	}
	e.Uint64(0, v.Sender)
	e.Uint64(8, v.Sequence)
	e.Uint64(16, v.Receiver)
	e.Uint64(24, v.Registration)
	if e.List("logs", 2, len(v.Logs), canonical.Longest(v.Logs, (*SourceLog).WireSize)) {
		for i := 0; e.Element(i); i++ {
			SourceLogToWire(e, &v.Logs[i])
		}
	}
}

// OfferFromWire reads the wire form of the record.
func OfferFromWire(d *canonical.Decoder, v *Offer) {
	if d.Enter("channel", 0) {
		ChannelFromWire(d, &v.Channel)
		d.Leave()
	}
	if d.Enter("stamp", 1) {
		StampFromWire(d, &v.Stamp)
		d.Leave()
	}
	v.Sender = d.Uint64(0)
	v.Sequence = d.Uint64(8)
	v.Receiver = d.Uint64(16)
	v.Registration = d.Uint64(24)
	if n := d.List("logs", 2); n > 0 {
		v.Logs = make([]SourceLog, n)
		for i := 0; d.Element(i); i++ {
			SourceLogFromWire(d, &v.Logs[i])
		}
	}
}

// FaultToWire fills the wire form of the record.
func FaultToWire(e *canonical.Encoder, v *Fault) {
	e.Text("code", 0, v.Code)
	e.Text("class", 1, v.Class)
	e.Text("message", 2, v.Message)
	e.Text("hint", 3, v.Hint)
	if e.List("fields", 4, len(v.Fields), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			FaultFieldToWire(e, &v.Fields[i])
		}
	}
	if e.List("causes", 5, len(v.Causes), canonical.Longest(v.Causes, (*Fault).WireSize)) {
		for i := 0; e.Element(i); i++ {
			FaultToWire(e, &v.Causes[i])
		}
	}
}

// FaultFromWire reads the wire form of the record.
func FaultFromWire(d *canonical.Decoder, v *Fault) {
	v.Code = d.Text("code", 0)
	v.Class = d.Text("class", 1)
	v.Message = d.Text("message", 2)
	v.Hint = d.Text("hint", 3)
	if n := d.List("fields", 4); n > 0 {
		v.Fields = make([]FaultField, n)
		for i := 0; d.Element(i); i++ {
			FaultFieldFromWire(d, &v.Fields[i])
		}
	}
	if n := d.List("causes", 5); n > 0 {
		v.Causes = make([]Fault, n)
		for i := 0; d.Element(i); i++ {
			FaultFromWire(d, &v.Causes[i])
		}
	}
}

// FaultFieldToWire fills the wire form of the record.
func FaultFieldToWire(e *canonical.Encoder, v *FaultField) {
	e.Text("name", 0, v.Name)
	e.Text("value", 1, v.Value)
}

// FaultFieldFromWire reads the wire form of the record.
func FaultFieldFromWire(d *canonical.Decoder, v *FaultField) {
	v.Name = d.Text("name", 0)
	v.Value = d.Text("value", 1)
}

// VerdictToWire fills the wire form of the record.
func VerdictToWire(e *canonical.Encoder, v *Verdict) {
	e.Enum("standing", 0, uint8(v.Standing), 5)
	e.Uint64(8, v.Receiver)
	e.Uint64(16, v.Epoch)
	if v.Fault != nil && e.Enter("fault", 0, v.Fault.WireSize()) {
		FaultToWire(e, v.Fault)
		e.Leave()
	}
}

// VerdictFromWire reads the wire form of the record.
func VerdictFromWire(d *canonical.Decoder, v *Verdict) {
	v.Standing = Standing(d.Enum("standing", 0, 5))
	v.Receiver = d.Uint64(8)
	v.Epoch = d.Uint64(16)
	if d.Has(0) && d.Enter("fault", 0) {
		v.Fault = new(Fault)
		FaultFromWire(d, v.Fault)
		d.Leave()
	}
}

// FailedRowsToWire fills the wire form of the record.
func FailedRowsToWire(e *canonical.Encoder, v *FailedRows) {
	if e.Enter("fault", 0, v.Fault.WireSize()) {
		FaultToWire(e, &v.Fault)
		e.Leave()
	}
	e.Bytes("rows", 1, v.Rows)
}

// FailedRowsFromWire reads the wire form of the record.
func FailedRowsFromWire(d *canonical.Decoder, v *FailedRows) {
	if d.Enter("fault", 0) {
		FaultFromWire(d, &v.Fault)
		d.Leave()
	}
	v.Rows = d.Bytes("rows", 1)
}

// OutcomesToWire fills the wire form of the record.
func OutcomesToWire(e *canonical.Encoder, v *Outcomes) {
	e.Uint64(0, v.Registration)
	e.Bytes("succeeded", 0, v.Succeeded)
	if e.List("failed", 1, len(v.Failed), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			FailedRowsToWire(e, &v.Failed[i])
		}
	}
}

// OutcomesFromWire reads the wire form of the record.
func OutcomesFromWire(d *canonical.Decoder, v *Outcomes) {
	v.Registration = d.Uint64(0)
	v.Succeeded = d.Bytes("succeeded", 0)
	if n := d.List("failed", 1); n > 0 {
		v.Failed = make([]FailedRows, n)
		for i := 0; d.Element(i); i++ {
			FailedRowsFromWire(d, &v.Failed[i])
		}
	}
}

// ReportToWire fills the wire form of the record.
func ReportToWire(e *canonical.Encoder, v *Report) {
	e.Uint64(0, v.Epoch)
	if e.List("outcomes", 0, len(v.Outcomes), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			OutcomesToWire(e, &v.Outcomes[i])
		}
	}
	e.Uint64List("held", 1, v.Held)
}

// ReportFromWire reads the wire form of the record.
func ReportFromWire(d *canonical.Decoder, v *Report) {
	v.Epoch = d.Uint64(0)
	if n := d.List("outcomes", 0); n > 0 {
		v.Outcomes = make([]Outcomes, n)
		for i := 0; d.Element(i); i++ {
			OutcomesFromWire(d, &v.Outcomes[i])
		}
	}
	v.Held = d.Uint64List("held", 1)
}

// AbandonedRowsToWire fills the wire form of the record.
func AbandonedRowsToWire(e *canonical.Encoder, v *AbandonedRows) {
	e.Uint64(0, v.Registration)
	e.Bytes("rows", 0, v.Rows)
}

// AbandonedRowsFromWire reads the wire form of the record.
func AbandonedRowsFromWire(d *canonical.Decoder, v *AbandonedRows) {
	v.Registration = d.Uint64(0)
	v.Rows = d.Bytes("rows", 0)
}

// ReportAnswerToWire fills the wire form of the record.
func ReportAnswerToWire(e *canonical.Encoder, v *ReportAnswer) {
	if e.List("abandoned", 0, len(v.Abandoned), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			AbandonedRowsToWire(e, &v.Abandoned[i])
		}
	}
	e.Uint64List("hurried", 1, v.Hurried)
}

// ReportAnswerFromWire reads the wire form of the record.
func ReportAnswerFromWire(d *canonical.Decoder, v *ReportAnswer) {
	if n := d.List("abandoned", 0); n > 0 {
		v.Abandoned = make([]AbandonedRows, n)
		for i := 0; d.Element(i); i++ {
			AbandonedRowsFromWire(d, &v.Abandoned[i])
		}
	}
	v.Hurried = d.Uint64List("hurried", 1)
}

// InterestsToWire fills the wire form of the record.
func InterestsToWire(e *canonical.Encoder, v *Interests) {
	e.Uint64(0, v.Version)
	if e.List("channels", 0, len(v.Channels), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			ChannelToWire(e, &v.Channels[i])
		}
	}
}

// InterestsFromWire reads the wire form of the record.
func InterestsFromWire(d *canonical.Decoder, v *Interests) {
	v.Version = d.Uint64(0)
	if n := d.List("channels", 0); n > 0 {
		v.Channels = make([]Channel, n)
		for i := 0; d.Element(i); i++ {
			ChannelFromWire(d, &v.Channels[i])
		}
	}
}

// PassageToWire fills the wire form of the record.
func PassageToWire(e *canonical.Encoder, v *Passage) {
	if e.Enter("channel", 0, canonical.SizeOf(1, 2)) {
		ChannelToWire(e, &v.Channel)
		e.Leave()
	}
	e.Text("from", 1, v.From)
	e.Text("to", 2, v.To)
}

// PassageFromWire reads the wire form of the record.
func PassageFromWire(d *canonical.Decoder, v *Passage) {
	if d.Enter("channel", 0) {
		ChannelFromWire(d, &v.Channel)
		d.Leave()
	}
	v.From = d.Text("from", 1)
	v.To = d.Text("to", 2)
}

// ListenerReadingToWire fills the wire form of the record.
func ListenerReadingToWire(e *canonical.Encoder, v *ListenerReading) {
	e.Text("ingestor", 0, v.Ingestor)
	e.Text("node", 1, v.Node)
	e.Int64(0, v.Latest)
	e.Int64(8, v.Mark)
	e.Bool(128, v.Busy)
}

// ListenerReadingFromWire reads the wire form of the record.
func ListenerReadingFromWire(d *canonical.Decoder, v *ListenerReading) {
	v.Ingestor = d.Text("ingestor", 0)
	v.Node = d.Text("node", 1)
	v.Latest = d.Int64(0)
	v.Mark = d.Int64(8)
	v.Busy = d.Bool(128)
}

// SourceReadingToWire fills the wire form of the record.
func SourceReadingToWire(e *canonical.Encoder, v *SourceReading) {
	if e.Enter("progress", 0, canonical.SizeOf(3, 2)) {
		ListenerReadingToWire(e, &v.Progress)
		e.Leave()
	}
	e.Bool(0, v.Listens)
	e.Int64(8, v.Silence)
	e.Int64(16, v.Lag)
}

// SourceReadingFromWire reads the wire form of the record.
func SourceReadingFromWire(d *canonical.Decoder, v *SourceReading) {
	if d.Enter("progress", 0) {
		ListenerReadingFromWire(d, &v.Progress)
		d.Leave()
	}
	v.Listens = d.Bool(0)
	v.Silence = d.Int64(8)
	v.Lag = d.Int64(16)
}

// SourceLatestToWire fills the wire form of the record.
func SourceLatestToWire(e *canonical.Encoder, v *SourceLatest) {
	e.Int64(0, v.Ingestor)
	e.Int64(8, v.Latest)
}

// SourceLatestFromWire reads the wire form of the record.
func SourceLatestFromWire(d *canonical.Decoder, v *SourceLatest) {
	v.Ingestor = d.Int64(0)
	v.Latest = d.Int64(8)
}

// SourcePauseToWire fills the wire form of the record.
func SourcePauseToWire(e *canonical.Encoder, v *SourcePause) {
	e.Int64(0, v.Above)
	e.Text("awaited", 0, v.Awaited)
}

// SourcePauseFromWire reads the wire form of the record.
func SourcePauseFromWire(d *canonical.Decoder, v *SourcePause) {
	v.Above = d.Int64(0)
	v.Awaited = d.Text("awaited", 0)
}

// SideProbeToWire fills the wire form of the record.
func SideProbeToWire(e *canonical.Encoder, v *SideProbe) {
	e.Text("join", 0, v.Join)
	e.Uint8(0, v.Side)
	if e.List("resume", 1, len(v.Resume), canonical.SizeOf(2, 0)) {
		for i := 0; e.Element(i); i++ {
			SourceLatestToWire(e, &v.Resume[i])
		}
	}
	if v.Pause != nil && e.Enter("pause", 2, canonical.SizeOf(1, 1)) {
		SourcePauseToWire(e, v.Pause)
		e.Leave()
	}
	if e.List("readings", 3, len(v.Readings), canonical.SizeOf(3, 1)) {
		for i := 0; e.Element(i); i++ {
			SourceReadingToWire(e, &v.Readings[i])
		}
	}
	e.Bool(8, v.Behind)
}

// SideProbeFromWire reads the wire form of the record.
func SideProbeFromWire(d *canonical.Decoder, v *SideProbe) {
	v.Join = d.Text("join", 0)
	v.Side = d.Uint8(0)
	if n := d.List("resume", 1); n > 0 {
		v.Resume = make([]SourceLatest, n)
		for i := 0; d.Element(i); i++ {
			SourceLatestFromWire(d, &v.Resume[i])
		}
	}
	if d.Has(2) && d.Enter("pause", 2) {
		v.Pause = new(SourcePause)
		SourcePauseFromWire(d, v.Pause)
		d.Leave()
	}
	if n := d.List("readings", 3); n > 0 {
		v.Readings = make([]SourceReading, n)
		for i := 0; d.Element(i); i++ {
			SourceReadingFromWire(d, &v.Readings[i])
		}
	}
	v.Behind = d.Bool(8)
}

// BarrierToWire fills the wire form of the record.
func BarrierToWire(e *canonical.Encoder, v *Barrier) {
	e.Text("window", 0, v.Window)
	e.Bool(0, v.Aligned)
	e.Int64(8, v.Mark)
	e.Int64(16, v.Held)
	e.Int64(24, v.Floor)
	if e.List("listeners", 1, len(v.Listeners), canonical.SizeOf(3, 2)) {
		for i := 0; e.Element(i); i++ {
			ListenerReadingToWire(e, &v.Listeners[i])
		}
	}
	if e.List("passed", 2, len(v.Passed), canonical.SizeOf(0, 3)) {
		for i := 0; e.Element(i); i++ {
			PassageToWire(e, &v.Passed[i])
		}
	}
	if v.Side != nil && e.Enter("side", 3, canonical.SizeOf(1, 4)) {
		SideProbeToWire(e, v.Side)
		e.Leave()
	}
}

// BarrierFromWire reads the wire form of the record.
func BarrierFromWire(d *canonical.Decoder, v *Barrier) {
	v.Window = d.Text("window", 0)
	v.Aligned = d.Bool(0)
	v.Mark = d.Int64(8)
	v.Held = d.Int64(16)
	v.Floor = d.Int64(24)
	if n := d.List("listeners", 1); n > 0 {
		v.Listeners = make([]ListenerReading, n)
		for i := 0; d.Element(i); i++ {
			ListenerReadingFromWire(d, &v.Listeners[i])
		}
	}
	if n := d.List("passed", 2); n > 0 {
		v.Passed = make([]Passage, n)
		for i := 0; d.Element(i); i++ {
			PassageFromWire(d, &v.Passed[i])
		}
	}
	if d.Has(3) && d.Enter("side", 3) {
		v.Side = new(SideProbe)
		SideProbeFromWire(d, v.Side)
		d.Leave()
	}
}

// ProbeToWire fills the wire form of the record.
func ProbeToWire(e *canonical.Encoder, v *Probe) {
	if e.Enter("channel", 0, canonical.SizeOf(1, 2)) {
		ChannelToWire(e, &v.Channel)
		e.Leave()
	}
	e.Uint64(0, v.Number)
	if e.Enter("barrier", 1, v.Barrier.WireSize()) {
		BarrierToWire(e, &v.Barrier)
		e.Leave()
	}
}

// ProbeFromWire reads the wire form of the record.
func ProbeFromWire(d *canonical.Decoder, v *Probe) {
	if d.Enter("channel", 0) {
		ChannelFromWire(d, &v.Channel)
		d.Leave()
	}
	v.Number = d.Uint64(0)
	if d.Enter("barrier", 1) {
		BarrierFromWire(d, &v.Barrier)
		d.Leave()
	}
}

// ProbeAnswerToWire fills the wire form of the record.
func ProbeAnswerToWire(e *canonical.Encoder, v *ProbeAnswer) {
	if v.Barrier != nil && e.Enter("barrier", 0, v.Barrier.WireSize()) {
		BarrierToWire(e, v.Barrier)
		e.Leave()
	}
}

// ProbeAnswerFromWire reads the wire form of the record.
func ProbeAnswerFromWire(d *canonical.Decoder, v *ProbeAnswer) {
	if d.Has(0) && d.Enter("barrier", 0) {
		v.Barrier = new(Barrier)
		BarrierFromWire(d, v.Barrier)
		d.Leave()
	}
}

// SourceProgressToWire fills the wire form of the record.
func SourceProgressToWire(e *canonical.Encoder, v *SourceProgress) {
	e.Text("ingestor", 0, v.Ingestor)
	e.Uint64(0, v.Run)
	e.Bool(64, v.Started)
	e.Int64(16, v.Stalled)
	e.Int64(24, v.Latest)
	e.Uint64(32, v.Snapshot)
}

// SourceProgressFromWire reads the wire form of the record.
func SourceProgressFromWire(d *canonical.Decoder, v *SourceProgress) {
	v.Ingestor = d.Text("ingestor", 0)
	v.Run = d.Uint64(0)
	v.Started = d.Bool(64)
	v.Stalled = d.Int64(16)
	v.Latest = d.Int64(24)
	v.Snapshot = d.Uint64(32)
}

// ProgressesToWire fills the wire form of the record.
func ProgressesToWire(e *canonical.Encoder, v *Progresses) {
	e.Text("domain", 0, v.Domain)
	if e.List("sources", 1, len(v.Sources), canonical.Longest(v.Sources, (*SourceProgress).WireSize)) {
		for i := 0; e.Element(i); i++ {
			SourceProgressToWire(e, &v.Sources[i])
		}
	}
}

// ProgressesFromWire reads the wire form of the record.
func ProgressesFromWire(d *canonical.Decoder, v *Progresses) {
	v.Domain = d.Text("domain", 0)
	if n := d.List("sources", 1); n > 0 {
		v.Sources = make([]SourceProgress, n)
		for i := 0; d.Element(i); i++ {
			SourceProgressFromWire(d, &v.Sources[i])
		}
	}
}

// BranchQuestionToWire fills the wire form of the record.
func BranchQuestionToWire(e *canonical.Encoder, v *BranchQuestion) {
	e.Text("domain", 0, v.Domain)
	e.Text("branch", 1, v.Branch)
	if e.List("keys", 2, len(v.Keys), canonical.SizeOf(0, 1)) {
		for i := 0; e.Element(i); i++ {
			ChunkToWire(e, &v.Keys[i])
		}
	}
}

// BranchQuestionFromWire reads the wire form of the record.
func BranchQuestionFromWire(d *canonical.Decoder, v *BranchQuestion) {
	v.Domain = d.Text("domain", 0)
	v.Branch = d.Text("branch", 1)
	if n := d.List("keys", 2); n > 0 {
		v.Keys = make([]Chunk, n)
		for i := 0; d.Element(i); i++ {
			ChunkFromWire(d, &v.Keys[i])
		}
	}
}

// BranchAnswerToWire fills the wire form of the record.
func BranchAnswerToWire(e *canonical.Encoder, v *BranchAnswer) {
	e.Int64List("times", 0, v.Times)
}

// BranchAnswerFromWire reads the wire form of the record.
func BranchAnswerFromWire(d *canonical.Decoder, v *BranchAnswer) {
	v.Times = d.Int64List("times", 0)
}

// SubjectToWire fills the wire form of the record.
func SubjectToWire(e *canonical.Encoder, v *Subject) {
	e.Text("domain", 0, v.Domain)
	e.Enum("topic", 0, uint8(v.Topic), 5)
}

// SubjectFromWire reads the wire form of the record.
func SubjectFromWire(d *canonical.Decoder, v *Subject) {
	v.Domain = d.Text("domain", 0)
	v.Topic = Topic(d.Enum("topic", 0, 5))
}

// MovesToWire fills the wire form of the record.
func MovesToWire(e *canonical.Encoder, v *Moves) {
	e.Uint64(0, v.Count)
}

// MovesFromWire reads the wire form of the record.
func MovesFromWire(d *canonical.Decoder, v *Moves) {
	v.Count = d.Uint64(0)
}

// RollToWire fills the wire form of the record.
func RollToWire(e *canonical.Encoder, v *Roll) {
	e.Uint64(0, v.Term)
	e.Uint64(8, v.Current)
}

// RollFromWire reads the wire form of the record.
func RollFromWire(d *canonical.Decoder, v *Roll) {
	v.Term = d.Uint64(0)
	v.Current = d.Uint64(8)
}

// AttendanceToWire fills the wire form of the record.
func AttendanceToWire(e *canonical.Encoder, v *Attendance) {
	e.Uint64(0, v.Run)
	e.Uint64(8, v.Arrivals)
	e.TextList("stuck", 0, v.Stuck)
}

// AttendanceFromWire reads the wire form of the record.
func AttendanceFromWire(d *canonical.Decoder, v *Attendance) {
	v.Run = d.Uint64(0)
	v.Arrivals = d.Uint64(8)
	v.Stuck = d.TextList("stuck", 0)
}

// FrontierToWire fills the wire form of the record.
func FrontierToWire(e *canonical.Encoder, v *Frontier) {
	e.Text("domain", 0, v.Domain)
	e.Int64(0, v.Started)
	e.Int64(8, v.Elapsed)
}

// FrontierFromWire reads the wire form of the record.
func FrontierFromWire(d *canonical.Decoder, v *Frontier) {
	v.Domain = d.Text("domain", 0)
	v.Started = d.Int64(0)
	v.Elapsed = d.Int64(8)
}

// ClockProgressToWire fills the wire form of the record.
func ClockProgressToWire(e *canonical.Encoder, v *ClockProgress) {
	e.Uint64(0, v.Term)
	if e.List("frontiers", 0, len(v.Frontiers), canonical.SizeOf(2, 1)) {
		for i := 0; e.Element(i); i++ {
			FrontierToWire(e, &v.Frontiers[i])
		}
	}
}

// ClockProgressFromWire reads the wire form of the record.
func ClockProgressFromWire(d *canonical.Decoder, v *ClockProgress) {
	v.Term = d.Uint64(0)
	if n := d.List("frontiers", 0); n > 0 {
		v.Frontiers = make([]Frontier, n)
		for i := 0; d.Element(i); i++ {
			FrontierFromWire(d, &v.Frontiers[i])
		}
	}
}

// ClockReceiptToWire fills the wire form of the record.
func ClockReceiptToWire(e *canonical.Encoder, v *ClockReceipt) {
	e.Uint64(0, v.Followed)
}

// ClockReceiptFromWire reads the wire form of the record.
func ClockReceiptFromWire(d *canonical.Decoder, v *ClockReceipt) {
	v.Followed = d.Uint64(0)
}

// PauseToWire fills the wire form of the record.
func PauseToWire(e *canonical.Encoder, v *Pause) {
	e.Uint64(0, v.Number)
	e.Bool(64, v.Whole)
	e.TextList("relays", 0, v.Relays)
	e.TextList("entities", 1, v.Entities)
	e.TextList("forced", 2, v.Forced)
	e.Bool(65, v.Handoff)
	e.Int64(16, v.Limit)
	e.Text("reset", 3, v.Reset)
	e.Bytes("branch", 4, v.Branch)
	e.Bool(66, v.Cut)
}

// PauseFromWire reads the wire form of the record.
func PauseFromWire(d *canonical.Decoder, v *Pause) {
	v.Number = d.Uint64(0)
	v.Whole = d.Bool(64)
	v.Relays = d.TextList("relays", 0)
	v.Entities = d.TextList("entities", 1)
	v.Forced = d.TextList("forced", 2)
	v.Handoff = d.Bool(65)
	v.Limit = d.Int64(16)
	v.Reset = d.Text("reset", 3)
	v.Branch = d.Bytes("branch", 4)
	v.Cut = d.Bool(66)
}

// OrderToWire fills the wire form of the record.
func OrderToWire(e *canonical.Encoder, v *Order) {
	e.Uint64(0, v.Term)
	e.Uint64(8, v.Number)
	e.Enum("duty", 16, uint8(v.Duty), 5)
	e.Text("domain", 0, v.Domain)
	e.Uint64(24, v.Index)
	e.Uint64(32, v.Base)
	if e.Enter("pause", 1, v.Pause.WireSize()) {
		PauseToWire(e, &v.Pause)
		e.Leave()
	}
	e.Uint64(40, v.Met)
	e.Bool(144, v.Busy)
	e.Bool(145, v.Detach)
}

// OrderFromWire reads the wire form of the record.
func OrderFromWire(d *canonical.Decoder, v *Order) {
	v.Term = d.Uint64(0)
	v.Number = d.Uint64(8)
	v.Duty = Duty(d.Enum("duty", 16, 5))
	v.Domain = d.Text("domain", 0)
	v.Index = d.Uint64(24)
	v.Base = d.Uint64(32)
	if d.Enter("pause", 1) {
		PauseFromWire(d, &v.Pause)
		d.Leave()
	}
	v.Met = d.Uint64(40)
	v.Busy = d.Bool(144)
	v.Detach = d.Bool(145)
}

// HandoverToWire fills the wire form of the record.
func HandoverToWire(e *canonical.Encoder, v *Handover) {
	e.Text("emitter", 0, v.Emitter)
	e.Uint64(0, v.Rows)
	e.Uint64(8, v.Unconfirmed)
	e.Int64(16, v.From)
	e.Int64(24, v.To)
	e.Uint64(32, v.Dropped)
	e.Uint64(40, v.Undelivered)
}

// HandoverFromWire reads the wire form of the record.
func HandoverFromWire(d *canonical.Decoder, v *Handover) {
	v.Emitter = d.Text("emitter", 0)
	v.Rows = d.Uint64(0)
	v.Unconfirmed = d.Uint64(8)
	v.From = d.Int64(16)
	v.To = d.Int64(24)
	v.Dropped = d.Uint64(32)
	v.Undelivered = d.Uint64(40)
}

// ComplianceToWire fills the wire form of the record.
func ComplianceToWire(e *canonical.Encoder, v *Compliance) {
	e.Uint64(0, v.Run)
	e.Enum("stage", 8, uint8(v.Stage), 4)
	e.Uint64(16, v.Meeting)
	e.Bool(80, v.Busy)
	e.Bool(81, v.Waited)
	e.Bool(82, v.Widened)
	e.Bytes("outcome", 0, v.Outcome)
	e.Uint8(11, v.State)
	if e.List("handovers", 1, len(v.Handovers), canonical.SizeOf(6, 1)) {
		for i := 0; e.Element(i); i++ {
			HandoverToWire(e, &v.Handovers[i])
		}
	}
	e.Text("phase", 2, v.Phase)
	e.Bool(83, v.Compiling)
}

// ComplianceFromWire reads the wire form of the record.
func ComplianceFromWire(d *canonical.Decoder, v *Compliance) {
	v.Run = d.Uint64(0)
	v.Stage = Stage(d.Enum("stage", 8, 4))
	v.Meeting = d.Uint64(16)
	v.Busy = d.Bool(80)
	v.Waited = d.Bool(81)
	v.Widened = d.Bool(82)
	v.Outcome = d.Bytes("outcome", 0)
	v.State = d.Uint8(11)
	if n := d.List("handovers", 1); n > 0 {
		v.Handovers = make([]Handover, n)
		for i := 0; d.Element(i); i++ {
			HandoverFromWire(d, &v.Handovers[i])
		}
	}
	v.Phase = d.Text("phase", 2)
	v.Compiling = d.Bool(83)
}

// DepartureToWire fills the wire form of the record.
func DepartureToWire(e *canonical.Encoder, v *Departure) {
	e.Int64(0, v.Budget)
}

// DepartureFromWire reads the wire form of the record.
func DepartureFromWire(d *canonical.Decoder, v *Departure) {
	v.Budget = d.Int64(0)
}

// DepartureStatusToWire fills the wire form of the record.
func DepartureStatusToWire(e *canonical.Encoder, v *DepartureStatus) {
	e.Bool(0, v.Done)
	e.Bool(1, v.Failed)
	e.TextList("account", 0, v.Account)
}

// DepartureStatusFromWire reads the wire form of the record.
func DepartureStatusFromWire(d *canonical.Decoder, v *DepartureStatus) {
	v.Done = d.Bool(0)
	v.Failed = d.Bool(1)
	v.Account = d.TextList("account", 0)
}

// QuestionToWire fills the wire form of the record.
func QuestionToWire(e *canonical.Encoder, v *Question) {
	e.Text("domain", 0, v.Domain)
	e.Bytes("statement", 1, v.Statement)
}

// QuestionFromWire reads the wire form of the record.
func QuestionFromWire(d *canonical.Decoder, v *Question) {
	v.Domain = d.Text("domain", 0)
	v.Statement = d.Bytes("statement", 1)
}

// EdgeReadingToWire fills the wire form of the record.
func EdgeReadingToWire(e *canonical.Encoder, v *EdgeReading) {
	e.Text("relay", 0, v.Relay)
	e.Bool(0, v.Sent)
	e.Bytes("flow", 1, v.Flow)
	e.Uint64(8, v.Rows)
	e.Uint64(16, v.Bytes)
}

// EdgeReadingFromWire reads the wire form of the record.
func EdgeReadingFromWire(d *canonical.Decoder, v *EdgeReading) {
	v.Relay = d.Text("relay", 0)
	v.Sent = d.Bool(0)
	v.Flow = d.Bytes("flow", 1)
	v.Rows = d.Uint64(8)
	v.Bytes = d.Uint64(16)
}

// NodeReadingToWire fills the wire form of the record.
func NodeReadingToWire(e *canonical.Encoder, v *NodeReading) {
	e.Uint8(0, v.Kind)
	e.Text("name", 0, v.Name)
	e.Uint64(8, v.MessageErrors)
	e.Uint64(16, v.GeneralErrors)
	e.Uint64(24, v.Retained)
	e.Bool(8, v.Pressed)
	if e.List("edges", 1, len(v.Edges), canonical.Longest(v.Edges, (*EdgeReading).WireSize)) {
		for i := 0; e.Element(i); i++ {
			EdgeReadingToWire(e, &v.Edges[i])
		}
	}
	e.Uint64(32, v.Waiting)
	if v.Activity != nil && e.Enter("activity", 2, v.Activity.WireSize()) {
		ActivityToWire(e, v.Activity)
		e.Leave()
	}
	e.Uint64(40, v.Late)
	e.Uint64(48, v.Skipped)
	if v.Join != nil && e.Enter("join", 3, canonical.SizeOf(10, 2)) {
		JoinReadingToWire(e, v.Join)
		e.Leave()
	}
	if v.Window != nil && e.Enter("window", 4, canonical.SizeOf(5, 0)) {
		WindowReadingToWire(e, v.Window)
		e.Leave()
	}
	if v.Lag != nil && e.Enter("lag", 5, canonical.SizeOf(2, 0)) {
		LagReadingToWire(e, v.Lag)
		e.Leave()
	}
	if e.List("facts", 6, len(v.Facts), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			FactReadingToWire(e, &v.Facts[i])
		}
	}
}

// NodeReadingFromWire reads the wire form of the record.
func NodeReadingFromWire(d *canonical.Decoder, v *NodeReading) {
	v.Kind = d.Uint8(0)
	v.Name = d.Text("name", 0)
	v.MessageErrors = d.Uint64(8)
	v.GeneralErrors = d.Uint64(16)
	v.Retained = d.Uint64(24)
	v.Pressed = d.Bool(8)
	if n := d.List("edges", 1); n > 0 {
		v.Edges = make([]EdgeReading, n)
		for i := 0; d.Element(i); i++ {
			EdgeReadingFromWire(d, &v.Edges[i])
		}
	}
	v.Waiting = d.Uint64(32)
	if d.Has(2) && d.Enter("activity", 2) {
		v.Activity = new(Activity)
		ActivityFromWire(d, v.Activity)
		d.Leave()
	}
	v.Late = d.Uint64(40)
	v.Skipped = d.Uint64(48)
	if d.Has(3) && d.Enter("join", 3) {
		v.Join = new(JoinReading)
		JoinReadingFromWire(d, v.Join)
		d.Leave()
	}
	if d.Has(4) && d.Enter("window", 4) {
		v.Window = new(WindowReading)
		WindowReadingFromWire(d, v.Window)
		d.Leave()
	}
	if d.Has(5) && d.Enter("lag", 5) {
		v.Lag = new(LagReading)
		LagReadingFromWire(d, v.Lag)
		d.Leave()
	}
	if n := d.List("facts", 6); n > 0 {
		v.Facts = make([]FactReading, n)
		for i := 0; d.Element(i); i++ {
			FactReadingFromWire(d, &v.Facts[i])
		}
	}
}

// LagReadingToWire fills the wire form of the record.
func LagReadingToWire(e *canonical.Encoder, v *LagReading) {
	e.Enum("unit", 0, uint8(v.Unit), 3)
	e.Uint64(8, v.Amount)
}

// LagReadingFromWire reads the wire form of the record.
func LagReadingFromWire(d *canonical.Decoder, v *LagReading) {
	v.Unit = LagUnit(d.Enum("unit", 0, 3))
	v.Amount = d.Uint64(8)
}

// FactReadingToWire fills the wire form of the record.
func FactReadingToWire(e *canonical.Encoder, v *FactReading) {
	e.Text("subject", 0, v.Subject)
	e.Text("text", 1, v.Text)
}

// FactReadingFromWire reads the wire form of the record.
func FactReadingFromWire(d *canonical.Decoder, v *FactReading) {
	v.Subject = d.Text("subject", 0)
	v.Text = d.Text("text", 1)
}

// DropReadingToWire fills the wire form of the record.
func DropReadingToWire(e *canonical.Encoder, v *DropReading) {
	e.Uint8(0, v.Kind)
	e.Text("name", 0, v.Name)
	e.Uint64(8, v.Rows)
	e.Int64(16, v.Last)
}

// DropReadingFromWire reads the wire form of the record.
func DropReadingFromWire(d *canonical.Decoder, v *DropReading) {
	v.Kind = d.Uint8(0)
	v.Name = d.Text("name", 0)
	v.Rows = d.Uint64(8)
	v.Last = d.Int64(16)
}

// WindowReadingToWire fills the wire form of the record.
func WindowReadingToWire(e *canonical.Encoder, v *WindowReading) {
	e.Uint64(0, v.Late)
	if v.Watermark != nil {
		e.Bool(64, true)
		e.Int64(16, *v.Watermark)
	}
	if v.Closes != nil {
		e.Bool(65, true)
		e.Int64(24, *v.Closes)
	}
	e.Int64(32, v.Now)
}

// WindowReadingFromWire reads the wire form of the record.
func WindowReadingFromWire(d *canonical.Decoder, v *WindowReading) {
	v.Late = d.Uint64(0)
	if d.Bool(64) {
		v.Watermark = new(d.Int64(16))
	}
	if d.Bool(65) {
		v.Closes = new(d.Int64(24))
	}
	v.Now = d.Int64(32)
}

// JoinReadingToWire fills the wire form of the record.
func JoinReadingToWire(e *canonical.Encoder, v *JoinReading) {
	e.Uint64(0, v.Missing)
	e.Uint64(8, v.Late)
	e.Uint64(16, v.Waiting)
	e.Uint64(24, v.Keys)
	e.Uint64(32, v.BufferRows)
	e.Uint64(40, v.BufferBytes)
	e.Uint64(48, v.Limit)
	if v.LeftTime != nil {
		e.Bool(448, true)
		e.Int64(64, *v.LeftTime)
	}
	if v.RightTime != nil {
		e.Bool(449, true)
		e.Int64(72, *v.RightTime)
	}
	e.TextList("waits_for", 0, v.WaitsFor)
	if v.Lookup != nil && e.Enter("lookup", 1, canonical.SizeOf(4, 0)) {
		LookupReadingToWire(e, v.Lookup)
		e.Leave()
	}
}

// JoinReadingFromWire reads the wire form of the record.
func JoinReadingFromWire(d *canonical.Decoder, v *JoinReading) {
	v.Missing = d.Uint64(0)
	v.Late = d.Uint64(8)
	v.Waiting = d.Uint64(16)
	v.Keys = d.Uint64(24)
	v.BufferRows = d.Uint64(32)
	v.BufferBytes = d.Uint64(40)
	v.Limit = d.Uint64(48)
	if d.Bool(448) {
		v.LeftTime = new(d.Int64(64))
	}
	if d.Bool(449) {
		v.RightTime = new(d.Int64(72))
	}
	v.WaitsFor = d.TextList("waits_for", 0)
	if d.Has(1) && d.Enter("lookup", 1) {
		v.Lookup = new(LookupReading)
		LookupReadingFromWire(d, v.Lookup)
		d.Leave()
	}
}

// LookupReadingToWire fills the wire form of the record.
func LookupReadingToWire(e *canonical.Encoder, v *LookupReading) {
	e.Uint64(0, v.Asked)
	e.Uint64(8, v.Hits)
	e.Uint64(16, v.CacheKeys)
	e.Uint64(24, v.CacheBytes)
}

// LookupReadingFromWire reads the wire form of the record.
func LookupReadingFromWire(d *canonical.Decoder, v *LookupReading) {
	v.Asked = d.Uint64(0)
	v.Hits = d.Uint64(8)
	v.CacheKeys = d.Uint64(16)
	v.CacheBytes = d.Uint64(24)
}

// WaitToWire fills the wire form of the record.
func WaitToWire(e *canonical.Encoder, v *Wait) {
	if e.Enter("channel", 0, canonical.SizeOf(1, 2)) {
		ChannelToWire(e, &v.Channel)
		e.Leave()
	}
	e.Text("from", 1, v.From)
	e.Text("to", 2, v.To)
	e.Int64(0, v.Duration)
	e.Text("reason", 3, v.Reason)
	e.Text("branch", 4, v.Branch)
}

// WaitFromWire reads the wire form of the record.
func WaitFromWire(d *canonical.Decoder, v *Wait) {
	if d.Enter("channel", 0) {
		ChannelFromWire(d, &v.Channel)
		d.Leave()
	}
	v.From = d.Text("from", 1)
	v.To = d.Text("to", 2)
	v.Duration = d.Int64(0)
	v.Reason = d.Text("reason", 3)
	v.Branch = d.Text("branch", 4)
}

// ViewerToWire fills the wire form of the record.
func ViewerToWire(e *canonical.Encoder, v *Viewer) {
	e.Text("name", 0, v.Name)
	e.Text("relay", 1, v.Relay)
	e.Text("user", 2, v.User)
	e.Text("address", 3, v.Address)
	e.Uint64(0, v.Lost)
}

// ViewerFromWire reads the wire form of the record.
func ViewerFromWire(d *canonical.Decoder, v *Viewer) {
	v.Name = d.Text("name", 0)
	v.Relay = d.Text("relay", 1)
	v.User = d.Text("user", 2)
	v.Address = d.Text("address", 3)
	v.Lost = d.Uint64(0)
}

// TroubleToWire fills the wire form of the record.
func TroubleToWire(e *canonical.Encoder, v *Trouble) {
	e.Text("domain", 0, v.Domain)
	e.Text("text", 1, v.Text)
}

// TroubleFromWire reads the wire form of the record.
func TroubleFromWire(d *canonical.Decoder, v *Trouble) {
	v.Domain = d.Text("domain", 0)
	v.Text = d.Text("text", 1)
}

// ReadingsToWire fills the wire form of the record.
func ReadingsToWire(e *canonical.Encoder, v *Readings) {
	if e.List("nodes", 0, len(v.Nodes), canonical.Longest(v.Nodes, (*NodeReading).WireSize)) {
		for i := 0; e.Element(i); i++ {
			NodeReadingToWire(e, &v.Nodes[i])
		}
	}
	if e.List("waits", 1, len(v.Waits), canonical.SizeOf(1, 5)) {
		for i := 0; e.Element(i); i++ {
			WaitToWire(e, &v.Waits[i])
		}
	}
	if e.List("viewers", 2, len(v.Viewers), canonical.SizeOf(1, 4)) {
		for i := 0; e.Element(i); i++ {
			ViewerToWire(e, &v.Viewers[i])
		}
	}
	e.Text("absent", 3, v.Absent)
	if e.List("troubles", 4, len(v.Troubles), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			TroubleToWire(e, &v.Troubles[i])
		}
	}
	e.Enum("topic", 0, uint8(v.Topic), 5)
	if e.List("branches", 5, len(v.Branches), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			BranchReadingToWire(e, &v.Branches[i])
		}
	}
	if e.List("errors", 6, len(v.Errors), canonical.SizeOf(5, 4)) {
		for i := 0; e.Element(i); i++ {
			ErrorReadingToWire(e, &v.Errors[i])
		}
	}
	if v.Vitals != nil && e.Enter("vitals", 7, canonical.SizeOf(3, 1)) {
		VitalsToWire(e, v.Vitals)
		e.Leave()
	}
	if e.List("dropped", 8, len(v.Dropped), canonical.SizeOf(3, 1)) {
		for i := 0; e.Element(i); i++ {
			DropReadingToWire(e, &v.Dropped[i])
		}
	}
}

// ReadingsFromWire reads the wire form of the record.
func ReadingsFromWire(d *canonical.Decoder, v *Readings) {
	if n := d.List("nodes", 0); n > 0 {
		v.Nodes = make([]NodeReading, n)
		for i := 0; d.Element(i); i++ {
			NodeReadingFromWire(d, &v.Nodes[i])
		}
	}
	if n := d.List("waits", 1); n > 0 {
		v.Waits = make([]Wait, n)
		for i := 0; d.Element(i); i++ {
			WaitFromWire(d, &v.Waits[i])
		}
	}
	if n := d.List("viewers", 2); n > 0 {
		v.Viewers = make([]Viewer, n)
		for i := 0; d.Element(i); i++ {
			ViewerFromWire(d, &v.Viewers[i])
		}
	}
	v.Absent = d.Text("absent", 3)
	if n := d.List("troubles", 4); n > 0 {
		v.Troubles = make([]Trouble, n)
		for i := 0; d.Element(i); i++ {
			TroubleFromWire(d, &v.Troubles[i])
		}
	}
	v.Topic = Topic(d.Enum("topic", 0, 5))
	if n := d.List("branches", 5); n > 0 {
		v.Branches = make([]BranchReading, n)
		for i := 0; d.Element(i); i++ {
			BranchReadingFromWire(d, &v.Branches[i])
		}
	}
	if n := d.List("errors", 6); n > 0 {
		v.Errors = make([]ErrorReading, n)
		for i := 0; d.Element(i); i++ {
			ErrorReadingFromWire(d, &v.Errors[i])
		}
	}
	if d.Has(7) && d.Enter("vitals", 7) {
		v.Vitals = new(Vitals)
		VitalsFromWire(d, v.Vitals)
		d.Leave()
	}
	if n := d.List("dropped", 8); n > 0 {
		v.Dropped = make([]DropReading, n)
		for i := 0; d.Element(i); i++ {
			DropReadingFromWire(d, &v.Dropped[i])
		}
	}
}

// NoticeToWire fills the wire form of the record.
func NoticeToWire(e *canonical.Encoder, v *Notice) {
	e.Uint8(0, v.Severity)
	e.Int64(8, v.Time)
	e.Int64(16, v.Last)
	e.Text("domain", 0, v.Domain)
	e.Text("code", 1, v.Code)
	e.Text("text", 2, v.Text)
}

// NoticeFromWire reads the wire form of the record.
func NoticeFromWire(d *canonical.Decoder, v *Notice) {
	v.Severity = d.Uint8(0)
	v.Time = d.Int64(8)
	v.Last = d.Int64(16)
	v.Domain = d.Text("domain", 0)
	v.Code = d.Text("code", 1)
	v.Text = d.Text("text", 2)
}

// NoticesToWire fills the wire form of the record.
func NoticesToWire(e *canonical.Encoder, v *Notices) {
	if e.List("notices", 0, len(v.Notices), canonical.SizeOf(3, 3)) {
		for i := 0; e.Element(i); i++ {
			NoticeToWire(e, &v.Notices[i])
		}
	}
}

// NoticesFromWire reads the wire form of the record.
func NoticesFromWire(d *canonical.Decoder, v *Notices) {
	if n := d.List("notices", 0); n > 0 {
		v.Notices = make([]Notice, n)
		for i := 0; d.Element(i); i++ {
			NoticeFromWire(d, &v.Notices[i])
		}
	}
}

// PipeOpeningToWire fills the wire form of the record.
func PipeOpeningToWire(e *canonical.Encoder, v *PipeOpening) {
	e.Text("address", 0, v.Address)
	e.TextList("replaces", 1, v.Replaces)
	e.Bool(0, v.OneRun)
}

// PipeOpeningFromWire reads the wire form of the record.
func PipeOpeningFromWire(d *canonical.Decoder, v *PipeOpening) {
	v.Address = d.Text("address", 0)
	v.Replaces = d.TextList("replaces", 1)
	v.OneRun = d.Bool(0)
}

// PipePieceToWire fills the wire form of the record.
func PipePieceToWire(e *canonical.Encoder, v *PipePiece) {
	e.Uint64(0, v.Size)
	e.Bytes("bytes", 0, v.Bytes)
	e.Bool(64, v.Receipt)
}

// PipePieceFromWire reads the wire form of the record.
func PipePieceFromWire(d *canonical.Decoder, v *PipePiece) {
	v.Size = d.Uint64(0)
	v.Bytes = d.Bytes("bytes", 0)
	v.Receipt = d.Bool(64)
}

// ClientOpeningToWire fills the wire form of the record.
func ClientOpeningToWire(e *canonical.Encoder, v *ClientOpening) {
	e.Text("node", 0, v.Node)
}

// ClientOpeningFromWire reads the wire form of the record.
func ClientOpeningFromWire(d *canonical.Decoder, v *ClientOpening) {
	v.Node = d.Text("node", 0)
}

// ClientFrameToWire fills the wire form of the record.
func ClientFrameToWire(e *canonical.Encoder, v *ClientFrame) {
	e.Uint64(0, v.Key)
	if v.Word != nil && e.Enter("word", 0, canonical.UnionSize()) {
		ClientWordToWire(e, v.Word)
		e.Leave()
	}
	e.Uint64(8, v.Size)
	e.Bytes("bytes", 1, v.Bytes)
}

// ClientFrameFromWire reads the wire form of the record.
func ClientFrameFromWire(d *canonical.Decoder, v *ClientFrame) {
	v.Key = d.Uint64(0)
	if d.Has(0) && d.Enter("word", 0) {
		v.Word = ClientWordFromWire(d)
		d.Leave()
	}
	v.Size = d.Uint64(8)
	v.Bytes = d.Bytes("bytes", 1)
}

// HandleOpenToWire fills the wire form of the record.
func HandleOpenToWire(e *canonical.Encoder, v *HandleOpen) {
	e.Text("domain", 0, v.Domain)
	e.Text("step", 1, v.Step)
	e.Text("user", 2, v.User)
	e.Text("log", 3, v.Log)
	e.Uint64(0, v.Epoch)
	if v.Grant != nil && e.Enter("grant", 4, canonical.SizeOf(2, 1)) {
		HandleGrantToWire(e, v.Grant)
		e.Leave()
	}
}

// HandleOpenFromWire reads the wire form of the record.
func HandleOpenFromWire(d *canonical.Decoder, v *HandleOpen) {
	v.Domain = d.Text("domain", 0)
	v.Step = d.Text("step", 1)
	v.User = d.Text("user", 2)
	v.Log = d.Text("log", 3)
	v.Epoch = d.Uint64(0)
	if d.Has(4) && d.Enter("grant", 4) {
		v.Grant = new(HandleGrant)
		HandleGrantFromWire(d, v.Grant)
		d.Leave()
	}
}

// HandleGrantToWire fills the wire form of the record.
func HandleGrantToWire(e *canonical.Encoder, v *HandleGrant) {
	e.Bytes("contract", 0, v.Contract)
	e.Uint64(0, v.Batches)
	e.Uint64(8, v.Bytes)
}

// HandleGrantFromWire reads the wire form of the record.
func HandleGrantFromWire(d *canonical.Decoder, v *HandleGrant) {
	v.Contract = d.Bytes("contract", 0)
	v.Batches = d.Uint64(0)
	v.Bytes = d.Uint64(8)
}

// HandleFieldToWire fills the wire form of the record.
func HandleFieldToWire(e *canonical.Encoder, v *HandleField) {
	e.Text("name", 0, v.Name)
	if e.Enter("type", 1, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
	e.Text("declared", 2, v.Declared)
	e.Bool(0, v.Nullable)
	e.Bool(1, v.Sensitive)
	e.Bool(2, v.Document)
}

// HandleFieldFromWire reads the wire form of the record.
func HandleFieldFromWire(d *canonical.Decoder, v *HandleField) {
	v.Name = d.Text("name", 0)
	if d.Enter("type", 1) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
	v.Declared = d.Text("declared", 2)
	v.Nullable = d.Bool(0)
	v.Sensitive = d.Bool(1)
	v.Document = d.Bool(2)
}

// HandleTermsToWire fills the wire form of the record.
func HandleTermsToWire(e *canonical.Encoder, v *HandleTerms) {
	if e.List("fields", 0, len(v.Fields), canonical.SizeOf(1, 3)) {
		for i := 0; e.Element(i); i++ {
			HandleFieldToWire(e, &v.Fields[i])
		}
	}
	e.Bytes("contract", 1, v.Contract)
	e.Uint64(0, v.Window)
	e.Int64(8, v.AckTimeout)
	e.Int64(16, v.Backoff)
	e.Int64(24, v.MaxBackoff)
	e.Uint64(32, v.Rows)
	e.Uint64(40, v.Bytes)
	e.Bool(384, v.Admitting)
	e.Uint64(56, v.Epoch)
}

// HandleTermsFromWire reads the wire form of the record.
func HandleTermsFromWire(d *canonical.Decoder, v *HandleTerms) {
	if n := d.List("fields", 0); n > 0 {
		v.Fields = make([]HandleField, n)
		for i := 0; d.Element(i); i++ {
			HandleFieldFromWire(d, &v.Fields[i])
		}
	}
	v.Contract = d.Bytes("contract", 1)
	v.Window = d.Uint64(0)
	v.AckTimeout = d.Int64(8)
	v.Backoff = d.Int64(16)
	v.MaxBackoff = d.Int64(24)
	v.Rows = d.Uint64(32)
	v.Bytes = d.Uint64(40)
	v.Admitting = d.Bool(384)
	v.Epoch = d.Uint64(56)
}

// HandleAdmissionToWire fills the wire form of the record.
func HandleAdmissionToWire(e *canonical.Encoder, v *HandleAdmission) {
	e.Bool(0, v.Admitting)
}

// HandleAdmissionFromWire reads the wire form of the record.
func HandleAdmissionFromWire(d *canonical.Decoder, v *HandleAdmission) {
	v.Admitting = d.Bool(0)
}

// HandleSubmitToWire fills the wire form of the record.
func HandleSubmitToWire(e *canonical.Encoder, v *HandleSubmit) {
	e.Uint64(0, v.Batch)
	e.Bool(64, v.Resumes)
	e.Uint64(16, v.Offset)
	e.Uint64(24, v.Lowest)
}

// HandleSubmitFromWire reads the wire form of the record.
func HandleSubmitFromWire(d *canonical.Decoder, v *HandleSubmit) {
	v.Batch = d.Uint64(0)
	v.Resumes = d.Bool(64)
	v.Offset = d.Uint64(16)
	v.Lowest = d.Uint64(24)
}

// HandleAdmittingToWire fills the wire form of the record.
func HandleAdmittingToWire(e *canonical.Encoder, v *HandleAdmitting) {
	e.Uint64(0, v.Batch)
}

// HandleAdmittingFromWire reads the wire form of the record.
func HandleAdmittingFromWire(d *canonical.Decoder, v *HandleAdmitting) {
	v.Batch = d.Uint64(0)
}

// HandleClearToWire fills the wire form of the record.
func HandleClearToWire(e *canonical.Encoder, v *HandleClear) {
	e.Uint64(0, v.Batch)
}

// HandleClearFromWire reads the wire form of the record.
func HandleClearFromWire(d *canonical.Decoder, v *HandleClear) {
	v.Batch = d.Uint64(0)
}

// HandleOutcomeToWire fills the wire form of the record.
func HandleOutcomeToWire(e *canonical.Encoder, v *HandleOutcome) {
	e.Uint64(0, v.Batch)
	e.Uint8(8, v.Outcome)
	if v.Fault != nil && e.Enter("fault", 0, v.Fault.WireSize()) {
		FaultToWire(e, v.Fault)
		e.Leave()
	}
	e.Bytes("failed", 1, v.Failed)
}

// HandleOutcomeFromWire reads the wire form of the record.
func HandleOutcomeFromWire(d *canonical.Decoder, v *HandleOutcome) {
	v.Batch = d.Uint64(0)
	v.Outcome = d.Uint8(8)
	if d.Has(0) && d.Enter("fault", 0) {
		v.Fault = new(Fault)
		FaultFromWire(d, v.Fault)
		d.Leave()
	}
	v.Failed = d.Bytes("failed", 1)
}

// HandleOutputToWire fills the wire form of the record.
func HandleOutputToWire(e *canonical.Encoder, v *HandleOutput) {
	e.Uint64(0, v.Batch)
	e.Uint64(8, v.Attempt)
	e.Uint32(16, v.Tries)
	e.Text("relay", 0, v.Relay)
	e.Bytes("branch", 1, v.Branch)
	e.Uint32(20, v.Rows)
	e.Int64(24, v.Time)
}

// HandleOutputFromWire reads the wire form of the record.
func HandleOutputFromWire(d *canonical.Decoder, v *HandleOutput) {
	v.Batch = d.Uint64(0)
	v.Attempt = d.Uint64(8)
	v.Tries = d.Uint32(16)
	v.Relay = d.Text("relay", 0)
	v.Branch = d.Bytes("branch", 1)
	v.Rows = d.Uint32(20)
	v.Time = d.Int64(24)
}

// HandleSettleToWire fills the wire form of the record.
func HandleSettleToWire(e *canonical.Encoder, v *HandleSettle) {
	e.Uint64(0, v.Request)
	e.Uint64(8, v.Attempt)
	e.Uint8(16, v.Verdict)
	e.Text("reason", 0, v.Reason)
}

// HandleSettleFromWire reads the wire form of the record.
func HandleSettleFromWire(d *canonical.Decoder, v *HandleSettle) {
	v.Request = d.Uint64(0)
	v.Attempt = d.Uint64(8)
	v.Verdict = d.Uint8(16)
	v.Reason = d.Text("reason", 0)
}

// HandleSettledToWire fills the wire form of the record.
func HandleSettledToWire(e *canonical.Encoder, v *HandleSettled) {
	e.Uint64(0, v.Request)
	e.Uint8(8, v.Settlement)
}

// HandleSettledFromWire reads the wire form of the record.
func HandleSettledFromWire(d *canonical.Decoder, v *HandleSettled) {
	v.Request = d.Uint64(0)
	v.Settlement = d.Uint8(8)
}

// HandleCloseToWire fills the wire form of the record.
func HandleCloseToWire(e *canonical.Encoder, v *HandleClose) {
	e.Uint8(0, v.Reason)
	e.Bool(8, v.Detach)
}

// HandleCloseFromWire reads the wire form of the record.
func HandleCloseFromWire(d *canonical.Decoder, v *HandleClose) {
	v.Reason = d.Uint8(0)
	v.Detach = d.Bool(8)
}

// HandleEndedToWire fills the wire form of the record.
func HandleEndedToWire(e *canonical.Encoder, v *HandleEnded) {
	e.Uint8(0, v.Reason)
	if v.Fault != nil && e.Enter("fault", 0, v.Fault.WireSize()) {
		FaultToWire(e, v.Fault)
		e.Leave()
	}
}

// HandleEndedFromWire reads the wire form of the record.
func HandleEndedFromWire(d *canonical.Decoder, v *HandleEnded) {
	v.Reason = d.Uint8(0)
	if d.Has(0) && d.Enter("fault", 0) {
		v.Fault = new(Fault)
		FaultFromWire(d, v.Fault)
		d.Leave()
	}
}

// StatePlaceToWire fills the wire form of the record.
func StatePlaceToWire(e *canonical.Encoder, v *StatePlace) {
	e.Text("domain", 0, v.Domain)
	e.Text("kind", 1, v.Kind)
	e.Text("name", 2, v.Name)
}

// StatePlaceFromWire reads the wire form of the record.
func StatePlaceFromWire(d *canonical.Decoder, v *StatePlace) {
	v.Domain = d.Text("domain", 0)
	v.Kind = d.Text("kind", 1)
	v.Name = d.Text("name", 2)
}

// StatePositionToWire fills the wire form of the record.
func StatePositionToWire(e *canonical.Encoder, v *StatePosition) {
	e.Uint64(0, v.Reign)
	e.Uint64(8, v.Write)
}

// StatePositionFromWire reads the wire form of the record.
func StatePositionFromWire(d *canonical.Decoder, v *StatePosition) {
	v.Reign = d.Uint64(0)
	v.Write = d.Uint64(8)
}

// StatePieceToWire fills the wire form of the record.
func StatePieceToWire(e *canonical.Encoder, v *StatePiece) {
	e.Bytes("fingerprint", 0, v.Fingerprint)
	if e.Enter("at", 1, canonical.SizeOf(2, 0)) {
		StatePositionToWire(e, &v.At)
		e.Leave()
	}
	if v.After != nil && e.Enter("after", 2, canonical.SizeOf(2, 0)) {
		StatePositionToWire(e, v.After)
		e.Leave()
	}
	e.Uint64(0, v.Offset)
	if e.List("sections", 3, len(v.Sections), canonical.SizeOf(0, 1)) {
		for i := 0; e.Element(i); i++ {
			ChunkToWire(e, &v.Sections[i])
		}
	}
	e.Bool(64, v.More)
	e.Bool(65, v.Rewound)
	e.Bool(66, v.Restored)
}

// StatePieceFromWire reads the wire form of the record.
func StatePieceFromWire(d *canonical.Decoder, v *StatePiece) {
	v.Fingerprint = d.Bytes("fingerprint", 0)
	if d.Enter("at", 1) {
		StatePositionFromWire(d, &v.At)
		d.Leave()
	}
	if d.Has(2) && d.Enter("after", 2) {
		v.After = new(StatePosition)
		StatePositionFromWire(d, v.After)
		d.Leave()
	}
	v.Offset = d.Uint64(0)
	if n := d.List("sections", 3); n > 0 {
		v.Sections = make([]Chunk, n)
		for i := 0; d.Element(i); i++ {
			ChunkFromWire(d, &v.Sections[i])
		}
	}
	v.More = d.Bool(64)
	v.Rewound = d.Bool(65)
	v.Restored = d.Bool(66)
}

// StateWriteToWire fills the wire form of the record.
func StateWriteToWire(e *canonical.Encoder, v *StateWrite) {
	if e.Enter("place", 0, canonical.SizeOf(0, 3)) {
		StatePlaceToWire(e, &v.Place)
		e.Leave()
	}
	e.Uint64(0, v.Base)
	if e.Enter("piece", 1, v.Piece.WireSize()) {
		StatePieceToWire(e, &v.Piece)
		e.Leave()
	}
}

// StateWriteFromWire reads the wire form of the record.
func StateWriteFromWire(d *canonical.Decoder, v *StateWrite) {
	if d.Enter("place", 0) {
		StatePlaceFromWire(d, &v.Place)
		d.Leave()
	}
	v.Base = d.Uint64(0)
	if d.Enter("piece", 1) {
		StatePieceFromWire(d, &v.Piece)
		d.Leave()
	}
}

// StateQuestionToWire fills the wire form of the record.
func StateQuestionToWire(e *canonical.Encoder, v *StateQuestion) {
	if e.Enter("place", 0, canonical.SizeOf(0, 3)) {
		StatePlaceToWire(e, &v.Place)
		e.Leave()
	}
	e.Uint64(0, v.Reign)
	e.Uint64(8, v.Offset)
}

// StateQuestionFromWire reads the wire form of the record.
func StateQuestionFromWire(d *canonical.Decoder, v *StateQuestion) {
	if d.Enter("place", 0) {
		StatePlaceFromWire(d, &v.Place)
		d.Leave()
	}
	v.Reign = d.Uint64(0)
	v.Offset = d.Uint64(8)
}

// StateAnswerToWire fills the wire form of the record.
func StateAnswerToWire(e *canonical.Encoder, v *StateAnswer) {
	e.Enum("verdict", 0, uint8(v.Verdict), 3)
	if v.At != nil && e.Enter("at", 0, canonical.SizeOf(2, 0)) {
		StatePositionToWire(e, v.At)
		e.Leave()
	}
	e.Bool(16, v.Doubted)
}

// StateAnswerFromWire reads the wire form of the record.
func StateAnswerFromWire(d *canonical.Decoder, v *StateAnswer) {
	v.Verdict = StateVerdict(d.Enum("verdict", 0, 3))
	if d.Has(0) && d.Enter("at", 0) {
		v.At = new(StatePosition)
		StatePositionFromWire(d, v.At)
		d.Leave()
	}
	v.Doubted = d.Bool(16)
}

// AppliedToWire fills the wire form of the record.
func AppliedToWire(e *canonical.Encoder, v *Applied) {
	e.Uint64(0, v.Index)
}

// AppliedFromWire reads the wire form of the record.
func AppliedFromWire(d *canonical.Decoder, v *Applied) {
	v.Index = d.Uint64(0)
}

// ActivityToWire fills the wire form of the record.
func ActivityToWire(e *canonical.Encoder, v *Activity) {
	if e.List("times", 0, len(v.Times), canonical.SizeOf(3, 1)) {
		for i := 0; e.Element(i); i++ {
			TimeReadingToWire(e, &v.Times[i])
		}
	}
	if e.List("queues", 1, len(v.Queues), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			QueueReadingToWire(e, &v.Queues[i])
		}
	}
	e.TextList("holds", 2, v.Holds)
	e.TextList("lacks", 3, v.Lacks)
	if v.Connection != nil && e.Enter("connection", 4, canonical.SizeOf(2, 1)) {
		ConnectionReadingToWire(e, v.Connection)
		e.Leave()
	}
	e.Bool(0, v.Unattended)
	e.Text("stalled", 5, v.Stalled)
	e.Uint64(8, v.Subscribed)
	e.Uint8(1, v.Awaiting)
	e.TextList("paused_by", 6, v.PausedBy)
}

// ActivityFromWire reads the wire form of the record.
func ActivityFromWire(d *canonical.Decoder, v *Activity) {
	if n := d.List("times", 0); n > 0 {
		v.Times = make([]TimeReading, n)
		for i := 0; d.Element(i); i++ {
			TimeReadingFromWire(d, &v.Times[i])
		}
	}
	if n := d.List("queues", 1); n > 0 {
		v.Queues = make([]QueueReading, n)
		for i := 0; d.Element(i); i++ {
			QueueReadingFromWire(d, &v.Queues[i])
		}
	}
	v.Holds = d.TextList("holds", 2)
	v.Lacks = d.TextList("lacks", 3)
	if d.Has(4) && d.Enter("connection", 4) {
		v.Connection = new(ConnectionReading)
		ConnectionReadingFromWire(d, v.Connection)
		d.Leave()
	}
	v.Unattended = d.Bool(0)
	v.Stalled = d.Text("stalled", 5)
	v.Subscribed = d.Uint64(8)
	v.Awaiting = d.Uint8(1)
	v.PausedBy = d.TextList("paused_by", 6)
}

// TimeReadingToWire fills the wire form of the record.
func TimeReadingToWire(e *canonical.Encoder, v *TimeReading) {
	e.Enum("occupation", 0, uint8(v.Occupation), 6)
	e.Text("relay", 0, v.Relay)
	e.Int64(8, v.Total)
	e.Int64(16, v.Recent)
}

// TimeReadingFromWire reads the wire form of the record.
func TimeReadingFromWire(d *canonical.Decoder, v *TimeReading) {
	v.Occupation = Occupation(d.Enum("occupation", 0, 6))
	v.Relay = d.Text("relay", 0)
	v.Total = d.Int64(8)
	v.Recent = d.Int64(16)
}

// QueueReadingToWire fills the wire form of the record.
func QueueReadingToWire(e *canonical.Encoder, v *QueueReading) {
	e.Text("relay", 0, v.Relay)
	e.Uint64(0, v.Batches)
}

// QueueReadingFromWire reads the wire form of the record.
func QueueReadingFromWire(d *canonical.Decoder, v *QueueReading) {
	v.Relay = d.Text("relay", 0)
	v.Batches = d.Uint64(0)
}

// ConnectionReadingToWire fills the wire form of the record.
func ConnectionReadingToWire(e *canonical.Encoder, v *ConnectionReading) {
	if v.Fault != nil && e.Enter("fault", 0, v.Fault.WireSize()) {
		FaultToWire(e, v.Fault)
		e.Leave()
	}
	if v.NextTry != nil {
		e.Bool(0, true)
		e.Int64(8, *v.NextTry)
	}
}

// ConnectionReadingFromWire reads the wire form of the record.
func ConnectionReadingFromWire(d *canonical.Decoder, v *ConnectionReading) {
	if d.Has(0) && d.Enter("fault", 0) {
		v.Fault = new(Fault)
		FaultFromWire(d, v.Fault)
		d.Leave()
	}
	if d.Bool(0) {
		v.NextTry = new(d.Int64(8))
	}
}

// BranchReadingToWire fills the wire form of the record.
func BranchReadingToWire(e *canonical.Encoder, v *BranchReading) {
	e.Text("name", 0, v.Name)
	e.Uint64(0, v.Live)
}

// BranchReadingFromWire reads the wire form of the record.
func BranchReadingFromWire(d *canonical.Decoder, v *BranchReading) {
	v.Name = d.Text("name", 0)
	v.Live = d.Uint64(0)
}

// ErrorReadingToWire fills the wire form of the record.
func ErrorReadingToWire(e *canonical.Encoder, v *ErrorReading) {
	e.Uint8(0, v.Kind)
	e.Text("name", 0, v.Name)
	e.Text("event", 1, v.Event)
	e.Uint8(1, v.Severity)
	if e.Enter("fault", 2, v.Fault.WireSize()) {
		FaultToWire(e, &v.Fault)
		e.Leave()
	}
	e.Text("relay", 3, v.Relay)
	e.Uint64(8, v.Count)
	e.Uint64(16, v.Rows)
	e.Int64(24, v.First)
	e.Int64(32, v.Last)
}

// ErrorReadingFromWire reads the wire form of the record.
func ErrorReadingFromWire(d *canonical.Decoder, v *ErrorReading) {
	v.Kind = d.Uint8(0)
	v.Name = d.Text("name", 0)
	v.Event = d.Text("event", 1)
	v.Severity = d.Uint8(1)
	if d.Enter("fault", 2) {
		FaultFromWire(d, &v.Fault)
		d.Leave()
	}
	v.Relay = d.Text("relay", 3)
	v.Count = d.Uint64(8)
	v.Rows = d.Uint64(16)
	v.First = d.Int64(24)
	v.Last = d.Int64(32)
}

// VitalsToWire fills the wire form of the record.
func VitalsToWire(e *canonical.Encoder, v *Vitals) {
	e.Text("version", 0, v.Version)
	e.Uint64(0, v.Applied)
	e.Uint64(8, v.Memory)
	e.Uint64(16, v.MemoryLimit)
}

// VitalsFromWire reads the wire form of the record.
func VitalsFromWire(d *canonical.Decoder, v *Vitals) {
	v.Version = d.Text("version", 0)
	v.Applied = d.Uint64(0)
	v.Memory = d.Uint64(8)
	v.MemoryLimit = d.Uint64(16)
}

// CutOrderToWire fills the wire form of the record.
func CutOrderToWire(e *canonical.Encoder, v *CutOrder) {
	e.Text("cut", 0, v.Cut)
	e.Text("domain", 1, v.Domain)
	if e.List("places", 2, len(v.Places), canonical.SizeOf(0, 3)) {
		for i := 0; e.Element(i); i++ {
			StatePlaceToWire(e, &v.Places[i])
		}
	}
	e.Bool(0, v.Pin)
	e.Bool(1, v.End)
}

// CutOrderFromWire reads the wire form of the record.
func CutOrderFromWire(d *canonical.Decoder, v *CutOrder) {
	v.Cut = d.Text("cut", 0)
	v.Domain = d.Text("domain", 1)
	if n := d.List("places", 2); n > 0 {
		v.Places = make([]StatePlace, n)
		for i := 0; d.Element(i); i++ {
			StatePlaceFromWire(d, &v.Places[i])
		}
	}
	v.Pin = d.Bool(0)
	v.End = d.Bool(1)
}

// CutReportToWire fills the wire form of the record.
func CutReportToWire(e *canonical.Encoder, v *CutReport) {
	e.Text("fault", 0, v.Fault)
	e.Uint64(0, v.Dropped)
	e.Uint64(8, v.Rejected)
	if e.List("offsets", 1, len(v.Offsets), canonical.Longest(v.Offsets, (*GroupOffset).WireSize)) {
		for i := 0; e.Element(i); i++ {
			GroupOffsetToWire(e, &v.Offsets[i])
		}
	}
	e.Uint64(16, v.Waiting)
	e.Uint64(24, v.Unsent)
}

// CutReportFromWire reads the wire form of the record.
func CutReportFromWire(d *canonical.Decoder, v *CutReport) {
	v.Fault = d.Text("fault", 0)
	v.Dropped = d.Uint64(0)
	v.Rejected = d.Uint64(8)
	if n := d.List("offsets", 1); n > 0 {
		v.Offsets = make([]GroupOffset, n)
		for i := 0; d.Element(i); i++ {
			GroupOffsetFromWire(d, &v.Offsets[i])
		}
	}
	v.Waiting = d.Uint64(16)
	v.Unsent = d.Uint64(24)
}

// GroupOffsetToWire fills the wire form of the record.
func GroupOffsetToWire(e *canonical.Encoder, v *GroupOffset) {
	e.Text("ingestor", 0, v.Ingestor)
	e.Int32(0, v.Partition)
	e.Int64(8, v.Next)
	e.Bytes("topic_id", 1, v.TopicID)
	e.Text("topic", 2, v.Topic)
}

// GroupOffsetFromWire reads the wire form of the record.
func GroupOffsetFromWire(d *canonical.Decoder, v *GroupOffset) {
	v.Ingestor = d.Text("ingestor", 0)
	v.Partition = d.Int32(0)
	v.Next = d.Int64(8)
	v.TopicID = d.Bytes("topic_id", 1)
	v.Topic = d.Text("topic", 2)
}

// CutQuestionToWire fills the wire form of the record.
func CutQuestionToWire(e *canonical.Encoder, v *CutQuestion) {
	e.Text("cut", 0, v.Cut)
	if e.Enter("place", 1, canonical.SizeOf(0, 3)) {
		StatePlaceToWire(e, &v.Place)
		e.Leave()
	}
	e.Uint64(0, v.Offset)
}

// CutQuestionFromWire reads the wire form of the record.
func CutQuestionFromWire(d *canonical.Decoder, v *CutQuestion) {
	v.Cut = d.Text("cut", 0)
	if d.Enter("place", 1) {
		StatePlaceFromWire(d, &v.Place)
		d.Leave()
	}
	v.Offset = d.Uint64(0)
}

// ClientWordToWire fills the wire form of the union.
func ClientWordToWire(e *canonical.Encoder, value ClientWord) {
	switch v := value.(type) {
	case *HandleOpen:
		e.Variant(1, canonical.SizeOf(1, 5))
		HandleOpenToWire(e, v)
	case *HandleTerms:
		e.Variant(2, canonical.SizeOf(8, 2))
		HandleTermsToWire(e, v)
	case *HandleAdmission:
		e.Variant(3, canonical.SizeOf(1, 0))
		HandleAdmissionToWire(e, v)
	case *HandleSubmit:
		e.Variant(4, canonical.SizeOf(4, 0))
		HandleSubmitToWire(e, v)
	case *HandleAdmitting:
		e.Variant(5, canonical.SizeOf(1, 0))
		HandleAdmittingToWire(e, v)
	case *HandleClear:
		e.Variant(6, canonical.SizeOf(1, 0))
		HandleClearToWire(e, v)
	case *HandleOutcome:
		e.Variant(7, canonical.SizeOf(2, 2))
		HandleOutcomeToWire(e, v)
	case *HandleOutput:
		e.Variant(8, canonical.SizeOf(4, 2))
		HandleOutputToWire(e, v)
	case *HandleSettle:
		e.Variant(9, canonical.SizeOf(3, 1))
		HandleSettleToWire(e, v)
	case *HandleSettled:
		e.Variant(10, canonical.SizeOf(2, 0))
		HandleSettledToWire(e, v)
	case *HandleClose:
		e.Variant(11, canonical.SizeOf(1, 0))
		HandleCloseToWire(e, v)
	case *HandleEnded:
		e.Variant(12, canonical.SizeOf(1, 1))
		HandleEndedToWire(e, v)
	default:
		e.Missing()
	}
}

// ClientWordFromWire reads the wire form of the union.
func ClientWordFromWire(d *canonical.Decoder) ClientWord {
	switch d.Variant(12) {
	case 1:
		v := new(HandleOpen)
		HandleOpenFromWire(d, v)
		return v
	case 2:
		v := new(HandleTerms)
		HandleTermsFromWire(d, v)
		return v
	case 3:
		v := new(HandleAdmission)
		HandleAdmissionFromWire(d, v)
		return v
	case 4:
		v := new(HandleSubmit)
		HandleSubmitFromWire(d, v)
		return v
	case 5:
		v := new(HandleAdmitting)
		HandleAdmittingFromWire(d, v)
		return v
	case 6:
		v := new(HandleClear)
		HandleClearFromWire(d, v)
		return v
	case 7:
		v := new(HandleOutcome)
		HandleOutcomeFromWire(d, v)
		return v
	case 8:
		v := new(HandleOutput)
		HandleOutputFromWire(d, v)
		return v
	case 9:
		v := new(HandleSettle)
		HandleSettleFromWire(d, v)
		return v
	case 10:
		v := new(HandleSettled)
		HandleSettledFromWire(d, v)
		return v
	case 11:
		v := new(HandleClose)
		HandleCloseFromWire(d, v)
		return v
	case 12:
		v := new(HandleEnded)
		HandleEndedFromWire(d, v)
		return v
	}
	return nil
}
