// The change under review, from BEGIN to the outcome of its COMMIT.
import { signal } from '@preact/signals';
import { type Client, NervixError, type wire } from 'nervix-client';
import { record } from '../dock/transcript';
import { definitions, type Draft, keepDraft, keptDraft, storeText } from '../edit/draft';
import type { Graph, Plan, Transaction } from '../generated/documents';
import { command, has, link, passes, readDocument, transaction, uncertain } from '../live/link';
import { go, route } from '../shell/route';

export interface Change {
  domain: string;
  stage: 'preparing' | 'ready' | 'committing' | 'unknown' | 'committed' | 'failed';
  /** A typed transaction has neither. */
  draft?: Draft;
  plan?: Plan;
  /** The id of its transaction, once that is open. */
  opened?: string;
  /** The definitions that the draft began with. They guard its transaction also after more was typed into that. */
  base?: string;
  /** How many statements the transaction had when it was described. */
  queued?: bigint;
  before?: Graph;
  described?: Transaction;
  preview?: wire.PreviewIdentity;
  /** A commit was refused, because it would not have done what was shown. */
  stale?: boolean;
  error?: unknown;
  millis?: number;
  /** Why the text of a committed draft was not stored. */
  unstored?: unknown;
}

export const change = signal<Change>();

const progressMillis = 400;

const amend = (more: Partial<Change>) => void (change.value &&= { ...change.value, ...more });

export const underWay = (): boolean => ['preparing', 'committing', 'unknown'].includes(change.value?.stage ?? '');

async function send(text: string, domain: string): Promise<void> {
  try {
    record({ domain, text, lines: (await command(text, domain)).lines });
  } catch (error) {
    record({ domain, text, error });
    throw error;
  }
}

/** Whether the open transaction holds anything but a draft. */
export function typedOpen(): boolean {
  const [open, shown] = [transaction.value, change.value];
  return open !== undefined && !(shown?.draft && shown.opened === open.id && (shown.queued ?? open.pending) === open.pending);
}

async function revertOpen(id?: string): Promise<void> {
  const open = transaction.peek();
  // One that has expired is gone too.
  if (open && open.id === id) await send('REVERT;', open.domain).catch((error) => transaction.peek() && Promise.reject(error));
}

async function attempt(work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    // A draft that is refused can only be reviewed anew, and its transaction would bar every button. If this fails, Back tries again.
    if (!typedOpen() && !passes(error)) await revertOpen(change.peek()?.opened).catch(() => {});
    amend({ stage: 'failed', error });
  }
}

/** The preview comes first and the comparison after it, so that the server refuses whatever changes later. */
async function describe(domain: string, base?: string): Promise<Partial<Change>> {
  const result = await command('DESCRIBE TRANSACTION FORMAT JSON;', domain);
  const before = await readDocument<Graph>('SHOW GRAPH', domain);
  if (base !== undefined && (await definitions(domain)) !== base) {
    throw new NervixError({ code: 'domain_changed', class: 'State', message: `${domain} has changed since the draft began, so nothing is committed`, hint: 'the editor shows both versions' });
  }
  // An inspection changes nothing, so the status of the result keeps the preview of the last statement. The report has that of now.
  const described = JSON.parse(result.document) as Transaction;
  const { position, digest } = described.report.basis;
  const basis = Uint8Array.from(digest.match(/../g) ?? [], (digits) => parseInt(digits, 16));
  return { before, described, queued: result.transaction?.pending, preview: { transaction: described.status.transaction, position: BigInt(position), basis } };
}

async function queue(domain: string, plan: Plan): Promise<void> {
  await send('BEGIN;', domain);
  amend({ opened: transaction.peek()?.id });
  if (plan.statements.length > 0) await send(plan.statements.join('\n'), domain);
}

/** A new domain cannot be previewed: it is made only when the user commits. */
export async function review(domain: string, draft: Draft, plan: Plan): Promise<void> {
  if (underWay()) return go({ screen: 'review' });
  const earlier = change.peek()?.opened;
  change.value = { domain, draft, plan, base: draft.base, stage: 'preparing' };
  go({ screen: 'review' });
  await attempt(async () => {
    await revertOpen(earlier);
    if (plan.preparations.length > 0) return amend({ stage: 'ready' });
    await queue(domain, plan);
    amend({ ...(await describe(domain, draft.base)), stage: 'ready' });
  });
}

