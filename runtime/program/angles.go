package program

import (
	"encoding/binary"
	"math"

	"nervix/generated/datatype"
)

func (functions) Radians(a []term) (term, error) {
	return elementary("radians", a, func(x float64) float64 { return x * (math.Pi / 180) })
}

func (functions) Degrees(a []term) (term, error) {
	return elementary("degrees", a, func(x float64) float64 { return x * (180 / math.Pi) })
}

func (functions) Pi([]term) (term, error) {
	v := new(vector)
	v.reset(datatype.KindF64, 1, true)
	v.values = binary.NativeEndian.AppendUint64(nil, math.Float64bits(math.Pi))
	return term{step: &constant{v}}, nil
}
