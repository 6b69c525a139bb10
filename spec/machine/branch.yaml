machine: branch
doc: One concrete branch instance of a branch declaration on its owner.
initial: ACTIVE
states:
  - {name: ACTIVE, doc: "The key has node instances, buffers and a place in the LRU order; the first batch creates it."}
  - {name: EVICTING, doc: "TTL or LRU chose the key; no new batch is admitted into this instance."}
  - {name: EVICTED, terminal: true, doc: "Node instances, buffers, relay presence and materialized record are gone; a later batch creates a new instance."}
  - {name: STOPPED, terminal: true, doc: "The execution ended; the inventory keeps the key."}
events:
  - {name: BATCH, doc: "A batch arrives for the key."}
  - {name: TTL, doc: "The key was idle for its TTL on the clock of the domain."}
  - {name: LRU, doc: "A newer key exceeds MAX INSTANCES and this one is the least recently used."}
  - {name: DRAINED, doc: "The materialized record is withdrawn, waits are negatively acknowledged and the writer is released."}
  - {name: STOP, doc: "The execution stops or is replaced."}
transitions:
  - {from: [ACTIVE], event: BATCH, to: SAME, effect: "the deadline is armed again"}
  - {from: [ACTIVE], event: TTL, to: EVICTING, effect: "counted as an eviction with reason ttl"}
  - {from: [ACTIVE], event: LRU, to: EVICTING, effect: "counted as an eviction with reason lru"}
  - {from: [EVICTING], event: DRAINED, to: EVICTED, effect: "record withdrawn first, writer released second", basis: [EP-057]}
  - {from: [ACTIVE, EVICTING], event: STOP, to: STOPPED, effect: "not counted as an eviction"}
