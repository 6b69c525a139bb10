# The operators of ONNX that inferencers run. An attribute is "name kind" or "name kind default". The attributes of all
# versions stand together; a model with any other is refused. `optional` inputs follow the required `inputs`.
operator_sets:
  - name: ai.onnx.ml
    latest: 5
    groups:
      - name: Models
        operators:
          - {name: LinearRegressor, inputs: 1, attributes: [coefficients floats, intercepts floats, post_transform string NONE, targets int 1]}
          - name: LinearClassifier
            inputs: 1
            outputs: 2
            attributes: [classlabels_ints ints, classlabels_strings strings, coefficients floats, intercepts floats, multi_class int, post_transform string NONE]
          - name: TreeEnsembleRegressor
            inputs: 1
            note: A tree is at most 4,096 comparisons deep.
            attributes: [
              aggregate_function string SUM, base_values floats, base_values_as_tensor tensor, n_targets int, nodes_falsenodeids ints,
              nodes_featureids ints, nodes_hitrates floats, nodes_hitrates_as_tensor tensor, nodes_missing_value_tracks_true ints, nodes_modes strings,
              nodes_nodeids ints, nodes_treeids ints, nodes_truenodeids ints, nodes_values floats, nodes_values_as_tensor tensor, post_transform string NONE,
              target_ids ints, target_nodeids ints, target_treeids ints, target_weights floats, target_weights_as_tensor tensor]
          - name: TreeEnsembleClassifier
            inputs: 1
            outputs: 2
            attributes: [
              base_values floats, base_values_as_tensor tensor, class_ids ints, class_nodeids ints, class_treeids ints, class_weights floats,
              class_weights_as_tensor tensor, classlabels_int64s ints, classlabels_strings strings, nodes_falsenodeids ints, nodes_featureids ints,
              nodes_hitrates floats, nodes_hitrates_as_tensor tensor, nodes_missing_value_tracks_true ints, nodes_modes strings, nodes_nodeids ints,
              nodes_treeids ints, nodes_truenodeids ints, nodes_values floats, nodes_values_as_tensor tensor, post_transform string NONE]
          - name: TreeEnsemble
            since: 5
            inputs: 1
            attributes: [
              aggregate_function int 1, leaf_targetids ints, leaf_weights tensor, membership_values tensor, n_targets int, nodes_falseleafs ints,
              nodes_falsenodeids ints, nodes_featureids ints, nodes_hitrates tensor, nodes_missing_value_tracks_true ints, nodes_modes tensor,
              nodes_splits tensor, nodes_trueleafs ints, nodes_truenodeids ints, post_transform int, tree_roots ints]
          - name: SVMRegressor
            inputs: 1
            attributes: [
              coefficients floats, kernel_params floats, kernel_type string LINEAR, n_supports int, one_class int, post_transform string NONE, rho floats,
              support_vectors floats]
          - name: SVMClassifier
            inputs: 1
            outputs: 2
            attributes: [
              classlabels_ints ints, classlabels_strings strings, coefficients floats, kernel_params floats, kernel_type string LINEAR,
              post_transform string NONE, prob_a floats, prob_b floats, rho floats, support_vectors floats, vectors_per_class ints]
      - name: Features
        operators:
          - {name: Scaler, inputs: 1, attributes: [offset floats, scale floats]}
          - {name: Imputer, inputs: 1, attributes: [imputed_value_floats floats, imputed_value_int64s ints, replaced_value_float float, replaced_value_int64 int]}
          - {name: Normalizer, inputs: 1, attributes: [norm string MAX]}
          - {name: Binarizer, inputs: 1, attributes: [threshold float]}
          - {name: OneHotEncoder, inputs: 1, attributes: [cats_int64s ints, cats_strings strings, zeros int 1]}
          - name: LabelEncoder
            since: 2
            inputs: 1
            attributes: [
              default_float float, default_int64 int -1, default_string string _Unused, default_tensor tensor, keys_floats floats, keys_int64s ints,
              keys_strings strings, keys_tensor tensor, values_floats floats, values_int64s ints, values_strings strings, values_tensor tensor]
          - {name: ArrayFeatureExtractor, inputs: 2}
          - {name: ZipMap, inputs: 1, attributes: [classlabels_int64s ints, classlabels_strings strings], note: "Gives the tensor that goes into it, with a column for each class."}
  - name: ai.onnx
    latest: 26
    groups:
      - name: By element
        operators:
          - {name: Add, inputs: 2}
          - {name: Sub, inputs: 2}
          - {name: Mul, inputs: 2}
          - {name: Div, inputs: 2, note: An integer division by zero fails the run.}
          - {name: Pow, inputs: 2}
          - {name: Neg, inputs: 1}
          - {name: Abs, inputs: 1}
          - {name: Sqrt, inputs: 1}
          - {name: Exp, inputs: 1}
          - {name: Log, inputs: 1}
          - {name: Erf, inputs: 1}
          - {name: Sign, inputs: 1}
          - {name: Floor, inputs: 1}
          - {name: Ceil, inputs: 1}
          - {name: Reciprocal, inputs: 1}
          - {name: Min, inputs: 1, variadic: true}
          - {name: Max, inputs: 1, variadic: true}
          - {name: Sum, inputs: 1, variadic: true}
          - {name: Clip, inputs: 1, optional: 2, attributes: [max float, min float]}
          - {name: Equal, inputs: 2}
          - {name: Less, inputs: 2}
          - {name: LessOrEqual, inputs: 2}
          - {name: Greater, inputs: 2}
          - {name: GreaterOrEqual, inputs: 2}
          - {name: And, inputs: 2}
          - {name: Or, inputs: 2}
          - {name: Not, inputs: 1}
          - {name: Where, inputs: 3}
          - {name: IsNaN, inputs: 1}
          - {name: Cast, since: 6, inputs: 1, attributes: [round_mode string up, saturate int 1, to int]}
      - name: Layers
        operators:
          - {name: MatMul, inputs: 2}
          - {name: Gemm, inputs: 2, optional: 1, attributes: [alpha float 1, beta float 1, transA int, transB int]}
          - {name: Relu, inputs: 1}
          - {name: LeakyRelu, inputs: 1, attributes: [alpha float 0.01]}
          - {name: Elu, inputs: 1, attributes: [alpha float 1]}
          - {name: Gelu, inputs: 1, attributes: [approximate string none]}
          - {name: Sigmoid, inputs: 1}
          - {name: Tanh, inputs: 1}
          - {name: Softplus, inputs: 1}
          - {name: Softmax, inputs: 1, attributes: [axis int -1]}
          - {name: LogSoftmax, inputs: 1, attributes: [axis int -1]}
          - {name: BatchNormalization, since: 7, inputs: 5, attributes: [epsilon float 1e-5, momentum float 0.9, spatial int 1, training_mode int], note: Not in training mode.}
          - {name: LayerNormalization, inputs: 2, optional: 1, outputs: 3, attributes: [axis int -1, epsilon float 1e-5, stash_type int 1]}
      - name: Reductions
        operators:
          - {name: ReduceSum, inputs: 1, optional: 1, attributes: &reduction [axes ints, keepdims int 1, noop_with_empty_axes int]}
          - {name: ReduceMean, inputs: 1, optional: 1, attributes: *reduction}
          - {name: ReduceMax, inputs: 1, optional: 1, attributes: *reduction}
          - {name: ReduceMin, inputs: 1, optional: 1, attributes: *reduction}
          - {name: ReduceProd, inputs: 1, optional: 1, attributes: *reduction}
          - {name: ReduceSumSquare, inputs: 1, optional: 1, attributes: *reduction}
          - {name: ReduceLogSumExp, inputs: 1, optional: 1, attributes: *reduction}
          - {name: ArgMax, inputs: 1, attributes: &position [axis int, keepdims int 1, select_last_index int]}
          - {name: ArgMin, inputs: 1, attributes: *position}
      - name: Shapes
        operators:
          - {name: Identity, inputs: 1}
          - {name: Constant, attributes: [value tensor, value_float float, value_floats floats, value_int int, value_ints ints, value_string string, value_strings strings]}
          - {name: ConstantOfShape, inputs: 1, attributes: [value tensor]}
          - {name: Shape, inputs: 1, attributes: [end int, start int]}
          - {name: Reshape, since: 5, inputs: 2, attributes: [allowzero int]}
          - {name: Flatten, inputs: 1, attributes: [axis int 1]}
          - {name: Squeeze, inputs: 1, optional: 1, attributes: [axes ints]}
          - {name: Unsqueeze, inputs: 1, optional: 1, attributes: [axes ints]}
          - {name: Transpose, inputs: 1, attributes: [perm ints]}
          - {name: Concat, since: 4, inputs: 1, variadic: true, attributes: [axis int]}
          - {name: Split, inputs: 1, optional: 1, outputs: 4096, attributes: [axis int, num_outputs int, split ints]}
          - {name: Slice, inputs: 1, optional: 4, attributes: [axes ints, ends ints, starts ints]}
          - {name: Gather, inputs: 2, attributes: [axis int]}
          - {name: Expand, inputs: 2}
      - name: Sequences
        operators:
          - {name: Conv, inputs: 2, optional: 1, attributes: [auto_pad string NOTSET, dilations ints, group int 1, kernel_shape ints, pads ints, strides ints]}
          - name: MaxPool
            inputs: 1
            outputs: 2
            attributes: [auto_pad string NOTSET, ceil_mode int, dilations ints, kernel_shape ints, pads ints, storage_order int, strides ints]
          - name: AveragePool
            inputs: 1
            attributes: [auto_pad string NOTSET, ceil_mode int, count_include_pad int, dilations ints, kernel_shape ints, pads ints, strides ints]
          - {name: GlobalAveragePool, inputs: 1}
          - name: LSTM
            since: 7
            inputs: 3
            optional: 5
            outputs: 3
            note: The activations are Sigmoid, Tanh and Relu. The gates are not coupled.
            attributes: [activations strings, clip float, direction string forward, hidden_size int, input_forget int, layout int]
          - name: GRU
            since: 7
            inputs: 3
            optional: 3
            outputs: 2
            note: The activations are Sigmoid, Tanh and Relu.
            attributes: [activations strings, clip float, direction string forward, hidden_size int, layout int, linear_before_reset int]
