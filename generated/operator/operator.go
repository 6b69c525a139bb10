// Code generated from spec/ by go generate. DO NOT EDIT.

// Package operator lists the operators of ONNX that inferencers run, with their attributes.
package operator

// Definition is what a node of an operator must look like.
type Definition struct {
	Set                              string
	Since, Inputs, Optional, Outputs int
	Variadic                         bool
}

// LinearRegressor has the attributes of that operator.
type LinearRegressor struct {
	Coefficients  []float32
	Intercepts    []float32
	PostTransform string
	Targets       int64
}

// LinearClassifier has the attributes of that operator.
type LinearClassifier struct {
	ClasslabelsInts    []int64
	ClasslabelsStrings []string
	Coefficients       []float32
	Intercepts         []float32
	MultiClass         int64
	PostTransform      string
}

// TreeEnsembleRegressor has the attributes of that operator.
type TreeEnsembleRegressor struct {
	AggregateFunction           string
	BaseValues                  []float32
	BaseValuesAsTensor          []byte
	NTargets                    int64
	NodesFalsenodeids           []int64
	NodesFeatureids             []int64
	NodesHitrates               []float32
	NodesHitratesAsTensor       []byte
	NodesMissingValueTracksTrue []int64
	NodesModes                  []string
	NodesNodeids                []int64
	NodesTreeids                []int64
	NodesTruenodeids            []int64
	NodesValues                 []float32
	NodesValuesAsTensor         []byte
	PostTransform               string
	TargetIds                   []int64
	TargetNodeids               []int64
	TargetTreeids               []int64
	TargetWeights               []float32
	TargetWeightsAsTensor       []byte
}

// TreeEnsembleClassifier has the attributes of that operator.
type TreeEnsembleClassifier struct {
	BaseValues                  []float32
	BaseValuesAsTensor          []byte
	ClassIds                    []int64
	ClassNodeids                []int64
	ClassTreeids                []int64
	ClassWeights                []float32
	ClassWeightsAsTensor        []byte
	ClasslabelsInt64s           []int64
	ClasslabelsStrings          []string
	NodesFalsenodeids           []int64
	NodesFeatureids             []int64
	NodesHitrates               []float32
	NodesHitratesAsTensor       []byte
	NodesMissingValueTracksTrue []int64
	NodesModes                  []string
	NodesNodeids                []int64
	NodesTreeids                []int64
	NodesTruenodeids            []int64
	NodesValues                 []float32
	NodesValuesAsTensor         []byte
	PostTransform               string
}

// TreeEnsemble has the attributes of that operator.
type TreeEnsemble struct {
	AggregateFunction           int64
	LeafTargetids               []int64
	LeafWeights                 []byte
	MembershipValues            []byte
	NTargets                    int64
	NodesFalseleafs             []int64
	NodesFalsenodeids           []int64
	NodesFeatureids             []int64
	NodesHitrates               []byte
	NodesMissingValueTracksTrue []int64
	NodesModes                  []byte
	NodesSplits                 []byte
	NodesTrueleafs              []int64
	NodesTruenodeids            []int64
	PostTransform               int64
	TreeRoots                   []int64
}

// SVMRegressor has the attributes of that operator.
type SVMRegressor struct {
	Coefficients   []float32
	KernelParams   []float32
	KernelType     string
	NSupports      int64
	OneClass       int64
	PostTransform  string
	Rho            []float32
	SupportVectors []float32
}

// SVMClassifier has the attributes of that operator.
type SVMClassifier struct {
	ClasslabelsInts    []int64
	ClasslabelsStrings []string
	Coefficients       []float32
	KernelParams       []float32
	KernelType         string
	PostTransform      string
	ProbA              []float32
	ProbB              []float32
	Rho                []float32
	SupportVectors     []float32
	VectorsPerClass    []int64
}

// Scaler has the attributes of that operator.
type Scaler struct {
	Offset []float32
	Scale  []float32
}

// Imputer has the attributes of that operator.
type Imputer struct {
	ImputedValueFloats []float32
	ImputedValueInt64s []int64
	ReplacedValueFloat float32
	ReplacedValueInt64 int64
}

// Normalizer has the attributes of that operator.
type Normalizer struct {
	Norm string
}

// Binarizer has the attributes of that operator.
type Binarizer struct {
	Threshold float32
}

// OneHotEncoder has the attributes of that operator.
type OneHotEncoder struct {
	CatsInt64s  []int64
	CatsStrings []string
	Zeros       int64
}

// LabelEncoder has the attributes of that operator.
type LabelEncoder struct {
	DefaultFloat  float32
	DefaultInt64  int64
	DefaultString string
	DefaultTensor []byte
	KeysFloats    []float32
	KeysInt64s    []int64
	KeysStrings   []string
	KeysTensor    []byte
	ValuesFloats  []float32
	ValuesInt64s  []int64
	ValuesStrings []string
	ValuesTensor  []byte
}

// ZipMap has the attributes of that operator.
type ZipMap struct {
	ClasslabelsInt64s  []int64
	ClasslabelsStrings []string
}

// Clip has the attributes of that operator.
type Clip struct {
	Max float32
	Min float32
}

