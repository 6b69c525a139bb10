package execution

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/revision"
	"nervix/runtime/branch"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/node"
)

// Inspection is the local state of one step.
type Inspection struct {
	// Running is false in a stopped domain.
	Running bool
	// MessageErrors and GeneralErrors count from the start of the step.
	MessageErrors, GeneralErrors uint64
	// Readiness is the state of the connection; nil for steps without one, and before the first
	// connection attempt ended.
	Readiness *node.Readiness
	// Notices are what the connector of the step has told.
	Notices []connector.Notice
	// Pressed tells that memory pressure pauses the ingestor.
	Pressed bool
	// Assignment tells which consumer of a source takes which partitions; nil for other steps.
	Assignment *connector.Assignment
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
}

// Inspect returns the local state of a step; false when the step is not installed here.
func (s *Snapshot) Inspect(identity revision.Identity) (Inspection, bool) {
	inspection := Inspection{Traffic: s.summaries.Traffic(identity, s.Host), Retained: s.Retained(identity)}
	found, exists := s.byID[identity]
	if !exists {
		return inspection, false
	}
	inspection.Running = s.Revision.Mode == revision.BuildModeRunning
	inspection.Queued, inspection.Pending = found.task.Queued(), found.task.Pending()
	inspection.Waiting, inspection.States = found.task.Waiting(), found.task.StateWaits()
	inspection.Late, inspection.Watermark = found.task.Late(), found.task.Watermark()
	inspection.Readiness, inspection.Notices = found.readiness(), found.task.Notices()
	inspection.MessageErrors, inspection.GeneralErrors = found.task.Errors()
	if found.ingestor != nil {
		inspection.Pressed, inspection.Assignment = found.ingestor.Pressed(), found.ingestor.Assignment()
	}
	return inspection, true
}

// Retained returns the number of rows in the state of a step, or that it has left on the disk here.
func (s *Snapshot) Retained(identity revision.Identity) int {
	if found, running := s.byID[identity]; running {
		return found.task.Retains()
	}
	return s.inMemory[holdings.PlaceOf(s.Revision.Domain, identity)] + s.leftOnDisk[identity]
}

// State returns the materialized rows of a relay, in the order of their branches, with sensitive columns
// masked. There are no keys when there is no state.
func (s *Snapshot) State(relay string) (arrow.RecordBatch, []*branch.Key, error) {
	found := s.Relays[relay]
	if found == nil || found.State() == nil {
		return nil, nil, nil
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
	found := s.Lookups[name]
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
