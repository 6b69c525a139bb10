package check

import (
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// table follows the rows of a table back to their sources. Fields are followed by their names alone.
type table struct {
	graph    *registry.Graph
	key      []string
	place    string
	seen     map[model.Key]bool
	warnings []error
	// deletes tells that the table has a DELETE WHEN, and totalled that it is the input of LATEST BY.
	deletes, totalled bool
	// external tells that the table lies in a database. It may be a partial copy on purpose, so only lost deletes count.
	external bool
}

// copyWarnings tells where the deletes of a source do not reach the table that an emitter updates.
func copyWarnings(graph *registry.Graph, m *model.Emitter) []error {
	conflict, _ := conflictOf(m.Sink)
	if conflict == nil || !conflict.Update {
		return nil
	}
	t := table{graph: graph, deletes: conflict.Delete != nil, external: true, place: "sink.conflict", seen: map[model.Key]bool{}}
	for _, relay := range leftFeeds(graph, m.ModelKey()) {
		t.follow(relay)
	}
	return t.warnings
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

// follow goes through the steps that pass rows on one by one, and through the left side of a join with a table.
// What any other step makes is no copy of its source.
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
		case model.IsRowWise(writer) || t.graph.JoinsSides(output.From) && registry.TableInputs(writer) != nil:
			ofTable := expressionsAt(writer, "right.")
			t.tested(output.From, slices.DeleteFunc(predicates(writer, route), func(e model.Expression) bool { return slices.Contains(ofTable, e) }))
			t.joined(writer)
			for _, before := range leftFeeds(t.graph, output.From) {
				t.follow(before)
			}
		}
	}
}

// joined warns of a join that keeps some rows of a key from the table, or whose results go stale there.
func (t *table) joined(m model.Model) {
	step := m.ModelKey()
	if t.seen[step] {
		return
	}
	t.seen[step] = true
	var missing model.TimeoutAction
	var key []string
	switch m := m.(type) {
	case *model.Join:
		missing, key = m.Missing, fieldsOf(m.Condition, model.ScopeBare, model.ScopeMessage, model.ScopeInput, model.ScopeLeft)
		_, latest := m.Match.(*model.MatchLatest)
		if latest && t.totalled {
			t.warn("join '"+step.Name+"' does not revise its results, so a row keeps the former values of a partner that has changed",
				"send the left rows again after such a change, or read only right fields that never change")
		}
	case *model.LookupJoin:
		missing, key = m.Missing, fieldsIn(expressionsAt(m, "target.")...)
	}
	changes := !t.external && slices.ContainsFunc(key, func(field string) bool { return !slices.Contains(t.key, field) })
	if missing != nil && (t.deletes || changes) {
		t.warn("join '"+step.Name+"' leaves out a delete or an update that finds no partner, so the former row of its key stays",
			"write ON MISSING NULL, and take the rows without a partner out with DELETE WHEN")
	}
}

// tested warns of a condition that lets some rows of a key pass, and not others.
func (t *table) tested(step model.Key, conditions []model.Expression) {
	if t.external {
		return
	}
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
		if !t.external {
			t.topic(m, source)
		}
	case *model.PostgresSource:
		t.publication(m, source)
	case *model.EndpointSource, *model.NatsSource, *model.HTTPSource, *model.PrometheusSource, *model.PulsarSource, *model.RabbitMQSource,
		*model.SQSSource, *model.RedisSource, *model.MQTTSource, *model.ZeroMQSource, *model.WebsocketsSource, *model.SyslogSource,
		*model.ClientSource, *model.JetStreamSource, *model.RedisStreamSource, *model.FileSource:
		// These sources have no snapshot or deletions that an ingestor could leave out.
	}
}

func (t *table) publication(m *model.Ingestor, source *model.PostgresSource) {
	if source.WithoutSnapshot && !t.external {
		t.warn("ingestor '"+m.Name+"' skips the rows that its tables already hold", "leave WITHOUT SNAPSHOT out")
	}
	var read []string
	model.Expressions(m, func(_ string, e model.Expression) { read = append(read, fieldsOf(e, model.ScopeMetadata)...) })
	if !slices.Contains(read, "deleted") && !slices.Contains(read, "operation") {
		clause := "DELETE WHEN"
		if t.external {
			clause = "OR DELETE WHEN"
		}
		t.warn("ingestor '"+m.Name+"' passes a delete on like any other row, so a deleted key stays", "SET gone = metadata.deleted in its route, and write "+clause+" gone")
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
