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
func FuzzDecodeChunk(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*message.Chunk]{
		Clone:  (*message.Chunk).Clone,
		Decode: message.DecodeChunk,
		Draw:   messagetest.Chunk(),
		Encode: (*message.Chunk).Encode,
		Equal:  (*message.Chunk).Equal,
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
