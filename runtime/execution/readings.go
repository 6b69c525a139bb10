package execution

import (
	"fmt"
	"time"

	"nervix/generated/checkpoint"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/partition"
	"nervix/runtime/report"
	"nervix/runtime/summary"
)

// Readings returns what the steps and hash maps of the graph have done here, for another node to add up.
func (s *Snapshot) Readings() (list []message.NodeReading, _ error) {
	identities := map[revision.Identity]bool{}
	for _, identity := range s.Steps() {
		identities[identity] = true
	}
	for name := range s.HashMaps {
		identities[revision.Identity{Kind: revision.NodeKindLookup, Name: name}] = true
	}
	for identity := range identities {
		local, _ := s.Inspect(identity)
		reading := message.NodeReading{
			Kind: uint8(identity.Kind), Name: identity.Name, MessageErrors: local.MessageErrors, GeneralErrors: local.GeneralErrors,
			Retained: uint64(local.Retained), Pressed: local.Pressed, Waiting: uint64(local.Waiting), Skipped: local.Skipped, Join: local.Join,
		}
		if len(local.PausedBy) > 0 {
			reading.Activity = &message.Activity{PausedBy: local.PausedBy}
		}
		if len(s.layout.partsOf(identity)) > 1 { // a node of release 2 would refuse it
			reading.Late = uint64(local.Late)
		}
		for _, t := range local.Traffic {
			flow, err := t.Flow.Save().Encode()
			if err != nil {
				return nil, err
			}
			reading.Edges = append(reading.Edges, message.EdgeReading{Relay: t.Relay, Sent: t.Sent, Flow: flow})
		}
		if reading.Edges != nil || reading.Pressed || reading.Join != nil || reading.Activity != nil ||
			reading.Skipped+reading.MessageErrors+reading.GeneralErrors+reading.Retained+reading.Waiting+reading.Late > 0 {
			list = append(list, reading)
		}
	}
	return list, nil
}

// Add adds what a step has done on another node, whose readings are given.
func (i *Inspection) Add(identity revision.Identity, host string, readings []message.NodeReading) {
	for _, r := range readings {
		if r.Name != identity.Name || r.Kind != uint8(identity.Kind) {
			continue
		}
		i.MessageErrors, i.GeneralErrors = i.MessageErrors+r.MessageErrors, i.GeneralErrors+r.GeneralErrors
		i.Retained, i.Waiting, i.Pressed = i.Retained+int(r.Retained), i.Waiting+int(r.Waiting), i.Pressed || r.Pressed
		i.Late += int64(r.Late)
		i.Skipped += r.Skipped
		i.Join = addJoins(i.Join, r.Join)
		if r.Activity != nil {
			i.PausedBy = union(i.PausedBy, r.Activity.PausedBy)
		}
		for _, edge := range r.Edges {
			saved, err := checkpoint.DecodeFlow(edge.Flow)
			if err != nil {
				continue // the same build has encoded it
			}
			if flow, err := summary.RestoreFlow(saved); err == nil {
				i.Traffic = append(i.Traffic, holdings.Traffic{Relay: edge.Relay, Sent: edge.Sent, Flow: flow, Host: host})
			}
		}
	}
}

// longWait is the time from which a pause, or a batch between two nodes, is worth telling of.
const longWait = time.Second

// Waits returns the batches that this node has long been sending, and the branches that keep those of others out.
// The second kind has no duration.
func (s *Snapshot) Waits() (list []message.Wait) {
	for c, outlet := range s.channels.outlets {
		if waited, reason := outlet.Sender.Waiting(); waited >= longWait {
			list = append(list, message.Wait{Channel: c.Message(), From: s.Host, To: c.Peer, Duration: int64(waited), Reason: reason})
		}
	}
	for c := range s.channels.inlets {
		if full := s.Relays[c.Relay].Full(); full != nil {
			list = append(list, message.Wait{Channel: c.Message(), From: c.Peer, To: s.Host, Branch: full.Shown()})
		}
	}
	for i := range list {
		list[i].Channel.Relay = partition.Declared(list[i].Channel.Relay)
	}
	return list
}

