// Code generated from spec/ by go generate. DO NOT EDIT.

package messagetest

import (
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/datatype/datatypetest"
	"nervix/generated/message"
	"pgregory.net/rapid"
)

// Hello draws values of any shape.
func Hello() *rapid.Generator[*message.Hello] {
	return rapid.Custom(func(t *rapid.T) *message.Hello {
		return DrawHello(t, canonicaltest.Depth)
	})
}

// DrawHello draws a value that nests freely for depth levels.
func DrawHello(t *rapid.T, _ int) *message.Hello {
	return &message.Hello{
		Node:     canonicaltest.Text().Draw(t, "Node"),
		Class:    rapid.Uint8().Draw(t, "Class"),
		Endpoint: canonicaltest.Text().Draw(t, "Endpoint"),
		Epoch:    rapid.Uint64().Draw(t, "Epoch"),
	}
}

// Welcome draws values of any shape.
func Welcome() *rapid.Generator[*message.Welcome] {
	return rapid.Custom(func(t *rapid.T) *message.Welcome {
		return DrawWelcome(t, canonicaltest.Depth)
	})
}

// DrawWelcome draws a value that nests freely for depth levels.
func DrawWelcome(t *rapid.T, _ int) *message.Welcome {
	return &message.Welcome{
		Epoch: rapid.Uint64().Draw(t, "Epoch"),
	}
}

// Reconnect draws values of any shape.
func Reconnect() *rapid.Generator[*message.Reconnect] {
	return rapid.Custom(func(t *rapid.T) *message.Reconnect {
		return DrawReconnect(t, canonicaltest.Depth)
	})
}

// DrawReconnect draws a value that nests freely for depth levels.
func DrawReconnect(t *rapid.T, _ int) *message.Reconnect {
	return &message.Reconnect{
		Generation: rapid.Uint64().Draw(t, "Generation"),
	}
}

// Refusal draws values of any shape.
func Refusal() *rapid.Generator[*message.Refusal] {
	return rapid.Custom(func(t *rapid.T) *message.Refusal {
		return DrawRefusal(t, canonicaltest.Depth)
	})
}

// DrawRefusal draws a value that nests freely for depth levels.
func DrawRefusal(t *rapid.T, _ int) *message.Refusal {
	return &message.Refusal{
		Ground:  message.Ground(rapid.Uint8Range(0, 6).Draw(t, "Ground")),
		Subject: canonicaltest.Text().Draw(t, "Subject"),
		Reason:  canonicaltest.Text().Draw(t, "Reason"),
	}
}

// Process draws values of any shape.
func Process() *rapid.Generator[*message.Process] {
	return rapid.Custom(func(t *rapid.T) *message.Process {
		return DrawProcess(t, canonicaltest.Depth)
	})
}

// DrawProcess draws a value that nests freely for depth levels.
func DrawProcess(t *rapid.T, _ int) *message.Process {
	return &message.Process{
		Node:        canonicaltest.Text().Draw(t, "Node"),
		Incarnation: rapid.Uint64().Draw(t, "Incarnation"),
	}
}

// GossipSummary draws values of any shape.
func GossipSummary() *rapid.Generator[*message.GossipSummary] {
	return rapid.Custom(func(t *rapid.T) *message.GossipSummary {
		return DrawGossipSummary(t, canonicaltest.Depth)
	})
}

// DrawGossipSummary draws a value that nests freely for depth levels.
func DrawGossipSummary(t *rapid.T, depth int) *message.GossipSummary {
	return &message.GossipSummary{
		Of:        *DrawProcess(t, depth-1),
		Heartbeat: rapid.Uint64().Draw(t, "Heartbeat"),
		Version:   rapid.Uint64().Draw(t, "Version"),
		Floor:     rapid.Uint64().Draw(t, "Floor"),
	}
}

// GossipEntry draws values of any shape.
func GossipEntry() *rapid.Generator[*message.GossipEntry] {
	return rapid.Custom(func(t *rapid.T) *message.GossipEntry {
		return DrawGossipEntry(t, canonicaltest.Depth)
	})
}

// DrawGossipEntry draws a value that nests freely for depth levels.
func DrawGossipEntry(t *rapid.T, _ int) *message.GossipEntry {
	return &message.GossipEntry{
		Key:     canonicaltest.Text().Draw(t, "Key"),
		Value:   canonicaltest.Text().Draw(t, "Value"),
		Version: rapid.Uint64().Draw(t, "Version"),
		Deleted: rapid.Bool().Draw(t, "Deleted"),
	}
}

// GossipDelta draws values of any shape.
func GossipDelta() *rapid.Generator[*message.GossipDelta] {
	return rapid.Custom(func(t *rapid.T) *message.GossipDelta {
		return DrawGossipDelta(t, canonicaltest.Depth)
	})
}

// DrawGossipDelta draws a value that nests freely for depth levels.
func DrawGossipDelta(t *rapid.T, depth int) *message.GossipDelta {
	return &message.GossipDelta{
		Known:   *DrawGossipSummary(t, depth-1),
		After:   rapid.Uint64().Draw(t, "After"),
		Through: rapid.Uint64().Draw(t, "Through"),
		Entries: canonicaltest.List(t, "Entries", 0, max(0, min(3, depth)), func() message.GossipEntry {
			return *DrawGossipEntry(t, depth-1)
		}),
	}
}

// Gossip draws values of any shape.
func Gossip() *rapid.Generator[*message.Gossip] {
	return rapid.Custom(func(t *rapid.T) *message.Gossip {
		return DrawGossip(t, canonicaltest.Depth)
	})
}

// DrawGossip draws a value that nests freely for depth levels.
func DrawGossip(t *rapid.T, depth int) *message.Gossip {
	return &message.Gossip{
		Summaries: canonicaltest.List(t, "Summaries", 0, max(0, min(3, depth)), func() message.GossipSummary {
			return *DrawGossipSummary(t, depth-1)
		}),
		Deltas: canonicaltest.List(t, "Deltas", 0, max(0, min(3, depth)), func() message.GossipDelta {
			return *DrawGossipDelta(t, depth-1)
		}),
		Birth: rapid.Uint64().Draw(t, "Birth"),
	}
}

// GossipAnswer draws values of any shape.
func GossipAnswer() *rapid.Generator[*message.GossipAnswer] {
	return rapid.Custom(func(t *rapid.T) *message.GossipAnswer {
		return DrawGossipAnswer(t, canonicaltest.Depth)
	})
}

// DrawGossipAnswer draws a value that nests freely for depth levels.
func DrawGossipAnswer(t *rapid.T, depth int) *message.GossipAnswer {
	return &message.GossipAnswer{
		Verdict: message.GossipVerdict(rapid.Uint8Range(0, 4).Draw(t, "Verdict")),
		Gossip:  *DrawGossip(t, depth-1),
	}
}

// RaftMessage draws values of any shape.
func RaftMessage() *rapid.Generator[*message.RaftMessage] {
	return rapid.Custom(func(t *rapid.T) *message.RaftMessage {
		return DrawRaftMessage(t, canonicaltest.Depth)
	})
}

// DrawRaftMessage draws a value that nests freely for depth levels.
func DrawRaftMessage(t *rapid.T, _ int) *message.RaftMessage {
	return &message.RaftMessage{
		Encoded: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Encoded"),
	}
}

// RaftMessages draws values of any shape.
func RaftMessages() *rapid.Generator[*message.RaftMessages] {
	return rapid.Custom(func(t *rapid.T) *message.RaftMessages {
		return DrawRaftMessages(t, canonicaltest.Depth)
	})
}

// DrawRaftMessages draws a value that nests freely for depth levels.
func DrawRaftMessages(t *rapid.T, depth int) *message.RaftMessages {
	return &message.RaftMessages{
		Messages: canonicaltest.List(t, "Messages", 0, max(0, min(3, depth)), func() message.RaftMessage {
			return *DrawRaftMessage(t, depth-1)
		}),
	}
}

// RaftRoute draws values of any shape.
func RaftRoute() *rapid.Generator[*message.RaftRoute] {
	return rapid.Custom(func(t *rapid.T) *message.RaftRoute {
		return DrawRaftRoute(t, canonicaltest.Depth)
	})
}

// DrawRaftRoute draws a value that nests freely for depth levels.
func DrawRaftRoute(t *rapid.T, _ int) *message.RaftRoute {
	return &message.RaftRoute{
		Leader:   rapid.Uint64().Draw(t, "Leader"),
		Follower: rapid.Uint64().Draw(t, "Follower"),
	}
}

// Chunk draws values of any shape.
func Chunk() *rapid.Generator[*message.Chunk] {
	return rapid.Custom(func(t *rapid.T) *message.Chunk {
		return DrawChunk(t, canonicaltest.Depth)
	})
}

// DrawChunk draws a value that nests freely for depth levels.
func DrawChunk(t *rapid.T, _ int) *message.Chunk {
	return &message.Chunk{
		Bytes: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Bytes"),
	}
}

// Receipt draws values of any shape.
func Receipt() *rapid.Generator[*message.Receipt] {
	return rapid.Custom(func(t *rapid.T) *message.Receipt {
		return DrawReceipt(t, canonicaltest.Depth)
	})
}

// DrawReceipt draws a value that nests freely for depth levels.
func DrawReceipt(t *rapid.T, _ int) *message.Receipt {
	return &message.Receipt{
		Length: rapid.Uint64().Draw(t, "Length"),
	}
}

// Content draws values of any shape.
func Content() *rapid.Generator[*message.Content] {
	return rapid.Custom(func(t *rapid.T) *message.Content {
		return DrawContent(t, canonicaltest.Depth)
	})
}

// DrawContent draws a value that nests freely for depth levels.
func DrawContent(t *rapid.T, _ int) *message.Content {
	return &message.Content{
		Root: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Root"),
	}
}

// ContentQuestion draws values of any shape.
func ContentQuestion() *rapid.Generator[*message.ContentQuestion] {
	return rapid.Custom(func(t *rapid.T) *message.ContentQuestion {
		return DrawContentQuestion(t, canonicaltest.Depth)
	})
}

