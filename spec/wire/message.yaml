package: message
exchanged: true
imports: [datatype]
doc: |
  What nodes send to each other. Nothing of it is stored. Package operation says which operation
  carries which record.
roots: [Hello, Welcome, Reconnect, Refusal, Process, Gossip, GossipAnswer, RaftMessage, RaftMessages, RaftRoute, Chunk, Receipt, Content,
  ContentQuestion, ContentAnswer, Offer, Verdict, Report, ReportAnswer, Interests, Probe, ProbeAnswer, Progresses, BranchQuestion, BranchAnswer,
  Subject, Moves, Roll, Attendance, ClockProgress, ClockReceipt, Order, Compliance, Departure, DepartureStatus, Question, Readings, Notices,
  PipeOpening, PipePiece, ClientOpening, ClientFrame, StatePiece, StateWrite, StateQuestion, StateAnswer, Applied, CutOrder, CutReport, CutQuestion]
enums:
  - name: Ground
    doc: Why an exchange has no answer. The first four come from a handler, the others from the transport.
    values:
      - {name: FAILED, doc: The operation ran and failed.}
      - {name: REJECTED, doc: The node does not serve the subject.}
      - {name: UNAVAILABLE, doc: The subject does not exist there.}
      - {name: NOT_READY, doc: The subject cannot answer yet.}
      - {name: FULL, doc: The subject is a capacity that is used up.}
      - {name: UNSERVED, doc: The connection does not serve the operation.}
      - {name: MALFORMED, doc: The message breaks the wire contract.}
  - name: GossipVerdict
    doc: Whether a node took a gossip exchange.
    values:
      - {name: TAKEN, doc: The answer holds its half of the exchange.}
      - {name: TOO_LARGE, doc: The message exceeds the gossip bound.}
      - {name: UNREGISTERED, doc: The sender could not become an outbound peer.}
      - {name: STOPPED, doc: The gossip receiver has shut down.}
      - {name: FOREIGN, doc: The two nodes belong to clusters of different births.}
  - name: StateVerdict
    doc: What a node has done with a request about its copy of a state.
    values:
      - {name: DONE, doc: "It has answered, or stored the piece. The last piece of a write is synced."}
      - {name: GAP, doc: The piece does not follow what it has.}
      - {name: DEPOSED, doc: It knows of a later reign.}
  - name: Role
    doc: What the batches of a channel are to their relay.
    values:
      - {name: PRODUCED, doc: They go from a producer to the owner of the relay.}
      - {name: ROUTED, doc: They go from the owner to consumers and to readers of its state.}
      - {name: WATCHED, doc: They go from the owner to subscriptions.}
  - name: Standing
    doc: How far an offered batch has come on its receiver.
    values:
      - {name: WAITING, doc: It is not admitted yet. The sender offers it again.}
      - {name: ADMITTED, doc: The runtime has it.}
      - {name: REFUSED, doc: "It is not admitted, and never will be."}
      - {name: STRANGER, doc: The offer names another receiver than the present one.}
      - {name: ABSENT, doc: The domain does not run on the node. The sender may offer it again.}
  - name: Duty
    doc: What the leader asks of a node for one domain.
    values:
      - {name: ENGAGE, doc: Pause and drain.}
      - {name: PREPARE, doc: Install the committed state without starting sources.}
      - {name: ACTIVATE, doc: Start the sources.}
      - {name: STATUS, doc: Tell what is known of a pause.}
      - {name: RELEASE, doc: End a pause.}
  - name: Stage
    doc: How far a node has come with a request.
    values:
      - {name: WORKING, doc: Ask again.}
      - {name: MEETING, doc: It waits at the barrier.}
      - {name: DONE, doc: "It has ended, with or without faults."}
      - {name: STALE, doc: The nodes did not see the same state of the domain. Nothing was done.}
  - name: Topic
    doc: What a reading is asked for.
    values:
      - {name: DESCRIPTION, doc: What DESCRIBE and SHOW CLUSTER STATUS print.}
      - {name: TRAFFIC, doc: "Totals in place of flows, with activities and branches."}
      - {name: ERRORS, doc: The latest errors.}
      - {name: VITALS, doc: "Without a domain, the vitals beside the troubles."}
      - {name: RESET_DROPPED, doc: "The counts of dropped rows, which the node then forgets."}
  - name: LagUnit
    doc: What the lag of a source counts.
    values:
      - {name: RECORDS, doc: Records of a topic or stream.}
      - {name: BYTES, doc: Bytes of WAL.}
      - {name: FILES, doc: Files.}
  - name: Occupation
    doc: What a task spends time on.
    values:
      - {name: IDLE, doc: Nothing.}
      - {name: WORKING, doc: Its rows and its state.}
      - {name: RELAY, doc: Waiting for room in a relay.}
      - {name: SINK, doc: Waiting for its sink.}
      - {name: GATE, doc: Waiting at a closed gate.}
      - {name: STATE, doc: Waiting for its state.}
