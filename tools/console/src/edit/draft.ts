// The text of a domain, and the draft that a reload does not lose.
import { has, link, read } from '../live/link';

export interface Draft {
  /** The definitions that the draft began with. */
  base: string;
  text: string;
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

const keyOf = (domain: string) => `nervix.draft ${link.peek()!.user} ${domain}`;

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
