// Draws a shape. The live graph, the draft and the review differ only in what they say of each part and edge.
import { useState } from 'preact/hooks';
import { cut } from '../ui/format';
import { Problem } from '../ui/Problem';
import { Canvas } from './Canvas';
import { type Box, type Form, letterWidth, longestName, type Point, useLayout } from './layout';
import type { Shape, ShapeEdge, ShapePart } from './shape';

export interface PartLook {
  /** Classes of graph.css. Each has a word or a sign beside it: colour never carries a meaning alone. */
  tone?: string;
  /** In place of the kind. */
  heading?: string;
  /** The line below the name, and its right end. */
  caption?: string;
  aside?: string;
  /** A few letters on the upper edge. */
  flag?: { text: string; tone: string };
  /** Shares of the time. */
  bar?: { working: number; waiting: number };
}

export interface EdgeLook {
  tone?: string;
  text?: string;
  width?: number;
  gate?: boolean;
}

interface Props {
  label: string;
  shape: Shape;
  form: Form;
  part(part: ShapePart): PartLook;
  edge?(edge: ShapeEdge): EdgeLook;
  frame?(branch: string): string;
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

export function Drawing({ label, shape, form, part, edge, frame = (branch) => branch, selected, onSelect }: Props) {
  const { layout, error } = useLayout(shape, form);
  const [walked, setWalked] = useState<{ id: string; from?: string }>();
  if (!layout) return <div class="canvas">{error === undefined ? <p class="empty">Laying out…</p> : <Problem error={error} />}</div>;
  const { boxes, frames, routes, shape: { parts, edges } } = layout;
  const upright = layout.form === 'upright';
  const focused = [walked?.from === selected ? walked?.id : undefined, selected].find((id) => id && boxes.has(id));
  // The graph is one stop of the tab key; arrow keys go on from there.
  const stop = focused ?? [...boxes].sort(([, a], [, b]) => a.x - b.x || a.y - b.y)[0]?.[0];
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

  return (
    <Canvas label={label} layout={layout} focus={focused ? boxes.get(focused) : undefined} onBackground={() => onSelect?.('')}>
      <defs>
        <pattern id="hatch" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="hatch" width="2.5" height="5" /></pattern>
        <pattern id="veil" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="veil" width="4" height="9" /></pattern>
      </defs>
      {frames.map(({ branch, ...box }) => (
        <g class="frame">
          <title>{`branch ${frame(branch)}`}</title>
          <rect {...box} rx="14" />
          <text x={box.x + 14} y={box.y + 19}>{cut(frame(branch), Math.floor((box.width - 20) / 6.7))}</text>
        </g>
      ))}
      {looks.toSorted((a, b) => Number(a.near) - Number(b.near)).map(({ each, look, near }) => <Line key={each.id} edge={each} look={look} near={near} upright={upright} points={routes.get(each.id)!.points} />)}
      {looks.map(({ each, look }) => <Label key={each.id} edge={each} look={look} upright={upright} at={routes.get(each.id)!.label} />)}
      <g>
        {parts.map((each) => {
          const look = part(each);
          const name = `${each.kind} ${each.name}`;
          const { x, y } = boxes.get(each.id)!;
          return (
            <g
              key={each.id} data-part={each.id} class={`part ${look.tone ?? ''}`} transform={`translate(${x} ${y})`} role="button" tabindex={each.id === stop ? 0 : -1}
              aria-pressed={each.id === selected}
              onClick={() => onSelect?.(each.id)} onKeyDown={(event) => onKeyDown(event, each.id)}
            >
              <title>{[name, look.flag?.text, look.caption, look.aside].filter(Boolean).join(', ')}</title>
              <Body part={each} look={look} box={boxes.get(each.id)!} />
            </g>
          );
        })}
      </g>
    </Canvas>
  );
}

function Body({ part, look: { heading, caption = '', aside = '', flag, bar }, box: { width, height } }: { part: ShapePart; look: PartLook; box: Box }) {
  const relay = part.kind === 'relay';
  const name = cut(part.name, longestName);
  const [radius, inner] = [relay ? height / 2 : 8, width - 22];
  const letters = Math.floor(inner / 6.7);
  const right = cut(aside, Math.max(6, letters - caption.length - 1));
  const flagWidth = (flag?.text.length ?? 0) * 6.7 + 12;
  return (
    <>
      <rect class="ring" x="-4" y="-4" width={width + 8} height={height + 8} rx={radius + 4} />
      <rect class="box" width={width} height={height} rx={radius} />
      <rect class="cover" width={width} height={height} rx={radius} />
      <g class="near">
        {relay ? (
          <>
            <text class="name" x={width / 2} y={caption || aside ? 20 : 27} text-anchor="middle">{name}</text>
            <text class="caption" x={width / 2} y="35" text-anchor="middle">{cut([caption, aside].filter(Boolean).join(' '), letters + 1)}</text>
          </>
        ) : (
          <>
            <text class="kind" x="11" y={caption || aside ? 18 : height / 2 - 5}>{cut((heading ?? part.kind).toUpperCase(), letters)}</text>
            <text class="name" x="11" y={caption || aside ? 36 : height / 2 + 13}>{name}</text>
            <text class="caption" x="11" y="53">{cut(caption, right ? letters - right.length - 1 : letters)}</text>
            <text class="caption" x={width - 11} y="53" text-anchor="end">{right}</text>
          </>
        )}
      </g>
      <text class="name distant" x={width / 2} y={height / 2} text-anchor="middle" dominant-baseline="central" font-size={Math.min(19, ((width - 12) / name.length / letterWidth) * 14)}>{name}</text>
      {bar && !relay && (
        <g transform={`translate(11 ${height - 12})`}>
          <rect class="track" width={inner} height="5" rx="2" />
          <rect class="working" width={inner * bar.working} height="5" rx="2" />
          <rect class="waiting" x={inner * bar.working} width={inner * Math.min(bar.waiting, 1 - bar.working)} height="5" rx="2" />
        </g>
      )}
      {flag && (
        <g class={`flag ${flag.tone}`} transform={`translate(${relay ? (width - flagWidth) / 2 : width - flagWidth - 6} -10)`}>
          <rect width={flagWidth} height="16" rx="8" />
          <text x={flagWidth / 2} y="11.8" text-anchor="middle">{flag.text}</text>
        </g>
      )}
    </>
  );
}

/** Rounds the corners, and stops short of the head of the arrow. */
function pathOf(points: Point[]): string {
  const toward = (from: Point, to: Point, most: number) => {
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    const share = Math.min(most, length / 2) / length;
    return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
  };
  const corners = points.slice(1, -1).map((point, at) => `L${toward(point, points[at], 6)}Q${point.x} ${point.y} ${toward(point, points[at + 2], 6)}`);
  return `M${points[0].x} ${points[0].y}${corners.join('')}L${toward(points.at(-1)!, points.at(-2)!, 6)}`;
}

function Line({ edge, look, near, upright, points }: { edge: ShapeEdge; look: EdgeLook; near: boolean; upright: boolean; points: Point[] }) {
  const end = points.at(-1)!;
  return (
    <g class={`edge ${edge.kind} ${look.tone ?? ''} ${near ? 'touching' : ''}`} data-edge={edge.id}>
      <path class="line" d={pathOf(points)} stroke-width={look.width ?? 1.25} />
      <path class="head" d={`M${end.x} ${end.y}${upright ? 'l-4.5 -8h9z' : 'l-8 -4.5v9z'}`} />
    </g>
  );
}

function Label({ edge, look, upright, at }: { edge: ShapeEdge; look: EdgeLook; upright: boolean; at: Point }) {
  const kind = edge.kind === 'rows' ? '' : edge.kind === 'timeout' && edge.from.startsWith('join.') ? 'missing' : edge.kind;
  return (
    <g class="label" data-label={edge.id} transform={`translate(${at.x} ${at.y})`}>
      {look.gate && <path class="gate" d="M-3 -9v18M3 -9v18"><title>A gate holds the rows here</title></path>}
      {look.text && <text y="-7" text-anchor="middle">{look.text}</text>}
      {kind && <text y={upright ? 3 : look.gate ? 20 : 14} text-anchor="middle">{kind}</text>}
    </g>
  );
}
