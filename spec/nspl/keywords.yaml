# The words and marks of NSPL. gen/parser makes from this file the keyword and punctuation tokens,
# the name rules of the grammar, and the tables that completion and diagnostics read.

# Keywords. None is reserved where the grammar asks for a name.
keywords: [
  ACCEPT, ACK, ADD, ADDRESSES, ALL, ALTER, AND, ARGS, ARRAY, AS, AT, ATTACHED, AVRO,
  AZURE_BLOB, BACKOFF, BATCH, BEGIN, BLOCKING, BOOL, BOOLEAN, BRANCH, BRANCHED, BROKER, BY,
  BYTES, CAPACITY, CAPTURE, CATALOG, CBOR, CHANNEL, CLEAN, CLICKHOUSE, CLIENT, CLUSTER, CODE,
  CODEC, COLLECT, COLLECTION, COLOCATION, COMMIT, CONFIG, CONFLICT, CONNECT, CONSUMER, CORDON,
  CORRELATE, CORRELATION, CORRELATOR, CREATE, DATA, DATETIME, DECODE, DEDUPLICATE,
  DEDUPLICATOR, DEFAULT, DELETE, DENSE, DESCRIBE, DETACHED, DO, DOMAIN, DOMAINS, DOUBLE, DRAIN,
  DROP, DROPPING, DURATION, DYNAMIC, EACH, EARLIEST, EMIT, EMITTER, EMITTING, ENCODE, ENDPOINT,
  ENUM, ERROR, EVERY, EVICT, EXCEPT, EXISTS, F32, F64, FAIL, "FALSE", FIELD, FIFO, FILE,
  FILTER, FIRST, FIXED, FLOAT, FLUSH, FOR, FORMAT, FROM, FUEL, GCS, GENERAL, GENERATOR, GLOBAL,
  GROUP, HASH, HTTP, I16, I32, I64, I8, ICEBERG, ICEBERG_REST, IF, IGNORE, IMMEDIATE,
  INFERENCER, INGESTION, INGESTOR, INHERIT, INNER_INPUT, INNER_OUTPUT, INPUTS, INSERT,
  INSTANCES, INT, INTEGER, INTERSECTION, INTO, INVOKE, JAQ, JETSTREAM, JSON, JUNCTION, KAFKA,
  KAFKA_BROKER, KEY, LAST, LATEST, LEAK, LEFT, LIST, LOCATION, LOG, LONG, LOOKUP, LOOSE, LRU,
  MAP, MATCH, MATERIALIZED, MAX, MEMORY, MESSAGE, MESSAGES, MIN, MODE, MONGODB, MOUNT, MQTT,
  MYSQL, NATS, NEUTRAL, NODE, NOT, NOTHING, NOW, NO_ACK, "NULL", NUMBER, OBJECT, OFFSET, "ON",
  ONEOF, OPTIONAL, OR, OUTPUT, PACED, PARALLEL, PARSE, PASSWORD, PATH, PERIOD, PERSISTENT,
  PLACEMENT, PLACEMENTS, POLICY, POSTGRES, PREFER, PROCESSED, PROCESSOR, PROMETHEUS, PROTOBUF,
  PROTOCOL, PUBSUB, PULSAR, QOS, QUERY, QUEUE, RABBITMQ, RANK, RATE, RAW, RECORD, REDIS,
  REINGESTOR, RELAY, RENAME, REORDERER, REPLACE, REQUIRE, REQUIRED, RESOURCE, RETRY, RETURNS,
  REVERT, RFC3339, RIGHT, ROTO_0_11, ROUTE, S3, SAMPLE, SAME, SCHEMA, SEND, SENSITIVE, SENTRY,
  SEPARATION, SEQUENTIAL, SESSION, SET, SHOW, SIGNALING, SINGLE, SIZE, SKEW, SKIP,
  SLIDING_WINDOW, SQS, START, STATE, STATUS, STEP, STOP, STRICT, STRING, SUBJECT, SUBSCRIPTION,
  SUGGEST, TABLE, TENSOR, TIME, TIMEOUT, TIMESTAMP, TLS, TO, TOML, TOPIC, TRANSFORMATIONS,
  "TRUE", TTL, TYPE, U16, U32, U64, U8, UDF, UDFS, UNBRANCHED, UNCORDON, UNPACED, UPDATE,
  UPLOAD, USE, USER, USING, VALUES, VEC, VERSION, VHOST, VOLATILE, WAIT, WASM, WEBSOCKETS,
  WHERE, WIDTH, WINDOW, WIRE, WITH, XML, YAML, ZEROMQ
]

