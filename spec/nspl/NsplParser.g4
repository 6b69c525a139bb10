// Statements of NSPL. Routes, nodes and expressions are in the imported grammars.
//
// Conventions that other parts rely on (see keywords.yaml):
//   xxxRef, freshXxx   slots: a name of one kind, offered by completion from the catalogue
parser grammar NsplParser;

options {
    tokenVocab = NsplLexer;
}

import NsplExpression, NsplShared, NsplNode, NsplLink, NsplNames;

// Start rules. A request is split on ';' before parsing, so that one mistake stays in its segment.
statementText : statement EOF ;
expressionText : expr EOF ;

statement
    : createStatement
    | alterStatement
    | dropStatement
    | showStatement
    | describeStatement
    | startDomain
    | stopDomain
    | useDomain
    | listDomains
    | begin
    | commit
    | revert
    | deleteSubscription
    | attachTransaction
    | uploadResource
    | rebindResource
    | resetWasm
    | resetDropped
    | rewindIngestor
    | lookup
    | cordonNode
    | uncordonNode
    | drainNode
    | relocate
    | rebalance
    | backup
    | restore
    | grant
    | revoke
    ;

createStatement
    : CREATE ( ( ifNotExists | orReplace )? createNamed | createSubscription | createToken )
    ;

createNamed
    : createDomain
    | createUser
    | createSchema
    | createWireSchema
    | createCodec
    | createClient
    | createVhost
    | createEndpoint
    | createSignaling
    | createBranch
    | createRelay
    | createIngestor
    | attachment? createProcessor
    | createGenerator
    | createResource
    | createPlacement
    | createHashMap
    | createUdf
    ;

createProcessor
    : createReingestor
    | createJunction
    | createDeduplicator
    | createReorderer
    | createWindow
    | createCorrelator
    | createJoin
    | createInferencer
    | createWasm
    | createEmitter
    ;

alterStatement
    : ALTER
      ( alterDomain
      | setDomainText
      | alterSchema
      | alterWireSchema
      | alterBranch
      | alterRelay
      | alterIngestor
      | alterReingestor
      | alterJunction
      | alterDeduplicator
      | alterReorderer
      | alterGenerator
      | alterEmitter
      | alterPlacement
      | alterUser
      )
    ;

// Domains and users (3.1)

createDomain
    : ( UNPACED? DOMAIN freshName | pacedDomain ) domainPlacement?
    ;
pacedDomain : PACED DOMAIN freshName WITH PERIOD duration SKEW duration ;
domainPlacement : PLACEMENT placementPolicy ;
placementPolicy
    : REQUIRE COLOCATION
    | PREFER COLOCATION
    | NEUTRAL
    | SUGGEST SEPARATION
    ;
alterDomain : DOMAIN SET PLACEMENT placementPolicy ;
// apply sends this, so that SHOW TEXT can give the text back.
setDomainText : DOMAIN SET TEXT QUOTED ;
// Only RESUME keeps the rows of materialized relays.
startDomain : START ( RESUME | startAt )? ;
// An instant is RFC 3339 text, such as '2026-03-01T10:00:00Z'.
startAt : AT ( NOW | instant ) timeRate? ;
instant : QUOTED | instantWord ;
timeRate : TIME RATE NUMERAL ;
stopDomain : STOP ;
createUser : USER freshName WITH PASSWORD QUOTED ;
alterUser : USER userRef SET PASSWORD QUOTED ;
dropDomain : DOMAIN ifExists? domainRef ;
dropUser : USER ifExists? userRef ;
grant : GRANT scopedRight TO userRef ;
revoke : REVOKE scopedRight FROM userRef ;
scopedRight : ( READ | CHANGE | ADMIN ) ON ( CLUSTER | DOMAIN domainRef ) ;
showGrants : GRANTS forUser? ;
createToken : TOKEN freshName forUser? EXPIRES IN duration ;
dropToken : TOKEN ifExists? tokenRef forUser? ;
forUser : FOR userRef ;

// Schemas (3.2)

