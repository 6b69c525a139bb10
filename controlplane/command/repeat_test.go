package command

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/record"
)

// items returns the statements of a text as one request has them.
func (n *node) items(session, domain string, texts ...string) (Request, []Item) {
	r := n.request(session, domain, texts[0])
	list := make([]Item, len(texts))
	for i, text := range texts {
		list[i] = n.request(session, domain, text).Item
	}
	return r, list
}

// A request whose answer was lost is repeated under its reference; it holds several statements and the
// last one ended the transaction.
func TestRepeatedBatchKeepsItsResult(t *testing.T) {
	n := start(t, nil)
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `BEGIN;`)
	r, list := n.items("1", "d", schema, `COMMIT;`)
	first, err := n.service.Batch(t.Context(), r, list)
	require.NoError(t, err)
	require.Len(t, first, 2)
	for _, session := range []string{"1", "2"} {
		r.Session = session
		again, err := n.service.Batch(t.Context(), r, list)
		if err != nil {
			t.Errorf("session %s: the repeat of a committed request gives %v", session, err)
			continue
		}
		require.Equal(t, first[1].Lines, again[1].Lines)
	}
}

// stopping loses the answer of one applied proposal because the node ends, and refuses all later ones.
type stopping struct {
	*consensus.Node
	mu    sync.Mutex
	armed bool
	after error
	lost  bool
}

func (s *stopping) Propose(ctx context.Context, command []byte) (consensus.Result, error) {
	s.mu.Lock()
	armed, lost := s.armed, s.lost
	s.lost = s.lost || armed
	s.mu.Unlock()
	if lost {
		return consensus.Result{}, s.after
	}
	result, err := s.Node.Propose(ctx, command)
	if armed && err == nil {
		return consensus.Result{}, &failure.ProposalOutcomeUnknown{}
	}
	return result, err
}

// What may have been committed is never answered as a refusal.
func TestUnknownOutcomeIsNoRefusal(t *testing.T) {
	for _, after := range []error{
		&failure.ConsensusStopped{}, &failure.ConsensusOverloaded{Work: "proposals", Limit: 1}, &failure.LeaderUnknown{},
	} {
		t.Run(fmt.Sprintf("%T", after), func(t *testing.T) {
			var log *stopping
			n := start(t, func(c *Config) { log = &stopping{Node: c.Log.(*consensus.Node), after: after}; c.Log = log })
			log.mu.Lock()
			log.armed = true
			log.mu.Unlock()
			r := n.request("1", "", `CREATE DOMAIN d;`)
			_, err := n.service.Execute(t.Context(), r)
			require.Error(t, err)
			terminal := failure.ClassOf(err).Disposition().Terminal()
			n.reopen(nil)
			n.eventually(func() bool {
				e, ok := n.service.View().Execution(r.Reference)
				return !ok || e.Outcome != nil
			})
			_, missing := n.service.View().Domain("d")
			if terminal && missing == nil {
				t.Errorf("the client was told %q (%v), and the domain exists after the restart", err, failure.ClassOf(err).Disposition())
			}
		})
	}
}

// hooked lets a test act around a proposal.
type hooked struct {
	*consensus.Node
	mu   sync.Mutex
	hook func(propose func() (consensus.Result, error)) (consensus.Result, error)
}

func (h *hooked) Propose(ctx context.Context, command []byte) (consensus.Result, error) {
	h.mu.Lock()
	hook := h.hook
	h.hook = nil
	h.mu.Unlock()
	propose := func() (consensus.Result, error) { return h.Node.Propose(ctx, command) }
	if hook != nil {
		return hook(propose)
	}
	return propose()
}

func (h *hooked) next(hook func(propose func() (consensus.Result, error)) (consensus.Result, error)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.hook = hook
}

