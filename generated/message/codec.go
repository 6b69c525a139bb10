// Code generated from spec/ by go generate. DO NOT EDIT.

package message

import "nervix/generated/canonical"

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Hello) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Hello", canonical.SizeOf(2, 2))
	HelloToWire(e, v)
	return e.Finish()
}

// DecodeHello reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeHello(data []byte) (*Hello, error) {
	d := canonical.NewDecoder("Hello", data)
	v := new(Hello)
	HelloFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Hello) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Welcome) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Welcome", canonical.SizeOf(1, 0))
	WelcomeToWire(e, v)
	return e.Finish()
}

// DecodeWelcome reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeWelcome(data []byte) (*Welcome, error) {
	d := canonical.NewDecoder("Welcome", data)
	v := new(Welcome)
	WelcomeFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Welcome) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Reconnect) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Reconnect", canonical.SizeOf(1, 0))
	ReconnectToWire(e, v)
	return e.Finish()
}

// DecodeReconnect reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReconnect(data []byte) (*Reconnect, error) {
	d := canonical.NewDecoder("Reconnect", data)
	v := new(Reconnect)
	ReconnectFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Reconnect) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Refusal) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Refusal", canonical.SizeOf(1, 2))
	RefusalToWire(e, v)
	return e.Finish()
}

// DecodeRefusal reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRefusal(data []byte) (*Refusal, error) {
	d := canonical.NewDecoder("Refusal", data)
	v := new(Refusal)
	RefusalFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Refusal) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Process) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Process", canonical.SizeOf(1, 1))
	ProcessToWire(e, v)
	return e.Finish()
}

// DecodeProcess reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProcess(data []byte) (*Process, error) {
	d := canonical.NewDecoder("Process", data)
	v := new(Process)
	ProcessFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Process) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Gossip) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Gossip", canonical.SizeOf(1, 2))
	GossipToWire(e, v)
	return e.Finish()
}

// DecodeGossip reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGossip(data []byte) (*Gossip, error) {
	d := canonical.NewDecoder("Gossip", data)
	v := new(Gossip)
	GossipFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Gossip) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *GossipAnswer) Encode() ([]byte, error) {
	e := canonical.NewEncoder("GossipAnswer", canonical.SizeOf(1, 1))
	GossipAnswerToWire(e, v)
	return e.Finish()
}

// DecodeGossipAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeGossipAnswer(data []byte) (*GossipAnswer, error) {
	d := canonical.NewDecoder("GossipAnswer", data)
	v := new(GossipAnswer)
	GossipAnswerFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *GossipAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *RaftMessage) Encode() ([]byte, error) {
	e := canonical.NewEncoder("RaftMessage", canonical.SizeOf(0, 1))
	RaftMessageToWire(e, v)
	return e.Finish()
}

// DecodeRaftMessage reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRaftMessage(data []byte) (*RaftMessage, error) {
	d := canonical.NewDecoder("RaftMessage", data)
	v := new(RaftMessage)
	RaftMessageFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *RaftMessage) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *RaftMessages) Encode() ([]byte, error) {
	e := canonical.NewEncoder("RaftMessages", canonical.SizeOf(0, 1))
	RaftMessagesToWire(e, v)
	return e.Finish()
}

// DecodeRaftMessages reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRaftMessages(data []byte) (*RaftMessages, error) {
	d := canonical.NewDecoder("RaftMessages", data)
	v := new(RaftMessages)
	RaftMessagesFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *RaftMessages) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *RaftRoute) Encode() ([]byte, error) {
	e := canonical.NewEncoder("RaftRoute", canonical.SizeOf(2, 0))
	RaftRouteToWire(e, v)
	return e.Finish()
}

// DecodeRaftRoute reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRaftRoute(data []byte) (*RaftRoute, error) {
	d := canonical.NewDecoder("RaftRoute", data)
	v := new(RaftRoute)
	RaftRouteFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *RaftRoute) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Chunk) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Chunk", canonical.SizeOf(0, 1))
	ChunkToWire(e, v)
	return e.Finish()
}

