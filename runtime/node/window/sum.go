package window

import (
	"math"
	"math/bits"

	"nervix/generated/datatype"
	"nervix/generated/failure"
)

// total is a number of values with their sum. Only a result must be in range, so the sum has a second word: integers
// have 128 bits, and floats put aside a number of halfRange when they would overflow.
type total [totalWords]uint64

const (
	countWord = iota
	sumWord
	carryWord
	totalWords

	halfRange = 0x1p1023
)

func (s *summary) total(group int, slot *slot) *total { return (*total)(s.record(group)[slot.word:]) }

func (s *summary) foldTotal(slot *slot, values *series, from int, groups []int32) {
	words, each, numbers := s.words, s.wordsEach, values.words()
	for n, group := range groups {
		if values.isNull(from + n) {
			continue
		}
		t, value := (*total)(words[int(group)*each+slot.word:]), numbers[from+n]
		if slot.value != realForm {
			t.addWhole(slot.value, value)
		} else if sum := math.Float64frombits(t[sumWord]) + math.Float64frombits(value); finite(sum) {
			t[countWord], t[sumWord] = t[countWord]+1, math.Float64bits(sum)
		} else {
			t[countWord]++
			t.addReal(math.Float64frombits(value))
		}
	}
}

func (t *total) addWhole(of form, value uint64) {
	t[countWord]++
	var carry uint64
	if t[sumWord], carry = bits.Add64(t[sumWord], value, 0); of == integerForm {
		carry += uint64(int64(value) >> 63)
	}
	t[carryWord] += carry
}

func (t *total) addReal(value float64) {
	sum := math.Float64frombits(t[sumWord])
	for math.IsInf(sum+value, 0) && finite(sum) && finite(value) {
		if math.Abs(sum) < math.Abs(value) {
			sum, value = value, sum
		}
		// The larger one is at least halfRange, so this rounds nothing.
		t[carryWord] += uint64(int64(math.Copysign(1, sum)))
		sum -= math.Copysign(halfRange, sum)
	}
	t[sumWord] = math.Float64bits(sum + value)
}

func (t *total) merge(of form, more *total) {
	var carry uint64
	if of == realForm {
		t.addReal(math.Float64frombits(more[sumWord]))
	} else {
		t[sumWord], carry = bits.Add64(t[sumWord], more[sumWord], 0)
	}
	t[countWord], t[carryWord] = t[countWord]+more[countWord], t[carryWord]+more[carryWord]+carry
}

// divided returns the sum divided by a number.
func (t *total) divided(of form, by float64) float64 {
	high := int64(t[carryWord])
	switch sum := math.Float64frombits(t[sumWord]); {
	case of != realForm:
		// The low word counts as signed, so that a small negative sum is no difference of two large numbers.
		return (float64(high+int64(t[sumWord]>>63))*0x1p64 + float64(int64(t[sumWord]))) / by
	case high == 0:
		return sum / by
	default:
		return (sum*0x1p-64 + float64(high)*(halfRange*0x1p-64)) / by * 0x1p64
	}
}

// sum returns the bits of the sum, if it fits a type.
func (t *total) sum(of form, kind datatype.Kind) (uint64, failure.Failure) {
	low, high := t[sumWord], int64(t[carryWord])
	switch {
	case of == realForm:
		sum := t.divided(of, 1)
		if kind == datatype.KindF32 {
			sum = float64(float32(sum))
		}
		return finiteResult("SUM", sum)
	case of == integerForm && high == int64(low)>>63 && fitsSigned(int64(low), kind), of == naturalForm && high == 0 && fitsUnsigned(low, kind):
		return low, nil
	}
	return 0, &failure.Overflow{Operation: "SUM", Type: kind.String()}
}

// finiteResult returns the bits of the F64 result of an aggregate.
func finiteResult(operation string, value float64) (uint64, failure.Failure) {
	if !finite(value) {
		return 0, &failure.InvalidArgument{Operation: operation, Reason: "the result is not finite"}
	}
	return math.Float64bits(value), nil
}

func fitsSigned(v int64, kind datatype.Kind) bool {
	switch kind {
	case datatype.KindI8:
		return v == int64(int8(v))
	case datatype.KindI16:
		return v == int64(int16(v))
	case datatype.KindI32:
		return v == int64(int32(v))
	}
	return true
}

func fitsUnsigned(v uint64, kind datatype.Kind) bool {
	switch kind {
	case datatype.KindU8:
		return v == uint64(uint8(v))
	case datatype.KindU16:
		return v == uint64(uint16(v))
	case datatype.KindU32:
		return v == uint64(uint32(v))
	}
	return true
}
