// The session of the commands, which outlives its connections.
import { failure, has, passing, refusal, unserved } from './errors.js';
import type { Action } from './frame.js';
import type { Nodes } from './nodes.js';
import type { Session } from './session.js';
import { Changes, within } from './waiting.js';
import type * as wire from './wire.js';

export type Answer = Extract<wire.Report, { is: 'Result' }>;

/** How long a command stays with a node that knows of no leader, which may be cut off from the others. */
const leaderlessMillis = 3000;

const lostTransaction = ['unknown_transaction', 'transaction_not_owner', 'transaction_terminal', 'transaction_taken_over'];

/** Makes an execution reference: a UUID of version 7. */
export function newReference(): string {
  const random = crypto.getRandomValues(new Uint8Array(10));
  random[0] = (random[0] & 0x0f) | 0x70;
  random[2] = (random[2] & 0x3f) | 0x80;
  const digits = Date.now().toString(16).padStart(12, '0') + Array.from(random, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

export async function resultOf(session: Session, action: Action, signal: AbortSignal): Promise<Answer> {
  const answer = await session.ask(action, signal);
  if (answer.is !== 'Result') throw refusal(answer);
  return answer;
}

export function live(transaction?: wire.TransactionStatus): boolean {
  return transaction?.state === 'Open' || transaction?.state === 'Committing';
}

export class Commands {
  /** It is cleared only by an answer that a caller receives, so that no statement runs outside of it unnoticed. */
  transaction?: wire.TransactionStatus;
  readonly life = new AbortController();
  private attached = true;
  private preferred: string;
  private leaderlessSince?: number;
  private readonly turns: object[] = [];
  private readonly changes = new Changes();

  constructor(private readonly nodes: Nodes, public session: Session, public domain: string, private readonly adopted: (session: Session) => void) {
    this.preferred = session.address;
    adopted(session);
  }

  /** Runs work after that of earlier calls. The server would run it in that order anyway, and so a repeat cannot be overtaken. */
  async inTurn<T>(signal: AbortSignal | undefined, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const turn = {};
    this.turns.push(turn);
    try {
      await this.changes.until(() => this.turns[0] === turn, signal);
      return await within([signal, this.life.signal], undefined, (bound) => {
        bound.throwIfAborted();
        return work(bound);
      });
    } finally {
      this.turns.splice(this.turns.indexOf(turn), 1);
      this.changes.notify();
    }
  }

  /** Asks what changes nothing, and again when the connection is lost. */
  async inspect(action: Action, signal: AbortSignal): Promise<wire.Report> {
    for (const again = this.nodes.tries(signal); ; ) {
      try {
        return await (await this.connected(signal)).ask(action, signal);
      } catch (error) {
        if (!passing(error) || !(await again())) throw error;
      }
    }
  }

  /**
   * Tries a command under its reference until its outcome is certain. Open tells that an earlier try may have been
   * admitted. From then on only an answer about the command itself is its outcome.
   */
  async persist(reference: string, open: boolean, signal: AbortSignal, attempt: (session: Session) => Promise<Answer>, onUnknown?: () => void): Promise<Answer> {
    const again = this.nodes.tries(signal);
    this.leaderlessSince = undefined;
    for (;;) {
      let error: unknown;
      let answer: Answer | undefined;
      let session: Session | undefined;
      try {
        session = await this.connected(signal);
        answer = await attempt(session);
      } catch (thrown) {
        error = thrown;
        this.attached = false; // A missed answer may have ended the binding.
        open ||= session !== undefined && (passing(error) || signal.aborted);
      }
      if (answer) {
        const repeat = this.take(answer);
        if (answer.disposition === 'Completed') return answer;
        error = refusal(answer);
        open ||= answer.disposition === 'OutcomeUnknown';
        if (!repeat && !(open && unserved(error))) throw error;
      }
      if ((answer || passing(error)) && (await again().catch(() => false))) {
        if (open && onUnknown) queueMicrotask(onUnknown); // What it throws must not end the command.
        continue;
      }
      if (lostTransaction.some((code) => has(error, code))) this.transaction = undefined;
      if (!open) throw signal.aborted ? signal.reason : error;
      throw signal.aborted
        ? failure('still_applying', 'the command may still be applied', signal.reason, { Reference: reference })
        : failure('transport_lost', 'the outcome of the command is not known', error, { Reference: reference });
    }
  }

  /** Takes over what a result says of the session, and reports whether its command is to be repeated. */
  private take(answer: Answer): boolean {
    const { disposition, selection } = answer;
    if (disposition === 'TransactionDetached' && !refusal(answer).has('transaction_taken_over')) {
      this.attached = false;
      return true;
    }
    if (disposition !== 'Redirect') {
      this.domain = selection?.domain ?? this.domain;
      this.transaction = answer.transaction;
    }
    this.follow(answer);
    return disposition === 'Redirect' || disposition === 'OutcomeUnknown';
  }

  /** Makes the next connection go to the leader, or away from a node that knows of none. */
  private follow(answer: Answer): void {
    const leader = this.nodes.target(answer, this.session);
    const leaderless = !leader && answer.disposition === 'Redirect';
    this.leaderlessSince = leaderless ? (this.leaderlessSince ?? performance.now()) : undefined;
    const overdue = leaderless && performance.now() - this.leaderlessSince! >= leaderlessMillis;
    if (!leader && !(overdue && this.nodes.passOver(this.session.address))) return;
    [this.preferred, this.leaderlessSince] = [leader, undefined];
    this.session.drop();
  }

  /** Returns a live session to which the transaction is attached. */
  private async connected(signal: AbortSignal): Promise<Session> {
    if (this.session.ended) {
      const { preferred } = this;
      this.preferred = ''; // A node that does not answer is forgotten.
      this.session = await this.nodes.connect(preferred, this.session, signal);
      if (this.life.signal.aborted) this.session.drop();
      [this.preferred, this.attached] = [this.session.address, false];
      this.adopted(this.session);
    }
    if (!this.attached && this.transaction) await this.attach(this.transaction.id, signal);
    this.attached = true;
    return this.session;
  }

  /** A transaction that has ended is bound too: the next command then gets its retained result, or hears of the end. */
  private async attach(id: string, signal: AbortSignal): Promise<void> {
    const text = `ATTACH TRANSACTION '${id.replaceAll("'", '')}';`;
    const answer = await resultOf(this.session, { is: 'Execute', reference: newReference(), text, domain: this.domain }, signal);
    if (answer.transaction?.id === id) {
      this.transaction = answer.transaction;
      return;
    }
    const error = refusal(answer);
    // An abandoned request has ended it and begun the next one; its repeat says so.
    if (answer.transaction && (error.has('transaction_terminal') || error.has('step_failed'))) return;
    this.follow(answer);
    if (lostTransaction.some((code) => error.has(code))) this.transaction = undefined;
    throw error;
  }
}
