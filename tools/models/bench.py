"""Prints the CPU seconds that ONNX Runtime takes on one thread, and the sum of a batch's results.

bench.py MODEL ROWS FEATURES BATCHES < the floats of one batch
"""

import sys
import time

import numpy as np
import onnxruntime


def main(path: str, rows: int, features: int, batches: int) -> None:
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    session = onnxruntime.InferenceSession(path, options)
    inputs = {session.get_inputs()[0].name: np.frombuffer(sys.stdin.buffer.read(), np.float32).reshape(rows, features)}
    total = session.run(None, inputs)[0].sum(dtype=np.float64)
    began = time.process_time()
    for _ in range(batches):
        session.run(None, inputs)
    print(time.process_time() - began, total)


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]), int(sys.argv[4]))
