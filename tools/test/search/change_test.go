package search

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/model"
	"nervix/generated/revision"
)

// must fails on an error that no injected fault explains.
func (s *server) must(err error) {
	if err != nil {
		s.fail("refusal: %s", registrytest.Describe(err))
	}
}

// candidate returns the models that statements lead to.
func (s *server) candidate(text string) *registry.Graph {
	s.say("%s", text)
	candidate, err := s.models.Apply(registrytest.Statements(s.t, text), registry.Options{})
	s.must(err)
	return candidate.Graph
}

func (s *server) create() {
	s.open()
	text := fmt.Sprintf("CREATE %s;", when(s.graph.paced, "PACED DOMAIN shop WITH PERIOD 1s SKEW 1s")+when(!s.graph.paced, "UNPACED DOMAIN shop"))
	s.say("%s", text)
	script := s.graph.script()
	s.models = registrytest.Empty(s.t)
	s.models = s.candidate(script)
	s.must(s.execute(text + " BEGIN; " + script + " COMMIT; START;"))
}

// change commits a random transaction. What it expects of that, it derives from the models by itself.
func (s *server) change() {
	edited := s.editor
	text, named := edited.transaction()
	candidate := s.candidate(text)
	change := quiesce.Classify(s.models, candidate, true)
	c := newCourse(s.fork(), changeTimeout)
	if change.Level == model.LevelDynamic {
		c.bound = 0
		if !change.Unchanged() && s.faults.blocked() {
			s.reach("hot change with a broken sink")
		}
	} else if change.Level == model.LevelDomainPause {
		c.whole, text = true, strings.ReplaceAll(text, " FORCE;", ";") // A domain pause refuses FORCE.
	}
	s.course.Store(c)
	before := s.running().Snapshot()
	err := s.execute("BEGIN; " + text + " COMMIT;")
	if err != nil && c.refused.Load() {
		return
	}
	s.must(err)
	s.editor, s.models = edited, candidate
	s.say("applied as %v", change.Level)
	s.reach(change.Level.String())
	after := s.running().Snapshot()
	swap, swapped := planner.Delta(before.Revision, after.Revision, change).Change.(*revision.EntitySwap)
	if swapped && len(swap.Dynamic) > 0 {
		s.reach("mixed transaction")
	}
	for _, task := range before.Tasks {
		structural := slices.ContainsFunc(change.Affected, func(key model.Key) bool { return planner.Identity(key) == task.Identity() })
		may := c.whole || structural && slices.Contains(named, task.Identity().Name)
		if !may && !slices.Contains(after.Tasks, task) {
			s.fail("restart: %s was replaced", task.Identity().Name)
		}
	}
}

func (s *server) stopAndStart() {
	d := s.fork()
	s.course.Store(&course{bound: changeTimeout})
	s.say("STOP;")
	s.losses.end(func() { s.must(s.execute("STOP;")) })
	s.course.Store(newCourse(d, changeTimeout))
	time.Sleep(d.upTo(200 * time.Millisecond))
	s.say("START;")
	s.must(s.execute("START;"))
	s.reach("stop")
}
