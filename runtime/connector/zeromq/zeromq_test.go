package zeromq

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/zeromq/zeromqtest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func client(address string, binds bool) *revision.Client {
	return &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: address}, {Key: "bind", Value: strconv.FormatBool(binds)}}}
}

func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, connectortest.Patience, 2*time.Millisecond)
}

func source(t *testing.T, c *revision.Client) (*connectortest.Graph, *connectortest.Heard) {
	graph, heard, ended := &connectortest.Graph{}, &connectortest.Heard{}, make(chan error, 1)
	s, err := OpenSource(t.Context(), connector.SourceConfig{Ingestor: "i", Client: c, Source: &revision.ZeroMQSource{}, Notices: heard.Notices()})
	require.NoError(t, err)
	go func() { ended <- s.Run(t.Context(), graph) }()
	t.Cleanup(func() { assert.NoError(t, <-ended) })
	<-s.Ready()
	return graph, heard
}

func sink(t *testing.T, c *revision.Client) (*pusher, *connectortest.Heard) {
	heard := &connectortest.Heard{}
	s, err := OpenSink(t.Context(), connector.SinkConfig{Emitter: "e", Client: c, Sink: &revision.ZeroMQSink{}, Notices: heard.Notices()})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, s.Close(context.Background())) })
	return s.(*pusher), heard
}

// publish returns the payloads that are to be repeated.
func publish(t *testing.T, s *pusher, payloads ...string) (left []string) {
	messages, outcomes := make([]connector.Message, len(payloads)), make([]error, len(payloads))
	for i, payload := range payloads {
		messages[i].Payload = []byte(payload)
	}
	s.Publish(t.Context(), messages, outcomes)
	for i, err := range outcomes {
		if assert.False(t, connector.IsRecordError(err)); err != nil {
			left = append(left, payloads[i])
		}
	}
	return left
}

// libzmq runs Python with a socket s of a type, and returns a function that waits for its output.
func libzmq(t *testing.T, kind, script string) (output func() string) {
	const python = "/usr/bin/python3"
	if err := exec.Command(python, "-c", "import zmq").Run(); err != nil {
		require.NotEqual(t, "1", os.Getenv("REQUIRE_SERVERS"), "python3-zmq is not installed")
		t.Skip("python3-zmq is not installed")
	}
	var out bytes.Buffer
	command := exec.CommandContext(t.Context(), python, "-c", "import zmq\nc = zmq.Context(); s = c.socket(zmq."+kind+"); s.heartbeat_ivl = 5; s.heartbeat_timeout = 20000\n"+script+"\ns.close(); c.term()")
	command.Stdout, command.Stderr = &out, &out
	require.NoError(t, command.Start())
	t.Cleanup(func() { _ = command.Wait() })
	return func() string {
		require.NoError(t, command.Wait(), &out)
		return out.String()
	}
}

func TestBothSidesAgreeWithLibzmq(t *testing.T) {
	payloads := []string{"", strings.Repeat("x", 255), strings.Repeat("x", 256), strings.Repeat("x", 300000)}
	for name, binds := range map[string]bool{"tcp bound": true, "tcp connected": false, "ipc bound": true, "ipc connected": false} {
		place := func(t *testing.T) (address, opposite string) {
			t.Parallel()
			address, _ = servertest.Address(t)
			if address = "tcp://" + address; strings.HasPrefix(name, "ipc") {
				folder, err := os.MkdirTemp("", "zmq") // the folder of the test is too long for a socket
				require.NoError(t, err)
				t.Cleanup(func() { _ = os.RemoveAll(folder) })
				address = "ipc://" + filepath.Join(folder, "s")
			}
			return address, "s." + map[bool]string{true: "connect", false: "bind"}[binds] + "('" + address + "')\n"
		}
		t.Run(name+" source", func(t *testing.T) {
			address, opposite := place(t)
			done := libzmq(t, "PUSH", opposite+"for n in 0, 255, 256, 300000: s.send(b'x' * n)\ns.send_multipart([b'first', b'second']); s.send(b'last')")
			graph, heard := source(t, client(address, binds))
			eventually(t, func() bool { return len(graph.Records()) == 6 })
			done()
			require.Equal(t, slices.Concat(payloads, []string{"first", "last"}), graph.Records())
			require.Contains(t, heard.Warnings()[0].Text, "several frames")
		})
		t.Run(name+" sink", func(t *testing.T) {
			address, opposite := place(t)
			output := libzmq(t, "PULL", opposite+"print([len(s.recv()) for _ in range(4)])")
			s, _ := sink(t, client(address, binds))
			left := payloads
			eventually(t, func() bool { left = publish(t, s, left...); return len(left) == 0 })
			require.Equal(t, "[0, 255, 256, 300000]\n", output())
		})
	}
}

