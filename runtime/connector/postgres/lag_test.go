package postgres

import (
	"nervix/generated/message"
	"nervix/runtime/connector/connectortest"
)

func (r *rig) lags() {
	r.sql("CREATE TABLE %busy (n int)")
	groups := 0
	r.decide = func([]change) fate { // stalls within the transaction
		groups++
		if groups == 1 {
			return safe
		}
		return stalls
	}
	r.stream()
	r.fill(30000)
	for _, least := range []uint64{2 << 20, 5 << 20} {
		r.await("the lag to grow", func() bool {
			lag := r.config.Notices.Lag()
			return lag != nil && lag.Amount > least
		})
		r.sql("INSERT INTO %busy SELECT generate_series(1, 50000)")
	}
	r.stop()
	r.decide = func([]change) fate { return safe }
	r.start()
	connectortest.AwaitLag(r.t, r.config.Notices, 0, message.LagUnitBytes)
}
