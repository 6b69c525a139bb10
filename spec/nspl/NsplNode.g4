// Processing nodes (3.10 to 3.16).
parser grammar NsplNode;

createReingestor : REINGESTOR freshName FROM inputs filter? stateDependency* entryRoute+ ;
alterReingestor : REINGESTOR reingestorRef reingestorOperation ( ',' reingestorOperation )* ;
reingestorOperation : nodeOperation | ( ADD | REPLACE ) ROUTE addedEntryRoute ;

nodeOperation
    : inputOperation
    | SET FILTER whereClause
    | DROP FILTER WHERE
    | ADD MATERIALIZED STATE relayRef statePolicy
    | DROP MATERIALIZED STATE relayRef
    | ALTER MATERIALIZED STATE relayRef SET statePolicy
    | DROP ROUTE TO relayRef
    ;
inputOperation
    : ADD FROM relayRef whereClause?
    | DROP FROM relayRef
    | ALTER FROM relayRef ( SET whereClause | DROP WHERE )
    | SET collect
    | DROP COLLECT
    | SET attachment
    ;

createJunction : JUNCTION freshName FROM inputs filter? ( unnest | selection )? branching? stateDependency* route+ ;
unnest : UNNEST unnestedList ( ',' unnestedList )* ;
unnestedList : field ( AS freshField )? ;
selection : ORDER BY sortKey ( ',' sortKey )* ( LIMIT count )? | LIMIT count ;
sortKey : expr ( ASC | DESC )? ;
createDeduplicator
    : DEDUPLICATOR freshName FROM inputs filter? deduplicateOn maxTime branching? stateDependency* route+
    ;
deduplicateOn : DEDUPLICATE ON expr ( ',' expr )* ;
maxTime : MAX TIME duration ;
createReorderer
    : REORDERER freshName FROM inputs filter? orderBy maxTime branching? stateDependency* route+
    ;
orderBy : BY expr ( ',' expr )* ;

processorOperation : nodeOperation | SET branching | ( ADD | REPLACE ) ROUTE addedRoute ;
alterJunction : JUNCTION junctionRef processorOperation ( ',' processorOperation )* ;
alterDeduplicator : DEDUPLICATOR deduplicatorRef deduplicatorOperation ( ',' deduplicatorOperation )* ;
deduplicatorOperation : processorOperation | SET deduplicateOn | SET maxTime ;
alterReorderer : REORDERER reordererRef reordererOperation ( ',' reordererOperation )* ;
reordererOperation : processorOperation | SET orderBy | SET maxTime ;

createWindow
    : WINDOW PROCESSOR freshName FROM inputs filter? windowExtent branching? stateDependency*
      windowRoute+
    ;
// The checks behind the grammar say which windows take LATEST BY, GROUP BY, EMIT EACH and TIMESTAMP AT END.
windowExtent
    : ( WIDTH ( ALL | windowCalendar | windowBounds windowStep? windowAlignment? ) | windowSession )
      latestBy? groupBy? emitEach? timestampAtEnd?
    ;
windowCalendar : ( DAY | WEEK | MONTH | YEAR ) ( IN QUOTED )? ( windowLateness | LATENESS ALL )? ;
windowStep : STEP windowBounds ;
windowAlignment : ALIGNED windowOffset? ( windowLateness | LATENESS ALL )? ;
windowOffset : OFFSET duration ;
windowLateness : LATENESS duration ;
windowSession : GAP duration sessionWidth? windowLateness? ;
sessionWidth : WIDTH durationBound ;
latestBy : LATEST BY field ( ',' field )* deleteWhen? ;
deleteWhen : DELETE WHEN expr ;
groupBy : GROUP BY field ( ',' field )* ;
emitEach : EMIT EACH duration groupTtl? ;
groupTtl : TTL duration ;
timestampAtEnd : TIMESTAMP AT END ;
ranking : ORDER BY rankingKey ( ',' rankingKey )* ( LIMIT count )? ( RANK AS freshField )? ;
rankingKey : expr ( ASC | DESC )? ;
windowBounds
    : messageBound durationBound?
    | durationBound messageBound?
    ;
messageBound : unsigned MESSAGES ;
durationBound : duration DURATION? ;

createCorrelator
    : CORRELATOR freshName LEFT FROM inputs RIGHT FROM inputs CORRELATE whereClause
      MATCH ( EARLIEST | LATEST ) maxTime
      ON CORRELATION TIMEOUT timeoutAction ',' timeoutAction
      branching? stateDependency* setRoute+
    ;
timeoutAction : DROP | SEND TO relayRef ;

createJoin
    : JOIN freshName FROM inputs WITH ( inputs ON expr joinMatch | lookupTarget decoding cache? )
      ON MISSING ( NULL | timeoutAction ) branching? route+
    ;
joinMatch
    : MATCH
      ( ( LATEST maxLag? | ASOF windowLateness? idle? ) deleteWhen? groupTtl?
      | WITHIN ( duration ( BEFORE ( duration AFTER )? | AFTER ) )? windowLateness? idle?
      )
    ;
maxLag : MAX LAG duration ;
idle : IDLE duration ;
lookupTarget : postgresLookup | redisLookup | httpLookup ;
postgresLookup : POSTGRES clientRef TABLE externalName KEY '{' valueItem ( ',' valueItem )* ','? '}' ;
redisLookup : REDIS clientRef ( KEY | HASH ) expr ;
httpLookup : HTTP clientRef method? PATH expr requestBody? requestLimit? ;
requestBody : BODY expr ;
requestLimit : PARALLEL MAX count ;
cache : CACHE duration ;

createInferencer
    : INFERENCER freshName FROM inputs filter? USING resourceBinding FILE QUOTED
      INPUTS '{' tensorInput ( ',' tensorInput )* ','? '}'
      OUTPUT SCHEMA '{' tensorDeclaration ( ',' tensorDeclaration )* ','? '}'
      branching? stateDependency* route+
    ;
tensorInput : tensorDeclaration '=' expr ;
tensorDeclaration
    : QUOTED DENSE TENSOR '<' ( F32 | F64 | I64 | BOOL | STRING ) '>' '[' ( tensorDimension ( ',' tensorDimension )* )? ']'
    ;
tensorDimension : dimension | DYNAMIC | BATCH ;

createWasm
    : WASM PROCESSOR freshName FROM inputs filter? USING resourceBinding FILE QUOTED
      guestFuel? guestMemory? branching? stateDependency* wasmRoute+
      ( ON REJECTED STATE RESET )? ( ON GLOBAL ERROR ( IGNORE | LOG ) )?
    ;
guestFuel : MAX FUEL count ;
guestMemory : MAX MEMORY byteSize ;
resetWasm
    : RESET WASM PROCESSOR wasmRef STATE ( IN DOMAIN domainRef )? FOR
      ( UNBRANCHED | ALL BRANCHES | BRANCH VALUES '{' branchValue ( ',' branchValue )* '}' )
    ;
branchValue : field '=' signedLiteral ;
signedLiteral : ( '+' | '-' ) number | literalValue ;
number : NUMERAL ;

createGenerator
    : GENERATOR freshName USING MATERIALIZED STATE relayRef EACH duration branching? setRoute+
    ;
alterGenerator : GENERATOR generatorRef generatorOperation ( ',' generatorOperation )* ;
generatorOperation
    : SET MATERIALIZED STATE relayRef
    | SET EACH duration
    | SET branching
    | ( ADD | REPLACE ) ROUTE addedSetRoute
    | DROP ROUTE TO relayRef
    ;
