area: row
doc: Failures of single messages at run time. Their texts never hold a payload value.
failures:
  - {name: DivisionByZero, code: division_by_zero, class: Row, message: "division by zero", doc: "An integer is divided by zero."}
  - {name: Overflow, code: overflow, class: Row, message: "{Operation} overflows {Type}", doc: "An integer result does not fit its type.", fields: [{name: Operation, type: string}, {name: Type, type: string}]}
  - {name: CastFailed, code: cast_failed, class: Row, message: "cannot cast value to {Type}", doc: "A value has no counterpart in the target type.", fields: [{name: Type, type: string}]}
  - {name: InvalidArgument, code: invalid_argument, class: Row, message: "invalid argument of {Operation}: {Reason}", doc: "An operation is not defined for the value.", fields: [{name: Operation, type: string}, {name: Reason, type: string}]}
  - {name: Finalization, code: finalization, class: Row, message: "required fields are null: {Names}", doc: "A required output field ended up null.", fields: [{name: Names, type: "[]string", doc: "The offending `output.<field>` paths."}]}
  - {name: LateRow, code: late_row, class: Row, message: "the row is late: every window that covers its time has closed", hint: "declare a larger LATENESS, or keep such rows with ON MESSAGE ERROR SEND TO", doc: "The watermark had passed all ALIGNED windows of a row, or its session, when it came."}
  - {name: Tombstone, code: tombstone, class: Row, message: "the record has no value", doc: "A Kafka record is a tombstone, and its ingestor says ON TOMBSTONE FAIL."}
  - {name: NullTimestamp, code: null_timestamp, class: Row, message: "the event timestamp of ingestor '{Ingestor}' is null", doc: "A record has no event time; it is not admitted.", fields: [{name: Ingestor, type: string}]}
  - {name: EventOutsideTicks, code: event_outside_ticks, class: Row, message: "paced domain '{Domain}' rejected ingestor '{Ingestor}' event outside any tick window", hint: "its time is farther than SKEW from every tick that the clock has reached; send it when the clock is there, or declare a larger SKEW", doc: "The time of an event is not that of its domain.", fields: [{name: Domain, type: string}, {name: Ingestor, type: string}]}
