// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import (
	"nervix/generated/datatype"
	"nervix/generated/model"
)

// AddField: ADD FIELD of a schema.
type AddField struct {
	// Field: The new field.
	Field model.SchemaField
}

// AddWireField: ADD FIELD of a JSON or CBOR wire schema.
type AddWireField struct {
	// Field: The new field.
	Field model.WireJSONField
}

// AddAVROField: ADD FIELD of an AVRO wire schema.
type AddAVROField struct {
	// Field: The new field.
	Field model.WireAVROField
}

// DropField: DROP FIELD.
type DropField struct {
	// Field: The field.
	Field string
}

// RenameField: RENAME FIELD.
type RenameField struct {
	// Field: The field.
	Field string
	// To: Its new name.
	To string
}

// SetFieldType: ALTER FIELD … SET TYPE of a schema.
type SetFieldType struct {
	// Field: The field.
	Field string
	// Type: The new type.
	Type datatype.Type
}

// SetWireFieldType: ALTER FIELD … SET TYPE of a JSON or CBOR wire schema.
type SetWireFieldType struct {
	// Field: The field.
	Field string
	// Type: The new type.
	Type model.JSONType
}

// SetAVROFieldType: ALTER FIELD … SET TYPE of an AVRO wire schema.
type SetAVROFieldType struct {
	// Field: The field.
	Field string
	// Type: The new type.
	Type model.AVROType
}

// SetFieldOptional: ALTER FIELD … SET or DROP OPTIONAL.
type SetFieldOptional struct {
	// Field: The field.
	Field string
	// Optional: SET instead of DROP.
	Optional bool
}

// SetFieldSensitive: ALTER FIELD … SET or DROP SENSITIVE.
type SetFieldSensitive struct {
	// Field: The field.
	Field string
	// Sensitive: SET instead of DROP.
	Sensitive bool
}

// SetFieldExternal: ALTER FIELD … SET or DROP NAMED of a wire schema.
type SetFieldExternal struct {
	// Field: The field.
	Field string
	// External: Key in the payload; absent for DROP.
	External *string
}

// SetWireMode: MODE of a wire schema.
type SetWireMode struct {
	// Mode: The new mode.
	Mode model.WireMode
}

// SetPartitions: SET PARTITIONS of a branch.
type SetPartitions struct {
	// Partitions: The new count.
	Partitions uint64
}

// SetCapacity: SET CAPACITY of a relay.
type SetCapacity struct {
	// Capacity: The new capacity.
	Capacity uint64
}

// SetSchema: SET SCHEMA of a relay.
type SetSchema struct {
	// Schema: The new schema.
	Schema string
}

// SetBranching: SET BRANCHED BY or UNBRANCHED.
type SetBranching struct {
	// Branching: The new branch.
	Branching model.Branching
}

// SetMaterialized: SET or DROP MATERIALIZED STATE of a relay.
type SetMaterialized struct {
	// Materialized: SET instead of DROP.
	Materialized bool
}

// SetSource: SET FROM of an ingestor.
type SetSource struct {
	// Source: The new source.
	Source model.Source
	// OpenMode: It is a queue without MODE, which the registry chooses.
	OpenMode bool
}

// SetDecoding: SET DECODE USING of an ingestor.
type SetDecoding struct {
	// Codec: The new codec.
	Codec string
}

// SetTimestamp: SET or DROP TIMESTAMP of an ingestor.
type SetTimestamp struct {
	// Timestamp: The event time; absent for DROP.
	Timestamp model.Timestamp
}

// SetQuiesce: SET QUIESCE of an ingestor.
type SetQuiesce struct {
	// Quiesce: The new mode.
	Quiesce model.Quiesce
}

// SetGeneralError: SET GENERAL ERROR of an ingestor.
type SetGeneralError struct {
	// Action: The new policy.
	Action model.ErrorAction
	// Route: SEND TO; the action is LOG then.
	Route *model.GeneralRoute
}

// AddInput: ADD FROM.
type AddInput struct {
	// Input: The new input.
	Input model.Input
}

// DropInput: DROP FROM.
type DropInput struct {
	// Relay: The input.
	Relay string
}

// SetInputWhere: ALTER FROM … SET or DROP WHERE.
type SetInputWhere struct {
	// Relay: The input.
	Relay string
	// Where: The predicate; absent for DROP.
	Where model.Expression
}

// SetCollect: SET or DROP COLLECT.
type SetCollect struct {
	// Collect: The collection; absent for DROP.
	Collect *model.Collect
}

// SetFilter: SET or DROP FILTER WHERE.
type SetFilter struct {
	// Filter: The filter; absent for DROP.
	Filter model.Expression
}

// SetAttachment: SET ATTACHED or DETACHED.
type SetAttachment struct {
	// Detached: DETACHED instead of ATTACHED.
	Detached bool
}

// AddState: ADD MATERIALIZED STATE.
type AddState struct {
	// State: The new dependency.
	State model.StateDependency
}

// DropState: DROP MATERIALIZED STATE of a dependency.
type DropState struct {
	// Relay: The materialized relay.
	Relay string
}

// SetStatePolicy: ALTER MATERIALIZED STATE.
type SetStatePolicy struct {
	// Relay: The materialized relay.
	Relay string
	// Policy: The new policy.
	Policy model.StatePolicy
}

// AddRoute: ADD ROUTE of a processor.
type AddRoute struct {
	// Route: The new route.
	Route model.Route
}

// ReplaceRoute: REPLACE ROUTE of a processor.
type ReplaceRoute struct {
	// Route: The route that replaces the only one to its relay.
	Route model.Route
}

// AddEntryRoute: ADD ROUTE of an ingestor or reingestor.
type AddEntryRoute struct {
	// Route: The new route.
	Route model.EntryRoute
}

// ReplaceEntryRoute: REPLACE ROUTE of an ingestor or reingestor.
type ReplaceEntryRoute struct {
	// Route: The route that replaces the only one to its relay.
	Route model.EntryRoute
}

// AddSetRoute: ADD ROUTE of a generator.
type AddSetRoute struct {
	// Route: The new route.
	Route model.SetRoute
}

