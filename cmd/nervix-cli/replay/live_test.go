package replay

import (
	"context"
	"fmt"
	"maps"
	"math"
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
	"nervix/cmd/nervix-cli/script"
	"nervix/controlplane/check"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
	"nervix/runtime/execution"
	"nervix/runtime/execution/offline"
	"nervix/runtime/pause"
	"nervix/runtime/report"
	"nervix/tools/harness/effort"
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
CREATE BRANCH by_k SCHEMA key TTL %[1]s;
CREATE RELAY events SCHEMA event BRANCHED BY by_k CAPACITY 100;
CREATE RELAY between SCHEMA event BRANCHED BY by_k WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE RELAY results SCHEMA result BRANCHED BY by_k;
CREATE VHOST here localhost;
CREATE ENDPOINT events ON here PATH '/' TYPE HTTP;
CREATE CLIENT broker TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'};
CREATE ENDPOINT others ON here PATH '/others' TYPE HTTP;
CREATE INGESTOR events FROM ENDPOINT events MODE %[2]s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING event TIMESTAMP AT at %[3]s
  TO events INHERIT ALL BRANCHED BY by_k SET k = input.k %[4]s ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE INGESTOR others FROM ENDPOINT others MODE %[2]s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING event TIMESTAMP AT at %[3]s
  TO events INHERIT ALL BRANCHED BY by_k SET k = input.k %[4]s ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE EMITTER results FROM results TO NATS broker SUBJECT s MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s
  ENCODE USING result INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
%[5]s`

// setting fills the gaps of the frame.
type setting struct{ ttl, mode, filter, flush string }

var settings = map[string]setting{
	"plain":      {"1h", unacknowledged, "", "FLUSH IMMEDIATE"},
	"TTL":        {"7250ms", unacknowledged, "", "FLUSH IMMEDIATE"},
	"ACK":        {"1h", acknowledged, "", "FLUSH IMMEDIATE"},
	"ACK, TTL":   {"7250ms", acknowledged, "", "FLUSH IMMEDIATE"},
	"LRU":        {"1h MAX INSTANCES 1 EVICT LRU", unacknowledged, "", "FLUSH IMMEDIATE"},
	"filter":     {"1h", unacknowledged, "FILTER WHERE input.id % 3 != 1", "FLUSH IMMEDIATE"},
	"flush":      {"1h", unacknowledged, "", "FLUSH EACH 1370ms MAX BATCH SIZE 1MiB"},
	"flush, TTL": {"7250ms", unacknowledged, "", "FLUSH EACH 1370ms MAX BATCH SIZE 1MiB"},
}

func graphOf(node string, s setting) string {
	return fmt.Sprintf(frame, s.ttl, s.mode, s.filter, s.flush, node)
}

const (
	unacknowledged = "NO_ACK SEQUENTIAL"
	acknowledged   = "ACK PARALLEL MAX 100 ACK TIMEOUT 1m"
	// stamped shows the second in which a row has passed.
	stamped    = " BRANCHED BY by_k TO results SET id = input.id * 1000 + to_epoch(now()) % 1000, k = input.k" + flushed
	flushed    = " FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"
	summed     = " BRANCHED BY by_k TO results SET id = sum(input.id), k = branch.k ON MESSAGE ERROR LOG;"
	neverState = "CREATE RELAY never SCHEMA event BRANCHED BY by_k WITH MATERIALIZED STATE LAST BY TIMESTAMP;" +
		"CREATE JUNCTION l FROM events WHERE id % 2 = 0 BRANCHED BY by_k USING MATERIALIZED STATE never REQUIRED WAIT TO between INHERIT ALL" + flushed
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
	"waiting for state": oddState + "CREATE JUNCTION n FROM events WHERE id % 2 = 0 BRANCHED BY by_k USING MATERIALIZED STATE between REQUIRED WAIT " +
		"TO results SET id = input.id * 100 + relay_state.between.id, k = input.k" + flushed,
	"windows behind waiting rows": neverState + oddState +
		"CREATE WINDOW PROCESSOR n FROM between WIDTH 4s DURATION STEP 4s DURATION ALIGNED OFFSET 500ms" + summed,
	"generator": oddState + "CREATE GENERATOR n USING MATERIALIZED STATE between EACH 3110ms BRANCHED BY by_k " +
		"TO results SET id = relay_state.between.id, k = branch.k" + flushed,
	"reingestor": "CREATE RELAY all SCHEMA event UNBRANCHED; CREATE REINGESTOR l FROM events TO all INHERIT ALL UNBRANCHED" + flushed +
		"CREATE REINGESTOR m FROM all TO between INHERIT ALL BRANCHED BY by_k SET k = input.id % 2" + flushed +
		"CREATE WINDOW PROCESSOR n FROM between WIDTH 4s DURATION STEP 4s DURATION ALIGNED OFFSET 500ms" + summed,
	"junction": "CREATE JUNCTION n FROM events BRANCHED BY by_k TO results INHERIT id, k FLUSH EACH 8600ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG;",
	"flushing": "CREATE JUNCTION m FROM events BRANCHED BY by_k TO between INHERIT ALL FLUSH EACH 2110ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG;" +
		"CREATE JUNCTION n FROM between" + stamped,
	"collecting": "CREATE JUNCTION n FROM events COLLECT FOR 2110ms" + stamped,
	"error route": "CREATE JUNCTION m FROM events BRANCHED BY by_k TO results SET id = 100 / (input.id % 2), k = input.k FLUSH IMMEDIATE " +
		"ON MESSAGE ERROR SEND TO between SET id = input.id, k = input.k, at = input.at;" +
		"CREATE WINDOW PROCESSOR n FROM between WIDTH 4s DURATION STEP 4s DURATION ALIGNED OFFSET 500ms" + summed,
}

// timed is a record with the time at which it arrived.
type timed struct {
	arrived  time.Duration
	payload  []byte
	ingestor string
}

var ingestors = []string{"events", "others"}

// began is where the clock of a synctest bubble starts.
var began = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

func recordAt(id, k int, at time.Time) []byte {
	return fmt.Appendf(nil, `{"id":%d,"k":%d,"at":%q}`, id, k, at.Format(time.RFC3339Nano))
}

// drawRecords gives the records of one or two files. A file changes only when time passes, so that no tie decides.
func drawRecords(t *rapid.T) (records []timed) {
	var now time.Duration
	count, files, ingestor := rapid.IntRange(1, 25).Draw(t, "records"), rapid.IntRange(1, 2).Draw(t, "files"), ingestors[0]
	future := rapid.IntRange(1, 50).Draw(t, "future")
	for id := range count {
		at := now + time.Duration(rapid.SampledFrom([]int{0, 0, 1, 1, 1, 2, 3, 9, -1, -4}).Draw(t, "step"))*time.Second
		switch {
		case id == 0:
			at = 0
		case id == future && id < count-1 && files == 1:
			records = append(records, timed{now, recordAt(id, 0, began.AddDate(1, 0, 0)), ingestor})
			continue
		case at > now:
			ingestor = rapid.SampledFrom(ingestors[:files]).Draw(t, "file")
		}
		now = max(now, at)
		records = append(records, timed{now, recordAt(id, rapid.IntRange(0, 1).Draw(t, "k"), began.Add(at)), ingestor})
	}
	return records
}

// seen is what has left a graph, and the codes of its failures.
type seen struct {
	mu    sync.Mutex
	lines []string
}

// source hands out the admission of an ingestor.
type source struct {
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

// untilAsked hears what a replay tells before it is asked: not of the waiting rows that end with their branch.
type untilAsked struct{ *seen }

func (u untilAsked) Report(event report.Event) {
	if event.Kind != report.RowLoss || event.Code != string(failure.CodeBranchEvicted) {
		u.seen.Report(event)
	}
}

func (s *seen) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	clear(outcomes)
	for _, message := range messages {
		s.add(string(message.Payload))
	}
}

func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	s.admission = admission
	close(s.ready)
	<-ctx.Done()
	return nil
}

func (s *source) Close(context.Context) error                       { return nil }
func (s *source) Ready() <-chan struct{}                            { return s.ready }
func (s *seen) Close(context.Context) error                         { return nil }
func (s *seen) Prepare(*revision.ExecutionRevision) (func(), error) { return func() {}, nil }
func (s *seen) Replace(string, *revision.ExecutionRevision)         {}

// afterwards is the time for which both runs go on behind the last record.
const afterwards = 20050 * time.Millisecond

// live gives each record to the host of a server at its time.
func live(t *testing.T, plan *Plan, records []timed) (lines []string) {
	synctest.Test(t, func(t *testing.T) {
		families, err := metric.New(prometheus.NewRegistry())
		require.NoError(t, err)
		s, sources := &seen{}, map[string]*source{}
		for _, name := range ingestors {
			sources[name] = &source{ready: make(chan struct{})}
		}
		host := execution.NewHost(execution.Config{Endpoints: s, Reporter: untilAsked{s}, Metrics: families, DrainTimeout: time.Second, Connectors: connector.Registry{
			"ENDPOINT": {OpenSource: func(_ context.Context, c connector.SourceConfig) (connector.Source, error) {
				return sources[c.Ingestor], nil
			}},
			"NATS": {OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return s, nil }},
		}})
		defer host.Close(context.Background())
		_, err = host.Prepare(t.Context(), pause.Alone, plan.Revision, &revision.ExecutionDelta{Change: &revision.Install{}})
		require.NoError(t, err)
		require.NoError(t, host.Activate(t.Context(), plan.Revision.Domain))
		for _, r := range records {
			<-time.After(max(time.Millisecond, time.Until(began.Add(r.arrived))))
			_, err := sources[r.ingestor].admission.Admit(t.Context(), connector.Payloads{Records: [][]byte{r.payload}, Arrived: time.Now().UnixNano()})
			require.NoError(t, err)
		}
		<-time.After(time.Until(began.Add(records[len(records)-1].arrived + afterwards)))
		lines = s.sorted()
	})
	return lines
}

// played feeds the records in pieces of a size.
func played(ctx context.Context, t require.TestingT, plan *Plan, records []timed, size int) (*offline.Replay, *seen) {
	s := &seen{}
	replay, err := offline.NewReplay(ctx, plan.Revision, offline.Config{Report: s.Report, Emitters: map[string]func([]connector.Message) error{
		"results": func(messages []connector.Message) error { s.Publish(ctx, messages, nil); return nil },
	}})
	require.NoError(t, err)
	var feeds []offline.Feed
	for _, name := range ingestors {
		left := slices.DeleteFunc(slices.Clone(records), func(r timed) bool { return r.ingestor != name })
		cut := func() (datafile.Piece, error) {
			var payloads [][]byte
			for ; len(left) > 0 && len(payloads) < size; left = left[1:] {
				payloads = append(payloads, left[0].payload)
			}
			return file.Records(payloads, nil)()
		}
		feeds = append(feeds, plan.Entries("ingestor:" + name)[0].Feed(cut, func(err error) { s.add(err.Error()) }))
	}
	require.NoError(t, replay.Play(ctx, feeds))
	return replay, s
}

func replayed(t require.TestingT, plan *Plan, records []timed, size int) []string {
	replay, s := played(context.Background(), t, plan, records, size)
	defer replay.Close()
	require.NoError(t, replay.Advance(context.Background(), began.Add(records[len(records)-1].arrived+afterwards).UnixNano()))
	return s.sorted()
}

func planOf(t require.TestingT, text string) *Plan {
	graph, findings := Load(script.Files{{Text: text}}, check.Options{})
	require.Empty(t, findings)
	plan, err := graph.Plan(Selection{Inputs: []string{"ingestor:events", "ingestor:others"}})
	require.NoError(t, err)
	return plan
}

// racing reports whether the rows of one flush come to a node on two ways, so that scheduling decides a live result.
func racing(node string, s setting) bool {
	return strings.Contains(node, oddState) && s.flush != "FLUSH IMMEDIATE"
}

// behindAHiddenTime has a row that is late only by the time of the row before it, which the filter of the ingestor drops.
func behindAHiddenTime() (records []timed) {
	for id, at := range []time.Duration{0, 9, 4, 9, 10} {
		arrived := max(at, min(time.Duration(id), 1)*9) * time.Second
		records = append(records, timed{arrived, recordAt(id, 0, began.Add(at*time.Second)), ingestors[0]})
	}
	return records
}

// A replay gives what the host of a server gives when each record comes at its time, however the file is cut.
// The seeds are fixed: live records are a millisecond apart, which some sums of spans can tell.
func TestAReplayGivesWhatALiveRunGives(t *testing.T) {
	seed := 0
	for _, node := range slices.Sorted(maps.Keys(timedNodes)) {
		for _, name := range effort.Sample(2, slices.Sorted(maps.Keys(settings))) {
			if racing(timedNodes[node], settings[name]) {
				continue
			}
			files := [][]timed{behindAHiddenTime()}
			for range effort.Times(1, 4) {
				files, seed = append(files, rapid.Custom(drawRecords).Example(seed)), seed+1
			}
			t.Run(node+", "+name, func(t *testing.T) {
				plan := planOf(t, graphOf(timedNodes[node], settings[name]))
				for i, records := range files {
					want := live(t, plan, records)
					for _, size := range []int{1 + i, len(records)} {
						require.Equal(t, want, replayed(t, plan, records, size), "pieces of %d of %s", size, records)
					}
				}
			})
		}
	}
}

// finished plays a record for each time, all of one branch, and ends the input.
func finished(t *testing.T, graph string, times ...time.Time) ([]string, []offline.Leftover) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var records []timed
	for id, at := range times {
		records = append(records, timed{payload: recordAt(id, 0, at.UTC()), ingestor: ingestors[0]})
	}
	replay, s := played(ctx, t, planOf(t, graph), records, len(records))
	defer replay.Close()
	left, err := replay.Finish(ctx)
	require.NoError(t, err)
	return s.sorted(), left
}

func TestAReplayEndsAtBothEndsOfTime(t *testing.T) {
	for _, first := range []time.Time{time.Unix(0, math.MinInt64), time.Unix(0, math.MaxInt64).Add(-time.Second)} {
		for name, node := range timedNodes {
			for _, s := range []string{"plain", "flush"} {
				last := first.Add(time.Second)
				lines, _ := finished(t, graphOf(node, settings[s]), first, first, last, last)
				if name == "junction" || name == "flushing" || name == "collecting" {
					require.Len(t, lines, 4, "no row stays in a buffer: %s, %s", name, s)
				}
			}
		}
	}
}

func TestWindowsCloseAtTheEndBehindRowsThatStay(t *testing.T) {
	const pairs = "CREATE WINDOW PROCESSOR l FROM events WIDTH 2 MESSAGES STEP 2 MESSAGES BRANCHED BY by_k " +
		"TO between SET id = sum(input.id), k = branch.k, at = max(input.at) ON MESSAGE ERROR LOG;"
	const closing = "CREATE WINDOW PROCESSOR n FROM between WIDTH 4s DURATION STEP 4s DURATION ALIGNED BRANCHED BY by_k " +
		"TO results SET id = sum(input.id), k = time_diff(now(), window_start(), '1h') ON MESSAGE ERROR LOG;"
	for _, node := range []string{neverState + oddState, pairs} {
		lines, left := finished(t, graphOf(node+closing, settings["plain"]), began, began, began)
		require.Equal(t, []string{`{"id":1,"k":0}`}, lines, "the window closes within its hour")
		require.Len(t, left, 1)
		require.Equal(t, "l", left[0].Node.Name)
	}
}

func TestRowsThatEndWithTheirBranchAreReported(t *testing.T) {
	for _, s := range []string{"TTL", "ACK, TTL"} {
		lines, _ := finished(t, graphOf(timedNodes["junction"], settings[s]), began, began.Add(20*time.Second))
		require.Equal(t, []string{"branch_evicted", `{"id":1,"k":0}`}, lines)
	}
}

// A source whose times stand still is idle, and its watermark follows the clock.
func TestAnotherTimeOfArrivalMakesRowsLateHoweverTheFileIsCut(t *testing.T) {
	text := strings.NewReplacer("at DATETIME", "at DATETIME, came DATETIME", "at STRING", "at STRING, came STRING", "at AS RFC3339", "at AS RFC3339, came AS RFC3339").
		Replace(graphOf(timedNodes["aligned windows"], settings["plain"]))
	graph, findings := Load(script.Files{{Text: text}}, check.Options{})
	require.Empty(t, findings)
	plan, err := graph.Plan(Selection{Inputs: []string{"ingestor:events", "ingestor:others"}, Time: "came"})
	require.NoError(t, err)
	var records []timed
	for id, arrived := range []time.Duration{0, 9 * time.Second} {
		payload := fmt.Appendf(nil, `{"came":%q,%s`, began.Add(arrived).Format(time.RFC3339), recordAt(id, 0, began)[1:])
		records = append(records, timed{arrived, payload, ingestors[0]})
	}
	want := live(t, plan, records)
	require.Contains(t, want, "late_row")
	require.Equal(t, want, replayed(t, plan, records, 2))
}
