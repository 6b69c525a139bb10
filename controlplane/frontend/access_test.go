package frontend_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/command"
	"nervix/controlplane/frontend"
	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/grammar"
	"nervix/tools/harness/effort"
)

func login(t *testing.T, server *sessiontest.Server, user, password string) *client.Client {
	t.Helper()
	c, err := client.Dial(t.Context(), client.Config{Address: server.Address, Dial: server.Dial, User: user, Password: password, Domain: "d"})
	require.NoError(t, err)
	t.Cleanup(func() { c.Close(context.Background()) })
	return c
}

// withAnn returns sessions of the superuser and of ann, who has the given grants.
func withAnn(t *testing.T, server *sessiontest.Server, grants ...string) (admin, ann *client.Client) {
	t.Helper()
	admin = connect(t, server)
	for _, text := range []string{"CREATE DOMAIN d;", "CREATE DOMAIN foreign;", declarations, "CREATE USER ann WITH PASSWORD 'p';"} {
		must(t, admin, text)
	}
	for _, grant := range grants {
		must(t, admin, "GRANT "+grant+" TO ann;")
	}
	return admin, login(t, server, "ann", "p")
}

// outcome returns the failure of a request, whether it came as a result or ended the session.
func outcome(result *client.Result, err error) error {
	if err != nil {
		return err
	}
	return result.Err()
}

// ladder lists the forms of all statements by the least that they need in the domain d. It is written apart from the
// specification on purpose. The statements of the first rung that act on a transaction have a test of their own.
var ladder = []string{
	"SHOW CLUSTER STATUS,SHOW TRANSACTIONS,SHOW GRANTS,SHOW TOKENS,LIST DOMAINS,DELETE SUBSCRIPTION,DESCRIBE BACKUP," +
		"DESCRIBE TRANSACTION,COMMIT,REVERT,ATTACH TRANSACTION",
	"USE,SHOW GRAPH,SHOW TRAFFIC,SHOW ERRORS,SHOW TEXT,SHOW MODELS,SHOW CREATE DOMAIN,SHOW CREATE,SHOW RELAY,SHOW PLACEMENTS,SHOW UDFS,DESCRIBE DOMAIN,DESCRIBE,DESCRIBE RESOURCE,DESCRIBE RELOCATION,DESCRIBE REBALANCE,LOOKUP,CREATE SUBSCRIPTION",
	"CREATE,ALTER,DROP,REBIND RESOURCE,CREATE RESOURCE,DROP RESOURCE,UPLOAD RESOURCE,ALTER DOMAIN,ALTER DOMAIN SET TEXT,START,STOP,RESET WASM PROCESSOR,REWIND INGESTOR,RESET DROPPED ROWS,BEGIN",
	"GRANT,REVOKE",
	"CREATE DOMAIN,DROP DOMAIN,CREATE USER,ALTER USER,DROP USER,SHOW USERS,CREATE TOKEN,DROP TOKEN,CORDON NODE,UNCORDON NODE,DRAIN NODE,DROP NODE,RELOCATE,REBALANCE,BACKUP,RESTORE",
}

