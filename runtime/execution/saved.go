package execution

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/budget"
	"nervix/runtime/columnar"
	"nervix/runtime/node"
	"nervix/runtime/relay"
	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
)

// saveInterval is the default of Config.SaveInterval.
const saveInterval = time.Second

// saved reads the node state that an earlier process left for a domain. Damaged state is reported and
// starts empty, whole entity by whole entity.
type saved struct {
	config *Config
	domain string
}

func (s saved) place(kind, name string) nodestate.Place {
	return nodestate.Place{Domain: s.domain, Kind: kind, Name: name}
}

func nodePlace(domain string, identity revision.Identity) nodestate.Place {
	return nodestate.Place{Domain: domain, Kind: strings.ToLower(strings.ReplaceAll(identity.Kind.String(), "_", " ")), Name: identity.Name}
}

// load applies a saved state and reports whether all of it was.
func (s saved) load(place nodestate.Place, meaning nodestate.Meaning, shape nodestate.Shape, apply func(nodestate.Section) error) bool {
	if s.config.Store == nil {
		return false
	}
	found, err := s.config.Store.Load(place, meaning, shape, apply)
	s.dropUnreadable(place, err)
	return found
}

// dropUnreadable reports the failure of a load, if there is one, and purges the place.
func (s saved) dropUnreadable(place nodestate.Place, err error) {
	if err != nil {
		s.report(err)
		if err := s.config.Store.Purge(place); err != nil {
			s.report(err)
		}
	}
}

func (s saved) report(err error) {
	event := report.Event{
		Time: time.Now(), Severity: report.Failure, Kind: report.InternalError, Domain: s.domain, Code: "internal", Message: err.Error(),
	}
	var typed failure.Failure
	if errors.As(err, &typed) {
		event.Code = string(typed.Code())
	}
	if errors.Is(err, failure.CodeForeignState) {
		event.Severity, event.Kind = report.Warning, report.StateLoss
	}
	s.config.Reporter.Report(event)
}

// purge forgets everything of a domain that is gone.
func (s saved) purge() {
	if s.config.Store == nil {
		return
	}
	if err := s.config.Store.PurgeDomain(s.domain); err != nil {
		s.report(err)
	}
}

// Claim is nodestate.Store.Claim for a domain that is not installed.
func (h *Host) Claim(domain string, born, now uint64) error {
	if h.config.Store == nil {
		return nil
	}
	return h.config.Store.Claim(domain, born, now)
}

// Forget removes the saved state and offsets of nodes of a domain that is not installed.
func (h *Host) Forget(domain string, nodes []revision.Identity) error {
	if h.config.Store == nil {
		return nil
	}
	places, err := h.config.Store.Places(domain)
	for _, identity := range nodes {
		if place := nodePlace(domain, identity); err == nil && slices.Contains(places, place) {
			err = h.config.Store.Purge(place)
		}
	}
	return err
}

// account counts kept state; owner is its kind and name.
func (s saved) account(kind, name string) *budget.Account {
	return s.config.Budget.Open(metric.HoldingState, s.domain, kind+" "+name)
}

// registry returns the saved branches of a declaration.
func (s saved) registry(plan *revision.Branch, schema *revision.Schema) *branch.Registry {
	made := s.newRegistry(plan, schema)
	if s.load(s.place(kindBranch, plan.Name), meaningOf(plan.State), made.Shape(), made.Restore) {
		return made
	}
	made.Uncount()
	return s.newRegistry(plan, schema)
}

func (s saved) newRegistry(plan *revision.Branch, schema *revision.Schema) *branch.Registry {
	made := branch.NewRegistry(plan, schema)
	made.Account = s.account("BRANCH", plan.Name)
	return made
}

// relay returns the saved rows of a relay, if they are of its present run.
func (s saved) relay(desired *revision.ExecutionRevision, plan *revision.Relay, registry *branch.Registry) keptRelay {
	schema := &desired.Schemas[plan.Schema]
	made := func() keptRelay {
		empty := relay.NewState()
		empty.Account = s.account(revision.NodeKindRelay.String(), plan.Name)
		return keptRelay{
			schema: *schema, registry: registry, run: runOf(desired, plan.Name), state: empty,
			saved: relay.NewSaved(empty, columnar.ArrowSchema(schema)),
		}
	}
	kept, live := made(), lives(registry)
	apply := func(section nodestate.Section) error {
		kept.saved.Restore(live, section)
		return nil
	}
	if s.load(s.place(kindRelay, plan.Name), relayMeaning(desired, plan), kept.saved.Shape(), apply) {
		return kept
	}
	kept.state.Uncount()
	return made()
}

