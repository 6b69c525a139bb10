// Rows as objects, and as Arrow streams.
import { bool, type Column, columnFromValues, type DataType, type Field, type Schema, Table, tableFromIPC, tableToIPC, Type } from '@uwdata/flechette';
import { failure } from './errors.js';

export type Row = Record<string, unknown>;

/** Rows that have arrived. 64-bit integers are bigints, and so are times, in nanoseconds since 1970. */
export class Rows<T = Row> {
  /** The rows as an Arrow table of flechette. */
  readonly table: Table;

  constructor(stream: Uint8Array) {
    this.table = tableOf(stream);
  }

  get length(): number {
    return this.table.numRows;
  }

  /** Makes an object of each row. */
  rows(): T[] {
    return this.table.toArray() as T[];
  }

  /** The values of each field; numbers without nulls are typed arrays. */
  columns(): { [Name in keyof T]: ArrayLike<T[Name]> & Iterable<T[Name]> } {
    return this.table.toColumns() as never;
  }
}

export function tableOf(stream: Uint8Array): Table {
  try {
    return tableFromIPC(stream, { useBigInt: true, useBigIntTimestamp: true });
  } catch (cause) {
    throw failure('malformed_frame', 'malformed frame: its rows', cause);
  }
}

/** Encodes one batch. Flechette would wrap, round or coerce what does not fit, so each value is checked first. */
export function streamOf(rows: readonly object[] | Table, schema: Schema): Uint8Array {
  if ('numRows' in rows) return tableToIPC(rows, { format: 'stream' })!;
  const names = new Set(schema.fields.map((field) => field.name));
  for (const [index, row] of rows.entries()) {
    if (Object.prototype.toString.call(row) !== '[object Object]') throw failure('invalid_row', `row ${index} is no plain object`, undefined, { Row: String(index) });
    for (const name of Object.keys(row)) if (!names.has(name)) throw invalid(index, name, 'the schema has no such field');
  }
  return tableToIPC(new Table(schema, schema.fields.map((field) => columnOf(rows as Row[], field))), { format: 'stream' })!;
}

/** The value is left out, because it may be sensitive. */
function invalid(row: number, field: string, problem: string): Error {
  return failure('invalid_row', `row ${row}, field '${field}': ${problem}`, undefined, { Row: String(row), Field: field });
}

function columnOf(rows: Row[], { name, type, nullable, metadata }: Field): Column<unknown> {
  const { wanted, fit } = ruleOf(type);
  const inherited = name in Object.prototype;
  const values = Array.from(rows, (row, index) => {
    const value = inherited && !Object.hasOwn(row, name) ? null : (row[name] ?? null);
    const fitted = value === null && nullable ? null : fit(value);
    if (fitted === undefined) throw invalid(index, name, `expected ${nameOf(type, metadata?.size ? 'JSON' : 'STRING')}: ${wanted}`);
    return fitted;
  });
  if (type.typeId !== Type.FixedSizeList || !values.includes(null)) return columnFromValues(values, type);
  // Flechette leaves the elements of a null array unwritten, which breaks their offsets. So fill them, and mark the nulls afterwards.
  const filler = fillerOf(type);
  const column = columnFromValues(values.map((value) => value ?? filler), type);
  const { validity, nullCount } = columnFromValues(values.map((value) => value && true), bool()).data[0];
  Object.assign(column.data[0], { validity, nullCount });
  return column;
}

function fillerOf(type: DataType): unknown {
  if (type.typeId === Type.FixedSizeList) return Array.from({ length: type.stride }, () => fillerOf(type.children[0].type));
  return type.typeId === Type.List ? [] : type.typeId === Type.Utf8 ? '' : 0;
}

