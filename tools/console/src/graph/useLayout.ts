// Lays shapes out in a worker, and remembers the last few.
import type { ElkNode } from 'elkjs/lib/elk-api';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { type Form, layOut, type Layout } from './layout';
import type { Shape } from './shape';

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

const mostKept = 16;
const kept = new Map<string, Promise<Layout>>();

/** Until a new shape is laid out, it returns the layout before. */
export function useLayout(shape: Shape, form: Form): { layout?: Layout; error?: unknown } {
  const key = useMemo(() => JSON.stringify([shape, form]), [shape, form]);
  const [state, setState] = useState<{ layout?: Layout; error?: unknown }>({});
  useEffect(() => {
    let wanted = true;
    if (!kept.has(key)) kept.set(key, layOut(shape, form, solve));
    if (kept.size > mostKept) kept.delete(kept.keys().next().value!);
    kept.get(key)!.then((layout) => wanted && setState({ layout }), (error) => kept.delete(key) && wanted && setState({ error }));
    return () => void (wanted = false);
  }, [key]);
  return state;
}
