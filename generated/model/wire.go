// Code generated from spec/ by go generate. DO NOT EDIT.

package model

import (
	"nervix/generated/canonical"
	"nervix/generated/datatype"
)

// ChangeToWire fills the wire form of the record.
func ChangeToWire(e *canonical.Encoder, v *Change) {
	e.Text("path", 0, v.Path)
	e.Text("aspect", 1, v.Aspect)
	e.Enum("level", 0, uint8(v.Level), 3)
	e.Bool(16, v.Purges)
}

// ChangeFromWire reads the wire form of the record.
func ChangeFromWire(d *canonical.Decoder, v *Change) {
	v.Path = d.Text("path", 0)
	v.Aspect = d.Text("aspect", 1)
	v.Level = Level(d.Enum("level", 0, 3))
	v.Purges = d.Bool(16)
}

// ReferenceToWire fills the wire form of the record.
func ReferenceToWire(e *canonical.Encoder, v *Reference) {
	e.Enum("kind", 0, uint8(v.Kind), 27)
	e.Text("name", 0, v.Name)
	e.Text("role", 1, v.Role)
	e.Text("path", 2, v.Path)
}

// ReferenceFromWire reads the wire form of the record.
func ReferenceFromWire(d *canonical.Decoder, v *Reference) {
	v.Kind = Kind(d.Enum("kind", 0, 27))
	v.Name = d.Text("name", 0)
	v.Role = d.Text("role", 1)
	v.Path = d.Text("path", 2)
}

// SchemaToWire fills the wire form of the record.
func SchemaToWire(e *canonical.Encoder, v *Schema) {
	e.Text("name", 0, v.Name)
	if e.List("fields", 1, len(v.Fields), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			SchemaFieldToWire(e, &v.Fields[i])
		}
	}
}

// SchemaFromWire reads the wire form of the record.
func SchemaFromWire(d *canonical.Decoder, v *Schema) {
	v.Name = d.Text("name", 0)
	if n := d.List("fields", 1); n > 0 {
		v.Fields = make([]SchemaField, n)
		for i := 0; d.Element(i); i++ {
			SchemaFieldFromWire(d, &v.Fields[i])
		}
	}
}

// SchemaFieldToWire fills the wire form of the record.
func SchemaFieldToWire(e *canonical.Encoder, v *SchemaField) {
	e.Text("name", 0, v.Name)
	if e.Enter("type", 1, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
	e.Bool(0, v.Optional)
	e.Bool(1, v.Sensitive)
}

// SchemaFieldFromWire reads the wire form of the record.
func SchemaFieldFromWire(d *canonical.Decoder, v *SchemaField) {
	v.Name = d.Text("name", 0)
	if d.Enter("type", 1) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
	v.Optional = d.Bool(0)
	v.Sensitive = d.Bool(1)
}

// WireJSONSchemaToWire fills the wire form of the record.
func WireJSONSchemaToWire(e *canonical.Encoder, v *WireJSONSchema) {
	e.Text("name", 0, v.Name)
	e.Enum("mode", 0, uint8(v.Mode), 2)
	if e.List("fields", 1, len(v.Fields), canonical.Longest(v.Fields, (*WireJSONField).WireSize)) {
		for i := 0; e.Element(i); i++ {
			WireJSONFieldToWire(e, &v.Fields[i])
		}
	}
}

// WireJSONSchemaFromWire reads the wire form of the record.
func WireJSONSchemaFromWire(d *canonical.Decoder, v *WireJSONSchema) {
	v.Name = d.Text("name", 0)
	v.Mode = WireMode(d.Enum("mode", 0, 2))
	if n := d.List("fields", 1); n > 0 {
		v.Fields = make([]WireJSONField, n)
		for i := 0; d.Element(i); i++ {
			WireJSONFieldFromWire(d, &v.Fields[i])
		}
	}
}

// WireJSONFieldToWire fills the wire form of the record.
func WireJSONFieldToWire(e *canonical.Encoder, v *WireJSONField) {
	e.Text("name", 0, v.Name)
	e.Enum("type", 0, uint8(v.Type), 7)
	e.Bool(16, v.Optional)
	if v.External != nil {
		e.Bool(17, true)
		e.Text("external", 1, *v.External)
	}
	if v.Path != nil {
		e.Bool(18, true)
		e.Text("path", 2, *v.Path)
	}
	e.Bool(19, v.Rest)
}

// WireJSONFieldFromWire reads the wire form of the record.
func WireJSONFieldFromWire(d *canonical.Decoder, v *WireJSONField) {
	v.Name = d.Text("name", 0)
	v.Type = JSONType(d.Enum("type", 0, 7))
	v.Optional = d.Bool(16)
	if d.Bool(17) {
		v.External = new(d.Text("external", 1))
	}
	if d.Bool(18) {
		v.Path = new(d.Text("path", 2))
	}
	v.Rest = d.Bool(19)
}

// WireCBORSchemaToWire fills the wire form of the record.
func WireCBORSchemaToWire(e *canonical.Encoder, v *WireCBORSchema) {
	e.Text("name", 0, v.Name)
	e.Enum("mode", 0, uint8(v.Mode), 2)
	if e.List("fields", 1, len(v.Fields), canonical.Longest(v.Fields, (*WireJSONField).WireSize)) {
		for i := 0; e.Element(i); i++ {
			WireJSONFieldToWire(e, &v.Fields[i])
		}
	}
}

// WireCBORSchemaFromWire reads the wire form of the record.
func WireCBORSchemaFromWire(d *canonical.Decoder, v *WireCBORSchema) {
	v.Name = d.Text("name", 0)
	v.Mode = WireMode(d.Enum("mode", 0, 2))
	if n := d.List("fields", 1); n > 0 {
		v.Fields = make([]WireJSONField, n)
		for i := 0; d.Element(i); i++ {
			WireJSONFieldFromWire(d, &v.Fields[i])
		}
	}
}

// WireAVROSchemaToWire fills the wire form of the record.
func WireAVROSchemaToWire(e *canonical.Encoder, v *WireAVROSchema) {
	e.Text("name", 0, v.Name)
	e.Enum("mode", 0, uint8(v.Mode), 2)
	if e.List("fields", 1, len(v.Fields), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			WireAVROFieldToWire(e, &v.Fields[i])
		}
	}
}

// WireAVROSchemaFromWire reads the wire form of the record.
func WireAVROSchemaFromWire(d *canonical.Decoder, v *WireAVROSchema) {
	v.Name = d.Text("name", 0)
	v.Mode = WireMode(d.Enum("mode", 0, 2))
	if n := d.List("fields", 1); n > 0 {
		v.Fields = make([]WireAVROField, n)
		for i := 0; d.Element(i); i++ {
			WireAVROFieldFromWire(d, &v.Fields[i])
		}
	}
}

// WireAVROFieldToWire fills the wire form of the record.
func WireAVROFieldToWire(e *canonical.Encoder, v *WireAVROField) {
	e.Text("name", 0, v.Name)
	e.Enum("type", 0, uint8(v.Type), 13)
	e.Bool(16, v.Optional)
	if v.External != nil {
		e.Bool(17, true)
		e.Text("external", 1, *v.External)
	}
}

// WireAVROFieldFromWire reads the wire form of the record.
func WireAVROFieldFromWire(d *canonical.Decoder, v *WireAVROField) {
	v.Name = d.Text("name", 0)
	v.Type = AVROType(d.Enum("type", 0, 13))
	v.Optional = d.Bool(16)
	if d.Bool(17) {
		v.External = new(d.Text("external", 1))
	}
}

// CodecToWire fills the wire form of the record.
func CodecToWire(e *canonical.Encoder, v *Codec) {
	e.Text("name", 0, v.Name)
	if e.Enter("wire", 1, canonical.UnionSize()) {
		CodecWireToWire(e, v.Wire)
		e.Leave()
	}
	e.Text("schema", 2, v.Schema)
	e.TextList("encodings", 3, v.Encodings)
	if e.List("epochs", 4, len(v.Epochs), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			EpochEncodingToWire(e, &v.Epochs[i])
		}
	}
	e.TextList("dates", 5, v.Dates)
	if e.List("decimals", 6, len(v.Decimals), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			DecimalEncodingToWire(e, &v.Decimals[i])
		}
	}
}

// CodecFromWire reads the wire form of the record.
func CodecFromWire(d *canonical.Decoder, v *Codec) {
	v.Name = d.Text("name", 0)
	if d.Enter("wire", 1) {
		v.Wire = CodecWireFromWire(d)
		d.Leave()
	}
	v.Schema = d.Text("schema", 2)
	v.Encodings = d.TextList("encodings", 3)
	if n := d.List("epochs", 4); n > 0 {
		v.Epochs = make([]EpochEncoding, n)
		for i := 0; d.Element(i); i++ {
			EpochEncodingFromWire(d, &v.Epochs[i])
		}
	}
	v.Dates = d.TextList("dates", 5)
	if n := d.List("decimals", 6); n > 0 {
		v.Decimals = make([]DecimalEncoding, n)
		for i := 0; d.Element(i); i++ {
			DecimalEncodingFromWire(d, &v.Decimals[i])
		}
	}
}

// DecimalEncodingToWire fills the wire form of the record.
func DecimalEncodingToWire(e *canonical.Encoder, v *DecimalEncoding) {
	e.Text("field", 0, v.Field)
	e.Uint64(0, v.Places)
}

// DecimalEncodingFromWire reads the wire form of the record.
func DecimalEncodingFromWire(d *canonical.Decoder, v *DecimalEncoding) {
	v.Field = d.Text("field", 0)
	v.Places = d.Uint64(0)
}

// EpochEncodingToWire fills the wire form of the record.
func EpochEncodingToWire(e *canonical.Encoder, v *EpochEncoding) {
	e.Text("field", 0, v.Field)
	e.Bool(0, v.Milliseconds)
}

// EpochEncodingFromWire reads the wire form of the record.
func EpochEncodingFromWire(d *canonical.Decoder, v *EpochEncoding) {
	v.Field = d.Text("field", 0)
	v.Milliseconds = d.Bool(0)
}

// WireJSONToWire fills the wire form of the record.
func WireJSONToWire(e *canonical.Encoder, v *WireJSON) {
	e.Text("schema", 0, v.Schema)
}

// WireJSONFromWire reads the wire form of the record.
func WireJSONFromWire(d *canonical.Decoder, v *WireJSON) {
	v.Schema = d.Text("schema", 0)
}

// WireCBORToWire fills the wire form of the record.
func WireCBORToWire(e *canonical.Encoder, v *WireCBOR) {
	e.Text("schema", 0, v.Schema)
}

// WireCBORFromWire reads the wire form of the record.
func WireCBORFromWire(d *canonical.Decoder, v *WireCBOR) {
	v.Schema = d.Text("schema", 0)
}

// WireAVROToWire fills the wire form of the record.
func WireAVROToWire(e *canonical.Encoder, v *WireAVRO) {
	e.Text("schema", 0, v.Schema)
}

// WireAVROFromWire reads the wire form of the record.
func WireAVROFromWire(d *canonical.Decoder, v *WireAVRO) {
	v.Schema = d.Text("schema", 0)
}

// TransformationToWire fills the wire form of the record.
func TransformationToWire(e *canonical.Encoder, v *Transformation) {
	if v.Ingestion != nil {
		e.Bool(0, true)
		e.Text("ingestion", 0, *v.Ingestion)
	}
	if v.Emitting != nil {
		e.Bool(1, true)
		e.Text("emitting", 1, *v.Emitting)
	}
	e.Uint64(8, v.MaxFuel)
}

// TransformationFromWire reads the wire form of the record.
func TransformationFromWire(d *canonical.Decoder, v *Transformation) {
	if d.Bool(0) {
		v.Ingestion = new(d.Text("ingestion", 0))
	}
	if d.Bool(1) {
		v.Emitting = new(d.Text("emitting", 1))
	}
	v.MaxFuel = d.Uint64(8)
}

// WireNativeToWire fills the wire form of the record.
func WireNativeToWire(e *canonical.Encoder, v *WireNative) {
	e.Enum("format", 0, uint8(v.Format), 5)
	if e.Enter("transformation", 0, v.Transformation.WireSize()) {
		TransformationToWire(e, &v.Transformation)
		e.Leave()
	}
}

// WireNativeFromWire reads the wire form of the record.
func WireNativeFromWire(d *canonical.Decoder, v *WireNative) {
	v.Format = DocumentFormat(d.Enum("format", 0, 5))
	if d.Enter("transformation", 0) {
		TransformationFromWire(d, &v.Transformation)
		d.Leave()
	}
}

// WireProtobufToWire fills the wire form of the record.
func WireProtobufToWire(e *canonical.Encoder, v *WireProtobuf) {
	if e.Enter("resource", 0, canonical.SizeOf(1, 1)) {
		ResourceBindingToWire(e, &v.Resource)
		e.Leave()
	}
	if e.List("config", 1, len(v.Config), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ConfigEntryToWire(e, &v.Config[i])
		}
	}
	e.Text("message", 2, v.Message)
	if e.Enter("transformation", 3, v.Transformation.WireSize()) {
		TransformationToWire(e, &v.Transformation)
		e.Leave()
	}
}

// WireProtobufFromWire reads the wire form of the record.
func WireProtobufFromWire(d *canonical.Decoder, v *WireProtobuf) {
	if d.Enter("resource", 0) {
		ResourceBindingFromWire(d, &v.Resource)
		d.Leave()
	}
	if n := d.List("config", 1); n > 0 {
		v.Config = make([]ConfigEntry, n)
		for i := 0; d.Element(i); i++ {
			ConfigEntryFromWire(d, &v.Config[i])
		}
	}
	v.Message = d.Text("message", 2)
	if d.Enter("transformation", 3) {
		TransformationFromWire(d, &v.Transformation)
		d.Leave()
	}
}

// WireSyslogToWire fills the wire form of the record.
func WireSyslogToWire(e *canonical.Encoder, v *WireSyslog) {}

// WireSyslogFromWire reads the wire form of the record.
func WireSyslogFromWire(d *canonical.Decoder, v *WireSyslog) {}

// WireTextToWire fills the wire form of the record.
func WireTextToWire(e *canonical.Encoder, v *WireText) {
	e.Enum("format", 0, uint8(v.Format), 4)
	if v.Separator != nil {
		e.Bool(16, true)
		e.Text("separator", 0, *v.Separator)
	}
	e.Bool(17, v.WithoutHeader)
}

// WireTextFromWire reads the wire form of the record.
func WireTextFromWire(d *canonical.Decoder, v *WireText) {
	v.Format = TextFormat(d.Enum("format", 0, 4))
	if d.Bool(16) {
		v.Separator = new(d.Text("separator", 0))
	}
	v.WithoutHeader = d.Bool(17)
}

// ResourceBindingToWire fills the wire form of the record.
func ResourceBindingToWire(e *canonical.Encoder, v *ResourceBinding) {
	e.Text("resource", 0, v.Resource)
	e.Uint64(0, v.Version)
}

// ResourceBindingFromWire reads the wire form of the record.
func ResourceBindingFromWire(d *canonical.Decoder, v *ResourceBinding) {
	v.Resource = d.Text("resource", 0)
	v.Version = d.Uint64(0)
}

// ClientToWire fills the wire form of the record.
func ClientToWire(e *canonical.Encoder, v *Client) {
	e.Text("name", 0, v.Name)
	e.Enum("type", 0, uint8(v.Type), 22)
	e.Text("signaling", 1, v.Signaling)
	if v.Mount != nil && e.Enter("mount", 2, canonical.SizeOf(1, 1)) {
		ResourceBindingToWire(e, v.Mount)
		e.Leave()
	}
	if e.List("config", 3, len(v.Config), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ConfigEntryToWire(e, &v.Config[i])
		}
	}
}

// ClientFromWire reads the wire form of the record.
func ClientFromWire(d *canonical.Decoder, v *Client) {
	v.Name = d.Text("name", 0)
	v.Type = ClientType(d.Enum("type", 0, 22))
	v.Signaling = d.Text("signaling", 1)
	if d.Has(2) && d.Enter("mount", 2) {
		v.Mount = new(ResourceBinding)
		ResourceBindingFromWire(d, v.Mount)
		d.Leave()
	}
	if n := d.List("config", 3); n > 0 {
		v.Config = make([]ConfigEntry, n)
		for i := 0; d.Element(i); i++ {
			ConfigEntryFromWire(d, &v.Config[i])
		}
	}
}

// ConfigEntryToWire fills the wire form of the record.
func ConfigEntryToWire(e *canonical.Encoder, v *ConfigEntry) {
	e.Text("key", 0, v.Key)
	e.Text("value", 1, v.Value)
}

// ConfigEntryFromWire reads the wire form of the record.
func ConfigEntryFromWire(d *canonical.Decoder, v *ConfigEntry) {
	v.Key = d.Text("key", 0)
	v.Value = d.Text("value", 1)
}

// VhostToWire fills the wire form of the record.
func VhostToWire(e *canonical.Encoder, v *Vhost) {
	e.Text("name", 0, v.Name)
	e.TextList("hosts", 1, v.Hosts)
	if v.TLS != nil && e.Enter("tls", 2, canonical.SizeOf(1, 1)) {
		TLSBindingToWire(e, v.TLS)
		e.Leave()
	}
}

// VhostFromWire reads the wire form of the record.
func VhostFromWire(d *canonical.Decoder, v *Vhost) {
	v.Name = d.Text("name", 0)
	v.Hosts = d.TextList("hosts", 1)
	if d.Has(2) && d.Enter("tls", 2) {
		v.TLS = new(TLSBinding)
		TLSBindingFromWire(d, v.TLS)
		d.Leave()
	}
}

// TLSBindingToWire fills the wire form of the record.
func TLSBindingToWire(e *canonical.Encoder, v *TLSBinding) {
	e.Text("resource", 0, v.Resource)
	e.Uint64(0, v.Version)
}

// TLSBindingFromWire reads the wire form of the record.
func TLSBindingFromWire(d *canonical.Decoder, v *TLSBinding) {
	v.Resource = d.Text("resource", 0)
	v.Version = d.Uint64(0)
}

// EndpointToWire fills the wire form of the record.
func EndpointToWire(e *canonical.Encoder, v *Endpoint) {
	e.Text("name", 0, v.Name)
	e.Text("vhost", 1, v.Vhost)
	e.Text("path", 2, v.Path)
	e.Enum("type", 0, uint8(v.Type), 2)
	e.Text("signaling", 3, v.Signaling)
	e.Enum("requires", 2, uint8(v.Requires), 4)
	e.TextList("users", 4, v.Users)
	if v.Signature != nil && e.Enter("signature", 5, canonical.SizeOf(0, 2)) {
		EndpointSignatureToWire(e, v.Signature)
		e.Leave()
	}
}

// EndpointFromWire reads the wire form of the record.
func EndpointFromWire(d *canonical.Decoder, v *Endpoint) {
	v.Name = d.Text("name", 0)
	v.Vhost = d.Text("vhost", 1)
	v.Path = d.Text("path", 2)
	v.Type = EndpointType(d.Enum("type", 0, 2))
	v.Signaling = d.Text("signaling", 3)
	v.Requires = Credential(d.Enum("requires", 2, 4))
	v.Users = d.TextList("users", 4)
	if d.Has(5) && d.Enter("signature", 5) {
		v.Signature = new(EndpointSignature)
		EndpointSignatureFromWire(d, v.Signature)
		d.Leave()
	}
}

// EndpointSignatureToWire fills the wire form of the record.
func EndpointSignatureToWire(e *canonical.Encoder, v *EndpointSignature) {
	e.Text("header", 0, v.Header)
	e.Text("secret", 1, v.Secret)
}

// EndpointSignatureFromWire reads the wire form of the record.
func EndpointSignatureFromWire(d *canonical.Decoder, v *EndpointSignature) {
	v.Header = d.Text("header", 0)
	v.Secret = d.Text("secret", 1)
}

// SignalingProtocolToWire fills the wire form of the record.
func SignalingProtocolToWire(e *canonical.Encoder, v *SignalingProtocol) {
	e.Text("name", 0, v.Name)
	e.Enum("frames", 0, uint8(v.Frames), 7)
	if v.Protobuf != nil && e.Enter("protobuf", 1, canonical.SizeOf(0, 4)) {
		SignalingProtobufToWire(e, v.Protobuf)
		e.Leave()
	}
	e.TextList("fail", 2, v.Fail)
	e.Bool(16, v.AcceptData)
	if e.List("steps", 3, len(v.Steps), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			SignalingStepToWire(e, v.Steps[i])
		}
	}
	if e.Enter("timeout", 4, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Timeout)
		e.Leave()
	}
}

// SignalingProtocolFromWire reads the wire form of the record.
func SignalingProtocolFromWire(d *canonical.Decoder, v *SignalingProtocol) {
	v.Name = d.Text("name", 0)
	v.Frames = SignalingFormat(d.Enum("frames", 0, 7))
	if d.Has(1) && d.Enter("protobuf", 1) {
		v.Protobuf = new(SignalingProtobuf)
		SignalingProtobufFromWire(d, v.Protobuf)
		d.Leave()
	}
	v.Fail = d.TextList("fail", 2)
	v.AcceptData = d.Bool(16)
	if n := d.List("steps", 3); n > 0 {
		v.Steps = make([]SignalingStep, n)
		for i := 0; d.Element(i); i++ {
			v.Steps[i] = SignalingStepFromWire(d)
		}
	}
	if d.Enter("timeout", 4) {
		DurationFromWire(d, &v.Timeout)
		d.Leave()
	}
}

// SignalingProtobufToWire fills the wire form of the record.
func SignalingProtobufToWire(e *canonical.Encoder, v *SignalingProtobuf) {
	if e.Enter("resource", 0, canonical.SizeOf(1, 1)) {
		ResourceBindingToWire(e, &v.Resource)
		e.Leave()
	}
	if e.List("config", 1, len(v.Config), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ConfigEntryToWire(e, &v.Config[i])
		}
	}
	e.Text("send_message", 2, v.SendMessage)
	e.Text("wait_message", 3, v.WaitMessage)
}

