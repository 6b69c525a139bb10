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
	for i, line := range waitLines(d.subject.waits(), func(c message.Channel) bool { return c.Relay == relay }, func(message.Channel) string { return "" }) {
		d.line(fmt.Sprintf("waiting %d", i), line)
	}
}

// warningLines lists the troubles and then the waits of the chosen domains. The text of another system stays on its line.
func warningLines(troubles []message.Trouble, waits []message.Wait, chosen func(domain string) bool) (lines []string) {
	for _, t := range troubles {
		if chosen(t.Domain) {
			lines = append(lines, "- "+strings.Join(strings.Fields(t.Text), " "))
		}
	}
	slices.Sort(lines)
	return append(lines, waitLines(waits, func(of message.Channel) bool { return chosen(of.Domain) }, func(of message.Channel) string {
		return fmt.Sprintf("- a batch waits: domain=%s relay=%s ", of.Domain, of.Relay)
	})...)
}
