package clickhouse

import (
	"bytes"
	"errors"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"nervix/generated/revision"
)

// family tells how the values of a type are checked and written.
type family uint8

const (
	// other is left to the server: enums, tuples, JSON and the like.
	other family = iota
	textual
	boolean
	integer
	float
	decimal
	instant
	day
	list
	dictionary
)

// shape is the type of a column or of its elements.
type shape struct {
	family   family
	nullable bool
	// least and most are the digits of the bounds of an integer.
	least, most string
	// bits is the width of a float. A decimal has whole and scale digits before and behind its point.
	bits, whole, scale int
	// first and last bound a time.
	first, last time.Time
	// key and element are those of a Map. An Array has only the latter.
	key, element *shape
}

var errNoDefinition = errors.New("the answer is no definition of a table; is addr that of the HTTP interface of ClickHouse?")

// shapesOf finds the columns of VALUES in the answer to DESCRIBE TABLE.
func shapesOf(answer []byte, table string, fields []revision.Field) ([]*shape, error) {
	shapes := make([]*shape, len(fields))
	for line := range bytes.Lines(answer) {
		var cells []any
		if json.Unmarshal(line, &cells) != nil || len(cells) < 3 {
			return nil, errNoDefinition
		}
		if at := slices.IndexFunc(fields, func(field revision.Field) bool { return field.Name == cells[0] }); at >= 0 {
			written, _ := cells[1].(string)
			shapes[at] = shapeOf(written, 0)
			shapes[at].nullable = shapes[at].nullable || cells[2] == "DEFAULT" // null then stands for the default
		}
	}
	switch at := slices.Index(shapes, nil); {
	case len(answer) == 0:
		return nil, errNoDefinition
	case at >= 0:
		return nil, errors.New("table '" + table + "' has no column '" + fields[at].Name + "'")
	}
	return shapes, nil
}

// shapeOf reads a type as the server writes it.
func shapeOf(written string, depth int) *shape {
	const deepest = 32
	name, inner, _ := strings.Cut(strings.TrimSuffix(strings.TrimSpace(written), ")"), "(")
	first, rest := firstArgument(inner)
	if depth++; depth > deepest {
		return &shape{}
	}
	switch name {
	case "Nullable":
		s := shapeOf(inner, depth)
		s.nullable = true
		return s
	case "LowCardinality":
		return shapeOf(inner, depth)
	case "SimpleAggregateFunction":
		return shapeOf(rest, depth)
	case "Array":
		return &shape{family: list, element: shapeOf(inner, depth)}
	case "Map":
		return &shape{family: dictionary, key: shapeOf(first, depth), element: shapeOf(rest, depth)}
	case "String", "FixedString", "UUID", "IPv4", "IPv6":
		return &shape{family: textual}
	case "Bool":
		return &shape{family: boolean}
	case "Float64":
		return &shape{family: float, bits: 64}
	case "Float32", "BFloat16":
		return &shape{family: float, bits: 32}
	case "Decimal":
		precision, _ := strconv.ParseUint(first, 10, 7)
		scale, _ := strconv.ParseUint(rest, 10, 7)
		return &shape{family: decimal, whole: int(precision) - int(scale), scale: int(scale)}
	case "Date":
		return &shape{family: day, first: time.Unix(0, 0), last: time.Unix(1<<16*86400, -1)}
	case "DateTime":
		return &shape{family: instant, first: time.Unix(0, 0), last: time.Unix(1<<32, -1)}
	case "Date32", "DateTime64":
		s := &shape{family: instant, first: time.Date(1900, 1, 1, 0, 0, 0, 0, time.UTC), last: time.Date(2300, 1, 1, 0, 0, 0, -1, time.UTC)}
		if name == "Date32" {
			s.family = day
		} else if first == "9" {
			s.last = time.Unix(0, 1<<63-1)
		}
		return s
	case "Dynamic", "Variant":
		return &shape{nullable: true}
	}
	return integerShape(name)
}

func integerShape(name string) *shape {
	signed, unsigned := strings.CutPrefix(name, "U")
	width, is := strings.CutPrefix(signed, "Int")
	bits, _ := strconv.ParseUint(width, 10, 9)
	if !is || bits == 0 {
		return &shape{}
	}
	one, least := big.NewInt(1), new(big.Int)
	if !unsigned {
		bits--
		least.Lsh(one, uint(bits))
	}
	most := new(big.Int).Lsh(one, uint(bits))
	return &shape{family: integer, least: least.String(), most: most.Sub(most, one).String()}
}

// firstArgument cuts at the first comma outside of brackets and quotes.
func firstArgument(arguments string) (first, rest string) {
	depth, inQuotes := 0, false
	for i := 0; i < len(arguments); i++ {
		switch c := arguments[i]; {
		case c == '\\':
			i++
		case c == '\'':
			inQuotes = !inQuotes
		case inQuotes:
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == ',' && depth == 0:
			return arguments[:i], strings.TrimSpace(arguments[i+1:])
		}
	}
	return arguments, ""
}