# Further keywords.
added: [
  AFTER, ATTACH, BACKUP, BODY, BRANCHES, BUFFER, CONNECTION, DRY, EXISTING, FOLLOW, FORCE, IN,
  LISTENER, METHOD, NAMED, NEWEST, OFFSETS, OLDEST, ONTO, OPERATION, OVERFLOW, PAUSE, POLL,
  PREFERENCES, QUIESCE, REBIND, REJECT, REJECTED, RELOCATE, RELOCATION, RESET, RESOURCES,
  RESTORE, RESUME, RUN, SOCKET, SOURCE, SUSPEND, SYSLOG, TEXT, TRANSACTION, TRANSACTIONS,
  CSV, DATE, DECIMAL, FORM, HEADER, REST, SECRET, SEPARATOR, SIGNATURE,
  WITHOUT, ALIGNED, LATENESS, KEEP, TOMBSTONE, UNNEST, EPOCH, EPOCH_MS,
  BETWEEN, DISTINCT, ILIKE, IS, LIKE,
  ASC, DESC, GAP, LIMIT, ORDER,
  ADMIN, CERTIFICATE, CHANGE, EXPIRES, GRANT, GRANTS,
  READ, REVOKE, TOKEN, TOKENS, USERS, MODELS, REBALANCE, ROTO_0_13,
  CURSOR, NEWER, NEXT, PAGE, STREAM,
  COMPRESSION, FOLDER, GZIP, LINES, NONE, PARQUET, PARTITION, SNAPPY, ZSTD,
  GRAPH, TRAFFIC, ERRORS, INSTANCE, PARTITIONS, PER, "NO",
  DAY, WEEK, MONTH, YEAR, DROPPED, ROWS,
  ASOF, BEFORE, IDLE, JOIN, LAG, MISSING, WITHIN,
  CACHE, PUBLICATION, REWIND, SLOT, SNAPSHOT,
  EXACTLY, FILES, ONCE
]

# Words that have their own token for the grammar's sake and are no keywords.
expression: [
  CASE, WHEN, THEN, ELSE, END, INPUT, METADATA, PARTIAL_OUTPUT, RELAY_STATE, UINT8, INT8,
  UINT16, INT16, UINT32, INT32, UINT64, INT64, FLOAT32, FLOAT64, UTF8
]

# Words that are never a field, function, argument or target inside an expression.
reserved: [
  WHERE, SET, INHERIT, ALL, EXCEPT, LEAK, SENSITIVE, INVOKE, AS, AND, OR, NOT, "TRUE", "FALSE",
  "NULL", IF, CASE, WHEN, THEN, ELSE, END, UDF
]

# Words that never name a relay.
relay_reserved: [MESSAGE, BRANCH]

# Words that have a meaning of their own where an instant may stand.
instant_reserved: [NOW]

# Words whose own spelling the grammar tool keeps for itself, with the token that stands for them.
renamed: {SKIP: SKIP_WORD}

punctuation:
  - {name: LEFT_BRACE, text: "{"}
  - {name: RIGHT_BRACE, text: "}"}
  - {name: LEFT_BRACKET, text: "["}
  - {name: RIGHT_BRACKET, text: "]"}
  - {name: LEFT_PARENTHESIS, text: "("}
  - {name: RIGHT_PARENTHESIS, text: ")"}
  - {name: COMMA, text: ","}
  - {name: SEMICOLON, text: ";"}
  - {name: SCOPE_MARK, text: "::"}
  - {name: COLON, text: ":"}
  - {name: DOT, text: "."}
  - {name: MINUS, text: "-"}
  - {name: EQUAL, text: "="}
  - {name: NOT_EQUAL, text: "!="}
  - {name: GREATER, text: ">"}
  - {name: LESS, text: "<"}
  - {name: GREATER_OR_EQUAL, text: ">="}
  - {name: LESS_OR_EQUAL, text: "<="}
  - {name: PLUS, text: "+"}
  - {name: STAR, text: "*"}
  - {name: SLASH, text: "/"}
  - {name: PERCENT, text: "%"}
  - {name: DOUBLE_EQUAL, text: "=="}
  - {name: LESS_OR_GREATER, text: "<>"}
  - {name: DOUBLE_BAR, text: "||"}

# What other languages write and NSPL does not, with what it writes instead. Where one of them cannot
# stand, the diagnostic asks whether that was meant. A text before another that it begins with.
foreign:
  - {text: "!==", instead: "!="}
  - {text: "===", instead: "="}
  - {text: "&&", instead: "AND"}
  - {text: "!", instead: "NOT"}
  - {text: "^", instead: "pow(x, y)"}
  - {text: "~", instead: "regexp_like(text, 'pattern')"}
  - {text: "`", instead: "the name without any quotes"}
  - {text: "${", instead: "a value, or a parameter such as ${name} or ${name:number} in a file for apply, check, run or test"}

# Tokens that stand for many texts, with the words that name them in a diagnostic.
classes:
  - {name: WORD, words: a word}
  - {name: NUMERAL, words: a number}
  - {name: QUOTED, words: a string}

