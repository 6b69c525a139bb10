// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import (
	"nervix/generated/canonical"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// SettingsToWire fills the wire form of the record.
func SettingsToWire(e *canonical.Encoder, v *Settings) {
	e.Int64(0, v.RetryValidity)
	e.Uint64(8, v.HistoryCapacity)
	e.Int64(16, v.TransactionIdle)
	e.Uint64(24, v.TransactionStatements)
	e.Uint64(32, v.TransactionSource)
	e.Uint64(40, v.TransactionsLive)
	e.Uint64(48, v.TransactionsOwned)
	e.Int64(56, v.TombstoneRetention)
	e.Uint32(64, v.ReplicaCount)
}

// SettingsFromWire reads the wire form of the record.
func SettingsFromWire(d *canonical.Decoder, v *Settings) {
	v.RetryValidity = d.Int64(0)
	v.HistoryCapacity = d.Uint64(8)
	v.TransactionIdle = d.Int64(16)
	v.TransactionStatements = d.Uint64(24)
	v.TransactionSource = d.Uint64(32)
	v.TransactionsLive = d.Uint64(40)
	v.TransactionsOwned = d.Uint64(48)
	v.TombstoneRetention = d.Int64(56)
	v.ReplicaCount = d.Uint32(64)
}

// ProgressToWire fills the wire form of the record.
func ProgressToWire(e *canonical.Encoder, v *Progress) {
	e.Uint64(0, v.Index)
	e.Uint64(8, v.Term)
	e.Bytes("membership", 0, v.Membership)
	e.Uint64(16, v.Revision)
	e.Uint64(24, v.IntakeRevision)
	e.Int64(32, v.Fence)
	e.Uint64(40, v.UserRevision)
	e.TextList("cordoned", 1, v.Cordoned)
	e.Uint32(48, v.Release)
}

// ProgressFromWire reads the wire form of the record.
func ProgressFromWire(d *canonical.Decoder, v *Progress) {
	v.Index = d.Uint64(0)
	v.Term = d.Uint64(8)
	v.Membership = d.Bytes("membership", 0)
	v.Revision = d.Uint64(16)
	v.IntakeRevision = d.Uint64(24)
	v.Fence = d.Int64(32)
	v.UserRevision = d.Uint64(40)
	v.Cordoned = d.TextList("cordoned", 1)
	v.Release = d.Uint32(48)
}

// UserToWire fills the wire form of the record.
func UserToWire(e *canonical.Encoder, v *User) {
	e.Text("name", 0, v.Name)
	if v.Secret != nil && e.Enter("secret", 1, canonical.SizeOf(2, 2)) {
		SecretToWire(e, v.Secret)
		e.Leave()
	}
	e.Uint64(0, v.Revision)
	e.Bool(64, v.Limited)
	if e.List("grants", 2, len(v.Grants), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			statement.GrantToWire(e, &v.Grants[i])
		}
	}
	if e.List("tokens", 3, len(v.Tokens), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			TokenToWire(e, &v.Tokens[i])
		}
	}
	e.Text("set_by", 4, v.SetBy)
}

// UserFromWire reads the wire form of the record.
func UserFromWire(d *canonical.Decoder, v *User) {
	v.Name = d.Text("name", 0)
	if d.Has(1) && d.Enter("secret", 1) {
		v.Secret = new(Secret)
		SecretFromWire(d, v.Secret)
		d.Leave()
	}
	v.Revision = d.Uint64(0)
	v.Limited = d.Bool(64)
	if n := d.List("grants", 2); n > 0 {
		v.Grants = make([]statement.Grant, n)
		for i := 0; d.Element(i); i++ {
			statement.GrantFromWire(d, &v.Grants[i])
		}
	}
	if n := d.List("tokens", 3); n > 0 {
		v.Tokens = make([]Token, n)
		for i := 0; d.Element(i); i++ {
			TokenFromWire(d, &v.Tokens[i])
		}
	}
	v.SetBy = d.Text("set_by", 4)
}

// TokenToWire fills the wire form of the record.
func TokenToWire(e *canonical.Encoder, v *Token) {
	e.Text("name", 0, v.Name)
	e.Text("hash", 1, v.Hash)
	e.Int64(0, v.Expires)
}

// TokenFromWire reads the wire form of the record.
func TokenFromWire(d *canonical.Decoder, v *Token) {
	v.Name = d.Text("name", 0)
	v.Hash = d.Text("hash", 1)
	v.Expires = d.Int64(0)
}

// ClientToWire fills the wire form of the record.
func ClientToWire(e *canonical.Encoder, v *Client) {
	e.Text("session", 0, v.Session)
	e.Text("address", 1, v.Address)
	e.Text("token", 2, v.Token)
}

// ClientFromWire reads the wire form of the record.
func ClientFromWire(d *canonical.Decoder, v *Client) {
	v.Session = d.Text("session", 0)
	v.Address = d.Text("address", 1)
	v.Token = d.Text("token", 2)
}

// SecretToWire fills the wire form of the record.
func SecretToWire(e *canonical.Encoder, v *Secret) {
	e.Bytes("salt", 0, v.Salt)
	e.Bytes("hash", 1, v.Hash)
	e.Uint32(0, v.Time)
	e.Uint32(4, v.Memory)
	e.Uint8(8, v.Threads)
}

// SecretFromWire reads the wire form of the record.
func SecretFromWire(d *canonical.Decoder, v *Secret) {
	v.Salt = d.Bytes("salt", 0)
	v.Hash = d.Bytes("hash", 1)
	v.Time = d.Uint32(0)
	v.Memory = d.Uint32(4)
	v.Threads = d.Uint8(8)
}

// DomainToWire fills the wire form of the record.
func DomainToWire(e *canonical.Encoder, v *Domain) {
	e.Text("name", 0, v.Name)
	if v.Pace != nil && e.Enter("pace", 1, canonical.SizeOf(0, 2)) {
		statement.PaceToWire(e, v.Pace)
		e.Leave()
	}
	e.Enum("placement", 0, uint8(v.Placement), 4)
	e.Enum("status", 2, uint8(v.Status), 3)
	e.Uint64(8, v.StartVersion)
	if v.Clock != nil && e.Enter("clock", 2, canonical.SizeOf(5, 0)) {
		DomainClockToWire(e, v.Clock)
		e.Leave()
	}
	if v.Origin != nil && e.Enter("origin", 3, canonical.SizeOf(3, 0)) {
		SourceOriginToWire(e, v.Origin)
		e.Leave()
	}
	e.Uint64(16, v.Revision)
	e.Text("fence", 4, v.Fence)
	if e.List("nodes", 5, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
	e.Uint64(24, v.Born)
	e.Text("restoring", 6, v.Restoring)
	e.Uint64(32, v.Resumes)
	if e.List("rewinds", 7, len(v.Rewinds), canonical.SizeOf(0, 5)) {
		for i := 0; e.Element(i); i++ {
			RewindToWire(e, &v.Rewinds[i])
		}
	}
	e.Text("text", 8, v.Text)
}

// DomainFromWire reads the wire form of the record.
func DomainFromWire(d *canonical.Decoder, v *Domain) {
	v.Name = d.Text("name", 0)
	if d.Has(1) && d.Enter("pace", 1) {
		v.Pace = new(statement.Pace)
		statement.PaceFromWire(d, v.Pace)
		d.Leave()
	}
	v.Placement = model.PlacementPolicy(d.Enum("placement", 0, 4))
	v.Status = DomainStatus(d.Enum("status", 2, 3))
	v.StartVersion = d.Uint64(8)
	if d.Has(2) && d.Enter("clock", 2) {
		v.Clock = new(DomainClock)
		DomainClockFromWire(d, v.Clock)
		d.Leave()
	}
	if d.Has(3) && d.Enter("origin", 3) {
		v.Origin = new(SourceOrigin)
		SourceOriginFromWire(d, v.Origin)
		d.Leave()
	}
	v.Revision = d.Uint64(16)
	v.Fence = d.Text("fence", 4)
	if n := d.List("nodes", 5); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
	v.Born = d.Uint64(24)
	v.Restoring = d.Text("restoring", 6)
	v.Resumes = d.Uint64(32)
	if n := d.List("rewinds", 7); n > 0 {
		v.Rewinds = make([]Rewind, n)
		for i := 0; d.Element(i); i++ {
			RewindFromWire(d, &v.Rewinds[i])
		}
	}
	v.Text = d.Text("text", 8)
}

// GroupReaderToWire fills the wire form of the record.
func GroupReaderToWire(e *canonical.Encoder, v *GroupReader) {
	e.Text("client", 0, v.Client)
	e.Text("group", 1, v.Group)
	e.Text("topic", 2, v.Topic)
}

// GroupReaderFromWire reads the wire form of the record.
func GroupReaderFromWire(d *canonical.Decoder, v *GroupReader) {
	v.Client = d.Text("client", 0)
	v.Group = d.Text("group", 1)
	v.Topic = d.Text("topic", 2)
}

// RewindToWire fills the wire form of the record.
func RewindToWire(e *canonical.Encoder, v *Rewind) {
	if e.Enter("reader", 0, canonical.SizeOf(0, 3)) {
		GroupReaderToWire(e, &v.Reader)
		e.Leave()
	}
	e.Bytes("topic_id", 1, v.TopicID)
	if e.List("offsets", 2, len(v.Offsets), canonical.SizeOf(2, 0)) {
		for i := 0; e.Element(i); i++ {
			RewindOffsetToWire(e, &v.Offsets[i])
		}
	}
	e.Int32List("done", 3, v.Done)
	e.TextList("topics", 4, v.Topics)
}

// RewindFromWire reads the wire form of the record.
func RewindFromWire(d *canonical.Decoder, v *Rewind) {
	if d.Enter("reader", 0) {
		GroupReaderFromWire(d, &v.Reader)
		d.Leave()
	}
	v.TopicID = d.Bytes("topic_id", 1)
	if n := d.List("offsets", 2); n > 0 {
		v.Offsets = make([]RewindOffset, n)
		for i := 0; d.Element(i); i++ {
			RewindOffsetFromWire(d, &v.Offsets[i])
		}
	}
	v.Done = d.Int32List("done", 3)
	v.Topics = d.TextList("topics", 4)
}

// RewindOffsetToWire fills the wire form of the record.
func RewindOffsetToWire(e *canonical.Encoder, v *RewindOffset) {
	e.Int32(0, v.Partition)
	e.Int64(8, v.Next)
}

// RewindOffsetFromWire reads the wire form of the record.
func RewindOffsetFromWire(d *canonical.Decoder, v *RewindOffset) {
	v.Partition = d.Int32(0)
	v.Next = d.Int64(8)
}

// FinishRewindToWire fills the wire form of the record.
func FinishRewindToWire(e *canonical.Encoder, v *FinishRewind) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Born)
	e.Text("ingestor", 1, v.Ingestor)
	e.Text("node", 2, v.Node)
	if e.Enter("reader", 3, canonical.SizeOf(0, 3)) {
		GroupReaderToWire(e, &v.Reader)
		e.Leave()
	}
	e.Int32List("partitions", 4, v.Partitions)
	e.Uint32(8, v.Of)
	e.TextList("topics", 5, v.Topics)
}

