package nats

import (
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
)

// recorded is a socket that has a text to read.
type recorded struct {
	net.Conn
	from io.Reader
}

func (r recorded) Read(to []byte) (int, error) { return r.from.Read(to) }

func TestFramesTakeMessagesUntilSomethingIsUnknown(t *testing.T) {
	const (
		control = "INFO {\"a\":\"MSG \"}\r\n+OK\r\nPING\r\n-ERR 'x'\r\n"
		later   = "MSG later 1 1\r\nx\r\n"
	)
	known := control + "MSG a.b 1 7\r\nPING\r\n.\r\nMSG a 1 reply.7 0\r\n\r\nPONG\r\nHMSG h 1 18 20\r\nNATS/1.0\r\nK: v\r\n\r\nhi\r\n" +
		strings.Repeat("MSG many 1 1000\r\n"+strings.Repeat("m", 1000)+"\r\n", 300)
	want := "a.b map[] PING\r\n.|a map[] |h map[K:[v]] hi|" + strings.Repeat("many map[] "+strings.Repeat("m", 1000)+"|", 300)
	for _, unknown := range []string{
		"", "\x16\x03\x03", "\x16\x03\x03" + later, "msg a 1 1\r\nx\r\n" + later, "MSG a 1 x\r\n" + later, "MSG a 1 -1\r\n" + later, "MSG a 1\r\nx\r\n" + later,
		"MSG a 1 1\r\nxy\r\n" + later, "HMSG a 1 3 2\r\nxx\r\n" + later, "HMSG a 1 2 2\r\nxx\r\n" + later, "MSG a 1 9223372036854775807\r\n" + later,
		fmt.Sprintf("MSG a 1 %d\r\n%s\r\n", frameBytes, make([]byte, frameBytes)) + later, "INFO " + strings.Repeat(" ", frameBytes) + "\r\n" + later,
	} {
		for i, cut := range []func(io.Reader) io.Reader{iotest.DataErrReader, iotest.HalfReader, iotest.OneByteReader} {
			if i == 2 && len(unknown) > frameBytes {
				continue
			}
			var taken strings.Builder
			socket := newFrames(recorded{from: cut(strings.NewReader(known + unknown))}, func(subject []byte, header nats.Header, payload []byte) {
				fmt.Fprintf(&taken, "%s %v %s|", subject, header, payload)
			})
			passed, err := io.ReadAll(socket)
			require.NoError(t, err)
			require.Equal(t, control+"PONG\r\n"+unknown, string(passed), "%.40q", unknown)
			require.Equal(t, want, taken.String(), "%.40q", unknown)
		}
	}
}
