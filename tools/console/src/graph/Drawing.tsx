// Draws a shape. The live graph, the draft and the review differ only in what they say of each part and edge.
import { useState } from 'preact/hooks';
import { cut } from '../ui/format';
import { Problem } from '../ui/Problem';
import { Body, type PartLook } from './Body';
import { Canvas } from './Canvas';
import { type Box, type Form, type Layout, longestName, type Point } from './layout';
import type { Shape, ShapeEdge, ShapePart } from './shape';
import { useLayout } from './useLayout';

export interface EdgeLook {
  tone?: string;
  width?: number;
  gate?: boolean;
}

interface Props {
  label: string;
  shape: Shape;
  form: Form;
  part(part: ShapePart): PartLook;
  edge?(edge: ShapeEdge): EdgeLook;
  /** What the legend says after the name of a branch. */
  branch?(name: string): string;
  /** The part at which a picture opens that is too large for its room. Without one, that is where the rows come in. */
  start?: string;
  selected?: string;
  /** Empty for none. */
  onSelect?(id: string): void;
}

const directions: Record<string, Point> = { ArrowLeft: { x: -1, y: 0 }, ArrowRight: { x: 1, y: 0 }, ArrowUp: { x: 0, y: -1 }, ArrowDown: { x: 0, y: 1 } };

/** The next box in a direction. A step aside counts more than one ahead. */
function next(boxes: Map<string, Box>, from: Box, { x, y }: Point): string | undefined {
  const costs = [...boxes].flatMap(([id, box]) => {
    const [dx, dy] = [box.x + box.width / 2 - from.x - from.width / 2, box.y + box.height / 2 - from.y - from.height / 2];
    const ahead = dx * x + dy * y;
    return ahead > (x ? from.width : from.height) / 2 ? [{ id, cost: ahead + 2 * Math.abs(dx * y + dy * x) }] : [];
  });
  return costs.sort((a, b) => a.cost - b.cost)[0]?.id;
}

export function Drawing({ label, shape, form, part, edge, branch, start, selected, onSelect }: Props) {
  const { layout, error } = useLayout(shape, form);
  const [walked, setWalked] = useState<{ id: string; from?: string }>();
  if (!layout) return <div class="canvas">{error === undefined ? <p class="empty">Laying out…</p> : <Problem error={error} />}</div>;
  const { boxes, routes, words, grounds, shape: { parts, edges } } = layout;
  const upright = layout.form === 'upright';
  const focused = [walked?.from === selected ? walked?.id : undefined, selected].find((id) => id && boxes.has(id));
  const first = start && boxes.has(start) ? start : [...boxes].sort(([, a], [, b]) => (upright ? a.y - b.y : a.x - b.x))[0]?.[0];
  // The graph is one stop of the tab key; arrow keys go on from there.
  const stop = focused ?? first;
  const drawn = parts.map((each) => ({ each, look: part(each), box: boxes.get(each.id)! }));
  const looks = edges.map((each) => ({ each, look: edge?.(each) ?? {}, near: each.from === selected || each.to === selected }));

  function onKeyDown(event: KeyboardEvent, id: string) {
    const to = directions[event.key] && next(boxes, boxes.get(id)!, directions[event.key]);
    if (to) {
      setWalked({ id: to, from: selected });
      (event.currentTarget as Element).parentElement!.querySelector<SVGElement>(`[data-part="${to}"]`)!.focus({ preventScroll: true });
    } else if (event.key === 'Enter' || event.key === ' ') onSelect?.(id);
    else if (event.key === 'Escape') onSelect?.('');
    else return;
    event.preventDefault();
  }

  const outline = (
    <>
      <path class="ways" d={[...routes.values()].map(pathOf).join('')} />
      {drawn.map(({ look, box: { figure, ...box } }) => <rect class={`spot ${figure} ${look.tone ?? ''}`} {...box} rx="8" />)}
    </>
  );
  const legend = grounds.length > 0 && (
    <ul class="legend branches" aria-label="Branches">
      {grounds.map(({ branch: name }, at) => <li><span class={`swatch ground-${at % hues}`} />branch <code>{name}</code>{branch?.(name)}</li>)}
    </ul>
  );

  return (
    <Canvas label={label} layout={layout} focus={focused ? boxes.get(focused) : undefined} start={boxes.get(first)} outline={outline} legend={legend} onBackground={() => onSelect?.('')}>
      <defs>
        <pattern id="hatch" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="hatch" width="2.5" height="5" /></pattern>
        <pattern id="veil" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="veil" width="4" height="9" /></pattern>
      </defs>
      <Grounds layout={layout} />
      {looks.toSorted((a, b) => Number(a.near) - Number(b.near)).map(({ each, look, near }) => (
        <Line key={each.id} edge={each} look={look} near={near} upright={upright} headless={boxes.get(each.to)!.figure === 'label'} points={routes.get(each.id)!} />
      ))}
      <g class="words">{words.map(({ text, ...at }) => <text {...at}>{text}</text>)}</g>
      <g>
        {drawn.map(({ each, look, box }) => (
          <g
            key={each.id} data-part={each.id} class={`part ${box.figure} ${look.tone ?? ''}`} transform={`translate(${box.x} ${box.y})`} role="button" tabindex={each.id === stop ? 0 : -1}
            aria-pressed={each.id === selected}
            onClick={() => onSelect?.(each.id)} onKeyDown={(event) => onKeyDown(event, each.id)}
          >
            <title>{[`${each.kind} ${each.name}`, look.flag?.text, look.caption, look.aside, look.keys].filter(Boolean).join(', ')}</title>
            <Body part={each} look={look} box={box} live={layout.form === 'live'} />
          </g>
        ))}
      </g>
    </Canvas>
  );
}

