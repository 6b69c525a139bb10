package lookup

import (
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/node/operator"
	"nervix/runtime/watermark"
)

// counts are what a lookup shows.
type counts struct {
	asked, hits, missing                   count
	waiting, unsent, cacheKeys, cacheBytes atomic.Int64
}

// count is one of this task, and the series that the partitions of its step share.
type count struct {
	own    atomic.Int64
	series prometheus.Counter
}

func (c *count) add(more int) {
	c.own.Add(int64(more))
	c.series.Add(float64(more))
}

func (c *counts) open(env *operator.Environment, step revision.Identity) {
	labels := metric.TargetLabels{Domain: env.Revision.Domain, TargetKind: step.Kind.String(), Target: step.Name}
	c.asked.series, c.hits.series = env.Metrics.LookupKeysTotal.With(labels), env.Metrics.LookupCacheHitsTotal.With(labels)
	c.missing.series = env.Metrics.MissingRowsTotal.With(labels)
}

func (l *Lookup) showCache() {
	if l.cache != nil {
		l.counts.cacheKeys.Store(int64(len(l.cache.queue)))
		l.counts.cacheBytes.Store(l.cache.bytes)
		l.account.Set(l.cache.bytes)
	}
}

// Standing implements operator.Joining.
func (l *Lookup) Standing() operator.JoinStanding {
	c := &l.counts
	return operator.JoinStanding{
		Missing: c.missing.own.Load(), Waiting: c.waiting.Load(), Times: [2]int64{watermark.None, watermark.None}, CaughtUp: watermark.None,
		Unsent: c.unsent.Load(), Readiness: l.link.status.Load(), Lookup: &message.LookupReading{
			Asked: uint64(c.asked.own.Load()), Hits: uint64(c.hits.own.Load()), CacheKeys: uint64(c.cacheKeys.Load()), CacheBytes: uint64(c.cacheBytes.Load()),
		},
	}
}

// Connection implements operator.External.
func (l *Lookup) Connection() *operator.Connection { return l.link.gauge }

// Describe has nothing to add: Standing tells why rows wait.
func (l *Lookup) Describe(*message.Activity) {}