// DrawContentQuestion draws a value that nests freely for depth levels.
func DrawContentQuestion(t *rapid.T, depth int) *message.ContentQuestion {
	return &message.ContentQuestion{
		Contents: canonicaltest.List(t, "Contents", 0, max(0, min(3, depth)), func() message.Content {
			return *DrawContent(t, depth-1)
		}),
		Awaited: rapid.Uint64().Draw(t, "Awaited"),
	}
}

// ContentStatus draws values of any shape.
func ContentStatus() *rapid.Generator[*message.ContentStatus] {
	return rapid.Custom(func(t *rapid.T) *message.ContentStatus {
		return DrawContentStatus(t, canonicaltest.Depth)
	})
}

// DrawContentStatus draws a value that nests freely for depth levels.
func DrawContentStatus(t *rapid.T, _ int) *message.ContentStatus {
	return &message.ContentStatus{
		Ready: rapid.Bool().Draw(t, "Ready"),
		Fault: canonicaltest.Text().Draw(t, "Fault"),
	}
}

// ContentAnswer draws values of any shape.
func ContentAnswer() *rapid.Generator[*message.ContentAnswer] {
	return rapid.Custom(func(t *rapid.T) *message.ContentAnswer {
		return DrawContentAnswer(t, canonicaltest.Depth)
	})
}

// DrawContentAnswer draws a value that nests freely for depth levels.
func DrawContentAnswer(t *rapid.T, depth int) *message.ContentAnswer {
	return &message.ContentAnswer{
		Contents: canonicaltest.List(t, "Contents", 0, max(0, min(3, depth)), func() message.ContentStatus {
			return *DrawContentStatus(t, depth-1)
		}),
	}
}

// Channel draws values of any shape.
func Channel() *rapid.Generator[*message.Channel] {
	return rapid.Custom(func(t *rapid.T) *message.Channel {
		return DrawChannel(t, canonicaltest.Depth)
	})
}

// DrawChannel draws a value that nests freely for depth levels.
func DrawChannel(t *rapid.T, _ int) *message.Channel {
	return &message.Channel{
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Relay:  canonicaltest.Text().Draw(t, "Relay"),
		Role:   message.Role(rapid.Uint8Range(0, 2).Draw(t, "Role")),
	}
}

// Stamp draws values of any shape.
func Stamp() *rapid.Generator[*message.Stamp] {
	return rapid.Custom(func(t *rapid.T) *message.Stamp {
		return DrawStamp(t, canonicaltest.Depth)
	})
}

// DrawStamp draws a value that nests freely for depth levels.
func DrawStamp(t *rapid.T, _ int) *message.Stamp {
	return &message.Stamp{
		Source:   rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Source"),
		Revision: rapid.Uint64().Draw(t, "Revision"),
	}
}

// SourceLog draws values of any shape.
func SourceLog() *rapid.Generator[*message.SourceLog] {
	return rapid.Custom(func(t *rapid.T) *message.SourceLog {
		return DrawSourceLog(t, canonicaltest.Depth)
	})
}

// DrawSourceLog draws a value that nests freely for depth levels.
func DrawSourceLog(t *rapid.T, _ int) *message.SourceLog {
	return &message.SourceLog{
		ID:        rapid.Uint64().Draw(t, "ID"),
		Committed: rapid.Int64().Draw(t, "Committed"),
		Opened:    rapid.Int64().Draw(t, "Opened"),
	}
}

// Offer draws values of any shape.
func Offer() *rapid.Generator[*message.Offer] {
	return rapid.Custom(func(t *rapid.T) *message.Offer {
		return DrawOffer(t, canonicaltest.Depth)
	})
}

// DrawOffer draws a value that nests freely for depth levels.
func DrawOffer(t *rapid.T, depth int) *message.Offer {
	return &message.Offer{
		Channel:      *DrawChannel(t, depth-1),
		Stamp:        *DrawStamp(t, depth-1),
		Sender:       rapid.Uint64().Draw(t, "Sender"),
		Sequence:     rapid.Uint64().Draw(t, "Sequence"),
		Receiver:     rapid.Uint64().Draw(t, "Receiver"),
		Registration: rapid.Uint64().Draw(t, "Registration"),
		Logs: canonicaltest.List(t, "Logs", 0, max(0, min(3, depth)), func() message.SourceLog {
			return *DrawSourceLog(t, depth-1)
		}),
	}
}

// Fault draws values of any shape.
func Fault() *rapid.Generator[*message.Fault] {
	return rapid.Custom(func(t *rapid.T) *message.Fault {
		return DrawFault(t, canonicaltest.Depth)
	})
}

// DrawFault draws a value that nests freely for depth levels.
func DrawFault(t *rapid.T, depth int) *message.Fault {
	return &message.Fault{
		Code:    canonicaltest.Text().Draw(t, "Code"),
		Class:   canonicaltest.Text().Draw(t, "Class"),
		Message: canonicaltest.Text().Draw(t, "Message"),
		Hint:    canonicaltest.Text().Draw(t, "Hint"),
		Fields: canonicaltest.List(t, "Fields", 0, max(0, min(3, depth)), func() message.FaultField {
			return *DrawFaultField(t, depth-1)
		}),
		Causes: canonicaltest.List(t, "Causes", 0, max(0, min(3, depth)), func() message.Fault {
			return *DrawFault(t, depth-1)
		}),
	}
}

// FaultField draws values of any shape.
func FaultField() *rapid.Generator[*message.FaultField] {
	return rapid.Custom(func(t *rapid.T) *message.FaultField {
		return DrawFaultField(t, canonicaltest.Depth)
	})
}

// DrawFaultField draws a value that nests freely for depth levels.
func DrawFaultField(t *rapid.T, _ int) *message.FaultField {
	return &message.FaultField{
		Name:  canonicaltest.Text().Draw(t, "Name"),
		Value: canonicaltest.Text().Draw(t, "Value"),
	}
}

// Verdict draws values of any shape.
func Verdict() *rapid.Generator[*message.Verdict] {
	return rapid.Custom(func(t *rapid.T) *message.Verdict {
		return DrawVerdict(t, canonicaltest.Depth)
	})
}

// DrawVerdict draws a value that nests freely for depth levels.
func DrawVerdict(t *rapid.T, depth int) *message.Verdict {
	return &message.Verdict{
		Standing: message.Standing(rapid.Uint8Range(0, 4).Draw(t, "Standing")),
		Receiver: rapid.Uint64().Draw(t, "Receiver"),
		Epoch:    rapid.Uint64().Draw(t, "Epoch"),
		Fault: canonicaltest.Maybe(t, "Fault", depth > 0, func() *message.Fault {
			return DrawFault(t, depth-1)
		}),
	}
}

// FailedRows draws values of any shape.
func FailedRows() *rapid.Generator[*message.FailedRows] {
	return rapid.Custom(func(t *rapid.T) *message.FailedRows {
		return DrawFailedRows(t, canonicaltest.Depth)
	})
}

// DrawFailedRows draws a value that nests freely for depth levels.
func DrawFailedRows(t *rapid.T, depth int) *message.FailedRows {
	return &message.FailedRows{
		Fault: *DrawFault(t, depth-1),
		Rows:  rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Rows"),
	}
}

// Outcomes draws values of any shape.
func Outcomes() *rapid.Generator[*message.Outcomes] {
	return rapid.Custom(func(t *rapid.T) *message.Outcomes {
		return DrawOutcomes(t, canonicaltest.Depth)
	})
}

// DrawOutcomes draws a value that nests freely for depth levels.
func DrawOutcomes(t *rapid.T, depth int) *message.Outcomes {
	return &message.Outcomes{
		Registration: rapid.Uint64().Draw(t, "Registration"),
		Succeeded:    rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Succeeded"),
		Failed: canonicaltest.List(t, "Failed", 0, max(0, min(3, depth)), func() message.FailedRows {
			return *DrawFailedRows(t, depth-1)
		}),
	}
}

// Report draws values of any shape.
func Report() *rapid.Generator[*message.Report] {
	return rapid.Custom(func(t *rapid.T) *message.Report {
		return DrawReport(t, canonicaltest.Depth)
	})
}

// DrawReport draws a value that nests freely for depth levels.
func DrawReport(t *rapid.T, depth int) *message.Report {
	return &message.Report{
		Epoch: rapid.Uint64().Draw(t, "Epoch"),
		Outcomes: canonicaltest.List(t, "Outcomes", 0, max(0, min(3, depth)), func() message.Outcomes {
			return *DrawOutcomes(t, depth-1)
		}),
		Held: canonicaltest.List(t, "Held", 0, 3, func() uint64 {
			return rapid.Uint64().Draw(t, "Held")
		}),
	}
}

// AbandonedRows draws values of any shape.
func AbandonedRows() *rapid.Generator[*message.AbandonedRows] {
	return rapid.Custom(func(t *rapid.T) *message.AbandonedRows {
		return DrawAbandonedRows(t, canonicaltest.Depth)
	})
}

// DrawAbandonedRows draws a value that nests freely for depth levels.
func DrawAbandonedRows(t *rapid.T, _ int) *message.AbandonedRows {
	return &message.AbandonedRows{
		Registration: rapid.Uint64().Draw(t, "Registration"),
		Rows:         rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Rows"),
	}
}

// ReportAnswer draws values of any shape.
func ReportAnswer() *rapid.Generator[*message.ReportAnswer] {
	return rapid.Custom(func(t *rapid.T) *message.ReportAnswer {
		return DrawReportAnswer(t, canonicaltest.Depth)
	})
}

// DrawReportAnswer draws a value that nests freely for depth levels.
func DrawReportAnswer(t *rapid.T, depth int) *message.ReportAnswer {
	return &message.ReportAnswer{
		Abandoned: canonicaltest.List(t, "Abandoned", 0, max(0, min(3, depth)), func() message.AbandonedRows {
			return *DrawAbandonedRows(t, depth-1)
		}),
		Hurried: canonicaltest.List(t, "Hurried", 0, 3, func() uint64 {
			return rapid.Uint64().Draw(t, "Hurried")
		}),
	}
}

// Interests draws values of any shape.
func Interests() *rapid.Generator[*message.Interests] {
	return rapid.Custom(func(t *rapid.T) *message.Interests {
		return DrawInterests(t, canonicaltest.Depth)
	})
}

