package backup

import (
	"fmt"
	"maps"
	"slices"

	"nervix/controlplane/archive"
	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/connector"
)

// consumerGroups tells where those of a domain stand. One that has yet to go back stands where its restore has put the state.
func (c *cut) consumerGroups(d *state.Domain) (groups []archive.Group) {
	for _, m := range d.Schedule.Models {
		for _, reader := range c.readers(d, m) {
			groups = append(groups, withBehind(c.consumerGroup(d, m.ModelKey().Name, reader), m))
		}
	}
	return groups
}

// readers returns the consumer group of an ingestor in each of its topics. Those of a pattern are the ones that it has found,
// or that a restore knows of while it has yet to look.
func (c *cut) readers(d *state.Domain, m model.Model) (readers []record.GroupReader) {
	first, _ := state.ReaderOf(m)
	var topics []string
	for _, named := range state.ReadersOf(m) {
		if !isPattern(m, named) {
			topics = append(topics, named.Topic)
		} else if open := state.RewindOf(d.Record.Rewinds, named); open != nil {
			topics = append(topics, open.Topics...)
		}
	}
	for _, at := range c.groups {
		if at.Ingestor == m.ModelKey().Name && at.Topic != "" && m.ModelKind() == model.KindIngestor {
			topics = append(topics, at.Topic)
		}
	}
	slices.Sort(topics)
	for _, first.Topic = range slices.Compact(topics) {
		readers = append(readers, first)
	}
	return readers
}

// isPattern reports whether what an ingestor names stands for several topics.
func isPattern(m model.Model, reader record.GroupReader) bool {
	return !readsStream(m) && connector.IsPattern(reader.Topic)
}

func (c *cut) consumerGroup(d *state.Domain, ingestor string, reader record.GroupReader) archive.Group {
	g := archive.Group{Group: reader.Group, Ingestor: ingestor, Topic: reader.Topic, Offsets: map[int32]int64{}}
	for _, at := range c.groups {
		if at.Ingestor != g.Ingestor || at.Topic != "" && at.Topic != g.Topic {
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
	return g
}

// without sorts the partitions that have no offset.
func without(partitions []int32, offsets map[int32]int64) []int32 {
	slices.Sort(partitions)
	return slices.DeleteFunc(slices.Compact(partitions), func(partition int32) bool {
		_, known := offsets[partition]
		return known
	})
}

// archivedReaders returns the consumer group of an ingestor in all that it names, and in the topics that it had found.
func (d *domainPlan) archivedReaders(m model.Model) []record.GroupReader {
	readers := state.ReadersOf(m)
	for _, g := range d.from.Groups {
		if readers != nil && g.Ingestor == m.ModelKey().Name {
			readers = append(readers, record.GroupReader{Client: readers[0].Client, Group: readers[0].Group, Topic: g.Topic})
		}
	}
	return readers
}

// archivedRewind joins what the ingestors of one consumer group knew at the cut: offsets, or the topics of a pattern.
func (d *domainPlan) archivedRewind(reader record.GroupReader, pattern bool) record.Rewind {
	rewind, offsets := record.Rewind{Reader: reader}, map[int32]int64{}
	for _, g := range d.from.Groups {
		m, _ := d.graph.Find(model.Key{Kind: model.KindIngestor, Name: g.Ingestor})
		if own, _ := state.ReaderOf(m); own.Client != reader.Client || own.Group != reader.Group {
			continue
		}
		if pattern && connector.Selects(reader.Topic, g.Topic) {
			rewind.Topics = append(rewind.Topics, g.Topic)
		}
		if g.Topic != reader.Topic {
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
	case rewind.Offsets == nil && rewind.Topics == nil:
		return "the archive has no offsets of it"
	case !d.resumes:
		return "the restore does not resume the domain"
	}
	return ""
}

// rewindSources lets the consumer groups of a domain read again what came after its cut, and tells of the sources that cannot.
func (p *Plan) rewindSources(d *domainPlan) {
	var gaps, fleeting []string
	seen := map[record.GroupReader]bool{}
	for _, m := range d.graph.Models() {
		key := m.ModelKey()
		readers := d.archivedReaders(m)
		owned := scheduler.Saves(m) && p.statement.Without != statement.RestoreOmissionSourceOffsets
		if _, captures := registry.SourceOf(m).(*model.PostgresSource); captures {
			gaps = append(gaps, captureGap(d.graph, key))
		} else if key.Kind == model.KindIngestor && readers == nil && !owned {
			fleeting = append(fleeting, "'"+key.Name+"'")
		}
		for _, reader := range readers {
			if seen[reader] {
				continue
			}
			seen[reader] = true
			if rewind := d.archivedRewind(reader, isPattern(m, reader)); readsStream(m) {
				gaps = append(gaps, p.compareStream(d, rewind))
			} else {
				gaps = append(gaps, p.rewindGroup(d, rewind)...)
			}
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

// captureGap returns what the domain lacks of an ingestor of PostgreSQL.
func captureGap(graph *registry.Graph, ingestor model.Key) string {
	gap := fmt.Sprintf("the changes that ingestor '%s' has read since the cut, because a slot does not go back", ingestor.Name)
	var names []string
	for _, step := range planner.KeepingDeleted(graph, graph, ingestor) {
		names = append(names, violation.Owner(step))
	}
	if names == nil {
		return gap
	}
	return gap + "; even after REWIND INGESTOR, rows that were deleted since stay in: " + listed(names)
}

// rewindGroup lets a consumer group go back in one topic, and returns what the domain will lack of it.
func (p *Plan) rewindGroup(d *domainPlan, rewind record.Rewind) (gaps []string) {
	reader := rewind.Reader
	subject := fmt.Sprintf("what consumer group '%s' has read of topic '%s'", reader.Group, reader.Topic)
	if why := p.obstacle(d, rewind); why != "" {
		return []string{subject + " since the cut; the group does not go back, because " + why}
	}
	d.rewinds = append(d.rewinds, rewind)
	p.warn("consumer group '%s' goes back to its offsets in topic '%s', so sinks get again what followed the cut", reader.Group, reader.Topic)
	if len(rewind.Done) > 0 {
		return []string{fmt.Sprintf("%s since the cut in %d partition(s), whose offsets the archive lacks", subject, len(rewind.Done))}
	}
	return nil
}
