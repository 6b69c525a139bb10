// Frames as plain objects, by the layouts of wire.ts.
import { Builder, ByteBuffer } from 'flatbuffers';
import * as wire from './wire.js';

type Sparse<T> = T extends { is: string } ? Pick<T, 'is'> & Partial<T> : never;

/** What a client asks for. A field that is left out has its default. */
export type Action = Sparse<wire.Action>;

type Fields = Record<string, unknown>;

const identifier = 'NVXS';

export function encode(id: bigint, action: Action): Uint8Array {
  const builder = new Builder(512 + (action.is === 'Submit' ? (action.arrow?.length ?? 0) : 0));
  builder.forceDefaults(true); // An optional scalar may be zero.
  builder.finish(writeTable(builder, 'Frame', { body: { is: 'Request', id, action } }), identifier);
  return builder.asUint8Array();
}

export function decode(bytes: Uint8Array): wire.Event {
  const buffer = new ByteBuffer(bytes);
  const body = buffer.__has_identifier(identifier) && (readTable(buffer, 'Frame', buffer.__indirect(0)).body as wire.Body);
  if (!body || body.is !== 'Event') throw new Error('the frame is no event');
  return body;
}

function writeTable(builder: Builder, table: string, fields: Fields): number {
  // What a table refers to must be written before the table begins.
  const additions: (() => void)[] = [];
  let slots = 0;
  for (const [name, type] of Object.entries(wire.tables[table])) {
    const [value, slot] = [fields[name], slots];
    slots += type in wire.unions ? 2 : 1;
    if (value !== undefined) additions.push(writeField(builder, slot, type.replace('?', ''), value));
  }
  builder.startObject(slots);
  for (const add of additions) add();
  return builder.endObject();
}

function writeField(builder: Builder, slot: number, type: string, value: unknown): () => void {
  if (type === 'bool') return () => builder.addFieldInt8(slot, Number(value), 0);
  if (type === 'uint') return () => builder.addFieldInt32(slot, value as number, 0);
  if (type === 'ulong' || type === 'long') return () => builder.addFieldInt64(slot, value as bigint, 0n);
  if (type in wire.enums) return () => builder.addFieldInt8(slot, wire.enums[type].indexOf(value as string), 0);
  const member = type in wire.unions ? (value as { is: string }).is : undefined;
  const offset = writeObject(builder, member ?? type, value);
  return () => {
    if (member) builder.addFieldInt8(slot, wire.unions[type].indexOf(member) + 1, 0);
    builder.addFieldOffset(member ? slot + 1 : slot, offset, 0);
  };
}

function writeObject(builder: Builder, type: string, value: unknown): number {
  if (type === 'string') return builder.createString(value as string);
  if (type === '[ubyte]') return builder.createByteVector(value as Uint8Array);
  if (type in wire.tables) return writeTable(builder, type, value as Fields);
  const offsets = (value as unknown[]).map((element) => writeObject(builder, type.slice(1, -1), element));
  builder.startVector(4, offsets.length, 4);
  for (const offset of offsets.reverse()) builder.addOffset(offset);
  return builder.endVector();
}

function readTable(buffer: ByteBuffer, table: string, start: number): Fields {
  const fields: Fields = {};
  let slot = 0;
  const next = () => {
    const offset = buffer.__offset(start, 4 + 2 * slot++);
    return offset && start + offset;
  };
  for (const [name, type] of Object.entries(wire.tables[table])) {
    const at = next();
    if (type in wire.unions) {
      const is = wire.unions[type][buffer.readUint8(at) - 1];
      fields[name] = { is, ...readTable(buffer, is, buffer.__indirect(next())) };
    } else if (at || !(type.endsWith('?') || type in wire.tables)) {
      fields[name] = read(buffer, type.replace('?', ''), at);
    }
  }
  return fields;
}

/** Position 0 stands for an absent value. */
function read(buffer: ByteBuffer, type: string, at: number): unknown {
  if (type === 'bool') return at > 0 && buffer.readUint8(at) > 0;
  if (type === 'uint') return at && buffer.readUint32(at);
  if (type === 'ulong') return at ? buffer.readUint64(at) : 0n;
  if (type === 'long') return at ? buffer.readInt64(at) : 0n;
  if (type === 'string') return at ? buffer.__string(at) : '';
  if (type in wire.enums) return wire.enums[type][at && buffer.readUint8(at)];
  if (type in wire.tables) return readTable(buffer, type, buffer.__indirect(at));
  const [first, length] = at ? [buffer.__vector(at), buffer.__vector_len(at)] : [0, 0];
  if (length < 0 || first + length > buffer.capacity()) throw new Error('a vector exceeds its frame');
  // The copy aligns the bytes for Arrow.
  if (type === '[ubyte]') return new Uint8Array(buffer.bytes().subarray(first, first + length));
  return Array.from({ length }, (_, i) => read(buffer, type.slice(1, -1), first + 4 * i));
}
