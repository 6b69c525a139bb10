package interconnect_test

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

func TestEachKindOfFailureHasItsOwnCode(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		seed := func(endpoint, address string) error {
			_, _, err := interconnect.Bootstrap(w.Context(), a.Hub, interconnect.Seed{Endpoint: endpoint, Address: address}, echo(shared), "")
			return err
		}
		b.handle(request("fail", shared), func(context.Context, interconnect.Peer, text) (text, error) { return "", errors.New("no") })
		b.handleTalk(func(ctx context.Context, _ text, _ *stream) error { <-ctx.Done(); return nil })
		for want, err := range map[failure.Code]error{
			failure.CodePeerUnresolved:      seed("gone:1", ""),
			failure.CodePeerUnreachable:     seed("b:2", ""),
			failure.CodePeerHandshakeFailed: seed("other:1", "b:1"),
			failure.CodeInterconnectFull:    a.call("b", echo(operation.QuotaLiveness), sized(300<<10)),
			failure.CodeExchangeUnencodable: a.call("b", echo(shared), sized(1<<20+1)),
			failure.CodeExchangeMalformed:   a.call("b", echo(shared), undecodable),
			failure.CodeExchangeStalled:     a.converse(),
			failure.CodeExchangeTimeout:     a.call("b", hang(shared), ""),
			failure.CodeRemoteFailed:        a.call("b", request("fail", shared), ""),
			failure.CodePeerDeparted:        a.call("c", echo(shared), ""),
		} {
			outermost, typed := failure.Of(err)
			require.True(w, typed, want)
			require.Equal(w, want, outermost.Code())
		}
	})
}

func TestALocalFailureKeepsItsCauses(t *testing.T) {
	simulate(t, func(w *world) {
		a := w.start("a")
		w.ca = simnet.NewAuthority(w, w.Entropy("foreign"))
		w.start("b")
		a.join("b")
		err := a.call("b", echo(shared), "")
		require.Equal(w, "b", err.(*failure.ExchangeTimeout).Node)
		require.Equal(w, "echo_management", err.(*failure.ExchangeTimeout).Operation)
		require.IsType(w, &failure.PeerHandshakeFailed{}, errors.Unwrap(err))
		require.ErrorAs(w, errors.Unwrap(err), new(x509.UnknownAuthorityError))
	})
}

func TestTheCauseOfAFailedDownloadStaysWithItsProducer(t *testing.T) {
	simulate(t, func(w *world) {
		var log bytes.Buffer
		a, b := w.start("a"), w.start("b", logging(&log))
		a.join("b")
		require.NoError(w, interconnect.HandleFetch(b.Hub, file, func(_ context.Context, _ interconnect.Peer, q text) (io.ReadCloser, int64, error) {
			if q == "opening" {
				return nil, 0, errors.New("the disk is gone")
			}
			return io.NopCloser(io.MultiReader(strings.NewReader("x"), iotest.ErrReader(errors.New("the disk has failed")))), 2, nil
		}))
		for _, q := range []text{"opening", "chunk"} {
			download, err := interconnect.Fetch(w.Context(), a.Hub, "b", file, q)
			if err == nil {
				_, err = io.ReadAll(download)
			}
			require.Error(w, err)
			require.NotContains(w, err.Error(), "disk")
		}
		b.Close()
		require.Regexp(w, `(?s)operation=file error=.*the disk is gone.*operation=file error=.*the disk has failed`, log.String())
	})
}

func TestNoRequestIsRepeated(t *testing.T) {
	for name, fault := range map[string]func(w *world, a, b string){"reset": (*world).Reset, "cut": (*world).Cut} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(w *world) {
				a, b := w.pair()
				var handled atomic.Int32
				b.handle(request("once", shared), func(_ context.Context, _ interconnect.Peer, q text) (text, error) {
					if handled.Add(1) == 1 {
						fault(w, "a", "b")
					}
					return q, nil
				})
				require.Error(w, a.call("b", request("once", shared), ""))
				w.Heal("a", "b")
				elapse(time.Minute)
				require.NoError(w, a.call("b", echo(shared), ""))
				require.EqualValues(w, 1, handled.Load())
			})
		})
	}
}