// DecodeChunk reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeChunk(data []byte) (*Chunk, error) {
	d := canonical.NewDecoder("Chunk", data)
	v := new(Chunk)
	ChunkFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Chunk) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Receipt) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Receipt", canonical.SizeOf(1, 0))
	ReceiptToWire(e, v)
	return e.Finish()
}

// DecodeReceipt reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReceipt(data []byte) (*Receipt, error) {
	d := canonical.NewDecoder("Receipt", data)
	v := new(Receipt)
	ReceiptFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Receipt) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Content) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Content", canonical.SizeOf(0, 1))
	ContentToWire(e, v)
	return e.Finish()
}

// DecodeContent reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeContent(data []byte) (*Content, error) {
	d := canonical.NewDecoder("Content", data)
	v := new(Content)
	ContentFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Content) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ContentQuestion) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ContentQuestion", canonical.SizeOf(1, 1))
	ContentQuestionToWire(e, v)
	return e.Finish()
}

// DecodeContentQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeContentQuestion(data []byte) (*ContentQuestion, error) {
	d := canonical.NewDecoder("ContentQuestion", data)
	v := new(ContentQuestion)
	ContentQuestionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ContentQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ContentAnswer) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ContentAnswer", canonical.SizeOf(0, 1))
	ContentAnswerToWire(e, v)
	return e.Finish()
}

// DecodeContentAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeContentAnswer(data []byte) (*ContentAnswer, error) {
	d := canonical.NewDecoder("ContentAnswer", data)
	v := new(ContentAnswer)
	ContentAnswerFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ContentAnswer) Digest() ([32]byte, error) {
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
func (v *Offer) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Offer", canonical.SizeOf(4, 3))
	OfferToWire(e, v)
	return e.Finish()
}

// DecodeOffer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOffer(data []byte) (*Offer, error) {
	d := canonical.NewDecoder("Offer", data)
	v := new(Offer)
	OfferFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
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
func (v *Verdict) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Verdict", canonical.SizeOf(3, 1))
	VerdictToWire(e, v)
	return e.Finish()
}

// DecodeVerdict reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeVerdict(data []byte) (*Verdict, error) {
	d := canonical.NewDecoder("Verdict", data)
	v := new(Verdict)
	VerdictFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Verdict) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Report) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Report", canonical.SizeOf(1, 2))
	ReportToWire(e, v)
	return e.Finish()
}

// DecodeReport reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReport(data []byte) (*Report, error) {
	d := canonical.NewDecoder("Report", data)
	v := new(Report)
	ReportFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Report) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ReportAnswer) WireSize() canonical.Size {
	size := canonical.SizeOf(0, 1)
	if len(v.Hurried) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ReportAnswer) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ReportAnswer", v.WireSize())
	ReportAnswerToWire(e, v)
	return e.Finish()
}

// DecodeReportAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReportAnswer(data []byte) (*ReportAnswer, error) {
	d := canonical.NewDecoder("ReportAnswer", data)
	v := new(ReportAnswer)
	ReportAnswerFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ReportAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Interests) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Interests", canonical.SizeOf(1, 1))
	InterestsToWire(e, v)
	return e.Finish()
}

// DecodeInterests reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeInterests(data []byte) (*Interests, error) {
	d := canonical.NewDecoder("Interests", data)
	v := new(Interests)
	InterestsFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Interests) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Barrier) WireSize() canonical.Size {
	size := canonical.SizeOf(4, 3)
	if v.Side != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Probe) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Probe", canonical.SizeOf(1, 2))
	ProbeToWire(e, v)
	return e.Finish()
}

// DecodeProbe reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProbe(data []byte) (*Probe, error) {
	d := canonical.NewDecoder("Probe", data)
	v := new(Probe)
	ProbeFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Probe) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ProbeAnswer) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ProbeAnswer", canonical.SizeOf(0, 1))
	ProbeAnswerToWire(e, v)
	return e.Finish()
}

// DecodeProbeAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProbeAnswer(data []byte) (*ProbeAnswer, error) {
	d := canonical.NewDecoder("ProbeAnswer", data)
	v := new(ProbeAnswer)
	ProbeAnswerFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ProbeAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *SourceProgress) WireSize() canonical.Size {
	size := canonical.SizeOf(4, 1)
	if v.Snapshot != 0 {
		size = canonical.Reach(size, canonical.SizeOf(5, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Progresses) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Progresses", canonical.SizeOf(0, 2))
	ProgressesToWire(e, v)
	return e.Finish()
}

// DecodeProgresses reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProgresses(data []byte) (*Progresses, error) {
	d := canonical.NewDecoder("Progresses", data)
	v := new(Progresses)
	ProgressesFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Progresses) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *BranchQuestion) Encode() ([]byte, error) {
	e := canonical.NewEncoder("BranchQuestion", canonical.SizeOf(0, 3))
	BranchQuestionToWire(e, v)
	return e.Finish()
}

// DecodeBranchQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeBranchQuestion(data []byte) (*BranchQuestion, error) {
	d := canonical.NewDecoder("BranchQuestion", data)
	v := new(BranchQuestion)
	BranchQuestionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *BranchQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *BranchAnswer) Encode() ([]byte, error) {
	e := canonical.NewEncoder("BranchAnswer", canonical.SizeOf(0, 1))
	BranchAnswerToWire(e, v)
	return e.Finish()
}

// DecodeBranchAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeBranchAnswer(data []byte) (*BranchAnswer, error) {
	d := canonical.NewDecoder("BranchAnswer", data)
	v := new(BranchAnswer)
	BranchAnswerFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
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
	e := canonical.NewEncoder("Subject", v.WireSize())
	SubjectToWire(e, v)
	return e.Finish()
}

// DecodeSubject reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSubject(data []byte) (*Subject, error) {
	d := canonical.NewDecoder("Subject", data)
	v := new(Subject)
	SubjectFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Subject) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Moves) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Moves", canonical.SizeOf(1, 0))
	MovesToWire(e, v)
	return e.Finish()
}

// DecodeMoves reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeMoves(data []byte) (*Moves, error) {
	d := canonical.NewDecoder("Moves", data)
	v := new(Moves)
	MovesFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Moves) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Roll) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Roll", canonical.SizeOf(2, 0))
	RollToWire(e, v)
	return e.Finish()
}

// DecodeRoll reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeRoll(data []byte) (*Roll, error) {
	d := canonical.NewDecoder("Roll", data)
	v := new(Roll)
	RollFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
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
	e := canonical.NewEncoder("Attendance", v.WireSize())
	AttendanceToWire(e, v)
	return e.Finish()
}

// DecodeAttendance reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeAttendance(data []byte) (*Attendance, error) {
	d := canonical.NewDecoder("Attendance", data)
	v := new(Attendance)
	AttendanceFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Attendance) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClockProgress) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ClockProgress", canonical.SizeOf(1, 1))
	ClockProgressToWire(e, v)
	return e.Finish()
}

// DecodeClockProgress reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClockProgress(data []byte) (*ClockProgress, error) {
	d := canonical.NewDecoder("ClockProgress", data)
	v := new(ClockProgress)
	ClockProgressFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ClockProgress) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClockReceipt) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ClockReceipt", canonical.SizeOf(1, 0))
	ClockReceiptToWire(e, v)
	return e.Finish()
}

// DecodeClockReceipt reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClockReceipt(data []byte) (*ClockReceipt, error) {
	d := canonical.NewDecoder("ClockReceipt", data)
	v := new(ClockReceipt)
	ClockReceiptFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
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
	if v.Reset != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if len(v.Branch) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if v.Cut {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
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
	e := canonical.NewEncoder("Order", v.WireSize())
	OrderToWire(e, v)
	return e.Finish()
}

