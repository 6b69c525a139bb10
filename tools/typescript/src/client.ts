import { apply, type ApplyFlags, type Difference } from './apply.js';
import { Commands, live, newReference, resultOf } from './commands.js';
import { Consumer } from './consumer.js';
import { failure, passing, refusal } from './errors.js';
import type { Action } from './frame.js';
import { type Handle, handleEnded, type HandleOptions } from './handle.js';
import { Log, type ProducerOptions } from './log.js';
import { Nodes } from './nodes.js';
import type { Options } from './options.js';
import { Producer } from './producer.js';
import type { Row } from './rows.js';
import type { Session, Transport } from './session.js';
import { Subscription } from './subscription.js';
import { listFiles, upload } from './upload.js';
import type { WaitOptions } from './waiting.js';
import type * as wire from './wire.js';

export interface DomainOptions extends WaitOptions {
  /** For this call alone; default the selected domain. */
  domain?: string;
}

export interface CommandOptions extends DomainOptions {
  /** That of an earlier command with the same text and domain recovers its result. */
  reference?: string;
  /** Is called before each repeat of a command whose outcome is not known. */
  onUnknown?: () => void;
}

export interface ExecuteOptions extends CommandOptions, Pick<wire.Execute, 'expectedPreview' | 'expectedPosition'> {}

export interface ApplyOptions extends DomainOptions, ApplyFlags {}

export interface Result extends wire.Result {
  /** The subscriptions that the command has opened. */
  subscriptions: Subscription[];
}

/** The largest credit of a handle in batches. */
const mostBatches = 1024;

const revertMillis = 15_000;

/** A session that survives its connections. Commands run in the order of the calls. */
export class Client {
  private readonly commands: Commands;
  private readonly handles = new Set<Handle>();
  /** The subscriptions that the present try of a command has opened. */
  private opened: Subscription[] = [];
  /** Deletions of subscriptions, which the server refuses within a transaction. */
  private readonly postponed: (() => void)[] = [];

  private constructor(private readonly nodes: Nodes, session: Session, private readonly onNotice: Options['onNotice'], domain = '') {
    this.commands = new Commands(nodes, session, domain, (fresh) => this.listen(fresh));
  }

  /** @internal */
  static async connect(transport: Transport, options: Options): Promise<Client> {
    if (!transport.addresses.some(Boolean)) throw failure('connect_failed', 'cannot connect: the address is empty');
    const nodes = new Nodes(transport, options);
    return new Client(nodes, await nodes.connect('', undefined, options.signal), options.onNotice, options.domain);
  }

  /** The selected domain, or empty. */
  get domain(): string {
    return this.commands.domain;
  }

  /** The open transaction. */
  get transaction(): wire.TransactionStatus | undefined {
    return live(this.commands.transaction) ? this.commands.transaction : undefined;
  }

  /** What the server said of itself when the present connection was opened. */
  get welcome(): wire.Welcome {
    return this.commands.session.welcome;
  }

  /**
   * Runs NSPL text once, whatever redirects and reconnects that takes, and throws unless it completes. After an error
   * of the class OutcomeUnknown the command may still apply; `fields.Reference` of the error recovers its result.
   */
  execute(text: string, { signal, domain, reference, onUnknown, expectedPreview, expectedPosition }: ExecuteOptions = {}): Promise<Result> {
    return this.commands.inTurn(signal, async (bound) => {
      if (!this.transaction) for (const deletion of this.postponed.splice(0)) deletion();
      const action = { is: 'Execute', reference: reference ?? newReference(), text, domain: domain ?? this.domain, expectedPreview, expectedPosition } as const;
      const result = await this.commands.persist(action.reference, reference !== undefined, bound, (session) => {
        this.opened = [];
        return resultOf(session, action, bound);
      }, onUnknown);
      return { ...result, subscriptions: this.opened };
    });
  }

