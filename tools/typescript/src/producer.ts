import type { Schema, Table } from '@uwdata/flechette';
import { BatchError, failure, has, NervixError } from './errors.js';
import { Handle } from './handle.js';
import type { Log } from './log.js';
import { type Row, streamOf, tableOf } from './rows.js';
import { Changes, type WaitOptions } from './waiting.js';
import type * as wire from './wire.js';

/** A batch on its way. */
export interface Pending {
  /**
   * Resolves once the graph has acknowledged every row, and throws a BatchError for any other outcome. When the signal
   * comes first, that is Unknown; the batch goes on, and may be awaited again.
   */
  wait(options?: WaitOptions): Promise<void>;
}

class Submission implements Pending {
  /** Absent while the server does not have the batch. */
  request?: bigint;
  /** It has had credit, so its caller can no longer take it back. */
  accepted = false;
  /** That of its first row in a log, once it is accepted. */
  offset = 0n;
  /** The tries after which rows may have entered the graph. */
  doubts = 0;
  done = false;
  error?: BatchError;
  readonly changes = new Changes();

  constructor(public stream: Uint8Array, readonly rows: number) {}

  async wait({ signal }: WaitOptions = {}): Promise<void> {
    await this.changes.until(() => this.done, signal).catch((reason) => Promise.reject(unknown(reason)));
    if (this.error) throw this.error;
  }

  conclude(error?: BatchError): void {
    [this.done, this.error, this.stream] = [true, error, new Uint8Array()];
    this.changes.notify();
  }
}

function unknown(cause: unknown): BatchError {
  return new BatchError('Unknown', failure('batch_unknown', 'rows of the batch may have entered the graph', cause));
}

/**
 * Submits batches to an ingestor FROM CLIENT. They enter in the order of the calls. What a pause, a move or a stop has refused is sent again.
 * With a log, so is a batch that is Failed or Unknown, until it is Completed or the producer ends.
 */
export class Producer<T extends object = Row> extends Handle {
  /** The batches without an outcome, in order. Those beyond the credit wait at its end. */
  private queue: Submission[] = [];
  private schema?: Schema;
  /** The last word of the server. */
  private admitting = false;
  /** The next batch that is sent resumes. */
  private refused = false;

  /** @internal */
  constructor(private readonly log: Log | undefined, ...handle: ConstructorParameters<typeof Handle>) {
    super(...handle);
  }

  /** That of the first row of its log that is not Completed. A later producer of the log may begin there, or anywhere before. It is 0 without a log. */
  get offset(): bigint {
    const { log, queue: [oldest] } = this;
    if (!log) return 0n;
    const lowest = oldest?.accepted ? oldest.offset : log.next;
    return log.hole !== undefined && log.hole < lowest ? log.hole : lowest;
  }

  /** Sends one batch, and waits for its outcome. Any but Completed is thrown as a BatchError. */
  async send(rows: readonly T[] | Table, options: WaitOptions = {}): Promise<void> {
    await (await this.submit(rows, options)).wait(options);
  }

  /** Sends one batch, and waits for credit only. It throws a BatchError with NotAdmitted. */
  async submit(rows: readonly T[] | Table, { signal }: WaitOptions = {}): Promise<Pending> {
    let batch: Submission | undefined;
    try {
      signal?.throwIfAborted();
      if (this.ended) throw this.ended;
      if (this.log?.broken) throw this.log.broken;
      const count = 'numRows' in rows ? rows.numRows : rows.length;
      if (count === 0) return { wait: async () => {} };
      bound(count, this.terms.largestRows, 'rows');
      const fresh = (batch = new Submission(streamOf(rows, (this.schema ??= tableOf(this.terms.arrow).schema)), count));
      bound(fresh.stream.length, this.terms.largestBytes, 'bytes');
      this.queue.push(fresh);
      this.transmit();
      await fresh.changes.until(() => fresh.accepted || fresh.done, signal);
    } catch (cause) {
      // Credit may have come between the signal and this line.
      if (batch?.accepted) return batch;
      if (batch) this.conclude(batch);
      if (this.log && has(cause, 'invalid_row')) this.log.broken ??= cause;
      this.transmit();
      throw cause instanceof NervixError || signal?.aborted ? new BatchError('NotAdmitted', cause) : cause;
    }
    if (!batch.accepted) throw batch.error;
    return batch;
  }

