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

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Channel) Encode() ([]byte, error) {
	return canonical.Encode("Channel", messagewire.NewRootChannel, v.ToWire)
}

// DecodeChannel reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeChannel(data []byte) (*Channel, error) {
	v := new(Channel)
	if err := canonical.Decode("Channel", data, messagewire.ReadRootChannel, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Channel) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Stamp) Encode() ([]byte, error) {
	return canonical.Encode("Stamp", messagewire.NewRootStamp, v.ToWire)
}

// DecodeStamp reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStamp(data []byte) (*Stamp, error) {
	v := new(Stamp)
	if err := canonical.Decode("Stamp", data, messagewire.ReadRootStamp, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Stamp) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *SourceLog) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 0)
	if v.Opened != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *SourceLog) Encode() ([]byte, error) {
	return canonical.Encode("SourceLog", canonical.Root[messagewire.SourceLog](v.WireSize()), v.ToWire)
}

// DecodeSourceLog reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSourceLog(data []byte) (*SourceLog, error) {
	v := new(SourceLog)
	if err := canonical.Decode("SourceLog", data, messagewire.ReadRootSourceLog, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *SourceLog) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Offer) Encode() ([]byte, error) {
	return canonical.Encode("Offer", messagewire.NewRootOffer, v.ToWire)
}

// DecodeOffer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOffer(data []byte) (*Offer, error) {
	v := new(Offer)
	if err := canonical.Decode("Offer", data, messagewire.ReadRootOffer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Offer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Fault) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 3)
	if v.Hint != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if len(v.Fields) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if len(v.Causes) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Fault) Encode() ([]byte, error) {
	return canonical.Encode("Fault", canonical.Root[messagewire.Fault](v.WireSize()), v.ToWire)
}

// DecodeFault reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeFault(data []byte) (*Fault, error) {
	v := new(Fault)
	if err := canonical.Decode("Fault", data, messagewire.ReadRootFault, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Fault) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *FaultField) Encode() ([]byte, error) {
	return canonical.Encode("FaultField", messagewire.NewRootFaultField, v.ToWire)
}

// DecodeFaultField reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeFaultField(data []byte) (*FaultField, error) {
	v := new(FaultField)
	if err := canonical.Decode("FaultField", data, messagewire.ReadRootFaultField, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *FaultField) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Verdict) Encode() ([]byte, error) {
	return canonical.Encode("Verdict", messagewire.NewRootVerdict, v.ToWire)
}

// DecodeVerdict reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeVerdict(data []byte) (*Verdict, error) {
	v := new(Verdict)
	if err := canonical.Decode("Verdict", data, messagewire.ReadRootVerdict, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Verdict) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *FailedRows) Encode() ([]byte, error) {
	return canonical.Encode("FailedRows", messagewire.NewRootFailedRows, v.ToWire)
}

// DecodeFailedRows reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeFailedRows(data []byte) (*FailedRows, error) {
	v := new(FailedRows)
	if err := canonical.Decode("FailedRows", data, messagewire.ReadRootFailedRows, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *FailedRows) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Outcomes) Encode() ([]byte, error) {
	return canonical.Encode("Outcomes", messagewire.NewRootOutcomes, v.ToWire)
}

// DecodeOutcomes reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOutcomes(data []byte) (*Outcomes, error) {
	v := new(Outcomes)
	if err := canonical.Decode("Outcomes", data, messagewire.ReadRootOutcomes, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Outcomes) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Report) Encode() ([]byte, error) {
	return canonical.Encode("Report", messagewire.NewRootReport, v.ToWire)
}

// DecodeReport reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReport(data []byte) (*Report, error) {
	v := new(Report)
	if err := canonical.Decode("Report", data, messagewire.ReadRootReport, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Report) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *AbandonedRows) Encode() ([]byte, error) {
	return canonical.Encode("AbandonedRows", messagewire.NewRootAbandonedRows, v.ToWire)
}

