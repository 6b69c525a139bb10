group: context_and_identity
doc: Functions that read the execution rather than their arguments.
functions:
  - {name: now, signatures: ["() -> DATETIME"], null_rule: never, volatility: stable, contexts: [not_in_defaults], supported: true, doc: "Domain time of the execution - one instant for all rows of a batch; wall clock in an unpaced domain."}
  - {name: uuid_v4, id: UUIDV4, signatures: ["() -> STRING"], null_rule: never, volatility: volatile, contexts: [not_in_defaults], supported: true, doc: "A random UUID, lower-case and hyphenated."}
  - {name: uuid_v7, id: UUIDV7, signatures: ["() -> STRING"], null_rule: never, volatility: volatile, contexts: [not_in_defaults], supported: true, doc: "A UUID whose time part is the domain time of now(), clamped to 0 before the epoch."}
  - {name: leak_sensitive, signatures: ["(T) -> T"], null_rule: any, volatility: immutable, contexts: [everywhere], supported: true, doc: "The argument itself, no longer sensitive."}
  - {name: read_header, signatures: ["(STRING) -> STRING"], null_rule: always, volatility: stable, headers: true, contexts: [header_sources], supported: true, doc: "First value of a header of the source record; null when absent or not UTF-8. Names are case-sensitive, except in HTTP."}
  - {name: read_headers, signatures: ["(STRING) -> VEC<STRING>"], null_rule: never, volatility: stable, headers: true, contexts: [header_sources], supported: true, doc: "All values of a header of the source record in order; empty when absent."}
  - {name: write_header, signatures: ["(STRING, STRING) -> none"], null_rule: never, volatility: volatile, headers: true, contexts: [Invoke], supported: true, lowered: true, doc: "Adds a header to the emitted record; both arguments are statically non-null."}
  - {name: lookup_hash_map, signatures: ["(const STRING, scalar, const STRING) -> field"], null_rule: always, volatility: stable, contexts: [lookups], supported: true, lowered: true, doc: "A field of a hash map's record by canonical key text; the type is that of the field."}
