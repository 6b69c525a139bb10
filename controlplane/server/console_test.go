package server

import (
	"bytes"
	"io"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/generated/setting"
	"nervix/runtime/net/certificate/certificatetest"
)

func TestNoPageGetsInWithoutAPassword(t *testing.T) {
	settings := local(t)
	settings.ConsoleEndpoint, settings.ConsoleOrigin = "db.example:1", []string{"https://other.example, HTTPS://App.example:443/"}
	web := sessiontest.Web{Address: address(start(t, settings).listeners.console)}
	own := web.Dial(t, "", http.Header{"Origin": {web.URL("")}})
	require.IsType(t, &wire.Welcome{}, own.Login("admin", ""))
	require.Empty(t, own.Ask(&wire.Execute{Text: "CREATE USER ann WITH PASSWORD 'a long one';"}).(*wire.Result).Failures)

	for _, header := range []http.Header{
		{"Origin": {"https://app.example"}},
		{"Host": {"db.example:1"}, "Origin": {"http://db.example:1"}},
		{"Host": {"192.0.2.1:1"}},
	} {
		for _, password := range []string{"", "any"} {
			require.Equal(t, string(failure.CodeAuthenticationFailed), web.Dial(t, "", header).Login("admin", password).(*wire.Refused).Failure.Code, header)
		}
		require.IsType(t, &wire.Welcome{}, web.Dial(t, "", header).Login("ann", "a long one"), header)
	}
	for _, header := range []http.Header{
		{"Origin": {"https://foreign.example"}},
		{"Host": {"rebound.example:1"}, "Origin": {"http://rebound.example:1"}},
	} {
		_, status := web.Try(t, "", header)
		require.Equal(t, http.StatusForbidden, status, header)
	}
	require.Equal(t, string(failure.CodeUnknownNode), web.Dial(t, "node=other", nil).Login("admin", "").(*wire.Refused).Failure.Code)
}

func TestThePageIsServedToKnownHostsOnly(t *testing.T) {
	ask := func(s *Server, host, path string) (int, string) {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+address(s.listeners.console)+path, nil)
		require.NoError(t, err)
		request.Host = host
		answer, err := http.DefaultClient.Do(request)
		require.NoError(t, err)
		defer answer.Body.Close()
		body, err := io.ReadAll(answer.Body)
		require.NoError(t, err)
		return answer.StatusCode, string(body)
	}
	settings := local(t)
	settings.ConsoleEndpoint = "db.example:1"
	open := start(t, settings)
	require.Equal(t, "http://db.example:1/console/", open.consoleURL())
	_, page := ask(open, "", "/")
	require.Contains(t, page, "<title>Nervix</title>")
	status, _ := ask(open, "rebound.example:1", "/console/")
	require.Equal(t, http.StatusForbidden, status)

	settings = local(t)
	settings.SuperuserPassword = "a long one"
	for _, c := range []struct {
		server     *Server
		host, want string
	}{{open, "localhost:1", "admin"}, {open, "db.example:1", ""}, {start(t, settings), "localhost:1", ""}} {
		_, user := ask(c.server, c.host, "/console/open-user")
		require.Equal(t, c.want, user, c.host)
	}
}

func TestTheConsoleHasTheTLSOfSessions(t *testing.T) {
	authority, err := certificatetest.NewAuthority()
	require.NoError(t, err)
	bundle, err := authority.Issue("127.0.0.1")
	require.NoError(t, err)
	settings, files := local(t), t.TempDir()
	require.NoError(t, bundle.Write(files))
	settings.GRPCTLSCertFile, settings.GRPCTLSKeyFile = filepath.Join(files, "tls.crt"), filepath.Join(files, "tls.key")
	plain := sessiontest.Web{Address: address(start(t, settings).listeners.console)}
	answer, err := plain.Client().Get(plain.URL("/session"))
	require.NoError(t, err)
	defer answer.Body.Close()
	text, _ := io.ReadAll(answer.Body) // the connection may be reset behind it
	require.Contains(t, string(text), "needs TLS")

	web := plain
	web.TLS, err = client.TLSFiles{CA: filepath.Join(files, "ca.crt")}.Load()
	require.NoError(t, err)
	require.IsType(t, &wire.Welcome{}, web.Dial(t, "", http.Header{"Origin": {web.URL("")}}).Login("admin", ""))
	_, status := web.Try(t, "", http.Header{"Origin": {plain.URL("")}})
	require.Equal(t, http.StatusForbidden, status)
}

// None of these comes so far as to bind its address.
func TestUnsafeConsoleSettingsAreRefused(t *testing.T) {
	for reason, change := range map[string]func(*setting.Server){
		"has no password": func(s *setting.Server) { s.ConsoleListen, s.GRPCAllowPlaintext = "0.0.0.0:0", true },
		"without TLS":     func(s *setting.Server) { s.ConsoleListen, s.SuperuserPassword = "0.0.0.0:0", "secret" },
	} {
		settings := local(t)
		change(settings)
		_, err := open(t, settings)
		requireInvalid(t, err, "--console-listen")
		require.ErrorContains(t, err, reason)
	}
	for _, origin := range []string{"*", "null", "app.example", "https://*.example", "https://app.example/page"} {
		_, err := pageOrigins([]string{origin})
		requireInvalid(t, err, "--console-origin")
	}
	off := local(t)
	off.ConsoleListen = ""
	require.Nil(t, start(t, off).listeners.console)
}

func TestOnlyTheDefaultConsolePortMayBeTaken(t *testing.T) {
	var log bytes.Buffer
	logger, usual := slog.New(slog.NewTextHandler(&log, nil)), setting.NewServer().ConsoleListen
	// If this fails, another process has the port, which does as well.
	if held, err := net.Listen("tcp", usual); err == nil {
		defer held.Close()
	}
	l, err := listen(nil, addresses{sessions: "127.0.0.1:0", console: usual}, logger)
	require.NoError(t, err)
	defer l.close()
	require.Nil(t, l.console)
	require.Contains(t, log.String(), `level=INFO msg="the default of --console-listen is taken`)
	_, err = listen(nil, addresses{console: address(l.session)}, logger)
	require.ErrorIs(t, err, failure.CodeListenFailed)
}

// placed is a listener that only has an address.
type placed struct {
	net.Listener
	ip string
}

func (l placed) Addr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(l.ip), Port: 7} }

func TestALoopbackConsoleIsNotAdvertisedToOtherMachines(t *testing.T) {
	for _, c := range []struct{ console, interconnect, given, want string }{
		{"127.0.0.1", "127.0.0.1", "", "127.0.0.1:7"},
		{"127.0.0.1", "0.0.0.0", "", ""},
		{"127.0.0.1", "0.0.0.0", "proxy:1", "proxy:1"},
		{"0.0.0.0", "0.0.0.0", "", "node:7"},
	} {
		s := &Server{listeners: &listeners{console: placed{ip: c.console}, interconnect: placed{ip: c.interconnect}}}
		s.config.listen.console, s.config.advertise.console, s.config.consensus.Self.Address = c.console+":7", c.given, "node:2"
		require.Equal(t, c.want, s.sharedConsole(), c)
	}
}