// DecodeAbandonedRows reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeAbandonedRows(data []byte) (*AbandonedRows, error) {
	v := new(AbandonedRows)
	if err := canonical.Decode("AbandonedRows", data, messagewire.ReadRootAbandonedRows, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *AbandonedRows) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ReportAnswer) Encode() ([]byte, error) {
	return canonical.Encode("ReportAnswer", messagewire.NewRootReportAnswer, v.ToWire)
}

// DecodeReportAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReportAnswer(data []byte) (*ReportAnswer, error) {
	v := new(ReportAnswer)
	if err := canonical.Decode("ReportAnswer", data, messagewire.ReadRootReportAnswer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ReportAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Interests) Encode() ([]byte, error) {
	return canonical.Encode("Interests", messagewire.NewRootInterests, v.ToWire)
}

// DecodeInterests reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeInterests(data []byte) (*Interests, error) {
	v := new(Interests)
	if err := canonical.Decode("Interests", data, messagewire.ReadRootInterests, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Interests) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Passage) Encode() ([]byte, error) {
	return canonical.Encode("Passage", messagewire.NewRootPassage, v.ToWire)
}

// DecodePassage reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePassage(data []byte) (*Passage, error) {
	v := new(Passage)
	if err := canonical.Decode("Passage", data, messagewire.ReadRootPassage, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Passage) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ListenerReading) Encode() ([]byte, error) {
	return canonical.Encode("ListenerReading", messagewire.NewRootListenerReading, v.ToWire)
}

// DecodeListenerReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeListenerReading(data []byte) (*ListenerReading, error) {
	v := new(ListenerReading)
	if err := canonical.Decode("ListenerReading", data, messagewire.ReadRootListenerReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ListenerReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Barrier) Encode() ([]byte, error) {
	return canonical.Encode("Barrier", messagewire.NewRootBarrier, v.ToWire)
}

// DecodeBarrier reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeBarrier(data []byte) (*Barrier, error) {
	v := new(Barrier)
	if err := canonical.Decode("Barrier", data, messagewire.ReadRootBarrier, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Barrier) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Probe) Encode() ([]byte, error) {
	return canonical.Encode("Probe", messagewire.NewRootProbe, v.ToWire)
}

// DecodeProbe reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProbe(data []byte) (*Probe, error) {
	v := new(Probe)
	if err := canonical.Decode("Probe", data, messagewire.ReadRootProbe, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Probe) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ProbeAnswer) Encode() ([]byte, error) {
	return canonical.Encode("ProbeAnswer", messagewire.NewRootProbeAnswer, v.ToWire)
}

// DecodeProbeAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProbeAnswer(data []byte) (*ProbeAnswer, error) {
	v := new(ProbeAnswer)
	if err := canonical.Decode("ProbeAnswer", data, messagewire.ReadRootProbeAnswer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ProbeAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *SourceProgress) Encode() ([]byte, error) {
	return canonical.Encode("SourceProgress", messagewire.NewRootSourceProgress, v.ToWire)
}

// DecodeSourceProgress reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSourceProgress(data []byte) (*SourceProgress, error) {
	v := new(SourceProgress)
	if err := canonical.Decode("SourceProgress", data, messagewire.ReadRootSourceProgress, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *SourceProgress) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Progresses) Encode() ([]byte, error) {
	return canonical.Encode("Progresses", messagewire.NewRootProgresses, v.ToWire)
}

// DecodeProgresses reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProgresses(data []byte) (*Progresses, error) {
	v := new(Progresses)
	if err := canonical.Decode("Progresses", data, messagewire.ReadRootProgresses, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Progresses) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *BranchQuestion) Encode() ([]byte, error) {
	return canonical.Encode("BranchQuestion", messagewire.NewRootBranchQuestion, v.ToWire)
}

// DecodeBranchQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeBranchQuestion(data []byte) (*BranchQuestion, error) {
	v := new(BranchQuestion)
	if err := canonical.Decode("BranchQuestion", data, messagewire.ReadRootBranchQuestion, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *BranchQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *BranchAnswer) Encode() ([]byte, error) {
	return canonical.Encode("BranchAnswer", messagewire.NewRootBranchAnswer, v.ToWire)
}

// DecodeBranchAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeBranchAnswer(data []byte) (*BranchAnswer, error) {
	v := new(BranchAnswer)
	if err := canonical.Decode("BranchAnswer", data, messagewire.ReadRootBranchAnswer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *BranchAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Subject) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 1)
	if v.Topic != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Subject) Encode() ([]byte, error) {
	return canonical.Encode("Subject", canonical.Root[messagewire.Subject](v.WireSize()), v.ToWire)
}

// DecodeSubject reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSubject(data []byte) (*Subject, error) {
	v := new(Subject)
	if err := canonical.Decode("Subject", data, messagewire.ReadRootSubject, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Subject) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Moves) Encode() ([]byte, error) {
	return canonical.Encode("Moves", messagewire.NewRootMoves, v.ToWire)
}

// DecodeMoves reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeMoves(data []byte) (*Moves, error) {
	v := new(Moves)
	if err := canonical.Decode("Moves", data, messagewire.ReadRootMoves, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Moves) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Roll) Encode() ([]byte, error) {
	return canonical.Encode("Roll", messagewire.NewRootRoll, v.ToWire)
}

// DecodeRoll reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRoll(data []byte) (*Roll, error) {
	v := new(Roll)
	if err := canonical.Decode("Roll", data, messagewire.ReadRootRoll, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Roll) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Attendance) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 0)
	if len(v.Stuck) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 1))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Attendance) Encode() ([]byte, error) {
	return canonical.Encode("Attendance", canonical.Root[messagewire.Attendance](v.WireSize()), v.ToWire)
}

// DecodeAttendance reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeAttendance(data []byte) (*Attendance, error) {
	v := new(Attendance)
	if err := canonical.Decode("Attendance", data, messagewire.ReadRootAttendance, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Attendance) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Frontier) Encode() ([]byte, error) {
	return canonical.Encode("Frontier", messagewire.NewRootFrontier, v.ToWire)
}

// DecodeFrontier reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeFrontier(data []byte) (*Frontier, error) {
	v := new(Frontier)
	if err := canonical.Decode("Frontier", data, messagewire.ReadRootFrontier, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Frontier) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClockProgress) Encode() ([]byte, error) {
	return canonical.Encode("ClockProgress", messagewire.NewRootClockProgress, v.ToWire)
}

// DecodeClockProgress reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClockProgress(data []byte) (*ClockProgress, error) {
	v := new(ClockProgress)
	if err := canonical.Decode("ClockProgress", data, messagewire.ReadRootClockProgress, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ClockProgress) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClockReceipt) Encode() ([]byte, error) {
	return canonical.Encode("ClockReceipt", messagewire.NewRootClockReceipt, v.ToWire)
}

// DecodeClockReceipt reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClockReceipt(data []byte) (*ClockReceipt, error) {
	v := new(ClockReceipt)
	if err := canonical.Decode("ClockReceipt", data, messagewire.ReadRootClockReceipt, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ClockReceipt) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Pause) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 3)
	if v.Handoff {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if v.Limit != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Pause) Encode() ([]byte, error) {
	return canonical.Encode("Pause", canonical.Root[messagewire.Pause](v.WireSize()), v.ToWire)
}

// DecodePause reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePause(data []byte) (*Pause, error) {
	v := new(Pause)
	if err := canonical.Decode("Pause", data, messagewire.ReadRootPause, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Pause) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Order) WireSize() canonical.Size {
	size := canonical.SizeOf(6, 2)
	if v.Detach {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Order) Encode() ([]byte, error) {
	return canonical.Encode("Order", canonical.Root[messagewire.Order](v.WireSize()), v.ToWire)
}

// DecodeOrder reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOrder(data []byte) (*Order, error) {
	v := new(Order)
	if err := canonical.Decode("Order", data, messagewire.ReadRootOrder, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Order) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Handover) Encode() ([]byte, error) {
	return canonical.Encode("Handover", messagewire.NewRootHandover, v.ToWire)
}

