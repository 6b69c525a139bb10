package app_test

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/net/certificate/certificatetest"
)

// issue writes a certificate of a new authority into a directory.
func issue(t *testing.T, directory string) {
	authority, err := certificatetest.NewAuthority()
	require.NoError(t, err)
	bundle, err := authority.Issue("127.0.0.1")
	require.NoError(t, err)
	require.NoError(t, bundle.Write(directory))
}

func serving(t *testing.T, config session.Config) *console {
	return &console{t: t, address: sessiontest.Start(t, config, &sessiontest.Handler{}).Address}
}

func (c *console) expect(flags string, code int, message string) {
	c.t.Helper()
	got := c.run(append(strings.Fields(flags), "-c", "START;")...)
	require.Equal(c.t, code, got.code, got.err)
	require.Contains(c.t, got.err, message)
}

func TestSessionsOverTLS(t *testing.T) {
	t.Chdir(t.TempDir())
	issue(t, "server")
	issue(t, "client")
	secured := func(clientCA string) *console {
		config := session.DefaultConfig()
		var err error
		config.TLS, err = session.TLSFiles{Certificate: "server/tls.crt", Key: "server/tls.key", ClientCA: clientCA}.Load(slog.New(slog.DiscardHandler))
		require.NoError(t, err)
		config.Farewell = patience
		return serving(t, config)
	}
	const trusting = "--tls-ca-file server/ca.crt "
	secure, mutual := secured(""), secured("client/ca.crt")
	secure.expect(trusting, 0, "")
	secure.expect("", 3, "the server expects TLS")
	secure.expect("--tls", 3, "its certificate is not trusted")
	secure.expect(trusting+"--tls-server-name other", 3, "its certificate is not trusted")
	secure.expect("--tls-ca-file server/tls.key", 2, "holds no PEM certificate")
	secure.expect("--tls-cert-file client/tls.crt", 2, "must be given together")
	serving(t, session.DefaultConfig()).expect(trusting, 3, "the server does not speak TLS")
	mutual.expect(trusting+"--tls-cert-file client/tls.crt --tls-key-file client/tls.key", 0, "")
	mutual.expect(trusting, 3, "certificate required")
	mutual.expect(trusting+"--tls-cert-file server/tls.crt --tls-key-file server/tls.key", 3, "the server refused the handshake")

	require.NoError(t, os.Remove("server/tls.key"))
	secure.expect(trusting, 0, "") // the last good files stay
	issue(t, "server")
	secure.expect(trusting, 0, "") // the client trusts only the new authority
}

func TestTokensWinOverPasswords(t *testing.T) {
	config := session.DefaultConfig()
	config.Token = func(password string) (session.Identity, bool) {
		return session.Identity{User: "robot"}, password == "nvx_good"
	}
	c, file := serving(t, config), filepath.Join(t.TempDir(), "token")
	require.NoError(t, os.WriteFile(file, []byte("nvx_good\n"), 0o600))
	c.expect("--token nvx_bad", 4, "authentication failed")
	c.expect("--password wrong --token-file "+file, 0, "")
	c.environment = map[string]string{"NERVIX_TOKEN": "nvx_good"}
	c.expect("--password wrong", 0, "")
}

func TestEndedCredentialsEndASubscriber(t *testing.T) {
	c, _ := scripted(t, func(sink *session.Sink, _ session.Request) (wire.Result, error) {
		_, err := sink.Subscribe(session.Opening{Name: "s", Domain: "d", Relay: "r"})
		sink.End(&failure.AuthenticationFailed{})
		return wire.Result{}, err
	})
	got := c.run("subscribe", "r")
	require.Equal(t, 4, got.code, got.err)
}
