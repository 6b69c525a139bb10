group: strings
doc: |
  Functions about text. Positions and lengths count Unicode scalar values. An integer argument of type U64
  above the I64 maximum counts as that maximum.
functions:
  - {name: lower, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "ASCII letters to lower case; lower_unicode changes the others too."}
  - {name: upper, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "ASCII letters to upper case; upper_unicode changes the others too.",
     examples: [["upper('Tea')", "\"TEA\""]]}
  - {name: trim, aliases: [btrim], signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Unicode white space removed from both ends."}
  - {name: ltrim, id: LTrim, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Unicode white space removed from the start.",
     examples: [["ltrim('  tea ')", "\"tea \""]]}
  - {name: rtrim, id: RTrim, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Unicode white space removed from the end.",
     examples: [["rtrim('  tea ')", "\"  tea\""]]}
  - {name: length, aliases: [char_length], signatures: ["(STRING) -> I64"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Number of characters."}
  - {name: bit_length, signatures: ["(STRING) -> I64"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Number of UTF-8 bytes times 8.",
     examples: [["bit_length('thé')", "32"]]}
  - {name: ascii, id: ASCII, signatures: ["(STRING) -> I64"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Code point of the first character; 0 for an empty text.",
     examples: [["ascii('A')", "65"]]}
  - {name: initcap, id: InitCap, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "First letter of every run of Unicode alphanumerics in upper case, the rest in lower case."}
  - {name: left, signatures: ["(STRING, int) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "First n characters; for a negative n all but the last |n|."}
  - {name: right, signatures: ["(STRING, int) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Last n characters; for a negative n all but the first |n|.",
     examples: [["right('teapot', 3)", "\"pot\""]]}
  - {name: substr, aliases: [substring], signatures: ["(STRING, int, int?) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Text from a position counted from 1, up to an optional length; a start below 1 counts as 1 without shortening the length."}
  - {name: concat, signatures: ["(STRING...) -> STRING"], null_rule: any, volatility: immutable, contexts: [everywhere], supported: true, doc: "The arguments joined; null counts as empty, so that the value itself is never null."}
  - {name: repeat, signatures: ["(STRING, int) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The text n times, empty for n below 1; fails when the result is above its size bound.",
     examples: [["repeat('ab', 2)", "\"abab\""]]}
  - {name: replace, signatures: ["(STRING, STRING, STRING) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "All non-overlapping occurrences replaced; an empty needle inserts before every character and at the end."}
  - {name: reverse, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Characters in reverse order.",
     examples: [["reverse('tea')", "\"aet\""]]}
  - {name: lpad, id: LPad, signatures: ["(STRING, int, STRING) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Filled on the left to n characters, or cut to its first n; an empty fill changes nothing."}
  - {name: rpad, id: RPad, signatures: ["(STRING, int, STRING) -> STRING"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Filled on the right to n characters, or cut to its first n; an empty fill changes nothing.",
     examples: [["rpad('7', 3, '.')", "\"7..\""]]}
  - {name: split_part, signatures: ["(STRING, STRING, int) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Part i, counted from 1, of the text split at a delimiter; empty when there is none."}
  - {name: strpos, id: StrPos, signatures: ["(STRING, STRING) -> I64"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Position of the first match counted from 1; 0 when absent, 1 for an empty needle."}
  - {name: translate, signatures: ["(STRING, STRING, STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Every character of the second text replaced by its counterpart in the third, or removed when there is none.",
     examples: [["translate('a-b_c', '-_', '+=')", "\"a+b=c\""]]}
  - {name: to_hex, signatures: ["(int) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Lower-case hexadecimal digits in two's complement at the width of the argument.",
     examples: [["to_hex(255)", "\"ff\""]]}
  - {name: url_encode, id: URLEncode, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Every UTF-8 byte but ASCII letters, digits and -._~ as % and two hexadecimal digits, so that the text is one segment of a path or one value of a query.",
     examples: [["url_encode('a b/c')", "\"a%20b%2Fc\""]]}
  - {name: md5, id: MD5, signatures: ["(STRING) -> STRING"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "MD5 of the UTF-8 bytes as 32 lower-case hexadecimal digits.",
     examples: [["md5('a')", "\"0cc175b9c0f1b6a831c399e269772661\""]]}
  - {name: contains, signatures: ["(STRING, STRING) -> BOOL", "(LIST<S>, S) -> BOOL"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Whether the second text occurs in the first; true for an empty one. Of a list, whether an element equals the value.",
     examples: [["contains(numbers, 8)", "true"]]}
  - {name: starts_with, signatures: ["(STRING, STRING) -> BOOL"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Whether the first text starts with the second."}
  - {name: ends_with, signatures: ["(STRING, STRING) -> BOOL"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Whether the first text ends with the second.",
     examples: [["ends_with('teapot', 'tea')", "false"]]}
