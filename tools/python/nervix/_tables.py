"""Turns what a program has into batches of the announced fields, and batches into Python values.

No message holds a value, since a field may be sensitive. Those of pyarrow do, so they are never passed on.
"""

import contextlib
import datetime
import math
import numbers
import re
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, Protocol, TypeAlias

import pyarrow as pa
import pyarrow.compute as pc

from ._errors import Error


class ArrowStream(Protocol):
    """A table of pyarrow, pandas, Polars, DuckDB or any other library with the Arrow PyCapsule interface."""

    def __arrow_c_stream__(self, requested_schema: Any = None) -> object: ...


Data: TypeAlias = ArrowStream | Iterable[Mapping[str, Any]]

_EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)
_MICROSECOND = datetime.timedelta(microseconds=1)
_RFC_3339 = re.compile(r"(\d{4}-\d\d-\d\d[Tt ]\d\d:\d\d:\d\d)(?:\.(\d+))?([Zz]|[-+]\d\d:[0-5]\d)", re.ASCII)
# From here on a number rounds to infinity in 32 bits.
_BEYOND_F32 = 2.0**128 - 2.0**103


class _Unfit(Exception):
    """Says what is wrong with a value or a column."""


def gather(data: Data) -> Any:
    """Returns all rows, as a table or as a list."""
    if (pandas := sys.modules.get("pandas")) is not None and isinstance(data, pandas.DataFrame):
        data = _of_pandas(pandas, data)
    if hasattr(data, "__arrow_c_stream__"):
        try:
            return pa.RecordBatchReader.from_stream(data).read_all()
        except pa.ArrowException as error:
            raise TypeError(f"the {type(data).__name__} cannot be read as a table of Arrow ({type(error).__name__})") from None
    found = list(data)
    if not all(isinstance(row, Mapping) for row in found):
        raise TypeError("rows must be a list of dicts, or have __arrow_c_stream__")
    return found


def _of_pandas(pandas: Any, frame: Any) -> Any:
    """Returns the frame or its rows, such that pyarrow changes nothing.

    It would leave out a named index of evenly spaced numbers, and give one type to the objects of a column.
    """
    if named := [name for name in frame.index.names if name is not None and name not in frame.columns]:
        frame = frame.reset_index(level=named)
    kinds = {pandas.api.types.infer_dtype(column) for _, column in frame.items() if column.dtype == object}
    if kinds <= {"empty", "string", "boolean", "integer", "floating"} or not frame.columns.is_unique:
        return frame
    return frame.astype(object).where(frame.notna(), None).to_dict("records")


def conform(data: Any, schema: pa.Schema) -> pa.Table:
    """Casts what `gather` gave. Columns are matched by name, and optional ones may be missing."""
    column: Callable[[Any, pa.Field], Any]
    if isinstance(data, list):
        given, column = set().union(*data), _column_of_rows
    else:
        if len(set(data.column_names)) < data.num_columns:
            raise Error("fields_differ", "Validation", "two columns have the same name")
        # pandas adds the index of a frame that was filtered or sorted.
        given, column = {name for name in data.column_names if not name.startswith("__index_level_")}, _column_of_table
    if strangers := given - set(schema.names):
        raise Error("fields_differ", "Validation", f"the schema has no field {min(map(repr, strangers))}; it has {', '.join(schema.names)}")
    columns = []
    for field in schema:
        columns.append(column(data, field) if field.name in given and len(data) else pa.nulls(len(data), field.type))
        if not field.nullable and columns[-1].null_count:
            row = pc.index(columns[-1].is_null(), True).as_py()
            raise Error("null_field", "Row", f"field '{field.name}' is required, and row {row} has no value")
    return pa.Table.from_arrays(columns, schema=schema)


def cut(table: pa.Table, most_rows: int, most_bytes: int, first: int = 0) -> Iterator[tuple[range, bytes]]:
    """Returns Arrow streams of one batch each, with the rows that they hold."""
    if not len(table):
        return
    step = most_rows
    if len(table) <= most_rows:
        size = table.nbytes
        if size <= most_bytes or len(table) == 1:
            sink = pa.BufferOutputStream()
            with pa.ipc.new_stream(sink, table.schema) as writer:
                # Joining also drops what a slice has left outside of its rows.
                writer.write_batch(pa.RecordBatch.from_arrays([pa.concat_arrays(column.chunks) for column in table.columns], schema=table.schema))
            stream = sink.getvalue()
            if (size := stream.size) <= most_bytes:
                yield range(first, first + len(table)), stream.to_pybytes()
                return
            if len(table) == 1:
                raise Error("batch_too_large", "Limit", f"row {first} takes {size} bytes, at most {most_bytes} are accepted")
        step = max(1, int(0.95 * len(table) * most_bytes / size))
    for at in range(0, len(table), step):
        yield from cut(table.slice(at, step), most_rows, most_bytes, first + at)


