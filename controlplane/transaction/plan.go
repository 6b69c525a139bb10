package transaction

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction/topology"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Inputs are what a plan is computed from, captured together.
type Inputs struct {
	View    *state.View
	Members scheduler.Members
	// DeriveQuiesce is the setting of the same name.
	DeriveQuiesce bool
	// PlainOnly tells that the nodes have no HTTPS listener.
	PlainOnly bool
	// ContentCheck judges the content of resources; nil takes it unread.
	ContentCheck registry.ContentCheck
	// Forbidden reports whether the sender may not change another domain. Nil forbids none.
	Forbidden func(domain string) bool
	// Provisional lets the last model run stay incomplete, for statements that are queued (CP-107).
	Provisional bool
}

// Plan is what statements do to a domain, in order.
type Plan struct {
	// Domain is the domain, Base its revision and Intakes the intake revision planned against.
	Domain        string
	Base, Intakes uint64
	// Incomplete tells why the last model run cannot be committed; empty when it can be.
	Incomplete string
	// Basis is the digest of everything that the plan depends on besides the statements.
	Basis []byte
	// Steps are the execution steps.
	Steps []Step
	// Outcomes has the result of every statement, without the quiesce level.
	Outcomes []record.Outcome
}

// Step is one execution step.
type Step struct {
	// First and Last are the statements, counted from 0.
	First, Last int
	// Effect is what is recorded; nil when nothing changes.
	Effect record.Effect
	// Kind is what the step does, Subject what a step that is no model run is about.
	Kind    record.StepKind
	Subject string
	// Change is what a model step pauses; nil for all others.
	Change *quiesce.Result
	// Level is what applying the step pauses.
	Level model.Level
	// Moved lists the nodes whose owner moves.
	Moved []model.Key

	// graphs has both sides with what led from one to the other; nil for a step that leaves the graph alone.
	graphs *topology.Step
	// owners is the schedule that the step finds.
	owners *record.DomainSchedule
	// emptied are the relays whose rows a START ends.
	emptied []model.Key
	rewinds rewinds
}

// Complete adds to the result of the last statement of a step what its change pauses.
func (s *Step) Complete(outcome *record.Outcome) {
	if s.Change != nil {
		AddLevel(outcome, s.Kind, s.Level, len(s.Moved))
	}
}

// AddLevel adds to the result of a statement what its step pauses, and how many owners move.
func AddLevel(outcome *record.Outcome, kind record.StepKind, level model.Level, moved int) {
	outcome.Level = &level
	if kind == record.StepKindModels && !outcome.AlreadyExisted {
		outcome.Lines[0] += fmt.Sprintf("; quiesce level: %s; planned relocations: %d", level, moved)
	}
}

// Compute plans statements for a domain. It fails with failure.UnknownDomain, with the violations
// of a model run, with the failure of a lifecycle, domain or resource statement, with every
// failure.EngineMissing and failure.SecureListenerOff of a domain that runs or is to run, or with
// failure.NotQueueable.
func Compute(in Inputs, domain string, statements []statement.Statement) (*Plan, error) {
	s, err := simulate(in, domain)
	if err != nil {
		return nil, err
	}
	if err := s.steps(statements, 0, len(statements)); err != nil {
		return nil, err
	}
	return s.plan, nil
}

// simulate begins a simulation at the present state of a domain.
func simulate(in Inputs, domain string) (*simulation, error) {
	d, err := in.View.Domain(domain)
	if err := cmp.Or(err, in.View.Complete(domain)); err != nil {
		return nil, err
	}
	graph, err := d.Graph()
	if err != nil {
		return nil, err
	}
	s := &simulation{
		in: in, domain: d.Record, stored: graph, graph: graph, schedule: d.Schedule,
		resources: in.View.Resources(domain),
		plan:      &Plan{Domain: domain, Base: d.Record.Revision, Intakes: in.View.IntakeRevision, Basis: basis(in, d)},
	}
	s.intakes, err = in.View.Intakes(domain)
	return s, err
}

// basis digests the captured inputs. The routes of other domains are left out: they can refuse a plan, but not change it.
func basis(in Inputs, d *state.Domain) []byte {
	h := sha256.New()
	number := func(n uint64) { _, _ = h.Write(binary.BigEndian.AppendUint64(nil, n)) }
	text := func(s string) { number(uint64(len(s))); _, _ = h.Write([]byte(s)) }
	text(d.Record.Name)
	number(d.Record.Revision)
	for _, group := range [][]string{in.Members.Live, in.Members.Eligible} {
		number(uint64(len(group)))
		for _, node := range group {
			text(node)
		}
	}
	number(uint64(in.Members.Replicas))
	if in.DeriveQuiesce {
		number(1)
	}
	return h.Sum(nil)
}

