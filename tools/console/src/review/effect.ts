// What a change does to a graph: from the plan of a draft, or from the report of a transaction.
import type { EdgeKind, Graph, Key, Plan, Report, Topology, Traffic } from '../generated/documents';
import { edgeOf, idOf, merged, type Shape, type ShapeEdge, shapeOf } from '../graph/shape';

export type Mark = 'new' | 'changed' | 'dropped';

export interface Effect {
  /** Before and after together, so that they share one layout. */
  shape: Shape;
  /** By the ids of parts and edges. */
  marks: Map<string, Mark>;
  level: string;
  /** The ids of parts. */
  waiting: Set<string>;
  moving: Set<string>;
  /** Relays that take no rows, and ingestors that take no records. */
  closed: Set<string>;
  losses: (Key & { rows?: number })[];
  /** They keep their rows, in which a value becomes null. */
  incomplete: Key[];
  /** They keep their groups, in which a new aggregate counts from the change on. */
  partial: Key[];
  /** Their table lacks the rows that its sources have already sent. */
  emptyTables: Key[];
}

const nothing: Shape = { parts: [], edges: [] };
const ids = (keys: Key[]) => new Set(keys.map(idOf));

function compared(present: Graph | undefined, after: Shape, changed: Key[], level: string, paused: Key[]) {
  const before = present ? shapeOf(present) : nothing;
  const shape = merged(before, after);
  const marks = new Map<string, Mark>(changed.map((key) => [idOf(key), 'changed']));
  // A relay changes with its fields.
  for (const part of present?.parts ?? []) if (marks.has(`schema.${part.schema}`)) marks.set(idOf(part), 'changed');
  const [had, has] = [before, after].map(({ parts, edges }) => new Set([...parts, ...edges].map(({ id }) => id)));
  for (const id of has.values()) if (!had.has(id)) marks.set(id, 'new');
  for (const id of had.values()) if (!has.has(id)) marks.set(id, 'dropped');
  const named = ids(paused);
  // What is new has no rows that could wait.
  const waiting = new Set(before.parts.map(({ id }) => id).filter((id) => level === 'DOMAIN_PAUSE' || named.has(id)));
  return { shape, marks, level, waiting };
}

export function noEffect(present: Graph): Effect {
  return { shape: shapeOf(present), marks: new Map(), level: 'DYNAMIC', waiting: new Set(), moving: new Set(), closed: new Set(), losses: [], incomplete: [], partial: [], emptyTables: [] };
}

export function plannedEffect(present: Graph | undefined, { graph, difference }: Plan): Effect {
  const changed = difference.changes.filter(({ action }) => action === 'replace');
  return {
    ...compared(present, shapeOf(graph), changed, difference.quiesce_level, difference.paused),
    moving: new Set(), closed: new Set(), losses: difference.discards, incomplete: difference.replaced ?? [], partial: [], emptyTables: [],
  };
}

const flows: Record<string, EdgeKind> = { delivery: 'rows', 'message error': 'error', 'correlation timeout': 'timeout', 'materialized state': 'state' };

function flowOf({ edges }: Topology): ShapeEdge[] {
  return edges.filter(({ kind }) => flows[kind]).map(({ from, to, kind, path }) =>
    edgeOf(from, to, (kind === 'delivery' && (/^(left|right)\b/.exec(path)?.[1] as EdgeKind)) || flows[kind]));
}

/** A transaction that was typed has no draft, but each step has the piece of the graph that it concerns. */
function applied(shape: Shape, { impact, before, after }: Report['steps'][number]): Shape {
  const [dropped, had, edges] = [ids(impact.dropped), new Set(flowOf(before).map(({ id }) => id)), flowOf(after)];
  const [concerned, joined] = [ids([...impact.changed, ...impact.created]), new Set(edges.flatMap(({ from, to }) => [from, to]))];
  const branchOf = (key: Key) => after.edges.find(({ from, to, path }) => from.kind === 'branch' && idOf(to) === idOf(key) && path.startsWith('branching'))?.from.name ?? '';
  const created = impact.created.filter((key) => key.kind === 'relay' || joined.has(idOf(key))).map((key) => ({ id: idOf(key), kind: key.kind, name: key.name, branch: branchOf(key) }));
  const parts = [...shape.parts.filter(({ id }) => !dropped.has(id)), ...created];
  const present = new Set(parts.map(({ id }) => id));
  // An edge belongs to the definition of its step.
  const kept = shape.edges.filter(({ id, from, to }) => !had.has(id) || !concerned.has(from.startsWith('relay.') ? to : from));
  return merged({ parts, edges: [...kept, ...edges].filter(({ from, to }) => present.has(from) && present.has(to)) });
}

export function reportedEffect(present: Graph | undefined, report: Report, plan?: Plan): Effect {
  const before = present ? shapeOf(present) : nothing;
  const impacts = report.steps.map(({ impact }) => impact);
  // After the commit, the pauses that it has made count in place of the planned ones.
  const made = report.steps.flatMap(({ engagements }) => engagements);
  const pauses = report.executed_level && made.length > 0 ? made : [report.pauses];
  const level = plan?.difference.quiesce_level === 'DOMAIN_PAUSE' ? 'DOMAIN_PAUSE' : report.level;
  const losses = [...impacts.flatMap((impact) => impact.state_reset), ...(report.state_ended ?? []), ...(plan?.difference.discards ?? []), ...(report.discards ?? []).map(({ node, rows }) => ({ ...node, rows }))];
  const partial = report.partial?.map(({ node }) => node) ?? [];
  return {
    ...compared(present, plan ? shapeOf(plan.graph) : report.steps.reduce(applied, before), impacts.flatMap(({ changed }) => changed), level, pauses.flatMap(({ paused }) => paused)),
    moving: ids(impacts.flatMap((impact) => impact.ownership_moved)),
    closed: new Set(pauses.flatMap(({ gates, ingestors }) => [...gates.map(({ relay }) => `relay.${relay}`), ...ingestors.map((name) => `ingestor.${name}`)])),
    losses: [...new Map(losses.map((loss) => [idOf(loss), loss])).values()],
    incomplete: (plan?.difference.replaced ?? report.incomplete?.map(({ node }) => node) ?? []).filter((key) => !ids(partial).has(idOf(key))),
    partial,
    emptyTables: report.empty_tables ?? [],
  };
}

/** How many steps wait. Relays count only where nothing else does. */
export function waitersOf({ waiting }: Effect): [count: number, noun: string] {
  const steps = [...waiting].filter((id) => !id.startsWith('relay.')).length;
  return steps > 0 ? [steps, 'step'] : [waiting.size, 'relay'];
}

/**
 * The changed branches that may end live instances, whose state goes with them. No report names that, because it happens after the
 * commit. Only the plan of a draft can show that a change is harmless.
 */
export function evicting({ marks }: Effect, branches: Traffic['branches'], plan?: Plan): Traffic['branches'] {
  return branches.filter(({ name, live }) => {
    if (live === 0 || marks.get(`branch.${name}`) !== 'changed') return false;
    const diff = plan?.difference.changes.find((change) => change.kind === 'branch' && change.name === name)?.diff;
    if (!diff) return true;
    const [before, after] = ['+', '-'].map((other) => diff.filter((line) => line[0] !== other).map((line) => line.slice(1)).join(' '));
    const [had, has] = [before, after].map((text) => /\bTTL\s+(\w+)/.exec(text)?.[1]);
    return had !== has || Number(/\bMAX INSTANCES\s+(\d+)/.exec(after)?.[1]) < live;
  });
}
