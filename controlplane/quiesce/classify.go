package quiesce

import (
	"path"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/generated/model"
	"nervix/runtime/connector"
	"nervix/runtime/partition"
)

// Aspect is one changed aspect of one model.
type Aspect struct {
	Key model.Key
	model.Change
}

// Result is what a change does to a domain.
type Result struct {
	// Level is what the change pauses now; DYNAMIC in a stopped domain.
	Level model.Level
	// Net is what it would pause in a running domain; it decides how wide the activation is.
	Net model.Level
	// Aspects lists the changed aspects of models that exist before and after, in key order.
	Aspects []Aspect
	// Created, Changed and Dropped list the models of the net difference, in key order.
	Created, Changed, Dropped []model.Key
	// Purged lists the nodes whose state starts empty, and the ingestors that begin without their offsets.
	Purged []model.Key
	// Refreshed lists the virtual hosts for which the HTTPS listener presents another version of the
	// same resource (CP-105).
	Refreshed []model.Key
	// Affected lists the nodes that a pause is about: created, dropped, moved and structurally changed
	// ones. What an entity pause engages is what they reach.
	Affected []model.Key
	// Forced lists the emitters that are replaced without draining. Statements say so, not models: the caller sets it.
	Forced []model.Key
	// Scope is what pauses.
	Scope Scope
	// Flushed lists the nodes that are force-flushed: the whole current execution graph once any
	// gate engages (CP-104).
	Flushed []model.Key
	// Activated lists the nodes that activation starts, exchanges or gives new values in place, Rebuilt
	// those that a rebuild of the domain replaces instead. Nodes of a stopped domain are neither.
	Activated, Rebuilt []model.Key
}

// Scope is what a pause engages, everything in key order. A domain pause engages every node of
// both graphs; an entity pause the affected nodes and everything downstream of them.
type Scope struct {
	// Relays have their admission gates closed on every live node.
	Relays []string
	// Ingestors are held under their ON QUIESCE mode.
	Ingestors []string
	// Nodes are all nodes that pause, relays and ingestors included.
	Nodes []model.Key
}

// Unchanged tells that nothing differs, so that nothing is written or published (CP-415).
func (r *Result) Unchanged() bool {
	return len(r.Created) == 0 && len(r.Changed) == 0 && len(r.Dropped) == 0
}

// Classify compares the models of a domain before and after a change. The nodes that the schedule
// of the candidate moves to another owner pause like nodes with a structural change (CP-248), and with
// them the hard placement groups that they belong to.
func Classify(base, candidate *registry.Graph, running bool, moved ...model.Key) *Result {
	r := &Result{}
	// Every batch may have rows of all partitions, so all pause when one moves.
	moved = slices.Clone(moved)
	for i := range moved {
		moved[i].Name = partition.Declared(moved[i].Name)
	}
	for _, key := range candidate.Keys() {
		after, _ := candidate.Find(key)
		before, existed := base.Find(key)
		if !existed {
			r.Created = append(r.Created, key)
			continue
		}
		r.compare(key, before, after)
	}
	for _, key := range base.Keys() {
		if _, exists := candidate.Find(key); !exists {
			r.Dropped = append(r.Dropped, key)
		}
	}
	r.Affected = r.affected(grouped(candidate, moved))
	scope := entityScope(base, candidate, r.Affected)
	if len(moved) > 0 {
		r.Net = model.LevelEntityPause
	}
	for _, key := range slices.Concat(base.Keys(), r.Created) {
		level, _ := LevelOf(base, candidate, key)
		r.Net = max(r.Net, level)
	}
	switch r.Net {
	case model.LevelDomainPause:
		r.Scope = Whole(base, candidate)
	case model.LevelEntityPause:
		r.Scope = scope
	case model.LevelDynamic:
	}
	r.Level = r.Net
	if !running {
		r.Level, r.Scope = model.LevelDynamic, Scope{}
	}
	if r.Level != model.LevelDynamic {
		r.Flushed = Nodes(base)
	}
	if running {
		r.activate(candidate, moved)
	}
	return r
}

