package backup

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/runtime/connector"
)

// Check tells why the cluster cannot take the plan as it is now. It comes before the admission, and changes nothing.
func (p *Plan) Check(in transaction.Inputs) error {
	// An unfinished restore comes first: it is why the other domains and the users exist.
	for _, d := range p.domains {
		if err := in.View.Complete(d.record.Name); err != nil {
			return err
		}
	}
	if p.statement.Cluster {
		if _, err := p.users(in.View, &record.Execution{}); err != nil {
			return err
		}
	}
	for _, d := range p.domains {
		if _, missing := in.View.Domain(d.record.Name); missing != nil {
			if err := p.checkDomain(in, d); err != nil {
				return err
			}
			continue
		}
		return &failure.ArchiveUnfit{Reason: "domain '" + d.record.Name + "' exists", Advice: "drop it, or use RESTORE DOMAIN with AS"}
	}
	// What is unpacked stands beside the archive.
	return p.room(uint64(p.archive.Size))
}

func (p *Plan) checkDomain(in transaction.Inputs, d *domainPlan) error {
	if err := p.collisions(in.View, d); err != nil {
		return err
	}
	if faults := p.unavailable(d); d.resumes && faults != nil {
		return errors.Join(faults...)
	}
	schedule, err := d.place(in, nil, d.graph, d.resumes)
	if err != nil {
		return err
	}
	if d.resumes {
		missing := append(planner.Missing(d.graph), planner.Endless(d.graph)...)
		if in.PlainOnly {
			missing = append(missing, planner.Unheard(d.graph)...)
		}
		if missing != nil {
			return errors.Join(missing...)
		}
		schedule.Clock = (*record.DomainClock)(d.from.Clock)
	}
	schedule.Origin = d.record.Origin
	if _, err := planner.Plan(schedule, in.View.Revision, nil); err != nil {
		// The cause may quote the definitions.
		return &failure.ArchiveUnfit{Reason: "the definitions of domain '" + d.from.Cut.Domain + "' cannot be planned", Advice: "take models.nspl out with tar; nervix-cli check tells why"}
	}
	return nil
}

// judge returns what would keep new statements from making the definitions.
func (d *domainPlan) judge(others []registry.Intake) []*violation.Violation {
	resources := registry.Resources{}
	for _, r := range d.resources {
		resources[r.Name] = uint64(len(r.Versions))
	}
	return violation.All(d.graph.Validate(registry.Options{Intakes: others, Resources: resources, Paced: d.record.Pace != nil}))
}

// judgeAsStored refuses definitions that name what does not exist. Every other rule may be younger than the archive.
func (p *Plan) judgeAsStored(d *domainPlan) error {
	for _, found := range d.judge(nil) {
		if f := found.Failure; f.Class() == failure.ClassNotFound || f.Code() == failure.CodeUnknownReference || f.Code() == failure.CodeWrongReferenceKind {
			return &failure.ArchiveDamaged{Reason: fmt.Sprintf("%s of domain '%s' names what the archive lacks", violation.Owner(found.Key), d.from.Cut.Domain)}
		}
		p.warn("a new statement could not make %s of domain '%s' (%s)", violation.Owner(found.Key), d.record.Name, found.Failure.Code())
	}
	return nil
}

// collisions refuses the hosts and paths that a domain from outside the archive has.
func (p *Plan) collisions(view *state.View, d *domainPlan) error {
	others, err := view.Intakes("")
	if err != nil {
		return err
	}
	others = slices.DeleteFunc(others, func(route registry.Intake) bool {
		return slices.ContainsFunc(p.domains, func(own *domainPlan) bool { return own.record.Name == route.Domain })
	})
	if len(others) == 0 {
		return nil
	}
	for _, found := range d.judge(others) {
		if collision, is := found.Failure.(*failure.EndpointCollision); is && collision.Domain != d.record.Name {
			collision.Place = failure.Place{}
			return collision
		}
	}
	return nil
}

// place schedules some or all of the definitions.
func (d *domainPlan) place(in transaction.Inputs, previous *record.DomainSchedule, graph *registry.Graph, running bool) (*record.DomainSchedule, error) {
	lifecycle := scheduler.Lifecycle{Status: d.record.Status, StartVersion: d.record.StartVersion, Policy: d.record.Placement}
	if running {
		lifecycle.Status = record.DomainStatusRunning
	}
	in.Members.Load = in.View.Load(d.record.Name)
	return scheduler.Place(previous, graph, lifecycle, in.Members)
}

// unavailable lists the secrets and client files of a domain that this node does not have.
func (p *Plan) unavailable(d *domainPlan) (faults []error) {
	secret := func(name string) (string, error) { return p.config.Secrets.Read(d.record.Name, name) }
	for _, m := range d.graph.Models() {
		for _, name := range keysOf(m) {
			_, err := secret(name)
			faults = append(faults, err)
		}
		switch m := m.(type) {
		case *model.Endpoint:
			if m.Signature != nil {
				_, err := secret(m.Signature.Secret)
				faults = append(faults, err)
			}
		case *model.Client:
			// Nothing is told of a file that the server does not offer.
			if outside := p.config.Folders.Outside(m, nil); outside != nil {
				outside[0].Place = failure.Place{}
				faults = append(faults, outside[0])
			} else {
				faults = append(faults, connector.Available(planner.Client(m), secret))
			}
		default:
		}
	}
	return slices.DeleteFunc(faults, func(err error) bool { return err == nil })
}

// keysOf lists the secrets that the expressions of a model name, each once.
func keysOf(m model.Model) (names []string) {
	model.Expressions(m, func(path string, root model.Expression) {
		model.WalkExpression(path, root, func(_ string, e model.Expression) bool {
			if call, is := e.(*model.Call); is && call.Function == "secret" && len(call.Arguments) == 1 {
				if name, is := call.Arguments[0].(*model.StringLiteral); is && !slices.Contains(names, name.Value) {
					names = append(names, name.Value)
				}
			}
			return true
		})
	})
	return names
}

func namesClientID(entry model.ConfigEntry) bool {
	return strings.EqualFold(entry.Key, "client_id") || strings.EqualFold(entry.Key, "group.instance.id")
}