// node returns the saved state of a processor; nil when there is none.
func (s saved) node(env *node.Environment, planned *revision.Node) *node.State {
	restoring := node.NewRestoring(env.Revision, planned)
	if restoring == nil || s.config.Store == nil {
		return nil
	}
	place := nodePlace(s.domain, planned.Identity)
	found, err := s.config.Store.Load(place, meaningOf(planned.State), restoring.Shape(), adding(restoring))
	if errors.Is(err, failure.CodeForeignState) {
		// The place stays as it is until the node runs and replaces it.
		rest := node.NewSalvaging()
		if found, _ := s.config.Store.Salvage(place, rest.Shape(), adding(rest)); found {
			if state := rest.State(nil); state.Size().Rows > 0 {
				s.report(err)
				return state
			}
		}
	}
	if s.dropUnreadable(place, err); !found {
		return nil
	}
	var registry *branch.Registry
	if planned.Branch.Branched {
		registry = env.Branches[planned.Branch.Branch]
	}
	return restoring.State(lives(registry))
}

func adding(to *node.Restoring) func(nodestate.Section) error {
	return func(section nodestate.Section) error {
		to.Add(section)
		return nil
	}
}

// lives returns the branches that are alive by incarnation; nil when unbranched.
func lives(registry *branch.Registry) map[uint64]*branch.Key {
	if registry == nil {
		return map[uint64]*branch.Key{0: nil}
	}
	return registry.Live()
}

// Kinds of saved state beside those of nodes.
const (
	kindBranch = "branch"
	kindRelay  = "relay"
)

// meaningOf returns what the control plane calls a state.
func meaningOf(m *revision.StateMeaning) nodestate.Meaning {
	if m == nil {
		return nodestate.Meaning{}
	}
	return nodestate.Meaning{Text: m.Text, Released: m.Released}
}

// relayMeaning binds the rows of a relay to their run.
func relayMeaning(desired *revision.ExecutionRevision, plan *revision.Relay) nodestate.Meaning {
	meaning := meaningOf(plan.State)
	meaning.Run = new(runOf(desired, plan.Name))
	return meaning
}

// checkpointers make the state of a domain's parts durable while it runs.
type checkpointers map[nodestate.Place]*nodestate.Checkpointer

// wanted is what a place of a running domain holds.
type wanted struct {
	meaning nodestate.Meaning
	part    nodestate.Part
	// always tells that the part is kept in a stopped domain too.
	always bool
	// branch names the branches whose incarnations the part refers to; empty for none.
	branch string
}

// keepSaved brings the checkpointers to a snapshot and forgets the state of what is not in it.
func (d *Domain) keepSaved(s *Snapshot) {
	if d.config.Store == nil {
		return
	}
	places := d.wanted(s)
	// What a leaving checkpointer saves is purged or replaced below, so no busy task is waited for.
	atOnce, cancel := context.WithCancel(context.Background())
	cancel()
	for place, checkpointer := range d.checkpointers {
		want, stays := places[place]
		if !stays || want.part != checkpointer.Part || !want.meaning.Equal(checkpointer.Meaning) {
			_ = checkpointer.Stop(atOnce) // reported
			delete(d.checkpointers, place)
		}
	}
	d.kept.saved.forgetOthers(places)
	// The checkpointers of branches come before those that depend on them.
	for _, place := range slices.SortedFunc(maps.Keys(places), func(a, b nodestate.Place) int { return strings.Compare(places[a].branch, places[b].branch) }) {
		want := places[place]
		if d.checkpointers[place] != nil || want.part == nil || s.Revision.Mode != revision.BuildModeRunning && !want.always {
			continue
		}
		keeping := nodestate.Config{
			Place: place, Meaning: want.meaning, Part: want.part, Interval: d.config.SaveInterval, Saved: d.kept.saved.observer(),
		}
		if place == d.kept.saved.summariesPlace() {
			keeping.Saved = d.kept.saved.failures()
		}
		if want.branch != "" {
			keeping.First = savesBranches(s.Branches[want.branch], d.checkpointers[d.kept.saved.place(kindBranch, want.branch)])
		}
		d.checkpointers[place] = d.config.Store.Keep(keeping)
	}
}

// savesBranches returns a function that makes new branches durable. A restart drops the rows of unknown ones.
func savesBranches(registry *branch.Registry, checkpointer *nodestate.Checkpointer) func(context.Context) error {
	return func(ctx context.Context) error {
		if registry.Durable() {
			return nil
		}
		return checkpointer.Save(ctx)
	}
}

