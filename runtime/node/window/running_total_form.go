package window

import (
	"slices"
	"strconv"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/store/nodestate"
)

// Running totals are saved in four tables. Their names and columns outlive releases, however a record is laid out in memory.
//
//   - The rows are groups. A later one replaces an earlier one with the same incarnation, window and number. Each aggregate
//     has typed columns, which are named by its number and a word. A group of the round 0 is forgotten.
//   - valuesTable adds values of COUNT_DISTINCT to groups: a text, or else the bits of a number.
//   - sketchesTable has sketches that are merged into those of groups.
//   - versionTable has one row. The groups of its round are not emitted yet.
//
// The order among the tables means nothing, because a split does not keep it.
const (
	valuesTable   = "distinct values"
	sketchesTable = "sketches"
	versionTable  = "version"
	// windowColumn names the second column of the first three, which has the start of the window.
	windowColumn = "window"
)

// The columns that follow savedIncarnation and savedTime.
const (
	savedGroup = iota + savedArguments
	savedRound
	savedTouched
	savedLow
	savedHigh
	savedAggregates

	savedAccumulator = savedGroup + 1
	savedContent     = savedAccumulator + 1
)

var (
	groupsHead   = nodestate.IntegerSchema("incarnation", windowColumn, "group", "round", "touched", "low", "high").Fields()
	contentHead  = nodestate.IntegerSchema("incarnation", windowColumn, "group", "accumulator").Fields()
	savedVersion = nodestate.IntegerSchema("version", "round", "step")
	savedValues  = arrow.NewSchema(slices.Concat(contentHead, []arrow.Field{
		{Name: "number", Type: arrow.PrimitiveTypes.Uint64}, {Name: "text", Type: arrow.BinaryTypes.String},
	}), nil)
	savedSketches = arrow.NewSchema(slices.Concat(contentHead, []arrow.Field{
		{Name: "keys", Type: vecOf(datatype.KindU64)}, {Name: "counts", Type: vecOf(datatype.KindI64)}, {Name: "registers", Type: vecOf(datatype.KindU8)},
	}), nil)
)

func vecOf(kind datatype.Kind) arrow.DataType {
	return columnar.ArrowType(datatype.Type{Kind: datatype.KindVec, Element: &datatype.Type{Kind: kind}})
}

// groupsForm is the table of the groups of a plan.
type groupsForm struct {
	schema  *arrow.Schema
	columns []aggregateColumn
}

// aggregateColumn is a column of an aggregate, and where a record has its value.
type aggregateColumn struct {
	accumulator int
	name        string
	plan        revision.Accumulator // has its type alone
	form        form
	// at is a place among the words, the texts or the lists, as the form tells.
	at int
	// present is the word that is 0 where the column has a null; hashWord where it never has one.
	present int
	// ordered tells that the word has what orderOf makes of the value.
	ordered bool
}

func columnName(accumulator int, name string) string { return strconv.Itoa(accumulator) + " " + name }

func newGroupsForm(l *layout) *groupsForm {
	f, fields := &groupsForm{}, slices.Clone(groupsHead)
	for i := range l.slots {
		for _, c := range columnsOfSlot(&l.slots[i]) {
			c.accumulator, c.plan.Type = i, l.slots[i].Type
			if c.form != listForm {
				c.plan.Type = datatype.Type{Kind: wideKinds[c.form]}
			}
			f.columns = append(f.columns, c)
			fields = append(fields, arrow.Field{Name: columnName(i, c.name), Type: columnar.ArrowType(c.plan.Type), Nullable: true})
		}
	}
	f.schema = arrow.NewSchema(fields, nil)
	return f
}

var wideKinds = [...]datatype.Kind{integerForm: datatype.KindI64, naturalForm: datatype.KindU64, realForm: datatype.KindF64, textForm: datatype.KindString}

