// Where parts and edges lie. It depends on the shape alone, so traffic moves nothing.
import type { ElkExtendedEdge, ElkNode } from 'elkjs/lib/elk-api';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Shape } from './shape';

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

export interface Layout {
  shape: Shape;
  form: Form;
  width: number;
  height: number;
  boxes: Map<string, Box>;
  frames: (Box & { branch: string })[];
  routes: Map<string, { points: Point[]; label: Point }>;
}

/** Names are set in a font of fixed width, so that a layout needs no measuring. */
export const letterWidth = 8.5;
export const longestName = 24;
const label = { height: 14, text: ' ', layoutOptions: { 'elk.edgeLabels.inline': 'true' } };
const mostKept = 16;

const spacing = {
  'elk.spacing.nodeNode': '22', 'elk.spacing.edgeNode': '16', 'elk.spacing.edgeEdge': '12', 'elk.spacing.componentComponent': '32',
  'elk.layered.spacing.nodeNodeBetweenLayers': '10', 'elk.layered.spacing.edgeNodeBetweenLayers': '10', 'elk.layered.spacing.edgeEdgeBetweenLayers': '8',
  'elk.layered.nodePlacement.bk.fixedAlignment': 'BALANCED',
};

/** Parts of one branch share a frame as far as edges between them reach. One frame for all would bend the flow around it. */
function framesOf({ parts, edges }: Shape): Map<string, string> {
  const branches = new Map(parts.map(({ id, branch }) => [id, branch]));
  const above = new Map<string, string>();
  const root = (id: string): string => (above.has(id) ? root(above.get(id)!) : id);
  for (const { from, to } of edges) if (branches.get(from) === branches.get(to) && root(from) !== root(to)) above.set(root(to), root(from));
  return new Map(parts.filter(({ branch }) => branch).map(({ id }) => [id, `frame ${root(id)}`]));
}

function request(shape: Shape, form: Form): ElkNode {
  const [figures, upright] = [form === 'live', form === 'upright'];
  const frames = framesOf(shape);
  const root = {
    id: 'root', children: [] as ElkNode[],
    edges: shape.edges.map(({ id, from, to, kind }) =>
      ({ id, sources: [`${from} out`], targets: [`${to} in`], labels: [{ ...label, width: figures || kind !== 'rows' ? 40 : 8 }] })),
    layoutOptions: {
      ...spacing, 'elk.algorithm': 'layered', 'elk.direction': upright ? 'DOWN' : 'RIGHT', 'elk.edgeRouting': 'ORTHOGONAL', 'elk.padding': '[top=12,left=12,bottom=12,right=12]', 'elk.aspectRatio': upright ? '1' : '2.4',
      'elk.hierarchyHandling': frames.size > 0 ? 'INCLUDE_CHILDREN' : 'SEPARATE_CHILDREN', 'elk.json.shapeCoords': 'ROOT', 'elk.json.edgeCoords': 'ROOT',
    },
  };
  for (const { id, kind, name, branch } of shape.parts) {
    const letters = Math.min(name.length, longestName) * letterWidth;
    const [width, height] = kind === 'relay' ? [Math.max(figures ? 86 : 64, Math.ceil(letters) + 24), 44] : [Math.max(figures ? 142 : 130, Math.ceil(letters) + 22), figures ? 72 : 64];
    const ports = upright
      ? [['in', width / 2, 0, 'NORTH'], ['out', width / 2, height, 'SOUTH']] as const
      : [['in', 0, height / 2, 'WEST'], ['out', width, height / 2, 'EAST']] as const;
    let parent: ElkNode | undefined = frames.has(id) ? root.children.find((child) => child.id === frames.get(id)) : root;
    if (!parent) {
      parent = { id: frames.get(id)!, children: [], layoutOptions: { ...spacing, branch, 'elk.padding': '[top=34,left=14,bottom=14,right=14]' } };
      root.children.push(parent);
    }
    parent.children!.push({
      id, width, height, layoutOptions: { 'elk.portConstraints': 'FIXED_POS' },
      ports: ports.map(([port, x, y, side]) => ({ id: `${id} ${port}`, x, y, width: 0, height: 0, layoutOptions: { 'elk.port.side': side } })),
    });
  }
  return root;
}

function layoutOf(shape: Shape, form: Form, root: ElkNode): Layout {
  const layout: Layout = { shape, form, width: root.width ?? 0, height: root.height ?? 0, boxes: new Map(), frames: [], routes: new Map() };
  const visit = ({ id, x = 0, y = 0, width = 0, height = 0, children, layoutOptions }: ElkNode) => {
    if (children) layout.frames.push({ x, y, width, height, branch: layoutOptions!.branch });
    else layout.boxes.set(id, { x, y, width, height });
    children?.forEach(visit);
  };
  root.children?.forEach(visit);
  for (const { id, sections = [], labels = [] } of root.edges as ElkExtendedEdge[]) {
    const points = sections.flatMap(({ startPoint, bendPoints = [], endPoint }) => [startPoint, ...bendPoints, endPoint]);
    layout.routes.set(id, { points, label: { x: labels[0].x! + labels[0].width! / 2, y: labels[0].y! + label.height / 2 } });
  }
  return layout;
}

let worker: Worker | undefined;
let serial = 0;
const waiting = new Map<number, (answer: { data?: ElkNode; error?: unknown }) => void>();

function solve(graph: ElkNode): Promise<ElkNode> {
  if (!worker) {
    worker = new Worker(LAYOUT_WORKER);
    worker.addEventListener('message', ({ data }) => waiting.get(data.id)?.(data));
    worker.addEventListener('error', () => {
      worker = undefined;
      for (const answer of waiting.values()) answer({});
    });
    worker.postMessage({ id: 0, cmd: 'register', algorithms: ['layered'] });
  }
  const id = ++serial;
  worker.postMessage({ id, cmd: 'layout', graph, layoutOptions: {}, options: {} });
  return new Promise((resolve, reject) => waiting.set(id, ({ data }) => {
    waiting.delete(id);
    if (data) resolve(data);
    else reject(new Error('The graph could not be laid out. The table shows its steps.'));
  }));
}

const kept = new Map<string, Promise<Layout>>();

/** Until a new shape is laid out, it returns the layout before. */
export function useLayout(shape: Shape, form: Form): { layout?: Layout; error?: unknown } {
  const key = useMemo(() => JSON.stringify([shape, form]), [shape, form]);
  const [state, setState] = useState<{ layout?: Layout; error?: unknown }>({});
  useEffect(() => {
    let wanted = true;
    if (!kept.has(key)) kept.set(key, solve(request(shape, form)).then((root) => layoutOf(shape, form, root)));
    if (kept.size > mostKept) kept.delete(kept.keys().next().value!);
    kept.get(key)!.then((layout) => wanted && setState({ layout }), (error) => kept.delete(key) && wanted && setState({ error }));
    return () => void (wanted = false);
  }, [key]);
  return state;
}
