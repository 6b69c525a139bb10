# What the code of a Roto function can call. A signature is written in Roto. In it T is any type, N a number type and
# F a float type, each the same throughout a call; Column[i64] is the type I64Column.
# The id of a method is the id of its receiver and its own name. A receiver without a type holds functions.
receivers:
  - id: String
    type: String
    title: Texts
    doc: "`+` joins texts too."
    methods:
      - {signature: "contains(part: String) -> bool", doc: Whether the part occurs.}
      - {signature: "starts_with(part: String) -> bool", doc: Whether the text begins with the part.}
      - {signature: "ends_with(part: String) -> bool", doc: Whether the text ends with the part.}
      - {signature: "trim() -> String", doc: Without white space at both ends.}
      - {signature: "trim_start() -> String", doc: Without white space at the start.}
      - {signature: "trim_end() -> String", doc: Without white space at the end.}
      - {signature: "to_lowercase() -> String", doc: "In lower case, by the rules of Unicode."}
      - {signature: "to_uppercase() -> String", doc: "In upper case, by the rules of Unicode."}
      - {signature: "replace(from: String, to: String) -> String", doc: With every occurrence replaced.}
      - {signature: "repeat(times: u64) -> String", doc: The text so many times.}
      - {signature: "split(separator: String) -> List[String]", doc: The parts between the separators; there is at least one.}
      - {signature: "append(other: String) -> String", doc: A new text of both.}
      - {signature: "strip_prefix(part: String) -> String?", doc: "The rest behind the part; `None` if the text does not begin with it."}
      - {signature: "strip_suffix(part: String) -> String?", doc: "The rest before the part; `None` if the text does not end with it."}
      - {signature: "to_string() -> String", doc: The text itself.}
      - {signature: "bytes() -> StringBytes", doc: "The text, counted in bytes of UTF-8."}
      - {signature: "chars() -> StringChars", doc: "The text, counted in code points."}
  - id: Bytes
    type: StringBytes
    title: The bytes of a text
    doc: Indexes count from 0.
    methods:
      - {signature: "len() -> u64", doc: The number of bytes.}
      - {signature: "list() -> List[u8]", doc: All bytes.}
      - {signature: "get(index: u64) -> char?", doc: "The character that begins at the byte; `None` where none does."}
      - {signature: "slice(start: u64, end: u64) -> String?", doc: "The text from start up to end; `None` outside of the text or inside of a character."}
  - id: Chars
    type: StringChars
    title: The characters of a text
    doc: "Indexes count from 0. `get` and `slice` walk from the start, so loop over `list()`."
    methods:
      - {signature: "len() -> u64", doc: The number of characters.}
      - {signature: "list() -> List[char]", doc: All characters.}
      - {signature: "get(index: u64) -> char?", doc: "One character; `None` behind the end."}
      - {signature: "slice(start: u64, end: u64) -> String?", doc: "The text from start up to end; `None` outside of the text."}
  - id: List
    type: List[T]
    title: Lists
    doc: "A list is shared by all variables that hold it. `+` is `concat`."
    methods:
      - {signature: "len() -> u64", doc: The number of elements.}
      - {signature: "is_empty() -> bool", doc: Whether there is no element.}
      - {signature: "get(index: u64) -> T?", doc: "One element, from 0; `None` behind the end."}
      - {signature: "push(element: T) -> ()", doc: Adds an element at the end.}
      - {signature: "contains(element: T) -> bool", doc: Whether an element is equal.}
      - {signature: "concat(other: List[T]) -> List[T]", doc: A new list of both.}
  - id: Texts
    type: List[String]
    title: Lists of texts
    methods:
      - {signature: "join(separator: String) -> String", doc: The elements with the separator between them.}
  - id: Number
    type: "N"
    title: Numbers
    methods:
      - {signature: "to_string() -> String", doc: "The decimal text, as `AS STRING` gives it."}
  - id: Float
    type: F
    title: Floats
    doc: A result need not be finite.
    methods:
      - {signature: "abs() -> F", doc: Without its sign.}
      - {signature: "ceil() -> F", doc: Rounded up.}
      - {signature: "floor() -> F", doc: Rounded down.}
      - {signature: "round() -> F", doc: "Rounded to the nearest whole number, and a half away from zero."}
      - {signature: "sqrt() -> F", doc: The square root.}
      - {signature: "pow(exponent: F) -> F", doc: The power.}
      - {signature: "is_nan() -> bool", doc: Whether it is no number.}
      - {signature: "is_finite() -> bool", doc: Whether it is a number and not infinite.}
      - {signature: "is_infinite() -> bool", doc: Whether it is infinite.}
  - id: Char
    type: char
    title: Characters
    methods:
      - {signature: "to_string() -> String", doc: The text of the character.}
  - id: Bool
    type: bool
    title: Truth values
    methods:
      - {signature: "to_string() -> String", doc: "`true` or `false`."}
  - id: Column
    type: Column[T]
    title: Every column
    doc: "A column has a value or a null for each row of the call. `AnyColumn` has no methods."
    methods:
      - {signature: "len() -> u64", doc: The number of rows.}
  - id: Numbers
    type: Column[N]
    title: Columns of numbers
    doc: "A null operand gives null. An integer that does not fit fails its row with `overflow`. A division by zero, or of the least integer by -1, fails it with `division_by_zero`. Floats need not stay finite."
    methods:
      - {signature: "add(other: Column[N]) -> Column[N]", doc: The sums.}
      - {signature: "sub(other: Column[N]) -> Column[N]", doc: The differences.}
      - {signature: "mul(other: Column[N]) -> Column[N]", doc: The products.}
      - {signature: "div(other: Column[N]) -> Column[N]", doc: The quotients; integers are truncated toward zero.}
      - {signature: "eq(other: Column[N]) -> BoolColumn", doc: Whether the values are equal.}
      - {signature: "lt(other: Column[N]) -> BoolColumn", doc: Whether the value is less.}
      - {signature: "gt(other: Column[N]) -> BoolColumn", doc: Whether the value is greater.}
      - {signature: "add_s(value: N) -> Column[N]", doc: "`add` with one value for all rows."}
      - {signature: "sub_s(value: N) -> Column[N]", doc: "`sub` with one value for all rows."}
      - {signature: "mul_s(value: N) -> Column[N]", doc: "`mul` with one value for all rows."}
      - {signature: "div_s(value: N) -> Column[N]", doc: "`div` with one value for all rows."}
      - {signature: "eq_s(value: N) -> BoolColumn", doc: "`eq` with one value for all rows."}
      - {signature: "lt_s(value: N) -> BoolColumn", doc: "`lt` with one value for all rows."}
      - {signature: "gt_s(value: N) -> BoolColumn", doc: "`gt` with one value for all rows."}
      - {signature: "min() -> N?", of_batch: true, doc: "The least value; `None` if all are null."}
      - {signature: "max() -> N?", of_batch: true, doc: "The greatest value, of which NaN is the greatest; `None` if all are null."}
  - id: Integers
    type: I64Column
    title: Columns of I64
    methods:
      - {signature: "cast_f64() -> F64Column", doc: The nearest floats.}
  - id: Bools
    type: BoolColumn
    title: Columns of truth values
    methods:
      - {signature: "and(other: BoolColumn) -> BoolColumn", doc: "Whether both are true. Unlike `AND`, it is null if either is."}
      - {signature: "or(other: BoolColumn) -> BoolColumn", doc: "Whether one is true. Unlike `OR`, it is null if either is."}
      - {signature: "not() -> BoolColumn", doc: The opposite; null stays null.}
      - {signature: "select(yes: StringColumn, no: StringColumn) -> StringColumn", doc: "`yes` where the value is true, and `no` where it is false or null."}
  - id: Strings
    type: StringColumn
    title: Columns of texts
    doc: Null stays null.
    methods:
      - {signature: "trim() -> StringColumn", doc: Without white space at both ends.}
      - {signature: "contains_s(part: String) -> BoolColumn", doc: Whether the part occurs.}
      - {signature: "regexp_replace(pattern: String, replacement: String) -> StringColumn", doc: "As the built-in function. A pattern that is not valid fails the call."}
      - {signature: "get(row: u64) -> String?", doc: "The text of a row, from 0; `None` for a null and behind the end."}
  - id: Lists
    type: VecStringColumn
    title: Columns of lists of texts
    methods:
      - {signature: "contains_s(element: String) -> BoolColumn", doc: Whether an element is equal; null stays null.}
  - id: Instants
    type: DatetimeColumn
    title: Columns of instants
    methods:
      - {signature: "lt_s(instant: Timestamp) -> BoolColumn", doc: Whether the value is earlier; null stays null.}
  - id: Case
    type: StringCase
    title: Cases
    doc: "The function `when_s` begins one. The first true condition of a row counts."
    methods:
      - {signature: "when_s(condition: BoolColumn, text: String) -> StringCase", doc: The case with one more arm; it may have 1024.}
      - {signature: "otherwise_s(text: String) -> StringColumn", doc: "The text of each row, and this one where no condition is true."}
  - id: Builder
    type: BoolColumnBuilder
    title: Builders
    doc: "`ColumnBuilder.bool` makes one."
    methods:
      - {signature: "push(value: bool) -> ()", doc: Adds a row.}
      - {signature: "push_null() -> ()", doc: Adds a null.}
      - {signature: "finish() -> BoolColumn", doc: "The rows so far, which leave the builder. Outside of a test, another number than that of the call's rows fails the call."}
  - id: Function
    title: Functions
    methods:
      - {signature: "List.new() -> List[T]", doc: An empty list.}
      - {signature: "ColumnBuilder.bool(capacity: u64) -> BoolColumnBuilder", doc: An empty builder; the capacity has no effect.}
      - {signature: "coalesce(first: StringColumn, second: StringColumn) -> StringColumn", doc: "The first, and the second where that is null."}
      - {signature: "when_s(condition: BoolColumn, text: String) -> StringCase", doc: A case with one arm.}
      - {signature: "reject_where_s(condition: BoolColumn, reason: String) -> ()", doc: "Fails the true rows with `invalid_argument`. If an argument of the call is sensitive, a reason that is no literal is masked."}
      - {signature: "now() -> Timestamp", volatile: true, doc: The domain time of the batch.}
      - {signature: "rand_f64() -> F64Column", volatile: true, doc: A random number from 0 up to 1 for each row.}
      - {signature: "uuid_v4() -> StringColumn", volatile: true, doc: A random UUID for each row.}
