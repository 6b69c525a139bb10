group: time
doc: |
  Functions about instants. A result outside of DATETIME (1677 to 2262) fails the row. Patterns, spans, units and zones are
  literals, and are checked with the statement.

  A **span** is a duration of the language in quotes, such as `'15m'` or `'1d'`. A day is 24 hours.

  A **unit** is `'year'`, `'quarter'`, `'month'`, `'week'`, `'day'`, `'hour'`, `'minute'` or `'second'`.

  A **zone** is an IANA name such as `'Europe/Berlin'`; without one, times are in UTC. Of a local time that occurs
  twice, the first counts. One that is skipped moves forward by the length of the gap.

  A **pattern** is text with these parts. `%-d` and the like write a number without its padding. Reading accepts
  numbers with or without padding, names in any capitals, and any number of blanks for a blank. What a pattern leaves
  out is taken from 1900-01-01T00:00:00.

  | Part | Meaning | Example |
  | --- | --- | --- |
  | `%Y`, `%y` | year; of two digits, 69 to 99 are 1969 to 1999 | `2000`, `00` |
  | `%m`, `%b`, `%B` | month; both names are read for either | `10`, `Oct`, `October` |
  | `%d`, `%e`, `%j` | day of the month, the same padded with a blank, day of the year | `09`, ` 9`, `283` |
  | `%a`, `%A`, `%u`, `%w` | weekday, with Sunday as 7 or 0; reading ignores it | `Mon`, `Monday`, `1`, `1` |
  | `%H`, `%I`, `%p` | hour of 24, hour of 12, half of the day | `13`, `01`, `PM` |
  | `%M`, `%S` | minute, second | `55`, `36` |
  | `%g`, `%f`, `%n` | fraction of a second with 3, 6 and 9 digits; each reads any number of digits | `120`, `120000`, `120000000` |
  | `%z`, `%:z`, `%Z` | offset, and the zone's abbreviation; each reads `-07`, `-0700`, `-07:00`, `Z`, `UT`, `UTC` and `GMT` | `-0700`, `-07:00`, `PDT` |
  | `%F` or `%x`, `%T` or `%X`, `%c` | `%Y-%m-%d`, `%H:%M:%S`, and both with a blank | `2000-10-09`, `13:55:36` |
  | `%G`, `%V`, `%U`, `%W` | ISO year, ISO week, week from Sunday, week from Monday; for writing only | `2000`, `41`, `41`, `41` |
  | `%%` | a percent sign | `%` |
functions:
  - {name: parse_time, aliases: [strptime], signatures: ["(STRING, const STRING, const STRING?) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The instant that a text gives by a pattern. The zone counts for a text without an offset. An access log has '%d/%b/%Y:%H:%M:%S %z'."}
  - {name: try_parse_time, aliases: [try_strptime], signatures: ["(STRING, const STRING, const STRING?) -> DATETIME"], null_rule: always, volatility: immutable, contexts: [everywhere], supported: true, doc: "As parse_time, but null where that fails; coalesce tries several patterns."}
  - {name: format_time, aliases: [strftime], signatures: ["(DATETIME, const STRING, const STRING?) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "The text of an instant by a pattern, in a zone."}
  - {name: time_floor, signatures: ["(DATETIME, const STRING, const STRING?) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The start of the span that holds the instant. Spans are counted from 1970-01-01T00:00 on the clocks of the zone, so '1d' gives midnight there and '7d' a Thursday."}
  - {name: time_add, signatures: ["(DATETIME, const STRING, int?) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The instant plus a span, or plus so many spans."}
  - {name: time_sub, signatures: ["(DATETIME, const STRING, int?) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The instant minus a span, or minus so many spans.",
     examples: [["time_sub(from_epoch(90), '30s')", "\"1970-01-01T00:01:00+00:00\""]]}
  - {name: time_diff, signatures: ["(DATETIME, DATETIME, const STRING) -> I64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The first instant minus the second in whole spans, cut toward zero; '1ms' gives milliseconds."}
  - {name: to_epoch, signatures: ["(DATETIME) -> I64"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Seconds since 1970-01-01T00:00Z, rounded down.",
     examples: [["to_epoch(parse_time('1970-01-02', '%F'))", "86400"]]}
  - {name: to_epoch_ms, id: ToEpochMs, signatures: ["(DATETIME) -> I64"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Milliseconds since 1970-01-01T00:00Z, rounded down."}
  - {name: from_epoch, signatures: ["(num) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The instant so many seconds after 1970-01-01T00:00Z; a float counts with the digits of its text."}
  - {name: from_epoch_ms, id: FromEpochMs, signatures: ["(num) -> DATETIME"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The instant so many milliseconds after 1970-01-01T00:00Z.",
     examples: [["from_epoch_ms(90000)", "\"1970-01-01T00:01:30+00:00\""]]}