// DecodeOrder reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOrder(data []byte) (*Order, error) {
	d := canonical.NewDecoder("Order", data)
	v := new(Order)
	OrderFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Order) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Compliance) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 2)
	if v.Phase != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if v.Compiling {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Compliance) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Compliance", v.WireSize())
	ComplianceToWire(e, v)
	return e.Finish()
}

// DecodeCompliance reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCompliance(data []byte) (*Compliance, error) {
	d := canonical.NewDecoder("Compliance", data)
	v := new(Compliance)
	ComplianceFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Compliance) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Departure) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Departure", canonical.SizeOf(1, 0))
	DepartureToWire(e, v)
	return e.Finish()
}

// DecodeDeparture reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeDeparture(data []byte) (*Departure, error) {
	d := canonical.NewDecoder("Departure", data)
	v := new(Departure)
	DepartureFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Departure) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *DepartureStatus) Encode() ([]byte, error) {
	e := canonical.NewEncoder("DepartureStatus", canonical.SizeOf(1, 1))
	DepartureStatusToWire(e, v)
	return e.Finish()
}

// DecodeDepartureStatus reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeDepartureStatus(data []byte) (*DepartureStatus, error) {
	d := canonical.NewDecoder("DepartureStatus", data)
	v := new(DepartureStatus)
	DepartureStatusFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *DepartureStatus) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Question) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Question", canonical.SizeOf(0, 2))
	QuestionToWire(e, v)
	return e.Finish()
}

// DecodeQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeQuestion(data []byte) (*Question, error) {
	d := canonical.NewDecoder("Question", data)
	v := new(Question)
	QuestionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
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
	if v.Skipped != 0 {
		size = canonical.Reach(size, canonical.SizeOf(7, 0))
	}
	if v.Join != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if v.Window != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if v.Lag != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	if len(v.Facts) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	return size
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
	if len(v.Dropped) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 9))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Readings) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Readings", v.WireSize())
	ReadingsToWire(e, v)
	return e.Finish()
}

// DecodeReadings reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeReadings(data []byte) (*Readings, error) {
	d := canonical.NewDecoder("Readings", data)
	v := new(Readings)
	ReadingsFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Readings) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Notices) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Notices", canonical.SizeOf(0, 1))
	NoticesToWire(e, v)
	return e.Finish()
}

// DecodeNotices reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeNotices(data []byte) (*Notices, error) {
	d := canonical.NewDecoder("Notices", data)
	v := new(Notices)
	NoticesFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Notices) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *PipeOpening) Encode() ([]byte, error) {
	e := canonical.NewEncoder("PipeOpening", canonical.SizeOf(1, 2))
	PipeOpeningToWire(e, v)
	return e.Finish()
}

// DecodePipeOpening reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePipeOpening(data []byte) (*PipeOpening, error) {
	d := canonical.NewDecoder("PipeOpening", data)
	v := new(PipeOpening)
	PipeOpeningFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *PipeOpening) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *PipePiece) Encode() ([]byte, error) {
	e := canonical.NewEncoder("PipePiece", canonical.SizeOf(2, 1))
	PipePieceToWire(e, v)
	return e.Finish()
}

// DecodePipePiece reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePipePiece(data []byte) (*PipePiece, error) {
	d := canonical.NewDecoder("PipePiece", data)
	v := new(PipePiece)
	PipePieceFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *PipePiece) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClientOpening) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ClientOpening", canonical.SizeOf(0, 1))
	ClientOpeningToWire(e, v)
	return e.Finish()
}

// DecodeClientOpening reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClientOpening(data []byte) (*ClientOpening, error) {
	d := canonical.NewDecoder("ClientOpening", data)
	v := new(ClientOpening)
	ClientOpeningFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ClientOpening) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *ClientFrame) Encode() ([]byte, error) {
	e := canonical.NewEncoder("ClientFrame", canonical.SizeOf(2, 2))
	ClientFrameToWire(e, v)
	return e.Finish()
}

