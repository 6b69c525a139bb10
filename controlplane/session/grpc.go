package session

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"net"
	"slices"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"

	"nervix/controlplane/session/frames"
	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
)

func (s *Server) newGRPC() *grpc.Server {
	config := &s.config
	options := []grpc.ServerOption{
		grpc.ForceServerCodecV2(frames.Codec()),
		grpc.Creds(greeter{insecure.NewCredentials(), s, speaking(config.TLS, alpn)}),
		grpc.ConnectionTimeout(config.AuthDeadline + config.Farewell),
		grpc.MaxConcurrentStreams(connectionStreams),
		grpc.MaxHeaderListSize(headerBytes),
		grpc.StaticStreamWindowSize(streamWindow),
		grpc.StaticConnWindowSize(connectionWindow),
		grpc.ReadBufferSize(readBufferBytes),
		grpc.MaxSendMsgSize(config.FrameBytes),
		grpc.KeepaliveParams(keepalive.ServerParameters{
			MaxConnectionIdle: config.ConnectionIdle, Time: config.KeepaliveInterval, Timeout: config.KeepaliveTimeout,
		}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: config.KeepaliveInterval / protocol.PingDivisor, PermitWithoutStream: true}),
		grpc.WaitForHandlers(true),
	}
	server := grpc.NewServer(options...)
	stream := frames.StreamDesc
	stream.Handler = func(_ any, stream grpc.ServerStream) error {
		if err := s.serveGRPC(stream); err != nil {
			return status.Error(failure.ClassOf(err).Status(), firstFailure(err).Message)
		}
		return nil
	}
	server.RegisterService(&grpc.ServiceDesc{ServiceName: frames.Service, Streams: []grpc.StreamDesc{stream}}, nil)
	return server
}

// Serve accepts connections of gRPC until Stop; it closes the listener. It returns nil after Stop, even if Stop came first.
func (s *Server) Serve(listener net.Listener) error {
	if err := s.grpc.Serve(s.limit(listener)); !errors.Is(err, grpc.ErrServerStopped) {
		return err
	}
	return nil
}

func (s *Server) serveGRPC(above grpc.ServerStream) error {
	ctx := above.Context()
	below, fits := grpc.ServerTransportStreamFromContext(ctx).(transportStream)
	stream := grpcStream{above, below}
	if !fits {
		return s.refuse(stream, errors.New("this version of gRPC does not show the size of a message"))
	}
	remote, _ := peer.FromContext(ctx)
	over := remote.AuthInfo.(*link)
	return s.serve(stream, &caller{
		link: over, address: over.RemoteAddr(), introduce: stream.introduce,
		replaces: metadata.ValueFromIncomingContext(ctx, frames.Replaces),
		oneRun:   slices.Contains(metadata.ValueFromIncomingContext(ctx, frames.OneRun), "true"),
	}, s.converse)
}

// greeter makes links of accepted connections.
type greeter struct {
	credentials.TransportCredentials
	server *Server
	tls    *tls.Config
}

// ServerHandshake implements credentials.TransportCredentials.
func (g greeter) ServerHandshake(accepted net.Conn) (net.Conn, credentials.AuthInfo, error) {
	l := g.server.newLink(accepted)
	if g.tls == nil {
		return l, l, nil
	}
	secure := tls.Server(l, g.tls)
	if err := l.handshake(secure, frames.TLSAlert); err != nil {
		return nil, nil, err
	}
	return secure, l, nil
}

// AuthType implements credentials.AuthInfo, by which gRPC hands the link to its streams.
func (*link) AuthType() string { return "nervix" }

// transportStream is the stream below grpc.ServerStream. RecvMsg buffers a whole message under one limit for
// all clients; here the size can be judged first, while flow control keeps the bytes at the client.
type transportStream interface {
	ReadMessageHeader(header []byte) error
	Read(size int) (mem.BufferSlice, error)
}

// grpcStream is a stream of gRPC.
type grpcStream struct {
	above grpc.ServerStream
	below transportStream
}

func (g grpcStream) Context() context.Context { return g.above.Context() }

func (g grpcStream) Send(head, tail []byte) error {
	return g.above.SendMsg(&frames.Frame{Bytes: head, Tail: tail})
}

func (g grpcStream) Expect(limit int) (int, error) {
	var header [5]byte
	if err := g.below.ReadMessageHeader(header[:]); err != nil {
		return 0, err
	}
	if header[0] != 0 {
		return 0, &failure.MalformedFrame{Reason: "it is compressed"}
	}
	return within(uint64(binary.BigEndian.Uint32(header[1:])), limit)
}

func (g grpcStream) Receive(size int) ([]byte, error) {
	parts, err := g.below.Read(size)
	defer parts.Free()
	pieces := make([][]byte, len(parts))
	for i, part := range parts {
		pieces[i] = part.ReadOnlyData()
	}
	return bytes.Join(pieces, nil), err // unlike Materialize, it does not clear the memory first
}

// introduce names the nodes in metadata, for clients whose Welcome has no place for them.
func (g grpcStream) introduce(nodes []wire.ClusterNode) {
	header := metadata.MD{}
	for _, node := range nodes {
		header.Append(frames.Nodes, node.Endpoint)
	}
	_ = g.above.SetHeader(header) // It fails only on a stream that has ended, which the session notices itself.
}
