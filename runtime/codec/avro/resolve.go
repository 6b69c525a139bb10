package avro

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/text/instant"
)

// Resolution rewrites records of one schema as records of another. It is immutable.
type Resolution struct {
	from, to *Schema
	sources  []int // for each member of to its index in from; -1 takes the default
}

// Resolve matches the fields of two records by name or alias. One of them is the schema of a codec.
func Resolve(from, to *Schema) (*Resolution, error) {
	if from.kind != kindRecord || to.kind != kindRecord {
		return nil, errors.New("it is no record")
	}
	r := &Resolution{from: from, to: to}
	for _, wanted := range to.members {
		source := slices.IndexFunc(from.members, func(m member) bool { return m.name == wanted.name })
		if source < 0 {
			source = slices.IndexFunc(from.members, func(m member) bool {
				return slices.Contains(m.aliases, wanted.name) || slices.Contains(wanted.aliases, m.name)
			})
		}
		switch {
		case source < 0 && wanted.fallback == nil:
			return nil, fmt.Errorf("field '%s' is required but not written", wanted.name)
		case source >= 0 && !convertible(from.members[source].schema, wanted.schema):
			return nil, fmt.Errorf("field '%s' is written as %s and cannot become %s", wanted.name, from.members[source].schema.name, wanted.schema.name)
		}
		r.sources = append(r.sources, source)
	}
	return r, nil
}

// Dropped returns the name of a field that is written and has no place; empty when there is none.
func (r *Resolution) Dropped() string {
	for i, written := range r.from.members {
		if !slices.Contains(r.sources, i) {
			return written.name
		}
	}
	return ""
}

// convertible reports whether some values of one schema have a form in another.
func convertible(from, to *Schema) bool {
	switch {
	case from.kind == kindUnion:
		return slices.ContainsFunc(from.branches, func(branch *Schema) bool { return convertible(branch, to) })
	case to.kind == kindUnion:
		return to.branchFor(from) >= 0
	case from.integer():
		return to.kind >= kindInt && to.kind <= kindDouble || from.unit > 0 && to.kind == kindString
	case from.textual():
		return to.textual() || from.kind == kindString && to.unit > 0
	case from.kind == kindArray:
		return to.kind == kindArray && convertible(from.items, to.items)
	}
	return from.kind == to.kind && from.kind <= kindDouble || from.kind == kindFloat && to.kind == kindDouble
}

// branchFor returns the branch of the same kind, else the first that can take a value, else -1.
func (s *Schema) branchFor(from *Schema) int {
	found := -1
	for i, branch := range s.branches {
		if (found < 0 || branch.kind == from.kind) && convertible(from, branch) {
			found = i
		}
	}
	return found
}

// Append appends a datum in its new form.
func (r *Resolution) Append(out, datum []byte) ([]byte, error) {
	c, starts := cursor{data: datum}, make([]int, 0, 64)
	for i := range r.from.members {
		starts = append(starts, c.at)
		c.skip(r.from.members[i].schema, 1)
	}
	if c.at < len(datum) {
		c.fail("unexpected bytes behind the record")
	}
	if c.err != nil {
		return out, c.err
	}
	for i, source := range r.sources {
		wanted, ok := &r.to.members[i], false
		if source < 0 {
			out = append(out, wanted.fallback...)
			continue
		}
		c.at = starts[source]
		written := c.chosen(r.from.members[source].schema)
		if out, ok = c.convert(out, written, wanted.schema); !ok && written.kind == kindNull {
			return out, &failure.NullField{Name: wanted.name}
		} else if !ok {
			return out, &failure.FieldType{Name: wanted.name, Expected: wanted.schema.name}
		}
	}
	return out, nil
}

// chosen returns the schema of the next value, which skip has checked: for a union, its branch.
func (c *cursor) chosen(s *Schema) *Schema {
	if s.kind == kindUnion {
		return s.branches[c.long()]
	}
	return s
}