// SignalingProtobufFromWire reads the wire form of the record.
func SignalingProtobufFromWire(d *canonical.Decoder, v *SignalingProtobuf) {
	if d.Enter("resource", 0) {
		ResourceBindingFromWire(d, &v.Resource)
		d.Leave()
	}
	if n := d.List("config", 1); n > 0 {
		v.Config = make([]ConfigEntry, n)
		for i := 0; d.Element(i); i++ {
			ConfigEntryFromWire(d, &v.Config[i])
		}
	}
	v.SendMessage = d.Text("send_message", 2)
	v.WaitMessage = d.Text("wait_message", 3)
}

// SignalingSendToWire fills the wire form of the record.
func SignalingSendToWire(e *canonical.Encoder, v *SignalingSend) {
	e.TextList("programs", 0, v.Programs)
}

// SignalingSendFromWire reads the wire form of the record.
func SignalingSendFromWire(d *canonical.Decoder, v *SignalingSend) {
	v.Programs = d.TextList("programs", 0)
}

// SignalingWaitToWire fills the wire form of the record.
func SignalingWaitToWire(e *canonical.Encoder, v *SignalingWait) {
	e.TextList("matchers", 0, v.Matchers)
	e.TextList("fail", 1, v.Fail)
	if v.Capture != nil {
		e.Bool(0, true)
		e.Text("capture", 2, *v.Capture)
	}
	e.Bool(1, v.AcceptData)
}

// SignalingWaitFromWire reads the wire form of the record.
func SignalingWaitFromWire(d *canonical.Decoder, v *SignalingWait) {
	v.Matchers = d.TextList("matchers", 0)
	v.Fail = d.TextList("fail", 1)
	if d.Bool(0) {
		v.Capture = new(d.Text("capture", 2))
	}
	v.AcceptData = d.Bool(1)
}

// BranchToWire fills the wire form of the record.
func BranchToWire(e *canonical.Encoder, v *Branch) {
	e.Text("name", 0, v.Name)
	e.Text("schema", 1, v.Schema)
	if e.Enter("ttl", 2, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.TTL)
		e.Leave()
	}
	e.Uint64(0, v.MaxInstances)
	if v.Partitions != nil {
		e.Bool(64, true)
		e.Uint64(16, *v.Partitions)
	}
}

// BranchFromWire reads the wire form of the record.
func BranchFromWire(d *canonical.Decoder, v *Branch) {
	v.Name = d.Text("name", 0)
	v.Schema = d.Text("schema", 1)
	if d.Enter("ttl", 2) {
		DurationFromWire(d, &v.TTL)
		d.Leave()
	}
	v.MaxInstances = d.Uint64(0)
	if d.Bool(64) {
		v.Partitions = new(d.Uint64(16))
	}
}

// BranchingToWire fills the wire form of the record.
func BranchingToWire(e *canonical.Encoder, v *Branching) {
	e.Text("branch", 0, v.Branch)
}

// BranchingFromWire reads the wire form of the record.
func BranchingFromWire(d *canonical.Decoder, v *Branching) {
	v.Branch = d.Text("branch", 0)
}

// RelayToWire fills the wire form of the record.
func RelayToWire(e *canonical.Encoder, v *Relay) {
	e.Text("name", 0, v.Name)
	e.Text("schema", 1, v.Schema)
	if e.Enter("branching", 2, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	e.Uint64(0, v.Capacity)
	e.Bool(64, v.Materialized)
}

// RelayFromWire reads the wire form of the record.
func RelayFromWire(d *canonical.Decoder, v *Relay) {
	v.Name = d.Text("name", 0)
	v.Schema = d.Text("schema", 1)
	if d.Enter("branching", 2) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	v.Capacity = d.Uint64(0)
	v.Materialized = d.Bool(64)
}

// PlacementToWire fills the wire form of the record.
func PlacementToWire(e *canonical.Encoder, v *Placement) {
	e.Text("name", 0, v.Name)
	e.TextList("from", 1, v.From)
	e.TextList("to", 2, v.To)
	e.Enum("policy", 0, uint8(v.Policy), 4)
	e.Uint64(8, v.Rank)
}

// PlacementFromWire reads the wire form of the record.
func PlacementFromWire(d *canonical.Decoder, v *Placement) {
	v.Name = d.Text("name", 0)
	v.From = d.TextList("from", 1)
	v.To = d.TextList("to", 2)
	v.Policy = PlacementPolicy(d.Enum("policy", 0, 4))
	v.Rank = d.Uint64(8)
}

// HashMapToWire fills the wire form of the record.
func HashMapToWire(e *canonical.Encoder, v *HashMap) {
	e.Text("name", 0, v.Name)
	e.Text("key_field", 1, v.KeyField)
	if e.Enter("resource", 2, canonical.SizeOf(1, 1)) {
		ResourceBindingToWire(e, &v.Resource)
		e.Leave()
	}
	e.Text("path", 3, v.Path)
	e.Text("codec", 4, v.Codec)
}

// HashMapFromWire reads the wire form of the record.
func HashMapFromWire(d *canonical.Decoder, v *HashMap) {
	v.Name = d.Text("name", 0)
	v.KeyField = d.Text("key_field", 1)
	if d.Enter("resource", 2) {
		ResourceBindingFromWire(d, &v.Resource)
		d.Leave()
	}
	v.Path = d.Text("path", 3)
	v.Codec = d.Text("codec", 4)
}

// UDFToWire fills the wire form of the record.
func UDFToWire(e *canonical.Encoder, v *UDF) {
	e.Text("name", 0, v.Name)
	if e.List("arguments", 1, len(v.Arguments), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			UDFArgumentToWire(e, &v.Arguments[i])
		}
	}
	if e.Enter("returns", 2, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Returns)
		e.Leave()
	}
	e.Bool(0, v.ReturnsOptional)
	e.Bool(1, v.Volatile)
	e.Text("code", 3, v.Code)
	e.Enum("language", 2, uint8(v.Language), 2)
	if v.Body != nil && e.Enter("body", 4, canonical.UnionSize()) {
		ExpressionToWire(e, v.Body)
		e.Leave()
	}
}

// UDFFromWire reads the wire form of the record.
func UDFFromWire(d *canonical.Decoder, v *UDF) {
	v.Name = d.Text("name", 0)
	if n := d.List("arguments", 1); n > 0 {
		v.Arguments = make([]UDFArgument, n)
		for i := 0; d.Element(i); i++ {
			UDFArgumentFromWire(d, &v.Arguments[i])
		}
	}
	if d.Enter("returns", 2) {
		datatype.TypeFromWire(d, &v.Returns)
		d.Leave()
	}
	v.ReturnsOptional = d.Bool(0)
	v.Volatile = d.Bool(1)
	v.Code = d.Text("code", 3)
	v.Language = ScriptLanguage(d.Enum("language", 2, 2))
	if d.Has(4) && d.Enter("body", 4) {
		v.Body = ExpressionFromWire(d)
		d.Leave()
	}
}

// UDFArgumentToWire fills the wire form of the record.
func UDFArgumentToWire(e *canonical.Encoder, v *UDFArgument) {
	e.Text("name", 0, v.Name)
	if e.Enter("type", 1, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
	e.Bool(0, v.Optional)
}

// UDFArgumentFromWire reads the wire form of the record.
func UDFArgumentFromWire(d *canonical.Decoder, v *UDFArgument) {
	v.Name = d.Text("name", 0)
	if d.Enter("type", 1) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
	v.Optional = d.Bool(0)
}

// IntegerLiteralToWire fills the wire form of the record.
func IntegerLiteralToWire(e *canonical.Encoder, v *IntegerLiteral) {
	e.Int64(0, v.Value)
}

// IntegerLiteralFromWire reads the wire form of the record.
func IntegerLiteralFromWire(d *canonical.Decoder, v *IntegerLiteral) {
	v.Value = d.Int64(0)
}

// FloatLiteralToWire fills the wire form of the record.
func FloatLiteralToWire(e *canonical.Encoder, v *FloatLiteral) {
	e.Float64(0, v.Value)
}

// FloatLiteralFromWire reads the wire form of the record.
func FloatLiteralFromWire(d *canonical.Decoder, v *FloatLiteral) {
	v.Value = d.Float64(0)
}

// StringLiteralToWire fills the wire form of the record.
func StringLiteralToWire(e *canonical.Encoder, v *StringLiteral) {
	e.Text("value", 0, v.Value)
}

// StringLiteralFromWire reads the wire form of the record.
func StringLiteralFromWire(d *canonical.Decoder, v *StringLiteral) {
	v.Value = d.Text("value", 0)
}

// BoolLiteralToWire fills the wire form of the record.
func BoolLiteralToWire(e *canonical.Encoder, v *BoolLiteral) {
	e.Bool(0, v.Value)
}

// BoolLiteralFromWire reads the wire form of the record.
func BoolLiteralFromWire(d *canonical.Decoder, v *BoolLiteral) {
	v.Value = d.Bool(0)
}

// NullLiteralToWire fills the wire form of the record.
func NullLiteralToWire(e *canonical.Encoder, v *NullLiteral) {}

// NullLiteralFromWire reads the wire form of the record.
func NullLiteralFromWire(d *canonical.Decoder, v *NullLiteral) {}

// FieldReferenceToWire fills the wire form of the record.
func FieldReferenceToWire(e *canonical.Encoder, v *FieldReference) {
	e.Enum("scope", 0, uint8(v.Scope), 11)
	e.Text("relay", 0, v.Relay)
	e.Text("field", 1, v.Field)
}

// FieldReferenceFromWire reads the wire form of the record.
func FieldReferenceFromWire(d *canonical.Decoder, v *FieldReference) {
	v.Scope = Scope(d.Enum("scope", 0, 11))
	v.Relay = d.Text("relay", 0)
	v.Field = d.Text("field", 1)
}

// UnaryToWire fills the wire form of the record.
func UnaryToWire(e *canonical.Encoder, v *Unary) {
	e.Enum("operator", 0, uint8(v.Operator), 2)
	if e.Enter("operand", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Operand)
		e.Leave()
	}
}

// UnaryFromWire reads the wire form of the record.
func UnaryFromWire(d *canonical.Decoder, v *Unary) {
	v.Operator = UnaryOperator(d.Enum("operator", 0, 2))
	if d.Enter("operand", 0) {
		v.Operand = ExpressionFromWire(d)
		d.Leave()
	}
}

// BinaryToWire fills the wire form of the record.
func BinaryToWire(e *canonical.Encoder, v *Binary) {
	e.Enum("operator", 0, uint8(v.Operator), 16)
	if e.Enter("left", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Left)
		e.Leave()
	}
	if e.Enter("right", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Right)
		e.Leave()
	}
}

// BinaryFromWire reads the wire form of the record.
func BinaryFromWire(d *canonical.Decoder, v *Binary) {
	v.Operator = BinaryOperator(d.Enum("operator", 0, 16))
	if d.Enter("left", 0) {
		v.Left = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("right", 1) {
		v.Right = ExpressionFromWire(d)
		d.Leave()
	}
}

// CastToWire fills the wire form of the record.
func CastToWire(e *canonical.Encoder, v *Cast) {
	if e.Enter("operand", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Operand)
		e.Leave()
	}
	e.Enum("target", 0, uint8(v.Target), 16)
}

// CastFromWire reads the wire form of the record.
func CastFromWire(d *canonical.Decoder, v *Cast) {
	if d.Enter("operand", 0) {
		v.Operand = ExpressionFromWire(d)
		d.Leave()
	}
	v.Target = datatype.Kind(d.Enum("target", 0, 16))
}

// TryCastToWire fills the wire form of the record.
func TryCastToWire(e *canonical.Encoder, v *TryCast) {
	if e.Enter("operand", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Operand)
		e.Leave()
	}
	e.Enum("target", 0, uint8(v.Target), 16)
}

// TryCastFromWire reads the wire form of the record.
func TryCastFromWire(d *canonical.Decoder, v *TryCast) {
	if d.Enter("operand", 0) {
		v.Operand = ExpressionFromWire(d)
		d.Leave()
	}
	v.Target = datatype.Kind(d.Enum("target", 0, 16))
}

// InToWire fills the wire form of the record.
func InToWire(e *canonical.Encoder, v *In) {
	if e.Enter("operand", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Operand)
		e.Leave()
	}
	if e.List("items", 1, len(v.Items), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ExpressionToWire(e, v.Items[i])
		}
	}
	e.Bool(0, v.Negated)
}

// InFromWire reads the wire form of the record.
func InFromWire(d *canonical.Decoder, v *In) {
	if d.Enter("operand", 0) {
		v.Operand = ExpressionFromWire(d)
		d.Leave()
	}
	if n := d.List("items", 1); n > 0 {
		v.Items = make([]Expression, n)
		for i := 0; d.Element(i); i++ {
			v.Items[i] = ExpressionFromWire(d)
		}
	}
	v.Negated = d.Bool(0)
}

// BetweenToWire fills the wire form of the record.
func BetweenToWire(e *canonical.Encoder, v *Between) {
	if e.Enter("operand", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Operand)
		e.Leave()
	}
	if e.Enter("low", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Low)
		e.Leave()
	}
	if e.Enter("high", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.High)
		e.Leave()
	}
	e.Bool(0, v.Negated)
}

// BetweenFromWire reads the wire form of the record.
func BetweenFromWire(d *canonical.Decoder, v *Between) {
	if d.Enter("operand", 0) {
		v.Operand = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("low", 1) {
		v.Low = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("high", 2) {
		v.High = ExpressionFromWire(d)
		d.Leave()
	}
	v.Negated = d.Bool(0)
}

// CallToWire fills the wire form of the record.
func CallToWire(e *canonical.Encoder, v *Call) {
	e.Text("function", 0, v.Function)
	if e.List("arguments", 1, len(v.Arguments), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ExpressionToWire(e, v.Arguments[i])
		}
	}
}

// CallFromWire reads the wire form of the record.
func CallFromWire(d *canonical.Decoder, v *Call) {
	v.Function = d.Text("function", 0)
	if n := d.List("arguments", 1); n > 0 {
		v.Arguments = make([]Expression, n)
		for i := 0; d.Element(i); i++ {
			v.Arguments[i] = ExpressionFromWire(d)
		}
	}
}

// JSONValueToWire fills the wire form of the record.
func JSONValueToWire(e *canonical.Encoder, v *JSONValue) {
	if e.Enter("document", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Document)
		e.Leave()
	}
	e.Text("path", 1, v.Path)
	if e.Enter("type", 2, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
	e.Bool(0, v.Try)
}

// JSONValueFromWire reads the wire form of the record.
func JSONValueFromWire(d *canonical.Decoder, v *JSONValue) {
	if d.Enter("document", 0) {
		v.Document = ExpressionFromWire(d)
		d.Leave()
	}
	v.Path = d.Text("path", 1)
	if d.Enter("type", 2) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
	v.Try = d.Bool(0)
}

// UDFCallToWire fills the wire form of the record.
func UDFCallToWire(e *canonical.Encoder, v *UDFCall) {
	e.Text("function", 0, v.Function)
	if e.List("arguments", 1, len(v.Arguments), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ExpressionToWire(e, v.Arguments[i])
		}
	}
}

// UDFCallFromWire reads the wire form of the record.
func UDFCallFromWire(d *canonical.Decoder, v *UDFCall) {
	v.Function = d.Text("function", 0)
	if n := d.List("arguments", 1); n > 0 {
		v.Arguments = make([]Expression, n)
		for i := 0; d.Element(i); i++ {
			v.Arguments[i] = ExpressionFromWire(d)
		}
	}
}

// ArrayLiteralToWire fills the wire form of the record.
func ArrayLiteralToWire(e *canonical.Encoder, v *ArrayLiteral) {
	if e.List("items", 0, len(v.Items), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ExpressionToWire(e, v.Items[i])
		}
	}
}

// ArrayLiteralFromWire reads the wire form of the record.
func ArrayLiteralFromWire(d *canonical.Decoder, v *ArrayLiteral) {
	if n := d.List("items", 0); n > 0 {
		v.Items = make([]Expression, n)
		for i := 0; d.Element(i); i++ {
			v.Items[i] = ExpressionFromWire(d)
		}
	}
}

// IfToWire fills the wire form of the record.
func IfToWire(e *canonical.Encoder, v *If) {
	if e.Enter("condition", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Condition)
		e.Leave()
	}
	if e.Enter("then", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Then)
		e.Leave()
	}
	if e.Enter("else", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Else)
		e.Leave()
	}
}

// IfFromWire reads the wire form of the record.
func IfFromWire(d *canonical.Decoder, v *If) {
	if d.Enter("condition", 0) {
		v.Condition = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("then", 1) {
		v.Then = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("else", 2) {
		v.Else = ExpressionFromWire(d)
		d.Leave()
	}
}

// CaseArmToWire fills the wire form of the record.
func CaseArmToWire(e *canonical.Encoder, v *CaseArm) {
	if e.Enter("when", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.When)
		e.Leave()
	}
	if e.Enter("then", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Then)
		e.Leave()
	}
}

// CaseArmFromWire reads the wire form of the record.
func CaseArmFromWire(d *canonical.Decoder, v *CaseArm) {
	if d.Enter("when", 0) {
		v.When = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("then", 1) {
		v.Then = ExpressionFromWire(d)
		d.Leave()
	}
}

// CaseToWire fills the wire form of the record.
func CaseToWire(e *canonical.Encoder, v *Case) {
	if v.Operand != nil && e.Enter("operand", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Operand)
		e.Leave()
	}
	if e.List("arms", 1, len(v.Arms), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			CaseArmToWire(e, &v.Arms[i])
		}
	}
	if v.Else != nil && e.Enter("else", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Else)
		e.Leave()
	}
}

// CaseFromWire reads the wire form of the record.
func CaseFromWire(d *canonical.Decoder, v *Case) {
	if d.Has(0) && d.Enter("operand", 0) {
		v.Operand = ExpressionFromWire(d)
		d.Leave()
	}
	if n := d.List("arms", 1); n > 0 {
		v.Arms = make([]CaseArm, n)
		for i := 0; d.Element(i); i++ {
			CaseArmFromWire(d, &v.Arms[i])
		}
	}
	if d.Has(2) && d.Enter("else", 2) {
		v.Else = ExpressionFromWire(d)
		d.Leave()
	}
}

// DurationToWire fills the wire form of the record.
func DurationToWire(e *canonical.Encoder, v *Duration) {
	e.Text("text", 0, v.Text)
	e.Int64(0, v.Nanoseconds)
}

// DurationFromWire reads the wire form of the record.
func DurationFromWire(d *canonical.Decoder, v *Duration) {
	v.Text = d.Text("text", 0)
	v.Nanoseconds = d.Int64(0)
}

// ByteSizeToWire fills the wire form of the record.
func ByteSizeToWire(e *canonical.Encoder, v *ByteSize) {
	e.Text("text", 0, v.Text)
	e.Uint64(0, v.Bytes)
}

// ByteSizeFromWire reads the wire form of the record.
func ByteSizeFromWire(d *canonical.Decoder, v *ByteSize) {
	v.Text = d.Text("text", 0)
	v.Bytes = d.Uint64(0)
}

// InputToWire fills the wire form of the record.
func InputToWire(e *canonical.Encoder, v *Input) {
	e.Text("relay", 0, v.Relay)
	if v.Where != nil && e.Enter("where", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Where)
		e.Leave()
	}
}

// InputFromWire reads the wire form of the record.
func InputFromWire(d *canonical.Decoder, v *Input) {
	v.Relay = d.Text("relay", 0)
	if d.Has(1) && d.Enter("where", 1) {
		v.Where = ExpressionFromWire(d)
		d.Leave()
	}
}

// CollectToWire fills the wire form of the record.
func CollectToWire(e *canonical.Encoder, v *Collect) {
	if e.Enter("for", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.For)
		e.Leave()
	}
	if v.MaxBatchSize != nil && e.Enter("max_batch_size", 1, canonical.SizeOf(1, 1)) {
		ByteSizeToWire(e, v.MaxBatchSize)
		e.Leave()
	}
}

// CollectFromWire reads the wire form of the record.
func CollectFromWire(d *canonical.Decoder, v *Collect) {
	if d.Enter("for", 0) {
		DurationFromWire(d, &v.For)
		d.Leave()
	}
	if d.Has(1) && d.Enter("max_batch_size", 1) {
		v.MaxBatchSize = new(ByteSize)
		ByteSizeFromWire(d, v.MaxBatchSize)
		d.Leave()
	}
}

// RequiredSkipToWire fills the wire form of the record.
func RequiredSkipToWire(e *canonical.Encoder, v *RequiredSkip) {}

// RequiredSkipFromWire reads the wire form of the record.
func RequiredSkipFromWire(d *canonical.Decoder, v *RequiredSkip) {}

// RequiredWaitToWire fills the wire form of the record.
func RequiredWaitToWire(e *canonical.Encoder, v *RequiredWait) {}

// RequiredWaitFromWire reads the wire form of the record.
func RequiredWaitFromWire(d *canonical.Decoder, v *RequiredWait) {}

// DefaultStateToWire fills the wire form of the record.
func DefaultStateToWire(e *canonical.Encoder, v *DefaultState) {
	if e.List("set", 0, len(v.Set), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			DefaultAssignmentToWire(e, &v.Set[i])
		}
	}
}

// DefaultStateFromWire reads the wire form of the record.
func DefaultStateFromWire(d *canonical.Decoder, v *DefaultState) {
	if n := d.List("set", 0); n > 0 {
		v.Set = make([]DefaultAssignment, n)
		for i := 0; d.Element(i); i++ {
			DefaultAssignmentFromWire(d, &v.Set[i])
		}
	}
}

// DefaultAssignmentToWire fills the wire form of the record.
func DefaultAssignmentToWire(e *canonical.Encoder, v *DefaultAssignment) {
	e.Text("field", 0, v.Field)
	if e.Enter("value", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Value)
		e.Leave()
	}
}

// DefaultAssignmentFromWire reads the wire form of the record.
func DefaultAssignmentFromWire(d *canonical.Decoder, v *DefaultAssignment) {
	v.Field = d.Text("field", 0)
	if d.Enter("value", 1) {
		v.Value = ExpressionFromWire(d)
		d.Leave()
	}
}

