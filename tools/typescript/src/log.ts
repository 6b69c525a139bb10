import type { NervixError } from './errors.js';
import type { HandleOptions } from './handle.js';
import type * as wire from './wire.js';

export interface ProducerOptions extends HandleOptions {
  /**
   * Makes the producer number its rows, so that state counts a repeated one once. An offset of a log must always mean
   * the same row. The producer ends any earlier one of that log.
   */
  log?: string;
  /** That of the first row in the log; default 0. */
  offset?: bigint | number;
  /** Is told why a producer with a log sends a failed batch again. */
  onRepeat?: (cause: NervixError) => void;
}

const lastOffset = 1n << 62n;
/** The limit of OpenProducer.log in bytes. */
const longestName = 256;
/** setTimeout takes a longer delay for none. */
const longestMillis = 2 ** 31 - 1;

/** What a producer knows of its log. */
export class Log {
  /** The offset of the next row. */
  next: bigint;
  /** Why it takes no further batch: the rows behind a refused one would get its offsets, or leave a hole. */
  broken?: unknown;
  /** The first offset of the batches that were given up. State would ignore their rows for ever if the log went on behind it. */
  hole?: bigint;
  /** Present while the producer waits after a failed batch. */
  backoff?: ReturnType<typeof setTimeout>;
  private readonly onRepeat: ProducerOptions['onRepeat'];

  constructor({ log, offset = 0, onRepeat }: ProducerOptions) {
    if (new TextEncoder().encode(log).length > longestName) throw new RangeError(`the name of a log has at most ${longestName} bytes`);
    if (!(typeof offset === 'bigint' || Number.isSafeInteger(offset)) || offset < 0 || offset > lastOffset) {
      throw new RangeError('offset must be an integer from 0 to 2^62');
    }
    this.next = BigInt(offset);
    this.onRepeat = onRepeat;
  }

  /** Returns the offset of further rows. */
  extend(rows: number): bigint {
    const offset = this.next;
    this.next += BigInt(rows);
    return offset;
  }

  giveUp(offset: bigint, cause: unknown): void {
    if (this.hole === undefined || offset < this.hole) [this.hole, this.broken] = [offset, cause];
  }

  /** Goes on after the backoff of the ingestor, which doubles with each earlier try. */
  backOff({ backoffNanos, maxBackoffNanos }: wire.Opened, tries: number, cause: NervixError, resume: () => void): void {
    const nanos = Math.min(Number(backoffNanos) * 2 ** Math.min(tries, 63), Number(maxBackoffNanos));
    this.backoff ??= setTimeout(() => {
      this.backoff = undefined;
      resume();
      this.onRepeat?.(cause);
    }, Math.min(nanos / 1e6, longestMillis));
  }
}
