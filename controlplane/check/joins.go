package check

import (
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// joinWarnings tells where a step may combine its rows with other ones than its text suggests.
func joinWarnings(graph *registry.Graph, m model.Model) []error {
	warnings := racingStates(graph, m.ModelKey())
	switch m := m.(type) {
	case *model.WindowProcessor:
		if m.Latest != nil {
			t := table{graph: graph, key: m.Latest.Keys, place: "latest", seen: map[model.Key]bool{}}
			t.tested(m.ModelKey(), predicates(m, ""))
			warnings = append(warnings, t.judge(m.Inputs)...)
		}
	case *model.Join:
		warnings = append(warnings, undatedSources(graph, m)...)
		inputs := registry.TableInputs(m)
		if inputs == nil {
			break
		}
		t := table{graph: graph, key: fieldsOf(m.Condition, model.ScopeRight), place: "right", seen: map[model.Key]bool{}}
		for _, input := range inputs {
			t.tested(m.ModelKey(), []model.Expression{input.Where})
		}
		warnings = append(warnings, t.judge(inputs)...)
		if _, latest := m.Match.(*model.MatchLatest); latest {
			warnings = slices.Concat(warnings, joinedTable(graph, m), committedTable(graph, m), unpausedSources(graph, m))
		}
	}
	return warnings
}

// racingStates finds the materialized states that a step reads as they are now, although a join could go by the times of the rows.
func racingStates(graph *registry.Graph, step model.Key) (warnings []error) {
	for _, read := range graph.Relate(step) {
		if read.Kind != record.EdgeKindState {
			continue
		}
		// A step that feeds its own state keeps something that no join can.
		rows, state := graph.Upstream(step), graph.Upstream(read.From)
		if dated(graph, rows) && dated(graph, state) && !slices.Contains(state, step) {
			warnings = append(warnings, &failure.RacingState{Relay: read.From.Name, Place: failure.AtPath(read.Path)})
		}
	}
	return warnings
}

// dated reports whether there are ingestors among some steps, and all have TIMESTAMP AT.
func dated(graph *registry.Graph, steps []model.Key) (all bool) {
	for _, key := range steps {
		found, _ := graph.Find(key)
		if ingestor, is := found.(*model.Ingestor); is {
			if _, all = ingestor.Timestamp.(*model.TimestampAt); !all {
				return false
			}
		}
	}
	return all
}

// undatedSources finds the ingestors that declare no time, although the other side of a join by time does.
func undatedSources(graph *registry.Graph, m *model.Join) (warnings []error) {
	if _, latest := m.Match.(*model.MatchLatest); latest {
		return nil
	}
	sides := [2][]model.Key{graph.Upstream(registry.Relays(m.Left.Inputs)...), graph.Upstream(registry.Relays(m.Right.Inputs)...)}
	for side, place := range []string{"left", "right"} {
		// The table of an earlier join gives no result its time.
		if !dated(graph, sides[1-side]) || slices.ContainsFunc(sides[side], func(step model.Key) bool { return dated(graph, []model.Key{step}) }) {
			continue
		}
		for _, step := range sides[side] {
			found, _ := graph.Find(step)
			if ingestor, is := found.(*model.Ingestor); is && ingestor.Timestamp == nil {
				warnings = append(warnings, &failure.UndatedSide{Ingestor: step.Name, Place: failure.AtPath(place)})
			}
		}
	}
	return warnings
}

// table follows the rows of a table back to their sources. Fields are followed by their names alone.
type table struct {
	graph    *registry.Graph
	key      []string
	place    string
	seen     map[model.Key]bool
	warnings []error
}

func (t *table) warn(reason, advice string) {
	t.warnings = append(t.warnings, &failure.IncompleteTable{Reason: reason, Advice: advice, Place: failure.AtPath(t.place)})
}

func (t *table) judge(inputs []model.Input) []error {
	for _, relay := range registry.Relays(inputs) {
		t.follow(relay)
	}
	return t.warnings
}

// follow goes through the steps that pass rows on one by one. What a window or a join makes is no copy of their source.
func (t *table) follow(relay model.Key) {
	if t.seen[relay] {
		return
	}
	t.seen[relay] = true
	for _, output := range t.graph.Feeds(relay) {
		if output.Kind != record.EdgeKindDelivery {
			continue
		}
		route, _, _ := strings.Cut(output.Path, ".")
		writer, _ := t.graph.Find(output.From)
		ingestor, ingests := writer.(*model.Ingestor)
		switch {
		case ingests:
			t.tested(output.From, predicates(writer, route))
			t.source(ingestor)
		case model.IsRowWise(writer):
			t.tested(output.From, predicates(writer, route))
			for _, input := range t.graph.Feeds(output.From) {
				t.follow(input.From)
			}
		}
	}
}

// tested warns of a condition that lets some rows of a key pass, and not others.
func (t *table) tested(step model.Key, conditions []model.Expression) {
	for _, condition := range conditions {
		fields := fieldsOf(condition, model.ScopeBare, model.ScopeMessage, model.ScopeInput, model.ScopeOutput, model.ScopeRight)
		if at := slices.IndexFunc(fields, func(field string) bool { return !slices.Contains(t.key, field) }); at >= 0 {
			t.warn(fmt.Sprintf("a WHERE of %s '%s' reads '%s', which is no part of the key, so a row that fails it leaves the former row of its key in place", step.Kind.Text(), step.Name, fields[at]),
				"let such rows through, and take their keys out with DELETE WHEN")
			return
		}
	}
}

// source warns of an ingestor that leaves rows out, or does not tell of their end.
func (t *table) source(m *model.Ingestor) {
	if t.seen[m.ModelKey()] {
		return
	}
	t.seen[m.ModelKey()] = true
	switch source := m.Source.(type) {
	case *model.KafkaSource:
		t.topic(m, source)
	case *model.PostgresSource:
		t.publication(m, source)
	case *model.EndpointSource, *model.NatsSource, *model.HTTPSource, *model.PrometheusSource, *model.PulsarSource, *model.RabbitMQSource,
		*model.SQSSource, *model.RedisSource, *model.MQTTSource, *model.ZeroMQSource, *model.WebsocketsSource, *model.SyslogSource,
		*model.ClientSource, *model.JetStreamSource, *model.RedisStreamSource, *model.FileSource:
		// These sources have no snapshot or deletions that an ingestor could leave out.
	}
}

func (t *table) publication(m *model.Ingestor, source *model.PostgresSource) {
	if source.WithoutSnapshot {
		t.warn("ingestor '"+m.Name+"' skips the rows that its tables already hold", "leave WITHOUT SNAPSHOT out")
	}
	var read []string
	model.Expressions(m, func(_ string, e model.Expression) { read = append(read, fieldsOf(e, model.ScopeMetadata)...) })
	if !slices.Contains(read, "deleted") && !slices.Contains(read, "operation") {
		t.warn("ingestor '"+m.Name+"' passes a delete on like any other row, so a deleted key stays", "SET gone = metadata.deleted in its route, and write DELETE WHEN gone")
	}
}

func (t *table) topic(m *model.Ingestor, kafka *model.KafkaSource) {
	found, _ := t.graph.Find(model.Key{Kind: model.KindClient, Name: kafka.Client})
	if client, is := found.(*model.Client); is && !readsFromStart(client) {
		t.warn("ingestor '"+m.Name+"' skips the records that its topic already holds", "add 'auto.offset.reset' = 'earliest' to the CONFIG of client '"+client.Name+"'")
	}
	if kafka.Tombstones == model.TombstonesSkip {
		t.warn("ingestor '"+m.Name+"' skips tombstones, so a deleted key stays", "write ON TOMBSTONE KEEP and a DELETE WHEN for such rows, or ON TOMBSTONE FAIL if the topic has none")
	}
}

// readsFromStart is true too for a value that the user may not see.
func readsFromStart(client *model.Client) (earliest bool) {
	for _, entry := range client.Config {
		if strings.EqualFold(entry.Key, "auto.offset.reset") {
			earliest = slices.Contains([]string{"earliest", "smallest", "beginning", registry.Mask}, strings.ToLower(strings.TrimSpace(entry.Value)))
		}
	}
	return earliest
}

// joinedTable warns of a join before the table of MATCH LATEST. The rows that wait in it count as arrived.
func joinedTable(graph *registry.Graph, m *model.Join) []error {
	for _, step := range graph.Upstream(registry.Relays(m.Right.Inputs)...) {
		if graph.JoinsSides(step) {
			return []error{&failure.IncompleteTable{
				Reason: "MATCH LATEST does not wait for the rows that wait in join '" + step.Name + "'",
				Advice: "chain the joins on their left sides, so that each has a table of its own", Place: failure.AtPath("right"),
			}}
		}
	}
	return nil
}

// committedTable warns of a commit that a source of the table waits for. The source has not caught up before it.
func committedTable(graph *registry.Graph, m *model.Join) (warnings []error) {
	for _, step := range graph.Upstream(registry.Relays(m.Right.Inputs)...) {
		found, _ := graph.Find(step)
		ingestor, is := found.(*model.Ingestor)
		if !is || !connector.UseSource(ingestor.Source).SeesBacklog {
			continue
		}
		for _, emitter := range awaitedEmitters(graph, step, map[model.Key]bool{}) {
			if commitOf(emitter.Sink) != nil {
				warnings = append(warnings, &failure.IncompleteTable{
					Reason: "ingestor '" + step.Name + "' catches up only at each commit of emitter '" + emitter.Name + "', and the left rows wait for that",
					Advice: "feed the emitter from a second ingestor, or make it DETACHED", Place: failure.AtPath("right"),
				})
			}
		}
	}
	return warnings
}

// unpausedSources finds the left sources of MATCH LATEST that also feed such a table. Pausing them could stop both joins.
func unpausedSources(graph *registry.Graph, m *model.Join) (warnings []error) {
	left := graph.Upstream(registry.Relays(m.Left.Inputs)...)
	for _, other := range graph.Models() {
		join, is := other.(*model.Join)
		if !is {
			continue
		}
		if _, latest := join.Match.(*model.MatchLatest); !latest {
			continue
		}
		for _, step := range graph.Upstream(registry.Relays(join.Right.Inputs)...) {
			if at := slices.Index(left, step); at >= 0 && step.Kind == model.KindIngestor {
				left = slices.Delete(left, at, at+1)
				warnings = append(warnings, &failure.UnpausedSource{Ingestor: step.Name, Join: join.Name, Place: failure.AtPath("left")})
			}
		}
	}
	return warnings
}

// fieldsOf lists the fields that an expression reads in some scopes.
func fieldsOf(e model.Expression, scopes ...model.Scope) (fields []string) {
	model.WalkExpression("", e, func(_ string, part model.Expression) bool {
		if name, is := part.(*model.FieldReference); is && slices.Contains(scopes, name.Scope) {
			fields = append(fields, name.Field)
		}
		return true
	})
	return fields
}