/** The type of NSPL. Arrow has one type for the two kinds of text. */
function nameOf(type: DataType, text: string): string {
  switch (type.typeId) {
    case Type.Int:
      return `${type.signed ? 'I' : 'U'}${type.bitWidth}`;
    case Type.Float:
      return type.values === Float32Array ? 'F32' : 'F64';
    case Type.List:
      return `VEC<${nameOf(type.children[0].type, text)}>`;
    case Type.FixedSizeList:
      return `ARRAY<${nameOf(type.children[0].type, text)}, ${type.stride}>`;
    default:
      return type.typeId === Type.Timestamp ? 'DATETIME' : type.typeId === Type.Bool ? 'BOOL' : text;
  }
}

const rfc3339 = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:\.(\d+))?(Z|[-+]\d\d:\d\d)$/i;

/** The nanoseconds of a text of RFC 3339. Date alone would drop some, and take 30 February for a day in March. */
function nanosOf(text: string): bigint | undefined {
  const [, day, clock, fraction = '', zone] = rfc3339.exec(text) ?? [];
  const millis = zone ? Date.parse(`${day}T${clock}${zone.toUpperCase()}`) : NaN;
  if (Number.isNaN(millis) || !new Date(`${day}T${clock}Z`).toISOString().startsWith(`${day}T${clock}`)) return undefined;
  return BigInt(millis) * 1_000_000n + BigInt(fraction.slice(0, 9).padEnd(9, '0'));
}

interface Rule {
  wanted: string;
  /** Returns the value for the column, or undefined. */
  fit(value: unknown): unknown;
}

function ruleOf(type: DataType): Rule {
  switch (type.typeId) {
    case Type.Bool:
      return { wanted: 'a boolean', fit: (value) => (typeof value === 'boolean' ? value : undefined) };
    case Type.Utf8:
      return { wanted: 'a well-formed string', fit: (value) => (typeof value === 'string' && value.isWellFormed() ? value : undefined) };
    case Type.Int: {
      const count = 1n << BigInt(type.bitWidth);
      const [least, most] = type.signed ? [-count / 2n, count / 2n - 1n] : [0n, count - 1n];
      const wide = type.bitWidth === 64;
      return {
        wanted: `an integer from ${least} to ${most}${wide ? ', as a bigint from 2^53 on' : ''}`,
        fit(value) {
          const whole = typeof value === 'bigint' || Number.isSafeInteger(value) ? (value as number | bigint) : undefined;
          if (whole === undefined || whole < least || whole > most) return undefined;
          return wide ? whole : Number(whole);
        },
      };
    }
    case Type.Float: {
      const narrow = type.values === Float32Array;
      const overflows = (value: number) => narrow && Number.isFinite(value) && !Number.isFinite(Math.fround(value));
      return { wanted: 'a number within its range', fit: (value) => (typeof value === 'number' && !overflows(value) ? value : undefined) };
    }
    case Type.Timestamp:
      return {
        wanted: 'a Date, a text of RFC 3339, or a bigint of nanoseconds since 1970, within the years 1678 to 2261',
        fit(value) {
          const nanos = value instanceof Date && !Number.isNaN(value.getTime()) ? BigInt(value.getTime()) * 1_000_000n : typeof value === 'string' ? nanosOf(value) : value;
          return typeof nanos === 'bigint' && BigInt.asIntN(64, nanos) === nanos ? nanos : undefined;
        },
      };
    case Type.List:
    case Type.FixedSizeList: {
      const element = ruleOf(type.children[0].type);
      const length = type.typeId === Type.FixedSizeList ? type.stride : undefined;
      return {
        wanted: `an array${length === undefined ? '' : ` of length ${length}`}, each element ${element.wanted}`,
        fit(value) {
          if (!Array.isArray(value) && !(ArrayBuffer.isView(value) && 'length' in value)) return undefined;
          const elements = Array.from(value as ArrayLike<unknown>, element.fit);
          return elements.includes(undefined) || elements.length !== (length ?? elements.length) ? undefined : elements;
        },
      };
    }
    default:
      return { wanted: 'a type that this library knows', fit: () => undefined };
  }
}
