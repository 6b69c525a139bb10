package program

import (
	"errors"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/function"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/codec/json"
	"nervix/runtime/columnar"
)

func (c *stepCompiler) VisitDocumentStep(s *revision.DocumentStep) made {
	pure, texts := true, 0
	for _, register := range s.Arguments {
		kind, constant, err := c.operand(register)
		if err != nil {
			return made{err: err}
		}
		if pure = pure && constant; kind == datatype.KindString {
			texts++
		}
	}
	takes := func(count int) bool { return len(s.Arguments) == count && texts == count }
	text := func(write func(*Machine, []*vector) writer) made {
		return c.giving(datatype.KindString, &textual{s.Arguments, write}, pure)
	}
	switch id := function.ID(s.Function); {
	case (id == function.JSONValue || id == function.TryJSONValue || id == function.JSONExists) && takes(2):
		return c.pathRead(s, pure)
	case id == function.JSONObject && len(s.Arguments)%2 == 0:
		return c.object(s, pure)
	case id == function.ToJSON && len(s.Arguments) == 1:
		return text(c.member(s, 0).alone)
	case id == function.JSONMerge && takes(2):
		return text(mergeDocuments)
	case id == function.ParseJSON && takes(1):
		return text(parseDocument)
	case id == function.JSONText && takes(1):
		return text(documentText)
	}
	return failed("function %d does not take these arguments", s.Function)
}

// constantText returns the text of a register; false unless it is a known one.
func (c *stepCompiler) constantText(register uint32) ([]byte, bool) {
	known := c.constants[register]
	if known == nil || known.kind != datatype.KindString || known.isNull(0) {
		return nil, false
	}
	return known.textAt(0), true
}

// noDocument returns the failure of an operation whose text a scanner has refused.
func noDocument(operation string, err error) failure.Failure {
	reason := "the text is no JSON"
	if errors.Is(err, failure.CodePayloadTooDeep) {
		reason = "the document nests deeper than 128 levels"
	}
	return &failure.InvalidArgument{Operation: operation, Reason: reason}
}

func parseDocument(m *Machine, operands []*vector) writer {
	x := index(operands[0])
	return func(text []byte, row int) ([]byte, failure.Failure) {
		text, err := m.documents.AppendDocument(text, x.at(row))
		if err != nil {
			return text, noDocument("parse_json", err)
		}
		return text, nil
	}
}

func mergeDocuments(m *Machine, operands []*vector) writer {
	target, patch := index(operands[0]), index(operands[1])
	return func(text []byte, row int) ([]byte, failure.Failure) {
		start := len(text)
		text, err := m.documents.AppendMerged(text, target.at(row), patch.at(row))
		switch {
		case err != nil:
			return text, noDocument("json_merge", err)
		case len(text)-start > maximumText:
			return text, textTooLarge
		}
		return text, nil
	}
}

func documentText(_ *Machine, operands []*vector) writer {
	x := index(operands[0])
	return func(text []byte, row int) ([]byte, failure.Failure) { return json.AppendText(text, x.at(row)), nil }
}

// member is an argument that is written as JSON.
type member struct {
	// key is its name in an object, with the colon.
	key      []byte
	register uint32
	of       *datatype.Type
	arrow    arrow.DataType
	field    codec.Field
}

func (c *stepCompiler) member(s *revision.DocumentStep, argument int) *member {
	register := s.Arguments[argument]
	of := c.types[register]
	made := &member{register: register, of: of, arrow: columnar.ArrowType(*of), field: codec.NewField("", of, false)}
	if slices.Contains(s.Documents, uint32(argument)) {
		made.field.HoldDocuments()
	}
	return made
}

// writer returns the writer of the values of the argument, which must not be null. operation names it in failures.
func (a *member) writer(from *vector, operation string) writer {
	column, view, step := from.column, codec.NewView(a.of), from.step()
	if from.constant {
		column = from.repeat(a.arrow, 1)
	} else if column == nil {
		column = from.assemble(a.arrow)
	}
	view.Read(column)
	var values json.Writer
	return func(text []byte, row int) ([]byte, failure.Failure) {
		start := len(text)
		text, finite := values.Append(text, &a.field, view, row*step)
		switch {
		case !finite:
			return text, &failure.InvalidArgument{Operation: operation, Reason: "a number that is not finite has no JSON form"}
		case len(text)-start > maximumText:
			return text, textTooLarge
		}
		return text, nil
	}
}

func (a *member) alone(_ *Machine, operands []*vector) writer {
	return a.writer(operands[0], "to_json")
}

// object builds the JSON object of the members that are not null.
type object struct{ members []*member }

func (c *stepCompiler) object(s *revision.DocumentStep, pure bool) made {
	built := &object{}
	for i := 0; i < len(s.Arguments); i += 2 {
		name, known := c.constantText(s.Arguments[i])
		if !known {
			return failed("the name of a member is no constant text")
		}
		member := c.member(s, i+1)
		member.key = json.AppendKey(nil, string(name))
		built.members = append(built.members, member)
	}
	return c.giving(datatype.KindString, built, pure)
}

func (s *object) run(m *Machine, to *vector) *vector {
	writers := make([]writer, len(s.members))
	to.reset(datatype.KindString, 1, true)
	for i, member := range s.members {
		from := m.registers[member.register]
		if writers[i] = member.writer(from, "json_object"); !from.constant {
			to.reset(datatype.KindString, m.rows, false)
		}
	}
	m.writeText(to, func(text []byte, row int) (_ []byte, why failure.Failure) {
		text = append(text, '{')
		start := len(text)
		for i, member := range s.members {
			if m.registers[member.register].isNull(row) {
				continue
			}
			if len(text) > start {
				text = append(text, ',')
			}
			if text, why = writers[i](append(text, member.key...), row); why != nil {
				return text, why
			} else if len(text)-start > maximumText {
				return text, textTooLarge
			}
		}
		return append(text, '}'), nil
	})
	return to
}
