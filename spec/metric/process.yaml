area: process
doc: Bounded queues, memory and the endpoint listener of one process.
families:
  - {name: queue_length, type: watched, label_set: Queue, doc: "What a bounded queue holds now, in the unit of the queue"}
  - {name: queue_capacity, type: watched, label_set: Queue, doc: "What the queue may hold"}
  - {name: intake_requests_total, type: counter, label_set: Code, doc: "Answered requests of the HTTP endpoint listener by status code"}
  - {name: intake_in_flight, type: watched, doc: "Requests of the HTTP endpoint listener being answered"}
  - {name: intake_request_seconds, type: histogram, buckets: [0.0001, 0.0005, 0.001, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 30], doc: "Time to answer a request of the HTTP endpoint listener, backpressure included"}
  - {name: memory_limit_bytes, type: watched, doc: "Memory that the process may use"}
  - {name: memory_high_watermark_bytes, type: watched, doc: "Every ingestor and generator pauses when the memory in use reaches this"}
  - {name: memory_low_watermark_bytes, type: watched, doc: "Paused ingestors and generators resume when the memory in use has fallen to this; what client libraries hold for paused ingestors does not count"}
  - {name: memory_used_bytes, type: watched, doc: "What is compared with the watermarks: the live heap or the reservations, whichever is larger"}
  - {name: memory_reserved_bytes, type: watched, label_set: Holding, doc: "Reservations: logical bytes of what is held, summed over the process"}
  - {name: memory_pressure, type: watched, doc: "1 while memory pressure pauses an ingestor or generator"}
  - {name: memory_pressure_total, type: counter, doc: "Times memory pressure paused the ingestors and generators"}
  - {name: allocator_active_bytes, type: watched, doc: "Heap pages in use"}
  - {name: allocator_allocated_bytes, type: watched, doc: "Heap objects, live ones and those that the collector has not swept"}
  - {name: allocator_mapped_bytes, type: watched, doc: "Address space that the Go runtime mapped"}
  - {name: allocator_metadata_bytes, type: watched, doc: "What the allocator itself needs"}
  - {name: allocator_resident_bytes, type: watched, doc: "Mapped memory that was not returned to the system"}
  - {name: allocator_retained_bytes, type: watched, doc: "Mapped memory that was returned to the system"}
