package command

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestLocksExclude(t *testing.T) {
	var l Locks
	first, err := l.Try("d")
	require.NoError(t, err)
	_, err = l.Try("d")
	require.ErrorIs(t, err, failure.CodeAlterationInProgress)
	_, err = l.TryLifecycle("d")
	require.ErrorIs(t, err, failure.CodeAlterationInProgress)
	first.Pause(true)
	_, err = l.TryLifecycle("d")
	require.ErrorIs(t, err, failure.CodeDomainPaused)
	require.True(t, l.Paused("d"))
	other, err := l.Try("e")
	require.NoError(t, err)
	other.Release()

	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = l.Wait(cancelled, "d")
	require.ErrorIs(t, err, context.Canceled)
	waited := make(chan *Lock)
	go func() {
		second, err := l.Wait(context.Background(), "d")
		if err != nil {
			t.Error(err)
		}
		waited <- second
	}()
	first.Release()
	second := <-waited
	require.False(t, l.Paused("d"), "the pause ends with its lock")
	second.Release()
	require.Empty(t, l.held)
}
