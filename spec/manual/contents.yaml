# The generator fails beyond these limits. Meet them by leaving out corner cases and repetitions, not by compressing sentences.
limits:
  words: 63000 # of the pages for users with their index, as wc -w counts them in generated/manual
  cell_words: 40 # of one table cell, on any page

# The pages for users, in the order in which they are read.
groups:
  - title: Begin here
    pages: [installing, ideas, server, sql, console, short, files, testing, changing, troubleshooting]
  - title: The steps of a graph
    pages: [ingestor, relay, junction, deduplicator, reorderer, reingestor, window, join-processor, lookups, correlator, joins, generator, wasm, inferencer, emitter]
  - title: What steps use
    pages: [types, expressions, functions, aggregates, udfs, branches, partitions, codecs, hash-maps]
  - title: What a graph promises
    pages: [delivery, event-time, limits]
  - title: Sources and sinks
    pages: [programs, endpoints, http, websockets, kafka, nats, jetstream, mqtt, rabbitmq, pulsar, sqs, redis, redis-streams, zeromq, syslog, postgres, change-capture, mysql, mongodb, clickhouse, objects, file-source, iceberg, prometheus, sentry]
  - title: Recipes
    pages: [errors-per-minute, kafka-totals, running-totals, open-amounts, webhook, opentelemetry, alert-once, enrich, join, dead-letters, fan-out, heartbeat, ranking, visits, late-data]
  - title: The terminal client
    pages: [client, scripts]
  - title: Operating
    pages: [operating, traffic, store, connections, access, cluster, machines, backup, kubernetes, upgrading, benchmarks]

# The pages for developers have an index of their own.
developers: [architecture, decisions, development, guest-interface]
