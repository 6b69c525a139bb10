package command

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/access"
	"nervix/controlplane/access/audit"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/record"
)

const makeAnn = "CREATE USER ann WITH PASSWORD 'p'; GRANT CHANGE ON DOMAIN d TO ann;"

func (n *node) all(script string) {
	for _, text := range split(n.t, script) {
		n.must("1", "d", text)
	}
}

// ann returns a caller who logs in now.
func (n *node) ann(session string) Caller {
	u, _ := n.service.View().User("ann")
	return Caller{Session: session, User: u.Name, Credentials: u.Revision}
}

func (n *node) requestOf(c Caller, text string) Request {
	r := n.request(c.Session, "d", text)
	r.Caller = c
	return r
}

func TestWaitingCommandEndsWithItsCredentials(t *testing.T) {
	for name, end := range map[string]string{
		"token": "DROP TOKEN ci FOR ann;", "password": "ALTER USER ann SET PASSWORD 'q';", "namesake": "DROP USER ann;" + makeAnn,
	} {
		t.Run(name, func(t *testing.T) {
			n := start(t, nil)
			n.all("CREATE DOMAIN d;" + makeAnn)
			r := n.requestOf(n.ann("2"), "START;")
			if name == "token" {
				made, err := n.run("1", "", "CREATE TOKEN ci FOR ann EXPIRES IN 1d;")
				require.NoError(t, err)
				c, _ := access.Token(n.service.View(), made.Lines[1], n.clock.Now())
				r.Credentials, r.Token = 0, c.Token
			}
			e, err := n.service.execution(t.Context(), &r)
			require.NoError(t, err)
			require.NoError(t, n.service.settle(t.Context(), &record.Admit{Execution: *e}))
			n.all(end)
			_, err = n.service.Execute(t.Context(), r)
			require.ErrorIs(t, err, failure.CodeCredentialsEnded)
		})
	}
}

func TestTransactionEndsWithItsUser(t *testing.T) {
	n := start(t, nil)
	n.all("CREATE DOMAIN d;" + makeAnn)
	_, err := n.service.Execute(t.Context(), n.requestOf(n.ann("2"), "BEGIN;"))
	require.NoError(t, err)
	n.all("DROP USER ann;" + makeAnn)
	require.Zero(t, len(n.service.View().Live()), "the new ann owns the transaction of the old one")
}

func TestCommandIsRepeatedAfterAnOwnNewPassword(t *testing.T) {
	n := start(t, nil)
	n.all("CREATE DOMAIN d;" + makeAnn)
	first := n.ann("2")
	_, err := n.service.Execute(t.Context(), n.requestOf(first, "ALTER USER ann SET PASSWORD 'q';"))
	require.NoError(t, err)
	r := n.requestOf(first, "START;")
	_, err = n.service.Execute(t.Context(), r)
	require.NoError(t, err)
	r.Caller = n.ann("3")
	_, err = n.service.Execute(t.Context(), r)
	require.NoError(t, err)
}

// leavingLog lets a client leave while its proposal is committed.
type leavingLog struct {
	Log
	leave func()
}

func (l *leavingLog) Propose(ctx context.Context, command []byte) (consensus.Result, error) {
	result, err := l.Log.Propose(ctx, command)
	if leave := l.leave; leave != nil {
		l.leave = nil
		leave()
		return consensus.Result{}, &failure.ProposalOutcomeUnknown{}
	}
	return result, err
}

func TestChangeOfALeavingClientHasOneAuditLine(t *testing.T) {
	for result, before := range map[string]string{"ok": "", "proposal_outcome_unknown": "BEGIN;"} {
		t.Run(result, func(t *testing.T) {
			var lines bytes.Buffer
			log := &leavingLog{}
			n := start(t, func(c *Config) {
				log.Log, c.Log, c.Audit = c.Log, log, &audit.Log{To: slog.New(slog.NewTextHandler(&lines, nil))}
			})
			n.all("CREATE DOMAIN d;" + before)
			lines.Reset()
			r := n.request("1", "d", "CREATE SCHEMA s (a I64);")
			ctx, leave := context.WithCancel(t.Context())
			log.leave = leave
			_, err := n.service.Execute(ctx, r)
			require.Error(t, err)
			_, err = n.service.Execute(t.Context(), r)
			require.NoError(t, err)
			require.Equal(t, 1, strings.Count(lines.String(), "\n"), lines.String())
			require.Contains(t, lines.String(), "result="+result)
		})
	}
}
