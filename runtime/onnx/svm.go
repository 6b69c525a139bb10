package onnx

import (
	"math"

	"nervix/generated/operator"
)

// supports are the support vectors of a machine, with its kernel function.
type supports struct {
	count                 int
	vectors               []float64
	function              int
	gamma, offset, degree float64
}

const (
	linearFunction = iota
	polynomialFunction
	radialFunction
	sigmoidFunction
)

func (b builder) supports(count int64, vectors []float32, function string, parameters []float32) *supports {
	demand(count >= 0 && count <= int64(len(vectors)) && (len(parameters) == 0 || len(parameters) == 3), "its support vectors are not valid")
	v := &supports{count: int(count), vectors: b.reals(vectors, nil), function: choice("kernel_type", function, "LINEAR", "POLY", "RBF", "SIGMOID")}
	if len(parameters) > 0 {
		v.gamma, v.offset, v.degree = float64(parameters[0]), float64(parameters[1]), float64(parameters[2])
	}
	return v
}

// each calls a function with the value of the kernel function for every vector, sample by sample.
func (v *supports) each(s *Session, x *tensor, use func(row int, likeness []float64)) {
	rows, width := features(x)
	demand(v.count*width == len(v.vectors), "the input has another number of features than the model")
	s.expect(rows * v.count * (width + costly))
	from, likeness := s.reals(s.numeric(x, F64)), scratch[float64](s, v.count)
	for row := range rows {
		s.spend(v.count * (width + costly))
		sample := from[row*width:][:width]
		for i := range likeness {
			vector, sum := v.vectors[i*width:][:width], 0.0
			if v.function == radialFunction {
				for k, value := range sample {
					sum += (value - vector[k]) * (value - vector[k])
				}
				likeness[i] = math.Exp(-v.gamma * sum)
				continue
			}
			for k, value := range sample {
				sum += value * vector[k]
			}
			switch v.function {
			case linearFunction:
				likeness[i] = sum
			case polynomialFunction:
				likeness[i] = math.Pow(v.gamma*sum+v.offset, v.degree)
			case sigmoidFunction:
				likeness[i] = math.Tanh(v.gamma*sum + v.offset)
			}
		}
		use(row, likeness)
	}
}

func dot(a, b []float64) (sum float64) {
	for i, x := range a {
		sum += x * b[i]
	}
	return sum
}

func (b builder) SVMRegressor(a operator.SVMRegressor) kernel {
	v := b.supports(a.NSupports, a.SupportVectors, a.KernelType, a.KernelParams)
	coefficients, rho, post := b.reals(a.Coefficients, nil), b.reals(a.Rho, nil), transformOf(a.PostTransform)
	demand(len(rho) == 1 && len(coefficients) >= v.count, "its coefficients do not fit its support vectors")
	return func(s *Session, in []*tensor) *tensor {
		rows, _ := features(in[0])
		out, to := fresh[float64](s, rows, 1)
		if v.count == 0 {
			copy(to, s.reals(s.linear(in[0], 1, coefficients, rho)))
		} else {
			v.each(s, in[0], func(row int, likeness []float64) { to[row] = dot(likeness, coefficients) + rho[0] })
		}
		for i := 0; i < rows && a.OneClass != 0; i++ {
			to[i] = 2*float64(truth(to[i] > 0)) - 1
		}
		return post.apply(s, out, F32)
	}
}