// Nodes lists the nodes of a graph, in key order.
func Nodes(graph *registry.Graph) []model.Key {
	return slices.DeleteFunc(graph.Keys(), func(key model.Key) bool { return !registry.IsNode(key.Kind) })
}

// Emptied lists the relays whose rows a START without RESUME ends, for a domain that stopped with one graph and starts with another.
func Emptied(stopped, started *registry.Graph) []model.Key {
	keeps := func(graph *registry.Graph, key model.Key) bool {
		found, _ := graph.Find(key)
		relay, is := found.(*model.Relay)
		return is && relay.Materialized
	}
	var emptied []model.Key
	for _, key := range stopped.Keys() {
		if keeps(stopped, key) && keeps(started, key) {
			emptied = append(emptied, key)
		}
	}
	return emptied
}

// activate tells what installing the candidate does to the nodes.
func (r *Result) activate(candidate *registry.Graph, moved []model.Key) {
	if r.Level == model.LevelDomainPause {
		r.Rebuilt = Nodes(candidate)
		return
	}
	r.Activated = slices.DeleteFunc(slices.Concat(r.Created, r.Changed, moved), func(key model.Key) bool { return !registry.IsNode(key.Kind) })
	slices.SortFunc(r.Activated, registry.CompareKeys)
	r.Activated = slices.Compact(r.Activated)
}

func (r *Result) compare(key model.Key, before, after model.Model) {
	changes := model.Diff(before, after)
	if len(changes) == 0 {
		return
	}
	r.Changed = append(r.Changed, key)
	wider := func(change model.Change) bool { return change.Level != model.LevelDynamic }
	if key.Kind == model.KindVhost && !slices.ContainsFunc(changes, wider) {
		r.Refreshed = append(r.Refreshed, key)
	}
	for _, change := range changes {
		r.Aspects = append(r.Aspects, Aspect{Key: key, Change: change})
		if change.Purges && !slices.Contains(r.Purged, key) {
			r.Purged = append(r.Purged, key)
		}
	}
	if EndsOffsets(before, after) {
		r.Purged = append(r.Purged, key)
	}
}

// EndsOffsets reports whether an ingestor loses its place in a topic: the offsets that its domain keeps no longer count, or
// take the place of those of its group. The same goes for the cursor of a poll, the place in a slot, and the files that were read.
// after is nil for a model that is dropped.
func EndsOffsets(before, after model.Model) bool {
	switch from := registry.SourceOf(before).(type) {
	case *model.HTTPSource:
		to, stays := registry.SourceOf(after).(*model.HTTPSource)
		return from.Cursor != nil && (!stays || to.Cursor == nil || to.Client != from.Client || to.Cursor.Parameter != from.Cursor.Parameter)
	case *model.PostgresSource:
		to, stays := registry.SourceOf(after).(*model.PostgresSource)
		return !stays || to.Slot != from.Slot
	case *model.FileSource:
		to, stays := registry.SourceOf(after).(*model.FileSource)
		return !stays || to.Storage != from.Storage || to.Location != from.Location
	case *model.KafkaSource:
		to, stays := registry.SourceOf(after).(*model.KafkaSource)
		if !stays || !shareTopic(from, to) {
			return from.ConsumerGroup == nil
		}
		return (from.ConsumerGroup == nil) != (to.ConsumerGroup == nil)
	case *model.EndpointSource, *model.NatsSource, *model.PrometheusSource, *model.PulsarSource, *model.RabbitMQSource, *model.SQSSource,
		*model.RedisSource, *model.MQTTSource, *model.ZeroMQSource, *model.WebsocketsSource, *model.SyslogSource, *model.ClientSource,
		*model.JetStreamSource, *model.RedisStreamSource:
		// The domain keeps no offsets for these sources.
	}
	return false
}

