package onnx

import (
	"math"
	"slices"

	"nervix/generated/operator"
)

// transform is what a model does with its scores at the end. The numbers are those of TreeEnsemble.
type transform int

const (
	untransformed transform = iota
	bySoftmax
	byLogistic
	bySoftmaxOfNonZeros
	byProbit
)

func transformOf(name string) transform {
	return transform(choice("post_transform", name, "NONE", "SOFTMAX", "LOGISTIC", "SOFTMAX_ZERO", "PROBIT"))
}

// apply changes a matrix of scores in place, and casts it.
func (t transform) apply(s *Session, scores *tensor, element Element) *tensor {
	width := scores.shape[1]
	for all := valuesOf[float64](scores); len(all) > 0 && t != untransformed; all = all[width:] {
		s.spend(width * costly)
		switch row := all[:width]; t {
		case bySoftmaxOfNonZeros:
			if !slices.ContainsFunc(row, func(x float64) bool { return math.Abs(x) > 1e-7 }) {
				continue
			}
			for i, x := range row {
				if math.Abs(x) <= 1e-7 {
					row[i] = math.Inf(-1)
				}
			}
			softmax(row)
		case bySoftmax:
			softmax(row)
		case byLogistic:
			for i, x := range row {
				row[i] = logistic(x)
			}
		default:
			for i, x := range row {
				row[i] = math.Sqrt2 * math.Erfinv(2*x-1)
			}
		}
	}
	return s.cast(scores, element)
}

// bothClasses makes two columns of the scores of the second class. The first is their distance from a total.
func (s *Session) bothClasses(scores *tensor, total float64) *tensor {
	out, to := fresh[float64](s, scores.shape[0], 2)
	for i, score := range valuesOf[float64](scores) {
		to[2*i], to[2*i+1] = total-score, score
	}
	return out
}

// classify returns the label with the highest score of each row, and gives the scores as the second output.
func (s *Session) classify(labels, scores *tensor, post transform) *tensor {
	best := scratch[int64](s, scores.shape[0])
	positions(greatest, best, valuesOf[float64](scores), labels.size(), false)
	s.more = append(s.more, post.apply(s, scores, F32))
	return s.gather(labels, 0, best, len(best))
}

// linear returns the scores of samples, with a row of coefficients for each of them.
func (s *Session) linear(x *tensor, count int, coefficients, intercepts []float64) *tensor {
	rows, width := features(x)
	demand(count*width == len(coefficients), "the input has another number of features than the model")
	demand(len(intercepts) == 0 || len(intercepts) == count, "it has not one intercept for each score")
	out, to := fresh[float64](s, rows, count)
	for at := 0; at < len(to); at += count {
		copy(to[at:], intercepts)
	}
	addProducts(s, to, s.reals(s.numeric(x, F64)), coefficients, count, width)
	return out
}

func (b builder) LinearRegressor(a operator.LinearRegressor) kernel {
	coefficients, intercepts, post := b.reals(a.Coefficients, nil), b.reals(a.Intercepts, nil), transformOf(a.PostTransform)
	demand(a.Targets > 0 && a.Targets <= int64(len(coefficients)), "targets is not valid")
	return func(s *Session, in []*tensor) *tensor {
		return post.apply(s, s.linear(in[0], int(a.Targets), coefficients, intercepts), F32)
	}
}

func (b builder) LinearClassifier(a operator.LinearClassifier) kernel {
	coefficients, intercepts, post := b.reals(a.Coefficients, nil), b.reals(a.Intercepts, nil), transformOf(a.PostTransform)
	labels := oneOf("labels", vector(a.ClasslabelsInts), vector(a.ClasslabelsStrings))
	return func(s *Session, in []*tensor) *tensor {
		if _, width := features(in[0]); labels.size() == 2 && width == len(coefficients) {
			return s.classify(labels, s.bothClasses(s.linear(in[0], 1, coefficients, intercepts), 0), post)
		}
		return s.classify(labels, s.linear(in[0], labels.size(), coefficients, intercepts), post)
	}
}
