package command

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/access"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

func TestATokenIsShownOnce(t *testing.T) {
	n := start(t, nil)
	request := n.request("1", "", "CREATE TOKEN ci EXPIRES IN 1d;")
	first, err := n.service.Execute(t.Context(), request)
	require.NoError(t, err)
	_, valid := access.Token(n.service.View(), first.Lines[1], n.clock.Now())
	require.True(t, valid)
	_, err = n.service.Execute(t.Context(), request)
	require.ErrorIs(t, err, failure.CodeTokenNotShown)
}

// The commands are admitted while ann has the right, and run after she has lost it.
func TestAnAdmittedCommandIsCheckedAgain(t *testing.T) {
	n := start(t, nil)
	for _, text := range []string{"CREATE DOMAIN d;", "CREATE USER ann WITH PASSWORD 'p';", "GRANT ADMIN ON DOMAIN d TO ann;"} {
		n.must("1", "", text)
	}
	ann, _ := n.service.View().User("ann")
	of := func(text string) Request {
		r := n.request("2", "d", text)
		r.User, r.Credentials = ann.Name, ann.Revision
		return r
	}
	for _, text := range []string{"BEGIN;", "CREATE SCHEMA queued (a I64);"} {
		_, err := n.service.Execute(t.Context(), of(text))
		require.NoError(t, err)
	}
	waiting := []Request{of("GRANT ADMIN ON DOMAIN d TO ann;"), of("START;"), of("COMMIT;")}
	for _, r := range waiting {
		e, err := n.service.execution(t.Context(), &r)
		require.NoError(t, err)
		if r.Statement.Class() == statement.ClassTx {
			e.Transaction = n.service.Attachment("2").ID
		}
		require.NoError(t, n.service.settle(t.Context(), &record.Admit{Execution: *e}))
	}
	n.must("1", "", "REVOKE READ ON DOMAIN d FROM ann;")
	for _, r := range waiting {
		_, err := n.service.Execute(t.Context(), r)
		require.ErrorIs(t, err, failure.CodePermissionDenied, r.Source)
	}
}
