package confluent

import (
	"encoding/binary"
	"strings"

	"nervix/runtime/codec/protobuf"

	"github.com/bufbuild/protocompile/parser"
	"github.com/bufbuild/protocompile/reporter"
	"google.golang.org/protobuf/types/descriptorpb"
)

// messages are those of a Protobuf file or message, in the order of their indexes.
type messages []message

type message struct {
	name   string // in full
	nested messages
}

// parseMessages reads a file without its imports: only names are needed.
func parseMessages(text string) (messages, error) {
	if err := new(protobuf.Cost).Add("schema", []byte(text)); err != nil {
		return nil, err
	}
	handler := reporter.NewHandler(nil)
	tree, err := parser.Parse("schema", strings.NewReader(text), handler)
	if err != nil {
		return nil, err
	}
	file, err := parser.ResultFromAST(tree, false, handler)
	if err != nil {
		return nil, err
	}
	return messagesOf(file.FileDescriptorProto()), nil
}

func messagesOf(file *descriptorpb.FileDescriptorProto) messages {
	return declared(file.GetPackage(), file.GetMessageType())
}

// declared returns the messages that the text declares. The entries of map fields have no index.
func declared(scope string, types []*descriptorpb.DescriptorProto) (list messages) {
	for _, described := range types {
		if name := strings.TrimPrefix(scope+"."+described.GetName(), "."); !described.GetOptions().GetMapEntry() {
			list = append(list, message{name, declared(name, described.GetNestedType())})
		}
	}
	return list
}

// read returns the name that the indexes at the start of data stand for, empty for none, and the bytes behind them.
func (m messages) read(data []byte) (name string, rest []byte, ok bool) {
	count, size := binary.Varint(data)
	switch {
	case size <= 0 || count < 0:
		return "", nil, false
	case count > 0: // otherwise the zero is also the only index
		data = data[size:]
	}
	for range max(count, 1) {
		index, size := binary.Varint(data)
		if size <= 0 || index < 0 {
			return "", nil, false
		}
		var found message
		if index < int64(len(m)) {
			found = m[index]
		}
		name, m, data = found.name, found.nested, data[size:]
	}
	return name, data, true
}

// path returns the indexes of a message; nil when there is none of that name.
func (m messages) path(name string) []int64 {
	for i, candidate := range m {
		if inner := candidate.nested.path(name); inner != nil || candidate.name == name {
			return append([]int64{int64(i)}, inner...)
		}
	}
	return nil
}

func appendPath(to []byte, path []int64) []byte {
	if len(path) > 1 || path[0] != 0 {
		to = binary.AppendVarint(to, int64(len(path)))
	}
	for _, index := range path {
		to = binary.AppendVarint(to, index)
	}
	return to
}
