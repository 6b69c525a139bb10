package holdings

import (
	"fmt"
	"maps"
	"slices"
	"sync/atomic"

	"nervix/generated/driver"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
	"nervix/runtime/report"
)

// backlog passes records from one source of an ingestor to the next, over an exchange or a rebuild.
type backlog struct {
	inMemory
	*connector.Backlog
	// ingestor is the one that has it now. A source reads it while it is renamed.
	ingestor *atomic.Pointer[revision.Identity]
	drops    *report.Tally
	uncount  func()
}

func (e backlog) size() operator.Size { return operator.Size{Bytes: e.Bytes()} }

func (e backlog) discard() {
	e.Discard()
	e.uncount()
	e.drops.Flush()
}

// backlogged lists the ingestors that run here and whose systems neither deliver again nor wait for an answer.
func backlogged(desired *revision.ExecutionRevision, runs Runs) (ingestors []revision.Identity) {
	for i := range desired.Nodes {
		step := &desired.Nodes[i]
		plan, is := step.Plan.(*revision.Ingestor)
		if is && desired.Mode == revision.BuildModeRunning && runs(step.Identity) && driver.UseSource(plan.Source).Backlog {
			ingestors = append(ingestors, step.Identity)
		}
	}
	return ingestors
}

// Backlogs returns the backlogs that the sources of a revision use. A renamed ingestor keeps its own, and with it its
// subscription. One that must subscribe anew reports the gap.
func (h *Holdings) Backlogs(desired *revision.ExecutionRevision, runs Runs) map[revision.Identity]*connector.Backlog {
	backlogs := map[revision.Identity]*connector.Backlog{}
	formers, next := h.renamed(desired, runs), subscriptionsOf(desired)
	for _, ingestor := range backlogged(desired, runs) {
		place := h.place(kindBacklog, ingestor.Name)
		e, has := h.entries[place].(backlog)
		if former, is := formers[ingestor.Name]; is {
			e = h.entries[h.place(kindBacklog, former)].(backlog)
			delete(h.entries, h.place(kindBacklog, former))
			e.uncount()
		} else if !has {
			if e = h.newBacklog(); h.interrupted(ingestor.Name, next) {
				e.Unsubscribed()
			}
		}
		if !has {
			e.ingestor.Store(&ingestor)
			e.uncount = h.config.Budget.Watch(metric.HoldingClients, h.config.Domain, ingestor.Kind.String()+" "+ingestor.Name, e.Bytes)
		}
		h.entries[place], backlogs[ingestor] = e, e.Backlog
	}
	h.subscriptions = next
	return backlogs
}

func (h *Holdings) newBacklog() backlog {
	c, ingestor := &h.config, new(atomic.Pointer[revision.Identity])
	e := backlog{Backlog: &connector.Backlog{}, ingestor: ingestor, drops: report.NewTally(c.Reporter)}
	e.Lost = func(records int) {
		c.Drops.Add(c.Domain, *ingestor.Load(), records)
		report.Lost(c.Metrics, c.Reporter, metric.LossStopped, report.Event{
			Kind: report.RowLoss, Domain: c.Domain, Node: *ingestor.Load(), Rows: records,
			Message: fmt.Sprintf("%d row(s) that no source delivers again were received and never admitted", records),
		})
	}
	e.Dropped = func(records int, why connector.DropReason) {
		c.Drops.Add(c.Domain, *ingestor.Load(), records)
		report.Lost(c.Metrics, e.drops, metric.LossDropped, report.Event{
			Kind: report.Drop, Domain: c.Domain, Node: *ingestor.Load(), Rows: records, Message: "messages were dropped because " + string(why),
		})
	}
	return e
}

// Announce tells the sources that have a successor in a revision, until the returned function is called.
func (h *Holdings) Announce(desired *revision.ExecutionRevision, runs Runs) (done func()) {
	tell := func(staying []string) {
		for place, e := range h.entries {
			if held, is := e.(backlog); is {
				held.Continued.Store(slices.Contains(staying, place.Name))
			}
		}
	}
	staying := slices.Collect(maps.Values(h.renamed(desired, runs)))
	for _, ingestor := range backlogged(desired, runs) {
		staying = append(staying, ingestor.Name)
	}
	tell(staying)
	return func() { tell(nil) }
}

// subscription is what an ingestor listens to at a system that keeps nothing for it.
type subscription struct {
	system, topic string
	client, group string
}

// subscriptionsOf returns those of the ingestors of a running revision on all nodes, by their names.
func subscriptionsOf(r *revision.ExecutionRevision) map[string]subscription {
	all := map[string]subscription{}
	for i := range r.Nodes {
		plan, is := r.Nodes[i].Plan.(*revision.Ingestor)
		if !is || r.Mode != revision.BuildModeRunning {
			continue
		}
		use := driver.UseSource(plan.Source)
		if !use.LosesUnread {
			continue
		}
		s := subscription{system: use.Name, client: r.Clients[*use.Client].Name}
		switch source := plan.Source.(type) {
		case *revision.NatsSource:
			s.topic, s.group = source.Subject, source.QueueGroup
		case *revision.RedisSource:
			s.topic = source.Channel
		case *revision.WebsocketsSource, *revision.ZeroMQSource, *revision.SyslogSource:
			s.topic = s.client
		case *revision.MQTTSource:
			s.topic = source.Topic
			s.group = r.Nodes[i].Identity.Name // its client id may come from that, so no other ingestor takes the connection over
		case *revision.EndpointSource, *revision.KafkaSource, *revision.HTTPSource, *revision.PrometheusSource, *revision.PulsarSource,
			*revision.RabbitMQSource, *revision.SQSSource, *revision.ClientSource, *revision.JetStreamSource, *revision.RedisStreamSource,
			*revision.PostgresSource, *revision.FileSource:
			// These sources never lose unread records.
		}
		all[r.Nodes[i].Identity.Name] = s
	}
	return all
}

// renamed returns, for each new ingestor that runs here, the one that ran here with its subscription and is gone.
func (h *Holdings) renamed(desired *revision.ExecutionRevision, runs Runs) map[string]string {
	formers, next := map[string]string{}, subscriptionsOf(desired)
	gone := slices.DeleteFunc(slices.Sorted(maps.Keys(h.subscriptions)), func(name string) bool {
		return h.entries[h.place(kindBacklog, name)] == nil || slices.ContainsFunc(desired.Nodes, func(step revision.Node) bool {
			return step.Identity == revision.Identity{Kind: revision.NodeKindIngestor, Name: name}
		})
	})
	for _, ingestor := range backlogged(desired, runs) {
		at := slices.IndexFunc(gone, func(name string) bool { return h.subscriptions[name] == next[ingestor.Name] })
		if at >= 0 && h.entries[h.place(kindBacklog, ingestor.Name)] == nil {
			formers[ingestor.Name] = gone[at]
			gone = slices.Delete(gone, at, at+1)
		}
	}
	return formers
}

// interrupted reports whether an ingestor that gets no backlog takes the place of one with its topic, on any node.
func (h *Holdings) interrupted(ingestor string, next map[string]subscription) bool {
	for name, former := range h.subscriptions {
		if _, stays := next[name]; !stays && former.system == next[ingestor].system && former.topic == next[ingestor].topic {
			return true
		}
	}
	return false
}
