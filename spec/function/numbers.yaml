group: numbers
doc: Functions about numbers. A non-finite result of a float operation fails the row.
functions:
  - {name: abs, signatures: ["(N) -> N"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Magnitude; fails for the minimum of a signed integer and for non-finite floats."}
  - {name: ceil, aliases: [ceiling], signatures: ["(N) -> N"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Smallest integral value not below the argument; integers unchanged.",
     examples: [["ceil(2.1)", "3.0"]]}
  - {name: floor, signatures: ["(N) -> N"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Largest integral value not above the argument; integers unchanged."}
  - {name: round, signatures: ["(N) -> N", "(N, int) -> N"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Nearest integral value, half away from zero. A second argument keeps so many decimals, or rounds to tens and so on if it is negative. The stored value counts, and the float 2.675 is a little less than that.",
     examples: [["round(2.675, 2)", "2.67"], ["round(1250, -2)", "1300"]]}
  - {name: acos, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Arc cosine in F64.",
     examples: [["acos(1)", "0.0"]]}
  - {name: asin, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Arc sine in F64.",
     examples: [["asin(0)", "0.0"]]}
  - {name: atan, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Arc tangent in F64.",
     examples: [["atan(0)", "0.0"]]}
  - {name: cos, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Cosine in F64.",
     examples: [["cos(0)", "1.0"]]}
  - {name: tan, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Tangent in F64.",
     examples: [["tan(0)", "0.0"]]}
  - {name: exp, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "e to the power of the argument in F64.",
     examples: [["exp(0)", "1.0"]]}
  - {name: ln, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Natural logarithm in F64.",
     examples: [["ln(1)", "0.0"]]}
  - {name: sqrt, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Square root in F64.",
     examples: [["sqrt(9)", "3.0"]]}
  - {name: log, signatures: ["(num) -> F64", "(num, num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Logarithm to base 10 of the only argument, or to the base of the first of the second argument; exact for whole powers of the base.",
     examples: [["log(2, 8)", "3.0"]]}
  - {name: pow, aliases: [power], signatures: ["(num, num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "First argument to the power of the second in F64."}
