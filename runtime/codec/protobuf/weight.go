package protobuf

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"nervix/runtime/codec"
	"nervix/runtime/codec/document"
)

// Sizes of the parts of a parsed message together with its value.
const (
	messageBytes = 640
	// fieldBytes counts for each field of a type, since absent fields have values too.
	fieldBytes = 48
	itemBytes  = 48
	// usualFields is the width of types up to which document.SmallPayload holds.
	usualFields = 32
)

// smallPayload returns the size up to which the tree of a message cannot be large.
func smallPayload(root protoreflect.MessageDescriptor) int {
	widest, seen := usualFields, map[protoreflect.FullName]bool{}
	for open := []protoreflect.MessageDescriptor{root}; len(open) > 0; open = open[1:] {
		fields := open[0].Fields()
		for i := range fields.Len() {
			if inner := fields.Get(i).Message(); inner != nil && !seen[inner.FullName()] {
				seen[inner.FullName()], open, widest = true, append(open, inner), max(widest, inner.Fields().Len())
			}
		}
	}
	return document.SmallPayload * usualFields / widest
}

// Weigh implements jaq.Form.
func (f form) Weigh(payload []byte) int {
	if len(payload) <= f.small {
		return 0
	}
	weight, _ := f.weigh(f.message, payload, 0)
	return weight
}

// weigh returns the weight of a message, or that of a group with the bytes behind it. It stops where Read fails.
func (f form) weigh(message protoreflect.MessageDescriptor, data []byte, depth int) (weight int, rest []byte) {
	if !message.IsMapEntry() {
		weight, depth = messageBytes, depth+1
	}
	weight += fieldBytes * message.Fields().Len()
	var url, content []byte // of a google.protobuf.Any
	for len(data) > 0 {
		number, kind, size := protowire.ConsumeTag(data)
		if size < 0 {
			return weight, nil
		}
		if depth > 2*codec.MaximumDepth { // only Any nests so deep and is still parsed
			return weight + messageBytes*len(data), nil
		}
		if data = data[size:]; kind == protowire.EndGroupType {
			break
		}
		field := f.numbered(message, number)
		if field != nil && field.Kind() == protoreflect.GroupKind && kind == protowire.StartGroupType {
			size, data = f.weigh(field.Message(), data, depth)
			weight += size
			continue
		}
		if size = protowire.ConsumeFieldValue(number, kind, data); size < 0 {
			return weight, nil
		}
		if field != nil && kind == protowire.BytesType {
			value, _ := protowire.ConsumeBytes(data)
			if weight += f.weighBytes(field, value, depth); number == 1 {
				url = value
			} else {
				content = value
			}
		}
		weight, data = weight+itemBytes, data[size:]
	}
	if message.FullName() == "google.protobuf.Any" {
		if inner, err := f.types.FindMessageByURL(string(url)); err == nil {
			size, _ := f.weigh(inner.Descriptor(), content, depth)
			weight += size + len(content)
		}
	}
	return weight, data
}

// numbered returns a field or an extension; nil if it is unknown.
func (f form) numbered(message protoreflect.MessageDescriptor, number protowire.Number) protoreflect.FieldDescriptor {
	if message.ExtensionRanges().Has(number) {
		if extension, err := f.types.FindExtensionByNumber(message.FullName(), number); err == nil {
			return extension.TypeDescriptor()
		}
	}
	return message.Fields().ByNumber(number)
}

// weighBytes returns the weight of a value with a length: a message, a text or packed numbers.
func (f form) weighBytes(field protoreflect.FieldDescriptor, value []byte, depth int) (weight int) {
	switch field.Kind() {
	case protoreflect.StringKind, protoreflect.BytesKind:
	case protoreflect.MessageKind:
		weight, _ = f.weigh(field.Message(), value, depth)
	case protoreflect.FloatKind, protoreflect.Fixed32Kind, protoreflect.Sfixed32Kind:
		weight = len(value) / 4 * itemBytes
	case protoreflect.DoubleKind, protoreflect.Fixed64Kind, protoreflect.Sfixed64Kind:
		weight = len(value) / 8 * itemBytes
	default:
		for _, b := range value {
			if b < 0x80 {
				weight += itemBytes
			}
		}
	}
	return weight
}