// ReplaceSetRoute: REPLACE ROUTE of a generator.
type ReplaceSetRoute struct {
	// Route: The route that replaces the only one to its relay.
	Route model.SetRoute
}

// DropRoute: DROP ROUTE TO.
type DropRoute struct {
	// Relay: The target relay of exactly one route.
	Relay string
}

// SetKeys: SET DEDUPLICATE ON.
type SetKeys struct {
	// Keys: The new key tuple.
	Keys []model.Expression
}

// SetOrder: SET BY of a reorderer.
type SetOrder struct {
	// By: The new ordering tuple.
	By []model.Expression
}

// SetMaxTime: SET MAX TIME.
type SetMaxTime struct {
	// MaxTime: The new time.
	MaxTime model.Duration
}

// SetGeneratorState: SET MATERIALIZED STATE of a generator.
type SetGeneratorState struct {
	// Relay: The materialized relay.
	Relay string
}

// SetInterval: SET EACH of a generator.
type SetInterval struct {
	// Interval: The new time between rounds.
	Interval model.Duration
}

// SetSink: SET TO of an emitter; codec and construction stay.
type SetSink struct {
	// Sink: The new sink with its mode.
	Sink model.Sink
}

// ModeBroker: NO_ACK or a confirming mode of a broker.
type ModeBroker struct {
	// Mode: The mode.
	Mode model.SinkMode
}

// ModeMQTT: QOS of an MQTT sink.
type ModeMQTT struct {
	// QoS: 0, 1 or 2.
	QoS uint8
	// Mode: NO_ACK for 0, a confirming mode otherwise.
	Mode model.SinkMode
}

// ModeJetStream: JETSTREAM of a NATS sink.
type ModeJetStream struct {
	// Mode: A confirming mode.
	Mode model.SinkMode
}

// ModeSQS: SINGLE or BATCH of an SQS sink.
type ModeSQS struct {
	// Batch: BATCH instead of SINGLE.
	Batch bool
	// Retry: Infrastructure retry.
	Retry model.Retry
}

// ModeRequest: ACK of a request sink.
type ModeRequest struct {
	// Retry: Infrastructure retry.
	Retry model.Retry
}

// SetSinkMode: SET MODE of an emitter.
type SetSinkMode struct {
	// Mode: The mode as written; it must fit the sink.
	Mode WrittenMode
}

// SetClient: SET CLIENT of an emitter.
type SetClient struct {
	// Client: The new client.
	Client string
}

// SetEncoding: SET ENCODE USING or DROP ENCODE of an emitter.
type SetEncoding struct {
	// Codec: The codec; empty for DROP.
	Codec string
}

// SetFlush: SET FLUSH of an emitter.
type SetFlush struct {
	// Flush: The new flush.
	Flush model.Flush
}

// SetCommit: SET COMMIT EACH of an emitter that writes files.
type SetCommit struct {
	// Commit: The new policy.
	Commit model.CommitPolicy
}

// SetPlacementPolicy: SET POLICY of a placement.
type SetPlacementPolicy struct {
	// Policy: The new policy.
	Policy model.PlacementPolicy
}

// SetRank: SET or DROP RANK of a placement.
type SetRank struct {
	// Rank: The rank; 0 for DROP.
	Rank uint64
}

// SetMembers: SET FROM … TO of a placement.
type SetMembers struct {
	// From: Node names.
	From []string
	// To: Node names.
	To []string
}

// RenameModel: RENAME TO of a placement.
type RenameModel struct {
	// To: The new name.
	To string
}

// CreateModel: Stores a new Model.
type CreateModel struct {
	// IfNotExists: An existing key is a success.
	IfNotExists bool
	// Entity: Entity prefix of an ingestor.
	Entity Entity
	// Model: The new Model.
	Model model.Model
	// OrReplace: An existing Model of the key is replaced.
	OrReplace bool
	// Short: Absent when the Model is whole and the only one.
	Short *Abbreviation
	// OpenMode: The source is a queue without MODE, which the registry chooses.
	OpenMode bool
}

// Class tells how this statement is admitted and routed.
func (s *CreateModel) Class() Class {
	return ClassModel
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *CreateModel) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *CreateModel) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *CreateModel) Form() string {
	return "CREATE"
}

// Leaves tells what later statements may depend on.
func (s *CreateModel) Leaves() Legacy {
	return LeavesDeclaration
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *CreateModel) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *CreateModel) Subject() (kind, name string) {
	return s.Model.ModelKind().String(), s.Model.ModelName()
}

// Abbreviation: What a short statement implies, and what it leaves to other Models. A row sink
// without values takes all fields of its input.
type Abbreviation struct {
	// Text: The statement as written. Its full form is known only in a domain.
	Text string
	// Implied: The Models that the text alone gives. An endpoint without a vhost is on that of
	// localhost.
	Implied []model.Model
	// Branch: The processor has the branch of its first input.
	Branch bool
	// Routes: The routes that leave something open in written order.
	Routes []OpenRoute
	// Encoding: Present for ENCODE JSON.
	Encoding *OpenEncoding
	// Schema: The schema of TO CLIENT is derived from what the emitter constructs.
	Schema bool
}

// OpenRoute: What one route leaves open.
type OpenRoute struct {
	// Path: The route, such as routes[0].
	Path string
	// Into: The relay and its schema are derived from the route.
	Into bool
	// Materialized: The derived relay keeps its last rows.
	Materialized bool
	// Branch: The route of an ingestor or reingestor has the branch of its relay. With INTO, the rows
	// keep theirs.
	Branch bool
	// Fields: Those that INTO of a WASM processor lists; empty for those of its input.
	Fields []model.SchemaField
}

// OpenEncoding: The codec of an emitter is derived from what it constructs.
type OpenEncoding struct {
	// Rest: The JSON field whose members are spread; empty for none.
	Rest string
}

// AlterModel: Changes a Model; all operations apply or none.
type AlterModel struct {
	// Entity: Entity prefix of an ingestor.
	Entity Entity
	// Key: The Model.
	Key model.Key
	// Operations: Operations in written order.
	Operations []Operation
	// Force: An emitter is replaced without draining; its unconfirmed rows go to its successor.
	Force bool
}

