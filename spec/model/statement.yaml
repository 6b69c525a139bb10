package: statement
imports: [datatype, model]
doc: |
  Semantic statements: what a request asks for, without any text of it. Transactions replicate
  them; execution never reparses source text (CP-046).
roots: [Statement]
enums:
  - name: Class
    doc: How a statement is admitted and routed.
    traits:
      - {name: Ordered, doc: statements of the class go through the consensus log.}
      - {name: Queued, doc: statements of the class become the content of an open transaction.}
    values:
      - {name: MODEL, is: [Ordered, Queued], doc: Model mutation; consecutive ones form one atomic batch.}
      - {name: EFFECT, is: [Ordered, Queued], doc: Other replicated effect of the selected domain.}
      - {name: ADMIN, is: [Ordered], doc: Immediate command outside any domain's content.}
      - {name: READ, is: [], doc: Changes nothing and records no execution.}
      - {name: READ_TX, text: READ-TX, is: [], doc: A read that the session answers before queueing.}
      - {name: TX, is: [Ordered], doc: Controls the session's transaction.}
      - {name: SESSION, is: [], doc: State of this session only.}
      - {name: CLIENT, is: [], doc: Executed by the client program.}
  - name: Delivery
    doc: How a subscription meets a slow session.
    values: [{name: BLOCKING, doc: Waits for the session queue.}, {name: DROPPING, doc: Discards while the queue is full.}]
  - name: Format
    doc: Form of a description.
    values: [{name: TEXT, doc: Lines for people.}, {name: JSON, doc: One JSON document.}]
  - name: Entity
    doc: |
      The connector and entity that a statement names an ingestor by; it must fit the ingestor's
      source.
    values:
      - {name: NONE, doc: Plain INGESTOR.}
      - {name: KAFKA_TOPIC, text: KAFKA TOPIC, doc: A Kafka source.}
      - {name: PULSAR_TOPIC, text: PULSAR TOPIC, doc: A Pulsar source.}
      - {name: RABBITMQ_QUEUE, text: RABBITMQ QUEUE, doc: A RabbitMQ source.}
      - {name: SQS_QUEUE, text: SQS QUEUE, doc: An SQS source.}
      - {name: REDIS_CHANNEL, text: REDIS CHANNEL, doc: A Redis source.}
      - {name: MQTT_TOPIC, text: MQTT TOPIC, doc: An MQTT source.}
      - {name: NATS_SUBJECT, text: NATS SUBJECT, doc: A NATS source.}
      - {name: PROMETHEUS_QUERY, text: PROMETHEUS QUERY, doc: A Prometheus source.}
      - {name: ZEROMQ_SOCKET, text: ZEROMQ SOCKET, doc: A ZeroMQ source.}
      - {name: HTTP_POLL, text: HTTP POLL, doc: A polled HTTP source.}
      - {name: HTTP_ENDPOINT, text: HTTP ENDPOINT, doc: An endpoint of type HTTP.}
      - {name: WEBSOCKETS_ENDPOINT, text: WEBSOCKETS ENDPOINT, doc: An endpoint of type WEBSOCKETS.}
      - {name: WEBSOCKETS_CONNECTION, text: WEBSOCKETS CONNECTION, doc: A WebSocket client source.}
      - {name: SYSLOG_LISTENER, text: SYSLOG LISTENER, doc: A syslog source.}
      - {name: CLIENT, doc: A client source.}
      - {name: NATS_STREAM, text: NATS STREAM, doc: A JetStream source.}
      - {name: REDIS_STREAM, text: REDIS STREAM, doc: A source that reads a Redis stream.}
      - {name: POSTGRES_PUBLICATION, text: POSTGRES PUBLICATION, doc: A source that captures the changes of PostgreSQL.}
      - {name: FILES, text: FILES, doc: A source that reads files.}
  - name: BackupMode
    doc: What a backup leaves out or does not stop for.
    values: [{name: FULL, doc: Models and state in one cut.}, {name: WITHOUT_STATE, text: WITHOUT STATE, doc: Models only.}, {name: WITHOUT_PAUSE, text: WITHOUT PAUSE, doc: State without a common cut.}]
  - name: RestoreOmission
    doc: What a restore leaves out.
    values: [{name: NONE, doc: Nothing.}, {name: STATE, doc: All node state.}, {name: SOURCE_OFFSETS, text: SOURCE OFFSETS, doc: Where sources had read to.}]
  - name: ExistingUser
    doc: What a restore does with a user that exists.
    values: [{name: FAIL, doc: Refuse the restore.}, {name: SKIP, doc: Keep the user.}, {name: REPLACE, doc: Take the archived user.}]
  - name: Right
    doc: What a user may do in a domain or in the cluster. A higher right holds the lower ones.
    values:
      - {name: NONE, doc: What every user may do.}
      - {name: READ, doc: "SHOW, DESCRIBE, LOOKUP and subscriptions."}
      - {name: CHANGE, doc: "Definitions, transactions, uploads, START and STOP; CONFIG values and sensitive fields."}
      - {name: ADMIN, doc: "GRANT and REVOKE; on the cluster also users, domains, nodes and backups."}
structs:
  - {name: CreateModel, doc: Stores a new Model., form: CREATE, class: MODEL, right: CHANGE, leaves: DECLARATION, subject: Model, needs_domain: true, fields: [{name: IfNotExists, type: bool, doc: An existing key is a success.}, {name: Entity, type: Entity, doc: Entity prefix of an ingestor.}, {name: Model, type: model.Model, doc: The new Model.}, {name: OrReplace, type: bool, doc: An existing Model of the key is replaced.}, {name: Short, type: "?Abbreviation", doc: Absent when the Model is whole and the only one.}, {name: OpenMode, type: bool, doc: "The source is a queue without MODE, which the registry chooses."}]}
  - name: Abbreviation
    doc: What a short statement implies, and what it leaves to other Models. A row sink without values takes all fields of its input.
    fields:
      - {name: Text, type: string, doc: The statement as written. Its full form is known only in a domain.}
      - {name: Implied, type: "[]model.Model", doc: The Models that the text alone gives. An endpoint without a vhost is on that of localhost.}
      - {name: Branch, type: bool, doc: The processor has the branch of its first input.}
      - {name: Routes, type: "[]OpenRoute", doc: The routes that leave something open in written order.}
      - {name: Encoding, type: "?OpenEncoding", doc: Present for ENCODE JSON.}
      - {name: Schema, type: bool, doc: The schema of TO CLIENT is derived from what the emitter constructs.}
  - name: OpenRoute
    doc: What one route leaves open.
    fields:
      - {name: Path, type: string, doc: "The route, such as routes[0]."}
      - {name: Into, type: bool, doc: The relay and its schema are derived from the route.}
      - {name: Materialized, type: bool, doc: The derived relay keeps its last rows.}
      - {name: Branch, type: bool, doc: "The route of an ingestor or reingestor has the branch of its relay. With INTO, the rows keep theirs."}
      - {name: Fields, type: "[]model.SchemaField", doc: Those that INTO of a WASM processor lists; empty for those of its input.}
  - {name: OpenEncoding, doc: The codec of an emitter is derived from what it constructs., fields: [{name: Rest, type: string, pattern: "(name)?", doc: The JSON field whose members are spread; empty for none.}]}
  - {name: AlterModel, doc: Changes a Model; all operations apply or none., form: ALTER, class: MODEL, right: CHANGE, leaves: CHANGE, subject: Key, needs_domain: true, fields: [{name: Entity, type: Entity, doc: Entity prefix of an ingestor.}, {name: Key, type: model.Key, doc: The Model.}, {name: Operations, type: "[]Operation", min: 1, doc: Operations in written order.}, {name: Force, type: bool, doc: An emitter is replaced without draining; its unconfirmed rows go to its successor.}]}
  - {name: DropModel, doc: Removes a Model., form: DROP, class: MODEL, right: CHANGE, leaves: CHANGE, subject: Key, needs_domain: true, fields: [{name: Entity, type: Entity, doc: Entity prefix of an ingestor.}, {name: Key, type: model.Key, doc: The Model.}, {name: IfExists, type: bool, doc: A missing one is a success.}]}
  - {name: RebindResource, doc: Moves users of a resource to another version., form: REBIND RESOURCE, class: MODEL, right: CHANGE, leaves: NOTHING, subject: Resource, subject_kind: RESOURCE, needs_domain: true, fields: [{name: Resource, type: string, pattern: name, doc: The resource.}, {name: Version, type: u64, bound: Compared, doc: The version; 0 is LATEST.}, {name: Users, type: "[]model.Key", doc: The Models to move; all of them when empty.}]}
  - {name: Pace, doc: Clock steps of a paced domain., fields: [{name: Period, type: model.Duration, doc: Length of a step.}, {name: Skew, type: model.Duration, doc: Tolerated lateness.}]}
  - {name: CreateDomain, doc: Declares a domain., form: CREATE DOMAIN, class: ADMIN, right: ADMIN, leaves: DECLARATION, subject: Name, subject_kind: DOMAIN, fields: [{name: IfNotExists, type: bool, doc: An existing name is a success.}, {name: Name, type: string, pattern: name, doc: The domain.}, {name: Pace, type: "?Pace", doc: Present for PACED.}, {name: Placement, type: model.PlacementPolicy, doc: Policy of its nodes.}]}
  - {name: AlterDomain, doc: Changes the placement policy of the selected domain., form: ALTER DOMAIN, class: EFFECT, right: CHANGE, leaves: NOTHING, needs_domain: true, fields: [{name: Placement, type: model.PlacementPolicy, doc: The new policy.}]}
  - {name: CreateUser, doc: Declares a user., form: CREATE USER, class: ADMIN, right: ADMIN, leaves: DECLARATION, subject: Name, subject_kind: USER, fields: [{name: IfNotExists, type: bool, doc: An existing name is a success.}, {name: Name, type: string, pattern: name, doc: The user.}, {name: Password, type: string, sensitive: true, doc: Never stored or logged; hashed before replication.}]}
  - {name: StartPoint, doc: Where a domain's clock starts., fields: [{name: Now, type: bool, doc: The current instant.}, {name: Text, type: string, doc: The written RFC 3339 instant; empty for NOW.}, {name: Instant, type: i64, bound: Value, doc: Nanoseconds since 1970 UTC; 0 for NOW.}, {name: Rate, type: f64, bound: TimeRate, min: 0, max: 8, doc: Clock speed; finite and above 0.}]}
  - {name: StartDomain, doc: Starts the selected domain., form: START, class: EFFECT, right: CHANGE, leaves: NOTHING, needs_domain: true, fields: [{name: At, type: "?StartPoint", doc: Sources go on from where they stopped when absent.}, {name: Resume, type: bool, doc: "Materialized relays keep their rows. Never with At."}]}
  - {name: StopDomain, doc: Stops the selected domain., form: STOP, class: EFFECT, right: CHANGE, leaves: NOTHING, needs_domain: true, fields: []}
  - {name: CreateResource, doc: Declares a resource without versions., form: CREATE RESOURCE, class: EFFECT, right: CHANGE, leaves: DECLARATION, subject: Name, subject_kind: RESOURCE, needs_domain: true, fields: [{name: IfNotExists, type: bool, doc: An existing name is a success.}, {name: Name, type: string, pattern: name, doc: The resource.}]}
  - {name: UploadResource, doc: Uploads a directory as the next version., form: UPLOAD RESOURCE, class: CLIENT, right: CHANGE, leaves: CHANGE, needs_domain: true, fields: [{name: Name, type: string, pattern: name, doc: The resource.}, {name: Directory, type: string, doc: A directory on the client's machine.}]}
  - {name: ResetUnbranched, doc: The state of an unbranched processor., fields: []}
  - {name: ResetAll, doc: The state of all concrete branches., fields: []}
  - {name: ResetBranch, doc: The state of one concrete branch., fields: [{name: Values, type: "[]BranchBinding", min: 1, doc: All key fields.}]}
  - {name: ResetState, doc: Starts a WASM processor without its former state., form: RESET WASM PROCESSOR, class: EFFECT, right: CHANGE, leaves: NOTHING, needs_domain: true, fields: [{name: Processor, type: string, pattern: name, doc: The processor.}, {name: Domain, type: string, pattern: "(name)?", doc: Must be the selected domain; empty when not written.}, {name: Scope, type: ResetScope, doc: Whose state.}]}
  - {name: ShowCreate, doc: Renders a Model., form: SHOW CREATE, class: READ, right: READ, leaves: NOTHING, subject: Key, needs_domain: true, fields: [{name: Entity, type: Entity, doc: Entity prefix of an ingestor.}, {name: Key, type: model.Key, doc: The Model.}]}
  - {name: ShowState, doc: Shows the materialized state of a relay., form: SHOW RELAY, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: [{name: Relay, type: string, pattern: relay, doc: The relay.}]}
  - {name: ShowClusterStatus, doc: Shows the cluster with the schedules that the user may read., form: SHOW CLUSTER STATUS, class: READ, right: NONE, leaves: NOTHING, fields: [{name: Format, type: Format, doc: Form of the answer.}]}
  - {name: ShowPlacements, doc: Lists placements., form: SHOW PLACEMENTS, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: []}
  - {name: ShowUDFs, doc: Lists user-defined functions., form: SHOW UDFS, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: []}
  - {name: ShowTransactions, doc: Lists transactions., form: SHOW TRANSACTIONS, class: READ, right: NONE, leaves: NOTHING, beside_transaction: true, fields: []}
  - {name: DescribeDomain, doc: Describes the selected domain., form: DESCRIBE DOMAIN, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: []}
  - {name: DescribeModel, doc: Describes a node or endpoint., form: DESCRIBE, class: READ, right: READ, leaves: NOTHING, subject: Key, needs_domain: true, fields: [{name: Entity, type: Entity, doc: Entity prefix of an ingestor.}, {name: Key, type: model.Key, doc: The Model.}, {name: Bindings, type: "[]BranchBinding", doc: One concrete branch of a relay; empty for none.}, {name: Format, type: Format, doc: JSON for WASM processors only.}]}
  - {name: DescribeResource, doc: Describes a resource or one of its versions., form: DESCRIBE RESOURCE, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: [{name: Name, type: string, pattern: name, doc: The resource.}, {name: Version, type: u64, bound: Compared, doc: The version; 0 for all.}]}
  - {name: DescribeTransaction, doc: Describes a transaction or one of its operations., form: DESCRIBE TRANSACTION, class: READ_TX, right: NONE, leaves: NOTHING, beside_transaction: true, fields: [{name: Transaction, type: string, doc: Its id; empty for the attached one.}, {name: Operation, type: u64, bound: Compared, doc: Number of an operation from 1; 0 for all.}, {name: Format, type: Format, doc: Form of the answer.}]}
  - {name: DescribeRelocation, doc: Previews a relocation., form: DESCRIBE RELOCATION, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: [{name: Relocation, type: Relocation, doc: What would move.}]}
  - {name: Lookup, doc: Reads a hash map., form: LOOKUP, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: [{name: HashMap, type: string, pattern: name, doc: The hash map.}, {name: Key, type: model.Expression, doc: A literal.}]}
  - {name: BranchBinding, doc: One key field of a concrete branch., fields: [{name: Field, type: string, pattern: name, doc: Key field.}, {name: Value, type: model.Expression, doc: "A literal, or one under a minus."}]}
  - {name: CordonNode, doc: Keeps new work from a node., form: CORDON NODE, class: ADMIN, right: ADMIN, leaves: NOTHING, fields: [{name: Node, type: string, doc: The node id.}]}
  - {name: UncordonNode, doc: Lets a node take work again., form: UNCORDON NODE, class: ADMIN, right: ADMIN, leaves: NOTHING, fields: [{name: Node, type: string, doc: The node id.}]}
  - {name: DrainNode, doc: Cordons a node and moves its work away., form: DRAIN NODE, class: ADMIN, right: ADMIN, leaves: NOTHING, fields: [{name: Node, type: string, doc: The node id.}]}
  - {name: DropNode, doc: Removes a node from the cluster., form: DROP NODE, class: ADMIN, right: ADMIN, leaves: NOTHING, fields: [{name: Node, type: string, doc: The node id.}, {name: IfExists, type: bool, doc: A missing one is a success.}]}
  - {name: RelocationException, doc: A member with a strategy of its own., fields: [{name: Member, type: model.Key, doc: The member.}, {name: Follow, type: bool, doc: FOLLOW instead of IGNORE PREFERENCES.}]}
  - {name: MemberPartition, doc: One partition of a member., fields: [{name: Member, type: model.Key, doc: The member.}, {name: Number, type: u64, bound: Compared, doc: From 0.}]}
  - {name: Relocation, doc: A move of nodes to another server., fields: [{name: Members, type: "[]model.Key", doc: Named members; empty for a corridor.}, {name: From, type: "[]model.Key", doc: Where a corridor begins.}, {name: To, type: "[]model.Key", doc: Where a corridor ends.}, {name: Node, type: string, doc: The target node id.}, {name: Follow, type: bool, doc: FOLLOW instead of IGNORE PREFERENCES.}, {name: Exceptions, type: "[]RelocationException", doc: Members with a strategy of their own.}, {name: Partitions, type: "[]MemberPartition", doc: Members that are named with PARTITION.}]}
  - {name: Relocate, doc: Moves nodes to another server., form: RELOCATE, class: ADMIN, right: ADMIN, leaves: NOTHING, needs_domain: true, fields: [{name: Relocation, type: Relocation, doc: What moves.}]}
  - {name: Begin, doc: Opens a transaction., form: BEGIN, class: TX, right: CHANGE, leaves: SESSION, needs_domain: true, fields: []}
  - {name: Commit, doc: Applies the transaction., form: COMMIT, class: TX, right: CHANGE, leaves: SESSION, fields: []}
  - {name: Revert, doc: Discards the transaction., form: REVERT, class: TX, right: NONE, leaves: SESSION, fields: []}
  - {name: AttachTransaction, doc: Binds a transaction of its owner to this session., form: ATTACH TRANSACTION, class: TX, right: NONE, leaves: SESSION, fields: [{name: Transaction, type: string, doc: Its id; not empty.}]}
  - {name: CreateSubscription, doc: Delivers a relay's rows to this session., form: CREATE SUBSCRIPTION, class: SESSION, right: READ, leaves: DECLARATION, subject: Name, subject_kind: SUBSCRIPTION, needs_domain: true, fields: [{name: Name, type: string, pattern: name, doc: Unique in the session.}, {name: Relay, type: string, pattern: relay, doc: The relay.}, {name: Delivery, type: Delivery, doc: Treatment of a slow session.}, {name: SampleRate, type: "?f64", bound: SampleRate, min: 0, max: 1, doc: "Share of batches kept, 0 to 1."}, {name: Where, type: "?model.Expression", doc: Row predicate.}]}
  - {name: DeleteSubscription, doc: Ends a subscription., form: DELETE SUBSCRIPTION, class: SESSION, right: NONE, leaves: NOTHING, fields: [{name: Name, type: string, pattern: name, doc: The subscription.}]}
  - {name: UseDomain, doc: Selects a domain., form: USE, class: CLIENT, right: READ, leaves: SESSION, fields: [{name: Name, type: string, pattern: name, doc: The domain.}]}
  - {name: ListDomains, doc: Lists the domains., form: LIST DOMAINS, class: CLIENT, right: NONE, leaves: NOTHING, fields: []}
  - {name: Backup, doc: Writes an archive., form: BACKUP, class: CLIENT, right: ADMIN, leaves: NOTHING, fields: [{name: Cluster, type: bool, doc: The whole cluster instead of a domain.}, {name: Domain, type: string, pattern: "(name)?", doc: The domain; empty for the selected one or the cluster.}, {name: Path, type: string, doc: A file on the client's machine; not empty.}, {name: WithoutResources, type: bool, doc: Leaves resource content out.}, {name: Mode, type: BackupMode, doc: Consistency.}, {name: Timeout, type: "?model.Duration", doc: Longest pause of a FULL backup.}]}
  - {name: Restore, doc: Reads an archive., form: RESTORE, class: CLIENT, right: ADMIN, leaves: NOTHING, fields: [{name: Cluster, type: bool, doc: The whole cluster instead of a domain.}, {name: Domain, type: string, pattern: "(name)?", doc: The archived domain; empty for the cluster.}, {name: As, type: string, pattern: "(name)?", doc: Its new name; empty to keep it.}, {name: Path, type: string, doc: A file on the client's machine; not empty.}, {name: Resume, type: bool, doc: Starts the restored domains at the archived clock.}, {name: ExistingUser, type: ExistingUser, doc: Policy for users that exist; cluster only.}, {name: DryRun, type: bool, doc: Only checks.}, {name: Without, type: RestoreOmission, doc: What is left out.}]}
  - {name: DescribeBackup, doc: Describes an archive offline., form: DESCRIBE BACKUP, class: CLIENT, right: NONE, leaves: NOTHING, fields: [{name: Path, type: string, doc: A file on the client's machine; not empty.}, {name: Format, type: Format, doc: Form of the answer.}]}
  - {name: AlterUser, doc: Sets the password of a user., form: ALTER USER, class: ADMIN, right: ADMIN, leaves: NOTHING, subject: Name, subject_kind: USER, fields: [{name: Name, type: string, pattern: name, doc: The user.}, {name: Password, type: string, sensitive: true, doc: Never stored or logged; hashed before replication.}]}
  - {name: DropUser, doc: Removes a user with its rights and tokens., form: DROP USER, class: ADMIN, right: ADMIN, leaves: CHANGE, subject: Name, subject_kind: USER, fields: [{name: Name, type: string, pattern: name, doc: The user.}, {name: IfExists, type: bool, doc: A missing one is a success.}]}
  - {name: Grant, doc: A right with its scope., fields: [{name: Right, type: Right, doc: Never NONE.}, {name: Domain, type: string, pattern: "(name)?", doc: The domain; empty for the cluster.}]}
  - {name: GrantRight, doc: Gives a user a right., form: GRANT, class: ADMIN, right: ADMIN, leaves: NOTHING, subject: User, subject_kind: USER, fields: [{name: Grant, type: Grant, doc: What is given.}, {name: User, type: string, pattern: name, doc: The user.}]}
  - {name: RevokeRight, doc: Takes a right and the higher ones of its scope from a user., form: REVOKE, class: ADMIN, right: ADMIN, leaves: NOTHING, subject: User, subject_kind: USER, fields: [{name: Grant, type: Grant, doc: What is taken.}, {name: User, type: string, pattern: name, doc: The user.}]}
  - {name: CreateToken, doc: Makes a token and shows it once., form: CREATE TOKEN, class: ADMIN, right: ADMIN, leaves: NOTHING, subject: Name, subject_kind: TOKEN, fields: [{name: Name, type: string, pattern: name, doc: Unique among those of its user.}, {name: User, type: string, pattern: "(name)?", doc: Its user; empty for the own one.}, {name: Lifetime, type: model.Duration, doc: Time until it expires.}]}
  - {name: DropToken, doc: Ends a token., form: DROP TOKEN, class: ADMIN, right: ADMIN, leaves: NOTHING, subject: Name, subject_kind: TOKEN, fields: [{name: Name, type: string, pattern: name, doc: The token.}, {name: User, type: string, pattern: "(name)?", doc: Its user; empty for the own one.}, {name: IfExists, type: bool, doc: A missing one is a success.}]}
  - {name: ShowUsers, doc: Lists the users., form: SHOW USERS, class: READ, right: ADMIN, leaves: NOTHING, fields: []}
  - {name: ShowGrants, doc: Lists the own grants and those that the user could revoke., form: SHOW GRANTS, class: READ, right: NONE, leaves: NOTHING, fields: [{name: User, type: string, pattern: "(name)?", doc: Whose grants; empty for all.}]}
  - {name: ShowTokens, doc: "Lists the own tokens, or all of them for an ADMIN of the cluster.", form: SHOW TOKENS, class: READ, right: NONE, leaves: NOTHING, fields: []}
  - {name: ShowModels, doc: Lists the Models and resources of the selected domain., form: SHOW MODELS, class: READ, right: READ, leaves: NOTHING, needs_domain: true, fields: []}
  - {name: ShowCreateDomain, doc: Renders what is committed of a domain as one script., form: SHOW CREATE DOMAIN, class: READ, right: READ, leaves: NOTHING, beside_transaction: true, fields: [{name: Name, type: string, pattern: "(name)?", doc: The domain; empty for the selected one.}]}
  - {name: DropDomain, doc: Removes a domain that does not run with all that belongs to it., form: DROP DOMAIN, class: ADMIN, right: ADMIN, leaves: CHANGE, subject: Name, subject_kind: DOMAIN, fields: [{name: Name, type: string, pattern: name, doc: The domain.}, {name: IfExists, type: bool, doc: A missing one is a success.}]}
  - {name: DropResource, doc: Removes a resource that no Model uses with all its versions., form: DROP RESOURCE, class: EFFECT, right: CHANGE, leaves: CHANGE, subject: Name, subject_kind: RESOURCE, needs_domain: true, fields: [{name: Name, type: string, pattern: name, doc: The resource.}, {name: IfExists, type: bool, doc: A missing one is a success.}]}
  - {name: Rebalance, doc: Evens out the steps that the nodes own., form: REBALANCE, class: ADMIN, right: ADMIN, leaves: NOTHING, fields: [{name: Domain, type: string, pattern: "(name)?", doc: The domain whose steps may move; empty for all.}]}
  - {name: DescribeRebalance, doc: Previews a rebalancing., form: DESCRIBE REBALANCE, class: READ, right: READ, leaves: NOTHING, fields: [{name: Domain, type: string, pattern: "(name)?", doc: The domain whose steps may move; empty for all.}]}
  - {name: ShowGraph, doc: Shows the committed parts of the selected domain and what connects them., form: SHOW GRAPH, class: READ, right: READ, leaves: NOTHING, needs_domain: true, beside_transaction: true, fields: [{name: Format, type: Format, doc: Form of the answer.}]}
  - {name: ShowTraffic, doc: Shows what its parts have done and what holds them up., form: SHOW TRAFFIC, class: READ, right: READ, leaves: NOTHING, needs_domain: true, beside_transaction: true, fields: [{name: Format, type: Format, doc: Form of the answer.}]}
  - {name: ShowErrors, doc: Lists its latest failures., form: SHOW ERRORS, class: READ, right: READ, leaves: NOTHING, needs_domain: true, beside_transaction: true, fields: [{name: Format, type: Format, doc: Form of the answer.}]}
  - {name: RewindPoint, doc: Where a source begins again., fields: [{name: Text, type: string, doc: The written RFC 3339 instant.}, {name: Instant, type: i64, bound: Value, doc: Nanoseconds since 1970 UTC.}]}
  - {name: RewindIngestor, doc: Makes an ingestor read its data again., form: REWIND INGESTOR, class: EFFECT, right: CHANGE, leaves: NOTHING, subject: Name, subject_kind: INGESTOR, needs_domain: true, fields: [{name: Name, type: string, pattern: name, doc: The ingestor.}, {name: To, type: "?RewindPoint", doc: All of its data when absent.}]}
  - {name: SetDomainText, doc: Keeps the text that describes the selected domain., form: ALTER DOMAIN SET TEXT, class: ADMIN, right: CHANGE, leaves: NOTHING, needs_domain: true, fields: [{name: Text, type: string, sensitive: true, doc: It may hold CONFIG values.}]}
  - {name: ShowText, doc: "Shows the text that was applied to the selected domain, or else its short form.", form: SHOW TEXT, class: READ, right: READ, leaves: NOTHING, needs_domain: true, beside_transaction: true, fields: [{name: Format, type: Format, doc: Form of the answer.}]}
  - {name: ResetDropped, doc: Dismisses the counts of the rows that the selected domain has dropped., form: RESET DROPPED ROWS, class: ADMIN, right: CHANGE, leaves: NOTHING, needs_domain: true, fields: []}
unions:
  - {name: ResetScope, doc: Whose state a reset discards., variants: [ResetUnbranched, ResetAll, ResetBranch]}
  - name: Statement
    doc: One NSPL statement.
    variants: [CreateModel, AlterModel, DropModel, RebindResource, CreateDomain, AlterDomain, CreateUser, StartDomain, StopDomain, CreateResource, UploadResource, ResetState, ShowCreate, ShowState, ShowClusterStatus, ShowPlacements, ShowUDFs, ShowTransactions, DescribeDomain, DescribeModel, DescribeResource, DescribeTransaction, DescribeRelocation, Lookup, CordonNode, UncordonNode, DrainNode, DropNode, Relocate, Begin, Commit, Revert, AttachTransaction, CreateSubscription, DeleteSubscription, UseDomain, ListDomains, Backup, Restore, DescribeBackup, AlterUser, DropUser, GrantRight, RevokeRight, CreateToken, DropToken, ShowUsers, ShowGrants, ShowTokens, ShowModels, ShowCreateDomain, DropDomain, DropResource, Rebalance, DescribeRebalance, ShowGraph, ShowTraffic, ShowErrors, RewindIngestor, SetDomainText, ShowText, ResetDropped]
