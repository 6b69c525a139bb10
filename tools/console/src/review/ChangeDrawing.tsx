import { useMemo } from 'preact/hooks';
import type { PartLook } from '../graph/Body';
import { Drawing } from '../graph/Drawing';
import { around, idOf } from '../graph/shape';
import type { Effect } from './effect';

const flags = { new: { text: '+ new', tone: 'good' }, changed: { text: '~ changed', tone: 'accent' }, dropped: { text: '× dropped', tone: 'bad' } };

/** A larger graph is broad as well as long, and gains nothing by standing up. */
const mostUpright = 30;

interface Props {
  label: string;
  effect: Effect;
  narrow?: boolean;
  /** The change is made. */
  past?: boolean;
  selected?: string;
  onSelect(id: string): void;
}

export function ChangeDrawing({ label, effect, narrow, past, selected, onSelect }: Props) {
  const { marks, moving, losses } = effect;
  // Where everything waits, marking that would only hide the change.
  const { waiting, closed } = effect.level === 'DOMAIN_PAUSE' ? { waiting: new Set<string>(), closed: new Set<string>() } : effect;
  const shape = useMemo(() => around(effect.shape, [...losses.map(idOf), ...marks.keys(), ...waiting]), [effect]);
  const marked = shape.parts.filter(({ id }) => marks.has(id));
  const start = shape.parts.find(({ id }) => losses.some((loss) => idOf(loss) === id)) ?? marked.find(({ kind }) => kind !== 'relay') ?? marked[0];
  function part({ id }: { id: string }): PartLook {
    const mark = marks.get(id);
    const loses = losses.some((loss) => idOf(loss) === id);
    return {
      tone: `${loses && !past ? 'losing' : (mark ?? (waiting.has(id) ? 'held' : ''))} ${waiting.has(id) ? 'waits' : ''}`,
      flag: mark && flags[mark],
      caption: !waiting.has(id) || (loses && !past && id.startsWith('relay.')) ? '' : past ? 'waited' : 'waits',
      aside: past ? '' : loses ? 'state ends' : moving.has(id) ? '→ moves' : '',
    };
  }
  const form = narrow && shape.parts.length <= mostUpright ? 'upright' : 'tight';
  return <Drawing label={label} shape={shape} form={form} start={start?.id} part={part} edge={({ id, to }) => ({ tone: marks.get(id), gate: closed.has(to) })} selected={selected} onSelect={onSelect} />;
}
