// Brings a domain to what a text describes, by the plan that the server makes of it.
import { failure, has, type NervixError } from './errors.js';
import type * as wire from './wire.js';

export interface Part {
  kind: string;
  name: string;
}

/** What `apply` does, as in the document Difference of the server. */
export interface Difference {
  domain: string;
  /** Empty if the domain is as the text describes it. */
  changes: (Part & { action: string; note?: string; diff?: string[] })[];
  /** The parts whose state ends. */
  discards: Part[];
  warnings: { code: string; message: string }[];
}

export interface ApplyFlags {
  /** Gives the difference and changes nothing. */
  dryRun?: boolean;
  /** Refuses a change that discards state. */
  keepState?: boolean;
}

interface Plan {
  base: string;
  preparations: string[];
  statements: string[];
  keep?: string;
  difference: Omit<Difference, 'warnings'> & { replaced?: Part[] };
  warnings: Difference['warnings'];
}

/** Executes a statement in a domain. */
export type Run = (text: string, domain: string, preview?: wire.PreviewIdentity) => Promise<wire.Result>;

/** A preview also grows stale when a node is lost or cordoned. */
const commitTries = 5;

/** A failure may leave the transaction open. */
export async function apply(plan: () => Promise<wire.Result>, run: Run, { dryRun, keepState }: ApplyFlags): Promise<Difference> {
  const read = async (): Promise<Plan> => JSON.parse((await plan()).document) as Plan;
  const planned = async (): Promise<Plan> => {
    const document = await read();
    const lost = [...document.difference.discards, ...(document.difference.replaced ?? [])].map(({ kind, name }) => `${kind} ${name}`);
    if (keepState && lost.length > 0) throw failure('would_discard', `the change discards the state of ${lost.join(', ')}`);
    return document;
  };
  let document = await planned();
  const { domain, changes, discards } = document.difference;
  const difference = { domain, changes, discards, warnings: document.warnings };
  if (dryRun) return difference;
  if (document.preparations.length > 0) {
    for (const statement of document.preparations) await run(statement, domain);
    document = await planned();
  }
  if (document.statements.length > 0) {
    await run('BEGIN;', domain);
    await run(document.statements.join('\n'), domain);
    // The preview comes before the comparison, so that the server refuses whatever changes after that.
    let preview = (await run('DESCRIBE TRANSACTION;', domain)).transaction?.preview;
    for (let tries = 1; ; tries++) {
      if ((await read()).base !== document.base) throw failure('domain_changed', `domain '${domain}' has changed meanwhile, and the difference was not committed`);
      try {
        await run('COMMIT;', domain, preview);
        break;
      } catch (error) {
        if (tries === commitTries || !(has(error, 'preview_stale') || has(error, 'preview_mismatch'))) throw error;
        preview = (error as NervixError).result?.currentPreview ?? preview;
      }
    }
  }
  if (document.keep) {
    await run(document.keep, domain).catch((error: Partial<NervixError>) => {
      difference.warnings.push({ code: error.code ?? 'aborted', message: `the domain is applied, but its text was not stored: ${error.message}` });
    });
  }
  return difference;
}
