// Code generated from spec/ by go generate. DO NOT EDIT.

package model

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v TextFormat) Unreleased() string {
	if v >= 3 {
		return "TextFormat." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v Kind) Unreleased() string {
	if v >= 26 {
		return "Kind." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v TensorElement) Unreleased() string {
	if v >= 3 {
		return "TensorElement." + v.String()
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Reference) Unreleased() string {
	if name := v.Kind.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Codec) Unreleased() string {
	if name := UnreleasedCodecWire(v.Wire); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WireText) Unreleased() string {
	if name := v.Format.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Key) Unreleased() string {
	if name := v.Kind.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Junction) Unreleased() string {
	if len(v.Order) > 0 {
		return "Junction.Order"
	}
	if v.Limit != 0 {
		return "Junction.Limit"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *WindowProcessor) Unreleased() string {
	if v.Calendar != nil {
		return "WindowProcessor.Calendar"
	}
	if v.Emit != nil {
		return "WindowProcessor.Emit"
	}
	if v.Latest != nil {
		return "WindowProcessor.Latest"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Tensor) Unreleased() string {
	if name := v.Element.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *TensorInput) Unreleased() string {
	if name := v.Tensor.Unreleased(); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Inferencer) Unreleased() string {
	for i := range v.Tensors {
		if name := v.Tensors[i].Unreleased(); name != "" {
			return name
		}
	}
	for i := range v.Outputs {
		if name := v.Outputs[i].Unreleased(); name != "" {
			return name
		}
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *KafkaSink) Unreleased() string {
	if v.Positions != nil {
		return "KafkaSink.Positions"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Emitter) Unreleased() string {
	if name := UnreleasedSink(v.Sink); name != "" {
		return name
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *KafkaSource) Unreleased() string {
	if len(v.Others) > 0 {
		return "KafkaSource.Others"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *RabbitMQSource) Unreleased() string {
	if v.Parallel != nil {
		return "RabbitMQSource.Parallel"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *SQSSource) Unreleased() string {
	if v.Parallel != nil {
		return "SQSSource.Parallel"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *TimestampAt) Unreleased() string {
	if v.Metadata {
		return "TimestampAt.Metadata"
	}
	return ""
}

// Unreleased names the first thing in v that the last release cannot decode; it is empty if there
// is none.
func (v *Ingestor) Unreleased() string {
	if name := UnreleasedSource(v.Source); name != "" {
		return name
	}
	if name := UnreleasedTimestamp(v.Timestamp); name != "" {
		return name
	}
	return ""
}

// UnreleasedCodecWire names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedCodecWire(v CodecWire) string {
	switch v := v.(type) {
	case *WireText:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedModel names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedModel(v Model) string {
	switch v := v.(type) {
	case *Codec:
		return v.Unreleased()
	case *Ingestor:
		return v.Unreleased()
	case *Junction:
		return v.Unreleased()
	case *WindowProcessor:
		return v.Unreleased()
	case *Inferencer:
		return v.Unreleased()
	case *Emitter:
		return v.Unreleased()
	case *Join:
		return "Join"
	case *LookupJoin:
		return "LookupJoin"
	}
	return ""
}

// UnreleasedSink names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedSink(v Sink) string {
	switch v := v.(type) {
	case *KafkaSink:
		return v.Unreleased()
	}
	return ""
}

// UnreleasedSource names the first thing in v that the last release cannot decode; it is empty if
// there is none.
func UnreleasedSource(v Source) string {
	switch v := v.(type) {
	case *KafkaSource:
		return v.Unreleased()
	case *RabbitMQSource:
		return v.Unreleased()
	case *SQSSource:
		return v.Unreleased()
	case *PostgresSource:
		return "PostgresSource"
	case *FileSource:
		return "FileSource"
	}
	return ""
}

// UnreleasedTimestamp names the first thing in v that the last release cannot decode; it is empty
// if there is none.
func UnreleasedTimestamp(v Timestamp) string {
	switch v := v.(type) {
	case *TimestampAt:
		return v.Unreleased()
	}
	return ""
}
