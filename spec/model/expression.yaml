package: model
imports: [datatype]
doc: |
  Semantic Models: what NSPL declares, without any text of it. Models are persisted through the
  control plane and never reach the data plane.
roots: [Expression]
enums:
  - name: Scope
    doc: Where a field reference reads from.
    values:
      - {name: BARE, doc: No scope written; resolved by the clause.}
      - {name: MESSAGE, doc: The working message.}
      - {name: INPUT, doc: The original input row.}
      - {name: OUTPUT, doc: The output row under construction.}
      - {name: BRANCH, doc: The key of the concrete branch.}
      - {name: LEFT, doc: The left row of a correlation.}
      - {name: RIGHT, doc: The right row of a correlation or a join.}
      - {name: METADATA, doc: Source metadata such as a Kafka offset.}
      - {name: PARTIAL_OUTPUT, doc: The unfinished output of a failed row.}
      - {name: ERROR, doc: The structured error of a failed row.}
      - {name: RELAY_STATE, doc: Materialized state of a declared relay.}
  - name: UnaryOperator
    doc: Prefix operators.
    values: [{name: NEGATE, doc: Arithmetic negation.}, {name: NOT, doc: Logical negation.}]
  - name: BinaryOperator
    doc: Infix operators; both operands have the identical type.
    values:
      - {name: ADD, doc: Sum.}
      - {name: SUBTRACT, doc: Difference.}
      - {name: MULTIPLY, doc: Product.}
      - {name: DIVIDE, doc: Quotient; truncates toward zero for integers.}
      - {name: REMAINDER, doc: Remainder with the sign of the dividend.}
      - {name: EQUAL, doc: Equality.}
      - {name: NOT_EQUAL, doc: Inequality.}
      - {name: LESS, doc: Order.}
      - {name: LESS_OR_EQUAL, doc: Order or equality.}
      - {name: GREATER, doc: Order.}
      - {name: GREATER_OR_EQUAL, doc: Order or equality.}
      - {name: AND, doc: Kleene conjunction.}
      - {name: OR, doc: Kleene disjunction.}
      - {name: CONCATENATE, doc: Two texts as one; null if either is.}
      - {name: DISTINCT, doc: Inequality in which null is a value.}
      - {name: NOT_DISTINCT, doc: Equality in which null is a value.}
structs:
  - name: IntegerLiteral
    doc: A number without fraction; its type is I64.
    fields: [{name: Value, type: i64, bound: Value, min: 0, doc: Never negative in NSPL text.}]
  - name: FloatLiteral
    doc: A number with a fraction; its type is F64.
    fields: [{name: Value, type: f64, bound: Value, min: 0, doc: Always finite.}]
  - name: StringLiteral
    doc: A text.
    fields: [{name: Value, type: string, doc: The text without quotes.}]
  - name: BoolLiteral
    doc: TRUE or FALSE.
    fields: [{name: Value, type: bool, doc: The truth value.}]
  - name: NullLiteral
    doc: NULL, typed by its position.
    fields: []
  - name: FieldReference
    doc: A read of one field.
    fields:
      - {name: Scope, type: Scope, doc: Where the field is read.}
      - {name: Relay, type: string, pattern: ident, when: {Scope: [RELAY_STATE]}, doc: "The materialized relay; only for RELAY_STATE."}
      - {name: Field, type: string, pattern: ident, doc: Field name in lower case.}
  - name: Unary
    doc: A prefix operation.
    fields: [{name: Operator, type: UnaryOperator, doc: The operation.}, {name: Operand, type: Expression, doc: Its operand.}]
  - name: Binary
    doc: An infix operation.
    fields:
      - {name: Operator, type: BinaryOperator, doc: The operation.}
      - {name: Left, type: Expression, doc: Left operand.}
      - {name: Right, type: Expression, doc: Right operand.}
  - name: Cast
    doc: An explicit conversion to a scalar type. Text becomes a float also as nan, inf or infinity, in any case and with or without a sign.
    fields: [{name: Operand, type: Expression, doc: The value.}, {name: Target, type: datatype.Kind, max: 12, doc: A scalar kind.}]
  - name: TryCast
    doc: A conversion that gives null where a Cast fails.
    fields: [{name: Operand, type: Expression, doc: The value.}, {name: Target, type: datatype.Kind, max: 12, doc: A scalar kind.}]
  - name: In
    doc: Whether a value equals one of a list.
    fields:
      - {name: Operand, type: Expression, doc: The value.}
      - {name: Items, type: "[]Expression", min: 1, doc: What it is compared with.}
      - {name: Negated, type: bool, doc: Whether it is NOT IN.}
  - name: Between
    doc: Whether a value lies between two bounds, both included.
    fields:
      - {name: Operand, type: Expression, doc: The value.}
      - {name: Low, type: Expression, doc: The lower bound.}
      - {name: High, type: Expression, doc: The upper bound.}
      - {name: Negated, type: bool, doc: Whether it is NOT BETWEEN.}
  - name: Call
    doc: A call of a built-in function.
    fields:
      - {name: Function, type: string, pattern: ident, doc: Name as written in lower case.}
      - {name: Arguments, type: "[]Expression", doc: Arguments in written order.}
  - name: JSONValue
    doc: JSON_VALUE or TRY_JSON_VALUE.
    fields:
      - {name: Document, type: Expression, doc: "A JSON, or a STRING that holds one."}
      - {name: Path, type: string, doc: Place of the value.}
      - {name: Type, type: datatype.Type, doc: Type of the value.}
      - {name: Try, type: bool, doc: Whether it gives null where the row would fail.}
  - name: UDFCall
    doc: A call of a user-defined function.
    fields:
      - {name: Function, type: string, ref: UDF, role: function, pattern: ident, doc: The function.}
      - {name: Arguments, type: "[]Expression", doc: Arguments in written order.}
  - name: ArrayLiteral
    doc: A bracketed list with at least one item.
    fields: [{name: Items, type: "[]Expression", min: 1, doc: The items.}]
  - name: If
    doc: IF with its mandatory ELSE.
    fields:
      - {name: Condition, type: Expression, doc: A BOOL.}
      - {name: Then, type: Expression, doc: Value where the condition is true.}
      - {name: Else, type: Expression, doc: Value everywhere else.}
  - name: CaseArm
    doc: One WHEN of a CASE.
    fields: [{name: When, type: Expression, doc: Condition or match value.}, {name: Then, type: Expression, doc: Result.}]
  - name: Case
    doc: Searched CASE, or simple CASE when an operand is present.
    fields:
      - {name: Operand, type: "?Expression", doc: The matched value of a simple CASE.}
      - {name: Arms, type: "[]CaseArm", min: 1, doc: At least one arm; the first match wins.}
      - {name: Else, type: "?Expression", doc: Result without a match; null when absent.}
unions:
  - name: Expression
    doc: An NSPL expression.
    variants: [IntegerLiteral, FloatLiteral, StringLiteral, BoolLiteral, NullLiteral, FieldReference, Unary, Binary, Cast, Call, UDFCall, ArrayLiteral, If, Case, TryCast, In, Between, JSONValue]
