package frames

import (
	"fmt"

	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
)

const (
	// Service is the gRPC service of the client session protocol.
	Service = "nervix.Session"
	// Method is the one method of the service.
	Method = "Open"
	// Path is the full name of the method.
	Path = "/" + Service + "/" + Method
	// Replaces is the metadata key under which a client that reconnects names its former session.
	Replaces = "nervix-replaces"
	// OneRun is the metadata key that is "true" when the subscriptions of a session shall end at STOP and rebuilds.
	OneRun = "nervix-one-run"
	// Nodes is the key of the answer's metadata that lists the session addresses of a cluster's nodes. Only a
	// client that has logged in gets it.
	Nodes = "nervix-nodes"
	// TLSAlert is the fatal alert "unexpected message", with which a server that expects TLS answers plain text.
	TLSAlert = "\x15\x03\x01\x00\x02\x02\x0a"
)

// The names of a session over WebSocket. Browsers send no metadata, so it has query parameters.
const (
	SocketPath  = "/session"
	Subprotocol = "nervix.session"
	// ReplacesParameter and OneRunParameter stand for Replaces and OneRun.
	ReplacesParameter, OneRunParameter = "replaces", "one-run"
	// NodeParameter names the node that shall serve the session, if that is not the dialled one.
	NodeParameter = "node"
)

// StreamDesc describes the stream of Path. A server sets the Handler of its copy.
var StreamDesc = grpc.StreamDesc{StreamName: Method, ServerStreams: true, ClientStreams: true}

// Frame is one message of the stream. A sent frame must not change any more.
type Frame struct {
	Bytes []byte
	// Tail follows Bytes in a frame that is sent.
	Tail []byte
}

// Codec passes frames through gRPC unchanged.
func Codec() encoding.CodecV2 { return codec{} }

type codec struct{}

func (codec) Name() string { return "nervix" }

func (codec) Marshal(value any) (mem.BufferSlice, error) {
	frame, ok := value.(*Frame)
	if !ok {
		return nil, fmt.Errorf("session stream carries frames, not %T", value)
	}
	if len(frame.Tail) == 0 {
		return mem.BufferSlice{mem.SliceBuffer(frame.Bytes)}, nil
	}
	return mem.BufferSlice{mem.SliceBuffer(frame.Bytes), mem.SliceBuffer(frame.Tail)}, nil
}

func (codec) Unmarshal(data mem.BufferSlice, value any) error {
	frame, ok := value.(*Frame)
	if !ok {
		return fmt.Errorf("session stream carries frames, not %T", value)
	}
	frame.Bytes = data.Materialize()
	return nil
}
