package backup

import (
	"fmt"
	"maps"
	"slices"

	"nervix/controlplane/archive"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// consumerGroups tells where those of a domain stand. One that has yet to go back stands where its restore has put the state.
func (c *cut) consumerGroups(d *state.Domain) (groups []archive.Group) {
	for _, m := range d.Schedule.Models {
		reader, is := state.ReaderOf(m)
		if !is {
			continue
		}
		g := archive.Group{Group: reader.Group, Ingestor: m.ModelKey().Name, Topic: reader.Topic, Offsets: map[int32]int64{}}
		for _, at := range c.groups {
			if at.Ingestor != g.Ingestor {
				continue
			}
			g.TopicID = at.TopicID
			if at.Next < 0 {
				g.Unknown = append(g.Unknown, at.Partition)
			} else {
				g.Offsets[at.Partition] = at.Next
			}
		}
		if open := state.RewindOf(d.Record.Rewinds, reader); open != nil {
			for _, at := range open.Offsets {
				if !slices.Contains(open.Done, at.Partition) {
					g.TopicID, g.Offsets[at.Partition] = open.TopicID, at.Next
				}
			}
		}
		g.Unknown = without(g.Unknown, g.Offsets)
		groups = append(groups, withBehind(g, m))
	}
	return groups
}

// without sorts the partitions that have no offset.
func without(partitions []int32, offsets map[int32]int64) []int32 {
	slices.Sort(partitions)
	return slices.DeleteFunc(slices.Compact(partitions), func(partition int32) bool {
		_, known := offsets[partition]
		return known
	})
}

// archivedRewind joins what the ingestors of one consumer group knew at the cut.
func (d *domainPlan) archivedRewind(reader record.GroupReader) record.Rewind {
	rewind, offsets := record.Rewind{Reader: reader}, map[int32]int64{}
	for _, g := range d.from.Groups {
		m, _ := d.graph.Find(model.Key{Kind: model.KindIngestor, Name: g.Ingestor})
		if own, _ := state.ReaderOf(m); own != reader {
			continue
		}
		if g.TopicID != nil {
			rewind.TopicID = g.TopicID
		}
		rewind.Done = append(rewind.Done, g.Unknown...)
		for partition, next := range g.Offsets {
			offsets[partition] = max(offsets[partition], next)
		}
	}
	rewind.Done = without(rewind.Done, offsets)
	for _, partition := range slices.Sorted(maps.Keys(offsets)) {
		rewind.Offsets = append(rewind.Offsets, record.RewindOffset{Partition: partition, Next: offsets[partition]})
	}
	return rewind
}

// obstacle tells why a consumer group does not go back; empty if it does.
func (p *Plan) obstacle(d *domainPlan, rewind record.Rewind) string {
	switch {
	case p.statement.As != "":
		return "a copy made with AS moves no group"
	case p.statement.Without == statement.RestoreOmissionState || p.statement.Without == statement.RestoreOmissionSourceOffsets:
		return "the offsets are left out"
	case rewind.Offsets == nil:
		return "the archive has no offsets of it"
	case !d.resumes:
		return "the restore does not resume the domain"
	case !p.view().Raised():
		return "the upgrade of this cluster is not finished"
	}
	return ""
}

// rewindSources lets the consumer groups of a domain read again what came after its cut, and tells of the sources that cannot.
func (p *Plan) rewindSources(d *domainPlan) {
	var gaps, fleeting []string
	seen := map[record.GroupReader]bool{}
	for _, m := range d.graph.Models() {
		key := m.ModelKey()
		reader, grouped := state.ReaderOf(m)
		owned := scheduler.Saves(m) && p.statement.Without != statement.RestoreOmissionSourceOffsets
		if key.Kind == model.KindIngestor && !grouped && !owned {
			fleeting = append(fleeting, "'"+key.Name+"'")
		}
		if !grouped || seen[reader] {
			continue
		}
		seen[reader] = true
		rewind := d.archivedRewind(reader)
		if readsStream(m) {
			gaps = append(gaps, p.compareStream(d, rewind))
			continue
		}
		subject := fmt.Sprintf("what consumer group '%s' has read of topic '%s'", reader.Group, reader.Topic)
		if why := p.obstacle(d, rewind); why != "" {
			gaps = append(gaps, subject+" since the cut; the group does not go back, because "+why)
			continue
		}
		d.rewinds = append(d.rewinds, rewind)
		p.warn("consumer group '%s' goes back to its offsets in topic '%s', so sinks get again what followed the cut", reader.Group, reader.Topic)
		if len(rewind.Done) > 0 {
			gaps = append(gaps, fmt.Sprintf("%s since the cut in %d partition(s), whose offsets the archive lacks", subject, len(rewind.Done)))
		}
	}
	if fleeting != nil {
		gaps = append(gaps, "what these ingestors have taken since the cut, and cannot read again: "+listed(fleeting))
	}
	if p.restoresState(d) {
		for _, gap := range gaps {
			p.gaps = bounded(p.gaps, "gaps", fmt.Sprintf("domain '%s' lacks %s", d.record.Name, gap))
		}
	}
}