// DrawInterests draws a value that nests freely for depth levels.
func DrawInterests(t *rapid.T, depth int) *message.Interests {
	return &message.Interests{
		Version: rapid.Uint64().Draw(t, "Version"),
		Channels: canonicaltest.List(t, "Channels", 0, max(0, min(3, depth)), func() message.Channel {
			return *DrawChannel(t, depth-1)
		}),
	}
}

// Passage draws values of any shape.
func Passage() *rapid.Generator[*message.Passage] {
	return rapid.Custom(func(t *rapid.T) *message.Passage {
		return DrawPassage(t, canonicaltest.Depth)
	})
}

// DrawPassage draws a value that nests freely for depth levels.
func DrawPassage(t *rapid.T, depth int) *message.Passage {
	return &message.Passage{
		Channel: *DrawChannel(t, depth-1),
		From:    canonicaltest.Text().Draw(t, "From"),
		To:      canonicaltest.Text().Draw(t, "To"),
	}
}

// ListenerReading draws values of any shape.
func ListenerReading() *rapid.Generator[*message.ListenerReading] {
	return rapid.Custom(func(t *rapid.T) *message.ListenerReading {
		return DrawListenerReading(t, canonicaltest.Depth)
	})
}

// DrawListenerReading draws a value that nests freely for depth levels.
func DrawListenerReading(t *rapid.T, _ int) *message.ListenerReading {
	return &message.ListenerReading{
		Ingestor: canonicaltest.Text().Draw(t, "Ingestor"),
		Node:     canonicaltest.Text().Draw(t, "Node"),
		Latest:   rapid.Int64().Draw(t, "Latest"),
		Mark:     rapid.Int64().Draw(t, "Mark"),
		Busy:     rapid.Bool().Draw(t, "Busy"),
	}
}

// SourceReading draws values of any shape.
func SourceReading() *rapid.Generator[*message.SourceReading] {
	return rapid.Custom(func(t *rapid.T) *message.SourceReading {
		return DrawSourceReading(t, canonicaltest.Depth)
	})
}

// DrawSourceReading draws a value that nests freely for depth levels.
func DrawSourceReading(t *rapid.T, depth int) *message.SourceReading {
	return &message.SourceReading{
		Progress: *DrawListenerReading(t, depth-1),
		Listens:  rapid.Bool().Draw(t, "Listens"),
		Silence:  rapid.Int64().Draw(t, "Silence"),
		Lag:      rapid.Int64().Draw(t, "Lag"),
	}
}

// SourceLatest draws values of any shape.
func SourceLatest() *rapid.Generator[*message.SourceLatest] {
	return rapid.Custom(func(t *rapid.T) *message.SourceLatest {
		return DrawSourceLatest(t, canonicaltest.Depth)
	})
}

// DrawSourceLatest draws a value that nests freely for depth levels.
func DrawSourceLatest(t *rapid.T, _ int) *message.SourceLatest {
	return &message.SourceLatest{
		Ingestor: rapid.Int64().Draw(t, "Ingestor"),
		Latest:   rapid.Int64().Draw(t, "Latest"),
	}
}

// SourcePause draws values of any shape.
func SourcePause() *rapid.Generator[*message.SourcePause] {
	return rapid.Custom(func(t *rapid.T) *message.SourcePause {
		return DrawSourcePause(t, canonicaltest.Depth)
	})
}

// DrawSourcePause draws a value that nests freely for depth levels.
func DrawSourcePause(t *rapid.T, _ int) *message.SourcePause {
	return &message.SourcePause{
		Above:   rapid.Int64().Draw(t, "Above"),
		Awaited: canonicaltest.Text().Draw(t, "Awaited"),
	}
}

// SideProbe draws values of any shape.
func SideProbe() *rapid.Generator[*message.SideProbe] {
	return rapid.Custom(func(t *rapid.T) *message.SideProbe {
		return DrawSideProbe(t, canonicaltest.Depth)
	})
}

// DrawSideProbe draws a value that nests freely for depth levels.
func DrawSideProbe(t *rapid.T, depth int) *message.SideProbe {
	return &message.SideProbe{
		Join: canonicaltest.Text().Draw(t, "Join"),
		Side: rapid.Uint8().Draw(t, "Side"),
		Resume: canonicaltest.List(t, "Resume", 0, max(0, min(3, depth)), func() message.SourceLatest {
			return *DrawSourceLatest(t, depth-1)
		}),
		Pause: canonicaltest.Maybe(t, "Pause", depth > 0, func() *message.SourcePause {
			return DrawSourcePause(t, depth-1)
		}),
		Readings: canonicaltest.List(t, "Readings", 0, max(0, min(3, depth)), func() message.SourceReading {
			return *DrawSourceReading(t, depth-1)
		}),
		Behind: rapid.Bool().Draw(t, "Behind"),
	}
}

// Barrier draws values of any shape.
func Barrier() *rapid.Generator[*message.Barrier] {
	return rapid.Custom(func(t *rapid.T) *message.Barrier {
		return DrawBarrier(t, canonicaltest.Depth)
	})
}

// DrawBarrier draws a value that nests freely for depth levels.
func DrawBarrier(t *rapid.T, depth int) *message.Barrier {
	return &message.Barrier{
		Window:  canonicaltest.Text().Draw(t, "Window"),
		Aligned: rapid.Bool().Draw(t, "Aligned"),
		Mark:    rapid.Int64().Draw(t, "Mark"),
		Held:    rapid.Int64().Draw(t, "Held"),
		Floor:   rapid.Int64().Draw(t, "Floor"),
		Listeners: canonicaltest.List(t, "Listeners", 0, max(0, min(3, depth)), func() message.ListenerReading {
			return *DrawListenerReading(t, depth-1)
		}),
		Passed: canonicaltest.List(t, "Passed", 0, max(0, min(3, depth)), func() message.Passage {
			return *DrawPassage(t, depth-1)
		}),
		Side: canonicaltest.Maybe(t, "Side", depth > 0, func() *message.SideProbe {
			return DrawSideProbe(t, depth-1)
		}),
	}
}

// Probe draws values of any shape.
func Probe() *rapid.Generator[*message.Probe] {
	return rapid.Custom(func(t *rapid.T) *message.Probe {
		return DrawProbe(t, canonicaltest.Depth)
	})
}

// DrawProbe draws a value that nests freely for depth levels.
func DrawProbe(t *rapid.T, depth int) *message.Probe {
	return &message.Probe{
		Channel: *DrawChannel(t, depth-1),
		Number:  rapid.Uint64().Draw(t, "Number"),
		Barrier: *DrawBarrier(t, depth-1),
	}
}

// ProbeAnswer draws values of any shape.
func ProbeAnswer() *rapid.Generator[*message.ProbeAnswer] {
	return rapid.Custom(func(t *rapid.T) *message.ProbeAnswer {
		return DrawProbeAnswer(t, canonicaltest.Depth)
	})
}

// DrawProbeAnswer draws a value that nests freely for depth levels.
func DrawProbeAnswer(t *rapid.T, depth int) *message.ProbeAnswer {
	return &message.ProbeAnswer{
		Barrier: canonicaltest.Maybe(t, "Barrier", depth > 0, func() *message.Barrier {
			return DrawBarrier(t, depth-1)
		}),
	}
}

// SourceProgress draws values of any shape.
func SourceProgress() *rapid.Generator[*message.SourceProgress] {
	return rapid.Custom(func(t *rapid.T) *message.SourceProgress {
		return DrawSourceProgress(t, canonicaltest.Depth)
	})
}

// DrawSourceProgress draws a value that nests freely for depth levels.
func DrawSourceProgress(t *rapid.T, _ int) *message.SourceProgress {
	return &message.SourceProgress{
		Ingestor: canonicaltest.Text().Draw(t, "Ingestor"),
		Run:      rapid.Uint64().Draw(t, "Run"),
		Started:  rapid.Bool().Draw(t, "Started"),
		Stalled:  rapid.Int64().Draw(t, "Stalled"),
		Latest:   rapid.Int64().Draw(t, "Latest"),
		Snapshot: rapid.Uint64().Draw(t, "Snapshot"),
	}
}

// Progresses draws values of any shape.
func Progresses() *rapid.Generator[*message.Progresses] {
	return rapid.Custom(func(t *rapid.T) *message.Progresses {
		return DrawProgresses(t, canonicaltest.Depth)
	})
}

// DrawProgresses draws a value that nests freely for depth levels.
func DrawProgresses(t *rapid.T, depth int) *message.Progresses {
	return &message.Progresses{
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Sources: canonicaltest.List(t, "Sources", 0, max(0, min(3, depth)), func() message.SourceProgress {
			return *DrawSourceProgress(t, depth-1)
		}),
	}
}

// BranchQuestion draws values of any shape.
func BranchQuestion() *rapid.Generator[*message.BranchQuestion] {
	return rapid.Custom(func(t *rapid.T) *message.BranchQuestion {
		return DrawBranchQuestion(t, canonicaltest.Depth)
	})
}

// DrawBranchQuestion draws a value that nests freely for depth levels.
func DrawBranchQuestion(t *rapid.T, depth int) *message.BranchQuestion {
	return &message.BranchQuestion{
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Branch: canonicaltest.Text().Draw(t, "Branch"),
		Keys: canonicaltest.List(t, "Keys", 0, max(0, min(3, depth)), func() message.Chunk {
			return *DrawChunk(t, depth-1)
		}),
	}
}

// BranchAnswer draws values of any shape.
func BranchAnswer() *rapid.Generator[*message.BranchAnswer] {
	return rapid.Custom(func(t *rapid.T) *message.BranchAnswer {
		return DrawBranchAnswer(t, canonicaltest.Depth)
	})
}

// DrawBranchAnswer draws a value that nests freely for depth levels.
func DrawBranchAnswer(t *rapid.T, depth int) *message.BranchAnswer {
	return &message.BranchAnswer{
		Times: canonicaltest.List(t, "Times", 0, 3, func() int64 {
			return rapid.Int64().Draw(t, "Times")
		}),
	}
}