// FinishRewindFromWire reads the wire form of the record.
func FinishRewindFromWire(d *canonical.Decoder, v *FinishRewind) {
	v.Domain = d.Text("domain", 0)
	v.Born = d.Uint64(0)
	v.Ingestor = d.Text("ingestor", 1)
	v.Node = d.Text("node", 2)
	if d.Enter("reader", 3) {
		GroupReaderFromWire(d, &v.Reader)
		d.Leave()
	}
	v.Partitions = d.Int32List("partitions", 4)
	v.Of = d.Uint32(8)
	v.Topics = d.TextList("topics", 5)
}

// ResourceToWire fills the wire form of the record.
func ResourceToWire(e *canonical.Encoder, v *Resource) {
	e.Text("domain", 0, v.Domain)
	e.Text("name", 1, v.Name)
	if e.List("versions", 2, len(v.Versions), canonical.SizeOf(3, 3)) {
		for i := 0; e.Element(i); i++ {
			ResourceVersionToWire(e, &v.Versions[i])
		}
	}
}

// ResourceFromWire reads the wire form of the record.
func ResourceFromWire(d *canonical.Decoder, v *Resource) {
	v.Domain = d.Text("domain", 0)
	v.Name = d.Text("name", 1)
	if n := d.List("versions", 2); n > 0 {
		v.Versions = make([]ResourceVersion, n)
		for i := 0; d.Element(i); i++ {
			ResourceVersionFromWire(d, &v.Versions[i])
		}
	}
}

// ResourceVersionToWire fills the wire form of the record.
func ResourceVersionToWire(e *canonical.Encoder, v *ResourceVersion) {
	e.Bytes("root", 0, v.Root)
	e.Bytes("manifest", 1, v.Manifest)
	e.Uint64(0, v.Files)
	e.Uint64(8, v.Bytes)
	e.Text("node", 2, v.Node)
	e.Int64(16, v.Created)
}

// ResourceVersionFromWire reads the wire form of the record.
func ResourceVersionFromWire(d *canonical.Decoder, v *ResourceVersion) {
	v.Root = d.Bytes("root", 0)
	v.Manifest = d.Bytes("manifest", 1)
	v.Files = d.Uint64(0)
	v.Bytes = d.Uint64(8)
	v.Node = d.Text("node", 2)
	v.Created = d.Int64(16)
}

// FaultToWire fills the wire form of the record.
func FaultToWire(e *canonical.Encoder, v *Fault) {
	e.Text("code", 0, v.Code)
	e.Text("class", 1, v.Class)
	e.Text("message", 2, v.Message)
	e.Text("hint", 3, v.Hint)
	e.Text("path", 4, v.Path)
	e.Int64(0, v.Start)
	e.Int64(8, v.End)
	if e.List("fields", 5, len(v.Fields), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			FaultFieldToWire(e, &v.Fields[i])
		}
	}
	if e.List("causes", 6, len(v.Causes), canonical.SizeOf(2, 7)) {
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
	v.Path = d.Text("path", 4)
	v.Start = d.Int64(0)
	v.End = d.Int64(8)
	if n := d.List("fields", 5); n > 0 {
		v.Fields = make([]FaultField, n)
		for i := 0; d.Element(i); i++ {
			FaultFieldFromWire(d, &v.Fields[i])
		}
	}
	if n := d.List("causes", 6); n > 0 {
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

// PreviewToWire fills the wire form of the record.
func PreviewToWire(e *canonical.Encoder, v *Preview) {
	e.Text("transaction", 0, v.Transaction)
	e.Uint64(0, v.Position)
	e.Bytes("basis", 1, v.Basis)
}

// PreviewFromWire reads the wire form of the record.
func PreviewFromWire(d *canonical.Decoder, v *Preview) {
	v.Transaction = d.Text("transaction", 0)
	v.Position = d.Uint64(0)
	v.Basis = d.Bytes("basis", 1)
}

// OutcomeToWire fills the wire form of the record.
func OutcomeToWire(e *canonical.Encoder, v *Outcome) {
	e.TextList("lines", 0, v.Lines)
	e.Bool(0, v.AlreadyExisted)
	if v.Level != nil {
		e.Bool(1, true)
		e.Enum("level", 2, uint8(*v.Level), 3)
	}
	e.Text("transaction", 1, v.Transaction)
	if e.List("faults", 2, len(v.Faults), canonical.SizeOf(2, 7)) {
		for i := 0; e.Element(i); i++ {
			FaultToWire(e, &v.Faults[i])
		}
	}
	if v.Expected != nil && e.Enter("expected", 3, canonical.SizeOf(1, 2)) {
		PreviewToWire(e, v.Expected)
		e.Leave()
	}
	if v.Current != nil && e.Enter("current", 4, canonical.SizeOf(1, 2)) {
		PreviewToWire(e, v.Current)
		e.Leave()
	}
	e.Text("document", 5, v.Document)
	e.Text("stager", 6, v.Stager)
}

// OutcomeFromWire reads the wire form of the record.
func OutcomeFromWire(d *canonical.Decoder, v *Outcome) {
	v.Lines = d.TextList("lines", 0)
	v.AlreadyExisted = d.Bool(0)
	if d.Bool(1) {
		v.Level = new(model.Level(d.Enum("level", 2, 3)))
	}
	v.Transaction = d.Text("transaction", 1)
	if n := d.List("faults", 2); n > 0 {
		v.Faults = make([]Fault, n)
		for i := 0; d.Element(i); i++ {
			FaultFromWire(d, &v.Faults[i])
		}
	}
	if d.Has(3) && d.Enter("expected", 3) {
		v.Expected = new(Preview)
		PreviewFromWire(d, v.Expected)
		d.Leave()
	}
	if d.Has(4) && d.Enter("current", 4) {
		v.Current = new(Preview)
		PreviewFromWire(d, v.Current)
		d.Leave()
	}
	v.Document = d.Text("document", 5)
	v.Stager = d.Text("stager", 6)
}

// ExecutionToWire fills the wire form of the record.
func ExecutionToWire(e *canonical.Encoder, v *Execution) {
	e.Text("reference", 0, v.Reference)
	e.Uint8(0, v.State)
	e.Text("owner", 1, v.Owner)
	e.Uint64(8, v.Credentials)
	e.Text("domain", 2, v.Domain)
	e.Bytes("content", 3, v.Content)
	if v.Statement != nil && e.Enter("statement", 4, canonical.UnionSize()) {
		statement.StatementToWire(e, v.Statement)
		e.Leave()
	}
	if v.Secret != nil && e.Enter("secret", 5, canonical.SizeOf(2, 2)) {
		SecretToWire(e, v.Secret)
		e.Leave()
	}
	if v.Upload != nil && e.Enter("upload", 6, canonical.SizeOf(3, 3)) {
		ResourceVersionToWire(e, v.Upload)
		e.Leave()
	}
	e.Text("transaction", 7, v.Transaction)
	if v.Expected != nil && e.Enter("expected", 8, canonical.SizeOf(1, 2)) {
		PreviewToWire(e, v.Expected)
		e.Leave()
	}
	e.Uint32(4, v.Attempt)
	e.Uint8(1, v.Step)
	if v.Planned != nil && e.Enter("planned", 9, v.Planned.WireSize()) {
		OutcomeToWire(e, v.Planned)
		e.Leave()
	}
	if v.Replaced != nil && e.Enter("replaced", 10, canonical.SizeOf(0, 2)) {
		ReplacementToWire(e, v.Replaced)
		e.Leave()
	}
	if v.Outcome != nil && e.Enter("outcome", 11, v.Outcome.WireSize()) {
		OutcomeToWire(e, v.Outcome)
		e.Leave()
	}
	e.Int64(16, v.Finished)
	if v.Client != nil && e.Enter("client", 12, canonical.SizeOf(0, 3)) {
		ClientToWire(e, v.Client)
		e.Leave()
	}
	e.Text("token", 13, v.Token)
	e.Int64(24, v.Deadline)
	if v.Restoration != nil && e.Enter("restoration", 14, v.Restoration.WireSize()) {
		RestorationToWire(e, v.Restoration)
		e.Leave()
	}
	if e.List("alongside", 15, len(v.Alongside), canonical.Longest(v.Alongside, (*statement.Relocation).WireSize)) {
		for i := 0; e.Element(i); i++ {
			statement.RelocationToWire(e, &v.Alongside[i])
		}
	}
}

// ExecutionFromWire reads the wire form of the record.
func ExecutionFromWire(d *canonical.Decoder, v *Execution) {
	v.Reference = d.Text("reference", 0)
	v.State = d.Uint8(0)
	v.Owner = d.Text("owner", 1)
	v.Credentials = d.Uint64(8)
	v.Domain = d.Text("domain", 2)
	v.Content = d.Bytes("content", 3)
	if d.Has(4) && d.Enter("statement", 4) {
		v.Statement = statement.StatementFromWire(d)
		d.Leave()
	}
	if d.Has(5) && d.Enter("secret", 5) {
		v.Secret = new(Secret)
		SecretFromWire(d, v.Secret)
		d.Leave()
	}
	if d.Has(6) && d.Enter("upload", 6) {
		v.Upload = new(ResourceVersion)
		ResourceVersionFromWire(d, v.Upload)
		d.Leave()
	}
	v.Transaction = d.Text("transaction", 7)
	if d.Has(8) && d.Enter("expected", 8) {
		v.Expected = new(Preview)
		PreviewFromWire(d, v.Expected)
		d.Leave()
	}
	v.Attempt = d.Uint32(4)
	v.Step = d.Uint8(1)
	if d.Has(9) && d.Enter("planned", 9) {
		v.Planned = new(Outcome)
		OutcomeFromWire(d, v.Planned)
		d.Leave()
	}
	if d.Has(10) && d.Enter("replaced", 10) {
		v.Replaced = new(Replacement)
		ReplacementFromWire(d, v.Replaced)
		d.Leave()
	}
	if d.Has(11) && d.Enter("outcome", 11) {
		v.Outcome = new(Outcome)
		OutcomeFromWire(d, v.Outcome)
		d.Leave()
	}
	v.Finished = d.Int64(16)
	if d.Has(12) && d.Enter("client", 12) {
		v.Client = new(Client)
		ClientFromWire(d, v.Client)
		d.Leave()
	}
	v.Token = d.Text("token", 13)
	v.Deadline = d.Int64(24)
	if d.Has(14) && d.Enter("restoration", 14) {
		v.Restoration = new(Restoration)
		RestorationFromWire(d, v.Restoration)
		d.Leave()
	}
	if n := d.List("alongside", 15); n > 0 {
		v.Alongside = make([]statement.Relocation, n)
		for i := 0; d.Element(i); i++ {
			statement.RelocationFromWire(d, &v.Alongside[i])
		}
	}
}

// TransactionToWire fills the wire form of the record.
func TransactionToWire(e *canonical.Encoder, v *Transaction) {
	e.Text("id", 0, v.ID)
	e.Text("owner", 1, v.Owner)
	e.Text("domain", 2, v.Domain)
	e.Uint8(0, v.State)
	e.Int64(8, v.Created)
	e.Int64(16, v.Active)
	e.Int64(24, v.Deadline)
	e.Uint64(32, v.Operations)
	e.Uint64(40, v.SourceBytes)
	e.Text("commit", 3, v.Commit)
	if v.Preview != nil && e.Enter("preview", 4, canonical.SizeOf(1, 2)) {
		PreviewToWire(e, v.Preview)
		e.Leave()
	}
	e.Text("incomplete", 5, v.Incomplete)
	e.Uint64(48, v.Steps)
	e.Uint64(56, v.Applied)
	if v.Level != nil {
		e.Bool(8, true)
		e.Enum("level", 2, uint8(*v.Level), 3)
	}
	if v.Outcome != nil && e.Enter("outcome", 6, v.Outcome.WireSize()) {
		OutcomeToWire(e, v.Outcome)
		e.Leave()
	}
	e.Int64(64, v.Finished)
}

// TransactionFromWire reads the wire form of the record.
func TransactionFromWire(d *canonical.Decoder, v *Transaction) {
	v.ID = d.Text("id", 0)
	v.Owner = d.Text("owner", 1)
	v.Domain = d.Text("domain", 2)
	v.State = d.Uint8(0)
	v.Created = d.Int64(8)
	v.Active = d.Int64(16)
	v.Deadline = d.Int64(24)
	v.Operations = d.Uint64(32)
	v.SourceBytes = d.Uint64(40)
	v.Commit = d.Text("commit", 3)
	if d.Has(4) && d.Enter("preview", 4) {
		v.Preview = new(Preview)
		PreviewFromWire(d, v.Preview)
		d.Leave()
	}
	v.Incomplete = d.Text("incomplete", 5)
	v.Steps = d.Uint64(48)
	v.Applied = d.Uint64(56)
	if d.Bool(8) {
		v.Level = new(model.Level(d.Enum("level", 2, 3)))
	}
	if d.Has(6) && d.Enter("outcome", 6) {
		v.Outcome = new(Outcome)
		OutcomeFromWire(d, v.Outcome)
		d.Leave()
	}
	v.Finished = d.Int64(64)
}

// OperationToWire fills the wire form of the record.
func OperationToWire(e *canonical.Encoder, v *Operation) {
	e.Text("transaction", 0, v.Transaction)
	e.Uint64(0, v.Position)
	e.Text("reference", 1, v.Reference)
	e.Bytes("content", 2, v.Content)
	if v.Statement != nil && e.Enter("statement", 3, canonical.UnionSize()) {
		statement.StatementToWire(e, v.Statement)
		e.Leave()
	}
	e.Text("source", 4, v.Source)
	e.Text("summary", 5, v.Summary)
	if v.Key != nil && e.Enter("key", 6, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, v.Key)
		e.Leave()
	}
	if e.Enter("admitted", 7, v.Admitted.WireSize()) {
		OutcomeToWire(e, &v.Admitted)
		e.Leave()
	}
	if e.Enter("preview", 8, canonical.SizeOf(1, 2)) {
		PreviewToWire(e, &v.Preview)
		e.Leave()
	}
}

// OperationFromWire reads the wire form of the record.
func OperationFromWire(d *canonical.Decoder, v *Operation) {
	v.Transaction = d.Text("transaction", 0)
	v.Position = d.Uint64(0)
	v.Reference = d.Text("reference", 1)
	v.Content = d.Bytes("content", 2)
	if d.Has(3) && d.Enter("statement", 3) {
		v.Statement = statement.StatementFromWire(d)
		d.Leave()
	}
	v.Source = d.Text("source", 4)
	v.Summary = d.Text("summary", 5)
	if d.Has(6) && d.Enter("key", 6) {
		v.Key = new(model.Key)
		model.KeyFromWire(d, v.Key)
		d.Leave()
	}
	if d.Enter("admitted", 7) {
		OutcomeFromWire(d, &v.Admitted)
		d.Leave()
	}
	if d.Enter("preview", 8) {
		PreviewFromWire(d, &v.Preview)
		d.Leave()
	}
}

// StepToWire fills the wire form of the record.
func StepToWire(e *canonical.Encoder, v *Step) {
	e.Text("transaction", 0, v.Transaction)
	e.Uint64(0, v.Number)
	e.Uint64(8, v.First)
	e.Uint64(16, v.Last)
	e.Uint8(24, v.State)
	e.Enum("level", 26, uint8(v.Level), 3)
	if v.Actual != nil {
		e.Bool(200, true)
		e.Enum("actual", 28, uint8(*v.Actual), 3)
	}
	if v.Effect != nil && e.Enter("effect", 1, canonical.UnionSize()) {
		EffectToWire(e, v.Effect)
		e.Leave()
	}
	if v.Replaced != nil && e.Enter("replaced", 2, canonical.SizeOf(0, 2)) {
		ReplacementToWire(e, v.Replaced)
		e.Leave()
	}
	if e.Enter("impact", 3, v.Impact.WireSize()) {
		ImpactToWire(e, &v.Impact)
		e.Leave()
	}
	e.Bytes("before", 4, v.Before)
	e.Bytes("after", 5, v.After)
	e.TextList("notes", 6, v.Notes)
}

// StepFromWire reads the wire form of the record.
func StepFromWire(d *canonical.Decoder, v *Step) {
	v.Transaction = d.Text("transaction", 0)
	v.Number = d.Uint64(0)
	v.First = d.Uint64(8)
	v.Last = d.Uint64(16)
	v.State = d.Uint8(24)
	v.Level = model.Level(d.Enum("level", 26, 3))
	if d.Bool(200) {
		v.Actual = new(model.Level(d.Enum("actual", 28, 3)))
	}
	if d.Has(1) && d.Enter("effect", 1) {
		v.Effect = EffectFromWire(d)
		d.Leave()
	}
	if d.Has(2) && d.Enter("replaced", 2) {
		v.Replaced = new(Replacement)
		ReplacementFromWire(d, v.Replaced)
		d.Leave()
	}
	if d.Enter("impact", 3) {
		ImpactFromWire(d, &v.Impact)
		d.Leave()
	}
	v.Before = d.Bytes("before", 4)
	v.After = d.Bytes("after", 5)
	v.Notes = d.TextList("notes", 6)
}

// EngagementToWire fills the wire form of the record.
func EngagementToWire(e *canonical.Encoder, v *Engagement) {
	e.Text("transaction", 0, v.Transaction)
	e.Uint64(0, v.Step)
	e.Uint64(8, v.Number)
	e.Uint8List("states", 1, v.States)
	e.Enum("level", 16, uint8(v.Level), 3)
	e.Bool(144, v.Recovery)
	if e.List("gates", 2, len(v.Gates), canonical.SizeOf(0, 3)) {
		for i := 0; e.Element(i); i++ {
			GateToWire(e, &v.Gates[i])
		}
	}
	e.TextList("ingestors", 3, v.Ingestors)
	if e.List("nodes", 4, len(v.Nodes), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Nodes[i])
		}
	}
	if e.List("rebuilt", 5, len(v.Rebuilt), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Rebuilt[i])
		}
	}
	e.Uint64(24, v.Attempts)
}