func TestEveryStatementWithEveryRight(t *testing.T) {
	needs := map[string]int{}
	for rung, forms := range ladder {
		for form := range strings.SplitSeq(forms, ",") {
			needs[form] = rung
		}
	}
	require.Len(t, needs, len(routes))
	files := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(files, "a"), nil, 0o600))
	for grant, reaches := range effort.SampleMap(4, map[string]int{
		"":                       0,
		"READ ON DOMAIN foreign": 0, "CHANGE ON DOMAIN foreign": 0, "ADMIN ON DOMAIN foreign": 0,
		"READ ON DOMAIN d": 1, "CHANGE ON DOMAIN d": 2, "ADMIN ON DOMAIN d": 3,
		"READ ON CLUSTER": 1, "CHANGE ON CLUSTER": 2, "ADMIN ON CLUSTER": 4,
	}) {
		t.Run(grant, func(t *testing.T) {
			admin, ann := withAnn(t, start(t))
			if grant != "" {
				must(t, admin, "GRANT "+grant+" TO ann;")
			}
			expect := func(rung int, what string, err error) {
				require.Equal(t, rung > reaches, errors.Is(err, failure.CodePermissionDenied), "%s: %v", what, err)
			}
			expect(1, "selection", outcome(ann.SelectDomain(t.Context(), "d")))
			expect(2, "upload", outcome(ann.Upload(t.Context(), "files", files)))
			expect(4, "a grant on the cluster", run(t, ann, "GRANT READ ON CLUSTER TO ann;").Err())
			for _, route := range routes {
				parsed, _ := grammar.Parse(route.text)
				require.Contains(t, needs, parsed.Statements[0].Statement.Form())
				expect(needs[parsed.Statements[0].Statement.Form()], route.text, run(t, ann, route.text).Err())
				if ann.Transaction() != "" {
					must(t, ann, "REVERT;")
				}
			}
			require.Equal(t, reaches >= 2, run(t, admin, "SHOW CREATE SCHEMA fresh;").Err() == nil)
			offers, err := ann.Complete(t.Context(), "DROP JUNCTION ", 14)
			require.NoError(t, err)
			for shown, trace := range map[string]string{
				fmt.Sprint(offers.Items): "halves", fmt.Sprint(must(t, ann, "SHOW CLUSTER STATUS;").Lines): "halves",
				fmt.Sprint(must(t, ann, "SHOW TRANSACTIONS;").Lines): "owner=admin",
			} {
				require.Equal(t, reaches >= 1, strings.Contains(shown, trace), shown)
			}
		})
	}
}

func TestCommitChecksTheRightAgain(t *testing.T) {
	admin, ann := withAnn(t, start(t), "CHANGE ON DOMAIN d", "ADMIN ON DOMAIN foreign")
	must(t, ann, "BEGIN; CREATE SCHEMA late (a I64);")
	must(t, admin, "REVOKE READ ON DOMAIN d FROM ann;")
	for _, text := range []string{"CREATE SCHEMA later (a I64);", "DESCRIBE TRANSACTION;", "COMMIT;"} {
		check(t, ann, text, failure.CodePermissionDenied)
	}
	check(t, admin, "SHOW CREATE SCHEMA late;", failure.CodeUnknownModel)
	must(t, admin, "GRANT CHANGE ON DOMAIN d TO ann;")
	require.Equal(t, "transaction committed: 1 commands", must(t, ann, "COMMIT;").Lines[0])
}

func TestReadersLearnNoSensitiveValue(t *testing.T) {
	admin, ann := withAnn(t, start(t), "READ ON DOMAIN d")
	must(t, admin, `BEGIN; CREATE SCHEMA cards (card STRING SENSITIVE); CREATE BRANCH by_card SCHEMA cards TTL 1m;
		CREATE RELAY orders SCHEMA cards BRANCHED BY by_card; CREATE CLIENT bus TYPE NATS CONFIG {'addr' = 'nats://u:sesame@bus'}; COMMIT;`)
	require.Contains(t, must(t, admin, "SHOW CREATE CLIENT bus;").Lines[0], "sesame")
	require.Contains(t, must(t, ann, "SHOW CREATE CLIENT bus;").Lines[0], "'addr' = '<masked>'")
	for _, filter := range []string{"starts_with(card, '41')", "is_null(card)", "CASE WHEN card > '4' THEN TRUE ELSE FALSE END"} {
		check(t, admin, "CREATE SUBSCRIPTION s TO orders WHERE "+filter+";", failure.CodeSensitiveLeak)
	}
	for _, text := range []string{"CREATE SUBSCRIPTION s TO orders WHERE starts_with(LEAK_sensitive(card), '41');", "DESCRIBE RELAY orders WHERE (card = '4111');"} {
		check(t, ann, text, failure.CodePermissionDenied)
		must(t, admin, text)
	}
}

