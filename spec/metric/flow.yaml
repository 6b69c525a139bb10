area: flow
doc: Records on their way through the graph.
families:
  - {name: messages_total, type: counter, label_set: Node, doc: "Records received or sent"}
  - {name: batches_total, type: counter, label_set: Node, doc: "Batches received or sent"}
  - {name: bytes_total, type: counter, label_set: Node, doc: "Logical Arrow bytes received or sent, payload bytes at ingestors"}
  - {name: messages_per_batch, type: histogram, label_set: Node, buckets: [1, 2, 5, 10, 50, 100, 500, 1000], doc: "Records of one batch"}
  - {name: delivery_latency_seconds, type: tally, label_set: Node, buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 30], doc: "Time from ingestion to this edge, of every record"}
  - {name: relay_buffer_len, type: histogram, label_set: Relay, buckets: [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024, 2048], doc: "Batches waiting in a relay channel when one was added"}
  - {name: branch_instances, type: watched, label_set: Branch, doc: "Concrete branches that are alive"}
  - {name: branch_evictions_total, type: counter, label_set: Eviction, doc: "Concrete branches evicted, once per key and node"}
  - {name: session_subscriptions, type: gauge, label_set: Subscription, doc: "Session subscriptions of a relay"}
  - {name: message_errors_total, type: counter, label_set: MessageError, doc: "Records that met their message error policy"}
  - {name: ingest_errors_total, type: counter, label_set: IngestError, doc: "Failures of an ingestor that are not tied to one record's route"}
  - {name: ingestor_held, type: gauge, label_set: Hold, doc: "1 while a pause keeps records out of the ingestor"}
  - {name: connection_ready, type: gauge, label_set: Target, doc: "1 while an ingestor or emitter is connected to its external system"}
  - {name: connection_failures_total, type: counter, label_set: Target, doc: "Times a connection to an external system was found unusable, retries included"}
  - {name: ack_pending, type: watched, label_set: Domain, doc: "Groups of source records that wait for an outcome"}
  - {name: ack_outcomes_total, type: counter, label_set: DomainOutcome, doc: "Outcomes of source records; a group of a source without acknowledgement counts once"}
  - {name: rows_lost_total, type: counter, label_set: Loss, doc: "Rows that are gone for good. Once read, only those of sources and emitters without acknowledgement and of DETACHED consumers can be lost"}
  - {name: rows_waiting_for_state, type: watched, label_set: State, doc: "Rows that REQUIRED WAIT holds in a step until the relay has a row for their branch"}
  - {name: late_rows_total, type: counter, label_set: Target, doc: "Rows older than the start of the window that counted them, and rows that missed one or all of their ALIGNED windows"}
  - {name: retained_rows_discarded_total, type: counter, label_set: Loss, doc: "Rows that windows, correlators and reorderers retained until a change, a DROP or the end of their branch discarded them"}
  - {name: state_saves_total, type: counter, label_set: DomainOutcome, doc: "Writes of node state to the store of the node, summaries aside"}
  - {name: state_saved_bytes_total, type: counter, label_set: Domain, doc: "Bytes of node state that were written, summaries aside"}
  - {name: state_save_seconds, type: histogram, label_set: Domain, buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 30], doc: "Time from the capture of node state until it is durable"}