// wanted lists the places of a revision. Those of a stopped domain have no parts, but stay.
func (d *Domain) wanted(s *Snapshot) map[nodestate.Place]wanted {
	places := map[nodestate.Place]wanted{d.kept.saved.summariesPlace(): {meaning: summariesMeaning, part: d.kept.summaries, always: true}}
	for i := range s.Revision.Branches {
		plan := &s.Revision.Branches[i]
		places[d.kept.saved.place(kindBranch, plan.Name)] = wanted{meaning: meaningOf(plan.State), part: s.Branches[plan.Name]}
	}
	for i := range s.Revision.Relays {
		plan := &s.Revision.Relays[i]
		if kept, exists := d.kept.relays[plan.Name]; exists && plan.Materialized {
			want := wanted{meaning: relayMeaning(s.Revision, plan), part: kept.saved}
			if plan.Branch.Branched {
				want.branch = s.Revision.Branches[plan.Branch.Branch].Name
			}
			places[d.kept.saved.place(kindRelay, plan.Name)] = want
		}
	}
	for i := range s.Revision.Nodes {
		planned := &s.Revision.Nodes[i]
		if !s.layout.keepsSaved(planned) {
			continue
		}
		if ownsOffsets(planned.Plan) {
			places[nodePlace(s.Revision.Domain, planned.Identity)] = wanted{}
		}
		if node.NewRestoring(s.Revision, planned) == nil {
			continue
		}
		want := wanted{meaning: meaningOf(planned.State)}
		if planned.Branch.Branched {
			want.branch = s.Revision.Branches[planned.Branch.Branch].Name
		}
		if found, running := s.byID[planned.Identity]; running {
			want.part = found.task.Saved()
		}
		places[nodePlace(s.Revision.Domain, planned.Identity)] = want
	}
	return places
}

// forgetOthers purges the state of everything but the given places.
func (s saved) forgetOthers(places map[nodestate.Place]wanted) {
	found, err := s.config.Store.Places(s.domain)
	if err != nil {
		s.report(err)
	}
	for _, place := range found {
		if _, stays := places[place]; stays {
			continue
		}
		if err := s.config.Store.Purge(place); err != nil {
			s.report(err)
		}
	}
}

// observer measures the writes of one checkpointer and reports the first of failures in a row.
func (s saved) observer() func(elapsed time.Duration, bytes int, err error) {
	failures := s.failures()
	labels := func(outcome string) metric.DomainOutcomeLabels {
		return metric.DomainOutcomeLabels{Domain: s.domain, Outcome: outcome}
	}
	return func(elapsed time.Duration, bytes int, err error) {
		s.config.Metrics.StateSaveSeconds.With(metric.DomainLabels{Domain: s.domain}).Observe(elapsed.Seconds())
		s.config.Metrics.StateSavedBytesTotal.With(metric.DomainLabels{Domain: s.domain}).Add(float64(bytes))
		outcome := metric.OutcomeSuccess
		if err != nil {
			outcome = metric.OutcomeFailure
		}
		s.config.Metrics.StateSavesTotal.With(labels(outcome)).Inc()
		failures(elapsed, bytes, err)
	}
}

// failures reports the first of failed writes in a row. Summaries are written beside the state and do
// not count as such.
func (s saved) failures() func(elapsed time.Duration, bytes int, err error) {
	failing := false
	return func(_ time.Duration, _ int, err error) {
		if err != nil && !failing {
			s.report(err)
		}
		failing = err != nil
	}
}

// settle makes durable what sources wait for.
func (k checkpointers) settle(ctx context.Context) {
	for _, checkpointer := range k {
		if checkpointer.Part.Urgent() != nil {
			_ = checkpointer.Save(ctx) // reported
		}
	}
}

// stop ends all checkpointers, side by side, with everything saved.
func (k checkpointers) stop(ctx context.Context) {
	var wait sync.WaitGroup
	for _, checkpointer := range k {
		wait.Go(func() { _ = checkpointer.Stop(ctx) }) // reported
	}
	wait.Wait()
	clear(k)
}

// stopNode ends the checkpointer of a node that has ended.
func (k checkpointers) stopNode(ctx context.Context, domain string, identity revision.Identity) {
	place := nodePlace(domain, identity)
	if checkpointer := k[place]; checkpointer != nil {
		_ = checkpointer.Stop(ctx) // reported
		delete(k, place)
	}
}