// StateDependencyToWire fills the wire form of the record.
func StateDependencyToWire(e *canonical.Encoder, v *StateDependency) {
	e.Text("relay", 0, v.Relay)
	if e.Enter("policy", 1, canonical.UnionSize()) {
		StatePolicyToWire(e, v.Policy)
		e.Leave()
	}
}

// StateDependencyFromWire reads the wire form of the record.
func StateDependencyFromWire(d *canonical.Decoder, v *StateDependency) {
	v.Relay = d.Text("relay", 0)
	if d.Enter("policy", 1) {
		v.Policy = StatePolicyFromWire(d)
		d.Leave()
	}
}

// InheritItemToWire fills the wire form of the record.
func InheritItemToWire(e *canonical.Encoder, v *InheritItem) {
	e.Text("field", 0, v.Field)
	e.Bool(0, v.LeakSensitive)
}

// InheritItemFromWire reads the wire form of the record.
func InheritItemFromWire(d *canonical.Decoder, v *InheritItem) {
	v.Field = d.Text("field", 0)
	v.LeakSensitive = d.Bool(0)
}

// InheritAllToWire fills the wire form of the record.
func InheritAllToWire(e *canonical.Encoder, v *InheritAll) {
	e.TextList("except", 0, v.Except)
}

// InheritAllFromWire reads the wire form of the record.
func InheritAllFromWire(d *canonical.Decoder, v *InheritAll) {
	v.Except = d.TextList("except", 0)
}

// InheritFieldsToWire fills the wire form of the record.
func InheritFieldsToWire(e *canonical.Encoder, v *InheritFields) {
	if e.List("items", 0, len(v.Items), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			InheritItemToWire(e, &v.Items[i])
		}
	}
}

// InheritFieldsFromWire reads the wire form of the record.
func InheritFieldsFromWire(d *canonical.Decoder, v *InheritFields) {
	if n := d.List("items", 0); n > 0 {
		v.Items = make([]InheritItem, n)
		for i := 0; d.Element(i); i++ {
			InheritItemFromWire(d, &v.Items[i])
		}
	}
}

// AssignmentToWire fills the wire form of the record.
func AssignmentToWire(e *canonical.Encoder, v *Assignment) {
	e.Enum("scope", 0, uint8(v.Scope), 11)
	e.Text("target", 0, v.Target)
	if e.Enter("value", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Value)
		e.Leave()
	}
}

// AssignmentFromWire reads the wire form of the record.
func AssignmentFromWire(d *canonical.Decoder, v *Assignment) {
	v.Scope = Scope(d.Enum("scope", 0, 11))
	v.Target = d.Text("target", 0)
	if d.Enter("value", 1) {
		v.Value = ExpressionFromWire(d)
		d.Leave()
	}
}

// ConstructionToWire fills the wire form of the record.
func ConstructionToWire(e *canonical.Encoder, v *Construction) {
	if v.Inherit != nil && e.Enter("inherit", 0, canonical.UnionSize()) {
		InheritToWire(e, v.Inherit)
		e.Leave()
	}
	if e.List("set", 1, len(v.Set), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			AssignmentToWire(e, &v.Set[i])
		}
	}
	if v.Where != nil && e.Enter("where", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Where)
		e.Leave()
	}
	if e.List("invoke", 3, len(v.Invoke), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InvocationToWire(e, &v.Invoke[i])
		}
	}
}

// ConstructionFromWire reads the wire form of the record.
func ConstructionFromWire(d *canonical.Decoder, v *Construction) {
	if d.Has(0) && d.Enter("inherit", 0) {
		v.Inherit = InheritFromWire(d)
		d.Leave()
	}
	if n := d.List("set", 1); n > 0 {
		v.Set = make([]Assignment, n)
		for i := 0; d.Element(i); i++ {
			AssignmentFromWire(d, &v.Set[i])
		}
	}
	if d.Has(2) && d.Enter("where", 2) {
		v.Where = ExpressionFromWire(d)
		d.Leave()
	}
	if n := d.List("invoke", 3); n > 0 {
		v.Invoke = make([]Invocation, n)
		for i := 0; d.Element(i); i++ {
			InvocationFromWire(d, &v.Invoke[i])
		}
	}
}

// InvocationToWire fills the wire form of the record.
func InvocationToWire(e *canonical.Encoder, v *Invocation) {
	e.Text("function", 0, v.Function)
	if e.List("arguments", 1, len(v.Arguments), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ExpressionToWire(e, v.Arguments[i])
		}
	}
}

// InvocationFromWire reads the wire form of the record.
func InvocationFromWire(d *canonical.Decoder, v *Invocation) {
	v.Function = d.Text("function", 0)
	if n := d.List("arguments", 1); n > 0 {
		v.Arguments = make([]Expression, n)
		for i := 0; d.Element(i); i++ {
			v.Arguments[i] = ExpressionFromWire(d)
		}
	}
}

// FlushImmediateToWire fills the wire form of the record.
func FlushImmediateToWire(e *canonical.Encoder, v *FlushImmediate) {}

// FlushImmediateFromWire reads the wire form of the record.
func FlushImmediateFromWire(d *canonical.Decoder, v *FlushImmediate) {}

// FlushEachToWire fills the wire form of the record.
func FlushEachToWire(e *canonical.Encoder, v *FlushEach) {
	if e.Enter("interval", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Interval)
		e.Leave()
	}
	if e.Enter("max_batch_size", 1, canonical.SizeOf(1, 1)) {
		ByteSizeToWire(e, &v.MaxBatchSize)
		e.Leave()
	}
}

// FlushEachFromWire reads the wire form of the record.
func FlushEachFromWire(d *canonical.Decoder, v *FlushEach) {
	if d.Enter("interval", 0) {
		DurationFromWire(d, &v.Interval)
		d.Leave()
	}
	if d.Enter("max_batch_size", 1) {
		ByteSizeFromWire(d, &v.MaxBatchSize)
		d.Leave()
	}
}

// IgnoreErrorToWire fills the wire form of the record.
func IgnoreErrorToWire(e *canonical.Encoder, v *IgnoreError) {}

// IgnoreErrorFromWire reads the wire form of the record.
func IgnoreErrorFromWire(d *canonical.Decoder, v *IgnoreError) {}

// LogErrorToWire fills the wire form of the record.
func LogErrorToWire(e *canonical.Encoder, v *LogError) {}

// LogErrorFromWire reads the wire form of the record.
func LogErrorFromWire(d *canonical.Decoder, v *LogError) {}

// SendErrorToWire fills the wire form of the record.
func SendErrorToWire(e *canonical.Encoder, v *SendError) {
	e.Text("relay", 0, v.Relay)
	if e.List("set", 1, len(v.Set), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			AssignmentToWire(e, &v.Set[i])
		}
	}
}

// SendErrorFromWire reads the wire form of the record.
func SendErrorFromWire(d *canonical.Decoder, v *SendError) {
	v.Relay = d.Text("relay", 0)
	if n := d.List("set", 1); n > 0 {
		v.Set = make([]Assignment, n)
		for i := 0; d.Element(i); i++ {
			AssignmentFromWire(d, &v.Set[i])
		}
	}
}

// RouteToWire fills the wire form of the record.
func RouteToWire(e *canonical.Encoder, v *Route) {
	e.Text("relay", 0, v.Relay)
	if e.Enter("construction", 1, canonical.SizeOf(0, 4)) {
		ConstructionToWire(e, &v.Construction)
		e.Leave()
	}
	if e.Enter("flush", 2, canonical.UnionSize()) {
		FlushToWire(e, v.Flush)
		e.Leave()
	}
	if e.Enter("message_error", 3, canonical.UnionSize()) {
		MessageErrorToWire(e, v.MessageError)
		e.Leave()
	}
}

// RouteFromWire reads the wire form of the record.
func RouteFromWire(d *canonical.Decoder, v *Route) {
	v.Relay = d.Text("relay", 0)
	if d.Enter("construction", 1) {
		ConstructionFromWire(d, &v.Construction)
		d.Leave()
	}
	if d.Enter("flush", 2) {
		v.Flush = FlushFromWire(d)
		d.Leave()
	}
	if d.Enter("message_error", 3) {
		v.MessageError = MessageErrorFromWire(d)
		d.Leave()
	}
}

// SetRouteToWire fills the wire form of the record.
func SetRouteToWire(e *canonical.Encoder, v *SetRoute) {
	e.Text("relay", 0, v.Relay)
	if e.List("set", 1, len(v.Set), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			AssignmentToWire(e, &v.Set[i])
		}
	}
	if v.Where != nil && e.Enter("where", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Where)
		e.Leave()
	}
	if e.Enter("flush", 3, canonical.UnionSize()) {
		FlushToWire(e, v.Flush)
		e.Leave()
	}
	if e.Enter("message_error", 4, canonical.UnionSize()) {
		MessageErrorToWire(e, v.MessageError)
		e.Leave()
	}
}

// SetRouteFromWire reads the wire form of the record.
func SetRouteFromWire(d *canonical.Decoder, v *SetRoute) {
	v.Relay = d.Text("relay", 0)
	if n := d.List("set", 1); n > 0 {
		v.Set = make([]Assignment, n)
		for i := 0; d.Element(i); i++ {
			AssignmentFromWire(d, &v.Set[i])
		}
	}
	if d.Has(2) && d.Enter("where", 2) {
		v.Where = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("flush", 3) {
		v.Flush = FlushFromWire(d)
		d.Leave()
	}
	if d.Enter("message_error", 4) {
		v.MessageError = MessageErrorFromWire(d)
		d.Leave()
	}
}

// RetryToWire fills the wire form of the record.
func RetryToWire(e *canonical.Encoder, v *Retry) {
	if e.Enter("backoff", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Backoff)
		e.Leave()
	}
	if e.Enter("max", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Max)
		e.Leave()
	}
}

// RetryFromWire reads the wire form of the record.
func RetryFromWire(d *canonical.Decoder, v *Retry) {
	if d.Enter("backoff", 0) {
		DurationFromWire(d, &v.Backoff)
		d.Leave()
	}
	if d.Enter("max", 1) {
		DurationFromWire(d, &v.Max)
		d.Leave()
	}
}

// KeyToWire fills the wire form of the record.
func KeyToWire(e *canonical.Encoder, v *Key) {
	e.Enum("kind", 0, uint8(v.Kind), 27)
	e.Text("name", 0, v.Name)
}

// KeyFromWire reads the wire form of the record.
func KeyFromWire(d *canonical.Decoder, v *Key) {
	v.Kind = Kind(d.Enum("kind", 0, 27))
	v.Name = d.Text("name", 0)
}

// JunctionToWire fills the wire form of the record.
func JunctionToWire(e *canonical.Encoder, v *Junction) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.Enter("branching", 4, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("states", 5, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 6, len(v.Routes), canonical.SizeOf(0, 4)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
	if e.List("unnest", 7, len(v.Unnest), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			UnnestedListToWire(e, &v.Unnest[i])
		}
	}
	if e.List("order", 8, len(v.Order), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			RankingKeyToWire(e, &v.Order[i])
		}
	}
	e.Uint64(8, v.Limit)
}

// JunctionFromWire reads the wire form of the record.
func JunctionFromWire(d *canonical.Decoder, v *Junction) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Has(3) && d.Enter("filter", 3) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("branching", 4) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("states", 5); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 6); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
	if n := d.List("unnest", 7); n > 0 {
		v.Unnest = make([]UnnestedList, n)
		for i := 0; d.Element(i); i++ {
			UnnestedListFromWire(d, &v.Unnest[i])
		}
	}
	if n := d.List("order", 8); n > 0 {
		v.Order = make([]RankingKey, n)
		for i := 0; d.Element(i); i++ {
			RankingKeyFromWire(d, &v.Order[i])
		}
	}
	v.Limit = d.Uint64(8)
}

// UnnestedListToWire fills the wire form of the record.
func UnnestedListToWire(e *canonical.Encoder, v *UnnestedList) {
	e.Text("field", 0, v.Field)
	e.Text("as", 1, v.As)
}

// UnnestedListFromWire reads the wire form of the record.
func UnnestedListFromWire(d *canonical.Decoder, v *UnnestedList) {
	v.Field = d.Text("field", 0)
	v.As = d.Text("as", 1)
}

// DeduplicatorToWire fills the wire form of the record.
func DeduplicatorToWire(e *canonical.Encoder, v *Deduplicator) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.List("keys", 4, len(v.Keys), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ExpressionToWire(e, v.Keys[i])
		}
	}
	if e.Enter("max_time", 5, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.MaxTime)
		e.Leave()
	}
	if e.Enter("branching", 6, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("states", 7, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 8, len(v.Routes), canonical.SizeOf(0, 4)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
}

// DeduplicatorFromWire reads the wire form of the record.
func DeduplicatorFromWire(d *canonical.Decoder, v *Deduplicator) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Has(3) && d.Enter("filter", 3) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if n := d.List("keys", 4); n > 0 {
		v.Keys = make([]Expression, n)
		for i := 0; d.Element(i); i++ {
			v.Keys[i] = ExpressionFromWire(d)
		}
	}
	if d.Enter("max_time", 5) {
		DurationFromWire(d, &v.MaxTime)
		d.Leave()
	}
	if d.Enter("branching", 6) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("states", 7); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 8); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
}

// ReordererToWire fills the wire form of the record.
func ReordererToWire(e *canonical.Encoder, v *Reorderer) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.List("by", 4, len(v.By), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ExpressionToWire(e, v.By[i])
		}
	}
	if e.Enter("max_time", 5, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.MaxTime)
		e.Leave()
	}
	if e.Enter("branching", 6, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("states", 7, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 8, len(v.Routes), canonical.SizeOf(0, 4)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
}

// ReordererFromWire reads the wire form of the record.
func ReordererFromWire(d *canonical.Decoder, v *Reorderer) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Has(3) && d.Enter("filter", 3) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if n := d.List("by", 4); n > 0 {
		v.By = make([]Expression, n)
		for i := 0; d.Element(i); i++ {
			v.By[i] = ExpressionFromWire(d)
		}
	}
	if d.Enter("max_time", 5) {
		DurationFromWire(d, &v.MaxTime)
		d.Leave()
	}
	if d.Enter("branching", 6) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("states", 7); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 8); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
}

// WindowBoundToWire fills the wire form of the record.
func WindowBoundToWire(e *canonical.Encoder, v *WindowBound) {
	e.Uint64(0, v.Messages)
	if v.Duration != nil && e.Enter("duration", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.Duration)
		e.Leave()
	}
}

// WindowBoundFromWire reads the wire form of the record.
func WindowBoundFromWire(d *canonical.Decoder, v *WindowBound) {
	v.Messages = d.Uint64(0)
	if d.Has(0) && d.Enter("duration", 0) {
		v.Duration = new(Duration)
		DurationFromWire(d, v.Duration)
		d.Leave()
	}
}

// WindowAlignmentToWire fills the wire form of the record.
func WindowAlignmentToWire(e *canonical.Encoder, v *WindowAlignment) {
	if v.Offset != nil && e.Enter("offset", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.Offset)
		e.Leave()
	}
	if v.Lateness != nil && e.Enter("lateness", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.Lateness)
		e.Leave()
	}
	e.Bool(0, v.LatenessAll)
}

// WindowAlignmentFromWire reads the wire form of the record.
func WindowAlignmentFromWire(d *canonical.Decoder, v *WindowAlignment) {
	if d.Has(0) && d.Enter("offset", 0) {
		v.Offset = new(Duration)
		DurationFromWire(d, v.Offset)
		d.Leave()
	}
	if d.Has(1) && d.Enter("lateness", 1) {
		v.Lateness = new(Duration)
		DurationFromWire(d, v.Lateness)
		d.Leave()
	}
	v.LatenessAll = d.Bool(0)
}

// WindowSessionToWire fills the wire form of the record.
func WindowSessionToWire(e *canonical.Encoder, v *WindowSession) {
	if e.Enter("gap", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Gap)
		e.Leave()
	}
	if e.Enter("lateness", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Lateness)
		e.Leave()
	}
}

// WindowSessionFromWire reads the wire form of the record.
func WindowSessionFromWire(d *canonical.Decoder, v *WindowSession) {
	if d.Enter("gap", 0) {
		DurationFromWire(d, &v.Gap)
		d.Leave()
	}
	if d.Enter("lateness", 1) {
		DurationFromWire(d, &v.Lateness)
		d.Leave()
	}
}

// WindowCalendarToWire fills the wire form of the record.
func WindowCalendarToWire(e *canonical.Encoder, v *WindowCalendar) {
	e.Enum("unit", 0, uint8(v.Unit), 4)
	if v.Zone != nil {
		e.Bool(16, true)
		e.Text("zone", 0, *v.Zone)
	}
}

// WindowCalendarFromWire reads the wire form of the record.
func WindowCalendarFromWire(d *canonical.Decoder, v *WindowCalendar) {
	v.Unit = CalendarUnit(d.Enum("unit", 0, 4))
	if d.Bool(16) {
		v.Zone = new(d.Text("zone", 0))
	}
}

// WindowEmitToWire fills the wire form of the record.
func WindowEmitToWire(e *canonical.Encoder, v *WindowEmit) {
	if e.Enter("each", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Each)
		e.Leave()
	}
	if v.TTL != nil && e.Enter("ttl", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.TTL)
		e.Leave()
	}
}

// WindowEmitFromWire reads the wire form of the record.
func WindowEmitFromWire(d *canonical.Decoder, v *WindowEmit) {
	if d.Enter("each", 0) {
		DurationFromWire(d, &v.Each)
		d.Leave()
	}
	if d.Has(1) && d.Enter("ttl", 1) {
		v.TTL = new(Duration)
		DurationFromWire(d, v.TTL)
		d.Leave()
	}
}

// WindowLatestToWire fills the wire form of the record.
func WindowLatestToWire(e *canonical.Encoder, v *WindowLatest) {
	e.TextList("keys", 0, v.Keys)
	if v.Delete != nil && e.Enter("delete", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Delete)
		e.Leave()
	}
}

// WindowLatestFromWire reads the wire form of the record.
func WindowLatestFromWire(d *canonical.Decoder, v *WindowLatest) {
	v.Keys = d.TextList("keys", 0)
	if d.Has(1) && d.Enter("delete", 1) {
		v.Delete = ExpressionFromWire(d)
		d.Leave()
	}
}

// RankingKeyToWire fills the wire form of the record.
func RankingKeyToWire(e *canonical.Encoder, v *RankingKey) {
	if e.Enter("value", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Value)
		e.Leave()
	}
	e.Bool(0, v.Descending)
}

// RankingKeyFromWire reads the wire form of the record.
func RankingKeyFromWire(d *canonical.Decoder, v *RankingKey) {
	if d.Enter("value", 0) {
		v.Value = ExpressionFromWire(d)
		d.Leave()
	}
	v.Descending = d.Bool(0)
}

// RankingToWire fills the wire form of the record.
func RankingToWire(e *canonical.Encoder, v *Ranking) {
	if e.List("keys", 0, len(v.Keys), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			RankingKeyToWire(e, &v.Keys[i])
		}
	}
	e.Uint64(0, v.Limit)
	e.Text("field", 1, v.Field)
}

// RankingFromWire reads the wire form of the record.
func RankingFromWire(d *canonical.Decoder, v *Ranking) {
	if n := d.List("keys", 0); n > 0 {
		v.Keys = make([]RankingKey, n)
		for i := 0; d.Element(i); i++ {
			RankingKeyFromWire(d, &v.Keys[i])
		}
	}
	v.Limit = d.Uint64(0)
	v.Field = d.Text("field", 1)
}

// WindowRouteToWire fills the wire form of the record.
func WindowRouteToWire(e *canonical.Encoder, v *WindowRoute) {
	e.Text("relay", 0, v.Relay)
	if e.List("set", 1, len(v.Set), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			AssignmentToWire(e, &v.Set[i])
		}
	}
	if v.Where != nil && e.Enter("where", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Where)
		e.Leave()
	}
	if e.Enter("message_error", 3, canonical.UnionSize()) {
		MessageErrorToWire(e, v.MessageError)
		e.Leave()
	}
	if v.Ranking != nil && e.Enter("ranking", 4, canonical.SizeOf(1, 2)) {
		RankingToWire(e, v.Ranking)
		e.Leave()
	}
}