// Cast has the attributes of that operator.
type Cast struct {
	RoundMode string
	Saturate  int64
	To        int64
}

// Gemm has the attributes of that operator.
type Gemm struct {
	Alpha  float32
	Beta   float32
	TransA int64
	TransB int64
}

// LeakyRelu has the attributes of that operator.
type LeakyRelu struct {
	Alpha float32
}

// Elu has the attributes of that operator.
type Elu struct {
	Alpha float32
}

// Gelu has the attributes of that operator.
type Gelu struct {
	Approximate string
}

// Softmax has the attributes of that operator.
type Softmax struct {
	Axis int64
}

// LogSoftmax has the attributes of that operator.
type LogSoftmax struct {
	Axis int64
}

// BatchNormalization has the attributes of that operator.
type BatchNormalization struct {
	Epsilon      float32
	Momentum     float32
	Spatial      int64
	TrainingMode int64
}

// LayerNormalization has the attributes of that operator.
type LayerNormalization struct {
	Axis      int64
	Epsilon   float32
	StashType int64
}

// ReduceSum has the attributes of that operator.
type ReduceSum struct {
	Axes              []int64
	Keepdims          int64
	NoopWithEmptyAxes int64
}

// ReduceMean has the attributes of that operator.
type ReduceMean struct {
	Axes              []int64
	Keepdims          int64
	NoopWithEmptyAxes int64
}

// ReduceMax has the attributes of that operator.
type ReduceMax struct {
	Axes              []int64
	Keepdims          int64
	NoopWithEmptyAxes int64
}

// ReduceMin has the attributes of that operator.
type ReduceMin struct {
	Axes              []int64
	Keepdims          int64
	NoopWithEmptyAxes int64
}

// ReduceProd has the attributes of that operator.
type ReduceProd struct {
	Axes              []int64
	Keepdims          int64
	NoopWithEmptyAxes int64
}

// ReduceSumSquare has the attributes of that operator.
type ReduceSumSquare struct {
	Axes              []int64
	Keepdims          int64
	NoopWithEmptyAxes int64
}

// ReduceLogSumExp has the attributes of that operator.
type ReduceLogSumExp struct {
	Axes              []int64
	Keepdims          int64
	NoopWithEmptyAxes int64
}

// ArgMax has the attributes of that operator.
type ArgMax struct {
	Axis            int64
	Keepdims        int64
	SelectLastIndex int64
}

// ArgMin has the attributes of that operator.
type ArgMin struct {
	Axis            int64
	Keepdims        int64
	SelectLastIndex int64
}

// Constant has the attributes of that operator.
type Constant struct {
	Value        []byte
	ValueFloat   float32
	ValueFloats  []float32
	ValueInt     int64
	ValueInts    []int64
	ValueString  string
	ValueStrings []string
}

// ConstantOfShape has the attributes of that operator.
type ConstantOfShape struct {
	Value []byte
}

// Shape has the attributes of that operator.
type Shape struct {
	End   int64
	Start int64
}

// Reshape has the attributes of that operator.
type Reshape struct {
	Allowzero int64
}

// Flatten has the attributes of that operator.
type Flatten struct {
	Axis int64
}

// Squeeze has the attributes of that operator.
type Squeeze struct {
	Axes []int64
}

// Unsqueeze has the attributes of that operator.
type Unsqueeze struct {
	Axes []int64
}

// Transpose has the attributes of that operator.
type Transpose struct {
	Perm []int64
}

// Concat has the attributes of that operator.
type Concat struct {
	Axis int64
}

// Split has the attributes of that operator.
type Split struct {
	Axis       int64
	NumOutputs int64
	Split      []int64
}

// Slice has the attributes of that operator.
type Slice struct {
	Axes   []int64
	Ends   []int64
	Starts []int64
}

// Gather has the attributes of that operator.
type Gather struct {
	Axis int64
}

// Conv has the attributes of that operator.
type Conv struct {
	AutoPad     string
	Dilations   []int64
	Group       int64
	KernelShape []int64
	Pads        []int64
	Strides     []int64
}

// MaxPool has the attributes of that operator.
type MaxPool struct {
	AutoPad      string
	CeilMode     int64
	Dilations    []int64
	KernelShape  []int64
	Pads         []int64
	StorageOrder int64
	Strides      []int64
}

// AveragePool has the attributes of that operator.
type AveragePool struct {
	AutoPad         string
	CeilMode        int64
	CountIncludePad int64
	Dilations       []int64
	KernelShape     []int64
	Pads            []int64
	Strides         []int64
}

// LSTM has the attributes of that operator.
type LSTM struct {
	Activations []string
	Clip        float32
	Direction   string
	HiddenSize  int64
	InputForget int64
	Layout      int64
}

// GRU has the attributes of that operator.
type GRU struct {
	Activations       []string
	Clip              float32
	Direction         string
	HiddenSize        int64
	Layout            int64
	LinearBeforeReset int64
}

// Latest has the latest known version of each operator set.
var Latest = map[string]int{
	"ai.onnx":    26,
	"ai.onnx.ml": 5,
}