func TestASubscriptionEndsWithItsRight(t *testing.T) {
	admin, ann := withAnn(t, start(t), "READ ON DOMAIN d")
	open := must(t, ann, "CREATE SUBSCRIPTION s TO r;").Subscriptions[0]
	must(t, admin, "REVOKE READ ON DOMAIN d FROM ann;")
	_, err := open.Next(t.Context())
	require.ErrorContains(t, err, "needs the right READ ON DOMAIN d")
}

func TestGrantsAreShownAndRevoked(t *testing.T) {
	admin, ann := withAnn(t, start(t), "ADMIN ON DOMAIN d", "READ ON DOMAIN d", "READ ON CLUSTER", "READ ON CLUSTER")
	require.Equal(t, []string{"GRANT READ ON CLUSTER TO ann;", "GRANT READ ON DOMAIN d TO ann;", "GRANT ADMIN ON DOMAIN d TO ann;"}, must(t, ann, "SHOW GRANTS;").Lines)
	must(t, admin, "REVOKE CHANGE ON DOMAIN d FROM ann;")
	require.Equal(t, []string{"admin password=set grants=1 tokens=0", "ann password=set grants=2 tokens=0"}, must(t, admin, "SHOW USERS;").Lines)
	require.Contains(t, must(t, admin, "REVOKE READ ON DOMAIN d FROM ann;").Lines[0], "keeps that right by a grant ON CLUSTER")
	for text, code := range map[string]failure.Code{
		"DROP USER admin;": failure.CodeProtectedUser, "REVOKE READ ON CLUSTER FROM admin;": failure.CodeProtectedUser,
		"GRANT READ ON DOMAIN typo TO ann;": failure.CodeUnknownDomain, "REVOKE READ ON CLUSTER FROM typo;": failure.CodeUnknownUser,
		"CREATE USER open WITH PASSWORD '';": failure.CodeEmptyPassword, "ALTER USER ann SET PASSWORD '';": failure.CodeEmptyPassword,
	} {
		check(t, admin, text, code)
	}
	_, old := withAnn(t, startWith(t, func(c *command.Config) { c.NewAdmins = true }))
	require.Equal(t, []string{"GRANT ADMIN ON CLUSTER TO ann;"}, must(t, old, "SHOW GRANTS FOR ann;").Lines)
}

func TestSessionsEndWithTheirCredentials(t *testing.T) {
	var ahead atomic.Int64
	server := startWith(t, func(c *command.Config) {
		c.Clock = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	})
	admin, ann := withAnn(t, server, "READ ON DOMAIN d")
	ends := func(c *client.Client, by func()) {
		t.Helper()
		must(t, c, "DESCRIBE DOMAIN;")
		by()
		require.ErrorIs(t, outcome(c.Execute(t.Context(), "DESCRIBE DOMAIN;")), failure.ClassAuthentication)
	}
	short := login(t, server, "any", must(t, ann, "CREATE TOKEN short EXPIRES IN 5m;").Lines[1])
	long := login(t, server, "any", must(t, ann, "CREATE TOKEN long EXPIRES IN 90d;").Lines[1])
	check(t, ann, "CREATE TOKEN long EXPIRES IN 1d;", failure.CodeDuplicateToken)
	check(t, short, "CREATE TOKEN longer EXPIRES IN 90d;", failure.CodePermissionDenied)
	check(t, short, "ALTER USER ann SET PASSWORD 'mine';", failure.CodePermissionDenied)

	ends(login(t, server, "ann", "p"), func() { must(t, ann, "ALTER USER ann SET PASSWORD 'q';") })
	ends(short, func() { ahead.Store(int64(5 * time.Minute)) })
	ends(long, func() { must(t, ann, "DROP TOKEN long;") })
	ends(ann, func() {
		must(t, admin, "DROP USER ann;")
		must(t, admin, "CREATE USER ann WITH PASSWORD 'q';")
	})
	check(t, login(t, server, "ann", "q"), "DESCRIBE DOMAIN;", failure.CodePermissionDenied)
}

