package execution

import (
	"fmt"
	"slices"
	"time"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/node"
	"nervix/runtime/report"
)

// failovers tells people what the changes of owners have done to the state on this cluster node.
//
// State stays on the disk of a former owner. If the node of the graph returns, its keys and offsets are still true, and
// its retained rows have yet to be delivered, so it goes on with them. Materialized rows may be superseded by then;
// see runOf.
type failovers struct {
	// counts are the failovers of each node in the last revision.
	counts map[revision.Identity]uint64
	// stranded has the nodes that this one has owned, with the retained rows on its disk. A map is never changed.
	stranded map[revision.Identity]int
}

// followOwners lets go of the state of nodes that run elsewhere now, and reports what has moved.
func (k *keptState) followOwners(env *node.Environment, l *layout) {
	next, total := failovers{map[revision.Identity]uint64{}, map[revision.Identity]int{}}, 0
	blank := k.failovers.counts == nil && env.Revision.Mode == revision.BuildModeRunning && k.saved.blank()
	for i := range l.placed {
		planned := &l.placed[i]
		identity := planned.Identity
		next.counts[identity] = planned.Placement.Failovers
		if count, known := k.failovers.counts[identity]; l.runs(identity) {
			switch {
			case !hasState(env.Revision, planned):
			case blank:
				k.warn(identity, 0, fmt.Sprintf("node '%s' has nothing of the domain on its disk, so it begins there without its state", l.self))
			case known && count < planned.Placement.Failovers:
				k.tellArrival(planned, l)
			}
			continue
		}
		if l.keepsSaved(planned) {
			next.stranded[identity] = k.strand(env, planned, l)
			total += next.stranded[identity]
		}
		k.forget(identity)
	}
	if len(next.stranded)+len(k.failovers.stranded) > 0 {
		env.Metrics.StrandedRows.With(metric.DomainLabels{Domain: k.saved.domain}).Set(float64(total))
	}
	k.failovers = next
}

// strand returns the retained rows that this cluster node has of a node that it has lost, and reports them once.
func (k *keptState) strand(env *node.Environment, planned *revision.Node, l *layout) int {
	rows, known := k.failovers.stranded[planned.Identity]
	if known {
		return rows
	}
	state := k.nodes[planned.Identity].state
	if state == nil {
		state = k.saved.node(env, planned)
	}
	if state != nil {
		rows = state.Size().Rows
	}
	if rows > 0 {
		k.warn(planned.Identity, rows, fmt.Sprintf("it has another owner now; %d retained row(s) stay on the disk of node '%s'", rows, l.self))
	}
	return rows
}

func hasState(desired *revision.ExecutionRevision, planned *revision.Node) bool {
	if planned.Identity.Kind == revision.NodeKindRelay {
		return slices.ContainsFunc(desired.Relays, func(r revision.Relay) bool { return r.Name == planned.Identity.Name && r.Materialized })
	}
	return node.NewRestoring(desired, planned) != nil || ownsOffsets(planned.Plan)
}

// blank reports whether the store has never seen the domain, as after the loss of a disk.
func (s saved) blank() bool {
	if s.config.Store == nil {
		return false
	}
	places, err := s.config.Store.Places(s.domain)
	return err == nil && len(places) == 0
}

// tellArrival reports that a node with state has failed over to this cluster node.
func (k *keptState) tellArrival(planned *revision.Node, l *layout) {
	begins := "without its state"
	switch relay := planned.Identity.Kind == revision.NodeKindRelay; {
	case relay && k.relays[planned.Identity.Name].inherited:
		begins = "with the copy that was there"
	case !relay && slices.Contains(planned.Placement.Former, l.self):
		begins = fmt.Sprintf("with what it left there earlier, which has %d retained row(s)", k.failovers.stranded[planned.Identity])
	}
	k.warn(planned.Identity, 0, fmt.Sprintf("it has lost its owner, and begins on node '%s' %s", l.self, begins))
}

func (k *keptState) warn(identity revision.Identity, rows int, message string) {
	k.saved.config.Reporter.Report(report.Event{
		Time: time.Now(), Severity: report.Warning, Kind: report.StateLoss, Domain: k.saved.domain, Node: identity, Rows: rows, Message: message,
	})
}

// failoverUnit lies above every start version, so that one number holds both.
const failoverUnit = 1 << 40

// runOf numbers the spans in which the materialized rows of a relay count. START begins one, and so does a failover:
// rows from before it may have been replaced on another cluster node. Only a copy in memory lives through one failover.
func runOf(desired *revision.ExecutionRevision, relay string) uint64 {
	for i := range desired.Nodes {
		if planned := &desired.Nodes[i]; planned.Identity == (revision.Identity{Kind: revision.NodeKindRelay, Name: relay}) {
			return desired.StartVersion + planned.Placement.Failovers*failoverUnit
		}
	}
	return desired.StartVersion
}
