import datetime
import traceback
from collections.abc import Callable

import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest

import nervix

Ends = tuple[nervix.Producer, nervix.Consumer]
FIELDS = """id U64, small I8 OPTIONAL, ratio F32 OPTIONAL, exact F64 OPTIONAL, ok BOOL OPTIONAL, name STRING OPTIONAL,
  at DATETIME OPTIONAL, tags VEC<STRING> OPTIONAL, pair ARRAY<I32, 2> OPTIONAL, more JSON OPTIONAL"""
AT = datetime.datetime(2026, 1, 2, 3, 4, 5, 6, tzinfo=datetime.timezone(datetime.timedelta(hours=2)))
FULL = {"id": 1, "small": -128, "ratio": 0.5, "exact": 0.1, "ok": True, "name": "é", "at": AT, "tags": ["a", "b"], "pair": [1, 2], "more": '{"a":1}'}
ROWS = [FULL, dict.fromkeys(FULL) | {"id": 2}, FULL | {"id": 3, "tags": []}]


@pytest.fixture(scope="module")
def ends(server):
    with nervix.connect(server.address) as client:
        client.execute("CREATE DOMAIN tables;")
        client.use("tables")
        client.execute(f"""BEGIN; CREATE SCHEMA wide ({FIELDS}); CREATE RELAY r SCHEMA wide UNBRANCHED;
            CREATE INGESTOR entry FROM CLIENT SCHEMA wide TO r INHERIT ALL UNBRANCHED;
            CREATE EMITTER taken FROM r TO CLIENT SCHEMA wide MODE ACK SEQUENTIAL INHERIT ALL BATCH MAX MESSAGES 65536 MAX SIZE 2MiB; COMMIT;""")
        client.execute("START;")
        yield client.producer("entry", batches=32, bytes=32 << 20), client.consumer("taken")


def passed(ends, data, count):
    producer, consumer = ends
    pending, batches = producer.submit(data), []
    while sum(map(len, batches)) < count:
        batches.append(consumer.receive(30))
        batches[-1].ack()
    pending.wait(30)
    return batches


SHAPES = {
    "dicts": lambda: ROWS,
    "generator": lambda: ({name: value for name, value in row.items() if value is not None} for row in ROWS),
    "chunks": lambda: pa.concat_tables([pa.Table.from_pylist(ROWS).slice(at, 1) for at in range(3)]).select(list(FULL)[::-1]),
    "pandas": lambda: pd.DataFrame(ROWS, index=[7, 2, 5]).astype({"name": "category"}),
    "polars": lambda: pl.DataFrame(ROWS).cast({"name": pl.Categorical}),
    "polars arrays": lambda: pl.DataFrame(ROWS).cast({"pair": pl.Array(pl.Int64, 2)}),
}


@pytest.mark.parametrize("shape", SHAPES)
def test_every_type_comes_back(ends, shape):
    assert [row for batch in passed(ends, SHAPES[shape](), 3) for row in batch.rows()] == ROWS


def test_extremes_numpy_and_nanoseconds(ends):
    at = pd.Timestamp("1999-12-31T23:59:59.123456789Z")
    [batch] = passed(ends, [{"id": 2**64 - 1, "small": np.int64(3), "exact": 4, "ok": np.True_, "pair": np.array([1.0, 2.0]), "at": at}], 1)
    assert batch.record["at"].cast(pa.int64()).to_pylist() == [at.value]
    assert pl.DataFrame(batch).select("id", "small", "exact", "ok", "pair").row(0) == (2**64 - 1, 3, 4.0, True, [1, 2])
    assert pd.DataFrame.from_arrow(batch)["at"][0] == at
    assert batch.rows()[0]["at"] == datetime.datetime(1999, 12, 31, 23, 59, 59, 123456, tzinfo=datetime.UTC)


@pytest.mark.parametrize("shape", [list, pa.Table.from_pylist, pd.DataFrame, pl.DataFrame])
def test_a_time_may_be_a_text(ends: Ends, shape: Callable[[list[dict[str, object]]], nervix.Data]) -> None:
    texts = ["1970-01-01T00:00:01Z", "1970-01-01 01:00:00.123456789+01:00", "1969-12-31t23:59:59.5z", None]
    [batch] = passed(ends, shape([{"id": 1, "at": text} for text in texts]), 4)
    assert batch.record["at"].cast(pa.int64()).to_pylist() == [10**9, 123456789, -5 * 10**8, None]


