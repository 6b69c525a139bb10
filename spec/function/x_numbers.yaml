# Release 1 named saved state by the numbers of functions, so later ones stand in files that sort last.
group: numbers
functions:
  - {name: trunc, signatures: ["(N) -> N"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The number without its fraction; integers unchanged.",
     examples: [["trunc(-2.7)", "-2.0"]]}
  - {name: sign, signatures: ["(N) -> N"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "-1, 0 or 1; fails for NaN.",
     examples: [["sign(-7)", "-1"]]}
  - {name: sin, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Sine in F64.",
     examples: [["sin(0)", "0.0"]]}
  - {name: atan2, signatures: ["(num, num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Angle of the point (x, y) in F64; y comes first.",
     examples: [["atan2(0, -1)", "3.141592653589793"]]}
  - {name: log2, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "Logarithm to base 2 in F64.",
     examples: [["log2(1024)", "10.0"]]}
  - {name: greatest, signatures: ["(S...) -> S"], null_rule: all, volatility: immutable, contexts: [everywhere], supported: true, doc: "Largest argument that is not null, of any scalar type; NaN is above all numbers.",
     examples: [["greatest(1, nullif(9, 9), 3)", "3"]]}
  - {name: least, signatures: ["(S...) -> S"], null_rule: all, volatility: immutable, contexts: [everywhere], supported: true, doc: "Smallest argument that is not null, of any scalar type; NaN is above all numbers.",
     examples: [["least('tea', 'cup')", "\"cup\""]]}
  - {name: clamp, signatures: ["(N, N, N) -> N"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "The first argument, or the nearer bound where it lies outside of them. Fails for NaN, and if the lower bound is above the upper one.",
     examples: [["clamp(120, 0, 100)", "100"]]}
  - {name: is_nan, id: IsNaN, signatures: ["(num) -> BOOL"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Whether the number is NaN.",
     examples: [["is_nan('nan' AS F64)", "true"]]}
  - {name: is_finite, signatures: ["(num) -> BOOL"], null_rule: strict, volatility: immutable, contexts: [everywhere], supported: true, doc: "Whether the number is neither infinite nor NaN.",
     examples: [["is_finite('inf' AS F64)", "false"]]}
  - {name: radians, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "An angle of so many degrees in radians.",
     examples: [["radians(180)", "3.141592653589793"]]}
  - {name: degrees, signatures: ["(num) -> F64"], null_rule: strict, volatility: immutable, may_error: true, contexts: [everywhere], supported: true, doc: "An angle of so many radians in degrees.",
     examples: [["degrees(pi())", "180.0"]]}
  - {name: pi, signatures: ["() -> F64"], null_rule: never, volatility: immutable, contexts: [everywhere], supported: true, doc: "The ratio of a circle's circumference to its diameter.",
     examples: [["pi()", "3.141592653589793"]]}
