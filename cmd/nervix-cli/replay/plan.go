package replay

import (
	"fmt"
	"slices"
	"strings"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/registry"
	"nervix/generated/datatype"
	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/runtime/execution/offline"
	"nervix/runtime/guest"
	"nervix/runtime/store/content"
)

// Plan is a graph that is ready to be fed.
type Plan struct {
	Revision *revision.ExecutionRevision
	Content  content.Library
	Secrets  content.Secrets
	Guests   *guest.Engine
	graph    *Graph
	threads  *datafile.Threads
	// guesses lets the times of JSON for a relay have the spellings that those of a table may have.
	guesses bool
	entries map[string][]Entry
	answers map[string]*Answers
	// declared is the revision without the ingestors that feed relays.
	declared *revision.ExecutionRevision
}

// Entry is an ingestor that takes records.
type Entry struct {
	Ingestor string
	Plan     *revision.Ingestor
	Codec    *revision.Codec
	Schema   *revision.Schema
	// Time is the column that tells when a record arrives; nil without one.
	Time *uint32
	// target is that of Plan.Cut; nil without one.
	target *datafile.Target
}

// added reports whether it feeds a relay, so that nobody has declared its codec.
func (e *Entry) added() bool { return strings.HasPrefix(e.Ingestor, addedPrefix) }

// Exit is a relay or an emitter whose rows can be taken.
type Exit struct {
	Name string
	// Table is that of a relay, and Codec that of an emitter. The other one is nil.
	Table *datafile.Table
	Codec *revision.Codec
	// errors tells that only error and timeout routes lead here.
	errors bool
}

// Selection says what of a graph runs, and on what.
type Selection struct {
	// Inputs name endpoints, ingestors, relays, or the lookups that they answer. The empty name stands for the only way in.
	Inputs []string
	// Time names the field that tells when a record arrives. Empty takes that of TIMESTAMP AT.
	Time string
	// Node names the only node that runs; empty runs all.
	Node string
}

func usage(format string, arguments ...any) error {
	return &failure.UsageError{Reason: fmt.Sprintf(format, arguments...)}
}

// Plan prepares the graph for inputs.
func (g *Graph) Plan(selection Selection) (*Plan, error) {
	p := &Plan{Content: g.content, Secrets: g.Secrets, Guests: g.Guests, graph: g, entries: map[string][]Entry{}, answers: map[string]*Answers{}}
	whole, err := g.revise(g.models)
	if err != nil {
		return nil, err
	}
	if p.declared, err = only(whole, selection.Node); err != nil {
		return nil, err
	}
	ingestors, added := map[string][]string{}, ""
	for _, input := range selection.Inputs {
		if _, known := ingestors[input]; known {
			continue
		}
		names, relay, unresolved := p.resolve(input)
		if names == nil { // a lookup goes before a relay of its name
			named, err := p.expectAnswers(input)
			if err != nil {
				return nil, err
			}
			if named {
				continue
			}
		}
		if ingestors[input] = names; unresolved != nil {
			return nil, unresolved
		}
		if relay != nil {
			name := fmt.Sprintf("%s%d", addedPrefix, len(ingestors))
			ingestors[input], added = []string{name}, added+feeder(name, whole, relay, selection.Time)
		}
	}
	if p.Revision, err = p.extend(added, selection.Node); err != nil {
		return nil, err
	}
	timed := selection.Time == ""
	for input, names := range ingestors {
		for _, name := range names {
			entry := p.entry(name, selection.Time)
			p.entries[input], timed = append(p.entries[input], entry), timed || timeColumn(entry.Schema, selection.Time) != nil
		}
	}
	if !timed {
		return nil, usage("no input has a DATETIME field '%s' that could tell the time", selection.Time)
	}
	return p, nil
}

// addedPrefix begins the names of the models that feed relays.
const addedPrefix = "_file_"

// only returns a revision whose only task is the named one, besides those that were added.
func only(whole *revision.ExecutionRevision, name string) (*revision.ExecutionRevision, error) {
	if name == "" {
		return whole, nil
	}
	part, found := *whole, false
	part.Nodes = slices.DeleteFunc(slices.Clone(whole.Nodes), func(n revision.Node) bool {
		if n.Identity.Kind == revision.NodeKindRelay || n.Identity.Kind == revision.NodeKindLookup || strings.HasPrefix(n.Identity.Name, addedPrefix) {
			return false
		}
		found = found || strings.EqualFold(n.Identity.Name, name)
		return !strings.EqualFold(n.Identity.Name, name)
	})
	if !found {
		return nil, usage("the graph has no ingestor, processor or emitter '%s'", name)
	}
	return &part, nil
}

