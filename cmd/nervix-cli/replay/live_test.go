package replay

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/check"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
	"nervix/runtime/report"
)

// frame is a graph around one node, which reads the relay events and fills results.
const frame = `
CREATE SCHEMA event (id I64, k I64, at DATETIME);
CREATE SCHEMA key (k I64);
CREATE SCHEMA result (id I64, k I64);
CREATE WIRE JSON SCHEMA event MODE STRICT (id INTEGER, k INTEGER, at STRING);
CREATE WIRE JSON SCHEMA result MODE STRICT (id INTEGER, k INTEGER);
CREATE CODEC event FROM WIRE JSON SCHEMA event TO SCHEMA event ENCODE at AS RFC3339;
CREATE CODEC result FROM WIRE JSON SCHEMA result TO SCHEMA result;
CREATE BRANCH by_k SCHEMA key TTL %s;
CREATE RELAY events SCHEMA event BRANCHED BY by_k;
CREATE RELAY between SCHEMA event BRANCHED BY by_k WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE RELAY results SCHEMA result BRANCHED BY by_k;
CREATE VHOST here localhost;
CREATE ENDPOINT events ON here PATH '/' TYPE HTTP;
CREATE CLIENT broker TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'};
CREATE INGESTOR events FROM ENDPOINT events MODE %s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING event TIMESTAMP AT at
  TO events INHERIT ALL BRANCHED BY by_k SET k = input.k FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE EMITTER results FROM results TO NATS broker SUBJECT s MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s
  ENCODE USING result INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
%s`

const (
	flushed  = " FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"
	summed   = " BRANCHED BY by_k TO results SET id = sum(input.id), k = branch.k ON MESSAGE ERROR LOG;"
	oddState = "CREATE JUNCTION odd FROM events WHERE id % 2 = 1 BRANCHED BY by_k TO between INHERIT ALL" + flushed
)

// Records come at whole seconds and spans end between them, so that no result hangs on the microseconds of a flush.
var timedNodes = map[string]string{
	"aligned windows": "CREATE WINDOW PROCESSOR n FROM events WIDTH 4s DURATION STEP 2s DURATION ALIGNED OFFSET 500ms LATENESS 1s" + summed,
	"windows":         "CREATE WINDOW PROCESSOR n FROM events WIDTH 3500ms DURATION STEP 3500ms DURATION" + summed,
	"counted windows": "CREATE WINDOW PROCESSOR n FROM events WIDTH 2 MESSAGES STEP 2 MESSAGES" + summed,
	"chained windows": "CREATE WINDOW PROCESSOR m FROM events WIDTH 2s DURATION STEP 2s DURATION ALIGNED OFFSET 500ms BRANCHED BY by_k " +
		"TO between SET id = sum(input.id), k = branch.k, at = window_start() ON MESSAGE ERROR LOG;" +
		"CREATE WINDOW PROCESSOR n FROM between WIDTH 4s DURATION STEP 4s DURATION ALIGNED OFFSET 500ms" + summed,
	"deduplicator": "CREATE DEDUPLICATOR n FROM events DEDUPLICATE ON id % 2 MAX TIME 2500ms BRANCHED BY by_k TO results INHERIT id, k" + flushed,
	"reorderer": "CREATE REORDERER m FROM events BY -id MAX TIME 2500ms BRANCHED BY by_k TO between INHERIT ALL" + flushed +
		"CREATE WINDOW PROCESSOR n FROM between WIDTH 2 MESSAGES STEP 2 MESSAGES" + summed,
	"correlator": oddState + "CREATE CORRELATOR n LEFT FROM between RIGHT FROM events WHERE right.id % 2 = 0 CORRELATE WHERE left.k = right.k " +
		"MATCH EARLIEST MAX TIME 2500ms ON CORRELATION TIMEOUT DROP, DROP BRANCHED BY by_k TO results SET id = left.id * 100 + right.id, k = left.k" + flushed,
	"materialized state": oddState + "CREATE JUNCTION n FROM events WHERE id % 2 = 0 BRANCHED BY by_k USING MATERIALIZED STATE between REQUIRED SKIP " +
		"TO results SET id = input.id * 100 + relay_state.between.id, k = input.k" + flushed,
}

// timed is a record with the time at which it arrived.
type timed struct {
	arrived time.Duration
	payload []byte
}

// began is where the clock of a synctest bubble starts.
var began = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

func drawRecords(t *rapid.T) (records []timed) {
	var now time.Duration
	for id := range rapid.IntRange(1, 25).Draw(t, "records") {
		at := now + time.Duration(rapid.SampledFrom([]int{0, 0, 1, 1, 1, 2, 3, 9, -1, -4}).Draw(t, "step"))*time.Second
		if id == 0 {
			at = 0
		}
		now = max(now, at)
		payload := fmt.Appendf(nil, `{"id":%d,"k":%d,"at":%q}`, id, rapid.IntRange(0, 1).Draw(t, "k"), began.Add(at).Format(time.RFC3339))
		records = append(records, timed{now, payload})
	}
	return records
}