// EngagementFromWire reads the wire form of the record.
func EngagementFromWire(d *canonical.Decoder, v *Engagement) {
	v.Transaction = d.Text("transaction", 0)
	v.Step = d.Uint64(0)
	v.Number = d.Uint64(8)
	v.States = d.Uint8List("states", 1)
	v.Level = model.Level(d.Enum("level", 16, 3))
	v.Recovery = d.Bool(144)
	if n := d.List("gates", 2); n > 0 {
		v.Gates = make([]Gate, n)
		for i := 0; d.Element(i); i++ {
			GateFromWire(d, &v.Gates[i])
		}
	}
	v.Ingestors = d.TextList("ingestors", 3)
	if n := d.List("nodes", 4); n > 0 {
		v.Nodes = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Nodes[i])
		}
	}
	if n := d.List("rebuilt", 5); n > 0 {
		v.Rebuilt = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Rebuilt[i])
		}
	}
	v.Attempts = d.Uint64(24)
}

// TopologyToWire fills the wire form of the record.
func TopologyToWire(e *canonical.Encoder, v *Topology) {
	if e.List("nodes", 0, len(v.Nodes), canonical.Longest(v.Nodes, (*TopologyNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			TopologyNodeToWire(e, &v.Nodes[i])
		}
	}
	if e.List("edges", 1, len(v.Edges), canonical.Longest(v.Edges, (*TopologyEdge).WireSize)) {
		for i := 0; e.Element(i); i++ {
			TopologyEdgeToWire(e, &v.Edges[i])
		}
	}
}

// TopologyFromWire reads the wire form of the record.
func TopologyFromWire(d *canonical.Decoder, v *Topology) {
	if n := d.List("nodes", 0); n > 0 {
		v.Nodes = make([]TopologyNode, n)
		for i := 0; d.Element(i); i++ {
			TopologyNodeFromWire(d, &v.Nodes[i])
		}
	}
	if n := d.List("edges", 1); n > 0 {
		v.Edges = make([]TopologyEdge, n)
		for i := 0; d.Element(i); i++ {
			TopologyEdgeFromWire(d, &v.Edges[i])
		}
	}
}

// TopologyHeaderToWire fills the wire form of the record.
func TopologyHeaderToWire(e *canonical.Encoder, v *TopologyHeader) {
	e.Bytes("topology", 0, v.Topology)
	e.Uint64(0, v.Nodes)
	e.Uint64(8, v.Edges)
}

// TopologyHeaderFromWire reads the wire form of the record.
func TopologyHeaderFromWire(d *canonical.Decoder, v *TopologyHeader) {
	v.Topology = d.Bytes("topology", 0)
	v.Nodes = d.Uint64(0)
	v.Edges = d.Uint64(8)
}

// TopologyNodeToWire fills the wire form of the record.
func TopologyNodeToWire(e *canonical.Encoder, v *TopologyNode) {
	e.Bytes("topology", 0, v.Topology)
	e.Uint64(0, v.Number)
	if e.Enter("key", 1, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	e.Uint32List("operations", 2, v.Operations)
	e.Bytes("bitmap", 3, v.Bitmap)
}

// TopologyNodeFromWire reads the wire form of the record.
func TopologyNodeFromWire(d *canonical.Decoder, v *TopologyNode) {
	v.Topology = d.Bytes("topology", 0)
	v.Number = d.Uint64(0)
	if d.Enter("key", 1) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	v.Operations = d.Uint32List("operations", 2)
	v.Bitmap = d.Bytes("bitmap", 3)
}

// TopologyEdgeToWire fills the wire form of the record.
func TopologyEdgeToWire(e *canonical.Encoder, v *TopologyEdge) {
	e.Bytes("topology", 0, v.Topology)
	e.Uint64(0, v.Number)
	e.Enum("kind", 8, uint8(v.Kind), 5)
	if e.Enter("from", 1, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.From)
		e.Leave()
	}
	if e.Enter("to", 2, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.To)
		e.Leave()
	}
	e.Text("path", 3, v.Path)
	e.Uint32List("operations", 4, v.Operations)
	e.Bytes("bitmap", 5, v.Bitmap)
}

// TopologyEdgeFromWire reads the wire form of the record.
func TopologyEdgeFromWire(d *canonical.Decoder, v *TopologyEdge) {
	v.Topology = d.Bytes("topology", 0)
	v.Number = d.Uint64(0)
	v.Kind = EdgeKind(d.Enum("kind", 8, 5))
	if d.Enter("from", 1) {
		model.KeyFromWire(d, &v.From)
		d.Leave()
	}
	if d.Enter("to", 2) {
		model.KeyFromWire(d, &v.To)
		d.Leave()
	}
	v.Path = d.Text("path", 3)
	v.Operations = d.Uint32List("operations", 4)
	v.Bitmap = d.Bytes("bitmap", 5)
}