structs:
  - name: Hello
    doc: Binds a connection. The fingerprint travels in a header, because it must be compared before anything is decoded.
    fields:
      - {name: Node, type: string, doc: The dialling node.}
      - {name: Class, type: u8, doc: The traffic class of the connection.}
      - {name: Endpoint, type: string, doc: The host and port that the dialling node advertises.}
      - {name: Epoch, type: u64, doc: The dialling process.}
  - name: Welcome
    doc: Accepts a hello.
    fields:
      - {name: Epoch, type: u64, doc: The listening process.}
  - name: Reconnect
    doc: Follows the welcome on its stream, and asks the dialling node to replace this connection.
    fields:
      - {name: Generation, type: u64, doc: The generation of the listener's credentials that was replaced.}
  - name: Refusal
    doc: Ends an exchange in place of an answer.
    fields:
      - {name: Ground, type: Ground, doc: What the caller decides on.}
      - {name: Subject, type: string, doc: What was refused.}
      - {name: Reason, type: string, doc: Text for operators; only with FAILED and MALFORMED.}
  - name: Process
    doc: One run of a node.
    fields:
      - {name: Node, type: string, doc: The stable name.}
      - {name: Incarnation, type: u64, doc: Higher for a later run.}
  - name: GossipSummary
    doc: How much the sender knows of one process.
    fields:
      - {name: Of, type: Process, doc: The process.}
      - {name: Heartbeat, type: u64, doc: Its rounds so far.}
      - {name: Version, type: u64, doc: The sender has every change up to this one that still counts.}
      - {name: Floor, type: u64, doc: The sender may lack the tombstones up to this version and holds no key that they deleted.}
  - name: GossipEntry
    doc: The last change of one key.
    fields:
      - {name: Key, type: string, doc: The key.}
      - {name: Value, type: string, doc: Its value.}
      - {name: Version, type: u64, doc: Number of the change among those of its process.}
      - {name: Deleted, type: bool, doc: The entry is a tombstone.}
  - name: GossipDelta
    doc: The entries of one process in a range of versions.
    fields:
      - {name: Known, type: GossipSummary, doc: What the sender knows of the process.}
      - {name: After, type: u64, doc: The range begins behind this version.}
      - {name: Through, type: u64, doc: Its last version.}
      - {name: Entries, type: "[]GossipEntry", doc: Oldest first.}
  - name: Gossip
    doc: A request or an answer of an exchange.
    fields:
      - {name: Summaries, type: "[]GossipSummary", doc: The processes that the sender speaks of; empty when it wants no answer.}
      - {name: Deltas, type: "[]GossipDelta", doc: What the receiver lacks.}
      - {name: Birth, type: u64, doc: The cluster that the sender belongs to; 0 while it knows none.}
  - name: GossipAnswer
    doc: The other half of a gossip exchange, or why there is none.
    fields:
      - {name: Verdict, type: GossipVerdict, doc: Whether the exchange was taken.}
      - {name: Gossip, type: Gossip, doc: Empty unless it was.}
  - name: RaftMessage
    doc: One message of the consensus protocol.
    fields:
      - {name: Encoded, type: bytes, doc: The message in the encoding of the Raft library.}
  - name: RaftMessages
    doc: Consensus messages for one member.
    fields:
      - {name: Messages, type: "[]RaftMessage", doc: In the order of sending.}
  - name: RaftRoute
    doc: Opens an append stream.
    fields:
      - {name: Leader, type: u64, doc: Member id of the sender.}
      - {name: Follower, type: u64, doc: Member id of the receiver.}
  - name: Chunk
    doc: A part of a transfer that only the owning protocol reads.
    fields:
      - {name: Bytes, type: bytes, doc: The next bytes.}
  - name: Receipt
    doc: Confirms a complete transfer.
    fields:
      - {name: Length, type: u64, doc: Number of bytes taken.}
  - name: Content
    doc: Names the files of a resource version.
    fields:
      - {name: Root, type: bytes, doc: Their digest.}
  - name: ContentQuestion
    doc: Asks what a node has.
    fields:
      - {name: Contents, type: "[]Content", doc: What is asked for.}
      - {name: Awaited, type: u64, doc: "If an upload waits, the log index that the node must have applied; otherwise 0."}
  - name: ContentStatus
    doc: What a node has of one content.
    fields:
      - {name: Ready, type: bool, doc: It is installed and verified.}
      - {name: Fault, type: string, doc: Why the node cannot store it; only for an upload that waits.}
  - name: ContentAnswer
    doc: Tells what a node has.
    fields:
      - {name: Contents, type: "[]ContentStatus", doc: In the order of the question.}
  - name: Channel
    doc: One way of the batches of a relay between two nodes.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Relay, type: string, doc: The relay.}
      - {name: Role, type: Role, doc: What the batches are.}
  - name: Stamp
    doc: The revision of a domain that a node runs.
    fields:
      - {name: Source, type: bytes, doc: Its source digest.}
      - {name: Revision, type: u64, doc: The cluster revision at which the node planned it.}
  - name: SourceLog
    doc: A sequence of records that its source can deliver again.
    fields:
      - {name: ID, type: u64, doc: The same in every process.}
      - {name: Committed, type: i64, doc: The first offset that may come again.}
      - {name: Opened, type: i64, doc: "As in package ack; 0 until the release is raised to 3."}
  - name: Offer
    doc: Announces a batch, or asks what became of it.
    fields:
      - {name: Channel, type: Channel, doc: Its way.}
      - {name: Stamp, type: Stamp, doc: What the sender runs.}
      - {name: Sender, type: u64, doc: Higher for a later sender of the process.}
      - {name: Sequence, type: u64, doc: Higher for a later batch of the sender.}
      - {name: Receiver, type: u64, doc: The receiver that the sender knows; 0 for none.}
      - {name: Registration, type: u64, doc: The number under which outcomes are reported; 0 when no row is awaited.}
      - {name: Logs, type: "[]SourceLog", doc: What the positions of the rows refer to.}
  - name: Fault
    doc: Why rows failed.
    fields:
      - {name: Code, type: string, doc: Stable code; empty for a failure without one.}
      - {name: Class, type: string, doc: How callers decide on it.}
      - {name: Message, type: string, doc: Text without values.}
      - {name: Hint, type: string, doc: Advice. Only a fault that goes to a client has this and what follows.}
      - {name: Fields, type: "[]FaultField", doc: Its subject.}
      - {name: Causes, type: "[]Fault", doc: What led to it.}
  - name: FaultField
    doc: One subject field of a failure.
    fields:
      - {name: Name, type: string, doc: Its name.}
      - {name: Value, type: string, doc: Never a value of a row.}
  - name: Verdict
    doc: Answers an offer or its cancellation.
    fields:
      - {name: Standing, type: Standing, doc: How far the batch has come.}
      - {name: Receiver, type: u64, doc: The present receiver.}
      - {name: Epoch, type: u64, doc: Its process.}
      - {name: Fault, type: "?Fault", doc: Why the batch is refused.}
  - name: FailedRows
    doc: Rows with one kind of failure.
    fields:
      - {name: Fault, type: Fault, doc: The failure of the first of them.}
      - {name: Rows, type: bytes, doc: One bit for each awaited row.}
  - name: Outcomes
    doc: Everything that is known of the awaited rows of one batch. It may be told again.
    fields:
      - {name: Registration, type: u64, doc: The batch.}
      - {name: Succeeded, type: bytes, doc: One bit for each awaited row.}
      - {name: Failed, type: "[]FailedRows", doc: The failures.}
  - name: Report
    doc: Tells a sender what became of its rows.
    fields:
      - {name: Epoch, type: u64, doc: The process that registered them.}
      - {name: Outcomes, type: "[]Outcomes", doc: The batches with news.}
      - {name: Held, type: "[]u64", doc: The registrations that still have open rows.}
  - name: AbandonedRows
    doc: Rows for which nobody waits any more.
    fields:
      - {name: Registration, type: u64, doc: The batch.}
      - {name: Rows, type: bytes, doc: One bit for each awaited row; empty for all.}
  - name: ReportAnswer
    doc: Confirms a report.
    fields:
      - {name: Abandoned, type: "[]AbandonedRows", doc: Of the batches that are held.}
      - {name: Hurried, type: "[]u64", doc: The registrations whose rows are to wait for no flush or commit any more.}
  - name: Interests
    doc: All relays that sessions of a process subscribe to.
    fields:
      - {name: Version, type: u64, doc: Higher for a later list of the process.}
      - {name: Channels, type: "[]Channel", doc: The relays.}
  - name: Passage
    doc: A channel that a barrier has passed.
    fields:
      - {name: Channel, type: Channel, doc: The relay and the role.}
      - {name: From, type: string, doc: The sending node.}
      - {name: To, type: string, doc: The receiving node.}
  - name: ListenerReading
    doc: How far in time an endpoint has come on one node.
    fields:
      - {name: Ingestor, type: string, doc: Its name.}
      - {name: Node, type: string, doc: The cluster node.}
      - {name: Latest, type: i64, doc: The latest time that it has read.}
      - {name: Mark, type: i64, doc: Its watermark.}
      - {name: Busy, type: bool, doc: It may still bring rows from before the times of other nodes.}
  - name: SourceReading
    doc: What a source tells a join.
    fields:
      - {name: Progress, type: ListenerReading, doc: How far in time it has come.}
      - {name: Listens, type: bool, doc: Other nodes run the same ingestor.}
      - {name: Silence, type: i64, doc: The domain time for which it has run without a row; 0 while it has records to read.}
      - {name: Lag, type: i64, doc: The age of the time that it has caught up with; negative without one.}
  - name: SourceLatest
    doc: The latest time that an ingestor is known to have read.
    fields:
      - {name: Ingestor, type: i64, doc: The hash of its name.}
      - {name: Latest, type: i64, doc: The time.}
  - name: SourcePause
    doc: Tells which sources of a side are too far ahead.
    fields:
      - {name: Above, type: i64, doc: The watermark above which a source pauses.}
      - {name: Awaited, type: string, doc: "The slowest ingestor, which goes on in any case."}
  - name: SideProbe
    doc: What a join tells the sources of one side, and learns of them.
    fields:
      - {name: Join, type: string, doc: "The join that asks, with its partition."}
      - {name: Side, type: u8, doc: "0 for the left side, 1 for the right."}
      - {name: Resume, type: "[]SourceLatest", doc: The times from which sources go on that have started anew.}
      - {name: Pause, type: "?SourcePause", doc: "With it, the barrier waits for no rows."}
      - {name: Readings, type: "[]SourceReading", doc: The sources so far.}
      - {name: Behind, type: bool, doc: A step on the way still owes rows whose sources have settled them.}
  - name: Barrier
    doc: What a window processor or a join learns on the way from its sources.
    fields:
      - {name: Window, type: string, doc: The processor that asks.}
      - {name: Aligned, type: bool, doc: It asks for the watermark.}
      - {name: Mark, type: i64, doc: The smallest watermark of the sources so far.}
      - {name: Held, type: i64, doc: The earliest time of what nodes on the way retain.}
      - {name: Floor, type: i64, doc: The time before which an idle source holds nobody back.}
      - {name: Listeners, type: "[]ListenerReading", doc: The endpoints so far.}
      - {name: Passed, type: "[]Passage", doc: The channels so far.}
      - {name: Side, type: "?SideProbe", doc: Present if a join asks.}
  - name: Probe
    doc: Asks the sender of a channel to send a barrier through all that lies before it.
    fields:
      - {name: Channel, type: Channel, doc: The channel.}
      - {name: Number, type: u64, doc: The same in every repetition of the question.}
      - {name: Barrier, type: Barrier, doc: What is known so far.}
  - name: ProbeAnswer
    doc: Tells whether a barrier has arrived.
    fields:
      - {name: Barrier, type: "?Barrier", doc: Absent while it is on its way.}
  - name: SourceProgress
    doc: What windows on other nodes need of an ingestor.
    fields:
      - {name: Ingestor, type: string, doc: Its name.}
      - {name: Run, type: u64, doc: Differs for each of its starts.}
      - {name: Started, type: bool, doc: It has come far enough to deliver.}
      - {name: Stalled, type: i64, doc: The domain time that this run has been stalled for.}
      - {name: Latest, type: i64, doc: "The latest time that it has read. In a question, the time from which it shall go on."}
      - {name: Snapshot, type: u64, doc: "The number of its first snapshot that is not complete: 1 at the beginning, and N + 1 for rewind N. 0 for a source without snapshots."}
  - name: Progresses
    doc: Asks for the progress of ingestors, and answers for those that run.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Sources, type: "[]SourceProgress", doc: The ingestors.}
  - name: BranchQuestion
    doc: Asks when concrete branches were last ingested.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Branch, type: string, doc: The declared branch.}
      - {name: Keys, type: "[]Chunk", doc: The encoded keys.}
  - name: BranchAnswer
    doc: Tells when concrete branches were last ingested.
    fields:
      - {name: Times, type: "[]i64", doc: In the order of the question; the smallest number for an unknown branch.}
  - name: Subject
    doc: Names a domain.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Topic, type: Topic, doc: Only for a reading.}
  - name: Moves
    doc: Tells how much a domain has moved on a node.
    fields:
      - {name: Count, type: u64, doc: It stands still while no row goes from one task to another.}
  - name: Roll
    doc: A heartbeat of the leader.
    fields:
      - {name: Term, type: u64, doc: The term of the leader.}
      - {name: Current, type: u64, doc: The incarnation of the node on which every domain has been installed; 0 for none.}
  - name: Attendance
    doc: Answers a heartbeat.
    fields:
      - {name: Run, type: u64, doc: The incarnation; it differs for each process.}
      - {name: Arrivals, type: u64, doc: It grows when the content of a resource arrives.}
      - {name: Stuck, type: "[]string", doc: The replicas that have stored none of this node's writes for the unavailability interval.}
  - name: Frontier
    doc: How far the clock of a paced domain has come.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Started, type: i64, doc: "The UTC of its START in the committed mapping, in Unix nanoseconds. It names the clock."}
      - {name: Elapsed, type: i64, doc: The nanoseconds of UTC since then. The mapping turns them into domain time.}
  - name: ClockProgress
    doc: The clocks of the leader.
    fields:
      - {name: Term, type: u64, doc: The term of the leader.}
      - {name: Frontiers, type: "[]Frontier", doc: One for each paced domain that runs.}
  - name: ClockReceipt
    doc: Confirms that progress was checked against the leader and the clocks that the node knows.
    fields:
      - {name: Followed, type: u64, doc: The clocks that it counted for.}
  - name: Pause
    doc: What a pause engages.
    fields:
      - {name: Number, type: u64, doc: With the leader and its term it names the pause.}
      - {name: Whole, type: bool, doc: The domain pauses.}
      - {name: Relays, type: "[]string", doc: Otherwise the gates that close.}
      - {name: Entities, type: "[]string", doc: The affected nodes.}
      - {name: Forced, type: "[]string", doc: The emitters that do not drain.}
      - {name: Handoff, type: bool, doc: "Steps get another owner, so sources wait whatever their ON QUIESCE says."}
      - {name: Limit, type: i64, doc: Nanoseconds that the pause may last; 0 for the time of an alteration.}
      - {name: Reset, type: string, doc: The WASM processor that must start fresh guests before its reset; empty for none.}
      - {name: Branch, type: bytes, doc: As in record.Reset.}
      - {name: Cut, type: bool, doc: "It is for a backup, and waits for no emitter that is stuck."}
  - name: Order
    doc: A request of the leader. Its repetitions ask how far the node has come.
    fields:
      - {name: Term, type: u64, doc: The term of the leader.}
      - {name: Number, type: u64, doc: Higher for a later request of the term; the same in every repetition.}
      - {name: Duty, type: Duty, doc: What to do.}
      - {name: Domain, type: string, doc: The domain.}
      - {name: Index, type: u64, doc: The log index that the node must have applied.}
      - {name: Base, type: u64, doc: The revision of the domain that the leader sees; 0 for a dropped one.}
      - {name: Pause, type: Pause, doc: For the requests about a pause.}
      - {name: Met, type: u64, doc: The number of the last wait at the barrier that all nodes have come to.}
      - {name: Busy, type: bool, doc: Whether any node was busy at it.}
      - {name: Detach, type: bool, doc: "The node must finish without the others. Set only for a node that has named a phase."}
  - name: Handover
    doc: The rows that a forced emitter left.
    fields:
      - {name: Emitter, type: string, doc: Its name.}
      - {name: Rows, type: u64, doc: They went to the successor.}
      - {name: Unconfirmed, type: u64, doc: They were sent to the old sink.}
      - {name: From, type: i64, doc: The earliest ingestion time of those.}
      - {name: To, type: i64, doc: The latest one.}
      - {name: Dropped, type: u64, doc: The successor does not read their relay.}
      - {name: Undelivered, type: u64, doc: A NO_ACK sink took them without a confirmation.}
  - name: Compliance
    doc: The status of a request.
    fields:
      - {name: Run, type: u64, doc: As in Attendance.}
      - {name: Stage, type: Stage, doc: How far the node has come.}
      - {name: Meeting, type: u64, doc: How often it has waited at the barrier.}
      - {name: Busy, type: bool, doc: What it says there.}
      - {name: Waited, type: bool, doc: It has left a wait because its time was over or it was detached.}
      - {name: Widened, type: bool, doc: The domain was rebuilt in place of a narrower change.}
      - {name: Outcome, type: bytes, doc: A record.Outcome with the faults; empty without any.}
      - {name: State, type: u8, doc: That of a pause.}
      - {name: Handovers, type: "[]Handover", doc: Those of a pause.}
      - {name: Phase, type: string, doc: "The state of machine drain in which it waits."}
      - {name: Compiling, type: bool, doc: "It waits for the compilation of a guest, and has changed nothing yet."}
  - name: Departure
    doc: Asks the leader to move the work of the sender, which stops. Its repetitions ask how far that has come.
    fields:
      - {name: Budget, type: i64, doc: Nanoseconds for which the sender still waits.}
  - name: DepartureStatus
    doc: Answers a departure.
    fields:
      - {name: Done, type: bool, doc: The leader moves nothing more.}
      - {name: Failed, type: bool, doc: A move has failed.}
      - {name: Account, type: "[]string", doc: "The moves with their results, for the log of the sender."}
  - name: Question
    doc: Asks a node for the answer to a statement that reads. The asking node has checked the right.
    fields:
      - {name: Domain, type: string, doc: The selected domain.}
      - {name: Statement, type: bytes, doc: A statement.Statement.}
  - name: EdgeReading
    doc: The traffic of one edge of a node.
    fields:
      - {name: Relay, type: string, doc: The other end.}
      - {name: Sent, type: bool, doc: The direction.}
      - {name: Flow, type: bytes, doc: A checkpoint.Flow; empty for the topic TRAFFIC.}
      - {name: Rows, type: u64, doc: Only for that topic.}
      - {name: Bytes, type: u64, doc: Likewise.}
  - name: NodeReading
    doc: What one node of a graph has done on a cluster node.
    fields:
      - {name: Kind, type: u8, doc: Its revision.NodeKind.}
      - {name: Name, type: string, doc: Its name.}
      - {name: MessageErrors, type: u64, doc: Since its start.}
      - {name: GeneralErrors, type: u64, doc: Since its start.}
      - {name: Retained, type: u64, doc: "The rows in its state, or those that it has left on the disk of a former owner."}
      - {name: Pressed, type: bool, doc: Memory pressure pauses it.}
      - {name: Edges, type: "[]EdgeReading", doc: Its traffic.}
      - {name: Waiting, type: u64, doc: "The rows that it has not passed on yet, those in its state aside."}
      - {name: Activity, type: "?Activity", doc: "For the topic TRAFFIC, of a step that runs on the node, and of a relay."}
      - {name: Late, type: u64, doc: The late rows of the partitions of a window. 0 for a window without partitions.}
      - {name: Skipped, type: u64, doc: The rows that REQUIRED SKIP has dropped since its start.}
      - {name: Join, type: "?JoinReading", doc: Of a join that runs on the node.}
      - {name: Window, type: "?WindowReading", doc: "For the topic TRAFFIC, of a window processor that runs on the node."}
      - {name: Lag, type: "?LagReading", doc: "For the topic TRAFFIC, of an ingestor that knows its lag."}
      - {name: Facts, type: "[]FactReading", doc: "For the topic TRAFFIC, of an ingestor."}
  - name: LagReading
    doc: How far a whole ingestor is behind its source.
    fields:
      - {name: Unit, type: LagUnit, doc: What is counted.}
      - {name: Amount, type: u64, doc: The count.}
  - name: FactReading
    doc: A line that a source adds to DESCRIBE.
    fields:
      - {name: Subject, type: string, doc: The name of the line.}
      - {name: Text, type: string, doc: The value.}
  - name: DropReading
    doc: The rows that a step has dropped on a cluster node since the last reset.
    fields:
      - {name: Kind, type: u8, doc: The revision.NodeKind of the step.}
      - {name: Name, type: string, doc: The step.}
      - {name: Rows, type: u64, doc: The count.}
      - {name: Last, type: i64, doc: The time of the last drop in Unix nanoseconds.}
  - name: WindowReading
    doc: How the partitions of a window processor stand on a cluster node.
    fields:
      - {name: Late, type: u64, doc: Late rows.}
      - {name: Watermark, type: "?i64", doc: The earliest one of a partition that has one.}
      - {name: Closes, type: "?i64", doc: The earliest watermark at which a window with rows closes.}
      - {name: Now, type: i64, doc: The domain time of the reading.}
  - name: JoinReading
    doc: How the partitions of a join stand on a cluster node.
    fields:
      - {name: Missing, type: u64, doc: Left rows without a partner.}
      - {name: Late, type: u64, doc: Late rows of both sides.}
      - {name: Waiting, type: u64, doc: Stored left rows.}
      - {name: Keys, type: u64, doc: Those of its table.}
      - {name: BufferRows, type: u64, doc: What is stored beside the newest row of each key of a table.}
      - {name: BufferBytes, type: u64, doc: Likewise.}
      - {name: Limit, type: u64, doc: The bytes above which it pauses sources; 0 for none.}
      - {name: LeftTime, type: "?i64", doc: The earliest one of a partition that has one.}
      - {name: RightTime, type: "?i64", doc: Likewise.}
      - {name: WaitsFor, type: "[]string", doc: The ingestors that the stored left rows wait for.}
      - {name: Lookup, type: "?LookupReading", doc: Of a join that asks another system.}
  - name: LookupReading
    doc: What a join has asked another system, and what it keeps of the answers.
    fields:
      - {name: Asked, type: u64, doc: Keys that got an answer.}
      - {name: Hits, type: u64, doc: Keys that were found in the cache.}
      - {name: CacheKeys, type: u64, doc: Keys in the cache.}
      - {name: CacheBytes, type: u64, doc: Its bytes.}
  - name: Wait
    doc: A batch that waits for its admission on another node, or for room on this one.
    fields:
      - {name: Channel, type: Channel, doc: Its way.}
      - {name: From, type: string, doc: The sending node.}
      - {name: To, type: string, doc: The receiving node.}
      - {name: Duration, type: i64, doc: Nanoseconds so far.}
      - {name: Reason, type: string, doc: Why it waits.}
      - {name: Branch, type: string, doc: "The concrete branch that is full, with sensitive values masked; empty for none."}
  - name: Viewer
    doc: A subscription for which its relay waits no more.
    fields:
      - {name: Name, type: string, doc: Its name.}
      - {name: Relay, type: string, doc: The relay.}
      - {name: User, type: string, doc: Its user.}
      - {name: Address, type: string, doc: That of the client.}
      - {name: Lost, type: u64, doc: Rows so far.}
  - name: Trouble
    doc: Something on a cluster node that a person on call should know.
    fields:
      - {name: Domain, type: string, doc: Its readers may see the text.}
      - {name: Text, type: string, doc: The line that people read.}
  - name: Readings
    doc: What a domain has done on a cluster node.
    fields:
      - {name: Nodes, type: "[]NodeReading", doc: The nodes with anything to tell.}
      - {name: Waits, type: "[]Wait", doc: What waits between the cluster nodes.}
      - {name: Viewers, type: "[]Viewer", doc: The slow subscriptions.}
      - {name: Absent, type: string, doc: Why the domain is not up there; empty when it is.}
      - {name: Troubles, type: "[]Trouble", doc: "Failing connections, long pauses, and rows that wait or are stranded."}
      - {name: Topic, type: Topic, doc: The one that is answered.}
      - {name: Branches, type: "[]BranchReading", doc: For TRAFFIC.}
      - {name: Errors, type: "[]ErrorReading", doc: For ERRORS.}
      - {name: Vitals, type: "?Vitals", doc: For VITALS.}
      - {name: Dropped, type: "[]DropReading", doc: For TRAFFIC and RESET_DROPPED.}
  - name: Notice
    doc: A runtime event for sessions.
    fields:
      - {name: Severity, type: u8, doc: As in package report.}
      - {name: Time, type: i64, doc: Unix nanoseconds.}
      - {name: Last, type: i64, doc: Sessions that began later do not get it; 0 for all sessions.}
      - {name: Domain, type: string, doc: The domain.}
      - {name: Code, type: string, doc: Stable code of the cause.}
      - {name: Text, type: string, doc: The line that people read.}
  - name: Notices
    doc: Events of one node.
    fields:
      - {name: Notices, type: "[]Notice", doc: Oldest first.}
  - name: PipeOpening
    doc: What the node that a client has dialled knows of it beside its frames.
    fields:
      - {name: Address, type: string, doc: The network address of the client.}
      - {name: Replaces, type: "[]string", doc: The sessions that it has lost.}
      - {name: OneRun, type: bool, doc: Its subscriptions end with the run of their relay.}
  - name: PipePiece
    doc: The next bytes of a frame of a session, or the receipt of such a piece.
    fields:
      - {name: Size, type: u64, doc: The bytes of the whole frame.}
      - {name: Bytes, type: bytes, doc: At most 1 MiB of them.}
      - {name: Receipt, type: bool, doc: "The sender has taken a piece, and has room for another."}
  - name: ClientOpening
    doc: Begins a link that carries producers or a consumer.
    fields:
      - {name: Node, type: string, doc: The node that serves their sessions.}
  - name: ClientFrame
    doc: A word about one handle, more bytes of the last word, or with neither a heartbeat.
    fields:
      - {name: Key, type: u64, doc: The handle. The serving process gives no key twice.}
      - {name: Word, type: "?ClientWord", doc: What is said.}
      - {name: Size, type: u64, doc: The bytes of the Arrow stream that belongs to the word.}
      - {name: Bytes, type: bytes, doc: "The next of them, at most 1 MiB."}
  - name: HandleOpen
    doc: Asks the owner for the terms of a step, or with a grant for a handle.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Step, type: string, doc: The ingestor or emitter.}
      - {name: User, type: string, doc: The user of the session.}
      - {name: Log, type: string, doc: The log of a producer; empty for none.}
      - {name: Epoch, type: u64, doc: Its epoch; 0 asks for a new one.}
      - {name: Grant, type: "?HandleGrant", doc: What the session has agreed to.}
  - name: HandleGrant
    doc: What a session has agreed to.
    fields:
      - {name: Contract, type: bytes, doc: That of the terms.}
      - {name: Batches, type: u64, doc: The credit in batches.}
      - {name: Bytes, type: u64, doc: The credit in bytes.}
  - name: HandleField
    doc: One column of a client step.
    fields:
      - {name: Name, type: string, doc: Its name.}
      - {name: Type, type: datatype.Type, doc: Its type in the engine.}
      - {name: Declared, type: string, doc: Its type in NSPL.}
      - {name: Nullable, type: bool, doc: Values may be null.}
      - {name: Sensitive, type: bool, doc: It is declared SENSITIVE.}
      - {name: Document, type: bool, doc: Its texts are JSON.}
  - name: HandleTerms
    doc: Answers an open without a grant. The owner keeps nothing of it.
    fields:
      - {name: Fields, type: "[]HandleField", doc: In order.}
      - {name: Contract, type: bytes, doc: "Digest of the fields, the mode and the routes."}
      - {name: Window, type: u64, doc: Batches under way.}
      - {name: AckTimeout, type: i64, doc: Nanoseconds.}
      - {name: Backoff, type: i64, doc: Nanoseconds.}
      - {name: MaxBackoff, type: i64, doc: Nanoseconds.}
      - {name: Rows, type: u64, doc: The rows of the largest batch.}
      - {name: Bytes, type: u64, doc: The bytes of the largest batch of an emitter.}
      - {name: Admitting, type: bool, doc: A producer may submit.}
      - {name: Epoch, type: u64, doc: That of a producer with a log.}
  - name: HandleAdmission
    doc: Answers an open with a grant, and later tells a producer that its ingestor pauses or goes on.
    fields:
      - {name: Admitting, type: bool, doc: A producer may submit.}
  - name: HandleSubmit
    doc: Gives the owner a batch.
    fields:
      - {name: Batch, type: u64, doc: Its number within the handle.}
      - {name: Resumes, type: bool, doc: As in the session's Submit.}
      - {name: Offset, type: u64, doc: Likewise.}
      - {name: Lowest, type: u64, doc: Likewise.}
  - name: HandleAdmitting
    doc: Tells that a batch has its place in the window, and waits for its clearance.
    fields:
      - {name: Batch, type: u64, doc: Its number.}
  - name: HandleClear
    doc: Lets a batch enter the graph.
    fields:
      - {name: Batch, type: u64, doc: Its number.}
  - name: HandleOutcome
    doc: What became of a batch.
    fields:
      - {name: Batch, type: u64, doc: Its number.}
      - {name: Outcome, type: u8, doc: A BatchOutcome of the session.}
      - {name: Fault, type: "?Fault", doc: Why it is not completed.}
      - {name: Failed, type: bytes, doc: A bit for each row.}
  - name: HandleOutput
    doc: Gives a consumer an attempt. The fields are those of the session's Output.
    fields:
      - {name: Batch, type: u64, doc: The same for each attempt.}
      - {name: Attempt, type: u64, doc: New each time.}
      - {name: Tries, type: u32, doc: This one included.}
      - {name: Relay, type: string, doc: Where the rows came from.}
      - {name: Branch, type: bytes, doc: Digest of their branch.}
      - {name: Rows, type: u32, doc: Their number.}
      - {name: Time, type: i64, doc: Domain time in Unix nanoseconds.}
  - name: HandleSettle
    doc: Gives the verdict on an attempt.
    fields:
      - {name: Request, type: u64, doc: Its number within the handle.}
      - {name: Attempt, type: u64, doc: The attempt.}
      - {name: Verdict, type: u8, doc: A Verdict of the session.}
      - {name: Reason, type: string, doc: For a rejection.}
  - name: HandleSettled
    doc: Answers a verdict.
    fields:
      - {name: Request, type: u64, doc: Its number.}
      - {name: Settlement, type: u8, doc: A Settlement of the session.}
  - name: HandleClose
    doc: Asks the owner to end a handle.
    fields:
      - {name: Reason, type: u8, doc: A HandleEnd of the session.}
      - {name: Detach, type: bool, doc: "The serving node has ended it already, and waits for no outcome."}
  - name: HandleEnded
    doc: Is the owner's last word about a handle. It also refuses an open.
    fields:
      - {name: Reason, type: u8, doc: A HandleEnd of the session.}
      - {name: Fault, type: "?Fault", doc: Why an open is refused.}
  - name: StatePlace
    doc: Names one saved state.
    fields:
      - {name: Domain, type: string, doc: The domain.}
      - {name: Kind, type: string, doc: "The kind of its step, as people read it."}
      - {name: Name, type: string, doc: The step.}
  - name: StatePosition
    doc: Names one write of a state, and so what a copy holds after it.
    fields:
      - {name: Reign, type: u64, doc: The reign of its owner.}
      - {name: Write, type: u64, doc: It grows within the reign.}
  - name: StatePiece
    doc: Consecutive sections of one write.
    fields:
      - {name: Fingerprint, type: bytes, doc: Names the meaning of the state.}
      - {name: At, type: StatePosition, doc: The write.}
      - {name: After, type: "?StatePosition", doc: What a copy must hold to take the write; absent for one that replaces the copy.}
      - {name: Offset, type: u64, doc: The sections of the write before these.}
      - {name: Sections, type: "[]Chunk", doc: As they are stored.}
      - {name: More, type: bool, doc: Another piece follows.}
      - {name: Rewound, type: bool, doc: As in checkpoint.Header.}
      - {name: Restored, type: bool, doc: Likewise.}
  - name: StateWrite
    doc: Brings a replica a piece.
    fields:
      - {name: Place, type: StatePlace, doc: The state.}
      - {name: Base, type: u64, doc: The index at which the owner has read the replicas.}
      - {name: Piece, type: StatePiece, doc: The piece.}
  - name: StateQuestion
    doc: Asks a holder for the position of its copy, or for a piece of it.
    fields:
      - {name: Place, type: StatePlace, doc: The state.}
      - {name: Reign, type: u64, doc: That of the asking owner. The holder applies its beginning first.}
      - {name: Offset, type: u64, doc: The first section of the piece.}
  - name: StateAnswer
    doc: What a node says of its copy.
    fields:
      - {name: Verdict, type: StateVerdict, doc: How the request has ended.}
      - {name: At, type: "?StatePosition", doc: For a position; absent without a copy.}
      - {name: Doubted, type: bool, doc: The store has lost its newest writes since that position.}
  - name: Applied
    doc: How far the leader has come.
    fields:
      - {name: Index, type: u64, doc: The last entry that it has applied.}
  - name: Activity
    doc: What a step or relay is doing on a cluster node.
    fields:
      - {name: Times, type: "[]TimeReading", doc: Empty for a relay.}
      - {name: Queues, type: "[]QueueReading", doc: The inputs of a step.}
      - {name: Holds, type: "[]string", doc: "What holds an ingestor, as the label hold names it."}
      - {name: Lacks, type: "[]string", doc: The relays whose state rows wait for.}
      - {name: Connection, type: "?ConnectionReading", doc: Absent until a source or sink has tried.}
      - {name: Unattended, type: bool, doc: A client emitter has rows and no consumer.}
      - {name: Stalled, type: string, doc: Why its state takes no rows; empty when it does.}
      - {name: Subscribed, type: u64, doc: "Of a relay: the batches in the fullest queue of a BLOCKING subscription."}
      - {name: Awaiting, type: u8, doc: "Of an ingestor: the percentage of the recent time in which its source has only waited for acknowledgements."}
      - {name: PausedBy, type: "[]string", doc: The joins that pause an ingestor.}
  - name: TimeReading
    doc: The time of a task in one occupation.
    fields:
      - {name: Occupation, type: Occupation, doc: What it did.}
      - {name: Relay, type: string, doc: The full relay; empty for other occupations.}
      - {name: Total, type: i64, doc: Nanoseconds since its start.}
      - {name: Recent, type: i64, doc: Those of about the last second.}
  - name: QueueReading
    doc: One input of a step.
    fields:
      - {name: Relay, type: string, doc: The relay.}
      - {name: Batches, type: u64, doc: Those that wait.}
  - name: ConnectionReading
    doc: The link of a step to its external system.
    fields:
      - {name: Fault, type: "?Fault", doc: Absent while it works.}
      - {name: NextTry, type: "?i64", doc: Nanoseconds until then; absent when that is not known.}
  - name: BranchReading
    doc: A declared branch on a cluster node.
    fields:
      - {name: Name, type: string, doc: Its name.}
      - {name: Live, type: u64, doc: Its concrete branches.}
  - name: ErrorReading
    doc: Equal events of one step.
    fields:
      - {name: Kind, type: u8, doc: The revision.NodeKind of the step.}
      - {name: Name, type: string, doc: The step; empty for an event of the domain.}
      - {name: Event, type: string, doc: A report.Kind.}
      - {name: Severity, type: u8, doc: As in package report.}
      - {name: Fault, type: Fault, doc: "Code, text and hint."}
      - {name: Relay, type: string, doc: The target of the failing route.}
      - {name: Count, type: u64, doc: The events.}
      - {name: Rows, type: u64, doc: Their rows.}
      - {name: First, type: i64, doc: Unix nanoseconds.}
      - {name: Last, type: i64, doc: Likewise.}
  - name: Vitals
    doc: How a cluster node is.
    fields:
      - {name: Version, type: string, doc: That of its program.}
      - {name: Applied, type: u64, doc: The last entry of the log that it has applied.}
      - {name: Memory, type: u64, doc: The bytes that it uses.}
      - {name: MemoryLimit, type: u64, doc: Those that it may use.}
  - name: CutOrder
    doc: Asks a node for its part in the cut of a backup. Without a domain it only keeps what is pinned, or ends that.
    fields:
      - {name: Cut, type: string, doc: Names the cut among those of the caller.}
      - {name: Domain, type: string, doc: The domain.}
      - {name: Places, type: "[]StatePlace", doc: The states that the node saves.}
      - {name: Pin, type: bool, doc: It keeps them as they are then.}
      - {name: End, type: bool, doc: It lets go of all that it keeps for the cut.}
  - name: CutReport
    doc: Answers the order of a cut.
    fields:
      - {name: Fault, type: string, doc: Why a state is not saved; empty when all are.}
      - {name: Dropped, type: u64, doc: The records that ON QUIESCE has dropped in the present pause.}
      - {name: Rejected, type: u64, doc: The requests that it has rejected.}
      - {name: Offsets, type: "[]GroupOffset", doc: Where the consumer groups of the node stand.}
      - {name: Waiting, type: u64, doc: The rows in REQUIRED WAIT.}
      - {name: Unsent, type: u64, doc: "The rows that stuck emitters hold, and that no source or state delivers again."}
  - name: GroupOffset
    doc: Where a consumer group stands in one partition.
    fields:
      - {name: Ingestor, type: string, doc: The ingestor that reads it.}
      - {name: Partition, type: i32, doc: Its number.}
      - {name: Next, type: i64, doc: Offset of the first record that is not done; -1 when the ingestor does not know it.}
      - {name: TopicID, type: bytes, doc: Tells the topic from another one of the same name; empty when it is not known.}
      - {name: Topic, type: string, doc: Empty for the only one that the ingestor names.}
  - name: CutQuestion
    doc: Asks for a piece of a pinned state.
    fields:
      - {name: Cut, type: string, doc: As in CutOrder.}
      - {name: Place, type: StatePlace, doc: The state.}
      - {name: Offset, type: u64, doc: The first section of the piece.}
unions:
  - name: ClientWord
    doc: What the two ends of a link say about a handle.
    variants: [HandleOpen, HandleTerms, HandleAdmission, HandleSubmit, HandleAdmitting, HandleClear, HandleOutcome, HandleOutput, HandleSettle, HandleSettled, HandleClose, HandleEnded]
