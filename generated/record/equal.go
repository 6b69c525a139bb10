// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import (
	"bytes"
	"math"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Equal compares all fields deeply.
func (a *Settings) Equal(b *Settings) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.RetryValidity == b.RetryValidity &&
		a.HistoryCapacity == b.HistoryCapacity &&
		a.TransactionIdle == b.TransactionIdle &&
		a.TransactionStatements == b.TransactionStatements &&
		a.TransactionSource == b.TransactionSource &&
		a.TransactionsLive == b.TransactionsLive &&
		a.TransactionsOwned == b.TransactionsOwned &&
		a.TombstoneRetention == b.TombstoneRetention &&
		a.ReplicaCount == b.ReplicaCount
}

// Equal compares all fields deeply.
func (a *Progress) Equal(b *Progress) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Index == b.Index &&
		a.Term == b.Term &&
		bytes.Equal(a.Membership, b.Membership) &&
		a.Revision == b.Revision &&
		a.IntakeRevision == b.IntakeRevision &&
		a.Fence == b.Fence &&
		a.UserRevision == b.UserRevision &&
		equalTextLists(a.Cordoned, b.Cordoned) &&
		a.Release == b.Release
}

// Equal compares all fields deeply.
func (a *User) Equal(b *User) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Secret.Equal(b.Secret) &&
		a.Revision == b.Revision &&
		a.Limited == b.Limited &&
		equalStatementGrantLists(a.Grants, b.Grants) &&
		equalRecordTokenLists(a.Tokens, b.Tokens) &&
		a.SetBy == b.SetBy
}

// Equal compares all fields deeply.
func (a *Token) Equal(b *Token) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Hash == b.Hash &&
		a.Expires == b.Expires
}

// Equal compares all fields deeply.
func (a *Client) Equal(b *Client) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Session == b.Session &&
		a.Address == b.Address &&
		a.Token == b.Token
}

// Equal compares all fields deeply.
func (a *Secret) Equal(b *Secret) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Salt, b.Salt) &&
		bytes.Equal(a.Hash, b.Hash) &&
		a.Time == b.Time &&
		a.Memory == b.Memory &&
		a.Threads == b.Threads
}

// Equal compares all fields deeply.
func (a *Domain) Equal(b *Domain) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Pace.Equal(b.Pace) &&
		a.Placement == b.Placement &&
		a.Status == b.Status &&
		a.StartVersion == b.StartVersion &&
		a.Clock.Equal(b.Clock) &&
		a.Origin.Equal(b.Origin) &&
		a.Revision == b.Revision &&
		a.Fence == b.Fence &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes) &&
		a.Born == b.Born &&
		a.Restoring == b.Restoring &&
		a.Resumes == b.Resumes &&
		equalRecordRewindLists(a.Rewinds, b.Rewinds) &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *GroupReader) Equal(b *GroupReader) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Client == b.Client &&
		a.Group == b.Group &&
		a.Topic == b.Topic
}

// Equal compares all fields deeply.
func (a *Rewind) Equal(b *Rewind) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reader.Equal(&b.Reader) &&
		bytes.Equal(a.TopicID, b.TopicID) &&
		equalRecordRewindOffsetLists(a.Offsets, b.Offsets) &&
		equalInt32Lists(a.Done, b.Done) &&
		equalTextLists(a.Topics, b.Topics)
}

// Equal compares all fields deeply.
func (a *RewindOffset) Equal(b *RewindOffset) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Partition == b.Partition &&
		a.Next == b.Next
}

// Equal compares all fields deeply.
func (a *FinishRewind) Equal(b *FinishRewind) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Born == b.Born &&
		a.Ingestor == b.Ingestor &&
		a.Node == b.Node &&
		a.Reader.Equal(&b.Reader) &&
		equalInt32Lists(a.Partitions, b.Partitions) &&
		a.Of == b.Of &&
		equalTextLists(a.Topics, b.Topics)
}

