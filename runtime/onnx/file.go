package onnx

import (
	"cmp"
	"encoding/binary"
	"io/fs"
	"iter"
	"math"
	"path"
	"slices"
	"strconv"

	"google.golang.org/protobuf/encoding/protowire"

	"nervix/generated/failure"
)

const (
	// MaximumSize bounds a model file together with its files of weights.
	MaximumSize = 256 << 20
	// maximumDecoded bounds the bytes of the nodes and their attributes in memory, where small numbers grow.
	maximumDecoded = 2 * MaximumSize
	// maximumParts bounds each list of a graph.
	maximumParts = 1 << 16

	defaultSet = "ai.onnx"
	notONNX    = "it is no ONNX file"
)

// Source reads a file of at most limit bytes. The path is slash-separated, and does not lead out of the source.
type Source func(path string, limit int64) ([]byte, error)

// Free is the length of an axis that a model leaves open.
const Free = -1

// Port is an input or output as a model declares it.
type Port struct {
	Name    string
	Element Element
	// Shape is nil if even the number of axes is open.
	Shape []int
}

// File is a model as it is written. The numbers of fields in this file are those of onnx-ml.proto.
type File struct {
	// Inputs leaves out those that have a value in the file.
	Inputs, Outputs []Port

	name     string // for people
	versions map[string]int64
	nodes    []node
	// initializers stay encoded until an output needs them.
	initializers map[string][]byte

	source   Source
	folder   string
	external map[string][]byte
	// unread is why a file of weights could not be read.
	unread        error
	size, decoded int
}

type node struct {
	operator, set, name string
	inputs, outputs     []string
	// attributes has a nil for a kind that no operator here takes.
	attributes map[string]any
}

// Read decodes a model. It fails like the source, or with failure.OnnxInvalid, which calls the model by the name.
func Read(source Source, file, name string) (*File, error) {
	encoded, err := source(file, MaximumSize)
	if err != nil {
		return nil, err
	}
	f := &File{
		name: name, versions: map[string]int64{}, initializers: map[string][]byte{},
		source: source, folder: path.Dir(file), external: map[string][]byte{}, size: len(encoded),
	}
	if found := attempt(func() { f.model(encoded) }); found != nil {
		return nil, f.invalid(found)
	}
	return f, nil
}

func (f *File) invalid(found *fault) error {
	if f.unread != nil {
		return f.unread
	}
	return &failure.OnnxInvalid{File: f.name, Reason: found.reason}
}

// field is one value of a message: bytes, or a number of any width.
type field struct {
	kind   protowire.Type
	number uint64
	bytes  []byte
}

func fields(message []byte) iter.Seq2[protowire.Number, field] {
	return func(yield func(protowire.Number, field) bool) {
		for len(message) > 0 {
			id, kind, n := protowire.ConsumeTag(message)
			demand(n > 0, notONNX)
			value, rest := field{kind: kind}, message[n:]
			switch n = -1; kind {
			case protowire.VarintType:
				value.number, n = protowire.ConsumeVarint(rest)
			case protowire.Fixed64Type:
				value.number, n = protowire.ConsumeFixed64(rest)
			case protowire.Fixed32Type:
				var bits uint32
				bits, n = protowire.ConsumeFixed32(rest)
				value.number = uint64(bits)
			case protowire.BytesType:
				value.bytes, n = protowire.ConsumeBytes(rest)
			default:
			}
			demand(n > 0, notONNX)
			if message = rest[n:]; !yield(id, value) {
				return
			}
		}
	}
}

// last returns the value that counts of a field that does not repeat.
func last(message []byte, wanted protowire.Number) (found field, present bool) {
	for id, value := range fields(message) {
		if id == wanted {
			found, present = value, true
		}
	}
	return found, present
}

// numbers gives those of a repeated field, packed or not. Their width is in bytes, and 0 for varints.
func (v field) numbers(width int) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		if v.kind != protowire.BytesType {
			yield(v.number)
			return
		}
		for rest := v.bytes; len(rest) > 0; {
			demand(len(rest) >= width, notONNX)
			value, n := uint64(0), width
			switch width {
			case 0:
				value, n = protowire.ConsumeVarint(rest)
				demand(n > 0, notONNX)
			case 1:
				value = uint64(rest[0])
			case 4:
				value = uint64(binary.LittleEndian.Uint32(rest))
			default:
				value = binary.LittleEndian.Uint64(rest)
			}
			if rest = rest[n:]; !yield(value) {
				return
			}
		}
	}
}

