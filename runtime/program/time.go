package program

import (
	"errors"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"time"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/runtime/text/instant"
)

// text returns an argument that must be a constant text.
func (t term) text() (string, error) {
	if t.known == nil || t.known.isNull(0) {
		return "", errors.New("a pattern, span, zone or name is no constant")
	}
	return string(t.known.textAt(0)), nil
}

// span returns a constant duration in nanoseconds.
func (t term) span() (int64, error) {
	text, err := t.text()
	if err != nil {
		return 0, err
	}
	span, err := time.ParseDuration(text)
	if err != nil || span <= 0 {
		return 0, fmt.Errorf("%q is no span", text)
	}
	return int64(span), nil
}

// zoneOf returns the zone that the third argument names; UTC without one.
func zoneOf(a []term) (instant.Zone, error) {
	if len(a) < 3 {
		return instant.Zone{}, nil
	}
	name, err := a[2].text()
	zone, known := instant.LoadZone(name)
	if err == nil && !known {
		err = fmt.Errorf("%q is no time zone", name)
	}
	return zone, err
}

// patternOf returns the pattern of the second argument and the zone of the third.
func patternOf(a []term, compile func(string) (*instant.Pattern, error)) (*instant.Pattern, instant.Zone, error) {
	text, textErr := a[1].text()
	pattern, patternErr := compile(text)
	zone, zoneErr := zoneOf(a)
	return pattern, zone, errors.Join(textErr, patternErr, zoneErr)
}

func beyondTime(name string) failure.Failure {
	return &failure.Overflow{Operation: name, Type: datatype.KindDatetime.String()}
}

func (functions) ParseTime(a []term) (term, error) {
	pattern, zone, err := patternOf(a, instant.CompileReading)
	text, _ := a[1].text()
	return term{step: &timeParse{a[0].register, pattern, zone, [...]failure.Failure{
		instant.Unmatched:  &failure.InvalidArgument{Operation: "parse_time", Reason: "the text does not have the form '" + text + "'"},
		instant.NoSuchTime: &failure.InvalidArgument{Operation: "parse_time", Reason: "the calendar has no such date or time"},
		instant.OutOfRange: beyondTime("parse_time"),
	}}}, err
}

func (functions) TryParseTime(a []term) (term, error) {
	pattern, zone, err := patternOf(a, instant.CompileReading)
	return term{step: &timeParse{operand: a[0].register, pattern: pattern, zone: zone}}, err
}

// timeParse reads instants by a pattern. An outcome without a failure gives null.
type timeParse struct {
	operand  uint32
	pattern  *instant.Pattern
	zone     instant.Zone
	failures [instant.OutOfRange + 1]failure.Failure
}

func (s *timeParse) run(m *Machine, to *vector) *vector {
	from := m.registers[s.operand]
	if !m.strict(to, datatype.KindDatetime, from) {
		return to
	}
	instants := values[int64](to.ownValues(8 * to.rows))
	for row := range instants {
		outcome := instant.Parsed
		if instants[row] = 0; !to.isNull(row) {
			instants[row], outcome = s.pattern.Parse(from.textAt(row), s.zone)
		}
		if why := s.failures[outcome]; why != nil {
			m.fail(to, row, why)
		} else if outcome != instant.Parsed {
			to.invalidate(row)
		}
	}
	return to
}

func (functions) FormatTime(a []term) (term, error) {
	pattern, zone, err := patternOf(a, instant.CompileWriting)
	if err != nil {
		return term{}, err
	}
	return written(a[:1], func(_ *Machine, operands []*vector) writer {
		from := values[int64](operands[0].values)
		return func(text []byte, row int) ([]byte, failure.Failure) {
			return pattern.Append(text, from[row], zone), nil
		}
	})
}

// timeMap computes an instant or an I64 from one or two operands that are instants or integers.
type timeMap struct {
	kind     datatype.Kind
	operands []uint32
	// compute gets 1 for a second operand that is absent, and the bits of one that is U64. It reports false for a
	// result out of range.
	compute func(first, second int64) (int64, bool)
	failure failure.Failure
}

var justOne = integers{values: []int64{1}}

func (s *timeMap) run(m *Machine, to *vector) *vector {
	var list [2]*vector
	operands := m.operands(list[:0], s.operands)
	if !m.strict(to, s.kind, operands...) {
		return to
	}
	first, second := m.integers(0, operands[0]), justOne
	switch {
	case len(operands) == 1:
	case operands[1].kind == datatype.KindU64:
		second = integers{values[int64](operands[1].values), operands[1].step()}
	default:
		second = m.integers(1, operands[1])
	}
	results := values[int64](to.ownValues(8 * to.rows))
	for row := range results {
		var ok bool
		if results[row], ok = s.compute(first.at(row), second.at(row)); !ok && !to.isNull(row) {
			m.fail(to, row, s.failure)
		}
	}
	return to
}

func (functions) TimeFloor(a []term) (term, error) {
	span, spanErr := a[1].span()
	zone, zoneErr := zoneOf(a)
	floor := func(at, _ int64) (int64, bool) { return zone.Floor(at, span) }
	return term{step: &timeMap{datatype.KindDatetime, registersOf(a[:1]), floor, beyondTime("time_floor")}}, errors.Join(spanErr, zoneErr)
}