# Slots: rules that stand for one kind of thing. Those with "is" are generated as that name rule;
# the others are written in the grammar. "words" names the slot in a diagnostic, "kind" is what
# completion asks the catalogue for (absent where nothing can be offered). The "open" ones are
# groups: completion looks inside, and a diagnostic names the group when its parts are too many.
slots:
  - {rule: expr, words: an expression, open: true}
  - {rule: term, words: an expression, open: true}
  - {rule: castType, words: a scalar type, open: true}
  - {rule: statement, words: a statement such as CREATE, open: true}
  - {rule: createNamed, words: something to create such as RELAY, open: true}
  - {rule: modelRef, words: a kind of model such as RELAY, open: true}
  - {rule: droppedModel, words: a kind of model such as RELAY, open: true}
  - {rule: describedModel, words: a kind of model such as EMITTER, open: true}
  - {rule: member, words: a kind of node such as JUNCTION, open: true}
  - {rule: nervixType, words: a type such as I64, open: true}
  - {rule: jsonType, words: a JSON type such as STRING, open: true}
  - {rule: avroType, words: an AVRO type such as STRING, open: true}
  - {rule: clientType, words: a type of client such as KAFKA, open: true}
  - {rule: ingestOrigin, words: a source such as KAFKA, open: true}
  - {rule: ingestSource, words: a source such as KAFKA, open: true}
  - {rule: emitTarget, words: a sink such as KAFKA, open: true}
  - {rule: freshName, is: name, words: a new name}
  - {rule: freshRelay, is: relayName, words: a new relay name}
  - {rule: freshField, is: name, words: a new field name}
  - {rule: field, is: name, words: a field, kind: FIELD}
  - {rule: fieldName, words: a field, kind: FIELD}
  - {rule: functionName, words: a function, kind: FUNCTION}
  - {rule: ident, words: a field, kind: FIELD}
  - {rule: schemaRef, is: name, words: a schema, kind: SCHEMA}
  - {rule: jsonWireSchemaRef, is: name, words: a JSON wire schema, kind: WIRE_JSON_SCHEMA}
  - {rule: cborWireSchemaRef, is: name, words: a CBOR wire schema, kind: WIRE_CBOR_SCHEMA}
  - {rule: avroWireSchemaRef, is: name, words: an AVRO wire schema, kind: WIRE_AVRO_SCHEMA}
  - {rule: codecRef, is: name, words: a codec, kind: CODEC}
  - {rule: resourceRef, is: name, words: a resource, kind: RESOURCE}
  - {rule: clientRef, is: name, words: a client, kind: CLIENT}
  - {rule: vhostRef, is: name, words: a vhost, kind: VHOST}
  - {rule: endpointRef, is: name, words: an endpoint, kind: ENDPOINT}
  - {rule: signalingRef, is: name, words: a signaling protocol, kind: SIGNALING_PROTOCOL}
  - {rule: branchRef, is: name, words: a branch, kind: BRANCH}
  - {rule: relayRef, is: relayName, words: a relay, kind: RELAY}
  - {rule: ingestorRef, is: name, words: an ingestor, kind: INGESTOR}
  - {rule: reingestorRef, is: name, words: a reingestor, kind: REINGESTOR}
  - {rule: junctionRef, is: name, words: a junction, kind: JUNCTION}
  - {rule: deduplicatorRef, is: name, words: a deduplicator, kind: DEDUPLICATOR}
  - {rule: reordererRef, is: name, words: a reorderer, kind: REORDERER}
  - {rule: windowRef, is: name, words: a window processor, kind: WINDOW_PROCESSOR}
  - {rule: correlatorRef, is: name, words: a correlator, kind: CORRELATOR}
  - {rule: joinRef, is: name, words: a join, kind: JOIN}
  - {rule: inferencerRef, is: name, words: an inferencer, kind: INFERENCER}
  - {rule: wasmRef, is: name, words: a WASM processor, kind: WASM_PROCESSOR}
  - {rule: generatorRef, is: name, words: a generator, kind: GENERATOR}
  - {rule: emitterRef, is: name, words: an emitter, kind: EMITTER}
  - {rule: placementRef, is: name, words: a placement, kind: PLACEMENT}
  - {rule: hashMapRef, is: name, words: a hash map, kind: HASH_MAP}
  - {rule: udfRef, is: name, words: a UDF, kind: UDF}
  - {rule: nodeMember, is: name, words: a placed node, kind: RUNTIME_NODE}
  - {rule: domainRef, is: name, words: a domain, kind: DOMAIN}
  - {rule: userRef, is: name, words: a user, kind: USER}
  - {rule: tokenRef, is: name, words: the name of a token}
  - {rule: subscriptionRef, is: name, words: a subscription, kind: SUBSCRIPTION}
  - {rule: nodeRef, is: hostName, words: a node id, kind: NODE}
  - {rule: hostName, words: a host name}
  - {rule: externalName, words: an external name}
  - {rule: count, words: a whole number}
  - {rule: unsigned, words: a whole number}
  - {rule: dimension, words: a whole number}
  - {rule: duration, words: a duration such as 5s}
  - {rule: durationUnit, words: a unit of time}
  - {rule: byteSize, words: a size such as 1MiB}
  - {rule: byteUnit, words: a unit of size}
  - {rule: configValue, words: a value}
  - {rule: instant, words: an RFC 3339 instant in quotes}
  - {rule: path, words: a path}
