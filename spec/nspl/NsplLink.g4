// The edges of a domain: ingestors and emitters (3.9, 3.17).
parser grammar NsplLink;

createIngestor
    : ingestorEntity? INGESTOR freshName FROM ingestOrigin timestamp? filter? entryRoute+ ingestError?
    ;
ingestError : ON GENERAL ERROR ( IGNORE | LOG | generalRoute ) ;
generalRoute : SEND TO relayRef ( SET errorSet ( ',' errorSet )* )? ;
ingestOrigin
    : ( ingestSource | pathSource ) quiesce? decoding
    | ( clientSource | fieldsSource ) quiesce?
    ;
// A list of fields implies a schema and a codec with the name of the statement's model, and for JSON a wire schema.
decoding
    : DECODE
      ( USING codecRef
      | JSON STRICT? '(' placedField ( ',' placedField )* ','? ')'
      | textFormat '(' decodedField ( ',' decodedField )* ','? ')'
      )
    ;
placedField : freshField nervixType fieldOption* ( fieldPlace fieldOption* )? ;
decodedField : freshField nervixType fieldOption* ;
fieldOption : OPTIONAL | SENSITIVE | AS fieldEncoding ;
timestamp : TIMESTAMP ( NOW | AT ( METADATA '.' )? field ) ;

ingestSource
    : kafkaSource
    | natsSource
    | endpointSource
    | httpSource
    | prometheusSource
    | pulsarSource
    | rabbitmqSource
    | sqsSource
    | redisSource
    | mqttSource
    | zeromqSource
    | websocketsSource
    | syslogSource
    | jetStreamSource
    | redisStreamSource
    | postgresSource
    | filesSource
    ;
kafkaSource : KAFKA clientRef TOPIC externalName ( ',' externalName )* OFFSET BY kafkaOffset instances? tombstoneRule? ( MODE logMode )? ;
tombstoneRule : ON TOMBSTONE ( SKIP_WORD | KEEP | FAIL ) ;
kafkaOffset : CONSUMER GROUP externalName | DOMAIN ;
natsSource
    : NATS clientRef SUBJECT externalName QUEUE GROUP externalName instances? ( MODE noAckSequential )?
    ;
endpointSource : ENDPOINT endpointRef ( MODE endpointMode )? ;
// A path implies an HTTP endpoint with the name of the ingestor.
pathSource : ENDPOINT path ( ON vhostRef )? requirement? ( MODE endpointMode )? ;
endpointMode : noAckSequential | ACK parallel? ackTimeout? ;
httpSource : HTTP clientRef EVERY duration nextPage? pollCursor? ;
nextPage : NEXT PAGE ( HEADER | JAQ QUOTED ( AS QUOTED )? ) ;
pollCursor : CURSOR JAQ QUOTED AS QUOTED ;
prometheusSource : PROMETHEUS clientRef QUERY QUOTED EVERY duration ;
pulsarSource : PULSAR clientRef TOPIC externalName SUBSCRIPTION externalName instances? ( MODE logMode )? ;
rabbitmqSource : RABBITMQ clientRef QUEUE externalName instances? ( MODE queueMode )? ;
sqsSource : SQS clientRef QUEUE externalName instances? ( MODE queueMode )? ;
redisSource : REDIS PUBSUB clientRef CHANNEL externalName ( MODE noAckSequential )? ;
jetStreamSource
    : NATS JETSTREAM clientRef STREAM externalName CONSUMER externalName ( SUBJECT externalName )? instances? ( MODE logMode )?
    ;
redisStreamSource : REDIS STREAM clientRef KEY externalName GROUP externalName payloadField? instances? ( MODE logMode )? ;
postgresSource : POSTGRES clientRef PUBLICATION externalName SLOT externalName ( WITHOUT SNAPSHOT )? ( MODE queueMode )? ;
filesSource : FILES objectPlace fileMatch? listEvery? timeOrder? skipChanged? ( MODE queueMode )? ;
fileMatch : MATCH QUOTED ;
listEvery : EVERY duration ;
timeOrder : IN TIME ORDER ;
skipChanged : ON CHANGE SKIP_WORD ;
payloadField : FIELD externalName ;
mqttSource
    : MQTT clientRef TOPIC externalName instances?
      ( ( SESSION PERSISTENT )? ( QOS unsigned )? ( MODE mqttMode )? | SESSION CLEAN ( QOS unsigned )? MODE mqttMode )
    ;
