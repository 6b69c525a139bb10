// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import (
	"nervix/generated/canonical"
	"nervix/generated/model"
	"nervix/generated/record/recordwire"
	"nervix/generated/statement"
)

// ToWire fills the wire form of the record.
func (v *Settings) ToWire(w recordwire.Settings, e *canonical.Encoder) {
	w.SetRetryValidity(v.RetryValidity)
	w.SetHistoryCapacity(v.HistoryCapacity)
	w.SetTransactionIdle(v.TransactionIdle)
	w.SetTransactionStatements(v.TransactionStatements)
	w.SetTransactionSource(v.TransactionSource)
	w.SetTransactionsLive(v.TransactionsLive)
	w.SetTransactionsOwned(v.TransactionsOwned)
	w.SetTombstoneRetention(v.TombstoneRetention)
	if v.ReplicaCount != 0 {
		w.SetReplicaCount(v.ReplicaCount)
	}
}

// FromWire reads the wire form of the record.
func (v *Settings) FromWire(w recordwire.Settings, d *canonical.Decoder) {
	v.RetryValidity = w.RetryValidity()
	v.HistoryCapacity = w.HistoryCapacity()
	v.TransactionIdle = w.TransactionIdle()
	v.TransactionStatements = w.TransactionStatements()
	v.TransactionSource = w.TransactionSource()
	v.TransactionsLive = w.TransactionsLive()
	v.TransactionsOwned = w.TransactionsOwned()
	v.TombstoneRetention = w.TombstoneRetention()
	v.ReplicaCount = w.ReplicaCount()
}

// ToWire fills the wire form of the record.
func (v *Progress) ToWire(w recordwire.Progress, e *canonical.Encoder) {
	w.SetIndex(v.Index)
	w.SetTerm(v.Term)
	e.Bytes("membership", v.Membership, w.SetMembership)
	w.SetRevision(v.Revision)
	w.SetIntakeRevision(v.IntakeRevision)
	w.SetFence(v.Fence)
	if v.UserRevision != 0 {
		w.SetUserRevision(v.UserRevision)
	}
	canonical.PutTexts(e, "cordoned", v.Cordoned, w.NewCordoned)
	if v.Release != 0 {
		w.SetRelease(v.Release)
	}
}

// FromWire reads the wire form of the record.
func (v *Progress) FromWire(w recordwire.Progress, d *canonical.Decoder) {
	v.Index = w.Index()
	v.Term = w.Term()
	v.Membership = d.Bytes("membership", w.Membership)
	v.Revision = w.Revision()
	v.IntakeRevision = w.IntakeRevision()
	v.Fence = w.Fence()
	v.UserRevision = w.UserRevision()
	v.Cordoned = canonical.Texts(d, "cordoned", w.Cordoned)
	v.Release = w.Release()
}

// ToWire fills the wire form of the record.
func (v *User) ToWire(w recordwire.User, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	if v.Secret != nil {
		canonical.PutStruct(e, "secret", w.NewSecret, v.Secret.ToWire)
	}
	w.SetRevision(v.Revision)
	if v.Limited {
		w.SetLimited(v.Limited)
	}
	canonical.PutStructs(e, "grants", v.Grants, w.NewGrants, (*statement.Grant).ToWire)
	canonical.PutStructs(e, "tokens", v.Tokens, w.NewTokens, (*Token).ToWire)
	if v.SetBy != "" {
		e.Text("set_by", v.SetBy, w.SetSetBy)
	}
}

// FromWire reads the wire form of the record.
func (v *User) FromWire(w recordwire.User, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	if w.HasSecret() {
		v.Secret = new(Secret)
		canonical.Struct(d, "secret", w.Secret, v.Secret.FromWire)
	}
	v.Revision = w.Revision()
	v.Limited = w.Limited()
	v.Grants = canonical.Structs(d, "grants", w.Grants, (*statement.Grant).FromWire)
	v.Tokens = canonical.Structs(d, "tokens", w.Tokens, (*Token).FromWire)
	v.SetBy = d.Text("set_by", w.SetBy)
}

// ToWire fills the wire form of the record.
func (v *Token) ToWire(w recordwire.Token, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	e.Text("hash", v.Hash, w.SetHash)
	w.SetExpires(v.Expires)
}

// FromWire reads the wire form of the record.
func (v *Token) FromWire(w recordwire.Token, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	v.Hash = d.Text("hash", w.Hash)
	v.Expires = w.Expires()
}

// ToWire fills the wire form of the record.
func (v *Client) ToWire(w recordwire.Client, e *canonical.Encoder) {
	e.Text("session", v.Session, w.SetSession)
	e.Text("address", v.Address, w.SetAddress)
	e.Text("token", v.Token, w.SetToken)
}

// FromWire reads the wire form of the record.
func (v *Client) FromWire(w recordwire.Client, d *canonical.Decoder) {
	v.Session = d.Text("session", w.Session)
	v.Address = d.Text("address", w.Address)
	v.Token = d.Text("token", w.Token)
}

// ToWire fills the wire form of the record.
func (v *Secret) ToWire(w recordwire.Secret, e *canonical.Encoder) {
	e.Bytes("salt", v.Salt, w.SetSalt)
	e.Bytes("hash", v.Hash, w.SetHash)
	w.SetTime(v.Time)
	w.SetMemory(v.Memory)
	w.SetThreads(v.Threads)
}

// FromWire reads the wire form of the record.
func (v *Secret) FromWire(w recordwire.Secret, d *canonical.Decoder) {
	v.Salt = d.Bytes("salt", w.Salt)
	v.Hash = d.Bytes("hash", w.Hash)
	v.Time = w.Time()
	v.Memory = w.Memory()
	v.Threads = w.Threads()
}

// ToWire fills the wire form of the record.
func (v *Domain) ToWire(w recordwire.Domain, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	if v.Pace != nil {
		canonical.PutStruct(e, "pace", w.NewPace, v.Pace.ToWire)
	}
	canonical.PutEnum(e, "placement", v.Placement, w.SetPlacement)
	canonical.PutEnum(e, "status", v.Status, w.SetStatus)
	w.SetStartVersion(v.StartVersion)
	if v.Clock != nil {
		canonical.PutStruct(e, "clock", w.NewClock, v.Clock.ToWire)
	}
	if v.Origin != nil {
		canonical.PutStruct(e, "origin", w.NewOrigin, v.Origin.ToWire)
	}
	w.SetRevision(v.Revision)
	e.Text("fence", v.Fence, w.SetFence)
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
	if v.Born != 0 {
		w.SetBorn(v.Born)
	}
	if v.Restoring != "" {
		e.Text("restoring", v.Restoring, w.SetRestoring)
	}
}

// FromWire reads the wire form of the record.
func (v *Domain) FromWire(w recordwire.Domain, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	if w.HasPace() {
		v.Pace = new(statement.Pace)
		canonical.Struct(d, "pace", w.Pace, v.Pace.FromWire)
	}
	v.Placement = canonical.Enum[model.PlacementPolicy](d, "placement", w.Placement())
	v.Status = canonical.Enum[DomainStatus](d, "status", w.Status())
	v.StartVersion = w.StartVersion()
	if w.HasClock() {
		v.Clock = new(DomainClock)
		canonical.Struct(d, "clock", w.Clock, v.Clock.FromWire)
	}
	if w.HasOrigin() {
		v.Origin = new(SourceOrigin)
		canonical.Struct(d, "origin", w.Origin, v.Origin.FromWire)
	}
	v.Revision = w.Revision()
	v.Fence = d.Text("fence", w.Fence)
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
	v.Born = w.Born()
	v.Restoring = d.Text("restoring", w.Restoring)
}

