# What `value AS TYPE` does between the scalar types. The engine takes the method of every cast from here, and its
# tests hold `fails` and `loses` against it. Of the rules that name a pair, the first counts.
intro: |
  What `value AS TYPE` does, what can fail and what is lost. A null stays null, and a cast to the same type changes
  nothing. A cast that fails is a row error, `cast_failed`, which `ON MESSAGE ERROR` handles. ARRAY, VEC and JSON have no
  casts. `AS` binds tighter than any operator: write `(a + b) AS STRING`, or `CAST(a + b AS STRING)`.
  `TRY_CAST(value AS TYPE)` gives null where the cast fails.

literals: |
  `41` is an I64 and `1.5` an F64. Where another numeric type is needed, a literal takes that type if it keeps its value
  there: beside an operator, in `SET`, in `CASE` and `IF`, and in `coalesce` and `nullif`. So `amount > 1000` works for
  a U16 and for an F64. Fields and results of functions are never converted without `AS`.

  | Written | Beside | Outcome |
  | --- | --- | --- |
  | `200`, `-5`, `10 * 1024` | an integer type | fits within the range of the type |
  | `1000` | F32, F64 | fits unless the type would round it, as F32 does 16777217 |
  | `36.6` | F32 | fits if F32 gives the same digits back |
  | `1.5` | an integer type | refused |
  | `2.0` | an integer type | fits, but not in arithmetic: `n / 2.0` would divide integers |

sets:
  integers: [U8, I8, U16, I16, U32, I32, U64, I64]
  floats: [F32, F64]

methods:
  - {name: Identity, doc: gives the value itself}
  - {name: Convert, doc: converts between numbers}
  - {name: Copy, doc: keeps the bits}
  - {name: Nonzero, doc: compares a number with zero}
  - {name: Truth, doc: gives a number for a truth value}
  - {name: Format, doc: writes text}
  - {name: Parse, doc: reads text}
  - {name: Impossible, doc: fails for every value}

rules:
  - {from: [U8], to: [U16, I16, U32, I32, U64, I64, floats], method: Convert, gives: the same number}
  - {from: [I8], to: [I16, I32, I64, floats], method: Convert, gives: the same number}
  - {from: [U16], to: [U32, I32, U64, I64, floats], method: Convert, gives: the same number}
  - {from: [I16], to: [I32, I64, floats], method: Convert, gives: the same number}
  - {from: [U32], to: [U64, I64, F64], method: Convert, gives: the same number}
  - {from: [I32], to: [I64, F64], method: Convert, gives: the same number}
  - {from: [F32], to: [F64], method: Convert, gives: the same number}
  - {from: [integers], to: [integers], method: Convert, gives: the same number, fails: outside of the range of the target}
  - {from: [integers], to: [floats], method: Convert, gives: the nearest float, loses: "digits above 2^24 in F32, above 2^53 in F64"}
  - {from: [F64], to: [F32], method: Convert, gives: the nearest F32, loses: "digits after about the seventh; too large a number becomes infinite"}
  - {from: [floats], to: [integers], method: Convert, gives: the number cut toward zero, fails: "outside of the range of the target, NaN", loses: the fraction}
  - {from: [integers, floats], to: [BOOL], method: Nonzero, gives: "FALSE for zero, else TRUE", loses: the number}
  - {from: [BOOL], to: [integers, floats], method: Truth, gives: 1 or 0}
  - {from: [I64], to: [DATETIME], method: Copy, gives: "**nanoseconds** since 1970; see `from_epoch`"}
  - {from: [U64], to: [DATETIME], method: Convert, gives: nanoseconds since 1970, fails: after the year 2262}
  - {from: [integers], to: [DATETIME], method: Convert, gives: nanoseconds since 1970}
  - {from: [floats], to: [DATETIME], method: Convert, gives: nanoseconds since 1970, fails: "outside of the years 1677 to 2262, NaN", loses: the fraction}
  - {from: [DATETIME], to: [I64], method: Copy, gives: "**nanoseconds** since 1970; see `to_epoch`"}
  - {from: [DATETIME], to: [integers], method: Convert, gives: nanoseconds since 1970, fails: outside of the range of the target}
  - {from: [DATETIME], to: [floats], method: Convert, gives: nanoseconds since 1970, loses: "today, about two minutes in F32 and 256 ns in F64"}
  - {from: [BOOL, DATETIME], to: [BOOL, DATETIME], method: Impossible, gives: nothing, fails: always}
  - {from: [integers], to: [STRING], method: Format, gives: decimal digits}
  - {from: [floats], to: [STRING], method: Format, gives: "the shortest digits that give the number back, without an exponent: `1`, `2.5`, `NaN`, `inf`"}
  - {from: [BOOL], to: [STRING], method: Format, gives: "`true` or `false`"}
  - {from: [DATETIME], to: [STRING], method: Format, gives: "RFC 3339 with `+00:00` and 0, 3, 6 or 9 digits of fraction; see `format_time`"}
  - {from: [STRING], to: [integers], method: Parse, gives: the number of decimal digits with an optional sign, fails: "other text, blanks, a fraction, outside of the range"}
  - {from: [STRING], to: [floats], method: Parse, gives: "the nearest float; an exponent, `nan`, `inf` and `infinity` are read", fails: "other text, blanks", loses: "digits; too large a number becomes infinite"}
  - {from: [STRING], to: [BOOL], method: Parse, gives: "TRUE for `true`, `yes`, `on`, `1`; FALSE for `false`, `no`, `off`, `0`; in any capitals, and cut short where that is clear", fails: other text}
  - {from: [STRING], to: [DATETIME], method: Parse, gives: "the instant of RFC 3339 text with an offset; see `parse_time`", fails: "other text, outside of the years 1677 to 2262", loses: "the offset, digits below a nanosecond"}