def read(stream: bytes | memoryview) -> pa.RecordBatch:
    buffer = pa.py_buffer(stream)
    if buffer.address % 8:  # a frame does not align its vectors, and readers of Arrow rely on that
        buffer = pa.allocate_buffer(len(stream))
        pa.FixedSizeBufferWriter(buffer).write(stream)
    return pa.ipc.open_stream(buffer).read_next_batch()


def rows(record: pa.RecordBatch) -> list[dict[str, Any]]:
    # pyarrow alone refuses nanoseconds, or gives other types when pandas is installed.
    columns = [column.cast(_in_microseconds(column.type), safe=False) for column in record.columns]
    found: list[dict[str, Any]] = pa.RecordBatch.from_arrays(columns, names=record.schema.names).to_pylist()
    return found


def _in_microseconds(of: pa.DataType) -> pa.DataType:
    if _is_list(of):
        return pa.list_(of.value_field.with_type(_in_microseconds(of.value_type)), getattr(of, "list_size", -1))
    return pa.timestamp("us", of.tz) if pa.types.is_timestamp(of) else of


def _is_list(of: pa.DataType) -> bool:
    return bool(pa.types.is_list(of) or pa.types.is_large_list(of) or pa.types.is_fixed_size_list(of))


def _family(of: pa.DataType) -> str:
    """Casts stay within a family: Arrow would also parse texts, and take numbers for truths or times."""
    if pa.types.is_integer(of) or pa.types.is_floating(of):
        return "number"
    if pa.types.is_string(of) or pa.types.is_large_string(of) or pa.types.is_string_view(of):
        return "text"
    if pa.types.is_timestamp(of):
        return "instant" if of.tz else "local time"
    return "list" if _is_list(of) else str(of)


def _column_of_table(table: pa.Table, field: pa.Field) -> pa.ChunkedArray:
    column = table.column(field.name)
    try:
        return pa.chunked_array([_cast(chunk, field.type) for chunk in column.chunks], field.type)
    except _Unfit as unfit:
        reason = str(unfit)
    except pa.ArrowException:
        reason = "a value does not fit exactly"
    raise Error("fields_differ", "Validation", f"field '{field.name}' is declared as {_declared(field)}, but given as {_named(column.type)}: {reason}")


def _declared(field: pa.Field) -> str:
    return _named(field.type).replace("STRING", "JSON") if field.metadata else _named(field.type)


def _named(of: pa.DataType) -> str:
    """Returns the type of NSPL, or the name in Arrow of a type that NSPL lacks."""
    if pa.types.is_dictionary(of):
        return _named(of.value_type)
    if _is_list(of):
        return f"ARRAY<{_named(of.value_type)}, {of.list_size}>" if pa.types.is_fixed_size_list(of) else f"VEC<{_named(of.value_type)}>"
    if _family(of) == "number":
        return ("F" if pa.types.is_floating(of) else "I" if pa.types.is_signed_integer(of) else "U") + str(of.bit_width)
    return {"text": "STRING", "instant": "DATETIME", "bool": "BOOL"}.get(_family(of), _family(of))


def _cast(array: pa.Array, to: pa.DataType) -> pa.Array:
    if array.null_count == len(array):
        return pa.nulls(len(array), to)
    if pa.types.is_dictionary(array.type):
        return _cast(array.dictionary, to).take(array.indices)
    if (_family(array.type), _family(to)) == ("text", "instant"):
        try:
            return pa.array([None if text is None else _instant(text) for text in array.to_pylist()], to)
        except _Unfit as unfit:
            raise _Unfit(f"each value must be {unfit}") from None
    if _family(array.type) != _family(to):
        raise _Unfit("a time needs a zone" if (_family(array.type), _family(to)) == ("local time", "instant") else "it is of another kind")
    if _is_list(to):
        elements = _cast(array.flatten(), to.value_type)
        if elements.null_count:
            raise _Unfit("an element is null")
        lengths = pc.list_value_length(array).fill_null(0).cast(pa.int32())
        offsets = pa.concat_arrays([pa.array([0], pa.int32()), pc.cumulative_sum_checked(lengths)])
        return pa.ListArray.from_arrays(offsets, elements, mask=array.is_null() if array.null_count else None).cast(to)
    cast = array.cast(to, safe=True)
    if pa.types.is_float32(to) and pa.types.is_float64(array.type) and pc.any(pc.and_(pc.is_inf(cast), pc.is_finite(array))).as_py():
        raise _Unfit("a value is out of range")
    return cast


