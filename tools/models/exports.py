"""Models that scikit-learn, XGBoost, LightGBM and PyTorch train on the flights, and export with their defaults."""

import json
from collections import Counter
from collections.abc import Callable
from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any

import lightgbm
import numpy as np
import onnx
import onnxmltools
import skl2onnx
import torch
import xgboost
from onnxmltools.convert.common.data_types import FloatTensorType
from skl2onnx.common import data_types
from sklearn import cluster, compose, decomposition, ensemble, impute, linear_model, naive_bayes, neural_network, preprocessing, svm, tree
from sklearn.pipeline import make_pipeline
from torch import nn

from case import ROOT, Array, Case, Maker

TRAINED, ASKED = 2000, 100


@cache
def flights() -> list[dict[str, Any]]:
    rows = [json.loads(line) for line in (ROOT / "tools/demo/data/flights.jsonl").read_text().splitlines()]
    return [rows[i] for i in np.random.default_rng(1).permutation(len(rows))]


@cache
def features() -> Array:
    """Hour, distance, minute, weekday, day, month, and the traffic of both airports."""
    traffic = Counter(row["origin"] for row in flights())
    rows = []
    for row in flights():
        at = datetime.fromisoformat(row["departed_at"])
        rows.append([at.hour, row["distance"], at.minute, at.weekday(), at.day, at.month, traffic[row["origin"]], traffic[row["destination"]]])
    return np.array(rows, np.float32)


def scaled() -> Array:
    return np.asarray((features() - features().mean(axis=0)) / features().std(axis=0), np.float32)


def gappy() -> Array:
    return np.where(np.random.default_rng(2).random(features().shape) < 0.1, np.float32(np.nan), features())


def delay() -> Array:
    return np.array([row["delay"] / 60 for row in flights()], np.float32)


def targets() -> Array:
    return np.stack([delay(), scaled()[:, 0] - delay()], axis=1)


def two() -> Array:
    return (delay() > 0).astype(np.int64)


def three() -> Array:
    return np.digitize(delay(), [-0.1, 0.1])


def named() -> Array:
    return np.array(["early", "punctual", "tardy"])[three()]


def on_thresholds(model: onnx.ModelProto, rows: Array) -> Array:
    """Puts a feature of every other row on a threshold of a tree."""
    rows = rows.copy()
    for node in model.graph.node:
        lists = {attribute.name: attribute for attribute in node.attribute}
        if "nodes_modes" in lists:
            branches = [i for i, mode in enumerate(lists["nodes_modes"].strings) if mode != b"LEAF"]
            for row, i in zip(rows[::2], branches, strict=False):
                row[lists["nodes_featureids"].ints[i]] = lists["nodes_values"].floats[i]
    return rows


def fitted(estimator: Any, x: Callable[[], Array], y: Callable[[], Array], rows: int = TRAINED, **options: Any) -> Maker:
    def make(path: Path) -> Case:
        np.random.seed(3)  # noqa: NPY002 - the estimators draw from this generator
        estimator.fit(x()[:rows], y()[:rows], **options)
        types = [("input", FloatTensorType([None, x().shape[1]]))]
        if isinstance(estimator, xgboost.XGBModel):
            model = onnxmltools.convert_xgboost(estimator, initial_types=types)
        elif isinstance(estimator, lightgbm.LGBMModel):
            model = onnxmltools.convert_lightgbm(estimator, initial_types=types)
        else:
            # The exporter asks for this version where it needs to.
            versions = {"": 21, "ai.onnx.ml": 3} if isinstance(estimator, ensemble.IsolationForest) else None
            model = skl2onnx.to_onnx(estimator, x()[:1], target_opset=versions)
        onnx.save(model, path)
        return Case({model.graph.input[0].name: on_thresholds(model, x()[-ASKED:])})

    return make


