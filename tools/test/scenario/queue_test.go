package scenario

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/net/certificate/certificatetest"
	"nervix/tools/harness/effort"
)

// queue is a real broker that records one topic.
type queue interface {
	Send(topic string, payloads ...string) error
	Recorded() []string
	Stop()
	Start()
}

// plant is a server with the graph of the page of a broker. Its ingestor is sensors, and its emitter alarms.
type plant struct {
	*process
	t *testing.T
}

// startPlant runs the graph of a page, or its full form in testdata/plant. The pairs of texts replace at least its address.
func startPlant(t *testing.T, p *process, page string, pairs ...string) plant {
	var graph string
	if strings.HasSuffix(page, ".md") {
		graph = strings.Replace(blocksOf(t, textOf(t, "generated/manual/"+page))[0].text, ";", "; USE plant;", 1)
	} else {
		graph = textOf(t, "tools/test/scenario/testdata/plant/"+page)
	}
	for pair := range slices.Chunk(pairs, 2) {
		require.Contains(t, graph, pair[0])
		graph = strings.Replace(graph, pair[0], pair[1], 1)
	}
	require.NotContains(t, graph, "localhost")
	return runPlant(t, p, graph)
}

// runPlant starts a graph that creates and uses the domain plant.
func runPlant(t *testing.T, p *process, graph string) plant {
	running := plant{p, t}
	file := filepath.Join(t.TempDir(), "plant.nspl")
	require.NoError(t, os.WriteFile(file, []byte(graph+"START;"), 0o600))
	running.run("--file", file)
	return running
}

func (p plant) cli(statement string) string { return p.run("--domain", "plant", "-c", statement) }

func (p plant) run(arguments ...string) string {
	output, err := exec.Command(filepath.Join(binaries, "nervix-cli"), append([]string{"--address", p.session}, arguments...)...).CombinedOutput()
	require.NoError(p.t, err, "%s", output)
	return string(output)
}

// shows waits until DESCRIBE has a line for each pattern.
func (p plant) shows(node string, patterns ...string) {
	p.t.Helper()
	p.until(func() (any, bool) {
		text := p.cli("DESCRIBE " + node + ";")
		return text, !slices.ContainsFunc(patterns, func(line string) bool { return !regexp.MustCompile("(?m)^" + line).MatchString(text) })
	})
}

// until polls on the goroutine of the test. The condition also returns what it saw.
func (p plant) until(condition func() (seen any, holds bool)) {
	p.t.Helper()
	for tick, end := time.Tick(glance), time.Now().Add(patience); ; <-tick {
		seen, holds := condition()
		if holds {
			return
		}
		require.True(p.t, time.Now().Before(end), "last seen: %v", seen)
	}
}

func (p plant) connected() {
	p.shows("INGESTOR sensors", "ready: true$", "status: running$", "transient error: -$")
}

// expect waits until the broker has recorded exactly these payloads.
func (p plant) expect(b queue, payloads []string) {
	p.t.Helper()
	p.until(func() (any, bool) { got := len(b.Recorded()); return got, got >= len(payloads) })
	require.Equal(p.t, payloads, b.Recorded())
}

// alarms returns readings that the graph passes on as they are.
func alarms(first, count int) (readings []string) {
	for n := range count {
		readings = append(readings, fmt.Sprintf(`{"sensor":"s","celsius":%d}`, 100+first+n))
	}
	return readings
}

// secured returns the directory of a broker's certificate, and the replacements that make a page trust it through a mount.
func secured(t *testing.T) (directory string, pairs []string) {
	authority, mine := certificatetest.Mounted(t)
	bundle, err := authority.Issue("127.0.0.1")
	require.NoError(t, err)
	directory = t.TempDir()
	require.NoError(t, bundle.Write(directory))
	return directory, []string{
		"USE plant;", "USE plant; CREATE RESOURCE certs; UPLOAD RESOURCE certs VERSION '" + mine + "';",
		"CONFIG {", "MOUNT certs CONFIG {'tls_ca_file' = '{{ certs }}/ca.crt', 'tls_cert_file' = '{{ certs }}/tls.crt', 'tls_key_file' = '{{ certs }}/tls.key', ",
	}
}