func TestAnotherTypeOfSocketIsNamed(t *testing.T) {
	address, _ := servertest.Address(t)
	libzmq(t, "PUB", "s.bind('tcp://"+address+"'); import signal; signal.pause()")
	graph, _ := source(t, client("tcp://"+address, false))
	eventually(t, func() bool {
		err := graph.State()
		return err != nil && strings.Contains(err.Error(), "it is no PUSH socket")
	})
}

// joins connects a PULL socket that reads only when the test does.
func joins(t *testing.T, s *pusher) *peer {
	before := len(s.present())
	p, err := s.dial(t.Context(), pull)
	require.NoError(t, err)
	t.Cleanup(p.cut)
	eventually(t, func() bool { return len(s.present()) > before })
	return p
}

func TestPeersGetTheirTurnAndNobodyGetsNothing(t *testing.T) {
	address, _ := servertest.Address(t)
	s, _ := sink(t, client("tcp://"+address, true))
	first, second := joins(t, s), joins(t, s)
	require.Empty(t, append(publish(t, s, "a", "b", "c"), publish(t, s, "d")...))
	for p, want := range map[*peer]string{first: "ac", second: "bd"} {
		for _, letter := range want {
			body, _, err := p.message()
			require.NoError(t, err)
			require.Equal(t, string(letter), string(body))
		}
		p.cut()
	}
	eventually(t, func() bool { return len(s.present()) == 0 })
	require.Equal(t, []string{"e"}, publish(t, s, "e"))
}

func TestAPeerThatStopsReadingIsDroppedOnlyForOthers(t *testing.T) {
	address, _ := servertest.Address(t)
	s, heard := sink(t, client("tcp://"+address, true))
	s.stall = 20 * time.Millisecond
	joins(t, s)
	left := make(chan []string)
	go func() { left <- publish(t, s, slices.Repeat([]string{strings.Repeat("x", 1<<20)}, 64)...) }()
	eventually(t, func() bool { return len(heard.Warnings()) > 0 })
	require.Empty(t, heard.Gaps())
	other, err := s.dial(t.Context(), pull)
	require.NoError(t, err)
	defer other.cut()
	require.NotEmpty(t, <-left)
	require.Len(t, heard.Gaps(), 1)
	require.Empty(t, publish(t, s, "a"))
	body, _, err := other.message()
	require.NoError(t, err)
	require.Equal(t, "a", string(body))
}

func TestHalfAMessageIsAGapAndOthersGoOn(t *testing.T) {
	address, _ := servertest.Address(t)
	graph, heard := source(t, client("tcp://"+address, true))
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer conn.Close()
	_, err = io.WriteString(conn, zeromqtest.Greeting(push)+"\x00\x01a\x00\x09half")
	require.NoError(t, errors.Join(err, conn.(*net.TCPConn).CloseWrite()))
	eventually(t, func() bool { return len(heard.Gaps()) == 1 })
	require.NoError(t, zeromqtest.Push(address, "b"))
	eventually(t, func() bool { return slices.Equal(graph.Records(), []string{"a", "b"}) })
}

func TestOnlyADeadSocketFileIsReplaced(t *testing.T) {
	t.Chdir(t.TempDir())
	s := socket{network: "unix", address: "s"}
	listener, err := s.listen(t.Context())
	require.NoError(t, err)
	_, err = s.listen(t.Context())
	require.Error(t, err)
	listener.(*net.UnixListener).SetUnlinkOnClose(false)
	require.NoError(t, listener.Close())
	listener, err = s.listen(t.Context())
	require.NoError(t, errors.Join(err, listener.Close(), os.WriteFile("s", nil, 0o600)))
	_, err = s.listen(t.Context())
	require.Error(t, err)
	require.FileExists(t, "s")
}

func FuzzFrames(f *testing.F) {
	f.Add([]byte(zeromqtest.Greeting(push)[64:] + "\x01\x01a\x02\x00\x00\x00\x00\x00\x00\x00\x01b"))
	f.Fuzz(func(t *testing.T, stream []byte) {
		for in := (frames{from: bufio.NewReader(bytes.NewReader(stream))}); ; {
			flags, body, err := in.next()
			if err != nil {
				return
			}
			socketType(body)
			again := frames{from: bufio.NewReader(bytes.NewReader(appendFrame(nil, flags&^flagLong, body)))}
			_, same, err := again.next()
			require.NoError(t, err)
			require.Equal(t, string(body), string(same))
		}
	})
}