// Subject draws values of any shape.
func Subject() *rapid.Generator[*message.Subject] {
	return rapid.Custom(func(t *rapid.T) *message.Subject {
		return DrawSubject(t, canonicaltest.Depth)
	})
}

// DrawSubject draws a value that nests freely for depth levels.
func DrawSubject(t *rapid.T, _ int) *message.Subject {
	return &message.Subject{
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Topic:  message.Topic(rapid.Uint8Range(0, 4).Draw(t, "Topic")),
	}
}

// Moves draws values of any shape.
func Moves() *rapid.Generator[*message.Moves] {
	return rapid.Custom(func(t *rapid.T) *message.Moves {
		return DrawMoves(t, canonicaltest.Depth)
	})
}

// DrawMoves draws a value that nests freely for depth levels.
func DrawMoves(t *rapid.T, _ int) *message.Moves {
	return &message.Moves{
		Count: rapid.Uint64().Draw(t, "Count"),
	}
}

// Roll draws values of any shape.
func Roll() *rapid.Generator[*message.Roll] {
	return rapid.Custom(func(t *rapid.T) *message.Roll {
		return DrawRoll(t, canonicaltest.Depth)
	})
}

// DrawRoll draws a value that nests freely for depth levels.
func DrawRoll(t *rapid.T, _ int) *message.Roll {
	return &message.Roll{
		Term:    rapid.Uint64().Draw(t, "Term"),
		Current: rapid.Uint64().Draw(t, "Current"),
	}
}

// Attendance draws values of any shape.
func Attendance() *rapid.Generator[*message.Attendance] {
	return rapid.Custom(func(t *rapid.T) *message.Attendance {
		return DrawAttendance(t, canonicaltest.Depth)
	})
}

// DrawAttendance draws a value that nests freely for depth levels.
func DrawAttendance(t *rapid.T, depth int) *message.Attendance {
	return &message.Attendance{
		Run:      rapid.Uint64().Draw(t, "Run"),
		Arrivals: rapid.Uint64().Draw(t, "Arrivals"),
		Stuck: canonicaltest.List(t, "Stuck", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Stuck")
		}),
	}
}

// Frontier draws values of any shape.
func Frontier() *rapid.Generator[*message.Frontier] {
	return rapid.Custom(func(t *rapid.T) *message.Frontier {
		return DrawFrontier(t, canonicaltest.Depth)
	})
}

// DrawFrontier draws a value that nests freely for depth levels.
func DrawFrontier(t *rapid.T, _ int) *message.Frontier {
	return &message.Frontier{
		Domain:  canonicaltest.Text().Draw(t, "Domain"),
		Started: rapid.Int64().Draw(t, "Started"),
		Elapsed: rapid.Int64().Draw(t, "Elapsed"),
	}
}

// ClockProgress draws values of any shape.
func ClockProgress() *rapid.Generator[*message.ClockProgress] {
	return rapid.Custom(func(t *rapid.T) *message.ClockProgress {
		return DrawClockProgress(t, canonicaltest.Depth)
	})
}

// DrawClockProgress draws a value that nests freely for depth levels.
func DrawClockProgress(t *rapid.T, depth int) *message.ClockProgress {
	return &message.ClockProgress{
		Term: rapid.Uint64().Draw(t, "Term"),
		Frontiers: canonicaltest.List(t, "Frontiers", 0, max(0, min(3, depth)), func() message.Frontier {
			return *DrawFrontier(t, depth-1)
		}),
	}
}

// ClockReceipt draws values of any shape.
func ClockReceipt() *rapid.Generator[*message.ClockReceipt] {
	return rapid.Custom(func(t *rapid.T) *message.ClockReceipt {
		return DrawClockReceipt(t, canonicaltest.Depth)
	})
}

// DrawClockReceipt draws a value that nests freely for depth levels.
func DrawClockReceipt(t *rapid.T, _ int) *message.ClockReceipt {
	return &message.ClockReceipt{
		Followed: rapid.Uint64().Draw(t, "Followed"),
	}
}

// Pause draws values of any shape.
func Pause() *rapid.Generator[*message.Pause] {
	return rapid.Custom(func(t *rapid.T) *message.Pause {
		return DrawPause(t, canonicaltest.Depth)
	})
}

// DrawPause draws a value that nests freely for depth levels.
func DrawPause(t *rapid.T, depth int) *message.Pause {
	return &message.Pause{
		Number: rapid.Uint64().Draw(t, "Number"),
		Whole:  rapid.Bool().Draw(t, "Whole"),
		Relays: canonicaltest.List(t, "Relays", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Relays")
		}),
		Entities: canonicaltest.List(t, "Entities", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Entities")
		}),
		Forced: canonicaltest.List(t, "Forced", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Forced")
		}),
		Handoff: rapid.Bool().Draw(t, "Handoff"),
		Limit:   rapid.Int64().Draw(t, "Limit"),
		Reset:   canonicaltest.Text().Draw(t, "Reset"),
		Branch:  rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Branch"),
		Cut:     rapid.Bool().Draw(t, "Cut"),
	}
}

// Order draws values of any shape.
func Order() *rapid.Generator[*message.Order] {
	return rapid.Custom(func(t *rapid.T) *message.Order {
		return DrawOrder(t, canonicaltest.Depth)
	})
}

// DrawOrder draws a value that nests freely for depth levels.
func DrawOrder(t *rapid.T, depth int) *message.Order {
	return &message.Order{
		Term:   rapid.Uint64().Draw(t, "Term"),
		Number: rapid.Uint64().Draw(t, "Number"),
		Duty:   message.Duty(rapid.Uint8Range(0, 4).Draw(t, "Duty")),
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Index:  rapid.Uint64().Draw(t, "Index"),
		Base:   rapid.Uint64().Draw(t, "Base"),
		Pause:  *DrawPause(t, depth-1),
		Met:    rapid.Uint64().Draw(t, "Met"),
		Busy:   rapid.Bool().Draw(t, "Busy"),
		Detach: rapid.Bool().Draw(t, "Detach"),
	}
}

// Handover draws values of any shape.
func Handover() *rapid.Generator[*message.Handover] {
	return rapid.Custom(func(t *rapid.T) *message.Handover {
		return DrawHandover(t, canonicaltest.Depth)
	})
}

// DrawHandover draws a value that nests freely for depth levels.
func DrawHandover(t *rapid.T, _ int) *message.Handover {
	return &message.Handover{
		Emitter:     canonicaltest.Text().Draw(t, "Emitter"),
		Rows:        rapid.Uint64().Draw(t, "Rows"),
		Unconfirmed: rapid.Uint64().Draw(t, "Unconfirmed"),
		From:        rapid.Int64().Draw(t, "From"),
		To:          rapid.Int64().Draw(t, "To"),
		Dropped:     rapid.Uint64().Draw(t, "Dropped"),
		Undelivered: rapid.Uint64().Draw(t, "Undelivered"),
	}
}

// Compliance draws values of any shape.
func Compliance() *rapid.Generator[*message.Compliance] {
	return rapid.Custom(func(t *rapid.T) *message.Compliance {
		return DrawCompliance(t, canonicaltest.Depth)
	})
}

// DrawCompliance draws a value that nests freely for depth levels.
func DrawCompliance(t *rapid.T, depth int) *message.Compliance {
	return &message.Compliance{
		Run:     rapid.Uint64().Draw(t, "Run"),
		Stage:   message.Stage(rapid.Uint8Range(0, 3).Draw(t, "Stage")),
		Meeting: rapid.Uint64().Draw(t, "Meeting"),
		Busy:    rapid.Bool().Draw(t, "Busy"),
		Waited:  rapid.Bool().Draw(t, "Waited"),
		Widened: rapid.Bool().Draw(t, "Widened"),
		Outcome: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Outcome"),
		State:   rapid.Uint8().Draw(t, "State"),
		Handovers: canonicaltest.List(t, "Handovers", 0, max(0, min(3, depth)), func() message.Handover {
			return *DrawHandover(t, depth-1)
		}),
		Phase:     canonicaltest.Text().Draw(t, "Phase"),
		Compiling: rapid.Bool().Draw(t, "Compiling"),
	}
}

// Departure draws values of any shape.
func Departure() *rapid.Generator[*message.Departure] {
	return rapid.Custom(func(t *rapid.T) *message.Departure {
		return DrawDeparture(t, canonicaltest.Depth)
	})
}

// DrawDeparture draws a value that nests freely for depth levels.
func DrawDeparture(t *rapid.T, _ int) *message.Departure {
	return &message.Departure{
		Budget: rapid.Int64().Draw(t, "Budget"),
	}
}

// DepartureStatus draws values of any shape.
func DepartureStatus() *rapid.Generator[*message.DepartureStatus] {
	return rapid.Custom(func(t *rapid.T) *message.DepartureStatus {
		return DrawDepartureStatus(t, canonicaltest.Depth)
	})
}

// DrawDepartureStatus draws a value that nests freely for depth levels.
func DrawDepartureStatus(t *rapid.T, depth int) *message.DepartureStatus {
	return &message.DepartureStatus{
		Done:   rapid.Bool().Draw(t, "Done"),
		Failed: rapid.Bool().Draw(t, "Failed"),
		Account: canonicaltest.List(t, "Account", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Account")
		}),
	}
}

// Question draws values of any shape.
func Question() *rapid.Generator[*message.Question] {
	return rapid.Custom(func(t *rapid.T) *message.Question {
		return DrawQuestion(t, canonicaltest.Depth)
	})
}

// DrawQuestion draws a value that nests freely for depth levels.
func DrawQuestion(t *rapid.T, _ int) *message.Question {
	return &message.Question{
		Domain:    canonicaltest.Text().Draw(t, "Domain"),
		Statement: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Statement"),
	}
}

// EdgeReading draws values of any shape.
func EdgeReading() *rapid.Generator[*message.EdgeReading] {
	return rapid.Custom(func(t *rapid.T) *message.EdgeReading {
		return DrawEdgeReading(t, canonicaltest.Depth)
	})
}

