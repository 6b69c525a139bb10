// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import (
	"nervix/generated/canonical"
	"nervix/generated/message/messagewire"
)

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Hello) Encode() ([]byte, error) {
	return canonical.Encode("Hello", messagewire.NewRootHello, v.ToWire)
}

// DecodeHello reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHello(data []byte) (*Hello, error) {
	v := new(Hello)
	if err := canonical.Decode("Hello", data, messagewire.ReadRootHello, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Hello) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Welcome) Encode() ([]byte, error) {
	return canonical.Encode("Welcome", messagewire.NewRootWelcome, v.ToWire)
}

// DecodeWelcome reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeWelcome(data []byte) (*Welcome, error) {
	v := new(Welcome)
	if err := canonical.Decode("Welcome", data, messagewire.ReadRootWelcome, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Welcome) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Reconnect) Encode() ([]byte, error) {
	return canonical.Encode("Reconnect", messagewire.NewRootReconnect, v.ToWire)
}

// DecodeReconnect reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReconnect(data []byte) (*Reconnect, error) {
	v := new(Reconnect)
	if err := canonical.Decode("Reconnect", data, messagewire.ReadRootReconnect, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Reconnect) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Refusal) Encode() ([]byte, error) {
	return canonical.Encode("Refusal", messagewire.NewRootRefusal, v.ToWire)
}

// DecodeRefusal reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRefusal(data []byte) (*Refusal, error) {
	v := new(Refusal)
	if err := canonical.Decode("Refusal", data, messagewire.ReadRootRefusal, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Refusal) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Process) Encode() ([]byte, error) {
	return canonical.Encode("Process", messagewire.NewRootProcess, v.ToWire)
}

// DecodeProcess reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProcess(data []byte) (*Process, error) {
	v := new(Process)
	if err := canonical.Decode("Process", data, messagewire.ReadRootProcess, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Process) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *GossipSummary) Encode() ([]byte, error) {
	return canonical.Encode("GossipSummary", messagewire.NewRootGossipSummary, v.ToWire)
}

// DecodeGossipSummary reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGossipSummary(data []byte) (*GossipSummary, error) {
	v := new(GossipSummary)
	if err := canonical.Decode("GossipSummary", data, messagewire.ReadRootGossipSummary, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *GossipSummary) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *GossipEntry) Encode() ([]byte, error) {
	return canonical.Encode("GossipEntry", messagewire.NewRootGossipEntry, v.ToWire)
}

// DecodeGossipEntry reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGossipEntry(data []byte) (*GossipEntry, error) {
	v := new(GossipEntry)
	if err := canonical.Decode("GossipEntry", data, messagewire.ReadRootGossipEntry, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *GossipEntry) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *GossipDelta) Encode() ([]byte, error) {
	return canonical.Encode("GossipDelta", messagewire.NewRootGossipDelta, v.ToWire)
}

// DecodeGossipDelta reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGossipDelta(data []byte) (*GossipDelta, error) {
	v := new(GossipDelta)
	if err := canonical.Decode("GossipDelta", data, messagewire.ReadRootGossipDelta, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *GossipDelta) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Gossip) Encode() ([]byte, error) {
	return canonical.Encode("Gossip", messagewire.NewRootGossip, v.ToWire)
}

// DecodeGossip reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGossip(data []byte) (*Gossip, error) {
	v := new(Gossip)
	if err := canonical.Decode("Gossip", data, messagewire.ReadRootGossip, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Gossip) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *GossipAnswer) Encode() ([]byte, error) {
	return canonical.Encode("GossipAnswer", messagewire.NewRootGossipAnswer, v.ToWire)
}

// DecodeGossipAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGossipAnswer(data []byte) (*GossipAnswer, error) {
	v := new(GossipAnswer)
	if err := canonical.Decode("GossipAnswer", data, messagewire.ReadRootGossipAnswer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *GossipAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *RaftMessage) Encode() ([]byte, error) {
	return canonical.Encode("RaftMessage", messagewire.NewRootRaftMessage, v.ToWire)
}

// DecodeRaftMessage reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRaftMessage(data []byte) (*RaftMessage, error) {
	v := new(RaftMessage)
	if err := canonical.Decode("RaftMessage", data, messagewire.ReadRootRaftMessage, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *RaftMessage) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *RaftMessages) Encode() ([]byte, error) {
	return canonical.Encode("RaftMessages", messagewire.NewRootRaftMessages, v.ToWire)
}

// DecodeRaftMessages reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRaftMessages(data []byte) (*RaftMessages, error) {
	v := new(RaftMessages)
	if err := canonical.Decode("RaftMessages", data, messagewire.ReadRootRaftMessages, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *RaftMessages) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *RaftRoute) Encode() ([]byte, error) {
	return canonical.Encode("RaftRoute", messagewire.NewRootRaftRoute, v.ToWire)
}

// DecodeRaftRoute reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRaftRoute(data []byte) (*RaftRoute, error) {
	v := new(RaftRoute)
	if err := canonical.Decode("RaftRoute", data, messagewire.ReadRootRaftRoute, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *RaftRoute) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Chunk) Encode() ([]byte, error) {
	return canonical.Encode("Chunk", messagewire.NewRootChunk, v.ToWire)
}

// DecodeChunk reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeChunk(data []byte) (*Chunk, error) {
	v := new(Chunk)
	if err := canonical.Decode("Chunk", data, messagewire.ReadRootChunk, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Chunk) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Receipt) Encode() ([]byte, error) {
	return canonical.Encode("Receipt", messagewire.NewRootReceipt, v.ToWire)
}

// DecodeReceipt reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReceipt(data []byte) (*Receipt, error) {
	v := new(Receipt)
	if err := canonical.Decode("Receipt", data, messagewire.ReadRootReceipt, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Receipt) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Content) Encode() ([]byte, error) {
	return canonical.Encode("Content", messagewire.NewRootContent, v.ToWire)
}

// DecodeContent reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeContent(data []byte) (*Content, error) {
	v := new(Content)
	if err := canonical.Decode("Content", data, messagewire.ReadRootContent, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Content) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ContentQuestion) Encode() ([]byte, error) {
	return canonical.Encode("ContentQuestion", messagewire.NewRootContentQuestion, v.ToWire)
}

// DecodeContentQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeContentQuestion(data []byte) (*ContentQuestion, error) {
	v := new(ContentQuestion)
	if err := canonical.Decode("ContentQuestion", data, messagewire.ReadRootContentQuestion, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ContentQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ContentStatus) Encode() ([]byte, error) {
	return canonical.Encode("ContentStatus", messagewire.NewRootContentStatus, v.ToWire)
}

// DecodeContentStatus reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeContentStatus(data []byte) (*ContentStatus, error) {
	v := new(ContentStatus)
	if err := canonical.Decode("ContentStatus", data, messagewire.ReadRootContentStatus, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ContentStatus) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ContentAnswer) Encode() ([]byte, error) {
	return canonical.Encode("ContentAnswer", messagewire.NewRootContentAnswer, v.ToWire)
}

// DecodeContentAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeContentAnswer(data []byte) (*ContentAnswer, error) {
	v := new(ContentAnswer)
	if err := canonical.Decode("ContentAnswer", data, messagewire.ReadRootContentAnswer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ContentAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
