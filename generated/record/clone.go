// Code generated from spec/ by go generate. DO NOT EDIT.

package record

import (
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Clone copies the record deeply; nil gives nil.
func (v *Settings) Clone() *Settings {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Progress) Clone() *Progress {
	if v == nil {
		return nil
	}
	c := *v
	c.Membership = append(v.Membership[:0:0], v.Membership...)
	c.Cordoned = append(v.Cordoned[:0:0], v.Cordoned...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *User) Clone() *User {
	if v == nil {
		return nil
	}
	c := *v
	c.Secret = v.Secret.Clone()
	c.Grants = append(v.Grants[:0:0], v.Grants...)
	c.Tokens = append(v.Tokens[:0:0], v.Tokens...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Token) Clone() *Token {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Client) Clone() *Client {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Secret) Clone() *Secret {
	if v == nil {
		return nil
	}
	c := *v
	c.Salt = append(v.Salt[:0:0], v.Salt...)
	c.Hash = append(v.Hash[:0:0], v.Hash...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Domain) Clone() *Domain {
	if v == nil {
		return nil
	}
	c := *v
	c.Pace = v.Pace.Clone()
	c.Clock = v.Clock.Clone()
	c.Origin = v.Origin.Clone()
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	c.Rewinds = append(v.Rewinds[:0:0], v.Rewinds...)
	for i := range c.Rewinds {
		c.Rewinds[i] = *v.Rewinds[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *GroupReader) Clone() *GroupReader {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Rewind) Clone() *Rewind {
	if v == nil {
		return nil
	}
	c := *v
	c.TopicID = append(v.TopicID[:0:0], v.TopicID...)
	c.Offsets = append(v.Offsets[:0:0], v.Offsets...)
	c.Done = append(v.Done[:0:0], v.Done...)
	c.Topics = append(v.Topics[:0:0], v.Topics...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RewindOffset) Clone() *RewindOffset {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FinishRewind) Clone() *FinishRewind {
	if v == nil {
		return nil
	}
	c := *v
	c.Partitions = append(v.Partitions[:0:0], v.Partitions...)
	c.Topics = append(v.Topics[:0:0], v.Topics...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Resource) Clone() *Resource {
	if v == nil {
		return nil
	}
	c := *v
	c.Versions = append(v.Versions[:0:0], v.Versions...)
	for i := range c.Versions {
		c.Versions[i] = *v.Versions[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ResourceVersion) Clone() *ResourceVersion {
	if v == nil {
		return nil
	}
	c := *v
	c.Root = append(v.Root[:0:0], v.Root...)
	c.Manifest = append(v.Manifest[:0:0], v.Manifest...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Fault) Clone() *Fault {
	if v == nil {
		return nil
	}
	c := *v
	c.Fields = append(v.Fields[:0:0], v.Fields...)
	c.Causes = append(v.Causes[:0:0], v.Causes...)
	for i := range c.Causes {
		c.Causes[i] = *v.Causes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FaultField) Clone() *FaultField {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Preview) Clone() *Preview {
	if v == nil {
		return nil
	}
	c := *v
	c.Basis = append(v.Basis[:0:0], v.Basis...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Outcome) Clone() *Outcome {
	if v == nil {
		return nil
	}
	c := *v
	c.Lines = append(v.Lines[:0:0], v.Lines...)
	if v.Level != nil {
		copied := *v.Level
		c.Level = &copied
	}
	c.Faults = append(v.Faults[:0:0], v.Faults...)
	for i := range c.Faults {
		c.Faults[i] = *v.Faults[i].Clone()
	}
	c.Expected = v.Expected.Clone()
	c.Current = v.Current.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Execution) Clone() *Execution {
	if v == nil {
		return nil
	}
	c := *v
	c.Content = append(v.Content[:0:0], v.Content...)
	c.Statement = statement.CloneStatement(v.Statement)
	c.Secret = v.Secret.Clone()
	c.Upload = v.Upload.Clone()
	c.Expected = v.Expected.Clone()
	c.Planned = v.Planned.Clone()
	c.Replaced = v.Replaced.Clone()
	c.Outcome = v.Outcome.Clone()
	c.Client = v.Client.Clone()
	c.Restoration = v.Restoration.Clone()
	c.Alongside = append(v.Alongside[:0:0], v.Alongside...)
	for i := range c.Alongside {
		c.Alongside[i] = *v.Alongside[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Transaction) Clone() *Transaction {
	if v == nil {
		return nil
	}
	c := *v
	c.Preview = v.Preview.Clone()
	if v.Level != nil {
		copied := *v.Level
		c.Level = &copied
	}
	c.Outcome = v.Outcome.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Operation) Clone() *Operation {
	if v == nil {
		return nil
	}
	c := *v
	c.Content = append(v.Content[:0:0], v.Content...)
	c.Statement = statement.CloneStatement(v.Statement)
	c.Key = v.Key.Clone()
	c.Admitted = *v.Admitted.Clone()
	c.Preview = *v.Preview.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Step) Clone() *Step {
	if v == nil {
		return nil
	}
	c := *v
	if v.Actual != nil {
		copied := *v.Actual
		c.Actual = &copied
	}
	c.Effect = CloneEffect(v.Effect)
	c.Replaced = v.Replaced.Clone()
	c.Impact = *v.Impact.Clone()
	c.Before = append(v.Before[:0:0], v.Before...)
	c.After = append(v.After[:0:0], v.After...)
	c.Notes = append(v.Notes[:0:0], v.Notes...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Engagement) Clone() *Engagement {
	if v == nil {
		return nil
	}
	c := *v
	c.States = append(v.States[:0:0], v.States...)
	c.Gates = append(v.Gates[:0:0], v.Gates...)
	c.Ingestors = append(v.Ingestors[:0:0], v.Ingestors...)
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	c.Rebuilt = append(v.Rebuilt[:0:0], v.Rebuilt...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Topology) Clone() *Topology {
	if v == nil {
		return nil
	}
	c := *v
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	c.Edges = append(v.Edges[:0:0], v.Edges...)
	for i := range c.Edges {
		c.Edges[i] = *v.Edges[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TopologyHeader) Clone() *TopologyHeader {
	if v == nil {
		return nil
	}
	c := *v
	c.Topology = append(v.Topology[:0:0], v.Topology...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TopologyNode) Clone() *TopologyNode {
	if v == nil {
		return nil
	}
	c := *v
	c.Topology = append(v.Topology[:0:0], v.Topology...)
	c.Operations = append(v.Operations[:0:0], v.Operations...)
	c.Bitmap = append(v.Bitmap[:0:0], v.Bitmap...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TopologyEdge) Clone() *TopologyEdge {
	if v == nil {
		return nil
	}
	c := *v
	c.Topology = append(v.Topology[:0:0], v.Topology...)
	c.Operations = append(v.Operations[:0:0], v.Operations...)
	c.Bitmap = append(v.Bitmap[:0:0], v.Bitmap...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Impact) Clone() *Impact {
	if v == nil {
		return nil
	}
	c := *v
	c.Created = append(v.Created[:0:0], v.Created...)
	c.Dropped = append(v.Dropped[:0:0], v.Dropped...)
	c.Changed = append(v.Changed[:0:0], v.Changed...)
	c.Moved = append(v.Moved[:0:0], v.Moved...)
	c.Gates = append(v.Gates[:0:0], v.Gates...)
	c.Ingestors = append(v.Ingestors[:0:0], v.Ingestors...)
	c.Paused = append(v.Paused[:0:0], v.Paused...)
	c.Flushed = append(v.Flushed[:0:0], v.Flushed...)
	c.Activated = append(v.Activated[:0:0], v.Activated...)
	c.Rebuilt = append(v.Rebuilt[:0:0], v.Rebuilt...)
	c.Purged = append(v.Purged[:0:0], v.Purged...)
	c.Refreshed = append(v.Refreshed[:0:0], v.Refreshed...)
	c.Forced = append(v.Forced[:0:0], v.Forced...)
	c.Recounted = append(v.Recounted[:0:0], v.Recounted...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Gate) Clone() *Gate {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ChangedAspect) Clone() *ChangedAspect {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ModelChange) Clone() *ModelChange {
	if v == nil {
		return nil
	}
	c := *v
	c.Put = append(v.Put[:0:0], v.Put...)
	for i := range c.Put {
		c.Put[i] = model.CloneModel(v.Put[i])
	}
	c.Drop = append(v.Drop[:0:0], v.Drop...)
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Replacement) Clone() *Replacement {
	if v == nil {
		return nil
	}
	c := *v
	c.Change = *v.Change.Clone()
	c.After = append(v.After[:0:0], v.After...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *LifecycleChange) Clone() *LifecycleChange {
	if v == nil {
		return nil
	}
	c := *v
	c.At = v.At.Clone()
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DomainAlteration) Clone() *DomainAlteration {
	if v == nil {
		return nil
	}
	c := *v
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ResourceCreation) Clone() *ResourceCreation {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ResourceImport) Clone() *ResourceImport {
	if v == nil {
		return nil
	}
	c := *v
	c.Version = *v.Version.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DomainCreation) Clone() *DomainCreation {
	if v == nil {
		return nil
	}
	c := *v
	c.Pace = v.Pace.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *UserCreation) Clone() *UserCreation {
	if v == nil {
		return nil
	}
	c := *v
	c.Secret = v.Secret.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TransactionOpening) Clone() *TransactionOpening {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TransactionReversal) Clone() *TransactionReversal {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Configure) Clone() *Configure {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Enrol) Clone() *Enrol {
	if v == nil {
		return nil
	}
	c := *v
	c.User = *v.User.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Admit) Clone() *Admit {
	if v == nil {
		return nil
	}
	c := *v
	c.Execution = *v.Execution.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Record) Clone() *Record {
	if v == nil {
		return nil
	}
	c := *v
	c.Effect = CloneEffect(v.Effect)
	c.Outcome = *v.Outcome.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Finish) Clone() *Finish {
	if v == nil {
		return nil
	}
	c := *v
	c.Outcome = *v.Outcome.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Append) Clone() *Append {
	if v == nil {
		return nil
	}
	c := *v
	c.Operation = *v.Operation.Clone()
	c.Steps = append(v.Steps[:0:0], v.Steps...)
	for i := range c.Steps {
		c.Steps[i] = *v.Steps[i].Clone()
	}
	c.Topologies = append(v.Topologies[:0:0], v.Topologies...)
	for i := range c.Topologies {
		c.Topologies[i] = *v.Topologies[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Touch) Clone() *Touch {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Discard) Clone() *Discard {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AdmitCommit) Clone() *AdmitCommit {
	if v == nil {
		return nil
	}
	c := *v
	c.Preview = *v.Preview.Clone()
	c.Steps = append(v.Steps[:0:0], v.Steps...)
	for i := range c.Steps {
		c.Steps[i] = *v.Steps[i].Clone()
	}
	c.Topologies = append(v.Topologies[:0:0], v.Topologies...)
	for i := range c.Topologies {
		c.Topologies[i] = *v.Topologies[i].Clone()
	}
	c.Outcome = *v.Outcome.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RecordEngagement) Clone() *RecordEngagement {
	if v == nil {
		return nil
	}
	c := *v
	c.Engagement = *v.Engagement.Clone()
	c.Events = append(v.Events[:0:0], v.Events...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RecordStep) Clone() *RecordStep {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *FinishStep) Clone() *FinishStep {
	if v == nil {
		return nil
	}
	c := *v
	c.Outcome = *v.Outcome.Clone()
	c.Notes = append(v.Notes[:0:0], v.Notes...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Sweep) Clone() *Sweep {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Envelope) Clone() *Envelope {
	if v == nil {
		return nil
	}
	c := *v
	c.Command = CloneCommand(v.Command)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Freeze) Clone() *Freeze {
	if v == nil {
		return nil
	}
	c := *v
	c.Step = *v.Step.Clone()
	c.Outcome = *v.Outcome.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StoreReport) Clone() *StoreReport {
	if v == nil {
		return nil
	}
	c := *v
	c.Preview = *v.Preview.Clone()
	c.Steps = append(v.Steps[:0:0], v.Steps...)
	for i := range c.Steps {
		c.Steps[i] = *v.Steps[i].Clone()
	}
	c.Topologies = append(v.Topologies[:0:0], v.Topologies...)
	for i := range c.Topologies {
		c.Topologies[i] = *v.Topologies[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *UserChange) Clone() *UserChange {
	if v == nil {
		return nil
	}
	c := *v
	c.User = v.User.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Takeover) Clone() *Takeover {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DomainRemoval) Clone() *DomainRemoval {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ResourceRemoval) Clone() *ResourceRemoval {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Reassignment) Clone() *Reassignment {
	if v == nil {
		return nil
	}
	c := *v
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	c.Premises = v.Premises.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Premises) Clone() *Premises {
	if v == nil {
		return nil
	}
	c := *v
	c.Voters = append(v.Voters[:0:0], v.Voters...)
	c.Cordoned = append(v.Cordoned[:0:0], v.Cordoned...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *RaiseRelease) Clone() *RaiseRelease {
	if v == nil {
		return nil
	}
	c := *v
	c.Members = append(v.Members[:0:0], v.Members...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Copies) Clone() *Copies {
	if v == nil {
		return nil
	}
	c := *v
	c.Holders = append(v.Holders[:0:0], v.Holders...)
	c.Ancestors = append(v.Ancestors[:0:0], v.Ancestors...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *BeginReign) Clone() *BeginReign {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SetHolders) Clone() *SetHolders {
	if v == nil {
		return nil
	}
	c := *v
	c.Holders = append(v.Holders[:0:0], v.Holders...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Cordoning) Clone() *Cordoning {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Relocation) Clone() *Relocation {
	if v == nil {
		return nil
	}
	c := *v
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Restoration) Clone() *Restoration {
	if v == nil {
		return nil
	}
	c := *v
	c.BLAKE3 = append(v.BLAKE3[:0:0], v.BLAKE3...)
	c.Grants = append(v.Grants[:0:0], v.Grants...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AwaitedGrant) Clone() *AwaitedGrant {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *AdvanceRestore) Clone() *AdvanceRestore {
	if v == nil {
		return nil
	}
	c := *v
	c.Change = CloneRestoreChange(v.Change)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *UserImport) Clone() *UserImport {
	if v == nil {
		return nil
	}
	c := *v
	c.Users = append(v.Users[:0:0], v.Users...)
	for i := range c.Users {
		c.Users[i] = *v.Users[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DomainImport) Clone() *DomainImport {
	if v == nil {
		return nil
	}
	c := *v
	c.Domain = *v.Domain.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *VersionImport) Clone() *VersionImport {
	if v == nil {
		return nil
	}
	c := *v
	c.Resources = append(v.Resources[:0:0], v.Resources...)
	for i := range c.Resources {
		c.Resources[i] = *v.Resources[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ModelImport) Clone() *ModelImport {
	if v == nil {
		return nil
	}
	c := *v
	c.Change = *v.Change.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *StateImport) Clone() *StateImport {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DomainCompletion) Clone() *DomainCompletion {
	if v == nil {
		return nil
	}
	c := *v
	c.Copies = append(v.Copies[:0:0], v.Copies...)
	for i := range c.Copies {
		c.Copies[i] = *v.Copies[i].Clone()
	}
	c.Clock = v.Clock.Clone()
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	c.Rewinds = append(v.Rewinds[:0:0], v.Rewinds...)
	for i := range c.Rewinds {
		c.Rewinds[i] = *v.Rewinds[i].Clone()
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *HolderRemoval) Clone() *HolderRemoval {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *TextChange) Clone() *TextChange {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DomainClock) Clone() *DomainClock {
	if v == nil {
		return nil
	}
	c := *v
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SourceOrigin) Clone() *SourceOrigin {
	if v == nil {
		return nil
	}
	c := *v
	if v.At != nil {
		copied := *v.At
		c.At = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *Reset) Clone() *Reset {
	if v == nil {
		return nil
	}
	c := *v
	c.Branch = append(v.Branch[:0:0], v.Branch...)
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *SourceRewind) Clone() *SourceRewind {
	if v == nil {
		return nil
	}
	c := *v
	if v.At != nil {
		copied := *v.At
		c.At = &copied
	}
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *ScheduledNode) Clone() *ScheduledNode {
	if v == nil {
		return nil
	}
	c := *v
	c.Replicas = append(v.Replicas[:0:0], v.Replicas...)
	c.Former = append(v.Former[:0:0], v.Former...)
	c.Listeners = append(v.Listeners[:0:0], v.Listeners...)
	c.Resets = append(v.Resets[:0:0], v.Resets...)
	for i := range c.Resets {
		c.Resets[i] = *v.Resets[i].Clone()
	}
	c.Rewind = v.Rewind.Clone()
	return &c
}

// Clone copies the record deeply; nil gives nil.
func (v *DomainSchedule) Clone() *DomainSchedule {
	if v == nil {
		return nil
	}
	c := *v
	c.Clock = v.Clock.Clone()
	c.Origin = v.Origin.Clone()
	c.Models = append(v.Models[:0:0], v.Models...)
	for i := range c.Models {
		c.Models[i] = model.CloneModel(v.Models[i])
	}
	c.Nodes = append(v.Nodes[:0:0], v.Nodes...)
	for i := range c.Nodes {
		c.Nodes[i] = *v.Nodes[i].Clone()
	}
	return &c
}

// CloneRestoreChange copies a value of the union deeply; nil gives nil.
func CloneRestoreChange(value RestoreChange) RestoreChange {
	switch v := value.(type) {
	case *UserImport:
		return v.Clone()
	case *DomainImport:
		return v.Clone()
	case *VersionImport:
		return v.Clone()
	case *ModelImport:
		return v.Clone()
	case *StateImport:
		return v.Clone()
	case *DomainCompletion:
		return v.Clone()
	}
	return nil
}

// CloneEffect copies a value of the union deeply; nil gives nil.
func CloneEffect(value Effect) Effect {
	switch v := value.(type) {
	case *ModelChange:
		return v.Clone()
	case *LifecycleChange:
		return v.Clone()
	case *DomainAlteration:
		return v.Clone()
	case *ResourceCreation:
		return v.Clone()
	case *ResourceImport:
		return v.Clone()
	case *DomainCreation:
		return v.Clone()
	case *UserCreation:
		return v.Clone()
	case *TransactionOpening:
		return v.Clone()
	case *TransactionReversal:
		return v.Clone()
	case *UserChange:
		return v.Clone()
	case *DomainRemoval:
		return v.Clone()
	case *ResourceRemoval:
		return v.Clone()
	case *Cordoning:
		return v.Clone()
	case *Relocation:
		return v.Clone()
	case *HolderRemoval:
		return v.Clone()
	case *TextChange:
		return v.Clone()
	}
	return nil
}

// CloneCommand copies a value of the union deeply; nil gives nil.
func CloneCommand(value Command) Command {
	switch v := value.(type) {
	case *Configure:
		return v.Clone()
	case *Enrol:
		return v.Clone()
	case *Admit:
		return v.Clone()
	case *Record:
		return v.Clone()
	case *Finish:
		return v.Clone()
	case *Append:
		return v.Clone()
	case *Touch:
		return v.Clone()
	case *Discard:
		return v.Clone()
	case *AdmitCommit:
		return v.Clone()
	case *RecordEngagement:
		return v.Clone()
	case *RecordStep:
		return v.Clone()
	case *FinishStep:
		return v.Clone()
	case *Sweep:
		return v.Clone()
	case *Freeze:
		return v.Clone()
	case *StoreReport:
		return v.Clone()
	case *Takeover:
		return v.Clone()
	case *Reassignment:
		return v.Clone()
	case *RaiseRelease:
		return v.Clone()
	case *BeginReign:
		return v.Clone()
	case *SetHolders:
		return v.Clone()
	case *AdvanceRestore:
		return v.Clone()
	case *FinishRewind:
		return v.Clone()
	}
	return nil
}
