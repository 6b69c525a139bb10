package interconnect_test

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

func (n *node) rotate() { require.NoError(n.w, n.Rotate(n.w.bundle(n.name))) }

func expiring(d time.Duration) func(*x509.Certificate) {
	return func(c *x509.Certificate) { c.NotAfter = time.Now().Add(d) }
}

func TestRotationUnderLoadLosesNoRequest(t *testing.T) {
	simulateOn(t, 1, simnet.Conditions{Latency: 10 * latency, Jitter: 10 * latency}, func(w *world) {
		var dials, answered atomic.Int32
		a, b := w.start("a", func(c *interconnect.Config) {
			dial := c.Dial
			c.Dial = func(ctx context.Context, network, endpoint string) (net.Conn, error) {
				dials.Add(1)
				return dial(ctx, network, endpoint)
			}
		}), w.start("b")
		a.join("b")
		ops := []*operation.Request[text, text]{slow(shared), slow(operation.QuotaRelay)}
		for q := range quotas {
			ops = append(ops, echo(q))
		}
		var callers sync.WaitGroup
		end := time.Now().Add(4 * time.Second)
		for _, op := range ops {
			callers.Go(func() {
				for time.Now().Before(end) && assert.NoError(w, a.call("b", op, text(fmt.Sprint(answered.Add(1))))) {
				}
			})
		}
		for _, rotating := range [][]*node{{b}, {a}, {a, b}} {
			elapse(time.Second)
			for _, n := range rotating {
				n.rotate()
			}
		}
		callers.Wait()
		settle()
		require.Greater(w, answered.Load(), int32(1000))
		require.EqualValues(w, 4*7, dials.Load())
		require.Equal(w, 7, b.Stats().Incoming.Sockets, "a drained connection closes with its last stream")
		require.Zero(w, a.Stats().Failures)
	})
}

func TestKeptStreamIsToldToMoveAndThenCut(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		b.handleTalk(mirror)
		old, start := a.openTalk(), time.Now()
		b.rotate()
		<-old.Draining()
		next := a.openTalk()
		require.NoError(w, old.Send("still there"))
		w.requireNext(old, "still there")
		_, err := old.Receive(w.Context())
		require.ErrorIs(w, err, failure.CodeExchangeBroken)
		require.Equal(w, latency+10*time.Second, time.Since(start))
		require.NoError(w, next.Send("moved"))
		w.requireNext(next, "moved")
	})
}

func TestReplacedCredentialsEndEvenDuringSetup(t *testing.T) {
	for step := range time.Duration(8) {
		simulate(t, func(w *world) {
			a, b := w.start("a"), w.start("b")
			a.join("b")
			elapse(step * latency)
			w.ca = simnet.NewAuthority(w, w.Entropy("next CA"))
			a.rotate()
			op := echo(shared)
			op.Deadline = 100 * latency
			require.ErrorIs(w, a.call("b", op, ""), failure.CodePeerHandshakeFailed)
			require.Zero(w, b.Stats().Incoming)
			b.rotate()
			require.NoError(w, a.call("b", echo(shared), ""))
		})
	}
}

func TestNoConnectionOutlivesEitherCertificate(t *testing.T) {
	for _, short := range []int{0, 1} {
		simulate(t, func(w *world) {
			// The wall clocks stand still, and the cut leaves each end to its own timer.
			frozen, lives := time.Now(), [2]time.Duration{time.Hour, time.Hour}
			lives[short] = 8 * time.Second
			for i, name := range []string{"a", "b"} {
				w.start(name, func(c *interconnect.Config) {
					c.Credentials = w.credentials(name, func() time.Time { return frozen }, expiring(lives[i]))
				})
			}
			a, b := w.nodes[0], w.nodes[1]
			a.join("b")
			elapse(8 * time.Second)
			require.True(w, a.ready("b"))
			w.Cut("a", "b")
			settle()
			require.Zero(w, a.Stats().Outgoing)
			require.Zero(w, b.Stats().Incoming)
		})
	}
}

func TestWatcherInstallsOnlyAStableValidBundle(t *testing.T) {
	simulate(t, func(w *world) {
		var log bytes.Buffer
		a := w.start("a", func(c *interconnect.Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
		dir := w.TempDir()
		files := interconnect.Files{CA: filepath.Join(dir, "ca"), Certificate: filepath.Join(dir, "crt"), Key: filepath.Join(dir, "key")}
		a.Watch(func() (interconnect.Bundle, error) { return files.Read(os.ReadFile) })
		elapse(5 * time.Second)
		one, two := w.bundle("a"), w.bundle("a")
		mixed := interconnect.Bundle{CA: one.CA, Certificate: one.Certificate, Key: two.Key}
		var generations []uint64
		for _, b := range []interconnect.Bundle{mixed, mixed, mixed, one, two, two, two} {
			require.NoError(w, errors.Join(os.WriteFile(files.CA, b.CA, 0o600), os.WriteFile(files.Certificate, b.Certificate, 0o600), os.WriteFile(files.Key, b.Key, 0o600)))
			elapse(time.Second)
			generations = append(generations, a.Stats().Generation)
		}
		require.Equal(w, []uint64{1, 1, 1, 1, 1, 2, 2}, generations)
		a.Close()
		require.Regexp(w, `^.*the CA certificate is not readable"\n.*the node private key is not the key of the node certificate"\n$`, log.String())
		require.NotContains(w, log.String(), dir)
	})
}

func TestRacingRotationsEachGetAGeneration(t *testing.T) {
	simulate(t, func(w *world) {
		a, b := w.pair()
		for range 8 {
			bundle := w.bundle("b")
			go func() { assert.NoError(w, b.Rotate(bundle)) }()
		}
		settle()
		require.EqualValues(w, 1+8, b.Stats().Generation)
		require.NoError(w, a.call("b", echo(shared), ""))
	})
}