// Equal compares all fields deeply.
func (a *Resource) Equal(b *Resource) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Name == b.Name &&
		equalRecordResourceVersionLists(a.Versions, b.Versions)
}

// Equal compares all fields deeply.
func (a *ResourceVersion) Equal(b *ResourceVersion) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Root, b.Root) &&
		bytes.Equal(a.Manifest, b.Manifest) &&
		a.Files == b.Files &&
		a.Bytes == b.Bytes &&
		a.Node == b.Node &&
		a.Created == b.Created
}

// Equal compares all fields deeply.
func (a *Fault) Equal(b *Fault) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Code == b.Code &&
		a.Class == b.Class &&
		a.Message == b.Message &&
		a.Hint == b.Hint &&
		a.Path == b.Path &&
		a.Start == b.Start &&
		a.End == b.End &&
		equalRecordFaultFieldLists(a.Fields, b.Fields) &&
		equalRecordFaultLists(a.Causes, b.Causes)
}

// Equal compares all fields deeply.
func (a *FaultField) Equal(b *FaultField) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Value == b.Value
}

// Equal compares all fields deeply.
func (a *Preview) Equal(b *Preview) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Transaction == b.Transaction &&
		a.Position == b.Position &&
		bytes.Equal(a.Basis, b.Basis)
}

// Equal compares all fields deeply.
func (a *Outcome) Equal(b *Outcome) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalTextLists(a.Lines, b.Lines) &&
		a.AlreadyExisted == b.AlreadyExisted &&
		(a.Level == nil) == (b.Level == nil) && (a.Level == nil || *a.Level == *b.Level) &&
		a.Transaction == b.Transaction &&
		equalRecordFaultLists(a.Faults, b.Faults) &&
		a.Expected.Equal(b.Expected) &&
		a.Current.Equal(b.Current) &&
		a.Document == b.Document &&
		a.Stager == b.Stager
}

// Equal compares all fields deeply.
func (a *Execution) Equal(b *Execution) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reference == b.Reference &&
		a.State == b.State &&
		a.Owner == b.Owner &&
		a.Credentials == b.Credentials &&
		a.Domain == b.Domain &&
		bytes.Equal(a.Content, b.Content) &&
		statement.EqualStatement(a.Statement, b.Statement) &&
		a.Secret.Equal(b.Secret) &&
		a.Upload.Equal(b.Upload) &&
		a.Transaction == b.Transaction &&
		a.Expected.Equal(b.Expected) &&
		a.Attempt == b.Attempt &&
		a.Step == b.Step &&
		a.Planned.Equal(b.Planned) &&
		a.Replaced.Equal(b.Replaced) &&
		a.Outcome.Equal(b.Outcome) &&
		a.Finished == b.Finished &&
		a.Client.Equal(b.Client) &&
		a.Token == b.Token &&
		a.Deadline == b.Deadline &&
		a.Restoration.Equal(b.Restoration) &&
		equalStatementRelocationLists(a.Alongside, b.Alongside)
}

// Equal compares all fields deeply.
func (a *Transaction) Equal(b *Transaction) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.ID == b.ID &&
		a.Owner == b.Owner &&
		a.Domain == b.Domain &&
		a.State == b.State &&
		a.Created == b.Created &&
		a.Active == b.Active &&
		a.Deadline == b.Deadline &&
		a.Operations == b.Operations &&
		a.SourceBytes == b.SourceBytes &&
		a.Commit == b.Commit &&
		a.Preview.Equal(b.Preview) &&
		a.Incomplete == b.Incomplete &&
		a.Steps == b.Steps &&
		a.Applied == b.Applied &&
		(a.Level == nil) == (b.Level == nil) && (a.Level == nil || *a.Level == *b.Level) &&
		a.Outcome.Equal(b.Outcome) &&
		a.Finished == b.Finished
}