// DrawEdgeReading draws a value that nests freely for depth levels.
func DrawEdgeReading(t *rapid.T, _ int) *message.EdgeReading {
	return &message.EdgeReading{
		Relay: canonicaltest.Text().Draw(t, "Relay"),
		Sent:  rapid.Bool().Draw(t, "Sent"),
		Flow:  rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Flow"),
		Rows:  rapid.Uint64().Draw(t, "Rows"),
		Bytes: rapid.Uint64().Draw(t, "Bytes"),
	}
}

// NodeReading draws values of any shape.
func NodeReading() *rapid.Generator[*message.NodeReading] {
	return rapid.Custom(func(t *rapid.T) *message.NodeReading {
		return DrawNodeReading(t, canonicaltest.Depth)
	})
}

// DrawNodeReading draws a value that nests freely for depth levels.
func DrawNodeReading(t *rapid.T, depth int) *message.NodeReading {
	return &message.NodeReading{
		Kind:          rapid.Uint8().Draw(t, "Kind"),
		Name:          canonicaltest.Text().Draw(t, "Name"),
		MessageErrors: rapid.Uint64().Draw(t, "MessageErrors"),
		GeneralErrors: rapid.Uint64().Draw(t, "GeneralErrors"),
		Retained:      rapid.Uint64().Draw(t, "Retained"),
		Pressed:       rapid.Bool().Draw(t, "Pressed"),
		Edges: canonicaltest.List(t, "Edges", 0, max(0, min(3, depth)), func() message.EdgeReading {
			return *DrawEdgeReading(t, depth-1)
		}),
		Waiting: rapid.Uint64().Draw(t, "Waiting"),
		Activity: canonicaltest.Maybe(t, "Activity", depth > 0, func() *message.Activity {
			return DrawActivity(t, depth-1)
		}),
		Late:    rapid.Uint64().Draw(t, "Late"),
		Skipped: rapid.Uint64().Draw(t, "Skipped"),
		Join: canonicaltest.Maybe(t, "Join", depth > 0, func() *message.JoinReading {
			return DrawJoinReading(t, depth-1)
		}),
		Window: canonicaltest.Maybe(t, "Window", depth > 0, func() *message.WindowReading {
			return DrawWindowReading(t, depth-1)
		}),
		Lag: canonicaltest.Maybe(t, "Lag", depth > 0, func() *message.LagReading {
			return DrawLagReading(t, depth-1)
		}),
		Facts: canonicaltest.List(t, "Facts", 0, max(0, min(3, depth)), func() message.FactReading {
			return *DrawFactReading(t, depth-1)
		}),
	}
}

// LagReading draws values of any shape.
func LagReading() *rapid.Generator[*message.LagReading] {
	return rapid.Custom(func(t *rapid.T) *message.LagReading {
		return DrawLagReading(t, canonicaltest.Depth)
	})
}

// DrawLagReading draws a value that nests freely for depth levels.
func DrawLagReading(t *rapid.T, _ int) *message.LagReading {
	return &message.LagReading{
		Unit:   message.LagUnit(rapid.Uint8Range(0, 2).Draw(t, "Unit")),
		Amount: rapid.Uint64().Draw(t, "Amount"),
	}
}

// FactReading draws values of any shape.
func FactReading() *rapid.Generator[*message.FactReading] {
	return rapid.Custom(func(t *rapid.T) *message.FactReading {
		return DrawFactReading(t, canonicaltest.Depth)
	})
}

// DrawFactReading draws a value that nests freely for depth levels.
func DrawFactReading(t *rapid.T, _ int) *message.FactReading {
	return &message.FactReading{
		Subject: canonicaltest.Text().Draw(t, "Subject"),
		Text:    canonicaltest.Text().Draw(t, "Text"),
	}
}

// DropReading draws values of any shape.
func DropReading() *rapid.Generator[*message.DropReading] {
	return rapid.Custom(func(t *rapid.T) *message.DropReading {
		return DrawDropReading(t, canonicaltest.Depth)
	})
}

// DrawDropReading draws a value that nests freely for depth levels.
func DrawDropReading(t *rapid.T, _ int) *message.DropReading {
	return &message.DropReading{
		Kind: rapid.Uint8().Draw(t, "Kind"),
		Name: canonicaltest.Text().Draw(t, "Name"),
		Rows: rapid.Uint64().Draw(t, "Rows"),
		Last: rapid.Int64().Draw(t, "Last"),
	}
}

// WindowReading draws values of any shape.
func WindowReading() *rapid.Generator[*message.WindowReading] {
	return rapid.Custom(func(t *rapid.T) *message.WindowReading {
		return DrawWindowReading(t, canonicaltest.Depth)
	})
}

// DrawWindowReading draws a value that nests freely for depth levels.
func DrawWindowReading(t *rapid.T, depth int) *message.WindowReading {
	return &message.WindowReading{
		Late: rapid.Uint64().Draw(t, "Late"),
		Watermark: canonicaltest.Pointer(t, "Watermark", true, func() int64 {
			return rapid.Int64().Draw(t, "Watermark")
		}),
		Closes: canonicaltest.Pointer(t, "Closes", true, func() int64 {
			return rapid.Int64().Draw(t, "Closes")
		}),
		Now: rapid.Int64().Draw(t, "Now"),
	}
}

// JoinReading draws values of any shape.
func JoinReading() *rapid.Generator[*message.JoinReading] {
	return rapid.Custom(func(t *rapid.T) *message.JoinReading {
		return DrawJoinReading(t, canonicaltest.Depth)
	})
}

// DrawJoinReading draws a value that nests freely for depth levels.
func DrawJoinReading(t *rapid.T, depth int) *message.JoinReading {
	return &message.JoinReading{
		Missing:     rapid.Uint64().Draw(t, "Missing"),
		Late:        rapid.Uint64().Draw(t, "Late"),
		Waiting:     rapid.Uint64().Draw(t, "Waiting"),
		Keys:        rapid.Uint64().Draw(t, "Keys"),
		BufferRows:  rapid.Uint64().Draw(t, "BufferRows"),
		BufferBytes: rapid.Uint64().Draw(t, "BufferBytes"),
		Limit:       rapid.Uint64().Draw(t, "Limit"),
		LeftTime: canonicaltest.Pointer(t, "LeftTime", true, func() int64 {
			return rapid.Int64().Draw(t, "LeftTime")
		}),
		RightTime: canonicaltest.Pointer(t, "RightTime", true, func() int64 {
			return rapid.Int64().Draw(t, "RightTime")
		}),
		WaitsFor: canonicaltest.List(t, "WaitsFor", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "WaitsFor")
		}),
		Lookup: canonicaltest.Maybe(t, "Lookup", depth > 0, func() *message.LookupReading {
			return DrawLookupReading(t, depth-1)
		}),
	}
}

// LookupReading draws values of any shape.
func LookupReading() *rapid.Generator[*message.LookupReading] {
	return rapid.Custom(func(t *rapid.T) *message.LookupReading {
		return DrawLookupReading(t, canonicaltest.Depth)
	})
}

// DrawLookupReading draws a value that nests freely for depth levels.
func DrawLookupReading(t *rapid.T, _ int) *message.LookupReading {
	return &message.LookupReading{
		Asked:      rapid.Uint64().Draw(t, "Asked"),
		Hits:       rapid.Uint64().Draw(t, "Hits"),
		CacheKeys:  rapid.Uint64().Draw(t, "CacheKeys"),
		CacheBytes: rapid.Uint64().Draw(t, "CacheBytes"),
	}
}

// Wait draws values of any shape.
func Wait() *rapid.Generator[*message.Wait] {
	return rapid.Custom(func(t *rapid.T) *message.Wait {
		return DrawWait(t, canonicaltest.Depth)
	})
}

// DrawWait draws a value that nests freely for depth levels.
func DrawWait(t *rapid.T, depth int) *message.Wait {
	return &message.Wait{
		Channel:  *DrawChannel(t, depth-1),
		From:     canonicaltest.Text().Draw(t, "From"),
		To:       canonicaltest.Text().Draw(t, "To"),
		Duration: rapid.Int64().Draw(t, "Duration"),
		Reason:   canonicaltest.Text().Draw(t, "Reason"),
		Branch:   canonicaltest.Text().Draw(t, "Branch"),
	}
}

// Viewer draws values of any shape.
func Viewer() *rapid.Generator[*message.Viewer] {
	return rapid.Custom(func(t *rapid.T) *message.Viewer {
		return DrawViewer(t, canonicaltest.Depth)
	})
}

// DrawViewer draws a value that nests freely for depth levels.
func DrawViewer(t *rapid.T, _ int) *message.Viewer {
	return &message.Viewer{
		Name:    canonicaltest.Text().Draw(t, "Name"),
		Relay:   canonicaltest.Text().Draw(t, "Relay"),
		User:    canonicaltest.Text().Draw(t, "User"),
		Address: canonicaltest.Text().Draw(t, "Address"),
		Lost:    rapid.Uint64().Draw(t, "Lost"),
	}
}

// Trouble draws values of any shape.
func Trouble() *rapid.Generator[*message.Trouble] {
	return rapid.Custom(func(t *rapid.T) *message.Trouble {
		return DrawTrouble(t, canonicaltest.Depth)
	})
}

// DrawTrouble draws a value that nests freely for depth levels.
func DrawTrouble(t *rapid.T, _ int) *message.Trouble {
	return &message.Trouble{
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Text:   canonicaltest.Text().Draw(t, "Text"),
	}
}

// Readings draws values of any shape.
func Readings() *rapid.Generator[*message.Readings] {
	return rapid.Custom(func(t *rapid.T) *message.Readings {
		return DrawReadings(t, canonicaltest.Depth)
	})
}

