package operator

import (
	"context"
	"math"
	"sync"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/runtime/ack"
	"nervix/runtime/branch"
	"nervix/runtime/node/outbox"
	"nervix/runtime/node/position"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/store/statename"
)

// Stateful is a transform whose state outlives its task and its process. The task calls Process and Tick as changes of its WriteAhead,
// and holds the lock of the WriteAhead during Start, Stop and Drop too.
type Stateful interface {
	// Holds returns the rows and the bytes of the state.
	Holds() (rows int, bytes int64)
	// Earliest returns a time such that no result of the rows in the state will be older. It holds watermarks downstream back.
	Earliest() int64
	// StoresResults reports whether the results of the next change must be stored. They must if the state has rows whose
	// sources are already acknowledged.
	StoresResults() bool
	// ForgetEnded drops the inherited state of branches that were evicted before the task could be told.
	ForgetEnded()
	// TakeState returns the state after the task has stopped.
	TakeState() StoppedState
	// SavedPart returns what captures the state for the disk.
	SavedPart() SavedTransform
}

// Selective is a Stateful transform that learns only while it processes rows which of them its state takes over. The task leaves
// the shares with the rows, and the transform itself uses WriteAhead.Seen and WriteAhead.Acknowledge.
type Selective interface {
	// TakesRowsOver only marks the role.
	TakesRowsOver()
}

// Reemitting is a Stateful transform that can compute its results again.
type Reemitting interface {
	// ResultLost tells that a stored result was discarded, because its route is gone. The task holds the lock of the WriteAhead.
	ResultLost()
}

// WriteAhead lets a state take rows over from their sources. One write holds the state, the positions of the rows that went into
// it, and the results that came out. Sources are acknowledged, and results are published, only after that write.
//
// The lock keeps captures away from the state. A caller holds the lock, unless the comment of a method says otherwise.
// During Kind.Build, only Limit may be called.
type WriteAhead interface {
	sync.Locker
	// Change runs a function under the lock, and then publishes those of its results that need not wait. The caller does not hold the lock.
	Change(ctx context.Context, change func())
	// AwaitWrite waits for the pending write, and publishes its results. The caller does not hold the lock.
	AwaitWrite(ctx context.Context)
	// Urge asks for a capture soon. It is safe for concurrent use, and needs no lock.
	Urge()
	// Want asks for a write that drains and AwaitWrite wait for.
	Want()
	// Err returns the failure of the last write.
	Err() error

	// Taking reports whether the task has taken the rows in process over from their sources.
	Taking() bool
	// Results returns the stored results. A transform only asks how far they have come.
	Results() *outbox.Outbox
	// Limit returns what bounds the results on their way, and needs no lock. A transform that goes on while its results wait
	// for a commit sets the field Free in Kind.Build.
	Limit() *ack.Limit

	// Seen returns the positions of the rows that the state has taken over.
	Seen() *position.Set
	// Acknowledge lets shares succeed or fail with the next write.
	Acknowledge(shares ack.Set)
	// Persisting reports whether the results of the present change are stored.
	Persisting() bool
	// Persist makes the task store the further results of the present change.
	Persist()
	// CountedDownstream reports whether another step recognizes repeated results by their positions.
	CountedDownstream() bool
}

// NoRows is embedded by a Stateful transform whose state holds no rows.
type NoRows struct{}

func (NoRows) Earliest() int64     { return math.MaxInt64 }
func (NoRows) StoresResults() bool { return false }
func (NoRows) ForgetEnded()        {}

// Size tells how much a state holds. The rows are lost if the state is discarded.
type Size struct {
	Windows, Rows int
	Bytes         int64
}

// StoppedState is the state of a transform between two tasks.
type StoppedState interface {
	// PassTo lets the transform of a task that has not started continue from the state. The task has already compared the
	// names of both states. PassTo returns false, and changes nothing, if the state still does not fit that transform.
	PassTo(next Transform, carry statename.Carry) bool
	Size() Size
	// Discard unpins the branches of a state that no task will get.
	Discard()
}

// RestoredTransform collects the state of a transform from the disk.
type RestoredTransform interface {
	// Shape returns the columns of the entries, and the columns of each named table.
	Shape() (nodestate.Shape, map[string]*arrow.Schema)
	// Add applies one section. The sections come in the order in which they were written.
	Add(from nodestate.Section)
	// Finish returns the state after the last section. The argument has the branches that the sections name.
	Finish(cited *branch.Cited) StoppedState
}

// SavedTransform gives the state of a transform to the checkpointer.
type SavedTransform interface {
	// Capture returns what has changed since the previous call, or the whole state. The caller holds the lock of the WriteAhead.
	Capture(whole bool) nodestate.Changes
	// Saving tells that a checkpointer begins or ends. The cause is the reason for an end, as nodestate.Part.Released gets it.
	Saving(on bool, cause error)
}

// NoState is the state of a transform that saves nothing but its positions and results.
type NoState struct{}

func (NoState) PassTo(Transform, statename.Carry) bool             { return true }
func (NoState) Size() Size                                         { return Size{} }
func (NoState) Discard()                                           {}
func (NoState) Capture(bool) nodestate.Changes                     { return nodestate.Changes{} }
func (NoState) Saving(bool, error)                                 {}
func (NoState) Shape() (nodestate.Shape, map[string]*arrow.Schema) { return nodestate.Shape{}, nil }
func (NoState) Add(nodestate.Section)                              {}
func (NoState) Finish(*branch.Cited) StoppedState                  { return NoState{} }