// Equal compares all fields deeply.
func (a *Operation) Equal(b *Operation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Transaction == b.Transaction &&
		a.Position == b.Position &&
		a.Reference == b.Reference &&
		bytes.Equal(a.Content, b.Content) &&
		statement.EqualStatement(a.Statement, b.Statement) &&
		a.Source == b.Source &&
		a.Summary == b.Summary &&
		a.Key.Equal(b.Key) &&
		a.Admitted.Equal(&b.Admitted) &&
		a.Preview.Equal(&b.Preview)
}

// Equal compares all fields deeply.
func (a *Step) Equal(b *Step) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Transaction == b.Transaction &&
		a.Number == b.Number &&
		a.First == b.First &&
		a.Last == b.Last &&
		a.State == b.State &&
		a.Level == b.Level &&
		(a.Actual == nil) == (b.Actual == nil) && (a.Actual == nil || *a.Actual == *b.Actual) &&
		EqualEffect(a.Effect, b.Effect) &&
		a.Replaced.Equal(b.Replaced) &&
		a.Impact.Equal(&b.Impact) &&
		bytes.Equal(a.Before, b.Before) &&
		bytes.Equal(a.After, b.After) &&
		equalTextLists(a.Notes, b.Notes)
}

// Equal compares all fields deeply.
func (a *Engagement) Equal(b *Engagement) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Transaction == b.Transaction &&
		a.Step == b.Step &&
		a.Number == b.Number &&
		equalUint8Lists(a.States, b.States) &&
		a.Level == b.Level &&
		a.Recovery == b.Recovery &&
		equalRecordGateLists(a.Gates, b.Gates) &&
		equalTextLists(a.Ingestors, b.Ingestors) &&
		equalModelKeyLists(a.Nodes, b.Nodes) &&
		equalModelKeyLists(a.Rebuilt, b.Rebuilt) &&
		a.Attempts == b.Attempts
}

// Equal compares all fields deeply.
func (a *Topology) Equal(b *Topology) bool {
	if a == nil || b == nil {
		return a == b
	}
	return equalRecordTopologyNodeLists(a.Nodes, b.Nodes) &&
		equalRecordTopologyEdgeLists(a.Edges, b.Edges)
}

// Equal compares all fields deeply.
func (a *TopologyHeader) Equal(b *TopologyHeader) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Topology, b.Topology) &&
		a.Nodes == b.Nodes &&
		a.Edges == b.Edges
}

// Equal compares all fields deeply.
func (a *TopologyNode) Equal(b *TopologyNode) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Topology, b.Topology) &&
		a.Number == b.Number &&
		a.Key.Equal(&b.Key) &&
		equalUint32Lists(a.Operations, b.Operations) &&
		bytes.Equal(a.Bitmap, b.Bitmap)
}

// Equal compares all fields deeply.
func (a *TopologyEdge) Equal(b *TopologyEdge) bool {
	if a == nil || b == nil {
		return a == b
	}
	return bytes.Equal(a.Topology, b.Topology) &&
		a.Number == b.Number &&
		a.Kind == b.Kind &&
		a.From.Equal(&b.From) &&
		a.To.Equal(&b.To) &&
		a.Path == b.Path &&
		equalUint32Lists(a.Operations, b.Operations) &&
		bytes.Equal(a.Bitmap, b.Bitmap)
}

// Equal compares all fields deeply.
func (a *Impact) Equal(b *Impact) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind &&
		a.Subject == b.Subject &&
		equalModelKeyLists(a.Created, b.Created) &&
		equalModelKeyLists(a.Dropped, b.Dropped) &&
		equalRecordChangedAspectLists(a.Changed, b.Changed) &&
		equalModelKeyLists(a.Moved, b.Moved) &&
		equalRecordGateLists(a.Gates, b.Gates) &&
		equalTextLists(a.Ingestors, b.Ingestors) &&
		equalModelKeyLists(a.Paused, b.Paused) &&
		equalModelKeyLists(a.Flushed, b.Flushed) &&
		equalModelKeyLists(a.Activated, b.Activated) &&
		equalModelKeyLists(a.Rebuilt, b.Rebuilt) &&
		equalModelKeyLists(a.Purged, b.Purged) &&
		equalModelKeyLists(a.Refreshed, b.Refreshed) &&
		equalModelKeyLists(a.Forced, b.Forced) &&
		equalModelKeyLists(a.Recounted, b.Recounted)
}

