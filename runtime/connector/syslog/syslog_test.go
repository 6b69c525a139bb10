package syslog

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/net/certificate/certificatetest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// cut returns the messages of a stream, with ! for one that is too large, and then why it has ended.
func cut(from io.Reader, how framing) (all []string) {
	for f := (frames{from: from, framing: how, largest: 8}); ; {
		switch message, err := f.next(); {
		case errors.Is(err, errOversize):
			all = append(all, "!")
		case err != nil:
			return append(all, err.Error())
		case len(message) > 0:
			all = append(all, string(message))
		}
	}
}

func TestFrames(t *testing.T) {
	for _, c := range []struct {
		stream string
		how    framing
		want   string
	}{
		{"3 a\nb2 cd", detected, "a\nb|cd|EOF"},
		{"<1>a\r\n\n<2>b\x00<3>last", detected, "<1>a|<2>b|<3>last|EOF"},
		{"2 ab\n<1>c\n1 d", detected, "ab|<1>c|d|EOF"},
		{"2026-1\n0 a\n12345678", detected, "2026-1|0 a|12345678|EOF"},
		{"9 123456789<1>123456\n12345678\r\n1 a", detected, "!|!|12345678|a|EOF"},
		{strings.Repeat("x", 100_000) + "\na\n", detected, "!|a|EOF"},
		{"9999999999 a", detected, "!|EOF"},
		{"<1>a\n404 no\n<1>b\n4 <1>c", detected, "<1>a|404 no|<1>b|<1>c|EOF"},
		{"1767605400 \n<1>a\n", detected, "!|<1>a|EOF"},
		{"5 ab", detected, errCut.Error()},
		{"404 no\n", delimited, "404 no|EOF"},
		{"1 a\n1 b<1>c\n", counted, "a|b|" + errNoCount.Error()},
		{"\x16\x03\x01", detected, errWantsTLS.Error()},
	} {
		require.Equal(t, c.want, strings.Join(cut(strings.NewReader(c.stream), c.how), "|"))
	}
	broken := io.MultiReader(strings.NewReader("a\nhalf"), iotest.ErrReader(net.ErrClosed))
	require.Equal(t, []string{"a", errCut.Error()}, cut(broken, detected))
}

func FuzzFramesDoNotDependOnReads(f *testing.F) {
	f.Add([]byte("3 a\nb<1>a\r\n9 123456789123456789\r\n2 a"), uint8(0))
	f.Add([]byte("12345678\r\r\r\n"), uint8(2))
	f.Fuzz(func(t *testing.T, stream []byte, how uint8) {
		require.Equal(t, cut(bytes.NewReader(stream), framing(how%3)), cut(iotest.OneByteReader(bytes.NewReader(stream)), framing(how%3)))
	})
}

func client(protocol, address string, settings ...string) *revision.Client {
	c := &revision.Client{Name: "c"}
	for all := append([]string{"protocol", protocol, "addr", address}, settings...); len(all) > 0; all = all[2:] {
		c.Settings = append(c.Settings, revision.Setting{Key: all[0], Value: all[1]})
	}
	return c
}

// free returns an address for a protocol. The claim of servertest holds the port of UDP on 127.0.0.1.
func free(t *testing.T, protocol string) string {
	address, port := servertest.Address(t)
	if protocol != "udp" {
		return address
	}
	probe, err := net.ListenPacket("udp", "127.0.0.2:"+port)
	if err != nil {
		t.Skip("this machine has only one loopback address")
	}
	require.NoError(t, probe.Close())
	return "127.0.0.2:" + port
}

type listening struct {
	*connectortest.Graph
	heard   connectortest.Heard
	dropped atomic.Int64
	stop    func()
}

func listen(t *testing.T, c *revision.Client) *listening {
	l := &listening{Graph: &connectortest.Graph{}}
	source, err := OpenSource(t.Context(), connector.SourceConfig{
		Ingestor: "i", Client: c, Source: &revision.SyslogSource{}, Delivery: revision.Delivery{Mode: revision.AckModeNoAck}, Notices: l.heard.Notices(),
		Backlog: &connector.Backlog{Dropped: func(records int, _ connector.DropReason) { l.dropped.Add(int64(records)) }},
	})
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = source.Run(ctx, l.Graph)
	}()
	l.stop = func() {
		cancel()
		<-ended
	}
	t.Cleanup(l.stop)
	<-source.Ready()
	return l
}

func await(t *testing.T, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, connectortest.Patience, 2*time.Millisecond)
}

func (l *listening) expect(t *testing.T, records ...string) {
	t.Helper()
	await(t, func() bool { return len(l.Records()) >= len(records) })
	require.Equal(t, records, l.Records())
}

func sender(t *testing.T, c *revision.Client, heard *connectortest.Heard) func(...string) []error {
	s, err := OpenSink(t.Context(), connector.SinkConfig{Emitter: "e", Client: c, Sink: &revision.SyslogSink{}, Notices: heard.Notices()})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, s.Close(context.Background())) })
	return func(payloads ...string) []error {
		messages, outcomes := make([]connector.Message, len(payloads)), make([]error, len(payloads))
		for i, payload := range payloads {
			messages[i].Payload = []byte(payload)
		}
		s.Publish(t.Context(), messages, outcomes)
		return outcomes
	}
}

