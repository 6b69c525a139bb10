// The values of rows as text, exactly.
import { type DataType, Type } from '@uwdata/flechette';

/** A JSON value comes as a text, so only the schema tells it from one. */
export function typeName(type: DataType, json: boolean): string {
  switch (type.typeId) {
    case Type.Int: return `${type.signed ? 'I' : 'U'}${type.bitWidth}`;
    case Type.Float: return type.values === Float32Array ? 'F32' : 'F64';
    case Type.Bool: return 'BOOL';
    case Type.Timestamp: return 'DATETIME';
    case Type.List: return `VEC<${typeName(type.children[0].type, json)}>`;
    case Type.FixedSizeList: return `ARRAY<${typeName(type.children[0].type, json)}, ${type.stride}>`;
    default: return json ? 'JSON' : 'STRING';
  }
}

export const numeric = (type: DataType): boolean => type.typeId === Type.Int || type.typeId === Type.Float;

function instant(nanos: bigint): string {
  const billion = 1_000_000_000n;
  const fraction = ((nanos % billion) + billion) % billion;
  const seconds = new Date(Number((nanos - fraction) / billion) * 1000).toISOString().slice(0, 19);
  return `${seconds}${`.${String(fraction).padStart(9, '0')}`.replace(/\.?(000)*$/, '')}Z`;
}

/** The shortest text that reads back as the same number. */
function float(value: number, narrow: boolean): string {
  let shortest = value;
  for (let digits = 9; narrow && digits > 0; digits--) {
    const candidate = Number(value.toPrecision(digits));
    if (Math.fround(candidate) === value) shortest = candidate;
  }
  return Object.is(value, -0) ? '-0.0' : String(shortest).replace(/^-?\d+$/, '$&.0');
}

export function textOf(value: unknown, type: DataType): string {
  if (value === null) return 'null';
  switch (type.typeId) {
    case Type.Timestamp: return instant(value as bigint);
    case Type.Float: return float(value as number, type.values === Float32Array);
    case Type.List:
    case Type.FixedSizeList: return `[${Array.from(value as ArrayLike<unknown>, (element) => jsonOf(element, type.children[0].type)).join(',')}]`;
    default: return String(value);
  }
}

export function jsonOf(value: unknown, type: DataType): string {
  const text = textOf(value, type);
  const quoted = typeof value === 'string' || (typeof value === 'number' && !Number.isFinite(value)) || (value !== null && type.typeId === Type.Timestamp);
  return quoted ? JSON.stringify(text) : text;
}

/** Makes a value that holds nothing of its frame, which a view of a list would keep alive. */
export function detached(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? Array.from(value as ArrayLike<unknown>, detached) : value;
}

/** About what it takes in memory. */
export function weightOf(value: unknown): number {
  if (Array.isArray(value)) return value.reduce((sum: number, element) => sum + weightOf(element), 16);
  return typeof value === 'string' ? 16 + value.length : 16;
}