// grow counts the memory of what is decoded.
func (f *File) grow(bytes int) {
	f.decoded += bytes
	demand(f.decoded <= maximumDecoded, "it is larger than 512 MiB when it is decoded")
}

func (f *File) text(v field) string {
	f.grow(32 + len(v.bytes))
	return string(v.bytes)
}

func (f *File) model(encoded []byte) {
	for id, value := range fields(encoded) {
		if id == 8 {
			set, _ := last(value.bytes, 1)
			version, _ := last(value.bytes, 2)
			f.versions[cmp.Or(f.text(set), defaultSet)] = int64(version.number)
			demand(len(f.versions) <= maximumParts, notONNX)
		}
	}
	graph, present := last(encoded, 7)
	demand(present && len(f.versions) > 0, notONNX)
	for id, value := range fields(graph.bytes) {
		switch id {
		case 1:
			f.nodes = append(f.nodes, f.node(value.bytes))
		case 5:
			name, _ := last(value.bytes, 8)
			f.initializers[f.text(name)] = value.bytes
		case 11:
			f.Inputs = append(f.Inputs, f.port(value.bytes))
		case 12:
			f.Outputs = append(f.Outputs, f.port(value.bytes))
		}
		demand(max(len(f.nodes), len(f.initializers), len(f.Inputs), len(f.Outputs)) <= maximumParts, "it has more than 65,536 nodes or tensors")
	}
	f.Inputs = slices.DeleteFunc(f.Inputs, func(p Port) bool { return f.initializers[p.Name] != nil })
	f.unzip()
}

// unzip declares the output of a ZipMap as the tensor that goes into it.
func (f *File) unzip() {
	classes := map[string]int{}
	for _, n := range f.nodes {
		switch {
		case len(n.inputs) != 1 || len(n.outputs) != 1:
		case n.operator == "Identity":
			classes[n.outputs[0]] = classes[n.inputs[0]]
		case n.operator == "ZipMap":
			numbers, _ := n.attributes["classlabels_int64s"].([]int64)
			texts, _ := n.attributes["classlabels_strings"].([]string)
			classes[n.outputs[0]] = max(len(numbers), len(texts))
		}
	}
	for i, port := range f.Outputs {
		if count := classes[port.Name]; count > 0 {
			f.Outputs[i] = Port{port.Name, F32, []int{Free, count}}
		}
	}
}

func (f *File) port(encoded []byte) Port {
	name, _ := last(encoded, 1)
	kind, _ := last(encoded, 2)
	dense, _ := last(kind.bytes, 1)
	element, _ := last(dense.bytes, 1)
	port := Port{Name: f.text(name), Element: Element(element.number)}
	if shape, present := last(dense.bytes, 2); present {
		port.Shape = []int{}
		for _, axis := range fields(shape.bytes) {
			length, fixed := last(axis.bytes, 1)
			if port.Shape = append(port.Shape, Free); fixed && length.number <= maximumElements {
				port.Shape[len(port.Shape)-1] = int(length.number)
			}
			demand(len(port.Shape) <= maximumRank, "a tensor has more than 16 axes")
		}
	}
	return port
}

func (f *File) node(encoded []byte) node {
	n := node{set: defaultSet, attributes: map[string]any{}}
	for id, value := range fields(encoded) {
		switch id {
		case 1:
			n.inputs = append(n.inputs, f.text(value))
		case 2:
			n.outputs = append(n.outputs, f.text(value))
		case 3:
			n.name = f.text(value)
		case 4:
			n.operator = f.text(value)
		case 5:
			name, _ := last(value.bytes, 1)
			f.grow(64)
			n.attributes[f.text(name)] = f.attribute(value.bytes)
		case 7:
			n.set = cmp.Or(f.text(value), defaultSet)
		}
		demand(max(len(n.inputs), len(n.outputs), len(n.attributes)) <= maximumParts, "a node has more than 65,536 parts")
	}
	return n
}

