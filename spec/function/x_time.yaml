# Release 1 named saved state by the numbers of functions, so later ones stand in files that sort last.
group: time
functions:
  - {name: date_part, signatures: ["(const STRING, DATETIME, const STRING?) -> I64"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "A part of the instant on the clocks of a zone: a unit, or 'dow' (Sunday is 0), 'isodow' (Sunday is 7), 'doy' or 'isoyear'. 'week' is that of ISO 8601.",
     examples: [["date_part('hour', from_epoch(1772407800))", "23"], ["date_part('day', from_epoch(1772407800), 'Europe/Berlin')", "2"]]}
  - {name: date_trunc, signatures: ["(const STRING, DATETIME, const STRING?) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The start of the unit that holds the instant, in a zone. Weeks begin on Monday.",
     examples: [["date_trunc('month', from_epoch(1772407800), 'Europe/Berlin')", "\"2026-02-28T23:00:00+00:00\""]]}
  - {name: date_add, signatures: ["(const STRING, int, DATETIME, const STRING?) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The instant plus so many units. From 'day' on they keep the time on the clocks of the zone, and a day that the month lacks becomes its last.",
     examples: [["date_add('month', 1, parse_time('2026-01-31', '%F'))", "\"2026-02-28T00:00:00+00:00\""]]}