// part returns a constant part of a date, which is at most last.
func (t term) part(last instant.Part) (instant.Part, error) {
	text, err := t.text()
	at := slices.Index(instant.Parts[:last+1], text)
	if err == nil && at < 0 {
		err = fmt.Errorf("%q is no such part of a date", text)
	}
	return instant.Part(max(at, 0)), err
}

func (functions) DatePart(a []term) (term, error) {
	part, partErr := a[0].part(instant.ISOYear)
	zone, zoneErr := zoneOf(a)
	read := func(at, _ int64) (int64, bool) { return int64(zone.Part(at, part)), true }
	return term{step: &timeMap{kind: datatype.KindI64, operands: registersOf(a[1:2]), compute: read}}, errors.Join(partErr, zoneErr)
}

func (functions) DateTrunc(a []term) (term, error) {
	unit, unitErr := a[0].part(instant.Second)
	zone, zoneErr := zoneOf(a)
	start := func(at, _ int64) (int64, bool) { return zone.Truncate(at, unit) }
	return term{step: &timeMap{datatype.KindDatetime, registersOf(a[1:2]), start, beyondTime("date_trunc")}}, errors.Join(unitErr, zoneErr)
}

func (functions) DateAdd(a []term) (term, error) {
	unit, unitErr := a[0].part(instant.Second)
	zone, zoneErr := zoneOf(a[1:])
	add := func(count, at int64) (int64, bool) { return zone.Add(at, count, unit) }
	return term{step: &timeMap{datatype.KindDatetime, registersOf(a[1:3]), add, beyondTime("date_add")}}, errors.Join(unitErr, zoneErr)
}

func (functions) TimeAdd(a []term) (term, error) { return shifted("time_add", a, false) }
func (functions) TimeSub(a []term) (term, error) { return shifted("time_sub", a, true) }

// shifted moves instants by spans. It computes with the distance to the end of the range, since a shift may be
// longer than an I64 and still end within it.
func shifted(name string, a []term, back bool) (term, error) {
	span, err := a[1].span()
	operands := append(registersOf(a[:1]), registersOf(a[2:])...)
	unsigned := len(a) > 2 && a[2].kind == datatype.KindU64
	shift := func(at, times int64) (int64, bool) {
		count, negative := uint64(times), times < 0 && !unsigned
		if negative {
			count = -count
		}
		high, distance := bits.Mul64(count, uint64(span))
		if high != 0 {
			return 0, false
		}
		if back != negative {
			return at - int64(distance), distance <= uint64(at)+1<<63
		}
		return at + int64(distance), distance <= math.MaxInt64-uint64(at)
	}
	return term{step: &timeMap{datatype.KindDatetime, operands, shift, beyondTime(name)}}, err
}

func (functions) TimeDiff(a []term) (term, error) {
	span, err := a[2].span()
	difference := func(later, earlier int64) (int64, bool) {
		if later < earlier {
			spans := uint64(earlier-later) / uint64(span)
			return -int64(spans), spans <= 1<<63
		}
		spans := uint64(later-earlier) / uint64(span)
		return int64(spans), spans < 1<<63
	}
	why := &failure.Overflow{Operation: "time_diff", Type: datatype.KindI64.String()}
	return term{step: &timeMap{datatype.KindI64, registersOf(a[:2]), difference, why}}, err
}

func (functions) ToEpoch(a []term) (term, error)   { return toEpoch(a, instant.Seconds) }
func (functions) ToEpochMs(a []term) (term, error) { return toEpoch(a, instant.Milliseconds) }

func toEpoch(a []term, unit instant.Unit) (term, error) {
	count := func(at, _ int64) (int64, bool) { return unit.Count(at), true }
	return term{step: &timeMap{kind: datatype.KindI64, operands: registersOf(a), compute: count}}, nil
}

func (functions) FromEpoch(a []term) (term, error) {
	return fromEpoch("from_epoch", a, instant.Seconds)
}

func (functions) FromEpochMs(a []term) (term, error) {
	return fromEpoch("from_epoch_ms", a, instant.Milliseconds)
}

func fromEpoch(name string, a []term, unit instant.Unit) (term, error) {
	switch a[0].kind {
	case datatype.KindF32:
		return term{step: &conversion{a[0].register, datatype.KindDatetime, floatEpoch[float32](unit, 32), beyondTime(name)}}, nil
	case datatype.KindF64:
		return term{step: &conversion{a[0].register, datatype.KindDatetime, floatEpoch[float64](unit, 64), beyondTime(name)}}, nil
	}
	whole := func(count, _ int64) (int64, bool) { return unit.OfCount(count) }
	return term{step: &timeMap{datatype.KindDatetime, registersOf(a), whole, beyondTime(name)}}, nil
}

func floatEpoch[F float](unit instant.Unit, size int) conversionKernel {
	return func(to, from *vector, first, last int) (suspect bool) {
		instants := values[int64](to.values)[first:last]
		for i, number := range values[F](from.values)[first:last] {
			var ok bool
			instants[i], ok = unit.OfFloat(float64(number), size)
			suspect = suspect || !ok
		}
		return suspect
	}
}
