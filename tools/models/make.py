"""Writes the models that the tests of inferencers run, with the answers of ONNX Runtime.

    micromamba create -p DIR -c conda-forge --file tools/models/packages.txt
    DIR/bin/python tools/models/make.py [NAME...]

NAME.answers is a model without nodes, whose initializers are the inputs and outputs of NAME.onnx.
"""

import sys
from pathlib import Path

import numpy as np
import onnx
import onnxruntime
from onnx import helper, numpy_helper

import exports
import operators
import scenarios
from case import ROOT, Case

TESTDATA = ROOT / "runtime/onnx/testdata"


def answers(path: Path, case: Case) -> onnx.ModelProto:
    """Runs a model on one thread, whose order of sums is the same in every run."""
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads, options.log_severity_level = 1, 3
    session = onnxruntime.InferenceSession(path, options)
    tensors = dict(case.inputs)
    for output, value in zip(session.get_outputs(), session.run(None, case.inputs), strict=True):
        # A ZipMap gives a dictionary for each row, with its classes in order.
        tensors[output.name] = np.array([list(row.values()) for row in value], np.float32) if isinstance(value, list) else value
    initializers = [numpy_helper.from_array(value, name) for name, value in tensors.items()]
    return helper.make_model(helper.make_graph([], "answers", [], [], initializers))


def main(chosen: list[str]) -> None:
    for folder in ("oracle", "scenarios"):
        (TESTDATA / folder).mkdir(parents=True, exist_ok=True)
    for name, make in (exports.CASES | operators.CASES).items():
        if not chosen or name in chosen:
            path = TESTDATA / "oracle" / f"{name}.onnx"
            path.with_suffix(".answers").write_bytes(answers(path, make(path)).SerializeToString())
            print(name, flush=True)
    for name, model in scenarios.models().items():
        onnx.save(model, TESTDATA / "scenarios" / f"{name}.onnx")
    onnx.save(exports.manual(), ROOT / "tools/demo/model/late.onnx")


if __name__ == "__main__":
    main(sys.argv[1:])
