package subscriptions

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/program"
)

// Reasons with which a subscription ends; any other is a failure of its delivery.
var (
	// ErrDeleted is its owner's wish.
	ErrDeleted = errors.New("the subscription was deleted")
	// ErrDomainStopped tells that its domain was removed, that the host closed, or that STOP ended its one run.
	ErrDomainStopped = errors.New("the domain was stopped; create the subscription again")
	// ErrRebuilt tells that a new graph ended its one run.
	ErrRebuilt = errors.New("the relay was rebuilt; create the subscription again")
	// ErrRelayDropped tells that its relay does not exist any more.
	ErrRelayDropped = errors.New("the relay was dropped")
)

// ErrOtherSchema tells that a predicate belongs to a later revision than the installed one. Its
// subscription waits for that revision.
var ErrOtherSchema = errors.New("the relay has another schema by now")

// Rows are delivered to a subscriber: one record per row, sensitive columns masked.
type Rows struct {
	Record arrow.RecordBatch
	Keys   batch.Keys
}

// Subscriber receives the rows of one subscription.
type Subscriber interface {
	// Deliver hands over rows and may block until the context ends. With an ended context it takes what
	// it can at once and counts the rest as lost. Any error but that of the context ends the subscription.
	Deliver(ctx context.Context, rows Rows) error
	// Ended is called once, after the last Deliver, with the reason.
	Ended(reason error)
}

// Request describes a subscription.
type Request struct {
	Domain, Relay string
	// Where returns the predicate for a schema of the relay; nil takes all rows.
	Where func(*revision.Schema) (*revision.Filter, error)
	// SampleRate is the share of batches kept; nil keeps all.
	SampleRate *float64
	// Dropping loses batches instead of holding the relay back.
	Dropping bool
	// OneRun needs a running relay, and ends the subscription when its domain stops or is rebuilt.
	OneRun bool
	// Reshaped is called when the relay has got other fields. It may be nil.
	Reshaped func()
	// Overrun is called once, when the subscriber has held the relay for HoldLimit. It may be nil.
	Overrun func()
}

// Subscription belongs to the name of a relay. It has one delivery for each run of that relay.
type Subscription struct {
	request Request
	to      Subscriber
	list    *List
	// unwatch tells the other nodes that the subscription has ended.
	unwatch func()
	// overrun tells that the relay waits for this subscriber no more.
	overrun atomic.Bool
	// delivery is the latest one; nil before the first run. It changes under the lock of the list.
	delivery atomic.Pointer[delivery]
	// shape is the latest schema of the relay, guarded by the lock of the list.
	shape *revision.Schema
}

// Close ends the subscription and waits for it.
func (s *Subscription) Close() { s.list.remove(s, ErrDeleted) }

// Dropped returns the number of rows that were lost before they were delivered; DROPPING only.
func (s *Subscription) Dropped() uint64 {
	if d := s.delivery.Load(); d != nil {
		return d.consumer.Dropped.Load()
	}
	return 0
}

// Overrun reports whether the subscriber has held its relay for HoldLimit and may lose rows since.
func (s *Subscription) Overrun() bool { return s.overrun.Load() }

// follow moves the subscription to its relay in an execution.
func (s *Subscription) follow(run *Run) error {
	source, shape := run.Relay(s.request.Relay)
	if source == nil {
		return ErrRelayDropped
	}
	if d := s.delivery.Load(); d != nil && d.relay == source {
		return s.stillValid(shape)
	}
	s.detach()
	where, err := s.predicate(shape)
	if errors.Is(err, ErrOtherSchema) {
		return nil
	}
	if err != nil {
		return err
	}
	if s.shape != nil && !s.shape.Equal(shape) && s.request.Reshaped != nil {
		s.request.Reshaped()
	}
	s.shape = shape
	if run.Running {
		s.attach(run, source, where)
	}
	return nil
}

// stillValid fails for a predicate whose function was dropped, which leaves its relay as it is.
func (s *Subscription) stillValid(shape *revision.Schema) error {
	if s.request.Where != nil {
		if _, err := s.request.Where(shape); errors.Is(err, failure.CodeSubscriptionInvalid) {
			return err
		}
	}
	return nil
}

func (s *Subscription) predicate(shape *revision.Schema) (*program.Filter, error) {
	if s.request.Where == nil {
		return nil, nil
	}
	where, err := s.request.Where(shape)
	if err != nil || where == nil {
		return nil, err
	}
	return program.CompileFilter("the predicate of a subscription", where, program.Schemas{Input: shape}, program.OperationSourceWhere)
}