createSchema : SCHEMA freshName fieldList ;
fieldList : '(' schemaField ( ',' schemaField )* ','? ')' ;
schemaField : freshField nervixType fieldModifiers ;
fieldModifiers
    : OPTIONAL SENSITIVE?
    | SENSITIVE OPTIONAL?
    |
    ;
nervixType
    : scalarType
    | ARRAY '<' nervixType ( ',' dimension )+ '>'
    | VEC '<' nervixType '>'
    ;
scalarType
    : U8 | I8 | U16 | I16 | U32 | I32 | U64 | I64 | BOOL | STRING | DATETIME | F32 | F64 | JSON
    ;
dimension : NUMERAL ;

alterSchema : SCHEMA schemaRef schemaOperation ( ',' schemaOperation )* ','? ;
schemaOperation
    : ADD FIELD schemaField
    | DROP FIELD field
    | RENAME FIELD field TO freshField
    | ALTER FIELD field ( SET TYPE nervixType | ( SET | DROP ) ( OPTIONAL | SENSITIVE ) )
    ;

createWireSchema
    : WIRE
      ( ( JSON | CBOR ) SCHEMA freshName wireMode '(' jsonField ( ',' jsonField )* ','? ')'
      | AVRO SCHEMA freshName wireMode '(' avroField ( ',' avroField )* ','? ')'
      )
    ;
wireMode : MODE ( STRICT | LOOSE ) ;
jsonField : freshField jsonType OPTIONAL? fieldPlace? ;
fieldPlace : named | PATH QUOTED | REST ;
jsonType : STRING | NUMBER | INTEGER | OBJECT | ARRAY | BOOLEAN | NULL ;
avroField : freshField avroType OPTIONAL? named? ;
named : NAMED QUOTED ;
avroType
    : NULL | BOOLEAN | INT | LONG | FLOAT | DOUBLE | BYTES | STRING | RECORD | ENUM | ARRAY | MAP
    | FIXED
    ;

alterWireSchema
    : WIRE
      ( JSON SCHEMA jsonWireSchemaRef jsonWireOperation ( ',' jsonWireOperation )* ','?
      | CBOR SCHEMA cborWireSchemaRef jsonWireOperation ( ',' jsonWireOperation )* ','?
      | AVRO SCHEMA avroWireSchemaRef avroWireOperation ( ',' avroWireOperation )* ','?
      )
    ;
jsonWireOperation : wireOperation | ADD FIELD jsonField | ALTER FIELD field SET TYPE jsonType ;
avroWireOperation : wireOperation | ADD FIELD avroField | ALTER FIELD field SET TYPE avroType ;
wireOperation
    : wireMode
    | DROP FIELD field
    | RENAME FIELD field TO freshField
    | ALTER FIELD field ( ( SET | DROP ) OPTIONAL | SET named | DROP NAMED )
    ;

// Codecs (3.3)

createCodec
    : CODEC freshName FROM ( jsonCodec | cborCodec | avroCodec | jaqCodec | protobufCodec | syslogCodec | textCodec )
    ;
jsonCodec : WIRE JSON SCHEMA jsonWireSchemaRef TO SCHEMA schemaRef codecEncode? ;
cborCodec : WIRE CBOR SCHEMA cborWireSchemaRef TO SCHEMA schemaRef codecEncode? ;
avroCodec : WIRE AVRO SCHEMA avroWireSchemaRef TO SCHEMA schemaRef codecEncode? ;
jaqCodec : ( JSON | YAML | TOML | XML | CBOR ) TO SCHEMA schemaRef codecJaq codecEncode? ;
protobufCodec
    : PROTOBUF USING resourceBinding configBlock MESSAGE QUOTED
      TO SCHEMA schemaRef codecJaq codecEncode?
    ;
syslogCodec : SYSLOG TO SCHEMA schemaRef ;
textCodec : textFormat TO SCHEMA schemaRef codecEncode? ;
textFormat : CSV ( SEPARATOR QUOTED )? ( WITHOUT HEADER )? | TEXT | FORM | PARQUET ;
codecJaq
    : WITH JAQ TRANSFORMATIONS
      ( onIngestion onEmitting? | onEmitting ) jaqFuel?
    ;
