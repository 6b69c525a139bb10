import { failure, NervixError } from './errors.js';
import { type Row, Rows } from './rows.js';
import type { Session } from './session.js';
import { Changes, type WaitOptions } from './waiting.js';
import type * as wire from './wire.js';

export interface SubscriptionRows<T = Row> extends Rows<T> {
  /** The branches of the rows, in row order; empty for an unbranched relay. */
  readonly branches: wire.BranchRun[];
  /** Rows that the server discarded before these. */
  readonly dropped: number;
}

/** The rows of one relay. It ends with its connection, because rows in between would be missing unnoticed. */
export class Subscription<T = Row> implements AsyncIterable<SubscriptionRows<T>> {
  readonly name: string;
  private readonly id: bigint;
  /** Credit goes back only for what was read, so the window of the server bounds this. */
  private readonly arrived: wire.SubscriptionRows[] = [];
  private readonly changes = new Changes();
  private ended?: NervixError;

  /** @internal */
  constructor(private readonly session: Session, opened: wire.SubscriptionOpened, private readonly remove: (options: WaitOptions) => Promise<unknown>) {
    this.name = opened.name;
    this.id = opened.subscription;
  }

  /**
   * Waits for rows. After the last ones it throws subscription_ended or connection_lost. With `repay: false` the server
   * sends one batch less until `repay` is called: a reader that wants few rows gets fresh ones, and no backlog.
   */
  async receive({ signal, repay = true }: WaitOptions & { repay?: boolean } = {}): Promise<SubscriptionRows<T>> {
    for (;;) {
      signal?.throwIfAborted();
      const frame = this.arrived.shift();
      if (frame) {
        if (repay) this.repay();
        return Object.assign(new Rows<T>(frame.arrow), { branches: frame.branches, dropped: Number(frame.dropped) });
      }
      if (this.ended) throw this.ended;
      await this.changes.until(() => this.arrived.length || this.ended, signal);
    }
  }

  /** Returns the credit of one batch. */
  repay(): void {
    if (!this.ended) this.credit(1);
  }

  /** Iterates until the subscription is deleted, and throws any other end. Leaving the loop deletes it. */
  async *batches(options: WaitOptions = {}): AsyncGenerator<SubscriptionRows<T>, void> {
    try {
      for (;;) yield await this.receive(options);
    } catch (error) {
      if (error !== this.ended || this.ended?.fields.Reason !== 'Deleted') throw error;
    } finally {
      // The deletion may wait behind a long command, and the signal has asked for no more waiting.
      const closing = this.close();
      if (!options.signal?.aborted) await closing;
    }
  }

  [Symbol.asyncIterator](): AsyncGenerator<SubscriptionRows<T>, void> {
    return this.batches();
  }

  /** Deletes the subscription, and discards what was not read. */
  async close(options: WaitOptions = {}): Promise<void> {
    const unread = this.arrived.splice(0).length;
    if (this.ended) return;
    if (unread > 0) this.credit(unread);
    this.finish(this.end('Deleted'));
    await this.remove(options);
  }

  /** @internal */
  arrive(report: Extract<wire.Report, { is: 'SubscriptionRows' | 'SubscriptionClosed' }>): void {
    if (report.is === 'SubscriptionClosed') return this.finish(this.end(report.reason, report.text, report.failure));
    if (this.ended) return this.credit(1); // A closed one must not hold its relay back.
    this.arrived.push(report);
    this.changes.notify();
  }

  /** @internal */
  finish(reason: NervixError): void {
    this.ended ??= reason;
    this.changes.notify();
  }

  private credit(batches: number): void {
    this.session.post({ is: 'Credit', subscription: this.id, batches });
  }

  private end(reason: wire.SubscriptionEnd, text = '', cause?: wire.Failure): NervixError {
    return failure('subscription_ended', `session subscription '${this.name}' ended: ${text || reason}`, cause && new NervixError(cause), { Reason: reason });
  }
}
