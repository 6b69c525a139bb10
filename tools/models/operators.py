"""Single nodes in the forms that neither an export nor the node tests of ONNX have."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import onnx
from onnx import helper

from case import Array, Case, Maker, graph


def drawn(*shape: int) -> Array:
    return np.random.default_rng(list(shape)).normal(size=shape).astype(np.float32)


def nodes(*listed: tuple[str, Sequence[Array | None], int, dict[str, Any]], versions: tuple[int, int] = (18, 3)) -> Maker:
    """Each node has an operator, inputs, a number of outputs and attributes."""

    def make(path: Path) -> Case:
        made = []
        inputs: dict[str, Array] = {}
        for n, (operator, given, count, attributes) in enumerate(listed):
            names = ["" if value is None else f"in{n}_{i}" for i, value in enumerate(given)]
            inputs |= {name: value for name, value in zip(names, given, strict=True) if value is not None}
            domain = "" if onnx.defs.has(operator) else "ai.onnx.ml"
            made.append(helper.make_node(operator, names, [f"out{n}_{i}" for i in range(count)], domain=domain, **attributes))
        declared = [helper.make_tensor_value_info(name, helper.np_dtype_to_tensor_dtype(value.dtype), value.shape) for name, value in inputs.items()]
        onnx.save(graph(made, declared, [onnx.ValueInfoProto(name=name) for node in made for name in node.output], versions=versions), path)
        return Case(inputs)

    return make


EDGES = np.array([[x] for x in (-np.inf, -1, -0.0, 0, 1e-45, 1, np.inf, np.nan)], np.float32)


def stumps(modes: list[str], missing: list[int], targets: list[int], **more: Any) -> dict[str, Any]:
    """Trees of one comparison with 0, each of which votes for one target."""
    count = len(modes)
    return {
        "n_targets": max(targets) + 1,
        "nodes_treeids": np.repeat(range(count), 3).tolist(),
        "nodes_nodeids": [0, 1, 2] * count,
        "nodes_modes": [each for mode in modes for each in (f"BRANCH_{mode}", "LEAF", "LEAF")],
        "nodes_featureids": [0, 0, 0] * count,
        "nodes_values": [0.0, 0.0, 0.0] * count,
        "nodes_truenodeids": [1, 0, 0] * count,
        "nodes_falsenodeids": [2, 0, 0] * count,
        "nodes_missing_value_tracks_true": np.repeat(missing, 3).tolist(),
        "target_treeids": np.repeat(range(count), 2).tolist(),
        "target_nodeids": [1, 2] * count,
        "target_ids": np.repeat(targets, 2).tolist(),
        "target_weights": [float(weight) for i in range(count) for weight in (i, -i - 1)],
    } | more


MODES = ["LEQ", "LT", "GTE", "GT", "EQ", "NEQ"]
SEQUENCE, LENGTHS = drawn(4, 3, 2), np.array([4, 1, 3], np.int32)

CASES: dict[str, Maker] = {
    "comparisons": nodes(("TreeEnsembleRegressor", [EDGES], 1, stumps(MODES * 2, [0] * 6 + [1] * 6, list(range(12))))),
    "aggregates": nodes(
        *[
            ("TreeEnsembleRegressor", [EDGES], 1, stumps(MODES, [0] * 6, [0, 0, 1, 1, 2, 2], aggregate_function=name, base_values=[0.5, 1.0, 2.0]))
            for name in ("MIN", "MAX", "AVERAGE")
        ],
        *[("TreeEnsembleRegressor", [EDGES], 1, stumps(MODES[:3], [0] * 3, [0, 1, 2], post_transform=name)) for name in ("SOFTMAX_ZERO", "LOGISTIC")],
    ),
    "features": nodes(
        *[("Normalizer", [np.vstack([drawn(3, 4), np.zeros((1, 4), np.float32)])], 1, {"norm": norm}) for norm in ("MAX", "L1", "L2")],
        ("Imputer", [np.array([[1, -1], [-1, 2]])], 1, {"imputed_value_int64s": [7, 8], "replaced_value_int64": -1}),
        ("Scaler", [np.array([[1, 2], [3, 4]])], 1, {"offset": [1.5], "scale": [2.0]}),
        ("OneHotEncoder", [np.array([1.0, 5.0, 3.0], np.float32)], 1, {"cats_int64s": [3, 1]}),
        ("LabelEncoder", [EDGES], 1, {"keys_floats": [1.0, 0.0], "values_strings": ["one", "zero"]}),
        ("ArrayFeatureExtractor", [drawn(5), np.array([[4], [0]])], 1, {}),
        ("LinearRegressor", [drawn(3, 2)], 1, {"coefficients": [1.0, 2.0, 3.0, 4.0], "intercepts": [0.5, 0.25], "targets": 2}),
        ("SVMRegressor", [drawn(3, 2)], 1, {"coefficients": [1.0, 2.0], "rho": [0.5], "kernel_params": [0.0, 0.0, 0.0], "one_class": 1}),
        ("Cast", [np.array(["1.5", "-2e3"], object)], 1, {"to": onnx.TensorProto.FLOAT}),
        ("Cast", [np.array([12, -7])], 1, {"to": onnx.TensorProto.STRING}),
        ("Cast", [EDGES], 1, {"to": onnx.TensorProto.STRING}),
    ),
    "version-9": nodes(
        ("Softmax", [drawn(2, 3, 4)], 1, {}),
        ("LogSoftmax", [drawn(2, 3, 4)], 1, {"axis": 0}),
        ("Clip", [drawn(3, 4)], 1, {"min": -0.5, "max": 0.25}),
        ("Slice", [drawn(3, 4)], 1, {"starts": [1], "ends": [-1], "axes": [1]}),
        ("Split", [drawn(3, 4)], 2, {"split": [1, 3], "axis": 1}),
        ("Squeeze", [drawn(1, 3, 1)], 1, {"axes": [2]}),
        ("Unsqueeze", [drawn(3)], 1, {"axes": [0, 2]}),
        ("ReduceSum", [drawn(2, 3, 4)], 1, {"axes": [0, 2], "keepdims": 0}),
        versions=(9, 1),
    ),
    "sequences": nodes(
        (
            "LSTM",
            [SEQUENCE, drawn(2, 12, 2), drawn(2, 12, 3), drawn(2, 24), LENGTHS, drawn(2, 3, 3), -drawn(2, 3, 3), drawn(2, 9)],
            3,
            {"hidden_size": 3, "direction": "bidirectional"},
        ),
        ("LSTM", [SEQUENCE, drawn(1, 12, 2), drawn(1, 12, 3)], 3, {"hidden_size": 3, "clip": 0.5}),
        ("GRU", [SEQUENCE, drawn(1, 9, 2), drawn(1, 9, 3), drawn(1, 18), LENGTHS], 2, {"hidden_size": 3, "direction": "reverse"}),
        ("GRU", [SEQUENCE, drawn(1, 9, 2), drawn(1, 9, 3), None, None, drawn(1, 3, 3)], 2, {"hidden_size": 3, "activations": ["Sigmoid", "Relu"]}),
        ("GRU", [SEQUENCE, drawn(1, 9, 2), drawn(1, 9, 3), None, np.array([4, 0, 2], np.int32), drawn(1, 3, 3)], 2, {"hidden_size": 3}),
        ("Conv", [drawn(2, 4, 7, 6), drawn(6, 2, 3, 2), drawn(6)], 1, {"group": 2, "dilations": [2, 1], "strides": [1, 2], "pads": [1, 0, 2, 1]}),
    ),
}
