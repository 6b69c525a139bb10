package client_test

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/tools/harness/effort"
)

// exchange is a request that a scripted server expects, and its answer.
type exchange struct {
	text string
	// bound makes the answer name the transaction.
	bound bool
	// suffix makes it another transaction.
	suffix string
	err    error
	// cut breaks the connection in place of an answer; silent answers only once the client gave up.
	cut, silent bool
}

const attach = "ATTACH TRANSACTION 'tx';"

var begin = exchange{text: "BEGIN;", bound: true}

// scripted runs a test in fake time against a server that expects exactly the given requests.
func scripted(t *testing.T, script []exchange, test func(*testing.T, *client.Client, *wires)) {
	synctest.Test(t, func(t *testing.T) {
		var w wires
		var count atomic.Int64
		handler := &sessiontest.Handler{OnExecute: func(ctx context.Context, _ *session.Sink, request session.Request) (result wire.Result, _ error) {
			i := int(count.Add(1)) - 1
			if i >= len(script) || script[i].text != request.Text {
				t.Errorf("request %d is unexpected: %s", i, request.Text)
				return result, nil
			}
			if script[i].cut {
				w.cut()
			}
			if script[i].cut || script[i].silent {
				<-ctx.Done()
			}
			if script[i].bound {
				result.Transaction = &wire.TransactionStatus{ID: "tx" + script[i].suffix}
			}
			return result, script[i].err
		}}
		config := configure(sessiontest.StartInMemory(t, session.DefaultConfig(), handler))
		config.Retry.Attempts = 3
		w.tap(&config)
		test(t, dial(t, config), &w)
		require.EqualValues(t, len(script), count.Load())
	})
}

// outcome runs a command and returns its error or that of its result.
func outcome(t *testing.T, c *client.Client, text string) error {
	result, err := c.Execute(background(t), text)
	if err != nil {
		return err
	}
	return result.Err()
}

func TestAFailedAttachKeepsTheTransaction(t *testing.T) {
	scripted(t, []exchange{
		begin,
		{text: "one", cut: true},
		{text: attach, err: &failure.ProposalOutcomeUnknown{}},
		{text: attach, err: &failure.LeaderUnknown{}},
		{text: attach, bound: true},
		{text: "two", bound: true},
	}, func(t *testing.T, c *client.Client, _ *wires) {
		require.NoError(t, outcome(t, c, "BEGIN;"))
		require.Equal(t, failure.ClassOutcomeUnknown, failure.ClassOf(outcome(t, c, "one")))
		require.Equal(t, "tx", c.Transaction())
		require.NoError(t, outcome(t, c, "two"))
	})
}

// Nobody reads the error of a completion, so the next statement must still hear of the loss.
func TestAForgottenTransactionIsReportedToAStatement(t *testing.T) {
	gone := exchange{text: attach, err: &failure.UnknownTransaction{Transaction: "tx"}}
	scripted(t, []exchange{begin, gone, gone, {text: "two"}}, func(t *testing.T, c *client.Client, w *wires) {
		require.NoError(t, outcome(t, c, "BEGIN;"))
		w.cut()
		synctest.Wait()
		_, err := c.Complete(background(t), "", 0)
		require.ErrorIs(t, err, failure.CodeUnknownTransaction)
		require.ErrorIs(t, outcome(t, c, "one"), failure.CodeUnknownTransaction)
		require.NoError(t, outcome(t, c, "two"))
	})
}

// The server reports the end of a transaction once, perhaps in an answer that nobody waited for.
func TestAnAbandonedAnswerDoesNotEndTheTransaction(t *testing.T) {
	ended := &failure.TransactionTerminal{Transaction: "tx", Outcome: "EXPIRED"}
	scripted(t, []exchange{
		begin, {text: "one", silent: true, err: ended}, {text: attach, bound: true, err: ended}, {text: "two", err: ended},
	}, func(t *testing.T, c *client.Client, _ *wires) {
		require.NoError(t, outcome(t, c, "BEGIN;"))
		require.ErrorIs(t, outcome(t, c, "one"), context.DeadlineExceeded)
		require.ErrorIs(t, outcome(t, c, "two"), failure.CodeTransactionTerminal)
		require.Empty(t, c.Transaction())
	})
}

