package onnx

import (
	"math"
	"slices"

	"nervix/generated/operator"
)

// ZipMap leaves the probabilities a tensor: no column holds maps.
func (builder) ZipMap(operator.ZipMap) kernel { return identity }

// features returns a tensor as a matrix with a row for each sample.
func features(t *tensor) (rows, width int) {
	demand(len(t.shape) == 1 || len(t.shape) == 2, "the input has neither one axis nor two")
	return sizeOf(t.shape[:len(t.shape)-1]), t.shape[len(t.shape)-1]
}

// perFeature returns values for each feature, or one for all, in a form that broadcasts.
func perFeature[T scalar](list []T) *tensor {
	if len(list) == 1 {
		return vector(list).reshaped()
	}
	return vector(list)
}

func (builder) Scaler(a operator.Scaler) kernel {
	demand(len(a.Offset) > 0 && len(a.Scale) > 0, "it has no offset or no scale")
	return func(s *Session, in []*tensor) *tensor {
		t := in[0]
		if t.element() != F64 {
			t = s.numeric(t, F32)
		}
		t = s.arithmetic(subtract, t, s.expand(s.cast(perFeature(a.Offset), t.element()), t.shape))
		return s.cast(s.arithmetic(multiply, t, s.expand(s.cast(perFeature(a.Scale), t.element()), t.shape)), F32)
	}
}

func (builder) Imputer(a operator.Imputer) kernel {
	return func(s *Session, in []*tensor) *tensor {
		if in[0].element().isFloat() {
			return impute(s, in[0], F64, perFeature(a.ImputedValueFloats), float64(a.ReplacedValueFloat))
		}
		return impute(s, in[0], I64, perFeature(a.ImputedValueInt64s), a.ReplacedValueInt64)
	}
}

func impute[T number](s *Session, t *tensor, wide Element, imputed *tensor, replaced T) *tensor {
	out, to := fresh[T](s, t.shape...)
	otherwise := valuesOf[T](s.expand(s.cast(imputed, wide), t.shape))
	for i, x := range valuesOf[T](s.numeric(t, wide)) {
		if to[i] = x; x == replaced || math.IsNaN(float64(x)) && math.IsNaN(float64(replaced)) {
			to[i] = otherwise[i]
		}
	}
	return s.cast(out, t.element())
}

func (builder) Normalizer(a operator.Normalizer) kernel {
	norm := choice("Normalizer with norm", a.Norm, "MAX", "L1", "L2")
	return func(s *Session, in []*tensor) *tensor {
		_, width := features(in[0])
		out, to := fresh[float32](s, in[0].shape...)
		for from := s.reals(s.numeric(in[0], F64)); len(from) > 0; from, to = from[width:], to[width:] {
			divisor := 0.0
			switch row := from[:width]; norm {
			case 0:
				divisor = slices.Max(row)
			case 1:
				for _, x := range row {
					divisor += math.Abs(x)
				}
			default:
				for _, x := range row {
					divisor += x * x
				}
				divisor = math.Sqrt(divisor)
			}
			if divisor == 0 {
				divisor = 1
			}
			for i, x := range from[:width] {
				to[i] = float32(x / divisor)
			}
		}
		return out
	}
}

func (builder) Binarizer(a operator.Binarizer) kernel {
	threshold := vector([]float64{float64(a.Threshold)}).reshaped()
	return func(s *Session, in []*tensor) *tensor {
		return s.cast(s.compare(less, threshold, s.numeric(in[0], F64)), in[0].element())
	}
}

func (builder) ArrayFeatureExtractor() kernel {
	return func(s *Session, in []*tensor) *tensor {
		t := in[0]
		if len(t.shape) == 1 {
			t = t.reshaped(1, t.size())
		}
		return s.gather(t, axisOf(-1, len(t.shape)), s.integers(in[1], nil), in[1].size())
	}
}

// dictionary finds the positions of keys. All NaN are one key.
type dictionary struct {
	texts   map[string]int64
	numbers map[int64]int64
	floats  bool
}

func newDictionary(s *Session, keys *tensor) *dictionary {
	s.hold(64 * keys.size())
	d := &dictionary{floats: keys.element().isFloat()}
	if texts, is := keys.storage.(values[string]); is {
		d.texts = positionsOf(texts)
	} else {
		d.numbers = positionsOf(d.bits(s, keys))
	}
	return d
}

func positionsOf[K comparable](keys []K) map[K]int64 {
	positions := make(map[K]int64, len(keys))
	for i, key := range slices.Backward(keys) {
		positions[key] = int64(i) + 1
	}
	return positions
}

func (d *dictionary) bits(s *Session, t *tensor) []int64 {
	if !d.floats {
		return s.integers(s.numeric(t, I64), nil)
	}
	list := scratch[int64](s, t.size())
	for i, x := range s.reals(t) {
		list[i] = int64(ordered(x))
	}
	return list
}

// find returns positions that count from 1, and 0 for an unknown key.
func (d *dictionary) find(s *Session, t *tensor) []int64 {
	s.spend(t.size() * costly)
	found := scratch[int64](s, t.size())
	if d.texts != nil {
		s.read(valuesOf[string](t))
		for i, text := range valuesOf[string](t) {
			found[i] = d.texts[text]
		}
		return found
	}
	for i, key := range d.bits(s, t) {
		found[i] = d.numbers[key]
	}
	return found
}

// oneOf returns the list that a node gives, of several for different elements.
func oneOf(what string, lists ...*tensor) *tensor {
	lists = slices.DeleteFunc(lists, func(t *tensor) bool { return t == nil || t.size() == 0 })
	if len(lists) != 1 {
		fail(byForm, "it needs one list of %s", what)
	}
	return lists[0].reshaped(lists[0].size())
}

func (b builder) OneHotEncoder(a operator.OneHotEncoder) kernel {
	categories := oneOf("categories", vector(a.CatsInt64s), vector(a.CatsStrings))
	known, count := newDictionary(b.compiler.session, categories), categories.size()
	return func(s *Session, in []*tensor) *tensor {
		out, to := fresh[float32](s, slices.Concat(in[0].shape, []int{count})...)
		for i, position := range known.find(s, in[0]) {
			if position > 0 {
				to[i*count+int(position)-1] = 1
			} else if a.Zeros == 0 {
				fail(byValue, "a category is unknown")
			}
		}
		return out
	}
}

func (b builder) LabelEncoder(a operator.LabelEncoder) kernel {
	s := b.compiler.session
	keys := oneOf("keys", vector(a.KeysFloats), vector(a.KeysInt64s), vector(a.KeysStrings), b.tensor(a.KeysTensor))
	labels := oneOf("values", vector(a.ValuesFloats), vector(a.ValuesInt64s), vector(a.ValuesStrings), b.tensor(a.ValuesTensor))
	demand(keys.size() == labels.size(), "its keys and values differ in number")
	otherwise := b.tensor(a.DefaultTensor)
	switch element := labels.element(); {
	case otherwise != nil:
	case element == String:
		otherwise = vector([]string{a.DefaultString})
	case element.isFloat():
		otherwise = s.cast(vector([]float32{a.DefaultFloat}), element)
	default:
		otherwise = s.cast(vector([]int64{a.DefaultInt64}), element)
	}
	known, table := newDictionary(s, keys), s.concat(0, otherwise.reshaped(1), labels)
	return func(s *Session, in []*tensor) *tensor {
		return s.gather(table, 0, known.find(s, in[0]), in[0].shape...)
	}
}
