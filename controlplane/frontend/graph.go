package frontend

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"nervix/controlplane/access"
	"nervix/controlplane/inspect"
	"nervix/controlplane/inspect/diagram"
	"nervix/controlplane/inspect/traffic"
	"nervix/controlplane/state"
	"nervix/generated/document"
	"nervix/generated/message"
	wire "nervix/generated/session"
	"nervix/generated/statement"
)

// These reads use the view of this node, because they are needed most when there is no leader.

func (i immediate) VisitShowGraph(s *statement.ShowGraph) answer {
	view := i.server.Commands.View()
	graph, err := i.server.graph(view, i.domain, access.Holds(view, i.peer.User, statement.RightChange, i.domain))
	if err != nil {
		return answer{err: err}
	}
	return documented(graph, s.Format, inspect.GraphTable)
}

func (i immediate) VisitShowTraffic(s *statement.ShowTraffic) answer {
	view := i.server.Commands.View()
	d, err := view.Domain(i.domain)
	if err != nil {
		return answer{err: err}
	}
	shown, err := i.server.traffic.of(i.ctx, graphVersion{i.domain, d.Record.Revision}, func(ctx context.Context) (*document.Traffic, error) {
		graph, err := i.server.graph(view, i.domain, false)
		if err != nil {
			return nil, err
		}
		at := i.server.now()
		return traffic.Of(graph, i.server.answers(ctx, i.domain, message.TopicTraffic), at), nil
	})
	if err != nil {
		return answer{err: err}
	}
	return documented(shown, s.Format, inspect.TrafficTable)
}

func (i immediate) VisitShowErrors(s *statement.ShowErrors) answer {
	if _, err := i.server.Commands.View().Domain(i.domain); err != nil {
		return answer{err: err}
	}
	return documented(traffic.Errors(i.domain, i.server.answers(i.ctx, i.domain, message.TopicErrors)), s.Format, inspect.ErrorTable)
}

// ResetDropped is command.Config.ResetDropped.
func (s *Server) ResetDropped(ctx context.Context, domain string) []string {
	return traffic.ResetLines(s.answers(ctx, domain, message.TopicResetDropped))
}

// answerPatience is how long a node may take before it counts as silent. The figures of the others age meanwhile.
const answerPatience = time.Second

// answers asks all members, this one included.
func (s *Server) answers(ctx context.Context, domain string, topic message.Topic) traffic.Answers {
	ctx, cancel := context.WithTimeout(ctx, answerPatience)
	defer cancel()
	subject, answers := message.Subject{Domain: domain, Topic: topic}, traffic.Answers{}
	for _, node := range s.Peers.Others() {
		answers[node.Name] = nil
	}
	answers[s.Peers.Self], _ = s.readings(ctx, subject) // Only flows can fail, and these topics have none.
	for _, reading := range s.ask(ctx, subject) {
		answers[reading.Node] = reading.Readings
	}
	return answers
}

// sharing is how long one reading of the traffic serves all askers.
const sharing = 500 * time.Millisecond

// graphVersion tells a graph from its successors, and from those of a namesake.
type graphVersion struct {
	domain   string
	revision uint64
}

// sharedTraffic keeps many consoles from costing more than one. The zero value is ready.
type sharedTraffic struct{ readings sync.Map }

type sharedReading struct {
	done    chan struct{}
	traffic *document.Traffic
	err     error
}

// of returns a reading that is under way or recent, or else makes one. That outlives the context, because others wait for it.
func (s *sharedTraffic) of(ctx context.Context, graph graphVersion, read func(context.Context) (*document.Traffic, error)) (*document.Traffic, error) {
	found, shared := s.readings.LoadOrStore(graph, &sharedReading{done: make(chan struct{})})
	r := found.(*sharedReading)
	if !shared {
		began := time.Now()
		r.traffic, r.err = read(context.WithoutCancel(ctx))
		close(r.done)
		time.AfterFunc(sharing-time.Since(began), func() { s.readings.Delete(graph) })
	}
	select {
	case <-r.done:
		return r.traffic, r.err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (s *Server) graph(view *state.View, domain string, withAddresses bool) (*document.Graph, error) {
	d, err := view.Domain(domain)
	if err != nil {
		return nil, err
	}
	models, err := d.Graph()
	if err != nil {
		return nil, err
	}
	var alone []string
	if d.Running() || len(s.Peers.Others()) == 0 {
		alone = []string{s.Peers.Self}
	}
	graph := diagram.Of(models, d.Record.Nodes, alone...)
	if withAddresses {
		diagram.Locate(graph, models)
	}
	graph.Revision, graph.Status = d.Record.Revision, inspect.DomainStatus(view, d.Record)
	return graph, nil
}

// documented answers with a document, and with its form for people unless the statement asks for JSON.
func documented[D any](d *D, format statement.Format, forPeople func(*D) wire.Result) answer {
	encoded, err := encode(d)
	if err != nil {
		return answer{err: err}
	}
	result := wire.Result{Lines: []string{encoded}}
	if format != statement.FormatJson {
		result = forPeople(d)
	}
	result.Document = encoded
	return answer{result: result}
}

func encode(d any) (string, error) {
	encoded, err := json.Marshal(d)
	return string(encoded), err
}
