import type * as wire from './wire.js';

/** The failures that the library raises itself, with their classes. All but invalid_row are in the server's catalogue too. */
const classes = {
  batch_too_large: 'Limit',
  batch_unknown: 'OutcomeUnknown',
  connect_failed: 'Unavailable',
  connection_lost: 'Unavailable',
  domain_changed: 'Preview',
  frame_too_large: 'Limit',
  handle_ended: 'State',
  invalid_row: 'Validation',
  malformed_frame: 'Protocol',
  no_selected_domain: 'State',
  not_applicable: 'Validation',
  session_closed: 'Unavailable',
  stale_attempt: 'State',
  still_applying: 'OutcomeUnknown',
  subscription_ended: 'State',
  transport_lost: 'OutcomeUnknown',
  unexpected_frame: 'Protocol',
  would_discard: 'State',
};

/** A failure of the server or of the library. Decide on `code` and `class`, never on the message. */
export class NervixError extends Error {
  override name = 'NervixError';
  readonly code: string;
  readonly class: string;
  /** What to do about it, for people. */
  readonly hint: string;
  /** Details by name, such as the `Reference` of a command whose outcome is unknown. */
  readonly fields: Record<string, string>;
  /** The answer of a command that did not complete, with all its failures and their spans. */
  result?: wire.Result;

  constructor(failure: Pick<wire.Failure, 'code' | 'class' | 'message'> & Partial<wire.Failure>, cause?: unknown) {
    cause ??= failure.causes?.[0] && new NervixError(failure.causes[0]);
    super(cause instanceof Error ? `${failure.message}: ${cause.message}` : failure.message, cause === undefined ? {} : { cause });
    this.code = failure.code;
    this.class = failure.class;
    this.hint = failure.hint ?? '';
    this.fields = Object.fromEntries((failure.fields ?? []).map(({ name, value }) => [name, value]));
  }

  /** Whether this failure or one of its causes has the code. */
  has(code: string): boolean {
    return this.code === code || has(this.cause, code);
  }
}

/** An outcome of a batch other than Completed. Its code is that of its cause, or aborted for the reason of a signal. */
export class BatchError extends NervixError {
  override name = 'BatchError';

  constructor(
    readonly outcome: Exclude<wire.BatchOutcome, 'Completed'>,
    cause: unknown,
    /** The indexes of the rows that failed, if the outcome is Failed. The others are done. */
    readonly rows: number[] = [],
  ) {
    const known = cause instanceof NervixError ? cause : { code: 'aborted', class: 'Cancelled', hint: '', fields: {} };
    super({ code: known.code, class: known.class, hint: known.hint, message: `batch ${outcome}` }, cause);
    Object.assign(this.fields, known.fields);
  }
}

export function failure(code: keyof typeof classes, message: string, cause?: unknown, fields: Record<string, string> = {}): NervixError {
  return new NervixError({ code, class: classes[code], message, fields: Object.entries(fields).map(([name, value]) => ({ name, value })) }, cause);
}

/** The error of an answer that is not the wanted one. */
export function refusal(report: wire.Report): NervixError {
  if (report.is !== 'Result') return failure('unexpected_frame', `unexpected frame ${report.is}`);
  const unexplained = { code: '', class: report.disposition, message: `the command ended as ${report.disposition}` };
  return Object.assign(new NervixError(report.failures[0] ?? unexplained), { result: report });
}

export function has(error: unknown, code: string): boolean {
  return error instanceof NervixError && error.has(code);
}

/** Whether another try may get past an error. */
export function passing(error: unknown): boolean {
  return unserved(error) || (error instanceof NervixError && ['OutcomeUnknown', 'Redirect'].includes(error.class));
}

/** Whether a node has failed a request because of its own condition. */
export function unserved(error: unknown): boolean {
  return error instanceof NervixError &&
    (['Unavailable', 'Cancelled'].includes(error.class) || ['consensus_faulted', 'consensus_overloaded'].includes(error.code));
}
