# The wire contract between nodes. Every change here, other than of a doc, changes the fingerprint.
# The records are those of ../message.yaml. Hello, Welcome and Reconnect belong to the connection
# itself: they travel in every class and count against no quota.

# Raise it when the frames of runtime/interconnect change.
framing: 1
# Record packages that travel as opaque bytes, as in Raft entries. The fingerprint covers them too.
carries: [record, statement, checkpoint]

bounds:
  - {name: max_peers, value: 64, doc: The number of other nodes that a node connects to.}
  - {name: max_handshakes, value: 32, doc: "The number of concurrent TLS handshakes, half for each direction."}
  - {name: max_overlap, value: 4, doc: "The number of inbound connections for one slot of a peer: the current one, one draining for a rotation at each end, and a bootstrap exchange."}
  - {name: stream_window, value: 65536, doc: The HTTP/2 receive window of a stream in bytes.}
  - {name: connection_window, value: 262144, doc: The HTTP/2 receive window of a connection in bytes.}
  - {name: wide_stream_window, value: 1048576, doc: The receive window of a stream at the listener of a wide connection.}
  - {name: wide_connection_window, value: 4194304, doc: The receive window of a wide connection at its listener.}
  - {name: wide_frame, value: 262144, doc: The largest HTTP/2 frame that the listener of a wide connection takes.}
  - {name: kept_body, value: 262144, doc: The largest body that follows its offer at once on a kept stream.}
  - {name: max_header_bytes, value: 16384, doc: The size of the headers of a request or response.}
  - {name: max_notice_bytes, value: 8192, doc: "The size of an encoded hello, welcome, reconnect or refusal."}

timers:
  - {name: setup_deadline, value: 5s, doc: "The time for name resolution, TCP, TLS, HTTP/2 and the hello together."}
  - {name: drain_deadline, value: 10s, doc: The time that a retired connection gives its streams.}
  - {name: kept_idle, value: 50ms, doc: The time without a delivery after which a kept stream is closed.}
  - {name: ping_interval, value: 15s, doc: The silence after which a connection sends a PING.}
  - {name: ping_deadline, value: 10s, doc: The time to answer a PING.}
  - {name: first_backoff, value: 200ms, doc: The pause after a connection failed. It doubles with each further failure.}
  - {name: last_backoff, value: 5s, doc: The longest pause between connection attempts.}
  - {name: watch_interval, value: 1s, doc: The time between two reads of the credential files.}

# A crew encodes and decodes. A job beyond workers + waiting is refused.
crews:
  - {name: management, workers: 2, waiting: 256}
  - {name: commands, workers: 2, waiting: 128}
  - {name: relay, workers: 4, waiting: 128}
  - {name: bulk, workers: 2, waiting: 32}
  - {name: state, workers: 2, waiting: 256}

# 256 MiB in all, and 64 MiB for copies of state, which batches wait for.
# Incoming requests and frames cannot use the reserve, so that a full receiver can still answer.
budgets:
  - {name: management, kib: 8192}
  - {name: liveness, kib: 512}
  - {name: discovery, kib: 2048}
  - {name: admission, kib: 2048}
  - {name: terminal, kib: 1536}
  - {name: cancellation, kib: 512}
  - {name: progress, kib: 1536}
  - {name: commands, kib: 49152, reserve_kib: 8192}
  - {name: relay, kib: 163840, reserve_kib: 1024}
  - {name: bulk, kib: 32768, reserve_kib: 1024}
  - {name: state, kib: 65536, reserve_kib: 18432}

# Connections count for each peer and direction. Those that carry rows are wide, once the release is raised.
classes:
  - {name: management, connections: 1, crew: management, limit_kib: 1024}
  - {name: commands, connections: 1, crew: commands, limit_kib: 8192}
  - {name: replication, connections: 1, crew: commands, limit_kib: 8192}
  - {name: relay, connections: 2, crew: relay, limit_kib: 32768, wide: true}
  - {name: bulk, connections: 1, crew: bulk, limit_kib: 8192, on_demand: true}
  - {name: state, connections: 1, crew: state, limit_kib: 9216, on_demand: true, wide: true}

