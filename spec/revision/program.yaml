package: revision
imports: [datatype]
doc: |
  Typed execution revisions: the complete in-memory plan that the data plane executes. A revision
  is derived from one committed schedule and holds no Model, and NSPL text only for errors to quote (Execution Plans).
roots: [Values]
enums:
  - name: RecordAttribute
    doc: What an emitted record has beside its payload and headers.
    values: [{name: KEY, doc: A STRING.}, {name: TIMESTAMP, doc: A DATETIME.}, {name: TOMBSTONE, doc: A BOOL; true drops the payload.}, {name: KEY_BASE64, doc: A STRING in Base64.}, {name: METHOD, doc: A STRING; of a request.}, {name: PATH, doc: "A STRING; of a request, or one level of that of an object."}, {name: TOPIC, doc: A STRING; of a message.}, {name: RETAIN, doc: A BOOL; of a message.}, {name: EXCHANGE, doc: "A STRING; of a message, whose TOPIC is its routing key."}]
  - name: ColumnSource
    doc: Where a program reads a column from.
    values:
      - {name: INPUT, doc: The original input batch.}
      - {name: OUTPUT, doc: "The output under construction, with its current values."}
      - {name: BRANCH, doc: Key fields of the row's concrete branch.}
      - {name: AGGREGATE, doc: Aggregate results of a window.}
      - {name: METADATA, doc: Source metadata.}
      - {name: ERROR, doc: The structured error of a failed row.}
      - {name: PARTIAL_OUTPUT, doc: "The unfinished output of a failed row, every field nullable."}
      - {name: GENERATED, doc: "What a node made of the input, such as tensors or the columns of a guest."}
      - {name: LEFT, doc: The left row of a correlation.}
      - {name: RIGHT, doc: The right row of a correlation or a join.}
      - {name: STATE, doc: "Materialized state of the declared relays, their columns in declared order."}
  - name: UnaryOperation
    doc: Operations on one column.
    values: [{name: NEGATE, doc: Arithmetic negation; overflow is a row error.}, {name: NOT, doc: Logical negation.}]
  - name: BinaryOperation
    doc: Operations on two columns of the identical type.
    values:
      - {name: ADD, doc: Sum.}
      - {name: SUBTRACT, doc: Difference.}
      - {name: MULTIPLY, doc: Product.}
      - {name: DIVIDE, doc: Quotient.}
      - {name: REMAINDER, doc: Remainder.}
      - {name: EQUAL, doc: Equality.}
      - {name: NOT_EQUAL, doc: Inequality.}
      - {name: LESS, doc: Order.}
      - {name: LESS_OR_EQUAL, doc: Order or equality.}
      - {name: GREATER, doc: Order.}
      - {name: GREATER_OR_EQUAL, doc: Order or equality.}
      - {name: AND, doc: Kleene conjunction.}
      - {name: OR, doc: Kleene disjunction.}
  - name: ScriptOperation
    doc: What a node of a script does with its operands.
    values:
      - {name: CONSTANT, doc: "Text, or Bits: an integer extended to 64 bits, the bits of an F64, or 1 for true."}
      - {name: NONE, doc: The empty option.}
      - {name: SOME, doc: The option that holds the operand.}
      - {name: LIST, doc: A new list of the operands.}
      - {name: JOIN, doc: The texts of the operands as one.}
      - {name: LOCAL, doc: The value of slot Bits.}
      - {name: ASSIGN, doc: Puts the operand into slot Bits.}
      - {name: UNWRAP, doc: "Whether the operand holds a value, which then goes into slot Bits."}
      - {name: SEQUENCE, doc: The operands in order; its value is that of the last.}
      - {name: IF, doc: "The second operand if the first is true, else the third."}
      - {name: WHILE, doc: Repeats the second operand while the first is true.}
      - {name: FOR, doc: Repeats the second operand with each element of the first in slot Bits.}
      - {name: RETURN, doc: Leaves the function with the operand.}
      - {name: CALL, doc: Calls function Bits.}
      - {name: GLOBAL, doc: "The value of function Bits, which is computed once in a call of the script."}
      - {name: METHOD, doc: Calls the method.ID Bits; a receiver is the first operand.}
      - {name: NEGATE, doc: Negation; integers wrap.}
      - {name: NOT, doc: Logical negation.}
      - {name: BINARY, doc: "The BinaryOperation Bits; integers wrap, and AND and OR stop early."}
structs:
  - name: Load
    doc: Reads a whole column.
    fields: [{name: Source, type: ColumnSource, doc: Which batch.}, {name: Column, type: u32, doc: Index in the schema of that source.}]
  - name: ConstantInteger
    doc: "A constant of any integer kind or DATETIME, in the two's complement of its width."
    fields: [{name: Bits, type: u64, doc: The value.}]
  - name: ConstantFloat
    doc: A constant of F32 or F64.
    fields: [{name: Value, type: f64, doc: The value.}]
  - name: ConstantString
    doc: A STRING constant.
    fields: [{name: Value, type: string, doc: The value.}]
  - name: ConstantBool
    doc: A BOOL constant.
    fields: [{name: Value, type: bool, doc: The value.}]
  - name: ConstantNull
    doc: A typed null.
    fields: []
  - name: UnaryStep
    doc: A prefix operation.
    fields: [{name: Operation, type: UnaryOperation, doc: The operation.}, {name: Operand, type: u32, doc: Register.}]
  - name: BinaryStep
    doc: An infix operation.
    fields: [{name: Operation, type: BinaryOperation, doc: The operation.}, {name: Left, type: u32, doc: Register.}, {name: Right, type: u32, doc: Register.}]
  - name: CastStep
    doc: "A conversion from the operand's type to the instruction's type; failure is a row error."
    fields: [{name: Operand, type: u32, doc: Register.}, {name: Try, type: bool, doc: Whether a failure gives null instead.}]
  - name: CallStep
    doc: A call of a built-in function.
    fields: [{name: Function, type: u32, doc: "function.ID"}, {name: Arguments, type: "[]u32", doc: Registers.}]
  - name: LookupStep
    doc: "A field of the record that a hash map has for the canonical text of a key; null where it has none."
    fields: [{name: HashMap, type: u32, doc: Index in HashMaps.}, {name: Key, type: u32, doc: Register of a scalar.}, {name: Field, type: u32, doc: Column of the records.}]
  - name: DocumentStep
    doc: A call of a function about JSON. Types do not tell a document from another text, so the step does.
    fields:
      - {name: Function, type: u32, doc: "function.ID"}
      - {name: Arguments, type: "[]u32", doc: Registers.}
      - {name: Documents, type: "[]u32", doc: Indexes of the arguments whose texts are documents.}
      - {name: Gives, type: bool, doc: Whether the texts of the result are documents.}
  - name: ArrayStep
    doc: "Builds an ARRAY or VEC with one element for each item, in order; null where an item is."
    fields: [{name: Items, type: "[]u32", doc: Registers of the element type.}]
  - name: ChooseArm
    doc: One arm of a conditional.
    fields: [{name: Condition, type: Block, doc: A BOOL; null counts as not matched.}, {name: Result, type: Block, doc: The value.}]
  - name: ChooseStep
    doc: |
      A conditional; the first matching arm wins. Every arm is computed for the whole batch, but a
      row error counts only in conditions that were reached and in the selected result.
      Simple CASE is lowered to equality conditions.
    fields: [{name: Arms, type: "[]ChooseArm", doc: At least one.}, {name: Otherwise, type: "?Block", doc: Null when absent.}]
  - name: ScriptNode
    doc: One node of the typed tree of a script.
    fields:
      - {name: Operation, type: ScriptOperation, doc: What it does.}
      - {name: Kind, type: datatype.Kind, doc: "The scalar in its constant or operands, also inside of options and lists. A char is a U32."}
      - {name: Line, type: u32, doc: "Its line in the code, from 1."}
      - {name: Bits, type: u64, doc: As the operation says.}
      - {name: Text, type: string, doc: A STRING constant.}
      - {name: Operands, type: "[]u32", doc: "Indexes of earlier nodes, each of which belongs to one node only."}
  - name: ScriptFunction
    doc: A function, constant or test of a script.
    fields: [{name: Slots, type: u32, doc: Number of its variables; the parameters are the first.}, {name: Body, type: u32, doc: Index of its node.}]
  - name: ScriptParameter
    doc: What a script asks of an argument.
    fields: [{name: Optional, type: bool, doc: Whether it sees a null.}]
  - name: Script
    doc: The checked code of a Roto function.
    fields:
      - {name: Name, type: string, doc: Of the UDF.}
      - {name: Nodes, type: "[]ScriptNode", doc: Of all functions.}
      - {name: Functions, type: "[]ScriptFunction", doc: In the order of the code.}
      - {name: Entry, type: u32, doc: The function that is called.}
      - {name: ByRow, type: bool, doc: "Whether it takes the values of one row, and not columns."}
      - {name: Parameters, type: "[]ScriptParameter", doc: One for each argument.}
      - {name: ReturnsOptional, type: bool, doc: Whether the result may be null.}
  - name: ScriptStep
    doc: "A call of a script. It sees only the selected rows that reach it without an error, and without a null in a required argument; all others give null."
    fields:
      - {name: Script, type: Script, doc: What is called.}
      - {name: Arguments, type: "[]u32", doc: Registers.}
      - {name: Sensitive, type: bool, doc: Whether texts that the script computes must stay out of errors.}
  - name: Instruction
    doc: Computes one register. Registers are numbered over the whole program and assigned once.
    fields:
      - {name: Register, type: u32, doc: The assigned register.}
      - {name: Type, type: datatype.Type, doc: Its exact type.}
      - {name: Nullable, type: bool, doc: Whether a value may be null without a row error.}
      - {name: Step, type: Step, doc: The operation.}
      - {name: Function, type: string, doc: "The inlined function that its row errors name; empty for none."}
  - name: Block
    doc: A straight run of instructions and the register of its value. Inner blocks may read registers of the blocks around them.
    fields: [{name: Instructions, type: "[]Instruction", doc: In order.}, {name: Result, type: u32, doc: Register of the value.}]
  - name: Predicate
    doc: A BOOL block over rows; only true keeps a row.
    fields:
      - {name: Block, type: Block, doc: The condition.}
      - {name: Fields, type: "[]string", doc: "Sorted paths that it reads, such as input.amount."}
      - {name: Text, type: string, doc: The clause as row errors quote it.}
  - name: InheritColumn
    doc: Shares an input column with the output.
    fields: [{name: Input, type: u32, doc: Input column.}, {name: Output, type: u32, doc: Output column.}]
  - name: AssignColumn
    doc: "Computes an output column; a row error keeps the row's previous value."
    fields:
      - {name: Output, type: u32, doc: Output column.}
      - {name: Value, type: Block, doc: The value.}
      - {name: Fields, type: "[]string", doc: "Affected paths: the target first, then every field read, sorted."}
      - {name: Text, type: string, doc: The assignment as row errors quote it.}
  - name: Construction
    doc: Builds output rows from input rows.
    fields:
      - {name: Registers, type: u32, doc: Number of registers over all blocks.}
      - {name: Operations, type: "[]ConstructionOperation", doc: In order; positions are the operation_index of errors.}
      - {name: Where, type: "?Predicate", doc: Route predicate on the finished output.}
      - {name: Headers, type: "[]HeaderWrite", doc: Header writes in order; emitters only.}
      - {name: Attributes, type: "[]AttributeWrite", doc: In the order of the INVOKE list; emitters only.}
  - name: AttributeWrite
    doc: One call of an INVOKE list that writes no header.
    fields:
      - {name: Attribute, type: RecordAttribute, doc: What is written.}
      - {name: Position, type: u32, doc: Index in the INVOKE list; header writes have the remaining ones.}
      - {name: Value, type: Block, doc: Null writes nothing.}
      - {name: Fields, type: "[]string", doc: Paths that it reads.}
      - {name: Text, type: string, doc: The value as row errors quote it.}
  - name: HeaderWrite
    doc: One write_header of an INVOKE list.
    fields: [{name: Name, type: Block, doc: A STRING.}, {name: Value, type: Block, doc: A STRING.}, {name: Fields, type: "[]string", doc: Paths that it reads.}, {name: Text, type: string, doc: The call as row errors quote it.}]
  - name: Filter
    doc: A predicate with its own registers.
    fields: [{name: Registers, type: u32, doc: Number of registers.}, {name: Predicate, type: Predicate, doc: The condition.}]
  - name: Values
    doc: A tuple of computed values, such as a deduplication key.
    fields: [{name: Registers, type: u32, doc: Number of registers.}, {name: Blocks, type: "[]Block", doc: One per value.}, {name: Fields, type: "[]string", doc: "Sorted paths that are read."}, {name: Texts, type: "[]string", doc: "Each value as row errors quote it, or none."}]
unions:
  - {name: Step, doc: One typed column operation., variants: [Load, ConstantInteger, ConstantFloat, ConstantString, ConstantBool, ConstantNull, UnaryStep, BinaryStep, CastStep, CallStep, LookupStep, ArrayStep, ChooseStep, ScriptStep, DocumentStep]}
  - {name: ConstructionOperation, doc: One ordered step of a construction., variants: [InheritColumn, AssignColumn]}
