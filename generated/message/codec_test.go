// Code generated from spec/ by go generate. DO NOT EDIT.

package message_test

import (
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.GossipSummary]{
			Clone:  (*message.GossipSummary).Clone,
			Decode: message.DecodeGossipSummary,
			Draw:   messagetest.GossipSummary(),
			Encode: (*message.GossipSummary).Encode,
			Equal:  (*message.GossipSummary).Equal,
		})
	})
	t.Run("GossipEntry", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.GossipEntry]{
			Clone:  (*message.GossipEntry).Clone,
			Decode: message.DecodeGossipEntry,
			Draw:   messagetest.GossipEntry(),
			Encode: (*message.GossipEntry).Encode,
			Equal:  (*message.GossipEntry).Equal,
		})
	})
	t.Run("GossipDelta", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.GossipDelta]{
			Clone:  (*message.GossipDelta).Clone,
			Decode: message.DecodeGossipDelta,
			Draw:   messagetest.GossipDelta(),
			Encode: (*message.GossipDelta).Encode,
			Equal:  (*message.GossipDelta).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ContentStatus]{
			Clone:  (*message.ContentStatus).Clone,
			Decode: message.DecodeContentStatus,
			Draw:   messagetest.ContentStatus(),
			Encode: (*message.ContentStatus).Encode,
			Equal:  (*message.ContentStatus).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Channel]{
			Clone:  (*message.Channel).Clone,
			Decode: message.DecodeChannel,
			Draw:   messagetest.Channel(),
			Encode: (*message.Channel).Encode,
			Equal:  (*message.Channel).Equal,
		})
	})
	t.Run("Stamp", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Stamp]{
			Clone:  (*message.Stamp).Clone,
			Decode: message.DecodeStamp,
			Draw:   messagetest.Stamp(),
			Encode: (*message.Stamp).Encode,
			Equal:  (*message.Stamp).Equal,
		})
	})
	t.Run("SourceLog", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.SourceLog]{
			Clone:  (*message.SourceLog).Clone,
			Decode: message.DecodeSourceLog,
			Draw:   messagetest.SourceLog(),
			Encode: (*message.SourceLog).Encode,
			Equal:  (*message.SourceLog).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Fault]{
			Clone:  (*message.Fault).Clone,
			Decode: message.DecodeFault,
			Draw:   messagetest.Fault(),
			Encode: (*message.Fault).Encode,
			Equal:  (*message.Fault).Equal,
		})
	})
	t.Run("FaultField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.FaultField]{
			Clone:  (*message.FaultField).Clone,
			Decode: message.DecodeFaultField,
			Draw:   messagetest.FaultField(),
			Encode: (*message.FaultField).Encode,
			Equal:  (*message.FaultField).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.FailedRows]{
			Clone:  (*message.FailedRows).Clone,
			Decode: message.DecodeFailedRows,
			Draw:   messagetest.FailedRows(),
			Encode: (*message.FailedRows).Encode,
			Equal:  (*message.FailedRows).Equal,
		})
	})
	t.Run("Outcomes", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Outcomes]{
			Clone:  (*message.Outcomes).Clone,
			Decode: message.DecodeOutcomes,
			Draw:   messagetest.Outcomes(),
			Encode: (*message.Outcomes).Encode,
			Equal:  (*message.Outcomes).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.AbandonedRows]{
			Clone:  (*message.AbandonedRows).Clone,
			Decode: message.DecodeAbandonedRows,
			Draw:   messagetest.AbandonedRows(),
			Encode: (*message.AbandonedRows).Encode,
			Equal:  (*message.AbandonedRows).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Passage]{
			Clone:  (*message.Passage).Clone,
			Decode: message.DecodePassage,
			Draw:   messagetest.Passage(),
			Encode: (*message.Passage).Encode,
			Equal:  (*message.Passage).Equal,
		})
	})
	t.Run("ListenerReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ListenerReading]{
			Clone:  (*message.ListenerReading).Clone,
			Decode: message.DecodeListenerReading,
			Draw:   messagetest.ListenerReading(),
			Encode: (*message.ListenerReading).Encode,
			Equal:  (*message.ListenerReading).Equal,
		})
	})
	t.Run("Barrier", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Barrier]{
			Clone:  (*message.Barrier).Clone,
			Decode: message.DecodeBarrier,
			Draw:   messagetest.Barrier(),
			Encode: (*message.Barrier).Encode,
			Equal:  (*message.Barrier).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.SourceProgress]{
			Clone:  (*message.SourceProgress).Clone,
			Decode: message.DecodeSourceProgress,
			Draw:   messagetest.SourceProgress(),
			Encode: (*message.SourceProgress).Encode,
			Equal:  (*message.SourceProgress).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Frontier]{
			Clone:  (*message.Frontier).Clone,
			Decode: message.DecodeFrontier,
			Draw:   messagetest.Frontier(),
			Encode: (*message.Frontier).Encode,
			Equal:  (*message.Frontier).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Pause]{
			Clone:  (*message.Pause).Clone,
			Decode: message.DecodePause,
			Draw:   messagetest.Pause(),
			Encode: (*message.Pause).Encode,
			Equal:  (*message.Pause).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Handover]{
			Clone:  (*message.Handover).Clone,
			Decode: message.DecodeHandover,
			Draw:   messagetest.Handover(),
			Encode: (*message.Handover).Encode,
			Equal:  (*message.Handover).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.EdgeReading]{
			Clone:  (*message.EdgeReading).Clone,
			Decode: message.DecodeEdgeReading,
			Draw:   messagetest.EdgeReading(),
			Encode: (*message.EdgeReading).Encode,
			Equal:  (*message.EdgeReading).Equal,
		})
	})
	t.Run("NodeReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.NodeReading]{
			Clone:  (*message.NodeReading).Clone,
			Decode: message.DecodeNodeReading,
			Draw:   messagetest.NodeReading(),
			Encode: (*message.NodeReading).Encode,
			Equal:  (*message.NodeReading).Equal,
		})
	})
	t.Run("Wait", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Wait]{
			Clone:  (*message.Wait).Clone,
			Decode: message.DecodeWait,
			Draw:   messagetest.Wait(),
			Encode: (*message.Wait).Encode,
			Equal:  (*message.Wait).Equal,
		})
	})
	t.Run("Viewer", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Viewer]{
			Clone:  (*message.Viewer).Clone,
			Decode: message.DecodeViewer,
			Draw:   messagetest.Viewer(),
			Encode: (*message.Viewer).Encode,
			Equal:  (*message.Viewer).Equal,
		})
	})
	t.Run("Trouble", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Trouble]{
			Clone:  (*message.Trouble).Clone,
			Decode: message.DecodeTrouble,
			Draw:   messagetest.Trouble(),
			Encode: (*message.Trouble).Encode,
			Equal:  (*message.Trouble).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Notice]{
			Clone:  (*message.Notice).Clone,
			Decode: message.DecodeNotice,
			Draw:   messagetest.Notice(),
			Encode: (*message.Notice).Encode,
			Equal:  (*message.Notice).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleOpen]{
			Clone:  (*message.HandleOpen).Clone,
			Decode: message.DecodeHandleOpen,
			Draw:   messagetest.HandleOpen(),
			Encode: (*message.HandleOpen).Encode,
			Equal:  (*message.HandleOpen).Equal,
		})
	})
	t.Run("HandleGrant", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleGrant]{
			Clone:  (*message.HandleGrant).Clone,
			Decode: message.DecodeHandleGrant,
			Draw:   messagetest.HandleGrant(),
			Encode: (*message.HandleGrant).Encode,
			Equal:  (*message.HandleGrant).Equal,
		})
	})
	t.Run("HandleField", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleField]{
			Clone:  (*message.HandleField).Clone,
			Decode: message.DecodeHandleField,
			Draw:   messagetest.HandleField(),
			Encode: (*message.HandleField).Encode,
			Equal:  (*message.HandleField).Equal,
		})
	})
	t.Run("HandleTerms", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleTerms]{
			Clone:  (*message.HandleTerms).Clone,
			Decode: message.DecodeHandleTerms,
			Draw:   messagetest.HandleTerms(),
			Encode: (*message.HandleTerms).Encode,
			Equal:  (*message.HandleTerms).Equal,
		})
	})
	t.Run("HandleAdmission", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleAdmission]{
			Clone:  (*message.HandleAdmission).Clone,
			Decode: message.DecodeHandleAdmission,
			Draw:   messagetest.HandleAdmission(),
			Encode: (*message.HandleAdmission).Encode,
			Equal:  (*message.HandleAdmission).Equal,
		})
	})
	t.Run("HandleSubmit", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleSubmit]{
			Clone:  (*message.HandleSubmit).Clone,
			Decode: message.DecodeHandleSubmit,
			Draw:   messagetest.HandleSubmit(),
			Encode: (*message.HandleSubmit).Encode,
			Equal:  (*message.HandleSubmit).Equal,
		})
	})
	t.Run("HandleAdmitting", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleAdmitting]{
			Clone:  (*message.HandleAdmitting).Clone,
			Decode: message.DecodeHandleAdmitting,
			Draw:   messagetest.HandleAdmitting(),
			Encode: (*message.HandleAdmitting).Encode,
			Equal:  (*message.HandleAdmitting).Equal,
		})
	})
	t.Run("HandleClear", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleClear]{
			Clone:  (*message.HandleClear).Clone,
			Decode: message.DecodeHandleClear,
			Draw:   messagetest.HandleClear(),
			Encode: (*message.HandleClear).Encode,
			Equal:  (*message.HandleClear).Equal,
		})
	})
	t.Run("HandleOutcome", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleOutcome]{
			Clone:  (*message.HandleOutcome).Clone,
			Decode: message.DecodeHandleOutcome,
			Draw:   messagetest.HandleOutcome(),
			Encode: (*message.HandleOutcome).Encode,
			Equal:  (*message.HandleOutcome).Equal,
		})
	})
	t.Run("HandleOutput", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleOutput]{
			Clone:  (*message.HandleOutput).Clone,
			Decode: message.DecodeHandleOutput,
			Draw:   messagetest.HandleOutput(),
			Encode: (*message.HandleOutput).Encode,
			Equal:  (*message.HandleOutput).Equal,
		})
	})
	t.Run("HandleSettle", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleSettle]{
			Clone:  (*message.HandleSettle).Clone,
			Decode: message.DecodeHandleSettle,
			Draw:   messagetest.HandleSettle(),
			Encode: (*message.HandleSettle).Encode,
			Equal:  (*message.HandleSettle).Equal,
		})
	})
	t.Run("HandleSettled", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleSettled]{
			Clone:  (*message.HandleSettled).Clone,
			Decode: message.DecodeHandleSettled,
			Draw:   messagetest.HandleSettled(),
			Encode: (*message.HandleSettled).Encode,
			Equal:  (*message.HandleSettled).Equal,
		})
	})
	t.Run("HandleClose", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleClose]{
			Clone:  (*message.HandleClose).Clone,
			Decode: message.DecodeHandleClose,
			Draw:   messagetest.HandleClose(),
			Encode: (*message.HandleClose).Encode,
			Equal:  (*message.HandleClose).Equal,
		})
	})
	t.Run("HandleEnded", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.HandleEnded]{
			Clone:  (*message.HandleEnded).Clone,
			Decode: message.DecodeHandleEnded,
			Draw:   messagetest.HandleEnded(),
			Encode: (*message.HandleEnded).Encode,
			Equal:  (*message.HandleEnded).Equal,
		})
	})
	t.Run("StatePlace", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.StatePlace]{
			Clone:  (*message.StatePlace).Clone,
			Decode: message.DecodeStatePlace,
			Draw:   messagetest.StatePlace(),
			Encode: (*message.StatePlace).Encode,
			Equal:  (*message.StatePlace).Equal,
		})
	})
	t.Run("StatePosition", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.StatePosition]{
			Clone:  (*message.StatePosition).Clone,
			Decode: message.DecodeStatePosition,
			Draw:   messagetest.StatePosition(),
			Encode: (*message.StatePosition).Encode,
			Equal:  (*message.StatePosition).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Activity]{
			Clone:  (*message.Activity).Clone,
			Decode: message.DecodeActivity,
			Draw:   messagetest.Activity(),
			Encode: (*message.Activity).Encode,
			Equal:  (*message.Activity).Equal,
		})
	})
	t.Run("TimeReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.TimeReading]{
			Clone:  (*message.TimeReading).Clone,
			Decode: message.DecodeTimeReading,
			Draw:   messagetest.TimeReading(),
			Encode: (*message.TimeReading).Encode,
			Equal:  (*message.TimeReading).Equal,
		})
	})
	t.Run("QueueReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.QueueReading]{
			Clone:  (*message.QueueReading).Clone,
			Decode: message.DecodeQueueReading,
			Draw:   messagetest.QueueReading(),
			Encode: (*message.QueueReading).Encode,
			Equal:  (*message.QueueReading).Equal,
		})
	})
	t.Run("ConnectionReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ConnectionReading]{
			Clone:  (*message.ConnectionReading).Clone,
			Decode: message.DecodeConnectionReading,
			Draw:   messagetest.ConnectionReading(),
			Encode: (*message.ConnectionReading).Encode,
			Equal:  (*message.ConnectionReading).Equal,
		})
	})
	t.Run("BranchReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.BranchReading]{
			Clone:  (*message.BranchReading).Clone,
			Decode: message.DecodeBranchReading,
			Draw:   messagetest.BranchReading(),
			Encode: (*message.BranchReading).Encode,
			Equal:  (*message.BranchReading).Equal,
		})
	})
	t.Run("ErrorReading", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.ErrorReading]{
			Clone:  (*message.ErrorReading).Clone,
			Decode: message.DecodeErrorReading,
			Draw:   messagetest.ErrorReading(),
			Encode: (*message.ErrorReading).Encode,
			Equal:  (*message.ErrorReading).Equal,
		})
	})
	t.Run("Vitals", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.Vitals]{
			Clone:  (*message.Vitals).Clone,
			Decode: message.DecodeVitals,
			Draw:   messagetest.Vitals(),
			Encode: (*message.Vitals).Encode,
			Equal:  (*message.Vitals).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*message.GroupOffset]{
			Clone:  (*message.GroupOffset).Clone,
			Decode: message.DecodeGroupOffset,
			Draw:   messagetest.GroupOffset(),
			Encode: (*message.GroupOffset).Encode,
			Equal:  (*message.GroupOffset).Equal,
		})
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
		canonicaltest.RoundTrip(t, canonicaltest.Codec[message.ClientWord]{
			Clone:  message.CloneClientWord,
			Decode: message.DecodeClientWord,
			Draw:   messagetest.ClientWord(),
			Encode: message.EncodeClientWord,
			Equal:  message.EqualClientWord,
		})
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
