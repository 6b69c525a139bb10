package interconnect_test

import (
	"context"
	"crypto/tls"
	"io"
	"log/slog"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

func raisedBy(raised *atomic.Bool) func(*interconnect.Config) {
	return func(c *interconnect.Config) { c.Raised = raised.Load }
}

func TestAPeerOfTheLastReleaseIsServedUntilTheRaise(t *testing.T) {
	simulate(t, func(w *world) {
		var raised atomic.Bool
		w.start("b", raisedBy(&raised))
		greet := func(contract string) (*http.ClientConn, int) {
			conn := w.connect()
			return conn, w.post(conn, "", contract, w.hello(operation.ClassManagement))
		}
		before, answer := greet(operation.Contract)
		require.Equal(w, recordFrame, answer)
		require.Equal(w, recordFrame, w.post(before, echo(shared).Name, "", w.frame(text("hi"))))

		raised.Store(true)
		require.Zero(w, w.post(before, echo(shared).Name, "", w.frame(text("hi"))))
		_, answer = greet(operation.Contract)
		require.Zero(w, answer)
		// The next release names this build as its former contract.
		_, answer = greet(operation.Fingerprint)
		require.Equal(w, recordFrame, answer)
	})
}

func TestANodeThatKnowsOfNoRaiseJoinsARaisedOne(t *testing.T) {
	simulate(t, func(w *world) {
		var raised atomic.Bool
		raised.Store(true)
		empty, member := w.start("a"), w.start("b", raisedBy(&raised))
		empty.join("b")
		member.join("a")
		require.NoError(w, empty.call("b", echo(shared), "hi"))
		require.NoError(w, member.call("a", echo(shared), "hi"))
	})
}

// serveAsLastRelease lets x welcome every hello and answer every request with an empty status. It counts the requests.
func (w *world) serveAsLastRelease(requests *atomic.Int32) io.Closer {
	listener, err := w.Host("x").Listen("1")
	require.NoError(w, err)
	server := &http.Server{ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0), Handler: http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/" {
			requests.Add(1)
			_, _ = out.Write(w.frame(&message.Compliance{}))
			return
		}
		out.Header().Set("Nervix-Contract", operation.Contract)
		_, _ = out.Write(w.frame(&message.Welcome{Epoch: 1}))
		_ = http.NewResponseController(out).Flush()
		<-r.Context().Done()
	})}
	secure := tls.NewListener(listener, w.tlsOf(w.bundle("x")))
	go func() { _ = server.Serve(secure) }()
	return server
}

// grownOrder stands for a record with a value in a field that the last release lacks.
type grownOrder struct{ *message.Order }

func (grownOrder) Unreleased() string { return "Order.Later" }

func TestAPeerOfTheLastReleaseIsSentNothingNewer(t *testing.T) {
	simulate(t, func(w *world) {
		var raised atomic.Bool
		var requests atomic.Int32
		defer w.serveAsLastRelease(&requests).Close()
		a := w.start("a", raisedBy(&raised))
		a.join("x")
		send := func(op *operation.Request[*message.Order, *message.Compliance], order message.Order) error {
			_, err := interconnect.Call(context.Background(), a.Hub, "x", op, &order)
			return err
		}
		later := *operation.DomainOrder
		later.Unreleased = true

		require.NoError(w, send(operation.DomainOrder, message.Order{Busy: true}))
		grown := &operation.Request[grownOrder, *message.Compliance]{Operation: operation.DomainOrder.Operation}
		_, err := interconnect.Call(context.Background(), a.Hub, "x", grown, grownOrder{&message.Order{}})
		require.ErrorIs(w, err, failure.CodeReleasePending)
		require.ErrorIs(w, send(&later, message.Order{}), failure.CodeReleasePending)
		raised.Store(true)
		require.ErrorIs(w, send(operation.DomainOrder, message.Order{}), failure.CodeWireContractMismatch)
		require.EqualValues(w, 1, requests.Load())
	})
}
