package connectortest

import (
	"fmt"
	"testing"

	"nervix/generated/driver"
	"nervix/generated/message"
	"nervix/runtime/connector"
)

// countingLag are the sources whose lag is a number of records.
var countingLag = []string{driver.Kafka, driver.JetStream, driver.RedisStream}

// AwaitLag waits until a source shows this lag.
func AwaitLag(t *testing.T, notices *connector.Notices, amount uint64, unit message.LagUnit) {
	t.Helper()
	eventually(t, fmt.Sprint("a lag of ", amount, " ", unit), func() bool {
		lag := notices.Lag()
		return lag != nil && lag.Amount == amount && lag.Unit == unit
	})
}

// lags expects the lag to grow while the graph takes nothing, and to count once for all instances.
func (s *sourceTest) lags(obstruct func() (release func())) {
	s.instances = 2
	release := obstruct()
	s.start()
	for _, total := range []uint64{20, 40} {
		s.send(numbers(20)...)
		AwaitLag(s.t, s.config.Notices, total, message.LagUnitRecords)
	}
	release()
	AwaitLag(s.t, s.config.Notices, 0, message.LagUnitRecords)
	s.server().Stop()
	eventually(s.t, "an unknown lag", func() bool { return s.config.Notices.Lag() == nil })
	s.server().Start()
}