# Streams count for each connection. Admitted exchanges count for the whole node, in each direction.
quotas:
  - {name: management, class: management, streams: 32, admitted: 256, budget: management}
  - {name: liveness, class: management, streams: 4, admitted: 192, budget: liveness}
  - {name: discovery, class: management, streams: 4, admitted: 128, budget: discovery}
  - {name: admission, class: management, streams: 8, admitted: 128, budget: admission}
  - {name: terminal, class: management, streams: 8, admitted: 128, budget: terminal}
  - {name: cancellation, class: management, streams: 4, admitted: 64, budget: cancellation}
  - {name: progress, class: management, streams: 4, admitted: 128, budget: progress}
  - {name: commands, class: commands, streams: 16, admitted: 128, budget: commands}
  - {name: replication, class: replication, streams: 6, admitted: 64, budget: commands}
  - {name: append, class: replication, streams: 2, admitted: 128, budget: commands}
  - {name: relay, class: relay, streams: 32, admitted: 512, budget: relay}
  - {name: bulk, class: bulk, streams: 1, admitted: 8, budget: bulk}
  - {name: resource, class: bulk, streams: 2, admitted: 16, budget: bulk}
  - {name: snapshot, class: bulk, streams: 1, admitted: 8, budget: bulk}
  - {name: state, class: state, streams: 32, admitted: 256, budget: state}

defaults: {deadline: 10s, progress: 5s}