// DecodeHandover reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandover(data []byte) (*Handover, error) {
	v := new(Handover)
	if err := canonical.Decode("Handover", data, messagewire.ReadRootHandover, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Handover) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Compliance) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 2)
	if v.Phase != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Compliance) Encode() ([]byte, error) {
	return canonical.Encode("Compliance", canonical.Root[messagewire.Compliance](v.WireSize()), v.ToWire)
}

// DecodeCompliance reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCompliance(data []byte) (*Compliance, error) {
	v := new(Compliance)
	if err := canonical.Decode("Compliance", data, messagewire.ReadRootCompliance, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Compliance) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Departure) Encode() ([]byte, error) {
	return canonical.Encode("Departure", messagewire.NewRootDeparture, v.ToWire)
}

// DecodeDeparture reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeDeparture(data []byte) (*Departure, error) {
	v := new(Departure)
	if err := canonical.Decode("Departure", data, messagewire.ReadRootDeparture, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Departure) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *DepartureStatus) Encode() ([]byte, error) {
	return canonical.Encode("DepartureStatus", messagewire.NewRootDepartureStatus, v.ToWire)
}

// DecodeDepartureStatus reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeDepartureStatus(data []byte) (*DepartureStatus, error) {
	v := new(DepartureStatus)
	if err := canonical.Decode("DepartureStatus", data, messagewire.ReadRootDepartureStatus, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *DepartureStatus) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Question) Encode() ([]byte, error) {
	return canonical.Encode("Question", messagewire.NewRootQuestion, v.ToWire)
}

// DecodeQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeQuestion(data []byte) (*Question, error) {
	v := new(Question)
	if err := canonical.Decode("Question", data, messagewire.ReadRootQuestion, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Question) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *EdgeReading) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Rows != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if v.Bytes != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *EdgeReading) Encode() ([]byte, error) {
	return canonical.Encode("EdgeReading", canonical.Root[messagewire.EdgeReading](v.WireSize()), v.ToWire)
}

// DecodeEdgeReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeEdgeReading(data []byte) (*EdgeReading, error) {
	v := new(EdgeReading)
	if err := canonical.Decode("EdgeReading", data, messagewire.ReadRootEdgeReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *EdgeReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *NodeReading) WireSize() canonical.Size {
	size := canonical.SizeOf(4, 2)
	if v.Waiting != 0 {
		size = canonical.Reach(size, canonical.SizeOf(5, 0))
	}
	if v.Activity != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if v.Late != 0 {
		size = canonical.Reach(size, canonical.SizeOf(6, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *NodeReading) Encode() ([]byte, error) {
	return canonical.Encode("NodeReading", canonical.Root[messagewire.NodeReading](v.WireSize()), v.ToWire)
}

// DecodeNodeReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeNodeReading(data []byte) (*NodeReading, error) {
	v := new(NodeReading)
	if err := canonical.Decode("NodeReading", data, messagewire.ReadRootNodeReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *NodeReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Wait) Encode() ([]byte, error) {
	return canonical.Encode("Wait", messagewire.NewRootWait, v.ToWire)
}

// DecodeWait reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeWait(data []byte) (*Wait, error) {
	v := new(Wait)
	if err := canonical.Decode("Wait", data, messagewire.ReadRootWait, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Wait) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Viewer) Encode() ([]byte, error) {
	return canonical.Encode("Viewer", messagewire.NewRootViewer, v.ToWire)
}

// DecodeViewer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeViewer(data []byte) (*Viewer, error) {
	v := new(Viewer)
	if err := canonical.Decode("Viewer", data, messagewire.ReadRootViewer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Viewer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Trouble) Encode() ([]byte, error) {
	return canonical.Encode("Trouble", messagewire.NewRootTrouble, v.ToWire)
}

// DecodeTrouble reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTrouble(data []byte) (*Trouble, error) {
	v := new(Trouble)
	if err := canonical.Decode("Trouble", data, messagewire.ReadRootTrouble, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Trouble) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Readings) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 5)
	if v.Topic != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if len(v.Branches) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	if len(v.Errors) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	if v.Vitals != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Readings) Encode() ([]byte, error) {
	return canonical.Encode("Readings", canonical.Root[messagewire.Readings](v.WireSize()), v.ToWire)
}

