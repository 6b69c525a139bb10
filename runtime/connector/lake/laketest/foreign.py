"""Makes, changes and reads tables and objects with PyIceberg and PyArrow. Rows are printed as lines of JSON."""

import json
import os
import sys
from typing import Any

import pyarrow as pa
import pyarrow.dataset as ds
from pyarrow.fs import AwsStandardS3RetryStrategy, S3FileSystem
from pyiceberg.catalog.rest import RestCatalog
from pyiceberg.partitioning import PartitionSpec
from pyiceberg.schema import Schema


def catalog() -> RestCatalog:
    return RestCatalog("test", uri=os.environ["CATALOG"], prefix="lake", **{"s3.endpoint": os.environ["S3"], "s3.region": "us-east-1"})


def store() -> S3FileSystem:
    return S3FileSystem(endpoint_override=os.environ["S3"], region="us-east-1", request_timeout=60, retry_strategy=AwsStandardS3RetryStrategy(10))


def plain(value: Any) -> str:
    return value.hex() if isinstance(value, bytes) else str(value)


def show(rows: pa.Table) -> None:
    for row in rows.to_pylist():
        print(json.dumps(row, default=plain, sort_keys=True, separators=(",", ":")))


def create(*definitions: str) -> None:
    """Also waits until both buckets take objects: the first may be refused while volumes are being made."""
    for name in ("objects/.ready", "lake/ready/ready/data/ready.parquet"):
        with store().open_output_stream(name) as stream:
            stream.write(b"ready")
    for table in map(json.loads, definitions):
        catalog().create_namespace_if_not_exists(table["name"].rpartition(".")[0])
        schema, spec = Schema.model_validate(table["schema"]), PartitionSpec.model_validate(table["spec"])
        properties = {"format-version": table["version"], **(table["properties"] or {})}
        print(catalog().create_table(table["name"], schema, partition_spec=spec, properties=properties).location())


def scan(table: str, *conditions: str) -> None:
    """Prints the rows for each condition, or all."""
    for condition in conditions or ["true"]:
        show(catalog().load_table(table).scan(row_filter=condition).to_arrow())


def plan(table: str, *conditions: str) -> None:
    """Prints how many files each condition has to read."""
    for condition in conditions:
        print(len(list(catalog().load_table(table).scan(row_filter=condition).plan_files())))


def manifests(name: str, deleted: str) -> None:
    """Prints how many the table has, and deletes rows."""
    table = catalog().load_table(name)
    print(len(table.inspect.manifests()))
    table.delete(deleted)


def change(name: str, row: str, renamed: str, to: str) -> None:
    """Appends a row, and renames a column."""
    table = catalog().load_table(name)
    table.append(pa.Table.from_pylist([json.loads(row)], schema=table.schema().as_arrow()))
    with table.update_schema() as update:
        update.rename_column(renamed, to)


def objects(kind: str, location: str) -> None:
    """Reads every file below a place in S3 or a folder, so that a partial one fails."""
    within = store() if location.startswith("s3://") else None
    show(ds.dataset(location.removeprefix("s3://"), format=kind, partitioning="hive", filesystem=within).to_table())


if __name__ == "__main__":
    commands: dict[str, Any] = {"create": create, "scan": scan, "plan": plan, "manifests": manifests, "change": change, "objects": objects}
    commands[sys.argv[1]](*sys.argv[2:])