func TestUsersOfTheFirstReleaseKeepTheirRights(t *testing.T) {
	var config command.Config
	server := startWith(t, func(c *command.Config) { config = *c })
	// The record that this leaves has only the fields of release 1.
	proposal, err := state.Encode(0, &record.Enrol{User: record.UserCreation{Name: "old"}})
	require.NoError(t, err)
	_, err = config.Log.Propose(t.Context(), proposal)
	require.NoError(t, err)
	old := login(t, server, "old", "")
	must(t, old, "CREATE DOMAIN d;")
	must(t, connect(t, server), "REVOKE ADMIN ON CLUSTER FROM old;")
	check(t, old, "DESCRIBE DOMAIN;", failure.CodePermissionDenied)

	// Without a password the user gets in from this machine only.
	commands := command.New(config)
	defer commands.Close()
	_, err = (&frontend.Server{Commands: commands}).Open(t.Context(), session.Peer{Identity: session.Identity{User: "old"}, Address: "192.0.2.1:1"}, nil)
	require.ErrorIs(t, err, failure.CodeAuthenticationFailed)
}

func TestNobodyTakesOverTheHostOfAnotherDomain(t *testing.T) {
	admin, ann := withAnn(t, start(t), "CHANGE ON DOMAIN foreign")
	upload(t, admin)
	must(t, admin, `BEGIN; CREATE VHOST secure shop.test WITH TLS files; CREATE VHOST local localhost;
		CREATE ENDPOINT e ON local PATH '/' TYPE HTTP REQUIRE TOKEN; COMMIT;`)
	require.NoError(t, outcome(ann.SelectDomain(t.Context(), "foreign")))
	check(t, ann, "CREATE VHOST a shop.test WITH TLS own;", failure.CodePermissionDenied)
	check(t, ann, "CREATE VHOST a '127.0.0.1';", failure.CodePermissionDenied)
	must(t, ann, "CREATE VHOST a localhost, shop.test;")
}

func TestNobodyTakesThePostsOfAnotherDomain(t *testing.T) {
	admin, ann := withAnn(t, start(t), "CHANGE ON DOMAIN foreign")
	require.NoError(t, outcome(ann.SelectDomain(t.Context(), "foreign")))
	must(t, ann, "CREATE VHOST early '127.0.0.1';")
	must(t, admin, "BEGIN; CREATE VHOST local localhost, shop.test; CREATE ENDPOINT e ON local PATH '/in' TYPE HTTP; COMMIT;")
	must(t, ann, "BEGIN; CREATE VHOST every '0.0.0.0'; CREATE VHOST shared shop.test; CREATE VHOST own own.test; COMMIT;")
	for _, route := range []string{"early PATH '/in'", "every PATH '/in'", "shared PATH '/%69n'", "early PATH '/i%6E'"} {
		check(t, ann, "CREATE ENDPOINT e ON "+route+" TYPE HTTP;", failure.CodeEndpointCollision)
		must(t, ann, "BEGIN;")
		check(t, ann, "CREATE ENDPOINT e ON "+route+" TYPE HTTP;", failure.CodeEndpointCollision)
		must(t, ann, "REVERT;")
	}
	must(t, ann, "CREATE ENDPOINT e ON own PATH '/in' TYPE HTTP;")
	check(t, ann, "CREATE OR REPLACE VHOST own '127.0.0.2';", failure.CodeEndpointCollision)

	must(t, admin, "GRANT CHANGE ON DOMAIN d TO ann;")
	must(t, ann, "CREATE ENDPOINT both ON early PATH '/in' TYPE HTTP;")
	must(t, admin, "REVOKE CHANGE ON DOMAIN d FROM ann;")
	must(t, ann, "CREATE ENDPOINT later ON early PATH '/later' TYPE HTTP;")
}