func columnsOfSlot(s *slot) []aggregateColumn {
	word := func(name string, of form, offset int) aggregateColumn {
		return aggregateColumn{name: name, form: of, at: s.word + offset}
	}
	optional := func(name string, of form, offset, text int) aggregateColumn {
		c := word(name, of, offset)
		if c.present = s.word; of == textForm {
			c.at = text
		} else if of == listForm {
			c.at = s.list
		}
		return c
	}
	spread := func(prefix string, of form, offset int) []aggregateColumn {
		return []aggregateColumn{
			word(prefix+"count", integerForm, offset), word(prefix+"first", of, offset+1), word(prefix+"exponent", integerForm, offset+2),
			word(prefix+"mean", realForm, offset+3), word(prefix+"squares", realForm, offset+4),
		}
	}
	switch {
	case s.Aggregate == revision.AggregateGrouped:
		return []aggregateColumn{optional("value", s.value, valueWord, s.text)}
	case s.Aggregate == revision.AggregateRows, s.method == counting:
		return []aggregateColumn{word("count", integerForm, countWord)}
	case s.method == adding:
		return []aggregateColumn{word("count", integerForm, countWord), word("sum", s.value, sumWord), word("carry", integerForm, carryWord)}
	case s.method == spreading:
		return spread("", s.value, 0)
	case s.method == pairing:
		return append(slices.Concat(spread("", s.value, 0), spread("other ", s.key, spreadWords)), word("products", realForm, 2*spreadWords))
	case s.method != choosing:
		return nil
	}
	columns := []aggregateColumn{optional("value", s.value, valueWord, s.text), word("time", integerForm, timeWord)}
	if s.key != noForm {
		key := optional("key", s.key, orderWord, s.keyText)
		key.ordered = true
		columns = append(columns, key)
	}
	return columns
}

// table returns the saved form of the groups of a summary, whose first columns are listed row by row.
func (f *groupsForm) table(heads []int64, s *summary) (nodestate.Table, error) {
	if s.groups == 0 {
		return nodestate.Table{}, nil
	}
	columns := nodestate.IntegerColumns(savedAggregates, heads)
	for i := range f.columns {
		c := &f.columns[i]
		to := outcome{plan: &c.plan, form: c.form}
		if c.form < textForm {
			to.bits = make([]uint64, 0, s.groups)
		}
		for group := range s.groups {
			switch record := s.record(group); {
			case c.present != hashWord && record[c.present] == 0:
				to.none()
			case c.form == textForm:
				to.text(s.textsOf(group)[c.at])
			case c.form == listForm:
				to.list(s.listsOf(group)[c.at])
			case c.ordered:
				to.fixed(valueOf(c.form, record[c.at]))
			default:
				to.fixed(record[c.at])
			}
		}
		column, err := to.column()
		if err != nil {
			return nodestate.Table{}, err
		}
		columns = append(columns, column)
	}
	return nodestate.Table{Schema: f.schema, Columns: columns}, nil
}

// load overwrites a group with a row of the columns of the aggregates.
func (f *groupsForm) load(s *summary, group int, columns []series, row int) {
	record := s.record(group)
	clear(record)
	for i := range f.columns {
		c, values := &f.columns[i], &columns[i]
		switch {
		case values.isNull(row):
			continue
		case c.form == textForm:
			s.textsOf(group)[c.at] = strings.Clone(values.texts[row])
		case c.form == listForm:
			s.listsOf(group)[c.at] = values.lists[row]
		case c.ordered:
			record[c.at] = orderOf(c.form, values.bits(row))
		default:
			record[c.at] = values.bits(row)
		}
		if c.present != hashWord {
			record[c.present] = 1
		}
	}
}

// converter returns what gives the groups of an earlier plan these columns. Those of a new aggregate are null.
func (f *groupsForm) converter(origins []int) func(table string, saved nodestate.Table) nodestate.Table {
	return func(table string, saved nodestate.Table) nodestate.Table {
		if table != "" || origins == nil || len(saved.Columns) < savedAggregates {
			return saved
		}
		columns := slices.Clone(saved.Columns[:savedAggregates])
		for i := range f.columns {
			c := &f.columns[i]
			if origins[c.accumulator] < 0 {
				columns = append(columns, columnar.Nulls(columnar.ArrowType(c.plan.Type), saved.Rows()))
			} else if found := saved.Schema.FieldIndices(columnName(origins[c.accumulator], c.name)); len(found) == 1 {
				columns = append(columns, saved.Columns[found[0]])
			}
		}
		return nodestate.Table{Schema: f.schema, Columns: columns}
	}
}
