# Schemas, codecs, clients, resources and what binds them.
package: model
roots: [Schema, Vhost, Relay, UDF]
enums:
  - name: ScriptLanguage
    doc: The tag of the code of a function. Both mean the same subset of Roto.
    values: [{name: ROTO_0_11, doc: Roto 0.11.}, {name: ROTO_0_13, doc: Roto 0.13.}]
  - name: TextFormat
    doc: Formats whose values are read as the types of a schema.
    values: [{name: CSV, doc: Rows of cells.}, {name: TEXT, doc: One value.}, {name: FORM, doc: The fields of an HTML form.}, {name: PARQUET, doc: The columns of a file; only for FROM FILES.}]
structs:
  - name: Schema
    kind: SCHEMA
    is: []
    doc: A named list of typed fields.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Fields, type: "[]SchemaField", min: 1, quiesce: DOMAIN_PAUSE, aspect: definition, distinct: true, doc: At least one field with distinct names.}
  - name: SchemaField
    doc: One field of a schema.
    fields:
      - {name: Name, type: string, pattern: name, doc: Lower-case field name.}
      - {name: Type, type: datatype.Type, doc: Exact type.}
      - {name: Optional, type: bool, doc: Whether the value may be null.}
      - {name: Sensitive, type: bool, doc: Whether the value must not leave unmasked.}

  - name: WireJSONSchema
    kind: WIRE_JSON_SCHEMA
    is: []
    doc: The JSON form of a record.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Mode, type: WireMode, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Treatment of undeclared fields.}
      - {name: Fields, type: "[]WireJSONField", min: 1, quiesce: DOMAIN_PAUSE, aspect: definition, distinct: true, doc: At least one field with distinct names.}
  - name: WireJSONField
    doc: One field of a JSON or CBOR wire schema.
    fields:
      - {name: Name, type: string, pattern: name, doc: Lower-case name of the schema field.}
      - {name: Type, type: JSONType, doc: External type.}
      - {name: Optional, type: bool, doc: Whether the key may be missing or null.}
      - {name: External, type: "?string", pattern: external, doc: "Key in the payload, verbatim; the name when absent."}
      - {name: Path, type: "?string", doc: "Place of a nested value, such as $.order.id; absent for a member of the record."}
      - {name: Rest, type: bool, doc: Whether it holds the members that no field has as its key.}
  - name: WireCBORSchema
    kind: WIRE_CBOR_SCHEMA
    is: []
    doc: The CBOR form of a record.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Mode, type: WireMode, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Treatment of undeclared fields.}
      - {name: Fields, type: "[]WireJSONField", min: 1, quiesce: DOMAIN_PAUSE, aspect: definition, distinct: true, doc: At least one field with distinct names.}
  - name: WireAVROSchema
    kind: WIRE_AVRO_SCHEMA
    is: []
    doc: The AVRO form of a record.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Mode, type: WireMode, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Treatment of undeclared fields.}
      - {name: Fields, type: "[]WireAVROField", min: 1, quiesce: DOMAIN_PAUSE, aspect: definition, distinct: true, doc: At least one field with distinct names.}
  - name: WireAVROField
    doc: One field of an AVRO wire schema.
    fields:
      - {name: Name, type: string, pattern: name, doc: Lower-case name of the schema field.}
      - {name: Type, type: AVROType, doc: External type.}
      - {name: Optional, type: bool, doc: Whether the value may be null.}
      - {name: External, type: "?string", pattern: external, doc: "Name in the payload's schema, verbatim; the name when absent."}

  - name: Codec
    kind: CODEC
    is: []
    doc: Binds a wire form to a schema.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Wire, type: CodecWire, quiesce: DOMAIN_PAUSE, aspect: definition, doc: External side.}
      - {name: Schema, type: string, ref: SCHEMA, role: schema, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Internal side.}
      - {name: Encodings, type: "[]string", pattern: name, quiesce: DOMAIN_PAUSE, aspect: definition, doc: DATETIME fields written as RFC 3339 text; none with a SYSLOG wire.}
      - {name: Epochs, type: "[]EpochEncoding", quiesce: DOMAIN_PAUSE, aspect: definition, doc: DATETIME fields written as numbers; none with a SYSLOG wire.}
      - {name: Dates, type: "[]string", pattern: name, quiesce: DOMAIN_PAUSE, aspect: definition, doc: DATETIME fields written as their day in UTC.}
      - {name: Decimals, type: "[]DecimalEncoding", quiesce: DOMAIN_PAUSE, aspect: definition, doc: Integer fields written with a decimal point.}
  - name: DecimalEncoding
    doc: "ENCODE AS DECIMAL: an integer that counts the last place of a decimal number."
    fields:
      - {name: Field, type: string, pattern: name, doc: The field.}
      - {name: Places, type: u64, bound: Places, max: 18, doc: Digits behind the point.}
  - name: EpochEncoding
    doc: "ENCODE AS EPOCH or EPOCH_MS: a DATETIME as the time since 1970-01-01T00:00Z. An INTEGER or LONG is rounded down; a NUMBER, a DOUBLE and the value of a jaq program keep the fraction."
    fields:
      - {name: Field, type: string, pattern: name, doc: The field.}
      - {name: Milliseconds, type: bool, doc: EPOCH_MS instead of the seconds of EPOCH.}
  - name: WireJSON
    doc: A codec over a JSON wire schema.
    fields: [{name: Schema, type: string, ref: WIRE_JSON_SCHEMA, role: wire schema, doc: The wire schema.}]
  - name: WireCBOR
    doc: A codec over a CBOR wire schema.
    fields: [{name: Schema, type: string, ref: WIRE_CBOR_SCHEMA, role: wire schema, doc: The wire schema.}]
  - name: WireAVRO
    doc: A codec over an AVRO wire schema.
    fields: [{name: Schema, type: string, ref: WIRE_AVRO_SCHEMA, role: wire schema, doc: The wire schema.}]
  - name: Transformation
    doc: The jaq programs of a codec; at least one of them is present.
    fields:
      - {name: Ingestion, type: "?string", doc: Program from the payload to the record.}
      - {name: Emitting, type: "?string", doc: Program from the record to the payload.}
      - {name: MaxFuel, type: u64, bound: Compared, doc: "Instructions of a program for one record; 0 without the clause, which allows 50,000,000."}
  - name: WireNative
    doc: A codec that reaches a document format through jaq programs.
    fields:
      - {name: Format, type: DocumentFormat, doc: The document format.}
      - {name: Transformation, type: Transformation, doc: The programs.}
  - name: WireProtobuf
    doc: A codec over a message of an uploaded Protobuf schema.
    fields:
      - {name: Resource, type: ResourceBinding, doc: Holds the proto files.}
      - {name: Config, type: "[]ConfigEntry", doc: "The entries file, files, include and includes."}
      - {name: Message, type: string, doc: Full name of the message.}
      - {name: Transformation, type: Transformation, doc: The programs.}
  - name: WireSyslog
    doc: A codec over RFC 5424 syslog records.
    fields: []
  - name: WireText
    doc: A codec that reads texts or columns as the types of its schema.
    fields:
      - {name: Format, type: TextFormat, doc: The format.}
      - {name: Separator, type: "?string", when: {Format: [CSV]}, doc: "Between the cells, as written; a comma when absent."}
      - {name: WithoutHeader, type: bool, when: {Format: [CSV]}, doc: Whether the cells are the fields in their order.}

  - name: ResourceBinding
    doc: One version of an uploaded resource.
    fields:
      - {name: Resource, type: string, ref: RESOURCE, role: resource, doc: The resource.}
      - {name: Version, type: u64, bound: Compared, doc: "The version; 0 is LATEST and is made concrete when the statement is applied."}

  - name: Client
    kind: CLIENT
    is: []
    doc: Connection settings.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Type, type: ClientType, quiesce: DOMAIN_PAUSE, aspect: definition, doc: The external system.}
      - {name: Signaling, type: string, ref: SIGNALING_PROTOCOL, role: signaling protocol, pattern: "(name)?", when: {Type: [WEBSOCKETS]}, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Handshake of a WEBSOCKETS client; empty for none.}
      - {name: Mount, type: "?ResourceBinding", quiesce: DOMAIN_PAUSE, aspect: definition, doc: Directory that the templates of CONFIG can name.}
      - {name: Config, type: "[]ConfigEntry", quiesce: DOMAIN_PAUSE, aspect: definition, doc: Entries in written order; of equal keys the last counts.}
  - name: ConfigEntry
    doc: One CONFIG entry; the value may be secret and is never logged.
    fields: [{name: Key, type: string, pattern: "[a-z]{1,8}([.][a-z]{1,8})?", doc: Compared without regard to case.}, {name: Value, type: string, sensitive: true, doc: Verbatim.}]

  - name: Vhost
    kind: VHOST
    is: []
    doc: Host names of the intake listener.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Hosts, type: "[]string", min: 1, pattern: "[a-z]{1,8}[.]example", quiesce: DOMAIN_PAUSE, aspect: hostnames, doc: Lower-case host names without port; a star stands for every name.}
      - {name: TLS, type: "?TLSBinding", quiesce: NESTED, otherwise: DOMAIN_PAUSE, aspect: TLS, doc: Certificates; plain text when absent.}
  - name: TLSBinding
    doc: The resource version that holds tls.crt, tls.key and optionally ca.crt.
    fields:
      - {name: Resource, type: string, ref: RESOURCE, role: resource, quiesce: DOMAIN_PAUSE, aspect: TLS, doc: The resource.}
      - {name: Version, type: u64, bound: Compared, quiesce: DYNAMIC, aspect: TLS version, doc: "The version; 0 is LATEST and is made concrete when the statement is applied."}
  - name: Endpoint
    kind: ENDPOINT
    is: []
    doc: An exact path on a vhost.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Vhost, type: string, ref: VHOST, role: vhost, quiesce: DOMAIN_PAUSE, aspect: definition, doc: The vhost.}
      - {name: Path, type: string, pattern: "/[a-z]{0,8}", quiesce: DOMAIN_PAUSE, aspect: definition, doc: "Starts with '/', matched exactly."}
      - {name: Type, type: EndpointType, quiesce: DOMAIN_PAUSE, aspect: definition, doc: What it speaks.}
      - {name: Signaling, type: string, ref: SIGNALING_PROTOCOL, role: signaling protocol, pattern: "(name)?", when: {Type: [WEBSOCKETS]}, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Handshake of a WEBSOCKETS endpoint; empty for none.}
      - {name: Requires, type: Credential, quiesce: DOMAIN_PAUSE, aspect: definition, doc: What a sender must present.}
      - {name: Users, type: "[]string", pattern: name, when: {Requires: [TOKEN]}, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Whose tokens count; empty for all who may change the domain.}
      - {name: Signature, type: "?EndpointSignature", when: {Requires: [SIGNATURE]}, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Present exactly for SIGNATURE.}
  - name: EndpointSignature
    doc: How senders sign a body with HMAC-SHA256.
    fields:
      - {name: Header, type: string, doc: The header that holds the signature.}
      - {name: Secret, type: string, pattern: external, doc: Name of the secret that is the key.}

  - name: SignalingProtocol
    kind: SIGNALING_PROTOCOL
    is: []
    doc: The handshake of a WebSocket before its data.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Frames, type: SignalingFormat, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Form of the exchanged frames.}
      - {name: Protobuf, type: "?SignalingProtobuf", when: {Frames: [PROTOBUF]}, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Present exactly for PROTOBUF.}
      - {name: Fail, type: "[]string", quiesce: DOMAIN_PAUSE, aspect: definition, doc: Programs that end the protocol on any frame.}
      - {name: AcceptData, type: bool, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Whether data counts before the first step.}
      - {name: Steps, type: "[]SignalingStep", min: 1, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Steps in written order.}
      - {name: Timeout, type: Duration, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Longest handshake.}
  - name: SignalingProtobuf
    doc: The messages of a PROTOBUF handshake.
    fields:
      - {name: Resource, type: ResourceBinding, doc: Holds the proto files.}
      - {name: Config, type: "[]ConfigEntry", doc: "The entries file, files, include and includes."}
      - {name: SendMessage, type: string, doc: Message of sent frames.}
      - {name: WaitMessage, type: string, doc: Message of awaited frames.}
  - name: SignalingSend
    doc: Frames to send.
    fields: [{name: Programs, type: "[]string", min: 1, doc: Programs that make one frame each.}]
  - name: SignalingWait
    doc: A frame to await.
    fields:
      - {name: Matchers, type: "[]string", min: 1, doc: Programs that each need a frame.}
      - {name: Fail, type: "[]string", doc: Programs that end the protocol.}
      - {name: Capture, type: "?string", doc: Program that keeps state for later steps; only with one matcher.}
      - {name: AcceptData, type: bool, doc: Whether data counts from here on.}

  - name: Branch
    kind: BRANCH
    is: []
    doc: A key space; its name is its identity.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Schema, type: string, ref: SCHEMA, role: key schema, quiesce: DOMAIN_PAUSE, aspect: key schema, doc: Key fields.}
      - {name: TTL, type: Duration, quiesce: DOMAIN_PAUSE, aspect: TTL, doc: Idle time after which a concrete branch is evicted.}
      - {name: MaxInstances, type: u64, bound: Compared, quiesce: DOMAIN_PAUSE, aspect: eviction, doc: Bound with LRU eviction; 0 means none.}
      - {name: Partitions, type: "?u64", bound: Partitions, min: 2, quiesce: DOMAIN_PAUSE, aspect: partitions, doc: Over how many partitions its keys are spread; absent for one.}
  - name: Branching
    doc: BRANCHED BY a branch, or UNBRANCHED when the name is empty.
    fields: [{name: Branch, type: string, ref: BRANCH, role: branch, pattern: "(name)?", doc: Empty for UNBRANCHED.}]
  - name: Relay
    kind: RELAY
    is: []
    doc: A bounded fan-out of batches.
    fields:
      - {name: Name, type: string, key: true, pattern: relay, doc: Name in the domain.}
      - {name: Schema, type: string, ref: SCHEMA, role: schema, quiesce: DOMAIN_PAUSE, aspect: schema, doc: Fields of its rows.}
      - {name: Branching, type: Branching, quiesce: DOMAIN_PAUSE, aspect: branching, doc: Branch of its rows.}
      - {name: Capacity, type: u64, bound: Count, min: 1, quiesce: DYNAMIC, aspect: capacity, doc: Queued batches per consumer and concrete branch; at least 1.}
      - {name: Materialized, type: bool, quiesce: ENTITY_PAUSE, aspect: materialized state, doc: Whether the last row by timestamp is kept per concrete branch.}

  - name: Placement
    kind: PLACEMENT
    is: []
    doc: Where groups of nodes should run.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: From, type: "[]string", min: 1, pattern: name, quiesce: DYNAMIC, aspect: definition, distinct: true, doc: Unqualified names of nodes without repetition.}
      - {name: To, type: "[]string", min: 1, pattern: name, quiesce: DYNAMIC, aspect: definition, distinct: true, doc: Unqualified names of nodes without repetition.}
      - {name: Policy, type: PlacementPolicy, quiesce: DYNAMIC, aspect: definition, doc: What is asked of the pairs.}
      - {name: Rank, type: u64, bound: Compared, quiesce: DYNAMIC, aspect: definition, doc: "The lower wins; 0 is unranked and comes last."}
  - name: HashMap
    kind: HASH_MAP
    is: []
    doc: A lookup table from a resource.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: KeyField, type: string, pattern: name, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Scalar field of the codec's schema.}
      - {name: Resource, type: ResourceBinding, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Holds the file.}
      - {name: Path, type: string, quiesce: DOMAIN_PAUSE, aspect: definition, doc: File inside the resource.}
      - {name: Codec, type: string, ref: CODEC, role: codec, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Decodes the records.}
  - name: UDF
    kind: UDF
    is: []
    doc: A user-defined function.
    fields:
      - {name: Name, type: string, key: true, doc: Name in the domain.}
      - {name: Arguments, type: "[]UDFArgument", min: 1, max: 8, quiesce: DOMAIN_PAUSE, aspect: definition, distinct: true, doc: One to eight with distinct names.}
      - {name: Returns, type: datatype.Type, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Exact result type.}
      - {name: ReturnsOptional, type: bool, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Whether the result may be null.}
      - {name: Volatile, type: bool, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Whether equal arguments may give different results.}
      - {name: Code, type: string, quiesce: DOMAIN_PAUSE, aspect: definition, doc: Roto source of at most 65536 bytes; empty with a Body.}
      - {name: Language, type: ScriptLanguage, quiesce: DOMAIN_PAUSE, aspect: definition, doc: The tag of the Code.}
      - {name: Body, type: "?Expression", quiesce: DOMAIN_PAUSE, aspect: definition, doc: The value of an expression function; a bare name is an argument.}
  - name: UDFArgument
    doc: One argument of a user-defined function.
    fields:
      - {name: Name, type: string, pattern: name, doc: Lower-case name.}
      - {name: Type, type: datatype.Type, doc: Exact type.}
      - {name: Optional, type: bool, doc: Whether the value may be null.}
unions:
  - {name: CodecWire, doc: The external side of a codec., variants: [WireJSON, WireCBOR, WireAVRO, WireNative, WireProtobuf, WireSyslog, WireText]}
  - {name: SignalingStep, doc: One step of a signaling protocol., variants: [SignalingSend, SignalingWait]}
