import { failure } from './errors.js';
import { Handle } from './handle.js';
import { type Row, Rows } from './rows.js';
import type { Session } from './session.js';
import type { WaitOptions } from './waiting.js';
import type * as wire from './wire.js';

/** The limit of Settle.reason in bytes. */
const longestReason = 1024;
/** A batch that has lain unread for longer than ACK TIMEOUT / waitedParts gets the verdict Working before it is handed out. */
const waitedParts = 8;

/**
 * One attempt to deliver rows of one relay and branch. A verdict throws stale_attempt if the batch was taken away
 * meanwhile, or the session is lost; the consumer itself goes on.
 */
export class Batch<T = Row> extends Rows<T> {
  /** It stays the same when the emitter offers the batch again. */
  readonly id: bigint;
  /** Counts those offers from 1. */
  readonly tries: number;
  readonly relay: string;
  /** The digest of the key; empty for an unbranched relay. */
  readonly branch: Uint8Array;
  /** The domain time at which the batch was made, in nanoseconds since 1970. */
  readonly time: bigint;
  readonly #over: Session;
  readonly #attempt: Pick<wire.Output, 'handle' | 'attempt'>;

  /** @internal */
  constructor(over: Session, output: wire.Output) {
    super(output.arrow);
    this.id = output.batch;
    this.tries = output.tries;
    this.relay = output.relay;
    this.branch = output.branch;
    this.time = output.unixNanos;
    this.#over = over;
    this.#attempt = { handle: output.handle, attempt: output.attempt };
  }

  /** The rows are done. */
  ack(options?: WaitOptions): Promise<void> {
    return this.settle('Ack', options);
  }

  /** Has the batch offered again after the backoff of the emitter. */
  retry(options?: WaitOptions): Promise<void> {
    return this.settle('Retry', options);
  }

  /** Starts the ACK TIMEOUT again. */
  working(options?: WaitOptions): Promise<void> {
    return this.settle('Working', options);
  }

  /** Gives the rows to ON MESSAGE ERROR of the emitter. The first KiB of the reason appears in error records and logs. */
  reject(reason: string, options?: WaitOptions): Promise<void> {
    const { read } = new TextEncoder().encodeInto(reason, new Uint8Array(longestReason));
    return this.settle('Reject', options, reason.slice(0, read));
  }

  private async settle(verdict: wire.Verdict, { signal }: WaitOptions = {}, reason?: string): Promise<void> {
    let cause: unknown;
    try {
      const answer = await this.#over.ask({ is: 'Settle', ...this.#attempt, verdict, reason }, signal);
      if (answer.is === 'Settled' && answer.settlement === 'Confirmed') return;
    } catch (error) {
      signal?.throwIfAborted();
      cause = error;
    }
    throw failure('stale_attempt', 'the batch no longer belongs to this attempt, and may come again', cause);
  }
}

/** Takes batches of an emitter TO CLIENT. Receiving is not acknowledging: a batch that is not settled comes again, here or elsewhere. */
export class Consumer<T = Row> extends Handle implements AsyncIterable<Batch<T>> {
  /** The attempts of the present opening that nobody has read. */
  private arrived: (wire.Output & { at: number })[] = [];

  /**
   * Waits for a batch. It throws why the consumer has ended for good. The ACK TIMEOUT starts again for a batch that has
   * lain unread, or no work of a slow consumer would count.
   */
  async receive({ signal }: WaitOptions = {}): Promise<Batch<T>> {
    for (;;) {
      signal?.throwIfAborted();
      if (this.ended) throw this.ended;
      const output = this.arrived.shift();
      if (!output) {
        await this.changes.until(() => this.arrived.length || this.ended, signal);
        continue;
      }
      const batch = new Batch<T>(this.over!, output);
      if (performance.now() - output.at <= Number(this.terms.ackTimeoutNanos) / 1e6 / waitedParts) return batch;
      // After an abort the verdict is on its way, and the batch must not be dropped.
      if (await batch.working({ signal }).then(() => true, () => signal?.aborted)) return batch;
    }
  }

  /** Iterates until the consumer is closed, and throws any other end. Leaving the loop closes it. */
  async *batches(options: WaitOptions = {}): AsyncGenerator<Batch<T>, void> {
    try {
      for (;;) yield await this.receive(options);
    } catch (error) {
      if (error !== this.ended || this.ended?.fields.Reason !== 'Closed') throw error;
    } finally {
      await this.close(options);
    }
  }

  [Symbol.asyncIterator](): AsyncGenerator<Batch<T>, void> {
    return this.batches();
  }

  /** @internal */
  protected event({ report }: wire.Event): void {
    if (report.is !== 'Output') return;
    // An earlier attempt of the same batch is revoked. So is the oldest one when more have come than the credit allows.
    const arrived = (this.arrived = [...this.arrived.filter((other) => other.batch !== report.batch), { ...report, at: performance.now() }]);
    let bytes = arrived.reduce((sum, output) => sum + output.arrow.length, 0);
    while (arrived.length > 1 && (arrived.length > this.terms.batches || bytes > this.terms.bytes)) bytes -= arrived.shift()!.arrow.length;
  }

  /** @internal */
  protected detached(): void {
    this.arrived = [];
  }
}
