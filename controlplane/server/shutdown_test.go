package server

import (
	"log/slog"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/intake"
)

// phaseLog keeps what is logged about a shutdown.
type phaseLog struct {
	mu    sync.Mutex
	lines []string
}

var aboutShutdown = regexp.MustCompile(`msg="(.*shutdown.*)\n`)

func (l *phaseLog) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if found := aboutShutdown.FindSubmatch(line); found != nil {
		l.lines = append(l.lines, strings.ReplaceAll(string(found[1]), `"`, ""))
	}
	return len(line), nil
}

func (l *phaseLog) logger() *slog.Logger { return slog.New(slog.NewTextHandler(l, nil)) }

var allCompleted = []string{
	"shutdown admission phase finished outcome=Completed", "shutdown drain-support phase finished outcome=Completed",
	"shutdown terminal-teardown phase finished outcome=Completed",
}

func openWith(t *testing.T, shutdown *Shutdown) *Server {
	n, err := Open(t.Context(), Config{
		Settings: local(t), Logger: slog.New(slog.DiscardHandler), Fatal: shutdown.exit, Shutdown: shutdown,
		Connectors: func(*intake.Table, *application.Table) connector.Registry { return nil },
	})
	require.NoError(t, err)
	return n
}

func TestStopRequestDuringTheStartTakesEffectAfterIt(t *testing.T) {
	var log phaseLog
	shutdown := NewShutdown(time.Minute, log.logger(), func(err error) { panic(err) })
	deadline := shutdown.Request()
	require.NoError(t, openWith(t, shutdown).Run(t.Context(), func(Addresses) {}))
	require.Equal(t, allCompleted, log.lines)
	require.Equal(t, deadline, shutdown.Request())
}

func TestListenerThatFailsBeginsTheShutdown(t *testing.T) {
	var log phaseLog
	shutdown := NewShutdown(time.Minute, log.logger(), func(err error) { panic(err) })
	n := openWith(t, shutdown)
	require.ErrorContains(t, n.Run(t.Context(), func(Addresses) { _ = n.listeners.intake.Close() }), "intake listener")
	require.Equal(t, allCompleted, log.lines)
	require.WithinDuration(t, time.Now().Add(time.Minute), shutdown.deadline, patience)
}

func TestDeadlineEndsThePhaseThatIsReached(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log phaseLog
		began, ended := time.Now(), make(chan error)
		shutdown := NewShutdown(50*time.Second, log.logger(), func(err error) { ended <- err })
		shutdown.Request()
		time.Sleep(10 * time.Second)
		shutdown.Request()
		shutdown.advance(machine.ShutdownEventBegin)
		require.True(t, shutdown.finish(completed))
		require.ErrorIs(t, <-ended, failure.CodeShutdownDeadline)
		require.Equal(t, 50*time.Second, time.Since(began))
		require.False(t, shutdown.finish(completed), "no further phase runs")
		require.Equal(t, []string{
			allCompleted[0], "shutdown drain-support phase finished outcome=Forced",
			"shutdown deadline expired; abandoning graceful shutdown phase=drain-support",
		}, log.lines)
	})
}