// WindowRouteFromWire reads the wire form of the record.
func WindowRouteFromWire(d *canonical.Decoder, v *WindowRoute) {
	v.Relay = d.Text("relay", 0)
	if n := d.List("set", 1); n > 0 {
		v.Set = make([]Assignment, n)
		for i := 0; d.Element(i); i++ {
			AssignmentFromWire(d, &v.Set[i])
		}
	}
	if d.Has(2) && d.Enter("where", 2) {
		v.Where = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("message_error", 3) {
		v.MessageError = MessageErrorFromWire(d)
		d.Leave()
	}
	if d.Has(4) && d.Enter("ranking", 4) {
		v.Ranking = new(Ranking)
		RankingFromWire(d, v.Ranking)
		d.Leave()
	}
}

// WindowProcessorToWire fills the wire form of the record.
func WindowProcessorToWire(e *canonical.Encoder, v *WindowProcessor) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.Enter("width", 4, canonical.SizeOf(1, 1)) {
		WindowBoundToWire(e, &v.Width)
		e.Leave()
	}
	if e.Enter("step", 5, canonical.SizeOf(1, 1)) {
		WindowBoundToWire(e, &v.Step)
		e.Leave()
	}
	if e.Enter("branching", 6, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("states", 7, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 8, len(v.Routes), canonical.Longest(v.Routes, (*WindowRoute).WireSize)) {
		for i := 0; e.Element(i); i++ {
			WindowRouteToWire(e, &v.Routes[i])
		}
	}
	if v.Alignment != nil && e.Enter("alignment", 9, v.Alignment.WireSize()) {
		WindowAlignmentToWire(e, v.Alignment)
		e.Leave()
	}
	e.TextList("groups", 10, v.Groups)
	e.Bool(1, v.All)
	if v.Session != nil && e.Enter("session", 11, canonical.SizeOf(0, 2)) {
		WindowSessionToWire(e, v.Session)
		e.Leave()
	}
	if v.Calendar != nil && e.Enter("calendar", 12, canonical.SizeOf(1, 1)) {
		WindowCalendarToWire(e, v.Calendar)
		e.Leave()
	}
	if v.Emit != nil && e.Enter("emit", 13, canonical.SizeOf(0, 2)) {
		WindowEmitToWire(e, v.Emit)
		e.Leave()
	}
	if v.Latest != nil && e.Enter("latest", 14, canonical.SizeOf(0, 2)) {
		WindowLatestToWire(e, v.Latest)
		e.Leave()
	}
	e.Bool(2, v.TimestampAtEnd)
}

// WindowProcessorFromWire reads the wire form of the record.
func WindowProcessorFromWire(d *canonical.Decoder, v *WindowProcessor) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Has(3) && d.Enter("filter", 3) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("width", 4) {
		WindowBoundFromWire(d, &v.Width)
		d.Leave()
	}
	if d.Enter("step", 5) {
		WindowBoundFromWire(d, &v.Step)
		d.Leave()
	}
	if d.Enter("branching", 6) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("states", 7); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 8); n > 0 {
		v.Routes = make([]WindowRoute, n)
		for i := 0; d.Element(i); i++ {
			WindowRouteFromWire(d, &v.Routes[i])
		}
	}
	if d.Has(9) && d.Enter("alignment", 9) {
		v.Alignment = new(WindowAlignment)
		WindowAlignmentFromWire(d, v.Alignment)
		d.Leave()
	}
	v.Groups = d.TextList("groups", 10)
	v.All = d.Bool(1)
	if d.Has(11) && d.Enter("session", 11) {
		v.Session = new(WindowSession)
		WindowSessionFromWire(d, v.Session)
		d.Leave()
	}
	if d.Has(12) && d.Enter("calendar", 12) {
		v.Calendar = new(WindowCalendar)
		WindowCalendarFromWire(d, v.Calendar)
		d.Leave()
	}
	if d.Has(13) && d.Enter("emit", 13) {
		v.Emit = new(WindowEmit)
		WindowEmitFromWire(d, v.Emit)
		d.Leave()
	}
	if d.Has(14) && d.Enter("latest", 14) {
		v.Latest = new(WindowLatest)
		WindowLatestFromWire(d, v.Latest)
		d.Leave()
	}
	v.TimestampAtEnd = d.Bool(2)
}

// TimeoutDropToWire fills the wire form of the record.
func TimeoutDropToWire(e *canonical.Encoder, v *TimeoutDrop) {}

// TimeoutDropFromWire reads the wire form of the record.
func TimeoutDropFromWire(d *canonical.Decoder, v *TimeoutDrop) {}

// TimeoutSendToWire fills the wire form of the record.
func TimeoutSendToWire(e *canonical.Encoder, v *TimeoutSend) {
	e.Text("relay", 0, v.Relay)
}

// TimeoutSendFromWire reads the wire form of the record.
func TimeoutSendFromWire(d *canonical.Decoder, v *TimeoutSend) {
	v.Relay = d.Text("relay", 0)
}

// CorrelatorSideToWire fills the wire form of the record.
func CorrelatorSideToWire(e *canonical.Encoder, v *CorrelatorSide) {
	if e.List("inputs", 0, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 1, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if e.Enter("timeout", 2, canonical.UnionSize()) {
		TimeoutActionToWire(e, v.Timeout)
		e.Leave()
	}
}

// CorrelatorSideFromWire reads the wire form of the record.
func CorrelatorSideFromWire(d *canonical.Decoder, v *CorrelatorSide) {
	if n := d.List("inputs", 0); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(1) && d.Enter("collect", 1) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Enter("timeout", 2) {
		v.Timeout = TimeoutActionFromWire(d)
		d.Leave()
	}
}

// CorrelatorToWire fills the wire form of the record.
func CorrelatorToWire(e *canonical.Encoder, v *Correlator) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.Enter("left", 1, canonical.SizeOf(0, 3)) {
		CorrelatorSideToWire(e, &v.Left)
		e.Leave()
	}
	if e.Enter("right", 2, canonical.SizeOf(0, 3)) {
		CorrelatorSideToWire(e, &v.Right)
		e.Leave()
	}
	if e.Enter("where", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Where)
		e.Leave()
	}
	e.Enum("match", 2, uint8(v.Match), 2)
	if e.Enter("max_time", 4, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.MaxTime)
		e.Leave()
	}
	if e.Enter("branching", 5, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("states", 6, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 7, len(v.Routes), canonical.SizeOf(0, 5)) {
		for i := 0; e.Element(i); i++ {
			SetRouteToWire(e, &v.Routes[i])
		}
	}
}

// CorrelatorFromWire reads the wire form of the record.
func CorrelatorFromWire(d *canonical.Decoder, v *Correlator) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if d.Enter("left", 1) {
		CorrelatorSideFromWire(d, &v.Left)
		d.Leave()
	}
	if d.Enter("right", 2) {
		CorrelatorSideFromWire(d, &v.Right)
		d.Leave()
	}
	if d.Enter("where", 3) {
		v.Where = ExpressionFromWire(d)
		d.Leave()
	}
	v.Match = MatchOrder(d.Enum("match", 2, 2))
	if d.Enter("max_time", 4) {
		DurationFromWire(d, &v.MaxTime)
		d.Leave()
	}
	if d.Enter("branching", 5) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("states", 6); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 7); n > 0 {
		v.Routes = make([]SetRoute, n)
		for i := 0; d.Element(i); i++ {
			SetRouteFromWire(d, &v.Routes[i])
		}
	}
}

// JoinSideToWire fills the wire form of the record.
func JoinSideToWire(e *canonical.Encoder, v *JoinSide) {
	if e.List("inputs", 0, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 1, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
}

// JoinSideFromWire reads the wire form of the record.
func JoinSideFromWire(d *canonical.Decoder, v *JoinSide) {
	if n := d.List("inputs", 0); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(1) && d.Enter("collect", 1) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
}

// JoinTimingToWire fills the wire form of the record.
func JoinTimingToWire(e *canonical.Encoder, v *JoinTiming) {
	if e.Enter("lateness", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Lateness)
		e.Leave()
	}
	if e.Enter("idle", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Idle)
		e.Leave()
	}
}

// JoinTimingFromWire reads the wire form of the record.
func JoinTimingFromWire(d *canonical.Decoder, v *JoinTiming) {
	if d.Enter("lateness", 0) {
		DurationFromWire(d, &v.Lateness)
		d.Leave()
	}
	if d.Enter("idle", 1) {
		DurationFromWire(d, &v.Idle)
		d.Leave()
	}
}

// JoinTableToWire fills the wire form of the record.
func JoinTableToWire(e *canonical.Encoder, v *JoinTable) {
	if v.Delete != nil && e.Enter("delete", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Delete)
		e.Leave()
	}
	if v.TTL != nil && e.Enter("ttl", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.TTL)
		e.Leave()
	}
}

// JoinTableFromWire reads the wire form of the record.
func JoinTableFromWire(d *canonical.Decoder, v *JoinTable) {
	if d.Has(0) && d.Enter("delete", 0) {
		v.Delete = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Has(1) && d.Enter("ttl", 1) {
		v.TTL = new(Duration)
		DurationFromWire(d, v.TTL)
		d.Leave()
	}
}

// MatchLatestToWire fills the wire form of the record.
func MatchLatestToWire(e *canonical.Encoder, v *MatchLatest) {
	if e.Enter("max_lag", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.MaxLag)
		e.Leave()
	}
	if e.Enter("table", 1, canonical.SizeOf(0, 2)) {
		JoinTableToWire(e, &v.Table)
		e.Leave()
	}
}

// MatchLatestFromWire reads the wire form of the record.
func MatchLatestFromWire(d *canonical.Decoder, v *MatchLatest) {
	if d.Enter("max_lag", 0) {
		DurationFromWire(d, &v.MaxLag)
		d.Leave()
	}
	if d.Enter("table", 1) {
		JoinTableFromWire(d, &v.Table)
		d.Leave()
	}
}

// MatchAsofToWire fills the wire form of the record.
func MatchAsofToWire(e *canonical.Encoder, v *MatchAsof) {
	if e.Enter("timing", 0, canonical.SizeOf(0, 2)) {
		JoinTimingToWire(e, &v.Timing)
		e.Leave()
	}
	if e.Enter("table", 1, canonical.SizeOf(0, 2)) {
		JoinTableToWire(e, &v.Table)
		e.Leave()
	}
}

// MatchAsofFromWire reads the wire form of the record.
func MatchAsofFromWire(d *canonical.Decoder, v *MatchAsof) {
	if d.Enter("timing", 0) {
		JoinTimingFromWire(d, &v.Timing)
		d.Leave()
	}
	if d.Enter("table", 1) {
		JoinTableFromWire(d, &v.Table)
		d.Leave()
	}
}

// MatchWithinToWire fills the wire form of the record.
func MatchWithinToWire(e *canonical.Encoder, v *MatchWithin) {
	if v.Before != nil && e.Enter("before", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.Before)
		e.Leave()
	}
	if v.After != nil && e.Enter("after", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.After)
		e.Leave()
	}
	if e.Enter("timing", 2, canonical.SizeOf(0, 2)) {
		JoinTimingToWire(e, &v.Timing)
		e.Leave()
	}
}

// MatchWithinFromWire reads the wire form of the record.
func MatchWithinFromWire(d *canonical.Decoder, v *MatchWithin) {
	if d.Has(0) && d.Enter("before", 0) {
		v.Before = new(Duration)
		DurationFromWire(d, v.Before)
		d.Leave()
	}
	if d.Has(1) && d.Enter("after", 1) {
		v.After = new(Duration)
		DurationFromWire(d, v.After)
		d.Leave()
	}
	if d.Enter("timing", 2) {
		JoinTimingFromWire(d, &v.Timing)
		d.Leave()
	}
}

// JoinToWire fills the wire form of the record.
func JoinToWire(e *canonical.Encoder, v *Join) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.Enter("left", 1, canonical.SizeOf(0, 2)) {
		JoinSideToWire(e, &v.Left)
		e.Leave()
	}
	if e.Enter("right", 2, canonical.SizeOf(0, 2)) {
		JoinSideToWire(e, &v.Right)
		e.Leave()
	}
	if e.Enter("condition", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Condition)
		e.Leave()
	}
	if e.Enter("match", 4, canonical.UnionSize()) {
		JoinMatchToWire(e, v.Match)
		e.Leave()
	}
	if v.Missing != nil && e.Enter("missing", 5, canonical.UnionSize()) {
		TimeoutActionToWire(e, v.Missing)
		e.Leave()
	}
	if e.Enter("branching", 6, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("routes", 7, len(v.Routes), canonical.SizeOf(0, 4)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
}

// JoinFromWire reads the wire form of the record.
func JoinFromWire(d *canonical.Decoder, v *Join) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if d.Enter("left", 1) {
		JoinSideFromWire(d, &v.Left)
		d.Leave()
	}
	if d.Enter("right", 2) {
		JoinSideFromWire(d, &v.Right)
		d.Leave()
	}
	if d.Enter("condition", 3) {
		v.Condition = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("match", 4) {
		v.Match = JoinMatchFromWire(d)
		d.Leave()
	}
	if d.Has(5) && d.Enter("missing", 5) {
		v.Missing = TimeoutActionFromWire(d)
		d.Leave()
	}
	if d.Enter("branching", 6) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("routes", 7); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
}

// PostgresLookupToWire fills the wire form of the record.
func PostgresLookupToWire(e *canonical.Encoder, v *PostgresLookup) {
	e.Text("client", 0, v.Client)
	e.Text("table", 1, v.Table)
	if e.List("key", 2, len(v.Key), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Key[i])
		}
	}
}

// PostgresLookupFromWire reads the wire form of the record.
func PostgresLookupFromWire(d *canonical.Decoder, v *PostgresLookup) {
	v.Client = d.Text("client", 0)
	v.Table = d.Text("table", 1)
	if n := d.List("key", 2); n > 0 {
		v.Key = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Key[i])
		}
	}
}

// RedisLookupToWire fills the wire form of the record.
func RedisLookupToWire(e *canonical.Encoder, v *RedisLookup) {
	e.Text("client", 0, v.Client)
	e.Bool(0, v.Hash)
	if e.Enter("key", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Key)
		e.Leave()
	}
}

// RedisLookupFromWire reads the wire form of the record.
func RedisLookupFromWire(d *canonical.Decoder, v *RedisLookup) {
	v.Client = d.Text("client", 0)
	v.Hash = d.Bool(0)
	if d.Enter("key", 1) {
		v.Key = ExpressionFromWire(d)
		d.Leave()
	}
}

// HTTPLookupToWire fills the wire form of the record.
func HTTPLookupToWire(e *canonical.Encoder, v *HTTPLookup) {
	e.Text("client", 0, v.Client)
	if e.Enter("method", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Method)
		e.Leave()
	}
	if e.Enter("path", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Path)
		e.Leave()
	}
	if v.Body != nil && e.Enter("body", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Body)
		e.Leave()
	}
	e.Uint64(0, v.Parallel)
}

// HTTPLookupFromWire reads the wire form of the record.
func HTTPLookupFromWire(d *canonical.Decoder, v *HTTPLookup) {
	v.Client = d.Text("client", 0)
	if d.Enter("method", 1) {
		v.Method = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("path", 2) {
		v.Path = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Has(3) && d.Enter("body", 3) {
		v.Body = ExpressionFromWire(d)
		d.Leave()
	}
	v.Parallel = d.Uint64(0)
}

// LookupJoinToWire fills the wire form of the record.
func LookupJoinToWire(e *canonical.Encoder, v *LookupJoin) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.Enter("left", 1, canonical.SizeOf(0, 2)) {
		JoinSideToWire(e, &v.Left)
		e.Leave()
	}
	if e.Enter("target", 2, canonical.UnionSize()) {
		LookupTargetToWire(e, v.Target)
		e.Leave()
	}
	e.Text("codec", 3, v.Codec)
	if v.Cache != nil && e.Enter("cache", 4, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.Cache)
		e.Leave()
	}
	if v.Missing != nil && e.Enter("missing", 5, canonical.UnionSize()) {
		TimeoutActionToWire(e, v.Missing)
		e.Leave()
	}
	if e.Enter("branching", 6, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("routes", 7, len(v.Routes), canonical.SizeOf(0, 4)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
}

// LookupJoinFromWire reads the wire form of the record.
func LookupJoinFromWire(d *canonical.Decoder, v *LookupJoin) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if d.Enter("left", 1) {
		JoinSideFromWire(d, &v.Left)
		d.Leave()
	}
	if d.Enter("target", 2) {
		v.Target = LookupTargetFromWire(d)
		d.Leave()
	}
	v.Codec = d.Text("codec", 3)
	if d.Has(4) && d.Enter("cache", 4) {
		v.Cache = new(Duration)
		DurationFromWire(d, v.Cache)
		d.Leave()
	}
	if d.Has(5) && d.Enter("missing", 5) {
		v.Missing = TimeoutActionFromWire(d)
		d.Leave()
	}
	if d.Enter("branching", 6) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("routes", 7); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
}

// TensorDimensionToWire fills the wire form of the record.
func TensorDimensionToWire(e *canonical.Encoder, v *TensorDimension) {
	e.Enum("kind", 0, uint8(v.Kind), 3)
	e.Uint32(4, v.Length)
}

// TensorDimensionFromWire reads the wire form of the record.
func TensorDimensionFromWire(d *canonical.Decoder, v *TensorDimension) {
	v.Kind = DimensionKind(d.Enum("kind", 0, 3))
	v.Length = d.Uint32(4)
}

// TensorToWire fills the wire form of the record.
func TensorToWire(e *canonical.Encoder, v *Tensor) {
	e.Text("name", 0, v.Name)
	if e.List("dimensions", 1, len(v.Dimensions), canonical.SizeOf(1, 0)) {
		for i := 0; e.Element(i); i++ {
			TensorDimensionToWire(e, &v.Dimensions[i])
		}
	}
	e.Enum("element", 0, uint8(v.Element), 5)
}

// TensorFromWire reads the wire form of the record.
func TensorFromWire(d *canonical.Decoder, v *Tensor) {
	v.Name = d.Text("name", 0)
	if n := d.List("dimensions", 1); n > 0 {
		v.Dimensions = make([]TensorDimension, n)
		for i := 0; d.Element(i); i++ {
			TensorDimensionFromWire(d, &v.Dimensions[i])
		}
	}
	v.Element = TensorElement(d.Enum("element", 0, 5))
}

// TensorInputToWire fills the wire form of the record.
func TensorInputToWire(e *canonical.Encoder, v *TensorInput) {
	if e.Enter("tensor", 0, v.Tensor.WireSize()) {
		TensorToWire(e, &v.Tensor)
		e.Leave()
	}
	if e.Enter("value", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Value)
		e.Leave()
	}
}

// TensorInputFromWire reads the wire form of the record.
func TensorInputFromWire(d *canonical.Decoder, v *TensorInput) {
	if d.Enter("tensor", 0) {
		TensorFromWire(d, &v.Tensor)
		d.Leave()
	}
	if d.Enter("value", 1) {
		v.Value = ExpressionFromWire(d)
		d.Leave()
	}
}

// InferencerToWire fills the wire form of the record.
func InferencerToWire(e *canonical.Encoder, v *Inferencer) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.Enter("resource", 4, canonical.SizeOf(1, 1)) {
		ResourceBindingToWire(e, &v.Resource)
		e.Leave()
	}
	e.Text("file", 5, v.File)
	if e.List("tensors", 6, len(v.Tensors), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			TensorInputToWire(e, &v.Tensors[i])
		}
	}
	if e.List("outputs", 7, len(v.Outputs), canonical.Longest(v.Outputs, (*Tensor).WireSize)) {
		for i := 0; e.Element(i); i++ {
			TensorToWire(e, &v.Outputs[i])
		}
	}
	if e.Enter("branching", 8, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("states", 9, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 10, len(v.Routes), canonical.SizeOf(0, 4)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
}

// InferencerFromWire reads the wire form of the record.
func InferencerFromWire(d *canonical.Decoder, v *Inferencer) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Has(3) && d.Enter("filter", 3) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("resource", 4) {
		ResourceBindingFromWire(d, &v.Resource)
		d.Leave()
	}
	v.File = d.Text("file", 5)
	if n := d.List("tensors", 6); n > 0 {
		v.Tensors = make([]TensorInput, n)
		for i := 0; d.Element(i); i++ {
			TensorInputFromWire(d, &v.Tensors[i])
		}
	}
	if n := d.List("outputs", 7); n > 0 {
		v.Outputs = make([]Tensor, n)
		for i := 0; d.Element(i); i++ {
			TensorFromWire(d, &v.Outputs[i])
		}
	}
	if d.Enter("branching", 8) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("states", 9); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 10); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
}

// GuestRouteToWire fills the wire form of the record.
func GuestRouteToWire(e *canonical.Encoder, v *GuestRoute) {
	e.Text("relay", 0, v.Relay)
	if e.List("set", 1, len(v.Set), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			AssignmentToWire(e, &v.Set[i])
		}
	}
	if v.Where != nil && e.Enter("where", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Where)
		e.Leave()
	}
	if e.Enter("message_error", 3, canonical.UnionSize()) {
		MessageErrorToWire(e, v.MessageError)
		e.Leave()
	}
}

// GuestRouteFromWire reads the wire form of the record.
func GuestRouteFromWire(d *canonical.Decoder, v *GuestRoute) {
	v.Relay = d.Text("relay", 0)
	if n := d.List("set", 1); n > 0 {
		v.Set = make([]Assignment, n)
		for i := 0; d.Element(i); i++ {
			AssignmentFromWire(d, &v.Set[i])
		}
	}
	if d.Has(2) && d.Enter("where", 2) {
		v.Where = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("message_error", 3) {
		v.MessageError = MessageErrorFromWire(d)
		d.Leave()
	}
}

// WASMProcessorToWire fills the wire form of the record.
func WASMProcessorToWire(e *canonical.Encoder, v *WASMProcessor) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.Enter("resource", 4, canonical.SizeOf(1, 1)) {
		ResourceBindingToWire(e, &v.Resource)
		e.Leave()
	}
	e.Text("file", 5, v.File)
	e.Uint64(8, v.MaxFuel)
	e.Uint64(16, v.MaxMemory)
	if e.Enter("branching", 6, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("states", 7, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 8, len(v.Routes), canonical.SizeOf(0, 4)) {
		for i := 0; e.Element(i); i++ {
			GuestRouteToWire(e, &v.Routes[i])
		}
	}
	e.Bool(1, v.ResetRejected)
	e.Enum("global_error", 2, uint8(v.GlobalError), 2)
}

// WASMProcessorFromWire reads the wire form of the record.
func WASMProcessorFromWire(d *canonical.Decoder, v *WASMProcessor) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Has(3) && d.Enter("filter", 3) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("resource", 4) {
		ResourceBindingFromWire(d, &v.Resource)
		d.Leave()
	}
	v.File = d.Text("file", 5)
	v.MaxFuel = d.Uint64(8)
	v.MaxMemory = d.Uint64(16)
	if d.Enter("branching", 6) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("states", 7); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 8); n > 0 {
		v.Routes = make([]GuestRoute, n)
		for i := 0; d.Element(i); i++ {
			GuestRouteFromWire(d, &v.Routes[i])
		}
	}
	v.ResetRejected = d.Bool(1)
	v.GlobalError = ErrorAction(d.Enum("global_error", 2, 2))
}

