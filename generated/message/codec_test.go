// Code generated from spec/ by go generate. DO NOT EDIT.

package message_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/message"
	"nervix/generated/message/messagetest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Hello", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Hello]{
			Clone:  (*message.Hello).Clone,
			Decode: message.DecodeHello,
			Draw:   messagetest.Hello(),
			Encode: (*message.Hello).Encode,
			Equal:  (*message.Hello).Equal,
		})
	})
	t.Run("Welcome", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Welcome]{
			Clone:  (*message.Welcome).Clone,
			Decode: message.DecodeWelcome,
			Draw:   messagetest.Welcome(),
			Encode: (*message.Welcome).Encode,
			Equal:  (*message.Welcome).Equal,
		})
	})
	t.Run("Reconnect", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Reconnect]{
			Clone:  (*message.Reconnect).Clone,
			Decode: message.DecodeReconnect,
			Draw:   messagetest.Reconnect(),
			Encode: (*message.Reconnect).Encode,
			Equal:  (*message.Reconnect).Equal,
		})
	})
	t.Run("Refusal", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Refusal]{
			Clone:  (*message.Refusal).Clone,
			Decode: message.DecodeRefusal,
			Draw:   messagetest.Refusal(),
			Encode: (*message.Refusal).Encode,
			Equal:  (*message.Refusal).Equal,
		})
	})
	t.Run("Process", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Process]{
			Clone:  (*message.Process).Clone,
			Decode: message.DecodeProcess,
			Draw:   messagetest.Process(),
			Encode: (*message.Process).Encode,
			Equal:  (*message.Process).Equal,
		})
	})
	t.Run("GossipSummary", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.GossipSummary(), canonical.SizeOf(3, 1), message.GossipSummaryToWire, message.GossipSummaryFromWire, (*message.GossipSummary).Equal, (*message.GossipSummary).Clone))
	})
	t.Run("GossipEntry", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.GossipEntry(), canonical.SizeOf(2, 2), message.GossipEntryToWire, message.GossipEntryFromWire, (*message.GossipEntry).Equal, (*message.GossipEntry).Clone))
	})
	t.Run("GossipDelta", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.GossipDelta(), canonical.SizeOf(2, 2), message.GossipDeltaToWire, message.GossipDeltaFromWire, (*message.GossipDelta).Equal, (*message.GossipDelta).Clone))
	})
	t.Run("Gossip", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Gossip]{
			Clone:  (*message.Gossip).Clone,
			Decode: message.DecodeGossip,
			Draw:   messagetest.Gossip(),
			Encode: (*message.Gossip).Encode,
			Equal:  (*message.Gossip).Equal,
		})
	})
	t.Run("GossipAnswer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.GossipAnswer]{
			Clone:  (*message.GossipAnswer).Clone,
			Decode: message.DecodeGossipAnswer,
			Draw:   messagetest.GossipAnswer(),
			Encode: (*message.GossipAnswer).Encode,
			Equal:  (*message.GossipAnswer).Equal,
		})
	})
	t.Run("RaftMessage", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.RaftMessage]{
			Clone:  (*message.RaftMessage).Clone,
			Decode: message.DecodeRaftMessage,
			Draw:   messagetest.RaftMessage(),
			Encode: (*message.RaftMessage).Encode,
			Equal:  (*message.RaftMessage).Equal,
		})
	})
	t.Run("RaftMessages", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.RaftMessages]{
			Clone:  (*message.RaftMessages).Clone,
			Decode: message.DecodeRaftMessages,
			Draw:   messagetest.RaftMessages(),
			Encode: (*message.RaftMessages).Encode,
			Equal:  (*message.RaftMessages).Equal,
		})
	})
	t.Run("RaftRoute", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.RaftRoute]{
			Clone:  (*message.RaftRoute).Clone,
			Decode: message.DecodeRaftRoute,
			Draw:   messagetest.RaftRoute(),
			Encode: (*message.RaftRoute).Encode,
			Equal:  (*message.RaftRoute).Equal,
		})
	})
	t.Run("Chunk", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Chunk]{
			Clone:  (*message.Chunk).Clone,
			Decode: message.DecodeChunk,
			Draw:   messagetest.Chunk(),
			Encode: (*message.Chunk).Encode,
			Equal:  (*message.Chunk).Equal,
		})
	})
	t.Run("Receipt", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Receipt]{
			Clone:  (*message.Receipt).Clone,
			Decode: message.DecodeReceipt,
			Draw:   messagetest.Receipt(),
			Encode: (*message.Receipt).Encode,
			Equal:  (*message.Receipt).Equal,
		})
	})
	t.Run("Content", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Content]{
			Clone:  (*message.Content).Clone,
			Decode: message.DecodeContent,
			Draw:   messagetest.Content(),
			Encode: (*message.Content).Encode,
			Equal:  (*message.Content).Equal,
		})
	})
	t.Run("ContentQuestion", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ContentQuestion]{
			Clone:  (*message.ContentQuestion).Clone,
			Decode: message.DecodeContentQuestion,
			Draw:   messagetest.ContentQuestion(),
			Encode: (*message.ContentQuestion).Encode,
			Equal:  (*message.ContentQuestion).Equal,
		})
	})
	t.Run("ContentStatus", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.ContentStatus(), canonical.SizeOf(1, 1), message.ContentStatusToWire, message.ContentStatusFromWire, (*message.ContentStatus).Equal, (*message.ContentStatus).Clone))
	})
	t.Run("ContentAnswer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ContentAnswer]{
			Clone:  (*message.ContentAnswer).Clone,
			Decode: message.DecodeContentAnswer,
			Draw:   messagetest.ContentAnswer(),
			Encode: (*message.ContentAnswer).Encode,
			Equal:  (*message.ContentAnswer).Equal,
		})
	})
	t.Run("Channel", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Channel(), canonical.SizeOf(1, 2), message.ChannelToWire, message.ChannelFromWire, (*message.Channel).Equal, (*message.Channel).Clone))
	})
	t.Run("Stamp", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Stamp(), canonical.SizeOf(1, 1), message.StampToWire, message.StampFromWire, (*message.Stamp).Equal, (*message.Stamp).Clone))
	})
	t.Run("SourceLog", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.SourceLog(), canonical.SizeOf(3, 0), message.SourceLogToWire, message.SourceLogFromWire, (*message.SourceLog).Equal, (*message.SourceLog).Clone))
	})
	t.Run("Offer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Offer]{
			Clone:  (*message.Offer).Clone,
			Decode: message.DecodeOffer,
			Draw:   messagetest.Offer(),
			Encode: (*message.Offer).Encode,
			Equal:  (*message.Offer).Equal,
		})
	})
	t.Run("Fault", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Fault(), canonical.SizeOf(0, 6), message.FaultToWire, message.FaultFromWire, (*message.Fault).Equal, (*message.Fault).Clone))
	})
	t.Run("FaultField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.FaultField(), canonical.SizeOf(0, 2), message.FaultFieldToWire, message.FaultFieldFromWire, (*message.FaultField).Equal, (*message.FaultField).Clone))
	})
	t.Run("Verdict", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Verdict]{
			Clone:  (*message.Verdict).Clone,
			Decode: message.DecodeVerdict,
			Draw:   messagetest.Verdict(),
			Encode: (*message.Verdict).Encode,
			Equal:  (*message.Verdict).Equal,
		})
	})
	t.Run("FailedRows", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.FailedRows(), canonical.SizeOf(0, 2), message.FailedRowsToWire, message.FailedRowsFromWire, (*message.FailedRows).Equal, (*message.FailedRows).Clone))
	})
	t.Run("Outcomes", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Outcomes(), canonical.SizeOf(1, 2), message.OutcomesToWire, message.OutcomesFromWire, (*message.Outcomes).Equal, (*message.Outcomes).Clone))
	})
	t.Run("Report", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Report]{
			Clone:  (*message.Report).Clone,
			Decode: message.DecodeReport,
			Draw:   messagetest.Report(),
			Encode: (*message.Report).Encode,
			Equal:  (*message.Report).Equal,
		})
	})
	t.Run("AbandonedRows", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.AbandonedRows(), canonical.SizeOf(1, 1), message.AbandonedRowsToWire, message.AbandonedRowsFromWire, (*message.AbandonedRows).Equal, (*message.AbandonedRows).Clone))
	})
	t.Run("ReportAnswer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ReportAnswer]{
			Clone:  (*message.ReportAnswer).Clone,
			Decode: message.DecodeReportAnswer,
			Draw:   messagetest.ReportAnswer(),
			Encode: (*message.ReportAnswer).Encode,
			Equal:  (*message.ReportAnswer).Equal,
		})
	})
	t.Run("Interests", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Interests]{
			Clone:  (*message.Interests).Clone,
			Decode: message.DecodeInterests,
			Draw:   messagetest.Interests(),
			Encode: (*message.Interests).Encode,
			Equal:  (*message.Interests).Equal,
		})
	})
	t.Run("Passage", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Passage(), canonical.SizeOf(0, 3), message.PassageToWire, message.PassageFromWire, (*message.Passage).Equal, (*message.Passage).Clone))
	})
	t.Run("ListenerReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.ListenerReading(), canonical.SizeOf(3, 2), message.ListenerReadingToWire, message.ListenerReadingFromWire, (*message.ListenerReading).Equal, (*message.ListenerReading).Clone))
	})
	t.Run("SourceReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.SourceReading(), canonical.SizeOf(3, 1), message.SourceReadingToWire, message.SourceReadingFromWire, (*message.SourceReading).Equal, (*message.SourceReading).Clone))
	})
	t.Run("SourceLatest", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.SourceLatest(), canonical.SizeOf(2, 0), message.SourceLatestToWire, message.SourceLatestFromWire, (*message.SourceLatest).Equal, (*message.SourceLatest).Clone))
	})
	t.Run("SourcePause", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.SourcePause(), canonical.SizeOf(1, 1), message.SourcePauseToWire, message.SourcePauseFromWire, (*message.SourcePause).Equal, (*message.SourcePause).Clone))
	})
	t.Run("SideProbe", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.SideProbe(), canonical.SizeOf(1, 4), message.SideProbeToWire, message.SideProbeFromWire, (*message.SideProbe).Equal, (*message.SideProbe).Clone))
	})
	t.Run("Barrier", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Barrier(), canonical.SizeOf(4, 4), message.BarrierToWire, message.BarrierFromWire, (*message.Barrier).Equal, (*message.Barrier).Clone))
	})
	t.Run("Probe", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Probe]{
			Clone:  (*message.Probe).Clone,
			Decode: message.DecodeProbe,
			Draw:   messagetest.Probe(),
			Encode: (*message.Probe).Encode,
			Equal:  (*message.Probe).Equal,
		})
	})
	t.Run("ProbeAnswer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ProbeAnswer]{
			Clone:  (*message.ProbeAnswer).Clone,
			Decode: message.DecodeProbeAnswer,
			Draw:   messagetest.ProbeAnswer(),
			Encode: (*message.ProbeAnswer).Encode,
			Equal:  (*message.ProbeAnswer).Equal,
		})
	})
	t.Run("SourceProgress", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.SourceProgress(), canonical.SizeOf(5, 1), message.SourceProgressToWire, message.SourceProgressFromWire, (*message.SourceProgress).Equal, (*message.SourceProgress).Clone))
	})
	t.Run("Progresses", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Progresses]{
			Clone:  (*message.Progresses).Clone,
			Decode: message.DecodeProgresses,
			Draw:   messagetest.Progresses(),
			Encode: (*message.Progresses).Encode,
			Equal:  (*message.Progresses).Equal,
		})
	})
	t.Run("BranchQuestion", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.BranchQuestion]{
			Clone:  (*message.BranchQuestion).Clone,
			Decode: message.DecodeBranchQuestion,
			Draw:   messagetest.BranchQuestion(),
			Encode: (*message.BranchQuestion).Encode,
			Equal:  (*message.BranchQuestion).Equal,
		})
	})
	t.Run("BranchAnswer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.BranchAnswer]{
			Clone:  (*message.BranchAnswer).Clone,
			Decode: message.DecodeBranchAnswer,
			Draw:   messagetest.BranchAnswer(),
			Encode: (*message.BranchAnswer).Encode,
			Equal:  (*message.BranchAnswer).Equal,
		})
	})
	t.Run("Subject", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Subject]{
			Clone:  (*message.Subject).Clone,
			Decode: message.DecodeSubject,
			Draw:   messagetest.Subject(),
			Encode: (*message.Subject).Encode,
			Equal:  (*message.Subject).Equal,
		})
	})
	t.Run("Moves", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Moves]{
			Clone:  (*message.Moves).Clone,
			Decode: message.DecodeMoves,
			Draw:   messagetest.Moves(),
			Encode: (*message.Moves).Encode,
			Equal:  (*message.Moves).Equal,
		})
	})
	t.Run("Roll", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Roll]{
			Clone:  (*message.Roll).Clone,
			Decode: message.DecodeRoll,
			Draw:   messagetest.Roll(),
			Encode: (*message.Roll).Encode,
			Equal:  (*message.Roll).Equal,
		})
	})
	t.Run("Attendance", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Attendance]{
			Clone:  (*message.Attendance).Clone,
			Decode: message.DecodeAttendance,
			Draw:   messagetest.Attendance(),
			Encode: (*message.Attendance).Encode,
			Equal:  (*message.Attendance).Equal,
		})
	})
	t.Run("Frontier", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Frontier(), canonical.SizeOf(2, 1), message.FrontierToWire, message.FrontierFromWire, (*message.Frontier).Equal, (*message.Frontier).Clone))
	})
	t.Run("ClockProgress", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ClockProgress]{
			Clone:  (*message.ClockProgress).Clone,
			Decode: message.DecodeClockProgress,
			Draw:   messagetest.ClockProgress(),
			Encode: (*message.ClockProgress).Encode,
			Equal:  (*message.ClockProgress).Equal,
		})
	})
	t.Run("ClockReceipt", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ClockReceipt]{
			Clone:  (*message.ClockReceipt).Clone,
			Decode: message.DecodeClockReceipt,
			Draw:   messagetest.ClockReceipt(),
			Encode: (*message.ClockReceipt).Encode,
			Equal:  (*message.ClockReceipt).Equal,
		})
	})
	t.Run("Pause", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Pause(), canonical.SizeOf(3, 5), message.PauseToWire, message.PauseFromWire, (*message.Pause).Equal, (*message.Pause).Clone))
	})
	t.Run("Order", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Order]{
			Clone:  (*message.Order).Clone,
			Decode: message.DecodeOrder,
			Draw:   messagetest.Order(),
			Encode: (*message.Order).Encode,
			Equal:  (*message.Order).Equal,
		})
	})
	t.Run("Handover", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Handover(), canonical.SizeOf(6, 1), message.HandoverToWire, message.HandoverFromWire, (*message.Handover).Equal, (*message.Handover).Clone))
	})
	t.Run("Compliance", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Compliance]{
			Clone:  (*message.Compliance).Clone,
			Decode: message.DecodeCompliance,
			Draw:   messagetest.Compliance(),
			Encode: (*message.Compliance).Encode,
			Equal:  (*message.Compliance).Equal,
		})
	})
	t.Run("Departure", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Departure]{
			Clone:  (*message.Departure).Clone,
			Decode: message.DecodeDeparture,
			Draw:   messagetest.Departure(),
			Encode: (*message.Departure).Encode,
			Equal:  (*message.Departure).Equal,
		})
	})
	t.Run("DepartureStatus", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.DepartureStatus]{
			Clone:  (*message.DepartureStatus).Clone,
			Decode: message.DecodeDepartureStatus,
			Draw:   messagetest.DepartureStatus(),
			Encode: (*message.DepartureStatus).Encode,
			Equal:  (*message.DepartureStatus).Equal,
		})
	})
	t.Run("Question", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Question]{
			Clone:  (*message.Question).Clone,
			Decode: message.DecodeQuestion,
			Draw:   messagetest.Question(),
			Encode: (*message.Question).Encode,
			Equal:  (*message.Question).Equal,
		})
	})
	t.Run("EdgeReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.EdgeReading(), canonical.SizeOf(3, 2), message.EdgeReadingToWire, message.EdgeReadingFromWire, (*message.EdgeReading).Equal, (*message.EdgeReading).Clone))
	})
	t.Run("NodeReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.NodeReading(), canonical.SizeOf(7, 7), message.NodeReadingToWire, message.NodeReadingFromWire, (*message.NodeReading).Equal, (*message.NodeReading).Clone))
	})
	t.Run("LagReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.LagReading(), canonical.SizeOf(2, 0), message.LagReadingToWire, message.LagReadingFromWire, (*message.LagReading).Equal, (*message.LagReading).Clone))
	})
	t.Run("FactReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.FactReading(), canonical.SizeOf(0, 2), message.FactReadingToWire, message.FactReadingFromWire, (*message.FactReading).Equal, (*message.FactReading).Clone))
	})
	t.Run("DropReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.DropReading(), canonical.SizeOf(3, 1), message.DropReadingToWire, message.DropReadingFromWire, (*message.DropReading).Equal, (*message.DropReading).Clone))
	})
	t.Run("WindowReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.WindowReading(), canonical.SizeOf(5, 0), message.WindowReadingToWire, message.WindowReadingFromWire, (*message.WindowReading).Equal, (*message.WindowReading).Clone))
	})
	t.Run("JoinReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.JoinReading(), canonical.SizeOf(10, 2), message.JoinReadingToWire, message.JoinReadingFromWire, (*message.JoinReading).Equal, (*message.JoinReading).Clone))
	})
	t.Run("LookupReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.LookupReading(), canonical.SizeOf(4, 0), message.LookupReadingToWire, message.LookupReadingFromWire, (*message.LookupReading).Equal, (*message.LookupReading).Clone))
	})
	t.Run("Wait", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Wait(), canonical.SizeOf(1, 5), message.WaitToWire, message.WaitFromWire, (*message.Wait).Equal, (*message.Wait).Clone))
	})
	t.Run("Viewer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Viewer(), canonical.SizeOf(1, 4), message.ViewerToWire, message.ViewerFromWire, (*message.Viewer).Equal, (*message.Viewer).Clone))
	})
	t.Run("Trouble", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Trouble(), canonical.SizeOf(0, 2), message.TroubleToWire, message.TroubleFromWire, (*message.Trouble).Equal, (*message.Trouble).Clone))
	})
	t.Run("Readings", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Readings]{
			Clone:  (*message.Readings).Clone,
			Decode: message.DecodeReadings,
			Draw:   messagetest.Readings(),
			Encode: (*message.Readings).Encode,
			Equal:  (*message.Readings).Equal,
		})
	})
	t.Run("Notice", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Notice(), canonical.SizeOf(3, 3), message.NoticeToWire, message.NoticeFromWire, (*message.Notice).Equal, (*message.Notice).Clone))
	})
	t.Run("Notices", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Notices]{
			Clone:  (*message.Notices).Clone,
			Decode: message.DecodeNotices,
			Draw:   messagetest.Notices(),
			Encode: (*message.Notices).Encode,
			Equal:  (*message.Notices).Equal,
		})
	})
	t.Run("PipeOpening", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.PipeOpening]{
			Clone:  (*message.PipeOpening).Clone,
			Decode: message.DecodePipeOpening,
			Draw:   messagetest.PipeOpening(),
			Encode: (*message.PipeOpening).Encode,
			Equal:  (*message.PipeOpening).Equal,
		})
	})
	t.Run("PipePiece", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.PipePiece]{
			Clone:  (*message.PipePiece).Clone,
			Decode: message.DecodePipePiece,
			Draw:   messagetest.PipePiece(),
			Encode: (*message.PipePiece).Encode,
			Equal:  (*message.PipePiece).Equal,
		})
	})
	t.Run("ClientOpening", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ClientOpening]{
			Clone:  (*message.ClientOpening).Clone,
			Decode: message.DecodeClientOpening,
			Draw:   messagetest.ClientOpening(),
			Encode: (*message.ClientOpening).Encode,
			Equal:  (*message.ClientOpening).Equal,
		})
	})
	t.Run("ClientFrame", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ClientFrame]{
			Clone:  (*message.ClientFrame).Clone,
			Decode: message.DecodeClientFrame,
			Draw:   messagetest.ClientFrame(),
			Encode: (*message.ClientFrame).Encode,
			Equal:  (*message.ClientFrame).Equal,
		})
	})
	t.Run("HandleOpen", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleOpen(), canonical.SizeOf(1, 5), message.HandleOpenToWire, message.HandleOpenFromWire, (*message.HandleOpen).Equal, (*message.HandleOpen).Clone))
	})
	t.Run("HandleGrant", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleGrant(), canonical.SizeOf(2, 1), message.HandleGrantToWire, message.HandleGrantFromWire, (*message.HandleGrant).Equal, (*message.HandleGrant).Clone))
	})
	t.Run("HandleField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleField(), canonical.SizeOf(1, 3), message.HandleFieldToWire, message.HandleFieldFromWire, (*message.HandleField).Equal, (*message.HandleField).Clone))
	})
	t.Run("HandleTerms", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleTerms(), canonical.SizeOf(8, 2), message.HandleTermsToWire, message.HandleTermsFromWire, (*message.HandleTerms).Equal, (*message.HandleTerms).Clone))
	})
	t.Run("HandleAdmission", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleAdmission(), canonical.SizeOf(1, 0), message.HandleAdmissionToWire, message.HandleAdmissionFromWire, (*message.HandleAdmission).Equal, (*message.HandleAdmission).Clone))
	})
	t.Run("HandleSubmit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleSubmit(), canonical.SizeOf(4, 0), message.HandleSubmitToWire, message.HandleSubmitFromWire, (*message.HandleSubmit).Equal, (*message.HandleSubmit).Clone))
	})
	t.Run("HandleAdmitting", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleAdmitting(), canonical.SizeOf(1, 0), message.HandleAdmittingToWire, message.HandleAdmittingFromWire, (*message.HandleAdmitting).Equal, (*message.HandleAdmitting).Clone))
	})
	t.Run("HandleClear", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleClear(), canonical.SizeOf(1, 0), message.HandleClearToWire, message.HandleClearFromWire, (*message.HandleClear).Equal, (*message.HandleClear).Clone))
	})
	t.Run("HandleOutcome", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleOutcome(), canonical.SizeOf(2, 2), message.HandleOutcomeToWire, message.HandleOutcomeFromWire, (*message.HandleOutcome).Equal, (*message.HandleOutcome).Clone))
	})
	t.Run("HandleOutput", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleOutput(), canonical.SizeOf(4, 2), message.HandleOutputToWire, message.HandleOutputFromWire, (*message.HandleOutput).Equal, (*message.HandleOutput).Clone))
	})
	t.Run("HandleSettle", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleSettle(), canonical.SizeOf(3, 1), message.HandleSettleToWire, message.HandleSettleFromWire, (*message.HandleSettle).Equal, (*message.HandleSettle).Clone))
	})
	t.Run("HandleSettled", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleSettled(), canonical.SizeOf(2, 0), message.HandleSettledToWire, message.HandleSettledFromWire, (*message.HandleSettled).Equal, (*message.HandleSettled).Clone))
	})
	t.Run("HandleClose", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleClose(), canonical.SizeOf(1, 0), message.HandleCloseToWire, message.HandleCloseFromWire, (*message.HandleClose).Equal, (*message.HandleClose).Clone))
	})
	t.Run("HandleEnded", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.HandleEnded(), canonical.SizeOf(1, 1), message.HandleEndedToWire, message.HandleEndedFromWire, (*message.HandleEnded).Equal, (*message.HandleEnded).Clone))
	})
	t.Run("StatePlace", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.StatePlace(), canonical.SizeOf(0, 3), message.StatePlaceToWire, message.StatePlaceFromWire, (*message.StatePlace).Equal, (*message.StatePlace).Clone))
	})
	t.Run("StatePosition", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.StatePosition(), canonical.SizeOf(2, 0), message.StatePositionToWire, message.StatePositionFromWire, (*message.StatePosition).Equal, (*message.StatePosition).Clone))
	})
	t.Run("StatePiece", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.StatePiece]{
			Clone:  (*message.StatePiece).Clone,
			Decode: message.DecodeStatePiece,
			Draw:   messagetest.StatePiece(),
			Encode: (*message.StatePiece).Encode,
			Equal:  (*message.StatePiece).Equal,
		})
	})
	t.Run("StateWrite", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.StateWrite]{
			Clone:  (*message.StateWrite).Clone,
			Decode: message.DecodeStateWrite,
			Draw:   messagetest.StateWrite(),
			Encode: (*message.StateWrite).Encode,
			Equal:  (*message.StateWrite).Equal,
		})
	})
	t.Run("StateQuestion", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.StateQuestion]{
			Clone:  (*message.StateQuestion).Clone,
			Decode: message.DecodeStateQuestion,
			Draw:   messagetest.StateQuestion(),
			Encode: (*message.StateQuestion).Encode,
			Equal:  (*message.StateQuestion).Equal,
		})
	})
	t.Run("StateAnswer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.StateAnswer]{
			Clone:  (*message.StateAnswer).Clone,
			Decode: message.DecodeStateAnswer,
			Draw:   messagetest.StateAnswer(),
			Encode: (*message.StateAnswer).Encode,
			Equal:  (*message.StateAnswer).Equal,
		})
	})
	t.Run("Applied", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Applied]{
			Clone:  (*message.Applied).Clone,
			Decode: message.DecodeApplied,
			Draw:   messagetest.Applied(),
			Encode: (*message.Applied).Encode,
			Equal:  (*message.Applied).Equal,
		})
	})
	t.Run("Activity", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Activity(), canonical.SizeOf(2, 7), message.ActivityToWire, message.ActivityFromWire, (*message.Activity).Equal, (*message.Activity).Clone))
	})
	t.Run("TimeReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.TimeReading(), canonical.SizeOf(3, 1), message.TimeReadingToWire, message.TimeReadingFromWire, (*message.TimeReading).Equal, (*message.TimeReading).Clone))
	})
	t.Run("QueueReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.QueueReading(), canonical.SizeOf(1, 1), message.QueueReadingToWire, message.QueueReadingFromWire, (*message.QueueReading).Equal, (*message.QueueReading).Clone))
	})
	t.Run("ConnectionReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.ConnectionReading(), canonical.SizeOf(2, 1), message.ConnectionReadingToWire, message.ConnectionReadingFromWire, (*message.ConnectionReading).Equal, (*message.ConnectionReading).Clone))
	})
	t.Run("BranchReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.BranchReading(), canonical.SizeOf(1, 1), message.BranchReadingToWire, message.BranchReadingFromWire, (*message.BranchReading).Equal, (*message.BranchReading).Clone))
	})
	t.Run("ErrorReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.ErrorReading(), canonical.SizeOf(5, 4), message.ErrorReadingToWire, message.ErrorReadingFromWire, (*message.ErrorReading).Equal, (*message.ErrorReading).Clone))
	})
	t.Run("Vitals", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.Vitals(), canonical.SizeOf(3, 1), message.VitalsToWire, message.VitalsFromWire, (*message.Vitals).Equal, (*message.Vitals).Clone))
	})
	t.Run("CutOrder", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.CutOrder]{
			Clone:  (*message.CutOrder).Clone,
			Decode: message.DecodeCutOrder,
			Draw:   messagetest.CutOrder(),
			Encode: (*message.CutOrder).Encode,
			Equal:  (*message.CutOrder).Equal,
		})
	})
	t.Run("CutReport", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.CutReport]{
			Clone:  (*message.CutReport).Clone,
			Decode: message.DecodeCutReport,
			Draw:   messagetest.CutReport(),
			Encode: (*message.CutReport).Encode,
			Equal:  (*message.CutReport).Equal,
		})
	})
	t.Run("GroupOffset", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(messagetest.GroupOffset(), canonical.SizeOf(2, 3), message.GroupOffsetToWire, message.GroupOffsetFromWire, (*message.GroupOffset).Equal, (*message.GroupOffset).Clone))
	})
	t.Run("CutQuestion", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.CutQuestion]{
			Clone:  (*message.CutQuestion).Clone,
			Decode: message.DecodeCutQuestion,
			Draw:   messagetest.CutQuestion(),
			Encode: (*message.CutQuestion).Encode,
			Equal:  (*message.CutQuestion).Equal,
		})
	})
	t.Run("ClientWord", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(messagetest.ClientWord(), message.ClientWordToWire, message.ClientWordFromWire, message.EqualClientWord, message.CloneClientWord))
	})
}
func FuzzDecodeHello(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Hello]{
		Clone:  (*message.Hello).Clone,
		Decode: message.DecodeHello,
		Draw:   messagetest.Hello(),
		Encode: (*message.Hello).Encode,
		Equal:  (*message.Hello).Equal,
	})
}
func FuzzDecodeWelcome(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Welcome]{
		Clone:  (*message.Welcome).Clone,
		Decode: message.DecodeWelcome,
		Draw:   messagetest.Welcome(),
		Encode: (*message.Welcome).Encode,
		Equal:  (*message.Welcome).Equal,
	})
}
func FuzzDecodeReconnect(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Reconnect]{
		Clone:  (*message.Reconnect).Clone,
		Decode: message.DecodeReconnect,
		Draw:   messagetest.Reconnect(),
		Encode: (*message.Reconnect).Encode,
		Equal:  (*message.Reconnect).Equal,
	})
}
func FuzzDecodeRefusal(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Refusal]{
		Clone:  (*message.Refusal).Clone,
		Decode: message.DecodeRefusal,
		Draw:   messagetest.Refusal(),
		Encode: (*message.Refusal).Encode,
		Equal:  (*message.Refusal).Equal,
	})
}
func FuzzDecodeGossipAnswer(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.GossipAnswer]{
		Clone:  (*message.GossipAnswer).Clone,
		Decode: message.DecodeGossipAnswer,
		Draw:   messagetest.GossipAnswer(),
		Encode: (*message.GossipAnswer).Encode,
		Equal:  (*message.GossipAnswer).Equal,
	})
}
func FuzzDecodeRaftMessages(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.RaftMessages]{
		Clone:  (*message.RaftMessages).Clone,
		Decode: message.DecodeRaftMessages,
		Draw:   messagetest.RaftMessages(),
		Encode: (*message.RaftMessages).Encode,
		Equal:  (*message.RaftMessages).Equal,
	})
}
func FuzzDecodeRaftRoute(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.RaftRoute]{
		Clone:  (*message.RaftRoute).Clone,
		Decode: message.DecodeRaftRoute,
		Draw:   messagetest.RaftRoute(),
		Encode: (*message.RaftRoute).Encode,
		Equal:  (*message.RaftRoute).Equal,
	})
}
func FuzzDecodeReceipt(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Receipt]{
		Clone:  (*message.Receipt).Clone,
		Decode: message.DecodeReceipt,
		Draw:   messagetest.Receipt(),
		Encode: (*message.Receipt).Encode,
		Equal:  (*message.Receipt).Equal,
	})
}
func FuzzDecodeContentQuestion(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ContentQuestion]{
		Clone:  (*message.ContentQuestion).Clone,
		Decode: message.DecodeContentQuestion,
		Draw:   messagetest.ContentQuestion(),
		Encode: (*message.ContentQuestion).Encode,
		Equal:  (*message.ContentQuestion).Equal,
	})
}
func FuzzDecodeContentAnswer(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ContentAnswer]{
		Clone:  (*message.ContentAnswer).Clone,
		Decode: message.DecodeContentAnswer,
		Draw:   messagetest.ContentAnswer(),
		Encode: (*message.ContentAnswer).Encode,
		Equal:  (*message.ContentAnswer).Equal,
	})
}
func FuzzDecodeOffer(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Offer]{
		Clone:  (*message.Offer).Clone,
		Decode: message.DecodeOffer,
		Draw:   messagetest.Offer(),
		Encode: (*message.Offer).Encode,
		Equal:  (*message.Offer).Equal,
	})
}
func FuzzDecodeVerdict(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Verdict]{
		Clone:  (*message.Verdict).Clone,
		Decode: message.DecodeVerdict,
		Draw:   messagetest.Verdict(),
		Encode: (*message.Verdict).Encode,
		Equal:  (*message.Verdict).Equal,
	})
}
func FuzzDecodeReport(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Report]{
		Clone:  (*message.Report).Clone,
		Decode: message.DecodeReport,
		Draw:   messagetest.Report(),
		Encode: (*message.Report).Encode,
		Equal:  (*message.Report).Equal,
	})
}
func FuzzDecodeReportAnswer(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ReportAnswer]{
		Clone:  (*message.ReportAnswer).Clone,
		Decode: message.DecodeReportAnswer,
		Draw:   messagetest.ReportAnswer(),
		Encode: (*message.ReportAnswer).Encode,
		Equal:  (*message.ReportAnswer).Equal,
	})
}
func FuzzDecodeInterests(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Interests]{
		Clone:  (*message.Interests).Clone,
		Decode: message.DecodeInterests,
		Draw:   messagetest.Interests(),
		Encode: (*message.Interests).Encode,
		Equal:  (*message.Interests).Equal,
	})
}
func FuzzDecodeProbe(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Probe]{
		Clone:  (*message.Probe).Clone,
		Decode: message.DecodeProbe,
		Draw:   messagetest.Probe(),
		Encode: (*message.Probe).Encode,
		Equal:  (*message.Probe).Equal,
	})
}
func FuzzDecodeProbeAnswer(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ProbeAnswer]{
		Clone:  (*message.ProbeAnswer).Clone,
		Decode: message.DecodeProbeAnswer,
		Draw:   messagetest.ProbeAnswer(),
		Encode: (*message.ProbeAnswer).Encode,
		Equal:  (*message.ProbeAnswer).Equal,
	})
}
func FuzzDecodeProgresses(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Progresses]{
		Clone:  (*message.Progresses).Clone,
		Decode: message.DecodeProgresses,
		Draw:   messagetest.Progresses(),
		Encode: (*message.Progresses).Encode,
		Equal:  (*message.Progresses).Equal,
	})
}
func FuzzDecodeBranchQuestion(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.BranchQuestion]{
		Clone:  (*message.BranchQuestion).Clone,
		Decode: message.DecodeBranchQuestion,
		Draw:   messagetest.BranchQuestion(),
		Encode: (*message.BranchQuestion).Encode,
		Equal:  (*message.BranchQuestion).Equal,
	})
}
func FuzzDecodeBranchAnswer(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.BranchAnswer]{
		Clone:  (*message.BranchAnswer).Clone,
		Decode: message.DecodeBranchAnswer,
		Draw:   messagetest.BranchAnswer(),
		Encode: (*message.BranchAnswer).Encode,
		Equal:  (*message.BranchAnswer).Equal,
	})
}
func FuzzDecodeSubject(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Subject]{
		Clone:  (*message.Subject).Clone,
		Decode: message.DecodeSubject,
		Draw:   messagetest.Subject(),
		Encode: (*message.Subject).Encode,
		Equal:  (*message.Subject).Equal,
	})
}
func FuzzDecodeMoves(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Moves]{
		Clone:  (*message.Moves).Clone,
		Decode: message.DecodeMoves,
		Draw:   messagetest.Moves(),
		Encode: (*message.Moves).Encode,
		Equal:  (*message.Moves).Equal,
	})
}
func FuzzDecodeRoll(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Roll]{
		Clone:  (*message.Roll).Clone,
		Decode: message.DecodeRoll,
		Draw:   messagetest.Roll(),
		Encode: (*message.Roll).Encode,
		Equal:  (*message.Roll).Equal,
	})
}
func FuzzDecodeAttendance(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Attendance]{
		Clone:  (*message.Attendance).Clone,
		Decode: message.DecodeAttendance,
		Draw:   messagetest.Attendance(),
		Encode: (*message.Attendance).Encode,
		Equal:  (*message.Attendance).Equal,
	})
}
func FuzzDecodeClockProgress(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ClockProgress]{
		Clone:  (*message.ClockProgress).Clone,
		Decode: message.DecodeClockProgress,
		Draw:   messagetest.ClockProgress(),
		Encode: (*message.ClockProgress).Encode,
		Equal:  (*message.ClockProgress).Equal,
	})
}
func FuzzDecodeClockReceipt(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ClockReceipt]{
		Clone:  (*message.ClockReceipt).Clone,
		Decode: message.DecodeClockReceipt,
		Draw:   messagetest.ClockReceipt(),
		Encode: (*message.ClockReceipt).Encode,
		Equal:  (*message.ClockReceipt).Equal,
	})
}
func FuzzDecodeOrder(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Order]{
		Clone:  (*message.Order).Clone,
		Decode: message.DecodeOrder,
		Draw:   messagetest.Order(),
		Encode: (*message.Order).Encode,
		Equal:  (*message.Order).Equal,
	})
}
func FuzzDecodeCompliance(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Compliance]{
		Clone:  (*message.Compliance).Clone,
		Decode: message.DecodeCompliance,
		Draw:   messagetest.Compliance(),
		Encode: (*message.Compliance).Encode,
		Equal:  (*message.Compliance).Equal,
	})
}
func FuzzDecodeDeparture(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Departure]{
		Clone:  (*message.Departure).Clone,
		Decode: message.DecodeDeparture,
		Draw:   messagetest.Departure(),
		Encode: (*message.Departure).Encode,
		Equal:  (*message.Departure).Equal,
	})
}
func FuzzDecodeDepartureStatus(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.DepartureStatus]{
		Clone:  (*message.DepartureStatus).Clone,
		Decode: message.DecodeDepartureStatus,
		Draw:   messagetest.DepartureStatus(),
		Encode: (*message.DepartureStatus).Encode,
		Equal:  (*message.DepartureStatus).Equal,
	})
}
func FuzzDecodeQuestion(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Question]{
		Clone:  (*message.Question).Clone,
		Decode: message.DecodeQuestion,
		Draw:   messagetest.Question(),
		Encode: (*message.Question).Encode,
		Equal:  (*message.Question).Equal,
	})
}
func FuzzDecodeReadings(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Readings]{
		Clone:  (*message.Readings).Clone,
		Decode: message.DecodeReadings,
		Draw:   messagetest.Readings(),
		Encode: (*message.Readings).Encode,
		Equal:  (*message.Readings).Equal,
	})
}
func FuzzDecodeNotices(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Notices]{
		Clone:  (*message.Notices).Clone,
		Decode: message.DecodeNotices,
		Draw:   messagetest.Notices(),
		Encode: (*message.Notices).Encode,
		Equal:  (*message.Notices).Equal,
	})
}
func FuzzDecodePipeOpening(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.PipeOpening]{
		Clone:  (*message.PipeOpening).Clone,
		Decode: message.DecodePipeOpening,
		Draw:   messagetest.PipeOpening(),
		Encode: (*message.PipeOpening).Encode,
		Equal:  (*message.PipeOpening).Equal,
	})
}
func FuzzDecodePipePiece(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.PipePiece]{
		Clone:  (*message.PipePiece).Clone,
		Decode: message.DecodePipePiece,
		Draw:   messagetest.PipePiece(),
		Encode: (*message.PipePiece).Encode,
		Equal:  (*message.PipePiece).Equal,
	})
}
func FuzzDecodeClientOpening(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ClientOpening]{
		Clone:  (*message.ClientOpening).Clone,
		Decode: message.DecodeClientOpening,
		Draw:   messagetest.ClientOpening(),
		Encode: (*message.ClientOpening).Encode,
		Equal:  (*message.ClientOpening).Equal,
	})
}
func FuzzDecodeClientFrame(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.ClientFrame]{
		Clone:  (*message.ClientFrame).Clone,
		Decode: message.DecodeClientFrame,
		Draw:   messagetest.ClientFrame(),
		Encode: (*message.ClientFrame).Encode,
		Equal:  (*message.ClientFrame).Equal,
	})
}
func FuzzDecodeStateWrite(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.StateWrite]{
		Clone:  (*message.StateWrite).Clone,
		Decode: message.DecodeStateWrite,
		Draw:   messagetest.StateWrite(),
		Encode: (*message.StateWrite).Encode,
		Equal:  (*message.StateWrite).Equal,
	})
}
func FuzzDecodeStateQuestion(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.StateQuestion]{
		Clone:  (*message.StateQuestion).Clone,
		Decode: message.DecodeStateQuestion,
		Draw:   messagetest.StateQuestion(),
		Encode: (*message.StateQuestion).Encode,
		Equal:  (*message.StateQuestion).Equal,
	})
}
func FuzzDecodeStateAnswer(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.StateAnswer]{
		Clone:  (*message.StateAnswer).Clone,
		Decode: message.DecodeStateAnswer,
		Draw:   messagetest.StateAnswer(),
		Encode: (*message.StateAnswer).Encode,
		Equal:  (*message.StateAnswer).Equal,
	})
}
func FuzzDecodeApplied(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Applied]{
		Clone:  (*message.Applied).Clone,
		Decode: message.DecodeApplied,
		Draw:   messagetest.Applied(),
		Encode: (*message.Applied).Encode,
		Equal:  (*message.Applied).Equal,
	})
}
func FuzzDecodeCutOrder(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.CutOrder]{
		Clone:  (*message.CutOrder).Clone,
		Decode: message.DecodeCutOrder,
		Draw:   messagetest.CutOrder(),
		Encode: (*message.CutOrder).Encode,
		Equal:  (*message.CutOrder).Equal,
	})
}
func FuzzDecodeCutReport(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.CutReport]{
		Clone:  (*message.CutReport).Clone,
		Decode: message.DecodeCutReport,
		Draw:   messagetest.CutReport(),
		Encode: (*message.CutReport).Encode,
		Equal:  (*message.CutReport).Equal,
	})
}
func FuzzDecodeCutQuestion(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.CutQuestion]{
		Clone:  (*message.CutQuestion).Clone,
		Decode: message.DecodeCutQuestion,
		Draw:   messagetest.CutQuestion(),
		Encode: (*message.CutQuestion).Encode,
		Equal:  (*message.CutQuestion).Equal,
	})
}
