// Which piece of a picture is in sight, and how large.
import type { Box, Point } from './layout';

export interface Size {
  width: number;
  height: number;
}

export interface View extends Point {
  scale: number;
  /** The user has chosen it. */
  own?: boolean;
}

/** The smallest text of a picture has 12 pixels, which this scale makes 11. */
export const legible = 0.92;
const largest = 1.1;
const margin = 12;
/** The buttons lie there, and cover no part of a picture that fits. */
const footer = 32;
const mapRoom: Size = { width: 200, height: 140 };

export const fitting = (whole: Size, room: Size): number => Math.min((room.width - 2 * margin) / whole.width, (room.height - footer - 2 * margin) / whole.height);

/** The map stands in the lower right corner, above the buttons. */
export function mapSize(whole: Size, room: Size): Size {
  const scale = Math.min(Math.min(mapRoom.width, room.width / 4) / whole.width, Math.min(mapRoom.height, room.height / 4) / whole.height);
  return { width: whole.width * scale, height: whole.height * scale };
}

export function shows({ x, y, scale }: View, box: Box, room: Size): boolean {
  const [left, top] = [x + box.x * scale, y + box.y * scale];
  return left >= 0 && top >= 0 && left + box.width * scale <= room.width && top + box.height * scale <= room.height;
}

/** The piece of the picture that a view shows. */
export function sightOf(view: View, whole: Size, room: Size): Box {
  const [x, y] = [Math.max(0, -view.x / view.scale), Math.max(0, -view.y / view.scale)];
  return { x, y, width: Math.max(0, Math.min(whole.width, (room.width - view.x) / view.scale) - x), height: Math.max(0, Math.min(whole.height, (room.height - view.y) / view.scale) - y) };
}

function underMap({ x, y, scale }: View, box: Box, whole: Size, room: Size): boolean {
  const map = mapSize(whole, room);
  return x + (box.x + box.width) * scale > room.width - map.width - 2 * margin && y + (box.y + box.height) * scale > room.height - map.height - footer - 2 * margin;
}

/** Centres what is smaller than its room, and lets the rest move no further than to its edges. The lower edge may rise above the map. */
export function bounded(view: View, whole: Size, room: Size): View {
  const along = (at: number, length: number, space: number, spare: number) => {
    const centred = (space - length) / 2;
    if (spare === 0 && length <= space && !view.own) return centred;
    return Math.min(Math.max(margin, centred), Math.max(Math.min(space - spare - length - margin, centred), at));
  };
  const spare = view.scale > fitting(whole, room) ? mapSize(whole, room).height + 2 * margin : 0;
  return { ...view, x: along(view.x, whole.width * view.scale, room.width, 0), y: along(view.y, whole.height * view.scale, room.height - footer, spare) };
}

export function centredOn(point: Point, view: View, whole: Size, room: Size): View {
  return bounded({ ...view, x: room.width / 2 - point.x * view.scale, y: (room.height - footer) / 2 - point.y * view.scale }, whole, room);
}

/** The view that has a target in sight, with text that can be read. It moves only if it must, and a picture that fits is shown whole. */
export function settled(before: View | undefined, whole: Size, room: Size, target?: Box): View {
  if (before?.own && !target) return bounded(before, whole, room);
  const scale = Math.max(legible, before?.own ? before.scale : Math.min(largest, fitting(whole, room)));
  const view = bounded({ x: margin, y: margin, ...before, scale }, whole, room);
  if (!target || (before && shows(view, target, room) && !underMap(view, target, whole, room))) return view;
  const centred = centredOn({ x: target.x + target.width / 2, y: target.y + target.height / 2 }, view, whole, room);
  // A picture that is only too wide stays in the middle of the height, unless the map would hide the target there.
  const level = { ...centred, y: (room.height - footer - whole.height * scale) / 2 };
  return level.y >= margin && !underMap(level, target, whole, room) ? level : centred;
}
