// The text of a domain, and the draft that a reload does not lose.
import { record } from '../dock/transcript';
import { command, has, link, read } from '../live/link';

export interface Draft {
  /** The definitions that the draft began with. */
  base: string;
  text: string;
  /** It began as the short form, and not as a text that somebody wrote. */
  short?: boolean;
}

/** Empty for a domain that does not exist. START is left out, so that a draft neither starts nor stops anything unless it says so. */
export async function definitions(domain: string): Promise<string> {
  try {
    return (await read(`SHOW CREATE DOMAIN ${domain};`)).lines.filter((line, at, all) => at < all.length - 1 || !line.startsWith('START')).join('\n');
  } catch (error) {
    if (has(error, 'unknown_domain')) return '';
    throw error;
  }
}

/** Runs the statement by which a plan stores its text. That holds CONFIG values, so the transcript gets only its beginning. */
export async function storeText(domain: string, keep: string): Promise<void> {
  const { lines } = await command(keep, domain);
  record({ domain, text: "ALTER DOMAIN SET TEXT '…';", lines });
}

const prefix = 'nervix.draft ';
const keyOf = (domain: string) => `${prefix}${link.peek()!.user} ${domain}`;

/** They may hold settings that this user must not see. */
export function forgetOthersDrafts(): void {
  for (const key of Object.keys(sessionStorage)) if (key.startsWith(prefix) && !key.startsWith(keyOf(''))) sessionStorage.removeItem(key);
}

export function keptDraft(domain: string): Draft | undefined {
  return JSON.parse(sessionStorage.getItem(keyOf(domain)) ?? 'null') ?? undefined;
}

/** Reports false if the browser has no room for it. */
export function keepDraft(domain: string, draft?: Draft): boolean {
  sessionStorage.removeItem(keyOf(domain));
  try {
    if (draft) sessionStorage.setItem(keyOf(domain), JSON.stringify(draft));
    return true;
  } catch {
    return false;
  }
}