// Class tells how this statement is admitted and routed.
func (s *AlterModel) Class() Class {
	return ClassModel
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *AlterModel) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *AlterModel) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *AlterModel) Form() string {
	return "ALTER"
}

// Leaves tells what later statements may depend on.
func (s *AlterModel) Leaves() Legacy {
	return LeavesChange
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *AlterModel) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *AlterModel) Subject() (kind, name string) {
	return s.Key.Kind.String(), s.Key.Name
}

// DropModel: Removes a Model.
type DropModel struct {
	// Entity: Entity prefix of an ingestor.
	Entity Entity
	// Key: The Model.
	Key model.Key
	// IfExists: A missing one is a success.
	IfExists bool
}

// Class tells how this statement is admitted and routed.
func (s *DropModel) Class() Class {
	return ClassModel
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DropModel) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DropModel) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DropModel) Form() string {
	return "DROP"
}

// Leaves tells what later statements may depend on.
func (s *DropModel) Leaves() Legacy {
	return LeavesChange
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DropModel) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DropModel) Subject() (kind, name string) {
	return s.Key.Kind.String(), s.Key.Name
}

// RebindResource: Moves users of a resource to another version.
type RebindResource struct {
	// Resource: The resource.
	Resource string
	// Version: The version; 0 is LATEST.
	Version uint64
	// Users: The Models to move; all of them when empty.
	Users []model.Key
}

// Class tells how this statement is admitted and routed.
func (s *RebindResource) Class() Class {
	return ClassModel
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *RebindResource) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *RebindResource) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *RebindResource) Form() string {
	return "REBIND RESOURCE"
}

// Leaves tells what later statements may depend on.
func (s *RebindResource) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *RebindResource) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *RebindResource) Subject() (kind, name string) {
	return "RESOURCE", s.Resource
}

// Pace: Clock steps of a paced domain.
type Pace struct {
	// Period: Length of a step.
	Period model.Duration
	// Skew: Tolerated lateness.
	Skew model.Duration
}

// CreateDomain: Declares a domain.
type CreateDomain struct {
	// IfNotExists: An existing name is a success.
	IfNotExists bool
	// Name: The domain.
	Name string
	// Pace: Present for PACED.
	Pace *Pace
	// Placement: Policy of its nodes.
	Placement model.PlacementPolicy
}

// Class tells how this statement is admitted and routed.
func (s *CreateDomain) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *CreateDomain) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *CreateDomain) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *CreateDomain) Form() string {
	return "CREATE DOMAIN"
}

// Leaves tells what later statements may depend on.
func (s *CreateDomain) Leaves() Legacy {
	return LeavesDeclaration
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *CreateDomain) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *CreateDomain) Subject() (kind, name string) {
	return "DOMAIN", s.Name
}

// AlterDomain: Changes the placement policy of the selected domain.
type AlterDomain struct {
	// Placement: The new policy.
	Placement model.PlacementPolicy
}

// Class tells how this statement is admitted and routed.
func (s *AlterDomain) Class() Class {
	return ClassEffect
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *AlterDomain) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *AlterDomain) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *AlterDomain) Form() string {
	return "ALTER DOMAIN"
}

// Leaves tells what later statements may depend on.
func (s *AlterDomain) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *AlterDomain) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *AlterDomain) Subject() (kind, name string) {
	return "", ""
}

// CreateUser: Declares a user.
type CreateUser struct {
	// IfNotExists: An existing name is a success.
	IfNotExists bool
	// Name: The user.
	Name string
	// Password: Never stored or logged; hashed before replication.
	Password string
}

// Class tells how this statement is admitted and routed.
func (s *CreateUser) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *CreateUser) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *CreateUser) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *CreateUser) Form() string {
	return "CREATE USER"
}

// Leaves tells what later statements may depend on.
func (s *CreateUser) Leaves() Legacy {
	return LeavesDeclaration
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *CreateUser) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *CreateUser) Subject() (kind, name string) {
	return "USER", s.Name
}

// StartPoint: Where a domain's clock starts.
type StartPoint struct {
	// Now: The current instant.
	Now bool
	// Text: The written RFC 3339 instant; empty for NOW.
	Text string
	// Instant: Nanoseconds since 1970 UTC; 0 for NOW.
	Instant int64
	// Rate: Clock speed; finite and above 0.
	Rate float64
}

// StartDomain: Starts the selected domain.
type StartDomain struct {
	// At: Sources go on from where they stopped when absent.
	At *StartPoint
	// Resume: Materialized relays keep their rows. Never with At.
	Resume bool
}

// Class tells how this statement is admitted and routed.
func (s *StartDomain) Class() Class {
	return ClassEffect
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *StartDomain) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *StartDomain) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *StartDomain) Form() string {
	return "START"
}

// Leaves tells what later statements may depend on.
func (s *StartDomain) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *StartDomain) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *StartDomain) Subject() (kind, name string) {
	return "", ""
}

// StopDomain: Stops the selected domain.
type StopDomain struct{}

// Class tells how this statement is admitted and routed.
func (s *StopDomain) Class() Class {
	return ClassEffect
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *StopDomain) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *StopDomain) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *StopDomain) Form() string {
	return "STOP"
}

// Leaves tells what later statements may depend on.
func (s *StopDomain) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *StopDomain) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *StopDomain) Subject() (kind, name string) {
	return "", ""
}

// CreateResource: Declares a resource without versions.
type CreateResource struct {
	// IfNotExists: An existing name is a success.
	IfNotExists bool
	// Name: The resource.
	Name string
}

// Class tells how this statement is admitted and routed.
func (s *CreateResource) Class() Class {
	return ClassEffect
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *CreateResource) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *CreateResource) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *CreateResource) Form() string {
	return "CREATE RESOURCE"
}

// Leaves tells what later statements may depend on.
func (s *CreateResource) Leaves() Legacy {
	return LeavesDeclaration
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *CreateResource) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *CreateResource) Subject() (kind, name string) {
	return "RESOURCE", s.Name
}

