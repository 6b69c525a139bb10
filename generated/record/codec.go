// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import "nervix/generated/canonical"

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Settings) WireSize() canonical.Size {
	size := canonical.SizeOf(8, 0)
	if v.ReplicaCount != 0 {
		size = canonical.Reach(size, canonical.SizeOf(9, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Settings) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Settings", v.WireSize())
	SettingsToWire(e, v)
	return e.Finish()
}

// DecodeSettings reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeSettings(data []byte) (*Settings, error) {
	d := canonical.NewDecoder("Settings", data)
	v := new(Settings)
	SettingsFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Settings) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Progress) WireSize() canonical.Size {
	size := canonical.SizeOf(5, 1)
	if v.UserRevision != 0 {
		size = canonical.Reach(size, canonical.SizeOf(6, 0))
	}
	if len(v.Cordoned) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	if v.Release != 0 {
		size = canonical.Reach(size, canonical.SizeOf(7, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Progress) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Progress", v.WireSize())
	ProgressToWire(e, v)
	return e.Finish()
}

// DecodeProgress reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeProgress(data []byte) (*Progress, error) {
	d := canonical.NewDecoder("Progress", data)
	v := new(Progress)
	ProgressFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Progress) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *User) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Limited {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if len(v.Grants) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	if len(v.Tokens) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if v.SetBy != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *User) Encode() ([]byte, error) {
	e := canonical.NewEncoder("User", v.WireSize())
	UserToWire(e, v)
	return e.Finish()
}

// DecodeUser reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeUser(data []byte) (*User, error) {
	d := canonical.NewDecoder("User", data)
	v := new(User)
	UserFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *User) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Domain) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 6)
	if v.Born != 0 {
		size = canonical.Reach(size, canonical.SizeOf(4, 0))
	}
	if v.Restoring != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	if v.Resumes != 0 {
		size = canonical.Reach(size, canonical.SizeOf(5, 0))
	}
	if len(v.Rewinds) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 8))
	}
	if v.Text != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 9))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Domain) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Domain", v.WireSize())
	DomainToWire(e, v)
	return e.Finish()
}

// DecodeDomain reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeDomain(data []byte) (*Domain, error) {
	d := canonical.NewDecoder("Domain", data)
	v := new(Domain)
	DomainFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Domain) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Resource) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Resource", canonical.SizeOf(0, 3))
	ResourceToWire(e, v)
	return e.Finish()
}

// DecodeResource reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeResource(data []byte) (*Resource, error) {
	d := canonical.NewDecoder("Resource", data)
	v := new(Resource)
	ResourceFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Resource) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Preview) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Preview", canonical.SizeOf(1, 2))
	PreviewToWire(e, v)
	return e.Finish()
}

// DecodePreview reads canonical bytes and refuses any others with a *canonical.Error.
func DecodePreview(data []byte) (*Preview, error) {
	d := canonical.NewDecoder("Preview", data)
	v := new(Preview)
	PreviewFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Preview) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Outcome) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 5)
	if v.Document != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	if v.Stager != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Outcome) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Outcome", v.WireSize())
	OutcomeToWire(e, v)
	return e.Finish()
}

// DecodeOutcome reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOutcome(data []byte) (*Outcome, error) {
	d := canonical.NewDecoder("Outcome", data)
	v := new(Outcome)
	OutcomeFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Outcome) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Execution) WireSize() canonical.Size {
	size := canonical.SizeOf(3, 12)
	if v.Client != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 13))
	}
	if v.Token != "" {
		size = canonical.Reach(size, canonical.SizeOf(0, 14))
	}
	if v.Deadline != 0 {
		size = canonical.Reach(size, canonical.SizeOf(4, 0))
	}
	if v.Restoration != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 15))
	}
	if len(v.Alongside) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 16))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Execution) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Execution", v.WireSize())
	ExecutionToWire(e, v)
	return e.Finish()
}

// DecodeExecution reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeExecution(data []byte) (*Execution, error) {
	d := canonical.NewDecoder("Execution", data)
	v := new(Execution)
	ExecutionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Execution) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Transaction) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Transaction", canonical.SizeOf(9, 7))
	TransactionToWire(e, v)
	return e.Finish()
}

// DecodeTransaction reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTransaction(data []byte) (*Transaction, error) {
	d := canonical.NewDecoder("Transaction", data)
	v := new(Transaction)
	TransactionFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Transaction) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Operation) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Operation", canonical.SizeOf(1, 9))
	OperationToWire(e, v)
	return e.Finish()
}

// DecodeOperation reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeOperation(data []byte) (*Operation, error) {
	d := canonical.NewDecoder("Operation", data)
	v := new(Operation)
	OperationFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Operation) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Step) WireSize() canonical.Size {
	size := canonical.SizeOf(4, 6)
	if len(v.Notes) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Step) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Step", v.WireSize())
	StepToWire(e, v)
	return e.Finish()
}

// DecodeStep reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeStep(data []byte) (*Step, error) {
	d := canonical.NewDecoder("Step", data)
	v := new(Step)
	StepFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Step) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Engagement) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Engagement", canonical.SizeOf(4, 6))
	EngagementToWire(e, v)
	return e.Finish()
}