const hues = 4;
const rimWidth = 8;

function Grounds({ layout: { grounds, boxes, routes } }: { layout: Layout }) {
  return (
    <>
      {grounds.map(({ branch, parts, edges, names }, at) => (
        <g class={`ground ground-${at % hues}`}>
          <path d={edges.map((id) => `M${routes.get(id)!.map(({ x, y }) => `${x} ${y}`).join('L')}`).join('')} />
          {parts.map((id) => boxes.get(id)!).map(({ figure, x, y, width, height }) => (
            <rect x={x - rimWidth} y={y - rimWidth} width={width + 2 * rimWidth} height={height + 2 * rimWidth} rx={rimWidth + (figure === 'step' || figure === 'table' ? 8 : height / 2)} />
          ))}
          {names.map((place) => <text {...place}>{cut(branch, longestName)}</text>)}
        </g>
      ))}
    </>
  );
}

/** Rounds the corners. */
function pathOf(points: Point[]): string {
  const toward = (from: Point, to: Point) => {
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    const share = Math.min(6, length / 2) / length;
    return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
  };
  const corners = points.slice(1, -1).map((point, at) => `L${toward(point, points[at])}Q${point.x} ${point.y} ${toward(point, points[at + 2])}`);
  return `M${points[0].x} ${points[0].y}${corners.join('')}L${points.at(-1)!.x} ${points.at(-1)!.y}`;
}

interface LineProps {
  edge: ShapeEdge;
  look: EdgeLook;
  near: boolean;
  upright: boolean;
  /** It goes on behind a label. */
  headless: boolean;
  points: Point[];
}

function Line({ edge, look, near, upright, headless, points }: LineProps) {
  const end = points.at(-1)!;
  const before = (length: number): Point => (upright ? { x: end.x, y: end.y - length } : { x: end.x - length, y: end.y });
  const gate = before(headless ? 9 : 14);
  return (
    <g class={`edge ${edge.kind} ${look.tone ?? ''} ${near ? 'touching' : ''}`} data-edge={edge.id}>
      <path class="line" d={pathOf([...points.slice(0, -1), before(headless ? 0 : 6)])} stroke-width={look.width ?? 1.25} />
      {!headless && <path class="head" d={`M${end.x} ${end.y}${upright ? 'l-4.5 -8h9z' : 'l-8 -4.5v9z'}`} />}
      {look.gate && <path class="gate" transform={`translate(${gate.x} ${gate.y}) rotate(${upright ? 90 : 0})`} d="M-2.5 -9v18M2.5 -9v18" />}
    </g>
  );
}
