package handoff

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/runtime/partition"
)

// Move is one of a drain or a rebalancing.
type Move struct {
	Domain string
	scheduler.Move
}

// Batch is the moves that share one pause: those of all partitions of a branch, or a single other one.
type Batch []Move

// batches joins moves at the place of the first one.
func batches(moves []Move) (all []Batch) {
	places := map[[2]string]int{}
	for _, m := range moves {
		pause := [2]string{m.Domain, m.Branch}
		if at, begun := places[pause]; begun && m.Branch != "" {
			all[at] = append(all[at], m)
		} else {
			places[pause] = len(all)
			all = append(all, Batch{m})
		}
	}
	return all
}

// Relocations returns those that make the moves: one for each destination.
func (b Batch) Relocations() (all []statement.Relocation) {
	for _, m := range b {
		at := slices.IndexFunc(all, func(r statement.Relocation) bool { return r.Node == m.To })
		if at < 0 {
			at = len(all)
			all = append(all, statement.Relocation{Node: m.To})
		}
		r := &all[at]
		for _, key := range m.Keys {
			if part := scheduler.PartOf(key); part == partition.Whole {
				r.Members = append(r.Members, key)
			} else {
				r.Partitions = append(r.Partitions, statement.MemberPartition{Member: scheduler.Declared(key), Number: uint64(part.Number)})
			}
		}
	}
	return all
}

// Due returns the domain of a move if its steps are still where they were planned from; otherwise nil.
func (m Move) Due(view *state.View) *state.Domain {
	d, dropped := view.Domain(m.Domain)
	if dropped != nil || slices.ContainsFunc(m.Keys, func(key model.Key) bool {
		entry := scheduler.Find(d.Schedule, key)
		return entry == nil || entry.Primary != m.From
	}) {
		return nil
	}
	return d
}

// Drain plans the moves that take everything from a node, domain by domain.
func (c Cluster) Drain(node string) ([]Batch, error) {
	owning := slices.DeleteFunc(c.View.Domains(), func(d *state.Domain) bool { return d.CountOwned(node) == 0 })
	return c.plan(owning, func(d *state.Domain, members scheduler.Members) ([]scheduler.Move, error) {
		graph, err := d.Graph()
		if err != nil {
			return nil, err
		}
		return scheduler.Drain(d.Schedule, graph, d.Record.Placement, members, node), nil
	})
}

// Rebalance plans the moves that even out the loads of the nodes, with the steps of one domain or, without a name, of
// all. It fails with failure.UnknownDomain.
func (c Cluster) Rebalance(domain string) ([]Batch, error) {
	domains := c.View.Domains()
	if domain != "" {
		only, err := c.View.Domain(domain)
		if err != nil {
			return nil, &failure.UnknownDomain{Domain: domain, Place: failure.AtPath("domain")}
		}
		domains = []*state.Domain{only}
	}
	return c.plan(domains, func(d *state.Domain, members scheduler.Members) ([]scheduler.Move, error) {
		graph, err := d.Graph()
		if err != nil {
			return nil, err
		}
		return scheduler.Even(d.Schedule, graph, d.Record.Placement, members), nil
	})
}

// plan gives each domain the loads that the moves of those before it lead to.
func (c Cluster) plan(domains []*state.Domain, movesOf func(*state.Domain, scheduler.Members) ([]scheduler.Move, error)) ([]Batch, error) {
	var all []Move
	members, load := c.Members.Without(c.View.Cordoned), c.View.Load("")
	for _, d := range domains {
		own, next := map[string]int{}, d.Schedule
		scheduler.Load(d.Schedule, own)
		for node, count := range own {
			load[node] -= count
		}
		members.Load = load
		moves, err := movesOf(d, members)
		if err != nil {
			return nil, err
		}
		for _, m := range moves {
			all, next = append(all, Move{d.Record.Name, m}), scheduler.HandOver(next, m.Keys, m.To)
		}
		scheduler.Load(next, load)
	}
	return batches(all), nil
}

// Account lists moves with their results. The zero value has none.
type Account struct {
	// Level is the highest that a move has paused.
	Level model.Level

	lines, warnings []string
	domain          string // of the last line
	moved, failed   int
}

// Add lists a move that was due in a view. It has failed unless the cause is nil.
func (a *Account) Add(view *state.View, m Move, cause error) {
	d := m.Due(view)
	// The lines name no domain, which is no riddle only while there is one.
	if a.domain != m.Domain && len(view.Domains()) > 1 {
		a.domain, a.lines = m.Domain, append(a.lines, "domain '"+m.Domain+"':")
	}
	next := scheduler.HandOver(d.Schedule, m.Keys, m.To)
	for _, key := range m.Keys {
		result := replicas(scheduler.Find(d.Schedule, key), scheduler.Find(next, key))
		if cause != nil {
			result = "failed: " + strings.ReplaceAll(cause.Error(), "\n", "; ")
		}
		a.lines = append(a.lines, fmt.Sprintf("- %s from=%s to=%s %s", named(key), m.From, cmp.Or(m.To, "-"), result))
	}
	if cause != nil {
		a.failed += len(m.Keys)
		return
	}
	a.moved, a.warnings = a.moved+len(m.Keys), append(a.warnings, gaps(d, m.Keys)...)
	if d.Running() {
		a.Level = max(a.Level, model.LevelEntityPause)
	}
}

// Failed reports whether a move has.
func (a *Account) Failed() bool { return a.failed > 0 }

// Lines returns the answer. It begins with what was done, such as "drained node 'a'", and a verb for the moves.
func (a *Account) Lines(done, verb string) []string {
	return slices.Concat([]string{
		fmt.Sprintf("%s (%s %d of %d scheduled graph node(s))", done, verb, a.moved, a.moved+a.failed), "quiesce level: " + a.Level.String(),
	}, a.lines, a.warnings)
}

// Rebalanced names what REBALANCE is about.
func Rebalanced(domain string) string {
	if domain == "" {
		return "all domains"
	}
	return "domain '" + domain + "'"
}

// DescribeRebalance returns the answer of DESCRIBE REBALANCE. It fails like Rebalance.
func (c Cluster) DescribeRebalance(domain string) ([]string, error) {
	batches, err := c.Rebalance(domain)
	if err != nil {
		return nil, err
	}
	var account Account
	for _, m := range slices.Concat(batches...) {
		account.Add(c.View, m, nil)
	}
	return account.Lines("rebalance of "+Rebalanced(domain), "moves"), nil
}
