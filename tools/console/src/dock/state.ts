import { signal } from '@preact/signals';
import { Feed, type Wish } from './feed';

/** A materialized relay whose rows have a tab. */
export interface Kept {
  id: string;
  domain: string;
  relay: string;
}

/** Prompt, errors, or the id of a feed or a table. */
export const tab = signal('prompt');
export const expanded = signal(false);
export const feeds = signal<Feed[]>([]);
export const tables = signal<Kept[]>([]);

export function show(id: string): void {
  tab.value = id;
  expanded.value = true;
}

export function openRows(domain: string, relay: string, wish?: Wish): void {
  const feed = new Feed(domain, relay, wish);
  feeds.value = [...feeds.value, feed];
  show(feed.id);
}

export function openTable(domain: string, relay: string): void {
  const id = `table ${domain} ${relay}`;
  if (!tables.value.some((table) => table.id === id)) tables.value = [...tables.value, { id, domain, relay }];
  show(id);
}

export function closeTable(id: string): void {
  tables.value = tables.value.filter((other) => other.id !== id);
  tab.value = 'prompt';
}

export function closeRows(feed: Feed): void {
  feed.close();
  feeds.value = feeds.value.filter((other) => other !== feed);
  tab.value = feeds.value.at(-1)?.id ?? 'prompt';
}