// DecodeReadings reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReadings(data []byte) (*Readings, error) {
	v := new(Readings)
	if err := canonical.Decode("Readings", data, messagewire.ReadRootReadings, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Readings) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Notice) Encode() ([]byte, error) {
	return canonical.Encode("Notice", messagewire.NewRootNotice, v.ToWire)
}

// DecodeNotice reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeNotice(data []byte) (*Notice, error) {
	v := new(Notice)
	if err := canonical.Decode("Notice", data, messagewire.ReadRootNotice, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Notice) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Notices) Encode() ([]byte, error) {
	return canonical.Encode("Notices", messagewire.NewRootNotices, v.ToWire)
}

// DecodeNotices reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeNotices(data []byte) (*Notices, error) {
	v := new(Notices)
	if err := canonical.Decode("Notices", data, messagewire.ReadRootNotices, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Notices) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *PipeOpening) Encode() ([]byte, error) {
	return canonical.Encode("PipeOpening", messagewire.NewRootPipeOpening, v.ToWire)
}

// DecodePipeOpening reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePipeOpening(data []byte) (*PipeOpening, error) {
	v := new(PipeOpening)
	if err := canonical.Decode("PipeOpening", data, messagewire.ReadRootPipeOpening, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *PipeOpening) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *PipePiece) Encode() ([]byte, error) {
	return canonical.Encode("PipePiece", messagewire.NewRootPipePiece, v.ToWire)
}

// DecodePipePiece reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePipePiece(data []byte) (*PipePiece, error) {
	v := new(PipePiece)
	if err := canonical.Decode("PipePiece", data, messagewire.ReadRootPipePiece, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *PipePiece) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClientOpening) Encode() ([]byte, error) {
	return canonical.Encode("ClientOpening", messagewire.NewRootClientOpening, v.ToWire)
}

// DecodeClientOpening reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClientOpening(data []byte) (*ClientOpening, error) {
	v := new(ClientOpening)
	if err := canonical.Decode("ClientOpening", data, messagewire.ReadRootClientOpening, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ClientOpening) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClientFrame) Encode() ([]byte, error) {
	return canonical.Encode("ClientFrame", messagewire.NewRootClientFrame, v.ToWire)
}

// DecodeClientFrame reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClientFrame(data []byte) (*ClientFrame, error) {
	v := new(ClientFrame)
	if err := canonical.Decode("ClientFrame", data, messagewire.ReadRootClientFrame, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ClientFrame) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleOpen) Encode() ([]byte, error) {
	return canonical.Encode("HandleOpen", messagewire.NewRootHandleOpen, v.ToWire)
}

// DecodeHandleOpen reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleOpen(data []byte) (*HandleOpen, error) {
	v := new(HandleOpen)
	if err := canonical.Decode("HandleOpen", data, messagewire.ReadRootHandleOpen, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleOpen) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleGrant) Encode() ([]byte, error) {
	return canonical.Encode("HandleGrant", messagewire.NewRootHandleGrant, v.ToWire)
}

// DecodeHandleGrant reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleGrant(data []byte) (*HandleGrant, error) {
	v := new(HandleGrant)
	if err := canonical.Decode("HandleGrant", data, messagewire.ReadRootHandleGrant, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleGrant) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleField) Encode() ([]byte, error) {
	return canonical.Encode("HandleField", messagewire.NewRootHandleField, v.ToWire)
}

// DecodeHandleField reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleField(data []byte) (*HandleField, error) {
	v := new(HandleField)
	if err := canonical.Decode("HandleField", data, messagewire.ReadRootHandleField, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleField) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleTerms) Encode() ([]byte, error) {
	return canonical.Encode("HandleTerms", messagewire.NewRootHandleTerms, v.ToWire)
}

