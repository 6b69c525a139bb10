package postgres

import (
	"nervix/generated/message"
	"nervix/runtime/connector/connectortest"
)

func (r *rig) lags() {
	r.sql("CREATE TABLE %busy (n int)")
	r.decide = func([]change) fate { return stalls }
	r.stream()
	r.fill(1)
	for _, least := range []uint64{2 << 20, 4 << 20} {
		r.sql("INSERT INTO %busy SELECT generate_series(1, 50000)")
		r.await("the lag to grow", func() bool {
			lag := r.config.Notices.Lag()
			return lag != nil && lag.Amount > least
		})
	}
	r.stop()
	r.decide = func([]change) fate { return safe }
	r.start()
	connectortest.AwaitLag(r.t, r.config.Notices, 0, message.LagUnitBytes)
}
