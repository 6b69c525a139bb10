package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/metric"
	"nervix/generated/record"
)

// Repair returns once no schedule counts on a node that is gone, and the domains are installed. A domain that has no
// eligible node or cannot be installed is in the log and the status. Repair fails like a proposal.
func (r *Rollout) Repair(ctx context.Context) error {
	repaired, err := r.failOverAll(ctx)
	for _, domain := range repaired {
		if !r.ComingUp(domain) {
			_, _ = r.Await(ctx, domain)
		}
	}
	return cmp.Or(err, ctx.Err())
}

// FailOver gives other owners to what lost nodes have of a domain now, and returns once all nodes have built that. The rows
// that waited for a lost node are then with the new owners, where a change can drain them. It waits for no domain that is
// coming up. Run reports a failure.
func (r *Rollout) FailOver(ctx context.Context, domain string) {
	_, _ = r.failOver(ctx, domain)
	r.until(ctx, domain, func(p *progress) bool {
		return p.comingUp || p.state != machine.RolloutStatePreparing && !p.differs(committed(r.config.State.View(), domain))
	})
}

// failOverAll runs failOver for the domains that need it, and returns their names.
func (r *Rollout) failOverAll(ctx context.Context) (repaired []string, failed error) {
	members := r.config.Nodes.Members()
	for _, d := range r.config.State.View().Domains() {
		if !scheduler.Outdated(d.Schedule, members) {
			continue
		}
		_, err := r.failOver(ctx, d.Record.Name)
		if err == nil {
			repaired = append(repaired, d.Record.Name)
		} else if errors.Is(err, errNotStored) {
			failed = err
		}
		r.mu.Lock()
		p := r.progress(d.Record.Name)
		switch {
		case err == nil || p.unplaced || ctx.Err() != nil:
		case errors.Is(err, failure.ClassRedirect) || errors.Is(err, failure.ClassOutcomeUnknown):
			r.config.Logger.Info("the new owners of a domain wait for a leader", "domain", p.domain, "cause", err)
		case errors.Is(err, errNotStored):
			r.config.Logger.Error("the new owners of a domain could not be stored", "domain", p.domain, "error", err)
		default:
			r.config.Logger.Error("a domain lacks an owner", "domain", p.domain, "error", err)
		}
		p.unplaced = err != nil
		r.mu.Unlock()
	}
	return repaired, failed
}

// staleProposals bounds how often one failover is planned anew. The next look at the domain goes on.
const staleProposals = 32

// errNotStored marks a failure of the log, after which the new schedule may or may not be committed.
var errNotStored = errors.New("the new owners are not known to be stored")

// failOver gives other owners to what lost nodes had of a domain, and lets its listeners follow the live ones. It fails
// with failure.NoSchedulableNode or errNotStored.
func (r *Rollout) failOver(ctx context.Context, domain string) (changed bool, _ error) {
	for range staleProposals {
		view, members := r.config.State.View(), r.config.Nodes.Members()
		d, dropped := view.Domain(domain)
		if dropped != nil || !scheduler.Outdated(d.Schedule, members) {
			return false, nil
		}
		graph, err := d.Graph()
		if err != nil {
			return false, err
		}
		candidates := members.Without(view.Cordoned)
		candidates.Load = view.Load(domain)
		next, err := scheduler.Repair(d.Schedule, graph, d.Record.Placement, candidates)
		if err != nil {
			return false, err
		}
		// Health is not replicated, so only the leader can see that it has changed (CP-193).
		if now := r.config.Nodes.Members(); !slices.Equal(now.Live, members.Live) || !slices.Equal(now.Eligible, members.Eligible) {
			continue
		}
		answer, err := r.config.Propose(ctx, &record.Reassignment{
			Domain: domain, Base: d.Record.Revision, Nodes: next.Nodes, Premises: view.Premises(r.config.Term),
		})
		switch {
		case err != nil:
			return false, fmt.Errorf("%w: %w", errNotStored, err)
		case answer.Stale: // The domain, the voters or the cordons have changed meanwhile.
		case answer.Refusal != nil:
			return false, answer.Refusal
		default:
			r.reportFailovers(d, next)
			return true, nil
		}
	}
	return false, nil
}

func (r *Rollout) reportFailovers(d *state.Domain, next *record.DomainSchedule) {
	for _, key := range scheduler.Moved(d.Schedule, next) {
		r.config.Metrics.FailoversTotal.With(metric.DomainLabels{Domain: d.Record.Name}).Inc()
		r.config.Logger.Warn("a part of a graph has lost its owner and gets another", "domain", d.Record.Name, "kind", key.Kind.Text(), "name", key.Name,
			"from", scheduler.Find(d.Schedule, key).Primary, "to", scheduler.Find(next, key).Primary)
	}
}
