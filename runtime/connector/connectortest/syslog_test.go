package connectortest

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/syslog"
)

func syslogClient(address string) *revision.Client {
	return &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "protocol", Value: "tcp"}, {Key: "addr", Value: address}}}
}

func (fixtures) SyslogSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		address, _ := servertest.Address(t)
		return SourcePeer{
			Unanswered: true,
			// The listener closes a connection when it has read all of it.
			Send: func(list []connector.Message) error {
				conn, err := net.Dial("tcp", address)
				if err != nil {
					return err
				}
				defer conn.Close()
				var frames []byte
				for _, message := range list {
					frames = fmt.Appendf(frames, "%d %s", len(message.Payload), message.Payload)
				}
				_, written := conn.Write(frames)
				closed := conn.(*net.TCPConn).CloseWrite()
				_, err = io.ReadAll(conn)
				return errors.Join(written, closed, err)
			},
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				config.Client, config.Source = syslogClient(address), &revision.SyslogSource{}
				return syslog.OpenSource(t.Context(), config)
			},
		}
	}
}

func (fixtures) SyslogSink() SinkFixture {
	return func(t *testing.T, _ string) SinkPeer {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		var mu sync.Mutex
		var received []connector.Message
		var readers sync.WaitGroup
		read := func(conn net.Conn) {
			defer conn.Close()
			for stream, size := bufio.NewReader(conn), 0; ; {
				if _, err := fmt.Fscanf(stream, "%d", &size); err != nil {
					return
				}
				frame := make([]byte, 1+size)
				if _, err := io.ReadFull(stream, frame); err != nil {
					return
				}
				mu.Lock()
				received = append(received, connector.Message{Payload: frame[1:]})
				mu.Unlock()
			}
		}
		readers.Go(func() {
			for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
				readers.Go(func() { read(conn) })
			}
		})
		t.Cleanup(func() {
			_ = listener.Close()
			readers.Wait()
		})
		proxy := servertest.NewProxy(t, listener.Addr().String())
		return SinkPeer{
			Server: proxy, Refused: connector.Message{Payload: make([]byte, 128<<10+1)}, Refusal: failure.CodeMessageTooLarge,
			Received: func() []connector.Message {
				mu.Lock()
				defer mu.Unlock()
				return slices.Clone(received)
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = syslogClient(proxy.Address), &revision.SyslogSink{}
				return syslog.OpenSink(t.Context(), config)
			},
		}
	}
}