  /**
   * Brings a domain to what the text of a graph's file describes, in one transaction, as `nervix-cli apply --yes` does.
   * The text must name no other domain than the option, or else the selected one.
   */
  apply(text: string, { signal, domain, ...flags }: ApplyOptions = {}): Promise<Difference> {
    return this.commands.inTurn(signal, async (bound) => {
      if (this.transaction) throw failure('not_applicable', 'the text cannot be applied while a transaction is open');
      const selected = this.domain;
      const plan = async (): Promise<wire.Result> => {
        const answer = await this.commands.inspect({ is: 'Plan', text, domain: domain ?? selected }, bound);
        if (answer.is !== 'Result' || answer.disposition !== 'Completed') throw refusal(answer);
        return answer;
      };
      const run = (statement: string, within: string, expectedPreview?: wire.PreviewIdentity, until = bound): Promise<wire.Result> => {
        const action = { is: 'Execute', reference: newReference(), text: statement, domain: within, expectedPreview } as const;
        return this.commands.persist(action.reference, false, until, (session) => resultOf(session, action, until));
      };
      try {
        return await apply(plan, run, flags);
      } finally {
        const left = this.commands.transaction;
        // The caller's signal may have ended the work.
        if (left && live(left)) await run('REVERT;', left.domain, undefined, AbortSignal.timeout(revertMillis)).catch(() => {});
        this.commands.domain = selected;
      }
    });
  }

  /** Runs CREATE SUBSCRIPTION. */
  async subscribe<T = Row>(text: string, options: DomainOptions = {}): Promise<Subscription<T>> {
    const subscription = (await this.execute(text, options)).subscriptions.at(-1);
    if (!subscription) throw new TypeError('the statement has run, but is no CREATE SUBSCRIPTION');
    return subscription as Subscription<T>;
  }

  /** The statement USE. */
  use(domain: string, { signal }: WaitOptions = {}): Promise<void> {
    return this.commands.inTurn(signal, async (bound) => {
      const answer = await this.commands.inspect({ is: 'SelectDomain', domain }, bound);
      if (answer.is !== 'Result' || !answer.selection) throw refusal(answer);
      this.commands.domain = answer.selection.domain;
    });
  }

  /** The statement LIST DOMAINS. */
  domains({ signal }: WaitOptions = {}): Promise<wire.Domain[]> {
    return this.commands.inTurn(signal, async (bound) => {
      const answer = await this.commands.inspect({ is: 'ListDomains' }, bound);
      if (answer.is !== 'Domains') throw refusal(answer);
      return answer.domains;
    });
  }

  /** What may follow at a place in a text. The cursor and the range of the answer count bytes of UTF-8. */
  async complete(text: string, cursor: number, { signal, domain = this.domain }: DomainOptions = {}): Promise<wire.Completions> {
    const answer = await this.inspect({ is: 'Complete', text, cursor, domain }, signal);
    if (answer.is !== 'Completions') throw refusal(answer);
    return answer;
  }

  /** Gives the language server of the session one message, and returns its answers. After a reconnect it knows nothing. */
  async edit(message: string, { signal, domain = this.domain }: DomainOptions = {}): Promise<string[]> {
    const answer = await this.inspect({ is: 'Edit', message, domain }, signal);
    if (answer.is !== 'Edited') throw refusal(answer);
    return answer.messages;
  }

  /** What `nervix-cli apply` would do with the text of a domain, as the document of the result. */
  async plan(text: string, { signal, domain = this.domain }: DomainOptions = {}): Promise<wire.Result> {
    const answer = await this.inspect({ is: 'Plan', text, domain }, signal);
    if (answer.is !== 'Result' || answer.disposition !== 'Completed') throw refusal(answer);
    return answer;
  }

  /** The statement UPLOAD RESOURCE, for contents by their paths. */
  upload(resource: string, contents: Record<string, Uint8Array>, { signal, domain, reference, onUnknown }: CommandOptions = {}): Promise<wire.Result> {
    return this.commands.inTurn(signal, async (bound) => {
      const begin = { reference: reference ?? newReference(), domain: domain ?? this.domain, resource, files: await listFiles(contents) };
      return this.commands.persist(begin.reference, reference !== undefined, bound, (session) => upload(session, begin, contents, bound), onUnknown);
    });
  }