// Equal compares all fields deeply.
func (a *Gate) Equal(b *Gate) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Relay == b.Relay &&
		a.Branch == b.Branch &&
		a.Owner == b.Owner
}

// Equal compares all fields deeply.
func (a *ChangedAspect) Equal(b *ChangedAspect) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Key.Equal(&b.Key) &&
		a.Path == b.Path &&
		a.Aspect == b.Aspect &&
		a.Level == b.Level
}

// Equal compares all fields deeply.
func (a *ModelChange) Equal(b *ModelChange) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		a.Intakes == b.Intakes &&
		equalModelModelLists(a.Put, b.Put) &&
		equalModelKeyLists(a.Drop, b.Drop) &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes)
}

// Equal compares all fields deeply.
func (a *Replacement) Equal(b *Replacement) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Change.Equal(&b.Change) &&
		bytes.Equal(a.After, b.After)
}

// Equal compares all fields deeply.
func (a *LifecycleChange) Equal(b *LifecycleChange) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		a.To == b.To &&
		a.At.Equal(b.At) &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes) &&
		a.Resume == b.Resume
}

// Equal compares all fields deeply.
func (a *DomainAlteration) Equal(b *DomainAlteration) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		a.Placement == b.Placement &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes)
}

// Equal compares all fields deeply.
func (a *ResourceCreation) Equal(b *ResourceCreation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		a.Name == b.Name
}

// Equal compares all fields deeply.
func (a *ResourceImport) Equal(b *ResourceImport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Name == b.Name &&
		a.Number == b.Number &&
		a.Version.Equal(&b.Version)
}

// Equal compares all fields deeply.
func (a *DomainCreation) Equal(b *DomainCreation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Pace.Equal(b.Pace) &&
		a.Placement == b.Placement
}

// Equal compares all fields deeply.
func (a *UserCreation) Equal(b *UserCreation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Name == b.Name &&
		a.Secret.Equal(b.Secret)
}

// Equal compares all fields deeply.
func (a *TransactionOpening) Equal(b *TransactionOpening) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.ID == b.ID &&
		a.Owner == b.Owner &&
		a.Domain == b.Domain
}

// Equal compares all fields deeply.
func (a *TransactionReversal) Equal(b *TransactionReversal) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.ID == b.ID &&
		a.Owner == b.Owner &&
		a.Operations == b.Operations
}

// Equal compares all fields deeply.
func (a *Configure) Equal(b *Configure) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Settings.Equal(&b.Settings)
}

// Equal compares all fields deeply.
func (a *Enrol) Equal(b *Enrol) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.User.Equal(&b.User)
}

// Equal compares all fields deeply.
func (a *Admit) Equal(b *Admit) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Execution.Equal(&b.Execution)
}

// Equal compares all fields deeply.
func (a *Record) Equal(b *Record) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reference == b.Reference &&
		EqualEffect(a.Effect, b.Effect) &&
		a.Outcome.Equal(&b.Outcome) &&
		a.Final == b.Final
}

// Equal compares all fields deeply.
func (a *Finish) Equal(b *Finish) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reference == b.Reference &&
		a.Outcome.Equal(&b.Outcome) &&
		a.Restore == b.Restore
}

// Equal compares all fields deeply.
func (a *Append) Equal(b *Append) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Owner == b.Owner &&
		a.Base == b.Base &&
		a.Operation.Equal(&b.Operation) &&
		equalRecordStepLists(a.Steps, b.Steps) &&
		a.Incomplete == b.Incomplete &&
		equalRecordTopologyLists(a.Topologies, b.Topologies)
}