// DrawReadings draws a value that nests freely for depth levels.
func DrawReadings(t *rapid.T, depth int) *message.Readings {
	return &message.Readings{
		Nodes: canonicaltest.List(t, "Nodes", 0, max(0, min(3, depth)), func() message.NodeReading {
			return *DrawNodeReading(t, depth-1)
		}),
		Waits: canonicaltest.List(t, "Waits", 0, max(0, min(3, depth)), func() message.Wait {
			return *DrawWait(t, depth-1)
		}),
		Viewers: canonicaltest.List(t, "Viewers", 0, max(0, min(3, depth)), func() message.Viewer {
			return *DrawViewer(t, depth-1)
		}),
		Absent: canonicaltest.Text().Draw(t, "Absent"),
		Troubles: canonicaltest.List(t, "Troubles", 0, max(0, min(3, depth)), func() message.Trouble {
			return *DrawTrouble(t, depth-1)
		}),
		Topic: message.Topic(rapid.Uint8Range(0, 4).Draw(t, "Topic")),
		Branches: canonicaltest.List(t, "Branches", 0, max(0, min(3, depth)), func() message.BranchReading {
			return *DrawBranchReading(t, depth-1)
		}),
		Errors: canonicaltest.List(t, "Errors", 0, max(0, min(3, depth)), func() message.ErrorReading {
			return *DrawErrorReading(t, depth-1)
		}),
		Vitals: canonicaltest.Maybe(t, "Vitals", depth > 0, func() *message.Vitals {
			return DrawVitals(t, depth-1)
		}),
		Dropped: canonicaltest.List(t, "Dropped", 0, max(0, min(3, depth)), func() message.DropReading {
			return *DrawDropReading(t, depth-1)
		}),
	}
}

// Notice draws values of any shape.
func Notice() *rapid.Generator[*message.Notice] {
	return rapid.Custom(func(t *rapid.T) *message.Notice {
		return DrawNotice(t, canonicaltest.Depth)
	})
}

// DrawNotice draws a value that nests freely for depth levels.
func DrawNotice(t *rapid.T, _ int) *message.Notice {
	return &message.Notice{
		Severity: rapid.Uint8().Draw(t, "Severity"),
		Time:     rapid.Int64().Draw(t, "Time"),
		Last:     rapid.Int64().Draw(t, "Last"),
		Domain:   canonicaltest.Text().Draw(t, "Domain"),
		Code:     canonicaltest.Text().Draw(t, "Code"),
		Text:     canonicaltest.Text().Draw(t, "Text"),
	}
}

// Notices draws values of any shape.
func Notices() *rapid.Generator[*message.Notices] {
	return rapid.Custom(func(t *rapid.T) *message.Notices {
		return DrawNotices(t, canonicaltest.Depth)
	})
}

// DrawNotices draws a value that nests freely for depth levels.
func DrawNotices(t *rapid.T, depth int) *message.Notices {
	return &message.Notices{
		Notices: canonicaltest.List(t, "Notices", 0, max(0, min(3, depth)), func() message.Notice {
			return *DrawNotice(t, depth-1)
		}),
	}
}

// PipeOpening draws values of any shape.
func PipeOpening() *rapid.Generator[*message.PipeOpening] {
	return rapid.Custom(func(t *rapid.T) *message.PipeOpening {
		return DrawPipeOpening(t, canonicaltest.Depth)
	})
}

// DrawPipeOpening draws a value that nests freely for depth levels.
func DrawPipeOpening(t *rapid.T, depth int) *message.PipeOpening {
	return &message.PipeOpening{
		Address: canonicaltest.Text().Draw(t, "Address"),
		Replaces: canonicaltest.List(t, "Replaces", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Replaces")
		}),
		OneRun: rapid.Bool().Draw(t, "OneRun"),
	}
}

// PipePiece draws values of any shape.
func PipePiece() *rapid.Generator[*message.PipePiece] {
	return rapid.Custom(func(t *rapid.T) *message.PipePiece {
		return DrawPipePiece(t, canonicaltest.Depth)
	})
}

// DrawPipePiece draws a value that nests freely for depth levels.
func DrawPipePiece(t *rapid.T, _ int) *message.PipePiece {
	return &message.PipePiece{
		Size:    rapid.Uint64().Draw(t, "Size"),
		Bytes:   rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Bytes"),
		Receipt: rapid.Bool().Draw(t, "Receipt"),
	}
}

// ClientOpening draws values of any shape.
func ClientOpening() *rapid.Generator[*message.ClientOpening] {
	return rapid.Custom(func(t *rapid.T) *message.ClientOpening {
		return DrawClientOpening(t, canonicaltest.Depth)
	})
}

// DrawClientOpening draws a value that nests freely for depth levels.
func DrawClientOpening(t *rapid.T, _ int) *message.ClientOpening {
	return &message.ClientOpening{
		Node: canonicaltest.Text().Draw(t, "Node"),
	}
}

// ClientFrame draws values of any shape.
func ClientFrame() *rapid.Generator[*message.ClientFrame] {
	return rapid.Custom(func(t *rapid.T) *message.ClientFrame {
		return DrawClientFrame(t, canonicaltest.Depth)
	})
}

// DrawClientFrame draws a value that nests freely for depth levels.
func DrawClientFrame(t *rapid.T, depth int) *message.ClientFrame {
	return &message.ClientFrame{
		Key: rapid.Uint64().Draw(t, "Key"),
		Word: canonicaltest.Maybe(t, "Word", depth > 0, func() message.ClientWord {
			return DrawClientWord(t, depth-1)
		}),
		Size:  rapid.Uint64().Draw(t, "Size"),
		Bytes: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Bytes"),
	}
}

// HandleOpen draws values of any shape.
func HandleOpen() *rapid.Generator[*message.HandleOpen] {
	return rapid.Custom(func(t *rapid.T) *message.HandleOpen {
		return DrawHandleOpen(t, canonicaltest.Depth)
	})
}

// DrawHandleOpen draws a value that nests freely for depth levels.
func DrawHandleOpen(t *rapid.T, depth int) *message.HandleOpen {
	return &message.HandleOpen{
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Step:   canonicaltest.Text().Draw(t, "Step"),
		User:   canonicaltest.Text().Draw(t, "User"),
		Log:    canonicaltest.Text().Draw(t, "Log"),
		Epoch:  rapid.Uint64().Draw(t, "Epoch"),
		Grant: canonicaltest.Maybe(t, "Grant", depth > 0, func() *message.HandleGrant {
			return DrawHandleGrant(t, depth-1)
		}),
	}
}

// HandleGrant draws values of any shape.
func HandleGrant() *rapid.Generator[*message.HandleGrant] {
	return rapid.Custom(func(t *rapid.T) *message.HandleGrant {
		return DrawHandleGrant(t, canonicaltest.Depth)
	})
}

// DrawHandleGrant draws a value that nests freely for depth levels.
func DrawHandleGrant(t *rapid.T, _ int) *message.HandleGrant {
	return &message.HandleGrant{
		Contract: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Contract"),
		Batches:  rapid.Uint64().Draw(t, "Batches"),
		Bytes:    rapid.Uint64().Draw(t, "Bytes"),
	}
}

// HandleField draws values of any shape.
func HandleField() *rapid.Generator[*message.HandleField] {
	return rapid.Custom(func(t *rapid.T) *message.HandleField {
		return DrawHandleField(t, canonicaltest.Depth)
	})
}

// DrawHandleField draws a value that nests freely for depth levels.
func DrawHandleField(t *rapid.T, depth int) *message.HandleField {
	return &message.HandleField{
		Name:      canonicaltest.Text().Draw(t, "Name"),
		Type:      *datatypetest.DrawType(t, depth-1),
		Declared:  canonicaltest.Text().Draw(t, "Declared"),
		Nullable:  rapid.Bool().Draw(t, "Nullable"),
		Sensitive: rapid.Bool().Draw(t, "Sensitive"),
		Document:  rapid.Bool().Draw(t, "Document"),
	}
}

// HandleTerms draws values of any shape.
func HandleTerms() *rapid.Generator[*message.HandleTerms] {
	return rapid.Custom(func(t *rapid.T) *message.HandleTerms {
		return DrawHandleTerms(t, canonicaltest.Depth)
	})
}

// DrawHandleTerms draws a value that nests freely for depth levels.
func DrawHandleTerms(t *rapid.T, depth int) *message.HandleTerms {
	return &message.HandleTerms{
		Fields: canonicaltest.List(t, "Fields", 0, max(0, min(3, depth)), func() message.HandleField {
			return *DrawHandleField(t, depth-1)
		}),
		Contract:   rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Contract"),
		Window:     rapid.Uint64().Draw(t, "Window"),
		AckTimeout: rapid.Int64().Draw(t, "AckTimeout"),
		Backoff:    rapid.Int64().Draw(t, "Backoff"),
		MaxBackoff: rapid.Int64().Draw(t, "MaxBackoff"),
		Rows:       rapid.Uint64().Draw(t, "Rows"),
		Bytes:      rapid.Uint64().Draw(t, "Bytes"),
		Admitting:  rapid.Bool().Draw(t, "Admitting"),
		Epoch:      rapid.Uint64().Draw(t, "Epoch"),
	}
}

// HandleAdmission draws values of any shape.
func HandleAdmission() *rapid.Generator[*message.HandleAdmission] {
	return rapid.Custom(func(t *rapid.T) *message.HandleAdmission {
		return DrawHandleAdmission(t, canonicaltest.Depth)
	})
}

// DrawHandleAdmission draws a value that nests freely for depth levels.
func DrawHandleAdmission(t *rapid.T, _ int) *message.HandleAdmission {
	return &message.HandleAdmission{
		Admitting: rapid.Bool().Draw(t, "Admitting"),
	}
}

// HandleSubmit draws values of any shape.
func HandleSubmit() *rapid.Generator[*message.HandleSubmit] {
	return rapid.Custom(func(t *rapid.T) *message.HandleSubmit {
		return DrawHandleSubmit(t, canonicaltest.Depth)
	})
}

// DrawHandleSubmit draws a value that nests freely for depth levels.
func DrawHandleSubmit(t *rapid.T, _ int) *message.HandleSubmit {
	return &message.HandleSubmit{
		Batch:   rapid.Uint64().Draw(t, "Batch"),
		Resumes: rapid.Bool().Draw(t, "Resumes"),
		Offset:  rapid.Uint64().Draw(t, "Offset"),
		Lowest:  rapid.Uint64().Draw(t, "Lowest"),
	}
}

// HandleAdmitting draws values of any shape.
func HandleAdmitting() *rapid.Generator[*message.HandleAdmitting] {
	return rapid.Custom(func(t *rapid.T) *message.HandleAdmitting {
		return DrawHandleAdmitting(t, canonicaltest.Depth)
	})
}