// convert appends the next value, which skip has checked; false when it has no form in the other schema.
func (c *cursor) convert(out []byte, from, to *Schema) (_ []byte, ok bool) {
	if to.kind == kindUnion {
		branch := to.branchFor(from)
		if branch < 0 {
			return out, false
		}
		out, to = binary.AppendVarint(out, int64(branch)), to.branches[branch]
	}
	switch {
	case !convertible(from, to):
		return out, false
	case from.unit > 0 && to.kind == kindString:
		return convertInstant(out, c.long(), from.unit)
	case from.unit > 0 && to.unit > 0:
		return convertUnit(out, c.long(), from.unit, to)
	case from.integer():
		return convertInteger(out, c.long(), to)
	case from.kind == kindEnum:
		return withLength(out, from.symbols[c.long()]), true
	case from.textual():
		return convertText(out, c.take(c.long()), to)
	case from.kind == kindArray:
		return c.convertItems(out, from.items, to.items)
	case from.kind == kindFloat && to.kind == kindDouble:
		value := math.Float32frombits(binary.LittleEndian.Uint32(c.take(4)))
		return binary.LittleEndian.AppendUint64(out, math.Float64bits(float64(value))), true
	}
	start := c.at
	c.skip(from, 0)
	return append(out, c.data[start:c.at]...), true
}

func (c *cursor) convertItems(out []byte, from, to *Schema) (_ []byte, ok bool) {
	for count := c.block(); count > 0; count = c.block() {
		out = binary.AppendVarint(out, count)
		for range count {
			if out, ok = c.convert(out, c.chosen(from), to); !ok {
				return out, false
			}
		}
	}
	return append(out, 0), true
}

func withLength[T string | []byte](out []byte, text T) []byte {
	return append(binary.AppendVarint(out, int64(len(text))), text...)
}

func convertInteger(out []byte, value int64, to *Schema) ([]byte, bool) {
	if to.integer() {
		return binary.AppendVarint(out, value), to.kind == kindLong || value == int64(int32(value))
	}
	if to.kind == kindFloat {
		return binary.LittleEndian.AppendUint32(out, math.Float32bits(float32(value))), true
	}
	return binary.LittleEndian.AppendUint64(out, math.Float64bits(float64(value))), true
}

// convertUnit appends a count of units in the unit of another schema, rounded toward the past.
func convertUnit(out []byte, count int64, unit time.Duration, to *Schema) ([]byte, bool) {
	if unit < to.unit {
		return convertInteger(out, instant.Unit(to.unit/unit).Count(count), to)
	}
	count, ok := instant.Unit(unit / to.unit).OfCount(count)
	out, fits := convertInteger(out, count, to)
	return out, ok && fits
}

// convertInstant appends a count of units as RFC 3339 text.
func convertInstant(out []byte, count int64, unit time.Duration) ([]byte, bool) {
	var at time.Time
	if perSecond := int64(time.Second / unit); perSecond > 0 {
		at = time.Unix(count/perSecond, count%perSecond*int64(unit))
	} else if at = time.Unix(count*int64(unit/time.Second), 0); count != int64(int32(count)) {
		return out, false
	}
	return withLength(out, at.UTC().AppendFormat(make([]byte, 0, 64), time.RFC3339Nano)), true
}

func convertText(out, text []byte, to *Schema) ([]byte, bool) {
	switch {
	case to.kind == kindEnum:
		index := slices.IndexFunc(to.symbols, func(symbol string) bool { return symbol == string(text) })
		return binary.AppendVarint(out, int64(index)), index >= 0
	case to.unit > 0:
		nanoseconds, ok := instant.Parse(text)
		count := nanoseconds / int64(to.unit)
		if nanoseconds%int64(to.unit) < 0 {
			count-- // towards the past
		}
		out, fits := convertInteger(out, count, to)
		return out, ok && fits
	}
	return withLength(out, text), true
}
