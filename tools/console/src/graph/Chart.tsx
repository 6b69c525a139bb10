import { useState } from 'preact/hooks';
import { clock, span } from '../ui/format';

interface Props {
  title: string;
  series: [time: number, value: number][];
  format(value: number): string;
  /** The top of the axis; by default the largest value. */
  top?: number;
  tone?: string;
}

const shortestMillis = 10_000;
/** A page that was hidden has asked for nothing. */
const gapMillis = 6000;

export function Chart({ title, series, format, top, tone = '' }: Props) {
  const [pointer, setPointer] = useState<number>();
  const known = series.filter(([, value]) => !Number.isNaN(value));
  const end = series.at(-1)?.[0] ?? 0;
  const length = Math.max(shortestMillis, end - (series[0]?.[0] ?? 0));
  const peak = Math.max(0, ...known.map(([, value]) => value));
  const x = (time: number) => (100 * (1 - (end - time) / length)).toFixed(2);
  const y = (value: number) => (100 - (100 * value) / (top ?? (peak * 1.1 || 1))).toFixed(1);

  const runs: (typeof known)[] = [];
  known.forEach((point, at) => (at > 0 && point[0] - known[at - 1][0] < gapMillis ? runs.at(-1)!.push(point) : runs.push([point])));
  const curves = runs.map((run) => `M${run.map(([time, value]) => `${x(time)} ${y(value)}`).join('L')}`);
  const pointed = pointer === undefined ? undefined : known.find(([time]) => time >= end - (1 - pointer) * length);
  const value = (pointed ?? series.at(-1))?.[1] ?? NaN;

  return (
    <figure class={`chart ${tone}`} aria-label={title}>
      <figcaption><span>{title}</span><strong>{Number.isNaN(value) ? '–' : format(value)}</strong></figcaption>
      <svg
        viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" onPointerLeave={() => setPointer(undefined)}
        onPointerMove={({ clientX, currentTarget }) => setPointer((clientX - currentTarget.getBoundingClientRect().left) / currentTarget.clientWidth)}
      >
        <path class="area" d={curves.map((curve, at) => `${curve}V100H${x(runs[at][0][0])}Z`).join('')} />
        <path class="curve" d={curves.join('')} />
        {pointed && <path class="cursor" d={`M${x(pointed[0])} 0V100`} />}
      </svg>
      <div class="axis"><span>{pointed ? clock(pointed[0]) : `last ${span(length)}`}</span><span>peak {format(peak)}</span></div>
    </figure>
  );
}