// DrawHandleAdmitting draws a value that nests freely for depth levels.
func DrawHandleAdmitting(t *rapid.T, _ int) *message.HandleAdmitting {
	return &message.HandleAdmitting{
		Batch: rapid.Uint64().Draw(t, "Batch"),
	}
}

// HandleClear draws values of any shape.
func HandleClear() *rapid.Generator[*message.HandleClear] {
	return rapid.Custom(func(t *rapid.T) *message.HandleClear {
		return DrawHandleClear(t, canonicaltest.Depth)
	})
}

// DrawHandleClear draws a value that nests freely for depth levels.
func DrawHandleClear(t *rapid.T, _ int) *message.HandleClear {
	return &message.HandleClear{
		Batch: rapid.Uint64().Draw(t, "Batch"),
	}
}

// HandleOutcome draws values of any shape.
func HandleOutcome() *rapid.Generator[*message.HandleOutcome] {
	return rapid.Custom(func(t *rapid.T) *message.HandleOutcome {
		return DrawHandleOutcome(t, canonicaltest.Depth)
	})
}

// DrawHandleOutcome draws a value that nests freely for depth levels.
func DrawHandleOutcome(t *rapid.T, depth int) *message.HandleOutcome {
	return &message.HandleOutcome{
		Batch:   rapid.Uint64().Draw(t, "Batch"),
		Outcome: rapid.Uint8().Draw(t, "Outcome"),
		Fault: canonicaltest.Maybe(t, "Fault", depth > 0, func() *message.Fault {
			return DrawFault(t, depth-1)
		}),
		Failed: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Failed"),
	}
}

// HandleOutput draws values of any shape.
func HandleOutput() *rapid.Generator[*message.HandleOutput] {
	return rapid.Custom(func(t *rapid.T) *message.HandleOutput {
		return DrawHandleOutput(t, canonicaltest.Depth)
	})
}

// DrawHandleOutput draws a value that nests freely for depth levels.
func DrawHandleOutput(t *rapid.T, _ int) *message.HandleOutput {
	return &message.HandleOutput{
		Batch:   rapid.Uint64().Draw(t, "Batch"),
		Attempt: rapid.Uint64().Draw(t, "Attempt"),
		Tries:   rapid.Uint32().Draw(t, "Tries"),
		Relay:   canonicaltest.Text().Draw(t, "Relay"),
		Branch:  rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Branch"),
		Rows:    rapid.Uint32().Draw(t, "Rows"),
		Time:    rapid.Int64().Draw(t, "Time"),
	}
}

// HandleSettle draws values of any shape.
func HandleSettle() *rapid.Generator[*message.HandleSettle] {
	return rapid.Custom(func(t *rapid.T) *message.HandleSettle {
		return DrawHandleSettle(t, canonicaltest.Depth)
	})
}

// DrawHandleSettle draws a value that nests freely for depth levels.
func DrawHandleSettle(t *rapid.T, _ int) *message.HandleSettle {
	return &message.HandleSettle{
		Request: rapid.Uint64().Draw(t, "Request"),
		Attempt: rapid.Uint64().Draw(t, "Attempt"),
		Verdict: rapid.Uint8().Draw(t, "Verdict"),
		Reason:  canonicaltest.Text().Draw(t, "Reason"),
	}
}

// HandleSettled draws values of any shape.
func HandleSettled() *rapid.Generator[*message.HandleSettled] {
	return rapid.Custom(func(t *rapid.T) *message.HandleSettled {
		return DrawHandleSettled(t, canonicaltest.Depth)
	})
}

// DrawHandleSettled draws a value that nests freely for depth levels.
func DrawHandleSettled(t *rapid.T, _ int) *message.HandleSettled {
	return &message.HandleSettled{
		Request:    rapid.Uint64().Draw(t, "Request"),
		Settlement: rapid.Uint8().Draw(t, "Settlement"),
	}
}

// HandleClose draws values of any shape.
func HandleClose() *rapid.Generator[*message.HandleClose] {
	return rapid.Custom(func(t *rapid.T) *message.HandleClose {
		return DrawHandleClose(t, canonicaltest.Depth)
	})
}

// DrawHandleClose draws a value that nests freely for depth levels.
func DrawHandleClose(t *rapid.T, _ int) *message.HandleClose {
	return &message.HandleClose{
		Reason: rapid.Uint8().Draw(t, "Reason"),
		Detach: rapid.Bool().Draw(t, "Detach"),
	}
}

// HandleEnded draws values of any shape.
func HandleEnded() *rapid.Generator[*message.HandleEnded] {
	return rapid.Custom(func(t *rapid.T) *message.HandleEnded {
		return DrawHandleEnded(t, canonicaltest.Depth)
	})
}

// DrawHandleEnded draws a value that nests freely for depth levels.
func DrawHandleEnded(t *rapid.T, depth int) *message.HandleEnded {
	return &message.HandleEnded{
		Reason: rapid.Uint8().Draw(t, "Reason"),
		Fault: canonicaltest.Maybe(t, "Fault", depth > 0, func() *message.Fault {
			return DrawFault(t, depth-1)
		}),
	}
}

// StatePlace draws values of any shape.
func StatePlace() *rapid.Generator[*message.StatePlace] {
	return rapid.Custom(func(t *rapid.T) *message.StatePlace {
		return DrawStatePlace(t, canonicaltest.Depth)
	})
}

// DrawStatePlace draws a value that nests freely for depth levels.
func DrawStatePlace(t *rapid.T, _ int) *message.StatePlace {
	return &message.StatePlace{
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Kind:   canonicaltest.Text().Draw(t, "Kind"),
		Name:   canonicaltest.Text().Draw(t, "Name"),
	}
}

// StatePosition draws values of any shape.
func StatePosition() *rapid.Generator[*message.StatePosition] {
	return rapid.Custom(func(t *rapid.T) *message.StatePosition {
		return DrawStatePosition(t, canonicaltest.Depth)
	})
}

// DrawStatePosition draws a value that nests freely for depth levels.
func DrawStatePosition(t *rapid.T, _ int) *message.StatePosition {
	return &message.StatePosition{
		Reign: rapid.Uint64().Draw(t, "Reign"),
		Write: rapid.Uint64().Draw(t, "Write"),
	}
}

// StatePiece draws values of any shape.
func StatePiece() *rapid.Generator[*message.StatePiece] {
	return rapid.Custom(func(t *rapid.T) *message.StatePiece {
		return DrawStatePiece(t, canonicaltest.Depth)
	})
}

// DrawStatePiece draws a value that nests freely for depth levels.
func DrawStatePiece(t *rapid.T, depth int) *message.StatePiece {
	return &message.StatePiece{
		Fingerprint: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Fingerprint"),
		At:          *DrawStatePosition(t, depth-1),
		After: canonicaltest.Maybe(t, "After", depth > 0, func() *message.StatePosition {
			return DrawStatePosition(t, depth-1)
		}),
		Offset: rapid.Uint64().Draw(t, "Offset"),
		Sections: canonicaltest.List(t, "Sections", 0, max(0, min(3, depth)), func() message.Chunk {
			return *DrawChunk(t, depth-1)
		}),
		More:     rapid.Bool().Draw(t, "More"),
		Rewound:  rapid.Bool().Draw(t, "Rewound"),
		Restored: rapid.Bool().Draw(t, "Restored"),
	}
}

// StateWrite draws values of any shape.
func StateWrite() *rapid.Generator[*message.StateWrite] {
	return rapid.Custom(func(t *rapid.T) *message.StateWrite {
		return DrawStateWrite(t, canonicaltest.Depth)
	})
}

// DrawStateWrite draws a value that nests freely for depth levels.
func DrawStateWrite(t *rapid.T, depth int) *message.StateWrite {
	return &message.StateWrite{
		Place: *DrawStatePlace(t, depth-1),
		Base:  rapid.Uint64().Draw(t, "Base"),
		Piece: *DrawStatePiece(t, depth-1),
	}
}

// StateQuestion draws values of any shape.
func StateQuestion() *rapid.Generator[*message.StateQuestion] {
	return rapid.Custom(func(t *rapid.T) *message.StateQuestion {
		return DrawStateQuestion(t, canonicaltest.Depth)
	})
}

// DrawStateQuestion draws a value that nests freely for depth levels.
func DrawStateQuestion(t *rapid.T, depth int) *message.StateQuestion {
	return &message.StateQuestion{
		Place:  *DrawStatePlace(t, depth-1),
		Reign:  rapid.Uint64().Draw(t, "Reign"),
		Offset: rapid.Uint64().Draw(t, "Offset"),
	}
}

// StateAnswer draws values of any shape.
func StateAnswer() *rapid.Generator[*message.StateAnswer] {
	return rapid.Custom(func(t *rapid.T) *message.StateAnswer {
		return DrawStateAnswer(t, canonicaltest.Depth)
	})
}

// DrawStateAnswer draws a value that nests freely for depth levels.
func DrawStateAnswer(t *rapid.T, depth int) *message.StateAnswer {
	return &message.StateAnswer{
		Verdict: message.StateVerdict(rapid.Uint8Range(0, 2).Draw(t, "Verdict")),
		At: canonicaltest.Maybe(t, "At", depth > 0, func() *message.StatePosition {
			return DrawStatePosition(t, depth-1)
		}),
		Doubted: rapid.Bool().Draw(t, "Doubted"),
	}
}

// Applied draws values of any shape.
func Applied() *rapid.Generator[*message.Applied] {
	return rapid.Custom(func(t *rapid.T) *message.Applied {
		return DrawApplied(t, canonicaltest.Depth)
	})
}

// DrawApplied draws a value that nests freely for depth levels.
func DrawApplied(t *rapid.T, _ int) *message.Applied {
	return &message.Applied{
		Index: rapid.Uint64().Draw(t, "Index"),
	}
}

// Activity draws values of any shape.
func Activity() *rapid.Generator[*message.Activity] {
	return rapid.Custom(func(t *rapid.T) *message.Activity {
		return DrawActivity(t, canonicaltest.Depth)
	})
}

