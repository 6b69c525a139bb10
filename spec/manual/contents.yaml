# The pages of the manual, in the order in which they are read.
groups:
  - title: Begin here
    pages: [installing, ideas, server, console, short, files, testing, changing, troubleshooting]
  - title: The steps of a graph
    pages: [ingestor, relay, junction, deduplicator, reorderer, reingestor, window, correlator, generator, wasm, inferencer, emitter]
  - title: What steps use
    pages: [expressions, functions, udfs, branches, partitions, codecs, hash-maps]
  - title: What a graph promises
    pages: [delivery, event-time, limits]
  - title: Sources and sinks
    pages: [programs, endpoints, http, websockets, kafka, nats, jetstream, mqtt, rabbitmq, pulsar, sqs, redis, redis-streams, zeromq, syslog, postgres, mysql, mongodb, clickhouse, objects, iceberg, prometheus, sentry]
  - title: Recipes
    pages: [errors-per-minute, kafka-totals, webhook, alert-once, enrich, join, dead-letters, fan-out, heartbeat, ranking, visits, late-data]
  - title: The terminal client
    pages: [client, scripts]
  - title: Operating
    pages: [operating, traffic, store, connections, access, cluster, machines, backup, kubernetes, upgrading, benchmarks]
  - title: For developers
    pages: [guest-interface, architecture, development]