/** Shows the open transaction as it is now, unless that is what is shown. */
export async function adopt(): Promise<void> {
  const [open, shown] = [transaction.peek(), change.peek()];
  if (underWay()) return;
  if (!open) return void (shown?.stage === 'ready' && shown.described && (change.value = undefined));
  if (shown?.opened === open.id && (shown.stage === 'failed' || shown.queued === open.pending)) return;
  const base = shown?.opened === open.id ? shown.base : undefined;
  change.value = { domain: open.domain, opened: open.id, base, stage: 'preparing' };
  await attempt(async () => amend({ ...(await describe(open.domain, base)), stage: 'ready' }));
}

/** Ends the review of a draft that is discarded. */
export async function withdraw(domain: string): Promise<void> {
  const shown = change.peek();
  if (!shown?.draft || shown.domain !== domain || underWay() || typedOpen()) return;
  await end();
}

async function end(): Promise<void> {
  amend({ stage: 'preparing' });
  await attempt(async () => {
    await revertOpen(change.peek()!.opened);
    change.value = undefined;
  });
}

export async function revert(): Promise<void> {
  const { base, domain } = change.peek()!;
  await end();
  if (!change.peek() && route.peek().screen === 'review') go({ screen: base === undefined ? 'graph' : 'edit', domain });
}

/** Repeats the reference for as long as the outcome is not known, and the login is good for asking. */
async function commitOnce(domain: string, expectedPreview?: wire.PreviewIdentity): Promise<string[]> {
  const onUnknown = () => amend({ stage: 'unknown' });
  for (let reference: string | undefined; ; ) {
    try {
      return (await command('COMMIT;', domain, { expectedPreview, reference, onUnknown })).lines;
    } catch (error) {
      if (!uncertain(error) || !error.fields.Reference || has(error, 'authentication_failed')) throw error;
      reference = error.fields.Reference;
      onUnknown();
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
  }
}

async function progress(session: Client, id: string, signal: AbortSignal): Promise<void> {
  const result = await session.execute(`DESCRIBE TRANSACTION '${id}' FORMAT JSON;`, { signal }).catch(() => undefined);
  if (result && !signal.aborted) amend({ described: JSON.parse(result.document) as Transaction });
}

/** Ticks off the steps of a slow commit. Only the leader knows them, and the commander is busy, so that takes a session of its own. */
async function follow(id: string, signal: AbortSignal): Promise<void> {
  let session: Client | undefined;
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, progressMillis));
    if (signal.aborted) return session?.close();
    session ??= await link.peek()!.another().catch(() => undefined);
    if (session) await progress(session, id, signal);
  }
}

export async function commit(): Promise<void> {
  const { domain, plan, draft, base } = change.peek()!;
  amend({ stage: 'committing', stale: false });
  await attempt(async () => {
    if (plan?.preparations.length) {
      for (const text of plan.preparations) await send(text, domain);
      await queue(domain, plan);
      amend({ ...(await describe(domain)), before: undefined });
    }
    const { described, preview } = change.peek()!;
    const id = described!.status.transaction;
    const began = performance.now();
    const waiting = new AbortController();
    const outcome = () => progress(link.peek()!.commander, id, AbortSignal.timeout(5000));
    void follow(id, waiting.signal);
    try {
      record({ domain, text: 'COMMIT;', lines: await commitOnce(domain, preview).finally(() => waiting.abort()) });
    } catch (error) {
      record({ domain, text: 'COMMIT;', error });
      if (has(error, 'preview_stale') || has(error, 'preview_mismatch')) return amend({ ...(await describe(domain, base)), stage: 'ready', stale: true });
      await outcome();
      throw error;
    }
    const millis = performance.now() - began;
    if (plan?.keep) await storeText(domain, plan.keep).catch((unstored: unknown) => amend({ unstored }));
    if (draft && keptDraft(domain)?.text === draft.text) keepDraft(domain); // What was typed since the review stays.
    await outcome();
    amend({ stage: 'committed', millis });
  });
}
