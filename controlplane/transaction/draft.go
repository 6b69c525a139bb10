package transaction

import (
	"bytes"
	"maps"
	"slices"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Draft is the plan of an OPEN transaction, kept between appends so that an append costs what its own
// statement touches. It answers exactly what Compute answers for the whole queue. It is a cache of the
// leader: COMMIT and reports never use it. A Draft is not safe for concurrent use.
type Draft struct {
	statements []statement.Statement
	// settled has planned the statements before first. Those from first on are the open model run.
	settled *simulation
	first   int
	run     *openRun
}

// NewDraft begins a draft behind the statements that are queued. It fails with failure.UnknownDomain.
func NewDraft(in Inputs, domain string, queued []statement.Statement) (*Draft, error) {
	in.Provisional = true
	s, err := simulate(in, domain)
	return &Draft{statements: queued, settled: s}, err
}

// Holds reports whether the draft, which may be nil, is that of so many statements under the inputs.
func (d *Draft) Holds(in Inputs, statements uint64) bool {
	if d == nil || uint64(len(d.statements)) != statements {
		return false
	}
	domain, err := in.View.Domain(d.settled.plan.Domain)
	return err == nil && in.View.IntakeRevision == d.settled.plan.Intakes && bytes.Equal(basis(in, domain), d.settled.plan.Basis)
}

// Base returns the revision of the domain that the draft is planned against.
func (d *Draft) Base() uint64 { return d.settled.plan.Base }

// Preview returns the identity of the draft in a transaction.
func (d *Draft) Preview(id string) record.Preview {
	return d.settled.plan.Preview(id, uint64(len(d.statements)))
}

// Append plans one more statement and returns its result. It fails like Compute, and the draft must then
// be dropped.
func (d *Draft) Append(s statement.Statement) (record.Outcome, error) {
	last := len(d.statements)
	d.statements = append(d.statements, s)
	if d.run == nil || !joins(s) {
		if err := d.beginStep(last); err != nil {
			return record.Outcome{}, err
		}
	}
	if d.run != nil {
		if outcome, certain := d.run.answer(d.run.add(s)); certain {
			return outcome, nil
		}
	}
	// The complete planner takes steps of one statement, and words every refusal.
	trial := *d.settled
	trial.plan, trial.resources = &Plan{}, maps.Clone(trial.resources)
	if err := trial.steps(d.statements, d.first, last+1); err != nil {
		return record.Outcome{}, err
	}
	outcome := trial.plan.Outcomes[last-d.first]
	trial.plan.Steps[0].Complete(&outcome)
	return outcome, nil
}

// beginStep settles the steps before that of the last statement, and opens its run if it has one.
func (d *Draft) beginStep(last int) error {
	first := d.first
	for next := stepEnd(d.statements, first); next <= last; next = stepEnd(d.statements, first) {
		first = next
	}
	if err := d.settled.steps(d.statements, d.first, first); err != nil {
		return err
	}
	d.first, d.run, d.settled.plan.Steps, d.settled.plan.Outcomes = first, nil, nil, nil
	if joins(d.statements[last]) {
		d.run = newOpenRun(d.settled)
		for _, s := range d.statements[first:last] {
			d.run.add(s)
		}
	}
	return nil
}

// openRun follows a growing model run. Each set holds the models of which its name is true. A statement
// renews them for the models that it can affect.
type openRun struct {
	base   *simulation
	models registry.Run

	differing, moving, unexecutable, pausingEntities, pausingDomain keySet
	// colocating are the placements that may move nodes to others, and the partitioned steps that may move.
	colocating keySet
}

type keySet map[model.Key]bool

func (s keySet) put(key model.Key, member bool) {
	if member {
		s[key] = true
	} else {
		delete(s, key)
	}
}

func newOpenRun(base *simulation) *openRun {
	r := &openRun{base, base.graph.Run(base.options()), keySet{}, keySet{}, keySet{}, keySet{}, keySet{}, keySet{}}
	for _, m := range base.schedule.Models {
		r.assess(m.ModelKey())
	}
	return r
}

func (r *openRun) add(s statement.Statement) registry.Outcome {
	outcome, pending := r.models.Add(s.(statement.ModelStatement))
	inPlace := outcome.Altered && outcome.Former == ""
	for i := 0; i < len(pending); i++ {
		key := pending[i]
		r.assess(key)
		// These are what quiesce.LevelOf and planner.Executable read besides the model itself.
		if key.Kind == model.KindRelay && !inPlace || key.Kind == model.KindEndpoint || key.Kind == model.KindVhost {
			pending = slices.Concat(pending, r.base.graph.Dependents(key), r.models.Graph().Dependents(key))
		}
	}
	return outcome
}

func (r *openRun) assess(key model.Key) {
	graph := r.models.Graph()
	m, exists := graph.Find(key)
	level, differs := quiesce.LevelOf(r.base.graph, graph, key)
	r.differing.put(key, differs)
	rule, _ := m.(*model.Placement)
	r.moving.put(key, exists && scheduler.Moves(r.base.schedule, m, r.base.in.Members))
	// The partitions of a step move one by one, and follow those of another branch.
	divided := (differs || r.moving[key]) && len(scheduler.Entries(r.base.schedule, key)) > 1
	r.colocating.put(key, divided || rule != nil && rule.Policy == model.PlacementPolicyRequireColocation)
	running := r.base.domain.Status == record.DomainStatusRunning
	if running {
		r.pausingDomain.put(key, level == model.LevelDomainPause)
		r.pausingEntities.put(key, level == model.LevelEntityPause || r.moving[key])
	}
	r.unexecutable.put(key, exists && running && !planner.Executable(graph, m, r.base.in.PlainOnly))
}

// answer returns the result of the last statement. It is not certain when anything speaks for a refusal, or groups may move.
func (r *openRun) answer(o registry.Outcome) (outcome record.Outcome, certain bool) {
	level, moved := model.LevelDynamic, len(r.moving)
	switch {
	case len(r.differing) == 0:
		moved = 0
	case len(r.pausingDomain) > 0:
		level = model.LevelDomainPause
	case len(r.pausingEntities) > 0:
		level = model.LevelEntityPause
	}
	outcome = modelOutcome(r.base.graph, r.models.Graph(), o, r.base.in.ContentCheck)
	AddLevel(&outcome, record.StepKindModels, level, moved)
	members := r.base.in.Members
	mayGather := len(members.Live)+len(members.Away) > 1 && (len(r.colocating) > 0 || r.base.domain.Placement == model.PlacementPolicyRequireColocation)
	return outcome, r.models.Valid() && len(r.unexecutable) == 0 && len(members.Eligible) > 0 && !mayGather
}
