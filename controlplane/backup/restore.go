package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"nervix/controlplane/archive"
	"nervix/controlplane/command"
	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// restore is one run of a RESTORE. It goes on at the first step that its execution has not recorded.
type restore struct {
	*Plan
	leader    command.Leader
	execution *record.Execution
}

type step struct {
	name    string
	apply   func(*restore, context.Context) error
	reached Point
}

func (p *Plan) steps() (steps []step) {
	if p.statement.Cluster {
		steps = append(steps, step{"import users", (*restore).importUsers, UsersImported})
	}
	for _, d := range p.domains {
		of := func(name string, apply func(*restore, context.Context, *domainPlan) error, reached Point) step {
			return step{name + " '" + d.record.Name + "'", func(r *restore, ctx context.Context) error { return apply(r, ctx, d) }, reached}
		}
		steps = append(steps,
			of("create domain", (*restore).createDomain, Created),
			of("import resource versions of domain", (*restore).importVersions, Versioned),
			of("apply models of domain", (*restore).applyModels, Completed))
	}
	return steps
}

func (s *Service) restore(ctx context.Context, leader command.Leader, e *record.Execution) (record.Outcome, error) {
	plan, err := s.awaitPlan(ctx, e)
	if leader.Undecided(ctx, err) {
		return record.Outcome{}, err
	}
	if err != nil {
		return record.Outcome{}, new(failure.RestoreFailed{Step: fmt.Sprint("number ", e.Restoration.Steps+1)}).WithCause(err)
	}
	r, steps := &restore{plan, leader, e}, plan.steps()
	for err == nil && int(r.progress().Steps) < len(steps) {
		next := steps[r.progress().Steps]
		if err = next.apply(r, ctx); err == nil {
			s.config.Reached(ctx, next.reached)
		} else if !leader.Undecided(ctx, err) {
			err = new(failure.RestoreFailed{Step: next.name}).WithCause(err)
		}
	}
	// A domain that does not come up has all that the archive gives it, so it keeps no other from being restored.
	for i := 0; i < len(plan.domains) && err == nil; i++ {
		err = leader.Await(ctx, plan.domains[i].record.Name)
	}
	if leader.Undecided(ctx, err) {
		return record.Outcome{}, err
	}
	outcome := plan.outcome(e.Reference, r.progress(), err != nil)
	outcome.Faults = state.Faults(err)
	return outcome, nil
}

func (r *restore) progress() *record.Restoration { return r.execution.Restoration }

// proposals bounds how often an entry is planned again because its inputs have changed.
const proposals = 32

// advance stores what plan returns, which it asks again while that is stale. Nil changes nothing.
func (r *restore) advance(ctx context.Context, plan func(*state.View) (record.RestoreChange, error)) error {
	for range proposals {
		change, err := plan(r.view())
		if change == nil || err != nil {
			return err
		}
		if stale, err := r.propose(ctx, change); !stale {
			return err
		}
	}
	return &failure.InputsChanging{Attempts: proposals}
}

func (r *restore) propose(ctx context.Context, change record.RestoreChange) (stale bool, err error) {
	stale, err = r.leader.Try(ctx, &record.AdvanceRestore{Reference: r.execution.Reference, Step: r.progress().Steps, Change: change})
	if now, known := r.view().Execution(r.execution.Reference); known && now.Restoration != nil {
		r.execution = now
	} else if err == nil {
		err = &failure.UnknownExecution{Reference: r.execution.Reference}
	}
	return stale && err == nil, err
}

func (r *restore) importUsers(ctx context.Context) error {
	return r.advance(ctx, func(view *state.View) (record.RestoreChange, error) { return r.users(view, r.execution) })
}

func (r *restore) createDomain(ctx context.Context, d *domainPlan) error {
	_, err := r.propose(ctx, &record.DomainImport{Domain: d.record})
	return err
}

func (r *restore) importVersions(ctx context.Context, d *domainPlan) error {
	err := r.unpack(ctx, d)
	if err == nil {
		_, err = r.propose(ctx, &record.VersionImport{Domain: d.record.Name, Resources: d.resources})
	}
	return err
}

func (d *domainPlan) versions() (versions []record.ResourceVersion) {
	for _, resource := range d.resources {
		versions = append(versions, resource.Versions...)
	}
	return versions
}

// unpack gives this node the contents that it lacks.
func (r *restore) unpack(ctx context.Context, d *domainPlan) error {
	for _, v := range d.versions() {
		if r.config.Resources.Has(v.Root) {
			continue
		}
		if err := r.config.Resources.Restore(ctx, v.Root, r.archive.Content(r.file, v.Root)); err != nil {
			return err
		}
		// Other nodes get only what was read back whole.
		if !r.config.Resources.Has(v.Root) {
			return &failure.StoreWrite{Operation: "the content of a resource"}
		}
	}
	return nil
}