def _column_of_rows(given: list[Mapping[str, Any]], field: pa.Field) -> pa.Array:
    # pyarrow would cut off fractions, take bytes for texts, and take a time without a zone for UTC.
    convert, name = _converter(field.type), field.name
    values: list[object] = []
    try:
        for row in given:
            value = row.get(name)
            values.append(None if value is None else convert(value))
    except _Unfit as unfit:
        reason = str(unfit)
    else:
        return pa.array(values, field.type)
    raise Error("field_type", "Row", f"field '{name}' of row {len(values)} must be {_declared(field)}: {reason}")


def _converter(to: pa.DataType) -> Callable[[Any], object]:
    if _is_list(to):
        return _list(_converter(to.value_type), getattr(to, "list_size", None))
    if pa.types.is_integer(to):
        low = -(1 << to.bit_width - 1) if pa.types.is_signed_integer(to) else 0
        return _integer(low, low + (1 << to.bit_width) - 1)
    if pa.types.is_floating(to):
        return _float(24, _BEYOND_F32) if to.bit_width == 32 else _float(53, math.inf)
    return _instant if pa.types.is_timestamp(to) else _truth if pa.types.is_boolean(to) else _text


def _plain(value: Any) -> Any:
    """Unwraps the scalars and arrays of NumPy."""
    return value.tolist() if hasattr(value, "tolist") else value


def _list(element: Callable[[Any], object], size: int | None) -> Callable[[Any], object]:
    def convert(value: Any) -> object:
        value = _plain(value)
        if not isinstance(value, list | tuple) or size not in (None, len(value)):
            raise _Unfit("a list" if size is None else f"a list of {size} elements")
        try:
            return [element(each) for each in value]
        except _Unfit as unfit:
            raise _Unfit(f"a list, with each element {unfit}") from None

    return convert


def _integer(low: int, high: int) -> Callable[[Any], object]:
    def convert(value: Any) -> object:
        if type(value) is not int:
            value = _plain(value)
            whole = value.is_integer() if isinstance(value, float) else isinstance(value, numbers.Integral) and not isinstance(value, bool)
            value = int(value) if whole else None
        if value is None or not low <= value <= high:
            raise _Unfit(f"a whole number from {low} to {high}")
        return value

    return convert


def _float(digits: int, beyond: float) -> Callable[[Any], object]:
    def convert(value: Any) -> object:
        if type(value) is not float:
            value = _plain(value)
        if isinstance(value, float) and not beyond <= abs(value) < math.inf:
            return value
        if isinstance(value, int) and not isinstance(value, bool) and abs(value) <= 1 << digits:
            return float(value)
        raise _Unfit(f"a float within the range of its type, or an integer of at most {digits} bits")

    return convert


def _truth(value: Any) -> object:
    if not isinstance(value := _plain(value), bool):
        raise _Unfit("True or False")
    return value


def _text(value: Any) -> object:
    try:
        return str.encode(value)
    except (TypeError, UnicodeEncodeError):
        raise _Unfit("a str of valid Unicode") from None


def _instant(value: Any) -> object:
    fraction = ""
    if isinstance(value, str) and (parts := _RFC_3339.fullmatch(value)):
        # A datetime has no nanoseconds.
        with contextlib.suppress(ValueError):
            value, fraction = datetime.datetime.fromisoformat((parts[1] + parts[3]).upper()), parts[2] or ""
    if isinstance(value, datetime.datetime) and value.tzinfo is not None and value.utcoffset() is not None:
        # A Timestamp of pandas has nanoseconds too.
        nanos = (value - _EPOCH) // _MICROSECOND * 1000 + getattr(value, "nanosecond", 0) + int(fraction[:9].ljust(9, "0"))
        if -(1 << 63) <= nanos < 1 << 63:
            return nanos
    raise _Unfit("a datetime with a zone or a text of RFC 3339, between the years 1678 and 2261")