// UploadResource: Uploads a directory as the next version.
type UploadResource struct {
	// Name: The resource.
	Name string
	// Directory: A directory on the client's machine.
	Directory string
}

// Class tells how this statement is admitted and routed.
func (s *UploadResource) Class() Class {
	return ClassClient
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *UploadResource) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *UploadResource) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *UploadResource) Form() string {
	return "UPLOAD RESOURCE"
}

// Leaves tells what later statements may depend on.
func (s *UploadResource) Leaves() Legacy {
	return LeavesChange
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *UploadResource) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *UploadResource) Subject() (kind, name string) {
	return "", ""
}

// ResetUnbranched: The state of an unbranched processor.
type ResetUnbranched struct{}

// ResetAll: The state of all concrete branches.
type ResetAll struct{}

// ResetBranch: The state of one concrete branch.
type ResetBranch struct {
	// Values: All key fields.
	Values []BranchBinding
}

// ResetState: Starts a WASM processor without its former state.
type ResetState struct {
	// Processor: The processor.
	Processor string
	// Domain: Must be the selected domain; empty when not written.
	Domain string
	// Scope: Whose state.
	Scope ResetScope
}

// Class tells how this statement is admitted and routed.
func (s *ResetState) Class() Class {
	return ClassEffect
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ResetState) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ResetState) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ResetState) Form() string {
	return "RESET WASM PROCESSOR"
}

// Leaves tells what later statements may depend on.
func (s *ResetState) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ResetState) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ResetState) Subject() (kind, name string) {
	return "", ""
}

// ShowCreate: Renders a Model.
type ShowCreate struct {
	// Entity: Entity prefix of an ingestor.
	Entity Entity
	// Key: The Model.
	Key model.Key
}

// Class tells how this statement is admitted and routed.
func (s *ShowCreate) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowCreate) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowCreate) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowCreate) Form() string {
	return "SHOW CREATE"
}

// Leaves tells what later statements may depend on.
func (s *ShowCreate) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowCreate) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowCreate) Subject() (kind, name string) {
	return s.Key.Kind.String(), s.Key.Name
}

// ShowState: Shows the materialized state of a relay.
type ShowState struct {
	// Relay: The relay.
	Relay string
}

// Class tells how this statement is admitted and routed.
func (s *ShowState) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowState) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowState) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowState) Form() string {
	return "SHOW RELAY"
}

// Leaves tells what later statements may depend on.
func (s *ShowState) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowState) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowState) Subject() (kind, name string) {
	return "", ""
}

// ShowClusterStatus: Shows the cluster with the schedules that the user may read.
type ShowClusterStatus struct {
	// Format: Form of the answer.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *ShowClusterStatus) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowClusterStatus) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowClusterStatus) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowClusterStatus) Form() string {
	return "SHOW CLUSTER STATUS"
}

// Leaves tells what later statements may depend on.
func (s *ShowClusterStatus) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowClusterStatus) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowClusterStatus) Subject() (kind, name string) {
	return "", ""
}

// ShowPlacements: Lists placements.
type ShowPlacements struct{}

// Class tells how this statement is admitted and routed.
func (s *ShowPlacements) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowPlacements) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowPlacements) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowPlacements) Form() string {
	return "SHOW PLACEMENTS"
}

// Leaves tells what later statements may depend on.
func (s *ShowPlacements) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowPlacements) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowPlacements) Subject() (kind, name string) {
	return "", ""
}

// ShowUDFs: Lists user-defined functions.
type ShowUDFs struct{}

// Class tells how this statement is admitted and routed.
func (s *ShowUDFs) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowUDFs) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowUDFs) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowUDFs) Form() string {
	return "SHOW UDFS"
}

// Leaves tells what later statements may depend on.
func (s *ShowUDFs) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowUDFs) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowUDFs) Subject() (kind, name string) {
	return "", ""
}

// ShowTransactions: Lists transactions.
type ShowTransactions struct{}

// Class tells how this statement is admitted and routed.
func (s *ShowTransactions) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowTransactions) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowTransactions) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowTransactions) Form() string {
	return "SHOW TRANSACTIONS"
}

// Leaves tells what later statements may depend on.
func (s *ShowTransactions) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowTransactions) BesideTransaction() bool {
	return true
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowTransactions) Subject() (kind, name string) {
	return "", ""
}

// DescribeDomain: Describes the selected domain.
type DescribeDomain struct{}

// Class tells how this statement is admitted and routed.
func (s *DescribeDomain) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DescribeDomain) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DescribeDomain) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DescribeDomain) Form() string {
	return "DESCRIBE DOMAIN"
}

// Leaves tells what later statements may depend on.
func (s *DescribeDomain) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DescribeDomain) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DescribeDomain) Subject() (kind, name string) {
	return "", ""
}

// DescribeModel: Describes a node or endpoint.
type DescribeModel struct {
	// Entity: Entity prefix of an ingestor.
	Entity Entity
	// Key: The Model.
	Key model.Key
	// Bindings: One concrete branch of a relay; empty for none.
	Bindings []BranchBinding
	// Format: JSON for WASM processors only.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *DescribeModel) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DescribeModel) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DescribeModel) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DescribeModel) Form() string {
	return "DESCRIBE"
}

// Leaves tells what later statements may depend on.
func (s *DescribeModel) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DescribeModel) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DescribeModel) Subject() (kind, name string) {
	return s.Key.Kind.String(), s.Key.Name
}

// DescribeResource: Describes a resource or one of its versions.
type DescribeResource struct {
	// Name: The resource.
	Name string
	// Version: The version; 0 for all.
	Version uint64
}

// Class tells how this statement is admitted and routed.
func (s *DescribeResource) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DescribeResource) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DescribeResource) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DescribeResource) Form() string {
	return "DESCRIBE RESOURCE"
}

// Leaves tells what later statements may depend on.
func (s *DescribeResource) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DescribeResource) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DescribeResource) Subject() (kind, name string) {
	return "", ""
}

