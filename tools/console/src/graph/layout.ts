// Where parts and edges lie. It depends on the shape alone, so traffic moves nothing.
import type { ElkExtendedEdge, ElkNode } from 'elkjs/lib/elk-api';
import type { Shape, ShapeEdge, ShapePart } from './shape';

export interface Point {
  x: number;
  y: number;
}

export interface Box extends Point {
  width: number;
  height: number;
}

/** Live leaves room for rates and bars. Upright runs from top to bottom, for a narrow pane. */
export type Form = 'live' | 'tight' | 'upright';

/** A relay with one producer and one consumer is only a label on the way between them. */
export type Figure = 'step' | 'relay' | 'label' | 'table';

export interface Placed extends Box {
  figure: Figure;
}

export interface Layout {
  shape: Shape;
  form: Form;
  width: number;
  height: number;
  boxes: Map<string, Placed>;
  routes: Map<string, Point[]>;
  /** What an edge is called at its step, unless it carries plain rows. */
  words: (Point & { text: string })[];
  /** A branch is a ground below its parts and the edges between them. A frame would keep all other parts out of its columns. */
  grounds: { branch: string; parts: string[]; edges: string[]; names: Point[] }[];
}

/** All text is set in a font of fixed width, so that a layout needs no measuring. The sizes are those of graph.css. */
export const nameLetter = 8.45;
export const smallLetter = 7.25;
export const longestName = 24;
export const longestLabel = 16;
/** The strip of a step that shows the keys of its table. */
export const tableStrip = 22;
const lineHeight = 18;
const beside = 14;

function figureOf({ id, kind, table }: ShapePart, edges: ShapeEdge[]): Figure {
  if (kind !== 'relay') return 'step';
  if (table) return 'table';
  return edges.filter(({ from }) => from === id).length === 1 && edges.filter(({ to }) => to === id).length === 1 ? 'label' : 'relay';
}

function sizeOf({ name, table }: ShapePart, figure: Figure, live: boolean): [width: number, height: number] {
  const letters = Math.ceil(Math.min(name.length, longestName) * nameLetter);
  switch (figure) {
    case 'step': return [Math.max(146, letters + 22), live ? 76 + (table ? tableStrip : 0) : 64];
    case 'relay': return [Math.max(live ? 84 : 64, letters + 26), live ? 42 : 40];
    case 'table': return [Math.max(104, letters + 22), 60];
    case 'label': return [Math.max(44, Math.ceil(Math.min(name.length, longestLabel) * smallLetter) + 14), 22];
  }
}

const wordOf = ({ from, kind }: ShapeEdge): string => (kind === 'rows' ? '' : kind === 'timeout' && from.startsWith('join.') ? 'missing' : kind);

/** A step has a port for each kind of edge, in this order. */
const portOrder = ['left', '', 'right', 'state', 'timeout', 'missing', 'error'];

const portOf = (edge: ShapeEdge, end: 'from' | 'to'): string => `${edge[end]} ${end} ${edge[end].startsWith('relay.') ? '' : wordOf(edge)}`;

/** The parts that bear the name of their branch: one of each piece that edges hold together, and one that nothing in it leads to. */
function bearersOf({ parts }: Shape, inner: ShapeEdge[]): Set<string> {
  const above = new Map<string, string>();
  const root = (id: string): string => (above.has(id) ? root(above.get(id)!) : id);
  for (const { from, to } of inner) if (root(from) !== root(to)) above.set(root(to), root(from));
  const bearers = new Map<string, string>();
  for (const { id, branch } of parts) if (branch && (!bearers.has(root(id)) || !inner.some(({ to }) => to === id))) bearers.set(root(id), id);
  return new Set(bearers.values());
}

/** A part with the room for the words around it. Its places count from the corner of that room. */
interface Cell {
  node: ElkNode;
  box: Placed;
  /** Where the edges of each port meet the box. */
  ends: Map<string, Point>;
  words: Layout['words'];
}