// Effects lists what the steps record.
func (p *Plan) Effects() []record.Effect {
	effects := make([]record.Effect, len(p.Steps))
	for i := range p.Steps {
		effects[i] = p.Steps[i].Effect
	}
	return effects
}

// Preview returns the identity of a plan of a transaction.
func (p *Plan) Preview(id string, position uint64) record.Preview {
	return record.Preview{Transaction: id, Position: position, Basis: p.Basis}
}

// PreviewText names a preview for people.
func PreviewText(p *record.Preview) string {
	return fmt.Sprintf("%s at %d (%s)", p.Transaction, p.Position, hex.EncodeToString(p.Basis[:min(6, len(p.Basis))]))
}

// simulation carries the state that the statements so far lead to.
type simulation struct {
	in       Inputs
	plan     *Plan
	intakes  []registry.Intake
	domain   *record.Domain
	graph    *registry.Graph
	schedule *record.DomainSchedule
	// stored is the graph before the first statement.
	stored *registry.Graph
	// resources has the number of versions of every resource.
	resources registry.Resources
}

// steps plans the statements from first up to end, which are boundaries of steps.
func (s *simulation) steps(statements []statement.Statement, first, end int) (err error) {
	for first < end && err == nil {
		next := stepEnd(statements[:end], first)
		switch only := statements[first].(type) {
		case statement.ModelStatement:
			err = s.models(first, statements[first:next], next == len(statements))
		case statement.EffectStatement:
			err = statement.VisitEffectStatement(only, effectStep{s, first})
		default:
			err = &failure.NotQueueable{Form: only.Form()}
		}
		first = next
	}
	return err
}

// stepEnd returns the end of the step that begins at a statement.
func stepEnd(statements []statement.Statement, first int) int {
	next := first + 1
	if !joins(statements[first]) {
		return next
	}
	for next < len(statements) && joins(statements[next]) {
		next++
	}
	for next < len(statements) && isRewind(statements[next]) {
		next++
	}
	return next
}

// joins reports whether a statement forms one step with such statements next to it. REBIND RESOURCE is a
// step of its own (CP-059).
func joins(s statement.Statement) bool {
	_, rebinds := s.(*statement.RebindResource)
	return s.Class() == statement.ClassModel && !rebinds
}

func (s *simulation) options() registry.Options {
	return registry.Options{
		DeriveQuiesce: s.in.DeriveQuiesce, Intakes: s.intakes, Resources: s.resources, Paced: s.domain.Pace != nil,
		ContentCheck: s.in.ContentCheck, Forbidden: s.in.Forbidden, Upgrading: !s.in.View.Raised(),
	}
}

// executable refuses a graph that needs engines which do not exist, or a listener that is off, with
// all of them (EP-021).
func (s *simulation) executable(graph *registry.Graph) error {
	missing := append(planner.Missing(graph), planner.Endless(graph)...)
	if s.in.PlainOnly {
		missing = append(missing, planner.Unheard(graph)...)
	}
	return errors.Join(missing...)
}

// members returns the cluster nodes with their load, where there is a choice between them.
func (s *simulation) members() scheduler.Members {
	members := s.in.Members
	if len(members.Eligible) > 1 {
		members.Load = s.in.View.Load(s.domain.Name)
	}
	return members
}

