// Code generated from spec/ by go generate. DO NOT EDIT.

package messagetest

import (
	"nervix/generated/canonical/canonicaltest"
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
