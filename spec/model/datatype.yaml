package: datatype
doc: |
  NSPL value types. They are shared by Models, programs, execution revisions and function
  signatures; a type is exact everywhere and is never converted without a written cast.
enums:
  - name: Kind
    doc: The kind of an NSPL type; scalar kinds come first.
    values:
      - {name: U8, doc: Unsigned 8-bit integer.}
      - {name: I8, doc: Signed 8-bit integer.}
      - {name: U16, doc: Unsigned 16-bit integer.}
      - {name: I16, doc: Signed 16-bit integer.}
      - {name: U32, doc: Unsigned 32-bit integer.}
      - {name: I32, doc: Signed 32-bit integer.}
      - {name: U64, doc: Unsigned 64-bit integer.}
      - {name: I64, doc: Signed 64-bit integer.}
      - {name: F32, doc: IEEE 754 single-precision number.}
      - {name: F64, doc: IEEE 754 double-precision number.}
      - {name: BOOL, doc: Truth value.}
      - {name: STRING, doc: Valid UTF-8 text.}
      - {name: DATETIME, doc: Instant in UTC with nanosecond resolution.}
      - {name: ARRAY, doc: Fixed number of elements of one type.}
      - {name: VEC, doc: Any number of elements of one type.}
      - {name: JSON, doc: "Any JSON value, as text without blanks. No revision has it: there it is a STRING."}
structs:
  - name: Type
    doc: An exact NSPL type. Element is present for ARRAY and VEC only, Length (at least 1) for ARRAY only.
    fields:
      - {name: Kind, type: Kind, doc: Kind of the type.}
      - {name: Element, type: "?Type", when: {Kind: [ARRAY, VEC]}, doc: "Element type of a collection; elements are never null."}
      - {name: Length, type: u32, bound: Elements, when: {Kind: [ARRAY]}, min: 1, max: 9, doc: Element count of an ARRAY.}
