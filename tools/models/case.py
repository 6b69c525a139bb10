"""What the makers of models share."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import onnx
from numpy.typing import NDArray
from onnx import helper, numpy_helper

ROOT = Path(__file__).resolve().parents[2]

type Array = NDArray[Any]


@dataclass
class Case:
    """The inputs for a model that has been written."""

    inputs: dict[str, Array]


type Maker = Callable[[Path], Case]


def graph(
    nodes: Sequence[onnx.NodeProto],
    inputs: Sequence[onnx.ValueInfoProto],
    outputs: Sequence[onnx.ValueInfoProto],
    constants: Mapping[str, Array] | None = None,
    versions: tuple[int, int] = (18, 3),
) -> onnx.ModelProto:
    """Makes a model with versions of the two operator sets."""
    initializers = [numpy_helper.from_array(value, name) for name, value in (constants or {}).items()]
    sets = [helper.make_opsetid("", versions[0]), helper.make_opsetid("ai.onnx.ml", versions[1])]
    return helper.make_model(helper.make_graph(nodes, "graph", inputs, outputs, initializers), opset_imports=sets, ir_version=10)