// ImpactToWire fills the wire form of the record.
func ImpactToWire(e *canonical.Encoder, v *Impact) {
	e.Enum("kind", 0, uint8(v.Kind), 6)
	e.Text("subject", 0, v.Subject)
	if e.List("created", 1, len(v.Created), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Created[i])
		}
	}
	if e.List("dropped", 2, len(v.Dropped), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Dropped[i])
		}
	}
	if e.List("changed", 3, len(v.Changed), canonical.SizeOf(1, 3)) {
		for i := 0; e.Element(i); i++ {
			ChangedAspectToWire(e, &v.Changed[i])
		}
	}
	if e.List("moved", 4, len(v.Moved), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Moved[i])
		}
	}
	if e.List("gates", 5, len(v.Gates), canonical.SizeOf(0, 3)) {
		for i := 0; e.Element(i); i++ {
			GateToWire(e, &v.Gates[i])
		}
	}
	e.TextList("ingestors", 6, v.Ingestors)
	if e.List("paused", 7, len(v.Paused), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Paused[i])
		}
	}
	if e.List("flushed", 8, len(v.Flushed), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Flushed[i])
		}
	}
	if e.List("activated", 9, len(v.Activated), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Activated[i])
		}
	}
	if e.List("rebuilt", 10, len(v.Rebuilt), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Rebuilt[i])
		}
	}
	if e.List("purged", 11, len(v.Purged), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Purged[i])
		}
	}
	if e.List("refreshed", 12, len(v.Refreshed), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Refreshed[i])
		}
	}
	if e.List("forced", 13, len(v.Forced), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Forced[i])
		}
	}
	if e.List("recounted", 14, len(v.Recounted), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Recounted[i])
		}
	}
}

// ImpactFromWire reads the wire form of the record.
func ImpactFromWire(d *canonical.Decoder, v *Impact) {
	v.Kind = StepKind(d.Enum("kind", 0, 6))
	v.Subject = d.Text("subject", 0)
	if n := d.List("created", 1); n > 0 {
		v.Created = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Created[i])
		}
	}
	if n := d.List("dropped", 2); n > 0 {
		v.Dropped = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Dropped[i])
		}
	}
	if n := d.List("changed", 3); n > 0 {
		v.Changed = make([]ChangedAspect, n)
		for i := 0; d.Element(i); i++ {
			ChangedAspectFromWire(d, &v.Changed[i])
		}
	}
	if n := d.List("moved", 4); n > 0 {
		v.Moved = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Moved[i])
		}
	}
	if n := d.List("gates", 5); n > 0 {
		v.Gates = make([]Gate, n)
		for i := 0; d.Element(i); i++ {
			GateFromWire(d, &v.Gates[i])
		}
	}
	v.Ingestors = d.TextList("ingestors", 6)
	if n := d.List("paused", 7); n > 0 {
		v.Paused = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Paused[i])
		}
	}
	if n := d.List("flushed", 8); n > 0 {
		v.Flushed = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Flushed[i])
		}
	}
	if n := d.List("activated", 9); n > 0 {
		v.Activated = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Activated[i])
		}
	}
	if n := d.List("rebuilt", 10); n > 0 {
		v.Rebuilt = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Rebuilt[i])
		}
	}
	if n := d.List("purged", 11); n > 0 {
		v.Purged = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Purged[i])
		}
	}
	if n := d.List("refreshed", 12); n > 0 {
		v.Refreshed = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Refreshed[i])
		}
	}
	if n := d.List("forced", 13); n > 0 {
		v.Forced = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Forced[i])
		}
	}
	if n := d.List("recounted", 14); n > 0 {
		v.Recounted = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Recounted[i])
		}
	}
}

// GateToWire fills the wire form of the record.
func GateToWire(e *canonical.Encoder, v *Gate) {
	e.Text("relay", 0, v.Relay)
	e.Text("branch", 1, v.Branch)
	e.Text("owner", 2, v.Owner)
}

// GateFromWire reads the wire form of the record.
func GateFromWire(d *canonical.Decoder, v *Gate) {
	v.Relay = d.Text("relay", 0)
	v.Branch = d.Text("branch", 1)
	v.Owner = d.Text("owner", 2)
}

// ChangedAspectToWire fills the wire form of the record.
func ChangedAspectToWire(e *canonical.Encoder, v *ChangedAspect) {
	if e.Enter("key", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	e.Text("path", 1, v.Path)
	e.Text("aspect", 2, v.Aspect)
	e.Enum("level", 0, uint8(v.Level), 3)
}

// ChangedAspectFromWire reads the wire form of the record.
func ChangedAspectFromWire(d *canonical.Decoder, v *ChangedAspect) {
	if d.Enter("key", 0) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	v.Path = d.Text("path", 1)
	v.Aspect = d.Text("aspect", 2)
	v.Level = model.Level(d.Enum("level", 0, 3))
}

// ModelChangeToWire fills the wire form of the record.
func ModelChangeToWire(e *canonical.Encoder, v *ModelChange) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	e.Uint64(8, v.Intakes)
	if e.List("put", 1, len(v.Put), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			model.ModelToWire(e, v.Put[i])
		}
	}
	if e.List("drop", 2, len(v.Drop), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			model.KeyToWire(e, &v.Drop[i])
		}
	}
	if e.List("nodes", 3, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
}

// ModelChangeFromWire reads the wire form of the record.
func ModelChangeFromWire(d *canonical.Decoder, v *ModelChange) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	v.Intakes = d.Uint64(8)
	if n := d.List("put", 1); n > 0 {
		v.Put = make([]model.Model, n)
		for i := 0; d.Element(i); i++ {
			v.Put[i] = model.ModelFromWire(d)
		}
	}
	if n := d.List("drop", 2); n > 0 {
		v.Drop = make([]model.Key, n)
		for i := 0; d.Element(i); i++ {
			model.KeyFromWire(d, &v.Drop[i])
		}
	}
	if n := d.List("nodes", 3); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
}

// ReplacementToWire fills the wire form of the record.
func ReplacementToWire(e *canonical.Encoder, v *Replacement) {
	if e.Enter("change", 0, canonical.SizeOf(2, 4)) {
		ModelChangeToWire(e, &v.Change)
		e.Leave()
	}
	e.Bytes("after", 1, v.After)
}

// ReplacementFromWire reads the wire form of the record.
func ReplacementFromWire(d *canonical.Decoder, v *Replacement) {
	if d.Enter("change", 0) {
		ModelChangeFromWire(d, &v.Change)
		d.Leave()
	}
	v.After = d.Bytes("after", 1)
}

// LifecycleChangeToWire fills the wire form of the record.
func LifecycleChangeToWire(e *canonical.Encoder, v *LifecycleChange) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	e.Enum("to", 8, uint8(v.To), 2)
	if v.At != nil && e.Enter("at", 1, canonical.SizeOf(3, 1)) {
		statement.StartPointToWire(e, v.At)
		e.Leave()
	}
	if e.List("nodes", 2, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
	e.Bool(80, v.Resume)
}

// LifecycleChangeFromWire reads the wire form of the record.
func LifecycleChangeFromWire(d *canonical.Decoder, v *LifecycleChange) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	v.To = Lifecycle(d.Enum("to", 8, 2))
	if d.Has(1) && d.Enter("at", 1) {
		v.At = new(statement.StartPoint)
		statement.StartPointFromWire(d, v.At)
		d.Leave()
	}
	if n := d.List("nodes", 2); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
	v.Resume = d.Bool(80)
}

// DomainAlterationToWire fills the wire form of the record.
func DomainAlterationToWire(e *canonical.Encoder, v *DomainAlteration) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	e.Enum("placement", 8, uint8(v.Placement), 4)
	if e.List("nodes", 1, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
}

// DomainAlterationFromWire reads the wire form of the record.
func DomainAlterationFromWire(d *canonical.Decoder, v *DomainAlteration) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	v.Placement = model.PlacementPolicy(d.Enum("placement", 8, 4))
	if n := d.List("nodes", 1); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
}

// ResourceCreationToWire fills the wire form of the record.
func ResourceCreationToWire(e *canonical.Encoder, v *ResourceCreation) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	e.Text("name", 1, v.Name)
}

// ResourceCreationFromWire reads the wire form of the record.
func ResourceCreationFromWire(d *canonical.Decoder, v *ResourceCreation) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	v.Name = d.Text("name", 1)
}

// ResourceImportToWire fills the wire form of the record.
func ResourceImportToWire(e *canonical.Encoder, v *ResourceImport) {
	e.Text("domain", 0, v.Domain)
	e.Text("name", 1, v.Name)
	e.Uint64(0, v.Number)
	if e.Enter("version", 2, canonical.SizeOf(3, 3)) {
		ResourceVersionToWire(e, &v.Version)
		e.Leave()
	}
}

// ResourceImportFromWire reads the wire form of the record.
func ResourceImportFromWire(d *canonical.Decoder, v *ResourceImport) {
	v.Domain = d.Text("domain", 0)
	v.Name = d.Text("name", 1)
	v.Number = d.Uint64(0)
	if d.Enter("version", 2) {
		ResourceVersionFromWire(d, &v.Version)
		d.Leave()
	}
}

// DomainCreationToWire fills the wire form of the record.
func DomainCreationToWire(e *canonical.Encoder, v *DomainCreation) {
	e.Text("name", 0, v.Name)
	if v.Pace != nil && e.Enter("pace", 1, canonical.SizeOf(0, 2)) {
		statement.PaceToWire(e, v.Pace)
		e.Leave()
	}
	e.Enum("placement", 0, uint8(v.Placement), 4)
}

// DomainCreationFromWire reads the wire form of the record.
func DomainCreationFromWire(d *canonical.Decoder, v *DomainCreation) {
	v.Name = d.Text("name", 0)
	if d.Has(1) && d.Enter("pace", 1) {
		v.Pace = new(statement.Pace)
		statement.PaceFromWire(d, v.Pace)
		d.Leave()
	}
	v.Placement = model.PlacementPolicy(d.Enum("placement", 0, 4))
}

// UserCreationToWire fills the wire form of the record.
func UserCreationToWire(e *canonical.Encoder, v *UserCreation) {
	e.Text("name", 0, v.Name)
	if v.Secret != nil && e.Enter("secret", 1, canonical.SizeOf(2, 2)) {
		SecretToWire(e, v.Secret)
		e.Leave()
	}
}

// UserCreationFromWire reads the wire form of the record.
func UserCreationFromWire(d *canonical.Decoder, v *UserCreation) {
	v.Name = d.Text("name", 0)
	if d.Has(1) && d.Enter("secret", 1) {
		v.Secret = new(Secret)
		SecretFromWire(d, v.Secret)
		d.Leave()
	}
}

// TransactionOpeningToWire fills the wire form of the record.
func TransactionOpeningToWire(e *canonical.Encoder, v *TransactionOpening) {
	e.Text("id", 0, v.ID)
	e.Text("owner", 1, v.Owner)
	e.Text("domain", 2, v.Domain)
}

// TransactionOpeningFromWire reads the wire form of the record.
func TransactionOpeningFromWire(d *canonical.Decoder, v *TransactionOpening) {
	v.ID = d.Text("id", 0)
	v.Owner = d.Text("owner", 1)
	v.Domain = d.Text("domain", 2)
}

