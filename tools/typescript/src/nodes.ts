import { passing } from './errors.js';
import type { Options } from './options.js';
import { Session, type Transport } from './session.js';
import { pause } from './waiting.js';
import type * as wire from './wire.js';

const mostNodes = 64;

/** The nodes that a client knows, in the order in which it tries them. */
export class Nodes {
  private known: string[];

  constructor(private readonly transport: Transport, private readonly options: Options) {
    this.known = [...transport.addresses];
  }

  /** Connects to the first node that answers, in place of a former session. It throws the failure of the first. */
  async connect(preferred: string, former: Session | undefined, signal?: AbortSignal): Promise<Session> {
    const addresses = [...new Set([preferred, ...this.known])].filter(Boolean);
    let first: unknown;
    for (const address of addresses) {
      // A machine that is gone refuses nothing.
      const millis = (this.options.connectMillis ?? 10_000) / (address === addresses.at(-1) ? 1 : 4);
      try {
        const session = await Session.open(this.transport, address, former?.welcome.session ?? '', this.options, millis, signal);
        // What is named through a pipe would be reached through the same node, so it is no way around that one.
        const named = session.welcome.nodes.map((node) => this.transport.locate({ ...node, name: '' }, address));
        this.known = [...new Set([...this.known, ...named])].filter(Boolean).slice(0, mostNodes);
        return session;
      } catch (error) {
        if (!passing(error) || signal?.aborted) throw error;
        first ??= error;
        this.passOver(address);
      }
    }
    throw first;
  }

  /** Where a result sends its request; empty if nowhere. */
  target({ redirect }: wire.Result, from: Session): string {
    return redirect?.endpoint && this.options.follow !== false ? this.transport.locate({ ...redirect, name: redirect.leader }, from.address) : '';
  }

  /** Puts a node behind all others, and reports whether there is another. */
  passOver(address: string): boolean {
    const others = this.known.filter((known) => known !== address);
    if (others.length < this.known.length) this.known = [...others, address];
    return others.length > 0;
  }

  /** Returns a function to call after each failed try. It pauses, or reports false when the time for tries is over. */
  tries(signal: AbortSignal): () => Promise<boolean> {
    let made = 0;
    let deadline: number | undefined;
    return async () => {
      deadline ??= performance.now() + (this.options.retryMillis ?? 15_000);
      if (made > 0 && performance.now() >= deadline) return false;
      await pause(made++, signal);
      return true;
    };
  }
}
