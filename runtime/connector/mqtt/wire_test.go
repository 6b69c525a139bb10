package mqtt

import (
	"bufio"
	"bytes"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/store/content"
)

// answering listens, and answers each CONNECT by its version.
func answering(t *testing.T, answer func(version) string) *dialer {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	var serving sync.WaitGroup
	serving.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			if p, err := readPacket(bufio.NewReader(conn)); err == nil && string(p.text()) == "MQTT" {
				_, _ = io.WriteString(conn, answer(version(p.number(1))))
			}
			_ = conn.Close()
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		serving.Wait()
	})
	d, err := newDialer(client("addr", listener.Addr().String()), nil)
	require.NoError(t, err)
	return d
}

// Mosquitto cannot be told to speak only the older version.
func TestAnOlderBrokerGetsItsVersion(t *testing.T) {
	for _, refused := range []string{"\x20\x02\x00\x01", "\x20\x03\x00\x84\x00", ""} {
		c, err := answering(t, func(v version) string {
			return map[version]string{version5: refused, version311: "\x20\x02\x00\x00"}[v]
		}).dial(t.Context(), session{})
		require.NoError(t, err)
		require.Equal(t, version311, c.version)
		_ = c.close(nil)
	}
}

func TestAnotherProtocolIsNamed(t *testing.T) {
	for _, answer := range []string{
		"HTTP/1.1 400 Bad Request\r\n", "\x20\xff\xff\xff\xff\x01", "\x20\x00", "\x20\x04\x00\x00\x01\x7f", "\x20\x05\x00\x00\x02\x27\x00", "\x20\x03\x00\x00\x09",
	} {
		_, err := answering(t, func(version) string { return answer }).dial(t.Context(), session{})
		require.ErrorIs(t, err, failure.CodeBrokerProtocol, "%q", answer)
	}
}

func TestPublishSizeIsThatOfThePacket(t *testing.T) {
	for _, v := range []version{version311, version5} {
		for _, around := range []int{10, 127, 16383, 2097151} {
			for length := around - 10; length <= around; length++ {
				payload := bytes.Repeat([]byte{'x'}, length)
				written := v.appendPublish(nil, "t", 1, false, 7, payload)
				_, size := v.publishSize("t", 1, payload)
				require.Len(t, written, size)
			}
		}
	}
}

func TestFiltersMatchAsTheStandardSays(t *testing.T) {
	for filter, topics := range map[string]map[string]bool{
		"a/#":   {"a": true, "a/b/c": true, "ab": false, "b/a": false},
		"a/+":   {"a": false, "a/": true, "a/b": true, "a/b/c": false},
		"+/+/c": {"//c": true, "a/b/c": true, "a/b/d": false, "a/c": false},
		"a":     {"a": true, "A": false, "a/": false},
	} {
		for topic, fits := range topics {
			require.Equal(t, fits, matches(filter, []byte(topic)), "%s and %s", filter, topic)
		}
	}
}

func TestTopicsThatMQTTForbids(t *testing.T) {
	for _, filter := range []string{"a/#/b", "a+", "a/b#", "a\x00", "\xff"} {
		_, err := openSource(t.Context(), connector.SourceConfig{Client: client("addr", "127.0.0.1"), Source: durable(filter, 1)})
		require.ErrorIs(t, err, failure.CodeInvalidTopic, "%q", filter)
	}
	d := answering(t, func(version) string { return "" })
	outcome := emit(t, client("addr", d.address), "a/+", 0, patience)("x")[0]
	require.ErrorIs(t, outcome, failure.CodeInvalidTopic)
	require.False(t, connector.IsRecordError(outcome), "no row is to blame for the TOPIC of its emitter")
}

func TestSettings(t *testing.T) {
	for address, want := range map[string]string{"h": "h:1883", " MQTTS://h/ ": "h:8883", "mqtt://u:p@[::1]:7": "[::1]:7"} {
		d, err := newDialer(client("ADDR", address), nil)
		require.NoError(t, err)
		require.Equal(t, want, d.address)
	}
	for _, wrong := range [][2]string{
		{"addr", "ws://u:sesame@h"},
		{"addr", "mqtt://u:sesame%@h"},
		{"addr", "mqtt://u:1/sesame@h"},
		{"addr", "mqtt://u:1#sesame@h"},
		{"addr", "mqtt://u:1?sesame@h"},
		{"read_retained", "sesame"},
		{"protocol_version", "3"},
		{"keep_alive_seconds", "0"},
		{"max_packet_bytes", "1MB"},
		{"client_id", "a\nb"},
	} {
		_, err := newDialer(client("addr", "h", wrong[0], wrong[1]), nil)
		require.ErrorIs(t, err, failure.CodeConnectorSetting)
		require.ErrorContains(t, err, "setting '"+wrong[0]+"'")
		require.NotContains(t, err.Error(), "sesame")
	}
	_, err := openSource(t.Context(), connector.SourceConfig{Client: client("addr", "h", "client_id", "one"), Source: durable("t", 2)})
	require.ErrorContains(t, err, "must contain {{instance}}")
}

func TestTheInstanceOutlastsOtherTemplates(t *testing.T) {
	c, err := connector.Instantiate(client("addr", "h", "Client_ID", "n-{{instance}}"), content.Files{})
	require.NoError(t, err)
	require.Equal(t, "n-2", numbered(c.Settings[1].Value, 2))
	_, err = connector.Instantiate(client("addr", "h-{{instance}}"), content.Files{})
	require.ErrorIs(t, err, failure.CodeClientTemplate)
}

func TestParametersOfAnAddressActAsSettings(t *testing.T) {
	notices := new(connectortest.Heard).Notices()
	d, err := newDialer(client("addr", "mqtt://h:1?keep_alive=7&clientId=query&clean=sesame&tls_ca_file=/x", "client_id", "config"), notices)
	require.NoError(t, err)
	require.Equal(t, []any{"h:1", 7 * time.Second, "config", true}, []any{d.address, d.keepAlive, d.clientID, d.tls == nil})
	require.Equal(t, "the address of client 'c' has parameters without effect: 'clean', 'tls_ca_file'", connectortest.Standing(notices, "address"))
}

func FuzzCoveringFiltersFitTheirTopic(f *testing.F) {
	for _, topic := range []string{"a", "a/b/c", "/", "a//", "1/2/3/4/5/6/7/8"} {
		f.Add(topic)
	}
	f.Fuzz(func(t *testing.T, topic string) {
		if topicFault(topic) != "" {
			return
		}
		filters := covering(topic)
		require.Contains(t, filters, "#")
		require.Equal(t, strings.Count(topic, "/") < coveredLevels, slices.Contains(filters, topic))
		for _, filter := range filters {
			require.True(t, matches(filter, []byte(topic)), filter)
		}
	})
}

func FuzzPropertiesAreReadOrRefused(f *testing.F) {
	f.Add([]byte("\x0b\x81\x01\x26\x00\x01a\x00\x00\x11\x00\x00\x00\x08"))
	f.Add([]byte("\x0b\x81"))
	f.Fuzz(func(t *testing.T, properties []byte) {
		if err := eachNumber(properties, func(byte, uint64) {}); err != nil {
			require.ErrorIs(t, err, failure.CodeBrokerProtocol)
		}
	})
}