zeromqSource : ZEROMQ clientRef ( MODE noAckSequential )? ;
websocketsSource : WEBSOCKETS clientRef ( MODE noAckSequential )? ;
syslogSource : SYSLOG clientRef ( MODE noAckSequential )? ;
clientSource : CLIENT SCHEMA schemaRef requiredUsers? ( MODE ackMode )? ;
// The fields imply a schema with the name of the ingestor.
fieldsSource : CLIENT fieldList requiredUsers? ( MODE ackMode )? ;
requiredUsers : REQUIRE USER userRef ( ',' userRef )* ;

instances : INSTANCES count ;
logMode : ackParallel | ackSequential | noAckParallel ;
queueMode : ackParallel | ackSequential ;
mqttMode : logMode | noAck SEQUENTIAL ;
ackParallel : ACK parallel? batchTimeout? ackTimeout? retry? ;
batchTimeout : BATCH TIMEOUT duration ;
ackSequential : ACK SEQUENTIAL ackTimeout? retry? ;
noAckParallel : noAck PARALLEL? ;
noAckSequential : noAck SEQUENTIAL? ;
noAck : NO_ACK | NO ACK ;

quiesce : ON QUIESCE quiesceMode ;
quiesceMode
    : SUSPEND
    | BUFFER MAX SIZE byteSize ( ON OVERFLOW DROP ( OLDEST | NEWEST ) )?
    | DROP
    | REJECT RETRY AFTER duration
    ;

ingestorEntity
    : ( KAFKA | PULSAR | MQTT ) TOPIC
    | ( RABBITMQ | SQS ) QUEUE
    | REDIS ( CHANNEL | STREAM )
    | NATS ( SUBJECT | STREAM )
    | PROMETHEUS QUERY
    | POSTGRES PUBLICATION
    | FILES
    | ZEROMQ SOCKET
    | HTTP ( POLL | ENDPOINT )
    | WEBSOCKETS ( ENDPOINT | CONNECTION )
    | SYSLOG LISTENER
    | CLIENT
    ;

alterIngestor : ingestorEntity? INGESTOR ingestorRef ingestorOperation ( ',' ingestorOperation )* ;
ingestorOperation
    : SET FROM ( ingestSource | clientSource )
    | SET DECODE USING codecRef
    | SET timestamp
    | DROP TIMESTAMP
    | SET FILTER whereClause
    | DROP FILTER WHERE
    | ( ADD | REPLACE ) ROUTE addedEntryRoute
    | DROP ROUTE TO relayRef
    | SET GENERAL ERROR ( IGNORE | LOG | generalRoute )
    | SET QUIESCE quiesceMode
    ;

rewindIngestor : REWIND INGESTOR ingestorRef ( TO instant )? ;

resetDropped : RESET DROPPED ROWS ;

createEmitter
    : EMITTER freshName FROM inputs perPartition? stateDependency* TO emitTarget flush? messageError? generalError?
    ;
perPartition : INSTANCES PER PARTITION ;
emitTarget
    : codecSink emitEncoding construction
    | rowSink ( MODE requestMode )? whereClause?
    | httpSink ( emitEncoding | WITHOUT BODY ) construction clientBatch?
    | clientSink construction clientBatch?
    | derivedSink construction clientBatch?
    ;
// JSON implies a schema, a wire schema and a codec with the name of the emitter.
emitEncoding : ENCODE ( USING codecRef | JSON ( REST field )? ) ;

codecSink
    : kafkaSink
    | natsSink
    | pulsarSink
    | rabbitmqSink
    | redisSink
    | redisStreamSink
    | mqttSink
    | zeromqSink
    | sqsSink
    | sentrySink
    | syslogSink
    | linesSink
    ;