// Equal compares all fields deeply.
func (a *Touch) Equal(b *Touch) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Transaction == b.Transaction &&
		a.Owner == b.Owner
}

// Equal compares all fields deeply.
func (a *Discard) Equal(b *Discard) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reversal.Equal(&b.Reversal)
}

// Equal compares all fields deeply.
func (a *AdmitCommit) Equal(b *AdmitCommit) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reference == b.Reference &&
		a.Transaction == b.Transaction &&
		a.Base == b.Base &&
		a.Intakes == b.Intakes &&
		a.Preview.Equal(&b.Preview) &&
		equalRecordStepLists(a.Steps, b.Steps) &&
		equalRecordTopologyLists(a.Topologies, b.Topologies) &&
		a.Outcome.Equal(&b.Outcome)
}

// Equal compares all fields deeply.
func (a *RecordEngagement) Equal(b *RecordEngagement) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Engagement.Equal(&b.Engagement) &&
		equalUint8Lists(a.Events, b.Events)
}

// Equal compares all fields deeply.
func (a *RecordStep) Equal(b *RecordStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Transaction == b.Transaction &&
		a.Number == b.Number
}

// Equal compares all fields deeply.
func (a *FinishStep) Equal(b *FinishStep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Transaction == b.Transaction &&
		a.Number == b.Number &&
		a.Outcome.Equal(&b.Outcome) &&
		a.Restore == b.Restore &&
		equalTextLists(a.Notes, b.Notes)
}

// Equal compares all fields deeply.
func (a *Sweep) Equal(b *Sweep) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Limit == b.Limit
}

// Equal compares all fields deeply.
func (a *Envelope) Equal(b *Envelope) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.At == b.At &&
		EqualCommand(a.Command, b.Command)
}

// Equal compares all fields deeply.
func (a *Freeze) Equal(b *Freeze) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reference == b.Reference &&
		a.Step.Equal(&b.Step) &&
		a.Outcome.Equal(&b.Outcome)
}

// Equal compares all fields deeply.
func (a *StoreReport) Equal(b *StoreReport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Preview.Equal(&b.Preview) &&
		a.Incomplete == b.Incomplete &&
		equalRecordStepLists(a.Steps, b.Steps) &&
		equalRecordTopologyLists(a.Topologies, b.Topologies)
}

// Equal compares all fields deeply.
func (a *UserChange) Equal(b *UserChange) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Base == b.Base &&
		a.Name == b.Name &&
		a.User.Equal(b.User)
}

// Equal compares all fields deeply.
func (a *Takeover) Equal(b *Takeover) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Node == b.Node
}

// Equal compares all fields deeply.
func (a *DomainRemoval) Equal(b *DomainRemoval) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base
}

// Equal compares all fields deeply.
func (a *ResourceRemoval) Equal(b *ResourceRemoval) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		a.Name == b.Name
}

// Equal compares all fields deeply.
func (a *Reassignment) Equal(b *Reassignment) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes) &&
		a.Premises.Equal(b.Premises)
}

// Equal compares all fields deeply.
func (a *Premises) Equal(b *Premises) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Term == b.Term &&
		equalUint64Lists(a.Voters, b.Voters) &&
		equalTextLists(a.Cordoned, b.Cordoned)
}

// Equal compares all fields deeply.
func (a *RaiseRelease) Equal(b *RaiseRelease) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Release == b.Release &&
		equalUint64Lists(a.Members, b.Members)
}

// Equal compares all fields deeply.
func (a *Copies) Equal(b *Copies) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Key.Equal(&b.Key) &&
		a.Born == b.Born &&
		a.Owned == b.Owned &&
		a.Reign == b.Reign &&
		equalTextLists(a.Holders, b.Holders) &&
		a.Changed == b.Changed &&
		equalTextLists(a.Ancestors, b.Ancestors)
}

