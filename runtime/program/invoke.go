package program

import (
	"fmt"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
)

// invocation is one call of an INVOKE list.
type invocation struct {
	name      *block // of a header; nil for an attribute
	value     block
	valueType arrow.DataType
	site      int32
}

var attributeTypes = map[revision.RecordAttribute]datatype.Type{
	revision.RecordAttributeKey:       {Kind: datatype.KindString},
	revision.RecordAttributeKeyBase64: {Kind: datatype.KindString},
	revision.RecordAttributeTimestamp: {Kind: datatype.KindDatetime},
	revision.RecordAttributeTombstone: {Kind: datatype.KindBool},
	revision.RecordAttributeMethod:    {Kind: datatype.KindString},
	revision.RecordAttributePath:      {Kind: datatype.KindString},
	revision.RecordAttributeTopic:     {Kind: datatype.KindString},
	revision.RecordAttributeExchange:  {Kind: datatype.KindString},
	revision.RecordAttributeRetain:    {Kind: datatype.KindBool},
}

// compileInvocations restores the order of the INVOKE list: a row fails with its first error.
func (p *Construction) compileInvocations(c *compiler, source *revision.Construction) error {
	headers, attributes := source.Headers, source.Attributes
	for i := range len(headers) + len(attributes) {
		var call invocation
		var err error
		if len(headers) == 0 || len(attributes) > 0 && int(attributes[0].Position) == i {
			call, err = c.attributeWrite(i, &attributes[0])
			attributes = attributes[1:]
		} else {
			call, err = c.headerWrite(i, &headers[0])
			headers = headers[1:]
		}
		if err != nil {
			return err
		}
		p.invocations = append(p.invocations, call)
	}
	return nil
}

func (c *compiler) headerWrite(index int, write *revision.HeaderWrite) (call invocation, err error) {
	call = invocation{name: new(block), valueType: arrow.BinaryTypes.String, site: c.site(OperationInvoke, index, write.Fields, write.Text)}
	if *call.name, _, err = c.block(&write.Name, &stringType); err != nil {
		return call, fmt.Errorf("name of header %d: %w", index, err)
	}
	if call.value, _, err = c.block(&write.Value, &stringType); err != nil {
		return call, fmt.Errorf("value of header %d: %w", index, err)
	}
	return call, nil
}

func (c *compiler) attributeWrite(index int, write *revision.AttributeWrite) (call invocation, err error) {
	want := attributeTypes[write.Attribute]
	call = invocation{valueType: columnar.ArrowType(want), site: c.site(OperationInvoke, index, write.Fields, write.Text)}
	if call.value, _, err = c.block(&write.Value, &want); err != nil {
		return call, fmt.Errorf("attribute %s: %w", write.Attribute, err)
	}
	return call, nil
}

// invoke returns the name and the value of each invocation.
func (p *Construction) invoke(m *Machine) (arguments [][2]*vector) {
	for i := range p.invocations {
		call, mark := &p.invocations[i], len(m.faults)
		var name *vector
		if call.name != nil {
			name = m.runColumn(call.name)
		}
		arguments = append(arguments, [2]*vector{name, m.runColumn(&call.value)})
		m.attribute(mark, call.site)
	}
	return arguments
}

func (p *Construction) collectInvocations(m *Machine, result *Result, arguments [][2]*vector) {
	for i, pair := range arguments {
		value := m.finish(pair[1], p.invocations[i].valueType, result.Selected)
		if pair[0] == nil {
			result.Attributes = append(result.Attributes, value)
			continue
		}
		name := m.finish(pair[0], arrow.BinaryTypes.String, result.Selected)
		result.Headers = append(result.Headers, Header{Name: name.(*array.String), Value: value.(*array.String)})
	}
}
