package nats

import (
	"bufio"
	"context"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

func TestPublishToAServerThatDoesNotReadEndsWithItsContext(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer listener.Close()
	sink, err := System().OpenSink(t.Context(), connector.SinkConfig{
		Emitter: "e", Client: client(listener.Addr().String()), Sink: &revision.NatsSink{Subject: "out"},
		Delivery: revision.Delivery{Mode: revision.AckModeNoAck},
	})
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	messages := slices.Repeat([]connector.Message{{Payload: make([]byte, 1<<20)}}, 64) // more than sockets buffer
	outcomes, done := make([]error, len(messages)), make(chan error, 1)
	go func() {
		sink.Publish(ctx, messages, outcomes)
		done <- sink.Close(ctx)
	}()

	socket, err := listener.Accept()
	require.NoError(t, err)
	defer socket.Close()
	lines := bufio.NewScanner(socket)
	for _, step := range [][2]string{{`INFO {"max_payload":2000000}`, "PING"}, {"PONG", "PUB"}} {
		_, err = io.WriteString(socket, step[0]+"\r\n")
		require.NoError(t, err)
		for !strings.HasPrefix(lines.Text(), step[1]) {
			require.True(t, lines.Scan())
		}
	}
	cancel()
	select {
	case err := <-done:
		require.NoError(t, err)
		require.NotContains(t, outcomes, nil)
	case <-time.After(patience):
		t.Fatal("the sink goes on waiting")
	}
}