// DecodeHandleTerms reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleTerms(data []byte) (*HandleTerms, error) {
	v := new(HandleTerms)
	if err := canonical.Decode("HandleTerms", data, messagewire.ReadRootHandleTerms, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleTerms) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleAdmission) Encode() ([]byte, error) {
	return canonical.Encode("HandleAdmission", messagewire.NewRootHandleAdmission, v.ToWire)
}

// DecodeHandleAdmission reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleAdmission(data []byte) (*HandleAdmission, error) {
	v := new(HandleAdmission)
	if err := canonical.Decode("HandleAdmission", data, messagewire.ReadRootHandleAdmission, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleAdmission) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleSubmit) Encode() ([]byte, error) {
	return canonical.Encode("HandleSubmit", messagewire.NewRootHandleSubmit, v.ToWire)
}

// DecodeHandleSubmit reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleSubmit(data []byte) (*HandleSubmit, error) {
	v := new(HandleSubmit)
	if err := canonical.Decode("HandleSubmit", data, messagewire.ReadRootHandleSubmit, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleSubmit) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleAdmitting) Encode() ([]byte, error) {
	return canonical.Encode("HandleAdmitting", messagewire.NewRootHandleAdmitting, v.ToWire)
}

// DecodeHandleAdmitting reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleAdmitting(data []byte) (*HandleAdmitting, error) {
	v := new(HandleAdmitting)
	if err := canonical.Decode("HandleAdmitting", data, messagewire.ReadRootHandleAdmitting, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleAdmitting) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleClear) Encode() ([]byte, error) {
	return canonical.Encode("HandleClear", messagewire.NewRootHandleClear, v.ToWire)
}

// DecodeHandleClear reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleClear(data []byte) (*HandleClear, error) {
	v := new(HandleClear)
	if err := canonical.Decode("HandleClear", data, messagewire.ReadRootHandleClear, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleClear) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleOutcome) Encode() ([]byte, error) {
	return canonical.Encode("HandleOutcome", messagewire.NewRootHandleOutcome, v.ToWire)
}

// DecodeHandleOutcome reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleOutcome(data []byte) (*HandleOutcome, error) {
	v := new(HandleOutcome)
	if err := canonical.Decode("HandleOutcome", data, messagewire.ReadRootHandleOutcome, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleOutcome) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleOutput) Encode() ([]byte, error) {
	return canonical.Encode("HandleOutput", messagewire.NewRootHandleOutput, v.ToWire)
}

// DecodeHandleOutput reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleOutput(data []byte) (*HandleOutput, error) {
	v := new(HandleOutput)
	if err := canonical.Decode("HandleOutput", data, messagewire.ReadRootHandleOutput, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleOutput) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleSettle) Encode() ([]byte, error) {
	return canonical.Encode("HandleSettle", messagewire.NewRootHandleSettle, v.ToWire)
}

// DecodeHandleSettle reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleSettle(data []byte) (*HandleSettle, error) {
	v := new(HandleSettle)
	if err := canonical.Decode("HandleSettle", data, messagewire.ReadRootHandleSettle, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleSettle) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleSettled) Encode() ([]byte, error) {
	return canonical.Encode("HandleSettled", messagewire.NewRootHandleSettled, v.ToWire)
}

// DecodeHandleSettled reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleSettled(data []byte) (*HandleSettled, error) {
	v := new(HandleSettled)
	if err := canonical.Decode("HandleSettled", data, messagewire.ReadRootHandleSettled, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleSettled) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleClose) Encode() ([]byte, error) {
	return canonical.Encode("HandleClose", messagewire.NewRootHandleClose, v.ToWire)
}

// DecodeHandleClose reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleClose(data []byte) (*HandleClose, error) {
	v := new(HandleClose)
	if err := canonical.Decode("HandleClose", data, messagewire.ReadRootHandleClose, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleClose) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *HandleEnded) Encode() ([]byte, error) {
	return canonical.Encode("HandleEnded", messagewire.NewRootHandleEnded, v.ToWire)
}

