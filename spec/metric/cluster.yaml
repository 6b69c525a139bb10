area: cluster
doc: The other nodes and the connections to them. A node without --interconnect-listen shows no peer.
families:
  - {name: cluster_voters, type: watched, doc: "Members that vote"}
  - {name: cluster_unavailable_members, type: watched, doc: "Members that this node counts as unavailable, or has not heard of"}
  - {name: interconnect_connections, type: watched, label_set: Pool, doc: "Connections to other nodes"}
  - {name: interconnect_exchanges, type: watched, label_set: Quota, doc: "Exchanges in flight"}
  - {name: interconnect_waiting_exchanges, type: watched, label_set: Quota, doc: "Outbound exchanges that wait for a connection or a free stream"}
  - {name: interconnect_memory_bytes, type: watched, label_set: Budget, doc: "Memory that exchanges hold"}
  - {name: interconnect_jobs, type: watched, label_set: Crew, doc: "Jobs that run or wait"}
  - {name: interconnect_refused_total, type: counter, label_set: Quota, doc: "Exchanges that their quota did not admit"}
  - {name: interconnect_resets_total, type: counter, label_set: Quota, doc: "Exchanges that this node ended because their deadline had passed or their bytes stood still"}
  - {name: interconnect_bytes_total, type: counter, label_set: Quota, doc: "Bytes of records and bodies that exchanges have sent and received; bulk, resource and snapshot are the bulk transfers"}
  - {name: interconnect_requests_total, type: counter, label_set: QuotaOutcome, doc: "Outbound requests and events that have ended in success or failure", basis: [IC-585]}
  - {name: interconnect_request_seconds, type: histogram, label_set: Quota, buckets: [0.001, 0.005, 0.025, 0.1, 0.5, 2, 10], doc: "Time from the beginning of an outbound request or event to its answer or failure"}
  - {name: interconnect_grants_total, type: counter, doc: "Batches of other nodes for which this node has reserved room"}
  - {name: interconnect_connection_failures_total, type: counter, label_set: Reason, doc: "Outbound connections that failed or were lost", basis: [IC-072]}
  - {name: interconnect_credentials_expiry_seconds, type: watched, doc: "Unix time at which the certificate of the node ends"}
  - {name: interconnect_credentials_generation, type: watched, doc: "Number of the credentials in use; it grows by one with each rotation"}
  - {name: forwarded_rows_total, type: counter, label_set: Channel, doc: "Rows that another cluster node has admitted"}
  - {name: forwarded_bytes_total, type: counter, label_set: Channel, doc: "Bytes of their encoded batches"}
  - {name: forward_wait_seconds, type: watched, label_set: Channel, doc: "How long the batch on its way has waited for its admission; 0 without one"}
  - {name: forward_awaited_batches, type: watched, doc: "Batches whose rows other cluster nodes have yet to settle"}
  - {name: stranded_rows, type: gauge, label_set: Domain, doc: "Retained rows on this cluster node's disk whose node of the graph has another owner now"}
  - {name: state_copies_missing, type: watched, label_set: Domain, doc: "Copies that the states of this cluster node's steps should have and do not"}
  - {name: state_confirm_seconds, type: histogram, label_set: Domain, buckets: [0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 30], doc: "Time from the beginning of a write of state until all holders have it"}
  - {name: state_succession_seconds, type: histogram, label_set: Domain, buckets: [0.01, 0.05, 0.1, 0.5, 1, 5, 30, 300], doc: "Time that a new owner took to fence the former one and to get the newest copy of a state"}
  - {name: failovers_total, type: counter, label_set: Domain, doc: "Nodes of a graph that this cluster node, as the leader, gave to another owner, or began anew because its store was emptied"}
  - {name: forward_oldest_awaited_seconds, type: watched, doc: "Age of the oldest of those batches; 0 without one"}
