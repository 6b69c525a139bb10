package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/command"
	"nervix/controlplane/planner"
	"nervix/generated/message"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/generated/statement"
	"nervix/runtime/connector"
)

const (
	kafka    = "CREATE CLIENT kafka TYPE KAFKA CONFIG {'bootstrap.servers' = 'localhost:1'};"
	consumer = `CREATE INGESTOR log FROM KAFKA kafka TOPIC t OFFSET BY DOMAIN MODE ACK PARALLEL MAX 100 BATCH TIMEOUT 1ms ACK TIMEOUT 1h
    RETRY POLICY BACKOFF 10ms MAX 1s ON QUIESCE SUSPEND DECODE USING json
    TO r1 INHERIT ALL BRANCHED BY by_k SET k = output.k FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`
)

// Node b has a source, a junction with a row that waits for state, a window that is open, and a sink that publishes.
func TestStepsThatStayNoticeNoOtherSchedule(t *testing.T) {
	simulate(t, 1, func(w *world) {
		waiting := strings.NewReplacer("SKIP", "WAIT", "TTL 1m", "TTL 1h")
		w.on("b", waiting.Replace(declarations+kafka+latest+relays("r1", "r2", "r3", "x1", "x2")+consumer+reader)+
			sums("r2", "WIDTH 2 MESSAGES STEP 2 MESSAGES", "r3")+emitter("r3")+junction("spare", "x1", "x2", immediate))
		w.must(ingestor("config", acknowledged, "json", "latest", immediate) + "START;")
		require.True(w, w.confirmed("b", "config", row("x", 100)))
		resume := w.stall()
		w.post("b", "log", row("x", 1), row("x", 2), row("x", 4))
		waits, _ := w.offer("b", "log", row("y", 1))
		elapse(time.Second)

		var starts, pauses atomic.Int64
		w.sourceStarts.Store(new(func(c connector.SourceConfig) {
			if c.Ingestor == "log" {
				starts.Add(1)
			}
		}))
		w.asked.Store(new(func(_ string, request agent.Request) {
			if request.Duty == message.DutyEngage {
				pauses.Add(1)
			}
		}))
		before, sinks := w.tasks(), w.refusedSinks.Load() // each sink that opens counts that down
		unnoticed := func(what string) {
			w.Helper()
			after := w.tasks()
			for _, step := range []string{"b log", "b reader", "b sums", "b sink"} {
				require.NotNil(w, after[step])
				require.Same(w, before[step], after[step], "%s after %s", step, what)
			}
			require.Equal(w, []int64{0, sinks}, []int64{starts.Load(), w.refusedSinks.Load()}, what)
			require.Equal(w, 1, after["b reader"].StateWaits()[0].Rows(), what)
		}

		replica := w.scheduled("sums").Replicas[0]
		w.elect(map[string]string{"a": "c", "c": "a"}[replica])
		elapse(time.Second)
		w.Cut("b", replica)
		w.post("b", "log", row("x", 8))
		elapse(failover)
		w.Heal("b", replica)
		elapse(failover)
		require.NotEqual(w, replica, w.scheduled("sums").Replicas[0])
		require.Zero(w, pauses.Load(), "another replica pauses nothing")
		unnoticed("another replica")

		require.Equal(w, "quiesce level: ENTITY_PAUSE", w.must(relocate("JUNCTION spare", "a"))[1])
		require.Positive(w, pauses.Load())
		unnoticed("a move beside them")
		w.must("CORDON NODE a; UNCORDON NODE a; CREATE PLACEMENT apart FROM reader TO sink SUGGEST SEPARATION;" + junction("more", "x1", "x2", immediate))
		unnoticed("changes of others")
		w.kill(replica)
		elapse(failover)
		w.start(replica)
		elapse(time.Second)
		unnoticed("the loss and the return of a node")

		resume()
		w.post("b", "log", row("x", 16))
		w.must(relocate("RELAY latest", "c") + relocate("RELAY r1", "a") + relocate("RELAY r2", "c"))
		unnoticed("the moves of their relays")
		require.True(w, w.confirmed("a", "config", row("y", 1000)))
		settled, _ := waits.Wait(w.Context(), time.Minute)
		require.True(w, settled)
		require.NoError(w, waits.Err(0))
		require.True(w, w.confirmed("b", "log", row("x", 32)) && w.confirmed("b", "log", row("y", 2)))
		elapse(time.Second)
		require.ElementsMatch(w, []string{row("x", 203), row("x", 212), row("x", 248), row("y", 2003)}, w.take())
		require.Zero(w, w.lost())
	})
}

