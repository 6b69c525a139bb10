package transaction

import (
	"fmt"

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

// effectStep plans a statement that is a step of its own; at is its position, from 0.
type effectStep struct {
	*simulation
	at int
}

// VisitStartDomain plans START.
func (s effectStep) VisitStartDomain(m *statement.StartDomain) error {
	if _, err := state.NextStatus(s.domain, record.LifecycleStart); err != nil {
		return err
	}
	if err := s.executable(s.graph); err != nil {
		return err
	}
	return s.lifecycle(record.LifecycleStart, *m)
}

// VisitStopDomain plans STOP.
func (s effectStep) VisitStopDomain(*statement.StopDomain) error {
	return s.lifecycle(record.LifecycleStop, statement.StartDomain{})
}

func (s effectStep) lifecycle(to record.Lifecycle, how statement.StartDomain) error {
	change, next, err := planLifecycle(s.domain, s.graph, s.schedule, to, how.At, s.members())
	if err != nil {
		return err
	}
	step := Step{First: s.at, Last: s.at, Effect: change, Level: model.LevelDynamic, Kind: record.StepKindLifecycle, Subject: to.String()}
	switch {
	case to == record.LifecycleStop:
		step.Level = model.LevelDomainPause
	case how.Resume:
		change.Resume = true
	case s.domain.StartVersion > 0:
		step.emptied = quiesce.Emptied(s.stored, s.graph)
	}
	s.found(&step, s.graph, topology.Operation{Number: uint32(s.at + 1)})
	s.plan.Steps = append(s.plan.Steps, step)
	lines := []string{lifecycleText(s.domain.Name, to)}
	if to == record.LifecycleStop {
		lines = append(lines, registry.UnreadSlots(s.schedule.Models...)...)
	}
	s.plan.Outcomes = append(s.plan.Outcomes, record.Outcome{Lines: lines})
	s.advance(next, s.schedule.Models)
	return nil
}

// VisitAlterDomain plans ALTER DOMAIN. The policy that the domain has already changes nothing.
func (s effectStep) VisitAlterDomain(m *statement.AlterDomain) error {
	step := Step{First: s.at, Last: s.at, Kind: record.StepKindDomain, Subject: "placement " + m.Placement.Text()}
	text := func() record.Outcome {
		return record.Outcome{Lines: []string{fmt.Sprintf("set domain '%s' placement to %s; planned relocations: %d",
			s.domain.Name, m.Placement.Text(), len(step.Moved))}}
	}
	if s.domain.Placement == m.Placement {
		s.add(step, text())
		return nil
	}
	placed, err := scheduler.Place(s.schedule, s.graph,
		scheduler.Lifecycle{Status: s.domain.Status, StartVersion: s.domain.StartVersion, Policy: m.Placement}, s.members())
	if err != nil {
		return err
	}
	step.Moved = scheduler.Moved(s.schedule, placed)
	running := s.domain.Status == record.DomainStatusRunning
	step.Change = quiesce.Classify(s.graph, s.graph, running, step.Moved...)
	step.Level = step.Change.Level
	if len(step.Moved) > 0 {
		s.found(&step, s.graph, topology.Operation{Number: uint32(s.at + 1)})
	}
	step.Effect = &record.DomainAlteration{Domain: s.domain.Name, Base: s.plan.Base, Placement: m.Placement, Nodes: placed.Nodes}
	s.add(step, text())
	next := s.domain.Clone()
	next.Placement, next.Nodes = m.Placement, placed.Nodes
	s.advance(next, s.schedule.Models)
	return nil
}

// VisitCreateResource plans CREATE RESOURCE.
func (s effectStep) VisitCreateResource(m *statement.CreateResource) error {
	step := Step{First: s.at, Last: s.at, Kind: record.StepKindResource, Subject: m.Name}
	if _, exists := s.resources[m.Name]; exists {
		if !m.IfNotExists {
			return &failure.DuplicateResource{Resource: m.Name, Place: failure.AtPath("name")}
		}
		s.add(step, record.Outcome{Lines: []string{fmt.Sprintf("resource '%s' already exists", m.Name)}, AlreadyExisted: true})
		return nil
	}
	step.Effect = &record.ResourceCreation{Domain: s.domain.Name, Base: s.plan.Base, Name: m.Name}
	s.add(step, record.Outcome{Lines: []string{fmt.Sprintf("created resource '%s'", m.Name)}})
	s.resources[m.Name] = 0
	return nil
}

// VisitDropResource plans DROP RESOURCE.
func (s effectStep) VisitDropResource(m *statement.DropResource) error {
	step := Step{First: s.at, Last: s.at, Kind: record.StepKindResource, Subject: "drop " + m.Name}
	if _, exists := s.resources[m.Name]; !exists {
		if !m.IfExists {
			return &failure.UnknownResource{Resource: m.Name, Domain: s.domain.Name, Place: failure.AtPath("name")}
		}
		s.add(step, record.Outcome{Lines: []string{fmt.Sprintf("resource '%s' does not exist", m.Name)}})
		return nil
	}
	if err := s.graph.Unused(m.Name); err != nil {
		return err
	}
	step.Effect = &record.ResourceRemoval{Domain: s.domain.Name, Base: s.plan.Base, Name: m.Name}
	s.add(step, record.Outcome{Lines: []string{fmt.Sprintf("dropped resource '%s'", m.Name)}})
	delete(s.resources, m.Name)
	return nil
}

// add appends a step of one statement with its result.
func (s effectStep) add(step Step, outcome record.Outcome) {
	s.plan.Steps = append(s.plan.Steps, step)
	s.plan.Outcomes = append(s.plan.Outcomes, outcome)
}