// applyModels begins with the contents: a former leader may have died with their only copy.
func (r *restore) applyModels(ctx context.Context, d *domainPlan) error {
	err := r.unpack(ctx, d)
	for versions := d.versions(); len(versions) > 0 && err == nil; versions = versions[1:] {
		err = r.leader.Distribute(ctx, &versions[0])
	}
	for more := true; more && err == nil; {
		err = r.advance(ctx, func(view *state.View) (change record.RestoreChange, err error) {
			change, err = r.nextModels(view, d)
			more = change != nil
			return change, err
		})
		// The COMMIT of another domain holds the hosts and paths for a moment.
		if errors.Is(err, failure.CodeAlterationInProgress) {
			err = r.awaitChange(ctx)
		}
	}
	if err != nil {
		return err
	}
	r.config.Reached(ctx, Defined)
	return r.install(ctx, d)
}

// nextModels returns as many of the models that the domain lacks as one entry holds; nil once it has all.
func (r *restore) nextModels(view *state.View, d *domainPlan) (record.RestoreChange, error) {
	current, err := view.Restored(r.execution.Reference, d.record.Name)
	if err != nil {
		return nil, err
	}
	lacking := d.graph.Ordered()[len(current.Schedule.Models):]
	if len(lacking) == 0 {
		return nil, nil
	}
	if err := r.collisions(view, d); err != nil {
		return nil, err
	}
	change := record.ModelChange{Domain: d.record.Name, Base: current.Record.Revision, Intakes: view.IntakeRevision}
	// The other half is for the placement.
	for room := r.config.ProposalBytes / 2; len(lacking) > 0; lacking = lacking[1:] {
		encoded, err := model.EncodeModel(lacking[0])
		if err != nil {
			return nil, err
		}
		if room -= len(encoded); room < 0 && change.Put != nil {
			break
		}
		change.Put = append(change.Put, lacking[0])
	}
	slices.SortFunc(change.Put, func(a, b model.Model) int { return registry.CompareKeys(a.ModelKey(), b.ModelKey()) })
	graph, err := registry.NewGraph(d.record.Name, registry.Changed(current.Schedule.Models, &change))
	if err != nil {
		return nil, err
	}
	placed, err := d.place(r.leader.Inputs(), current.Schedule, graph, false)
	if err != nil {
		return nil, err
	}
	change.Nodes = placed.Nodes
	return &record.ModelImport{Change: change}, nil
}

// Trial returns the result of DRY RUN, for a plan that Check has passed.
func (p *Plan) Trial(view *state.View) record.Outcome {
	progress := &record.Restoration{}
	if change, err := p.users(view, &record.Execution{}); p.statement.Cluster && err == nil {
		progress.Skipped = change.Skipped
		for _, u := range change.Users {
			if _, exists := view.User(u.Name); exists {
				progress.Replaced++
			} else {
				progress.Created++
			}
		}
	}
	return p.outcome("", progress, false)
}

// outcome words how far a restore has come.
func (p *Plan) outcome(reference string, progress *record.Restoration, failed bool) record.Outcome {
	var archived []*archive.Domain
	var versions, models, running int
	for _, d := range p.domains {
		archived, versions, models = append(archived, d.from), versions+len(d.versions()), models+len(d.graph.Keys())
		if d.resumes {
			running++
		}
	}
	report := p.archive.Report(archived)
	report.Reference, report.Mode, report.Warnings, report.Gaps = reference, "restore", p.warnings, p.gaps
	verb, subject, users, status := "restored", "the cluster", "", "restored domains are stopped"
	if p.statement.Cluster {
		users = fmt.Sprintf(", users %d created, %d skipped, %d replaced", progress.Created, progress.Skipped, progress.Replaced)
	} else if subject = "domain '" + p.statement.Domain + "'"; p.statement.As != "" {
		subject += " as '" + p.statement.As + "'"
	}
	if running > 0 {
		status = fmt.Sprintf("%d domains run", running)
	}
	if p.statement.DryRun {
		verb, report.Mode, status = "would restore", "dry_run", "nothing was changed"
	}
	var lines []string
	whole := int(progress.Steps) == len(p.steps())
	if failed && whole {
		status = "every step is applied, but a domain has not come up"
	}
	if !failed || whole {
		report.Warnings = slices.Concat(p.warnings, p.ungranted(p.view()))
		lines = append(lines, fmt.Sprintf("%s %s: %d domains, %d resource versions, %d models%s; %s", verb, subject, len(p.domains), versions, models, users, status))
	}
	for i, s := range p.steps() {
		state := "not_attempted"
		switch {
		case p.statement.DryRun:
			state = "planned"
		case i < int(progress.Steps):
			state = "applied"
		case i == int(progress.Steps):
			state = "failed"
		}
		report.Steps, lines = append(report.Steps, archive.Step{Step: s.name, State: state}), append(lines, "- "+state+": "+s.name)
	}
	return outcomeOf(report, lines)
}
