package report

import (
	"time"

	"nervix/generated/metric"
)

// CountLost counts rows that no source delivers again; loss is the label that says why.
func CountLost(metrics *metric.Families, loss string, rows int) {
	metrics.RowsLostTotal.With(metric.LossLabels{Loss: loss}).Add(float64(rows))
}

// Lost counts the rows of an event and reports it as a warning. Those of a StateLoss count as discarded state too.
func Lost(metrics *metric.Families, to Reporter, loss string, event Event) {
	CountLost(metrics, loss, event.Rows)
	if event.Kind == StateLoss {
		metrics.RetainedRowsDiscardedTotal.With(metric.LossLabels{Loss: loss}).Add(float64(event.Rows))
	}
	event.Time, event.Severity = time.Now(), Warning
	to.Report(event)
}
