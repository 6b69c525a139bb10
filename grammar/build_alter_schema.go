package grammar

import (
	"nervix/generated/nspl"
	"nervix/generated/statement"
)

func (b *builder) schemaOperation(path string, tree nspl.ISchemaOperationContext) statement.Operation {
	return nspl.VisitSchemaOperation(tree, schemaOperations{b, path})
}

// schemaOperations builds the operations on a schema.
type schemaOperations part

func (b schemaOperations) VisitAddField(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.AddField{Field: b.build.schemaField(join(b.path, "field"), tree.SchemaField())}
}

func (b schemaOperations) VisitRenameField(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.RenameField{Field: b.build.folded(join(b.path, "field"), tree.Field()), To: b.build.folded(join(b.path, "to"), tree.FreshField())}
}

func (b schemaOperations) VisitAlterFieldSetType(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.SetFieldType{Field: b.build.folded(join(b.path, "field"), tree.Field()), Type: b.build.valueType(join(b.path, "type"), tree.NervixType())}
}

func (b schemaOperations) VisitAlterFieldSetOptional(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.SetFieldOptional{Field: b.build.folded(join(b.path, "field"), tree.Field()), Optional: true}
}

func (b schemaOperations) VisitAlterFieldSetSensitive(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.SetFieldSensitive{Field: b.build.folded(join(b.path, "field"), tree.Field()), Sensitive: true}
}

func (b schemaOperations) VisitAlterFieldDropOptional(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.SetFieldOptional{Field: b.build.folded(join(b.path, "field"), tree.Field()), Optional: false}
}

func (b schemaOperations) VisitAlterFieldDropSensitive(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.SetFieldSensitive{Field: b.build.folded(join(b.path, "field"), tree.Field()), Sensitive: false}
}

func (b schemaOperations) VisitDropField(tree nspl.ISchemaOperationContext) statement.Operation {
	return &statement.DropField{Field: b.build.folded(join(b.path, "field"), tree.Field())}
}

func (b *builder) jsonWireOperation(path string, tree nspl.IJsonWireOperationContext) statement.Operation {
	return nspl.VisitJsonWireOperation(tree, jsonWireOperations{b, path})
}

// jsonWireOperations builds the operations on a JSON or CBOR wire schema.
type jsonWireOperations part

func (b jsonWireOperations) VisitWireOperation(tree nspl.IWireOperationContext) statement.Operation {
	return b.build.wireOperation(b.path, tree)
}

func (b jsonWireOperations) VisitAddField(tree nspl.IJsonWireOperationContext) statement.Operation {
	return &statement.AddWireField{Field: b.build.jsonField(join(b.path, "field"), tree.JsonField())}
}

func (b jsonWireOperations) VisitAlterField(tree nspl.IJsonWireOperationContext) statement.Operation {
	return &statement.SetWireFieldType{
		Field: b.build.folded(join(b.path, "field"), tree.Field()), Type: b.build.jsonType(join(b.path, "type"), tree.JsonType()),
	}
}

func (b *builder) avroWireOperation(path string, tree nspl.IAvroWireOperationContext) statement.Operation {
	return nspl.VisitAvroWireOperation(tree, avroWireOperations{b, path})
}

// avroWireOperations builds the operations on an Avro wire schema.
type avroWireOperations part

func (b avroWireOperations) VisitWireOperation(tree nspl.IWireOperationContext) statement.Operation {
	return b.build.wireOperation(b.path, tree)
}

func (b avroWireOperations) VisitAddField(tree nspl.IAvroWireOperationContext) statement.Operation {
	return &statement.AddAVROField{Field: b.build.avroField(join(b.path, "field"), tree.AvroField())}
}

func (b avroWireOperations) VisitAlterField(tree nspl.IAvroWireOperationContext) statement.Operation {
	return &statement.SetAVROFieldType{
		Field: b.build.folded(join(b.path, "field"), tree.Field()), Type: b.build.avroType(join(b.path, "type"), tree.AvroType()),
	}
}

func (b *builder) wireOperation(path string, tree nspl.IWireOperationContext) statement.Operation {
	return nspl.VisitWireOperation(tree, wireOperations{b, path})
}

// wireOperations builds the operations that all wire schemas share.
type wireOperations part

func (b wireOperations) VisitWireMode(tree nspl.IWireModeContext) statement.Operation {
	return &statement.SetWireMode{Mode: b.build.wireMode(join(b.path, "mode"), tree)}
}

func (b wireOperations) VisitRenameField(tree nspl.IWireOperationContext) statement.Operation {
	return &statement.RenameField{Field: b.build.folded(join(b.path, "field"), tree.Field()), To: b.build.folded(join(b.path, "to"), tree.FreshField())}
}

func (b wireOperations) VisitAlterFieldSetOptional(tree nspl.IWireOperationContext) statement.Operation {
	return &statement.SetFieldOptional{Field: b.build.folded(join(b.path, "field"), tree.Field()), Optional: true}
}

func (b wireOperations) VisitAlterFieldDropOptional(tree nspl.IWireOperationContext) statement.Operation {
	return &statement.SetFieldOptional{Field: b.build.folded(join(b.path, "field"), tree.Field()), Optional: false}
}

func (b wireOperations) VisitAlterFieldSetNamed(tree nspl.IWireOperationContext) statement.Operation {
	return &statement.SetFieldExternal{Field: b.build.folded(join(b.path, "field"), tree.Field()), External: b.build.named(join(b.path, "external"), tree.Named())}
}

func (b wireOperations) VisitAlterFieldDropNamed(tree nspl.IWireOperationContext) statement.Operation {
	return &statement.SetFieldExternal{Field: b.build.folded(join(b.path, "field"), tree.Field())}
}

func (b wireOperations) VisitDropField(tree nspl.IWireOperationContext) statement.Operation {
	return &statement.DropField{Field: b.build.folded(join(b.path, "field"), tree.Field())}
}
