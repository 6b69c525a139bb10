package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
)

// Subject is one domain as it is committed and as it executes here.
type Subject struct {
	Domain *state.Domain
	Graph  *registry.Graph
	// Holders lists the nodes that have the state of a step.
	Holders func(model.Key) []string
	// Status is how people read the lifecycle of the domain.
	Status string
	// Snapshot is the local execution; nil while the domain is not installed.
	Snapshot *execution.Snapshot
	// Absent tells why the domain is not up on this node.
	Absent error
	// SlowViewers are the subscriptions for which their relay waits no more.
	SlowViewers []Viewer
	// Troubles are those of the domain on this node.
	Troubles []message.Trouble
	// Elsewhere is what the other cluster nodes have told; see Spread.
	Elsewhere []Reading
}

// Spread reports whether the description of a Model needs Elsewhere. The former owners of a step keep what they have counted.
func (s *Subject) Spread(key model.Key) bool {
	return key.Kind == model.KindHashMap || scheduler.Entries(s.Domain.Schedule, key) != nil
}

// Inspect returns the state of a node here, with what it has done elsewhere; false when it is not installed here.
func (s *Subject) Inspect(identity revision.Identity) (all execution.Inspection, installed bool) {
	if s.Snapshot != nil {
		all, installed = s.Snapshot.Inspect(identity)
	}
	for _, reading := range s.Elsewhere {
		all.Add(identity, reading.Node, reading.Nodes)
	}
	return all, installed
}

// Describe describes a Model of the domain, or one concrete branch of a relay. It fails with
// failure.UnknownModel, and with failure.InvalidBindings when the bindings do not name exactly the
// key of the relay's branch.
func (s *Subject) Describe(what *statement.DescribeModel) ([]string, error) {
	key := what.Key
	found, exists := s.Graph.Find(key)
	if !exists {
		return nil, &failure.UnknownModel{Kind: key.Kind.Text(), Model: key.Name, Domain: s.Domain.Record.Name, Place: failure.AtPath("key.name")}
	}
	d := &description{subject: s, key: key}
	if relay, isRelay := found.(*model.Relay); isRelay && len(what.Bindings) > 0 {
		return d.concrete(relay, what.Bindings)
	}
	if !model.VisitModel[bool](found, describer{d}) {
		return nil, &failure.NotDescribed{Kind: key.Kind.Text(), Place: failure.AtPath("key")}
	}
	if what.Format == statement.FormatJson {
		return d.document(), nil
	}
	return d.lines, nil
}

// description collects the lines of one Model.
type description struct {
	subject *Subject
	key     model.Key
	lines   []string
	// state is the JSON of what a running WASM processor shows.
	state []byte
}

func (d *description) line(name string, value any) {
	d.lines = append(d.lines, fmt.Sprintf("%s: %v", name, value))
}

// head writes name and kind.
func (d *description) head(name string) {
	d.line(name, d.key.Name)
	d.line("kind", strings.ToUpper(d.key.Kind.Text()))
}

func (d *description) placement() {
	entries := scheduler.Entries(d.subject.Domain.Schedule, d.key)
	var replicas, holders []string
	for _, entry := range entries {
		if len(entry.Replicas) > 0 {
			replicas, holders = append(replicas, entry.Replicas...), append(holders, d.subject.Holders(entry.Key)...)
		}
	}
	d.line("owner", d.subject.owners(d.key))
	d.line("replicas", nodeList(replicas))
	if replicas != nil {
		d.line("holders", nodeList(holders))
	}
	if len(entries) > 1 {
		d.line("partitions", len(entries))
	}
}

// owners names the cluster nodes that own a partition of a step.
func (s *Subject) owners(key model.Key) string {
	return nodeList(scheduler.Owners(s.Domain.Schedule, key))
}

// nodeList names each of some cluster nodes once.
func nodeList(nodes []string) string {
	var distinct []string
	for _, node := range nodes {
		if !slices.Contains(distinct, node) {
			distinct = append(distinct, node)
		}
	}
	return orDash(strings.Join(distinct, ","))
}

func orDash(text string) string {
	if text == "" {
		return "-"
	}
	return text
}

func presence(present bool) string {
	if present {
		return "present"
	}
	return "none"
}

func attachment(detached bool) string {
	if detached {
		return "DETACHED"
	}
	return "ATTACHED"
}

func branchName(b model.Branching) string {
	if b.Branch == "" {
		return "UNBRANCHED"
	}
	return b.Branch
}

func from(inputs []model.Input) string {
	return join(inputs, func(in model.Input) string { return in.Relay })
}

func join[T any](list []T, text func(T) string) string {
	parts := make([]string, len(list))
	for i := range list {
		parts[i] = text(list[i])
	}
	return strings.Join(parts, ",")
}

func flushText(f model.Flush) string {
	switch f := f.(type) {
	case *model.FlushImmediate:
		return "IMMEDIATE"
	case *model.FlushEach:
		return f.Interval.Text + " max-batch-size=" + f.MaxBatchSize.Text
	}
	return "none"
}

func built(c model.Construction) string {
	return presence(c.Inherit != nil || len(c.Set) > 0 || c.Where != nil || len(c.Invoke) > 0)
}