// SVMClassifier has a decision for each pair of classes, and the class with the most votes wins.
func (b builder) SVMClassifier(a operator.SVMClassifier) kernel {
	labels := oneOf("labels", vector(a.ClasslabelsInts), vector(a.ClasslabelsStrings))
	coefficients, rho, post := b.reals(a.Coefficients, nil), b.reals(a.Rho, nil), transformOf(a.PostTransform)
	classes, pairs := labels.size(), labels.size()*(labels.size()-1)/2
	starts := []int{0}
	for i, count := range a.VectorsPerClass {
		demand(count >= 0 && count <= maximumElements, "its support vectors are not valid")
		starts = append(starts, starts[i]+int(count))
	}
	v := b.supports(int64(starts[len(starts)-1]), a.SupportVectors, a.KernelType, a.KernelParams)
	if v.count == 0 {
		fail(byLack, "SVMClassifier without support vectors")
	}
	fits := classes > 1 && len(starts) == classes+1 && len(rho) == pairs && len(coefficients) == (classes-1)*v.count
	demand(fits && len(a.ProbA) == len(a.ProbB) && (len(a.ProbA) == 0 || len(a.ProbA) == pairs), "its coefficients do not fit its support vectors")
	return func(s *Session, in []*tensor) *tensor {
		rows, _ := features(in[0])
		scores, decisions := fresh[float64](s, rows, pairs)
		_, votes := fresh[int64](s, rows, classes)
		v.each(s, in[0], func(row int, likeness []float64) {
			s.spend(len(coefficients) + pairs*costly)
			pair := 0
			for i := range classes {
				for j := i + 1; j < classes; j, pair = j+1, pair+1 {
					decision := rho[pair] + dot(likeness[starts[i]:starts[i+1]], coefficients[(j-1)*v.count+starts[i]:]) +
						dot(likeness[starts[j]:starts[j+1]], coefficients[i*v.count+starts[j]:])
					if decisions[row*pairs+pair] = decision; decision > 0 {
						votes[row*classes+i]++
					} else {
						votes[row*classes+j]++
					}
				}
			}
		})
		if len(a.ProbA) > 0 {
			scores = s.probabilities(scores, classes, a.ProbA, a.ProbB)
		} else if classes == 2 {
			scores = s.bothClasses(scores, 0)
		}
		s.more = append(s.more, post.apply(s, scores, F32))
		best := scratch[int64](s, rows)
		positions(greatest, best, votes, classes, false)
		return s.gather(labels, 0, best, rows)
	}
}

// probabilities turns the decisions between pairs into a probability of each class. It minimises pQp by the iteration of
// Wu, Lin and Weng, and stops where the libraries that train these models do, far from the limit.
func (s *Session) probabilities(scores *tensor, classes int, slope, offset []float32) *tensor {
	out, to := fresh[float64](s, scores.shape[0], classes)
	q, qp := scratch[float64](s, classes*classes), scratch[float64](s, classes)
	for decisions := valuesOf[float64](scores); len(to) > 0; to, decisions = to[classes:], decisions[len(slope):] {
		clear(q)
		p, pair := to[:classes], 0
		for i := range p {
			p[i] = 1 / float64(classes)
			for j := i + 1; j < classes; j, pair = j+1, pair+1 {
				wins := min(max(logistic(-decisions[pair]*float64(slope[pair])-float64(offset[pair])), 1e-7), 1-1e-7)
				q[i*classes+i] += (1 - wins) * (1 - wins)
				q[j*classes+j] += wins * wins
				q[i*classes+j], q[j*classes+i] = -wins*(1-wins), -wins*(1-wins)
			}
		}
		for range 100 {
			clear(qp)
			addProducts(s, qp, p, q, classes, classes)
			s.spend(len(q) * costly)
			pqp, worst := dot(p, qp), 0.0
			for _, x := range qp {
				worst = max(worst, math.Abs(x-pqp))
			}
			if !(worst >= 0.005/float64(classes)) {
				break
			}
			for i := range p {
				row := q[i*classes:]
				change := (pqp - qp[i]) / row[i]
				p[i] += change
				pqp = (pqp + change*(change*row[i]+2*qp[i])) / (1 + change) / (1 + change)
				for j := range p {
					qp[j], p[j] = (qp[j]+change*row[j])/(1+change), p[j]/(1+change)
				}
			}
		}
	}
	return out
}
