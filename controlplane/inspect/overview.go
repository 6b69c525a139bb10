package inspect

import (
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/scheduler"
	"nervix/generated/message"
	"nervix/generated/model"
)

// steps writes one line for each step of the domain, with its rows on all nodes.
func (s *Subject) steps() (lines []string) {
	for _, n := range s.Domain.Record.Nodes {
		if n.Key.Kind == model.KindRelay || scheduler.PartOf(n.Key).Number > 0 {
			continue
		}
		key := scheduler.Declared(n.Key)
		all, _ := s.Inspect(planner.Identity(key))
		var in, out uint64
		for _, edge := range all.Traffic {
			if edge.Sent {
				out += edge.Flow.Messages()
			} else {
				in += edge.Flow.Messages()
			}
		}
		lines = append(lines, fmt.Sprintf("  - %s kind=%s owner=%s in=%d out=%d failed=%d waiting=%d retained=%d",
			key.Name, kindName(key.Kind), s.owners(key), in, out, all.MessageErrors+all.GeneralErrors, all.Waiting, all.Retained))
	}
	if lines == nil {
		return nil
	}
	return append([]string{"steps:"}, lines...)
}

// warnings writes what SHOW CLUSTER STATUS tells of the domain under that name.
func (s *Subject) warnings() []string {
	troubles := s.Troubles
	for _, reading := range s.Elsewhere {
		troubles = slices.Concat(troubles, reading.Troubles)
	}
	lines := warningLines(troubles, s.waits(), func(string) bool { return true })
	for i, line := range lines {
		lines[i] = fmt.Sprintf("warning %d: %s", i, strings.TrimPrefix(line, "- "))
	}
	return lines
}

// waits returns the batches of the domain that wait between nodes.
func (s *Subject) waits() (waits []message.Wait) {
	if s.Snapshot != nil {
		waits = s.Snapshot.Waits()
	}
	for _, reading := range s.Elsewhere {
		waits = append(waits, reading.Waits...)
	}
	return waits
}