// DescribeTransaction: Describes a transaction or one of its operations.
type DescribeTransaction struct {
	// Transaction: Its id; empty for the attached one.
	Transaction string
	// Operation: Number of an operation from 1; 0 for all.
	Operation uint64
	// Format: Form of the answer.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *DescribeTransaction) Class() Class {
	return ClassReadTx
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DescribeTransaction) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DescribeTransaction) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DescribeTransaction) Form() string {
	return "DESCRIBE TRANSACTION"
}

// Leaves tells what later statements may depend on.
func (s *DescribeTransaction) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DescribeTransaction) BesideTransaction() bool {
	return true
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DescribeTransaction) Subject() (kind, name string) {
	return "", ""
}

// DescribeRelocation: Previews a relocation.
type DescribeRelocation struct {
	// Relocation: What would move.
	Relocation Relocation
}

// Class tells how this statement is admitted and routed.
func (s *DescribeRelocation) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DescribeRelocation) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DescribeRelocation) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DescribeRelocation) Form() string {
	return "DESCRIBE RELOCATION"
}

// Leaves tells what later statements may depend on.
func (s *DescribeRelocation) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DescribeRelocation) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DescribeRelocation) Subject() (kind, name string) {
	return "", ""
}

// Lookup: Reads a hash map.
type Lookup struct {
	// HashMap: The hash map.
	HashMap string
	// Key: A literal.
	Key model.Expression
}

// Class tells how this statement is admitted and routed.
func (s *Lookup) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Lookup) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Lookup) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Lookup) Form() string {
	return "LOOKUP"
}

// Leaves tells what later statements may depend on.
func (s *Lookup) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Lookup) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Lookup) Subject() (kind, name string) {
	return "", ""
}

// BranchBinding: One key field of a concrete branch.
type BranchBinding struct {
	// Field: Key field.
	Field string
	// Value: A literal, or one under a minus.
	Value model.Expression
}

// CordonNode: Keeps new work from a node.
type CordonNode struct {
	// Node: The node id.
	Node string
}

// Class tells how this statement is admitted and routed.
func (s *CordonNode) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *CordonNode) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *CordonNode) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *CordonNode) Form() string {
	return "CORDON NODE"
}

// Leaves tells what later statements may depend on.
func (s *CordonNode) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *CordonNode) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *CordonNode) Subject() (kind, name string) {
	return "", ""
}

// UncordonNode: Lets a node take work again.
type UncordonNode struct {
	// Node: The node id.
	Node string
}

// Class tells how this statement is admitted and routed.
func (s *UncordonNode) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *UncordonNode) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *UncordonNode) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *UncordonNode) Form() string {
	return "UNCORDON NODE"
}

// Leaves tells what later statements may depend on.
func (s *UncordonNode) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *UncordonNode) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *UncordonNode) Subject() (kind, name string) {
	return "", ""
}

// DrainNode: Cordons a node and moves its work away.
type DrainNode struct {
	// Node: The node id.
	Node string
}

// Class tells how this statement is admitted and routed.
func (s *DrainNode) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DrainNode) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DrainNode) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DrainNode) Form() string {
	return "DRAIN NODE"
}

// Leaves tells what later statements may depend on.
func (s *DrainNode) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DrainNode) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DrainNode) Subject() (kind, name string) {
	return "", ""
}

// DropNode: Removes a node from the cluster.
type DropNode struct {
	// Node: The node id.
	Node string
	// IfExists: A missing one is a success.
	IfExists bool
}

// Class tells how this statement is admitted and routed.
func (s *DropNode) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DropNode) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DropNode) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DropNode) Form() string {
	return "DROP NODE"
}

// Leaves tells what later statements may depend on.
func (s *DropNode) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DropNode) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DropNode) Subject() (kind, name string) {
	return "", ""
}

// RelocationException: A member with a strategy of its own.
type RelocationException struct {
	// Member: The member.
	Member model.Key
	// Follow: FOLLOW instead of IGNORE PREFERENCES.
	Follow bool
}

// MemberPartition: One partition of a member.
type MemberPartition struct {
	// Member: The member.
	Member model.Key
	// Number: From 0.
	Number uint64
}

// Relocation: A move of nodes to another server.
type Relocation struct {
	// Members: Named members; empty for a corridor.
	Members []model.Key
	// From: Where a corridor begins.
	From []model.Key
	// To: Where a corridor ends.
	To []model.Key
	// Node: The target node id.
	Node string
	// Follow: FOLLOW instead of IGNORE PREFERENCES.
	Follow bool
	// Exceptions: Members with a strategy of their own.
	Exceptions []RelocationException
	// Partitions: Members that are named with PARTITION.
	Partitions []MemberPartition
}

// Relocate: Moves nodes to another server.
type Relocate struct {
	// Relocation: What moves.
	Relocation Relocation
}

// Class tells how this statement is admitted and routed.
func (s *Relocate) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Relocate) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Relocate) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Relocate) Form() string {
	return "RELOCATE"
}

// Leaves tells what later statements may depend on.
func (s *Relocate) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Relocate) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Relocate) Subject() (kind, name string) {
	return "", ""
}

// Begin: Opens a transaction.
type Begin struct{}

// Class tells how this statement is admitted and routed.
func (s *Begin) Class() Class {
	return ClassTx
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Begin) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Begin) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Begin) Form() string {
	return "BEGIN"
}

// Leaves tells what later statements may depend on.
func (s *Begin) Leaves() Legacy {
	return LeavesSession
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Begin) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Begin) Subject() (kind, name string) {
	return "", ""
}

// Commit: Applies the transaction.
type Commit struct{}

// Class tells how this statement is admitted and routed.
func (s *Commit) Class() Class {
	return ClassTx
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Commit) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Commit) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Commit) Form() string {
	return "COMMIT"
}

// Leaves tells what later statements may depend on.
func (s *Commit) Leaves() Legacy {
	return LeavesSession
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Commit) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Commit) Subject() (kind, name string) {
	return "", ""
}

// Revert: Discards the transaction.
type Revert struct{}