onIngestion : ON INGESTION QUOTED ;
onEmitting : ON EMITTING QUOTED ;
jaqFuel : MAX FUEL count ;
codecEncode : ENCODE encodeRule ( ',' encodeRule )* ','? ;
encodeRule : field AS fieldEncoding ;
fieldEncoding : RFC3339 | EPOCH | EPOCH_MS | DATE | DECIMAL unsigned ;

// Resources (3.4)

createResource : RESOURCE freshName ;
dropResource : RESOURCE ifExists? resourceRef ;
uploadResource : UPLOAD RESOURCE resourceRef VERSION QUOTED ;
rebindResource : REBIND RESOURCE resourceRef TO versionSelector ( FOR rebindUser ( ',' rebindUser )* )? ;
rebindUser
    : VHOST vhostRef
    | CODEC codecRef
    | SIGNALING PROTOCOL signalingRef
    | INFERENCER inferencerRef
    | WASM PROCESSOR wasmRef
    | HASH MAP hashMapRef
    | CLIENT clientRef
    ;

// Virtual hosts, endpoints, signaling protocols (3.5, 3.6)

createVhost : VHOST freshName hostName ( ',' hostName )* withTls? ;
withTls : WITH TLS resourceRef versionSelector? ;
createEndpoint
    : ENDPOINT freshName ON vhostRef PATH path TYPE ( HTTP | WEBSOCKETS withSignaling? ) requirement?
    ;
requirement : REQUIRE ( TOKEN ( FROM userRef ( ',' userRef )* )? | CLIENT CERTIFICATE | signature ) ;
signature : SIGNATURE HEADER QUOTED SECRET externalName ;
withSignaling : WITH SIGNALING PROTOCOL signalingRef ;
path : QUOTED ;

createSignaling
    : SIGNALING PROTOCOL freshName FORMAT signalingFormat failJaq?
      ON CONNECT ( ACCEPT DATA )? signalingStep+ TIMEOUT duration
    ;
signalingFormat
    : JSON | YAML | TOML | XML | CBOR | RAW
    | PROTOBUF USING resourceBinding configBlock SEND MESSAGE QUOTED WAIT MESSAGE QUOTED
    ;
signalingStep
    : SEND JAQ programs
    | WAIT JAQ programs failJaq? capture? ( ACCEPT DATA )?
    ;
capture : CAPTURE QUOTED ;
failJaq : FAIL JAQ programs ;
programs : QUOTED ( ',' QUOTED )* ;

// Branches and relays (3.7)

createBranch : BRANCH freshName ( SCHEMA schemaRef | fieldList ) TTL duration partitions? branchLimit? ;
partitions : PARTITIONS count ;
branchLimit : MAX INSTANCES count EVICT LRU ;
alterBranch : BRANCH branchRef branchOperation ;
branchOperation : SET partitions ;
createRelay
    : RELAY freshRelay ( SCHEMA schemaRef | fieldList ) branching? ( CAPACITY count )? materializedState?
    ;
materializedState : WITH MATERIALIZED STATE LAST BY TIMESTAMP ;

alterRelay : RELAY relayRef relayOperation ( ',' relayOperation )* ;
relayOperation
    : SET CAPACITY count
    | SET SCHEMA schemaRef
    | SET branching
    | SET MATERIALIZED STATE LAST BY TIMESTAMP
    | DROP MATERIALIZED STATE
    ;

// Clients (3.8)

createClient : CLIENT freshName TYPE clientType mount? configBlock ;
clientType
    : KAFKA | NATS | PULSAR | HTTP | SENTRY | PROMETHEUS | RABBITMQ | REDIS | MQTT | ZEROMQ | SQS | S3 | GCS
    | AZURE_BLOB | ICEBERG_REST | CLICKHOUSE | POSTGRES | MYSQL | MONGODB | SYSLOG | FOLDER
    | WEBSOCKETS withSignaling?
    ;
mount : MOUNT resourceRef versionSelector? ;

// Placements, hash maps, functions (3.18 to 3.20)

createPlacement
    : PLACEMENT freshName FROM nodeMembers TO nodeTargets placementPolicy ( RANK count )?
    ;