// A client reconnects while its append is still on its way and repeats it: both are one append.
func TestRepeatedAppendMeetsTheFirst(t *testing.T) {
	var log *hooked
	n := start(t, func(c *Config) { log = &hooked{Node: c.Log.(*consensus.Node)}; c.Log = log })
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `BEGIN;`)
	id := n.service.Attachment("1").ID
	r := n.request("1", "d", schema)
	entered, release, first := make(chan struct{}), make(chan struct{}), make(chan error, 1)
	log.next(func(propose func() (consensus.Result, error)) (consensus.Result, error) {
		close(entered)
		<-release
		return propose()
	})
	go func() { _, err := n.service.Execute(context.Background(), r); first <- err }()
	<-entered
	_, err := n.service.Attach(t.Context(), Caller{Session: "2", User: "admin", Credentials: 1}, id)
	require.NoError(t, err)
	again := r
	again.Session = "2"
	log.next(func(propose func() (consensus.Result, error)) (consensus.Result, error) {
		n.must("3", "d", `CREATE RESOURCE x;`) // the plan of both is stale now
		answer, err := propose()
		close(release)
		require.NoError(t, <-first)
		return answer, err
	})
	_, err = n.service.Execute(t.Context(), again)
	require.NoError(t, err, "the repeat of an accepted append")
}

// A reference may be five minutes ahead of the leader's clock; its append must not run again once the
// transaction is forgotten.
func TestForgottenAppendNeverRunsAgain(t *testing.T) {
	n := start(t, func(c *Config) {
		c.Settings.RetryValidity, c.Settings.TombstoneRetention = time.Minute.Milliseconds(), time.Minute.Milliseconds()
	})
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `BEGIN;`)
	r := n.request("1", "d", schema)
	r.Reference = ahead(n.clock.Now().Add(4 * time.Minute))
	_, err := n.service.Execute(t.Context(), r)
	require.NoError(t, err)
	n.must("1", "d", `REVERT;`)
	n.clock.advance(61 * time.Second)
	require.NoError(t, n.service.Maintain(t.Context()))
	r.Session = "2"
	_, err = n.service.Execute(t.Context(), r)
	require.ErrorIs(t, err, failure.CodeExecutionReferenceExpired)
	require.Zero(t, n.modelCount("d"))
}

func ahead(at time.Time) string {
	id := uuid.Must(uuid.NewV7())
	ms := at.UnixMilli()
	for i := range 6 {
		id[i] = byte(ms >> (8 * (5 - i)))
	}
	return id.String()
}

// Reading the retained result of an earlier COMMIT leaves the transaction alone that the session
// works in now.
func TestRepeatedCommitKeepsTheBinding(t *testing.T) {
	for _, ending := range []string{`COMMIT;`, `REVERT;`} {
		t.Run(ending, func(t *testing.T) {
			n := start(t, nil)
			n.must("1", "", `CREATE DOMAIN d;`)
			n.must("1", "d", `BEGIN;`)
			n.must("1", "d", schema)
			r := n.request("1", "d", ending)
			_, err := n.service.Execute(t.Context(), r)
			require.NoError(t, err)
			n.must("1", "d", `BEGIN;`)
			id := n.service.Attachment("1").ID
			n.must("1", "d", `CREATE SCHEMA queued (a I64);`)
			_, err = n.service.Execute(t.Context(), r)
			require.NoError(t, err)
			d, _ := n.service.View().Domain("d")
			before := len(d.Schedule.Models)
			line := n.must("1", "d", `CREATE SCHEMA later (a I64);`)
			d, _ = n.service.View().Domain("d")
			if now := n.service.Attachment("1"); now == nil || now.ID != id || len(d.Schedule.Models) != before {
				t.Errorf("the session left its transaction; the next statement took effect at once: %s", line)
			}
		})
	}
}

// Several statements need a transaction (CP-042), also those behind the COMMIT of a request.
func TestStatementsBehindCommit(t *testing.T) {
	n := start(t, nil)
	n.must("1", "", `CREATE DOMAIN d;`)
	n.must("1", "d", `BEGIN;`)
	r, list := n.items("1", "d", `COMMIT;`, `CREATE SCHEMA x (a I64);`, `CREATE SCHEMA x (a I64);`)
	_, err := n.service.Batch(t.Context(), r, list)
	require.Error(t, err)
	d, _ := n.service.View().Domain("d")
	require.Empty(t, d.Schedule.Models, "the request failed and has changed the domain outside of a transaction")
}

func (n *node) modelCount(domain string) int {
	d, err := n.service.View().Domain(domain)
	require.NoError(n.t, err)
	return len(d.Schedule.Models)
}

