package join

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
)

// gauges are what a join shows. Its partitions share their series, so each adds what has changed for it.
type gauges struct {
	labels        metric.TargetLabels
	missing, late prometheus.Counter
	buffer        prometheus.Gauge
	awaited       prometheus.Gauge // nil while no source is
	// added is what the series have got of this task.
	added operator.JoinStanding
	// limit is that of the buffer in an environment.
	limit int64
	in    *operator.Environment

	// notices warn of late rows until the time calm.
	notices *connector.Notices
	calm    int64

	mu       sync.Mutex
	standing operator.JoinStanding
}

func (g *gauges) open(env *operator.Environment, step revision.Identity) {
	g.labels = metric.TargetLabels{Domain: env.Revision.Domain, TargetKind: step.Kind.String(), Target: step.Name}
	g.missing, g.late, g.buffer = env.Metrics.MissingRowsTotal.With(g.labels), env.Metrics.LateRowsTotal.With(g.labels), env.Metrics.JoinBufferBytes.With(g.labels)
	g.standing = operator.JoinStanding{Times: [2]int64{none, none}, CaughtUp: none}
}

func (g *gauges) add(families *metric.Families, s operator.JoinStanding) {
	g.missing.Add(float64(s.Missing - g.added.Missing))
	g.late.Add(float64(s.Late - g.added.Late))
	g.buffer.Add(float64(s.BufferBytes - g.added.BufferBytes))
	if s.WaitsFor != g.added.WaitsFor {
		if g.awaited != nil {
			g.awaited.Sub(float64(g.added.Waiting))
		}
		if g.awaited, g.added.Waiting = nil, 0; s.WaitsFor != "" {
			g.awaited = families.JoinWaitingRows.With(metric.AwaitedLabels{
				Domain: g.labels.Domain, TargetKind: g.labels.TargetKind, Target: g.labels.Target, Ingestor: s.WaitsFor,
			})
		}
	}
	if g.awaited != nil {
		g.awaited.Add(float64(s.Waiting - g.added.Waiting))
	}
	g.added = s
}

// ampleBuffer is the size of WaitingFor.Ample.
const ampleBuffer = 8 << 20

// bufferLimit is an eighth of the memory, divided among the partitions of a step on this node; 0 for none.
func bufferLimit(env *operator.Environment, step revision.Identity) int64 {
	if env.Budget == nil {
		return 0
	}
	return env.Budget.Limit() / 8 / env.Partitions(step)
}

// show measures the buffer, and brings all that is shown up to date.
func (j *join) show() {
	g, env := &j.gauges, j.host.Env()
	if g.in != env {
		g.in, g.limit = env, bufferLimit(env, j.host.Identity())
	}
	s := operator.JoinStanding{Missing: j.missing, Late: j.late, Waiting: int64(j.rows[left].Len()), Limit: g.limit, Times: j.times, CaughtUp: j.caughtUp}
	rights, shares := int64(j.rows[right].Len()), [2]int64{j.rows[left].Bytes(), j.rows[right].Bytes()}
	if j.table != nil && rights > 0 {
		s.Keys = int64(j.table.Keys())
		shares[right] = shares[right] / rights * (rights - s.Keys) // versions are taken to be alike in size
	}
	s.BufferRows, s.BufferBytes = s.Waiting+rights-s.Keys, shares[left]+shares[right]
	j.waitingFor.Ample = s.BufferBytes > ampleBuffer
	j.waitingFor.Over, j.waitingFor.Larger = s.Limit > 0 && s.BufferBytes > s.Limit, left
	if shares[right] > shares[left] {
		j.waitingFor.Larger = right
	}
	switch {
	case s.Waiting == 0:
	case j.table == nil && j.times[left] < j.times[right]:
		s.WaitsFor = j.slowest[left]
	default:
		s.WaitsFor = j.slowest[right]
	}
	j.warnOfLateRows()
	g.add(env.Metrics, s)
	g.mu.Lock()
	defer g.mu.Unlock()
	g.standing = s
}

const lateSubject, lateWarning = "late rows", "rows have come late, so some results lack their partner or have an older one; " +
	"sort each side by time, or declare a larger LATENESS, or a larger IDLE if the right side pauses"

// warnOfLateRows tells of them, because most fail no row. The warning stands for an hour, and a replay gives it once.
func (j *join) warnOfLateRows() {
	g := &j.gauges
	if j.late > g.added.Late {
		g.notices.Warn(lateSubject, lateWarning)
		g.calm = clock.Add(j.results.now, j.host.DomainTime(time.Hour))
	} else if j.results.now > g.calm && !j.host.Env().Replayed {
		g.notices.Warn(lateSubject, "")
		g.calm = end
	}
}

func (j *join) Standing() operator.JoinStanding {
	j.gauges.mu.Lock()
	defer j.gauges.mu.Unlock()
	return j.gauges.standing
}

func (j *join) Start() { j.settle() }

func (j *join) Stop(error) {
	j.followSources()
	j.gauges.add(j.host.Env().Metrics, operator.JoinStanding{Missing: j.missing, Late: j.late})
}