func TestLoggerIsUnderstood(t *testing.T) {
	logger := servertest.Find(t, "logger")
	for protocol, ways := range map[string][][]string{"udp": {{"-d"}}, "tcp": {{"-T"}, {"-T", "--octet-count"}}} {
		for _, way := range ways {
			address := free(t, protocol)
			l := listen(t, client(protocol, address))
			host, port, _ := net.SplitHostPort(address)
			output, err := exec.Command(logger, append(way, "--rfc5424=notime,nohost,notq", "-n", host, "-P", port, "-t", "app", "1 a")...).CombinedOutput()
			require.NoError(t, err, "%s", output)
			l.expect(t, "<13>1 - - app - - - 1 a")
			require.Regexp(t, `^127\.0\.0\.\d:\d+$`, l.Topics()[0])
		}
	}
}

func TestDatagramsAreTakenOrCounted(t *testing.T) {
	address := free(t, "udp")
	var heard connectortest.Heard
	send := sender(t, client("udp", address), &heard)
	require.ErrorIs(t, errors.Join(send("a", "b", "c")...), failure.CodeSinkUnavailable)
	require.NotEmpty(t, heard.Gaps())

	l := listen(t, client("udp", address, "max_message_size", "4"))
	outcomes := send("a\nb\n", "12345", strings.Repeat("x", largestDatagram+1), "c")
	require.ErrorIs(t, outcomes[2], failure.CodeMessageTooLarge)
	l.expect(t, "a\nb", "c")
	require.EqualValues(t, 1, l.dropped.Load())
}

func TestALineFeedFailsItsRecordWhereItWouldEndTheMessage(t *testing.T) {
	c := client("tcp", free(t, "tcp"), "framing", "non-transparent")
	l := listen(t, c)
	outcomes := sender(t, c, new(connectortest.Heard))("1 a", "b\nc", "d")
	require.True(t, connector.IsRecordError(outcomes[1]))
	l.expect(t, "1 a", "d")
}

func TestAListenerThatEndsReadsWhatWasSent(t *testing.T) {
	address := free(t, "tcp")
	l := listen(t, client("tcp", address))
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Write([]byte("a\n"))
	require.NoError(t, err)
	l.expect(t, "a")
	_, err = conn.Write([]byte("b\nhalf"))
	require.NoError(t, err)
	l.stop()
	require.Len(t, l.heard.Gaps(), 1)
	require.EqualValues(t, 1, l.heard.Gaps()[0].Records, "b was read, and only the half is missing")
}

func TestAResetIsToldBeforeTheNextRecord(t *testing.T) {
	receiver, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer receiver.Close()
	var heard connectortest.Heard
	require.NoError(t, sender(t, client("tcp", receiver.Addr().String()), &heard)("unread")[0])
	conn, err := receiver.Accept()
	require.NoError(t, err)
	require.NoError(t, errors.Join(conn.(*net.TCPConn).SetLinger(0), conn.Close()))
	await(t, func() bool { return len(heard.Gaps()) == 1 })
}

func TestATakenPortIsTriedAgain(t *testing.T) {
	c := client("tcp", free(t, "tcp"))
	first, second := listen(t, c), listen(t, c)
	require.ErrorContains(t, second.State(), "address already in use")
	first.stop()
	await(t, func() bool { return second.State() == nil })
}

func TestAnAuthorityMakesCertificatesOfSendersObligatory(t *testing.T) {
	authority, err := certificatetest.NewAuthority()
	require.NoError(t, err)
	bundle, err := authority.Issue("127.0.0.1")
	require.NoError(t, err)
	files, address := t.TempDir(), free(t, "tcp")
	require.NoError(t, bundle.Write(files))
	both := client("tls", address, "tls_ca_file", files+"/ca.crt", "tls_cert_file", files+"/tls.crt", "tls_key_file", files+"/tls.key")
	l := listen(t, both)
	send := sender(t, client("tls", address, "tls_ca_file", files+"/ca.crt"), new(connectortest.Heard))
	await(t, func() bool { return send("unknown")[0] != nil && len(l.heard.Warnings()) > 0 })
	require.NoError(t, sender(t, both, new(connectortest.Heard))("known")[0])
	l.expect(t, "known")

	renewed, err := authority.Issue("127.0.0.1", "renewed.test")
	require.NoError(t, err)
	require.NoError(t, renewed.Write(files))
	trusting, err := authority.Client()
	require.NoError(t, err)
	trusting.ServerName = "renewed.test"
	require.Eventually(t, func() bool {
		conn, err := tls.Dial("tcp", address, trusting)
		return err == nil && conn.Close() == nil
	}, connectortest.Patience, 100*time.Millisecond)

	require.ErrorIs(t, CheckSource(client("tls", address), false), failure.CodeConnectorSettingMissing)
	require.ErrorContains(t, CheckSink(client("tcp", address, "tls_ca_file", "a"), false), "must be tls")
}
