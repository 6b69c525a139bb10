package search

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/report"
)

// windowRows is the most records that a row behind a window stands for.
const windowRows = 3

// losses is what the host admits to have lost, in its events and metrics.
type losses struct {
	*run
	metrics *metric.Families

	mu       sync.Mutex
	reported map[string]int // rows, by node
	// ending is when the domain began to end; zero while it does not.
	ending time.Time
}

// Report implements report.Reporter.
func (l *losses) Report(event report.Event) {
	switch {
	case event.Kind == report.InternalError, event.Kind == report.StateLoss && event.Code != string(failure.CodeBranchEvicted):
		l.fail("accounts: %s", event.Text())
	case event.Kind == report.RowLoss && event.Code != string(failure.CodeBranchEvicted): // records allows for the evicted
		l.lose(event)
	case event.Node.Kind == revision.NodeKindIngestor && event.Code == string(new(failure.DecodeFailed).Code()):
		select {
		case l.decoding <- struct{}{}:
			l.reach("pause during decoding")
		default:
		}
		time.Sleep(3 * time.Millisecond) // see ballast
	}
}

// lose judges a loss. Correlators and waits give up what they retain when they end. Other rows are lost only by
// a drain that a sink held back.
func (l *losses) lose(event report.Event) {
	l.say("%s", event.Text())
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reported[event.Node.Name] += event.Rows
	n := l.graph.find(event.Node.Name)
	if retains := n != nil && (n.waits || n.kind == correlator); !retains && (l.ending.IsZero() || !l.faults.blockedSince(l.ending)) {
		l.fail("loss: %s lost rows without need", event.Node.Name)
	}
}

// end runs a change that ends the domain.
func (l *losses) end(change func()) {
	mark := func(moment time.Time) {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.ending = moment
	}
	began := time.Now()
	mark(began)
	change()
	mark(time.Time{})
	if time.Since(began) >= drainTimeout {
		l.reach("drain timed out")
	}
}

// counted reads the metric of lost rows.
func (l *losses) counted(loss string) int {
	return int(testutil.ToFloat64(l.metrics.RowsLostTotal.With(metric.LossLabels{Loss: loss})))
}

// anywhere allows a path every counted loss. A node names its own only when it ends.
func (l *losses) anywhere(p path) int { return l.records(p, l.counted(metric.LossStopped)) }

// along allows a path the losses of its own nodes.
func (l *losses) along(p path) int {
	rows := 0
	for _, n := range p {
		rows += l.reported[n.name]
	}
	return l.records(p, rows)
}

// records returns the most records that the evicted rows and some more stand for.
func (l *losses) records(p path, rows int) int {
	if evicted := l.counted(metric.LossEvicted); evicted > 0 && len(p) > 1 {
		l.reach("branch ended")
		rows += evicted
	}
	if !p.has(window) {
		return rows
	}
	return rows * windowRows
}
