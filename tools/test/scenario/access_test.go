package scenario

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/net/certificate/certificatetest"
)

// shop returns a session of the superuser in a new domain with a relay r and a codec c.
func shop(t *testing.T, p *process) (context.Context, *client.Client) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	c := sessionOf(t, ctx, p, client.Config{Domain: "shop"})
	completed(t, ctx, c, "CREATE DOMAIN shop;", `BEGIN; CREATE SCHEMA s (a I64); CREATE RELAY r SCHEMA s UNBRANCHED;
		CREATE WIRE JSON SCHEMA w MODE STRICT (a INTEGER); CREATE CODEC c FROM WIRE JSON SCHEMA w TO SCHEMA s; COMMIT;`)
	return ctx, c
}

const intoRelay = " DECODE USING c TO r INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;"

func guarded(name, requirement string) string {
	return fmt.Sprintf(`BEGIN; CREATE ENDPOINT %[1]s ON web PATH '/%[1]s' TYPE HTTP %[2]s;
		CREATE INGESTOR %[1]s FROM ENDPOINT %[1]s MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s %[3]s COMMIT;`, name, requirement, intoRelay)
}

// postAs returns the status of a post, or 0 when it has none.
func postAs(web *http.Client, url, token string, body io.Reader) int {
	request, _ := http.NewRequest(http.MethodPost, url, body)
	if request.Header.Set("Content-Type", "application/x-ndjson"); token != "" {
		request.Header.Set("Authorization", "bearer "+token)
	}
	answer, err := web.Do(request)
	if err != nil {
		return 0
	}
	defer answer.Body.Close()
	_, _ = io.Copy(io.Discard, answer.Body)
	return answer.StatusCode
}

func oneRecord() io.Reader { return strings.NewReader(`{"a":1}` + "\n") }

// keptNowhere ends the server and looks for a text in its log and its store.
func keptNowhere(t *testing.T, p *process, text string) {
	require.NoError(t, p.kill())
	require.NotContains(t, p.written(), text)
	require.NoError(t, filepath.WalkDir(p.store, func(path string, _ fs.DirEntry, err error) error {
		data, _ := os.ReadFile(path)
		require.False(t, strings.Contains(string(data), text), path)
		return err
	}))
}

func TestEndpointsAskForTokens(t *testing.T) {
	p := begun(t)
	ctx, c := shop(t, p)
	completed(t, ctx, c, "CREATE VHOST web localhost;", guarded("named", "REQUIRE TOKEN FROM till_1"), guarded("staff", "REQUIRE TOKEN"), "START;")
	till := completed(t, ctx, c, "CREATE USER till_1 WITH PASSWORD 'p';", "CREATE TOKEN t FOR till_1 EXPIRES IN 1h;")[1]
	admin := completed(t, ctx, c, "CREATE TOKEN t EXPIRES IN 1h;")[1]
	keptNowhere(t, p, till)
	require.NoError(t, p.start())
	c = sessionOf(t, ctx, p, client.Config{Domain: "shop"})
	post := func(path, token string) int {
		return postAs(http.DefaultClient, "http://"+p.intake+path, token, oneRecord())
	}
	require.Equal(t, []int{401, 401, 403, 202, 403, 202},
		[]int{post("/named", ""), post("/named", till+"x"), post("/named", admin), post("/named", till), post("/staff", till), post("/staff", admin)})
	require.Equal(t, 202, postAs(http.DefaultClient, "http://any:"+till+"@"+p.intake+"/named", "", oneRecord()))

	// A body that is under way ends with its token.
	watching, err := c.Execute(ctx, "CREATE SUBSCRIPTION s TO r WHERE a = 2;")
	require.NoError(t, err)
	body, feed := io.Pipe()
	status := make(chan int, 1)
	go func() { status <- postAs(http.DefaultClient, "http://"+p.intake+"/named", till, body) }()
	fmt.Fprintln(feed, `{"a":2}`)
	_, err = watching.Subscriptions[0].Next(ctx)
	require.NoError(t, err)
	completed(t, ctx, c, "DROP TOKEN t FOR till_1;")
	fmt.Fprintln(feed, `{"a":3}`)
	require.NoError(t, feed.Close())
	require.Equal(t, 401, <-status)
	require.Eventually(t, func() bool {
		_, metrics, _ := fetch(ctx, "http://"+p.observability+"/metrics")
		return strings.Contains(metrics, `nervix_intake_requests_total{code="401"} 3`)
	}, patience, glance)
}