# Forms and their records: event (request), request (request, answer), download (request),
# duplex (request, frame, answer), delivery (request, answer).
# With live_target, an operation fails as soon as discovery does not count its node as live.
operations:
  - name: application_health
    doc: Names the process that the caller expects, and is answered with the process that runs.
    form: request
    quota: liveness
    deadline: 1s
    limit_kib: 1
    records: [Process, Process]
  - name: gossip_exchange
    doc: Trades digests and updates with a peer or a seed.
    form: request
    quota: discovery
    deadline: 1s
    limit_kib: 64
    records: [Gossip, GossipAnswer]
  - name: raft_control
    doc: Carries heartbeats, votes and every other consensus message without log entries.
    form: event
    quota: liveness
    deadline: 1s
    limit_kib: 16
    records: [RaftMessages]
  - name: raft_append
    doc: Carries log entries to one follower in order, and its answers back.
    form: duplex
    quota: append
    deadline: 5s
    limit_kib: 8192
    records: [RaftRoute, RaftMessage, RaftMessage]
  - name: raft_snapshot
    doc: Carries a snapshot to one follower, which answers once it has all of it.
    form: duplex
    quota: snapshot
    deadline: 30s
    limit_kib: 1024
    records: [RaftMessage, Chunk, Receipt]
  - name: resource_status
    doc: Asks a node which of some contents of resources it has.
    form: request
    quota: management
    deadline: 2s
    limit_kib: 1024
    records: [ContentQuestion, ContentAnswer]
  - name: resource_archive_fetch
    doc: Fetches a content, as the length of its manifest in eight bytes, the manifest, and the bytes of its files.
    form: download
    quota: resource
    deadline: 30s
    limit_kib: 1
    records: [Content]
  - name: relay_delivery
    doc: Offers a batch to the receiver of a channel, and is answered with how far it has come.
    form: delivery
    quota: relay
    deadline: 2s
    limit_kib: 32768
    records: [Offer, Verdict]
  - name: relay_cancellation
    doc: Withdraws an offer, unless its batch is admitted.
    form: request
    quota: cancellation
    deadline: 1s
    limit_kib: 16
    records: [Offer, Verdict]
  - name: relay_report
    doc: Tells a sender the outcomes of its rows, and which are still held.
    form: request
    quota: terminal
    deadline: 5s
    limit_kib: 256
    records: [Report, ReportAnswer]
  - name: relay_interests
    doc: Tells a node which relays are subscribed to.
    form: event
    quota: management
    deadline: 2s
    limit_kib: 1024
    records: [Interests]
  - name: relay_probe
    doc: Carries a barrier upstream.
    form: request
    quota: management
    deadline: 2s
    limit_kib: 1024
    records: [Probe, ProbeAnswer]
  - name: relay_state_fetch
    doc: Fetches the materialized rows of a relay from its owner, as bodies of batches behind their lengths in four bytes.
    form: download
    quota: bulk
    deadline: 30s
    limit_kib: 16
    records: [Offer]
  - name: source_progress
    doc: Asks how far ingestors have come.
    form: request
    quota: progress
    deadline: 2s
    limit_kib: 256
    records: [Progresses, Progresses]
  - name: branch_ingestions
    doc: Asks when branches were last ingested, before they expire.
    form: request
    quota: commands
    deadline: 2s
    limit_kib: 8192
    records: [BranchQuestion, BranchAnswer]
  - name: domain_flush
    doc: Lets the tasks of a domain publish what they hold, for a node that stops.
    form: request
    quota: commands
    deadline: 5s
    limit_kib: 16
    records: [Subject, Moves]
  - name: roll_call
    doc: Is the heartbeat by which a leader tells a node that it counts on it.
    form: request
    quota: admission
    deadline: 1s
    limit_kib: 1
    records: [Roll, Attendance]
  - name: clock_progress
    doc: Tells a node how far the paced clocks of the leader have come.
    form: request
    quota: progress
    deadline: 2s
    limit_kib: 256
    records: [ClockProgress, ClockReceipt]
  - name: domain_order
    doc: Carries a request of the leader, and is answered at the next barrier, at its end, or after a while.
    form: request
    quota: commands
    deadline: 2s
    limit_kib: 8192
    records: [Order, Compliance]
  - name: domain_question
    doc: Asks the owner of a node to describe it. The answer is a record.Outcome.
    form: request
    quota: commands
    deadline: 10s
    limit_kib: 8192
    records: [Question, Chunk]
  - name: domain_readings
    doc: Asks what a domain has done on a node.
    form: request
    quota: commands
    deadline: 2s
    limit_kib: 8192
    records: [Subject, Readings]
  - name: runtime_notices
    doc: Carries events to the sessions of another node.
    form: event
    quota: management
    deadline: 2s
    limit_kib: 1024
    records: [Notices]
  - name: session_pipe
    doc: Carries the frames of a session between the node that its client has dialled and the node that serves it.
    form: duplex
    quota: relay
    deadline: 5s
    limit_kib: 1025
    live_target: true
    records: [PipeOpening, PipePiece, PipePiece]
  - name: client_producer_link
    doc: Carries all producers that one node serves for the ingestors of another.
    form: duplex
    quota: relay
    deadline: 5s
    limit_kib: 32768
    records: [ClientOpening, ClientFrame, ClientFrame]
  - name: client_consumer_stream
    doc: Carries one consumer between the node that serves its session and the owner of its emitter.
    form: duplex
    quota: relay
    deadline: 5s
    limit_kib: 32768
    records: [ClientOpening, ClientFrame, ClientFrame]
  - name: stopping_node_drain
    doc: Asks the leader to move the work of the authenticated node, and is answered at the end of that, or after a while.
    form: request
    quota: commands
    deadline: 2s
    limit_kib: 8192
    records: [Departure, DepartureStatus]
  - name: state_reign
    doc: Asks the leader to propose a record.BeginReign, record.SetHolders or record.FinishRewind of the caller, and is answered once that is applied.
    form: request
    quota: commands
    deadline: 2s
    limit_kib: 16
    records: [Chunk, Applied]
  - name: state_position
    doc: Fences the former owner of a state, and asks what the copy of a holder has.
    form: request
    quota: state
    deadline: 2s
    limit_kib: 16
    records: [StateQuestion, StateAnswer]
  - name: state_write
    doc: Brings a replica one piece of a write.
    form: request
    quota: state
    deadline: 10s
    limit_kib: 9216
    records: [StateWrite, StateAnswer]
  - name: state_fetch
    doc: Asks a holder for one piece of its copy.
    form: request
    quota: state
    deadline: 10s
    limit_kib: 9216
    records: [StateQuestion, StatePiece]
  - name: backup_cut
    doc: Has a node save some states and pin them for the caller, or let them go.
    form: request
    quota: state
    deadline: 30s
    limit_kib: 1024
    records: [CutOrder, CutReport]
  - name: backup_fetch
    doc: Asks for one piece of a pinned state.
    form: request
    quota: state
    deadline: 10s
    limit_kib: 9216
    records: [CutQuestion, StatePiece]