func TestSourceGetsTheSameContractWhereverItStarts(t *testing.T) {
	simulate(t, 1, func(w *world) {
		var mu sync.Mutex
		var contracts [][]any
		w.sourceStarts.Store(new(func(c connector.SourceConfig) {
			mu.Lock()
			defer mu.Unlock()
			contracts = append(contracts, []any{c.Source, c.Delivery, c.Quiesce, c.Client, c.Framing, c.Headers, c.Offsets != nil})
		}))
		w.on("a", declarations+kafka+relays("r1")+consumer)
		w.must("START;" + replaced(strings.Replace(consumer, "INHERIT ALL", "INHERIT ALL WHERE input.v > 0", 1)) + relocate("INGESTOR log", "b"))
		w.kill("b")
		elapse(failover)
		mu.Lock()
		defer mu.Unlock()
		require.Contains(w, contracts[0], true, "it has the offsets of the domain")
		require.Equal(w, slices.Repeat(contracts[:1], 4), contracts, "at the start, after a swap, a move and a failover")
	})
}

func TestEveryKindOfStepFailsOver(t *testing.T) {
	for _, replicas := range sweep([]uint32{1, 0}) {
		t.Run(fmt.Sprint(replicas), func(t *testing.T) {
			simulateWith(t, 1, replicas, func(w *world) {
				w.must("CREATE RESOURCE files;")
				require.NoError(w, w.upload("files"))
				w.on("b", declarations+kafka+latest+relays("r1", "r2", "r3", "r4", "r5", "r6")+consumer+once+beats+
					sums("r2", "WIDTH 1 MESSAGES STEP 1 MESSAGES", "r3")+junction("pass", "r3", "r4", immediate)+
					"CREATE REINGESTOR again FROM r4 TO r5 INHERIT ALL BRANCHED BY by_k FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"+
					`CREATE INFERENCER guess FROM r5 USING RESOURCE files FILE 'scalars.onnx' INPUTS { 'x' DENSE TENSOR<F32>[BATCH] = v AS F32 }
					OUTPUT SCHEMA { 'y' DENSE TENSOR<F32>[BATCH] } BRANCHED BY by_k TO r6 SET k = branch.k, v = y AS I64 FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`+emitter("r6"))
				w.must("START;")
				copies := map[string][]string{}
				for step, stateful := range map[string]bool{"log": true, "once": true, "sums": true, "beats": false, "pass": false, "again": false, "guess": false, "sink": false} {
					copies[step] = w.scheduled(step).Replicas
					require.Equal(w, []any{"b", stateful && replicas > 0}, []any{w.owners(step), len(copies[step]) > 0}, step)
				}
				w.kill("b")
				elapse(failover)
				for step, heirs := range copies {
					if len(heirs) == 0 {
						heirs = []string{"a", "c"}
					}
					require.Contains(w, heirs, w.owners(step), step)
					_, runs := w.nodes[w.owners(step)].app.Domain("d").Snapshot().Inspect(planner.Identity(w.scheduled(step).Key))
					require.True(w, runs, step)
				}
				require.True(w, w.confirmed(w.owners("log"), "log", row("x", 1)))
				elapse(time.Second)
				require.Equal(w, []string{row("x", 2)}, w.take())
			})
		})
	}
}

// models gives every resource the small models of runtime/onnx.
type models struct{}

func (models) Directory(string, revision.ResourceVersion) (string, error) {
	return "../../runtime/onnx/testdata/scenarios", nil
}

// upload adds a version to a resource.
func (w *world) upload(name string) error {
	admin, _ := w.machine.View().User("admin")
	_, err := w.leader.commands.Execute(w.Context(), command.Request{
		Caller: command.Caller{Session: "upload", User: "admin", Credentials: admin.Revision}, Domain: "d", Reference: w.reference(),
		Item: command.Item{Statement: &statement.UploadResource{Name: name}}, Upload: &record.ResourceVersion{Root: make([]byte, 32), Files: 1},
	})
	return err
}
