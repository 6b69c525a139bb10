package main

import (
	"log/slog"
	"os"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/server"
	"nervix/generated/setting"
)

// signalled runs obey for a server that never gets anywhere. It returns the exit codes with their times, and the log.
func signalled(t *testing.T, send func(chan<- os.Signal)) (exits map[int]time.Duration, log string) {
	synctest.Test(t, func(*testing.T) {
		var lines strings.Builder
		exits = map[int]time.Duration{}
		began, signals := time.Now(), make(chan os.Signal, 2)
		exit := func(code int) { exits[code] = time.Since(began) }
		go obey(signals, server.NewShutdown(50*time.Second, slog.New(slog.NewTextHandler(&lines, nil)), func(err error) { exit(exitCode(err)) }), exit)
		send(signals)
		time.Sleep(time.Hour)
		synctest.Wait()
		log = lines.String()
	})
	return exits, log
}

func TestSecondSignalEndsAtOnce(t *testing.T) {
	for second, code := range map[syscall.Signal]int{syscall.SIGINT: 130, syscall.SIGTERM: 143} {
		exits, log := signalled(t, func(signals chan<- os.Signal) {
			signals <- syscall.SIGTERM
			time.Sleep(time.Second)
			signals <- second
		})
		require.Equal(t, map[int]time.Duration{code: time.Second}, exits)
		require.Contains(t, log, `a second signal has come; abandoning graceful shutdown" phase=serving`)
	}
}

// A part that does not return cannot hold the process past the deadline, and a later signal changes nothing.
func TestStuckStopEndsAfterTheDeadline(t *testing.T) {
	exits, log := signalled(t, func(signals chan<- os.Signal) {
		time.Sleep(time.Minute)
		signals <- syscall.SIGINT
		time.Sleep(time.Minute)
		signals <- syscall.SIGINT
	})
	require.Equal(t, map[int]time.Duration{1: time.Minute + 50*time.Second}, exits)
	require.Contains(t, log, `msg="shutdown deadline expired; abandoning graceful shutdown" phase=serving`)
}

func TestDrainThatNobodySetFitsTheDeadline(t *testing.T) {
	for deadline, drain := range map[time.Duration]time.Duration{time.Second: 600 * time.Millisecond, 20 * time.Second: 12 * time.Second, 31 * time.Second: 30 * time.Second, time.Hour: 30 * time.Second} {
		s := setting.NewServer()
		s.ShutdownTimeout = deadline
		fitDrain(s)
		require.NoError(t, s.Validate())
		require.Equal(t, drain, s.DrainTimeout)
	}
}

func TestASmallHeapGrowsByAFixedSize(t *testing.T) {
	for live, want := range map[uint64]int{0: 800, 8 << 20: 400, 9 << 20: 350, 20 << 20: 150, 1 << 30: 150} {
		require.Equal(t, want, growthPercent(live), live)
	}
}