// A node that cannot take a repeat says nothing about the first try, which may be in its log.
func TestARefusedRepeatIsNoFailure(t *testing.T) {
	for _, refusal := range []error{&failure.ConsensusStopped{}, &failure.ConsensusFaulted{}, &failure.ConsensusOverloaded{}, &failure.CommandCancelled{}} {
		refused := exchange{text: "work", err: refusal}
		scripted(t, []exchange{refused, {text: "work", cut: true}, refused, refused}, func(t *testing.T, c *client.Client, _ *wires) {
			require.ErrorIs(t, outcome(t, c, "work"), failure.ClassOf(refusal), "a first try fails")
			require.Equal(t, failure.ClassOutcomeUnknown, failure.ClassOf(outcome(t, c, "work")))
		})
	}
}

// keepsDeadlines checks that a request and Close return when their contexts end.
func keepsDeadlines(t *testing.T, c *client.Client) {
	const deadline = 50 * time.Millisecond
	for _, call := range []func(context.Context){
		func(ctx context.Context) { _, _ = c.Execute(ctx, "quick") },
		func(ctx context.Context) { _, _ = c.ListDomains(ctx) },
		c.Close,
	} {
		ctx, cancel := context.WithTimeout(t.Context(), deadline)
		began := time.Now()
		call(ctx)
		cancel()
		require.LessOrEqual(t, time.Since(began), deadline)
	}
}

func TestDeadlinesHoldWhileAnotherCallerReconnects(t *testing.T) {
	scripted(t, []exchange{begin, {text: "slow", cut: true}, {text: attach, silent: true}}, func(t *testing.T, c *client.Client, _ *wires) {
		require.NoError(t, outcome(t, c, "BEGIN;"))
		slow := make(chan error, 1)
		go func() { slow <- outcome(t, c, "slow") }()
		time.Sleep(time.Second)
		keepsDeadlines(t, c)
		require.ErrorIs(t, <-slow, failure.CodeTransportLost)
	})
}

// mute discards what is written once it is told to, like a network that drops everything.
type mute struct {
	net.Conn
	muted *atomic.Bool
}

func (m mute) Write(data []byte) (int, error) {
	if m.muted.Load() {
		return len(data), nil
	}
	return m.Conn.Write(data)
}

func TestDeadlinesHoldWhileTheStreamIsFull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{})
		config, muted := configure(server), &atomic.Bool{}
		config.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := server.Dial(ctx, address)
			return mute{conn, muted}, err
		}
		c := dial(t, config)
		muted.Store(true)
		began := time.Now()
		// The deadline comes before the client gives the silent connection up.
		const deadline = 10 * time.Second
		ctx, cancel := context.WithTimeout(t.Context(), deadline)
		defer cancel()
		result, err := c.Execute(ctx, strings.Repeat("x", 1<<19))
		if err == nil {
			err = result.Err()
		}
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.Equal(t, deadline, time.Since(began))
		keepsDeadlines(t, c)
	})
}

func TestRepeatsKeepTheirDomain(t *testing.T) {
	directory := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(directory, "file"), []byte("content"), 0o600))
	for name, ask := range map[string]func(*client.Client) (*client.Result, error){
		"command": func(c *client.Client) (*client.Result, error) { return c.Execute(background(t), "work") },
		"upload":  func(c *client.Client) (*client.Result, error) { return c.Upload(background(t), "files", directory) },
	} {
		t.Run(name, func(t *testing.T) {
			domains, answers := make(chan string, 2), make(chan error, 2)
			answer := func(domain string) (wire.Result, error) {
				domains <- domain
				return wire.Result{}, <-answers
			}
			config := configure(sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{
				OnExecute: func(_ context.Context, _ *session.Sink, r session.Request) (wire.Result, error) {
					return answer(r.Domain)
				},
				OnBeginUpload: func(begin wire.BeginUpload) (wire.Result, error) { return answer(begin.Domain) },
			}))
			defer close(answers)
			config.Domain = "a"
			c, done := dial(t, config), make(chan error, 1)
			go func() {
				_, err := ask(c)
				done <- err
			}()
			require.Equal(t, "a", receive(t, domains))
			_, err := c.SelectDomain(background(t), "b")
			require.NoError(t, err)
			answers <- &failure.StillApplying{}
			answers <- nil
			require.NoError(t, receive(t, done))
			require.Equal(t, "a", receive(t, domains))
		})
	}
}

