import { failure, has, NervixError, passing, refusal } from './errors.js';
import type { Action } from './frame.js';
import type { Nodes } from './nodes.js';
import type { Session } from './session.js';
import { Changes, farewell, pause, type WaitOptions, within } from './waiting.js';
import type * as wire from './wire.js';

/** What a producer or consumer asks for. The signal ends only the wait for the first opening. */
export interface HandleOptions extends WaitOptions {
  /** The domain of the step; default the selected one. */
  domain?: string;
  /** If they are given, the fields of the step must be exactly these. */
  fields?: (Pick<wire.HandleField, 'name' | 'type'> & Partial<wire.HandleField>)[];
  /** These bound what is under way; default 8 batches and 8 MiB. The server may grant another amount. */
  batches?: number;
  bytes?: number;
}

type Opening = Extract<Action, { is: 'OpenProducer' | 'OpenConsumer' }>;

export function handleEnded(reason: wire.HandleEnd, cause?: wire.Failure): NervixError {
  return failure('handle_ended', `the producer or consumer has ended: ${reason}`, cause && new NervixError(cause), { Reason: reason });
}

/** What producers and consumers share: a session of their own, which is opened again when it must be. */
export abstract class Handle {
  /** What the server said at the latest opening: the fields, the credit and the largest batch. */
  terms!: wire.Opened;
  /** The session of the present opening. @internal */
  protected over?: Session;
  /** Why the handle has ended for good. */
  protected ended?: NervixError;
  /** @internal */
  protected readonly changes = new Changes();
  private readonly life = new AbortController();
  /** It is not that of the commands, or each election would make the batches Unknown. */
  private session?: Session;
  private owner = '';

  /** @internal */
  constructor(private readonly nodes: Nodes, private readonly opening: Opening, private readonly forget: (handle: Handle) => void) {}

  /** Takes an Opened, or what follows it. @internal */
  protected abstract event(event: wire.Event): void;
  /** The opening is over: the server has said so, or the session is lost. @internal */
  protected abstract detached(lost?: NervixError): void;

  /** @internal */
  async start(signal?: AbortSignal): Promise<void> {
    try {
      await within([signal, this.life.signal], undefined, (bound) => this.open(bound, this.nodes.tries(bound)));
    } catch (error) {
      this.finish(handleEnded('Closed'));
      throw error;
    }
  }

  /** Ends the handle at the server, and then its session. It does not throw. */
  async close({ signal }: WaitOptions = {}): Promise<void> {
    const { over } = this;
    // The end of the session closes it too.
    if (over) await within([signal], farewell, (bound) => over.ask({ is: 'CloseHandle', handle: this.terms.handle }, bound)).catch(() => {});
    this.finish(handleEnded('Closed'));
  }

  /** Ends the handle for good, at once. @internal */
  finish(reason: NervixError): void {
    if (this.ended) return;
    this.ended = reason;
    this.life.abort(reason);
    this.detach(reason);
    this.session?.drop();
    this.forget(this);
    this.changes.notify();
  }

  private async open(signal: AbortSignal, again: () => Promise<boolean>): Promise<void> {
    const former = this.terms && { contract: this.terms.contract, epoch: this.terms.epoch };
    for (;;) {
      try {
        const session = await this.connect(signal);
        const answer = await session.ask({ ...this.opening, ...former }, signal);
        if (answer.is === 'Opened') return;
        this.owner = answer.is === 'Result' ? this.nodes.target(answer, session) : '';
        if (this.owner) session.drop();
        throw refusal(answer);
      } catch (error) {
        if (!(passing(error) || (former && has(error, 'domain_not_running'))) || !(await again())) throw error;
      }
    }
  }

  /** It goes on for as long as the handle lives: callers bound their own waits. */
  private reopen(): void {
    let attempt = 0;
    const { signal } = this.life;
    this.open(signal, () => pause(attempt++, signal).then(() => true)).catch((error) => this.finish(error));
  }

  private async connect(signal: AbortSignal): Promise<Session> {
    if (this.session && !this.session.ended) return this.session;
    const owner = this.owner;
    this.owner = '';
    const session = (this.session = await this.nodes.connect(owner, this.session, signal));
    if (this.ended) session.drop();
    session.onEvent = (event) => this.arrive(session, event);
    session.onEnd = (lost) => {
      if (this.over !== session) return;
      this.detach(lost);
      if (passing(lost)) this.reopen();
      else this.finish(lost);
    };
    return session;
  }

  private arrive(session: Session, event: wire.Event): void {
    const { report } = event;
    if (report.is === 'Opened') [this.terms, this.over] = [report, session];
    if (this.over !== session) return; // It answers what was sent before the end.
    if (report.is !== 'HandleEnded') {
      this.event(event);
      return this.changes.notify();
    }
    this.detach();
    if (['Moved', 'OwnerLost', 'DomainStopped'].includes(report.reason)) this.reopen();
    else this.finish(handleEnded(report.reason, report.failure));
  }

  private detach(lost?: NervixError): void {
    if (!this.over) return;
    this.over = undefined;
    this.detached(lost);
    this.changes.notify();
  }
}
