package session_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/session"
	"nervix/controlplane/session/frames"
	"nervix/controlplane/session/sessiontest"
	wire "nervix/generated/session"
)

func TestOnlyItsUserReplacesASession(t *testing.T) {
	handler := &sessiontest.Handler{}
	server := sessiontest.StartInMemory(t, session.DefaultConfig(), handler)
	former := openRaw(t, server)
	replace := func(user string) {
		next := dialRaw(t, server, frames.Replaces, handler.Peers()[0].Session)
		next.request(0, authenticate(user, sessiontest.Password))
		require.IsType(t, &wire.Welcome{}, next.next().Report)
	}
	replace("bob")
	former.request(1, &wire.Execute{Text: "work"})
	require.IsType(t, &wire.Result{}, former.next().Report)
	replace("alice")
	require.False(t, receive(t, handler.Closed()), "the end is unclean, so that the transaction stays")
}