// DecodeHandleEnded reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHandleEnded(data []byte) (*HandleEnded, error) {
	v := new(HandleEnded)
	if err := canonical.Decode("HandleEnded", data, messagewire.ReadRootHandleEnded, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *HandleEnded) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StatePlace) Encode() ([]byte, error) {
	return canonical.Encode("StatePlace", messagewire.NewRootStatePlace, v.ToWire)
}

// DecodeStatePlace reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStatePlace(data []byte) (*StatePlace, error) {
	v := new(StatePlace)
	if err := canonical.Decode("StatePlace", data, messagewire.ReadRootStatePlace, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StatePlace) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StatePosition) Encode() ([]byte, error) {
	return canonical.Encode("StatePosition", messagewire.NewRootStatePosition, v.ToWire)
}

// DecodeStatePosition reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStatePosition(data []byte) (*StatePosition, error) {
	v := new(StatePosition)
	if err := canonical.Decode("StatePosition", data, messagewire.ReadRootStatePosition, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StatePosition) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StatePiece) Encode() ([]byte, error) {
	return canonical.Encode("StatePiece", messagewire.NewRootStatePiece, v.ToWire)
}

// DecodeStatePiece reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStatePiece(data []byte) (*StatePiece, error) {
	v := new(StatePiece)
	if err := canonical.Decode("StatePiece", data, messagewire.ReadRootStatePiece, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StatePiece) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StateWrite) Encode() ([]byte, error) {
	return canonical.Encode("StateWrite", messagewire.NewRootStateWrite, v.ToWire)
}

// DecodeStateWrite reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStateWrite(data []byte) (*StateWrite, error) {
	v := new(StateWrite)
	if err := canonical.Decode("StateWrite", data, messagewire.ReadRootStateWrite, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StateWrite) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StateQuestion) Encode() ([]byte, error) {
	return canonical.Encode("StateQuestion", messagewire.NewRootStateQuestion, v.ToWire)
}

// DecodeStateQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStateQuestion(data []byte) (*StateQuestion, error) {
	v := new(StateQuestion)
	if err := canonical.Decode("StateQuestion", data, messagewire.ReadRootStateQuestion, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StateQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StateAnswer) Encode() ([]byte, error) {
	return canonical.Encode("StateAnswer", messagewire.NewRootStateAnswer, v.ToWire)
}

// DecodeStateAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStateAnswer(data []byte) (*StateAnswer, error) {
	v := new(StateAnswer)
	if err := canonical.Decode("StateAnswer", data, messagewire.ReadRootStateAnswer, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StateAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Applied) Encode() ([]byte, error) {
	return canonical.Encode("Applied", messagewire.NewRootApplied, v.ToWire)
}

// DecodeApplied reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeApplied(data []byte) (*Applied, error) {
	v := new(Applied)
	if err := canonical.Decode("Applied", data, messagewire.ReadRootApplied, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Applied) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Activity) Encode() ([]byte, error) {
	return canonical.Encode("Activity", messagewire.NewRootActivity, v.ToWire)
}

// DecodeActivity reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeActivity(data []byte) (*Activity, error) {
	v := new(Activity)
	if err := canonical.Decode("Activity", data, messagewire.ReadRootActivity, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Activity) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *TimeReading) Encode() ([]byte, error) {
	return canonical.Encode("TimeReading", messagewire.NewRootTimeReading, v.ToWire)
}

// DecodeTimeReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTimeReading(data []byte) (*TimeReading, error) {
	v := new(TimeReading)
	if err := canonical.Decode("TimeReading", data, messagewire.ReadRootTimeReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *TimeReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *QueueReading) Encode() ([]byte, error) {
	return canonical.Encode("QueueReading", messagewire.NewRootQueueReading, v.ToWire)
}

// DecodeQueueReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeQueueReading(data []byte) (*QueueReading, error) {
	v := new(QueueReading)
	if err := canonical.Decode("QueueReading", data, messagewire.ReadRootQueueReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *QueueReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ConnectionReading) Encode() ([]byte, error) {
	return canonical.Encode("ConnectionReading", messagewire.NewRootConnectionReading, v.ToWire)
}

// DecodeConnectionReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeConnectionReading(data []byte) (*ConnectionReading, error) {
	v := new(ConnectionReading)
	if err := canonical.Decode("ConnectionReading", data, messagewire.ReadRootConnectionReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ConnectionReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *BranchReading) Encode() ([]byte, error) {
	return canonical.Encode("BranchReading", messagewire.NewRootBranchReading, v.ToWire)
}

// DecodeBranchReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeBranchReading(data []byte) (*BranchReading, error) {
	v := new(BranchReading)
	if err := canonical.Decode("BranchReading", data, messagewire.ReadRootBranchReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *BranchReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ErrorReading) Encode() ([]byte, error) {
	return canonical.Encode("ErrorReading", messagewire.NewRootErrorReading, v.ToWire)
}

// DecodeErrorReading reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeErrorReading(data []byte) (*ErrorReading, error) {
	v := new(ErrorReading)
	if err := canonical.Decode("ErrorReading", data, messagewire.ReadRootErrorReading, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ErrorReading) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Vitals) Encode() ([]byte, error) {
	return canonical.Encode("Vitals", messagewire.NewRootVitals, v.ToWire)
}

// DecodeVitals reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeVitals(data []byte) (*Vitals, error) {
	v := new(Vitals)
	if err := canonical.Decode("Vitals", data, messagewire.ReadRootVitals, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Vitals) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *CutOrder) Encode() ([]byte, error) {
	return canonical.Encode("CutOrder", messagewire.NewRootCutOrder, v.ToWire)
}

// DecodeCutOrder reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCutOrder(data []byte) (*CutOrder, error) {
	v := new(CutOrder)
	if err := canonical.Decode("CutOrder", data, messagewire.ReadRootCutOrder, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *CutOrder) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *CutReport) Encode() ([]byte, error) {
	return canonical.Encode("CutReport", messagewire.NewRootCutReport, v.ToWire)
}

// DecodeCutReport reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCutReport(data []byte) (*CutReport, error) {
	v := new(CutReport)
	if err := canonical.Decode("CutReport", data, messagewire.ReadRootCutReport, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *CutReport) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *GroupOffset) Encode() ([]byte, error) {
	return canonical.Encode("GroupOffset", messagewire.NewRootGroupOffset, v.ToWire)
}

// DecodeGroupOffset reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGroupOffset(data []byte) (*GroupOffset, error) {
	v := new(GroupOffset)
	if err := canonical.Decode("GroupOffset", data, messagewire.ReadRootGroupOffset, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *GroupOffset) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *CutQuestion) Encode() ([]byte, error) {
	return canonical.Encode("CutQuestion", messagewire.NewRootCutQuestion, v.ToWire)
}

// DecodeCutQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCutQuestion(data []byte) (*CutQuestion, error) {
	v := new(CutQuestion)
	if err := canonical.Decode("CutQuestion", data, messagewire.ReadRootCutQuestion, v.FromWire, v.Encode); err != nil {
		return nil, err
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *CutQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// EncodeClientWord gives the canonical bytes; it fails for values that the spec does not admit.
func EncodeClientWord(value ClientWord) ([]byte, error) {
	return canonical.Encode("ClientWord", messagewire.NewRootClientWord, func(w messagewire.ClientWord, e *canonical.Encoder) {
		ClientWordToWire(value, w, e)
	})
}

// DecodeClientWord reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClientWord(data []byte) (ClientWord, error) {
	var value ClientWord
	err := canonical.Decode("ClientWord", data, messagewire.ReadRootClientWord, func(w messagewire.ClientWord, d *canonical.Decoder) {
		value = ClientWordFromWire(w, d)
	}, func() ([]byte, error) {
		return EncodeClientWord(value)
	})
	if err != nil {
		return nil, err
	}
	return value, nil
}

// DigestClientWord gives the BLAKE3 digest of the canonical bytes; it fails when EncodeClientWord
// does.
func DigestClientWord(value ClientWord) ([32]byte, error) {
	return canonical.Digest(EncodeClientWord(value))
}