// Equal compares all fields deeply.
func (a *BeginReign) Equal(b *BeginReign) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Key.Equal(&b.Key) &&
		a.Node == b.Node &&
		a.Owned == b.Owned
}

// Equal compares all fields deeply.
func (a *SetHolders) Equal(b *SetHolders) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Key.Equal(&b.Key) &&
		a.Node == b.Node &&
		a.Reign == b.Reign &&
		a.Base == b.Base &&
		equalTextLists(a.Holders, b.Holders)
}

// Equal compares all fields deeply.
func (a *Cordoning) Equal(b *Cordoning) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Node == b.Node &&
		a.Cordoned == b.Cordoned
}

// Equal compares all fields deeply.
func (a *Relocation) Equal(b *Relocation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes)
}

// Equal compares all fields deeply.
func (a *Restoration) Equal(b *Restoration) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Size == b.Size &&
		bytes.Equal(a.BLAKE3, b.BLAKE3) &&
		a.State == b.State &&
		a.Steps == b.Steps &&
		a.Created == b.Created &&
		a.Skipped == b.Skipped &&
		a.Replaced == b.Replaced &&
		equalRecordAwaitedGrantLists(a.Grants, b.Grants)
}

// Equal compares all fields deeply.
func (a *AwaitedGrant) Equal(b *AwaitedGrant) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.User == b.User &&
		a.Revision == b.Revision &&
		a.Grant.Equal(&b.Grant)
}

// Equal compares all fields deeply.
func (a *AdvanceRestore) Equal(b *AdvanceRestore) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Reference == b.Reference &&
		a.Step == b.Step &&
		EqualRestoreChange(a.Change, b.Change)
}

// Equal compares all fields deeply.
func (a *UserImport) Equal(b *UserImport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Base == b.Base &&
		equalRecordUserLists(a.Users, b.Users) &&
		a.Skipped == b.Skipped &&
		a.GrantsWait == b.GrantsWait
}

// Equal compares all fields deeply.
func (a *DomainImport) Equal(b *DomainImport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain.Equal(&b.Domain)
}

// Equal compares all fields deeply.
func (a *VersionImport) Equal(b *VersionImport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		equalRecordResourceLists(a.Resources, b.Resources)
}

// Equal compares all fields deeply.
func (a *ModelImport) Equal(b *ModelImport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Change.Equal(&b.Change)
}

// Equal compares all fields deeply.
func (a *StateImport) Equal(b *StateImport) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain
}

// Equal compares all fields deeply.
func (a *DomainCompletion) Equal(b *DomainCompletion) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		equalRecordCopiesLists(a.Copies, b.Copies) &&
		a.Resume == b.Resume &&
		a.Clock.Equal(b.Clock) &&
		a.Base == b.Base &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes) &&
		equalRecordRewindLists(a.Rewinds, b.Rewinds)
}

// Equal compares all fields deeply.
func (a *HolderRemoval) Equal(b *HolderRemoval) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Node == b.Node
}

// Equal compares all fields deeply.
func (a *TextChange) Equal(b *TextChange) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Base == b.Base &&
		a.Text == b.Text
}

// Equal compares all fields deeply.
func (a *DomainClock) Equal(b *DomainClock) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Period == b.Period &&
		a.Skew == b.Skew &&
		a.Wall == b.Wall &&
		a.Logical == b.Logical &&
		math.Float64bits(a.Rate) == math.Float64bits(b.Rate)
}

// Equal compares all fields deeply.
func (a *SourceOrigin) Equal(b *SourceOrigin) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Version == b.Version &&
		(a.At == nil) == (b.At == nil) && (a.At == nil || *a.At == *b.At)
}

// Equal compares all fields deeply.
func (a *Reset) Equal(b *Reset) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Number == b.Number &&
		bytes.Equal(a.Branch, b.Branch) &&
		a.StartVersion == b.StartVersion
}

