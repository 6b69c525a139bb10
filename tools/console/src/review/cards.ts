// The statements of a change as the review lists them: first what discards state, and equal differences as one.
import type { Change as Difference, Plan, Report } from '../generated/documents';
import { idOf } from '../graph/shape';

export interface Entry {
  text: string;
  /** Those of the models that it concerns. */
  ids: string[];
  difference?: Difference;
  outcome?: string;
  pauses: boolean;
  discards: boolean;
  aspects: string;
}

export function entriesOf(plan: Plan | undefined, report: Report | undefined, discarding: string[]): Entry[] {
  const discards = (ids: string[]) => ids.some((id) => discarding.includes(id));
  if (!report) {
    return plan!.difference.changes.map((difference) => {
      const ids = [idOf(difference)];
      return { text: `${`${difference.action} ${difference.kind}`.toUpperCase()} ${difference.name}`, ids, difference, pauses: false, discards: discards(ids), aspects: '' };
    });
  }
  return report.operations.map(({ summary, step, impact }) => {
    // The impact of a statement of a plan has only the kind and name of its own model.
    const ids = [...impact.created, ...impact.changed, ...impact.dropped].map(idOf);
    return {
      text: summary.replace('CREATE OR REPLACE', 'REPLACE'), ids, discards: discards(ids),
      // A changed endpoint is dropped first and made again. Its difference belongs to the second statement.
      difference: plan?.difference.changes.find((each) => ids.includes(idOf(each)) && summary.startsWith('DROP') === (each.action === 'drop')),
      outcome: report.steps.find(({ number }) => number === step)?.outcome,
      pauses: impact.changed.some(({ level }) => level !== 'DYNAMIC'), aspects: [...new Set(impact.changed.map(({ aspect }) => aspect))].join(', '),
    };
  });
}

/** The words that go and come between what both versions begin and end with. Empty unless a definition is replaced. */
function essenceOf({ action, diff = [] }: Difference): string {
  const [had, has] = ['+', '-'].map((other): string[] => diff.filter((line) => line[0] !== other).map((line) => line.slice(1)).join('\n').match(/'[^']*'|[\w.]+|[^\s,]/g) ?? []);
  const most = Math.min(had.length, has.length);
  let [head, tail] = [0, 0];
  while (head < most && had[head] === has[head]) head++;
  while (head + tail < most && had.at(-1 - tail) === has.at(-1 - tail)) tail++;
  const [gone, come] = [had, has].map((words) => words.slice(head, words.length - tail).join(' '));
  return action === 'replace' && gone !== come ? `${gone}\n${come}` : '';
}

/** Each card has the entries of one difference. */
export function cardsOf(entries: Entry[]): Entry[][] {
  const cards = new Map<string | Entry, Entry[]>();
  for (const entry of entries.toSorted((a, b) => Number(b.discards) - Number(a.discards))) {
    const key = (!entry.discards && entry.difference && essenceOf(entry.difference)) || entry;
    cards.set(key, [...(cards.get(key) ?? []), entry]);
  }
  return [...cards.values()];
}
