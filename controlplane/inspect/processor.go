package inspect

import (
	"slices"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/generated/message"
	"nervix/generated/model"
	"nervix/grammar"
	"nervix/runtime/text/instant"
)

func (d *description) reorderer(m *model.Reorderer) {
	d.head("reorderer")
	d.placement()
	d.line("from", from(m.Inputs))
	d.line("mode", attachment(m.Detached))
	d.line("order by", join(m.By, grammar.RenderExpr))
	d.line("max time", m.MaxTime.Text)
	d.line("filter-where", presence(m.Filter != nil))
	d.line("branch-local", true)
	d.durability(true)
	d.retained()
	d.routes(m.Routes, m.Branching)
	d.localMetrics()
}

func (d *description) correlator(m *model.Correlator) {
	d.head("correlator")
	d.placement()
	d.line("left", from(m.Left.Inputs))
	d.line("right", from(m.Right.Inputs))
	d.line("branch", branchName(m.Branching))
	d.line("mode", attachment(m.Detached))
	d.line("match", m.Match)
	d.line("correlate where", grammar.RenderExpr(m.Where))
	d.line("max time", m.MaxTime.Text)
	d.line("filter-where", presence(false)) // a correlator filters by the WHERE of its inputs
	d.line("timeout left", timeout(m.Left.Timeout))
	d.line("timeout right", timeout(m.Right.Timeout))
	d.line("branch-local", true)
	d.durability(true)
	d.retained()
	d.line("outputs", len(m.Routes))
	for i, route := range m.Routes {
		d.output(i, route.Relay, "present", routeBranch(m.Branching), route.Flush)
	}
	d.localMetrics()
}

func (d *description) join(m *model.Join) {
	d.head("join")
	d.placement()
	d.line("left", from(m.Left.Inputs))
	d.line("right", from(m.Right.Inputs))
	d.line("branch", branchName(m.Branching))
	d.line("mode", attachment(m.Detached))
	d.line("on", grammar.RenderExpr(m.Condition))
	d.line("match", grammar.RenderMatch(m.Match))
	d.line("on missing", grammar.RenderMissing(m.Missing))
	d.durability(true)
	d.retained()
	local, _ := d.local()
	if local.Join != nil {
		d.standing(m, local.Join)
	}
	d.routes(m.Routes, m.Branching)
	d.metrics(local)
}

func (d *description) lookupJoin(m *model.LookupJoin) {
	d.head("join")
	d.placement()
	d.line("left", from(m.Left.Inputs))
	d.line("lookup", grammar.RenderLookup(m.Target))
	d.line("codec", m.Codec)
	d.line("branch", branchName(m.Branching))
	d.line("mode", attachment(m.Detached))
	cache := "none"
	if m.Cache != nil {
		cache = m.Cache.Text
	}
	d.line("cache", cache)
	d.line("on missing", grammar.RenderMissing(m.Missing))
	d.durability(false)
	local, _ := d.local()
	d.connection(local)
	if r := local.Join; r != nil && r.Lookup != nil {
		d.line("missing_rows", r.Missing)
		d.line("waiting_rows", r.Waiting)
		d.line("asked_keys", r.Lookup.Asked)
		if m.Cache != nil {
			d.line("cache_hits", r.Lookup.Hits)
			d.line("cache_keys", r.Lookup.CacheKeys)
			d.line("cache_bytes", r.Lookup.CacheBytes)
		}
	}
	d.routes(m.Routes, m.Branching)
	d.metrics(local)
}

// standing writes what a running join has counted, and what it waits for.
func (d *description) standing(m *model.Join, r *message.JoinReading) {
	d.line("missing_rows", r.Missing)
	d.line("late_rows", r.Late)
	if registry.TableInputs(m) != nil {
		d.line("table_keys", r.Keys)
	}
	d.line("waiting_rows", r.Waiting)
	d.line("waits for", orDash(strings.Join(r.WaitsFor, ",")))
	d.line("buffer_rows", r.BufferRows)
	d.line("buffer_bytes", r.BufferBytes)
	if r.Limit > 0 {
		d.line("buffer_limit_bytes", r.Limit)
	}
	if r.LeftTime != nil {
		d.line("left time", string(instant.Append(nil, *r.LeftTime)))
	}
	if r.RightTime != nil {
		d.line("right time", string(instant.Append(nil, *r.RightTime)))
	}
}

// durability tells whether the state of a node is saved. Saved state is what its replicas get, if
// it has any.
func (d *description) durability(saved bool) {
	d.line("persistent state", saved)
	d.line("replicated state", saved)
}

func timeout(action model.TimeoutAction) string {
	if send, ok := action.(*model.TimeoutSend); ok {
		return "SEND TO " + send.Relay
	}
	return "DROP"
}

// retained writes the rows that the state of a node holds, if there are any. Those that are stranded elsewhere do not count.
func (d *description) retained() {
	owning, owners := *d.subject, scheduler.Owners(d.subject.Domain.Schedule, d.key)
	owning.Elsewhere = slices.DeleteFunc(slices.Clone(owning.Elsewhere), func(r Reading) bool { return !slices.Contains(owners, r.Node) })
	if all, _ := owning.Inspect(planner.Identity(d.key)); all.Retained > 0 {
		d.line("retained_rows", all.Retained)
	}
}
