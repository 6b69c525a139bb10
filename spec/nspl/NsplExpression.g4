// Expressions. Alternatives are ordered from the tightest binding to
// the loosest; every binary level is left-associative.
parser grammar NsplExpression;

expr
    : term                                            # termExpr
    | expr comparison                                 # comparisonExpr
    | expr op = AND expr                              # logicalExpr
    | expr op = OR expr                               # logicalExpr
    ;

term
    : primary                                         # primaryTerm
    | term AS castType                                # castTerm
    | op = ( '-' | NOT ) term                         # unaryTerm
    | term op = ( '*' | '/' | '%' ) term              # binaryTerm
    | term op = ( '+' | '-' | '||' ) term             # binaryTerm
    ;

// CAST and TRY_CAST are read as calls whose argument ends in AS. So a test that ends in no term takes an AS of its own.
comparison
    : op = ( '=' | '==' | '!=' | '<>' | '>=' | '<=' | '>' | '<' ) term
    | IS NOT? op = DISTINCT FROM term
    | NOT? op = ( LIKE | ILIKE ) term
    | NOT? op = BETWEEN term AND term
    | IS NOT? op = NULL ( AS castType )?
    | NOT? op = IN '(' expr ( ',' expr )* ','? ')' ( AS castType )?
    ;

primary
    : literal
    | udfCall
    | call
    | array
    | ifExpr
    | caseExpr
    | fieldRef
    | '(' expr ')'
    ;

literal : NUMERAL | QUOTED | TRUE | FALSE | NULL ;
udfCall : UDF '::' ident '(' arguments ')' ;
// Only count takes the star or DISTINCT, which is a field where it can be one.
// Only JSON_VALUE and TRY_JSON_VALUE take a type that no cast has.
call : functionName '(' ( star = '*' | arguments ( AS nestedType )? | DISTINCT expr ) ')' ;
nestedType : JSON | ARRAY '<' nervixType ( ',' dimension )+ '>' | VEC '<' nervixType '>' ;
functionName : ident ;
arguments : ( expr ( ',' expr )* ','? )? ;
array : '[' expr ( ',' expr )* ','? ']' ;
ifExpr : IF expr THEN expr ELSE expr END ;
caseExpr : CASE caseOperand? whenArm+ ( ELSE expr )? END ;
caseOperand : expr ;
whenArm : WHEN expr THEN expr ;

// A relay name never qualifies a field.
fieldRef
    : fieldName
    | scope '.' fieldName
    | stateRef
    ;
stateRef : RELAY_STATE '.' ident '.' fieldName ;
fieldName : ident ;
scope
    : MESSAGE | INPUT | OUTPUT | BRANCH | LEFT | RIGHT | METADATA | PARTIAL_OUTPUT | ERROR
    ;
castType
    : U8 | UINT8 | I8 | INT8 | U16 | UINT16 | I16 | INT16 | U32 | UINT32 | I32 | INT32
    | U64 | UINT64 | I64 | INT64 | F32 | FLOAT32 | F64 | FLOAT64 | BOOL | BOOLEAN
    | STRING | UTF8 | DATETIME
    ;