  /** Waits for all outcomes, or for the signal, and ends the producer. It does not throw: each batch tells what became of it. */
  override async close(options: WaitOptions = {}): Promise<void> {
    await this.changes.until(() => this.queue.length === 0, options.signal).catch(() => {});
    if (this.log && this.queue.length === 0) {
      // It tells that the last batches are completed too, so that state need not keep their offsets.
      this.over?.post({ is: 'Submit', handle: this.terms.handle, arrow: this.terms.arrow, offset: this.offset, lowest: this.offset });
    }
    await super.close(options);
  }

  /** @internal */
  override finish(reason: NervixError): void {
    super.finish(reason);
    clearTimeout(this.log?.backoff);
    for (const batch of this.queue) this.refuse(batch, reason);
  }

  /** @internal */
  protected event({ request, report }: wire.Event): void {
    if (report.is === 'Opened' || report.is === 'Admission') this.admitting = report.admitting;
    if (report.is === 'Outcome') {
      const batch = this.queue.find((other) => other.request === request);
      if (batch) this.take(batch, report);
    }
    this.transmit();
  }

  /** @internal */
  protected detached(lost?: NervixError): void {
    if (lost && !this.log) for (const batch of this.queue.slice(0, this.firstUnsent())) this.conclude(batch, unknown(lost));
    for (const batch of this.queue) {
      // In a log, one behind a failed batch may have entered before that failed.
      if (lost && this.log && batch.request !== undefined) batch.doubts++;
      batch.request = undefined;
    }
    this.transmit();
  }

  /** Ends a batch by its outcome, or keeps it for another try. */
  private take(batch: Submission, { outcome, failure: reported, failed }: wire.Outcome): void {
    if (outcome === 'Completed') return this.conclude(batch);
    const cause = new NervixError(reported ?? { code: '', class: '', message: 'the server gave no reason' });
    const ending = has(cause, 'handle_ended');
    if (outcome === 'NotAdmitted' && (ending || has(cause, 'admission_suspended'))) {
      batch.request = undefined;
      this.refused = true;
      this.admitting &&= !ending;
      return;
    }
    if (outcome === 'NotAdmitted') return this.refuse(batch, cause);
    if (this.log) {
      batch.request = undefined;
      this.refused = true;
      return this.log.backOff(this.terms, batch.doubts++, cause, () => this.transmit());
    }
    const rows = Array.from({ length: 8 * failed.length }, (_, row) => row).filter((row) => failed[row >> 3] & (1 << (row & 7)));
    this.conclude(batch, new BatchError(outcome, cause, rows));
  }

  /** The batches from this one on are to be sent, once the server has answered those that it has. */
  private firstUnsent(): number {
    const at = this.queue.findIndex((batch) => batch.request === undefined);
    return at < 0 ? this.queue.length : at;
  }

  /** Gives credit in order, and sends what the server does not have once all refusals have come. */
  private transmit(): void {
    if (this.ended) return;
    const credited = this.queue.slice(0, this.terms.batches);
    const first = this.firstUnsent();
    const over = this.admitting && !this.log?.backoff && credited.slice(first).every((batch) => batch.request === undefined) ? this.over : undefined;
    let bytes = 0;
    for (const [at, batch] of credited.entries()) {
      bytes += batch.stream.length;
      if (!batch.accepted && this.log?.hole !== undefined) {
        for (const waiting of this.queue.slice(at)) this.refuse(waiting, this.log.broken);
        return;
      }
      if (at > 0 && bytes > this.terms.bytes) return;
      if (!batch.accepted && this.log) batch.offset = this.log.extend(batch.rows);
      batch.accepted = true;
      batch.changes.notify();
      if (!over || at < first) continue;
      try {
        batch.request = over.post({ is: 'Submit', handle: this.terms.handle, arrow: batch.stream, resumes: this.refused, offset: batch.offset, lowest: this.offset });
        this.refused = false;
      } catch (cause) {
        this.refuse(batch, cause);
        return this.transmit();
      }
    }
  }

  /** Ends a batch whose last try has not entered the graph. An earlier one may have. */
  private refuse(batch: Submission, cause: unknown): void {
    if (batch.accepted) this.log?.giveUp(batch.offset, cause);
    this.conclude(batch, batch.doubts > 0 ? unknown(cause) : new BatchError('NotAdmitted', cause));
  }

  private conclude(batch: Submission, error?: BatchError): void {
    this.queue = this.queue.filter((other) => other !== batch);
    if (!batch.done) batch.conclude(error);
    this.changes.notify();
  }
}

function bound(size: number, limit: number | bigint, unit: string): void {
  if (size > limit) throw failure('batch_too_large', `the batch has ${size} ${unit}, at most ${limit} are accepted`);
}
