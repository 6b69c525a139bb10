// A graph without its figures.
import type { EdgeKind, Graph, Key, Part } from '../generated/documents';

export interface ShapePart extends Key {
  id: string;
  branch: string;
  /** It keeps the newest row of each key. */
  table?: boolean;
}

export interface ShapeEdge {
  id: string;
  from: string;
  to: string;
  kind: EdgeKind;
}

export interface Shape {
  parts: ShapePart[];
  edges: ShapeEdge[];
}

export const idOf = ({ kind, name }: Key): string => `${kind.replaceAll(' ', '_')}.${name}`;

export const edgeOf = (from: Key, to: Key, kind: EdgeKind): ShapeEdge => ({ id: `${idOf(from)} ${idOf(to)} ${kind}`, from: idOf(from), to: idOf(to), kind });

export const hasTable = ({ materialized, match, latest_by: latestBy }: Part): boolean => Boolean(materialized || latestBy || match === 'LATEST' || match === 'ASOF');

export function shapeOf({ parts, edges }: Graph): Shape {
  return merged({
    parts: parts.map((part) => ({ id: idOf(part), kind: part.kind, name: part.name, branch: part.branch ?? '', table: hasTable(part) })),
    edges: edges.map(({ from, to, kind }) => edgeOf(from, to, kind)),
  });
}

/** All parts and edges of some shapes, in an order that depends on nothing else. Of two with one id the later counts. */
export function merged(...shapes: Shape[]): Shape {
  const distinct = <T extends { id: string }>(all: T[]) => [...new Map(all.map((each) => [each.id, each])).values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  return { parts: distinct(shapes.flatMap(({ parts }) => parts)), edges: distinct(shapes.flatMap(({ edges }) => edges)) };
}

/** More than these take too long to lay out, and cannot be read anyway. */
export const mostDrawn = 300;
const neighbours = 60;

/** A small shape as it is; of a large one the parts that are nearest to some. */
export function around(shape: Shape, centres: string[]): Shape {
  if (shape.parts.length <= mostDrawn) return shape;
  const known = new Set(shape.parts.map(({ id }) => id));
  const near = new Set(centres.filter((id) => known.has(id)).slice(0, mostDrawn));
  if (near.size === 0) near.add(shape.parts[0].id);
  for (const id of near) {
    for (const { from, to } of shape.edges) if (near.size < neighbours && (from === id || to === id)) near.add(from).add(to);
  }
  return { parts: shape.parts.filter(({ id }) => near.has(id)), edges: shape.edges.filter(({ from, to }) => near.has(from) && near.has(to)) };
}