def columns(path: Path) -> Case:
    """A pipeline with one input for each column, of three types."""
    table = np.array([[row["origin"], day, row["distance"]] for row, day in zip(flights(), features()[:, 3].astype(int), strict=True)], object)
    encoder = preprocessing.OneHotEncoder(handle_unknown="ignore")
    parts = compose.ColumnTransformer([("origin", encoder, [0]), ("day", encoder, [1]), ("distance", preprocessing.StandardScaler(), [2])])
    pipeline = make_pipeline(parts, linear_model.LogisticRegression()).fit(table[:300], named()[:300])
    kinds = {"origin": data_types.StringTensorType, "day": data_types.Int64TensorType, "distance": data_types.FloatTensorType}
    onnx.save(skl2onnx.convert_sklearn(pipeline, initial_types=[(name, kind([None, 1])) for name, kind in kinds.items()]), path)
    asked = table[-ASKED:]
    return Case({"origin": asked[:, 0:1], "day": asked[:, 1:2].astype(np.int64), "distance": asked[:, 2:3].astype(np.float32)})


def manual() -> onnx.ModelProto:
    x = features()[:, :2]
    model: onnx.ModelProto = skl2onnx.to_onnx(linear_model.LogisticRegression().fit(x, np.where(two() == 1, "late", "punctual")), x[:1])
    model.graph.name = "late"
    return model


class Recurrent(nn.Module):
    def __init__(self, layer: nn.Module, width: int) -> None:
        super().__init__()
        self.layer, self.head = layer, nn.Linear(width, 1)

    def forward(self, x: torch.Tensor) -> Any:
        return self.head(self.layer(x)[0][:, -1])