// seen is what has left a graph, and the codes of its failures.
type seen struct {
	mu        sync.Mutex
	lines     []string
	admission connector.Admission
	ready     chan struct{}
}

func (s *seen) add(line string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lines = append(s.lines, line)
}

func (s *seen) sorted() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Sorted(slices.Values(s.lines))
}

func (s *seen) Report(event report.Event) {
	for range event.Rows {
		s.add(event.Code)
	}
}

func (s *seen) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	clear(outcomes)
	for _, message := range messages {
		s.add(string(message.Payload))
	}
}

func (s *seen) Run(ctx context.Context, admission connector.Admission) error {
	s.admission = admission
	close(s.ready)
	<-ctx.Done()
	return nil
}

func (s *seen) Ready() <-chan struct{}                              { return s.ready }
func (s *seen) Close(context.Context) error                         { return nil }
func (s *seen) Prepare(*revision.ExecutionRevision) (func(), error) { return func() {}, nil }
func (s *seen) Replace(string, *revision.ExecutionRevision)         {}

// afterwards is the time for which both runs go on behind the last record.
const afterwards = 20 * time.Second

// live gives each record to the host of a server at its time.
func live(t *testing.T, plan *Plan, records []timed) (lines []string) {
	synctest.Test(t, func(t *testing.T) {
		families, err := metric.New(prometheus.NewRegistry())
		require.NoError(t, err)
		s := &seen{ready: make(chan struct{})}
		host := execution.NewHost(execution.Config{Endpoints: s, Reporter: s, Metrics: families, DrainTimeout: time.Second, Connectors: connector.Registry{
			"ENDPOINT": {OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) { return s, nil }},
			"NATS":     {OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return s, nil }},
		}})
		defer host.Close(context.Background())
		_, err = host.Prepare(t.Context(), plan.Revision, &revision.ExecutionDelta{Change: &revision.Install{}})
		require.NoError(t, err)
		require.NoError(t, host.Activate(t.Context(), plan.Revision.Domain))
		for _, r := range records {
			<-time.After(max(time.Millisecond, time.Until(began.Add(r.arrived))))
			_, err := s.admission.Admit(t.Context(), connector.Payloads{Records: [][]byte{r.payload}, Arrived: time.Now().UnixNano()})
			require.NoError(t, err)
		}
		<-time.After(afterwards)
		lines = s.sorted()
	})
	return lines
}

// replayed feeds the records in pieces of a size.
func replayed(t require.TestingT, plan *Plan, records []timed, size int) []string {
	ctx, s := context.Background(), &seen{}
	replay, err := execution.NewReplay(ctx, plan.Revision, execution.ReplayConfig{Report: s.Report, Emitters: map[string]func([]connector.Message) error{
		"results": func(messages []connector.Message) error { s.Publish(ctx, messages, nil); return nil },
	}})
	require.NoError(t, err)
	defer replay.Close()
	left := records
	cut := func() (datafile.Piece, error) {
		var payloads [][]byte
		for ; len(left) > 0 && len(payloads) < size; left = left[1:] {
			payloads = append(payloads, left[0].payload)
		}
		return datafile.Records(payloads, nil)()
	}
	require.NoError(t, replay.Play(ctx, []execution.Feed{plan.Entries("")[0].Feed(cut, func(err error) { s.add(err.Error()) })}))
	require.NoError(t, replay.Advance(ctx, began.Add(records[len(records)-1].arrived+afterwards).UnixNano()))
	return s.sorted()
}

func planOf(t require.TestingT, text string) *Plan {
	graph, findings := Load(text, "", check.Options{})
	require.Empty(t, findings)
	plan, err := graph.Plan(Selection{Inputs: []string{""}})
	require.NoError(t, err)
	return plan
}

// A replay gives what the host of a server gives when each record comes at its time, however the file is cut.
func TestAReplayGivesWhatALiveRunGives(t *testing.T) {
	var plans []*Plan
	var names []string
	for name, node := range timedNodes {
		for _, setting := range [][2]string{{"1h", "NO_ACK SEQUENTIAL"}, {"7250ms", "NO_ACK SEQUENTIAL"}, {"1h", "ACK PARALLEL MAX 100 ACK TIMEOUT 1m"}} {
			if setting[0] == "1h" || !strings.Contains(name, "chained") { // when such windows close is a matter of barriers
				plans, names = append(plans, planOf(t, fmt.Sprintf(frame, setting[0], setting[1], node))), append(names, fmt.Sprint(name, setting))
			}
		}
	}
	order := slices.Sorted(slices.Values(names))
	rapid.Check(t, func(r *rapid.T) {
		plan, records := plans[slices.Index(names, rapid.SampledFrom(order).Draw(r, "graph"))], drawRecords(r)
		require.Equal(r, live(t, plan, records), replayed(r, plan, records, rapid.IntRange(1, 30).Draw(r, "size")))
	})
}
