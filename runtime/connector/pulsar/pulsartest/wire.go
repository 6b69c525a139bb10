package pulsartest

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"slices"

	_ "github.com/apache/pulsar-client-go/pulsar" // registers the descriptors
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"nervix/runtime/connector"
)

// command has the fields of all commands that the broker reads.
type command struct {
	RequestID, ProducerID, ConsumerID, SequenceID json.Number
	Topic, Subscription, ConsumerName             string
	SubType, InitialPosition                      string
	AuthData                                      []byte
	MessagePermits                                int
	MessageID                                     []struct {
		EntryID int `json:"entryId,string"`
		AckSet  []string
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func blank(name protoreflect.Name) proto.Message {
	return must(protoregistry.GlobalTypes.FindMessageByName(protoreflect.FullName("pulsar.proto").Append(name))).New().Interface()
}

// sized returns a message behind its length, from its JSON.
func sized(name protoreflect.Name, text []byte) []byte {
	message := blank(name)
	must(0, protojson.Unmarshal(text, message))
	data := must(proto.Marshal(message))
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), data...)
}

// unsized is the reverse of sized. It returns what follows.
func unsized(name protoreflect.Name, data []byte, into any) (rest []byte) {
	message, end := blank(name), 4+binary.BigEndian.Uint32(data)
	must(0, proto.Unmarshal(data[4:end], message))
	must(0, json.Unmarshal(must(protojson.Marshal(message)), into))
	return data[end:]
}

// frame writes a command, given as the members of its JSON.
func frame(entry []byte, format string, values ...any) []byte {
	head := sized("BaseCommand", fmt.Appendf(nil, "{"+format+"}", values...))
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(len(head)+len(entry))), head, entry)
}

func read(from io.Reader) (kind string, c command, entry []byte, err error) {
	var size uint32
	if err = binary.Read(from, binary.BigEndian, &size); err != nil {
		return "", c, nil, err
	}
	data := make([]byte, min(size, 2*Largest))
	if _, err = io.ReadFull(from, data); err != nil {
		return "", c, nil, err
	}
	var members map[string]json.RawMessage
	entry = unsized("BaseCommand", data, &members)
	for name, member := range members {
		if name == "type" {
			must(0, json.Unmarshal(member, &kind))
		} else {
			must(0, json.Unmarshal(member, &c))
		}
	}
	return kind, c, entry, nil
}

type property struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// entryOf writes a message as a producer does: a mark, a checksum, the metadata and the payload.
func entryOf(message connector.Message) []byte {
	properties := []property{}
	for _, header := range message.Headers {
		properties = append(properties, property{header.Name, header.Value})
	}
	metadata := fmt.Appendf(nil, `{"producer_name": "test", "sequence_id": 0, "publish_time": 1, "properties": %s}`, must(json.Marshal(properties)))
	checked := append(sized("MessageMetadata", metadata), message.Payload...)
	return append(binary.BigEndian.AppendUint32([]byte{0x0e, 0x01}, crc32.Checksum(checked, crc32.MakeTable(crc32.Castagnoli))), checked...)
}

func messageOf(entry []byte) (message connector.Message) {
	var metadata struct{ Properties []property }
	message.Payload = unsized("MessageMetadata", entry[6:], &metadata)
	for _, p := range metadata.Properties {
		message.Headers = append(message.Headers, connector.Header{Name: p.Key, Value: p.Value})
	}
	return message
}

// sizeOf returns the permits that an entry takes: one for each message of its batch.
func sizeOf(entry []byte) int {
	var metadata struct{ NumMessagesInBatch int }
	unsized("MessageMetadata", entry[6:], &metadata)
	return max(metadata.NumMessagesInBatch, 1)
}
