package nats

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/nats-io/jwt/v2"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nkeys"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestLoginsByKeys(t *testing.T) {
	operator, account, user := must(nkeys.CreateOperator()), must(nkeys.CreateAccount()), must(nkeys.CreateUser())
	seed, accounts := must(user.Seed()), &server.MemAccResolver{}
	require.NoError(t, accounts.Store(must(account.PublicKey()), must(jwt.NewAccountClaims(must(account.PublicKey())).Encode(operator))))
	credentials := must(jwt.FormatUserConfig(must(jwt.NewUserClaims(must(user.PublicKey())).Encode(account)), seed))
	for setting, c := range map[string]struct {
		content []byte
		options *server.Options
	}{
		"nkey":        {seed, &server.Options{Nkeys: []*server.NkeyUser{{Nkey: must(user.PublicKey())}}}},
		"credentials": {credentials, &server.Options{TrustedKeys: []string{must(operator.PublicKey())}, AccountResolver: accounts}},
	} {
		c.options.Host, c.options.Port, c.options.NoSigs, c.options.NoLog = "127.0.0.1", -1, true, true
		s := must(server.NewServer(c.options))
		s.Start()
		require.True(t, s.ReadyForConnections(patience))
		t.Cleanup(func() { stop(s) })
		file := filepath.Join(t.TempDir(), "login")
		require.NoError(t, os.WriteFile(file, c.content, 0o600))
		require.Error(t, send(openSinkWith(t, s.ClientURL()), messages("a"))[0])
		for _, given := range []revision.Setting{{Key: setting, Value: string(c.content)}, {Key: setting + "_file", Value: file}} {
			require.NoError(t, send(openSinkWith(t, s.ClientURL(), given), messages("a"))[0], given.Key)
		}
	}
	for _, wrong := range []revision.Setting{{Key: "credentials", Value: string(seed)}, {Key: "nkey", Value: string(must(account.Seed()))}} {
		_, err := newDialer(client("127.0.0.1", wrong), "", reconnect, nil)
		require.ErrorIs(t, err, failure.CodeConnectorSetting)
		require.NotContains(t, err.Error(), wrong.Value)
	}
}

func TestRecordsComeWithTheirSubjects(t *testing.T) {
	s, graph := broker(t, -1, t.TempDir()), &connectortest.Graph{}
	run(t, open(t, s.ClientURL(), connector.SourceConfig{Source: &revision.NatsSource{Subject: "*", QueueGroup: "g"}}, 1), graph)
	publish(t, connect(t, s), "a")
	eventually(t, func() bool { return len(graph.Records()) == 1 })
	require.Equal(t, []string{"in"}, graph.Topics())
}