// Definitions has the operators by their names.
var Definitions = map[string]Definition{
	"Abs":                    {"ai.onnx", 1, 1, 0, 1, false},
	"Add":                    {"ai.onnx", 1, 2, 0, 1, false},
	"And":                    {"ai.onnx", 1, 2, 0, 1, false},
	"ArgMax":                 {"ai.onnx", 1, 1, 0, 1, false},
	"ArgMin":                 {"ai.onnx", 1, 1, 0, 1, false},
	"ArrayFeatureExtractor":  {"ai.onnx.ml", 1, 2, 0, 1, false},
	"AveragePool":            {"ai.onnx", 1, 1, 0, 1, false},
	"BatchNormalization":     {"ai.onnx", 7, 5, 0, 1, false},
	"Binarizer":              {"ai.onnx.ml", 1, 1, 0, 1, false},
	"Cast":                   {"ai.onnx", 6, 1, 0, 1, false},
	"Ceil":                   {"ai.onnx", 1, 1, 0, 1, false},
	"Clip":                   {"ai.onnx", 1, 1, 2, 1, false},
	"Concat":                 {"ai.onnx", 4, 1, 0, 1, true},
	"Constant":               {"ai.onnx", 1, 0, 0, 1, false},
	"ConstantOfShape":        {"ai.onnx", 1, 1, 0, 1, false},
	"Conv":                   {"ai.onnx", 1, 2, 1, 1, false},
	"Div":                    {"ai.onnx", 1, 2, 0, 1, false},
	"Elu":                    {"ai.onnx", 1, 1, 0, 1, false},
	"Equal":                  {"ai.onnx", 1, 2, 0, 1, false},
	"Erf":                    {"ai.onnx", 1, 1, 0, 1, false},
	"Exp":                    {"ai.onnx", 1, 1, 0, 1, false},
	"Expand":                 {"ai.onnx", 1, 2, 0, 1, false},
	"Flatten":                {"ai.onnx", 1, 1, 0, 1, false},
	"Floor":                  {"ai.onnx", 1, 1, 0, 1, false},
	"GRU":                    {"ai.onnx", 7, 3, 3, 2, false},
	"Gather":                 {"ai.onnx", 1, 2, 0, 1, false},
	"Gelu":                   {"ai.onnx", 1, 1, 0, 1, false},
	"Gemm":                   {"ai.onnx", 1, 2, 1, 1, false},
	"GlobalAveragePool":      {"ai.onnx", 1, 1, 0, 1, false},
	"Greater":                {"ai.onnx", 1, 2, 0, 1, false},
	"GreaterOrEqual":         {"ai.onnx", 1, 2, 0, 1, false},
	"Identity":               {"ai.onnx", 1, 1, 0, 1, false},
	"Imputer":                {"ai.onnx.ml", 1, 1, 0, 1, false},
	"IsNaN":                  {"ai.onnx", 1, 1, 0, 1, false},
	"LSTM":                   {"ai.onnx", 7, 3, 5, 3, false},
	"LabelEncoder":           {"ai.onnx.ml", 2, 1, 0, 1, false},
	"LayerNormalization":     {"ai.onnx", 1, 2, 1, 3, false},
	"LeakyRelu":              {"ai.onnx", 1, 1, 0, 1, false},
	"Less":                   {"ai.onnx", 1, 2, 0, 1, false},
	"LessOrEqual":            {"ai.onnx", 1, 2, 0, 1, false},
	"LinearClassifier":       {"ai.onnx.ml", 1, 1, 0, 2, false},
	"LinearRegressor":        {"ai.onnx.ml", 1, 1, 0, 1, false},
	"Log":                    {"ai.onnx", 1, 1, 0, 1, false},
	"LogSoftmax":             {"ai.onnx", 1, 1, 0, 1, false},
	"MatMul":                 {"ai.onnx", 1, 2, 0, 1, false},
	"Max":                    {"ai.onnx", 1, 1, 0, 1, true},
	"MaxPool":                {"ai.onnx", 1, 1, 0, 2, false},
	"Min":                    {"ai.onnx", 1, 1, 0, 1, true},
	"Mul":                    {"ai.onnx", 1, 2, 0, 1, false},
	"Neg":                    {"ai.onnx", 1, 1, 0, 1, false},
	"Normalizer":             {"ai.onnx.ml", 1, 1, 0, 1, false},
	"Not":                    {"ai.onnx", 1, 1, 0, 1, false},
	"OneHotEncoder":          {"ai.onnx.ml", 1, 1, 0, 1, false},
	"Or":                     {"ai.onnx", 1, 2, 0, 1, false},
	"Pow":                    {"ai.onnx", 1, 2, 0, 1, false},
	"Reciprocal":             {"ai.onnx", 1, 1, 0, 1, false},
	"ReduceLogSumExp":        {"ai.onnx", 1, 1, 1, 1, false},
	"ReduceMax":              {"ai.onnx", 1, 1, 1, 1, false},
	"ReduceMean":             {"ai.onnx", 1, 1, 1, 1, false},
	"ReduceMin":              {"ai.onnx", 1, 1, 1, 1, false},
	"ReduceProd":             {"ai.onnx", 1, 1, 1, 1, false},
	"ReduceSum":              {"ai.onnx", 1, 1, 1, 1, false},
	"ReduceSumSquare":        {"ai.onnx", 1, 1, 1, 1, false},
	"Relu":                   {"ai.onnx", 1, 1, 0, 1, false},
	"Reshape":                {"ai.onnx", 5, 2, 0, 1, false},
	"SVMClassifier":          {"ai.onnx.ml", 1, 1, 0, 2, false},
	"SVMRegressor":           {"ai.onnx.ml", 1, 1, 0, 1, false},
	"Scaler":                 {"ai.onnx.ml", 1, 1, 0, 1, false},
	"Shape":                  {"ai.onnx", 1, 1, 0, 1, false},
	"Sigmoid":                {"ai.onnx", 1, 1, 0, 1, false},
	"Sign":                   {"ai.onnx", 1, 1, 0, 1, false},
	"Slice":                  {"ai.onnx", 1, 1, 4, 1, false},
	"Softmax":                {"ai.onnx", 1, 1, 0, 1, false},
	"Softplus":               {"ai.onnx", 1, 1, 0, 1, false},
	"Split":                  {"ai.onnx", 1, 1, 1, 4096, false},
	"Sqrt":                   {"ai.onnx", 1, 1, 0, 1, false},
	"Squeeze":                {"ai.onnx", 1, 1, 1, 1, false},
	"Sub":                    {"ai.onnx", 1, 2, 0, 1, false},
	"Sum":                    {"ai.onnx", 1, 1, 0, 1, true},
	"Tanh":                   {"ai.onnx", 1, 1, 0, 1, false},
	"Transpose":              {"ai.onnx", 1, 1, 0, 1, false},
	"TreeEnsemble":           {"ai.onnx.ml", 5, 1, 0, 1, false},
	"TreeEnsembleClassifier": {"ai.onnx.ml", 1, 1, 0, 2, false},
	"TreeEnsembleRegressor":  {"ai.onnx.ml", 1, 1, 0, 1, false},
	"Unsqueeze":              {"ai.onnx", 1, 1, 1, 1, false},
	"Where":                  {"ai.onnx", 1, 3, 0, 1, false},
	"ZipMap":                 {"ai.onnx.ml", 1, 1, 0, 1, false},
}

