# The JSON that statements and the frame Plan answer with. gen/document makes the types of Go and TypeScript, and a page.
#
# A type is string, bool, int, u32, u64, i64, f64, an enum or an object; "[]T" is a list, which is never null, and "?T" may be
# null. A field with `omit` is left out while it is empty. `with` puts the fields of another object first.
doc: |
  A `Result` of a session carries one of these in its field `document`, and `FORMAT JSON` prints it. Later releases may add fields and values.
  Counters are written with all their digits. JavaScript rounds one above 2^53 (9 PB of bytes) in its sixteenth digit, which changes no rate.
roots:
  - {object: Graph, answers: SHOW GRAPH}
  - {object: Traffic, answers: SHOW TRAFFIC}
  - {object: Errors, answers: SHOW ERRORS}
  - {object: ClusterStatus, answers: SHOW CLUSTER STATUS}
  - {object: Plan, answers: the frame Plan}
  - {object: Transaction, answers: DESCRIBE TRANSACTION}
  - {object: DomainText, answers: SHOW TEXT}
enums:
  - name: EdgeKind
    doc: What passes along an edge.
    values:
      - {name: rows, doc: The rows of a route or an input.}
      - {name: error, doc: The records of an error policy.}
      - {name: timeout, doc: The rows of a correlator or join that found no partner.}
      - {name: state, doc: Reads of materialized state. They are not counted.}
      - {name: left, doc: The left input of a correlator or join.}
      - {name: right, doc: Its right input.}
  - name: QuiesceMode
    doc: What the senders of an ingestor meet during a pause.
    values:
      - {name: SUSPEND, doc: The source is not read. Its system keeps the records.}
      - {name: BUFFER, doc: Records wait in memory. A full buffer drops some.}
      - {name: DROP, doc: Records are lost.}
      - {name: REJECT, doc: Senders are told to try again.}
  - name: Reason
    doc: Why a part holds rows up.
    values:
      - {name: working, doc: It is busy with its rows.}
      - {name: slow_sink, doc: It waits for its sink or for its consumers.}
      - {name: failing_sink, doc: "Its sink fails, and it tries again."}
      - {name: missing_state, doc: "Rows wait for materialized state, or the part for its own."}
      - {name: no_consumer, doc: No program takes the batches of a client emitter.}
      - {name: pause, doc: A change or a move holds it.}
      - {name: memory_pressure, doc: Its node takes no records until memory is free.}
      - {name: subscriber, doc: A BLOCKING subscription of the relay reads too slowly.}
      - {name: network, doc: The batches of the relay wait on their way between two nodes.}
      - {name: unknown, doc: "Its node does not answer or runs a release that measures no times, or the waits form a cycle."}
      - {name: join, doc: "The buffer of the join is full, so it pauses the sources that are ahead."}
  - name: LagUnit
    doc: What the lag of a source counts.
    values:
      - {name: records, doc: "Records of Kafka, JetStream or a Redis stream."}
      - {name: bytes, doc: Bytes of the WAL of PostgreSQL.}
      - {name: files, doc: Files.}
  - name: Role
    doc: What a node is to the consensus.
    values:
      - {name: leader, doc: It decides.}
      - {name: voter, doc: It counts for the quorum.}
      - {name: learner, doc: It follows without a vote.}
  - name: Health
    doc: How the answering node sees another.
    values:
      - {name: ok, doc: It answers.}
      - {name: silent, doc: "It does not answer, and keeps its parts so far."}
      - {name: unavailable, doc: The cluster goes on without it.}
  - name: Action
    doc: What applying a text does to one thing.
    values:
      - {name: create, doc: It is new.}
      - {name: upload, doc: A resource gets a version.}
      - {name: replace, doc: It gets another definition.}
      - {name: alter, doc: The domain gets another placement.}
      - {name: drop, doc: It goes.}
      - {name: start, doc: The domain starts.}
      - {name: stop, doc: The domain stops.}
      - {name: rewind, doc: An ingestor reads its data again.}
