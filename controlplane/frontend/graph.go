package frontend

import (
	"encoding/json"

	"nervix/controlplane/inspect"
	"nervix/controlplane/inspect/diagram"
	"nervix/controlplane/state"
	"nervix/generated/document"
	wire "nervix/generated/session"
	"nervix/generated/statement"
)

// These reads use the view of this node, because they are needed most when there is no leader.

func (i immediate) VisitShowGraph(s *statement.ShowGraph) answer {
	graph, err := i.server.graph(i.server.Commands.View(), i.domain)
	if err != nil {
		return answer{err: err}
	}
	return documented(graph, s.Format, inspect.GraphTable)
}

func (immediate) VisitShowTraffic(s *statement.ShowTraffic) answer { return misrouted(s) }
func (immediate) VisitShowErrors(s *statement.ShowErrors) answer   { return misrouted(s) }

func (s *Server) graph(view *state.View, domain string) (*document.Graph, error) {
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