// TransactionReversalToWire fills the wire form of the record.
func TransactionReversalToWire(e *canonical.Encoder, v *TransactionReversal) {
	e.Text("id", 0, v.ID)
	e.Text("owner", 1, v.Owner)
	e.Uint64(0, v.Operations)
}

// TransactionReversalFromWire reads the wire form of the record.
func TransactionReversalFromWire(d *canonical.Decoder, v *TransactionReversal) {
	v.ID = d.Text("id", 0)
	v.Owner = d.Text("owner", 1)
	v.Operations = d.Uint64(0)
}

// ConfigureToWire fills the wire form of the record.
func ConfigureToWire(e *canonical.Encoder, v *Configure) {
	if e.Enter("settings", 0, v.Settings.WireSize()) {
		SettingsToWire(e, &v.Settings)
		e.Leave()
	}
}

// ConfigureFromWire reads the wire form of the record.
func ConfigureFromWire(d *canonical.Decoder, v *Configure) {
	if d.Enter("settings", 0) {
		SettingsFromWire(d, &v.Settings)
		d.Leave()
	}
}

// EnrolToWire fills the wire form of the record.
func EnrolToWire(e *canonical.Encoder, v *Enrol) {
	if e.Enter("user", 0, canonical.SizeOf(0, 2)) {
		UserCreationToWire(e, &v.User)
		e.Leave()
	}
}

// EnrolFromWire reads the wire form of the record.
func EnrolFromWire(d *canonical.Decoder, v *Enrol) {
	if d.Enter("user", 0) {
		UserCreationFromWire(d, &v.User)
		d.Leave()
	}
}

// AdmitToWire fills the wire form of the record.
func AdmitToWire(e *canonical.Encoder, v *Admit) {
	if e.Enter("execution", 0, v.Execution.WireSize()) {
		ExecutionToWire(e, &v.Execution)
		e.Leave()
	}
}

// AdmitFromWire reads the wire form of the record.
func AdmitFromWire(d *canonical.Decoder, v *Admit) {
	if d.Enter("execution", 0) {
		ExecutionFromWire(d, &v.Execution)
		d.Leave()
	}
}

// RecordToWire fills the wire form of the record.
func RecordToWire(e *canonical.Encoder, v *Record) {
	e.Text("reference", 0, v.Reference)
	if e.Enter("effect", 1, canonical.UnionSize()) {
		EffectToWire(e, v.Effect)
		e.Leave()
	}
	if e.Enter("outcome", 2, v.Outcome.WireSize()) {
		OutcomeToWire(e, &v.Outcome)
		e.Leave()
	}
	e.Bool(0, v.Final)
}

// RecordFromWire reads the wire form of the record.
func RecordFromWire(d *canonical.Decoder, v *Record) {
	v.Reference = d.Text("reference", 0)
	if d.Enter("effect", 1) {
		v.Effect = EffectFromWire(d)
		d.Leave()
	}
	if d.Enter("outcome", 2) {
		OutcomeFromWire(d, &v.Outcome)
		d.Leave()
	}
	v.Final = d.Bool(0)
}

// FinishToWire fills the wire form of the record.
func FinishToWire(e *canonical.Encoder, v *Finish) {
	e.Text("reference", 0, v.Reference)
	if e.Enter("outcome", 1, v.Outcome.WireSize()) {
		OutcomeToWire(e, &v.Outcome)
		e.Leave()
	}
	e.Bool(0, v.Restore)
}

// FinishFromWire reads the wire form of the record.
func FinishFromWire(d *canonical.Decoder, v *Finish) {
	v.Reference = d.Text("reference", 0)
	if d.Enter("outcome", 1) {
		OutcomeFromWire(d, &v.Outcome)
		d.Leave()
	}
	v.Restore = d.Bool(0)
}

// AppendToWire fills the wire form of the record.
func AppendToWire(e *canonical.Encoder, v *Append) {
	e.Text("owner", 0, v.Owner)
	e.Uint64(0, v.Base)
	if e.Enter("operation", 1, canonical.SizeOf(1, 9)) {
		OperationToWire(e, &v.Operation)
		e.Leave()
	}
	if e.List("steps", 2, len(v.Steps), canonical.Longest(v.Steps, (*Step).WireSize)) {
		for i := 0; e.Element(i); i++ {
			StepToWire(e, &v.Steps[i])
		}
	}
	e.Text("incomplete", 3, v.Incomplete)
	if e.List("topologies", 4, len(v.Topologies), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			TopologyToWire(e, &v.Topologies[i])
		}
	}
}

// AppendFromWire reads the wire form of the record.
func AppendFromWire(d *canonical.Decoder, v *Append) {
	v.Owner = d.Text("owner", 0)
	v.Base = d.Uint64(0)
	if d.Enter("operation", 1) {
		OperationFromWire(d, &v.Operation)
		d.Leave()
	}
	if n := d.List("steps", 2); n > 0 {
		v.Steps = make([]Step, n)
		for i := 0; d.Element(i); i++ {
			StepFromWire(d, &v.Steps[i])
		}
	}
	v.Incomplete = d.Text("incomplete", 3)
	if n := d.List("topologies", 4); n > 0 {
		v.Topologies = make([]Topology, n)
		for i := 0; d.Element(i); i++ {
			TopologyFromWire(d, &v.Topologies[i])
		}
	}
}

// TouchToWire fills the wire form of the record.
func TouchToWire(e *canonical.Encoder, v *Touch) {
	e.Text("transaction", 0, v.Transaction)
	e.Text("owner", 1, v.Owner)
}

// TouchFromWire reads the wire form of the record.
func TouchFromWire(d *canonical.Decoder, v *Touch) {
	v.Transaction = d.Text("transaction", 0)
	v.Owner = d.Text("owner", 1)
}

// DiscardToWire fills the wire form of the record.
func DiscardToWire(e *canonical.Encoder, v *Discard) {
	if e.Enter("reversal", 0, canonical.SizeOf(1, 2)) {
		TransactionReversalToWire(e, &v.Reversal)
		e.Leave()
	}
}

// DiscardFromWire reads the wire form of the record.
func DiscardFromWire(d *canonical.Decoder, v *Discard) {
	if d.Enter("reversal", 0) {
		TransactionReversalFromWire(d, &v.Reversal)
		d.Leave()
	}
}

// AdmitCommitToWire fills the wire form of the record.
func AdmitCommitToWire(e *canonical.Encoder, v *AdmitCommit) {
	e.Text("reference", 0, v.Reference)
	e.Text("transaction", 1, v.Transaction)
	e.Uint64(0, v.Base)
	e.Uint64(8, v.Intakes)
	if e.Enter("preview", 2, canonical.SizeOf(1, 2)) {
		PreviewToWire(e, &v.Preview)
		e.Leave()
	}
	if e.List("steps", 3, len(v.Steps), canonical.Longest(v.Steps, (*Step).WireSize)) {
		for i := 0; e.Element(i); i++ {
			StepToWire(e, &v.Steps[i])
		}
	}
	if e.List("topologies", 4, len(v.Topologies), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			TopologyToWire(e, &v.Topologies[i])
		}
	}
	if e.Enter("outcome", 5, v.Outcome.WireSize()) {
		OutcomeToWire(e, &v.Outcome)
		e.Leave()
	}
}

// AdmitCommitFromWire reads the wire form of the record.
func AdmitCommitFromWire(d *canonical.Decoder, v *AdmitCommit) {
	v.Reference = d.Text("reference", 0)
	v.Transaction = d.Text("transaction", 1)
	v.Base = d.Uint64(0)
	v.Intakes = d.Uint64(8)
	if d.Enter("preview", 2) {
		PreviewFromWire(d, &v.Preview)
		d.Leave()
	}
	if n := d.List("steps", 3); n > 0 {
		v.Steps = make([]Step, n)
		for i := 0; d.Element(i); i++ {
			StepFromWire(d, &v.Steps[i])
		}
	}
	if n := d.List("topologies", 4); n > 0 {
		v.Topologies = make([]Topology, n)
		for i := 0; d.Element(i); i++ {
			TopologyFromWire(d, &v.Topologies[i])
		}
	}
	if d.Enter("outcome", 5) {
		OutcomeFromWire(d, &v.Outcome)
		d.Leave()
	}
}

// RecordEngagementToWire fills the wire form of the record.
func RecordEngagementToWire(e *canonical.Encoder, v *RecordEngagement) {
	if e.Enter("engagement", 0, canonical.SizeOf(4, 6)) {
		EngagementToWire(e, &v.Engagement)
		e.Leave()
	}
	e.Uint8List("events", 1, v.Events)
}

// RecordEngagementFromWire reads the wire form of the record.
func RecordEngagementFromWire(d *canonical.Decoder, v *RecordEngagement) {
	if d.Enter("engagement", 0) {
		EngagementFromWire(d, &v.Engagement)
		d.Leave()
	}
	v.Events = d.Uint8List("events", 1)
}

// RecordStepToWire fills the wire form of the record.
func RecordStepToWire(e *canonical.Encoder, v *RecordStep) {
	e.Text("transaction", 0, v.Transaction)
	e.Uint64(0, v.Number)
}

// RecordStepFromWire reads the wire form of the record.
func RecordStepFromWire(d *canonical.Decoder, v *RecordStep) {
	v.Transaction = d.Text("transaction", 0)
	v.Number = d.Uint64(0)
}

// FinishStepToWire fills the wire form of the record.
func FinishStepToWire(e *canonical.Encoder, v *FinishStep) {
	e.Text("transaction", 0, v.Transaction)
	e.Uint64(0, v.Number)
	if e.Enter("outcome", 1, v.Outcome.WireSize()) {
		OutcomeToWire(e, &v.Outcome)
		e.Leave()
	}
	e.Bool(64, v.Restore)
	e.TextList("notes", 2, v.Notes)
}

// FinishStepFromWire reads the wire form of the record.
func FinishStepFromWire(d *canonical.Decoder, v *FinishStep) {
	v.Transaction = d.Text("transaction", 0)
	v.Number = d.Uint64(0)
	if d.Enter("outcome", 1) {
		OutcomeFromWire(d, &v.Outcome)
		d.Leave()
	}
	v.Restore = d.Bool(64)
	v.Notes = d.TextList("notes", 2)
}

// SweepToWire fills the wire form of the record.
func SweepToWire(e *canonical.Encoder, v *Sweep) {
	e.Uint64(0, v.Limit)
}

// SweepFromWire reads the wire form of the record.
func SweepFromWire(d *canonical.Decoder, v *Sweep) {
	v.Limit = d.Uint64(0)
}

// EnvelopeToWire fills the wire form of the record.
func EnvelopeToWire(e *canonical.Encoder, v *Envelope) {
	e.Int64(0, v.At)
	if e.Enter("command", 0, canonical.UnionSize()) {
		CommandToWire(e, v.Command)
		e.Leave()
	}
}

// EnvelopeFromWire reads the wire form of the record.
func EnvelopeFromWire(d *canonical.Decoder, v *Envelope) {
	v.At = d.Int64(0)
	if d.Enter("command", 0) {
		v.Command = CommandFromWire(d)
		d.Leave()
	}
}

// FreezeToWire fills the wire form of the record.
func FreezeToWire(e *canonical.Encoder, v *Freeze) {
	e.Text("reference", 0, v.Reference)
	if e.Enter("step", 1, v.Step.WireSize()) {
		StepToWire(e, &v.Step)
		e.Leave()
	}
	if e.Enter("outcome", 2, v.Outcome.WireSize()) {
		OutcomeToWire(e, &v.Outcome)
		e.Leave()
	}
}

