// The two sessions of the page. One reads from the node that served it, so an election blanks nothing. One sends commands, and follows the leader.
import { signal } from '@preact/signals';
import { type Client, connect, type ExecuteOptions, NervixError, type Result, type wire } from 'nervix-client';

export interface Link {
  reader: Client;
  commander: Client;
  user: string;
  /** A login without a password is not passed on to another node. */
  passwordless: boolean;
  /** The version of the server when the page was loaded. */
  server: string;
  /** Opens a further session. */
  another(): Promise<Client>;
}

export const link = signal<Link>();

/** The open transaction of the commander. */
export const transaction = signal<wire.TransactionStatus>();

/** Counts the commands that have ended, so that what they may have changed is read again. */
export const commands = signal(0);

const farewellKey = 'nervix.farewell';

/** The credentials stay in memory, for reconnects. */
export async function signIn(name: string, password: string): Promise<void> {
  const user = /^nvx_(\w+)_[A-Z0-9]{20,}$/.exec(password)?.[1] ?? name.trim().toLowerCase();
  const options = { address: new URL('../session', location.href).href, user, password, direct: false, keepAliveMillis: 5000 };
  const reader = await connect({ ...options, retryMillis: 0, follow: false });
  const commander = await connect({ ...options, retryMillis: 30_000 }).catch((error) => reader.close().then(() => Promise.reject(error)));
  link.value = { reader, commander, user, passwordless: password === '', server: reader.welcome.server, another: () => connect(options) };
}

/** Loads the page anew, so that nothing of this user stays in it. */
export async function signOut(reason = ''): Promise<void> {
  const ended = link.peek();
  if (!reason) sessionStorage.clear();
  sessionStorage.setItem(farewellKey, reason);
  await Promise.all([ended?.reader.close(), ended?.commander.close()]);
  location.reload();
}

/** Why the last user left; null if nobody did. It is told once. */
export function farewell(): string | null {
  const reason = sessionStorage.getItem(farewellKey);
  sessionStorage.removeItem(farewellKey);
  return reason;
}

export const has = (error: unknown, code: string): boolean => error instanceof NervixError && error.has(code);

/** Whether the same request may work in a moment. */
export function passes(error: unknown): boolean {
  if (!(error instanceof NervixError)) return error instanceof DOMException; // A read has timed out.
  return ['Unavailable', 'OutcomeUnknown', 'Redirect'].includes(error.class) || passes(error.cause);
}

export const uncertain = (error: unknown): error is NervixError => error instanceof NervixError && error.class === 'OutcomeUnknown';

export function read(text: string, domain = '', millis = 10_000): Promise<Result> {
  return link.peek()!.reader.execute(text, { domain, signal: AbortSignal.timeout(millis) });
}

export async function readDocument<T>(statement: string, domain = ''): Promise<T> {
  return JSON.parse((await read(`${statement} FORMAT JSON;`, domain)).document) as T;
}

/** Runs work on the commander. */
export async function commanding<T>(work: (commander: Client) => Promise<T>): Promise<T> {
  const { commander, passwordless } = link.peek()!;
  try {
    return await work(commander);
  } catch (error) {
    if (!passwordless || uncertain(error) || !has(error, 'authentication_failed')) throw error;
    throw new NervixError({
      code: 'authentication_failed', class: 'Authentication', message: 'another node leads, and a login without a password is not passed on to it',
      hint: 'open the console of the leader, or sign in with a password',
    });
  } finally {
    transaction.value = commander.transaction;
    commands.value = commands.peek() + 1;
  }
}

export function command(text: string, domain: string, options: ExecuteOptions = {}): Promise<Result> {
  return commanding((commander) => commander.execute(text, { ...options, domain }));
}