// lingering is a connection whose end the server does not notice.
type lingering struct{ net.Conn }

func (l lingering) Close() error { return l.SetDeadline(time.Now()) }

// The first copy of a request must not work on beside its repeat: it could take the transaction from
// the new session, or commit what the caller was told had failed.
func TestAReconnectionEndsTheFormerSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w wires
		var began, ended atomic.Bool
		server := sessiontest.StartInMemory(t, session.DefaultConfig(), &sessiontest.Handler{
			OnExecute: func(ctx context.Context, _ *session.Sink, _ session.Request) (wire.Result, error) {
				if !began.Swap(true) {
					synctest.Wait()
					w.cut()
					<-ctx.Done()
					time.Sleep(time.Second)
					ended.Store(true)
				}
				return wire.Result{AlreadyExisted: ended.Load()}, nil
			},
		})
		config := configure(server)
		config.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := server.Dial(ctx, address)
			t.Cleanup(func() { require.NoError(t, conn.Close()) })
			return lingering{conn}, err
		}
		w.tap(&config)
		result, err := dial(t, config).Execute(background(t), "work")
		require.NoError(t, err)
		require.True(t, result.AlreadyExisted, "the first copy had ended")
	})
}

func TestAnAbandonedRequestMayBeginTheNextTransaction(t *testing.T) {
	const text = "REVERT; BEGIN;"
	ended := &failure.TransactionTerminal{Transaction: "tx", Outcome: "REVERTED"}
	scripted(t, []exchange{
		begin, {text: text, silent: true}, {text: attach, bound: true, suffix: "2", err: ended}, {text: text, bound: true, suffix: "2"},
	}, func(t *testing.T, c *client.Client, _ *wires) {
		require.NoError(t, outcome(t, c, "BEGIN;"))
		require.ErrorIs(t, outcome(t, c, text), context.DeadlineExceeded)
		require.NoError(t, outcome(t, c, text))
		require.Equal(t, "tx2", c.Transaction())
	})
}

// brittle is a connection that breaks after a number of reads and writes.
type brittle struct {
	net.Conn
	left atomic.Int64
}

func (b *brittle) use() {
	if runtime.Gosched(); b.left.Add(-1) < 0 {
		_ = b.Close()
	}
}

func (b *brittle) Read(p []byte) (int, error)  { b.use(); return b.Conn.Read(p) }
func (b *brittle) Write(p []byte) (int, error) { b.use(); return b.Conn.Write(p) }

// gRPC moves a stream to another connection when the first breaks during the login. The session then works or fails.
func TestALoginOverBreakingConnectionsNeverHangs(t *testing.T) {
	for i := 0; i < effort.Times(10, 100) && !t.Failed(); i++ {
		loginsThatBreak(t)
	}
}

func loginsThatBreak(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		handler := &sessiontest.Handler{OnExecute: func(context.Context, *session.Sink, session.Request) (wire.Result, error) { return wire.Result{}, nil }}
		config := configure(sessiontest.StartInMemory(t, session.DefaultConfig(), handler))
		plain := config.Dial
		for i := range int64(24) {
			var dials atomic.Int64
			config.Dial = func(ctx context.Context, address string) (net.Conn, error) {
				conn, err := plain(ctx, address)
				if err != nil || dials.Add(1) > 1 {
					return conn, err
				}
				first := &brittle{Conn: conn}
				first.left.Store(2 + i%6)
				return first, nil
			}
			if c, err := client.Dial(t.Context(), config); err == nil {
				err = outcome(t, c, "work")
				c.Close(t.Context())
				require.NoError(t, err, "login %d", i)
			}
		}
	})
}