// passesAndSurvives follows records through the graph, an exchange of the ingestor and an outage of the broker.
func (p plant) passesAndSurvives(b queue, topic string) {
	t := p.t
	p.connected()
	require.NoError(t, b.Send(topic, append(alarms(0, 100), `{"sensor":"cold","celsius":1}`, "no record")...))
	p.expect(b, alarms(0, 100))
	p.shows("INGESTOR sensors", ` +messages_total sent relay=readings \S+ total=101 `)
	p.shows("EMITTER alarms", ` +messages_total sent \S+ \S+ total=100 `, "transient error: -$")

	sent := make(chan error, 1)
	go func() { sent <- b.Send(topic, alarms(100, 1000)...) }()
	p.cli("ALTER INGESTOR sensors SET FILTER WHERE input.celsius > 0;")
	require.NoError(t, <-sent)
	p.expect(b, alarms(0, 1100))
	p.shows("EMITTER alarms", ` +messages_total sent \S+ \S+ total=1100 `)

	before := len(p.written()) // On a slow machine, the broker may have been too late with an answer.
	b.Stop()                   // The client of NATS has its own words for a refused connection.
	p.shows("INGESTOR sensors", "ready: false$", "transient error: source of ingestor 'sensors' is not available: .*(refused|no servers available)", "reconnect backoff: [0-9]")
	_, metrics, err := fetch(t.Context(), "http://"+p.observability+"/metrics")
	require.NoError(t, err)
	require.Regexp(t, `(?m)^nervix_connection_ready\{.*target="sensors".*\} 0$`, metrics)
	b.Start()
	p.connected()
	require.NoError(t, b.Send(topic, alarms(1100, 1)...))
	p.until(func() (any, bool) { got := b.Recorded(); return len(got), slices.Contains(got, alarms(1100, 1)[0]) })
	require.Less(t, strings.Count(p.written()[before:], "is not available"), 3, "an outage is logged when it begins")
}

// reshapes runs the graph of a page with programs in its codec.
func reshapes(t *testing.T, p *process, b queue, topic, page string, address ...string) {
	running := startPlant(t, p, page, append(address, "WIRE JSON SCHEMA reading TO SCHEMA reading",
		"JSON TO SCHEMA reading WITH JAQ TRANSFORMATIONS ON INGESTION '.inner' ON EMITTING '{outer: .celsius}'")...)
	running.connected()
	require.NoError(t, b.Send(topic, `{"inner":`+alarms(0, 1)[0]+`}`))
	running.expect(b, []string{`{"outer":100}`})
}

// killable is a broker that is a process.
type killable interface {
	Kill()
	Start()
}

// losesNothing kills the server and the broker in turn, each KILLS times, while records are on their way.
func (p plant) losesNothing(q queue, broker killable, stored func() int) {
	kills := effort.Kills(1)
	const first, each = 10000, 200
	for round := range 2 * kills {
		before := stored()
		require.NoError(p.t, q.Send("", alarms(first+round*each, each)...))
		p.until(func() (any, bool) { n := stored(); return n, n > before })
		if round%2 == 0 {
			require.NoError(p.t, p.kill())
			require.NoError(p.t, p.start())
		} else {
			broker.Kill()
			broker.Start()
		}
	}
	p.until(func() (any, bool) {
		got := slices.Sorted(slices.Values(q.Recorded()))
		missing := slices.DeleteFunc(alarms(first, 2*kills*each), func(alarm string) bool { _, found := slices.BinarySearch(got, alarm); return found })
		return missing, len(missing) == 0
	})
}