// Equal compares all fields deeply.
func (a *SourceRewind) Equal(b *SourceRewind) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Number == b.Number &&
		(a.At == nil) == (b.At == nil) && (a.At == nil || *a.At == *b.At) &&
		a.StartVersion == b.StartVersion
}

// Equal compares all fields deeply.
func (a *ScheduledNode) Equal(b *ScheduledNode) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Key.Equal(&b.Key) &&
		a.Primary == b.Primary &&
		equalTextLists(a.Replicas, b.Replicas) &&
		a.EveryNode == b.EveryNode &&
		equalTextLists(a.Former, b.Former) &&
		equalTextLists(a.Listeners, b.Listeners) &&
		a.Failovers == b.Failovers &&
		a.Recoveries == b.Recoveries &&
		equalRecordResetLists(a.Resets, b.Resets) &&
		a.Rewind.Equal(b.Rewind)
}

// Equal compares all fields deeply.
func (a *DomainSchedule) Equal(b *DomainSchedule) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Domain == b.Domain &&
		a.Status == b.Status &&
		a.StartVersion == b.StartVersion &&
		a.Clock.Equal(b.Clock) &&
		a.Origin.Equal(b.Origin) &&
		equalModelModelLists(a.Models, b.Models) &&
		equalRecordScheduledNodeLists(a.Nodes, b.Nodes) &&
		a.Resumes == b.Resumes
}

