import { signal } from '@preact/signals';
import { Feed, type Wish } from './feed';

/** Prompt, errors, or the id of a feed. */
export const tab = signal('prompt');
export const expanded = signal(false);
export const feeds = signal<Feed[]>([]);

export function show(id: string): void {
  tab.value = id;
  expanded.value = true;
}

export function openRows(domain: string, relay: string, wish?: Wish): void {
  const feed = new Feed(domain, relay, wish);
  feeds.value = [...feeds.value, feed];
  show(feed.id);
}

export function closeRows(feed: Feed): void {
  feed.close();
  feeds.value = feeds.value.filter((other) => other !== feed);
  tab.value = feeds.value.at(-1)?.id ?? 'prompt';
}