// DecodeEngagement reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeEngagement(data []byte) (*Engagement, error) {
	d := canonical.NewDecoder("Engagement", data)
	v := new(Engagement)
	EngagementFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Engagement) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Topology) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Topology", canonical.SizeOf(0, 2))
	TopologyToWire(e, v)
	return e.Finish()
}

// DecodeTopology reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTopology(data []byte) (*Topology, error) {
	d := canonical.NewDecoder("Topology", data)
	v := new(Topology)
	TopologyFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Topology) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *TopologyHeader) Encode() ([]byte, error) {
	e := canonical.NewEncoder("TopologyHeader", canonical.SizeOf(2, 1))
	TopologyHeaderToWire(e, v)
	return e.Finish()
}

// DecodeTopologyHeader reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTopologyHeader(data []byte) (*TopologyHeader, error) {
	d := canonical.NewDecoder("TopologyHeader", data)
	v := new(TopologyHeader)
	TopologyHeaderFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *TopologyHeader) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *TopologyNode) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 3)
	if len(v.Bitmap) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *TopologyNode) Encode() ([]byte, error) {
	e := canonical.NewEncoder("TopologyNode", v.WireSize())
	TopologyNodeToWire(e, v)
	return e.Finish()
}

// DecodeTopologyNode reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTopologyNode(data []byte) (*TopologyNode, error) {
	d := canonical.NewDecoder("TopologyNode", data)
	v := new(TopologyNode)
	TopologyNodeFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *TopologyNode) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *TopologyEdge) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 5)
	if len(v.Bitmap) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *TopologyEdge) Encode() ([]byte, error) {
	e := canonical.NewEncoder("TopologyEdge", v.WireSize())
	TopologyEdgeToWire(e, v)
	return e.Finish()
}

// DecodeTopologyEdge reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeTopologyEdge(data []byte) (*TopologyEdge, error) {
	d := canonical.NewDecoder("TopologyEdge", data)
	v := new(TopologyEdge)
	TopologyEdgeFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *TopologyEdge) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Impact) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 13)
	if len(v.Forced) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 14))
	}
	if len(v.Recounted) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 15))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *LifecycleChange) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 3)
	if v.Resume {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *FinishStep) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 2)
	if len(v.Notes) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Envelope) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Envelope", canonical.SizeOf(1, 1))
	EnvelopeToWire(e, v)
	return e.Finish()
}

// DecodeEnvelope reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeEnvelope(data []byte) (*Envelope, error) {
	d := canonical.NewDecoder("Envelope", data)
	v := new(Envelope)
	EnvelopeFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Envelope) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Reassignment) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 2)
	if v.Premises != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 3))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *Copies) Encode() ([]byte, error) {
	e := canonical.NewEncoder("Copies", canonical.SizeOf(4, 4))
	CopiesToWire(e, v)
	return e.Finish()
}

// DecodeCopies reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeCopies(data []byte) (*Copies, error) {
	d := canonical.NewDecoder("Copies", data)
	v := new(Copies)
	CopiesFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *Copies) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *Restoration) WireSize() canonical.Size {
	size := canonical.SizeOf(4, 1)
	if len(v.Grants) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 2))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *UserImport) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 1)
	if v.GrantsWait {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *DomainCompletion) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 4)
	if len(v.Rewinds) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *ScheduledNode) WireSize() canonical.Size {
	size := canonical.SizeOf(1, 3)
	if len(v.Former) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 4))
	}
	if len(v.Listeners) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 5))
	}
	if v.Failovers != 0 {
		size = canonical.Reach(size, canonical.SizeOf(2, 0))
	}
	if v.Recoveries != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	if len(v.Resets) > 0 {
		size = canonical.Reach(size, canonical.SizeOf(0, 6))
	}
	if v.Rewind != nil {
		size = canonical.Reach(size, canonical.SizeOf(0, 7))
	}
	return size
}

// WireSize is that of the first release of the record, and larger only where a later field has a
// value.
func (v *DomainSchedule) WireSize() canonical.Size {
	size := canonical.SizeOf(2, 5)
	if v.Resumes != 0 {
		size = canonical.Reach(size, canonical.SizeOf(3, 0))
	}
	return size
}

// Encode gives the canonical bytes; it fails for values that the spec does not admit.
func (v *DomainSchedule) Encode() ([]byte, error) {
	e := canonical.NewEncoder("DomainSchedule", v.WireSize())
	DomainScheduleToWire(e, v)
	return e.Finish()
}

// DecodeDomainSchedule reads canonical bytes and refuses any others with a *canonical.Error.
func DecodeDomainSchedule(data []byte) (*DomainSchedule, error) {
	d := canonical.NewDecoder("DomainSchedule", data)
	v := new(DomainSchedule)
	DomainScheduleFromWire(d, v)
	if d.Err() != nil || !d.Canonical(v.Encode()) {
		return nil, d.Err()
	}
	return v, nil
}

// Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does.
func (v *DomainSchedule) Digest() ([32]byte, error) {
	return canonical.Digest(v.Encode())
}