func TestEndpointsAskForCertificates(t *testing.T) {
	p := begun(t)
	ctx, c := shop(t, p)
	servers, files := certificatetest.Mounted(t)
	devices, _ := certificatetest.Mounted(t)
	bundle, err := servers.Issue("127.0.0.1")
	require.NoError(t, err)
	require.NoError(t, bundle.Write(files))
	completed(t, ctx, c, "CREATE RESOURCE certs;")
	for _, trusted := range [][]byte{nil, devices.PEM, servers.PEM} {
		if trusted != nil {
			require.NoError(t, os.WriteFile(filepath.Join(files, "client-ca.crt"), trusted, 0o600))
		}
		_, err := c.Upload(ctx, "certs", files)
		require.NoError(t, err)
	}
	completed(t, ctx, c, "CREATE VHOST web '127.0.0.1' WITH TLS certs VERSION 2;", guarded("meters", "REQUIRE CLIENT CERTIFICATE"), guarded("open", ""), "START;")
	sender := func(issuer *certificatetest.Authority, valid time.Duration) func(string) int {
		config := &tls.Config{RootCAs: servers.Pool()}
		if issuer != nil {
			issued, err := issuer.IssueFor(valid, "meter")
			require.NoError(t, err)
			pair, err := tls.X509KeyPair(issued.Chain, issued.Key)
			require.NoError(t, err)
			config.Certificates = []tls.Certificate{pair}
		}
		web := &http.Client{Transport: &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true}}
		t.Cleanup(web.CloseIdleConnections)
		return func(path string) int { return postAs(web, "https://"+p.secure+path, "", oneRecord()) }
	}
	device, other := sender(devices, time.Hour), sender(servers, time.Hour)
	require.Equal(t, []int{202, 403, 403, 403, 202},
		[]int{device("/meters"), other("/meters"), sender(devices, -time.Minute)("/meters"), sender(nil, 0)("/meters"), sender(nil, 0)("/open")})
	refused(t, ctx, c, "REBIND RESOURCE certs TO VERSION 1;", failure.CodeUnknownResourceFile)
	completed(t, ctx, c, "REBIND RESOURCE certs TO VERSION 3;")
	require.Equal(t, []int{403, 202}, []int{device("/meters"), other("/meters")})
}

