package inspect

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/generated/message"
)

// Reading is what another cluster node has told of a domain.
type Reading struct {
	Node string
	*message.Readings
}

// waitLines describes the chosen batches that wait between cluster nodes, in order. The sender of a batch knows for
// how long, and its receiver which branch is full.
func waitLines(waits []message.Wait, chosen func(message.Channel) bool, name func(message.Channel) string) (lines []string) {
	for _, w := range waits {
		if w.Duration == 0 || !chosen(w.Channel) {
			continue
		}
		line := fmt.Sprintf("%sfrom=%s to=%s for=%s: %s", name(w.Channel), w.From, w.To, time.Duration(w.Duration).Round(100*time.Millisecond), w.Reason)
		full := slices.IndexFunc(waits, func(other message.Wait) bool {
			return other.Branch != "" && other.Channel == w.Channel && other.From == w.From && other.To == w.To
		})
		if full >= 0 {
			line += "; the branch " + waits[full].Branch + " is full"
		}
		lines = append(lines, line)
	}
	slices.Sort(lines)
	return lines
}

// waits names the batches of a relay that wait between cluster nodes.
func (d *description) waits(relay string) {
	var waits []message.Wait
	if d.subject.Snapshot != nil {
		waits = d.subject.Snapshot.Waits()
	}
	for _, reading := range d.subject.Elsewhere {
		waits = append(waits, reading.Waits...)
	}
	for i, line := range waitLines(waits, func(c message.Channel) bool { return c.Relay == relay }, func(message.Channel) string { return "" }) {
		d.line(fmt.Sprintf("waiting %d", i), line)
	}
}

// troubleLines lists the troubles of the readable domains, in order. The text of another system stays on its line.
func troubleLines(list []message.Trouble, mayRead func(domain string) bool) (lines []string) {
	for _, t := range list {
		if mayRead(t.Domain) {
			lines = append(lines, "- "+strings.Join(strings.Fields(t.Text), " "))
		}
	}
	slices.Sort(lines)
	return lines
}