// Class tells how this statement is admitted and routed.
func (s *Revert) Class() Class {
	return ClassTx
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Revert) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Revert) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Revert) Form() string {
	return "REVERT"
}

// Leaves tells what later statements may depend on.
func (s *Revert) Leaves() Legacy {
	return LeavesSession
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Revert) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Revert) Subject() (kind, name string) {
	return "", ""
}

// AttachTransaction: Binds a transaction of its owner to this session.
type AttachTransaction struct {
	// Transaction: Its id; not empty.
	Transaction string
}

// Class tells how this statement is admitted and routed.
func (s *AttachTransaction) Class() Class {
	return ClassTx
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *AttachTransaction) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *AttachTransaction) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *AttachTransaction) Form() string {
	return "ATTACH TRANSACTION"
}

// Leaves tells what later statements may depend on.
func (s *AttachTransaction) Leaves() Legacy {
	return LeavesSession
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *AttachTransaction) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *AttachTransaction) Subject() (kind, name string) {
	return "", ""
}

// CreateSubscription: Delivers a relay's rows to this session.
type CreateSubscription struct {
	// Name: Unique in the session.
	Name string
	// Relay: The relay.
	Relay string
	// Delivery: Treatment of a slow session.
	Delivery Delivery
	// SampleRate: Share of batches kept, 0 to 1.
	SampleRate *float64
	// Where: Row predicate.
	Where model.Expression
}

// Class tells how this statement is admitted and routed.
func (s *CreateSubscription) Class() Class {
	return ClassSession
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *CreateSubscription) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *CreateSubscription) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *CreateSubscription) Form() string {
	return "CREATE SUBSCRIPTION"
}

// Leaves tells what later statements may depend on.
func (s *CreateSubscription) Leaves() Legacy {
	return LeavesDeclaration
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *CreateSubscription) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *CreateSubscription) Subject() (kind, name string) {
	return "SUBSCRIPTION", s.Name
}

// DeleteSubscription: Ends a subscription.
type DeleteSubscription struct {
	// Name: The subscription.
	Name string
}

// Class tells how this statement is admitted and routed.
func (s *DeleteSubscription) Class() Class {
	return ClassSession
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DeleteSubscription) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DeleteSubscription) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DeleteSubscription) Form() string {
	return "DELETE SUBSCRIPTION"
}

// Leaves tells what later statements may depend on.
func (s *DeleteSubscription) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DeleteSubscription) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DeleteSubscription) Subject() (kind, name string) {
	return "", ""
}

// UseDomain: Selects a domain.
type UseDomain struct {
	// Name: The domain.
	Name string
}

// Class tells how this statement is admitted and routed.
func (s *UseDomain) Class() Class {
	return ClassClient
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *UseDomain) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *UseDomain) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *UseDomain) Form() string {
	return "USE"
}

// Leaves tells what later statements may depend on.
func (s *UseDomain) Leaves() Legacy {
	return LeavesSession
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *UseDomain) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *UseDomain) Subject() (kind, name string) {
	return "", ""
}

// ListDomains: Lists the domains.
type ListDomains struct{}

// Class tells how this statement is admitted and routed.
func (s *ListDomains) Class() Class {
	return ClassClient
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ListDomains) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ListDomains) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ListDomains) Form() string {
	return "LIST DOMAINS"
}

// Leaves tells what later statements may depend on.
func (s *ListDomains) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ListDomains) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ListDomains) Subject() (kind, name string) {
	return "", ""
}

// Backup: Writes an archive.
type Backup struct {
	// Cluster: The whole cluster instead of a domain.
	Cluster bool
	// Domain: The domain; empty for the selected one or the cluster.
	Domain string
	// Path: A file on the client's machine; not empty.
	Path string
	// WithoutResources: Leaves resource content out.
	WithoutResources bool
	// Mode: Consistency.
	Mode BackupMode
	// Timeout: Longest pause of a FULL backup.
	Timeout *model.Duration
}

// Class tells how this statement is admitted and routed.
func (s *Backup) Class() Class {
	return ClassClient
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Backup) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Backup) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Backup) Form() string {
	return "BACKUP"
}

// Leaves tells what later statements may depend on.
func (s *Backup) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Backup) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Backup) Subject() (kind, name string) {
	return "", ""
}

// Restore: Reads an archive.
type Restore struct {
	// Cluster: The whole cluster instead of a domain.
	Cluster bool
	// Domain: The archived domain; empty for the cluster.
	Domain string
	// As: Its new name; empty to keep it.
	As string
	// Path: A file on the client's machine; not empty.
	Path string
	// Resume: Starts the restored domains at the archived clock.
	Resume bool
	// ExistingUser: Policy for users that exist; cluster only.
	ExistingUser ExistingUser
	// DryRun: Only checks.
	DryRun bool
	// Without: What is left out.
	Without RestoreOmission
}

// Class tells how this statement is admitted and routed.
func (s *Restore) Class() Class {
	return ClassClient
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Restore) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Restore) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Restore) Form() string {
	return "RESTORE"
}

// Leaves tells what later statements may depend on.
func (s *Restore) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Restore) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Restore) Subject() (kind, name string) {
	return "", ""
}

// DescribeBackup: Describes an archive offline.
type DescribeBackup struct {
	// Path: A file on the client's machine; not empty.
	Path string
	// Format: Form of the answer.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *DescribeBackup) Class() Class {
	return ClassClient
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DescribeBackup) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DescribeBackup) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DescribeBackup) Form() string {
	return "DESCRIBE BACKUP"
}

// Leaves tells what later statements may depend on.
func (s *DescribeBackup) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DescribeBackup) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DescribeBackup) Subject() (kind, name string) {
	return "", ""
}

// AlterUser: Sets the password of a user.
type AlterUser struct {
	// Name: The user.
	Name string
	// Password: Never stored or logged; hashed before replication.
	Password string
}

// Class tells how this statement is admitted and routed.
func (s *AlterUser) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *AlterUser) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *AlterUser) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *AlterUser) Form() string {
	return "ALTER USER"
}

// Leaves tells what later statements may depend on.
func (s *AlterUser) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *AlterUser) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *AlterUser) Subject() (kind, name string) {
	return "USER", s.Name
}