// Whatever became of its transaction, a statement that was meant for it never takes effect by itself.
func TestStatementsStayInTheirTransaction(t *testing.T) {
	other := Caller{Session: "2", User: "admin", Credentials: 1}
	for name, c := range map[string]struct {
		disturb func(n *node, begin Request, id string) (session string)
		want    error
	}{
		"the status of a displaced session is read": {func(n *node, _ Request, id string) string {
			_, err := n.service.Attach(n.t.Context(), other, id)
			require.NoError(n.t, err)
			n.service.Attachment("1")
			return "1"
		}, failure.CodeTransactionTakenOver},
		"a client reconnects after the end": {func(n *node, _ Request, id string) string {
			n.must("1", "d", `COMMIT;`)
			_, err := n.service.Attach(n.t.Context(), other, id)
			require.NoError(n.t, err)
			return "2"
		}, failure.CodeTransactionTerminal},
		"a refused COMMIT is heard after another session has ended it": {func(n *node, _ Request, id string) string {
			refused := n.request("1", "d", `COMMIT;`)
			refused.ExpectedPreview = &record.Preview{Transaction: id, Position: 9}
			_, err := n.service.Execute(n.t.Context(), refused)
			require.ErrorIs(n.t, err, failure.CodePreviewMismatch)
			_, err = n.service.Attach(n.t.Context(), other, id)
			require.NoError(n.t, err)
			n.must("2", "d", `REVERT;`)
			_, err = n.service.Execute(n.t.Context(), refused)
			require.ErrorIs(n.t, err, failure.CodePreviewMismatch)
			return "1"
		}, failure.CodeTransactionTakenOver},
		"BEGIN is repeated after the end": {func(n *node, begin Request, _ string) string {
			n.must("1", "d", `REVERT;`)
			begin.Caller = other
			_, err := n.service.Execute(n.t.Context(), begin)
			require.NoError(n.t, err)
			return "2"
		}, failure.CodeTransactionTerminal},
	} {
		t.Run(name, func(t *testing.T) {
			n := start(t, nil)
			n.must("1", "", `CREATE DOMAIN d;`)
			begin := n.request("1", "d", `BEGIN;`)
			begun, err := n.service.Execute(t.Context(), begin)
			require.NoError(t, err)
			session := c.disturb(n, begin, begun.Transaction.ID)
			_, err = n.run(session, "d", schema)
			require.ErrorIs(t, err, c.want)
			require.Zero(t, n.modelCount("d"))
			n.must(session, "d", schema)
			require.Equal(t, 1, n.modelCount("d"), "the session hears of it once")
		})
	}
}

// The rest of a request that was cut short belongs to the transaction of its first statements.
func TestRepeatedRequestEntersNoOtherTransaction(t *testing.T) {
	n := start(t, nil)
	n.must("1", "", `CREATE DOMAIN d;`)
	r, list := n.items("1", "d", `BEGIN;`, `DROP SCHEMA x;`)
	_, err := n.service.Batch(t.Context(), r, list)
	require.ErrorIs(t, err, failure.CodeUnknownModel)
	n.must("2", "d", `BEGIN;`)
	n.must("2", "d", `CREATE SCHEMA x (a I64);`)
	before := n.service.Attachment("2")
	r.Session = "2"
	_, err = n.service.Batch(t.Context(), r, list)
	require.ErrorIs(t, err, failure.CodeTransactionActive)
	require.Equal(t, before, n.service.Attachment("2"))
}

// slowLog calls a function before it answers a proposal.
type slowLog struct {
	Log
	committed func()
}

func (l *slowLog) Propose(ctx context.Context, command []byte) (consensus.Result, error) {
	defer l.committed()
	return l.Log.Propose(ctx, command)
}

func TestACommandThatWasAnsweredHoldsNoLock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := &slowLog{committed: func() {}}
		n := start(t, func(c *Config) { log.Log, c.Log = c.Log, log })
		n.all("CREATE DOMAIN d;")
		r := n.request("1", "d", "CREATE SCHEMA s (a I64);")
		ctx, leave := context.WithCancel(t.Context())
		log.committed = func() {
			if e, known := n.service.View().Execution(r.Reference); known && e.Outcome != nil && ctx.Err() == nil {
				leave()
				<-time.After(time.Second)
			}
		}
		_, err := n.service.Execute(ctx, r)
		require.ErrorIs(t, err, failure.CodeStillApplying)
		_, err = n.service.Execute(t.Context(), r)
		require.NoError(t, err)
		n.must("1", "d", "CREATE SCHEMA next (a I64);")
	})
}
