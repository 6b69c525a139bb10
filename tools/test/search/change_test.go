package search

import (
	"slices"
	"time"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	stored "nervix/generated/record"
	"nervix/generated/revision"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/runtime/pause"
)

// must fails on an error that no injected fault explains.
func (s *server) must(err error) {
	if err != nil {
		s.fail("refusal: %s", registrytest.Describe(err))
	}
}

// candidate returns the models that statements lead to, and the emitters that they force.
func (s *server) candidate(text string) (models *registry.Graph, forced []model.Key) {
	s.say("%s", text)
	request, err := grammar.Parse(text)
	s.must(err)
	var statements []statement.Statement
	for _, parsed := range request.Statements {
		statements = append(statements, parsed.Statement)
		if alter, is := parsed.Statement.(*statement.AlterModel); is && alter.Force {
			forced = append(forced, alter.Key)
		}
	}
	candidate, err := s.models.Apply(statements, registry.Options{})
	s.must(err)
	return candidate.Graph, forced
}

func (s *server) create() {
	s.say("CREATE %s;", when(s.graph.paced, "PACED DOMAIN shop WITH PERIOD 1s SKEW 1s")+when(!s.graph.paced, "UNPACED DOMAIN shop"))
	s.models = registrytest.Empty(s.t)
	s.models, _ = s.candidate(s.graph.script())
	s.open()
}

// change commits a random transaction in the steps of the command service: pause, record, install, resume.
func (s *server) change() {
	d, edited := s.fork(), s.editor
	text, named := edited.transaction()
	candidate, forced := s.candidate(text)
	change := quiesce.Classify(s.models, candidate, true)
	if change.Level == model.LevelEntityPause { // a domain pause refuses FORCE
		change.Forced = forced
	}
	before, bound := s.host.Domain(domain).Snapshot().Tasks, time.Duration(0)
	if change.Level != model.LevelDynamic {
		resume := s.pause(change)
		if resume == nil {
			return
		}
		defer resume()
		s.paused.Store(change.Level == model.LevelEntityPause)
		defer s.paused.Store(false)
		bound = changeTimeout
	} else if !change.Unchanged() && s.faults.blocked() {
		s.reach("hot change with a broken sink")
	}
	time.Sleep(d.upTo(pick(d, 0, 20*time.Millisecond, 300*time.Millisecond)))
	s.install(d, candidate, bound, change.Pause(domain).Forced...)
	s.editor = edited
	s.say("applied as %v", change.Level)
	s.reach(change.Level.String())
	for _, task := range before {
		structural := slices.ContainsFunc(change.Affected, func(key model.Key) bool { return planner.Identity(key) == task.Identity() })
		may := change.Level == model.LevelDomainPause || structural && slices.Contains(named, task.Identity().Name)
		if !may && !slices.Contains(s.host.Domain(domain).Snapshot().Tasks, task) {
			s.fail("restart: %s was replaced", task.Identity().Name)
		}
	}
}

// pause returns nil when the change is refused.
func (s *server) pause(change *quiesce.Result) (resume func()) {
	whole, bound := change.Level == model.LevelDomainPause, gateTimeout
	if whole {
		bound = drainTimeout
	}
	s.pauses++
	id := pause.Identity{Number: s.pauses}
	var err error
	s.within(bound, "a pause", func() { err = s.host.Engage(s.t.Context(), pause.Alone, id, change.Pause(domain), time.Hour) })
	if err != nil {
		if !s.faults.blocked() {
			s.fail("refusal: all sinks work, but %v", err)
		}
		s.say("refused: %v", err)
		s.reach("pause timed out")
		return nil
	}
	return func() {
		for _, handover := range s.host.Status(id).Handovers {
			s.say("%v", handover)
			if handover.Rows > 0 {
				s.reach("rows handed over")
			}
		}
		s.must(s.host.Release(s.t.Context(), id))
	}
}

func (s *server) stopAndStart() {
	d := s.fork()
	s.say("STOP;")
	s.lifecycle.Status = stored.DomainStatusStopped
	s.losses.end(func() { s.install(d, s.models, changeTimeout) })
	time.Sleep(d.upTo(200 * time.Millisecond))
	s.say("START;")
	s.lifecycle = scheduler.Lifecycle{Status: stored.DomainStatusRunning, StartVersion: s.lifecycle.StartVersion + 1}
	s.install(d, s.models, changeTimeout)
	s.reach("stop")
}

// install prepares and activates models, each within a bound.
func (s *server) install(d dice, models *registry.Graph, bound time.Duration, forced ...string) {
	desired, delta := s.plan(models)
	if swap, is := delta.Change.(*revision.EntitySwap); is && len(swap.Dynamic) > 0 {
		s.reach("mixed transaction")
	}
	s.within(bound, "Prepare", func() {
		outcome, err := s.host.Prepare(s.t.Context(), pause.Alone, desired, delta, forced...)
		if s.must(err); outcome.Rebuilt {
			s.fail("restart: the domain was rebuilt: %v", outcome.Cause)
		}
	})
	s.models, s.applied = models, desired
	time.Sleep(d.upTo(pick(d, 0, 20*time.Millisecond)))
	s.within(bound, "Activate", func() { s.must(s.host.Activate(s.t.Context(), domain)) })
}

func (s *server) plan(models *registry.Graph) (*revision.ExecutionRevision, *revision.ExecutionDelta) {
	schedule, err := scheduler.Place(s.schedule, models, s.lifecycle, scheduler.Members{Live: []string{member}, Eligible: []string{member}})
	s.must(err)
	if began := s.began.UnixNano(); s.graph.paced && s.lifecycle.Status == stored.DomainStatusRunning {
		schedule.Clock = &stored.DomainClock{Period: int64(time.Second), Skew: int64(time.Second), Wall: began, Logical: began, Rate: 1}
	}
	s.schedule, s.revisions = schedule, s.revisions+1
	var predecessor []byte
	if s.applied != nil {
		predecessor = s.applied.SourceDigest
	}
	desired, err := planner.Plan(schedule, s.revisions, predecessor)
	s.must(err)
	return desired, planner.Delta(s.applied, desired, quiesce.Classify(s.models, models, true))
}