nodeMembers : nodeMember ( ',' nodeMember )* ;
// The nodes after TO. In an ALTER, a comma may also begin the next operation.
nodeTargets : nodeMember ( ',' nodeMember )* ;
alterPlacement : PLACEMENT placementRef placementOperation ( ',' placementOperation )* ;
placementOperation
    : SET POLICY placementPolicy
    | SET RANK count
    | DROP RANK
    | SET FROM nodeMembers TO nodeTargets
    | RENAME TO freshName
    ;
createHashMap
    : HASH MAP freshName KEY field FROM resourceBinding PATH QUOTED decoding
    ;
lookup : LOOKUP hashMapRef KEY literalValue ;
createUdf
    : UDF freshName ARGS '(' udfArgument ( ',' udfArgument )* ')'
      RETURNS nervixType OPTIONAL? VOLATILE? AS expr
    | UDF freshName WITH ( ROTO_0_11 | ROTO_0_13 ) ARGS '(' udfArgument ( ',' udfArgument )* ')'
      RETURNS nervixType OPTIONAL? VOLATILE? CODE QUOTED
    ;
udfArgument : freshName nervixType OPTIONAL? ;

// Subscriptions (3.21)

createSubscription
    : SUBSCRIPTION freshName TO relayRef ( BLOCKING | DROPPING )? sampleRate? whereClause?
    ;
sampleRate : BATCH SAMPLE RATE NUMERAL ;
deleteSubscription : DELETE SUBSCRIPTION subscriptionRef ;

// Drop (3.22)

// IF EXISTS stands before the kind, as IF NOT EXISTS does, or behind it, as in SQL.
dropStatement
    : DROP ifExists? ( dropNode | droppedModel | dropUser | dropToken | dropDomain | dropResource )
    ;
droppedModel
    : SCHEMA ifExists? schemaRef
    | WIRE JSON SCHEMA ifExists? jsonWireSchemaRef
    | WIRE CBOR SCHEMA ifExists? cborWireSchemaRef
    | WIRE AVRO SCHEMA ifExists? avroWireSchemaRef
    | CODEC ifExists? codecRef
    | CLIENT ifExists? clientRef
    | VHOST ifExists? vhostRef
    | ENDPOINT ifExists? endpointRef
    | BRANCH ifExists? branchRef
    | RELAY ifExists? relayRef
    | ingestorEntity? INGESTOR ifExists? ingestorRef
    | JUNCTION ifExists? junctionRef
    | DEDUPLICATOR ifExists? deduplicatorRef
    | WINDOW PROCESSOR ifExists? windowRef
    | EMITTER ifExists? emitterRef
    | SIGNALING PROTOCOL ifExists? signalingRef
    | REINGESTOR ifExists? reingestorRef
    | REORDERER ifExists? reordererRef
    | CORRELATOR ifExists? correlatorRef
    | JOIN ifExists? joinRef
    | INFERENCER ifExists? inferencerRef
    | WASM PROCESSOR ifExists? wasmRef
    | GENERATOR ifExists? generatorRef
    | PLACEMENT ifExists? placementRef
    | HASH MAP ifExists? hashMapRef
    | UDF ifExists? udfRef
    ;

// Show and describe (3.23)

showStatement
    : SHOW
      ( CREATE modelRef
      | showCreateDomain
      | MODELS
      | GRAPH formatSelector?
      | TRAFFIC formatSelector?
      | ERRORS formatSelector?
      | TEXT formatSelector?
      | CLUSTER STATUS formatSelector?
      | TRANSACTIONS
      | PLACEMENTS
      | UDFS
      | USERS
      | TOKENS
      | showGrants
      | RELAY relayRef MATERIALIZED STATE
      )
    ;

showCreateDomain : CREATE DOMAIN domainRef? ;

