// A picture that can be dragged and zoomed. It fits itself to its room until the user moves it.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { IconButton } from '../ui/Icon';
import type { Box, Layout } from './layout';

interface View {
  x: number;
  y: number;
  scale: number;
}

interface Props {
  label: string;
  layout: Layout;
  /** It is brought into sight, and made large enough to read. */
  focus?: Box;
  onBackground?: () => void;
  children: ComponentChildren;
}

const margin = 12;
/** The buttons lie there, and cover no part of a fitted picture. */
const footer = 28;
/** Below this scale only names are drawn, and larger. */
const readable = 0.5;

export function Canvas({ label, layout, focus, onBackground, children }: Props) {
  const room = useRef<HTMLDivElement>(null);
  const [[width, height], setSize] = useState([0, 0]);
  const [moved, setMoved] = useState<View>();
  const drag = useRef<{ x: number; y: number; from: View; far: boolean }>(undefined);

  const fitting = Math.max(0.02, Math.min(1.15, (width - 2 * margin) / layout.width, (height - footer - 2 * margin) / layout.height));
  const view = moved ?? { x: (width - layout.width * fitting) / 2, y: (height - footer - layout.height * fitting) / 2, scale: fitting };

  useLayoutEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) => setSize([contentRect.width, contentRect.height]));
    observer.observe(room.current!);
    return () => observer.disconnect();
  }, []);

  useLayoutEffect(() => {
    if (!focus || !width) return;
    const [left, top] = [view.x + focus.x * view.scale, view.y + focus.y * view.scale];
    if (view.scale >= readable && left >= 0 && top >= 0 && left + focus.width * view.scale <= width && top + focus.height * view.scale <= height) return;
    const scale = Math.max(view.scale, 0.85);
    const centred = (space: number, whole: number, middle: number) =>
      whole * scale < space ? (space - whole * scale) / 2 : Math.min(margin, Math.max(space - whole * scale - margin, space / 2 - middle * scale));
    setMoved({ scale, x: centred(width, layout.width, focus.x + focus.width / 2), y: centred(height, layout.height, focus.y + focus.height / 2) });
  }, [focus, width, height]);

  function zoom(factor: number, x = width / 2, y = height / 2) {
    const scale = Math.min(2.5, Math.max(Math.min(fitting, 0.3), view.scale * factor));
    setMoved({ scale, x: x - ((x - view.x) * scale) / view.scale, y: y - ((y - view.y) * scale) / view.scale });
  }

  function onWheel(event: WheelEvent) {
    event.preventDefault();
    const { left, top } = room.current!.getBoundingClientRect();
    zoom(Math.exp(-Math.max(-60, Math.min(60, event.deltaY * (event.ctrlKey ? 4 : 1))) / 300), event.clientX - left, event.clientY - top);
  }

  function onPointerMove(event: PointerEvent) {
    const held = drag.current;
    if (!held || event.buttons !== 1) return;
    const [dx, dy] = [event.clientX - held.x, event.clientY - held.y];
    held.far ||= Math.hypot(dx, dy) > 4;
    if (!held.far) return;
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    setMoved({ ...held.from, x: held.from.x + dx, y: held.from.y + dy });
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.ctrlKey || event.metaKey) return;
    if (event.key === '+' || event.key === '=') zoom(1.25);
    else if (event.key === '-') zoom(0.8);
    else if (event.key === '0') setMoved(undefined);
  }

  return (
    <div class="canvas" ref={room} onKeyDown={onKeyDown}>
      <svg
        role="group" aria-label={label} class={view.scale < readable ? 'far' : ''} onWheel={onWheel} onPointerMove={onPointerMove}
        onPointerDown={(event) => (drag.current = { x: event.clientX, y: event.clientY, from: view, far: false })}
        onClick={(event) => event.target === event.currentTarget && !drag.current?.far && onBackground?.()}
      >
        {width > 0 && <g transform={`translate(${view.x} ${view.y}) scale(${view.scale})`}>{children}</g>}
      </svg>
      <div class="zoom">
        <IconButton name="minus" label="Zoom out" onClick={() => zoom(0.8)} />
        <IconButton name="plus" label="Zoom in" onClick={() => zoom(1.25)} />
        <IconButton name="fit" label="Fit" onClick={() => setMoved(undefined)} />
      </div>
    </div>
  );
}