// DropUser: Removes a user with its rights and tokens.
type DropUser struct {
	// Name: The user.
	Name string
	// IfExists: A missing one is a success.
	IfExists bool
}

// Class tells how this statement is admitted and routed.
func (s *DropUser) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DropUser) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DropUser) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DropUser) Form() string {
	return "DROP USER"
}

// Leaves tells what later statements may depend on.
func (s *DropUser) Leaves() Legacy {
	return LeavesChange
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DropUser) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DropUser) Subject() (kind, name string) {
	return "USER", s.Name
}

// Grant: A right with its scope.
type Grant struct {
	// Right: Never NONE.
	Right Right
	// Domain: The domain; empty for the cluster.
	Domain string
}

// GrantRight: Gives a user a right.
type GrantRight struct {
	// Grant: What is given.
	Grant Grant
	// User: The user.
	User string
}

// Class tells how this statement is admitted and routed.
func (s *GrantRight) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *GrantRight) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *GrantRight) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *GrantRight) Form() string {
	return "GRANT"
}

// Leaves tells what later statements may depend on.
func (s *GrantRight) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *GrantRight) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *GrantRight) Subject() (kind, name string) {
	return "USER", s.User
}

// RevokeRight: Takes a right and the higher ones of its scope from a user.
type RevokeRight struct {
	// Grant: What is taken.
	Grant Grant
	// User: The user.
	User string
}

// Class tells how this statement is admitted and routed.
func (s *RevokeRight) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *RevokeRight) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *RevokeRight) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *RevokeRight) Form() string {
	return "REVOKE"
}

// Leaves tells what later statements may depend on.
func (s *RevokeRight) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *RevokeRight) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *RevokeRight) Subject() (kind, name string) {
	return "USER", s.User
}

// CreateToken: Makes a token and shows it once.
type CreateToken struct {
	// Name: Unique among those of its user.
	Name string
	// User: Its user; empty for the own one.
	User string
	// Lifetime: Time until it expires.
	Lifetime model.Duration
}

// Class tells how this statement is admitted and routed.
func (s *CreateToken) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *CreateToken) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *CreateToken) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *CreateToken) Form() string {
	return "CREATE TOKEN"
}

// Leaves tells what later statements may depend on.
func (s *CreateToken) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *CreateToken) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *CreateToken) Subject() (kind, name string) {
	return "TOKEN", s.Name
}

// DropToken: Ends a token.
type DropToken struct {
	// Name: The token.
	Name string
	// User: Its user; empty for the own one.
	User string
	// IfExists: A missing one is a success.
	IfExists bool
}

// Class tells how this statement is admitted and routed.
func (s *DropToken) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DropToken) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DropToken) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DropToken) Form() string {
	return "DROP TOKEN"
}

// Leaves tells what later statements may depend on.
func (s *DropToken) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DropToken) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DropToken) Subject() (kind, name string) {
	return "TOKEN", s.Name
}

// ShowUsers: Lists the users.
type ShowUsers struct{}

// Class tells how this statement is admitted and routed.
func (s *ShowUsers) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowUsers) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowUsers) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowUsers) Form() string {
	return "SHOW USERS"
}

// Leaves tells what later statements may depend on.
func (s *ShowUsers) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowUsers) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowUsers) Subject() (kind, name string) {
	return "", ""
}

// ShowGrants: Lists the own grants and those that the user could revoke.
type ShowGrants struct {
	// User: Whose grants; empty for all.
	User string
}

// Class tells how this statement is admitted and routed.
func (s *ShowGrants) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowGrants) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowGrants) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowGrants) Form() string {
	return "SHOW GRANTS"
}

// Leaves tells what later statements may depend on.
func (s *ShowGrants) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowGrants) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowGrants) Subject() (kind, name string) {
	return "", ""
}

// ShowTokens: Lists the own tokens, or all of them for an ADMIN of the cluster.
type ShowTokens struct{}

// Class tells how this statement is admitted and routed.
func (s *ShowTokens) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowTokens) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowTokens) NeedsRight() Right {
	return RightNone
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowTokens) Form() string {
	return "SHOW TOKENS"
}

// Leaves tells what later statements may depend on.
func (s *ShowTokens) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowTokens) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowTokens) Subject() (kind, name string) {
	return "", ""
}

// ShowModels: Lists the Models and resources of the selected domain.
type ShowModels struct{}

// Class tells how this statement is admitted and routed.
func (s *ShowModels) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowModels) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowModels) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowModels) Form() string {
	return "SHOW MODELS"
}

// Leaves tells what later statements may depend on.
func (s *ShowModels) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowModels) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowModels) Subject() (kind, name string) {
	return "", ""
}

// ShowCreateDomain: Renders what is committed of a domain as one script.
type ShowCreateDomain struct {
	// Name: The domain; empty for the selected one.
	Name string
}

// Class tells how this statement is admitted and routed.
func (s *ShowCreateDomain) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowCreateDomain) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowCreateDomain) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowCreateDomain) Form() string {
	return "SHOW CREATE DOMAIN"
}

// Leaves tells what later statements may depend on.
func (s *ShowCreateDomain) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowCreateDomain) BesideTransaction() bool {
	return true
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowCreateDomain) Subject() (kind, name string) {
	return "", ""
}

// DropDomain: Removes a domain that does not run with all that belongs to it.
type DropDomain struct {
	// Name: The domain.
	Name string
	// IfExists: A missing one is a success.
	IfExists bool
}

// Class tells how this statement is admitted and routed.
func (s *DropDomain) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DropDomain) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DropDomain) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DropDomain) Form() string {
	return "DROP DOMAIN"
}

// Leaves tells what later statements may depend on.
func (s *DropDomain) Leaves() Legacy {
	return LeavesChange
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DropDomain) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DropDomain) Subject() (kind, name string) {
	return "DOMAIN", s.Name
}

// DropResource: Removes a resource that no Model uses with all its versions.
type DropResource struct {
	// Name: The resource.
	Name string
	// IfExists: A missing one is a success.
	IfExists bool
}