func TestSecretsAreKeptApart(t *testing.T) {
	const password = "open sesame/@,%:ü"
	secrets := t.TempDir()
	p := begun(t, "--secrets-dir", secrets, "--log-level", "debug")
	ctx, c := shop(t, p)
	bus, err := natsserver.NewServer(&natsserver.Options{Host: "127.0.0.1", Port: -1, Username: "u", Password: password, NoLog: true, NoSigs: true})
	require.NoError(t, err)
	bus.Start()
	defer bus.Shutdown()
	require.True(t, bus.ReadyForConnections(patience))
	before := bus.NumSubscriptions()

	for _, address := range []string{"{{ secret bus }}", "nats://u:p@{{secret bus}}", "nats://{{ secret bus }},nats://u@h"} {
		refused(t, ctx, c, "CREATE CLIENT bad TYPE NATS CONFIG {'addr' = '"+address+"'};", failure.CodeMisplacedSecret)
	}
	completed(t, ctx, c, "CREATE CLIENT bus TYPE NATS CONFIG {'addr' = 'nats://u:{{ secret bus }}@"+bus.Addr().String()+"'};",
		"CREATE INGESTOR i FROM NATS bus SUBJECT s QUEUE GROUP g INSTANCES 1 MODE NO_ACK SEQUENTIAL ON QUIESCE DROP"+intoRelay, "START;")
	require.Contains(t, fmt.Sprint(completed(t, ctx, c, "DESCRIBE INGESTOR i;")), "secret 'bus' is not available: its file does not exist")
	require.NoError(t, os.Mkdir(filepath.Join(secrets, "shop"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(secrets, "shop", "bus"), []byte("\ufeff"+password+"\r\n"), 0o600))
	require.Eventually(t, func() bool { return bus.NumSubscriptions() > before }, patience, glance)
	require.Contains(t, completed(t, ctx, c, "SHOW CREATE CLIENT bus;")[0], "{{ secret bus }}")
	keptNowhere(t, p, "sesame")
}

func TestNoticesReachOnlyReaders(t *testing.T) {
	p := begun(t)
	ctx, c := shop(t, p)
	completed(t, ctx, c, "CREATE VHOST web localhost;", guarded("first", ""), guarded("second", ""), "START;", "CREATE USER ann WITH PASSWORD 'p';")
	listen := func(user, password string) chan string {
		heard := make(chan string, 16)
		completed(t, ctx, sessionOf(t, ctx, p, client.Config{
			User: user, Password: password, Domain: "shop", OnNotice: func(n wire.Notice) { heard <- n.Text },
		}), "SHOW GRANTS;")
		return heard
	}
	ann, admin := listen("ann", "p"), listen("admin", "")
	postAs(http.DefaultClient, "http://"+p.intake+"/first", "", strings.NewReader("?"))
	require.Contains(t, <-admin, "'first'")
	completed(t, ctx, c, "GRANT READ ON DOMAIN shop TO ann;")
	postAs(http.DefaultClient, "http://"+p.intake+"/second", "", strings.NewReader("?"))
	require.Contains(t, <-ann, "'second'")
}

func TestTheAuditLogHasALineForEachLoginAndChange(t *testing.T) {
	file := filepath.Join(t.TempDir(), "audit")
	p := begun(t, "--audit-log", file)
	ctx := t.Context()
	c := sessionOf(t, ctx, p, client.Config{Domain: "shop"})
	completed(t, ctx, c, "CREATE DOMAIN shop;", "CREATE USER ann WITH PASSWORD 'sesame';", "GRANT READ ON DOMAIN shop TO ann;", "SHOW USERS;",
		"BEGIN; CREATE CLIENT bus TYPE NATS CONFIG {'addr' = 'nats://u:sesame@bus'}; COMMIT;", "START;", "STOP;")
	ann := sessionOf(t, ctx, p, client.Config{Domain: "shop", User: "ann", Password: "sesame"})
	refused(t, ctx, ann, "START;", failure.CodePermissionDenied)
	refused(t, ctx, ann, "SHOW USERS;", failure.CodePermissionDenied)
	_, err := client.Dial(ctx, client.Config{Address: p.session, User: "sesame", Password: "ann"})
	require.ErrorIs(t, err, failure.CodeAuthenticationFailed)

	written, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NotContains(t, string(written), "sesame")
	var lines []string
	for line := range strings.Lines(string(written)) {
		var e struct{ User, Address, Domain, Kind, Subject, Result string }
		require.NoError(t, json.Unmarshal([]byte(line), &e))
		require.Contains(t, e.Address, "127.0.0.1:")
		lines = append(lines, strings.Join([]string{e.User, e.Domain, e.Kind, e.Subject, e.Result}, "|"))
	}
	require.Equal(t, []string{
		"admin||LOGIN||ok", "admin|shop|CREATE DOMAIN|shop|ok", "admin||CREATE USER|ann|ok", "admin|shop|GRANT READ|ann|ok",
		"admin|shop|BEGIN||ok", "admin|shop|CREATE CLIENT|bus|queued", "admin|shop|COMMIT||ok", "admin|shop|START||ok", "admin|shop|STOP||ok",
		"ann||LOGIN||ok", "ann|shop|START||permission_denied", "ann||SHOW USERS||permission_denied", "(unknown)||LOGIN||authentication_failed",
	}, lines)
	_, metrics, err := fetch(ctx, "http://"+p.observability+"/metrics")
	require.NoError(t, err)
	require.Contains(t, metrics, "nervix_permission_denied_total 2\n")
}
