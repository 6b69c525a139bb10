// A picture that can be dragged and zoomed. It fits itself to its room as far as its text stays legible, and a map shows the rest.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { IconButton } from '../ui/Icon';
import type { Box, Layout } from './layout';
import { bounded, centredOn, fitting, mapSize, settled, shows, sightOf, type Size, type View } from './view';

interface Props {
  label: string;
  layout: Layout;
  /** It is brought into sight, and made large enough to read. */
  focus?: Box;
  /** It is in sight until the user moves the picture. */
  start?: Box;
  /** The picture in outline, for the map. */
  outline: ComponentChildren;
  /** It stands in a corner. */
  legend: ComponentChildren;
  onBackground?: () => void;
  children: ComponentChildren;
}

/** Below this scale only names are drawn, and larger. */
const distant = 0.5;

export function Canvas({ label, layout, focus, start, outline, legend, onBackground, children }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState<Size>();
  const [view, setView] = useState<View>();
  const drag = useRef<{ x: number; y: number; from: View; far: boolean }>(undefined);

  useLayoutEffect(() => {
    const observer = new ResizeObserver(([{ contentRect: { width, height } }]) => setRoom({ width, height }));
    observer.observe(host.current!);
    return () => observer.disconnect();
  }, []);

  // Ending a selection moves nothing.
  const aim = useRef<{ start?: Box; target?: Box }>({});
  useLayoutEffect(() => {
    const target = focus ?? (view?.own || (start === aim.current.start && aim.current.target !== start) ? undefined : start);
    aim.current = { start, target };
    if (room) setView(settled(view, layout, room, target));
  }, [layout, focus, start, room]);

  if (!room || !view) return <div class="canvas" ref={host} />;
  const move = (to: View) => setView(bounded({ ...to, own: true }, layout, room));
  const fit = () => setView(settled(undefined, layout, room, focus ?? start));

  const zoom = (factor: number, x = room.width / 2, y = room.height / 2) => {
    const scale = Math.min(2.5, Math.max(0.02, Math.min(fitting(layout, room), distant), view.scale * factor));
    move({ scale, x: x - ((x - view.x) * scale) / view.scale, y: y - ((y - view.y) * scale) / view.scale });
  };

  const onWheel = (event: WheelEvent) => {
    event.preventDefault();
    const { left, top } = host.current!.getBoundingClientRect();
    if (event.ctrlKey || event.metaKey) zoom(Math.exp(-Math.max(-60, Math.min(60, event.deltaY * 4)) / 300), event.clientX - left, event.clientY - top);
    else move({ ...view, x: view.x - event.deltaX, y: view.y - event.deltaY });
  };

  const onPointerMove = (event: PointerEvent) => {
    const held = drag.current;
    if (!held || event.buttons !== 1) return;
    const [dx, dy] = [event.clientX - held.x, event.clientY - held.y];
    held.far ||= Math.hypot(dx, dy) > 4;
    if (!held.far) return;
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    move({ ...held.from, x: held.from.x + dx, y: held.from.y + dy });
  };

  const onMap = (event: PointerEvent) => {
    if (event.buttons !== 1) return;
    const map = event.currentTarget as SVGSVGElement;
    map.setPointerCapture(event.pointerId);
    move(centredOn(new DOMPoint(event.clientX, event.clientY).matrixTransform(map.getScreenCTM()!.inverse()), view, layout, room));
  };

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey) return;
    if (event.key === '+' || event.key === '=') zoom(1.25);
    else if (event.key === '-') zoom(0.8);
    else if (event.key === '0') fit();
  };

  return (
    <div class="canvas" ref={host} onKeyDown={onKeyDown}>
      <svg
        role="group" aria-label={label} class={`picture ${view.scale < distant ? 'far' : ''}`} onWheel={onWheel} onPointerMove={onPointerMove}
        onPointerDown={(event) => (drag.current = { x: event.clientX, y: event.clientY, from: view, far: false })}
        onClick={(event) => event.target === event.currentTarget && !drag.current?.far && onBackground?.()}
      >
        <g transform={`translate(${view.x} ${view.y}) scale(${view.scale})`}>{children}</g>
      </svg>
      {legend}
      {![...layout.boxes.values()].every((box) => shows(view, box, room)) && (
        <svg class="map" role="img" aria-label="Map of the whole graph" {...mapSize(layout, room)} viewBox={`0 0 ${layout.width} ${layout.height}`} onPointerDown={onMap} onPointerMove={onMap}>
          {outline}
          <rect class="sight" {...sightOf(view, layout, room)} />
        </svg>
      )}
      <div class="zoom">
        <IconButton name="minus" label="Zoom out" onClick={() => zoom(0.8)} />
        <IconButton name="plus" label="Zoom in" onClick={() => zoom(1.25)} />
        <IconButton name="fit" label="Fit" onClick={fit} />
      </div>
    </div>
  );
}