// recentGap is how long a gap, or a row that is lost with its error record, stays among the troubles.
const recentGap = time.Hour

// Troubles returns what holds a domain up on this node, the rows that steps have dropped or left on its disk, and
// the state that its disk has lost.
func (h *Host) Troubles(domain string) (list []message.Trouble) {
	add := func(subject, what string) {
		list = append(list, message.Trouble{Domain: domain, Text: fmt.Sprintf("%s in domain '%s' on node '%s' %s", subject, domain, h.config.Node, what)})
	}
	for _, dropped := range h.Drops().Of(domain) {
		add(report.Name(revision.Identity{Kind: revision.NodeKind(dropped.Kind), Name: dropped.Name}), fmt.Sprintf(
			"has dropped %d row(s), the last at %s; RESET DROPPED ROWS dismisses the count", dropped.Rows, time.Unix(0, dropped.Last).UTC().Format(time.RFC3339)))
	}
	d := h.Domain(domain)
	if d == nil {
		return list
	}
	s := d.Snapshot()
	for identity, found := range s.byID {
		if r := found.readiness(); r != nil && r.Err != nil {
			add(report.Name(identity), "tries again: "+r.Err.Error())
		}
		for _, notice := range found.task.Notices() {
			if age := time.Since(notice.Time); notice.Kind == connector.NoticeGap && age < recentGap {
				add(report.Name(identity), "had a gap "+age.Round(time.Second).String()+" ago: "+notice.Text)
			} else if notice.Kind == connector.NoticeWarning {
				add(report.Name(identity), "warns: "+notice.Text)
			}
		}
		if rows, last := found.task.Unbuilt(); rows > 0 && time.Since(last) < recentGap {
			add(report.Name(identity), fmt.Sprintf("has lost %d row(s) whose dead letter could not be built; SHOW ERRORS tells why", rows))
		}
		for _, wait := range found.task.StateWaits() {
			if rows := wait.Rows(); rows > 0 {
				add(report.Name(identity), fmt.Sprintf("has %d row(s) that wait for the state of relay '%s'", rows, wait.Relay))
			}
		}
	}
	if lasted := h.pauses.Draining(domain); lasted >= longWait {
		add("a change", "has waited "+lasted.Round(time.Second).String()+" for rows to leave")
	}
	for peer, rows := range d.config.Peers.port.Silences(domain) {
		add(fmt.Sprintf("%d row(s)", rows), "have failed, because node '"+peer+"' took them and fell silent; their sources must deliver them again")
	}
	for identity, rows := range s.leftOnDisk {
		if rows > 0 {
			add(report.Name(identity), fmt.Sprintf("has left %d retained row(s) on the disk; it has another owner now", rows))
		}
	}
	for _, identity := range s.emptied.Steps {
		if time.Since(s.emptied.At) < emptiedNotice {
			text := "began without its state at " + s.emptied.At.UTC().Format(time.RFC3339) + ", because no disk had it"
			if identity.Kind == revision.NodeKindJoin {
				text += "; its right side is empty until its sources send their rows again, for instance after REWIND INGESTOR"
			}
			add(report.Name(identity), text)
		}
	}
	for identity, reign := range s.reigns {
		if stalled := reign.Standing().Stalled; stalled != nil {
			add(report.Name(identity), "takes no rows ("+report.CodeOf(stalled)+"): "+stalled.Error())
		} else if missing := reign.Missing(); missing > 0 {
			add(report.Name(identity), fmt.Sprintf("lacks %d of the copies of its state", missing))
		}
	}
	return list
}

// emptiedNotice is how long the status tells of steps that have lost their state with the store.
const emptiedNotice = 24 * time.Hour
