// What was sent, by the prompt or by a button, and what came back.
import { signal } from '@preact/signals';
import { masked } from '../nspl/text';

export interface Entry {
  domain: string;
  text: string;
  lines?: string[];
  error?: unknown;
}

const mostEntries = 200;
let serial = 0;

export const transcript = signal<(Entry & { id: number })[]>([]);

export function record(entry: Entry): void {
  transcript.value = [...transcript.peek().slice(1 - mostEntries), { ...entry, text: masked(entry.text), id: serial++ }];
}