func TestLostPacketsOnlyCostTime(t *testing.T) {
	simulateOn(t, 1, simnet.Conditions{Latency: latency, Loss: 1, Stall: 200 * latency}, func(w *world) {
		a, _ := w.pair()
		require.NoError(w, a.call("b", echo(shared), "x"))
		hasty := echo(shared)
		hasty.Deadline = 300 * latency
		require.ErrorIs(w, a.call("b", hasty, "x"), failure.ClassTimeout)
		require.NoError(w, a.call("b", echo(shared), "x"))
		require.Zero(w, a.Stats().Failures, "the connection stays")
	})
}

func TestABodyThatStandsStillFailsAfterTheTimeOfItsOperation(t *testing.T) {
	for _, bound := range []time.Duration{operation.ResourceArchiveFetch.Progress, 2 * time.Second} {
		simulate(t, func(w *world) {
			a, b := w.pair()
			op := *file
			op.Progress = bound
			require.NoError(w, interconnect.HandleFetch(b.Hub, &op, func(ctx context.Context, _ interconnect.Peer, _ text) (io.ReadCloser, int64, error) {
				pieces := 0
				return io.NopCloser(readFunc(func([]byte) (int, error) {
					if pieces++; pieces > 3 {
						<-ctx.Done()
					}
					clock.Sleep(ctx, bound-time.Second)
					return 1, ctx.Err()
				})), 99, nil
			}))
			download, err := interconnect.Fetch(w.Context(), a.Hub, "b", &op, "")
			require.NoError(w, err)
			_, err = io.ReadFull(download, make([]byte, 3))
			require.NoError(w, err, "it is slow, and moves")
			last := time.Now()
			_, err = download.Read(make([]byte, 1))
			require.ErrorIs(w, err, failure.CodeExchangeStalled)
			require.Equal(w, bound, time.Since(last))
		})
	}
	require.Equal(t, 5*time.Second, operation.ResourceArchiveFetch.Progress)
}

func TestBytesResetsAndTimesAreCounted(t *testing.T) {
	simulate(t, func(w *world) {
		times, failures := make(chan time.Duration, 3), make(chan error, 3)
		a, b := w.start("a", func(c *interconnect.Config) {
			c.Ended = func(q operation.Quota, took time.Duration, err error) {
				assert.Equal(w, shared, q)
				failures <- err
				times <- took
			}
		}), w.start("b")
		a.join("b")
		settle()
		require.NoError(w, a.call("b", slow(shared), ""))
		hasty := hang(shared)
		hasty.Deadline = time.Second
		require.Error(w, a.call("b", hasty, ""))

		require.NoError(w, interconnect.HandleFetch(b.Hub, file, func(context.Context, interconnect.Peer, text) (io.ReadCloser, int64, error) {
			return io.NopCloser(strings.NewReader(string(sized(1 << 20)))), 1 << 20, nil
		}))
		download, err := interconnect.Fetch(w.Context(), a.Hub, "b", file, "")
		require.NoError(w, err)
		_, err = io.Copy(io.Discard, download)
		require.NoError(w, err)
		settle()

		require.Equal(w, []time.Duration{2*time.Second + 2*latency, time.Second}, []time.Duration{<-times, <-times})
		require.NoError(w, <-failures)
		require.ErrorIs(w, <-failures, failure.CodeExchangeTimeout)
		require.Empty(w, times, "a download is no request")
		require.EqualValues(w, 1, a.Totals().Outgoing[shared].Resets)
		for _, work := range []interconnect.Work{a.Totals().Outgoing[file.Quota], b.Totals().Incoming[file.Quota]} {
			require.InDelta(w, 1<<20, work.Bytes, 32)
			require.Zero(w, work.Resets)
		}
		require.Zero(w, a.Totals().Incoming)
	})
}
