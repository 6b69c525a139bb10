// What a reading says of its domain as a whole.
import { idOf } from '../graph/shape';
import { clock, counted, perSecond, whole } from '../ui/format';
import type { PartRates, Reading } from './rates';

export interface Finding {
  /** A word or two for a list. */
  state: string;
  tone: 'bad' | 'warn';
  text: string;
  /** The id of the part at fault. */
  part?: string;
}

/** What is wrong, the gravest first. */
export function findingsOf({ traffic: { absent, causes, silent }, parts }: Reading): Finding[] {
  const blamed = new Set(causes.map(({ part }) => idOf(part)));
  // These hold nothing up, so they are no causes.
  const others = [...parts.values()].filter((part) => !blamed.has(idOf(part)));
  const bad = (state: string, text: string, part?: string): Finding => ({ state, tone: 'bad', text, part });
  return [
    ...absent.map(({ node, text }) => bad('down', `The domain is not up on ${node}: ${text}`)),
    ...(silent.length > 0 ? [{ state: 'no answer', tone: 'warn' as const, text: `No answer from ${silent.join(', ')}.` }] : []),
    ...causes.map(({ part, text }) => bad(parts.get(idOf(part))?.rowsOut ? 'slowed' : 'stalled', text, idOf(part))),
    ...others.flatMap((part) => {
      const { name, connection, errors = 0, rowsIn = 0 } = part;
      if (connection?.ready === false) return [bad('not connected', `${name} is not connected: ${connection.error}`, idOf(part))];
      return errors >= 1 && errors >= 0.9 * rowsIn ? [bad('failing', `${name} fails on most of its rows: ${perSecond(errors)}`, idOf(part))] : [];
    }),
  ];
}

/** The dropped rows that nobody has dismissed yet. They stand apart from the findings, which tell of the present. */
export function droppedOf({ traffic: { dropped = [] }, parts }: Reading): Finding | undefined {
  if (dropped.length === 0) return undefined;
  const [most] = dropped;
  const rows = dropped.reduce((sum, each) => sum + each.rows, 0);
  const last = clock(Math.max(...dropped.map((each) => each.last_unix_millis)));
  const who = dropped.length === 1 ? `${most.part.name} has` : `${dropped.length} steps have`;
  const share = dropped.length === 1 ? '' : ` (${most.part.name}: ${whole(most.rows)})`;
  const id = idOf(most.part);
  return { state: 'dropped rows', tone: 'warn', text: `${who} dropped ${counted(rows, 'row')}${share}, the last at ${last}.`, part: parts.has(id) ? id : undefined };
}

export interface Totals {
  /** Without the relays. */
  steps: number;
  emits: boolean;
  rowsIn?: number;
  rowsOut?: number;
  errors?: number;
}

export function sumOf(values: (number | undefined)[]): number | undefined {
  return values.some((value) => value !== undefined) ? values.reduce((sum: number, value = 0) => sum + value, 0) : undefined;
}

export function totalsOf({ parts }: Reading): Totals {
  const steps = [...parts.values()].filter(({ kind }) => kind !== 'relay');
  const only = (wanted: string): PartRates[] => steps.filter(({ kind }) => kind === wanted);
  return {
    steps: steps.length, emits: only('emitter').length > 0,
    rowsIn: sumOf(only('ingestor').map(({ rowsIn }) => rowsIn)), rowsOut: sumOf(only('emitter').map(({ rowsOut }) => rowsOut)), errors: sumOf(steps.map(({ errors }) => errors)),
  };
}
