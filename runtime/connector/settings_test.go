package connector

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/clientconfig"
	"nervix/generated/revision"
)

func TestSettingsAreReadByTheirKinds(t *testing.T) {
	read := func(into clientconfig.Struct, pairs ...string) error {
		client := &revision.Client{Name: "c"}
		for i := 0; i < len(pairs); i += 2 {
			client.Settings = append(client.Settings, revision.Setting{Key: pairs[i], Value: pairs[i+1]})
		}
		return SettingsOf(client).ReadFor(clientconfig.Ingestor, into)
	}
	mqtt, s3, poll := clientconfig.MQTT{}, clientconfig.S3{}, clientconfig.HTTP{}
	require.NoError(t, read(&mqtt, "addr", "a", "ADDR", " b ", "read_retained", "1", "protocol_version", "4", "keep_alive_seconds", " "))
	require.Equal(t, clientconfig.MQTT{Addr: "b", ReadRetained: true, ProtocolVersion: "3.1.1", KeepAlive: 30 * time.Second}, mqtt)
	require.NoError(t, read(&s3, "S3.Path-Style-Access", "FALSE", "timeout_ms", "+7"))
	require.Equal(t, []any{new(false), 7 * time.Millisecond}, []any{s3.PathStyleAccess, s3.Timeout})
	require.NoError(t, read(&poll, "endpoint", "e", "body", " b ", "batch_format", "only an emitter reads this"))
	require.Equal(t, " b ", poll.Body)
	for want, wrong := range map[string][]string{
		"client 'c' needs the setting 'addr'":                                             {"addr", " "},
		"client 'c': setting 'read_retained' must be true or false":                       {"addr", "a", "read_retained", "yes"},
		"client 'c': setting 'protocol_version' must be 5 or 3.1.1":                       {"addr", "a", "protocol_version", "3"},
		"client 'c': setting 'keep_alive_seconds' must be a whole number from 1 to 65535": {"addr", "a", "keep_alive_seconds", "65536"},
	} {
		require.EqualError(t, read(&mqtt, wrong...), want)
	}
}