class Embedded(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.table, self.head = nn.Embedding(24, 6), nn.Linear(6, 3)

    def forward(self, x: torch.Tensor) -> Any:
        return self.head(self.table(x).mean(dim=1)).log_softmax(dim=1)


def network(build: Callable[[], nn.Module], *shape: int, whole: bool = False, free: bool = False, dynamo: bool = True) -> Maker:
    """Takes a few steps of training. Without free, the exporter fixes the batch."""

    def make(path: Path) -> Case:
        torch.manual_seed(4)
        module, values = build(), features()[:, 0].astype(np.int64) if whole else scaled()
        x = values.reshape(-1)[: 16 * int(np.prod(shape))].reshape(16, *shape)
        optimizer = torch.optim.SGD(module.parameters(), lr=0.05)
        for _ in range(5):
            optimizer.zero_grad()
            (module(torch.from_numpy(x)).reshape(16, -1)[:, 0] - torch.from_numpy(delay()[:16])).square().mean().backward()
            optimizer.step()
        given = x[:2] if free else x[:1]
        axes = ({0: torch.export.Dim("batch")},) if free else None
        torch.onnx.export(module.eval(), (torch.from_numpy(given),), path, dynamic_shapes=axes, dynamo=dynamo, verbose=False)
        # The exporter notes the paths of this machine at every node.
        model = onnx.load(path, load_external_data=False)
        for node in model.graph.node:
            node.ClearField("metadata_props")
        path.write_bytes(model.SerializeToString())
        if (weights := path.with_suffix(".onnx.data")).exists() and weights.stat().st_size == 0:
            weights.unlink()
        return Case({model.graph.input[0].name: x if free else given})

    return make


FEW: dict[str, Any] = {"n_estimators": 10, "max_depth": 4}
LIGHT: dict[str, Any] = {"n_estimators": 6, "verbose": -1}

CASES: dict[str, Maker] = {
    "linear-regression": fitted(linear_model.LinearRegression(), features, delay),
    "logistic-two": fitted(linear_model.LogisticRegression(), scaled, two),
    "logistic-named": fitted(make_pipeline(preprocessing.StandardScaler(), linear_model.LogisticRegression()), features, named),
    "ridge-two": fitted(linear_model.RidgeClassifier(), scaled, two),
    "sgd-three": fitted(linear_model.SGDClassifier(loss="log_loss"), scaled, three),
    "tree-three": fitted(tree.DecisionTreeClassifier(max_depth=6), features, three),
    "forest-two": fitted(ensemble.RandomForestClassifier(n_estimators=10), features, two, rows=100),
    "forest-named": fitted(ensemble.RandomForestClassifier(**FEW), features, named),
    "forest-regression": fitted(ensemble.RandomForestRegressor(**FEW), features, delay),
    # Its file declares one column.
    "forest-targets": fitted(ensemble.RandomForestRegressor(n_estimators=3, max_depth=3), features, targets),
    "extra-trees": fitted(ensemble.ExtraTreesClassifier(**FEW), features, two),
    "boosting-two": fitted(ensemble.GradientBoostingClassifier(**FEW), features, two),
    "boosting-three": fitted(ensemble.GradientBoostingClassifier(n_estimators=5), features, three),
    "boosting-regression": fitted(ensemble.GradientBoostingRegressor(**FEW), features, delay),
    "isolation-forest": fitted(ensemble.IsolationForest(n_estimators=4, max_samples=32), features, two),
    "svc-two": fitted(svm.SVC(), scaled, two, rows=100),
    "svc-three": fitted(svm.SVC(kernel="poly"), scaled, three, rows=100),
    "svc-two-probabilities": fitted(svm.SVC(probability=True, kernel="linear"), scaled, two, rows=100),
    "svc-three-probabilities": fitted(svm.SVC(probability=True), scaled, named, rows=100),
    "svr": fitted(svm.SVR(), scaled, delay, rows=100),
    "linear-svc": fitted(svm.LinearSVC(), scaled, three),
    "one-class-svm": fitted(svm.OneClassSVM(kernel="sigmoid"), scaled, two, rows=100),
    "naive-bayes": fitted(naive_bayes.GaussianNB(), scaled, three),
    "perceptrons-two": fitted(neural_network.MLPClassifier((16,), max_iter=20), scaled, two),
    "perceptrons-regression": fitted(neural_network.MLPRegressor(hidden_layer_sizes=(16,), max_iter=20), scaled, delay),
    "k-means": fitted(cluster.KMeans(4), scaled, two),
    "imputed": fitted(make_pipeline(impute.SimpleImputer(), preprocessing.MinMaxScaler(), preprocessing.Normalizer(), decomposition.PCA(3)), gappy, two),
    "columns": columns,
    "xgboost-100": fitted(xgboost.XGBRegressor(n_jobs=1), gappy, delay, rows=19000),
    "xgboost-two": fitted(xgboost.XGBClassifier(n_jobs=1, **FEW), gappy, two),
    "xgboost-three": fitted(xgboost.XGBClassifier(n_jobs=1, n_estimators=4, max_depth=4), gappy, three),
    "lightgbm-two": fitted(lightgbm.LGBMClassifier(n_jobs=1, **LIGHT), gappy, two),
    "lightgbm-three": fitted(lightgbm.LGBMClassifier(n_jobs=1, num_leaves=8, **LIGHT), gappy, three),
    "lightgbm-categories": fitted(lightgbm.LGBMRegressor(n_jobs=1, **LIGHT), features, delay, categorical_feature=[0, 4]),
    "torch-dense": network(lambda: nn.Sequential(nn.Linear(8, 64), nn.ReLU(), nn.Linear(64, 16), nn.Tanh(), nn.Linear(16, 1), nn.Sigmoid()), 8),
    "torch-batches": network(lambda: nn.Sequential(nn.Linear(8, 16), nn.BatchNorm1d(16), nn.LeakyReLU(), nn.Linear(16, 3), nn.Softmax(1)), 8, free=True),
    "torch-normalized": network(lambda: nn.Sequential(nn.Linear(8, 16), nn.LayerNorm(16), nn.GELU(), nn.Dropout(), nn.Linear(16, 8), nn.ELU()), 8, free=True),
    "torch-embedding": network(Embedded, 5, whole=True, free=True),
    "torch-signal": network(lambda: nn.Sequential(nn.Conv1d(2, 4, 3, padding=1), nn.ReLU(), nn.MaxPool1d(2), nn.Flatten(), nn.Linear(32, 1)), 2, 16),
    "torch-image": network(
        lambda: nn.Sequential(nn.Conv2d(2, 4, 3), nn.BatchNorm2d(4), nn.AvgPool2d(2), nn.Conv2d(4, 6, 2, groups=2), nn.AdaptiveAvgPool2d(1), nn.Flatten()),
        *(2, 8, 8),
        free=True,
    ),
    "torch-lstm": network(lambda: Recurrent(nn.LSTM(8, 6, 2, batch_first=True, bidirectional=True), 12), 5, 8),
    # Only the earlier exporter can write this one.
    "torch-gru": network(lambda: Recurrent(nn.GRU(8, 6, batch_first=True), 6), 5, 8, dynamo=False),
}