def test_a_refusal_names_the_types_of_nspl(ends: Ends) -> None:
    for name, value, declared, given in ("at", 1, "DATETIME", "I64"), ("pair", ["a"], "ARRAY<I32, 2>", "VEC<STRING>"), ("more", True, "JSON", "BOOL"):
        with pytest.raises(nervix.BatchError, match=f"declared as {declared}, but given as {given}:"):
            ends[0].send(pa.table({"id": [1], name: [value]}))
        with pytest.raises(nervix.BatchError, match=f"must be {declared}:"):
            ends[0].send([{"id": 1, name: value}])


def test_pandas_keeps_a_named_index_and_mixed_objects(ends):
    assert [row["id"] for row in passed(ends, pd.DataFrame({"exact": [1.5] * 3}, index=pd.RangeIndex(7, 10, name="id")), 3)[0].rows()] == [7, 8, 9]
    times = [pd.Timestamp("2026-01-01 12:00:00.123456789", tz=zone) for zone in ("UTC", "Europe/Berlin")]
    [batch] = passed(ends, pd.DataFrame({"id": [1, 2, 3], "at": [*times, None]}), 3)
    assert batch.record["at"].cast(pa.int64()).to_pylist() == [times[0].value, times[1].value, None]
    for name, values in ("at", [times[0], datetime.datetime(2026, 1, 1)]), ("at", [times[0], 1767268800]), ("exact", [0.5, True]):
        with pytest.raises(nervix.BatchError, match=f"field '{name}' of row 1"):
            ends[0].submit(pd.DataFrame({"id": [1, 2], name: values}))


def test_columns_of_nulls_and_no_rows(ends):
    assert passed(ends, pl.DataFrame({"id": [1], "name": [None]}), 1)[0].rows() == [dict.fromkeys(FULL) | {"id": 1}]
    for nothing in [], pa.table({"id": []}), pd.DataFrame():
        ends[0].send(nothing)


def test_a_large_table_is_cut_by_rows_and_bytes(ends):
    count = 70_001
    names = ["x" * 100_000 if 100 <= n < 200 else str(n) for n in range(count)]
    table = pa.table({"id": range(count), "name": names, "ok": [n % 3 == 0 for n in range(count)], "tags": [[str(n)] * (n % 3) for n in range(count)]})
    back = pa.Table.from_batches([batch.record for batch in passed(ends, table, count)])
    assert back.select(table.column_names).to_pydict() == table.to_pydict()


UNFIT = [
    ("id", None),
    ("id", -77),
    ("small", 177),
    ("small", 77.5),
    ("small", "77"),
    ("small", True),
    ("ratio", 7.7e77),
    ("exact", 2**53 + 77),
    ("ok", 77),
    ("name", 77),
    ("name", b"77"),
    ("at", datetime.datetime(1977, 1, 1)),
    ("at", datetime.datetime(2777, 1, 1, tzinfo=datetime.UTC)),
    ("at", 77),
    ("at", "1977-01-01T00:00:00"),
    ("at", "1977-02-30T00:00:00Z"),
    ("at", "2777-01-01T00:00:00Z"),
    ("tags", "77"),
    ("tags", ["77", None]),
    ("pair", [77]),
    ("pair", [77, 2**31]),
    ("stranger", 77),
]


@pytest.mark.parametrize("shape", [list, pa.Table.from_pylist])
@pytest.mark.parametrize(("field", "value"), UNFIT)
def test_what_does_not_fit_is_refused_without_its_value(ends, shape, field, value):
    with pytest.raises(nervix.BatchError, match=f"'{field}'") as raised:
        ends[0].send(shape([{field: None, "id": 1}, {"id": 2, field: value}]), timeout=30)
    assert (raised.value.outcome, raised.value.not_admitted) == (nervix.BatchOutcome.NOT_ADMITTED, [0, 1])
    cause = raised.value.__cause__
    assert cause.__context__ is None
    assert "77" not in "".join(traceback.format_exception_only(cause)).replace(str(2**64 - 1), "")
    assert shape is not list or field == "stranger" or "row 1" in str(cause)


@pytest.mark.parametrize(("code", "row"), [("batch_too_large", {"name": "x" * (4 << 20)}), ("field_type", {"more": "{"})], ids=["here", "at the server"])
def test_no_row_enters_if_one_is_refused(ends, code, row):
    with pytest.raises(nervix.BatchError) as raised:
        ends[0].send([{"id": 1}, {"id": 2} | row], timeout=30)
    assert (raised.value.outcome, raised.value.code, raised.value.not_admitted) == (nervix.BatchOutcome.NOT_ADMITTED, code, [0, 1])
    assert passed(ends, [{"id": 3}], 1)[0].record["id"].to_pylist() == [3]


@pytest.mark.parametrize("data", [{"id": [1]}, [1], pl.Series([1])])
def test_what_is_no_table_is_a_type_error(ends, data):
    with pytest.raises(TypeError):
        ends[0].send(data)
