// Productions that many statements share.
parser grammar NsplShared;

ifNotExists : IF NOT EXISTS ;
ifExists : IF EXISTS ;
orReplace : OR REPLACE ;
attachment : ATTACHED | DETACHED ;

// Quantities. Ranges and units are checked when the model is built, so that a fault names them.
// Some keywords are also units.
count : NUMERAL ;
unsigned : NUMERAL ;
duration : NUMERAL durationUnit ;
durationUnit : WORD | MIN | DAY | WEEK | MONTH | YEAR ;
byteSize : NUMERAL byteUnit ;
byteUnit : WORD ;

externalName : word | QUOTED ;
literalValue : QUOTED | NUMERAL | TRUE | FALSE ;
resourceBinding : RESOURCE resourceRef versionSelector? ;
versionSelector : VERSION ( unsigned | LATEST ) ;

// The star stands for every name, and only in a virtual host.
hostName : hostLabel ( '.' hostLabel )* | QUOTED | '*' ;
hostLabel : hostAtom ( '-' hostAtom )* ;
// The parts of an atom must stand side by side, such as 3com and 01.
hostAtom : word | NUMERAL+ word? ;

configBlock : CONFIG '{' ( configEntry ( ',' configEntry )* ','? )? '}' ;
configEntry : QUOTED '=' configValue ;
configValue : QUOTED | NUMERAL | word ;

// Inputs, filters, branching, state (2.2)

inputs : input ( ',' input )* collect? ;
input : relayRef whereClause? ;
collect : COLLECT FOR duration ( MAX BATCH SIZE byteSize )? ;
filter : FILTER whereClause ;
whereClause : WHERE expr ;
branching : BRANCHED BY branchRef | UNBRANCHED ;
stateDependency : USING MATERIALIZED STATE relayRef statePolicy ;
statePolicy
    : REQUIRED ( SKIP_WORD | WAIT )
    | DEFAULT '{' defaultSet ( ',' defaultSet )* ','? '}'
    ;
defaultSet : ( ident | QUOTED ) '=' expr ;

// Route construction (2.3)

construction : inherit? setClause? whereClause? invokeClause? ;
inherit : INHERIT ( ALL ( EXCEPT ident ( ',' ident )* )? | inheritItem ( ',' inheritItem )* ) ;
inheritItem : ident ( LEAK SENSITIVE )? ;
setClause : SET assignment ( ',' assignment )* ;
assignment : setTarget '=' expr ;
setTarget : ident | ( MESSAGE | OUTPUT | BRANCH ) '.' ident ;
invokeClause : INVOKE invocation ( ',' invocation )* ;
invocation : functionName '(' arguments ')' ;

// Flush, retry, error policies (2.4)

flush : FLUSH ( EACH duration MAX BATCH SIZE byteSize | IMMEDIATE ) ;
retry : RETRY POLICY BACKOFF duration MAX duration ;
ackTimeout : ACK TIMEOUT duration ;
ackWindow : SEQUENTIAL | parallel ;
parallel : PARALLEL ( MAX count )? ;
messageError : ON MESSAGE ERROR ( IGNORE | LOG | SEND TO relayRef SET errorSet ( ',' errorSet )* ) ;
errorSet : ident '=' expr ;
generalError : ON GENERAL ERROR ( IGNORE | LOG ) ;

// Routes (2.5)

route : ( TO relayRef | into ) construction flush? messageError? ;
// INTO derives the relay and its schema from the route.
into : INTO freshRelay MATERIALIZED? ;
entryRoute : ( TO relayRef | into ) construction entryBranch? flush? messageError? ;
entryBranch : BRANCHED BY branchRef ( SET branchSet ( ',' branchSet )* )? | UNBRANCHED ;
branchSet : ( ident | BRANCH '.' ident ) '=' expr ;
setRoute : ( TO relayRef | into ) setClause whereClause? flush? messageError? ;
windowRoute : ( TO relayRef | into ) setClause whereClause? ranking? messageError? ;
// A guest fills the listed fields, or else those of its input.
wasmRoute : ( TO relayRef | into fieldList? ) setClause? whereClause? messageError? ;
// The routes of an ALTER lead to relays that exist.
addedRoute : TO relayRef construction flush? messageError? ;
addedEntryRoute : TO relayRef construction entryBranch? flush? messageError? ;
addedSetRoute : TO relayRef setClause whereClause? flush? messageError? ;
