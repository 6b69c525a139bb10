package: record
imports: [model, statement]
stored: true
exchanged: true
doc: |
  Replicated commands and the records that the replicated state machine stores. States are the
  values of the generated machines; instants are UTC, in Unix milliseconds.
roots: [Settings, Progress, User, Domain, Resource, Preview, Outcome, Execution, Transaction, Operation, Step, Engagement, Topology, TopologyHeader,
  TopologyNode, TopologyEdge, Envelope, Copies]
enums:
  - name: Lifecycle
    doc: What a lifecycle step asks for.
    values: [{name: START, doc: The domain runs.}, {name: STOP, doc: The domain is passive.}]
  - name: StepKind
    doc: What a step of a transaction does.
    values:
      - {name: MODELS, text: model run, doc: A run of model statements as one change.}
      - {name: DOMAIN, text: domain, doc: ALTER DOMAIN.}
      - {name: LIFECYCLE, text: lifecycle, doc: START or STOP.}
      - {name: RESOURCE, text: resource, doc: CREATE RESOURCE or DROP RESOURCE.}
      - {name: RESET, text: guest-state reset, doc: RESET WASM PROCESSOR STATE.}
      - {name: REWIND, text: rewind, doc: REWIND INGESTOR.}
  - name: EdgeKind
    doc: What passes along an edge of a reported topology.
    values:
      - {name: CONFIGURATION, text: configuration, doc: "Nothing; the target reads the source when it is built."}
      - {name: DELIVERY, text: delivery, doc: Records.}
      - {name: MESSAGE_ERROR, text: message error, doc: Records of a message-error policy.}
      - {name: CORRELATION_TIMEOUT, text: correlation timeout, doc: Records without a partner.}
      - {name: STATE, text: materialized state, doc: Reads of materialized state.}
