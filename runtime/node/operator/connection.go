package operator

import (
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/metric"
	"nervix/generated/revision"
)

// Connection measures the link to an external system.
type Connection struct {
	ready    prometheus.Gauge
	failures prometheus.Counter
	// Neither is set before the first report.
	works, fails bool
	// siblings are those of all partitions of the step on this cluster node, which share the gauge.
	siblings []*Connection
}

// connections guards the reports and siblings of all. They change seldom.
var connections sync.Mutex

// NewConnection looks up the metrics of a step.
func NewConnection(env *Environment, identity revision.Identity) *Connection {
	labels := metric.TargetLabels{Domain: env.Revision.Domain, TargetKind: identity.Kind.String(), Target: identity.Name}
	return &Connection{ready: env.Metrics.ConnectionReady.With(labels), failures: env.Metrics.ConnectionFailuresTotal.With(labels)}
}

// Report shows whether the link works, which a nil error says. It does nothing for a nil Connection.
func (c *Connection) Report(err error) {
	if c == nil {
		return
	}
	connections.Lock()
	defer connections.Unlock()
	if c.works, c.fails = err == nil, err != nil; c.fails {
		c.failures.Inc()
	}
	c.show()
}

// show lets no partition hide the failure of another. The caller holds the lock.
func (c *Connection) show() {
	works, fails := c.works, c.fails
	for _, other := range c.siblings {
		works, fails = works || other.works, fails || other.fails
	}
	if works && !fails {
		c.ready.Set(1)
	} else {
		c.ready.Set(0)
	}
}

// ShareGauge makes the connections of all partitions of a step show their readiness together.
func ShareGauge(siblings []*Connection) {
	connections.Lock()
	defer connections.Unlock()
	for _, c := range siblings {
		c.siblings = siblings
	}
	siblings[0].show()
}