// FreezeFromWire reads the wire form of the record.
func FreezeFromWire(d *canonical.Decoder, v *Freeze) {
	v.Reference = d.Text("reference", 0)
	if d.Enter("step", 1) {
		StepFromWire(d, &v.Step)
		d.Leave()
	}
	if d.Enter("outcome", 2) {
		OutcomeFromWire(d, &v.Outcome)
		d.Leave()
	}
}

// StoreReportToWire fills the wire form of the record.
func StoreReportToWire(e *canonical.Encoder, v *StoreReport) {
	if e.Enter("preview", 0, canonical.SizeOf(1, 2)) {
		PreviewToWire(e, &v.Preview)
		e.Leave()
	}
	e.Text("incomplete", 1, v.Incomplete)
	if e.List("steps", 2, len(v.Steps), canonical.Longest(v.Steps, (*Step).WireSize)) {
		for i := 0; e.Element(i); i++ {
			StepToWire(e, &v.Steps[i])
		}
	}
	if e.List("topologies", 3, len(v.Topologies), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			TopologyToWire(e, &v.Topologies[i])
		}
	}
}

// StoreReportFromWire reads the wire form of the record.
func StoreReportFromWire(d *canonical.Decoder, v *StoreReport) {
	if d.Enter("preview", 0) {
		PreviewFromWire(d, &v.Preview)
		d.Leave()
	}
	v.Incomplete = d.Text("incomplete", 1)
	if n := d.List("steps", 2); n > 0 {
		v.Steps = make([]Step, n)
		for i := 0; d.Element(i); i++ {
			StepFromWire(d, &v.Steps[i])
		}
	}
	if n := d.List("topologies", 3); n > 0 {
		v.Topologies = make([]Topology, n)
		for i := 0; d.Element(i); i++ {
			TopologyFromWire(d, &v.Topologies[i])
		}
	}
}

// UserChangeToWire fills the wire form of the record.
func UserChangeToWire(e *canonical.Encoder, v *UserChange) {
	e.Uint64(0, v.Base)
	e.Text("name", 0, v.Name)
	if v.User != nil && e.Enter("user", 1, v.User.WireSize()) {
		UserToWire(e, v.User)
		e.Leave()
	}
}

// UserChangeFromWire reads the wire form of the record.
func UserChangeFromWire(d *canonical.Decoder, v *UserChange) {
	v.Base = d.Uint64(0)
	v.Name = d.Text("name", 0)
	if d.Has(1) && d.Enter("user", 1) {
		v.User = new(User)
		UserFromWire(d, v.User)
		d.Leave()
	}
}

// TakeoverToWire fills the wire form of the record.
func TakeoverToWire(e *canonical.Encoder, v *Takeover) {
	e.Text("node", 0, v.Node)
}

// TakeoverFromWire reads the wire form of the record.
func TakeoverFromWire(d *canonical.Decoder, v *Takeover) {
	v.Node = d.Text("node", 0)
}

// DomainRemovalToWire fills the wire form of the record.
func DomainRemovalToWire(e *canonical.Encoder, v *DomainRemoval) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
}

// DomainRemovalFromWire reads the wire form of the record.
func DomainRemovalFromWire(d *canonical.Decoder, v *DomainRemoval) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
}

// ResourceRemovalToWire fills the wire form of the record.
func ResourceRemovalToWire(e *canonical.Encoder, v *ResourceRemoval) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	e.Text("name", 1, v.Name)
}

// ResourceRemovalFromWire reads the wire form of the record.
func ResourceRemovalFromWire(d *canonical.Decoder, v *ResourceRemoval) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	v.Name = d.Text("name", 1)
}

// ReassignmentToWire fills the wire form of the record.
func ReassignmentToWire(e *canonical.Encoder, v *Reassignment) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	if e.List("nodes", 1, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
	if v.Premises != nil && e.Enter("premises", 2, canonical.SizeOf(1, 2)) {
		PremisesToWire(e, v.Premises)
		e.Leave()
	}
}

// ReassignmentFromWire reads the wire form of the record.
func ReassignmentFromWire(d *canonical.Decoder, v *Reassignment) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	if n := d.List("nodes", 1); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
	if d.Has(2) && d.Enter("premises", 2) {
		v.Premises = new(Premises)
		PremisesFromWire(d, v.Premises)
		d.Leave()
	}
}

// PremisesToWire fills the wire form of the record.
func PremisesToWire(e *canonical.Encoder, v *Premises) {
	e.Uint64(0, v.Term)
	e.Uint64List("voters", 0, v.Voters)
	e.TextList("cordoned", 1, v.Cordoned)
}

// PremisesFromWire reads the wire form of the record.
func PremisesFromWire(d *canonical.Decoder, v *Premises) {
	v.Term = d.Uint64(0)
	v.Voters = d.Uint64List("voters", 0)
	v.Cordoned = d.TextList("cordoned", 1)
}

// RaiseReleaseToWire fills the wire form of the record.
func RaiseReleaseToWire(e *canonical.Encoder, v *RaiseRelease) {
	e.Uint32(0, v.Release)
	e.Uint64List("members", 0, v.Members)
}

// RaiseReleaseFromWire reads the wire form of the record.
func RaiseReleaseFromWire(d *canonical.Decoder, v *RaiseRelease) {
	v.Release = d.Uint32(0)
	v.Members = d.Uint64List("members", 0)
}

// CopiesToWire fills the wire form of the record.
func CopiesToWire(e *canonical.Encoder, v *Copies) {
	e.Text("domain", 0, v.Domain)
	if e.Enter("key", 1, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	e.Uint64(0, v.Born)
	e.Uint64(8, v.Owned)
	e.Uint64(16, v.Reign)
	e.TextList("holders", 2, v.Holders)
	e.Uint64(24, v.Changed)
	e.TextList("ancestors", 3, v.Ancestors)
}

// CopiesFromWire reads the wire form of the record.
func CopiesFromWire(d *canonical.Decoder, v *Copies) {
	v.Domain = d.Text("domain", 0)
	if d.Enter("key", 1) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	v.Born = d.Uint64(0)
	v.Owned = d.Uint64(8)
	v.Reign = d.Uint64(16)
	v.Holders = d.TextList("holders", 2)
	v.Changed = d.Uint64(24)
	v.Ancestors = d.TextList("ancestors", 3)
}

// BeginReignToWire fills the wire form of the record.
func BeginReignToWire(e *canonical.Encoder, v *BeginReign) {
	e.Text("domain", 0, v.Domain)
	if e.Enter("key", 1, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	e.Text("node", 2, v.Node)
	e.Uint64(0, v.Owned)
}

// BeginReignFromWire reads the wire form of the record.
func BeginReignFromWire(d *canonical.Decoder, v *BeginReign) {
	v.Domain = d.Text("domain", 0)
	if d.Enter("key", 1) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	v.Node = d.Text("node", 2)
	v.Owned = d.Uint64(0)
}

// SetHoldersToWire fills the wire form of the record.
func SetHoldersToWire(e *canonical.Encoder, v *SetHolders) {
	e.Text("domain", 0, v.Domain)
	if e.Enter("key", 1, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	e.Text("node", 2, v.Node)
	e.Uint64(0, v.Reign)
	e.Uint64(8, v.Base)
	e.TextList("holders", 3, v.Holders)
}

// SetHoldersFromWire reads the wire form of the record.
func SetHoldersFromWire(d *canonical.Decoder, v *SetHolders) {
	v.Domain = d.Text("domain", 0)
	if d.Enter("key", 1) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	v.Node = d.Text("node", 2)
	v.Reign = d.Uint64(0)
	v.Base = d.Uint64(8)
	v.Holders = d.TextList("holders", 3)
}

// CordoningToWire fills the wire form of the record.
func CordoningToWire(e *canonical.Encoder, v *Cordoning) {
	e.Text("node", 0, v.Node)
	e.Bool(0, v.Cordoned)
}

// CordoningFromWire reads the wire form of the record.
func CordoningFromWire(d *canonical.Decoder, v *Cordoning) {
	v.Node = d.Text("node", 0)
	v.Cordoned = d.Bool(0)
}

// RelocationToWire fills the wire form of the record.
func RelocationToWire(e *canonical.Encoder, v *Relocation) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	if e.List("nodes", 1, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
}

// RelocationFromWire reads the wire form of the record.
func RelocationFromWire(d *canonical.Decoder, v *Relocation) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	if n := d.List("nodes", 1); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
}

// RestorationToWire fills the wire form of the record.
func RestorationToWire(e *canonical.Encoder, v *Restoration) {
	e.Uint64(0, v.Size)
	e.Bytes("blake3", 0, v.BLAKE3)
	e.Uint8(8, v.State)
	e.Uint32(12, v.Steps)
	e.Uint32(16, v.Created)
	e.Uint32(20, v.Skipped)
	e.Uint32(24, v.Replaced)
	if e.List("grants", 1, len(v.Grants), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			AwaitedGrantToWire(e, &v.Grants[i])
		}
	}
}

// RestorationFromWire reads the wire form of the record.
func RestorationFromWire(d *canonical.Decoder, v *Restoration) {
	v.Size = d.Uint64(0)
	v.BLAKE3 = d.Bytes("blake3", 0)
	v.State = d.Uint8(8)
	v.Steps = d.Uint32(12)
	v.Created = d.Uint32(16)
	v.Skipped = d.Uint32(20)
	v.Replaced = d.Uint32(24)
	if n := d.List("grants", 1); n > 0 {
		v.Grants = make([]AwaitedGrant, n)
		for i := 0; d.Element(i); i++ {
			AwaitedGrantFromWire(d, &v.Grants[i])
		}
	}
}

// AwaitedGrantToWire fills the wire form of the record.
func AwaitedGrantToWire(e *canonical.Encoder, v *AwaitedGrant) {
	e.Text("user", 0, v.User)
	e.Uint64(0, v.Revision)
	if e.Enter("grant", 1, canonical.SizeOf(1, 1)) {
		statement.GrantToWire(e, &v.Grant)
		e.Leave()
	}
}

// AwaitedGrantFromWire reads the wire form of the record.
func AwaitedGrantFromWire(d *canonical.Decoder, v *AwaitedGrant) {
	v.User = d.Text("user", 0)
	v.Revision = d.Uint64(0)
	if d.Enter("grant", 1) {
		statement.GrantFromWire(d, &v.Grant)
		d.Leave()
	}
}

// AdvanceRestoreToWire fills the wire form of the record.
func AdvanceRestoreToWire(e *canonical.Encoder, v *AdvanceRestore) {
	e.Text("reference", 0, v.Reference)
	e.Uint32(0, v.Step)
	if e.Enter("change", 1, canonical.UnionSize()) {
		RestoreChangeToWire(e, v.Change)
		e.Leave()
	}
}

// AdvanceRestoreFromWire reads the wire form of the record.
func AdvanceRestoreFromWire(d *canonical.Decoder, v *AdvanceRestore) {
	v.Reference = d.Text("reference", 0)
	v.Step = d.Uint32(0)
	if d.Enter("change", 1) {
		v.Change = RestoreChangeFromWire(d)
		d.Leave()
	}
}

// UserImportToWire fills the wire form of the record.
func UserImportToWire(e *canonical.Encoder, v *UserImport) {
	e.Uint64(0, v.Base)
	if e.List("users", 0, len(v.Users), canonical.Longest(v.Users, (*User).WireSize)) {
		for i := 0; e.Element(i); i++ {
			UserToWire(e, &v.Users[i])
		}
	}
	e.Uint32(8, v.Skipped)
	e.Bool(96, v.GrantsWait)
}

// UserImportFromWire reads the wire form of the record.
func UserImportFromWire(d *canonical.Decoder, v *UserImport) {
	v.Base = d.Uint64(0)
	if n := d.List("users", 0); n > 0 {
		v.Users = make([]User, n)
		for i := 0; d.Element(i); i++ {
			UserFromWire(d, &v.Users[i])
		}
	}
	v.Skipped = d.Uint32(8)
	v.GrantsWait = d.Bool(96)
}

// DomainImportToWire fills the wire form of the record.
func DomainImportToWire(e *canonical.Encoder, v *DomainImport) {
	if e.Enter("domain", 0, v.Domain.WireSize()) {
		DomainToWire(e, &v.Domain)
		e.Leave()
	}
}

// DomainImportFromWire reads the wire form of the record.
func DomainImportFromWire(d *canonical.Decoder, v *DomainImport) {
	if d.Enter("domain", 0) {
		DomainFromWire(d, &v.Domain)
		d.Leave()
	}
}

// VersionImportToWire fills the wire form of the record.
func VersionImportToWire(e *canonical.Encoder, v *VersionImport) {
	e.Text("domain", 0, v.Domain)
	if e.List("resources", 1, len(v.Resources), canonical.SizeOf(0, 3)) {
		for i := 0; e.Element(i); i++ {
			ResourceToWire(e, &v.Resources[i])
		}
	}
}

// VersionImportFromWire reads the wire form of the record.
func VersionImportFromWire(d *canonical.Decoder, v *VersionImport) {
	v.Domain = d.Text("domain", 0)
	if n := d.List("resources", 1); n > 0 {
		v.Resources = make([]Resource, n)
		for i := 0; d.Element(i); i++ {
			ResourceFromWire(d, &v.Resources[i])
		}
	}
}

// ModelImportToWire fills the wire form of the record.
func ModelImportToWire(e *canonical.Encoder, v *ModelImport) {
	if e.Enter("change", 0, canonical.SizeOf(2, 4)) {
		ModelChangeToWire(e, &v.Change)
		e.Leave()
	}
}

// ModelImportFromWire reads the wire form of the record.
func ModelImportFromWire(d *canonical.Decoder, v *ModelImport) {
	if d.Enter("change", 0) {
		ModelChangeFromWire(d, &v.Change)
		d.Leave()
	}
}

// StateImportToWire fills the wire form of the record.
func StateImportToWire(e *canonical.Encoder, v *StateImport) {
	e.Text("domain", 0, v.Domain)
}

// StateImportFromWire reads the wire form of the record.
func StateImportFromWire(d *canonical.Decoder, v *StateImport) {
	v.Domain = d.Text("domain", 0)
}

// DomainCompletionToWire fills the wire form of the record.
func DomainCompletionToWire(e *canonical.Encoder, v *DomainCompletion) {
	e.Text("domain", 0, v.Domain)
	if e.List("copies", 1, len(v.Copies), canonical.SizeOf(4, 4)) {
		for i := 0; e.Element(i); i++ {
			CopiesToWire(e, &v.Copies[i])
		}
	}
	e.Bool(0, v.Resume)
	if v.Clock != nil && e.Enter("clock", 2, canonical.SizeOf(5, 0)) {
		DomainClockToWire(e, v.Clock)
		e.Leave()
	}
	e.Uint64(8, v.Base)
	if e.List("nodes", 3, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
	if e.List("rewinds", 4, len(v.Rewinds), canonical.SizeOf(0, 5)) {
		for i := 0; e.Element(i); i++ {
			RewindToWire(e, &v.Rewinds[i])
		}
	}
}

// DomainCompletionFromWire reads the wire form of the record.
func DomainCompletionFromWire(d *canonical.Decoder, v *DomainCompletion) {
	v.Domain = d.Text("domain", 0)
	if n := d.List("copies", 1); n > 0 {
		v.Copies = make([]Copies, n)
		for i := 0; d.Element(i); i++ {
			CopiesFromWire(d, &v.Copies[i])
		}
	}
	v.Resume = d.Bool(0)
	if d.Has(2) && d.Enter("clock", 2) {
		v.Clock = new(DomainClock)
		DomainClockFromWire(d, v.Clock)
		d.Leave()
	}
	v.Base = d.Uint64(8)
	if n := d.List("nodes", 3); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
	if n := d.List("rewinds", 4); n > 0 {
		v.Rewinds = make([]Rewind, n)
		for i := 0; d.Element(i); i++ {
			RewindFromWire(d, &v.Rewinds[i])
		}
	}
}

// HolderRemovalToWire fills the wire form of the record.
func HolderRemovalToWire(e *canonical.Encoder, v *HolderRemoval) {
	e.Text("node", 0, v.Node)
}

// HolderRemovalFromWire reads the wire form of the record.
func HolderRemovalFromWire(d *canonical.Decoder, v *HolderRemoval) {
	v.Node = d.Text("node", 0)
}

// TextChangeToWire fills the wire form of the record.
func TextChangeToWire(e *canonical.Encoder, v *TextChange) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.Base)
	e.Text("text", 1, v.Text)
}