structs:
  - name: Settings
    doc: Limits that every leader admits by (CP-181).
    fields:
      - {name: RetryValidity, type: i64, doc: "Milliseconds a command may be repeated and its result be read."}
      - {name: HistoryCapacity, type: u64, doc: "Applying, finished and expired executions kept."}
      - {name: TransactionIdle, type: i64, doc: Milliseconds after which an inactive OPEN transaction expires.}
      - {name: TransactionStatements, type: u64, doc: Statements of one transaction.}
      - {name: TransactionSource, type: u64, doc: Bytes of the statements of one transaction.}
      - {name: TransactionsLive, type: u64, doc: OPEN and COMMITTING transactions in the cluster.}
      - {name: TransactionsOwned, type: u64, doc: OPEN and COMMITTING transactions of one user.}
      - {name: TombstoneRetention, type: i64, doc: Milliseconds a finished transaction can be inspected.}
      - {name: ReplicaCount, type: u32, doc: Nodes beside the owner that keep a copy of each state; 0 until the release is raised to 3.}
  - name: Progress
    doc: What every applied range stores with its records (CP-022).
    fields:
      - {name: Index, type: u64, doc: Last applied log index.}
      - {name: Term, type: u64, doc: Term of that entry.}
      - {name: Membership, type: bytes, doc: Membership as the consensus package encodes it.}
      - {name: Revision, type: u64, doc: "Cluster revision; grows with every change of users, domains, models or schedules."}
      - {name: IntakeRevision, type: u64, doc: Revision that last changed a virtual host or an endpoint.}
      - {name: Fence, type: i64, doc: Retry fence; it never moves back (CC-011).}
      - {name: UserRevision, type: u64, doc: Revision that last changed a user.}
      - {name: Cordoned, type: "[]string", doc: "Cluster nodes that get no new owners, in order."}
      - {name: Release, type: u32, doc: Release that every member runs at least; 0 stands for 2.}
  - name: User
    doc: A user that may open sessions.
    fields:
      - {name: Name, type: string, doc: Folded name.}
      - {name: Secret, type: "?Secret", doc: Absent for a user without a password.}
      - {name: Revision, type: u64, doc: Cluster revision that stored the credentials; execution references are bound to it.}
      - {name: Limited, type: bool, doc: "Whether Grants count. Otherwise the user is ADMIN of the cluster, as all users of release 1 are."}
      - {name: Grants, type: "[]statement.Grant", doc: By domain and right.}
      - {name: Tokens, type: "[]Token", doc: Oldest first.}
      - {name: SetBy, type: string, doc: Session that set the password; it alone outlives the change.}
  - name: Token
    doc: What is stored of a token.
    fields:
      - {name: Name, type: string, doc: Folded name.}
      - {name: Hash, type: string, sensitive: true, doc: "SHA-256 of its text, in hex."}
      - {name: Expires, type: i64, doc: Instant of its end.}
  - name: Client
    doc: Where a command came from.
    fields:
      - {name: Session, type: string, doc: The session.}
      - {name: Address, type: string, doc: Its network address.}
      - {name: Token, type: string, sensitive: true, doc: Hash of the token that opened it; empty for a password.}
  - name: Secret
    doc: An Argon2id hash with what is needed to repeat it (RFC 9106).
    fields:
      - {name: Salt, type: bytes, sensitive: true, doc: Random salt.}
      - {name: Hash, type: bytes, sensitive: true, doc: Derived key.}
      - {name: Time, type: u32, doc: Passes.}
      - {name: Memory, type: u32, doc: KiB.}
      - {name: Threads, type: u8, doc: Lanes.}
  - name: Domain
    doc: A declared domain. Its models, status and placement are those of its schedule.
    fields:
      - {name: Name, type: string, doc: Folded name.}
      - {name: Pace, type: "?statement.Pace", doc: Steps of its clock; absent for UNPACED.}
      - {name: Placement, type: model.PlacementPolicy, doc: Policy of its nodes.}
      - {name: Status, type: DomainStatus, doc: Its lifecycle.}
      - {name: StartVersion, type: u64, doc: Number of START statements that took effect.}
      - {name: Clock, type: "?DomainClock", doc: Set while a paced domain runs.}
      - {name: Origin, type: "?SourceOrigin", doc: Set by the last START AT.}
      - {name: Revision, type: u64, doc: Cluster revision that last changed the domain.}
      - {name: Fence, type: string, doc: COMMITTING transaction that alone may change the domain; empty for none.}
      - {name: Nodes, type: "[]ScheduledNode", doc: "Every node of its models, by kind and name."}
      - {name: Born, type: u64, doc: "Cluster revision that created it, which tells it from a dropped namesake; 0 for a domain of release 1."}
      - {name: Restoring, type: string, doc: Reference of the RESTORE that has yet to complete it; empty for none.}
      - {name: Resumes, type: u64, doc: "How many of the latest STARTs in a row were START RESUME. Materialized rows count for StartVersion less this."}
      - {name: Rewinds, type: "[]Rewind", doc: The consumer groups that have yet to go back to where its restored state stands.}
      - {name: Text, type: string, sensitive: true, doc: "What was applied last, with comments. The models may have changed since, but no client has."}
  - name: GroupReader
    doc: A consumer group in one topic. Several ingestors may share it.
    fields:
      - {name: Client, type: string, doc: The client that names its brokers.}
      - {name: Group, type: string, doc: The group.}
      - {name: Topic, type: string, doc: "The topic, or a pattern of topics."}
  - name: Rewind
    doc: Where a consumer group stood at the cut of a backup. Each partition goes back there once, before it is read.
    fields:
      - {name: Reader, type: GroupReader, doc: The group.}
      - {name: TopicID, type: bytes, doc: Tells the topic from another one of the same name; empty when it is not known.}
      - {name: Offsets, type: "[]RewindOffset", doc: Ascending. A partition without one goes back to its oldest record.}
      - {name: Done, type: "[]i32", doc: "The partitions that stay where the group has them, ascending."}
      - {name: Topics, type: "[]string", doc: "Only of a pattern, whose Rewind stands for the topics that were made after the cut. These are known already."}
  - name: RewindOffset
    doc: The position in one partition.
    fields:
      - {name: Partition, type: i32, doc: Its number.}
      - {name: Next, type: i64, doc: Offset of the first record that was not done.}
  - name: FinishRewind
    doc: Records that the broker has the offsets of a Rewind in some partitions.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Born, type: u64, doc: That of the domain.}
      - {name: Ingestor, type: string, doc: The ingestor that has committed them.}
      - {name: Node, type: string, doc: Its primary.}
      - {name: Reader, type: GroupReader, doc: The group.}
      - {name: Partitions, type: "[]i32", doc: The partitions.}
      - {name: Of, type: u32, doc: The number of all partitions of the topic. The Rewind ends with the last of them.}
      - {name: Topics, type: "[]string", doc: "Topics that a pattern matches. Each that is not known gets a Rewind without offsets, and Of counts those that are still to be told."}
  - name: Resource
    doc: A declared resource with the versions that were uploaded.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Name, type: string, doc: Folded name.}
      - {name: Versions, type: "[]ResourceVersion", doc: "Version n is at index n - 1; none is ever changed or removed."}
  - name: ResourceVersion
    doc: The immutable content of one version.
    fields:
      - {name: Root, type: bytes, doc: SHA-256 over the paths and digests of its files; names the content on every node.}
      - {name: Manifest, type: bytes, doc: SHA-256 of the encoded manifest.}
      - {name: Files, type: u64, doc: Number of files.}
      - {name: Bytes, type: u64, doc: Bytes of all files.}
      - {name: Node, type: string, doc: Cluster node that took the upload.}
      - {name: Created, type: i64, doc: Instant of the upload.}
  - name: Fault
    doc: The projection of a failure that a result retains.
    fields:
      - {name: Code, type: string, doc: Stable code.}
      - {name: Class, type: string, doc: Failure class.}
      - {name: Message, type: string, doc: Text without causes.}
      - {name: Hint, type: string, doc: Advice.}
      - {name: Path, type: string, doc: Place in the model.}
      - {name: Start, type: i64, doc: Byte offset in the text; -1 for none.}
      - {name: End, type: i64, doc: Byte offset after the fault.}
      - {name: Fields, type: "[]FaultField", doc: Subject fields.}
      - {name: Causes, type: "[]Fault", doc: "What led to it, outermost first."}
  - name: FaultField
    doc: One subject field of a failure.
    fields:
      - {name: Name, type: string, doc: Its name.}
      - {name: Value, type: string, doc: Its text.}
  - name: Preview
    doc: The identity of a preview of a transaction (CP-085).
    fields:
      - {name: Transaction, type: string, doc: The transaction.}
      - {name: Position, type: u64, doc: Accepted queue position.}
      - {name: Basis, type: bytes, doc: Digest of the planning basis.}
  - name: Outcome
    doc: The terminal result of an execution (CC-022).
    fields:
      - {name: Lines, type: "[]string", doc: Output lines.}
      - {name: AlreadyExisted, type: bool, doc: IF NOT EXISTS found the object.}
      - {name: Level, type: "?model.Level", doc: Executed quiesce level of a model change or COMMIT.}
      - {name: Transaction, type: string, doc: Transaction that the command opened or ended; empty for none.}
      - {name: Faults, type: "[]Fault", doc: Why it failed; empty for a success.}
      - {name: Expected, type: "?Preview", doc: Preview that a refused COMMIT named.}
      - {name: Current, type: "?Preview", doc: Preview that described the transaction when a COMMIT was refused.}
      - {name: Document, type: string, doc: The report of BACKUP or RESTORE as JSON.}
      - {name: Stager, type: string, doc: The cluster node that has the archive of a BACKUP.}
  - name: Execution
    doc: One ordered command under its reference; an expired one keeps only the reference.
    fields:
      - {name: Reference, type: string, doc: UUIDv7.}
      - {name: State, type: u8, doc: Value of machine.CommandState.}
      - {name: Owner, type: string, doc: "User; empty for a move that the leader has admitted itself."}
      - {name: Credentials, type: u64, doc: Revision of the user's credentials.}
      - {name: Domain, type: string, doc: Selected domain.}
      - {name: Content, type: bytes, doc: SHA-256 of the semantic request.}
      - {name: Statement, type: "?statement.Statement", doc: "The semantic effect, without any password; absent once terminal."}
      - {name: Secret, type: "?Secret", doc: The hashed password of CREATE USER or ALTER USER.}
      - {name: Upload, type: "?ResourceVersion", doc: The durable content of UPLOAD RESOURCE.}
      - {name: Transaction, type: string, doc: Transaction that the command acts on; empty for none.}
      - {name: Expected, type: "?Preview", doc: Preview that a COMMIT names.}
      - {name: Attempt, type: u32, doc: "Planning attempts so far, 1 for the first."}
      - {name: Step, type: u8, doc: Value of machine.StepState of an effect that Record stored.}
      - {name: Planned, type: "?Outcome", doc: Result once its frozen step or recorded effect is applied; absent while it has neither.}
      - {name: Replaced, type: "?Replacement", doc: What the recorded effect replaced; absent once terminal and for all but changes of virtual hosts.}
      - {name: Outcome, type: "?Outcome", doc: Terminal result.}
      - {name: Finished, type: i64, doc: Instant of the terminal result.}
      - {name: Client, type: "?Client", doc: Who sent it; absent once terminal.}
      - {name: Token, type: string, sensitive: true, doc: The hash of the token that CREATE TOKEN makes; empty once terminal.}
      - {name: Deadline, type: i64, doc: "Instant at which a move for a stopping node is given up, unless it is recorded; 0 for none."}
      - {name: Restoration, type: "?Restoration", doc: How far a RESTORE has come; absent once terminal.}
      - {name: Alongside, type: "[]statement.Relocation", doc: "What a move of the leader takes to other nodes in the same pause; empty once terminal."}
  - name: Transaction
    doc: A replicated transaction or its tombstone.
    fields:
      - {name: ID, type: string, doc: UUIDv7.}
      - {name: Owner, type: string, doc: User.}
      - {name: Domain, type: string, doc: The domain it is bound to.}
      - {name: State, type: u8, doc: Value of machine.TransactionState.}
      - {name: Created, type: i64, doc: Instant of BEGIN.}
      - {name: Active, type: i64, doc: Instant of the last renewing event.}
      - {name: Deadline, type: i64, doc: Instant at which it expires while OPEN.}
      - {name: Operations, type: u64, doc: Accepted statements.}
      - {name: SourceBytes, type: u64, doc: Their bytes.}
      - {name: Commit, type: string, doc: Reference of the admitted COMMIT.}
      - {name: Preview, type: "?Preview", doc: Latest preview; frozen by COMMIT.}
      - {name: Incomplete, type: string, doc: Why COMMIT could not apply the latest preview; empty when it could.}
      - {name: Steps, type: u64, doc: Frozen steps.}
      - {name: Applied, type: u64, doc: Steps that are applied.}
      - {name: Level, type: "?model.Level", doc: Highest level executed.}
      - {name: Outcome, type: "?Outcome", doc: Terminal result of COMMIT.}
      - {name: Finished, type: i64, doc: Instant of the terminal state.}
  - name: Operation
    doc: One accepted statement of a transaction with its admitted result (CP-079).
    fields:
      - {name: Transaction, type: string, doc: The transaction.}
      - {name: Position, type: u64, doc: Counted from 1.}
      - {name: Reference, type: string, doc: Request reference of the append.}
      - {name: Content, type: bytes, doc: SHA-256 of statement and source.}
      - {name: Statement, type: "?statement.Statement", doc: What is executed; absent once the transaction is finished.}
      - {name: Source, type: string, sensitive: true, doc: Its text for display; empty once the transaction is finished.}
      - {name: Summary, type: string, doc: "What it does and to what, without any value."}
      - {name: Key, type: "?model.Key", doc: "The model that it changes; absent for other statements."}
      - {name: Admitted, type: Outcome, doc: What the append answered.}
      - {name: Preview, type: Preview, doc: Identity of the prefix that ends with it.}
  - name: Step
    doc: One step of a frozen plan, or of the report of a transaction that ended without COMMIT.
    fields:
      - {name: Transaction, type: string, doc: "The plan: a transaction, or `x` and the reference of an ordinary command. Records about steps name it likewise."}
      - {name: Number, type: u64, doc: Counted from 1.}
      - {name: First, type: u64, doc: First operation.}
      - {name: Last, type: u64, doc: Last operation.}
      - {name: State, type: u8, doc: Value of machine.StepState.}
      - {name: Level, type: model.Level, doc: Planned quiesce level.}
      - {name: Actual, type: "?model.Level", doc: Executed level; absent until the step was attempted.}
      - {name: Effect, type: "?Effect", doc: Frozen effect; absent in a preview and once the transaction is finished.}
      - {name: Replaced, type: "?Replacement", doc: What the recorded effect replaced; like that of an execution.}
      - {name: Impact, type: Impact, doc: What it was planned to touch; stays with a finished transaction.}
      - {name: Before, type: bytes, doc: Digest of the affected topology that the step found; empty for none (CP-096).}
      - {name: After, type: bytes, doc: Digest of the affected topology that its activation installs; empty for none.}
      - {name: Notes, type: "[]string", doc: Lines that the finished step adds to the result.}
  - name: Engagement
    doc: "One attempt to pause for a step. It is stored apart from the plan, which it never changes (CP-130)."
    fields:
      - {name: Transaction, type: string, doc: The transaction.}
      - {name: Step, type: u64, doc: The step.}
      - {name: Number, type: u64, doc: "Counted from 1, in the order of the attempts."}
      - {name: States, type: "[]u8", doc: "Values of machine.EngagementState that it went through, the first REQUESTED, the last its present one."}
      - {name: Level, type: model.Level, doc: What it asks for.}
      - {name: Recovery, type: bool, doc: Whether it widens a change that could not be activated in place (CP-134).}
      - {name: Gates, type: "[]Gate", doc: "Relays whose gates it closes, by name."}
      - {name: Ingestors, type: "[]string", doc: Ingestors that it holds.}
      - {name: Nodes, type: "[]model.Key", doc: All nodes that it pauses.}
      - {name: Rebuilt, type: "[]model.Key", doc: Nodes that the recovery replaced.}
      - {name: Attempts, type: u64, doc: "How many attempts it stands for; its states are those of the last. One that follows two like it takes the place of the second, so that a history is bounded."}
  - name: Topology
    doc: "Nodes and edges that a step affects, on one side of it. Its digest is that of this record with the digests in its nodes and edges empty."
    fields:
      - {name: Nodes, type: "[]TopologyNode", doc: By kind and name.}
      - {name: Edges, type: "[]TopologyEdge", doc: "By their ends, kind and path."}
  - name: TopologyHeader
    doc: The parts of a stored topology; reports with the same content share it (CP-126).
    fields:
      - {name: Topology, type: bytes, doc: SHA-256 of the topology.}
      - {name: Nodes, type: u64, doc: Its nodes.}
      - {name: Edges, type: u64, doc: Its edges.}
  - name: TopologyNode
    doc: A model or resource of a topology.
    fields:
      - {name: Topology, type: bytes, doc: Digest of its topology; empty while it is proposed.}
      - {name: Number, type: u64, doc: Counted from 0.}
      - {name: Key, type: model.Key, doc: The model.}
      - {name: Operations, type: "[]u32", doc: "Operations that contributed to it, in order (CP-099)."}
      - {name: Bitmap, type: bytes, doc: "Takes the place of a long list of operations, of which only the first is listed then. Bit i, from the lowest, is that number plus i."}
  - name: TopologyEdge
    doc: One relation of two nodes; parallel ones stay apart.
    fields:
      - {name: Topology, type: bytes, doc: Digest of its topology; empty while it is proposed.}
      - {name: Number, type: u64, doc: Counted from 0.}
      - {name: Kind, type: EdgeKind, doc: What passes along it.}
      - {name: From, type: model.Key, doc: Where it comes from.}
      - {name: To, type: model.Key, doc: Where it leads.}
      - {name: Path, type: string, doc: Place of the reference in the model that holds it.}
      - {name: Operations, type: "[]u32", doc: "Operations that contributed to it, in order."}
      - {name: Bitmap, type: bytes, doc: "Takes the place of a long list of operations, of which only the first is listed then. Bit i, from the lowest, is that number plus i."}
  - name: Impact
    doc: What a step touches, everything by kind and name (CP-094 to CP-110).
    fields:
      - {name: Kind, type: StepKind, doc: What the step does.}
      - {name: Subject, type: string, doc: What a step that is no model run is about.}
      - {name: Created, type: "[]model.Key", doc: New models.}
      - {name: Dropped, type: "[]model.Key", doc: Removed models.}
      - {name: Changed, type: "[]ChangedAspect", doc: Changed aspects of models that stay.}
      - {name: Moved, type: "[]model.Key", doc: Nodes whose owner moves.}
      - {name: Gates, type: "[]Gate", doc: "Admission relays whose gates close, by name."}
      - {name: Ingestors, type: "[]string", doc: Ingestors that are held.}
      - {name: Paused, type: "[]model.Key", doc: All nodes that pause.}
      - {name: Flushed, type: "[]model.Key", doc: Nodes that are force-flushed.}
      - {name: Activated, type: "[]model.Key", doc: "Nodes that activation starts, exchanges or gives new values in place."}
      - {name: Rebuilt, type: "[]model.Key", doc: Nodes that a rebuild of the domain replaces.}
      - {name: Purged, type: "[]model.Key", doc: Nodes whose state starts empty.}
      - {name: Refreshed, type: "[]model.Key", doc: Virtual hosts for which the HTTPS listener presents another version.}
      - {name: Forced, type: "[]model.Key", doc: Emitters that hand their rows to a successor instead of draining.}
      - {name: Recounted, type: "[]model.Key", doc: Nodes that count or write the rows of a rewound ingestor again.}
  - name: Gate
    doc: "A relay whose admission is closed, with what it covers (CP-100)."
    fields:
      - {name: Relay, type: string, doc: The relay.}
      - {name: Branch, type: string, doc: "Branch all of whose concrete branches are held; empty for an unbranched relay."}
      - {name: Owner, type: string, doc: Cluster node that owns it in the current schedule.}
  - name: ChangedAspect
    doc: One changed aspect of a model.
    fields:
      - {name: Key, type: model.Key, doc: The model.}
      - {name: Path, type: string, doc: The changed field.}
      - {name: Aspect, type: string, doc: What people call it.}
      - {name: Level, type: model.Level, doc: What it pauses in a running domain.}
  - name: ModelChange
    doc: The net change of one model batch.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Intakes, type: u64, doc: Intake revision that it was planned against.}
      - {name: Put, type: "[]model.Model", doc: "Models created or replaced, by kind and name."}
      - {name: Drop, type: "[]model.Key", doc: "Models removed, by kind and name."}
      - {name: Nodes, type: "[]ScheduledNode", doc: The complete placement that follows.}
  - name: Replacement
    doc: What puts the models back that a change has replaced.
    fields:
      - {name: Change, type: ModelChange, doc: The previous models and placement; its revisions are not used.}
      - {name: After, type: bytes, doc: "SHA-256 of the schedule that the replaced change led to; another one is left as it is."}
  - name: LifecycleChange
    doc: The effect of START or STOP.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: To, type: Lifecycle, doc: What it asks for.}
      - {name: At, type: "?statement.StartPoint", doc: Where START AT sets the clock; its instant NOW is that of the command.}
      - {name: Nodes, type: "[]ScheduledNode", doc: The complete placement that follows.}
      - {name: Resume, type: bool, doc: The START keeps the rows of materialized relays.}
  - name: DomainAlteration
    doc: The effect of ALTER DOMAIN.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Placement, type: model.PlacementPolicy, doc: The new policy.}
      - {name: Nodes, type: "[]ScheduledNode", doc: The complete placement that follows.}
  - name: ResourceCreation
    doc: The effect of CREATE RESOURCE.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Name, type: string, doc: The resource.}
  - name: ResourceImport
    doc: The effect of UPLOAD RESOURCE; the content is durable before it is proposed.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Name, type: string, doc: The resource.}
      - {name: Number, type: u64, doc: "The version, one more than the present number of them."}
      - {name: Version, type: ResourceVersion, doc: The new version.}
  - name: DomainCreation
    doc: The effect of CREATE DOMAIN.
    fields:
      - {name: Name, type: string, doc: The domain.}
      - {name: Pace, type: "?statement.Pace", doc: Steps of its clock; absent for UNPACED.}
      - {name: Placement, type: model.PlacementPolicy, doc: Policy of its nodes.}
  - name: UserCreation
    doc: A user that is ADMIN of the cluster. Logs of release 1 hold it as the effect of CREATE USER.
    fields:
      - {name: Name, type: string, doc: The user.}
      - {name: Secret, type: "?Secret", doc: Absent for a user without a password.}
  - name: TransactionOpening
    doc: The effect of BEGIN.
    fields:
      - {name: ID, type: string, doc: The new transaction.}
      - {name: Owner, type: string, doc: User.}
      - {name: Domain, type: string, doc: The domain.}
  - name: TransactionReversal
    doc: The effect of REVERT and of a clean close.
    fields:
      - {name: ID, type: string, doc: The transaction.}
      - {name: Owner, type: string, doc: User.}
      - {name: Operations, type: u64, doc: Statements that it drops.}
  - name: Configure
    doc: Stores the settings of the leader.
    fields:
      - {name: Settings, type: Settings, doc: The new settings.}
  - name: Enrol
    doc: Stores the superuser that the leader is configured with.
    fields:
      - {name: User, type: UserCreation, doc: Name and credentials.}
  - name: Admit
    doc: Admits a command under its reference.
    fields:
      - {name: Execution, type: Execution, doc: The new execution.}
  - name: Record
    doc: Records an effect that no node has to install. Logs of release 1 hold it for every ordinary command.
    fields:
      - {name: Reference, type: string, doc: The execution.}
      - {name: Effect, type: Effect, doc: What changes.}
      - {name: Outcome, type: Outcome, doc: Result once the effect is applied.}
      - {name: Final, type: bool, doc: "Nothing is left to apply, so that the result is terminal at once."}
  - name: Finish
    doc: Stores the terminal result of an execution.
    fields:
      - {name: Reference, type: string, doc: The execution.}
      - {name: Outcome, type: Outcome, doc: The result.}
      - {name: Restore, type: bool, doc: Puts back what the recorded effect replaced; only in logs of release 1.}
  - name: Append
    doc: Queues a statement. Only logs of release 1 have a report with it.
    fields:
      - {name: Owner, type: string, doc: User.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Operation, type: Operation, doc: The statement at its expected position.}
      - {name: Steps, type: "[]Step", doc: Report of the resulting prefix; the steps that are not stored yet. They carry no effects.}
      - {name: Incomplete, type: string, doc: Why COMMIT could not apply the prefix; empty when it could.}
      - {name: Topologies, type: "[]Topology", doc: Those of the steps that are not stored yet.}
  - name: Touch
    doc: Renews the idle deadline of an OPEN transaction.
    fields:
      - {name: Transaction, type: string, doc: The transaction.}
      - {name: Owner, type: string, doc: User.}
  - name: Discard
    doc: Reverts a transaction whose session was closed cleanly.
    fields:
      - {name: Reversal, type: TransactionReversal, doc: What is dropped.}
  - name: AdmitCommit
    doc: Freezes the plan of a transaction and starts to apply it (CP-087).
    fields:
      - {name: Reference, type: string, doc: Execution of the COMMIT.}
      - {name: Transaction, type: string, doc: The transaction.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Intakes, type: u64, doc: Intake revision that it was planned against.}
      - {name: Preview, type: Preview, doc: Identity of the plan.}
      - {name: Steps, type: "[]Step", doc: The plan.}
      - {name: Topologies, type: "[]Topology", doc: Those of the steps that are not stored yet.}
      - {name: Outcome, type: Outcome, doc: Result of a transaction without operations.}
  - name: RecordEngagement
    doc: Records an attempt to pause or what became of it.
    fields:
      - {name: Engagement, type: Engagement, doc: "The attempt; its states are ignored, and of a known one all but its place and the number of attempts: one more begins it anew."}
      - {name: Events, type: "[]u8", doc: "Values of machine.EngagementEvent, in order; none for the request."}
  - name: RecordStep
    doc: Records the frozen effect of a step.
    fields:
      - {name: Transaction, type: string, doc: The transaction.}
      - {name: Number, type: u64, doc: The step.}
  - name: FinishStep
    doc: Records the end of a step; the last one and a failed one end the transaction.
    fields:
      - {name: Transaction, type: string, doc: The transaction.}
      - {name: Number, type: u64, doc: The step.}
      - {name: Outcome, type: Outcome, doc: "Result of the transaction if this step ends it, with the faults of a failed step."}
      - {name: Restore, type: bool, doc: Puts back what the recorded effect of the step replaced.}
      - {name: Notes, type: "[]string", doc: Lines that the step adds to the result.}
  - name: Sweep
    doc: "Advances the retry fence and removes what its instant makes due, in a bounded number."
    fields:
      - {name: Limit, type: u64, doc: Records it changes at most.}
  - name: Envelope
    doc: A command as it is proposed.
    fields:
      - {name: At, type: i64, doc: Clock of the leader.}
      - {name: Command, type: Command, doc: What to apply.}
  - name: Freeze
    doc: Freezes the one step of an ordinary command. It takes no fence; a step whose inputs change is frozen again (CC-030).
    fields:
      - {name: Reference, type: string, doc: The execution.}
      - {name: Step, type: Step, doc: The plan.}
      - {name: Outcome, type: Outcome, doc: Result once the step is applied; the executed level is added then.}
  - name: StoreReport
    doc: Stores the report of an OPEN transaction that is about to end without COMMIT.
    fields:
      - {name: Preview, type: Preview, doc: "The transaction, its position and the basis of the report."}
      - {name: Incomplete, type: string, doc: Why COMMIT could not apply the transaction; empty when it could.}
      - {name: Steps, type: "[]Step", doc: All steps; they carry no effects.}
      - {name: Topologies, type: "[]Topology", doc: Those of the steps that are not stored yet.}
  - name: UserChange
    doc: The effect of a statement about users, rights or tokens.
    fields:
      - {name: Base, type: u64, doc: "User revision that it was decided against, the right of its sender included."}
      - {name: Name, type: string, doc: The user.}
      - {name: User, type: "?User", doc: What the user becomes; absent to drop it. Revision 0 stands for that of this change.}
  - name: Takeover
    doc: Gives every placed node of all domains to one cluster node, also in frozen steps.
    fields:
      - {name: Node, type: string, doc: The leader.}
  - name: DomainRemoval
    doc: The effect of DROP DOMAIN.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
  - name: ResourceRemoval
    doc: The effect of DROP RESOURCE.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Name, type: string, doc: The resource.}
  - name: Reassignment
    doc: Follows a change of the live cluster nodes in one domain, also in its frozen steps.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Nodes, type: "[]ScheduledNode", doc: "The placement of all nodes, in key order."}
      - {name: Premises, type: "?Premises", doc: What else it was planned against; absent until the release is raised.}
  - name: Premises
    doc: What a failover was decided by, beside its domain. It is stale once any of it has changed (CP-203).
    fields:
      - {name: Term, type: u64, doc: Term of the leader.}
      - {name: Voters, type: "[]u64", doc: "The voting members, in order."}
      - {name: Cordoned, type: "[]string", doc: "The cordoned cluster nodes, in order."}
  - name: RaiseRelease
    doc: Lets the cluster use what a release has added.
    fields:
      - {name: Release, type: u32, doc: The release.}
      - {name: Members, type: "[]u64", doc: The members that have shown its build. With any other one the command is stale.}
  - name: Copies
    doc: |
      Which cluster nodes have the state of one node of a graph. It stands beside the schedule, whose changes make previews
      stale and are installed everywhere. All numbers are indexes of the log.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Key, type: model.Key, doc: The node of the graph.}
      - {name: Born, type: u64, doc: A copy of an earlier reign is a leftover and never counts.}
      - {name: Owned, type: u64, doc: The entry that made the present primary; 0 if that was before the raise to release 3.}
      - {name: Reign, type: u64, doc: The entry that began the present reign.}
      - {name: Holders, type: "[]string", doc: "The cluster nodes that have every confirmed write, in order."}
      - {name: Changed, type: u64, doc: "The last entry that changed primary, replicas, reign or holders."}
      - {name: Ancestors, type: "[]string", doc: "The names of the states that a new partition was split from, the nearest first. Empty once it has had holders."}
  - name: BeginReign
    doc: Begins a reign of the primary. From then on no node stores a write of an earlier one.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Key, type: model.Key, doc: The node of the graph.}
      - {name: Node, type: string, doc: The primary.}
      - {name: Owned, type: u64, doc: The entry that made it that.}
  - name: SetHolders
    doc: Names the cluster nodes that have the last write of a reign.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Key, type: model.Key, doc: The node of the graph.}
      - {name: Node, type: string, doc: The primary.}
      - {name: Reign, type: u64, doc: Its reign.}
      - {name: Base, type: u64, doc: The index at which it has read the replicas. After a later change they may have purged their copies.}
      - {name: Holders, type: "[]string", doc: "Itself and the replicas, in order."}
  - name: Cordoning
    doc: The effect of CORDON NODE and UNCORDON NODE.
    fields:
      - {name: Node, type: string, doc: The cluster node.}
      - {name: Cordoned, type: bool, doc: Whether it gets no new owners from now on.}
  - name: Relocation
    doc: "An effect that changes the schedule alone: that of RELOCATE, of each move of DRAIN NODE, REBALANCE or a shutdown, and of a reset."
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that it was planned against.}
      - {name: Nodes, type: "[]ScheduledNode", doc: The complete placement that follows.}
  - name: Restoration
    doc: The archive of a RESTORE, and what is recorded of it.
    fields:
      - {name: Size, type: u64, doc: Bytes of the archive.}
      - {name: BLAKE3, type: bytes, doc: Their digest.}
      - {name: State, type: u8, doc: Value of machine.RestoreState.}
      - {name: Steps, type: u32, doc: Steps that are applied.}
      - {name: Created, type: u32, doc: Users that it has created.}
      - {name: Skipped, type: u32, doc: Users that it has left as they were.}
      - {name: Replaced, type: u32, doc: Users that it has replaced.}
      - {name: Grants, type: "[]AwaitedGrant", doc: Those of its users on domains that it has not created yet.}
  - name: AwaitedGrant
    doc: A grant that comes with the creation of its domain.
    fields:
      - {name: User, type: string, doc: The user.}
      - {name: Revision, type: u64, doc: "That of the user, which tells it from a later namesake."}
      - {name: Grant, type: statement.Grant, doc: The grant.}
  - name: AdvanceRestore
    doc: Applies a step of a RESTORE, or a part of one, and records that in its execution.
    fields:
      - {name: Reference, type: string, doc: The execution.}
      - {name: Step, type: u32, doc: The steps before this one. It changes nothing once more are recorded.}
      - {name: Change, type: RestoreChange, doc: What changes.}
  - name: UserImport
    doc: Stores the users of an archive, all or none.
    fields:
      - {name: Base, type: u64, doc: User revision that it was decided against.}
      - {name: Users, type: "[]User", doc: Those that are created or replaced. Revision 0 stands for that of this change.}
      - {name: Skipped, type: u32, doc: The number of the others.}
      - {name: GrantsWait, type: bool, doc: A grant on a domain waits for the step that creates it.}
  - name: DomainImport
    doc: Creates a stopped domain that only its RESTORE may change.
    fields:
      - {name: Domain, type: Domain, doc: "Without clock and nodes. The cluster revision rises above its archived one, by which resets and rewinds are numbered."}
  - name: VersionImport
    doc: Declares the resources of a restored domain with their versions.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Resources, type: "[]Resource", doc: All of them.}
  - name: ModelImport
    doc: Stores some of the models of a restored domain.
    fields:
      - {name: Change, type: ModelChange, doc: They follow all that they name.}
  - name: StateImport
    doc: Begins a reign of the leader over every state of a restored domain.
    fields:
      - {name: Domain, type: string, doc: The domain.}
  - name: DomainCompletion
    doc: Names the holders of the restored states, and lets the domain be used.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Copies, type: "[]Copies", doc: "Those that were written, as the leader has read them, with their holders. After any change of one the command is stale."}
      - {name: Resume, type: bool, doc: The domain runs under its archived start version.}
      - {name: Clock, type: "?DomainClock", doc: That of a paced domain which runs.}
      - {name: Base, type: u64, doc: Revision of the domain that Nodes were planned against.}
      - {name: Nodes, type: "[]ScheduledNode", doc: The complete placement that follows.}
      - {name: Rewinds, type: "[]Rewind", doc: Those of the domain.}
  - name: HolderRemoval
    doc: The effect of DROP NODE for a name that is no member and still holds state.
    fields:
      - {name: Node, type: string, doc: The former member.}
  - name: TextChange
    doc: The effect of ALTER DOMAIN SET TEXT.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Base, type: u64, doc: Revision of the domain that the text describes.}
      - {name: Text, type: string, sensitive: true, doc: The new text.}
unions:
  - name: RestoreChange
    doc: What a RESTORE changes in one entry.
    variants: [UserImport, DomainImport, VersionImport, ModelImport, StateImport, DomainCompletion]
  - name: Effect
    doc: A change of authoritative state.
    variants: [ModelChange, LifecycleChange, DomainAlteration, ResourceCreation, ResourceImport, DomainCreation, UserCreation, TransactionOpening, TransactionReversal, UserChange, DomainRemoval, ResourceRemoval, Cordoning, Relocation, HolderRemoval, TextChange]
  - name: Command
    doc: What the state machine applies.
    variants: [Configure, Enrol, Admit, Record, Finish, Append, Touch, Discard, AdmitCommit, RecordEngagement, RecordStep, FinishStep, Sweep, Freeze, StoreReport, Takeover, Reassignment, RaiseRelease, BeginReign, SetHolders, AdvanceRestore, FinishRewind]