func (d *description) output(i int, into, construction, branch string, flush model.Flush) {
	d.line(fmt.Sprintf("output %d", i), fmt.Sprintf("into=%s construction=%s branch=%s flush=%s", into, construction, branch, flushText(flush)))
}

// routeBranch names the branch of the routes of a processor, which is that of the processor.
func routeBranch(b model.Branching) string { return cmp.Or(b.Branch, "NODE-WIDE") }

func (d *description) routes(routes []model.Route, branching model.Branching) {
	d.line("outputs", len(routes))
	for i, route := range routes {
		d.output(i, route.Relay, built(route.Construction), routeBranch(branching), route.Flush)
	}
}

func (d *description) entryRoutes(routes []model.EntryRoute) {
	d.line("outputs", len(routes))
	for i, route := range routes {
		d.output(i, route.Relay, built(route.Construction), branchName(route.Branching), route.Flush)
	}
}

// local reads the execution of the described node.
func (d *description) local() (execution.Inspection, bool) {
	return d.subject.Inspect(planner.Identity(d.key))
}

// connection writes the state of the link to the external system.
func (d *description) connection(local execution.Inspection) {
	problem, backoff, wait := "-", "-", "-"
	if r := local.Readiness; r != nil && r.Err != nil {
		problem = r.Err.Error()
		if r.Backoff > 0 {
			backoff, wait = r.Backoff.String(), r.Backoff.String()
		}
	}
	d.line("transient error", problem)
	d.line("reconnect backoff", backoff)
	d.line("reconnect wait", wait)
	var warnings []string
	for _, notice := range local.Notices {
		switch notice.Kind {
		case connector.NoticeGap:
			d.line("last gap", notice.Time.UTC().Format(time.RFC3339)+" "+notice.Text)
		case connector.NoticeWarning:
			warnings = append(warnings, notice.Text)
		case connector.NoticeFact:
			d.line(notice.Subject, notice.Text)
		}
	}
	if len(warnings) > 0 {
		d.line("connection warning", strings.Join(warnings, "; "))
	}
}

func (d *description) junction(m *model.Junction) {
	d.head("junction")
	d.placement()
	d.line("from", from(m.Inputs))
	d.line("branch", branchName(m.Branching))
	d.line("mode", attachment(m.Detached))
	d.line("filter-where", presence(m.Filter != nil))
	if len(m.Unnest) > 0 {
		d.line("unnest", join(m.Unnest, grammar.RenderUnnested))
	}
	if selection := grammar.RenderRanking(&model.Ranking{Keys: m.Order, Limit: m.Limit}); selection != "" {
		d.line("selection", selection)
	}
	d.line("branch-local", true)
	d.routes(m.Routes, m.Branching)
	d.localMetrics()
}

func (d *description) deduplicator(m *model.Deduplicator) {
	keys := join(m.Keys, grammar.RenderExpr)
	d.head("deduplicator")
	d.placement()
	d.line("from", from(m.Inputs))
	d.line("mode", attachment(m.Detached))
	d.line("deduplicate on", keys)
	d.line("max time", m.MaxTime.Text)
	d.line("filter-where", presence(m.Filter != nil))
	d.line("branch-local", true)
	d.durability(true)
	d.line("state structures", 1)
	d.lines = append(d.lines, "structure 0:")
	d.line("  function", "DEDUPLICATE_ON")
	d.line("  storage", "recent_key_set")
	d.line("  key expressions", keys)
	d.line("  max time", m.MaxTime.Text)
	d.routes(m.Routes, m.Branching)
	d.localMetrics()
}

func (d *description) emitter(m *model.Emitter) {
	d.head("emitter")
	d.placement()
	local, _ := d.local()
	d.connection(local)
	d.line("from", join(m.Inputs, func(in model.EmitterInput) string { return in.Relay }))
	d.line("codec", codecName(m.Codec))
	sink, mode := sinkOf(m.Sink)
	d.line("sink", sink)
	d.line("publishing mode", mode)
	d.line("filter-map", built(m.Construction))
	d.metrics(local)
}

// sinkOf splits the canonical text of a sink into its destination and its publishing mode.
func sinkOf(sink model.Sink) (destination, mode string) {
	destination, mode, _ = strings.Cut(grammar.RenderSink(sink), " MODE ")
	return destination, mode
}

func (d *description) relay(m *model.Relay) {
	d.head("relay")
	d.line("schema", m.Schema)
	d.line("branched by", branchName(m.Branching))
	fields := "-"
	if branch, exists := d.subject.Graph.Find(model.Key{Kind: model.KindBranch, Name: m.Branching.Branch}); exists {
		if schema, exists := d.subject.Graph.Find(model.Key{Kind: model.KindSchema, Name: branch.(*model.Branch).Schema}); exists {
			fields = join(schema.(*model.Schema).Fields, func(f model.SchemaField) string { return f.Name })
		}
	}
	d.line("branch fields", fields)
	d.line("capacity", m.Capacity)
	d.line("materialized state", presence(m.Materialized))
	if m.Branching.Branch != "" {
		d.line("branch-local describe", "use WHERE bindings")
	}
	d.slowViewers(m.Name)
	d.waits(m.Name)
	d.buffers(m.Name, nil)
}