// TextChangeFromWire reads the wire form of the record.
func TextChangeFromWire(d *canonical.Decoder, v *TextChange) {
	v.Domain = d.Text("domain", 0)
	v.Base = d.Uint64(0)
	v.Text = d.Text("text", 1)
}

// DomainClockToWire fills the wire form of the record.
func DomainClockToWire(e *canonical.Encoder, v *DomainClock) {
	e.Int64(0, v.Period)
	e.Int64(8, v.Skew)
	e.Int64(16, v.Wall)
	e.Int64(24, v.Logical)
	e.Float64(32, v.Rate)
}

// DomainClockFromWire reads the wire form of the record.
func DomainClockFromWire(d *canonical.Decoder, v *DomainClock) {
	v.Period = d.Int64(0)
	v.Skew = d.Int64(8)
	v.Wall = d.Int64(16)
	v.Logical = d.Int64(24)
	v.Rate = d.Float64(32)
}

// SourceOriginToWire fills the wire form of the record.
func SourceOriginToWire(e *canonical.Encoder, v *SourceOrigin) {
	e.Uint64(0, v.Version)
	if v.At != nil {
		e.Bool(64, true)
		e.Int64(16, *v.At)
	}
}

// SourceOriginFromWire reads the wire form of the record.
func SourceOriginFromWire(d *canonical.Decoder, v *SourceOrigin) {
	v.Version = d.Uint64(0)
	if d.Bool(64) {
		v.At = new(d.Int64(16))
	}
}

// ResetToWire fills the wire form of the record.
func ResetToWire(e *canonical.Encoder, v *Reset) {
	e.Uint64(0, v.Number)
	e.Bytes("branch", 0, v.Branch)
	e.Uint64(8, v.StartVersion)
}

// ResetFromWire reads the wire form of the record.
func ResetFromWire(d *canonical.Decoder, v *Reset) {
	v.Number = d.Uint64(0)
	v.Branch = d.Bytes("branch", 0)
	v.StartVersion = d.Uint64(8)
}

// SourceRewindToWire fills the wire form of the record.
func SourceRewindToWire(e *canonical.Encoder, v *SourceRewind) {
	e.Uint64(0, v.Number)
	if v.At != nil {
		e.Bool(64, true)
		e.Int64(16, *v.At)
	}
	e.Uint64(24, v.StartVersion)
}

// SourceRewindFromWire reads the wire form of the record.
func SourceRewindFromWire(d *canonical.Decoder, v *SourceRewind) {
	v.Number = d.Uint64(0)
	if d.Bool(64) {
		v.At = new(d.Int64(16))
	}
	v.StartVersion = d.Uint64(24)
}

// ScheduledNodeToWire fills the wire form of the record.
func ScheduledNodeToWire(e *canonical.Encoder, v *ScheduledNode) {
	if e.Enter("key", 0, canonical.SizeOf(1, 1)) {
		model.KeyToWire(e, &v.Key)
		e.Leave()
	}
	e.Text("primary", 1, v.Primary)
	e.TextList("replicas", 2, v.Replicas)
	e.Bool(0, v.EveryNode)
	e.TextList("former", 3, v.Former)
	e.TextList("listeners", 4, v.Listeners)
	e.Uint64(8, v.Failovers)
	e.Uint64(16, v.Recoveries)
	if e.List("resets", 5, len(v.Resets), canonical.SizeOf(2, 1)) {
		for i := 0; e.Element(i); i++ {
			ResetToWire(e, &v.Resets[i])
		}
	}
	if v.Rewind != nil && e.Enter("rewind", 6, canonical.SizeOf(4, 0)) {
		SourceRewindToWire(e, v.Rewind)
		e.Leave()
	}
}

// ScheduledNodeFromWire reads the wire form of the record.
func ScheduledNodeFromWire(d *canonical.Decoder, v *ScheduledNode) {
	if d.Enter("key", 0) {
		model.KeyFromWire(d, &v.Key)
		d.Leave()
	}
	v.Primary = d.Text("primary", 1)
	v.Replicas = d.TextList("replicas", 2)
	v.EveryNode = d.Bool(0)
	v.Former = d.TextList("former", 3)
	v.Listeners = d.TextList("listeners", 4)
	v.Failovers = d.Uint64(8)
	v.Recoveries = d.Uint64(16)
	if n := d.List("resets", 5); n > 0 {
		v.Resets = make([]Reset, n)
		for i := 0; d.Element(i); i++ {
			ResetFromWire(d, &v.Resets[i])
		}
	}
	if d.Has(6) && d.Enter("rewind", 6) {
		v.Rewind = new(SourceRewind)
		SourceRewindFromWire(d, v.Rewind)
		d.Leave()
	}
}

// DomainScheduleToWire fills the wire form of the record.
func DomainScheduleToWire(e *canonical.Encoder, v *DomainSchedule) {
	e.Text("domain", 0, v.Domain)
	e.Enum("status", 0, uint8(v.Status), 3)
	e.Uint64(8, v.StartVersion)
	if v.Clock != nil && e.Enter("clock", 1, canonical.SizeOf(5, 0)) {
		DomainClockToWire(e, v.Clock)
		e.Leave()
	}
	if v.Origin != nil && e.Enter("origin", 2, canonical.SizeOf(3, 0)) {
		SourceOriginToWire(e, v.Origin)
		e.Leave()
	}
	if e.List("models", 3, len(v.Models), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			model.ModelToWire(e, v.Models[i])
		}
	}
	if e.List("nodes", 4, len(v.Nodes), canonical.Longest(v.Nodes, (*ScheduledNode).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ScheduledNodeToWire(e, &v.Nodes[i])
		}
	}
	e.Uint64(16, v.Resumes)
}

