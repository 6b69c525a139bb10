package lake

import (
	"testing"
	"time"

	"nervix/generated/message"
	"nervix/runtime/connector/connectortest"
)

func TestTheLagOfFilesGrowsWhileTheReaderWaits(t *testing.T) {
	t.Parallel()
	r := newReading(t, "FOLDER")
	r.plan.Every = int64(50 * time.Millisecond)
	r.put("a", "1")
	r.start()
	connectortest.AwaitLag(t, r.config.Notices, 0, message.LagUnitFiles)
	release := r.graph.Block()
	r.put("b", "2")
	r.until("backpressure", func() bool { return r.graph.Attempts() > 1 })
	for _, name := range []string{"c", "d", "_SUCCESS"} {
		r.put(name, "3")
	}
	connectortest.AwaitLag(t, r.config.Notices, 3, message.LagUnitFiles)
	release()
	connectortest.AwaitLag(t, r.config.Notices, 0, message.LagUnitFiles)
}
