import type { Schema, Table } from '@uwdata/flechette';
import { BatchError, failure, has, NervixError } from './errors.js';
import { Handle } from './handle.js';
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
  done = false;
  error?: BatchError;
  readonly changes = new Changes();

  constructor(public stream: Uint8Array) {}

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

/** Submits batches to an ingestor FROM CLIENT. They enter in the order of the calls. What a pause, a move or a stop has refused is sent again. */
export class Producer<T extends object = Row> extends Handle {
  /** The batches without an outcome, in order. Those beyond the credit wait at its end. */
  private queue: Submission[] = [];
  private schema?: Schema;
  /** The last word of the server. */
  private admitting = false;
  /** The next batch that is sent resumes. */
  private refused = false;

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
      const count = 'numRows' in rows ? rows.numRows : rows.length;
      if (count === 0) return { wait: async () => {} };
      bound(count, this.terms.largestRows, 'rows');
      const fresh = (batch = new Submission(streamOf(rows, (this.schema ??= tableOf(this.terms.arrow).schema))));
      bound(fresh.stream.length, this.terms.largestBytes, 'bytes');
      this.queue.push(fresh);
      this.transmit();
      await fresh.changes.until(() => fresh.accepted || fresh.done, signal);
    } catch (cause) {
      // Credit may have come between the signal and this line.
      if (batch?.accepted) return batch;
      if (batch) this.conclude(batch);
      this.transmit();
      throw cause instanceof NervixError || signal?.aborted ? new BatchError('NotAdmitted', cause) : cause;
    }
    if (!batch.accepted) throw batch.error;
    return batch;
  }

  /** Waits for all outcomes, or for the signal, and ends the producer. It does not throw: each batch tells what became of it. */
  override async close(options: WaitOptions = {}): Promise<void> {
    await this.changes.until(() => this.queue.length === 0, options.signal).catch(() => {});
    await super.close(options);
  }

  /** @internal */
  override finish(reason: NervixError): void {
    super.finish(reason);
    for (const batch of this.queue) this.conclude(batch, new BatchError('NotAdmitted', reason));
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
    if (lost) for (const batch of this.queue.slice(0, this.firstUnsent())) this.conclude(batch, unknown(lost));
    for (const batch of this.queue) batch.request = undefined;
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
    const rows = Array.from({ length: 8 * failed.length }, (_, row) => row).filter((row) => failed[row >> 3] & (1 << (row & 7)));
    this.conclude(batch, new BatchError(outcome, cause, rows));
  }

  /** The server refuses every batch behind this one that it has. */
  private firstUnsent(): number {
    const at = this.queue.findIndex((batch) => batch.request === undefined);
    return at < 0 ? this.queue.length : at;
  }

  /** Gives credit in order, and sends what the server does not have once all refusals have come. */
  private transmit(): void {
    if (this.ended) return;
    const credited = this.queue.slice(0, this.terms.batches);
    const first = this.firstUnsent();
    const over = this.admitting && credited.slice(first).every((batch) => batch.request === undefined) ? this.over : undefined;
    let bytes = 0;
    for (const [at, batch] of credited.entries()) {
      bytes += batch.stream.length;
      if (at > 0 && bytes > this.terms.bytes) return;
      batch.accepted = true;
      batch.changes.notify();
      if (!over || at < first) continue;
      try {
        batch.request = over.post({ is: 'Submit', handle: this.terms.handle, arrow: batch.stream, resumes: this.refused });
        this.refused = false;
      } catch (cause) {
        this.conclude(batch, new BatchError('NotAdmitted', cause));
        return this.transmit();
      }
    }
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
