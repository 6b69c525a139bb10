package traffic

import (
	"cmp"
	"slices"
	"time"

	"nervix/generated/document"
	"nervix/generated/message"
	"nervix/runtime/report"
)

var severities = map[report.Severity]string{report.Information: "info", report.Warning: "warning", report.Failure: "error"}

// Errors returns the events of a domain on all nodes, the latest first.
func Errors(domain string, answers Answers) *document.Errors {
	d := &document.Errors{Domain: domain}
	for _, node := range answers.nodes() {
		answer := answers[node]
		if answer == nil || answer.Topic != message.TopicErrors {
			d.Silent = append(d.Silent, node)
			continue
		}
		for _, e := range slices.Backward(answer.Errors) {
			entry := document.ErrorEntry{
				Node: node, Kind: e.Event, Severity: severities[report.Severity(e.Severity)], Code: e.Fault.Code, Count: e.Count, Rows: e.Rows,
				FirstUnixMillis: time.Unix(0, e.First).UnixMilli(), LastUnixMillis: time.Unix(0, e.Last).UnixMilli(),
				Text: e.Fault.Message, Hint: e.Fault.Hint, Relay: e.Relay,
			}
			if e.Name != "" {
				entry.Part = new(keyOf(e.Kind, e.Name))
			}
			d.Errors = append(d.Errors, entry)
		}
	}
	slices.SortStableFunc(d.Errors, func(a, b document.ErrorEntry) int { return cmp.Compare(b.LastUnixMillis, a.LastUnixMillis) })
	return d
}
