// What the live graph says of each part and edge.
import type { Graph, Part } from '../generated/documents';
import type { PartRates, Reading } from '../live/rates';
import { perSecond, short } from '../ui/format';
import type { EdgeLook, PartLook } from './Drawing';
import { idOf, type ShapeEdge } from './shape';

export const colourings = ['Load', 'Owner', 'Errors'] as const;
export type Colouring = (typeof colourings)[number];

const hues = 6;

export const ownersOf = (graph: Graph): string[] => [...new Set(graph.parts.flatMap(({ owners }) => owners))].sort();

export const ownerTone = (owners: string[], owner: string): string => `owner-${owners.indexOf(owner) % hues}`;

export const ownerText = ({ owners }: Part): string => (owners.length > 1 ? `${owners.length} nodes` : (owners[0] ?? ''));

export const unanswered = (rates?: PartRates): boolean => rates !== undefined && rates.silent.length > 0;

export const failing = (rates?: PartRates): boolean => Boolean(rates?.errors) || rates?.connection?.ready === false;

export const errorCount = (rates?: PartRates): number => (rates?.figures ? rates.figures.message_errors + rates.figures.general_errors : 0);

/** A source has no rows that come from the graph. */
export const throughput = (rates?: PartRates): number | undefined => (rates?.kind === 'generator' ? rates.rowsOut : rates?.rowsIn);

export const headingOf = ({ kind, connector }: Part): string => (connector ? `${connector} ${kind}` : kind);

export function partLook(part: Part, reading: Reading, colouring: Colouring, owners: string[]): PartLook {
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
  const queued = queue ? (part.branch ? `${short(queue.batches)} queued` : `${queue.batches}/${queue.capacity}`) : '';
  return {
    tone: `${tones[colouring]} ${silent ? 'silent' : ''}`,
    heading: headingOf(part),
    caption: silent ? 'no answer' : stopped ? '' : relay ? (colouring === 'Owner' ? '' : queue?.batches ? queued : perSecond(rates?.rowsIn)) : perSecond(throughput(rates)),
    aside: (relay ? colouring === 'Owner' && !silent : owners.length > 1 || colouring === 'Owner') ? ownerText(part) : '',
    flag: text ? { text, tone: tone! } : undefined,
    bar: working === undefined ? undefined : { working, waiting },
  };
}

export function edgeLook({ from, to, kind }: ShapeEdge, reading: Reading): EdgeLook {
  const rate = kind === 'state' ? undefined : reading.edges.get(`${from} ${to}`);
  if (!rate) return { tone: rate === 0 ? 'idle' : '' };
  return { text: perSecond(rate), width: 1.25 + Math.min(3.25, Math.log10(1 + rate) * 0.55), tone: kind === 'error' ? 'failing' : '' };
}
