"""Small models whose results can be checked by eye."""

import numpy as np
import onnx
from onnx import TensorProto, helper

from case import graph


def value(name: str, *shape: int | str, element: int = TensorProto.FLOAT) -> onnx.ValueInfoProto:
    return helper.make_tensor_value_info(name, element, shape)


def doubling(*shape: int | str, element: int = TensorProto.FLOAT) -> onnx.ModelProto:
    return graph([helper.make_node("Add", ["x", "x"], ["y"])], [value("x", *shape, element=element)], [value("y", *shape, element=element)])


def models() -> dict[str, onnx.ModelProto]:
    node = helper.make_node
    return {
        "scalars": doubling("rows"),
        "negated": graph([node("Neg", ["x"], ["y"])], [value("x", "rows")], [value("y", "rows")]),
        "matrix": doubling(2, 3),
        "free": doubling("rows", "columns"),
        "named": graph([node("Neg", ["x"], ["1/Dense:0"])], [value("x", "a", "b", "c")], [value("1/Dense:0", "a", "b", "c")]),
        "doubles": doubling("rows", element=TensorProto.DOUBLE),
        "two": graph([node("Sub", ["a", "b"], ["y"])], [value("a", "rows"), value("b", "rows")], [value("y", "rows")]),
        # Each row gets the sum of its batch on top.
        "batch": graph(
            [node("ReduceSum", ["x", "first"], ["total"]), node("Add", ["x", "total"], ["y"])],
            [value("x", "rows", "columns")],
            [value("y", "rows", "columns")],
            {"first": np.array([0])},
        ),
        "words": graph(
            [node("Gather", ["words", "x"], ["y"])],
            [value("x", "rows", element=TensorProto.INT64)],
            [value("y", "rows", element=TensorProto.STRING)],
            {"words": np.array(["zero", "one", "two"], object)},
        ),
        # It declares a free batch, and takes only one row.
        "single": graph([node("Reshape", ["x", "one"], ["y"])], [value("x", "rows")], [value("y", "rows")], {"one": np.array([1])}),
        # Only the output y can be computed.
        "lacking": graph(
            [
                node("Neg", ["x"], ["y"]),
                node("Sin", ["x"], ["sine"]),
                node("Cast", ["sine"], ["half"], to=TensorProto.FLOAT16),
                node("Guess", ["half"], ["guess"], domain="com.example"),
                node("Relu", ["guess"], ["z"], slope=2),
            ],
            [value("x", "rows")],
            [value("y", "rows"), value("z", "rows")],
        ),
    }