// SinkNoAckToWire fills the wire form of the record.
func SinkNoAckToWire(e *canonical.Encoder, v *SinkNoAck) {
	if e.Enter("retry", 0, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// SinkNoAckFromWire reads the wire form of the record.
func SinkNoAckFromWire(d *canonical.Decoder, v *SinkNoAck) {
	if d.Enter("retry", 0) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// SinkAckSequentialToWire fills the wire form of the record.
func SinkAckSequentialToWire(e *canonical.Encoder, v *SinkAckSequential) {
	if e.Enter("timeout", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Timeout)
		e.Leave()
	}
	if e.Enter("retry", 1, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// SinkAckSequentialFromWire reads the wire form of the record.
func SinkAckSequentialFromWire(d *canonical.Decoder, v *SinkAckSequential) {
	if d.Enter("timeout", 0) {
		DurationFromWire(d, &v.Timeout)
		d.Leave()
	}
	if d.Enter("retry", 1) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// SinkAckParallelToWire fills the wire form of the record.
func SinkAckParallelToWire(e *canonical.Encoder, v *SinkAckParallel) {
	e.Uint64(0, v.Max)
	if e.Enter("timeout", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Timeout)
		e.Leave()
	}
	if e.Enter("retry", 1, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// SinkAckParallelFromWire reads the wire form of the record.
func SinkAckParallelFromWire(d *canonical.Decoder, v *SinkAckParallel) {
	v.Max = d.Uint64(0)
	if d.Enter("timeout", 0) {
		DurationFromWire(d, &v.Timeout)
		d.Leave()
	}
	if d.Enter("retry", 1) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// KafkaSinkToWire fills the wire form of the record.
func KafkaSinkToWire(e *canonical.Encoder, v *KafkaSink) {
	e.Text("client", 0, v.Client)
	e.Text("topic", 1, v.Topic)
	if e.Enter("mode", 2, canonical.UnionSize()) {
		SinkModeToWire(e, v.Mode)
		e.Leave()
	}
	if v.Positions != nil {
		e.Bool(0, true)
		e.Text("positions", 3, *v.Positions)
	}
}

// KafkaSinkFromWire reads the wire form of the record.
func KafkaSinkFromWire(d *canonical.Decoder, v *KafkaSink) {
	v.Client = d.Text("client", 0)
	v.Topic = d.Text("topic", 1)
	if d.Enter("mode", 2) {
		v.Mode = SinkModeFromWire(d)
		d.Leave()
	}
	if d.Bool(0) {
		v.Positions = new(d.Text("positions", 3))
	}
}

// NatsSinkToWire fills the wire form of the record.
func NatsSinkToWire(e *canonical.Encoder, v *NatsSink) {
	e.Text("client", 0, v.Client)
	e.Text("subject", 1, v.Subject)
	if e.Enter("mode", 2, canonical.UnionSize()) {
		SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// NatsSinkFromWire reads the wire form of the record.
func NatsSinkFromWire(d *canonical.Decoder, v *NatsSink) {
	v.Client = d.Text("client", 0)
	v.Subject = d.Text("subject", 1)
	if d.Enter("mode", 2) {
		v.Mode = SinkModeFromWire(d)
		d.Leave()
	}
}

// PulsarSinkToWire fills the wire form of the record.
func PulsarSinkToWire(e *canonical.Encoder, v *PulsarSink) {
	e.Text("client", 0, v.Client)
	e.Text("topic", 1, v.Topic)
	if e.Enter("mode", 2, canonical.UnionSize()) {
		SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// PulsarSinkFromWire reads the wire form of the record.
func PulsarSinkFromWire(d *canonical.Decoder, v *PulsarSink) {
	v.Client = d.Text("client", 0)
	v.Topic = d.Text("topic", 1)
	if d.Enter("mode", 2) {
		v.Mode = SinkModeFromWire(d)
		d.Leave()
	}
}

// RabbitMQSinkToWire fills the wire form of the record.
func RabbitMQSinkToWire(e *canonical.Encoder, v *RabbitMQSink) {
	e.Text("client", 0, v.Client)
	e.Text("queue", 1, v.Queue)
	if e.Enter("mode", 2, canonical.UnionSize()) {
		SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// RabbitMQSinkFromWire reads the wire form of the record.
func RabbitMQSinkFromWire(d *canonical.Decoder, v *RabbitMQSink) {
	v.Client = d.Text("client", 0)
	v.Queue = d.Text("queue", 1)
	if d.Enter("mode", 2) {
		v.Mode = SinkModeFromWire(d)
		d.Leave()
	}
}

// RedisSinkToWire fills the wire form of the record.
func RedisSinkToWire(e *canonical.Encoder, v *RedisSink) {
	e.Text("client", 0, v.Client)
	e.Text("channel", 1, v.Channel)
	if e.Enter("mode", 2, canonical.SizeOf(0, 1)) {
		SinkNoAckToWire(e, &v.Mode)
		e.Leave()
	}
}

// RedisSinkFromWire reads the wire form of the record.
func RedisSinkFromWire(d *canonical.Decoder, v *RedisSink) {
	v.Client = d.Text("client", 0)
	v.Channel = d.Text("channel", 1)
	if d.Enter("mode", 2) {
		SinkNoAckFromWire(d, &v.Mode)
		d.Leave()
	}
}

// RedisStreamSinkToWire fills the wire form of the record.
func RedisStreamSinkToWire(e *canonical.Encoder, v *RedisStreamSink) {
	e.Text("client", 0, v.Client)
	e.Text("stream", 1, v.Stream)
	e.Text("field", 2, v.Field)
	if v.Keep != nil {
		e.Bool(0, true)
		e.Uint64(8, *v.Keep)
	}
	if e.Enter("mode", 3, canonical.UnionSize()) {
		SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// RedisStreamSinkFromWire reads the wire form of the record.
func RedisStreamSinkFromWire(d *canonical.Decoder, v *RedisStreamSink) {
	v.Client = d.Text("client", 0)
	v.Stream = d.Text("stream", 1)
	v.Field = d.Text("field", 2)
	if d.Bool(0) {
		v.Keep = new(d.Uint64(8))
	}
	if d.Enter("mode", 3) {
		v.Mode = SinkModeFromWire(d)
		d.Leave()
	}
}

// MQTTSinkToWire fills the wire form of the record.
func MQTTSinkToWire(e *canonical.Encoder, v *MQTTSink) {
	e.Text("client", 0, v.Client)
	e.Text("topic", 1, v.Topic)
	e.Uint8(0, v.QoS)
	if e.Enter("mode", 2, canonical.UnionSize()) {
		SinkModeToWire(e, v.Mode)
		e.Leave()
	}
}

// MQTTSinkFromWire reads the wire form of the record.
func MQTTSinkFromWire(d *canonical.Decoder, v *MQTTSink) {
	v.Client = d.Text("client", 0)
	v.Topic = d.Text("topic", 1)
	v.QoS = d.Uint8(0)
	if d.Enter("mode", 2) {
		v.Mode = SinkModeFromWire(d)
		d.Leave()
	}
}

// ZeroMQSinkToWire fills the wire form of the record.
func ZeroMQSinkToWire(e *canonical.Encoder, v *ZeroMQSink) {
	e.Text("client", 0, v.Client)
	if e.Enter("mode", 1, canonical.SizeOf(0, 1)) {
		SinkNoAckToWire(e, &v.Mode)
		e.Leave()
	}
}

// ZeroMQSinkFromWire reads the wire form of the record.
func ZeroMQSinkFromWire(d *canonical.Decoder, v *ZeroMQSink) {
	v.Client = d.Text("client", 0)
	if d.Enter("mode", 1) {
		SinkNoAckFromWire(d, &v.Mode)
		d.Leave()
	}
}

// FIFOGroupBranchToWire fills the wire form of the record.
func FIFOGroupBranchToWire(e *canonical.Encoder, v *FIFOGroupBranch) {}

// FIFOGroupBranchFromWire reads the wire form of the record.
func FIFOGroupBranchFromWire(d *canonical.Decoder, v *FIFOGroupBranch) {}

// FIFOGroupValueToWire fills the wire form of the record.
func FIFOGroupValueToWire(e *canonical.Encoder, v *FIFOGroupValue) {
	if e.Enter("value", 0, canonical.UnionSize()) {
		ExpressionToWire(e, v.Value)
		e.Leave()
	}
}

// FIFOGroupValueFromWire reads the wire form of the record.
func FIFOGroupValueFromWire(d *canonical.Decoder, v *FIFOGroupValue) {
	if d.Enter("value", 0) {
		v.Value = ExpressionFromWire(d)
		d.Leave()
	}
}

// SQSSinkToWire fills the wire form of the record.
func SQSSinkToWire(e *canonical.Encoder, v *SQSSink) {
	e.Text("client", 0, v.Client)
	e.Text("queue", 1, v.Queue)
	if v.Group != nil && e.Enter("group", 2, canonical.UnionSize()) {
		FIFOGroupToWire(e, v.Group)
		e.Leave()
	}
	e.Bool(0, v.Batch)
	if e.Enter("retry", 3, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// SQSSinkFromWire reads the wire form of the record.
func SQSSinkFromWire(d *canonical.Decoder, v *SQSSink) {
	v.Client = d.Text("client", 0)
	v.Queue = d.Text("queue", 1)
	if d.Has(2) && d.Enter("group", 2) {
		v.Group = FIFOGroupFromWire(d)
		d.Leave()
	}
	v.Batch = d.Bool(0)
	if d.Enter("retry", 3) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// SentrySinkToWire fills the wire form of the record.
func SentrySinkToWire(e *canonical.Encoder, v *SentrySink) {
	e.Text("client", 0, v.Client)
	if e.Enter("retry", 1, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// SentrySinkFromWire reads the wire form of the record.
func SentrySinkFromWire(d *canonical.Decoder, v *SentrySink) {
	v.Client = d.Text("client", 0)
	if d.Enter("retry", 1) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// SyslogSinkToWire fills the wire form of the record.
func SyslogSinkToWire(e *canonical.Encoder, v *SyslogSink) {
	e.Text("client", 0, v.Client)
	if e.Enter("mode", 1, canonical.SizeOf(0, 1)) {
		SinkNoAckToWire(e, &v.Mode)
		e.Leave()
	}
}

// SyslogSinkFromWire reads the wire form of the record.
func SyslogSinkFromWire(d *canonical.Decoder, v *SyslogSink) {
	v.Client = d.Text("client", 0)
	if d.Enter("mode", 1) {
		SinkNoAckFromWire(d, &v.Mode)
		d.Leave()
	}
}

// ColumnValueToWire fills the wire form of the record.
func ColumnValueToWire(e *canonical.Encoder, v *ColumnValue) {
	e.Text("column", 0, v.Column)
	if e.Enter("value", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Value)
		e.Leave()
	}
}

// ColumnValueFromWire reads the wire form of the record.
func ColumnValueFromWire(d *canonical.Decoder, v *ColumnValue) {
	v.Column = d.Text("column", 0)
	if d.Enter("value", 1) {
		v.Value = ExpressionFromWire(d)
		d.Leave()
	}
}

// ConflictToWire fills the wire form of the record.
func ConflictToWire(e *canonical.Encoder, v *Conflict) {
	e.TextList("columns", 0, v.Columns)
	e.Bool(0, v.Update)
	if v.Newer != nil {
		e.Bool(1, true)
		e.Text("newer", 1, *v.Newer)
	}
	if v.Delete != nil && e.Enter("delete", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Delete)
		e.Leave()
	}
}

// ConflictFromWire reads the wire form of the record.
func ConflictFromWire(d *canonical.Decoder, v *Conflict) {
	v.Columns = d.TextList("columns", 0)
	v.Update = d.Bool(0)
	if d.Bool(1) {
		v.Newer = new(d.Text("newer", 1))
	}
	if d.Has(2) && d.Enter("delete", 2) {
		v.Delete = ExpressionFromWire(d)
		d.Leave()
	}
}

// ClickhouseSinkToWire fills the wire form of the record.
func ClickhouseSinkToWire(e *canonical.Encoder, v *ClickhouseSink) {
	e.Text("client", 0, v.Client)
	e.Text("table", 1, v.Table)
	if e.List("values", 2, len(v.Values), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Values[i])
		}
	}
	e.Uint64(0, v.MaxBatch)
	if e.Enter("retry", 3, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// ClickhouseSinkFromWire reads the wire form of the record.
func ClickhouseSinkFromWire(d *canonical.Decoder, v *ClickhouseSink) {
	v.Client = d.Text("client", 0)
	v.Table = d.Text("table", 1)
	if n := d.List("values", 2); n > 0 {
		v.Values = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Values[i])
		}
	}
	v.MaxBatch = d.Uint64(0)
	if d.Enter("retry", 3) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// PostgresSinkToWire fills the wire form of the record.
func PostgresSinkToWire(e *canonical.Encoder, v *PostgresSink) {
	e.Text("client", 0, v.Client)
	e.Text("table", 1, v.Table)
	if e.List("values", 2, len(v.Values), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Values[i])
		}
	}
	if v.Conflict != nil && e.Enter("conflict", 3, v.Conflict.WireSize()) {
		ConflictToWire(e, v.Conflict)
		e.Leave()
	}
	e.Uint64(0, v.MaxBatch)
	if e.Enter("retry", 4, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// PostgresSinkFromWire reads the wire form of the record.
func PostgresSinkFromWire(d *canonical.Decoder, v *PostgresSink) {
	v.Client = d.Text("client", 0)
	v.Table = d.Text("table", 1)
	if n := d.List("values", 2); n > 0 {
		v.Values = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Values[i])
		}
	}
	if d.Has(3) && d.Enter("conflict", 3) {
		v.Conflict = new(Conflict)
		ConflictFromWire(d, v.Conflict)
		d.Leave()
	}
	v.MaxBatch = d.Uint64(0)
	if d.Enter("retry", 4) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// MySQLSinkToWire fills the wire form of the record.
func MySQLSinkToWire(e *canonical.Encoder, v *MySQLSink) {
	e.Text("client", 0, v.Client)
	e.Text("table", 1, v.Table)
	if e.List("values", 2, len(v.Values), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Values[i])
		}
	}
	if v.Conflict != nil && e.Enter("conflict", 3, v.Conflict.WireSize()) {
		ConflictToWire(e, v.Conflict)
		e.Leave()
	}
	e.Uint64(0, v.MaxBatch)
	if e.Enter("retry", 4, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// MySQLSinkFromWire reads the wire form of the record.
func MySQLSinkFromWire(d *canonical.Decoder, v *MySQLSink) {
	v.Client = d.Text("client", 0)
	v.Table = d.Text("table", 1)
	if n := d.List("values", 2); n > 0 {
		v.Values = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Values[i])
		}
	}
	if d.Has(3) && d.Enter("conflict", 3) {
		v.Conflict = new(Conflict)
		ConflictFromWire(d, v.Conflict)
		d.Leave()
	}
	v.MaxBatch = d.Uint64(0)
	if d.Enter("retry", 4) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// MongoDBSinkToWire fills the wire form of the record.
func MongoDBSinkToWire(e *canonical.Encoder, v *MongoDBSink) {
	e.Text("client", 0, v.Client)
	e.Text("collection", 1, v.Collection)
	if e.List("values", 2, len(v.Values), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Values[i])
		}
	}
	if v.Conflict != nil && e.Enter("conflict", 3, v.Conflict.WireSize()) {
		ConflictToWire(e, v.Conflict)
		e.Leave()
	}
	e.Uint64(0, v.MaxBatch)
	if e.Enter("retry", 4, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// MongoDBSinkFromWire reads the wire form of the record.
func MongoDBSinkFromWire(d *canonical.Decoder, v *MongoDBSink) {
	v.Client = d.Text("client", 0)
	v.Collection = d.Text("collection", 1)
	if n := d.List("values", 2); n > 0 {
		v.Values = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Values[i])
		}
	}
	if d.Has(3) && d.Enter("conflict", 3) {
		v.Conflict = new(Conflict)
		ConflictFromWire(d, v.Conflict)
		d.Leave()
	}
	v.MaxBatch = d.Uint64(0)
	if d.Enter("retry", 4) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// CommitPolicyToWire fills the wire form of the record.
func CommitPolicyToWire(e *canonical.Encoder, v *CommitPolicy) {
	if e.Enter("interval", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Interval)
		e.Leave()
	}
	if e.Enter("max_size", 1, canonical.SizeOf(1, 1)) {
		ByteSizeToWire(e, &v.MaxSize)
		e.Leave()
	}
}

// CommitPolicyFromWire reads the wire form of the record.
func CommitPolicyFromWire(d *canonical.Decoder, v *CommitPolicy) {
	if d.Enter("interval", 0) {
		DurationFromWire(d, &v.Interval)
		d.Leave()
	}
	if d.Enter("max_size", 1) {
		ByteSizeFromWire(d, &v.MaxSize)
		d.Leave()
	}
}

// IcebergSinkToWire fills the wire form of the record.
func IcebergSinkToWire(e *canonical.Encoder, v *IcebergSink) {
	e.Enum("storage", 0, uint8(v.Storage), 3)
	e.Text("client", 0, v.Client)
	e.Text("table", 1, v.Table)
	if e.List("values", 2, len(v.Values), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Values[i])
		}
	}
	e.Text("location", 3, v.Location)
	e.Text("catalog", 4, v.Catalog)
	if e.Enter("commit", 5, canonical.SizeOf(0, 2)) {
		CommitPolicyToWire(e, &v.Commit)
		e.Leave()
	}
	if e.Enter("retry", 6, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// IcebergSinkFromWire reads the wire form of the record.
func IcebergSinkFromWire(d *canonical.Decoder, v *IcebergSink) {
	v.Storage = IcebergStorage(d.Enum("storage", 0, 3))
	v.Client = d.Text("client", 0)
	v.Table = d.Text("table", 1)
	if n := d.List("values", 2); n > 0 {
		v.Values = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Values[i])
		}
	}
	v.Location = d.Text("location", 3)
	v.Catalog = d.Text("catalog", 4)
	if d.Enter("commit", 5) {
		CommitPolicyFromWire(d, &v.Commit)
		d.Leave()
	}
	if d.Enter("retry", 6) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// ObjectsToWire fills the wire form of the record.
func ObjectsToWire(e *canonical.Encoder, v *Objects) {
	e.Text("location", 0, v.Location)
	if e.List("partitions", 1, len(v.Partitions), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Partitions[i])
		}
	}
	e.Enum("compression", 0, uint8(v.Compression), 4)
	if e.Enter("commit", 2, canonical.SizeOf(0, 2)) {
		CommitPolicyToWire(e, &v.Commit)
		e.Leave()
	}
}

// ObjectsFromWire reads the wire form of the record.
func ObjectsFromWire(d *canonical.Decoder, v *Objects) {
	v.Location = d.Text("location", 0)
	if n := d.List("partitions", 1); n > 0 {
		v.Partitions = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Partitions[i])
		}
	}
	v.Compression = Compression(d.Enum("compression", 0, 4))
	if d.Enter("commit", 2) {
		CommitPolicyFromWire(d, &v.Commit)
		d.Leave()
	}
}

// ParquetSinkToWire fills the wire form of the record.
func ParquetSinkToWire(e *canonical.Encoder, v *ParquetSink) {
	e.Enum("storage", 0, uint8(v.Storage), 4)
	e.Text("client", 0, v.Client)
	if e.List("values", 1, len(v.Values), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ColumnValueToWire(e, &v.Values[i])
		}
	}
	if e.Enter("objects", 2, canonical.SizeOf(1, 3)) {
		ObjectsToWire(e, &v.Objects)
		e.Leave()
	}
	if e.Enter("retry", 3, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// ParquetSinkFromWire reads the wire form of the record.
func ParquetSinkFromWire(d *canonical.Decoder, v *ParquetSink) {
	v.Storage = ObjectStorage(d.Enum("storage", 0, 4))
	v.Client = d.Text("client", 0)
	if n := d.List("values", 1); n > 0 {
		v.Values = make([]ColumnValue, n)
		for i := 0; d.Element(i); i++ {
			ColumnValueFromWire(d, &v.Values[i])
		}
	}
	if d.Enter("objects", 2) {
		ObjectsFromWire(d, &v.Objects)
		d.Leave()
	}
	if d.Enter("retry", 3) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// LinesSinkToWire fills the wire form of the record.
func LinesSinkToWire(e *canonical.Encoder, v *LinesSink) {
	e.Enum("storage", 0, uint8(v.Storage), 4)
	e.Text("client", 0, v.Client)
	if e.Enter("objects", 1, canonical.SizeOf(1, 3)) {
		ObjectsToWire(e, &v.Objects)
		e.Leave()
	}
	if e.Enter("retry", 2, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// LinesSinkFromWire reads the wire form of the record.
func LinesSinkFromWire(d *canonical.Decoder, v *LinesSink) {
	v.Storage = ObjectStorage(d.Enum("storage", 0, 4))
	v.Client = d.Text("client", 0)
	if d.Enter("objects", 1) {
		ObjectsFromWire(d, &v.Objects)
		d.Leave()
	}
	if d.Enter("retry", 2) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// HTTPSinkToWire fills the wire form of the record.
func HTTPSinkToWire(e *canonical.Encoder, v *HTTPSink) {
	e.Text("client", 0, v.Client)
	if e.Enter("method", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Method)
		e.Leave()
	}
	if e.Enter("path", 2, canonical.UnionSize()) {
		ExpressionToWire(e, v.Path)
		e.Leave()
	}
	if e.Enter("retry", 3, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// HTTPSinkFromWire reads the wire form of the record.
func HTTPSinkFromWire(d *canonical.Decoder, v *HTTPSink) {
	v.Client = d.Text("client", 0)
	if d.Enter("method", 1) {
		v.Method = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("path", 2) {
		v.Path = ExpressionFromWire(d)
		d.Leave()
	}
	if d.Enter("retry", 3) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// ClientSinkToWire fills the wire form of the record.
func ClientSinkToWire(e *canonical.Encoder, v *ClientSink) {
	e.Text("schema", 0, v.Schema)
	if e.Enter("mode", 1, canonical.UnionSize()) {
		SinkModeToWire(e, v.Mode)
		e.Leave()
	}
	e.TextList("users", 2, v.Users)
}

// ClientSinkFromWire reads the wire form of the record.
func ClientSinkFromWire(d *canonical.Decoder, v *ClientSink) {
	v.Schema = d.Text("schema", 0)
	if d.Enter("mode", 1) {
		v.Mode = SinkModeFromWire(d)
		d.Leave()
	}
	v.Users = d.TextList("users", 2)
}

// ClientBatchToWire fills the wire form of the record.
func ClientBatchToWire(e *canonical.Encoder, v *ClientBatch) {
	e.Uint64(0, v.MaxMessages)
	if e.Enter("max_size", 0, canonical.SizeOf(1, 1)) {
		ByteSizeToWire(e, &v.MaxSize)
		e.Leave()
	}
}

// ClientBatchFromWire reads the wire form of the record.
func ClientBatchFromWire(d *canonical.Decoder, v *ClientBatch) {
	v.MaxMessages = d.Uint64(0)
	if d.Enter("max_size", 0) {
		ByteSizeFromWire(d, &v.MaxSize)
		d.Leave()
	}
}

// EmitterToWire fills the wire form of the record.
func EmitterToWire(e *canonical.Encoder, v *Emitter) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			EmitterInputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if e.List("states", 3, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.Enter("sink", 4, canonical.UnionSize()) {
		SinkToWire(e, v.Sink)
		e.Leave()
	}
	e.Text("codec", 5, v.Codec)
	if e.Enter("construction", 6, canonical.SizeOf(0, 4)) {
		ConstructionToWire(e, &v.Construction)
		e.Leave()
	}
	if v.Batch != nil && e.Enter("batch", 7, canonical.SizeOf(1, 1)) {
		ClientBatchToWire(e, v.Batch)
		e.Leave()
	}
	if e.Enter("flush", 8, canonical.UnionSize()) {
		FlushToWire(e, v.Flush)
		e.Leave()
	}
	if e.Enter("message_error", 9, canonical.UnionSize()) {
		MessageErrorToWire(e, v.MessageError)
		e.Leave()
	}
	e.Enum("general_error", 2, uint8(v.GeneralError), 2)
	e.Bool(1, v.PerPartition)
}

// EmitterFromWire reads the wire form of the record.
func EmitterFromWire(d *canonical.Decoder, v *Emitter) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]EmitterInput, n)
		for i := 0; d.Element(i); i++ {
			EmitterInputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if n := d.List("states", 3); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if d.Enter("sink", 4) {
		v.Sink = SinkFromWire(d)
		d.Leave()
	}
	v.Codec = d.Text("codec", 5)
	if d.Enter("construction", 6) {
		ConstructionFromWire(d, &v.Construction)
		d.Leave()
	}
	if d.Has(7) && d.Enter("batch", 7) {
		v.Batch = new(ClientBatch)
		ClientBatchFromWire(d, v.Batch)
		d.Leave()
	}
	if d.Enter("flush", 8) {
		v.Flush = FlushFromWire(d)
		d.Leave()
	}
	if d.Enter("message_error", 9) {
		v.MessageError = MessageErrorFromWire(d)
		d.Leave()
	}
	v.GeneralError = ErrorAction(d.Enum("general_error", 2, 2))
	v.PerPartition = d.Bool(1)
}

// EmitterInputToWire fills the wire form of the record.
func EmitterInputToWire(e *canonical.Encoder, v *EmitterInput) {
	e.Text("relay", 0, v.Relay)
	if v.Where != nil && e.Enter("where", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Where)
		e.Leave()
	}
}

// EmitterInputFromWire reads the wire form of the record.
func EmitterInputFromWire(d *canonical.Decoder, v *EmitterInput) {
	v.Relay = d.Text("relay", 0)
	if d.Has(1) && d.Enter("where", 1) {
		v.Where = ExpressionFromWire(d)
		d.Leave()
	}
}

// AckSequentialToWire fills the wire form of the record.
func AckSequentialToWire(e *canonical.Encoder, v *AckSequential) {
	if e.Enter("timeout", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Timeout)
		e.Leave()
	}
	if e.Enter("retry", 1, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// AckSequentialFromWire reads the wire form of the record.
func AckSequentialFromWire(d *canonical.Decoder, v *AckSequential) {
	if d.Enter("timeout", 0) {
		DurationFromWire(d, &v.Timeout)
		d.Leave()
	}
	if d.Enter("retry", 1) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// AckParallelToWire fills the wire form of the record.
func AckParallelToWire(e *canonical.Encoder, v *AckParallel) {
	e.Uint64(0, v.Max)
	if v.BatchTimeout != nil && e.Enter("batch_timeout", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.BatchTimeout)
		e.Leave()
	}
	if e.Enter("timeout", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Timeout)
		e.Leave()
	}
	if e.Enter("retry", 2, canonical.SizeOf(0, 2)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// AckParallelFromWire reads the wire form of the record.
func AckParallelFromWire(d *canonical.Decoder, v *AckParallel) {
	v.Max = d.Uint64(0)
	if d.Has(0) && d.Enter("batch_timeout", 0) {
		v.BatchTimeout = new(Duration)
		DurationFromWire(d, v.BatchTimeout)
		d.Leave()
	}
	if d.Enter("timeout", 1) {
		DurationFromWire(d, &v.Timeout)
		d.Leave()
	}
	if d.Enter("retry", 2) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// NoAckSequentialToWire fills the wire form of the record.
func NoAckSequentialToWire(e *canonical.Encoder, v *NoAckSequential) {}

// NoAckSequentialFromWire reads the wire form of the record.
func NoAckSequentialFromWire(d *canonical.Decoder, v *NoAckSequential) {}

// NoAckParallelToWire fills the wire form of the record.
func NoAckParallelToWire(e *canonical.Encoder, v *NoAckParallel) {}

// NoAckParallelFromWire reads the wire form of the record.
func NoAckParallelFromWire(d *canonical.Decoder, v *NoAckParallel) {}

// EndpointAckToWire fills the wire form of the record.
func EndpointAckToWire(e *canonical.Encoder, v *EndpointAck) {
	e.Uint64(0, v.Max)
	if e.Enter("timeout", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Timeout)
		e.Leave()
	}
}

// EndpointAckFromWire reads the wire form of the record.
func EndpointAckFromWire(d *canonical.Decoder, v *EndpointAck) {
	v.Max = d.Uint64(0)
	if d.Enter("timeout", 0) {
		DurationFromWire(d, &v.Timeout)
		d.Leave()
	}
}

// EndpointSourceToWire fills the wire form of the record.
func EndpointSourceToWire(e *canonical.Encoder, v *EndpointSource) {
	e.Text("endpoint", 0, v.Endpoint)
	if v.Ack != nil && e.Enter("ack", 1, canonical.SizeOf(1, 1)) {
		EndpointAckToWire(e, v.Ack)
		e.Leave()
	}
}

// EndpointSourceFromWire reads the wire form of the record.
func EndpointSourceFromWire(d *canonical.Decoder, v *EndpointSource) {
	v.Endpoint = d.Text("endpoint", 0)
	if d.Has(1) && d.Enter("ack", 1) {
		v.Ack = new(EndpointAck)
		EndpointAckFromWire(d, v.Ack)
		d.Leave()
	}
}

// NatsSourceToWire fills the wire form of the record.
func NatsSourceToWire(e *canonical.Encoder, v *NatsSource) {
	e.Text("client", 0, v.Client)
	e.Text("subject", 1, v.Subject)
	e.Text("queue_group", 2, v.QueueGroup)
	e.Uint64(0, v.Instances)
}

// NatsSourceFromWire reads the wire form of the record.
func NatsSourceFromWire(d *canonical.Decoder, v *NatsSource) {
	v.Client = d.Text("client", 0)
	v.Subject = d.Text("subject", 1)
	v.QueueGroup = d.Text("queue_group", 2)
	v.Instances = d.Uint64(0)
}

// KafkaSourceToWire fills the wire form of the record.
func KafkaSourceToWire(e *canonical.Encoder, v *KafkaSource) {
	e.Text("client", 0, v.Client)
	e.Text("topic", 1, v.Topic)
	if v.ConsumerGroup != nil {
		e.Bool(0, true)
		e.Text("consumer_group", 2, *v.ConsumerGroup)
	}
	e.Uint64(8, v.Instances)
	if e.Enter("mode", 3, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
	e.Enum("tombstones", 2, uint8(v.Tombstones), 3)
	e.TextList("others", 4, v.Others)
}

// KafkaSourceFromWire reads the wire form of the record.
func KafkaSourceFromWire(d *canonical.Decoder, v *KafkaSource) {
	v.Client = d.Text("client", 0)
	v.Topic = d.Text("topic", 1)
	if d.Bool(0) {
		v.ConsumerGroup = new(d.Text("consumer_group", 2))
	}
	v.Instances = d.Uint64(8)
	if d.Enter("mode", 3) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
	v.Tombstones = Tombstones(d.Enum("tombstones", 2, 3))
	v.Others = d.TextList("others", 4)
}

// HTTPSourceToWire fills the wire form of the record.
func HTTPSourceToWire(e *canonical.Encoder, v *HTTPSource) {
	e.Text("client", 0, v.Client)
	if e.Enter("every", 1, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Every)
		e.Leave()
	}
	if v.Page != nil && e.Enter("page", 2, canonical.SizeOf(1, 2)) {
		NextPageToWire(e, v.Page)
		e.Leave()
	}
	if v.Cursor != nil && e.Enter("cursor", 3, canonical.SizeOf(0, 2)) {
		PollCursorToWire(e, v.Cursor)
		e.Leave()
	}
}

// HTTPSourceFromWire reads the wire form of the record.
func HTTPSourceFromWire(d *canonical.Decoder, v *HTTPSource) {
	v.Client = d.Text("client", 0)
	if d.Enter("every", 1) {
		DurationFromWire(d, &v.Every)
		d.Leave()
	}
	if d.Has(2) && d.Enter("page", 2) {
		v.Page = new(NextPage)
		NextPageFromWire(d, v.Page)
		d.Leave()
	}
	if d.Has(3) && d.Enter("cursor", 3) {
		v.Cursor = new(PollCursor)
		PollCursorFromWire(d, v.Cursor)
		d.Leave()
	}
}

// NextPageToWire fills the wire form of the record.
func NextPageToWire(e *canonical.Encoder, v *NextPage) {
	if v.Program != nil {
		e.Bool(0, true)
		e.Text("program", 0, *v.Program)
	}
	if v.Parameter != nil {
		e.Bool(1, true)
		e.Text("parameter", 1, *v.Parameter)
	}
}

// NextPageFromWire reads the wire form of the record.
func NextPageFromWire(d *canonical.Decoder, v *NextPage) {
	if d.Bool(0) {
		v.Program = new(d.Text("program", 0))
	}
	if d.Bool(1) {
		v.Parameter = new(d.Text("parameter", 1))
	}
}

// PollCursorToWire fills the wire form of the record.
func PollCursorToWire(e *canonical.Encoder, v *PollCursor) {
	e.Text("program", 0, v.Program)
	e.Text("parameter", 1, v.Parameter)
}

// PollCursorFromWire reads the wire form of the record.
func PollCursorFromWire(d *canonical.Decoder, v *PollCursor) {
	v.Program = d.Text("program", 0)
	v.Parameter = d.Text("parameter", 1)
}

// JetStreamSourceToWire fills the wire form of the record.
func JetStreamSourceToWire(e *canonical.Encoder, v *JetStreamSource) {
	e.Text("client", 0, v.Client)
	e.Text("stream", 1, v.Stream)
	e.Text("consumer", 2, v.Consumer)
	if v.Subject != nil {
		e.Bool(0, true)
		e.Text("subject", 3, *v.Subject)
	}
	e.Uint64(8, v.Instances)
	if e.Enter("mode", 4, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
}

// JetStreamSourceFromWire reads the wire form of the record.
func JetStreamSourceFromWire(d *canonical.Decoder, v *JetStreamSource) {
	v.Client = d.Text("client", 0)
	v.Stream = d.Text("stream", 1)
	v.Consumer = d.Text("consumer", 2)
	if d.Bool(0) {
		v.Subject = new(d.Text("subject", 3))
	}
	v.Instances = d.Uint64(8)
	if d.Enter("mode", 4) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
}

// RedisStreamSourceToWire fills the wire form of the record.
func RedisStreamSourceToWire(e *canonical.Encoder, v *RedisStreamSource) {
	e.Text("client", 0, v.Client)
	e.Text("stream", 1, v.Stream)
	e.Text("group", 2, v.Group)
	e.Text("field", 3, v.Field)
	e.Uint64(0, v.Instances)
	if e.Enter("mode", 4, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
}

// RedisStreamSourceFromWire reads the wire form of the record.
func RedisStreamSourceFromWire(d *canonical.Decoder, v *RedisStreamSource) {
	v.Client = d.Text("client", 0)
	v.Stream = d.Text("stream", 1)
	v.Group = d.Text("group", 2)
	v.Field = d.Text("field", 3)
	v.Instances = d.Uint64(0)
	if d.Enter("mode", 4) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
}

// PostgresSourceToWire fills the wire form of the record.
func PostgresSourceToWire(e *canonical.Encoder, v *PostgresSource) {
	e.Text("client", 0, v.Client)
	e.Text("publication", 1, v.Publication)
	e.Text("slot", 2, v.Slot)
	e.Bool(0, v.WithoutSnapshot)
	if e.Enter("mode", 3, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
}

// PostgresSourceFromWire reads the wire form of the record.
func PostgresSourceFromWire(d *canonical.Decoder, v *PostgresSource) {
	v.Client = d.Text("client", 0)
	v.Publication = d.Text("publication", 1)
	v.Slot = d.Text("slot", 2)
	v.WithoutSnapshot = d.Bool(0)
	if d.Enter("mode", 3) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
}

// FileSourceToWire fills the wire form of the record.
func FileSourceToWire(e *canonical.Encoder, v *FileSource) {
	e.Enum("storage", 0, uint8(v.Storage), 4)
	e.Text("client", 0, v.Client)
	e.Text("location", 1, v.Location)
	if v.Match != nil {
		e.Bool(16, true)
		e.Text("match", 2, *v.Match)
	}
	if v.Every != nil && e.Enter("every", 3, canonical.SizeOf(1, 1)) {
		DurationToWire(e, v.Every)
		e.Leave()
	}
	e.Bool(17, v.InTimeOrder)
	if e.Enter("mode", 4, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
	e.Bool(18, v.SkipsChanged)
}

// FileSourceFromWire reads the wire form of the record.
func FileSourceFromWire(d *canonical.Decoder, v *FileSource) {
	v.Storage = ObjectStorage(d.Enum("storage", 0, 4))
	v.Client = d.Text("client", 0)
	v.Location = d.Text("location", 1)
	if d.Bool(16) {
		v.Match = new(d.Text("match", 2))
	}
	if d.Has(3) && d.Enter("every", 3) {
		v.Every = new(Duration)
		DurationFromWire(d, v.Every)
		d.Leave()
	}
	v.InTimeOrder = d.Bool(17)
	if d.Enter("mode", 4) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
	v.SkipsChanged = d.Bool(18)
}

// PrometheusSourceToWire fills the wire form of the record.
func PrometheusSourceToWire(e *canonical.Encoder, v *PrometheusSource) {
	e.Text("client", 0, v.Client)
	e.Text("query", 1, v.Query)
	if e.Enter("every", 2, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Every)
		e.Leave()
	}
}

// PrometheusSourceFromWire reads the wire form of the record.
func PrometheusSourceFromWire(d *canonical.Decoder, v *PrometheusSource) {
	v.Client = d.Text("client", 0)
	v.Query = d.Text("query", 1)
	if d.Enter("every", 2) {
		DurationFromWire(d, &v.Every)
		d.Leave()
	}
}

// PulsarSourceToWire fills the wire form of the record.
func PulsarSourceToWire(e *canonical.Encoder, v *PulsarSource) {
	e.Text("client", 0, v.Client)
	e.Text("topic", 1, v.Topic)
	e.Text("subscription", 2, v.Subscription)
	e.Uint64(0, v.Instances)
	if e.Enter("mode", 3, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
}

// PulsarSourceFromWire reads the wire form of the record.
func PulsarSourceFromWire(d *canonical.Decoder, v *PulsarSource) {
	v.Client = d.Text("client", 0)
	v.Topic = d.Text("topic", 1)
	v.Subscription = d.Text("subscription", 2)
	v.Instances = d.Uint64(0)
	if d.Enter("mode", 3) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
}

// QueueParallelToWire fills the wire form of the record.
func QueueParallelToWire(e *canonical.Encoder, v *QueueParallel) {
	e.Uint64(0, v.Max)
	if e.Enter("batch_timeout", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.BatchTimeout)
		e.Leave()
	}
}

// QueueParallelFromWire reads the wire form of the record.
func QueueParallelFromWire(d *canonical.Decoder, v *QueueParallel) {
	v.Max = d.Uint64(0)
	if d.Enter("batch_timeout", 0) {
		DurationFromWire(d, &v.BatchTimeout)
		d.Leave()
	}
}

// RabbitMQSourceToWire fills the wire form of the record.
func RabbitMQSourceToWire(e *canonical.Encoder, v *RabbitMQSource) {
	e.Text("client", 0, v.Client)
	e.Text("queue", 1, v.Queue)
	e.Uint64(0, v.Instances)
	if e.Enter("mode", 2, canonical.SizeOf(0, 2)) {
		AckSequentialToWire(e, &v.Mode)
		e.Leave()
	}
	if v.Parallel != nil && e.Enter("parallel", 3, canonical.SizeOf(1, 1)) {
		QueueParallelToWire(e, v.Parallel)
		e.Leave()
	}
}

// RabbitMQSourceFromWire reads the wire form of the record.
func RabbitMQSourceFromWire(d *canonical.Decoder, v *RabbitMQSource) {
	v.Client = d.Text("client", 0)
	v.Queue = d.Text("queue", 1)
	v.Instances = d.Uint64(0)
	if d.Enter("mode", 2) {
		AckSequentialFromWire(d, &v.Mode)
		d.Leave()
	}
	if d.Has(3) && d.Enter("parallel", 3) {
		v.Parallel = new(QueueParallel)
		QueueParallelFromWire(d, v.Parallel)
		d.Leave()
	}
}

// SQSSourceToWire fills the wire form of the record.
func SQSSourceToWire(e *canonical.Encoder, v *SQSSource) {
	e.Text("client", 0, v.Client)
	e.Text("queue", 1, v.Queue)
	e.Uint64(0, v.Instances)
	if e.Enter("mode", 2, canonical.SizeOf(0, 2)) {
		AckSequentialToWire(e, &v.Mode)
		e.Leave()
	}
	if v.Parallel != nil && e.Enter("parallel", 3, canonical.SizeOf(1, 1)) {
		QueueParallelToWire(e, v.Parallel)
		e.Leave()
	}
}

// SQSSourceFromWire reads the wire form of the record.
func SQSSourceFromWire(d *canonical.Decoder, v *SQSSource) {
	v.Client = d.Text("client", 0)
	v.Queue = d.Text("queue", 1)
	v.Instances = d.Uint64(0)
	if d.Enter("mode", 2) {
		AckSequentialFromWire(d, &v.Mode)
		d.Leave()
	}
	if d.Has(3) && d.Enter("parallel", 3) {
		v.Parallel = new(QueueParallel)
		QueueParallelFromWire(d, v.Parallel)
		d.Leave()
	}
}

// RedisSourceToWire fills the wire form of the record.
func RedisSourceToWire(e *canonical.Encoder, v *RedisSource) {
	e.Text("client", 0, v.Client)
	e.Text("channel", 1, v.Channel)
}

// RedisSourceFromWire reads the wire form of the record.
func RedisSourceFromWire(d *canonical.Decoder, v *RedisSource) {
	v.Client = d.Text("client", 0)
	v.Channel = d.Text("channel", 1)
}

// MQTTSourceToWire fills the wire form of the record.
func MQTTSourceToWire(e *canonical.Encoder, v *MQTTSource) {
	e.Text("client", 0, v.Client)
	e.Text("topic", 1, v.Topic)
	e.Uint64(0, v.Instances)
	e.Bool(64, v.Persistent)
	e.Uint8(9, v.QoS)
	if e.Enter("mode", 2, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
}

// MQTTSourceFromWire reads the wire form of the record.
func MQTTSourceFromWire(d *canonical.Decoder, v *MQTTSource) {
	v.Client = d.Text("client", 0)
	v.Topic = d.Text("topic", 1)
	v.Instances = d.Uint64(0)
	v.Persistent = d.Bool(64)
	v.QoS = d.Uint8(9)
	if d.Enter("mode", 2) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
}

// ZeroMQSourceToWire fills the wire form of the record.
func ZeroMQSourceToWire(e *canonical.Encoder, v *ZeroMQSource) {
	e.Text("client", 0, v.Client)
}

// ZeroMQSourceFromWire reads the wire form of the record.
func ZeroMQSourceFromWire(d *canonical.Decoder, v *ZeroMQSource) {
	v.Client = d.Text("client", 0)
}

// WebsocketsSourceToWire fills the wire form of the record.
func WebsocketsSourceToWire(e *canonical.Encoder, v *WebsocketsSource) {
	e.Text("client", 0, v.Client)
}

// WebsocketsSourceFromWire reads the wire form of the record.
func WebsocketsSourceFromWire(d *canonical.Decoder, v *WebsocketsSource) {
	v.Client = d.Text("client", 0)
}

// SyslogSourceToWire fills the wire form of the record.
func SyslogSourceToWire(e *canonical.Encoder, v *SyslogSource) {
	e.Text("client", 0, v.Client)
}

// SyslogSourceFromWire reads the wire form of the record.
func SyslogSourceFromWire(d *canonical.Decoder, v *SyslogSource) {
	v.Client = d.Text("client", 0)
}

// ClientSourceToWire fills the wire form of the record.
func ClientSourceToWire(e *canonical.Encoder, v *ClientSource) {
	e.Text("schema", 0, v.Schema)
	if e.Enter("mode", 1, canonical.UnionSize()) {
		SourceModeToWire(e, v.Mode)
		e.Leave()
	}
	e.TextList("users", 2, v.Users)
}

// ClientSourceFromWire reads the wire form of the record.
func ClientSourceFromWire(d *canonical.Decoder, v *ClientSource) {
	v.Schema = d.Text("schema", 0)
	if d.Enter("mode", 1) {
		v.Mode = SourceModeFromWire(d)
		d.Leave()
	}
	v.Users = d.TextList("users", 2)
}

// QuiesceSuspendToWire fills the wire form of the record.
func QuiesceSuspendToWire(e *canonical.Encoder, v *QuiesceSuspend) {}

// QuiesceSuspendFromWire reads the wire form of the record.
func QuiesceSuspendFromWire(d *canonical.Decoder, v *QuiesceSuspend) {}

// QuiesceBufferToWire fills the wire form of the record.
func QuiesceBufferToWire(e *canonical.Encoder, v *QuiesceBuffer) {
	if e.Enter("max_size", 0, canonical.SizeOf(1, 1)) {
		ByteSizeToWire(e, &v.MaxSize)
		e.Leave()
	}
	e.Enum("overflow", 0, uint8(v.Overflow), 3)
}

// QuiesceBufferFromWire reads the wire form of the record.
func QuiesceBufferFromWire(d *canonical.Decoder, v *QuiesceBuffer) {
	if d.Enter("max_size", 0) {
		ByteSizeFromWire(d, &v.MaxSize)
		d.Leave()
	}
	v.Overflow = Overflow(d.Enum("overflow", 0, 3))
}

// QuiesceDropToWire fills the wire form of the record.
func QuiesceDropToWire(e *canonical.Encoder, v *QuiesceDrop) {}

// QuiesceDropFromWire reads the wire form of the record.
func QuiesceDropFromWire(d *canonical.Decoder, v *QuiesceDrop) {}

// QuiesceRejectToWire fills the wire form of the record.
func QuiesceRejectToWire(e *canonical.Encoder, v *QuiesceReject) {
	if e.Enter("retry_after", 0, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.RetryAfter)
		e.Leave()
	}
}

// QuiesceRejectFromWire reads the wire form of the record.
func QuiesceRejectFromWire(d *canonical.Decoder, v *QuiesceReject) {
	if d.Enter("retry_after", 0) {
		DurationFromWire(d, &v.RetryAfter)
		d.Leave()
	}
}

// TimestampNowToWire fills the wire form of the record.
func TimestampNowToWire(e *canonical.Encoder, v *TimestampNow) {}

// TimestampNowFromWire reads the wire form of the record.
func TimestampNowFromWire(d *canonical.Decoder, v *TimestampNow) {}

// TimestampAtToWire fills the wire form of the record.
func TimestampAtToWire(e *canonical.Encoder, v *TimestampAt) {
	e.Text("field", 0, v.Field)
	e.Bool(0, v.Metadata)
}

// TimestampAtFromWire reads the wire form of the record.
func TimestampAtFromWire(d *canonical.Decoder, v *TimestampAt) {
	v.Field = d.Text("field", 0)
	v.Metadata = d.Bool(0)
}

// BranchAssignmentToWire fills the wire form of the record.
func BranchAssignmentToWire(e *canonical.Encoder, v *BranchAssignment) {
	e.Enum("scope", 0, uint8(v.Scope), 11)
	e.Text("target", 0, v.Target)
	if e.Enter("value", 1, canonical.UnionSize()) {
		ExpressionToWire(e, v.Value)
		e.Leave()
	}
}

// BranchAssignmentFromWire reads the wire form of the record.
func BranchAssignmentFromWire(d *canonical.Decoder, v *BranchAssignment) {
	v.Scope = Scope(d.Enum("scope", 0, 11))
	v.Target = d.Text("target", 0)
	if d.Enter("value", 1) {
		v.Value = ExpressionFromWire(d)
		d.Leave()
	}
}

// EntryRouteToWire fills the wire form of the record.
func EntryRouteToWire(e *canonical.Encoder, v *EntryRoute) {
	e.Text("relay", 0, v.Relay)
	if e.Enter("construction", 1, canonical.SizeOf(0, 4)) {
		ConstructionToWire(e, &v.Construction)
		e.Leave()
	}
	if e.Enter("branching", 2, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("keys", 3, len(v.Keys), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			BranchAssignmentToWire(e, &v.Keys[i])
		}
	}
	if e.Enter("flush", 4, canonical.UnionSize()) {
		FlushToWire(e, v.Flush)
		e.Leave()
	}
	if e.Enter("message_error", 5, canonical.UnionSize()) {
		MessageErrorToWire(e, v.MessageError)
		e.Leave()
	}
}

// EntryRouteFromWire reads the wire form of the record.
func EntryRouteFromWire(d *canonical.Decoder, v *EntryRoute) {
	v.Relay = d.Text("relay", 0)
	if d.Enter("construction", 1) {
		ConstructionFromWire(d, &v.Construction)
		d.Leave()
	}
	if d.Enter("branching", 2) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("keys", 3); n > 0 {
		v.Keys = make([]BranchAssignment, n)
		for i := 0; d.Element(i); i++ {
			BranchAssignmentFromWire(d, &v.Keys[i])
		}
	}
	if d.Enter("flush", 4) {
		v.Flush = FlushFromWire(d)
		d.Leave()
	}
	if d.Enter("message_error", 5) {
		v.MessageError = MessageErrorFromWire(d)
		d.Leave()
	}
}

// GeneralRouteToWire fills the wire form of the record.
func GeneralRouteToWire(e *canonical.Encoder, v *GeneralRoute) {
	e.Text("relay", 0, v.Relay)
	if e.List("set", 1, len(v.Set), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			AssignmentToWire(e, &v.Set[i])
		}
	}
}

// GeneralRouteFromWire reads the wire form of the record.
func GeneralRouteFromWire(d *canonical.Decoder, v *GeneralRoute) {
	v.Relay = d.Text("relay", 0)
	if n := d.List("set", 1); n > 0 {
		v.Set = make([]Assignment, n)
		for i := 0; d.Element(i); i++ {
			AssignmentFromWire(d, &v.Set[i])
		}
	}
}

// IngestorToWire fills the wire form of the record.
func IngestorToWire(e *canonical.Encoder, v *Ingestor) {
	e.Text("name", 0, v.Name)
	if e.Enter("source", 1, canonical.UnionSize()) {
		SourceToWire(e, v.Source)
		e.Leave()
	}
	if v.Quiesce != nil && e.Enter("quiesce", 2, canonical.UnionSize()) {
		QuiesceToWire(e, v.Quiesce)
		e.Leave()
	}
	e.Text("codec", 3, v.Codec)
	if v.Timestamp != nil && e.Enter("timestamp", 4, canonical.UnionSize()) {
		TimestampToWire(e, v.Timestamp)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 5, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.List("routes", 6, len(v.Routes), canonical.SizeOf(0, 6)) {
		for i := 0; e.Element(i); i++ {
			EntryRouteToWire(e, &v.Routes[i])
		}
	}
	e.Enum("general_error", 0, uint8(v.GeneralError), 2)
	if v.GeneralRoute != nil && e.Enter("general_route", 7, canonical.SizeOf(0, 2)) {
		GeneralRouteToWire(e, v.GeneralRoute)
		e.Leave()
	}
}

// IngestorFromWire reads the wire form of the record.
func IngestorFromWire(d *canonical.Decoder, v *Ingestor) {
	v.Name = d.Text("name", 0)
	if d.Enter("source", 1) {
		v.Source = SourceFromWire(d)
		d.Leave()
	}
	if d.Has(2) && d.Enter("quiesce", 2) {
		v.Quiesce = QuiesceFromWire(d)
		d.Leave()
	}
	v.Codec = d.Text("codec", 3)
	if d.Has(4) && d.Enter("timestamp", 4) {
		v.Timestamp = TimestampFromWire(d)
		d.Leave()
	}
	if d.Has(5) && d.Enter("filter", 5) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if n := d.List("routes", 6); n > 0 {
		v.Routes = make([]EntryRoute, n)
		for i := 0; d.Element(i); i++ {
			EntryRouteFromWire(d, &v.Routes[i])
		}
	}
	v.GeneralError = ErrorAction(d.Enum("general_error", 0, 2))
	if d.Has(7) && d.Enter("general_route", 7) {
		v.GeneralRoute = new(GeneralRoute)
		GeneralRouteFromWire(d, v.GeneralRoute)
		d.Leave()
	}
}

// ReingestorToWire fills the wire form of the record.
func ReingestorToWire(e *canonical.Encoder, v *Reingestor) {
	e.Text("name", 0, v.Name)
	e.Bool(0, v.Detached)
	if e.List("inputs", 1, len(v.Inputs), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	if v.Collect != nil && e.Enter("collect", 2, canonical.SizeOf(0, 2)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
	if v.Filter != nil && e.Enter("filter", 3, canonical.UnionSize()) {
		ExpressionToWire(e, v.Filter)
		e.Leave()
	}
	if e.List("states", 4, len(v.States), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.List("routes", 5, len(v.Routes), canonical.SizeOf(0, 6)) {
		for i := 0; e.Element(i); i++ {
			EntryRouteToWire(e, &v.Routes[i])
		}
	}
}

// ReingestorFromWire reads the wire form of the record.
func ReingestorFromWire(d *canonical.Decoder, v *Reingestor) {
	v.Name = d.Text("name", 0)
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 1); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	if d.Has(2) && d.Enter("collect", 2) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
	if d.Has(3) && d.Enter("filter", 3) {
		v.Filter = ExpressionFromWire(d)
		d.Leave()
	}
	if n := d.List("states", 4); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if n := d.List("routes", 5); n > 0 {
		v.Routes = make([]EntryRoute, n)
		for i := 0; d.Element(i); i++ {
			EntryRouteFromWire(d, &v.Routes[i])
		}
	}
}

// GeneratorToWire fills the wire form of the record.
func GeneratorToWire(e *canonical.Encoder, v *Generator) {
	e.Text("name", 0, v.Name)
	e.Text("state", 1, v.State)
	if e.Enter("interval", 2, canonical.SizeOf(1, 1)) {
		DurationToWire(e, &v.Interval)
		e.Leave()
	}
	if e.Enter("branching", 3, canonical.SizeOf(0, 1)) {
		BranchingToWire(e, &v.Branching)
		e.Leave()
	}
	if e.List("routes", 4, len(v.Routes), canonical.SizeOf(0, 5)) {
		for i := 0; e.Element(i); i++ {
			SetRouteToWire(e, &v.Routes[i])
		}
	}
}

// GeneratorFromWire reads the wire form of the record.
func GeneratorFromWire(d *canonical.Decoder, v *Generator) {
	v.Name = d.Text("name", 0)
	v.State = d.Text("state", 1)
	if d.Enter("interval", 2) {
		DurationFromWire(d, &v.Interval)
		d.Leave()
	}
	if d.Enter("branching", 3) {
		BranchingFromWire(d, &v.Branching)
		d.Leave()
	}
	if n := d.List("routes", 4); n > 0 {
		v.Routes = make([]SetRoute, n)
		for i := 0; d.Element(i); i++ {
			SetRouteFromWire(d, &v.Routes[i])
		}
	}
}

// CodecWireToWire fills the wire form of the union.
func CodecWireToWire(e *canonical.Encoder, value CodecWire) {
	switch v := value.(type) {
	case *WireJSON:
		e.Variant(1, canonical.SizeOf(0, 1))
		WireJSONToWire(e, v)
	case *WireCBOR:
		e.Variant(2, canonical.SizeOf(0, 1))
		WireCBORToWire(e, v)
	case *WireAVRO:
		e.Variant(3, canonical.SizeOf(0, 1))
		WireAVROToWire(e, v)
	case *WireNative:
		e.Variant(4, canonical.SizeOf(1, 1))
		WireNativeToWire(e, v)
	case *WireProtobuf:
		e.Variant(5, canonical.SizeOf(0, 4))
		WireProtobufToWire(e, v)
	case *WireSyslog:
		e.Variant(6, canonical.SizeOf(0, 0))
		WireSyslogToWire(e, v)
	case *WireText:
		e.Variant(7, canonical.SizeOf(1, 1))
		WireTextToWire(e, v)
	default:
		e.Missing()
	}
}

// CodecWireFromWire reads the wire form of the union.
func CodecWireFromWire(d *canonical.Decoder) CodecWire {
	switch d.Variant(7) {
	case 1:
		v := new(WireJSON)
		WireJSONFromWire(d, v)
		return v
	case 2:
		v := new(WireCBOR)
		WireCBORFromWire(d, v)
		return v
	case 3:
		v := new(WireAVRO)
		WireAVROFromWire(d, v)
		return v
	case 4:
		v := new(WireNative)
		WireNativeFromWire(d, v)
		return v
	case 5:
		v := new(WireProtobuf)
		WireProtobufFromWire(d, v)
		return v
	case 6:
		v := new(WireSyslog)
		WireSyslogFromWire(d, v)
		return v
	case 7:
		v := new(WireText)
		WireTextFromWire(d, v)
		return v
	}
	return nil
}

// SignalingStepToWire fills the wire form of the union.
func SignalingStepToWire(e *canonical.Encoder, value SignalingStep) {
	switch v := value.(type) {
	case *SignalingSend:
		e.Variant(1, canonical.SizeOf(0, 1))
		SignalingSendToWire(e, v)
	case *SignalingWait:
		e.Variant(2, canonical.SizeOf(1, 3))
		SignalingWaitToWire(e, v)
	default:
		e.Missing()
	}
}

// SignalingStepFromWire reads the wire form of the union.
func SignalingStepFromWire(d *canonical.Decoder) SignalingStep {
	switch d.Variant(2) {
	case 1:
		v := new(SignalingSend)
		SignalingSendFromWire(d, v)
		return v
	case 2:
		v := new(SignalingWait)
		SignalingWaitFromWire(d, v)
		return v
	}
	return nil
}

// ExpressionToWire fills the wire form of the union.
func ExpressionToWire(e *canonical.Encoder, value Expression) {
	switch v := value.(type) {
	case *IntegerLiteral:
		e.Variant(1, canonical.SizeOf(1, 0))
		IntegerLiteralToWire(e, v)
	case *FloatLiteral:
		e.Variant(2, canonical.SizeOf(1, 0))
		FloatLiteralToWire(e, v)
	case *StringLiteral:
		e.Variant(3, canonical.SizeOf(0, 1))
		StringLiteralToWire(e, v)
	case *BoolLiteral:
		e.Variant(4, canonical.SizeOf(1, 0))
		BoolLiteralToWire(e, v)
	case *NullLiteral:
		e.Variant(5, canonical.SizeOf(0, 0))
		NullLiteralToWire(e, v)
	case *FieldReference:
		e.Variant(6, canonical.SizeOf(1, 2))
		FieldReferenceToWire(e, v)
	case *Unary:
		e.Variant(7, canonical.SizeOf(1, 1))
		UnaryToWire(e, v)
	case *Binary:
		e.Variant(8, canonical.SizeOf(1, 2))
		BinaryToWire(e, v)
	case *Cast:
		e.Variant(9, canonical.SizeOf(1, 1))
		CastToWire(e, v)
	case *Call:
		e.Variant(10, canonical.SizeOf(0, 2))
		CallToWire(e, v)
	case *UDFCall:
		e.Variant(11, canonical.SizeOf(0, 2))
		UDFCallToWire(e, v)
	case *ArrayLiteral:
		e.Variant(12, canonical.SizeOf(0, 1))
		ArrayLiteralToWire(e, v)
	case *If:
		e.Variant(13, canonical.SizeOf(0, 3))
		IfToWire(e, v)
	case *Case:
		e.Variant(14, canonical.SizeOf(0, 3))
		CaseToWire(e, v)
	case *TryCast:
		e.Variant(15, canonical.SizeOf(1, 1))
		TryCastToWire(e, v)
	case *In:
		e.Variant(16, canonical.SizeOf(1, 2))
		InToWire(e, v)
	case *Between:
		e.Variant(17, canonical.SizeOf(1, 3))
		BetweenToWire(e, v)
	case *JSONValue:
		e.Variant(18, canonical.SizeOf(1, 3))
		JSONValueToWire(e, v)
	default:
		e.Missing()
	}
}

// ExpressionFromWire reads the wire form of the union.
func ExpressionFromWire(d *canonical.Decoder) Expression {
	switch d.Variant(18) {
	case 1:
		v := new(IntegerLiteral)
		IntegerLiteralFromWire(d, v)
		return v
	case 2:
		v := new(FloatLiteral)
		FloatLiteralFromWire(d, v)
		return v
	case 3:
		v := new(StringLiteral)
		StringLiteralFromWire(d, v)
		return v
	case 4:
		v := new(BoolLiteral)
		BoolLiteralFromWire(d, v)
		return v
	case 5:
		v := new(NullLiteral)
		NullLiteralFromWire(d, v)
		return v
	case 6:
		v := new(FieldReference)
		FieldReferenceFromWire(d, v)
		return v
	case 7:
		v := new(Unary)
		UnaryFromWire(d, v)
		return v
	case 8:
		v := new(Binary)
		BinaryFromWire(d, v)
		return v
	case 9:
		v := new(Cast)
		CastFromWire(d, v)
		return v
	case 10:
		v := new(Call)
		CallFromWire(d, v)
		return v
	case 11:
		v := new(UDFCall)
		UDFCallFromWire(d, v)
		return v
	case 12:
		v := new(ArrayLiteral)
		ArrayLiteralFromWire(d, v)
		return v
	case 13:
		v := new(If)
		IfFromWire(d, v)
		return v
	case 14:
		v := new(Case)
		CaseFromWire(d, v)
		return v
	case 15:
		v := new(TryCast)
		TryCastFromWire(d, v)
		return v
	case 16:
		v := new(In)
		InFromWire(d, v)
		return v
	case 17:
		v := new(Between)
		BetweenFromWire(d, v)
		return v
	case 18:
		v := new(JSONValue)
		JSONValueFromWire(d, v)
		return v
	}
	return nil
}

// InheritToWire fills the wire form of the union.
func InheritToWire(e *canonical.Encoder, value Inherit) {
	switch v := value.(type) {
	case *InheritAll:
		e.Variant(1, canonical.SizeOf(0, 1))
		InheritAllToWire(e, v)
	case *InheritFields:
		e.Variant(2, canonical.SizeOf(0, 1))
		InheritFieldsToWire(e, v)
	default:
		e.Missing()
	}
}

// InheritFromWire reads the wire form of the union.
func InheritFromWire(d *canonical.Decoder) Inherit {
	switch d.Variant(2) {
	case 1:
		v := new(InheritAll)
		InheritAllFromWire(d, v)
		return v
	case 2:
		v := new(InheritFields)
		InheritFieldsFromWire(d, v)
		return v
	}
	return nil
}

// FlushToWire fills the wire form of the union.
func FlushToWire(e *canonical.Encoder, value Flush) {
	switch v := value.(type) {
	case *FlushImmediate:
		e.Variant(1, canonical.SizeOf(0, 0))
		FlushImmediateToWire(e, v)
	case *FlushEach:
		e.Variant(2, canonical.SizeOf(0, 2))
		FlushEachToWire(e, v)
	default:
		e.Missing()
	}
}

// FlushFromWire reads the wire form of the union.
func FlushFromWire(d *canonical.Decoder) Flush {
	switch d.Variant(2) {
	case 1:
		v := new(FlushImmediate)
		FlushImmediateFromWire(d, v)
		return v
	case 2:
		v := new(FlushEach)
		FlushEachFromWire(d, v)
		return v
	}
	return nil
}

// MessageErrorToWire fills the wire form of the union.
func MessageErrorToWire(e *canonical.Encoder, value MessageError) {
	switch v := value.(type) {
	case *IgnoreError:
		e.Variant(1, canonical.SizeOf(0, 0))
		IgnoreErrorToWire(e, v)
	case *LogError:
		e.Variant(2, canonical.SizeOf(0, 0))
		LogErrorToWire(e, v)
	case *SendError:
		e.Variant(3, canonical.SizeOf(0, 2))
		SendErrorToWire(e, v)
	default:
		e.Missing()
	}
}

// MessageErrorFromWire reads the wire form of the union.
func MessageErrorFromWire(d *canonical.Decoder) MessageError {
	switch d.Variant(3) {
	case 1:
		v := new(IgnoreError)
		IgnoreErrorFromWire(d, v)
		return v
	case 2:
		v := new(LogError)
		LogErrorFromWire(d, v)
		return v
	case 3:
		v := new(SendError)
		SendErrorFromWire(d, v)
		return v
	}
	return nil
}

// StatePolicyToWire fills the wire form of the union.
func StatePolicyToWire(e *canonical.Encoder, value StatePolicy) {
	switch v := value.(type) {
	case *RequiredSkip:
		e.Variant(1, canonical.SizeOf(0, 0))
		RequiredSkipToWire(e, v)
	case *RequiredWait:
		e.Variant(2, canonical.SizeOf(0, 0))
		RequiredWaitToWire(e, v)
	case *DefaultState:
		e.Variant(3, canonical.SizeOf(0, 1))
		DefaultStateToWire(e, v)
	default:
		e.Missing()
	}
}

// StatePolicyFromWire reads the wire form of the union.
func StatePolicyFromWire(d *canonical.Decoder) StatePolicy {
	switch d.Variant(3) {
	case 1:
		v := new(RequiredSkip)
		RequiredSkipFromWire(d, v)
		return v
	case 2:
		v := new(RequiredWait)
		RequiredWaitFromWire(d, v)
		return v
	case 3:
		v := new(DefaultState)
		DefaultStateFromWire(d, v)
		return v
	}
	return nil
}

// ModelToWire fills the wire form of the union.
func ModelToWire(e *canonical.Encoder, value Model) {
	switch v := value.(type) {
	case *Schema:
		e.Variant(1, canonical.SizeOf(0, 2))
		SchemaToWire(e, v)
	case *WireJSONSchema:
		e.Variant(2, canonical.SizeOf(1, 2))
		WireJSONSchemaToWire(e, v)
	case *WireCBORSchema:
		e.Variant(3, canonical.SizeOf(1, 2))
		WireCBORSchemaToWire(e, v)
	case *WireAVROSchema:
		e.Variant(4, canonical.SizeOf(1, 2))
		WireAVROSchemaToWire(e, v)
	case *Codec:
		e.Variant(5, v.WireSize())
		CodecToWire(e, v)
	case *Client:
		e.Variant(6, canonical.SizeOf(1, 4))
		ClientToWire(e, v)
	case *Vhost:
		e.Variant(7, canonical.SizeOf(0, 3))
		VhostToWire(e, v)
	case *Endpoint:
		e.Variant(8, v.WireSize())
		EndpointToWire(e, v)
	case *SignalingProtocol:
		e.Variant(9, canonical.SizeOf(1, 5))
		SignalingProtocolToWire(e, v)
	case *Branch:
		e.Variant(10, v.WireSize())
		BranchToWire(e, v)
	case *Relay:
		e.Variant(11, canonical.SizeOf(2, 3))
		RelayToWire(e, v)
	case *HashMap:
		e.Variant(12, canonical.SizeOf(0, 5))
		HashMapToWire(e, v)
	case *UDF:
		e.Variant(13, v.WireSize())
		UDFToWire(e, v)
	case *Ingestor:
		e.Variant(14, v.WireSize())
		IngestorToWire(e, v)
	case *Reingestor:
		e.Variant(15, canonical.SizeOf(1, 6))
		ReingestorToWire(e, v)
	case *Generator:
		e.Variant(16, canonical.SizeOf(0, 5))
		GeneratorToWire(e, v)
	case *Junction:
		e.Variant(17, v.WireSize())
		JunctionToWire(e, v)
	case *Deduplicator:
		e.Variant(18, canonical.SizeOf(1, 9))
		DeduplicatorToWire(e, v)
	case *Reorderer:
		e.Variant(19, canonical.SizeOf(1, 9))
		ReordererToWire(e, v)
	case *WindowProcessor:
		e.Variant(20, v.WireSize())
		WindowProcessorToWire(e, v)
	case *Correlator:
		e.Variant(21, canonical.SizeOf(1, 8))
		CorrelatorToWire(e, v)
	case *Inferencer:
		e.Variant(22, canonical.SizeOf(1, 11))
		InferencerToWire(e, v)
	case *WASMProcessor:
		e.Variant(23, canonical.SizeOf(3, 9))
		WASMProcessorToWire(e, v)
	case *Emitter:
		e.Variant(24, v.WireSize())
		EmitterToWire(e, v)
	case *Placement:
		e.Variant(25, canonical.SizeOf(2, 3))
		PlacementToWire(e, v)
	case *Join:
		e.Variant(26, canonical.SizeOf(1, 8))
		JoinToWire(e, v)
	case *LookupJoin:
		e.Variant(27, canonical.SizeOf(1, 8))
		LookupJoinToWire(e, v)
	default:
		e.Missing()
	}
}

// ModelFromWire reads the wire form of the union.
func ModelFromWire(d *canonical.Decoder) Model {
	switch d.Variant(27) {
	case 1:
		v := new(Schema)
		SchemaFromWire(d, v)
		return v
	case 2:
		v := new(WireJSONSchema)
		WireJSONSchemaFromWire(d, v)
		return v
	case 3:
		v := new(WireCBORSchema)
		WireCBORSchemaFromWire(d, v)
		return v
	case 4:
		v := new(WireAVROSchema)
		WireAVROSchemaFromWire(d, v)
		return v
	case 5:
		v := new(Codec)
		CodecFromWire(d, v)
		return v
	case 6:
		v := new(Client)
		ClientFromWire(d, v)
		return v
	case 7:
		v := new(Vhost)
		VhostFromWire(d, v)
		return v
	case 8:
		v := new(Endpoint)
		EndpointFromWire(d, v)
		return v
	case 9:
		v := new(SignalingProtocol)
		SignalingProtocolFromWire(d, v)
		return v
	case 10:
		v := new(Branch)
		BranchFromWire(d, v)
		return v
	case 11:
		v := new(Relay)
		RelayFromWire(d, v)
		return v
	case 12:
		v := new(HashMap)
		HashMapFromWire(d, v)
		return v
	case 13:
		v := new(UDF)
		UDFFromWire(d, v)
		return v
	case 14:
		v := new(Ingestor)
		IngestorFromWire(d, v)
		return v
	case 15:
		v := new(Reingestor)
		ReingestorFromWire(d, v)
		return v
	case 16:
		v := new(Generator)
		GeneratorFromWire(d, v)
		return v
	case 17:
		v := new(Junction)
		JunctionFromWire(d, v)
		return v
	case 18:
		v := new(Deduplicator)
		DeduplicatorFromWire(d, v)
		return v
	case 19:
		v := new(Reorderer)
		ReordererFromWire(d, v)
		return v
	case 20:
		v := new(WindowProcessor)
		WindowProcessorFromWire(d, v)
		return v
	case 21:
		v := new(Correlator)
		CorrelatorFromWire(d, v)
		return v
	case 22:
		v := new(Inferencer)
		InferencerFromWire(d, v)
		return v
	case 23:
		v := new(WASMProcessor)
		WASMProcessorFromWire(d, v)
		return v
	case 24:
		v := new(Emitter)
		EmitterFromWire(d, v)
		return v
	case 25:
		v := new(Placement)
		PlacementFromWire(d, v)
		return v
	case 26:
		v := new(Join)
		JoinFromWire(d, v)
		return v
	case 27:
		v := new(LookupJoin)
		LookupJoinFromWire(d, v)
		return v
	}
	return nil
}

// TimeoutActionToWire fills the wire form of the union.
func TimeoutActionToWire(e *canonical.Encoder, value TimeoutAction) {
	switch v := value.(type) {
	case *TimeoutDrop:
		e.Variant(1, canonical.SizeOf(0, 0))
		TimeoutDropToWire(e, v)
	case *TimeoutSend:
		e.Variant(2, canonical.SizeOf(0, 1))
		TimeoutSendToWire(e, v)
	default:
		e.Missing()
	}
}

// TimeoutActionFromWire reads the wire form of the union.
func TimeoutActionFromWire(d *canonical.Decoder) TimeoutAction {
	switch d.Variant(2) {
	case 1:
		v := new(TimeoutDrop)
		TimeoutDropFromWire(d, v)
		return v
	case 2:
		v := new(TimeoutSend)
		TimeoutSendFromWire(d, v)
		return v
	}
	return nil
}

// JoinMatchToWire fills the wire form of the union.
func JoinMatchToWire(e *canonical.Encoder, value JoinMatch) {
	switch v := value.(type) {
	case *MatchLatest:
		e.Variant(1, canonical.SizeOf(0, 2))
		MatchLatestToWire(e, v)
	case *MatchAsof:
		e.Variant(2, canonical.SizeOf(0, 2))
		MatchAsofToWire(e, v)
	case *MatchWithin:
		e.Variant(3, canonical.SizeOf(0, 3))
		MatchWithinToWire(e, v)
	default:
		e.Missing()
	}
}

// JoinMatchFromWire reads the wire form of the union.
func JoinMatchFromWire(d *canonical.Decoder) JoinMatch {
	switch d.Variant(3) {
	case 1:
		v := new(MatchLatest)
		MatchLatestFromWire(d, v)
		return v
	case 2:
		v := new(MatchAsof)
		MatchAsofFromWire(d, v)
		return v
	case 3:
		v := new(MatchWithin)
		MatchWithinFromWire(d, v)
		return v
	}
	return nil
}

// LookupTargetToWire fills the wire form of the union.
func LookupTargetToWire(e *canonical.Encoder, value LookupTarget) {
	switch v := value.(type) {
	case *PostgresLookup:
		e.Variant(1, canonical.SizeOf(0, 3))
		PostgresLookupToWire(e, v)
	case *RedisLookup:
		e.Variant(2, canonical.SizeOf(1, 2))
		RedisLookupToWire(e, v)
	case *HTTPLookup:
		e.Variant(3, canonical.SizeOf(1, 4))
		HTTPLookupToWire(e, v)
	default:
		e.Missing()
	}
}

// LookupTargetFromWire reads the wire form of the union.
func LookupTargetFromWire(d *canonical.Decoder) LookupTarget {
	switch d.Variant(3) {
	case 1:
		v := new(PostgresLookup)
		PostgresLookupFromWire(d, v)
		return v
	case 2:
		v := new(RedisLookup)
		RedisLookupFromWire(d, v)
		return v
	case 3:
		v := new(HTTPLookup)
		HTTPLookupFromWire(d, v)
		return v
	}
	return nil
}

// SinkModeToWire fills the wire form of the union.
func SinkModeToWire(e *canonical.Encoder, value SinkMode) {
	switch v := value.(type) {
	case *SinkNoAck:
		e.Variant(1, canonical.SizeOf(0, 1))
		SinkNoAckToWire(e, v)
	case *SinkAckSequential:
		e.Variant(2, canonical.SizeOf(0, 2))
		SinkAckSequentialToWire(e, v)
	case *SinkAckParallel:
		e.Variant(3, canonical.SizeOf(1, 2))
		SinkAckParallelToWire(e, v)
	default:
		e.Missing()
	}
}

// SinkModeFromWire reads the wire form of the union.
func SinkModeFromWire(d *canonical.Decoder) SinkMode {
	switch d.Variant(3) {
	case 1:
		v := new(SinkNoAck)
		SinkNoAckFromWire(d, v)
		return v
	case 2:
		v := new(SinkAckSequential)
		SinkAckSequentialFromWire(d, v)
		return v
	case 3:
		v := new(SinkAckParallel)
		SinkAckParallelFromWire(d, v)
		return v
	}
	return nil
}

// FIFOGroupToWire fills the wire form of the union.
func FIFOGroupToWire(e *canonical.Encoder, value FIFOGroup) {
	switch v := value.(type) {
	case *FIFOGroupBranch:
		e.Variant(1, canonical.SizeOf(0, 0))
		FIFOGroupBranchToWire(e, v)
	case *FIFOGroupValue:
		e.Variant(2, canonical.SizeOf(0, 1))
		FIFOGroupValueToWire(e, v)
	default:
		e.Missing()
	}
}

// FIFOGroupFromWire reads the wire form of the union.
func FIFOGroupFromWire(d *canonical.Decoder) FIFOGroup {
	switch d.Variant(2) {
	case 1:
		v := new(FIFOGroupBranch)
		FIFOGroupBranchFromWire(d, v)
		return v
	case 2:
		v := new(FIFOGroupValue)
		FIFOGroupValueFromWire(d, v)
		return v
	}
	return nil
}

// SinkToWire fills the wire form of the union.
func SinkToWire(e *canonical.Encoder, value Sink) {
	switch v := value.(type) {
	case *KafkaSink:
		e.Variant(1, v.WireSize())
		KafkaSinkToWire(e, v)
	case *NatsSink:
		e.Variant(2, canonical.SizeOf(0, 3))
		NatsSinkToWire(e, v)
	case *PulsarSink:
		e.Variant(3, canonical.SizeOf(0, 3))
		PulsarSinkToWire(e, v)
	case *RabbitMQSink:
		e.Variant(4, canonical.SizeOf(0, 3))
		RabbitMQSinkToWire(e, v)
	case *RedisSink:
		e.Variant(5, canonical.SizeOf(0, 3))
		RedisSinkToWire(e, v)
	case *MQTTSink:
		e.Variant(6, canonical.SizeOf(1, 3))
		MQTTSinkToWire(e, v)
	case *ZeroMQSink:
		e.Variant(7, canonical.SizeOf(0, 2))
		ZeroMQSinkToWire(e, v)
	case *SQSSink:
		e.Variant(8, canonical.SizeOf(1, 4))
		SQSSinkToWire(e, v)
	case *SentrySink:
		e.Variant(9, canonical.SizeOf(0, 2))
		SentrySinkToWire(e, v)
	case *SyslogSink:
		e.Variant(10, canonical.SizeOf(0, 2))
		SyslogSinkToWire(e, v)
	case *ClickhouseSink:
		e.Variant(11, canonical.SizeOf(1, 4))
		ClickhouseSinkToWire(e, v)
	case *PostgresSink:
		e.Variant(12, canonical.SizeOf(1, 5))
		PostgresSinkToWire(e, v)
	case *MySQLSink:
		e.Variant(13, canonical.SizeOf(1, 5))
		MySQLSinkToWire(e, v)
	case *MongoDBSink:
		e.Variant(14, canonical.SizeOf(1, 5))
		MongoDBSinkToWire(e, v)
	case *IcebergSink:
		e.Variant(15, canonical.SizeOf(1, 7))
		IcebergSinkToWire(e, v)
	case *HTTPSink:
		e.Variant(16, canonical.SizeOf(0, 4))
		HTTPSinkToWire(e, v)
	case *ClientSink:
		e.Variant(17, v.WireSize())
		ClientSinkToWire(e, v)
	case *ParquetSink:
		e.Variant(18, canonical.SizeOf(1, 4))
		ParquetSinkToWire(e, v)
	case *LinesSink:
		e.Variant(19, canonical.SizeOf(1, 3))
		LinesSinkToWire(e, v)
	case *RedisStreamSink:
		e.Variant(20, canonical.SizeOf(2, 4))
		RedisStreamSinkToWire(e, v)
	default:
		e.Missing()
	}
}

// SinkFromWire reads the wire form of the union.
func SinkFromWire(d *canonical.Decoder) Sink {
	switch d.Variant(20) {
	case 1:
		v := new(KafkaSink)
		KafkaSinkFromWire(d, v)
		return v
	case 2:
		v := new(NatsSink)
		NatsSinkFromWire(d, v)
		return v
	case 3:
		v := new(PulsarSink)
		PulsarSinkFromWire(d, v)
		return v
	case 4:
		v := new(RabbitMQSink)
		RabbitMQSinkFromWire(d, v)
		return v
	case 5:
		v := new(RedisSink)
		RedisSinkFromWire(d, v)
		return v
	case 6:
		v := new(MQTTSink)
		MQTTSinkFromWire(d, v)
		return v
	case 7:
		v := new(ZeroMQSink)
		ZeroMQSinkFromWire(d, v)
		return v
	case 8:
		v := new(SQSSink)
		SQSSinkFromWire(d, v)
		return v
	case 9:
		v := new(SentrySink)
		SentrySinkFromWire(d, v)
		return v
	case 10:
		v := new(SyslogSink)
		SyslogSinkFromWire(d, v)
		return v
	case 11:
		v := new(ClickhouseSink)
		ClickhouseSinkFromWire(d, v)
		return v
	case 12:
		v := new(PostgresSink)
		PostgresSinkFromWire(d, v)
		return v
	case 13:
		v := new(MySQLSink)
		MySQLSinkFromWire(d, v)
		return v
	case 14:
		v := new(MongoDBSink)
		MongoDBSinkFromWire(d, v)
		return v
	case 15:
		v := new(IcebergSink)
		IcebergSinkFromWire(d, v)
		return v
	case 16:
		v := new(HTTPSink)
		HTTPSinkFromWire(d, v)
		return v
	case 17:
		v := new(ClientSink)
		ClientSinkFromWire(d, v)
		return v
	case 18:
		v := new(ParquetSink)
		ParquetSinkFromWire(d, v)
		return v
	case 19:
		v := new(LinesSink)
		LinesSinkFromWire(d, v)
		return v
	case 20:
		v := new(RedisStreamSink)
		RedisStreamSinkFromWire(d, v)
		return v
	}
	return nil
}

// SourceModeToWire fills the wire form of the union.
func SourceModeToWire(e *canonical.Encoder, value SourceMode) {
	switch v := value.(type) {
	case *AckSequential:
		e.Variant(1, canonical.SizeOf(0, 2))
		AckSequentialToWire(e, v)
	case *AckParallel:
		e.Variant(2, canonical.SizeOf(1, 3))
		AckParallelToWire(e, v)
	case *NoAckSequential:
		e.Variant(3, canonical.SizeOf(0, 0))
		NoAckSequentialToWire(e, v)
	case *NoAckParallel:
		e.Variant(4, canonical.SizeOf(0, 0))
		NoAckParallelToWire(e, v)
	default:
		e.Missing()
	}
}

// SourceModeFromWire reads the wire form of the union.
func SourceModeFromWire(d *canonical.Decoder) SourceMode {
	switch d.Variant(4) {
	case 1:
		v := new(AckSequential)
		AckSequentialFromWire(d, v)
		return v
	case 2:
		v := new(AckParallel)
		AckParallelFromWire(d, v)
		return v
	case 3:
		v := new(NoAckSequential)
		NoAckSequentialFromWire(d, v)
		return v
	case 4:
		v := new(NoAckParallel)
		NoAckParallelFromWire(d, v)
		return v
	}
	return nil
}

// SourceToWire fills the wire form of the union.
func SourceToWire(e *canonical.Encoder, value Source) {
	switch v := value.(type) {
	case *EndpointSource:
		e.Variant(1, v.WireSize())
		EndpointSourceToWire(e, v)
	case *NatsSource:
		e.Variant(2, canonical.SizeOf(1, 3))
		NatsSourceToWire(e, v)
	case *KafkaSource:
		e.Variant(3, v.WireSize())
		KafkaSourceToWire(e, v)
	case *HTTPSource:
		e.Variant(4, v.WireSize())
		HTTPSourceToWire(e, v)
	case *PrometheusSource:
		e.Variant(5, canonical.SizeOf(0, 3))
		PrometheusSourceToWire(e, v)
	case *PulsarSource:
		e.Variant(6, canonical.SizeOf(1, 4))
		PulsarSourceToWire(e, v)
	case *RabbitMQSource:
		e.Variant(7, v.WireSize())
		RabbitMQSourceToWire(e, v)
	case *SQSSource:
		e.Variant(8, v.WireSize())
		SQSSourceToWire(e, v)
	case *RedisSource:
		e.Variant(9, canonical.SizeOf(0, 2))
		RedisSourceToWire(e, v)
	case *MQTTSource:
		e.Variant(10, canonical.SizeOf(2, 3))
		MQTTSourceToWire(e, v)
	case *ZeroMQSource:
		e.Variant(11, canonical.SizeOf(0, 1))
		ZeroMQSourceToWire(e, v)
	case *WebsocketsSource:
		e.Variant(12, canonical.SizeOf(0, 1))
		WebsocketsSourceToWire(e, v)
	case *SyslogSource:
		e.Variant(13, canonical.SizeOf(0, 1))
		SyslogSourceToWire(e, v)
	case *ClientSource:
		e.Variant(14, v.WireSize())
		ClientSourceToWire(e, v)
	case *JetStreamSource:
		e.Variant(15, canonical.SizeOf(2, 5))
		JetStreamSourceToWire(e, v)
	case *RedisStreamSource:
		e.Variant(16, canonical.SizeOf(1, 5))
		RedisStreamSourceToWire(e, v)
	case *PostgresSource:
		e.Variant(17, canonical.SizeOf(1, 4))
		PostgresSourceToWire(e, v)
	case *FileSource:
		e.Variant(18, v.WireSize())
		FileSourceToWire(e, v)
	default:
		e.Missing()
	}
}

// SourceFromWire reads the wire form of the union.
func SourceFromWire(d *canonical.Decoder) Source {
	switch d.Variant(18) {
	case 1:
		v := new(EndpointSource)
		EndpointSourceFromWire(d, v)
		return v
	case 2:
		v := new(NatsSource)
		NatsSourceFromWire(d, v)
		return v
	case 3:
		v := new(KafkaSource)
		KafkaSourceFromWire(d, v)
		return v
	case 4:
		v := new(HTTPSource)
		HTTPSourceFromWire(d, v)
		return v
	case 5:
		v := new(PrometheusSource)
		PrometheusSourceFromWire(d, v)
		return v
	case 6:
		v := new(PulsarSource)
		PulsarSourceFromWire(d, v)
		return v
	case 7:
		v := new(RabbitMQSource)
		RabbitMQSourceFromWire(d, v)
		return v
	case 8:
		v := new(SQSSource)
		SQSSourceFromWire(d, v)
		return v
	case 9:
		v := new(RedisSource)
		RedisSourceFromWire(d, v)
		return v
	case 10:
		v := new(MQTTSource)
		MQTTSourceFromWire(d, v)
		return v
	case 11:
		v := new(ZeroMQSource)
		ZeroMQSourceFromWire(d, v)
		return v
	case 12:
		v := new(WebsocketsSource)
		WebsocketsSourceFromWire(d, v)
		return v
	case 13:
		v := new(SyslogSource)
		SyslogSourceFromWire(d, v)
		return v
	case 14:
		v := new(ClientSource)
		ClientSourceFromWire(d, v)
		return v
	case 15:
		v := new(JetStreamSource)
		JetStreamSourceFromWire(d, v)
		return v
	case 16:
		v := new(RedisStreamSource)
		RedisStreamSourceFromWire(d, v)
		return v
	case 17:
		v := new(PostgresSource)
		PostgresSourceFromWire(d, v)
		return v
	case 18:
		v := new(FileSource)
		FileSourceFromWire(d, v)
		return v
	}
	return nil
}

// QuiesceToWire fills the wire form of the union.
func QuiesceToWire(e *canonical.Encoder, value Quiesce) {
	switch v := value.(type) {
	case *QuiesceSuspend:
		e.Variant(1, canonical.SizeOf(0, 0))
		QuiesceSuspendToWire(e, v)
	case *QuiesceBuffer:
		e.Variant(2, canonical.SizeOf(1, 1))
		QuiesceBufferToWire(e, v)
	case *QuiesceDrop:
		e.Variant(3, canonical.SizeOf(0, 0))
		QuiesceDropToWire(e, v)
	case *QuiesceReject:
		e.Variant(4, canonical.SizeOf(0, 1))
		QuiesceRejectToWire(e, v)
	default:
		e.Missing()
	}
}

// QuiesceFromWire reads the wire form of the union.
func QuiesceFromWire(d *canonical.Decoder) Quiesce {
	switch d.Variant(4) {
	case 1:
		v := new(QuiesceSuspend)
		QuiesceSuspendFromWire(d, v)
		return v
	case 2:
		v := new(QuiesceBuffer)
		QuiesceBufferFromWire(d, v)
		return v
	case 3:
		v := new(QuiesceDrop)
		QuiesceDropFromWire(d, v)
		return v
	case 4:
		v := new(QuiesceReject)
		QuiesceRejectFromWire(d, v)
		return v
	}
	return nil
}

// TimestampToWire fills the wire form of the union.
func TimestampToWire(e *canonical.Encoder, value Timestamp) {
	switch v := value.(type) {
	case *TimestampNow:
		e.Variant(1, canonical.SizeOf(0, 0))
		TimestampNowToWire(e, v)
	case *TimestampAt:
		e.Variant(2, v.WireSize())
		TimestampAtToWire(e, v)
	default:
		e.Missing()
	}
}

// TimestampFromWire reads the wire form of the union.
func TimestampFromWire(d *canonical.Decoder) Timestamp {
	switch d.Variant(2) {
	case 1:
		v := new(TimestampNow)
		TimestampNowFromWire(d, v)
		return v
	case 2:
		v := new(TimestampAt)
		TimestampAtFromWire(d, v)
		return v
	}
	return nil
}
