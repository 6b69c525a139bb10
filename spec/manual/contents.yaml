# The pages of the manual, in the order of its index.
groups:
  - title: Guides
    pages: [server, changing, operating, expressions, development]
  - title: Nodes
    pages: [ingestor, relay, junction, deduplicator, reorderer, reingestor, window, correlator, generator, emitter]
  - title: What nodes use
    pages: [branches, codecs, hash-maps]
  - title: Brokers
    pages: [mqtt, redis]
  - title: Databases
    pages: [postgres, mysql]
  - title: Web
    pages: [http, websockets]
  - title: Recipes
    pages: [errors-per-minute, alert-once, enrich, join, dead-letters, fan-out, heartbeat, top-talkers, sessions, late-data]