// Builder makes a K of each operator.
type Builder[K any] interface {
	LinearRegressor(LinearRegressor) K
	LinearClassifier(LinearClassifier) K
	TreeEnsembleRegressor(TreeEnsembleRegressor) K
	TreeEnsembleClassifier(TreeEnsembleClassifier) K
	TreeEnsemble(TreeEnsemble) K
	SVMRegressor(SVMRegressor) K
	SVMClassifier(SVMClassifier) K
	Scaler(Scaler) K
	Imputer(Imputer) K
	Normalizer(Normalizer) K
	Binarizer(Binarizer) K
	OneHotEncoder(OneHotEncoder) K
	LabelEncoder(LabelEncoder) K
	ArrayFeatureExtractor() K
	ZipMap(ZipMap) K
	Add() K
	Sub() K
	Mul() K
	Div() K
	Pow() K
	Neg() K
	Abs() K
	Sqrt() K
	Exp() K
	Log() K
	Erf() K
	Sign() K
	Floor() K
	Ceil() K
	Reciprocal() K
	Min() K
	Max() K
	Sum() K
	Clip(Clip) K
	Equal() K
	Less() K
	LessOrEqual() K
	Greater() K
	GreaterOrEqual() K
	And() K
	Or() K
	Not() K
	Where() K
	IsNaN() K
	Cast(Cast) K
	MatMul() K
	Gemm(Gemm) K
	Relu() K
	LeakyRelu(LeakyRelu) K
	Elu(Elu) K
	Gelu(Gelu) K
	Sigmoid() K
	Tanh() K
	Softplus() K
	Softmax(Softmax) K
	LogSoftmax(LogSoftmax) K
	BatchNormalization(BatchNormalization) K
	LayerNormalization(LayerNormalization) K
	ReduceSum(ReduceSum) K
	ReduceMean(ReduceMean) K
	ReduceMax(ReduceMax) K
	ReduceMin(ReduceMin) K
	ReduceProd(ReduceProd) K
	ReduceSumSquare(ReduceSumSquare) K
	ReduceLogSumExp(ReduceLogSumExp) K
	ArgMax(ArgMax) K
	ArgMin(ArgMin) K
	Identity() K
	Constant(Constant) K
	ConstantOfShape(ConstantOfShape) K
	Shape(Shape) K
	Reshape(Reshape) K
	Flatten(Flatten) K
	Squeeze(Squeeze) K
	Unsqueeze(Unsqueeze) K
	Transpose(Transpose) K
	Concat(Concat) K
	Split(Split) K
	Slice(Slice) K
	Gather(Gather) K
	Expand() K
	Conv(Conv) K
	MaxPool(MaxPool) K
	AveragePool(AveragePool) K
	GlobalAveragePool() K
	LSTM(LSTM) K
	GRU(GRU) K
}

// Attributes gives the value of an attribute of a node, in the type of the default, which it gives for an absent one.
type Attributes func(name string, otherwise any) any

func read[T any](a Attributes, name string, otherwise T) T {
	return a(name, otherwise).(T)
}

