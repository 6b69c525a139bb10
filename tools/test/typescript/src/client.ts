// A client that outlives its connections: it follows redirects, reconnects, and repeats commands by their references.
import { createHash, randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { Table } from 'apache-arrow';
import { Answer, Login, ServerError, Session, SessionLost } from './session';
import * as wire from './wire';

const tries = 8;
const uploadPart = 1 << 20;

/** Makes an execution reference: a UUID of version 7. */
export function newReference(): string {
  const id = randomBytes(16);
  id.writeUIntBE(Date.now(), 0, 6);
  id[6] = (id[6] & 0x0f) | 0x70;
  id[8] = (id[8] & 0x3f) | 0x80;
  return id.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

type Outcome = Answer & { report: wire.ResultT };

/** Await each call before the next. */
export class Client {
  domain = '';
  /** The id of the open transaction. */
  transaction?: string;
  private sessionId?: string;
  private current?: Session;

  private constructor(private address: string, private readonly login: Login) {}

  static async connect(address: string, login: Login): Promise<Client> {
    const client = new Client(address, login);
    await client.session();
    return client;
  }

  /** Runs NSPL text. The reference of an earlier call with the same text recovers its result. */
  async run(text: string, reference = newReference()): Promise<wire.ResultT> {
    return (await this.execute(text, reference)).report;
  }

  /** Runs CREATE SUBSCRIPTION. The rows end with the subscription, and throw when the session is lost. */
  async subscribe(text: string): Promise<AsyncIterable<Table>> {
    const { report, rows } = await this.execute(text, newReference());
    if (!rows) throw report.failures[0] ? new ServerError(report.failures[0]) : new Error('the statement opened no subscription');
    return rows;
  }

  /** The USE statement. */
  async use(domain: string): Promise<void> {
    const { report } = await (await this.session()).ask(wire.Action.SelectDomain, new wire.SelectDomainT(domain));
    const { failures, selection } = report as wire.ResultT;
    if (!selection) throw new ServerError(failures[0]);
    this.domain = String(selection.domain);
  }

  /** The LIST DOMAINS statement. */
  async domains(): Promise<string[]> {
    const { report } = await (await this.session()).ask(wire.Action.ListDomains, new wire.ListDomainsT());
    if (report instanceof wire.ResultT) throw new ServerError(report.failures[0]);
    return report.domains.map((domain) => String(domain.name));
  }

  /** The UPLOAD RESOURCE statement, for contents by their paths. */
  async upload(resource: string, contents: Record<string, Uint8Array>, reference = newReference()): Promise<wire.ResultT> {
    const segments = (path: string) => Buffer.from(path.replaceAll('/', '\0'));
    const paths = Object.keys(contents).sort((a, b) => Buffer.compare(segments(a), segments(b)));
    const files = paths.map((path) =>
      new wire.UploadFileT(path, BigInt(contents[path].length), [...createHash('sha256').update(contents[path]).digest()]));
    const bytes = Buffer.concat(paths.map((path) => contents[path]));
    const begin = new wire.BeginUploadT(reference, this.domain, resource, files);
    const { report } = await this.repeat(async (session) => {
      const begun = await session.ask(wire.Action.BeginUpload, begin);
      if (!(begun as Outcome).report.wantsContent) return begun;
      for (let at = 0; at < bytes.length; at += uploadPart) {
        const sent = await session.ask(wire.Action.UploadPart, new wire.UploadPartT([...bytes.subarray(at, at + uploadPart)]));
        if ((sent as Outcome).report.disposition !== wire.Disposition.Completed) return sent;
      }
      return session.ask(wire.Action.EndUpload, new wire.EndUploadT());
    });
    return report;
  }

  /** Drops the connection. The next call opens another and attaches the open transaction. */
  disconnect(): void {
    this.current?.abandon();
  }

  async close(): Promise<void> {
    await this.current?.close();
  }

  private execute(text: string, reference: string): Promise<Outcome> {
    const request = new wire.ExecuteT(reference, text, this.domain);
    return this.repeat((session) => session.ask(wire.Action.Execute, request));
  }

  /** Sends a command until its outcome is certain, or the tries are used up. */
  private async repeat(command: (session: Session) => Promise<Answer>): Promise<Outcome> {
    for (let attempt = 1; ; attempt++) {
      try {
        const outcome = (await command(await this.session())) as Outcome;
        if (this.settles(outcome.report) || attempt === tries) return outcome;
      } catch (error) {
        if (!(error instanceof SessionLost) || attempt === tries) throw error;
      }
      await pause(25 << attempt);
    }
  }

  /** Takes over what a result says of the session, and reports whether it ends its command. */
  private settles(result: wire.ResultT): boolean {
    const takenOver = result.failures.some((failure) => failure.code === 'transaction_taken_over');
    if (result.disposition === wire.Disposition.Redirect || (result.disposition === wire.Disposition.TransactionDetached && !takenOver)) {
      this.address = String(result.redirect?.endpoint || this.address);
      this.disconnect();
      return false;
    }
    if (result.disposition === wire.Disposition.OutcomeUnknown) return false;
    if (result.selection) this.domain = String(result.selection.domain ?? '');
    const live = result.transaction && result.transaction.state <= wire.TransactionState.Committing;
    this.transaction = live ? String(result.transaction!.id) : undefined;
    return true;
  }

  /** Returns an open session to which the transaction is attached, so that no statement runs outside of it. */
  private async session(): Promise<Session> {
    if (this.current?.open) return this.current;
    const session = (this.current = new Session(this.address, this.login, this.sessionId));
    this.sessionId = String((await session.welcome).session);
    if (!this.transaction) return session;
    const attach = new wire.ExecuteT(newReference(), `ATTACH TRANSACTION '${this.transaction}';`, this.domain);
    const { report } = (await session.ask(wire.Action.Execute, attach)) as Outcome;
    if (report.transaction?.id === this.transaction) return session;
    if (this.settles(report)) throw new ServerError(report.failures[0]);
    session.abandon();
    throw new SessionLost('the transaction is not attached yet');
  }
}