// ToWire fills the wire form of the record.
func (v *Resource) ToWire(w recordwire.Resource, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("name", v.Name, w.SetName)
	canonical.PutStructs(e, "versions", v.Versions, w.NewVersions, (*ResourceVersion).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Resource) FromWire(w recordwire.Resource, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Name = d.Text("name", w.Name)
	v.Versions = canonical.Structs(d, "versions", w.Versions, (*ResourceVersion).FromWire)
}

// ToWire fills the wire form of the record.
func (v *ResourceVersion) ToWire(w recordwire.ResourceVersion, e *canonical.Encoder) {
	e.Bytes("root", v.Root, w.SetRoot)
	e.Bytes("manifest", v.Manifest, w.SetManifest)
	w.SetFiles(v.Files)
	w.SetBytes(v.Bytes)
	e.Text("node", v.Node, w.SetNode)
	w.SetCreated(v.Created)
}

// FromWire reads the wire form of the record.
func (v *ResourceVersion) FromWire(w recordwire.ResourceVersion, d *canonical.Decoder) {
	v.Root = d.Bytes("root", w.Root)
	v.Manifest = d.Bytes("manifest", w.Manifest)
	v.Files = w.Files()
	v.Bytes = w.Bytes()
	v.Node = d.Text("node", w.Node)
	v.Created = w.Created()
}

// ToWire fills the wire form of the record.
func (v *Manifest) ToWire(w recordwire.Manifest, e *canonical.Encoder) {
	canonical.PutStructs(e, "files", v.Files, w.NewFiles, (*ManifestFile).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Manifest) FromWire(w recordwire.Manifest, d *canonical.Decoder) {
	v.Files = canonical.Structs(d, "files", w.Files, (*ManifestFile).FromWire)
}

// ToWire fills the wire form of the record.
func (v *ManifestFile) ToWire(w recordwire.ManifestFile, e *canonical.Encoder) {
	e.Text("path", v.Path, w.SetPath)
	w.SetSize(v.Size)
	e.Bytes("sha256", v.SHA256, w.SetSha256)
}

// FromWire reads the wire form of the record.
func (v *ManifestFile) FromWire(w recordwire.ManifestFile, d *canonical.Decoder) {
	v.Path = d.Text("path", w.Path)
	v.Size = w.Size()
	v.SHA256 = d.Bytes("sha256", w.Sha256)
}

// ToWire fills the wire form of the record.
func (v *Fault) ToWire(w recordwire.Fault, e *canonical.Encoder) {
	e.Text("code", v.Code, w.SetCode)
	e.Text("class", v.Class, w.SetClass)
	e.Text("message", v.Message, w.SetMessageField)
	e.Text("hint", v.Hint, w.SetHint)
	e.Text("path", v.Path, w.SetPath)
	w.SetStart(v.Start)
	w.SetEnd(v.End)
	canonical.PutStructs(e, "fields", v.Fields, w.NewFields, (*FaultField).ToWire)
	canonical.PutStructs(e, "causes", v.Causes, w.NewCauses, (*Fault).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Fault) FromWire(w recordwire.Fault, d *canonical.Decoder) {
	v.Code = d.Text("code", w.Code)
	v.Class = d.Text("class", w.Class)
	v.Message = d.Text("message", w.MessageField)
	v.Hint = d.Text("hint", w.Hint)
	v.Path = d.Text("path", w.Path)
	v.Start = w.Start()
	v.End = w.End()
	v.Fields = canonical.Structs(d, "fields", w.Fields, (*FaultField).FromWire)
	v.Causes = canonical.Structs(d, "causes", w.Causes, (*Fault).FromWire)
}

// ToWire fills the wire form of the record.
func (v *FaultField) ToWire(w recordwire.FaultField, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	e.Text("value", v.Value, w.SetValue)
}

// FromWire reads the wire form of the record.
func (v *FaultField) FromWire(w recordwire.FaultField, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	v.Value = d.Text("value", w.Value)
}

// ToWire fills the wire form of the record.
func (v *Preview) ToWire(w recordwire.Preview, e *canonical.Encoder) {
	e.Text("transaction", v.Transaction, w.SetTransaction)
	w.SetPosition(v.Position)
	e.Bytes("basis", v.Basis, w.SetBasis)
}

// FromWire reads the wire form of the record.
func (v *Preview) FromWire(w recordwire.Preview, d *canonical.Decoder) {
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Position = w.Position()
	v.Basis = d.Bytes("basis", w.Basis)
}

// ToWire fills the wire form of the record.
func (v *Outcome) ToWire(w recordwire.Outcome, e *canonical.Encoder) {
	canonical.PutTexts(e, "lines", v.Lines, w.NewLines)
	w.SetAlreadyExisted(v.AlreadyExisted)
	if v.Level != nil {
		w.SetLevelPresent(true)
		canonical.PutEnum(e, "level", *v.Level, w.SetLevel)
	}
	e.Text("transaction", v.Transaction, w.SetTransaction)
	canonical.PutStructs(e, "faults", v.Faults, w.NewFaults, (*Fault).ToWire)
	if v.Expected != nil {
		canonical.PutStruct(e, "expected", w.NewExpected, v.Expected.ToWire)
	}
	if v.Current != nil {
		canonical.PutStruct(e, "current", w.NewCurrent, v.Current.ToWire)
	}
	if v.Document != "" {
		e.Text("document", v.Document, w.SetDocument)
	}
	if v.Stager != "" {
		e.Text("stager", v.Stager, w.SetStager)
	}
}

// FromWire reads the wire form of the record.
func (v *Outcome) FromWire(w recordwire.Outcome, d *canonical.Decoder) {
	v.Lines = canonical.Texts(d, "lines", w.Lines)
	v.AlreadyExisted = w.AlreadyExisted()
	if w.LevelPresent() {
		value := canonical.Enum[model.Level](d, "level", w.Level())
		v.Level = &value
	}
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Faults = canonical.Structs(d, "faults", w.Faults, (*Fault).FromWire)
	if w.HasExpected() {
		v.Expected = new(Preview)
		canonical.Struct(d, "expected", w.Expected, v.Expected.FromWire)
	}
	if w.HasCurrent() {
		v.Current = new(Preview)
		canonical.Struct(d, "current", w.Current, v.Current.FromWire)
	}
	v.Document = d.Text("document", w.Document)
	v.Stager = d.Text("stager", w.Stager)
}

// ToWire fills the wire form of the record.
func (v *Execution) ToWire(w recordwire.Execution, e *canonical.Encoder) {
	e.Text("reference", v.Reference, w.SetReference)
	w.SetState(v.State)
	e.Text("owner", v.Owner, w.SetOwner)
	w.SetCredentials(v.Credentials)
	e.Text("domain", v.Domain, w.SetDomain)
	e.Bytes("content", v.Content, w.SetContent)
	if v.Statement != nil {
		canonical.PutUnion(e, "statement", v.Statement, w.NewStatement, statement.StatementToWire)
	}
	if v.Secret != nil {
		canonical.PutStruct(e, "secret", w.NewSecret, v.Secret.ToWire)
	}
	if v.Upload != nil {
		canonical.PutStruct(e, "upload", w.NewUpload, v.Upload.ToWire)
	}
	e.Text("transaction", v.Transaction, w.SetTransaction)
	if v.Expected != nil {
		canonical.PutStruct(e, "expected", w.NewExpected, v.Expected.ToWire)
	}
	w.SetAttempt(v.Attempt)
	w.SetStep(v.Step)
	if v.Planned != nil {
		canonical.PutStruct(e, "planned", canonical.Sized(w.Segment(), v.Planned.WireSize(), w.SetPlanned), v.Planned.ToWire)
	}
	if v.Replaced != nil {
		canonical.PutStruct(e, "replaced", w.NewReplaced, v.Replaced.ToWire)
	}
	if v.Outcome != nil {
		canonical.PutStruct(e, "outcome", canonical.Sized(w.Segment(), v.Outcome.WireSize(), w.SetOutcome), v.Outcome.ToWire)
	}
	w.SetFinished(v.Finished)
	if v.Client != nil {
		canonical.PutStruct(e, "client", w.NewClient, v.Client.ToWire)
	}
	if v.Token != "" {
		e.Text("token", v.Token, w.SetToken)
	}
	if v.Deadline != 0 {
		w.SetDeadline(v.Deadline)
	}
	if v.Restoration != nil {
		canonical.PutStruct(e, "restoration", w.NewRestoration, v.Restoration.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *Execution) FromWire(w recordwire.Execution, d *canonical.Decoder) {
	v.Reference = d.Text("reference", w.Reference)
	v.State = w.State()
	v.Owner = d.Text("owner", w.Owner)
	v.Credentials = w.Credentials()
	v.Domain = d.Text("domain", w.Domain)
	v.Content = d.Bytes("content", w.Content)
	if w.HasStatement() {
		v.Statement = canonical.Union(d, "statement", w.Statement, statement.StatementFromWire)
	}
	if w.HasSecret() {
		v.Secret = new(Secret)
		canonical.Struct(d, "secret", w.Secret, v.Secret.FromWire)
	}
	if w.HasUpload() {
		v.Upload = new(ResourceVersion)
		canonical.Struct(d, "upload", w.Upload, v.Upload.FromWire)
	}
	v.Transaction = d.Text("transaction", w.Transaction)
	if w.HasExpected() {
		v.Expected = new(Preview)
		canonical.Struct(d, "expected", w.Expected, v.Expected.FromWire)
	}
	v.Attempt = w.Attempt()
	v.Step = w.Step()
	if w.HasPlanned() {
		v.Planned = new(Outcome)
		canonical.Struct(d, "planned", w.Planned, v.Planned.FromWire)
	}
	if w.HasReplaced() {
		v.Replaced = new(Replacement)
		canonical.Struct(d, "replaced", w.Replaced, v.Replaced.FromWire)
	}
	if w.HasOutcome() {
		v.Outcome = new(Outcome)
		canonical.Struct(d, "outcome", w.Outcome, v.Outcome.FromWire)
	}
	v.Finished = w.Finished()
	if w.HasClient() {
		v.Client = new(Client)
		canonical.Struct(d, "client", w.Client, v.Client.FromWire)
	}
	v.Token = d.Text("token", w.Token)
	v.Deadline = w.Deadline()
	if w.HasRestoration() {
		v.Restoration = new(Restoration)
		canonical.Struct(d, "restoration", w.Restoration, v.Restoration.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *Transaction) ToWire(w recordwire.Transaction, e *canonical.Encoder) {
	e.Text("id", v.ID, w.SetId)
	e.Text("owner", v.Owner, w.SetOwner)
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetState(v.State)
	w.SetCreated(v.Created)
	w.SetActive(v.Active)
	w.SetDeadline(v.Deadline)
	w.SetOperations(v.Operations)
	w.SetSourceBytes(v.SourceBytes)
	e.Text("commit", v.Commit, w.SetCommit)
	if v.Preview != nil {
		canonical.PutStruct(e, "preview", w.NewPreview, v.Preview.ToWire)
	}
	e.Text("incomplete", v.Incomplete, w.SetIncomplete)
	w.SetSteps(v.Steps)
	w.SetApplied(v.Applied)
	if v.Level != nil {
		w.SetLevelPresent(true)
		canonical.PutEnum(e, "level", *v.Level, w.SetLevel)
	}
	if v.Outcome != nil {
		canonical.PutStruct(e, "outcome", canonical.Sized(w.Segment(), v.Outcome.WireSize(), w.SetOutcome), v.Outcome.ToWire)
	}
	w.SetFinished(v.Finished)
}

// FromWire reads the wire form of the record.
func (v *Transaction) FromWire(w recordwire.Transaction, d *canonical.Decoder) {
	v.ID = d.Text("id", w.Id)
	v.Owner = d.Text("owner", w.Owner)
	v.Domain = d.Text("domain", w.Domain)
	v.State = w.State()
	v.Created = w.Created()
	v.Active = w.Active()
	v.Deadline = w.Deadline()
	v.Operations = w.Operations()
	v.SourceBytes = w.SourceBytes()
	v.Commit = d.Text("commit", w.Commit)
	if w.HasPreview() {
		v.Preview = new(Preview)
		canonical.Struct(d, "preview", w.Preview, v.Preview.FromWire)
	}
	v.Incomplete = d.Text("incomplete", w.Incomplete)
	v.Steps = w.Steps()
	v.Applied = w.Applied()
	if w.LevelPresent() {
		value := canonical.Enum[model.Level](d, "level", w.Level())
		v.Level = &value
	}
	if w.HasOutcome() {
		v.Outcome = new(Outcome)
		canonical.Struct(d, "outcome", w.Outcome, v.Outcome.FromWire)
	}
	v.Finished = w.Finished()
}

// ToWire fills the wire form of the record.
func (v *Operation) ToWire(w recordwire.Operation, e *canonical.Encoder) {
	e.Text("transaction", v.Transaction, w.SetTransaction)
	w.SetPosition(v.Position)
	e.Text("reference", v.Reference, w.SetReference)
	e.Bytes("content", v.Content, w.SetContent)
	if v.Statement != nil {
		canonical.PutUnion(e, "statement", v.Statement, w.NewStatement, statement.StatementToWire)
	}
	e.Text("source", v.Source, w.SetSource)
	e.Text("summary", v.Summary, w.SetSummary)
	if v.Key != nil {
		canonical.PutStruct(e, "key", w.NewKey, v.Key.ToWire)
	}
	canonical.PutStruct(e, "admitted", canonical.Sized(w.Segment(), v.Admitted.WireSize(), w.SetAdmitted), v.Admitted.ToWire)
	canonical.PutStruct(e, "preview", w.NewPreview, v.Preview.ToWire)
}

// FromWire reads the wire form of the record.
func (v *Operation) FromWire(w recordwire.Operation, d *canonical.Decoder) {
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Position = w.Position()
	v.Reference = d.Text("reference", w.Reference)
	v.Content = d.Bytes("content", w.Content)
	if w.HasStatement() {
		v.Statement = canonical.Union(d, "statement", w.Statement, statement.StatementFromWire)
	}
	v.Source = d.Text("source", w.Source)
	v.Summary = d.Text("summary", w.Summary)
	if w.HasKey() {
		v.Key = new(model.Key)
		canonical.Struct(d, "key", w.Key, v.Key.FromWire)
	}
	canonical.Struct(d, "admitted", w.Admitted, v.Admitted.FromWire)
	canonical.Struct(d, "preview", w.Preview, v.Preview.FromWire)
}

// ToWire fills the wire form of the record.
func (v *Step) ToWire(w recordwire.Step, e *canonical.Encoder) {
	e.Text("transaction", v.Transaction, w.SetTransaction)
	w.SetNumber(v.Number)
	w.SetFirst(v.First)
	w.SetLast(v.Last)
	w.SetState(v.State)
	canonical.PutEnum(e, "level", v.Level, w.SetLevel)
	if v.Actual != nil {
		w.SetActualPresent(true)
		canonical.PutEnum(e, "actual", *v.Actual, w.SetActual)
	}
	if v.Effect != nil {
		canonical.PutUnion(e, "effect", v.Effect, w.NewEffect, EffectToWire)
	}
	if v.Replaced != nil {
		canonical.PutStruct(e, "replaced", w.NewReplaced, v.Replaced.ToWire)
	}
	canonical.PutStruct(e, "impact", canonical.Sized(w.Segment(), v.Impact.WireSize(), w.SetImpact), v.Impact.ToWire)
	e.Bytes("before", v.Before, w.SetBefore)
	e.Bytes("after", v.After, w.SetAfter)
	canonical.PutTexts(e, "notes", v.Notes, w.NewNotes)
}

// FromWire reads the wire form of the record.
func (v *Step) FromWire(w recordwire.Step, d *canonical.Decoder) {
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Number = w.Number()
	v.First = w.First()
	v.Last = w.Last()
	v.State = w.State()
	v.Level = canonical.Enum[model.Level](d, "level", w.Level())
	if w.ActualPresent() {
		value := canonical.Enum[model.Level](d, "actual", w.Actual())
		v.Actual = &value
	}
	if w.HasEffect() {
		v.Effect = canonical.Union(d, "effect", w.Effect, EffectFromWire)
	}
	if w.HasReplaced() {
		v.Replaced = new(Replacement)
		canonical.Struct(d, "replaced", w.Replaced, v.Replaced.FromWire)
	}
	canonical.Struct(d, "impact", w.Impact, v.Impact.FromWire)
	v.Before = d.Bytes("before", w.Before)
	v.After = d.Bytes("after", w.After)
	v.Notes = canonical.Texts(d, "notes", w.Notes)
}

// ToWire fills the wire form of the record.
func (v *Engagement) ToWire(w recordwire.Engagement, e *canonical.Encoder) {
	e.Text("transaction", v.Transaction, w.SetTransaction)
	w.SetStep(v.Step)
	w.SetNumber(v.Number)
	canonical.PutScalars(e, "states", v.States, w.NewStates)
	canonical.PutEnum(e, "level", v.Level, w.SetLevel)
	w.SetRecovery(v.Recovery)
	canonical.PutStructs(e, "gates", v.Gates, w.NewGates, (*Gate).ToWire)
	canonical.PutTexts(e, "ingestors", v.Ingestors, w.NewIngestors)
	canonical.PutStructs(e, "nodes", v.Nodes, w.NewNodes, (*model.Key).ToWire)
	canonical.PutStructs(e, "rebuilt", v.Rebuilt, w.NewRebuilt, (*model.Key).ToWire)
	w.SetAttempts(v.Attempts)
}

// FromWire reads the wire form of the record.
func (v *Engagement) FromWire(w recordwire.Engagement, d *canonical.Decoder) {
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Step = w.Step()
	v.Number = w.Number()
	v.States = canonical.Scalars[uint8](d, "states", w.States)
	v.Level = canonical.Enum[model.Level](d, "level", w.Level())
	v.Recovery = w.Recovery()
	v.Gates = canonical.Structs(d, "gates", w.Gates, (*Gate).FromWire)
	v.Ingestors = canonical.Texts(d, "ingestors", w.Ingestors)
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*model.Key).FromWire)
	v.Rebuilt = canonical.Structs(d, "rebuilt", w.Rebuilt, (*model.Key).FromWire)
	v.Attempts = w.Attempts()
}

// ToWire fills the wire form of the record.
func (v *Topology) ToWire(w recordwire.Topology, e *canonical.Encoder) {
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*TopologyNode).WireSize, w.SetNodes), (*TopologyNode).ToWire)
	canonical.PutStructs(e, "edges", v.Edges, canonical.SizedList(w.Segment(), v.Edges, (*TopologyEdge).WireSize, w.SetEdges), (*TopologyEdge).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Topology) FromWire(w recordwire.Topology, d *canonical.Decoder) {
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*TopologyNode).FromWire)
	v.Edges = canonical.Structs(d, "edges", w.Edges, (*TopologyEdge).FromWire)
}

// ToWire fills the wire form of the record.
func (v *TopologyHeader) ToWire(w recordwire.TopologyHeader, e *canonical.Encoder) {
	e.Bytes("topology", v.Topology, w.SetTopology)
	w.SetNodes(v.Nodes)
	w.SetEdges(v.Edges)
}

// FromWire reads the wire form of the record.
func (v *TopologyHeader) FromWire(w recordwire.TopologyHeader, d *canonical.Decoder) {
	v.Topology = d.Bytes("topology", w.Topology)
	v.Nodes = w.Nodes()
	v.Edges = w.Edges()
}

// ToWire fills the wire form of the record.
func (v *TopologyNode) ToWire(w recordwire.TopologyNode, e *canonical.Encoder) {
	e.Bytes("topology", v.Topology, w.SetTopology)
	w.SetNumber(v.Number)
	canonical.PutStruct(e, "key", w.NewKey, v.Key.ToWire)
	canonical.PutScalars(e, "operations", v.Operations, w.NewOperations)
	if len(v.Bitmap) > 0 {
		e.Bytes("bitmap", v.Bitmap, w.SetBitmap)
	}
}

// FromWire reads the wire form of the record.
func (v *TopologyNode) FromWire(w recordwire.TopologyNode, d *canonical.Decoder) {
	v.Topology = d.Bytes("topology", w.Topology)
	v.Number = w.Number()
	canonical.Struct(d, "key", w.Key, v.Key.FromWire)
	v.Operations = canonical.Scalars[uint32](d, "operations", w.Operations)
	v.Bitmap = d.Bytes("bitmap", w.Bitmap)
}

// ToWire fills the wire form of the record.
func (v *TopologyEdge) ToWire(w recordwire.TopologyEdge, e *canonical.Encoder) {
	e.Bytes("topology", v.Topology, w.SetTopology)
	w.SetNumber(v.Number)
	canonical.PutEnum(e, "kind", v.Kind, w.SetKind)
	canonical.PutStruct(e, "from", w.NewFrom, v.From.ToWire)
	canonical.PutStruct(e, "to", w.NewTo, v.To.ToWire)
	e.Text("path", v.Path, w.SetPath)
	canonical.PutScalars(e, "operations", v.Operations, w.NewOperations)
	if len(v.Bitmap) > 0 {
		e.Bytes("bitmap", v.Bitmap, w.SetBitmap)
	}
}

// FromWire reads the wire form of the record.
func (v *TopologyEdge) FromWire(w recordwire.TopologyEdge, d *canonical.Decoder) {
	v.Topology = d.Bytes("topology", w.Topology)
	v.Number = w.Number()
	v.Kind = canonical.Enum[EdgeKind](d, "kind", w.Kind())
	canonical.Struct(d, "from", w.From, v.From.FromWire)
	canonical.Struct(d, "to", w.To, v.To.FromWire)
	v.Path = d.Text("path", w.Path)
	v.Operations = canonical.Scalars[uint32](d, "operations", w.Operations)
	v.Bitmap = d.Bytes("bitmap", w.Bitmap)
}

// ToWire fills the wire form of the record.
func (v *Impact) ToWire(w recordwire.Impact, e *canonical.Encoder) {
	canonical.PutEnum(e, "kind", v.Kind, w.SetKind)
	e.Text("subject", v.Subject, w.SetSubject)
	canonical.PutStructs(e, "created", v.Created, w.NewCreated, (*model.Key).ToWire)
	canonical.PutStructs(e, "dropped", v.Dropped, w.NewDropped, (*model.Key).ToWire)
	canonical.PutStructs(e, "changed", v.Changed, w.NewChanged, (*ChangedAspect).ToWire)
	canonical.PutStructs(e, "moved", v.Moved, w.NewMoved, (*model.Key).ToWire)
	canonical.PutStructs(e, "gates", v.Gates, w.NewGates, (*Gate).ToWire)
	canonical.PutTexts(e, "ingestors", v.Ingestors, w.NewIngestors)
	canonical.PutStructs(e, "paused", v.Paused, w.NewPaused, (*model.Key).ToWire)
	canonical.PutStructs(e, "flushed", v.Flushed, w.NewFlushed, (*model.Key).ToWire)
	canonical.PutStructs(e, "activated", v.Activated, w.NewActivated, (*model.Key).ToWire)
	canonical.PutStructs(e, "rebuilt", v.Rebuilt, w.NewRebuilt, (*model.Key).ToWire)
	canonical.PutStructs(e, "purged", v.Purged, w.NewPurged, (*model.Key).ToWire)
	canonical.PutStructs(e, "refreshed", v.Refreshed, w.NewRefreshed, (*model.Key).ToWire)
	canonical.PutStructs(e, "forced", v.Forced, w.NewForced, (*model.Key).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Impact) FromWire(w recordwire.Impact, d *canonical.Decoder) {
	v.Kind = canonical.Enum[StepKind](d, "kind", w.Kind())
	v.Subject = d.Text("subject", w.Subject)
	v.Created = canonical.Structs(d, "created", w.Created, (*model.Key).FromWire)
	v.Dropped = canonical.Structs(d, "dropped", w.Dropped, (*model.Key).FromWire)
	v.Changed = canonical.Structs(d, "changed", w.Changed, (*ChangedAspect).FromWire)
	v.Moved = canonical.Structs(d, "moved", w.Moved, (*model.Key).FromWire)
	v.Gates = canonical.Structs(d, "gates", w.Gates, (*Gate).FromWire)
	v.Ingestors = canonical.Texts(d, "ingestors", w.Ingestors)
	v.Paused = canonical.Structs(d, "paused", w.Paused, (*model.Key).FromWire)
	v.Flushed = canonical.Structs(d, "flushed", w.Flushed, (*model.Key).FromWire)
	v.Activated = canonical.Structs(d, "activated", w.Activated, (*model.Key).FromWire)
	v.Rebuilt = canonical.Structs(d, "rebuilt", w.Rebuilt, (*model.Key).FromWire)
	v.Purged = canonical.Structs(d, "purged", w.Purged, (*model.Key).FromWire)
	v.Refreshed = canonical.Structs(d, "refreshed", w.Refreshed, (*model.Key).FromWire)
	v.Forced = canonical.Structs(d, "forced", w.Forced, (*model.Key).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Gate) ToWire(w recordwire.Gate, e *canonical.Encoder) {
	e.Text("relay", v.Relay, w.SetRelay)
	e.Text("branch", v.Branch, w.SetBranch)
	e.Text("owner", v.Owner, w.SetOwner)
}

// FromWire reads the wire form of the record.
func (v *Gate) FromWire(w recordwire.Gate, d *canonical.Decoder) {
	v.Relay = d.Text("relay", w.Relay)
	v.Branch = d.Text("branch", w.Branch)
	v.Owner = d.Text("owner", w.Owner)
}

// ToWire fills the wire form of the record.
func (v *ChangedAspect) ToWire(w recordwire.ChangedAspect, e *canonical.Encoder) {
	canonical.PutStruct(e, "key", w.NewKey, v.Key.ToWire)
	e.Text("path", v.Path, w.SetPath)
	e.Text("aspect", v.Aspect, w.SetAspect)
	canonical.PutEnum(e, "level", v.Level, w.SetLevel)
}

// FromWire reads the wire form of the record.
func (v *ChangedAspect) FromWire(w recordwire.ChangedAspect, d *canonical.Decoder) {
	canonical.Struct(d, "key", w.Key, v.Key.FromWire)
	v.Path = d.Text("path", w.Path)
	v.Aspect = d.Text("aspect", w.Aspect)
	v.Level = canonical.Enum[model.Level](d, "level", w.Level())
}

// ToWire fills the wire form of the record.
func (v *ModelChange) ToWire(w recordwire.ModelChange, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
	w.SetIntakes(v.Intakes)
	canonical.PutUnions(e, "put", v.Put, w.NewPut, model.ModelToWire)
	canonical.PutStructs(e, "drop", v.Drop, w.NewDrop, (*model.Key).ToWire)
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
}

// FromWire reads the wire form of the record.
func (v *ModelChange) FromWire(w recordwire.ModelChange, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
	v.Intakes = w.Intakes()
	v.Put = canonical.Unions(d, "put", w.Put, model.ModelFromWire)
	v.Drop = canonical.Structs(d, "drop", w.Drop, (*model.Key).FromWire)
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Replacement) ToWire(w recordwire.Replacement, e *canonical.Encoder) {
	canonical.PutStruct(e, "change", w.NewChange, v.Change.ToWire)
	e.Bytes("after", v.After, w.SetAfter)
}

// FromWire reads the wire form of the record.
func (v *Replacement) FromWire(w recordwire.Replacement, d *canonical.Decoder) {
	canonical.Struct(d, "change", w.Change, v.Change.FromWire)
	v.After = d.Bytes("after", w.After)
}

// ToWire fills the wire form of the record.
func (v *LifecycleChange) ToWire(w recordwire.LifecycleChange, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
	canonical.PutEnum(e, "to", v.To, w.SetTo)
	if v.At != nil {
		canonical.PutStruct(e, "at", w.NewAt, v.At.ToWire)
	}
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
}

// FromWire reads the wire form of the record.
func (v *LifecycleChange) FromWire(w recordwire.LifecycleChange, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
	v.To = canonical.Enum[Lifecycle](d, "to", w.To())
	if w.HasAt() {
		v.At = new(statement.StartPoint)
		canonical.Struct(d, "at", w.At, v.At.FromWire)
	}
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
}

// ToWire fills the wire form of the record.
func (v *DomainAlteration) ToWire(w recordwire.DomainAlteration, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
	canonical.PutEnum(e, "placement", v.Placement, w.SetPlacement)
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
}

// FromWire reads the wire form of the record.
func (v *DomainAlteration) FromWire(w recordwire.DomainAlteration, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
	v.Placement = canonical.Enum[model.PlacementPolicy](d, "placement", w.Placement())
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
}

// ToWire fills the wire form of the record.
func (v *ResourceCreation) ToWire(w recordwire.ResourceCreation, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
	e.Text("name", v.Name, w.SetName)
}

// FromWire reads the wire form of the record.
func (v *ResourceCreation) FromWire(w recordwire.ResourceCreation, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
	v.Name = d.Text("name", w.Name)
}

// ToWire fills the wire form of the record.
func (v *ResourceImport) ToWire(w recordwire.ResourceImport, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	e.Text("name", v.Name, w.SetName)
	w.SetNumber(v.Number)
	canonical.PutStruct(e, "version", w.NewVersion, v.Version.ToWire)
}

// FromWire reads the wire form of the record.
func (v *ResourceImport) FromWire(w recordwire.ResourceImport, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Name = d.Text("name", w.Name)
	v.Number = w.Number()
	canonical.Struct(d, "version", w.Version, v.Version.FromWire)
}

// ToWire fills the wire form of the record.
func (v *DomainCreation) ToWire(w recordwire.DomainCreation, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	if v.Pace != nil {
		canonical.PutStruct(e, "pace", w.NewPace, v.Pace.ToWire)
	}
	canonical.PutEnum(e, "placement", v.Placement, w.SetPlacement)
}

// FromWire reads the wire form of the record.
func (v *DomainCreation) FromWire(w recordwire.DomainCreation, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	if w.HasPace() {
		v.Pace = new(statement.Pace)
		canonical.Struct(d, "pace", w.Pace, v.Pace.FromWire)
	}
	v.Placement = canonical.Enum[model.PlacementPolicy](d, "placement", w.Placement())
}

// ToWire fills the wire form of the record.
func (v *UserCreation) ToWire(w recordwire.UserCreation, e *canonical.Encoder) {
	e.Text("name", v.Name, w.SetName)
	if v.Secret != nil {
		canonical.PutStruct(e, "secret", w.NewSecret, v.Secret.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *UserCreation) FromWire(w recordwire.UserCreation, d *canonical.Decoder) {
	v.Name = d.Text("name", w.Name)
	if w.HasSecret() {
		v.Secret = new(Secret)
		canonical.Struct(d, "secret", w.Secret, v.Secret.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *TransactionOpening) ToWire(w recordwire.TransactionOpening, e *canonical.Encoder) {
	e.Text("id", v.ID, w.SetId)
	e.Text("owner", v.Owner, w.SetOwner)
	e.Text("domain", v.Domain, w.SetDomain)
}

// FromWire reads the wire form of the record.
func (v *TransactionOpening) FromWire(w recordwire.TransactionOpening, d *canonical.Decoder) {
	v.ID = d.Text("id", w.Id)
	v.Owner = d.Text("owner", w.Owner)
	v.Domain = d.Text("domain", w.Domain)
}

// ToWire fills the wire form of the record.
func (v *TransactionReversal) ToWire(w recordwire.TransactionReversal, e *canonical.Encoder) {
	e.Text("id", v.ID, w.SetId)
	e.Text("owner", v.Owner, w.SetOwner)
	w.SetOperations(v.Operations)
}

// FromWire reads the wire form of the record.
func (v *TransactionReversal) FromWire(w recordwire.TransactionReversal, d *canonical.Decoder) {
	v.ID = d.Text("id", w.Id)
	v.Owner = d.Text("owner", w.Owner)
	v.Operations = w.Operations()
}

// ToWire fills the wire form of the record.
func (v *Configure) ToWire(w recordwire.Configure, e *canonical.Encoder) {
	canonical.PutStruct(e, "settings", canonical.Sized(w.Segment(), v.Settings.WireSize(), w.SetSettings), v.Settings.ToWire)
}

// FromWire reads the wire form of the record.
func (v *Configure) FromWire(w recordwire.Configure, d *canonical.Decoder) {
	canonical.Struct(d, "settings", w.Settings, v.Settings.FromWire)
}

// ToWire fills the wire form of the record.
func (v *Enrol) ToWire(w recordwire.Enrol, e *canonical.Encoder) {
	canonical.PutStruct(e, "user", w.NewUser, v.User.ToWire)
}

// FromWire reads the wire form of the record.
func (v *Enrol) FromWire(w recordwire.Enrol, d *canonical.Decoder) {
	canonical.Struct(d, "user", w.User, v.User.FromWire)
}

// ToWire fills the wire form of the record.
func (v *Admit) ToWire(w recordwire.Admit, e *canonical.Encoder) {
	canonical.PutStruct(e, "execution", canonical.Sized(w.Segment(), v.Execution.WireSize(), w.SetExecution), v.Execution.ToWire)
}

// FromWire reads the wire form of the record.
func (v *Admit) FromWire(w recordwire.Admit, d *canonical.Decoder) {
	canonical.Struct(d, "execution", w.Execution, v.Execution.FromWire)
}

// ToWire fills the wire form of the record.
func (v *Record) ToWire(w recordwire.Record, e *canonical.Encoder) {
	e.Text("reference", v.Reference, w.SetReference)
	canonical.PutUnion(e, "effect", v.Effect, w.NewEffect, EffectToWire)
	canonical.PutStruct(e, "outcome", canonical.Sized(w.Segment(), v.Outcome.WireSize(), w.SetOutcome), v.Outcome.ToWire)
	w.SetFinal(v.Final)
}

// FromWire reads the wire form of the record.
func (v *Record) FromWire(w recordwire.Record, d *canonical.Decoder) {
	v.Reference = d.Text("reference", w.Reference)
	v.Effect = canonical.Union(d, "effect", w.Effect, EffectFromWire)
	canonical.Struct(d, "outcome", w.Outcome, v.Outcome.FromWire)
	v.Final = w.Final()
}

// ToWire fills the wire form of the record.
func (v *Finish) ToWire(w recordwire.Finish, e *canonical.Encoder) {
	e.Text("reference", v.Reference, w.SetReference)
	canonical.PutStruct(e, "outcome", canonical.Sized(w.Segment(), v.Outcome.WireSize(), w.SetOutcome), v.Outcome.ToWire)
	w.SetRestore(v.Restore)
}

// FromWire reads the wire form of the record.
func (v *Finish) FromWire(w recordwire.Finish, d *canonical.Decoder) {
	v.Reference = d.Text("reference", w.Reference)
	canonical.Struct(d, "outcome", w.Outcome, v.Outcome.FromWire)
	v.Restore = w.Restore()
}

// ToWire fills the wire form of the record.
func (v *Append) ToWire(w recordwire.Append, e *canonical.Encoder) {
	e.Text("owner", v.Owner, w.SetOwner)
	w.SetBase(v.Base)
	canonical.PutStruct(e, "operation", w.NewOperation, v.Operation.ToWire)
	canonical.PutStructs(e, "steps", v.Steps, canonical.SizedList(w.Segment(), v.Steps, (*Step).WireSize, w.SetSteps), (*Step).ToWire)
	e.Text("incomplete", v.Incomplete, w.SetIncomplete)
	canonical.PutStructs(e, "topologies", v.Topologies, w.NewTopologies, (*Topology).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Append) FromWire(w recordwire.Append, d *canonical.Decoder) {
	v.Owner = d.Text("owner", w.Owner)
	v.Base = w.Base()
	canonical.Struct(d, "operation", w.Operation, v.Operation.FromWire)
	v.Steps = canonical.Structs(d, "steps", w.Steps, (*Step).FromWire)
	v.Incomplete = d.Text("incomplete", w.Incomplete)
	v.Topologies = canonical.Structs(d, "topologies", w.Topologies, (*Topology).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Touch) ToWire(w recordwire.Touch, e *canonical.Encoder) {
	e.Text("transaction", v.Transaction, w.SetTransaction)
	e.Text("owner", v.Owner, w.SetOwner)
}

// FromWire reads the wire form of the record.
func (v *Touch) FromWire(w recordwire.Touch, d *canonical.Decoder) {
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Owner = d.Text("owner", w.Owner)
}

// ToWire fills the wire form of the record.
func (v *Discard) ToWire(w recordwire.Discard, e *canonical.Encoder) {
	canonical.PutStruct(e, "reversal", w.NewReversal, v.Reversal.ToWire)
}

// FromWire reads the wire form of the record.
func (v *Discard) FromWire(w recordwire.Discard, d *canonical.Decoder) {
	canonical.Struct(d, "reversal", w.Reversal, v.Reversal.FromWire)
}

// ToWire fills the wire form of the record.
func (v *AdmitCommit) ToWire(w recordwire.AdmitCommit, e *canonical.Encoder) {
	e.Text("reference", v.Reference, w.SetReference)
	e.Text("transaction", v.Transaction, w.SetTransaction)
	w.SetBase(v.Base)
	w.SetIntakes(v.Intakes)
	canonical.PutStruct(e, "preview", w.NewPreview, v.Preview.ToWire)
	canonical.PutStructs(e, "steps", v.Steps, canonical.SizedList(w.Segment(), v.Steps, (*Step).WireSize, w.SetSteps), (*Step).ToWire)
	canonical.PutStructs(e, "topologies", v.Topologies, w.NewTopologies, (*Topology).ToWire)
	canonical.PutStruct(e, "outcome", canonical.Sized(w.Segment(), v.Outcome.WireSize(), w.SetOutcome), v.Outcome.ToWire)
}

// FromWire reads the wire form of the record.
func (v *AdmitCommit) FromWire(w recordwire.AdmitCommit, d *canonical.Decoder) {
	v.Reference = d.Text("reference", w.Reference)
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Base = w.Base()
	v.Intakes = w.Intakes()
	canonical.Struct(d, "preview", w.Preview, v.Preview.FromWire)
	v.Steps = canonical.Structs(d, "steps", w.Steps, (*Step).FromWire)
	v.Topologies = canonical.Structs(d, "topologies", w.Topologies, (*Topology).FromWire)
	canonical.Struct(d, "outcome", w.Outcome, v.Outcome.FromWire)
}

// ToWire fills the wire form of the record.
func (v *RecordEngagement) ToWire(w recordwire.RecordEngagement, e *canonical.Encoder) {
	canonical.PutStruct(e, "engagement", w.NewEngagement, v.Engagement.ToWire)
	canonical.PutScalars(e, "events", v.Events, w.NewEvents)
}

// FromWire reads the wire form of the record.
func (v *RecordEngagement) FromWire(w recordwire.RecordEngagement, d *canonical.Decoder) {
	canonical.Struct(d, "engagement", w.Engagement, v.Engagement.FromWire)
	v.Events = canonical.Scalars[uint8](d, "events", w.Events)
}

// ToWire fills the wire form of the record.
func (v *RecordStep) ToWire(w recordwire.RecordStep, e *canonical.Encoder) {
	e.Text("transaction", v.Transaction, w.SetTransaction)
	w.SetNumber(v.Number)
}

// FromWire reads the wire form of the record.
func (v *RecordStep) FromWire(w recordwire.RecordStep, d *canonical.Decoder) {
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Number = w.Number()
}

// ToWire fills the wire form of the record.
func (v *FinishStep) ToWire(w recordwire.FinishStep, e *canonical.Encoder) {
	e.Text("transaction", v.Transaction, w.SetTransaction)
	w.SetNumber(v.Number)
	canonical.PutStruct(e, "outcome", canonical.Sized(w.Segment(), v.Outcome.WireSize(), w.SetOutcome), v.Outcome.ToWire)
	w.SetRestore(v.Restore)
	canonical.PutTexts(e, "notes", v.Notes, w.NewNotes)
}

// FromWire reads the wire form of the record.
func (v *FinishStep) FromWire(w recordwire.FinishStep, d *canonical.Decoder) {
	v.Transaction = d.Text("transaction", w.Transaction)
	v.Number = w.Number()
	canonical.Struct(d, "outcome", w.Outcome, v.Outcome.FromWire)
	v.Restore = w.Restore()
	v.Notes = canonical.Texts(d, "notes", w.Notes)
}

// ToWire fills the wire form of the record.
func (v *Sweep) ToWire(w recordwire.Sweep, e *canonical.Encoder) {
	w.SetLimit(v.Limit)
}

// FromWire reads the wire form of the record.
func (v *Sweep) FromWire(w recordwire.Sweep, d *canonical.Decoder) {
	v.Limit = w.Limit()
}

// ToWire fills the wire form of the record.
func (v *Envelope) ToWire(w recordwire.Envelope, e *canonical.Encoder) {
	w.SetAt(v.At)
	canonical.PutUnion(e, "command", v.Command, w.NewCommand, CommandToWire)
}

// FromWire reads the wire form of the record.
func (v *Envelope) FromWire(w recordwire.Envelope, d *canonical.Decoder) {
	v.At = w.At()
	v.Command = canonical.Union(d, "command", w.Command, CommandFromWire)
}

// ToWire fills the wire form of the record.
func (v *Freeze) ToWire(w recordwire.Freeze, e *canonical.Encoder) {
	e.Text("reference", v.Reference, w.SetReference)
	canonical.PutStruct(e, "step", canonical.Sized(w.Segment(), v.Step.WireSize(), w.SetStep), v.Step.ToWire)
	canonical.PutStruct(e, "outcome", canonical.Sized(w.Segment(), v.Outcome.WireSize(), w.SetOutcome), v.Outcome.ToWire)
}

// FromWire reads the wire form of the record.
func (v *Freeze) FromWire(w recordwire.Freeze, d *canonical.Decoder) {
	v.Reference = d.Text("reference", w.Reference)
	canonical.Struct(d, "step", w.Step, v.Step.FromWire)
	canonical.Struct(d, "outcome", w.Outcome, v.Outcome.FromWire)
}

// ToWire fills the wire form of the record.
func (v *StoreReport) ToWire(w recordwire.StoreReport, e *canonical.Encoder) {
	canonical.PutStruct(e, "preview", w.NewPreview, v.Preview.ToWire)
	e.Text("incomplete", v.Incomplete, w.SetIncomplete)
	canonical.PutStructs(e, "steps", v.Steps, canonical.SizedList(w.Segment(), v.Steps, (*Step).WireSize, w.SetSteps), (*Step).ToWire)
	canonical.PutStructs(e, "topologies", v.Topologies, w.NewTopologies, (*Topology).ToWire)
}

// FromWire reads the wire form of the record.
func (v *StoreReport) FromWire(w recordwire.StoreReport, d *canonical.Decoder) {
	canonical.Struct(d, "preview", w.Preview, v.Preview.FromWire)
	v.Incomplete = d.Text("incomplete", w.Incomplete)
	v.Steps = canonical.Structs(d, "steps", w.Steps, (*Step).FromWire)
	v.Topologies = canonical.Structs(d, "topologies", w.Topologies, (*Topology).FromWire)
}

// ToWire fills the wire form of the record.
func (v *UserChange) ToWire(w recordwire.UserChange, e *canonical.Encoder) {
	w.SetBase(v.Base)
	e.Text("name", v.Name, w.SetName)
	if v.User != nil {
		canonical.PutStruct(e, "user", canonical.Sized(w.Segment(), v.User.WireSize(), w.SetUser), v.User.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *UserChange) FromWire(w recordwire.UserChange, d *canonical.Decoder) {
	v.Base = w.Base()
	v.Name = d.Text("name", w.Name)
	if w.HasUser() {
		v.User = new(User)
		canonical.Struct(d, "user", w.User, v.User.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *Takeover) ToWire(w recordwire.Takeover, e *canonical.Encoder) {
	e.Text("node", v.Node, w.SetNode)
}

// FromWire reads the wire form of the record.
func (v *Takeover) FromWire(w recordwire.Takeover, d *canonical.Decoder) {
	v.Node = d.Text("node", w.Node)
}

// ToWire fills the wire form of the record.
func (v *DomainRemoval) ToWire(w recordwire.DomainRemoval, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
}

// FromWire reads the wire form of the record.
func (v *DomainRemoval) FromWire(w recordwire.DomainRemoval, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
}

// ToWire fills the wire form of the record.
func (v *ResourceRemoval) ToWire(w recordwire.ResourceRemoval, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
	e.Text("name", v.Name, w.SetName)
}

// FromWire reads the wire form of the record.
func (v *ResourceRemoval) FromWire(w recordwire.ResourceRemoval, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
	v.Name = d.Text("name", w.Name)
}

// ToWire fills the wire form of the record.
func (v *Reassignment) ToWire(w recordwire.Reassignment, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
	if v.Premises != nil {
		canonical.PutStruct(e, "premises", w.NewPremises, v.Premises.ToWire)
	}
}

// FromWire reads the wire form of the record.
func (v *Reassignment) FromWire(w recordwire.Reassignment, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
	if w.HasPremises() {
		v.Premises = new(Premises)
		canonical.Struct(d, "premises", w.Premises, v.Premises.FromWire)
	}
}

// ToWire fills the wire form of the record.
func (v *Premises) ToWire(w recordwire.Premises, e *canonical.Encoder) {
	w.SetTerm(v.Term)
	canonical.PutScalars(e, "voters", v.Voters, w.NewVoters)
	canonical.PutTexts(e, "cordoned", v.Cordoned, w.NewCordoned)
}

// FromWire reads the wire form of the record.
func (v *Premises) FromWire(w recordwire.Premises, d *canonical.Decoder) {
	v.Term = w.Term()
	v.Voters = canonical.Scalars[uint64](d, "voters", w.Voters)
	v.Cordoned = canonical.Texts(d, "cordoned", w.Cordoned)
}

// ToWire fills the wire form of the record.
func (v *RaiseRelease) ToWire(w recordwire.RaiseRelease, e *canonical.Encoder) {
	w.SetRelease(v.Release)
	canonical.PutScalars(e, "members", v.Members, w.NewMembers)
}

// FromWire reads the wire form of the record.
func (v *RaiseRelease) FromWire(w recordwire.RaiseRelease, d *canonical.Decoder) {
	v.Release = w.Release()
	v.Members = canonical.Scalars[uint64](d, "members", w.Members)
}

// ToWire fills the wire form of the record.
func (v *Copies) ToWire(w recordwire.Copies, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutStruct(e, "key", w.NewKey, v.Key.ToWire)
	w.SetBorn(v.Born)
	w.SetOwned(v.Owned)
	w.SetReign(v.Reign)
	canonical.PutTexts(e, "holders", v.Holders, w.NewHolders)
	w.SetChanged(v.Changed)
	canonical.PutTexts(e, "ancestors", v.Ancestors, w.NewAncestors)
}

// FromWire reads the wire form of the record.
func (v *Copies) FromWire(w recordwire.Copies, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	canonical.Struct(d, "key", w.Key, v.Key.FromWire)
	v.Born = w.Born()
	v.Owned = w.Owned()
	v.Reign = w.Reign()
	v.Holders = canonical.Texts(d, "holders", w.Holders)
	v.Changed = w.Changed()
	v.Ancestors = canonical.Texts(d, "ancestors", w.Ancestors)
}

// ToWire fills the wire form of the record.
func (v *BeginReign) ToWire(w recordwire.BeginReign, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutStruct(e, "key", w.NewKey, v.Key.ToWire)
	e.Text("node", v.Node, w.SetNode)
	w.SetOwned(v.Owned)
}

// FromWire reads the wire form of the record.
func (v *BeginReign) FromWire(w recordwire.BeginReign, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	canonical.Struct(d, "key", w.Key, v.Key.FromWire)
	v.Node = d.Text("node", w.Node)
	v.Owned = w.Owned()
}

// ToWire fills the wire form of the record.
func (v *SetHolders) ToWire(w recordwire.SetHolders, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutStruct(e, "key", w.NewKey, v.Key.ToWire)
	e.Text("node", v.Node, w.SetNode)
	w.SetReign(v.Reign)
	w.SetBase(v.Base)
	canonical.PutTexts(e, "holders", v.Holders, w.NewHolders)
}

// FromWire reads the wire form of the record.
func (v *SetHolders) FromWire(w recordwire.SetHolders, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	canonical.Struct(d, "key", w.Key, v.Key.FromWire)
	v.Node = d.Text("node", w.Node)
	v.Reign = w.Reign()
	v.Base = w.Base()
	v.Holders = canonical.Texts(d, "holders", w.Holders)
}

// ToWire fills the wire form of the record.
func (v *Cordoning) ToWire(w recordwire.Cordoning, e *canonical.Encoder) {
	e.Text("node", v.Node, w.SetNode)
	w.SetCordoned(v.Cordoned)
}

// FromWire reads the wire form of the record.
func (v *Cordoning) FromWire(w recordwire.Cordoning, d *canonical.Decoder) {
	v.Node = d.Text("node", w.Node)
	v.Cordoned = w.Cordoned()
}

// ToWire fills the wire form of the record.
func (v *Relocation) ToWire(w recordwire.Relocation, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	w.SetBase(v.Base)
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
}

// FromWire reads the wire form of the record.
func (v *Relocation) FromWire(w recordwire.Relocation, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Base = w.Base()
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
}

// ToWire fills the wire form of the record.
func (v *Restoration) ToWire(w recordwire.Restoration, e *canonical.Encoder) {
	w.SetSize(v.Size)
	e.Bytes("blake3", v.BLAKE3, w.SetBlake3)
	w.SetState(v.State)
	w.SetSteps(v.Steps)
	w.SetCreated(v.Created)
	w.SetSkipped(v.Skipped)
	w.SetReplaced(v.Replaced)
}

// FromWire reads the wire form of the record.
func (v *Restoration) FromWire(w recordwire.Restoration, d *canonical.Decoder) {
	v.Size = w.Size()
	v.BLAKE3 = d.Bytes("blake3", w.Blake3)
	v.State = w.State()
	v.Steps = w.Steps()
	v.Created = w.Created()
	v.Skipped = w.Skipped()
	v.Replaced = w.Replaced()
}

// ToWire fills the wire form of the record.
func (v *AdvanceRestore) ToWire(w recordwire.AdvanceRestore, e *canonical.Encoder) {
	e.Text("reference", v.Reference, w.SetReference)
	w.SetStep(v.Step)
	canonical.PutUnion(e, "change", v.Change, w.NewChange, RestoreChangeToWire)
}

// FromWire reads the wire form of the record.
func (v *AdvanceRestore) FromWire(w recordwire.AdvanceRestore, d *canonical.Decoder) {
	v.Reference = d.Text("reference", w.Reference)
	v.Step = w.Step()
	v.Change = canonical.Union(d, "change", w.Change, RestoreChangeFromWire)
}

// ToWire fills the wire form of the record.
func (v *UserImport) ToWire(w recordwire.UserImport, e *canonical.Encoder) {
	w.SetBase(v.Base)
	canonical.PutStructs(e, "users", v.Users, canonical.SizedList(w.Segment(), v.Users, (*User).WireSize, w.SetUsers), (*User).ToWire)
	w.SetSkipped(v.Skipped)
}

// FromWire reads the wire form of the record.
func (v *UserImport) FromWire(w recordwire.UserImport, d *canonical.Decoder) {
	v.Base = w.Base()
	v.Users = canonical.Structs(d, "users", w.Users, (*User).FromWire)
	v.Skipped = w.Skipped()
}

// ToWire fills the wire form of the record.
func (v *DomainImport) ToWire(w recordwire.DomainImport, e *canonical.Encoder) {
	canonical.PutStruct(e, "domain", canonical.Sized(w.Segment(), v.Domain.WireSize(), w.SetDomain), v.Domain.ToWire)
}

// FromWire reads the wire form of the record.
func (v *DomainImport) FromWire(w recordwire.DomainImport, d *canonical.Decoder) {
	canonical.Struct(d, "domain", w.Domain, v.Domain.FromWire)
}

// ToWire fills the wire form of the record.
func (v *VersionImport) ToWire(w recordwire.VersionImport, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutStructs(e, "resources", v.Resources, w.NewResources, (*Resource).ToWire)
}

// FromWire reads the wire form of the record.
func (v *VersionImport) FromWire(w recordwire.VersionImport, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Resources = canonical.Structs(d, "resources", w.Resources, (*Resource).FromWire)
}

// ToWire fills the wire form of the record.
func (v *ModelImport) ToWire(w recordwire.ModelImport, e *canonical.Encoder) {
	canonical.PutStruct(e, "change", w.NewChange, v.Change.ToWire)
}

// FromWire reads the wire form of the record.
func (v *ModelImport) FromWire(w recordwire.ModelImport, d *canonical.Decoder) {
	canonical.Struct(d, "change", w.Change, v.Change.FromWire)
}

// ToWire fills the wire form of the record.
func (v *StateImport) ToWire(w recordwire.StateImport, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
}

// FromWire reads the wire form of the record.
func (v *StateImport) FromWire(w recordwire.StateImport, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
}

// ToWire fills the wire form of the record.
func (v *DomainCompletion) ToWire(w recordwire.DomainCompletion, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutStructs(e, "copies", v.Copies, w.NewCopies, (*Copies).ToWire)
	w.SetResume(v.Resume)
	if v.Clock != nil {
		canonical.PutStruct(e, "clock", w.NewClock, v.Clock.ToWire)
	}
	w.SetBase(v.Base)
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
}

// FromWire reads the wire form of the record.
func (v *DomainCompletion) FromWire(w recordwire.DomainCompletion, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Copies = canonical.Structs(d, "copies", w.Copies, (*Copies).FromWire)
	v.Resume = w.Resume()
	if w.HasClock() {
		v.Clock = new(DomainClock)
		canonical.Struct(d, "clock", w.Clock, v.Clock.FromWire)
	}
	v.Base = w.Base()
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
}

// ToWire fills the wire form of the record.
func (v *HolderRemoval) ToWire(w recordwire.HolderRemoval, e *canonical.Encoder) {
	e.Text("node", v.Node, w.SetNode)
}

// FromWire reads the wire form of the record.
func (v *HolderRemoval) FromWire(w recordwire.HolderRemoval, d *canonical.Decoder) {
	v.Node = d.Text("node", w.Node)
}

// ToWire fills the wire form of the record.
func (v *DomainClock) ToWire(w recordwire.DomainClock, e *canonical.Encoder) {
	w.SetPeriod(v.Period)
	w.SetSkew(v.Skew)
	w.SetWall(v.Wall)
	w.SetLogical(v.Logical)
	w.SetRate(v.Rate)
}

// FromWire reads the wire form of the record.
func (v *DomainClock) FromWire(w recordwire.DomainClock, d *canonical.Decoder) {
	v.Period = w.Period()
	v.Skew = w.Skew()
	v.Wall = w.Wall()
	v.Logical = w.Logical()
	v.Rate = w.Rate()
}

// ToWire fills the wire form of the record.
func (v *SourceOrigin) ToWire(w recordwire.SourceOrigin, e *canonical.Encoder) {
	w.SetVersion(v.Version)
	if v.At != nil {
		w.SetAtPresent(true)
		w.SetAt(*v.At)
	}
}

// FromWire reads the wire form of the record.
func (v *SourceOrigin) FromWire(w recordwire.SourceOrigin, d *canonical.Decoder) {
	v.Version = w.Version()
	if w.AtPresent() {
		value := w.At()
		v.At = &value
	}
}

// ToWire fills the wire form of the record.
func (v *Reset) ToWire(w recordwire.Reset, e *canonical.Encoder) {
	w.SetNumber(v.Number)
	e.Bytes("branch", v.Branch, w.SetBranch)
	w.SetStartVersion(v.StartVersion)
}

// FromWire reads the wire form of the record.
func (v *Reset) FromWire(w recordwire.Reset, d *canonical.Decoder) {
	v.Number = w.Number()
	v.Branch = d.Bytes("branch", w.Branch)
	v.StartVersion = w.StartVersion()
}

// ToWire fills the wire form of the record.
func (v *ScheduledNode) ToWire(w recordwire.ScheduledNode, e *canonical.Encoder) {
	canonical.PutStruct(e, "key", w.NewKey, v.Key.ToWire)
	e.Text("primary", v.Primary, w.SetPrimary)
	canonical.PutTexts(e, "replicas", v.Replicas, w.NewReplicas)
	w.SetEveryNode(v.EveryNode)
	canonical.PutTexts(e, "former", v.Former, w.NewFormer)
	canonical.PutTexts(e, "listeners", v.Listeners, w.NewListeners)
	if v.Failovers != 0 {
		w.SetFailovers(v.Failovers)
	}
	if v.Recoveries != 0 {
		w.SetRecoveries(v.Recoveries)
	}
	canonical.PutStructs(e, "resets", v.Resets, w.NewResets, (*Reset).ToWire)
}

// FromWire reads the wire form of the record.
func (v *ScheduledNode) FromWire(w recordwire.ScheduledNode, d *canonical.Decoder) {
	canonical.Struct(d, "key", w.Key, v.Key.FromWire)
	v.Primary = d.Text("primary", w.Primary)
	v.Replicas = canonical.Texts(d, "replicas", w.Replicas)
	v.EveryNode = w.EveryNode()
	v.Former = canonical.Texts(d, "former", w.Former)
	v.Listeners = canonical.Texts(d, "listeners", w.Listeners)
	v.Failovers = w.Failovers()
	v.Recoveries = w.Recoveries()
	v.Resets = canonical.Structs(d, "resets", w.Resets, (*Reset).FromWire)
}

// ToWire fills the wire form of the record.
func (v *DomainSchedule) ToWire(w recordwire.DomainSchedule, e *canonical.Encoder) {
	e.Text("domain", v.Domain, w.SetDomain)
	canonical.PutEnum(e, "status", v.Status, w.SetStatus)
	w.SetStartVersion(v.StartVersion)
	if v.Clock != nil {
		canonical.PutStruct(e, "clock", w.NewClock, v.Clock.ToWire)
	}
	if v.Origin != nil {
		canonical.PutStruct(e, "origin", w.NewOrigin, v.Origin.ToWire)
	}
	canonical.PutUnions(e, "models", v.Models, w.NewModels, model.ModelToWire)
	canonical.PutStructs(e, "nodes", v.Nodes, canonical.SizedList(w.Segment(), v.Nodes, (*ScheduledNode).WireSize, w.SetNodes), (*ScheduledNode).ToWire)
}

// FromWire reads the wire form of the record.
func (v *DomainSchedule) FromWire(w recordwire.DomainSchedule, d *canonical.Decoder) {
	v.Domain = d.Text("domain", w.Domain)
	v.Status = canonical.Enum[DomainStatus](d, "status", w.Status())
	v.StartVersion = w.StartVersion()
	if w.HasClock() {
		v.Clock = new(DomainClock)
		canonical.Struct(d, "clock", w.Clock, v.Clock.FromWire)
	}
	if w.HasOrigin() {
		v.Origin = new(SourceOrigin)
		canonical.Struct(d, "origin", w.Origin, v.Origin.FromWire)
	}
	v.Models = canonical.Unions(d, "models", w.Models, model.ModelFromWire)
	v.Nodes = canonical.Structs(d, "nodes", w.Nodes, (*ScheduledNode).FromWire)
}

// RestoreChangeToWire fills the wire form of the union.
func RestoreChangeToWire(value RestoreChange, w recordwire.RestoreChange, e *canonical.Encoder) {
	switch v := value.(type) {
	case *UserImport:
		canonical.PutVariant(e, w.NewUserImport, v.ToWire)
	case *DomainImport:
		canonical.PutVariant(e, w.NewDomainImport, v.ToWire)
	case *VersionImport:
		canonical.PutVariant(e, w.NewVersionImport, v.ToWire)
	case *ModelImport:
		canonical.PutVariant(e, w.NewModelImport, v.ToWire)
	case *StateImport:
		canonical.PutVariant(e, w.NewStateImport, v.ToWire)
	case *DomainCompletion:
		canonical.PutVariant(e, w.NewDomainCompletion, v.ToWire)
	default:
		e.Missing()
	}
}

// RestoreChangeFromWire reads the wire form of the union.
func RestoreChangeFromWire(w recordwire.RestoreChange, d *canonical.Decoder) RestoreChange {
	switch w.Which() {
	case recordwire.RestoreChange_Which_userImport:
		v := new(UserImport)
		canonical.Variant(d, w.UserImport, v.FromWire)
		return v
	case recordwire.RestoreChange_Which_domainImport:
		v := new(DomainImport)
		canonical.Variant(d, w.DomainImport, v.FromWire)
		return v
	case recordwire.RestoreChange_Which_versionImport:
		v := new(VersionImport)
		canonical.Variant(d, w.VersionImport, v.FromWire)
		return v
	case recordwire.RestoreChange_Which_modelImport:
		v := new(ModelImport)
		canonical.Variant(d, w.ModelImport, v.FromWire)
		return v
	case recordwire.RestoreChange_Which_stateImport:
		v := new(StateImport)
		canonical.Variant(d, w.StateImport, v.FromWire)
		return v
	case recordwire.RestoreChange_Which_domainCompletion:
		v := new(DomainCompletion)
		canonical.Variant(d, w.DomainCompletion, v.FromWire)
		return v
	}
	d.Missing()
	return nil
}

// EffectToWire fills the wire form of the union.
func EffectToWire(value Effect, w recordwire.Effect, e *canonical.Encoder) {
	switch v := value.(type) {
	case *ModelChange:
		canonical.PutVariant(e, w.NewModelChange, v.ToWire)
	case *LifecycleChange:
		canonical.PutVariant(e, w.NewLifecycleChange, v.ToWire)
	case *DomainAlteration:
		canonical.PutVariant(e, w.NewDomainAlteration, v.ToWire)
	case *ResourceCreation:
		canonical.PutVariant(e, w.NewResourceCreation, v.ToWire)
	case *ResourceImport:
		canonical.PutVariant(e, w.NewResourceImport, v.ToWire)
	case *DomainCreation:
		canonical.PutVariant(e, w.NewDomainCreation, v.ToWire)
	case *UserCreation:
		canonical.PutVariant(e, w.NewUserCreation, v.ToWire)
	case *TransactionOpening:
		canonical.PutVariant(e, w.NewTransactionOpening, v.ToWire)
	case *TransactionReversal:
		canonical.PutVariant(e, w.NewTransactionReversal, v.ToWire)
	case *UserChange:
		canonical.PutVariant(e, w.NewUserChange, v.ToWire)
	case *DomainRemoval:
		canonical.PutVariant(e, w.NewDomainRemoval, v.ToWire)
	case *ResourceRemoval:
		canonical.PutVariant(e, w.NewResourceRemoval, v.ToWire)
	case *Cordoning:
		canonical.PutVariant(e, w.NewCordoning, v.ToWire)
	case *Relocation:
		canonical.PutVariant(e, w.NewRelocation, v.ToWire)
	case *HolderRemoval:
		canonical.PutVariant(e, w.NewHolderRemoval, v.ToWire)
	default:
		e.Missing()
	}
}

// EffectFromWire reads the wire form of the union.
func EffectFromWire(w recordwire.Effect, d *canonical.Decoder) Effect {
	switch w.Which() {
	case recordwire.Effect_Which_modelChange:
		v := new(ModelChange)
		canonical.Variant(d, w.ModelChange, v.FromWire)
		return v
	case recordwire.Effect_Which_lifecycleChange:
		v := new(LifecycleChange)
		canonical.Variant(d, w.LifecycleChange, v.FromWire)
		return v
	case recordwire.Effect_Which_domainAlteration:
		v := new(DomainAlteration)
		canonical.Variant(d, w.DomainAlteration, v.FromWire)
		return v
	case recordwire.Effect_Which_resourceCreation:
		v := new(ResourceCreation)
		canonical.Variant(d, w.ResourceCreation, v.FromWire)
		return v
	case recordwire.Effect_Which_resourceImport:
		v := new(ResourceImport)
		canonical.Variant(d, w.ResourceImport, v.FromWire)
		return v
	case recordwire.Effect_Which_domainCreation:
		v := new(DomainCreation)
		canonical.Variant(d, w.DomainCreation, v.FromWire)
		return v
	case recordwire.Effect_Which_userCreation:
		v := new(UserCreation)
		canonical.Variant(d, w.UserCreation, v.FromWire)
		return v
	case recordwire.Effect_Which_transactionOpening:
		v := new(TransactionOpening)
		canonical.Variant(d, w.TransactionOpening, v.FromWire)
		return v
	case recordwire.Effect_Which_transactionReversal:
		v := new(TransactionReversal)
		canonical.Variant(d, w.TransactionReversal, v.FromWire)
		return v
	case recordwire.Effect_Which_userChange:
		v := new(UserChange)
		canonical.Variant(d, w.UserChange, v.FromWire)
		return v
	case recordwire.Effect_Which_domainRemoval:
		v := new(DomainRemoval)
		canonical.Variant(d, w.DomainRemoval, v.FromWire)
		return v
	case recordwire.Effect_Which_resourceRemoval:
		v := new(ResourceRemoval)
		canonical.Variant(d, w.ResourceRemoval, v.FromWire)
		return v
	case recordwire.Effect_Which_cordoning:
		v := new(Cordoning)
		canonical.Variant(d, w.Cordoning, v.FromWire)
		return v
	case recordwire.Effect_Which_relocation:
		v := new(Relocation)
		canonical.Variant(d, w.Relocation, v.FromWire)
		return v
	case recordwire.Effect_Which_holderRemoval:
		v := new(HolderRemoval)
		canonical.Variant(d, w.HolderRemoval, v.FromWire)
		return v
	}
	d.Missing()
	return nil
}

// CommandToWire fills the wire form of the union.
func CommandToWire(value Command, w recordwire.Command, e *canonical.Encoder) {
	switch v := value.(type) {
	case *Configure:
		canonical.PutVariant(e, w.NewConfigure, v.ToWire)
	case *Enrol:
		canonical.PutVariant(e, w.NewEnrol, v.ToWire)
	case *Admit:
		canonical.PutVariant(e, w.NewAdmit, v.ToWire)
	case *Record:
		canonical.PutVariant(e, w.NewRecord, v.ToWire)
	case *Finish:
		canonical.PutVariant(e, w.NewFinish, v.ToWire)
	case *Append:
		canonical.PutVariant(e, w.NewAppend, v.ToWire)
	case *Touch:
		canonical.PutVariant(e, w.NewTouch, v.ToWire)
	case *Discard:
		canonical.PutVariant(e, w.NewDiscard, v.ToWire)
	case *AdmitCommit:
		canonical.PutVariant(e, w.NewAdmitCommit, v.ToWire)
	case *RecordEngagement:
		canonical.PutVariant(e, w.NewRecordEngagement, v.ToWire)
	case *RecordStep:
		canonical.PutVariant(e, w.NewRecordStep, v.ToWire)
	case *FinishStep:
		canonical.PutVariant(e, canonical.Sized(w.Segment(), v.WireSize(), w.SetFinishStep), v.ToWire)
	case *Sweep:
		canonical.PutVariant(e, w.NewSweep, v.ToWire)
	case *Freeze:
		canonical.PutVariant(e, w.NewFreeze, v.ToWire)
	case *StoreReport:
		canonical.PutVariant(e, w.NewStoreReport, v.ToWire)
	case *Takeover:
		canonical.PutVariant(e, w.NewTakeover, v.ToWire)
	case *Reassignment:
		canonical.PutVariant(e, canonical.Sized(w.Segment(), v.WireSize(), w.SetReassignment), v.ToWire)
	case *RaiseRelease:
		canonical.PutVariant(e, w.NewRaiseRelease, v.ToWire)
	case *BeginReign:
		canonical.PutVariant(e, w.NewBeginReign, v.ToWire)
	case *SetHolders:
		canonical.PutVariant(e, w.NewSetHolders, v.ToWire)
	case *AdvanceRestore:
		canonical.PutVariant(e, w.NewAdvanceRestore, v.ToWire)
	default:
		e.Missing()
	}
}

// CommandFromWire reads the wire form of the union.
func CommandFromWire(w recordwire.Command, d *canonical.Decoder) Command {
	switch w.Which() {
	case recordwire.Command_Which_configure:
		v := new(Configure)
		canonical.Variant(d, w.Configure, v.FromWire)
		return v
	case recordwire.Command_Which_enrol:
		v := new(Enrol)
		canonical.Variant(d, w.Enrol, v.FromWire)
		return v
	case recordwire.Command_Which_admit:
		v := new(Admit)
		canonical.Variant(d, w.Admit, v.FromWire)
		return v
	case recordwire.Command_Which_record:
		v := new(Record)
		canonical.Variant(d, w.Record, v.FromWire)
		return v
	case recordwire.Command_Which_finish:
		v := new(Finish)
		canonical.Variant(d, w.Finish, v.FromWire)
		return v
	case recordwire.Command_Which_append:
		v := new(Append)
		canonical.Variant(d, w.Append, v.FromWire)
		return v
	case recordwire.Command_Which_touch:
		v := new(Touch)
		canonical.Variant(d, w.Touch, v.FromWire)
		return v
	case recordwire.Command_Which_discard:
		v := new(Discard)
		canonical.Variant(d, w.Discard, v.FromWire)
		return v
	case recordwire.Command_Which_admitCommit:
		v := new(AdmitCommit)
		canonical.Variant(d, w.AdmitCommit, v.FromWire)
		return v
	case recordwire.Command_Which_recordEngagement:
		v := new(RecordEngagement)
		canonical.Variant(d, w.RecordEngagement, v.FromWire)
		return v
	case recordwire.Command_Which_recordStep:
		v := new(RecordStep)
		canonical.Variant(d, w.RecordStep, v.FromWire)
		return v
	case recordwire.Command_Which_finishStep:
		v := new(FinishStep)
		canonical.Variant(d, w.FinishStep, v.FromWire)
		return v
	case recordwire.Command_Which_sweep:
		v := new(Sweep)
		canonical.Variant(d, w.Sweep, v.FromWire)
		return v
	case recordwire.Command_Which_freeze:
		v := new(Freeze)
		canonical.Variant(d, w.Freeze, v.FromWire)
		return v
	case recordwire.Command_Which_storeReport:
		v := new(StoreReport)
		canonical.Variant(d, w.StoreReport, v.FromWire)
		return v
	case recordwire.Command_Which_takeover:
		v := new(Takeover)
		canonical.Variant(d, w.Takeover, v.FromWire)
		return v
	case recordwire.Command_Which_reassignment:
		v := new(Reassignment)
		canonical.Variant(d, w.Reassignment, v.FromWire)
		return v
	case recordwire.Command_Which_raiseRelease:
		v := new(RaiseRelease)
		canonical.Variant(d, w.RaiseRelease, v.FromWire)
		return v
	case recordwire.Command_Which_beginReign:
		v := new(BeginReign)
		canonical.Variant(d, w.BeginReign, v.FromWire)
		return v
	case recordwire.Command_Which_setHolders:
		v := new(SetHolders)
		canonical.Variant(d, w.SetHolders, v.FromWire)
		return v
	case recordwire.Command_Which_advanceRestore:
		v := new(AdvanceRestore)
		canonical.Variant(d, w.AdvanceRestore, v.FromWire)
		return v
	}
	d.Missing()
	return nil
}
