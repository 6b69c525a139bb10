package execution

import (
	"context"
	"sync"

	"nervix/generated/revision"
	"nervix/runtime/node"
	"nervix/runtime/node/emit"
	"nervix/runtime/node/ingest"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/operator"
)

// step is a step of the graph that runs on this node. A processor has only its task.
type step struct {
	task     *node.Task
	ingestor *ingest.Ingestor
	emitter  *emit.Emitter
}

// readiness returns the state of the connection; nil without one.
func (s step) readiness() *operator.Readiness {
	switch {
	case s.ingestor != nil:
		return s.ingestor.Readiness()
	case s.emitter != nil:
		return s.emitter.Readiness()
	}
	join, _ := s.task.Standing()
	return join.Readiness
}

type steps map[revision.Identity]step

func (all steps) ingestors() (list []*ingest.Ingestor) {
	for _, s := range all {
		if s.ingestor != nil {
			list = append(list, s.ingestor)
		}
	}
	return list
}

// tasks lists their tasks in the order of a revision that has them all.
func (all steps) tasks(of *revision.ExecutionRevision) (list []*node.Task) {
	for i := range of.Nodes {
		if s, runs := all[of.Nodes[i].Identity]; runs {
			list = append(list, s.task)
		}
	}
	return list
}

// closeSinks closes the sinks of stopped emitters side by side.
func (all steps) closeSinks(ctx context.Context, force forced) {
	var wait sync.WaitGroup
	for _, s := range all {
		if s.emitter != nil {
			wait.Go(func() { force.closeSink(ctx, s.emitter) })
		}
	}
	wait.Wait()
}

// prepare makes the chosen steps of a revision; with an error everything opened is closed again.
func (d *Domain) prepare(ctx context.Context, env *operator.Environment, chosen func(revision.Identity) bool) (steps, error) {
	ctx, cancel := context.WithTimeout(ctx, d.config.DrainTimeout)
	defer cancel()
	made := steps{}
	for i := range env.Revision.Nodes {
		planned := &env.Revision.Nodes[i]
		if !chosen(planned.Identity) {
			continue
		}
		if err := revision.VisitPlan[error](planned.Plan, preparation{ctx, env, planned, made}); err != nil {
			made.closeSinks(ctx, forced{})
			return nil, err
		}
	}
	return made, nil
}

// install makes prepared steps part of the domain, with the state that is held for them. Ingestors wait for Host.Activate.
func (d *Domain) install(env *operator.Environment, made steps) {
	for i := range env.Revision.Nodes {
		planned := &env.Revision.Nodes[i]
		if s, is := made[planned.Identity]; is {
			d.held.Restore(env, s.task, planned)
			d.steps[planned.Identity] = s
		}
	}
}

// preparation visits the plan of one step and adds it to a set.
type preparation struct {
	ctx     context.Context
	env     *operator.Environment
	planned *revision.Node
	into    steps
}

// VisitRelayNode adds nothing: a relay has no task.
func (preparation) VisitRelayNode(*revision.RelayNode) error { return nil }

func (p preparation) VisitIngestor(plan *revision.Ingestor) error {
	made, err := ingest.New(p.ctx, p.env, p.planned, plan)
	if err == nil {
		p.into[p.planned.Identity] = step{task: made.Task, ingestor: made}
	}
	return err
}

func (p preparation) VisitProcessor(plan *revision.Processor) error {
	made, err := node.NewProcessor(p.env, p.planned, plan, kinds.Of(plan))
	if err == nil {
		p.into[p.planned.Identity] = step{task: made}
	}
	return err
}

func (p preparation) VisitEmitter(plan *revision.Emitter) error {
	made, err := emit.New(p.ctx, p.env, p.planned, plan)
	if err == nil {
		p.into[p.planned.Identity] = step{task: made.Task, emitter: made}
	}
	return err
}
