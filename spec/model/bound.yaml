# The largest numbers that statements may hold. Every numeric field below a statement names one of these bounds,
# or generation fails. A bound without `most` is the range of the field's type. Bounds are no part of a fingerprint.
# Those of CONFIG values stand with the settings in spec/connector/client.yaml.
package: statement
bounds:
  - {name: Span, subject: a duration, most: 9214819200000000000, text: 292y, doc: "Every duration: timeouts, intervals, TTL, MAX TIME, windows, PERIOD and SKEW."}
  - {name: Size, subject: a size, most: 8070450532247928832, text: 7EiB, doc: "Every size of a batch or buffer. Nothing is allocated in advance; the memory budget bounds what is held."}
  - {name: Count, subject: a count, most: 9223372036854775807, doc: "CAPACITY, PARALLEL MAX, MAX BATCH, and the MESSAGES and LIMIT of a window. Nothing is allocated in advance."}
  - {name: Instances, subject: INSTANCES, most: 1024, doc: Each instance of a source has its own goroutine and its own subscription or connections.}
  - {name: Partitions, subject: PARTITIONS, most: 1024, doc: Each partition of a step has its own goroutine and its own saved state.}
  - {name: Requests, subject: PARALLEL MAX of a lookup, most: 1024, doc: Each request in flight has its own goroutine and its own connection.}
  - {name: Elements, subject: the number of elements, most: 2097152, doc: "An ARRAY with all its dimensions multiplied, or an axis of a tensor. A null ARRAY takes as much memory as any other."}
  - {name: Buckets, subject: the buckets of a histogram, most: 65536, doc: Every window of every branch holds them.}
  - {name: Overlap, subject: the ALIGNED windows that cover one row, most: 100000, doc: "WIDTH divided by STEP. A single row is emitted in so many windows."}
  - {name: TimeRate, subject: TIME RATE, most: 1000000000000000000, doc: The speed of a paced clock.}
  - {name: SampleRate, subject: SAMPLE RATE, most: 1, doc: The share of batches that a subscription keeps.}
  - {name: ClientBatch, subject: MAX MESSAGES, most: 65536, doc: The records of a BATCH.}
  - {name: GuestMemory, subject: MAX MEMORY, most: 4294967296, text: 4GiB, doc: What a WASM module can address.}
  - {name: SourceQuality, subject: QOS of a source, most: 1, doc: MQTT sources take no exactly-once delivery.}
  - {name: SinkQuality, subject: QOS of a sink, most: 2, doc: The highest level of MQTT.}
  - {name: Places, subject: the places of DECIMAL, most: 18, doc: An I64 has no more digits.}
  - {name: Compared, subject: a number that is only compared, doc: "VERSION, RANK, OPERATION, MAX FUEL and MAX INSTANCES of a branch."}
  - {name: Value, subject: a literal, doc: "Numbers in expressions and the instants of START AT and REWIND."}
