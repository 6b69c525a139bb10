"""Turns the classes of wire into FlatBuffers and back."""

import enum
import struct
from typing import Any

import flatbuffers

from . import wire
from ._errors import Error

_PREPEND = {"?": "PrependBool", "B": "PrependUint8", "I": "PrependUint32", "q": "PrependInt64", "Q": "PrependUint64"}


def encode(request: wire.Request, largest: int) -> bytes:
    """Refuses a request for which the server would end the session."""
    builder = flatbuffers.Builder(256 + len(getattr(request.action, "arrow", b"")))
    builder.Finish(_write_table(builder, wire.Frame(body=request)), wire.IDENTIFIER)
    frame = bytes(builder.Output())
    if len(frame) > largest:
        raise Error("frame_too_large", "Limit", f"the request has {len(frame)} bytes, at most {largest} are accepted")
    return frame


def decode(frame: bytes) -> wire.Event:
    try:
        body = _read(memoryview(frame), 0, wire.Frame).body if frame[4:8] == wire.IDENTIFIER else None
    except (struct.error, ValueError, TypeError, IndexError, RecursionError):
        body = None
    if not isinstance(body, wire.Event):
        raise Error("malformed_frame", "Protocol", "the server has sent a frame that is no event")
    return body


def _write_table(builder: Any, table: object) -> int:
    # What a table points to must be complete before the table begins.
    cells: list[tuple[str, int | None]] = []
    for slot in wire.LAYOUTS[type(table)]:
        value = getattr(table, slot.name)
        if isinstance(slot.kind, tuple):
            cells.append(("PrependUint8", slot.kind.index(type(value)) + 1))
        if isinstance(slot.kind, str):
            cells.append((_PREPEND[slot.kind], value))
        elif isinstance(slot.kind, enum.EnumType):
            cells.append(("PrependUint8", int(value)))
        else:
            cells.append(("PrependUOffsetTRelative", _write(builder, slot, value) if value or slot.required else None))
    builder.StartObject(len(cells))
    for number, (prepend, cell) in enumerate(cells):
        if cell is not None:
            getattr(builder, prepend)(cell)
            builder.Slot(number)
    return int(builder.EndObject())


def _write(builder: Any, slot: wire.Slot, value: Any) -> int:
    if isinstance(value, str):
        value = value.encode()
    if slot.limit is not None and len(value) > slot.limit:
        raise Error("frame_too_large", "Limit", f"'{slot.name}' has a length of {len(value)}, at most {slot.limit} is accepted")
    if slot.vector:
        offsets = [_write(builder, slot._replace(vector=False, limit=None), element) for element in value]
        builder.StartVector(4, len(offsets), 4)
        for offset in reversed(offsets):
            builder.PrependUOffsetTRelative(offset)
        return int(builder.EndVector())
    if slot.kind is str:
        return int(builder.CreateString(value))
    if slot.kind in (bytes, memoryview):
        return int(builder.CreateByteVector(bytes(value)))
    return _write_table(builder, value)


def _number(frame: memoryview, at: int, form: str = "I") -> int:
    number: int = struct.unpack_from("<" + form, frame, at)[0]
    return number


def _read(frame: memoryview, at: int, kind: Any, vector: bool = False) -> Any:
    """Reads the value that lies at a position, or to which an offset there leads."""
    if isinstance(kind, str):
        return _number(frame, at, kind)
    if isinstance(kind, enum.EnumType):
        return kind(frame[at])
    at += _number(frame, at)
    if vector:
        return [_read(frame, at + 4 + 4 * i, kind) for i in range(_number(frame, at))]
    if kind in wire.LAYOUTS:
        return _read_table(frame, at, kind)
    end = at + 4 + _number(frame, at)
    if end > len(frame):
        raise ValueError("a vector leaves its frame")
    return str(frame[at + 4 : end], "utf-8") if kind is str else kind(frame[at + 4 : end])


def _read_table(frame: memoryview, at: int, table: type) -> Any:
    vtable = at - _number(frame, at, "i")
    offsets = iter(struct.unpack_from(f"<{_number(frame, vtable, 'H') // 2 - 2}H", frame, vtable + 4))
    values = {}
    for slot in wire.LAYOUTS[table]:
        kind = slot.kind
        if isinstance(kind, tuple):
            offset = next(offsets, 0)
            if not offset or not frame[at + offset]:
                raise ValueError("a union is empty")
            kind = kind[frame[at + offset] - 1]
        if offset := next(offsets, 0):
            values[slot.name] = _read(frame, at + offset, kind, slot.vector)
    return table(**values)
