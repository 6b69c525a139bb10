# Release 1 named saved state by the numbers of functions, so later ones stand in files that sort last.
group: strings
functions:
  - {name: split, signatures: ["(STRING, STRING) -> VEC<STRING>"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The parts of the text between the delimiters; an empty delimiter leaves it whole.",
     examples: [["split('a,,b', ',')", "[\"a\",\"\",\"b\"]"]]}
  - {name: join, signatures: ["(LIST<STRING>, STRING) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The elements with the separator between them.",
     examples: [["join(split('a,b', ','), ' and ')", "\"a and b\""]]}
  - {name: concat_ws, id: ConcatWS, signatures: ["(STRING, STRING...) -> STRING"], null_rule: any, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The further arguments that are not null, with the first between them; null only if that is.",
     examples: [["concat_ws('-', 'a', nullif('', ''), 'b')", "\"a-b\""]]}
  - {name: url_decode, id: URLDecode, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Every % and two hexadecimal digits as that byte; + stays. Fails for any other % and for bytes that are no UTF-8.",
     examples: [["url_decode('a%20b%2Fc')", "\"a b/c\""]]}
  - {name: sha256, id: SHA256, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "SHA-256 of the UTF-8 bytes as 64 lower-case hexadecimal digits.",
     examples: [["sha256('a')", "\"ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb\""]]}
  - {name: hmac_sha256, id: HMACSHA256, signatures: ["(const STRING, STRING) -> STRING"], null_rule: strict, volatility: stable, contexts: [lookups], supported: true, doc: "HMAC-SHA256 of the text, in digits as sha256 gives them. It is written hmac_sha256(secret('name'), text): the key is a [secret](../manual/access.md#secrets), which the step reads when it starts."}
  - {name: lower_unicode, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Every Unicode letter to lower case, one character for one.",
     examples: [["lower_unicode('ÉTÉ')", "\"été\""]]}
  - {name: upper_unicode, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Every Unicode letter to upper case, one character for one, so that ß becomes ẞ.",
     examples: [["upper_unicode('köln')", "\"KÖLN\""]]}