function cellOf(part: ShapePart, { edges }: Shape, form: Form, named: boolean): Cell {
  const upright = form === 'upright';
  const figure = figureOf(part, edges);
  const [width, height] = sizeOf(part, figure, form === 'live');
  const [inputs, outputs] = (['to', 'from'] as const).map((end) =>
    portOrder.filter((word) => edges.some((edge) => portOf(edge, end) === `${part.id} ${end} ${word}`)));
  const [lead, trail] = [inputs, outputs].map((words) => {
    const letters = Math.max(0, ...words.map((word) => word.length));
    return letters && (upright ? lineHeight : Math.ceil(letters * smallLetter) + 4);
  });
  const name = named ? Math.ceil(Math.min(part.branch.length, longestName) * smallLetter) : 0;
  // The name of a branch stands where no edge comes in: above the box, or beside it.
  const top = upright ? lead : named ? lineHeight + 4 : 0;
  const box = { figure, x: upright ? 0 : lead, y: top, width, height };
  const outer = {
    width: upright ? width + (name && name + beside) : lead + Math.max(width + trail, name),
    height: top + height + (upright ? trail : figure === 'label' && form === 'live' ? 8 : 0),
  };
  const cell: Cell = { node: { id: part.id, ...outer, ports: [], layoutOptions: { 'elk.portConstraints': 'FIXED_POS' } }, box, ends: new Map(), words: [] };
  const middle = upright ? Math.round(width / 2) : top + (figure === 'step' && form === 'live' ? 38 : height / 2);
  for (const [end, words] of [['to', inputs], ['from', outputs]] as const) {
    const leaves = end === 'from';
    words.forEach((text, at) => {
      const id = `${part.id} ${end} ${text}`;
      const across = middle + (at - (words.length - 1) / 2) * (upright ? 58 : 22);
      const meets = upright ? { x: across, y: top + (leaves ? height : 0) } : { x: lead + (leaves ? width : 0), y: across };
      const port = upright ? { x: across, y: leaves ? outer.height : 0 } : { x: leaves ? outer.width : 0, y: across };
      const side = upright ? (leaves ? 'SOUTH' : 'NORTH') : leaves ? 'EAST' : 'WEST';
      cell.node.ports!.push({ id, ...port, width: 0, height: 0, layoutOptions: { 'elk.port.side': side } });
      cell.ends.set(id, meets);
      if (!text) return;
      cell.words.push(upright ? { text, x: across + 6, y: meets.y + (leaves ? 14 : -9) } : { text, x: meets.x + (leaves ? 5 : -9 - text.length * smallLetter), y: across - 5 });
    });
  }
  return cell;
}

const moved = <T extends Point>(point: T, by: Point): T => ({ ...point, x: point.x + by.x, y: point.y + by.y });

export async function layOut(shape: Shape, form: Form, solve: (request: ElkNode) => Promise<ElkNode>): Promise<Layout> {
  const upright = form === 'upright';
  const branches = new Map(shape.parts.map(({ id, branch }) => [id, branch]));
  const inner = shape.edges.filter(({ from, to }) => branches.get(from) && branches.get(from) === branches.get(to));
  const bearers = bearersOf(shape, inner);
  const cells = new Map(shape.parts.map((part) => [part.id, cellOf(part, shape, form, bearers.has(part.id))]));
  const root = await solve({
    id: 'root', children: [...cells.values()].map(({ node }) => node),
    edges: shape.edges.map((edge) => ({ id: edge.id, sources: [portOf(edge, 'from')], targets: [portOf(edge, 'to')] })),
    layoutOptions: {
      'elk.algorithm': 'layered', 'elk.direction': upright ? 'DOWN' : 'RIGHT', 'elk.edgeRouting': 'ORTHOGONAL', 'elk.padding': '[top=12,left=12,bottom=12,right=12]', 'elk.aspectRatio': upright ? '1' : '1.6',
      'elk.spacing.nodeNode': '24', 'elk.spacing.edgeNode': '16', 'elk.spacing.edgeEdge': '12', 'elk.spacing.componentComponent': '32',
      'elk.layered.spacing.nodeNodeBetweenLayers': upright ? '30' : '20', 'elk.layered.spacing.edgeNodeBetweenLayers': '16', 'elk.layered.spacing.edgeEdgeBetweenLayers': '8',
      'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX',
    },
  });

  const corners = new Map(root.children!.map(({ id, x = 0, y = 0 }) => [id, { x, y }]));
  const boxes = new Map([...cells].map(([id, { box }]) => [id, moved(box, corners.get(id)!)]));
  const bends = new Map((root.edges as ElkExtendedEdge[]).map(({ id, sections = [] }) => [id, sections.flatMap(({ bendPoints = [] }) => bendPoints)]));
  const endOf = (edge: ShapeEdge, end: 'from' | 'to') => moved(cells.get(edge[end])!.ends.get(portOf(edge, end))!, corners.get(edge[end])!);
  return {
    shape, form, width: root.width ?? 0, height: root.height ?? 0, boxes,
    routes: new Map(shape.edges.map((edge) => [edge.id, [endOf(edge, 'from'), ...bends.get(edge.id)!, endOf(edge, 'to')]])),
    words: [...cells].flatMap(([id, { words }]) => words.map((word) => moved(word, corners.get(id)!))),
    grounds: [...new Set(branches.values())].filter(Boolean).sort().map((branch) => {
      const parts = [...branches.keys()].filter((id) => branches.get(id) === branch);
      return {
        branch, parts, edges: inner.filter(({ from }) => branches.get(from) === branch).map(({ id }) => id),
        names: parts.filter((id) => bearers.has(id)).map((id) => boxes.get(id)!)
          .map(({ x, y, width, height }) => (upright ? { x: x + width + beside, y: y + height / 2 + 4 } : { x, y: y - 13 })),
      };
    }),
  };
}