kafkaSink : KAFKA clientRef TOPIC externalName exactlyOnce? ( MODE brokerMode )? ;
exactlyOnce : EXACTLY ONCE USING TOPIC externalName ;
natsSink : NATS clientRef SUBJECT externalName MODE natsSinkMode ;
pulsarSink : PULSAR clientRef TOPIC externalName ( MODE brokerMode )? ;
rabbitmqSink : RABBITMQ clientRef QUEUE externalName ( MODE brokerMode )? ;
redisSink : REDIS PUBSUB clientRef CHANNEL externalName ( MODE noAckMode )? ;
redisStreamSink : REDIS STREAM clientRef KEY externalName payloadField? ( KEEP LAST count )? ( MODE brokerMode )? ;
mqttSink : MQTT clientRef TOPIC externalName ( MODE mqttSinkMode )? ;
zeromqSink : ZEROMQ clientRef ( MODE noAckMode )? ;
sqsSink : SQS clientRef QUEUE sqsQueue fifoGroup? MODE sqsSinkMode ;
fifoGroup : FIFO GROUP ( FROM BRANCH | expr ) ;
sqsSinkMode : ( SINGLE | BATCH ) retry? ;
sqsQueue : hostAtom ( '-' hostAtom )* ( '.' FIFO )? | QUOTED ;
sentrySink : SENTRY clientRef ( MODE requestMode )? ;
syslogSink : SYSLOG clientRef ( MODE noAckMode )? ;
noAckMode : noAck retry? ;
ackMode : ACK ackWindow? ackTimeout? retry? ;
brokerMode : noAckMode | ackMode ;
mqttSinkMode : QOS unsigned ( retry | ackMode )? ;
natsSinkMode : noAckMode | JETSTREAM ackMode ;

rowSink
    : clickhouseSink
    | postgresSink
    | mysqlSink
    | mongodbSink
    | icebergSink
    | parquetSink
    ;
clickhouseSink : CLICKHOUSE clientRef INSERT TO TABLE externalName valuesMap? maxBatch? ;
postgresSink
    : POSTGRES clientRef INSERT TO TABLE externalName valuesMap?
      ( ON CONFLICT conflictTarget? conflictAction )? maxBatch?
    ;
mysqlSink
    : MYSQL clientRef INSERT TO TABLE externalName valuesMap? ( ON CONFLICT conflictAction )? maxBatch?
    ;
mongodbSink
    : MONGODB clientRef INSERT TO COLLECTION externalName valuesMap?
      ( ON CONFLICT conflictTarget conflictAction )? maxBatch?
    ;
icebergSink
    : ICEBERG ON ( S3 | GCS | AZURE_BLOB ) clientRef TABLE externalName valuesMap?
      LOCATION QUOTED CATALOG clientRef commitPolicy
    ;
conflictAction : DO ( NOTHING | UPDATE ( IF NEWER QUOTED )? conflictDelete? ) ;
conflictDelete : OR DELETE WHEN expr ;
parquetSink : PARQUET objectPlace valuesMap? partitionBy? compression? commitPolicy ;
linesSink : LINES objectPlace partitionBy? compression? commitPolicy ( MODE requestMode )? ;
objectPlace : ON ( S3 | GCS | AZURE_BLOB | FOLDER ) clientRef LOCATION QUOTED ;
partitionBy : PARTITION BY '{' valueItem ( ',' valueItem )* ','? '}' ;
compression : COMPRESSION ( NONE | GZIP | SNAPPY | ZSTD ) ;
valuesMap : VALUES '{' valueItem ( ',' valueItem )* ','? '}' ;
valueItem : QUOTED '=' expr ;
conflictTarget : '(' QUOTED ( ',' QUOTED )* ','? ')' ;
maxBatch : WITH MAX BATCH count ;
commitPolicy : COMMIT EACH duration MAX SIZE byteSize ;
httpSink : HTTP clientRef method? PATH expr ( MODE requestMode )? ;
method : METHOD expr ;
requestMode : ACK retry? ;
clientSink : CLIENT SCHEMA schemaRef requiredUsers? ( MODE ackMode )? ;
// Without SCHEMA, the fields of the emitter imply a schema with its name.
derivedSink : CLIENT requiredUsers? ( MODE ackMode )? ;
clientBatch : BATCH MAX MESSAGES count MAX SIZE byteSize ;

alterEmitter : EMITTER emitterRef emitterOperation ( ',' emitterOperation )* FORCE? ;
emitterOperation
    : inputOperation
    | SET TO ( codecSink | rowSink ( MODE requestMode )? | httpSink | clientSink )
    | SET MODE anySinkMode
    | SET CLIENT clientRef
    | SET ENCODE USING codecRef
    | DROP ENCODE
    | SET flush
    | SET commitPolicy
    ;
anySinkMode
    : brokerMode
    | mqttSinkMode
    | JETSTREAM ackMode
    | sqsSinkMode
    ;
