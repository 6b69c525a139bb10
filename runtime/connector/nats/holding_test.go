package nats

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

// What a subscription has queued counts until it is admitted, and so does what a hold buffers.
func TestPendingMessagesAreHeld(t *testing.T) {
	s := broker(t, -1, t.TempDir())
	conn := connect(t, s)
	for name, held := range map[string]bool{"blocked": false, "held": true} {
		t.Run(name, func(t *testing.T) {
			holdings, graph := &connectortest.Holdings{}, &connectortest.Graph{}
			end := run(t, open(t, s.ClientURL(), connector.SourceConfig{Holding: holdings.Watch, Quiesce: buffering}, 1), graph)
			var release func()
			if held {
				release = graph.Hold()
			} else {
				release = graph.Block()
			}
			records := make([]string, 3000)
			for i := range records {
				records[i] = "0123456789"
			}
			publish(t, conn, records...)
			// A message that still waits in the inbox also counts its subject and 64 bytes.
			eventually(t, func() bool {
				bytes := holdings.Bytes()
				return bytes == 30_000 || !held && bytes > 30_000 && (bytes-30_000)%66 == 0
			})
			release()
			eventually(t, func() bool { return len(graph.Records()) == len(records) })
			publish(t, conn, "more")
			eventually(t, func() bool { return len(graph.Records()) == len(records)+1 && holdings.Bytes() <= 4 })
			end()
			require.Zero(t, holdings.Watched())
		})
	}
}