// extend returns the revision of the graph with further statements.
func (p *Plan) extend(text, node string) (*revision.ExecutionRevision, error) {
	if text == "" {
		return p.declared, nil
	}
	request, err := grammar.Parse(text)
	if err != nil {
		return nil, err
	}
	statements := make([]statement.Statement, len(request.Statements))
	for i := range statements {
		statements[i] = request.Statements[i].Statement
	}
	candidate, err := p.graph.models.Apply(statements, registry.Options{Resources: p.graph.resources})
	if err != nil {
		return nil, err
	}
	whole, err := p.graph.revise(candidate.Graph)
	if err != nil {
		return nil, err
	}
	return only(whole, node)
}

// Entries returns the ingestors of an input of the selection.
func (p *Plan) Entries(input string) []Entry { return p.entries[input] }

func (p *Plan) entry(name, time string) Entry {
	for identity, plan := range nodes[*revision.Ingestor](p.Revision) {
		if identity == name {
			codec := &p.Revision.Codecs[plan.Codec]
			entry := Entry{Ingestor: name, Plan: plan, Codec: codec, Schema: &p.Revision.Schemas[codec.Schema], Time: offline.TimeField(plan)}
			if column := timeColumn(entry.Schema, time); column != nil {
				entry.Time = column
			}
			return entry
		}
	}
	return Entry{} // resolve has found the name in this graph
}

func timeColumn(schema *revision.Schema, name string) *uint32 {
	for i, field := range schema.Fields {
		if strings.EqualFold(field.Name, name) && field.Type.Kind == datatype.KindDatetime {
			return new(uint32(i))
		}
	}
	return nil
}

// nodes lists the names and plans of the nodes of one kind.
func nodes[T revision.Plan](of *revision.ExecutionRevision) func(func(string, T) bool) {
	return func(yield func(string, T) bool) {
		for i := range of.Nodes {
			if plan, is := of.Nodes[i].Plan.(T); is && !yield(of.Nodes[i].Identity.Name, plan) {
				return
			}
		}
	}
}

// qualified splits a name such as relay:orders. It returns the name if the kind fits, and else one that nothing has.
func qualified(name, kind string) string {
	if prefix, rest, has := strings.Cut(strings.ToLower(name), ":"); has && prefix == kind {
		return rest
	}
	return strings.ToLower(name)
}

// resolve returns the ingestors that a name stands for, or its relay.
func (p *Plan) resolve(input string) ([]string, *revision.Relay, error) {
	if input == "" {
		ways := p.waysIn()
		if len(ways) != 1 {
			return nil, nil, usage("name where the input goes, as in --in NAME=FILE; the graph begins at %s", list(ways))
		}
		input = ways[0]
	}
	var ofEndpoint []string
	for name, plan := range nodes[*revision.Ingestor](p.declared) {
		if p.endpoint(plan) == qualified(input, "endpoint") {
			ofEndpoint = append(ofEndpoint, name)
		}
	}
	if len(ofEndpoint) > 0 {
		return ofEndpoint, nil, nil
	}
	for name := range nodes[*revision.Ingestor](p.declared) {
		if name == qualified(input, "ingestor") {
			return []string{name}, nil, nil
		}
	}
	if relay := p.relay(qualified(input, "relay")); relay != nil {
		return nil, relay, nil
	}
	return nil, nil, usage("the graph has no endpoint, ingestor or relay '%s'; it begins at %s", input, list(p.waysIn()))
}

func (p *Plan) relay(name string) *revision.Relay {
	for i := range p.declared.Relays {
		if p.declared.Relays[i].Name == name {
			return &p.declared.Relays[i]
		}
	}
	return nil
}

// endpoint returns the name of the endpoint of an ingestor; empty for other sources.
func (p *Plan) endpoint(plan *revision.Ingestor) string {
	if index := driver.UseSource(plan.Source).Endpoint; index != nil {
		return p.declared.Endpoints[*index].Name
	}
	return ""
}

// waysIn lists the endpoints and other ingestors, or else the relays that are read and that nothing fills.
func (p *Plan) waysIn() (ways []string) {
	for name, plan := range nodes[*revision.Ingestor](p.declared) {
		way := "ingestor:" + name
		if endpoint := p.endpoint(plan); endpoint != "" {
			way = "endpoint:" + endpoint
		}
		if !slices.Contains(ways, way) {
			ways = append(ways, way)
		}
	}
	if len(ways) > 0 {
		return ways
	}
	for i, use := range relayUses(p.declared) {
		if !use.routed && !use.failed && (use.read || len(p.declared.Relays) == 1) {
			ways = append(ways, "relay:"+p.declared.Relays[i].Name)
		}
	}
	return ways
}

func list(names []string) string {
	if len(names) == 0 {
		return "nothing"
	}
	return strings.Join(names, ", ")
}
