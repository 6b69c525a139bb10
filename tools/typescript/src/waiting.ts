// Waits that an AbortSignal ends.

export interface WaitOptions {
  /** Ends the wait. */
  signal?: AbortSignal;
}

/** How long a close waits for the server, in milliseconds. */
export const farewell = 5000;

/** Wakes those who wait for a state. */
export class Changes {
  private readonly waiters = new Set<() => void>();

  notify(): void {
    for (const wake of this.waiters) wake();
  }

  /** Resolves once the condition has held, and rejects with the reason of the signal. */
  until(condition: () => unknown, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const wake = () => {
        const holds = condition();
        if (!holds && !signal?.aborted) return;
        this.waiters.delete(wake);
        signal?.removeEventListener('abort', wake);
        if (holds) resolve();
        else reject(signal?.reason);
      };
      this.waiters.add(wake);
      signal?.addEventListener('abort', wake);
      wake();
    });
  }
}

/** Runs work under a signal that follows others, and a timeout if there is one. Unlike AbortSignal.any, it leaves nothing on a long-lived signal. */
export async function within<T>(signals: (AbortSignal | undefined)[], millis: number | undefined, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const joint = new AbortController();
  const follow = () => {
    const aborted = signals.find((signal) => signal?.aborted);
    if (aborted) joint.abort(aborted.reason);
  };
  const timer = millis === undefined ? undefined : setTimeout(() => joint.abort(new Error(`no answer within ${millis} ms`)), millis);
  for (const signal of signals) signal?.addEventListener('abort', follow);
  follow();
  try {
    return await work(joint.signal);
  } finally {
    clearTimeout(timer);
    for (const signal of signals) signal?.removeEventListener('abort', follow);
  }
}

/** Waits before another try, counted from 0: not at all, then from 25 ms up to half a second. */
export async function pause(attempt: number, signal: AbortSignal): Promise<void> {
  if (attempt > 0) await within([signal], Math.min(25 * 2 ** (attempt - 1), 500), (over) => new Changes().until(() => over.aborted, over));
  signal.throwIfAborted();
}