  /** Opens a producer of an ingestor FROM CLIENT. It needs a running domain. */
  async producer<T extends object = Row>(ingestor: string, options: ProducerOptions = {}): Promise<Producer<T>> {
    const opening = { is: 'OpenProducer', ingestor, log: options.log, ...this.wishes(options) } as const;
    return this.start(new Producer<T>(options.log ? new Log(options) : undefined, this.nodes, opening, (ended) => this.handles.delete(ended)), options);
  }

  /** Opens a consumer of an emitter TO CLIENT. It needs a running domain. */
  async consumer<T = Row>(emitter: string, options: HandleOptions = {}): Promise<Consumer<T>> {
    return this.start(new Consumer<T>(this.nodes, { is: 'OpenConsumer', emitter, ...this.wishes(options) }, (ended) => this.handles.delete(ended)), options);
  }

  /** Ends the session, which reverts an open transaction. Producers and consumers end at once, so close producers first. */
  async close({ signal }: WaitOptions = {}): Promise<void> {
    this.commands.life.abort(failure('session_closed', 'the session is closed'));
    for (const handle of this.handles) handle.finish(handleEnded('Closed'));
    await this.commands.session.close(signal);
  }

  /** It waits for no command, unless the session must be opened again: only one call may do that. */
  private async inspect(action: Action, signal?: AbortSignal): Promise<wire.Report> {
    try {
      return await this.commands.session.ask(action, signal);
    } catch (error) {
      if (!passing(error)) throw error;
      return this.commands.inTurn(signal, (bound) => this.commands.inspect(action, bound));
    }
  }

  private wishes({ domain = this.domain, fields, batches = 8, bytes = 8 << 20 }: HandleOptions) {
    this.commands.life.signal.throwIfAborted();
    if (!domain) throw failure('no_selected_domain', 'no domain is selected');
    if (![batches, bytes].every((credit) => Number.isSafeInteger(credit) && credit > 0)) throw new RangeError('batches and bytes must be positive integers');
    return { domain, fields: fields as wire.HandleField[] | undefined, batches: Math.min(batches, mostBatches), bytes: BigInt(bytes) };
  }

  private async start<H extends Handle>(handle: H, { signal }: WaitOptions): Promise<H> {
    this.handles.add(handle);
    await handle.start(signal);
    return handle;
  }

  private listen(session: Session): void {
    const subscriptions = new Map<bigint, Subscription>();
    session.onEvent = ({ request, report }) => {
      switch (report.is) {
        case 'Notice':
          // What the receiver throws must not break the stream.
          return queueMicrotask(() => this.onNotice?.(report));
        case 'SubscriptionOpened': {
          const subscription = new Subscription(session, report, (options) => this.unsubscribe(session, report.name, options));
          subscriptions.set(report.subscription, subscription);
          // Nobody would read that of an abandoned command, and it would hold its relay back.
          if (session.awaits(request)) this.opened.push(subscription);
          else void subscription.close();
          return;
        }
        case 'SubscriptionRows':
        case 'SubscriptionClosed':
          subscriptions.get(report.subscription)?.arrive(report);
          if (report.is === 'SubscriptionClosed') subscriptions.delete(report.subscription);
      }
    };
    session.onEnd = (reason) => {
      for (const subscription of subscriptions.values()) subscription.finish(this.commands.life.signal.reason ?? reason);
    };
  }

  /** It does not throw: the rows of a closed subscription are discarded until it is deleted, or its session ends. */
  private async unsubscribe(session: Session, name: string, { signal }: WaitOptions): Promise<void> {
    const action = { is: 'Execute', reference: newReference(), text: `DELETE SUBSCRIPTION ${name};`, domain: this.domain } as const;
    const answer = await session.ask(action, signal).catch(() => undefined);
    if (answer?.is === 'Result' && answer.disposition !== 'Completed' && live(answer.transaction)) this.postponed.push(() => void this.unsubscribe(session, name, {}));
  }
}