objects:
  - name: Key
    doc: Names a definition. Two of different kinds may have one name.
    fields:
      - {name: kind, type: string, doc: "In lower case, such as relay or window processor."}
      - {name: name, type: string, doc: Its name in the domain.}

  - name: Graph
    doc: The parts of a domain and what connects them.
    fields:
      - {name: domain, type: string, doc: Its name.}
      - {name: revision, type: u64, doc: Grows whenever a definition or an owner changes. 0 for a draft.}
      - {name: status, type: string, doc: "Running, Stopped or Paused."}
      - {name: parts, type: "[]Part", doc: "Relays and steps, by kind and name."}
      - {name: edges, type: "[]Edge", doc: Each has a relay at one end.}
      - {name: branches, type: "[]Branch", doc: By name.}
  - name: Part
    doc: A relay or a step.
    with: Key
    fields:
      - {name: owners, type: "[]string", doc: "The nodes that run it: one, or all live ones for an endpoint. Empty in a draft."}
      - {name: replicas, type: "[]string", doc: The nodes that should have a copy of its state.}
      - {name: branch, type: string, omit: true, doc: The branch that it works in. Ingestors and reingestors stand outside; an emitter too.}
      - {name: connector, type: string, omit: true, doc: "The system of an ingestor or emitter, such as KAFKA."}
      - {name: on_quiesce, type: "?OnQuiesce", omit: true, doc: Of an ingestor.}
      - {name: emit_each, type: string, omit: true, doc: "The interval of a window processor with EMIT EACH, whose retained rows are its groups."}
      - {name: latest_by, type: "[]string", omit: true, doc: "The key of a window processor with LATEST BY, which retains the newest row of each key instead."}
      - {name: match, type: string, omit: true, doc: "Of a join: LATEST, ASOF, WITHIN or LOOKUP."}
      - {name: schema, type: string, omit: true, doc: Of a relay.}
      - {name: capacity, type: u64, omit: true, doc: "Of a relay: the batches that each consumer may queue for each concrete branch."}
      - {name: materialized, type: bool, omit: true, doc: The relay keeps its latest rows.}
      - {name: detached, type: bool, omit: true, doc: Sources do not wait for the step.}
      - {name: uses, type: "[]Use", doc: "The definitions and resources that it needs, directly or through others; no relays."}
      - {name: width, type: string, omit: true, doc: "What ends a window of a window processor, such as 50 MESSAGES, 1m DURATION, DAY, GAP 5m or ALL."}
      - {name: lateness, type: string, omit: true, doc: Of a window processor that follows the watermark.}
      - {name: externals, type: "[]External", omit: true, doc: What it reads or writes in another system.}
      - {name: address, type: string, omit: true, doc: "The scheme and hosts of that system, without login, path and query; or its folder. It comes from CONFIG, so only SHOW GRAPH has it, and only with the right CHANGE."}
      - {name: endpoint, type: "?Endpoint", omit: true, doc: Of an ingestor that reads one.}
  - name: External
    doc: A name in another system.
    fields:
      - {name: clause, type: string, doc: "Such as TOPIC, TABLE or LOCATION."}
      - {name: name, type: string, doc: The name. The PATH of an HTTP emitter is an expression in NSPL.}
  - name: Endpoint
    doc: Where senders reach an ingestor. The cluster status has the ports.
    fields:
      - {name: scheme, type: string, doc: "http, https, ws or wss."}
      - {name: hosts, type: "[]string", doc: Those of its vhost.}
      - {name: path, type: string, doc: Its path.}
  - name: OnQuiesce
    doc: ON QUIESCE of an ingestor.
    fields:
      - {name: mode, type: QuiesceMode, doc: The mode.}
      - {name: text, type: string, doc: The clause in NSPL.}
      - {name: may_drop, type: bool, doc: A pause can lose records.}
  - name: Use
    doc: A definition or resource that a part needs.
    with: Key
    fields:
      - {name: version, type: u64, omit: true, doc: Of a resource.}
  - name: Edge
    doc: One way between a step and a relay.
    fields:
      - {name: from, type: Key, doc: Where rows or state come from.}
      - {name: to, type: Key, doc: Where they go.}
      - {name: kind, type: EdgeKind, doc: What passes.}
  - name: Branch
    doc: A declared branch.
    fields:
      - {name: name, type: string, doc: Its name.}
      - {name: fields, type: "[]string", doc: Those of its key.}
      - {name: ttl, type: string, doc: As it was written.}
      - {name: max_instances, type: u64, omit: true, doc: Its bound.}
      - {name: partitions, type: u64, omit: true, doc: Absent for one.}

  - name: Traffic
    doc: What the parts of a domain have done. Rates are differences between two of these; a counter that falls has begun anew.
    fields:
      - {name: domain, type: string, doc: Its name.}
      - {name: revision, type: u64, doc: That of the graph.}
      - {name: status, type: string, doc: "Running, Stopped or Paused."}
      - {name: unix_millis, type: i64, doc: When the nodes were asked. Askers within 500 ms get the same reading.}
      - {name: parts, type: "[]PartTraffic", doc: In the order of the graph.}
      - {name: edges, type: "[]EdgeTraffic", doc: Those of steps with figures. Edges of several kinds between the same two parts count as one.}
      - {name: branches, type: "[]BranchTraffic", doc: Those that an answering node has counted.}
      - {name: causes, type: "[]Cause", doc: "What holds rows up, first that which slows most parts."}
      - {name: silent, type: "[]string", doc: The nodes that did not answer.}
      - {name: absent, type: "[]Absence", doc: The nodes on which the domain could not be installed.}
      - {name: dropped, type: "[]DroppedRows", omit: true, doc: "The parts that have dropped rows since RESET DROPPED ROWS, the highest count first."}
  - name: DroppedRows
    doc: The rows that a part has dropped on all nodes that answered.
    fields:
      - {name: part, type: Key, doc: "The part, which may have left the graph since."}
      - {name: rows, type: u64, doc: "Rows that were lost, or that failed without reaching a dead letter."}
      - {name: last_unix_millis, type: i64, doc: The time of the last drop.}
  - name: PartTraffic
    doc: What one part has done.
    with: Key
    fields:
      - {name: silent, type: "[]string", doc: Those of its owners that did not answer.}
      - {name: figures, type: "?Figures", doc: Null when no owner has answered.}
      - {name: queue, type: "?Queue", doc: "The fullest input of a step, or the fullest consumer of a relay. Null without one, and where that is not known."}
      - {name: times, type: "?Times", doc: "Seconds since the step started, summed over its owners. Null for a relay, a step that does not run, and on a node of release 2."}
      - {name: recent, type: "?Times", doc: "The same as shares of about the last second, on the owner that was idle least. They add up to 1."}
      - {name: connection, type: "?Connection", doc: Null until a source or sink has tried.}
      - {name: held, type: "[]string", doc: "What keeps records out of an ingestor: entity_pause, domain_pause, handoff, memory_pressure or join."}
      - {name: awaiting, type: f64, omit: true, doc: The share of about the last second in which the source of an ingestor took no records because it waited for acknowledgements.}
      - {name: paused_by, type: "[]string", omit: true, doc: The joins that pause an ingestor.}
      - {name: join, type: "?JoinTraffic", omit: true, doc: Of a join that runs.}
      - {name: window, type: "?WindowTraffic", omit: true, doc: Of a window processor that runs. Nodes of release 3 do not tell it.}
      - {name: lag, type: "?Lag", omit: true, doc: Of an ingestor. Absent while the lag is unknown.}
      - {name: facts, type: "[]SourceFact", omit: true, doc: "The lines that the source of an ingestor adds to DESCRIBE, such as the snapshot and the retained WAL."}
  - name: Lag
    doc: What the source has and the ingestor has not finished.
    fields:
      - {name: amount, type: u64, doc: The count.}
      - {name: unit, type: LagUnit, doc: What is counted.}
  - name: SourceFact
    doc: A fact about a source, for people.
    fields:
      - {name: name, type: string, doc: The name of the line in DESCRIBE.}
      - {name: text, type: string, doc: The value.}
  - name: WindowTraffic
    doc: How a window processor stands on all nodes that answered. Its times are those of the partition that is furthest behind.
    fields:
      - {name: late_rows, type: u64, doc: Rows that came behind the start of their window.}
      - {name: watermark_unix_millis, type: "?i64", doc: "Null while there is none, and for windows that follow none."}
      - {name: lag_seconds, type: "?f64", doc: How far the watermark is behind the clock of the domain.}
      - {name: closes_unix_millis, type: "?i64", doc: The watermark at which the next window closes. Null while none has rows.}
  - name: JoinTraffic
    doc: How a join stands on all nodes that answered.
    fields:
      - {name: missing_rows, type: u64, doc: Left rows that went to ON MISSING.}
      - {name: late_rows, type: u64, doc: Rows that came behind its horizon.}
      - {name: buffer_rows, type: u64, doc: "Stored rows, without the newest one of each key of its table."}
      - {name: buffer_bytes, type: u64, doc: Their size.}
      - {name: waits_for, type: "[]string", doc: The ingestors that the stored left rows wait for.}
      - {name: waiting_rows, type: u64, doc: Left rows that wait for their partner or for an answer.}
      - {name: table_keys, type: u64, doc: "The keys of the table of MATCH LATEST or ASOF, or those in the cache of a lookup."}
      - {name: left_unix_millis, type: "?i64", doc: The time that the left side has reached; null while it has none.}
      - {name: right_unix_millis, type: "?i64", doc: That of the right side.}
  - name: Figures
    doc: The counters and levels of a part on all nodes that answered.
    fields:
      - {name: rows_in, type: u64, doc: "From relays, or from the source of an ingestor. For a relay, from the steps that have figures."}
      - {name: rows_out, type: u64, doc: "To relays, or confirmed by the sink of an emitter. For a relay, the same as rows_in."}
      - {name: bytes_in, type: u64, doc: Likewise.}
      - {name: bytes_out, type: u64, doc: Likewise.}
      - {name: message_errors, type: u64, doc: "Rows that failed, under any policy, since the step started."}
      - {name: general_errors, type: u64, doc: "Other failures, such as each try of a sink."}
      - {name: waiting_rows, type: "?u64", doc: Rows that it has yet to pass on. Null on a node of release 2.}
      - {name: retained_rows, type: u64, doc: "Rows in its state, also those of a materialized relay."}
      - {name: skipped_rows, type: u64, omit: true, doc: Rows that REQUIRED SKIP has dropped since the step started.}
  - name: Queue
    doc: The batches that wait for one consumer of a relay.
    fields:
      - {name: relay, type: string, doc: The relay.}
      - {name: batches, type: u64, doc: "Of all concrete branches, so there may be more than the capacity."}
      - {name: capacity, type: u64, doc: The bound for each concrete branch.}
  - name: Times
    doc: How a step has spent its time. A wait under way counts.
    fields:
      - {name: idle, type: f64, doc: It had nothing to do.}
      - {name: working, type: f64, doc: It processed rows or saved state.}
      - {name: relay, type: f64, doc: It waited for room in a full relay.}
      - {name: sink, type: f64, doc: "It waited for its sink, for the next try, or for consumers."}
      - {name: gate, type: f64, doc: It stood at a relay that a change has closed.}
      - {name: state, type: f64, doc: It waited for its state to come from another node.}
      - {name: relays, type: "[]RelayTime", doc: The time of relay by relay.}
  - name: RelayTime
    doc: The wait at one full relay.
    fields:
      - {name: relay, type: string, doc: Its name.}
      - {name: time, type: f64, doc: "Seconds, or a share."}
  - name: Connection
    doc: The link of a step to its external system.
    fields:
      - {name: ready, type: bool, doc: It works.}
      - {name: code, type: string, omit: true, doc: Stable code of the failure.}
      - {name: error, type: string, omit: true, doc: Its text.}
      - {name: hint, type: string, omit: true, doc: What to do about it.}
      - {name: next_try_seconds, type: "?f64", omit: true, doc: From the time of the reading; 0 while a try is under way.}
  - name: EdgeTraffic
    doc: What has passed between a step and a relay. It outlasts changes and restarts.
    fields:
      - {name: from, type: Key, doc: As in the graph.}
      - {name: to, type: Key, doc: As in the graph.}
      - {name: rows, type: u64, doc: Rows.}
      - {name: bytes, type: u64, doc: Bytes of their columns.}
  - name: BranchTraffic
    doc: The concrete branches of a declared one.
    fields:
      - {name: name, type: string, doc: Its name.}
      - {name: live, type: u64, doc: On the node that has most.}
  - name: Cause
    doc: A part that holds rows up, and waits for no other part.
    fields:
      - {name: part, type: Key, doc: The part.}
      - {name: node, type: string, doc: Where it does; empty when no node owns it.}
      - {name: reason, type: Reason, doc: Why.}
      - {name: text, type: string, doc: A sentence for people.}
      - {name: slows, type: "[]Key", doc: The steps that wait because of it for over half of their time. There may be none.}
  - name: Absence
    doc: Why a domain is not up on a node.
    fields:
      - {name: node, type: string, doc: The node.}
      - {name: text, type: string, doc: The failure.}

  - name: Errors
    doc: The last 100 kinds of failures, losses and warnings of a domain on each node, since the node started.
    fields:
      - {name: domain, type: string, doc: Its name.}
      - {name: errors, type: "[]ErrorEntry", doc: The latest first.}
      - {name: silent, type: "[]string", doc: "The nodes that did not answer, or whose release keeps no errors."}
  - name: ErrorEntry
    doc: Events of one part on one node whose texts differ in numbers alone.
    fields:
      - {name: node, type: string, doc: The node.}
      - {name: part, type: "?Key", doc: Null for an event of the whole domain.}
      - {name: kind, type: string, doc: "Such as message error, general error or row loss."}
      - {name: severity, type: string, doc: "info, warning or error."}
      - {name: code, type: string, doc: Stable code; empty for an event without one.}
      - {name: count, type: u64, doc: How often it was reported.}
      - {name: rows, type: u64, doc: The rows that it concerned.}
      - {name: first_unix_millis, type: i64, doc: The first time.}
      - {name: last_unix_millis, type: i64, doc: The last time.}
      - {name: text, type: string, doc: That of a recent one. It holds no sensitive value.}
      - {name: hint, type: string, omit: true, doc: What to do about it.}
      - {name: relay, type: string, omit: true, doc: The target of the route that failed.}

  - name: ClusterStatus
    doc: The cluster as the answering node sees it.
    fields:
      - {name: cluster, type: string, doc: Its name.}
      - {name: self, type: string, doc: The answering node.}
      - {name: leader, type: "?string", doc: Null while none is known.}
      - {name: term, type: u64, doc: Grows with each election.}
      - {name: release, type: u64, doc: The release that all members have reached.}
      - {name: members, type: "[]Member", doc: By name.}
      - {name: domains, type: "[]DomainStatus", doc: By name.}
      - {name: warnings, type: "[]string", doc: Those that the user may read.}
      - {name: hidden_warnings, type: int, doc: The number of the others.}
      - {name: http, go: HTTP, type: string, doc: Where the answering node listens for posts to endpoints; empty if nowhere.}
      - {name: https, go: HTTPS, type: string, omit: true, doc: The same for vhosts with TLS.}
  - name: Member
    doc: One node.
    fields:
      - {name: name, type: string, doc: Its name.}
      - {name: address, type: string, doc: Where the other nodes reach it; empty on a single server.}
      - {name: role, type: Role, doc: What it is to the consensus.}
      - {name: health, type: Health, doc: Whether it answers.}
      - {name: silent_seconds, type: "?f64", doc: "For how long it has not; null when it does, or when that is not known."}
      - {name: cordoned, type: bool, doc: It gets no new parts.}
      - {name: draining, type: bool, doc: Its parts are being moved away.}
      - {name: parts, type: int, doc: The relays and steps that it owns in all domains. Endpoints belong to no node.}
      - {name: version, type: "?string", doc: "That of its program. This and the following are null when it has not answered, or runs release 2."}
      - {name: lag, type: "?u64", doc: The entries of the log by which it is behind the node that has applied most.}
      - {name: memory_bytes, type: "?u64", doc: What it uses.}
      - {name: memory_limit_bytes, type: "?u64", doc: What it may use.}
  - name: DomainStatus
    doc: One domain.
    fields:
      - {name: name, type: string, doc: Its name.}
      - {name: status, type: string, doc: "Running, Stopped or Paused."}
      - {name: pace, type: string, doc: PACED or UNPACED.}

  - name: Plan
    doc: What leads from a domain to the one that a text describes. Planning changes nothing.
    fields:
      - {name: base, type: string, doc: "SHA-256 in hex of the lines of SHOW CREATE DOMAIN as this user gets them, joined by line feeds; that of no text for a new domain."}
      - {name: revision, type: u64, doc: That of the graph that was compared; 0 for a new domain.}
      - {name: preparations, type: "[]string", doc: "Statements that no transaction can hold, to be run first: CREATE DOMAIN."}
      - {name: statements, type: "[]string", doc: "Those between BEGIN and COMMIT, in order. They hold the CONFIG values that the user may see."}
      - {name: difference, type: Difference, doc: What people are shown.}
      - {name: warnings, type: "[]Warning", doc: What is allowed and probably not meant.}
      - {name: graph, type: Graph, doc: The draft.}
      - {name: places, type: "[]Place", doc: Where each definition of the draft stands in the text.}
      - {name: keep, type: string, omit: true, doc: "The statement that keeps the text for SHOW TEXT, to be run last and outside of the transaction. It holds CONFIG values. Absent if the text is kept already, or cannot be."}
  - name: DomainText
    doc: A text that describes a domain as it is.
    fields:
      - {name: domain, type: string, doc: Its name.}
      - {name: text, type: string, doc: Applying it changes no definition.}
      - {name: applied, type: bool, doc: "It is the text of the last apply, with its comments. Otherwise it is the short form, without START."}
      - {name: withheld, type: bool, omit: true, doc: "The user lacks CHANGE, and so gets the short form with masked CONFIG values."}
  - name: Span
    doc: A piece of the text.
    fields:
      - {name: start, type: int, doc: Its first byte in UTF-8.}
      - {name: end, type: int, doc: The byte after it.}
      - {name: line, type: int, doc: "That of its start, from 1."}
  - name: Place
    doc: The statement that makes a definition. A short statement makes several.
    with: Key
    fields:
      - {name: span, type: Span, doc: "The statement, without its semicolon."}
  - name: Warning
    doc: A remark on the text.
    fields:
      - {name: code, type: string, doc: Stable code.}
      - {name: message, type: string, doc: Its text.}
      - {name: hint, type: string, omit: true, doc: What to do about it.}
      - {name: span, type: Span, doc: Its place.}
  - name: Difference
    doc: What applying a text does to a domain, as `nervix-cli apply` shows it.
    fields:
      - {name: domain, type: string, doc: Its name.}
      - {name: changes, type: "[]Change", doc: Empty when the domain is as the text describes it.}
      - {name: quiesce_level, go: Level, type: string, doc: "DYNAMIC, ENTITY_PAUSE or DOMAIN_PAUSE."}
      - {name: paused, type: "[]Key", doc: The parts that wait while the change is made.}
      - {name: discards, type: "[]Discard", doc: The parts whose state ends.}
      - {name: replaced, type: "[]Key", omit: true, doc: "They keep their rows, but a saved value gives way to a new one that is null in them."}
      - {name: skipped, type: "[]string", doc: The forms of the statements that are not run.}
  - name: Change
    doc: One part of a difference.
    fields:
      - {name: action, type: Action, doc: What happens.}
      - {name: kind, type: string, doc: "That of a definition, or domain."}
      - {name: name, type: string, doc: Its name.}
      - {name: note, type: string, omit: true, doc: More for people.}
      - {name: diff, type: "[]string", omit: true, doc: "The lines of the definition, each prefixed with '+ ', '- ' or two spaces. CONFIG values are masked."}
  - name: Discard
    doc: A part whose state ends.
    with: Key
    fields:
      - {name: rows, type: int, omit: true, doc: "What it retains now, where that is known."}

  - name: Transaction
    doc: A transaction with what it will do, or has done.
    fields:
      - {name: status, type: TransactionStatus, doc: Where it is in its life.}
      - {name: selected, type: "?Operation", doc: The one that OPERATION names.}
      - {name: report, type: Report, doc: The whole report.}
  - name: TransactionStatus
    doc: Where a transaction is in its life.
    fields:
      - {name: transaction, type: string, doc: Its id.}
      - {name: owner, type: string, doc: Its user.}
      - {name: domain, type: string, doc: Its domain.}
      - {name: state, type: string, doc: "OPEN, COMMITTING, COMMITTED, FAILED, REVERTED or EXPIRED."}
      - {name: age_seconds, type: i64, doc: Since BEGIN.}
      - {name: idle_seconds, type: i64, doc: Since it was last used.}
      - {name: operations, type: u64, doc: Queued statements.}
      - {name: applied, type: u64, doc: Those that have taken effect.}
      - {name: steps, type: u64, doc: The changes that they form.}
  - name: Report
    doc: The plan of a transaction, and its outcome so far.
    fields:
      - {name: complete, type: bool, doc: It could be planned.}
      - {name: reason, type: string, omit: true, doc: Why not.}
      - {name: basis, type: Basis, doc: What it was planned on.}
      - {name: level, type: string, doc: The highest planned quiesce level.}
      - {name: executed_level, go: Executed, type: "?string", doc: The highest that was used.}
      - {name: pauses, type: Impact, doc: What all steps pause.}
      - {name: discards, type: "[]RetainedRows", omit: true, doc: Retained rows that end.}
      - {name: state_ended, go: Ended, type: "[]Key", omit: true, doc: "The parts whose state a change or a START ends, also where that is keys, offsets or nothing yet."}
      - {name: incomplete, type: "[]RetainedRows", omit: true, doc: Retained rows that lack a new value.}
      - {name: partial, type: "[]RetainedRows", omit: true, doc: Groups of EMIT EACH in which a new aggregate counts from the change on.}
      - {name: empty_tables, type: "[]Key", omit: true, doc: The joins and windows whose table lacks the rows that its sources have already sent.}
      - {name: operations, type: "[]Operation", doc: In order.}
      - {name: steps, type: "[]Step", doc: In order.}
      - {name: output, type: "[]string", doc: The lines of the COMMIT.}
      - {name: errors, type: "[]Fault", doc: Why it failed.}
  - name: Basis
    doc: What a preview covers.
    fields:
      - {name: position, type: u64, doc: The queue position.}
      - {name: digest, type: string, doc: Of all that the plan rests on.}
  - name: RetainedRows
    doc: The rows in the state of a part.
    fields:
      - {name: node, type: Key, doc: The part.}
      - {name: rows, type: int, doc: Their number.}
  - name: Operation
    doc: One queued statement.
    fields:
      - {name: number, type: u64, doc: From 1.}
      - {name: summary, type: string, doc: Its form and subject.}
      - {name: step, type: u64, doc: The step that it belongs to.}
      - {name: impact, type: Impact, doc: What it does.}
  - name: Step
    doc: One change of a COMMIT.
    fields:
      - {name: number, type: u64, doc: From 1.}
      - {name: kind, type: string, doc: What kind of change it is.}
      - {name: subject, type: string, omit: true, doc: What it names.}
      - {name: first_operation, go: First, type: u64, doc: Its first operation.}
      - {name: last_operation, go: Last, type: u64, doc: Its last one.}
      - {name: outcome, type: string, doc: How far it has come.}
      - {name: planned_level, go: Level, type: string, doc: Its quiesce level.}
      - {name: executed_level, go: Executed, type: "?string", doc: The one that was used.}
      - {name: impact, type: Impact, doc: What it does.}
      - {name: before, type: Topology, doc: The concerned definitions before it.}
      - {name: after, type: Topology, doc: And after it.}
      - {name: engagements, type: "[]Engagement", doc: The pauses that it has made.}
  - name: Engagement
    doc: One pause of a step.
    fields:
      - {name: number, type: u64, doc: From 1.}
      - {name: level, type: string, doc: Its quiesce level.}
      - {name: recovery, type: bool, doc: It was made to recover the step.}
      - {name: states, type: "[]string", doc: Those that it went through.}
      - {name: gates, type: "[]Gate", doc: The closed relays.}
      - {name: ingestors, type: "[]string", doc: The held ingestors.}
      - {name: paused, type: "[]Key", doc: The parts that waited.}
      - {name: rebuilt, type: "[]Key", doc: Those that were built anew.}
      - {name: attempts, type: u64, doc: How often it was tried.}
  - name: Topology
    doc: Definitions with their relations.
    fields:
      - {name: nodes, type: "[]TopologyNode", doc: The definitions.}
      - {name: edges, type: "[]TopologyEdge", doc: The relations.}
  - name: TopologyNode
    doc: A definition in a topology.
    with: Key
    fields:
      - {name: operations, type: "?[]u32", doc: Those that concern it.}
  - name: TopologyEdge
    doc: A relation in a topology.
    fields:
      - {name: from, type: Key, doc: Where it begins.}
      - {name: to, type: Key, doc: Where it ends.}
      - {name: kind, type: string, doc: "configuration, delivery, message error, correlation timeout or materialized state."}
      - {name: path, type: string, doc: The place of the reference in its definition.}
      - {name: operations, type: "?[]u32", doc: Those that concern it.}
  - name: Gate
    doc: A relay that takes no batches during a pause.
    fields:
      - {name: relay, type: string, doc: Its name.}
      - {name: branch, type: "?string", doc: Its branch.}
      - {name: owner, type: string, doc: Its node.}
  - name: Aspect
    doc: One thing that changes in a definition.
    with: Key
    fields:
      - {name: path, type: string, doc: Its place in the definition.}
      - {name: aspect, type: string, doc: What people call it.}
      - {name: level, type: string, doc: The quiesce level that it needs.}
  - name: Impact
    doc: What a change does.
    fields:
      - {name: created, type: "[]Key", doc: New definitions.}
      - {name: dropped, type: "[]Key", doc: Those that go.}
      - {name: changed, type: "[]Aspect", doc: What changes in the others.}
      - {name: ownership_moved, go: Moved, type: "[]Key", doc: Parts that get another owner.}
      - {name: gates, type: "[]Gate", doc: The closed relays.}
      - {name: ingestors, type: "[]string", doc: The held ingestors.}
      - {name: paused, type: "[]Key", doc: The parts that wait.}
      - {name: force_flushed, go: Flushed, type: "[]Key", doc: Those whose buffers are emptied.}
      - {name: activated, type: "[]Key", doc: Those that start.}
      - {name: rebuilt, type: "[]Key", doc: Those that are built anew.}
      - {name: state_reset, go: Purged, type: "[]Key", doc: Those whose state ends.}
      - {name: https_listener_refresh, go: Refreshed, type: "[]Key", doc: The vhosts that get other certificates.}
      - {name: forced, type: "[]Key", omit: true, doc: The emitters that are replaced without a drain.}
      - {name: counted_again, go: Recounted, type: "[]Key", omit: true, doc: The steps that count or write the rows of a rewound ingestor again.}
  - name: Fault
    doc: A failure of a transaction.
    fields:
      - {name: code, type: string, doc: Stable code.}
      - {name: class, type: string, doc: Its class.}
      - {name: message, type: string, doc: Its text.}
      - {name: causes, type: "[]Fault", omit: true, doc: What led to it.}