// DrawActivity draws a value that nests freely for depth levels.
func DrawActivity(t *rapid.T, depth int) *message.Activity {
	return &message.Activity{
		Times: canonicaltest.List(t, "Times", 0, max(0, min(3, depth)), func() message.TimeReading {
			return *DrawTimeReading(t, depth-1)
		}),
		Queues: canonicaltest.List(t, "Queues", 0, max(0, min(3, depth)), func() message.QueueReading {
			return *DrawQueueReading(t, depth-1)
		}),
		Holds: canonicaltest.List(t, "Holds", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Holds")
		}),
		Lacks: canonicaltest.List(t, "Lacks", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Lacks")
		}),
		Connection: canonicaltest.Maybe(t, "Connection", depth > 0, func() *message.ConnectionReading {
			return DrawConnectionReading(t, depth-1)
		}),
		Unattended: rapid.Bool().Draw(t, "Unattended"),
		Stalled:    canonicaltest.Text().Draw(t, "Stalled"),
		Subscribed: rapid.Uint64().Draw(t, "Subscribed"),
		Awaiting:   rapid.Uint8().Draw(t, "Awaiting"),
		PausedBy: canonicaltest.List(t, "PausedBy", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "PausedBy")
		}),
	}
}

// TimeReading draws values of any shape.
func TimeReading() *rapid.Generator[*message.TimeReading] {
	return rapid.Custom(func(t *rapid.T) *message.TimeReading {
		return DrawTimeReading(t, canonicaltest.Depth)
	})
}

// DrawTimeReading draws a value that nests freely for depth levels.
func DrawTimeReading(t *rapid.T, _ int) *message.TimeReading {
	return &message.TimeReading{
		Occupation: message.Occupation(rapid.Uint8Range(0, 5).Draw(t, "Occupation")),
		Relay:      canonicaltest.Text().Draw(t, "Relay"),
		Total:      rapid.Int64().Draw(t, "Total"),
		Recent:     rapid.Int64().Draw(t, "Recent"),
	}
}

// QueueReading draws values of any shape.
func QueueReading() *rapid.Generator[*message.QueueReading] {
	return rapid.Custom(func(t *rapid.T) *message.QueueReading {
		return DrawQueueReading(t, canonicaltest.Depth)
	})
}

// DrawQueueReading draws a value that nests freely for depth levels.
func DrawQueueReading(t *rapid.T, _ int) *message.QueueReading {
	return &message.QueueReading{
		Relay:   canonicaltest.Text().Draw(t, "Relay"),
		Batches: rapid.Uint64().Draw(t, "Batches"),
	}
}

// ConnectionReading draws values of any shape.
func ConnectionReading() *rapid.Generator[*message.ConnectionReading] {
	return rapid.Custom(func(t *rapid.T) *message.ConnectionReading {
		return DrawConnectionReading(t, canonicaltest.Depth)
	})
}

// DrawConnectionReading draws a value that nests freely for depth levels.
func DrawConnectionReading(t *rapid.T, depth int) *message.ConnectionReading {
	return &message.ConnectionReading{
		Fault: canonicaltest.Maybe(t, "Fault", depth > 0, func() *message.Fault {
			return DrawFault(t, depth-1)
		}),
		NextTry: canonicaltest.Pointer(t, "NextTry", true, func() int64 {
			return rapid.Int64().Draw(t, "NextTry")
		}),
	}
}

// BranchReading draws values of any shape.
func BranchReading() *rapid.Generator[*message.BranchReading] {
	return rapid.Custom(func(t *rapid.T) *message.BranchReading {
		return DrawBranchReading(t, canonicaltest.Depth)
	})
}

// DrawBranchReading draws a value that nests freely for depth levels.
func DrawBranchReading(t *rapid.T, _ int) *message.BranchReading {
	return &message.BranchReading{
		Name: canonicaltest.Text().Draw(t, "Name"),
		Live: rapid.Uint64().Draw(t, "Live"),
	}
}

// ErrorReading draws values of any shape.
func ErrorReading() *rapid.Generator[*message.ErrorReading] {
	return rapid.Custom(func(t *rapid.T) *message.ErrorReading {
		return DrawErrorReading(t, canonicaltest.Depth)
	})
}

// DrawErrorReading draws a value that nests freely for depth levels.
func DrawErrorReading(t *rapid.T, depth int) *message.ErrorReading {
	return &message.ErrorReading{
		Kind:     rapid.Uint8().Draw(t, "Kind"),
		Name:     canonicaltest.Text().Draw(t, "Name"),
		Event:    canonicaltest.Text().Draw(t, "Event"),
		Severity: rapid.Uint8().Draw(t, "Severity"),
		Fault:    *DrawFault(t, depth-1),
		Relay:    canonicaltest.Text().Draw(t, "Relay"),
		Count:    rapid.Uint64().Draw(t, "Count"),
		Rows:     rapid.Uint64().Draw(t, "Rows"),
		First:    rapid.Int64().Draw(t, "First"),
		Last:     rapid.Int64().Draw(t, "Last"),
	}
}

// Vitals draws values of any shape.
func Vitals() *rapid.Generator[*message.Vitals] {
	return rapid.Custom(func(t *rapid.T) *message.Vitals {
		return DrawVitals(t, canonicaltest.Depth)
	})
}

// DrawVitals draws a value that nests freely for depth levels.
func DrawVitals(t *rapid.T, _ int) *message.Vitals {
	return &message.Vitals{
		Version:     canonicaltest.Text().Draw(t, "Version"),
		Applied:     rapid.Uint64().Draw(t, "Applied"),
		Memory:      rapid.Uint64().Draw(t, "Memory"),
		MemoryLimit: rapid.Uint64().Draw(t, "MemoryLimit"),
	}
}

// CutOrder draws values of any shape.
func CutOrder() *rapid.Generator[*message.CutOrder] {
	return rapid.Custom(func(t *rapid.T) *message.CutOrder {
		return DrawCutOrder(t, canonicaltest.Depth)
	})
}

// DrawCutOrder draws a value that nests freely for depth levels.
func DrawCutOrder(t *rapid.T, depth int) *message.CutOrder {
	return &message.CutOrder{
		Cut:    canonicaltest.Text().Draw(t, "Cut"),
		Domain: canonicaltest.Text().Draw(t, "Domain"),
		Places: canonicaltest.List(t, "Places", 0, max(0, min(3, depth)), func() message.StatePlace {
			return *DrawStatePlace(t, depth-1)
		}),
		Pin: rapid.Bool().Draw(t, "Pin"),
		End: rapid.Bool().Draw(t, "End"),
	}
}

// CutReport draws values of any shape.
func CutReport() *rapid.Generator[*message.CutReport] {
	return rapid.Custom(func(t *rapid.T) *message.CutReport {
		return DrawCutReport(t, canonicaltest.Depth)
	})
}

// DrawCutReport draws a value that nests freely for depth levels.
func DrawCutReport(t *rapid.T, depth int) *message.CutReport {
	return &message.CutReport{
		Fault:    canonicaltest.Text().Draw(t, "Fault"),
		Dropped:  rapid.Uint64().Draw(t, "Dropped"),
		Rejected: rapid.Uint64().Draw(t, "Rejected"),
		Offsets: canonicaltest.List(t, "Offsets", 0, max(0, min(3, depth)), func() message.GroupOffset {
			return *DrawGroupOffset(t, depth-1)
		}),
		Waiting: rapid.Uint64().Draw(t, "Waiting"),
		Unsent:  rapid.Uint64().Draw(t, "Unsent"),
	}
}

// GroupOffset draws values of any shape.
func GroupOffset() *rapid.Generator[*message.GroupOffset] {
	return rapid.Custom(func(t *rapid.T) *message.GroupOffset {
		return DrawGroupOffset(t, canonicaltest.Depth)
	})
}

// DrawGroupOffset draws a value that nests freely for depth levels.
func DrawGroupOffset(t *rapid.T, _ int) *message.GroupOffset {
	return &message.GroupOffset{
		Ingestor:  canonicaltest.Text().Draw(t, "Ingestor"),
		Partition: rapid.Int32().Draw(t, "Partition"),
		Next:      rapid.Int64().Draw(t, "Next"),
		TopicID:   rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "TopicID"),
		Topic:     canonicaltest.Text().Draw(t, "Topic"),
	}
}

// CutQuestion draws values of any shape.
func CutQuestion() *rapid.Generator[*message.CutQuestion] {
	return rapid.Custom(func(t *rapid.T) *message.CutQuestion {
		return DrawCutQuestion(t, canonicaltest.Depth)
	})
}

// DrawCutQuestion draws a value that nests freely for depth levels.
func DrawCutQuestion(t *rapid.T, depth int) *message.CutQuestion {
	return &message.CutQuestion{
		Cut:    canonicaltest.Text().Draw(t, "Cut"),
		Place:  *DrawStatePlace(t, depth-1),
		Offset: rapid.Uint64().Draw(t, "Offset"),
	}
}

// ClientWord draws values of any shape.
func ClientWord() *rapid.Generator[message.ClientWord] {
	return rapid.Custom(func(t *rapid.T) message.ClientWord {
		return DrawClientWord(t, canonicaltest.Depth)
	})
}

// DrawClientWord draws a value that nests freely for depth levels.
func DrawClientWord(t *rapid.T, depth int) message.ClientWord {
	variants := 12
	switch rapid.IntRange(0, variants-1).Draw(t, "ClientWord") {
	case 0:
		return DrawHandleOpen(t, depth-1)
	case 1:
		return DrawHandleTerms(t, depth-1)
	case 2:
		return DrawHandleAdmission(t, depth-1)
	case 3:
		return DrawHandleSubmit(t, depth-1)
	case 4:
		return DrawHandleAdmitting(t, depth-1)
	case 5:
		return DrawHandleClear(t, depth-1)
	case 6:
		return DrawHandleOutcome(t, depth-1)
	case 7:
		return DrawHandleOutput(t, depth-1)
	case 8:
		return DrawHandleSettle(t, depth-1)
	case 9:
		return DrawHandleSettled(t, depth-1)
	case 10:
		return DrawHandleClose(t, depth-1)
	default:
		return DrawHandleEnded(t, depth-1)
	}
}
