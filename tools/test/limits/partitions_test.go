package limits

import (
	"context"
	"flag"
	"fmt"
	"io"
	"maps"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/launch"
	"nervix/tools/harness/localcluster"
)

// counting returns a graph that sums the distinct values of each id in windows of some rows. It takes lines of valued.
func counting(partitions, width int) string {
	return fmt.Sprintf(`CREATE BRANCH by_id (id I64) TTL 1d PARTITIONS %d;
		CREATE INGESTOR values_in FROM ENDPOINT '/values' DECODE JSON (id I64, v I64) INTO given BRANCHED BY by_id;
		CREATE DEDUPLICATOR once FROM given DEDUPLICATE ON v MAX TIME 1d INTO firsts;
		CREATE WINDOW PROCESSOR sums FROM firsts WIDTH %d MESSAGES INTO totals SET id = branch.id, total = sum(v);`, partitions, width)
}

// valued returns a row with one value for each of some ids.
func valued(ids, v int) (lines []byte) {
	for id := range ids {
		lines = fmt.Appendf(lines, `{"id":%d,"v":%d}`+"\n", id, v)
	}
	return lines
}

// totalsAt returns a statement that sends the totals to a bus, and what requires one total for each id there.
func totalsAt(t *testing.T) (emitter string, requireTotals func(ids, total int)) {
	bus := numberedBus(t)
	totals, err := bus.SubscribeSync("totals")
	require.NoError(t, err)
	require.NoError(t, bus.Flush())
	return `CREATE CLIENT bus TYPE NATS CONFIG {'addr' = '` + bus.ConnectedUrl() + `'};
		CREATE EMITTER totals_out FROM totals TO NATS bus SUBJECT totals MODE NO_ACK ENCODE JSON INHERIT ALL;`, func(ids, total int) {
			var got, want []string
			for id := range ids {
				message, err := totals.NextMsg(patience)
				require.NoError(t, err)
				got, want = append(got, string(message.Data)), append(want, fmt.Sprintf(`{"id":%d,"total":%d}`, id, total))
			}
			require.Equal(t, slices.Sorted(slices.Values(want)), slices.Sorted(slices.Values(got)))
		}
}

func execute(t *testing.T, user *client.Client, texts ...string) {
	for _, text := range texts {
		ctx, cancel := context.WithTimeout(t.Context(), 5*patience)
		result, err := user.Execute(ctx, text)
		cancel()
		require.NoError(t, err)
		require.NoError(t, result.Err())
	}
}

func startDomain(t *testing.T, user *client.Client, graph string) {
	t.Cleanup(func() { user.Close(context.Background()) })
	execute(t, user, "CREATE DOMAIN shop;")
	_, err := user.SelectDomain(t.Context(), "shop")
	require.NoError(t, err)
	execute(t, user, "BEGIN;"+graph+"COMMIT;", "START;")
}

// gauge returns the value of a series of a server.
func gauge(t *testing.T, address, series string) float64 {
	answer, err := http.Get("http://" + address + "/metrics")
	require.NoError(t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	found := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(series) + ` (.+)$`).FindSubmatch(text)
	require.NotNil(t, found, series)
	value, err := strconv.ParseFloat(string(found[1]), 64)
	require.NoError(t, err)
	return value
}

const processTime = "process_cpu_seconds_total"

func TestALargeStateIsSplitWithinTheMemoryLimit(t *testing.T) {
	const ids, values = 5000, 400
	binary, err := launch.Program("nervix-server", t.TempDir())
	require.NoError(t, err)
	server, err := launch.Start(t.Context(), binary, t.TempDir(), "--memory-limit", "512MiB")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, server.Stop(), server.Output()) })
	user, err := client.Dial(t.Context(), client.Config{Address: server.Session, User: "admin"})
	require.NoError(t, err)
	emitter, requireTotals := totalsAt(t)
	startDomain(t, user, counting(1, values+1)+emitter)
	post := func(v int) {
		answer, err := (&localcluster.Node{HTTP: server.HTTP}).Post(t.Context(), "/values", valued(ids, v))
		require.NoError(t, err)
		require.Equal(t, http.StatusOK, answer.Status, answer.Body)
	}
	for v := range values {
		post(v)
	}
	state := gauge(t, server.Observability, `nervix_memory_reserved_bytes{holding="state"}`)
	require.GreaterOrEqual(t, state, 100e6)

	peak, began, spent := server.PeakMemory(), time.Now(), gauge(t, server.Observability, processTime)
	execute(t, user, "ALTER BRANCH by_id SET PARTITIONS 256;")
	post(0) // It is a repetition, and waits for the first writes of the new partitions.
	t.Logf("%.0f MB of state: %v, %.1f s of CPU, a peak of %d MiB after one of %d MiB", state/1e6, time.Since(began),
		gauge(t, server.Observability, processTime)-spent, server.PeakMemory()>>20, peak>>20)
	post(values)
	requireTotals(ids, values*(values+1)/2)
	require.LessOrEqual(t, server.PeakMemory(), int64(512<<20))
}

var stopWithin = flag.Duration("stop-within", 0, "the time in which a node with many partitions must stop, on an idle machine")

func TestANodeWithManyPartitionsStopsSoon(t *testing.T) {
	const ids, owned = 5000, 96
	programs := t.TempDir()
	var binary string
	for _, name := range []string{"nervix-cli", "nervix-server"} {
		var err error
		binary, err = launch.Program(name, programs)
		require.NoError(t, err)
	}
	// No node is ever lost, so a partition that has another owner was handed over.
	c := localcluster.Start(t, localcluster.Config{
		Binaries: filepath.Dir(binary), Settings: map[string]string{"raft-tick": "1s", "node-unavailability-interval": "10m"},
	})
	leader, err := c.Settle(t.Context())
	require.NoError(t, err)
	user, err := c.Dial(t.Context(), client.Config{Address: leader.Session})
	require.NoError(t, err)
	emitter, requireTotals := totalsAt(t)
	startDomain(t, user, counting(3*owned, 2)+emitter)
	stopping, sender := c.Running(leader)[0], localcluster.Sender{Nodes: []*localcluster.Node{leader}}
	post := func(v int) {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		_, err := sender.Post(ctx, "/values", valued(ids, v))
		require.NoError(t, err)
	}
	partitions := func() int {
		status, err := leader.Status(t.Context())
		require.NoError(t, err)
		owners := status.Owners("shop")
		maps.DeleteFunc(owners, func(step, owner string) bool { return owner != stopping.Name || !strings.Contains(step, "sums unit=") })
		return len(owners)
	}
	post(1)
	require.Equal(t, owned, partitions())

	var spent time.Duration
	for _, n := range c.Nodes {
		spent -= n.ProcessTime()
	}
	began := time.Now()
	require.NoError(t, stopping.Stop())
	took := time.Since(began)
	for _, n := range c.Nodes {
		spent += n.ProcessTime()
	}
	t.Logf("it has stopped after %v, and %v of CPU on all nodes", took, spent)
	require.Contains(t, stopping.Output(), `drain-support phase finished" outcome=Completed`)
	require.Zero(t, partitions())
	// The simulation of package rollout shows on any machine that no time passes in waits.
	if *stopWithin > 0 {
		require.Less(t, took, *stopWithin)
	}
	post(1)
	post(2)
	requireTotals(ids, 3)
}