// Build calls the method of an operator of Definitions.
func Build[K any](b Builder[K], name string, a Attributes) (none K) {
	switch name {
	case "LinearRegressor":
		return b.LinearRegressor(LinearRegressor{
			Coefficients:  read[[]float32](a, "coefficients", nil),
			Intercepts:    read[[]float32](a, "intercepts", nil),
			PostTransform: read[string](a, "post_transform", "NONE"),
			Targets:       read[int64](a, "targets", 1),
		})
	case "LinearClassifier":
		return b.LinearClassifier(LinearClassifier{
			ClasslabelsInts:    read[[]int64](a, "classlabels_ints", nil),
			ClasslabelsStrings: read[[]string](a, "classlabels_strings", nil),
			Coefficients:       read[[]float32](a, "coefficients", nil),
			Intercepts:         read[[]float32](a, "intercepts", nil),
			MultiClass:         read[int64](a, "multi_class", 0),
			PostTransform:      read[string](a, "post_transform", "NONE"),
		})
	case "TreeEnsembleRegressor":
		return b.TreeEnsembleRegressor(TreeEnsembleRegressor{
			AggregateFunction:           read[string](a, "aggregate_function", "SUM"),
			BaseValues:                  read[[]float32](a, "base_values", nil),
			BaseValuesAsTensor:          read[[]byte](a, "base_values_as_tensor", nil),
			NTargets:                    read[int64](a, "n_targets", 0),
			NodesFalsenodeids:           read[[]int64](a, "nodes_falsenodeids", nil),
			NodesFeatureids:             read[[]int64](a, "nodes_featureids", nil),
			NodesHitrates:               read[[]float32](a, "nodes_hitrates", nil),
			NodesHitratesAsTensor:       read[[]byte](a, "nodes_hitrates_as_tensor", nil),
			NodesMissingValueTracksTrue: read[[]int64](a, "nodes_missing_value_tracks_true", nil),
			NodesModes:                  read[[]string](a, "nodes_modes", nil),
			NodesNodeids:                read[[]int64](a, "nodes_nodeids", nil),
			NodesTreeids:                read[[]int64](a, "nodes_treeids", nil),
			NodesTruenodeids:            read[[]int64](a, "nodes_truenodeids", nil),
			NodesValues:                 read[[]float32](a, "nodes_values", nil),
			NodesValuesAsTensor:         read[[]byte](a, "nodes_values_as_tensor", nil),
			PostTransform:               read[string](a, "post_transform", "NONE"),
			TargetIds:                   read[[]int64](a, "target_ids", nil),
			TargetNodeids:               read[[]int64](a, "target_nodeids", nil),
			TargetTreeids:               read[[]int64](a, "target_treeids", nil),
			TargetWeights:               read[[]float32](a, "target_weights", nil),
			TargetWeightsAsTensor:       read[[]byte](a, "target_weights_as_tensor", nil),
		})
	case "TreeEnsembleClassifier":
		return b.TreeEnsembleClassifier(TreeEnsembleClassifier{
			BaseValues:                  read[[]float32](a, "base_values", nil),
			BaseValuesAsTensor:          read[[]byte](a, "base_values_as_tensor", nil),
			ClassIds:                    read[[]int64](a, "class_ids", nil),
			ClassNodeids:                read[[]int64](a, "class_nodeids", nil),
			ClassTreeids:                read[[]int64](a, "class_treeids", nil),
			ClassWeights:                read[[]float32](a, "class_weights", nil),
			ClassWeightsAsTensor:        read[[]byte](a, "class_weights_as_tensor", nil),
			ClasslabelsInt64s:           read[[]int64](a, "classlabels_int64s", nil),
			ClasslabelsStrings:          read[[]string](a, "classlabels_strings", nil),
			NodesFalsenodeids:           read[[]int64](a, "nodes_falsenodeids", nil),
			NodesFeatureids:             read[[]int64](a, "nodes_featureids", nil),
			NodesHitrates:               read[[]float32](a, "nodes_hitrates", nil),
			NodesHitratesAsTensor:       read[[]byte](a, "nodes_hitrates_as_tensor", nil),
			NodesMissingValueTracksTrue: read[[]int64](a, "nodes_missing_value_tracks_true", nil),
			NodesModes:                  read[[]string](a, "nodes_modes", nil),
			NodesNodeids:                read[[]int64](a, "nodes_nodeids", nil),
			NodesTreeids:                read[[]int64](a, "nodes_treeids", nil),
			NodesTruenodeids:            read[[]int64](a, "nodes_truenodeids", nil),
			NodesValues:                 read[[]float32](a, "nodes_values", nil),
			NodesValuesAsTensor:         read[[]byte](a, "nodes_values_as_tensor", nil),
			PostTransform:               read[string](a, "post_transform", "NONE"),
		})
	case "TreeEnsemble":
		return b.TreeEnsemble(TreeEnsemble{
			AggregateFunction:           read[int64](a, "aggregate_function", 1),
			LeafTargetids:               read[[]int64](a, "leaf_targetids", nil),
			LeafWeights:                 read[[]byte](a, "leaf_weights", nil),
			MembershipValues:            read[[]byte](a, "membership_values", nil),
			NTargets:                    read[int64](a, "n_targets", 0),
			NodesFalseleafs:             read[[]int64](a, "nodes_falseleafs", nil),
			NodesFalsenodeids:           read[[]int64](a, "nodes_falsenodeids", nil),
			NodesFeatureids:             read[[]int64](a, "nodes_featureids", nil),
			NodesHitrates:               read[[]byte](a, "nodes_hitrates", nil),
			NodesMissingValueTracksTrue: read[[]int64](a, "nodes_missing_value_tracks_true", nil),
			NodesModes:                  read[[]byte](a, "nodes_modes", nil),
			NodesSplits:                 read[[]byte](a, "nodes_splits", nil),
			NodesTrueleafs:              read[[]int64](a, "nodes_trueleafs", nil),
			NodesTruenodeids:            read[[]int64](a, "nodes_truenodeids", nil),
			PostTransform:               read[int64](a, "post_transform", 0),
			TreeRoots:                   read[[]int64](a, "tree_roots", nil),
		})
	case "SVMRegressor":
		return b.SVMRegressor(SVMRegressor{
			Coefficients:   read[[]float32](a, "coefficients", nil),
			KernelParams:   read[[]float32](a, "kernel_params", nil),
			KernelType:     read[string](a, "kernel_type", "LINEAR"),
			NSupports:      read[int64](a, "n_supports", 0),
			OneClass:       read[int64](a, "one_class", 0),
			PostTransform:  read[string](a, "post_transform", "NONE"),
			Rho:            read[[]float32](a, "rho", nil),
			SupportVectors: read[[]float32](a, "support_vectors", nil),
		})
	case "SVMClassifier":
		return b.SVMClassifier(SVMClassifier{
			ClasslabelsInts:    read[[]int64](a, "classlabels_ints", nil),
			ClasslabelsStrings: read[[]string](a, "classlabels_strings", nil),
			Coefficients:       read[[]float32](a, "coefficients", nil),
			KernelParams:       read[[]float32](a, "kernel_params", nil),
			KernelType:         read[string](a, "kernel_type", "LINEAR"),
			PostTransform:      read[string](a, "post_transform", "NONE"),
			ProbA:              read[[]float32](a, "prob_a", nil),
			ProbB:              read[[]float32](a, "prob_b", nil),
			Rho:                read[[]float32](a, "rho", nil),
			SupportVectors:     read[[]float32](a, "support_vectors", nil),
			VectorsPerClass:    read[[]int64](a, "vectors_per_class", nil),
		})
	case "Scaler":
		return b.Scaler(Scaler{
			Offset: read[[]float32](a, "offset", nil),
			Scale:  read[[]float32](a, "scale", nil),
		})
	case "Imputer":
		return b.Imputer(Imputer{
			ImputedValueFloats: read[[]float32](a, "imputed_value_floats", nil),
			ImputedValueInt64s: read[[]int64](a, "imputed_value_int64s", nil),
			ReplacedValueFloat: read[float32](a, "replaced_value_float", 0),
			ReplacedValueInt64: read[int64](a, "replaced_value_int64", 0),
		})
	case "Normalizer":
		return b.Normalizer(Normalizer{Norm: read[string](a, "norm", "MAX")})
	case "Binarizer":
		return b.Binarizer(Binarizer{Threshold: read[float32](a, "threshold", 0)})
	case "OneHotEncoder":
		return b.OneHotEncoder(OneHotEncoder{
			CatsInt64s:  read[[]int64](a, "cats_int64s", nil),
			CatsStrings: read[[]string](a, "cats_strings", nil),
			Zeros:       read[int64](a, "zeros", 1),
		})
	case "LabelEncoder":
		return b.LabelEncoder(LabelEncoder{
			DefaultFloat:  read[float32](a, "default_float", 0),
			DefaultInt64:  read[int64](a, "default_int64", -1),
			DefaultString: read[string](a, "default_string", "_Unused"),
			DefaultTensor: read[[]byte](a, "default_tensor", nil),
			KeysFloats:    read[[]float32](a, "keys_floats", nil),
			KeysInt64s:    read[[]int64](a, "keys_int64s", nil),
			KeysStrings:   read[[]string](a, "keys_strings", nil),
			KeysTensor:    read[[]byte](a, "keys_tensor", nil),
			ValuesFloats:  read[[]float32](a, "values_floats", nil),
			ValuesInt64s:  read[[]int64](a, "values_int64s", nil),
			ValuesStrings: read[[]string](a, "values_strings", nil),
			ValuesTensor:  read[[]byte](a, "values_tensor", nil),
		})
	case "ArrayFeatureExtractor":
		return b.ArrayFeatureExtractor()
	case "ZipMap":
		return b.ZipMap(ZipMap{
			ClasslabelsInt64s:  read[[]int64](a, "classlabels_int64s", nil),
			ClasslabelsStrings: read[[]string](a, "classlabels_strings", nil),
		})
	case "Add":
		return b.Add()
	case "Sub":
		return b.Sub()
	case "Mul":
		return b.Mul()
	case "Div":
		return b.Div()
	case "Pow":
		return b.Pow()
	case "Neg":
		return b.Neg()
	case "Abs":
		return b.Abs()
	case "Sqrt":
		return b.Sqrt()
	case "Exp":
		return b.Exp()
	case "Log":
		return b.Log()
	case "Erf":
		return b.Erf()
	case "Sign":
		return b.Sign()
	case "Floor":
		return b.Floor()
	case "Ceil":
		return b.Ceil()
	case "Reciprocal":
		return b.Reciprocal()
	case "Min":
		return b.Min()
	case "Max":
		return b.Max()
	case "Sum":
		return b.Sum()
	case "Clip":
		return b.Clip(Clip{
			Max: read[float32](a, "max", 0),
			Min: read[float32](a, "min", 0),
		})
	case "Equal":
		return b.Equal()
	case "Less":
		return b.Less()
	case "LessOrEqual":
		return b.LessOrEqual()
	case "Greater":
		return b.Greater()
	case "GreaterOrEqual":
		return b.GreaterOrEqual()
	case "And":
		return b.And()
	case "Or":
		return b.Or()
	case "Not":
		return b.Not()
	case "Where":
		return b.Where()
	case "IsNaN":
		return b.IsNaN()
	case "Cast":
		return b.Cast(Cast{
			RoundMode: read[string](a, "round_mode", "up"),
			Saturate:  read[int64](a, "saturate", 1),
			To:        read[int64](a, "to", 0),
		})
	case "MatMul":
		return b.MatMul()
	case "Gemm":
		return b.Gemm(Gemm{
			Alpha:  read[float32](a, "alpha", 1),
			Beta:   read[float32](a, "beta", 1),
			TransA: read[int64](a, "transA", 0),
			TransB: read[int64](a, "transB", 0),
		})
	case "Relu":
		return b.Relu()
	case "LeakyRelu":
		return b.LeakyRelu(LeakyRelu{Alpha: read[float32](a, "alpha", 0.01)})
	case "Elu":
		return b.Elu(Elu{Alpha: read[float32](a, "alpha", 1)})
	case "Gelu":
		return b.Gelu(Gelu{Approximate: read[string](a, "approximate", "none")})
	case "Sigmoid":
		return b.Sigmoid()
	case "Tanh":
		return b.Tanh()
	case "Softplus":
		return b.Softplus()
	case "Softmax":
		return b.Softmax(Softmax{Axis: read[int64](a, "axis", -1)})
	case "LogSoftmax":
		return b.LogSoftmax(LogSoftmax{Axis: read[int64](a, "axis", -1)})
	case "BatchNormalization":
		return b.BatchNormalization(BatchNormalization{
			Epsilon:      read[float32](a, "epsilon", 1e-5),
			Momentum:     read[float32](a, "momentum", 0.9),
			Spatial:      read[int64](a, "spatial", 1),
			TrainingMode: read[int64](a, "training_mode", 0),
		})
	case "LayerNormalization":
		return b.LayerNormalization(LayerNormalization{
			Axis:      read[int64](a, "axis", -1),
			Epsilon:   read[float32](a, "epsilon", 1e-5),
			StashType: read[int64](a, "stash_type", 1),
		})
	case "ReduceSum":
		return b.ReduceSum(ReduceSum{
			Axes:              read[[]int64](a, "axes", nil),
			Keepdims:          read[int64](a, "keepdims", 1),
			NoopWithEmptyAxes: read[int64](a, "noop_with_empty_axes", 0),
		})
	case "ReduceMean":
		return b.ReduceMean(ReduceMean{
			Axes:              read[[]int64](a, "axes", nil),
			Keepdims:          read[int64](a, "keepdims", 1),
			NoopWithEmptyAxes: read[int64](a, "noop_with_empty_axes", 0),
		})
	case "ReduceMax":
		return b.ReduceMax(ReduceMax{
			Axes:              read[[]int64](a, "axes", nil),
			Keepdims:          read[int64](a, "keepdims", 1),
			NoopWithEmptyAxes: read[int64](a, "noop_with_empty_axes", 0),
		})
	case "ReduceMin":
		return b.ReduceMin(ReduceMin{
			Axes:              read[[]int64](a, "axes", nil),
			Keepdims:          read[int64](a, "keepdims", 1),
			NoopWithEmptyAxes: read[int64](a, "noop_with_empty_axes", 0),
		})
	case "ReduceProd":
		return b.ReduceProd(ReduceProd{
			Axes:              read[[]int64](a, "axes", nil),
			Keepdims:          read[int64](a, "keepdims", 1),
			NoopWithEmptyAxes: read[int64](a, "noop_with_empty_axes", 0),
		})
	case "ReduceSumSquare":
		return b.ReduceSumSquare(ReduceSumSquare{
			Axes:              read[[]int64](a, "axes", nil),
			Keepdims:          read[int64](a, "keepdims", 1),
			NoopWithEmptyAxes: read[int64](a, "noop_with_empty_axes", 0),
		})
	case "ReduceLogSumExp":
		return b.ReduceLogSumExp(ReduceLogSumExp{
			Axes:              read[[]int64](a, "axes", nil),
			Keepdims:          read[int64](a, "keepdims", 1),
			NoopWithEmptyAxes: read[int64](a, "noop_with_empty_axes", 0),
		})
	case "ArgMax":
		return b.ArgMax(ArgMax{
			Axis:            read[int64](a, "axis", 0),
			Keepdims:        read[int64](a, "keepdims", 1),
			SelectLastIndex: read[int64](a, "select_last_index", 0),
		})
	case "ArgMin":
		return b.ArgMin(ArgMin{
			Axis:            read[int64](a, "axis", 0),
			Keepdims:        read[int64](a, "keepdims", 1),
			SelectLastIndex: read[int64](a, "select_last_index", 0),
		})
	case "Identity":
		return b.Identity()
	case "Constant":
		return b.Constant(Constant{
			Value:        read[[]byte](a, "value", nil),
			ValueFloat:   read[float32](a, "value_float", 0),
			ValueFloats:  read[[]float32](a, "value_floats", nil),
			ValueInt:     read[int64](a, "value_int", 0),
			ValueInts:    read[[]int64](a, "value_ints", nil),
			ValueString:  read[string](a, "value_string", ""),
			ValueStrings: read[[]string](a, "value_strings", nil),
		})
	case "ConstantOfShape":
		return b.ConstantOfShape(ConstantOfShape{Value: read[[]byte](a, "value", nil)})
	case "Shape":
		return b.Shape(Shape{
			End:   read[int64](a, "end", 0),
			Start: read[int64](a, "start", 0),
		})
	case "Reshape":
		return b.Reshape(Reshape{Allowzero: read[int64](a, "allowzero", 0)})
	case "Flatten":
		return b.Flatten(Flatten{Axis: read[int64](a, "axis", 1)})
	case "Squeeze":
		return b.Squeeze(Squeeze{Axes: read[[]int64](a, "axes", nil)})
	case "Unsqueeze":
		return b.Unsqueeze(Unsqueeze{Axes: read[[]int64](a, "axes", nil)})
	case "Transpose":
		return b.Transpose(Transpose{Perm: read[[]int64](a, "perm", nil)})
	case "Concat":
		return b.Concat(Concat{Axis: read[int64](a, "axis", 0)})
	case "Split":
		return b.Split(Split{
			Axis:       read[int64](a, "axis", 0),
			NumOutputs: read[int64](a, "num_outputs", 0),
			Split:      read[[]int64](a, "split", nil),
		})
	case "Slice":
		return b.Slice(Slice{
			Axes:   read[[]int64](a, "axes", nil),
			Ends:   read[[]int64](a, "ends", nil),
			Starts: read[[]int64](a, "starts", nil),
		})
	case "Gather":
		return b.Gather(Gather{Axis: read[int64](a, "axis", 0)})
	case "Expand":
		return b.Expand()
	case "Conv":
		return b.Conv(Conv{
			AutoPad:     read[string](a, "auto_pad", "NOTSET"),
			Dilations:   read[[]int64](a, "dilations", nil),
			Group:       read[int64](a, "group", 1),
			KernelShape: read[[]int64](a, "kernel_shape", nil),
			Pads:        read[[]int64](a, "pads", nil),
			Strides:     read[[]int64](a, "strides", nil),
		})
	case "MaxPool":
		return b.MaxPool(MaxPool{
			AutoPad:      read[string](a, "auto_pad", "NOTSET"),
			CeilMode:     read[int64](a, "ceil_mode", 0),
			Dilations:    read[[]int64](a, "dilations", nil),
			KernelShape:  read[[]int64](a, "kernel_shape", nil),
			Pads:         read[[]int64](a, "pads", nil),
			StorageOrder: read[int64](a, "storage_order", 0),
			Strides:      read[[]int64](a, "strides", nil),
		})
	case "AveragePool":
		return b.AveragePool(AveragePool{
			AutoPad:         read[string](a, "auto_pad", "NOTSET"),
			CeilMode:        read[int64](a, "ceil_mode", 0),
			CountIncludePad: read[int64](a, "count_include_pad", 0),
			Dilations:       read[[]int64](a, "dilations", nil),
			KernelShape:     read[[]int64](a, "kernel_shape", nil),
			Pads:            read[[]int64](a, "pads", nil),
			Strides:         read[[]int64](a, "strides", nil),
		})
	case "GlobalAveragePool":
		return b.GlobalAveragePool()
	case "LSTM":
		return b.LSTM(LSTM{
			Activations: read[[]string](a, "activations", nil),
			Clip:        read[float32](a, "clip", 0),
			Direction:   read[string](a, "direction", "forward"),
			HiddenSize:  read[int64](a, "hidden_size", 0),
			InputForget: read[int64](a, "input_forget", 0),
			Layout:      read[int64](a, "layout", 0),
		})
	case "GRU":
		return b.GRU(GRU{
			Activations:       read[[]string](a, "activations", nil),
			Clip:              read[float32](a, "clip", 0),
			Direction:         read[string](a, "direction", "forward"),
			HiddenSize:        read[int64](a, "hidden_size", 0),
			Layout:            read[int64](a, "layout", 0),
			LinearBeforeReset: read[int64](a, "linear_before_reset", 0),
		})
	}
	return none
}