func (f *File) attribute(encoded []byte) any {
	var (
		one     [6]field
		kind    uint64
		floats  []float32
		ints    []int64
		strings []string
	)
	for id, value := range fields(encoded) {
		switch id {
		case 2, 3, 4, 5:
			one[id] = value
		case 7:
			for bits := range value.numbers(4) {
				f.grow(4)
				floats = append(floats, math.Float32frombits(uint32(bits)))
			}
		case 8:
			for each := range value.numbers(0) {
				f.grow(8)
				ints = append(ints, int64(each))
			}
		case 9:
			strings = append(strings, f.text(value))
		case 20:
			kind = value.number
		}
	}
	switch kind {
	case 1:
		return math.Float32frombits(uint32(one[2].number))
	case 2:
		return int64(one[3].number)
	case 3:
		return f.text(one[4])
	case 4:
		return one[5].bytes
	case 6:
		return floats
	case 7:
		return ints
	case 8:
		return strings
	}
	return nil
}

// tensor decodes one into the memory of a session. With bytes it may have the element U8, which then reads as BOOL.
func (f *File) tensor(s *Session, encoded []byte, bytes bool) *tensor {
	kind, _ := last(encoded, 2)
	element := Element(kind.number)
	if element != u8 || !bytes {
		element.check()
	}
	var shape []int
	for id, value := range fields(encoded) {
		if id == 1 {
			for length := range value.numbers(0) {
				shape = append(shape, int(length))
				extent(shape)
			}
		}
	}
	raw, isRaw := last(encoded, 9)
	if location, _ := last(encoded, 14); location.number == 1 {
		raw, isRaw = field{kind: protowire.BytesType, bytes: f.weights(encoded)}, true
	}
	// listed gives the numbers of the raw form, or those of the field of the element.
	listed := func(rawWidth int, wanted protowire.Number, width int) iter.Seq[uint64] {
		if isRaw {
			return raw.numbers(rawWidth)
		}
		return func(yield func(uint64) bool) {
			for id, value := range fields(encoded) {
				if id == wanted {
					value.numbers(width)(yield)
				}
			}
		}
	}
	switch element {
	case F32:
		return decode(s, shape, listed(4, 4, 4), func(bits uint64) float32 { return math.Float32frombits(uint32(bits)) })
	case F64:
		return decode(s, shape, listed(8, 10, 8), math.Float64frombits)
	case I32:
		return decode(s, shape, listed(4, 5, 0), func(bits uint64) int32 { return int32(bits) })
	case I64:
		return decode(s, shape, listed(8, 7, 0), func(bits uint64) int64 { return int64(bits) })
	case Bool:
		return decode(s, shape, listed(1, 5, 0), func(bits uint64) uint8 { return uint8(min(bits, 1)) })
	case u8:
		return decode(s, shape, listed(1, 5, 0), func(bits uint64) uint8 { return uint8(bits) })
	}
	return decode(s, shape, func(yield func(field) bool) {
		for id, value := range fields(encoded) {
			if id == 6 {
				yield(value)
			}
		}
	}, f.text)
}

// decode fills a tensor from all of a sequence.
func decode[T scalar, From any](s *Session, shape []int, all iter.Seq[From], convert func(From) T) *tensor {
	const reason = "a tensor has other values than its shape needs"
	t, list := fresh[T](s, shape...)
	for each := range all {
		demand(len(list) > 0, reason)
		list[0], list = convert(each), list[1:]
	}
	demand(len(list) == 0, reason)
	return t
}

// weights returns the bytes of a tensor that lie in another file.
func (f *File) weights(encoded []byte) []byte {
	entries := map[string]string{"offset": "0"}
	for id, value := range fields(encoded) {
		if id == 13 {
			key, _ := last(value.bytes, 1)
			text, _ := last(value.bytes, 2)
			entries[f.text(key)] = f.text(text)
		}
	}
	file := path.Join(f.folder, entries["location"])
	demand(fs.ValidPath(file) && !path.IsAbs(entries["location"]), "its weights lie outside of its resource")
	if _, known := f.external[file]; !known {
		f.external[file], f.unread = f.source(file, int64(MaximumSize-f.size))
		f.size += len(f.external[file])
	}
	all := f.external[file]
	const reason = "a tensor lies outside of its file of weights"
	offset, err := strconv.Atoi(entries["offset"])
	demand(f.unread == nil && err == nil && offset >= 0 && offset <= len(all), reason)
	length, err := strconv.Atoi(cmp.Or(entries["length"], strconv.Itoa(len(all)-offset)))
	demand(err == nil && length >= 0 && length <= len(all)-offset, reason)
	return all[offset:][:length]
}
