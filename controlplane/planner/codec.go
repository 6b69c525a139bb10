package planner

import (
	"cmp"
	"path"
	"strings"

	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/text/csv"
)

// wire lowers the external side of a codec.
func (t *tables) wire(m *model.Codec) revision.CodecWire {
	internal := find[*model.Schema](t, model.KindSchema, m.Schema)
	switch wire := m.Wire.(type) {
	case *model.WireJSON:
		external := find[*model.WireJSONSchema](t, model.KindWireJsonSchema, wire.Schema)
		return fieldWire(revision.FieldFormatJson, external.Mode, internal, external.Fields, m.Encodings)
	case *model.WireCBOR:
		external := find[*model.WireCBORSchema](t, model.KindWireCborSchema, wire.Schema)
		return fieldWire(revision.FieldFormatCbor, external.Mode, internal, external.Fields, m.Encodings)
	case *model.WireAVRO:
		return avroWire(internal, find[*model.WireAVROSchema](t, model.KindWireAvroSchema, wire.Schema), m.Encodings)
	case *model.WireNative:
		return &revision.DocumentWire{
			Format: documentFormat(wire.Format), Ingestion: wire.Transformation.Ingestion, Emitting: wire.Transformation.Emitting,
			MaxFuel: wire.Transformation.MaxFuel,
		}
	case *model.WireProtobuf:
		return protobufWire(wire)
	case *model.WireSyslog:
		return &revision.SyslogWire{}
	case *model.WireText:
		return textWire(wire)
	}
	return nil
}

// encodings lowers the rules of ENCODE that no wire field holds.
func (t *tables) encodings(m *model.Codec, to *revision.Codec) {
	columns := placesOf(find[*model.Schema](t, model.KindSchema, m.Schema).Fields, func(field model.SchemaField) string { return field.Name })
	for _, epoch := range m.Epochs {
		to.Epochs = append(to.Epochs, revision.EpochColumn{Column: uint32(columns[epoch.Field]), Milliseconds: epoch.Milliseconds})
	}
	for _, field := range m.Dates {
		to.Dates = append(to.Dates, uint32(columns[field]))
	}
	for _, decimal := range m.Decimals {
		to.Decimals = append(to.Decimals, revision.DecimalColumn{Column: uint32(columns[decimal.Field]), Places: uint8(decimal.Places)})
	}
}

func textWire(m *model.WireText) revision.CodecWire {
	switch m.Format {
	case model.TextFormatParquet:
		return &revision.ParquetWire{}
	case model.TextFormatText:
		return &revision.TextWire{Format: revision.TextFormatText}
	case model.TextFormatForm:
		return &revision.TextWire{Format: revision.TextFormatForm}
	case model.TextFormatCsv:
	}
	lowered := &revision.TextWire{Format: revision.TextFormatCsv, Separator: ',', Header: !m.WithoutHeader}
	if m.Separator != nil {
		lowered.Separator, _ = csv.SeparatorOf(*m.Separator)
	}
	return lowered
}

// protobufWire reads the entries of CONFIG, of which the later of two forms adds to the earlier.
func protobufWire(m *model.WireProtobuf) *revision.ProtobufWire {
	lowered := &revision.ProtobufWire{
		Content: version(m.Resource), Message: strings.TrimPrefix(strings.TrimSpace(m.Message), "."),
		Ingestion: m.Transformation.Ingestion, Emitting: m.Transformation.Emitting,
		MaxFuel: m.Transformation.MaxFuel,
	}
	for _, entry := range m.Config {
		for part := range strings.SplitSeq(entry.Value, ",") {
			place := path.Clean(strings.TrimSpace(part))
			switch strings.ToLower(entry.Key) {
			case "file", "files":
				lowered.Files = append(lowered.Files, place)
			case "include", "includes":
				if place != "." {
					lowered.Includes = append(lowered.Includes, place)
				}
			}
		}
	}
	return lowered
}

// fieldWire returns the external fields in the order of the schema.
func fieldWire(format revision.FieldFormat, mode model.WireMode, internal *model.Schema, external []model.WireJSONField, encodings []string) *revision.FieldWire {
	lowered := &revision.FieldWire{Format: format, Strict: mode == model.WireModeStrict, Fields: make([]revision.WireField, len(internal.Fields))}
	places, encoded := placesOf(external, func(field model.WireJSONField) string { return field.Name }), setOf(encodings)
	for i := range internal.Fields {
		name := internal.Fields[i].Name
		field := &external[places[name]]
		lowered.Fields[i] = revision.WireField{
			Name: externalName(name, cmp.Or(field.Path, field.External)), Type: wireType(field.Type), Optional: field.Optional, RFC3339: encoded[name],
			Nested: field.Path != nil, Rest: field.Rest,
		}
	}
	return lowered
}

// placesOf returns the indexes of fields by their names.
func placesOf[Field any](fields []Field, name func(Field) string) map[string]int {
	places := make(map[string]int, len(fields))
	for i, field := range fields {
		places[name(field)] = i
	}
	return places
}

func setOf(names []string) map[string]bool {
	set := make(map[string]bool, len(names))
	for _, name := range names {
		set[name] = true
	}
	return set
}

func externalName(name string, external *string) string {
	if external != nil {
		return *external
	}
	return name
}

// avroWire returns the external fields in the order of the wire schema, which is that of the record.
func avroWire(internal *model.Schema, external *model.WireAVROSchema, encodings []string) *revision.AvroWire {
	lowered := &revision.AvroWire{Record: external.Name, Fields: make([]revision.AvroField, len(external.Fields))}
	columns, encoded := placesOf(internal.Fields, func(field model.SchemaField) string { return field.Name }), setOf(encodings)
	for i := range external.Fields {
		field := &external.Fields[i]
		lowered.Fields[i] = revision.AvroField{
			Column: uint32(columns[field.Name]), Name: externalName(field.Name, field.External), Type: avroTypes[field.Type],
			Optional: field.Optional, RFC3339: encoded[field.Name],
		}
	}
	return lowered
}

// avroTypes are the AVRO types that fit a schema type.
var avroTypes = map[model.AVROType]revision.AvroType{
	model.AVROTypeInt: revision.AvroTypeInt, model.AVROTypeLong: revision.AvroTypeLong, model.AVROTypeFloat: revision.AvroTypeFloat,
	model.AVROTypeDouble: revision.AvroTypeDouble, model.AVROTypeBoolean: revision.AvroTypeBoolean,
	model.AVROTypeString: revision.AvroTypeString, model.AVROTypeArray: revision.AvroTypeArray,
}

func documentFormat(m model.DocumentFormat) revision.DocumentFormat {
	switch m {
	case model.DocumentFormatYaml:
		return revision.DocumentFormatYaml
	case model.DocumentFormatToml:
		return revision.DocumentFormatToml
	case model.DocumentFormatXml:
		return revision.DocumentFormatXml
	case model.DocumentFormatCbor:
		return revision.DocumentFormatCbor
	case model.DocumentFormatJson:
	}
	return revision.DocumentFormatJson
}

func wireType(m model.JSONType) revision.WireType {
	switch m {
	case model.JSONTypeNumber:
		return revision.WireTypeNumber
	case model.JSONTypeInteger:
		return revision.WireTypeInteger
	case model.JSONTypeObject:
		return revision.WireTypeObject
	case model.JSONTypeArray:
		return revision.WireTypeArray
	case model.JSONTypeBoolean:
		return revision.WireTypeBoolean
	case model.JSONTypeNull:
		return revision.WireTypeNull
	case model.JSONTypeString:
	}
	return revision.WireTypeString
}
