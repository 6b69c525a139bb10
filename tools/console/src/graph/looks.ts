// What the live graph says of each part and edge.
import type { Graph, Part } from '../generated/documents';
import type { PartRates, Reading } from '../live/rates';
import { perSecond, short } from '../ui/format';
import type { PartLook } from './Body';
import type { EdgeLook } from './Drawing';
import { hasTable, idOf, type ShapeEdge } from './shape';

export const colourings = ['Load', 'Owner', 'Errors'] as const;
export type Colouring = (typeof colourings)[number];

const hues = 6;

export const ownersOf = (graph: Graph): string[] => [...new Set(graph.parts.flatMap(({ owners }) => owners))].sort();

export const ownerTone = (owners: string[], owner: string): string => `owner-${owners.indexOf(owner) % hues}`;

export const ownerText = ({ owners }: Part): string => (owners.length > 1 ? `${owners.length} nodes` : (owners[0] ?? ''));

export const unanswered = (rates?: PartRates): boolean => rates !== undefined && rates.silent.length > 0;

export const failing = (rates?: PartRates): boolean => Boolean(rates?.errors) || rates?.connection?.ready === false;

export const errorCount = (rates?: PartRates): number => (rates?.figures ? rates.figures.message_errors + rates.figures.general_errors : 0);

/** Rows come and go in batches, so a smaller difference between in and out means nothing. */
const tolerance = 0.1;

/** One rate, or those in and out where they differ. A generator has no rows that come from the graph. */
export function throughput({ kind, rowsIn, rowsOut }: Partial<PartRates> = {}): string {
  if (kind === 'generator') return perSecond(rowsOut);
  if (rowsIn === undefined || rowsOut === undefined || Math.abs(rowsIn - rowsOut) <= tolerance * Math.max(rowsIn, rowsOut)) return perSecond(rowsIn);
  return `${short(rowsIn)} → ${perSecond(rowsOut)}`;
}

export const headingOf = ({ kind, connector }: Part): string => (connector ? `${connector} ${kind}` : kind);

/** The keys of a table; undefined while no node has told. */
export const keysOf = ({ kind }: Part, rates?: PartRates): number | undefined => (kind === 'join' ? rates?.join?.table_keys : rates?.figures?.retained_rows);

/** The relays whose rate is not what one step shows as its output. */
export function mixedRelays({ edges }: Graph): Set<string> {
  const writes = edges.filter(({ to }) => to.kind === 'relay').map(({ from, to }) => [idOf(from), idOf(to)]);
  return new Set(writes.filter(([step, relay]) => writes.some(([from, to]) => (from === step) !== (to === relay))).map(([, relay]) => relay));
}

export function partLook(part: Part, reading: Reading, colouring: Colouring, owners: string[], mixed: Set<string>): PartLook {
  const rates = reading.parts.get(idOf(part));
  const cause = reading.traffic.causes.some((each) => idOf(each.part) === idOf(part));
  const { working, waiting = 0, queue, errors, held = [] } = rates ?? {};
  const tones = {
    Load: cause ? 'cause' : waiting > 0.5 || held.length > 0 ? 'held' : (working ?? 0) > 0.5 ? 'busy' : '',
    Owner: part.owners.length === 1 ? ownerTone(owners, part.owners[0]) : '',
    Errors: failing(rates) ? 'failing' : errorCount(rates) > 0 ? 'held' : '',
  };
  const flags: [unknown, string, string][] = [
    [unanswered(rates) && rates?.figures, 'partial', 'warn'],
    [cause, '! cause', 'bad'],
    [rates?.connection?.ready === false, '! not connected', 'bad'],
    [errors, `! ${perSecond(errors)} errors`, 'bad'],
    [held.length, 'held', 'warn'],
    [colouring === 'Errors' && errorCount(rates), `${short(errorCount(rates))} errors`, 'warn'],
  ];
  const [, text, tone] = flags.find(([holds]) => holds) ?? [];
  const silent = unanswered(rates) && !rates?.figures;
  const relay = part.kind === 'relay';
  const stopped = reading.traffic.status === 'Stopped';
  const count = hasTable(part) ? keysOf(part, rates) : undefined;
  const keys = count === undefined ? undefined : `${short(count)} ${count === 1 ? 'key' : 'keys'}`;
  const ofRelay = keys ?? (queue?.batches ? `${short(queue.batches)} queued` : mixed.has(idOf(part)) ? perSecond(rates?.rowsIn) : '');
  return {
    tone: `${tones[colouring]} ${silent ? 'silent' : ''}`,
    heading: headingOf(part),
    caption: silent ? 'no answer' : relay ? (colouring === 'Owner' || (stopped && !keys) ? '' : ofRelay) : stopped ? '' : throughput(rates),
    keys: relay ? undefined : keys,
    aside: (relay ? colouring === 'Owner' && !silent : owners.length > 1 || colouring === 'Owner') ? ownerText(part) : '',
    flag: text ? { text, tone: tone! } : undefined,
    bar: working === undefined ? undefined : { working, waiting },
  };
}

export function edgeLook({ from, to, kind }: ShapeEdge, reading: Reading): EdgeLook {
  const rate = kind === 'state' ? undefined : reading.edges.get(`${from} ${to}`);
  if (!rate) return { tone: rate === 0 ? 'idle' : '' };
  return { width: 1.25 + Math.min(3.25, Math.log10(1 + rate) * 0.55), tone: kind === 'error' ? 'failing' : '' };
}