// A model named together with its kind.
modelRef
    : SCHEMA schemaRef
    | WIRE JSON SCHEMA jsonWireSchemaRef
    | WIRE CBOR SCHEMA cborWireSchemaRef
    | WIRE AVRO SCHEMA avroWireSchemaRef
    | CODEC codecRef
    | CLIENT clientRef
    | VHOST vhostRef
    | ENDPOINT endpointRef
    | BRANCH branchRef
    | RELAY relayRef
    | ingestorEntity? INGESTOR ingestorRef
    | JUNCTION junctionRef
    | DEDUPLICATOR deduplicatorRef
    | WINDOW PROCESSOR windowRef
    | EMITTER emitterRef
    | SIGNALING PROTOCOL signalingRef
    | REINGESTOR reingestorRef
    | REORDERER reordererRef
    | CORRELATOR correlatorRef
    | JOIN joinRef
    | INFERENCER inferencerRef
    | WASM PROCESSOR wasmRef
    | GENERATOR generatorRef
    | PLACEMENT placementRef
    | HASH MAP hashMapRef
    | UDF udfRef
    ;

describeStatement
    : DESCRIBE
      ( DOMAIN
      | RELAY relayRef branchBindings?
      | describedModel
      | WASM PROCESSOR wasmRef formatSelector?
      | RESOURCE resourceRef ( VERSION count )?
      | describeTransaction
      | RELOCATION relocation
      | rebalance
      | BACKUP QUOTED formatSelector?
      )
    ;
describedModel
    : ingestorEntity? INGESTOR ingestorRef
    | REINGESTOR reingestorRef
    | ENDPOINT endpointRef
    | JUNCTION junctionRef
    | DEDUPLICATOR deduplicatorRef
    | REORDERER reordererRef
    | CORRELATOR correlatorRef
    | JOIN joinRef
    | EMITTER emitterRef
    | WINDOW PROCESSOR windowRef
    | HASH MAP hashMapRef
    | PLACEMENT placementRef
    | UDF udfRef
    ;
branchBindings : WHERE '(' ( branchBinding ( ',' branchBinding )* )? ')' ;
branchBinding : field '=' literalValue ;
describeTransaction : TRANSACTION QUOTED? ( OPERATION count )? formatSelector? ;
formatSelector : FORMAT ( TEXT | JSON ) ;

// Nodes and relocation (3.24)

cordonNode : CORDON NODE nodeRef ;
uncordonNode : UNCORDON NODE nodeRef ;
drainNode : DRAIN NODE nodeRef ;
dropNode : NODE ifExists? nodeRef ;
rebalance : REBALANCE ( DOMAIN domainRef )? ;
relocate : RELOCATE relocation ;
relocation
    : ( movedMember ( ',' movedMember )* | FROM members TO members )
      ONTO NODE nodeRef preferences ( ','? FOR member preferences )*
    ;
movedMember : member ( ( PARTITION | INSTANCE ) unsigned )? ;
members : member ( ',' member )* ;
preferences : ( FOLLOW | IGNORE ) PREFERENCES ;
member
    : INGESTOR ingestorRef
    | REINGESTOR reingestorRef
    | GENERATOR generatorRef
    | JUNCTION junctionRef
    | DEDUPLICATOR deduplicatorRef
    | CORRELATOR correlatorRef
    | JOIN joinRef
    | REORDERER reordererRef
    | WINDOW PROCESSOR windowRef
    | INFERENCER inferencerRef
    | WASM PROCESSOR wasmRef
    | EMITTER emitterRef
    | HASH MAP hashMapRef
    | RELAY relayRef
    ;

// Session and transaction (3.25)

useDomain : USE domainRef ;
listDomains : LIST DOMAINS ;
begin : BEGIN ;
commit : COMMIT ;
revert : REVERT ;
attachTransaction : ATTACH TRANSACTION QUOTED ;

// Backup and restore (3.26)

backup
    : BACKUP ( CLUSTER | DOMAIN domainRef? ) TO QUOTED ( WITHOUT RESOURCES )?
      ( WITHOUT STATE | WITHOUT PAUSE | TIMEOUT duration )?
    ;
restore
    : RESTORE CLUSTER FROM QUOTED RESUME? ( ON EXISTING USER ( FAIL | SKIP_WORD | REPLACE ) )?
      restoreOptions
    | RESTORE DOMAIN freshName ( AS freshName )? FROM QUOTED RESUME? restoreOptions
    ;
restoreOptions : ( DRY RUN )? ( WITHOUT STATE | WITHOUT SOURCE OFFSETS )? ;