// Rereads reports whether an ingestor of a graph begins with records that a former ingestor has read, which may have the same name.
func Rereads(graph *registry.Graph, former, next model.Model) bool {
	same := former.ModelKey() == next.ModelKey()
	anew := !same || EndsOffsets(former, next)
	switch to := registry.SourceOf(next).(type) {
	case *model.PostgresSource:
		from, is := registry.SourceOf(former).(*model.PostgresSource)
		related := is && (same || from.Client == to.Client && (from.Publication == to.Publication || from.Slot == to.Slot))
		return related && !to.WithoutSnapshot && (anew || from.Publication != to.Publication)
	case *model.FileSource:
		from, is := registry.SourceOf(former).(*model.FileSource)
		return is && anew && (same || from.Client == to.Client) && shareFiles(from, to)
	case *model.KafkaSource:
		from, is := registry.SourceOf(former).(*model.KafkaSource)
		if is && from.ConsumerGroup != nil && to.ConsumerGroup != nil {
			anew = *from.ConsumerGroup != *to.ConsumerGroup
		}
		return is && anew && (same || from.Client == to.Client) && shareTopic(from, to) && beginsAtOldest(graph, to)
	case *model.JetStreamSource:
		from, is := registry.SourceOf(former).(*model.JetStreamSource)
		return is && from.Client == to.Client && from.Stream == to.Stream && from.Consumer != to.Consumer && (same || shareFilter(from.Subject, to.Subject))
	case *model.RedisStreamSource:
		from, is := registry.SourceOf(former).(*model.RedisStreamSource)
		return is && from.Client == to.Client && from.Stream == to.Stream && from.Group != to.Group
	case *model.EndpointSource, *model.NatsSource, *model.PrometheusSource, *model.PulsarSource, *model.RabbitMQSource, *model.SQSSource,
		*model.RedisSource, *model.MQTTSource, *model.ZeroMQSource, *model.WebsocketsSource, *model.SyslogSource, *model.ClientSource,
		*model.HTTPSource:
		// These have no history, or only the other system knows where they begin.
	}
	return false
}

func beginsAtOldest(graph *registry.Graph, source *model.KafkaSource) bool {
	found, _ := graph.Find(model.Key{Kind: model.KindClient, Name: source.Client})
	client, is := found.(*model.Client)
	if !is {
		return false
	}
	reset, _ := contract.Setting(client, "auto.offset.reset")
	return slices.Contains([]string{"earliest", "smallest", "beginning"}, strings.ToLower(reset))
}

// shareFiles reports whether one location lies within the other.
func shareFiles(a, b *model.FileSource) bool {
	folder := func(s *model.FileSource) string { return strings.TrimSuffix(path.Clean("/"+s.Location), "/") + "/" }
	if folder(a) == folder(b) {
		return shareFilter(a.Match, b.Match)
	}
	return strings.HasPrefix(folder(a), folder(b)) || strings.HasPrefix(folder(b), folder(a))
}

// shareFilter takes different filters for a way to divide the records.
func shareFilter(a, b *string) bool { return a == nil || b == nil || *a == *b }

// shareTopic reports whether two sources can read the same topic. Each topic that stays keeps its offsets.
func shareTopic(a, b *model.KafkaSource) bool {
	for _, one := range append([]string{a.Topic}, a.Others...) {
		for _, other := range append([]string{b.Topic}, b.Others...) {
			if connector.Selects(one, other) || connector.Selects(other, one) {
				return true
			}
		}
	}
	return false
}

// affected lists the nodes that an entity pause is about: those created, dropped or moved and those
// with a structural change.
func (r *Result) affected(moved []model.Key) []model.Key {
	var keys []model.Key
	for _, key := range slices.Concat(r.Created, r.Dropped, moved) {
		if registry.IsNode(key.Kind) {
			keys = append(keys, key)
		}
	}
	for _, aspect := range r.Aspects {
		if aspect.Level == model.LevelEntityPause && !slices.Contains(keys, aspect.Key) {
			keys = append(keys, aspect.Key)
		}
	}
	return keys
}

// grouped adds to nodes that move the other members of their hard placement groups, which move or stay as
// one (CP-100).
func grouped(graph *registry.Graph, moved []model.Key) []model.Key {
	if len(moved) == 0 {
		return nil
	}
	all := slices.Clone(moved)
	for _, group := range registry.Groups(graph, model.PlacementPolicyNeutral) {
		if slices.ContainsFunc(group.Members, func(key model.Key) bool { return slices.Contains(moved, key) }) {
			all = append(all, group.Members...)
		}
	}
	slices.SortFunc(all, registry.CompareKeys)
	return slices.Compact(all)
}