// Class tells how this statement is admitted and routed.
func (s *DropResource) Class() Class {
	return ClassEffect
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DropResource) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DropResource) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DropResource) Form() string {
	return "DROP RESOURCE"
}

// Leaves tells what later statements may depend on.
func (s *DropResource) Leaves() Legacy {
	return LeavesChange
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DropResource) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DropResource) Subject() (kind, name string) {
	return "RESOURCE", s.Name
}

// Rebalance: Evens out the steps that the nodes own.
type Rebalance struct {
	// Domain: The domain whose steps may move; empty for all.
	Domain string
}

// Class tells how this statement is admitted and routed.
func (s *Rebalance) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *Rebalance) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *Rebalance) NeedsRight() Right {
	return RightAdmin
}

// Form names this statement by its keywords, without anything that it holds.
func (s *Rebalance) Form() string {
	return "REBALANCE"
}

// Leaves tells what later statements may depend on.
func (s *Rebalance) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *Rebalance) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *Rebalance) Subject() (kind, name string) {
	return "", ""
}

// DescribeRebalance: Previews a rebalancing.
type DescribeRebalance struct {
	// Domain: The domain whose steps may move; empty for all.
	Domain string
}

// Class tells how this statement is admitted and routed.
func (s *DescribeRebalance) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *DescribeRebalance) NeedsDomain() bool {
	return false
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *DescribeRebalance) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *DescribeRebalance) Form() string {
	return "DESCRIBE REBALANCE"
}

// Leaves tells what later statements may depend on.
func (s *DescribeRebalance) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *DescribeRebalance) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *DescribeRebalance) Subject() (kind, name string) {
	return "", ""
}

// ShowGraph: Shows the committed parts of the selected domain and what connects them.
type ShowGraph struct {
	// Format: Form of the answer.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *ShowGraph) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowGraph) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowGraph) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowGraph) Form() string {
	return "SHOW GRAPH"
}

// Leaves tells what later statements may depend on.
func (s *ShowGraph) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowGraph) BesideTransaction() bool {
	return true
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowGraph) Subject() (kind, name string) {
	return "", ""
}

// ShowTraffic: Shows what its parts have done and what holds them up.
type ShowTraffic struct {
	// Format: Form of the answer.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *ShowTraffic) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowTraffic) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowTraffic) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowTraffic) Form() string {
	return "SHOW TRAFFIC"
}

// Leaves tells what later statements may depend on.
func (s *ShowTraffic) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowTraffic) BesideTransaction() bool {
	return true
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowTraffic) Subject() (kind, name string) {
	return "", ""
}

// ShowErrors: Lists its latest failures.
type ShowErrors struct {
	// Format: Form of the answer.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *ShowErrors) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowErrors) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowErrors) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowErrors) Form() string {
	return "SHOW ERRORS"
}

// Leaves tells what later statements may depend on.
func (s *ShowErrors) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowErrors) BesideTransaction() bool {
	return true
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowErrors) Subject() (kind, name string) {
	return "", ""
}

// RewindPoint: Where a source begins again.
type RewindPoint struct {
	// Text: The written RFC 3339 instant.
	Text string
	// Instant: Nanoseconds since 1970 UTC.
	Instant int64
}

// RewindIngestor: Makes an ingestor read its data again.
type RewindIngestor struct {
	// Name: The ingestor.
	Name string
	// To: All of its data when absent.
	To *RewindPoint
}

// Class tells how this statement is admitted and routed.
func (s *RewindIngestor) Class() Class {
	return ClassEffect
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *RewindIngestor) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *RewindIngestor) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *RewindIngestor) Form() string {
	return "REWIND INGESTOR"
}

// Leaves tells what later statements may depend on.
func (s *RewindIngestor) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *RewindIngestor) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *RewindIngestor) Subject() (kind, name string) {
	return "INGESTOR", s.Name
}

// SetDomainText: Keeps the text that describes the selected domain.
type SetDomainText struct {
	// Text: It may hold CONFIG values.
	Text string
}

// Class tells how this statement is admitted and routed.
func (s *SetDomainText) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *SetDomainText) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *SetDomainText) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *SetDomainText) Form() string {
	return "ALTER DOMAIN SET TEXT"
}

// Leaves tells what later statements may depend on.
func (s *SetDomainText) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *SetDomainText) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *SetDomainText) Subject() (kind, name string) {
	return "", ""
}

// ShowText: Shows the text that was applied to the selected domain, or else its short form.
type ShowText struct {
	// Format: Form of the answer.
	Format Format
}

// Class tells how this statement is admitted and routed.
func (s *ShowText) Class() Class {
	return ClassRead
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ShowText) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ShowText) NeedsRight() Right {
	return RightRead
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ShowText) Form() string {
	return "SHOW TEXT"
}

// Leaves tells what later statements may depend on.
func (s *ShowText) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ShowText) BesideTransaction() bool {
	return true
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ShowText) Subject() (kind, name string) {
	return "", ""
}

// ResetDropped: Dismisses the counts of the rows that the selected domain has dropped.
type ResetDropped struct{}

// Class tells how this statement is admitted and routed.
func (s *ResetDropped) Class() Class {
	return ClassAdmin
}

// NeedsDomain tells whether the session must have selected a domain.
func (s *ResetDropped) NeedsDomain() bool {
	return true
}

// NeedsRight returns the right that it needs: on the selected domain if it needs one, else on the
// cluster.
func (s *ResetDropped) NeedsRight() Right {
	return RightChange
}

// Form names this statement by its keywords, without anything that it holds.
func (s *ResetDropped) Form() string {
	return "RESET DROPPED ROWS"
}

// Leaves tells what later statements may depend on.
func (s *ResetDropped) Leaves() Legacy {
	return LeavesNothing
}

// BesideTransaction tells whether it is answered while a transaction is open.
func (s *ResetDropped) BesideTransaction() bool {
	return false
}

// Subject returns what it is about, or empty strings. The kind is spelled as in the spec.
func (s *ResetDropped) Subject() (kind, name string) {
	return "", ""
}
