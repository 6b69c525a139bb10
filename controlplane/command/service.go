package command

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"nervix/controlplane/access/user"
	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Service executes ordered commands. Its methods may be called from any goroutine.
type Service struct {
	config    Config
	hasher    *user.Hasher
	locks     Locks
	sessions  transaction.Sessions
	unsettled unsettled
	pauses    atomic.Uint64 // numbers the pauses of this run
	drafts    sync.Map      // of *transaction.Draft, by transaction

	administering chan struct{} // holds a value while a user is changed

	measures measures

	ctx    context.Context // ends with Close
	cancel context.CancelCauseFunc
	tenure atomic.Pointer[tenure] // the latest one, which may have ended; never nil
	term   atomic.Uint64          // the only term in which the service proposes; 0 for none

	mu      sync.Mutex      // orders the start of goroutines before the end of their tenure
	running map[string]*run // by reference
}

// run is one execution that a goroutine of this service owns.
type run struct {
	done chan struct{}
	// err tells why the goroutine ended without a terminal result; it is set before done closes.
	err error
}

// New makes a service that redirects commands until Recover. Close ends it.
func New(config Config) *Service {
	config.prepare()
	s := &Service{
		config: config, measures: newMeasures(config.Metrics), hasher: user.NewHasher(), running: map[string]*run{},
		administering: make(chan struct{}, 1),
	}
	s.ctx, s.cancel = context.WithCancelCause(context.Background())
	s.tenure.Store(s.newTenure())
	s.Resign()
	return s
}

// Close ends the goroutines of the service and waits for them. Executions stay applying.
func (s *Service) Close() {
	s.mu.Lock()
	s.cancel(&failure.ShuttingDown{})
	s.mu.Unlock()
	s.tenure.Load().group.Wait()
}

// View returns the present state of this node. See Read for one that holds everything acknowledged.
func (s *Service) View() *state.View { return s.config.State.View() }

// Read returns a view that holds everything that was acknowledged before the call, on any node.
func (s *Service) Read(ctx context.Context) (*state.View, error) {
	if _, err := s.config.Log.ReadIndex(ctx); err != nil {
		return nil, s.redirected(err)
	}
	return s.View(), nil
}

// Locks are the alteration locks.
func (s *Service) Locks() *Locks { return &s.locks }

// Authenticate checks a password and returns the user. It fails with failure.AuthenticationFailed or
// the error of the context.
func (s *Service) Authenticate(ctx context.Context, name, password string) (*record.User, error) {
	u, _ := s.View().User(name)
	if err := s.hasher.Check(ctx, u, name, password); err != nil {
		return nil, err
	}
	return u, nil
}

// Execute runs one statement of a session: an ordered command, an append to the session's
// transaction, or one of BEGIN, COMMIT and REVERT. It returns the terminal result; an error of
// class OutcomeUnknown or of the context tells that the command goes on without its waiter.
func (s *Service) Execute(ctx context.Context, r Request) (*Result, error) {
	result, err := s.execute(ctx, &r)
	if result == nil {
		result = &Result{Reference: r.Reference}
	}
	if err == nil {
		err = r.showToken(result)
	}
	result.Transaction = s.Attachment(r.Session)
	return result, err
}

func (s *Service) execute(ctx context.Context, r *Request) (*Result, error) {
	if r.Statement.NeedsDomain() && r.Domain == "" {
		return nil, &failure.NoSelectedDomain{}
	}
	if err := s.hear(r.Session); err != nil {
		return nil, err
	}
	e, err := s.execution(ctx, r)
	if err != nil {
		return nil, err
	}
	behind := s.catchUp(ctx)
	if repeated, err := s.repeated(ctx, r, e); repeated != nil || err != nil {
		return repeated, err
	}
	if behind != nil {
		return nil, behind
	}
	result, err := s.fresh(ctx, r, e)
	if r.admitted {
		return result, err
	}
	if err = s.confirmed(ctx, err); !errors.Is(err, failure.ClassRedirect) {
		s.audit(e, err == nil, err)
	}
	return result, err
}

// fresh takes a request that is no repeat.
func (s *Service) fresh(ctx context.Context, r *Request, e *record.Execution) (*Result, error) {
	if err := s.View().Timely(e.Reference, s.now()); err != nil {
		return nil, err
	}
	if err := s.config.Writable(); err != nil {
		return nil, err
	}
	bound, err := s.bound(r)
	if err != nil {
		return nil, err
	}
	if err := r.fits(bound); err != nil {
		return nil, err
	}
	e.Transaction = bound
	// COMMIT without a transaction has no domain to ask a right for; dispatch refuses it.
	if _, commits := r.Statement.(*statement.Commit); !commits || bound != "" {
		if err := s.permitted(s.View(), e); err != nil {
			return nil, err
		}
	}
	return s.dispatch(ctx, r, e, bound)
}

