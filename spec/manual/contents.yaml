# The pages of the manual, in the order of its index.
groups:
  - title: Guides
    pages: [installing, files, server, client, changing, testing, expressions, event-time, limits]
  - title: Nodes
    pages: [ingestor, relay, junction, deduplicator, reorderer, reingestor, window, correlator, generator, emitter]
  - title: What nodes use
    pages: [branches, codecs, hash-maps]
  - title: Brokers
    pages: [kafka, mqtt, redis]
  - title: Databases
    pages: [postgres, mysql]
  - title: Web
    pages: [endpoints, http, websockets]
  - title: Recipes
    pages: [errors-per-minute, alert-once, enrich, join, dead-letters, fan-out, heartbeat, top-talkers, sessions, late-data]
  - title: Operating
    pages: [operating, store, access, cluster, upgrading, benchmarks]
  - title: For developers
    pages: [development]