// EqualRestoreChange compares two values of the union deeply; nil equals nil alone.
func EqualRestoreChange(a, b RestoreChange) bool {
	switch x := a.(type) {
	case *UserImport:
		y, same := b.(*UserImport)
		return same && x.Equal(y)
	case *DomainImport:
		y, same := b.(*DomainImport)
		return same && x.Equal(y)
	case *VersionImport:
		y, same := b.(*VersionImport)
		return same && x.Equal(y)
	case *ModelImport:
		y, same := b.(*ModelImport)
		return same && x.Equal(y)
	case *StateImport:
		y, same := b.(*StateImport)
		return same && x.Equal(y)
	case *DomainCompletion:
		y, same := b.(*DomainCompletion)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualEffect compares two values of the union deeply; nil equals nil alone.
func EqualEffect(a, b Effect) bool {
	switch x := a.(type) {
	case *ModelChange:
		y, same := b.(*ModelChange)
		return same && x.Equal(y)
	case *LifecycleChange:
		y, same := b.(*LifecycleChange)
		return same && x.Equal(y)
	case *DomainAlteration:
		y, same := b.(*DomainAlteration)
		return same && x.Equal(y)
	case *ResourceCreation:
		y, same := b.(*ResourceCreation)
		return same && x.Equal(y)
	case *ResourceImport:
		y, same := b.(*ResourceImport)
		return same && x.Equal(y)
	case *DomainCreation:
		y, same := b.(*DomainCreation)
		return same && x.Equal(y)
	case *UserCreation:
		y, same := b.(*UserCreation)
		return same && x.Equal(y)
	case *TransactionOpening:
		y, same := b.(*TransactionOpening)
		return same && x.Equal(y)
	case *TransactionReversal:
		y, same := b.(*TransactionReversal)
		return same && x.Equal(y)
	case *UserChange:
		y, same := b.(*UserChange)
		return same && x.Equal(y)
	case *DomainRemoval:
		y, same := b.(*DomainRemoval)
		return same && x.Equal(y)
	case *ResourceRemoval:
		y, same := b.(*ResourceRemoval)
		return same && x.Equal(y)
	case *Cordoning:
		y, same := b.(*Cordoning)
		return same && x.Equal(y)
	case *Relocation:
		y, same := b.(*Relocation)
		return same && x.Equal(y)
	case *HolderRemoval:
		y, same := b.(*HolderRemoval)
		return same && x.Equal(y)
	case *TextChange:
		y, same := b.(*TextChange)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

// EqualCommand compares two values of the union deeply; nil equals nil alone.
func EqualCommand(a, b Command) bool {
	switch x := a.(type) {
	case *Configure:
		y, same := b.(*Configure)
		return same && x.Equal(y)
	case *Enrol:
		y, same := b.(*Enrol)
		return same && x.Equal(y)
	case *Admit:
		y, same := b.(*Admit)
		return same && x.Equal(y)
	case *Record:
		y, same := b.(*Record)
		return same && x.Equal(y)
	case *Finish:
		y, same := b.(*Finish)
		return same && x.Equal(y)
	case *Append:
		y, same := b.(*Append)
		return same && x.Equal(y)
	case *Touch:
		y, same := b.(*Touch)
		return same && x.Equal(y)
	case *Discard:
		y, same := b.(*Discard)
		return same && x.Equal(y)
	case *AdmitCommit:
		y, same := b.(*AdmitCommit)
		return same && x.Equal(y)
	case *RecordEngagement:
		y, same := b.(*RecordEngagement)
		return same && x.Equal(y)
	case *RecordStep:
		y, same := b.(*RecordStep)
		return same && x.Equal(y)
	case *FinishStep:
		y, same := b.(*FinishStep)
		return same && x.Equal(y)
	case *Sweep:
		y, same := b.(*Sweep)
		return same && x.Equal(y)
	case *Freeze:
		y, same := b.(*Freeze)
		return same && x.Equal(y)
	case *StoreReport:
		y, same := b.(*StoreReport)
		return same && x.Equal(y)
	case *Takeover:
		y, same := b.(*Takeover)
		return same && x.Equal(y)
	case *Reassignment:
		y, same := b.(*Reassignment)
		return same && x.Equal(y)
	case *RaiseRelease:
		y, same := b.(*RaiseRelease)
		return same && x.Equal(y)
	case *BeginReign:
		y, same := b.(*BeginReign)
		return same && x.Equal(y)
	case *SetHolders:
		y, same := b.(*SetHolders)
		return same && x.Equal(y)
	case *AdvanceRestore:
		y, same := b.(*AdvanceRestore)
		return same && x.Equal(y)
	case *FinishRewind:
		y, same := b.(*FinishRewind)
		return same && x.Equal(y)
	}
	return a == nil && b == nil
}

//go:noinline
func equalTextLists(a, b []string) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalStatementGrantLists(a, b []statement.Grant) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordTokenLists(a, b []Token) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordScheduledNodeLists(a, b []ScheduledNode) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordRewindLists(a, b []Rewind) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordRewindOffsetLists(a, b []RewindOffset) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalInt32Lists(a, b []int32) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalRecordResourceVersionLists(a, b []ResourceVersion) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordFaultFieldLists(a, b []FaultField) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordFaultLists(a, b []Fault) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalStatementRelocationLists(a, b []statement.Relocation) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalUint8Lists(a, b []uint8) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalRecordGateLists(a, b []Gate) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelKeyLists(a, b []model.Key) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordTopologyNodeLists(a, b []TopologyNode) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordTopologyEdgeLists(a, b []TopologyEdge) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalUint32Lists(a, b []uint32) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalRecordChangedAspectLists(a, b []ChangedAspect) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalModelModelLists(a, b []model.Model) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = model.EqualModel(a[i], b[i])
	}
	return same
}

//go:noinline
func equalRecordStepLists(a, b []Step) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordTopologyLists(a, b []Topology) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalUint64Lists(a, b []uint64) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i] == b[i]
	}
	return same
}

//go:noinline
func equalRecordAwaitedGrantLists(a, b []AwaitedGrant) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordUserLists(a, b []User) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordResourceLists(a, b []Resource) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordCopiesLists(a, b []Copies) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}

//go:noinline
func equalRecordResetLists(a, b []Reset) bool {
	same := len(a) == len(b)
	for i := 0; same && i < len(a); i++ {
		same = a[i].Equal(&b[i])
	}
	return same
}
