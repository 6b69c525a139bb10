package scenario

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/servertest"
	"nervix/runtime/net/certificate/certificatetest"
)

// linesAt listens, and returns what its connections send, without their line ends.
func linesAt(t *testing.T) (address string, next func() string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	lines := make(chan string, 100)
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go func() {
				defer conn.Close()
				for scanner := bufio.NewScanner(conn); scanner.Scan(); {
					lines <- scanner.Text()
				}
			}()
		}
	}()
	return listener.Addr().String(), func() string { return arrival(t, lines) }
}

func arrival(t *testing.T, from <-chan string) string {
	t.Helper()
	select {
	case text := <-from:
		return text
	case <-time.After(patience):
		require.FailNow(t, "nothing has arrived")
		return ""
	}
}

func TestSyslogRunsTheGraphOfItsPage(t *testing.T) {
	p := begun(t)
	address, _ := servertest.Address(t)
	archive, next := linesAt(t)
	running := startPlant(t, p, "syslog.md", "127.0.0.1:5514", address, "'localhost:601'", "'"+archive+"', 'framing' = 'non-transparent'")
	running.connected()
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	defer conn.Close()
	fmt.Fprint(conn, "<14>1 - hall fan - - - running\nno message\n<11>Jan  5 09:30:00 boiler pump[7]: pressure lost\n")
	require.Equal(t, "<11>1 - boiler pump - - - pressure lost", next())

	// The connection outlives a change of its ingestor.
	running.cli("ALTER INGESTOR sensors SET FILTER WHERE metadata.peer_addr = '" + conn.LocalAddr().String() + "';")
	fmt.Fprint(conn, "11 <10>a: late")
	require.Equal(t, "<10>1 - - a - - - late", next())
}

// syslogListensOnEveryNode gives three nodes on one machine the same port, so one has it and the others try.
func syslogListensOnEveryNode(c *running) {
	address, _ := servertest.Address(c.t)
	taken, err := net.Listen("tcp", address)
	c.must(err)
	defer taken.Close()
	c.run("CREATE DOMAIN "+c.domain+";", "CORDON NODE "+c.Nodes[2].Name+";",
		"CREATE CLIENT devices TYPE SYSLOG CONFIG {'protocol' = 'tcp', 'addr' = '"+address+"'};",
		"CREATE INGESTOR sensors FROM SYSLOG devices DECODE JSON (id I64) INTO events;", "START;")
	for _, n := range c.Nodes {
		require.Eventually(c.t, func() bool { return strings.Contains(n.Output(), "address already in use") }, patience, glance, n.Name)
	}
	require.NotContains(c.t, strings.Join(c.run("DRAIN NODE "+c.Nodes[2].Name+";"), "\n"), "sensors")
	c.run("UNCORDON NODE "+c.Nodes[2].Name+";", "STOP;")
}

// secureService starts a web server, and returns the replacements that make a page trust it through a mount.
func secureService(t *testing.T, handle http.HandlerFunc) (address string, mount []string) {
	authority, mine := certificatetest.Mounted(t)
	s := httptest.NewUnstartedServer(handle)
	var err error
	s.TLS, err = authority.Server(false, "127.0.0.1")
	require.NoError(t, err)
	s.StartTLS()
	t.Cleanup(s.Close)
	return s.Listener.Addr().String(), []string{
		"USE plant;", "USE plant; CREATE RESOURCE certs; UPLOAD RESOURCE certs VERSION '" + mine + "';",
		"CONFIG {", "MOUNT certs CONFIG {'tls_ca_file' = '{{ certs }}/ca.crt', ",
	}
}

func TestPrometheusRunsTheGraphOfItsPage(t *testing.T) {
	p := begun(t)
	var away atomic.Bool
	address, mount := secureService(t, func(w http.ResponseWriter, r *http.Request) {
		if away.Load() || r.FormValue("query") != "max by (sensor) (celsius)" {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		fmt.Fprint(w, `{"status":"success","data":{"resultType":"vector","result":[
			{"metric":{"sensor":"broken"},"value":[1,"NaN"]},{"metric":{"sensor":"boiler"},"value":[1.5,"97.5"]}]}}`)
	})
	running := startPlant(t, p, "prometheus.md", append(mount, "http://localhost:9090", "https://"+address, "15s", "50ms")...)
	running.connected()
	require.JSONEq(t, `{"sensor":"boiler","value":97.5,"timestamp":"1970-01-01T00:00:01.500+00:00"}`,
		running.run("--domain", "plant", "subscribe", "alarms", "--count", "1", "--quiet"))
	away.Store(true)
	running.shows("INGESTOR sensors", "ready: false$", "transient error: .*502 Bad Gateway")
	away.Store(false)
	running.connected()
}

func TestSentryRunsTheGraphOfItsPage(t *testing.T) {
	p := begun(t)
	envelopes := make(chan string, 1)
	address, mount := secureService(t, func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		envelopes <- string(body)
	})
	startPlant(t, p, "sentry.md", append(mount, "localhost", address)...)
	status, answer, err := send(nil, http.MethodPost, "http://"+p.intake+"/readings", `{"sensor":"boiler","celsius":97}`)
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, status, answer)
	var event struct{ Message, Level string }
	require.NoError(t, json.Unmarshal([]byte(strings.Split(arrival(t, envelopes), "\n")[2]), &event))
	require.Equal(t, "boiler is hot: warning", event.Message+": "+event.Level)
}

func TestPrometheusCarriesWhatProgramsReshape(t *testing.T) {
	p := begun(t)
	address, mount := secureService(t, func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"status":"success","data":{"resultType":"vector","result":[{"metric":{"sensor":"boiler"},"value":[1,"42.5"]}]}}`)
	})
	running := startPlant(t, p, "prometheus.md", append(mount, "http://localhost:9090", "https://"+address, "15s", "50ms",
		"CREATE INGESTOR", `CREATE SCHEMA sample (value F64);
		CREATE CODEC doubled FROM JSON TO SCHEMA sample WITH JAQ TRANSFORMATIONS ON INGESTION '{value: (.value * 2)}'; CREATE INGESTOR`,
		"JSON (sensor STRING, value F64, timestamp DATETIME)", "USING doubled")...)
	require.JSONEq(t, `{"value":85.0}`, running.run("--domain", "plant", "subscribe", "readings", "--count", "1", "--quiet"))
}
