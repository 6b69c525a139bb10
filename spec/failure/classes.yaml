# Dispositions and failure classes: what a client may conclude from a
# failure without reading its text. Exit codes are those of nervix-cli; 0 is success.
area: classes
doc: The vocabulary shared by all areas.
dispositions:
  - {name: Failed, terminal: true, doc: "The command ended definitively without its effect; the result carries the diagnostics chain."}
  - {name: PreviewRefused, terminal: true, doc: "COMMIT was refused because its preview does not hold; the transaction stays OPEN."}
  - {name: OutcomeUnknown, terminal: false, doc: "The waiter stopped before the outcome was known; the same reference joins or reads it later."}
  - {name: Redirect, terminal: false, doc: "Another node leads; repeat the request there under the same reference."}
  - {name: TransactionDetached, terminal: false, doc: "This node does not hold the session's transaction binding; attach again."}
  - {name: ExecutionReferenceExpired, terminal: false, doc: "The reference was used before and its result is gone; nothing was started."}
  - {name: ExecutionReferenceConflict, terminal: false, doc: "The reference belongs to another request; the original is untouched."}
  - {name: ExecutionHistoryFull, terminal: false, doc: "No capacity for a new reference; repeat later with the same one."}
  - {name: InvalidExecutionReference, terminal: false, doc: "The reference cannot be admitted at all; nothing was started."}
  - {name: Busy, terminal: true, doc: "Another mutation of the domain holds its lock; recorded as failed for an admitted command."}
classes:
  - {name: Internal, disposition: Failed, exit: 70, grpc: Internal, doc: "A defect of the product; the text stays in the log of the node."}
  - {name: Syntax, disposition: Failed, exit: 2, grpc: InvalidArgument, doc: "The text is not a statement of the language."}
  - {name: Unsupported, disposition: Failed, exit: 6, grpc: Unimplemented, doc: "The statement is part of the language, but this release does not execute it."}
  - {name: Validation, disposition: Failed, exit: 1, grpc: InvalidArgument, doc: "The statement was understood and breaks a rule; nothing was changed."}
  - {name: NotFound, disposition: Failed, exit: 1, grpc: NotFound, doc: "The statement names something that does not exist."}
  - {name: Exists, disposition: Failed, exit: 1, grpc: AlreadyExists, doc: "The statement creates something that exists."}
  - {name: State, disposition: Failed, exit: 1, grpc: FailedPrecondition, doc: "The subject is not in a state that allows the request."}
  - {name: Permission, disposition: Failed, exit: 1, grpc: PermissionDenied, doc: "The user lacks a right, or the subject belongs to another user."}
  - {name: Limit, disposition: Failed, exit: 1, grpc: ResourceExhausted, doc: "A configured limit is reached."}
  - {name: Timeout, disposition: Failed, exit: 1, grpc: DeadlineExceeded, doc: "Work did not end before its deadline and was undone or abandoned as described."}
  - {name: Cancelled, disposition: Failed, exit: 1, grpc: Canceled, doc: "The caller or a shutdown ended the work before it was admitted."}
  - {name: Authentication, disposition: Failed, exit: 4, grpc: Unauthenticated, doc: "The session is not authenticated."}
  - {name: Protocol, disposition: Failed, exit: 3, grpc: InvalidArgument, doc: "A frame or record breaks the contract between the two sides."}
  - {name: Unavailable, disposition: Failed, exit: 3, grpc: Unavailable, causes: true, doc: "The node or the way to it is not available now; nothing was started."}
  - {name: External, disposition: Failed, exit: 1, grpc: Unavailable, causes: true, doc: "A system outside of the cluster refused or failed."}
  - {name: Row, disposition: Failed, exit: 1, grpc: InvalidArgument, doc: "One message failed by its own content; the error policy of its route applies, and its source does not deliver it again."}
  - {name: Storage, disposition: Failed, exit: 1, grpc: DataLoss, causes: true, doc: "Durable state cannot be read or written."}
  - {name: Configuration, disposition: Failed, exit: 2, grpc: InvalidArgument, causes: true, doc: "A flag, environment variable or file given to a binary is not usable."}
  - {name: Preview, disposition: PreviewRefused, exit: 1, grpc: FailedPrecondition, doc: "COMMIT does not match the preview the client has seen."}
  - {name: OutcomeUnknown, disposition: OutcomeUnknown, exit: 5, grpc: Unavailable, doc: "The cluster may still complete the command."}
  - {name: Redirect, disposition: Redirect, exit: 3, grpc: Unavailable, doc: "Another node must answer the request."}
  - {name: Detached, disposition: TransactionDetached, exit: 3, grpc: Aborted, doc: "The session's transaction is bound elsewhere or nowhere."}
  - {name: ReferenceExpired, disposition: ExecutionReferenceExpired, exit: 1, grpc: FailedPrecondition, doc: "The execution reference is no longer usable."}
  - {name: ReferenceConflict, disposition: ExecutionReferenceConflict, exit: 1, grpc: AlreadyExists, doc: "The execution reference belongs to another request."}
  - {name: HistoryFull, disposition: ExecutionHistoryFull, exit: 1, grpc: ResourceExhausted, doc: "The execution history is full."}
  - {name: InvalidReference, disposition: InvalidExecutionReference, exit: 1, grpc: InvalidArgument, doc: "The execution reference is not acceptable."}
  - {name: Busy, disposition: Busy, exit: 1, grpc: Aborted, doc: "Another mutation holds the domain."}
