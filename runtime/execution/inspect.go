package execution

import (
	"cmp"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
)

// Inspection is the local state of one step.
type Inspection struct {
	// Running is false in a stopped domain.
	Running bool
	// MessageErrors and GeneralErrors count from the start of the step.
	MessageErrors, GeneralErrors uint64
	// Readiness is the state of the connection; nil for steps without one, and before the first
	// connection attempt ended.
	Readiness *operator.Readiness
	// Notices are what the connector of the step has told.
	Notices []connector.Notice
	// Pressed tells that memory pressure pauses the ingestor.
	Pressed bool
	// Assignment tells which consumer of a source takes which partitions, by topic; nil for other steps.
	Assignment map[string]*connector.Assignment
	// Traffic sums up the edges of the step, received ones first, by relay. It is complete also for a
	// step that is not installed.
	Traffic []holdings.Traffic
	// Queued counts batches in the inboxes, Pending rows in the route buffers.
	Queued, Pending int
	// Waiting counts the rows that the step has yet to pass on. States are the relays that some of them may wait for.
	Waiting int
	States  []node.StateWait
	// Retained counts the rows in the state of the step, also in a stopped domain, and Late the late rows of windows.
	Retained int
	Late     int64
	// Watermark is that of ALIGNED windows; nil while there is none.
	Watermark *int64
	// Skipped counts the rows that REQUIRED SKIP has dropped.
	Skipped uint64
	// Join is nil except for a join that runs. PausedBy names the joins that pause an ingestor.
	Join     *message.JoinReading
	PausedBy []string
	// Lag is nil except for an ingestor that knows its lag.
	Lag *connector.Lag
}

// Steps lists the declared steps and relays.
func (s *Snapshot) Steps() (list []revision.Identity) {
	for i := range s.Revision.Nodes {
		list = append(list, partition.Step(s.Revision.Nodes[i].Identity))
	}
	return slices.Compact(list)
}

// running lists the partitions of a declared step that run here.
func (s *Snapshot) running(declared revision.Identity) (list []step) {
	for _, identity := range s.layout.partsOf(declared) {
		if found, runs := s.byID[identity]; runs {
			list = append(list, found)
		}
	}
	return list
}

// Inspect returns the local state of a declared step; false when no partition of it is installed here.
func (s *Snapshot) Inspect(identity revision.Identity) (Inspection, bool) {
	i, parts := Inspection{Traffic: s.summaries.Traffic(identity, s.Host), Retained: s.Retained(identity)}, s.running(identity)
	for _, found := range parts {
		task := found.task
		i.Running = s.Revision.Mode == revision.BuildModeRunning
		i.Queued, i.Pending, i.Waiting, i.Late = i.Queued+task.Queued(), i.Pending+task.Pending(), i.Waiting+task.Waiting(), i.Late+task.Readings().Late.Load()
		i.States = addWaits(i.States, task.StateWaits())
		i.Watermark = earlier(i.Watermark, task.Readings().Watermark.Load())
		i.Skipped += task.Skipped()
		i.Join = addJoins(i.Join, joinOf(task))
		if i.Readiness == nil || i.Readiness.Err == nil { // a connection that fails is the one to show
			if i.Readiness = found.readiness(); i.Readiness != nil || i.Notices == nil {
				i.Notices = task.Notices()
			}
		}
		failed, general := task.Errors()
		i.MessageErrors, i.GeneralErrors = i.MessageErrors+failed, i.GeneralErrors+general
		if found.ingestor != nil {
			i.Pressed, i.Assignment = found.ingestor.Pressed(), found.ingestor.Assignment()
			i.PausedBy = task.PausedBy()
		}
	}
	i.Lag = lagOf(parts)
	return i, len(parts) > 0
}

// addWaits adds the rows of one more partition, which has the same relays in the same order.
func addWaits(sums, more []node.StateWait) []node.StateWait {
	for i, sum := range sums {
		rows := more[i].Rows
		more[i].Rows = func() int { return sum.Rows() + rows() }
	}
	return more
}

// Retained returns the number of rows in the state of a step, or that it has left on the disk here. The rows of a
// materialized relay count at their owner alone.
func (s *Snapshot) Retained(declared revision.Identity) (rows int) {
	for _, identity := range s.layout.partsOf(declared) {
		switch found, running := s.byID[identity]; {
		case identity.Kind == revision.NodeKindRelay:
			if kept := s.Relays[identity.Name]; kept != nil && kept.State() != nil && s.layout.owns(identity.Name) {
				rows += kept.State().Len()
			}
		case running:
			rows += found.task.Retains()
		default:
			rows += s.inMemory[holdings.PlaceOf(s.Revision.Domain, identity)] + s.leftOnDisk[identity]
		}
	}
	return rows
}

// OwnedParts returns the names under which State has the rows of a declared relay: its own, or those of the partitions that
// this node owns.
func (s *Snapshot) OwnedParts(relay string) []string {
	return slices.DeleteFunc(s.layout.relayParts(relay), func(part string) bool { return part != relay && !s.layout.owns(part) })
}

// State returns the materialized rows of a relay, in the order of their branches, with sensitive columns
// masked. There are no keys when there is no state. While the saved rows are on their way it fails with
// failure.DomainComingUp, and with failure.StateUnavailable when their holders do not answer.
func (s *Snapshot) State(relay string) (arrow.RecordBatch, []*branch.Key, error) {
	found := s.Relays[relay]
	if found == nil || found.State() == nil {
		return nil, nil, nil
	}
	if found.State().Lacks() {
		var stalled error
		if reign := s.reigns[revision.Identity{Kind: revision.NodeKindRelay, Name: relay}]; reign != nil {
			stalled = reign.Standing().Stalled
		}
		return nil, nil, cmp.Or[error](stalled, &failure.DomainComingUp{Domain: s.Revision.Domain})
	}
	columns, keys, err := found.State().All()
	if err != nil || len(keys) == 0 {
		return nil, nil, err
	}
	return columnar.NewMask(relaySchema(s.Revision, relay)).Record(columns, len(keys)), keys, nil
}

// Lookup returns the record of a hash map for a canonical key, with sensitive columns masked; nil when
// it has none, or when the hash map is not installed here.
func (s *Snapshot) Lookup(name, key string) arrow.RecordBatch {
	found := s.HashMaps[name]
	if found == nil {
		return nil
	}
	found.Count(1)
	entry := found.Table.Find([]byte(key))
	if int(entry) == found.Table.Entries() {
		return nil
	}
	columns := make([]arrow.Array, len(found.Table.Schema().Fields))
	for i := range columns {
		columns[i] = columnar.Take(found.Table.Column(i), []int32{entry})
	}
	return columnar.NewMask(found.Table.Schema()).Record(columns, 1)
}

func relaySchema(r *revision.ExecutionRevision, name string) *revision.Schema {
	for i := range r.Relays {
		if r.Relays[i].Name == name {
			return &r.Schemas[r.Relays[i].Schema]
		}
	}
	return &revision.Schema{}
}
