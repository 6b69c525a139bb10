area: language
doc: Faults of the submitted text, found before any model is built.
failures:
  - name: Syntax
    code: syntax
    class: Syntax
    placed: true
    message: "unexpected {Found}, expected {Expected}"
    hint: "did you mean {Suggestion}?"
    doc: The parser cannot continue at the place.
    fields:
      - {name: Found, type: string, doc: "What stands there, quoted, or `end of input`."}
      - {name: Expected, type: string, doc: "The expected set in terms of the language."}
      - {name: Suggestion, type: string, doc: "The expected word that is nearly the one found, or how the language says what was written; empty for none."}
  - name: MissingSemicolon
    code: missing_semicolon
    class: Syntax
    placed: true
    message: "a ';' is missing before {Found}"
    doc: A statement is complete and another one follows without the mark between them.
    fields:
      - {name: Found, type: string, doc: "The first word of the next statement, quoted."}
  - name: LexicalError
    code: lexical_error
    class: Syntax
    placed: true
    message: "unrecognized text {Found}"
    hint: "did you mean {Suggestion}?"
    doc: No token of the language starts at the place.
    fields:
      - {name: Found, type: string, doc: "The offending characters, quoted."}
      - {name: Suggestion, type: string, doc: "How the language says what was written; empty when that is unknown."}
  - name: UnterminatedText
    code: unterminated_text
    class: Syntax
    placed: true
    message: "unterminated {Form}"
    doc: A quoted or dollar-quoted text has no end.
    fields:
      - {name: Form, type: string, doc: "The literal form, such as `string literal`."}
  - name: InvalidLiteral
    code: invalid_literal
    class: Syntax
    placed: true
    message: "invalid {Form} '{Text}': {Reason}"
    doc: A number, duration, size, instant or string literal is out of range or malformed.
    fields:
      - {name: Form, type: string, doc: "The kind of literal."}
      - {name: Text, type: string, doc: "The literal as written; never the text of a password or a client configuration."}
      - {name: Reason, type: string, doc: "Why it is refused."}
  - name: InvalidInstant
    code: invalid_instant
    class: Validation
    placed: true
    message: "'{Text}' is no instant: {Reason}"
    hint: "an instant is written like 2030-01-31T00:00:00Z"
    doc: START AT names an instant that cannot be read or stored.
    fields:
      - {name: Text, type: string, doc: "The instant as written."}
      - {name: Reason, type: string, doc: "Why it is refused."}
  - name: InvalidName
    code: invalid_name
    class: Syntax
    placed: true
    message: "'{Name}' is not usable as {Use}: {Reason}"
    doc: A word is reserved or malformed in a position that needs a name.
    fields:
      - {name: Name, type: string}
      - {name: Use, type: string, doc: "What the name was needed for, such as `relay name`."}
      - {name: Reason, type: string}
  - name: InvalidClause
    code: invalid_clause
    class: Syntax
    placed: true
    message: "{Clause} {Reason}"
    doc: A clause parses but must not stand there, stand twice, or be missing.
    fields:
      - {name: Clause, type: string, doc: "The clause by its keywords."}
      - {name: Reason, type: string, doc: "The rule it breaks, as a predicate: `is required`, `must be greater than zero`."}
  - name: NestingTooDeep
    code: nesting_too_deep
    class: Syntax
    placed: true
    message: "nesting is deeper than {Limit} levels"
    doc: The text nests deeper than the reader's bound.
    fields:
      - {name: Limit, type: int}
  - name: TextTooLarge
    code: text_too_large
    class: Limit
    message: "the request text has {Size} bytes, at most {Limit} are accepted"
    doc: A request text is above the bound for one request.
    fields:
      - {name: Size, type: int, doc: "Bytes submitted."}
      - {name: Limit, type: int, doc: "Bytes accepted."}
  - name: StatementTooLong
    code: statement_too_long
    class: Limit
    placed: true
    message: "a statement has more than {Limit} words and marks"
    doc: A statement is above the bound for one statement.
    fields:
      - {name: Limit, type: int, doc: "Words and marks accepted."}
  - name: RequestTooComplex
    code: request_too_complex
    class: Limit
    placed: true
    message: "the request is too complex: its statements need more than {Limit} bytes of memory"
    hint: "send fewer statements at a time, and nest long lists less deeply"
    doc: "A request has about a million words and marks, or fewer that are deeply nested."
    fields: [{name: Limit, type: u64}]
  - name: TooManyStatements
    code: too_many_statements
    class: Limit
    placed: true
    message: "the request has more than {Limit} statements"
    doc: A request is above the bound for one request.
    fields:
      - {name: Limit, type: int, doc: "Statements accepted."}
  - name: InvalidEncoding
    code: invalid_encoding
    class: Syntax
    placed: true
    message: "the text is not valid UTF-8"
    doc: The submitted bytes are not UTF-8.
  - name: ClientStatement
    code: client_statement
    class: Syntax
    placed: true
    message: "{Form} is answered by the client and never sent to a server"
    doc: A statement that only a client understands reached a server.
    fields:
      - {name: Form, type: string}