// repeated answers a request that was admitted before, as a command or as an append, whatever became
// of the session's binding since. It returns nil for a new one.
func (s *Service) repeated(ctx context.Context, r *Request, e *record.Execution) (*Result, error) {
	view := s.View()
	if _, executed := view.Execution(e.Reference); executed {
		known, err := view.Known(e)
		if err != nil {
			return nil, err
		}
		return s.await(ctx, r, known, true)
	}
	o, err := appended(r)
	if err != nil {
		return nil, err
	}
	stored, err := view.Appended(r.User, o)
	if err != nil || stored == nil {
		return nil, err
	}
	return admitted(r, stored, nil)
}

// dispatch leads a new request to where its class belongs.
func (s *Service) dispatch(ctx context.Context, r *Request, e *record.Execution, bound string) (*Result, error) {
	switch r.Statement.(type) {
	case *statement.Begin:
		if bound != "" {
			return nil, &failure.TransactionActive{}
		}
		if err := s.View().Beginnable(r.User, r.Domain); err != nil {
			return nil, err
		}
		s.dropDrafts()
		e.Transaction = state.Derive(e.Reference, "transaction")
		return s.admit(ctx, r, e)
	case *statement.Commit, *statement.Revert:
		if bound == "" {
			return nil, &failure.NoTransaction{}
		}
		return s.admit(ctx, r, e)
	}
	if bound != "" {
		if err := transaction.Queueable(r.Statement); err != nil {
			return nil, err
		}
		return s.enqueue(ctx, r, bound)
	}
	if err := s.route(e).refusal; err != nil {
		return nil, err
	}
	return s.admit(ctx, r, e)
}

// admit makes a command durable and waits for its result.
func (s *Service) admit(ctx context.Context, r *Request, e *record.Execution) (*Result, error) {
	if err := s.View().Admissible(e.Reference, s.now()); err != nil {
		return nil, err
	}
	token, err := s.hashCredentials(ctx, r, e)
	if err != nil {
		return nil, err
	}
	answer, err := s.propose(ctx, &record.Admit{Execution: *e})
	if err != nil {
		r.admitted = errors.Is(err, failure.ClassOutcomeUnknown)
		return nil, err
	}
	if answer.Refusal != nil {
		return nil, answer.Refusal
	}
	r.admitted = true
	if answer.Admitted {
		r.token = token
	}
	return s.await(ctx, r, answer.Execution, !answer.Admitted)
}

// await waits for the terminal result of an execution, which this service takes up if nobody did.
func (s *Service) await(ctx context.Context, r *Request, e *record.Execution, resumed bool) (*Result, error) {
	if e.Outcome == nil {
		var err error
		if e, err = s.concluded(ctx, e.Reference, resumed); err != nil {
			return nil, err
		}
	}
	s.awaitOwner(ctx, e.Reference)
	s.rollout().Publish(ctx)
	s.rebind(r, e)
	return s.usable(ctx, e)
}

// awaitOwner waits for the goroutine of a finished execution. It holds the lock of the domain beyond the result, so the
// sender's next command would be refused.
func (s *Service) awaitOwner(ctx context.Context, reference string) {
	s.mu.Lock()
	owner := s.running[reference]
	s.mu.Unlock()
	if owner != nil {
		select {
		case <-owner.done:
		case <-ctx.Done():
		}
	}
}

// concluded returns an unfinished execution once it has its terminal result.
func (s *Service) concluded(ctx context.Context, reference string, resumed bool) (*record.Execution, error) {
	owner, err := s.start(reference, resumed)
	if err != nil {
		return nil, err
	}
	select {
	case <-owner.done:
	case <-ctx.Done():
		return nil, new(failure.StillApplying{Reference: reference}).WithCause(ctx.Err())
	}
	finished, ok := s.View().Execution(reference)
	switch {
	case ok && finished.Outcome != nil:
		return finished, nil
	case ok && !machine.CommandState(finished.State).Terminal():
		return nil, unanswered(reference, owner.err)
	}
	return nil, &failure.ExecutionReferenceExpired{Reference: reference}
}

// start returns the goroutine that owns an execution, a new one if there is none; resumed tells that
// it was admitted before. It fails with class OutcomeUnknown when the execution stays for later.
func (s *Service) start(reference string, resumed bool) (*run, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.tenure.Load()
	if err := context.Cause(t.ctx); err != nil {
		return nil, unanswered(reference, err)
	}
	if r, ok := s.running[reference]; ok {
		return r, nil
	}
	if len(s.running) >= s.config.Concurrent {
		return nil, new(failure.StillApplying{Reference: reference}).WithCause(
			&failure.ConsensusOverloaded{Work: "executions", Limit: uint64(s.config.Concurrent)})
	}
	r := &run{done: make(chan struct{})}
	s.running[reference] = r
	t.group.Go(func() {
		began, before := time.Now(), s.unfinished(reference)
		err := s.perform(t.ctx, reference, resumed)
		s.auditEnd(before)
		s.measures.ended(s.View(), reference, time.Since(began))
		if err != nil && t.ctx.Err() != nil {
			err = context.Cause(t.ctx)
		} else if err != nil {
			s.config.Logger.Warn("an execution was interrupted", "reference", reference, "error", err)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		r.err = err
		delete(s.running, reference)
		close(r.done)
	})
	return r, nil
}