// DomainScheduleFromWire reads the wire form of the record.
func DomainScheduleFromWire(d *canonical.Decoder, v *DomainSchedule) {
	v.Domain = d.Text("domain", 0)
	v.Status = DomainStatus(d.Enum("status", 0, 3))
	v.StartVersion = d.Uint64(8)
	if d.Has(1) && d.Enter("clock", 1) {
		v.Clock = new(DomainClock)
		DomainClockFromWire(d, v.Clock)
		d.Leave()
	}
	if d.Has(2) && d.Enter("origin", 2) {
		v.Origin = new(SourceOrigin)
		SourceOriginFromWire(d, v.Origin)
		d.Leave()
	}
	if n := d.List("models", 3); n > 0 {
		v.Models = make([]model.Model, n)
		for i := 0; d.Element(i); i++ {
			v.Models[i] = model.ModelFromWire(d)
		}
	}
	if n := d.List("nodes", 4); n > 0 {
		v.Nodes = make([]ScheduledNode, n)
		for i := 0; d.Element(i); i++ {
			ScheduledNodeFromWire(d, &v.Nodes[i])
		}
	}
	v.Resumes = d.Uint64(16)
}

// RestoreChangeToWire fills the wire form of the union.
func RestoreChangeToWire(e *canonical.Encoder, value RestoreChange) {
	switch v := value.(type) {
	case *UserImport:
		e.Variant(1, v.WireSize())
		UserImportToWire(e, v)
	case *DomainImport:
		e.Variant(2, canonical.SizeOf(0, 1))
		DomainImportToWire(e, v)
	case *VersionImport:
		e.Variant(3, canonical.SizeOf(0, 2))
		VersionImportToWire(e, v)
	case *ModelImport:
		e.Variant(4, canonical.SizeOf(0, 1))
		ModelImportToWire(e, v)
	case *StateImport:
		e.Variant(5, canonical.SizeOf(0, 1))
		StateImportToWire(e, v)
	case *DomainCompletion:
		e.Variant(6, v.WireSize())
		DomainCompletionToWire(e, v)
	default:
		e.Missing()
	}
}

// RestoreChangeFromWire reads the wire form of the union.
func RestoreChangeFromWire(d *canonical.Decoder) RestoreChange {
	switch d.Variant(6) {
	case 1:
		v := new(UserImport)
		UserImportFromWire(d, v)
		return v
	case 2:
		v := new(DomainImport)
		DomainImportFromWire(d, v)
		return v
	case 3:
		v := new(VersionImport)
		VersionImportFromWire(d, v)
		return v
	case 4:
		v := new(ModelImport)
		ModelImportFromWire(d, v)
		return v
	case 5:
		v := new(StateImport)
		StateImportFromWire(d, v)
		return v
	case 6:
		v := new(DomainCompletion)
		DomainCompletionFromWire(d, v)
		return v
	}
	return nil
}

// EffectToWire fills the wire form of the union.
func EffectToWire(e *canonical.Encoder, value Effect) {
	switch v := value.(type) {
	case *ModelChange:
		e.Variant(1, canonical.SizeOf(2, 4))
		ModelChangeToWire(e, v)
	case *LifecycleChange:
		e.Variant(2, v.WireSize())
		LifecycleChangeToWire(e, v)
	case *DomainAlteration:
		e.Variant(3, canonical.SizeOf(2, 2))
		DomainAlterationToWire(e, v)
	case *ResourceCreation:
		e.Variant(4, canonical.SizeOf(1, 2))
		ResourceCreationToWire(e, v)
	case *ResourceImport:
		e.Variant(5, canonical.SizeOf(1, 3))
		ResourceImportToWire(e, v)
	case *DomainCreation:
		e.Variant(6, canonical.SizeOf(1, 2))
		DomainCreationToWire(e, v)
	case *UserCreation:
		e.Variant(7, canonical.SizeOf(0, 2))
		UserCreationToWire(e, v)
	case *TransactionOpening:
		e.Variant(8, canonical.SizeOf(0, 3))
		TransactionOpeningToWire(e, v)
	case *TransactionReversal:
		e.Variant(9, canonical.SizeOf(1, 2))
		TransactionReversalToWire(e, v)
	case *UserChange:
		e.Variant(10, canonical.SizeOf(1, 2))
		UserChangeToWire(e, v)
	case *DomainRemoval:
		e.Variant(11, canonical.SizeOf(1, 1))
		DomainRemovalToWire(e, v)
	case *ResourceRemoval:
		e.Variant(12, canonical.SizeOf(1, 2))
		ResourceRemovalToWire(e, v)
	case *Cordoning:
		e.Variant(13, canonical.SizeOf(1, 1))
		CordoningToWire(e, v)
	case *Relocation:
		e.Variant(14, canonical.SizeOf(1, 2))
		RelocationToWire(e, v)
	case *HolderRemoval:
		e.Variant(15, canonical.SizeOf(0, 1))
		HolderRemovalToWire(e, v)
	case *TextChange:
		e.Variant(16, canonical.SizeOf(1, 2))
		TextChangeToWire(e, v)
	default:
		e.Missing()
	}
}

// EffectFromWire reads the wire form of the union.
func EffectFromWire(d *canonical.Decoder) Effect {
	switch d.Variant(16) {
	case 1:
		v := new(ModelChange)
		ModelChangeFromWire(d, v)
		return v
	case 2:
		v := new(LifecycleChange)
		LifecycleChangeFromWire(d, v)
		return v
	case 3:
		v := new(DomainAlteration)
		DomainAlterationFromWire(d, v)
		return v
	case 4:
		v := new(ResourceCreation)
		ResourceCreationFromWire(d, v)
		return v
	case 5:
		v := new(ResourceImport)
		ResourceImportFromWire(d, v)
		return v
	case 6:
		v := new(DomainCreation)
		DomainCreationFromWire(d, v)
		return v
	case 7:
		v := new(UserCreation)
		UserCreationFromWire(d, v)
		return v
	case 8:
		v := new(TransactionOpening)
		TransactionOpeningFromWire(d, v)
		return v
	case 9:
		v := new(TransactionReversal)
		TransactionReversalFromWire(d, v)
		return v
	case 10:
		v := new(UserChange)
		UserChangeFromWire(d, v)
		return v
	case 11:
		v := new(DomainRemoval)
		DomainRemovalFromWire(d, v)
		return v
	case 12:
		v := new(ResourceRemoval)
		ResourceRemovalFromWire(d, v)
		return v
	case 13:
		v := new(Cordoning)
		CordoningFromWire(d, v)
		return v
	case 14:
		v := new(Relocation)
		RelocationFromWire(d, v)
		return v
	case 15:
		v := new(HolderRemoval)
		HolderRemovalFromWire(d, v)
		return v
	case 16:
		v := new(TextChange)
		TextChangeFromWire(d, v)
		return v
	}
	return nil
}

// CommandToWire fills the wire form of the union.
func CommandToWire(e *canonical.Encoder, value Command) {
	switch v := value.(type) {
	case *Configure:
		e.Variant(1, canonical.SizeOf(0, 1))
		ConfigureToWire(e, v)
	case *Enrol:
		e.Variant(2, canonical.SizeOf(0, 1))
		EnrolToWire(e, v)
	case *Admit:
		e.Variant(3, canonical.SizeOf(0, 1))
		AdmitToWire(e, v)
	case *Record:
		e.Variant(4, canonical.SizeOf(1, 3))
		RecordToWire(e, v)
	case *Finish:
		e.Variant(5, canonical.SizeOf(1, 2))
		FinishToWire(e, v)
	case *Append:
		e.Variant(6, canonical.SizeOf(1, 5))
		AppendToWire(e, v)
	case *Touch:
		e.Variant(7, canonical.SizeOf(0, 2))
		TouchToWire(e, v)
	case *Discard:
		e.Variant(8, canonical.SizeOf(0, 1))
		DiscardToWire(e, v)
	case *AdmitCommit:
		e.Variant(9, canonical.SizeOf(2, 6))
		AdmitCommitToWire(e, v)
	case *RecordEngagement:
		e.Variant(10, canonical.SizeOf(0, 2))
		RecordEngagementToWire(e, v)
	case *RecordStep:
		e.Variant(11, canonical.SizeOf(1, 1))
		RecordStepToWire(e, v)
	case *FinishStep:
		e.Variant(12, v.WireSize())
		FinishStepToWire(e, v)
	case *Sweep:
		e.Variant(13, canonical.SizeOf(1, 0))
		SweepToWire(e, v)
	case *Freeze:
		e.Variant(14, canonical.SizeOf(0, 3))
		FreezeToWire(e, v)
	case *StoreReport:
		e.Variant(15, canonical.SizeOf(0, 4))
		StoreReportToWire(e, v)
	case *Takeover:
		e.Variant(16, canonical.SizeOf(0, 1))
		TakeoverToWire(e, v)
	case *Reassignment:
		e.Variant(17, v.WireSize())
		ReassignmentToWire(e, v)
	case *RaiseRelease:
		e.Variant(18, canonical.SizeOf(1, 1))
		RaiseReleaseToWire(e, v)
	case *BeginReign:
		e.Variant(19, canonical.SizeOf(1, 3))
		BeginReignToWire(e, v)
	case *SetHolders:
		e.Variant(20, canonical.SizeOf(2, 4))
		SetHoldersToWire(e, v)
	case *AdvanceRestore:
		e.Variant(21, canonical.SizeOf(1, 2))
		AdvanceRestoreToWire(e, v)
	case *FinishRewind:
		e.Variant(22, canonical.SizeOf(2, 6))
		FinishRewindToWire(e, v)
	default:
		e.Missing()
	}
}

// CommandFromWire reads the wire form of the union.
func CommandFromWire(d *canonical.Decoder) Command {
	switch d.Variant(22) {
	case 1:
		v := new(Configure)
		ConfigureFromWire(d, v)
		return v
	case 2:
		v := new(Enrol)
		EnrolFromWire(d, v)
		return v
	case 3:
		v := new(Admit)
		AdmitFromWire(d, v)
		return v
	case 4:
		v := new(Record)
		RecordFromWire(d, v)
		return v
	case 5:
		v := new(Finish)
		FinishFromWire(d, v)
		return v
	case 6:
		v := new(Append)
		AppendFromWire(d, v)
		return v
	case 7:
		v := new(Touch)
		TouchFromWire(d, v)
		return v
	case 8:
		v := new(Discard)
		DiscardFromWire(d, v)
		return v
	case 9:
		v := new(AdmitCommit)
		AdmitCommitFromWire(d, v)
		return v
	case 10:
		v := new(RecordEngagement)
		RecordEngagementFromWire(d, v)
		return v
	case 11:
		v := new(RecordStep)
		RecordStepFromWire(d, v)
		return v
	case 12:
		v := new(FinishStep)
		FinishStepFromWire(d, v)
		return v
	case 13:
		v := new(Sweep)
		SweepFromWire(d, v)
		return v
	case 14:
		v := new(Freeze)
		FreezeFromWire(d, v)
		return v
	case 15:
		v := new(StoreReport)
		StoreReportFromWire(d, v)
		return v
	case 16:
		v := new(Takeover)
		TakeoverFromWire(d, v)
		return v
	case 17:
		v := new(Reassignment)
		ReassignmentFromWire(d, v)
		return v
	case 18:
		v := new(RaiseRelease)
		RaiseReleaseFromWire(d, v)
		return v
	case 19:
		v := new(BeginReign)
		BeginReignFromWire(d, v)
		return v
	case 20:
		v := new(SetHolders)
		SetHoldersFromWire(d, v)
		return v
	case 21:
		v := new(AdvanceRestore)
		AdvanceRestoreFromWire(d, v)
		return v
	case 22:
		v := new(FinishRewind)
		FinishRewindFromWire(d, v)
		return v
	}
	return nil
}