// DecodeClientFrame reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeClientFrame(data []byte) (*ClientFrame, error) {
	d := canonical.NewDecoder("ClientFrame", data)
	v := new(ClientFrame)
	ClientFrameFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *ClientFrame) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *StatePiece) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 4)
	if v.Restored {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StatePiece) Encode() ([]byte, error) {
	e := canonical.NewEncoder("StatePiece", v.WireSize())
	StatePieceToWire(e, v)
	return e.Finish()
}

// DecodeStatePiece reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStatePiece(data []byte) (*StatePiece, error) {
	d := canonical.NewDecoder("StatePiece", data)
	v := new(StatePiece)
	StatePieceFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StatePiece) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StateWrite) Encode() ([]byte, error) {
	e := canonical.NewEncoder("StateWrite", canonical.SizeOf(1, 2))
	StateWriteToWire(e, v)
	return e.Finish()
}

// DecodeStateWrite reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStateWrite(data []byte) (*StateWrite, error) {
	d := canonical.NewDecoder("StateWrite", data)
	v := new(StateWrite)
	StateWriteFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StateWrite) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StateQuestion) Encode() ([]byte, error) {
	e := canonical.NewEncoder("StateQuestion", canonical.SizeOf(2, 1))
	StateQuestionToWire(e, v)
	return e.Finish()
}

// DecodeStateQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStateQuestion(data []byte) (*StateQuestion, error) {
	d := canonical.NewDecoder("StateQuestion", data)
	v := new(StateQuestion)
	StateQuestionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StateQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *StateAnswer) Encode() ([]byte, error) {
	e := canonical.NewEncoder("StateAnswer", canonical.SizeOf(1, 1))
	StateAnswerToWire(e, v)
	return e.Finish()
}

// DecodeStateAnswer reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStateAnswer(data []byte) (*StateAnswer, error) {
	d := canonical.NewDecoder("StateAnswer", data)
	v := new(StateAnswer)
	StateAnswerFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *StateAnswer) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Applied) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Applied", canonical.SizeOf(1, 0))
	AppliedToWire(e, v)
	return e.Finish()
}

// DecodeApplied reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeApplied(data []byte) (*Applied, error) {
	d := canonical.NewDecoder("Applied", data)
	v := new(Applied)
	AppliedFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Applied) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Activity) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 6)
	if v.Awaiting != 0 {
		size = canonical.Reach(size, canonical.SizeOf(1, 0))
	}
	if len(v.PausedBy) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *CutOrder) Encode() ([]byte, error) {
	e := canonical.NewEncoder("CutOrder", canonical.SizeOf(1, 3))
	CutOrderToWire(e, v)
	return e.Finish()
}

// DecodeCutOrder reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCutOrder(data []byte) (*CutOrder, error) {
	d := canonical.NewDecoder("CutOrder", data)
	v := new(CutOrder)
	CutOrderFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *CutOrder) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *CutReport) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 2)
	if v.Unsent != 0 {
		size = canonical.Reach(size, canonical.SizeOf(4, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *CutReport) Encode() ([]byte, error) {
	e := canonical.NewEncoder("CutReport", v.WireSize())
	CutReportToWire(e, v)
	return e.Finish()
}

// DecodeCutReport reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCutReport(data []byte) (*CutReport, error) {
	d := canonical.NewDecoder("CutReport", data)
	v := new(CutReport)
	CutReportFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *CutReport) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *GroupOffset) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 1)
	if len(v.TopicID) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	if v.Topic != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *CutQuestion) Encode() ([]byte, error) {
	e := canonical.NewEncoder("CutQuestion", canonical.SizeOf(1, 2))
	CutQuestionToWire(e, v)
	return e.Finish()
}

// DecodeCutQuestion reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCutQuestion(data []byte) (*CutQuestion, error) {
	d := canonical.NewDecoder("CutQuestion", data)
	v := new(CutQuestion)
	CutQuestionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *CutQuestion) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
