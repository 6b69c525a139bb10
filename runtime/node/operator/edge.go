package operator

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/summary"
)

// Edge measures the records that a step receives from, or sends to, one relay. Its metric handles
// are looked up once.
type Edge struct {
	messages prometheus.Counter
	batches  prometheus.Counter
	bytes    prometheus.Counter
	perBatch prometheus.Observer
	latency  *metric.Tally

	// flow is what DESCRIBE shows. It outlives the node, and all its edges of one direction to one
	// relay share it.
	flow *summary.Flow
	// unread tells of a replay, whose measurements nobody sees.
	unread bool
}

// NewEdge looks up the metrics of one direction. The relay is metric.None for an external system.
func NewEdge(env *Environment, identity revision.Identity, relay string, sent bool) *Edge {
	direction := "received"
	if sent {
		direction = "sent"
	}
	labels := metric.NodeLabels{
		Domain: env.Revision.Domain, TargetKind: identity.Kind.String(), Target: identity.Name,
		PhysicalNodeID: env.Host, Direction: direction, Relay: relay, PeerKind: metric.None, Peer: metric.None,
	}
	if relay != metric.None {
		labels.PeerKind, labels.Peer = revision.NodeKindRelay.String(), relay
	}
	e := &Edge{flow: env.flow(identity, relay, sent), unread: env.Replayed}
	e.messages = env.Metrics.MessagesTotal.With(labels)
	e.bytes = env.Metrics.BytesTotal.With(labels)
	if relay != metric.None || sent {
		e.batches = env.Metrics.BatchesTotal.With(labels)
		e.perBatch = env.Metrics.MessagesPerBatch.With(labels)
		e.latency = env.Metrics.DeliveryLatencySeconds.With(labels)
	}
	return e
}

// Count measures a batch that the step sends or has received.
func (e *Edge) Count(b *batch.Batch) {
	if b.Size == 0 {
		b.Size = columnar.Bytes(b.Columns)
	}
	e.Pass(b.High, int(b.Size))
}

// Pass measures records that are in no batch. It gets the time of each record, and the bytes of all.
func (e *Edge) Pass(times []int64, bytes int) {
	if len(times) == 0 || e.unread {
		return
	}
	now := time.Now().UnixNano()
	var delays summary.Delays
	delays.Measure(times, now, e.latency.Bounds())
	e.messages.Add(float64(len(times)))
	e.bytes.Add(float64(bytes))
	e.batches.Inc()
	e.perBatch.Observe(float64(len(times)))
	e.latency.Add(delays.Counts[:], delays.Sum)
	e.flow.Pass(summary.Passage{Records: len(times), Bytes: bytes, Wall: now, Delays: &delays})
}

// Arrive measures payloads that are not decoded yet.
func (e *Edge) Arrive(records, bytes int) {
	if records == 0 {
		return
	}
	e.messages.Add(float64(records))
	e.bytes.Add(float64(bytes))
	e.flow.Count(records, bytes, time.Now().UnixNano())
}
