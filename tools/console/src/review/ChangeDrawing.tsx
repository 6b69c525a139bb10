import { useMemo } from 'preact/hooks';
import { Drawing, type PartLook } from '../graph/Drawing';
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
  const { marks, waiting, moving, closed, losses } = effect;
  const shape = useMemo(() => around(effect.shape, [...marks.keys(), ...waiting]), [effect]);
  function part({ id }: { id: string }): PartLook {
    const mark = marks.get(id);
    const loses = losses.some((loss) => idOf(loss) === id);
    return {
      tone: `${mark ?? (waiting.has(id) ? 'held' : '')} ${waiting.has(id) ? 'waits' : ''}`,
      flag: mark && flags[mark],
      caption: !waiting.has(id) ? '' : past ? 'waited' : 'waits',
      aside: past ? '' : loses ? 'state ends' : moving.has(id) ? '→ moves' : '',
    };
  }
  const form = narrow && shape.parts.length <= mostUpright ? 'upright' : 'tight';
  return <Drawing label={label} shape={shape} form={form} part={part} edge={({ id, to }) => ({ tone: marks.get(id), gate: closed.has(to) })} selected={selected} onSelect={onSelect} />;
}