// models plans a run of model statements, and the rewinds at its end, as one change.
func (s *simulation) models(first int, whole []statement.Statement, final bool) error {
	run, options := whole, s.options()
	if at := slices.IndexFunc(whole, isRewind); at >= 0 {
		run, final = whole[:at], false // no later statement joins the run
	}
	candidate, err := s.graph.Apply(run, options)
	if err != nil && final && s.in.Provisional {
		s.plan.Incomplete = firstLine(err)
		options.Provisional = true
		candidate, err = s.graph.Apply(run, options)
	}
	if err != nil {
		return err
	}
	placed, err := scheduler.Place(s.schedule, candidate.Graph,
		scheduler.Lifecycle{Status: s.domain.Status, StartVersion: s.domain.StartVersion, Policy: s.domain.Placement}, s.members())
	if err != nil {
		return err
	}
	rewinds, err := s.rewind(first+len(run), whole[len(run):], candidate.Graph, placed)
	if err != nil {
		return err
	}
	moved := scheduler.Moved(s.schedule, placed)
	running := s.domain.Status == record.DomainStatusRunning
	step := Step{First: first, Last: first + len(whole) - 1, Moved: moved, rewinds: rewinds}
	step.Change = quiesce.Classify(s.graph, candidate.Graph, running, slices.Concat(moved, rewinds.ingestors)...)
	step.Level = step.Change.Level
	if len(run) == 0 {
		step.Kind, step.Subject = record.StepKindRewind, rewinds.ingestors[0].Name
	}
	if err := cmp.Or(s.force(step.Change, run), s.splittable(step.Change, candidate.Graph)); err != nil {
		if !final || !s.in.Provisional {
			return err
		}
		s.plan.Incomplete = firstLine(err)
	}
	s.found(&step, candidate.Graph, append(operations(first, candidate.Outcomes), rewinds.operations...)...)
	if running && !step.Change.Unchanged() {
		if err := s.executable(candidate.Graph); err != nil {
			return err
		}
	}
	for _, outcome := range candidate.Outcomes {
		s.plan.Outcomes = append(s.plan.Outcomes, modelOutcome(s.graph, candidate.Graph, outcome, s.in.ContentCheck))
	}
	s.plan.Outcomes = append(s.plan.Outcomes, rewinds.outcomes...)
	if step.Change.Unchanged() && len(rewinds.ingestors) == 0 {
		step.Level, step.Moved, step.graphs = model.LevelDynamic, nil, nil
		s.plan.Steps = append(s.plan.Steps, step)
		return nil
	}
	change := s.change(step.Change, candidate.Graph, placed)
	step.Effect = change
	s.plan.Steps = append(s.plan.Steps, step)
	next := s.domain.Clone()
	next.Nodes = placed.Nodes
	s.graph = candidate.Graph
	s.advance(next, registry.Changed(s.schedule.Models, change))
	return nil
}

// force notes the running emitters that a pausing run alters with FORCE. It fails with
// failure.ForceWithDomainPause.
func (s *simulation) force(change *quiesce.Result, run []statement.Statement) error {
	for _, each := range run {
		if alter, is := each.(*statement.AlterModel); is && alter.Force && change.Level != model.LevelDynamic {
			if _, runs := s.graph.Find(alter.Key); runs {
				change.Forced = append(change.Forced, alter.Key)
			}
		}
	}
	slices.SortFunc(change.Forced, registry.CompareKeys)
	if change.Forced = slices.Compact(change.Forced); len(change.Forced) > 0 && change.Level == model.LevelDomainPause {
		return &failure.ForceWithDomainPause{Domain: s.domain.Name, Emitter: change.Forced[0].Name}
	}
	return nil
}

// found notes what a step finds and leads to.
func (s *simulation) found(step *Step, candidate *registry.Graph, operations ...topology.Operation) {
	step.owners = s.schedule
	step.graphs = &topology.Step{Base: s.graph, Candidate: candidate, Change: step.Change, Operations: operations}
}

// operations tells which models the statements of a run are about.
func operations(first int, outcomes []registry.Outcome) []topology.Operation {
	list := make([]topology.Operation, len(outcomes))
	for i, o := range outcomes {
		list[i] = topology.Operation{Number: uint32(first + i + 1), Keys: append([]model.Key{o.Key}, o.Rebound...)}
		for _, implied := range o.Implied {
			list[i].Keys = append(list[i].Keys, implied.Key)
		}
		if o.Former != "" {
			list[i].Keys = append(list[i].Keys, model.Key{Kind: o.Key.Kind, Name: o.Former})
		}
	}
	return list
}

// change returns the net change that is recorded.
func (s *simulation) change(r *quiesce.Result, graph *registry.Graph, placed *record.DomainSchedule) *record.ModelChange {
	c := &record.ModelChange{
		Domain: s.domain.Name, Base: s.plan.Base, Intakes: s.plan.Intakes, Drop: r.Dropped, Nodes: placed.Nodes,
	}
	keys := slices.Concat(r.Created, r.Changed)
	slices.SortFunc(keys, registry.CompareKeys)
	for _, k := range keys {
		m, _ := graph.Find(k)
		c.Put = append(c.Put, m)
	}
	return c
}

func (s *simulation) advance(next *record.Domain, models []model.Model) {
	s.domain = next
	s.schedule = &record.DomainSchedule{
		Domain: next.Name, Status: next.Status, StartVersion: next.StartVersion, Models: models, Nodes: next.Nodes,
	}
}
