package planner

import (
	"slices"

	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/typing"
	"nervix/generated/connector"
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// rowEmitter lowers an emitter with VALUES to one that builds rows of a derived schema. Its codec is derived too:
// it names that schema, and shows the rows as JSON where no database is at hand.
func (t *tables) rowEmitter(m *contract.Emitter) *revision.Emitter {
	var columns revision.Schema
	wire := &revision.FieldWire{Format: revision.FieldFormatJson}
	built := contract.Construction{Where: m.Construction.Where}
	for i, column := range m.Columns {
		facts := column.Value.Facts()
		columns.Fields = append(columns.Fields, revision.Field{Name: column.Name, Type: erased(facts.Type), Nullable: true, Document: typing.HoldsDocuments(facts.Type)})
		wire.Fields = append(wire.Fields, shownAs(column.Name, facts.Type.Kind))
		built.Steps = append(built.Steps, contract.Step{Output: uint32(i), Value: column.Value, Target: "values." + column.Name})
	}
	t.schemas = append(t.schemas, columns)
	t.codecs = append(t.codecs, revision.Codec{Schema: uint32(len(t.schemas) - 1), Wire: wire})
	codec := uint32(len(t.codecs) - 1) // lowering the expressions may add the codecs of hash maps
	return &revision.Emitter{
		Detached: m.Model.Detached, Inputs: t.inputs(m.Inputs, m.Model.Collect), Schema: t.schema(m.Inputs[0].Relay.Model.Schema),
		States: t.states(m.States), Codec: codec, Construction: t.construction(partitioned(&built, m), nil), Flush: *flush(m.Model.Flush),
		OnError: t.policy(&m.OnError), GeneralError: errorAction(m.Model.GeneralError),
		Sink:     connector.LowerSink(m.Model.Sink, connectorLowering{t}),
		Delivery: revision.Delivery{Mode: revision.AckModeSequential, Window: 1, Retry: retry(*connector.UseSink(m.Model.Sink).Retry)},
	}
}

// shownAs returns the JSON field of a column.
func shownAs(name string, kind datatype.Kind) revision.WireField {
	field := revision.WireField{Name: name, Type: revision.WireTypeInteger, Optional: true, RFC3339: kind == datatype.KindDatetime}
	switch kind {
	case datatype.KindString, datatype.KindDatetime:
		field.Type = revision.WireTypeString
	case datatype.KindF32, datatype.KindF64:
		field.Type = revision.WireTypeNumber
	case datatype.KindBool:
		field.Type = revision.WireTypeBoolean
	case datatype.KindArray, datatype.KindVec:
		field.Type = revision.WireTypeArray
	case datatype.KindJson:
		field.Type = revision.WireTypeObject
	default:
	}
	return field
}

func (l connectorLowering) PostgresSink(m *model.PostgresSink) *revision.PostgresSink {
	return &revision.PostgresSink{Client: l.client(m.Client), Table: m.Table, Conflict: conflict(m.Conflict), MaxBatch: m.MaxBatch}
}

func (l connectorLowering) MySQLSink(m *model.MySQLSink) *revision.MySQLSink {
	return &revision.MySQLSink{Client: l.client(m.Client), Table: m.Table, Conflict: conflict(m.Conflict), MaxBatch: m.MaxBatch}
}

func (l connectorLowering) ClickhouseSink(m *model.ClickhouseSink) *revision.ClickhouseSink {
	return &revision.ClickhouseSink{Client: l.client(m.Client), Table: m.Table, MaxBatch: m.MaxBatch}
}

func (l connectorLowering) MongoDBSink(m *model.MongoDBSink) *revision.MongoDBSink {
	return &revision.MongoDBSink{Client: l.client(m.Client), Collection: m.Collection, Conflict: conflict(m.Conflict), MaxBatch: m.MaxBatch}
}

func conflict(m *model.Conflict) *revision.Conflict {
	if m == nil {
		return nil
	}
	return &revision.Conflict{Columns: slices.Clone(m.Columns), Update: m.Update, Newer: valueOf(m.Newer), Deletes: m.Delete != nil}
}
