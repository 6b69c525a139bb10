package mysql

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/connector/table"
)

// findKey chooses the key by which OR DELETE finds a row: the first unique one that VALUES fills. The server lists the
// primary key first.
func (d *database) findKey(ctx context.Context) error {
	if d.plan.Conflict == nil || !d.plan.Conflict.Deletes {
		return nil
	}
	parts, err := d.uniqueParts(ctx)
	if err != nil {
		return err
	}
	for _, first := range parts {
		d.statement.key = d.statement.key[:0]
		for _, part := range parts {
			if part[2] == first[2] {
				d.statement.key = append(d.statement.key, slices.IndexFunc(d.statement.columns, func(c column) bool { return strings.EqualFold(c.name, part[4]) }))
			}
		}
		if !slices.Contains(d.statement.key, -1) {
			return nil
		}
	}
	return errors.New("OR DELETE needs a unique key of table '" + d.plan.Table + "' whose columns are all in VALUES")
}

// writeDeletion is write for rows that delete.
func (s *statement) writeDeletion(values []arrow.Array, rows []int32, room int) (string, error) {
	defer s.release()
	s.buffer = append(append(append(append(s.buffer[:0], s.mark...), "DELETE FROM "...), tableName(s.table)...), " WHERE FALSE"...)
	for i := range s.columns {
		s.columns[i].nulls = table.NullsOf(values[i])
	}
	for _, row := range rows {
		s.buffer = append(s.buffer, " OR TRUE"...)
		for _, i := range s.key {
			s.buffer = append(s.buffer, " AND "...)
			if err := s.compare(i, " <=> ", values, row); err != nil {
				return "", err
			}
		}
		if s.newer >= 0 {
			s.buffer = append(append(append(s.buffer, " AND ("...), s.columns[s.newer].quoted...), " IS NULL OR "...)
			if err := s.compare(s.newer, " <= ", values, row); err != nil {
				return "", err
			}
			s.buffer = append(s.buffer, ')')
		}
		if len(s.buffer) > room {
			return "", table.TooLarge()
		}
	}
	return string(s.buffer), nil
}

// compare appends a comparison of a column with the value of a row. The server compares a text with a number as floats,
// so that 'abc' would match 0 and many texts one number. Such a text is refused, as INSERT would do.
func (s *statement) compare(i int, operator string, values []arrow.Array, row int32) error {
	c := &s.columns[i]
	if s.buffer = append(append(s.buffer, c.quoted...), operator...); c.nulls.Has(row) {
		s.buffer = append(s.buffer, "NULL"...)
		return nil
	}
	s.buffer = append(s.buffer, c.stored.before...)
	start := len(s.buffer)
	unfit := s.add(c, values[i], int(row))
	if c.family == fractions && s.buffer[min(start, len(s.buffer)-1)] == '_' {
		if s.buffer = append(s.buffer[:start], s.value...); !decimal.Match(s.value) {
			unfit = "a value is no number"
		}
	}
	if unfit != "" {
		return table.Refused(s.table, unfit+" (column '"+c.name+"')")
	}
	if padding := c.stored.bytes - len(s.value); padding > 0 {
		s.buffer = append(append(s.buffer[:len(s.buffer)-1], strings.Repeat("00", padding)...), '\'')
	}
	s.buffer = append(s.buffer, c.stored.after...)
	return nil
}

// storing makes of a value what its column would store. A column rounds or pads, so the value itself may equal no row.
type storing struct {
	before, after string // stand around the value
	bytes         int    // to which it is padded with zeros
}

// sized splits a type such as "decimal(9,2) unsigned".
var sized = regexp.MustCompile(`^(\w*)(?:\((\d+)(?:,(\d+))?\))?`)

func storingOf(definition string) storing {
	parts := sized.FindStringSubmatch(definition)
	base, size, scale := parts[1], cmp.Or(parts[2], "0"), parts[3]
	switch {
	case base == "decimal":
		return storing{before: "CAST(", after: " AS DECIMAL(65, " + cmp.Or(scale, "0") + "))"}
	case base == "float" && scale != "":
		return storing{before: "CAST(ROUND(", after: ", " + scale + ") AS FLOAT)"}
	case base == "double" && scale != "":
		return storing{before: "ROUND(", after: ", " + scale + ")"}
	case base == "float", base == "date":
		return storing{before: "CAST(", after: " AS " + base + ")"}
	case base == "datetime", base == "timestamp":
		return storing{before: "CAST(", after: " AS DATETIME(" + size + "))"}
	case base == "time":
		return storing{before: "CAST(", after: " AS TIME(" + size + "))"}
	case base == "char":
		return storing{before: "RTRIM(", after: ")"}
	case base == "binary":
		bytes, _ := strconv.Atoi(size) // they are digits
		return storing{bytes: bytes}
	}
	return storing{}
}
