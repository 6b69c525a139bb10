package frontend_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/controlplane/session/sessiontest"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

const (
	sequential = " MODE ACK SEQUENTIAL ACK TIMEOUT 1m RETRY POLICY BACKOFF 1ms MAX 1ms "
	programs   = `BEGIN; CREATE SCHEMA s (n I64); CREATE SCHEMA note (n I64, why STRING);
CREATE RELAY r SCHEMA s UNBRANCHED; CREATE RELAY bad SCHEMA note UNBRANCHED;
CREATE INGESTOR entry FROM CLIENT SCHEMA s TO r INHERIT ALL UNBRANCHED;
CREATE EMITTER taken FROM r TO CLIENT SCHEMA s` + sequential + `INHERIT ALL BATCH MAX MESSAGES 4 MAX SIZE 1KiB
  ON MESSAGE ERROR SEND TO bad SET n = input.n, why = error.message;
CREATE EMITTER letters FROM bad TO CLIENT SCHEMA note INHERIT ALL BATCH MAX MESSAGES 4 MAX SIZE 1MiB;
COMMIT;`
)

func withPrograms(t *testing.T, texts ...string) (*sessiontest.Server, *client.Client) {
	server := start(t)
	c := connect(t, server)
	for _, text := range append([]string{"CREATE DOMAIN d;", programs, "START;"}, texts...) {
		must(t, c, text)
	}
	return server, c
}

func producerOf(t *testing.T, c *client.Client, ingestor string) *client.Producer {
	t.Helper()
	p, err := c.Producer(t.Context(), ingestor, client.ProducerOptions{})
	require.NoError(t, err)
	return p
}

func consumerOf(t *testing.T, c *client.Client, emitter string) *client.Consumer {
	t.Helper()
	consumer, err := c.Consumer(t.Context(), emitter, client.ConsumerOptions{})
	require.NoError(t, err)
	return consumer
}

func recordOf(t *testing.T, p *client.Producer, rows string) arrow.RecordBatch {
	record, _, err := array.RecordFromJSON(memory.DefaultAllocator, p.Schema(), strings.NewReader(rows))
	require.NoError(t, err)
	return record
}

func submit(t *testing.T, p *client.Producer, rows string) *client.Pending {
	t.Helper()
	pending, err := p.Submit(t.Context(), recordOf(t, p, rows))
	require.NoError(t, err)
	return pending
}

// takes requires the first column of the next batch.
func takes(t *testing.T, c *client.Consumer, want string) *client.Batch {
	t.Helper()
	batch, err := c.Next(t.Context())
	require.NoError(t, err)
	require.Equal(t, want, batch.Record.Column(0).String())
	return batch
}

func requireOutcome(t *testing.T, want wire.BatchOutcome, code failure.Code, err error) {
	t.Helper()
	outcome, is := errors.AsType[*client.BatchError](err)
	require.True(t, is, "%v", err)
	require.Equal(t, want, outcome.Outcome)
	require.ErrorIs(t, err, code)
}

func describes(t *testing.T, c *client.Client, step, line string) bool {
	return strings.Contains(strings.Join(must(t, c, "DESCRIBE "+step+";").Lines, "\n"), line)
}

func TestABatchIsCompletedByItsConsumers(t *testing.T) {
	_, c := withPrograms(t)
	p := producerOf(t, c, "entry")
	require.Equal(t, []wire.HandleField{{Name: "n", Type: "I64"}}, p.Terms().Fields)
	pending := submit(t, p, `[{"n":1},{"n":2},{"n":3},{"n":4},{"n":5}]`)
	require.True(t, describes(t, c, "EMITTER taken", "consumers: no consumer"))

	killed := consumerOf(t, c, "taken")
	lost := takes(t, killed, "[1 2 3 4]")
	killed.Close(t.Context())
	require.ErrorIs(t, lost.Ack(t.Context()), failure.CodeStaleAttempt)
	consumer := consumerOf(t, c, "taken")
	again := takes(t, consumer, "[1 2 3 4]")
	require.Equal(t, []any{lost.ID, 2, "r"}, []any{again.ID, again.Tries, again.Relay})
	require.NoError(t, again.Ack(t.Context()))
	require.NoError(t, takes(t, consumer, "[5]").Reject(t.Context(), "odd"))
	letter := takes(t, consumerOf(t, c, "letters"), "[5]")
	require.Contains(t, letter.Record.Column(1).String(), "rejected the record: odd")

	over, cancel := context.WithCancel(t.Context())
	cancel()
	requireOutcome(t, wire.BatchOutcomeUnknown, failure.CodeBatchUnknown, pending.Wait(over))
	require.NoError(t, letter.Ack(t.Context()))
	require.NoError(t, pending.Wait(t.Context()))
	requireOutcome(t, wire.BatchOutcomeNotAdmitted, failure.CodeFieldsDiffer, p.Send(t.Context(), letter.Record))
}

func TestANameThatIsNoTextGetsItsRefusal(t *testing.T) {
	_, c := withPrograms(t)
	p := producerOf(t, c, "entry")
	column := recordOf(t, p, `[{"n":1}]`).Column(0)
	record := array.NewRecordBatch(arrow.NewSchema([]arrow.Field{{Name: "\xff", Type: column.DataType()}}, nil), []arrow.Array{column}, 1)
	requireOutcome(t, wire.BatchOutcomeNotAdmitted, failure.CodeFieldsDiffer, p.Send(t.Context(), record))
}

func TestChangesUnderLoadLoseAndReorderNothing(t *testing.T) {
	_, c := withPrograms(t)
	p, consumer := producerOf(t, c, "entry"), consumerOf(t, c, "taken")
	var stop atomic.Bool
	produced, consumed := make(chan []*client.Pending), make(chan []int64)
	moving := make(chan struct{})
	go func() {
		var all []*client.Pending
		for !stop.Load() {
			all = append(all, submit(t, p, fmt.Sprintf(`[{"n":%d},{"n":%d}]`, 2*len(all), 2*len(all)+1)))
		}
		produced <- all
	}()
	go func() {
		var all []int64
		for batch, err := range consumer.Batches(t.Context()) {
			if err == nil {
				all = append(all, batch.Record.Column(0).(*array.Int64).Int64Values()...)
				_ = batch.Ack(t.Context()) // a lost one shows as a repeat
			}
			select {
			case moving <- struct{}{}:
			default:
			}
		}
		consumed <- all
	}()
	for _, change := range []string{
		"ALTER INGESTOR entry SET FILTER WHERE n >= 0;", "ALTER EMITTER taken SET FLUSH EACH 1ms MAX BATCH SIZE 1MiB;",
		"ALTER SCHEMA note ADD FIELD more I64 OPTIONAL;", "ALTER INGESTOR entry DROP FILTER WHERE;", "BEGIN; STOP; START; COMMIT;",
	} {
		<-moving
		must(t, c, change)
	}
	<-moving
	stop.Store(true)
	all := <-produced
	for _, pending := range all {
		require.NoError(t, pending.Wait(t.Context()))
	}
	consumer.Close(t.Context())
	rows := <-consumed
	require.Len(t, rows, 2*len(all))
	for i, n := range rows {
		require.EqualValues(t, i, n)
	}
}

func TestAnotherContractEndsHandles(t *testing.T) {
	_, c := withPrograms(t)
	p, consumer := producerOf(t, c, "entry"), consumerOf(t, c, "taken")
	numbers := []uint64{p.Terms().Handle, consumer.Terms().Handle}
	must(t, c, "ALTER INGESTOR entry SET FILTER WHERE n > 0;")
	must(t, c, "ALTER EMITTER taken SET FLUSH EACH 1ms MAX BATCH SIZE 1MiB;")
	pending := submit(t, p, `[{"n":0},{"n":1}]`)
	require.NoError(t, takes(t, consumer, "[1]").Ack(t.Context()))
	require.NoError(t, pending.Wait(t.Context()))
	require.Equal(t, numbers, []uint64{p.Terms().Handle, consumer.Terms().Handle}, "they were not opened again")

	// FORCE passes what is not settled to the next emitter.
	pending = submit(t, p, `[{"n":2}]`)
	takes(t, consumer, "[2]")
	must(t, c, "ALTER EMITTER taken SET MODE ACK PARALLEL MAX 2 ACK TIMEOUT 1m RETRY POLICY BACKOFF 1s MAX 1s FORCE;")
	_, err := consumer.Next(t.Context())
	require.ErrorContains(t, err, "has ended: ContractChanged")
	require.NoError(t, takes(t, consumerOf(t, c, "taken"), "[2]").Ack(t.Context()))
	require.NoError(t, pending.Wait(t.Context()))

	stopped := producerOf(t, c, "entry")
	must(t, c, "STOP;")
	_, err = c.Producer(t.Context(), "entry", client.ProducerOptions{})
	require.ErrorIs(t, err, failure.CodeDomainNotRunning)
	must(t, c, "ALTER INGESTOR entry SET FROM CLIENT SCHEMA s"+sequential+";")
	must(t, c, "START;")
	requireOutcome(t, wire.BatchOutcomeNotAdmitted, failure.CodeContractChanged, stopped.Send(t.Context(), recordOf(t, p, `[{"n":3}]`)))

	p = producerOf(t, c, "entry")
	must(t, c, "ALTER INGESTOR entry REPLACE ROUTE TO r INHERIT ALL WHERE n > 9 UNBRANCHED;")
	require.ErrorContains(t, p.Send(t.Context(), recordOf(t, p, `[{"n":3}]`)), "has ended: ContractChanged")
}

func TestALostSessionLeavesOutcomesUnknownAndTheProducerGoesOn(t *testing.T) {
	server, admin := withPrograms(t)
	dialled := make(chan net.Conn, 8)
	c, err := client.Dial(t.Context(), client.Config{
		Address: server.Address, User: "admin", Password: "pw", Domain: "d",
		Dial: func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := server.Dial(ctx, address)
			dialled <- conn
			return conn, err
		},
	})
	require.NoError(t, err)
	defer c.Close(t.Context())
	<-dialled
	p, consumer := producerOf(t, c, "entry"), consumerOf(t, admin, "taken")
	pending := submit(t, p, `[{"n":1}]`)
	entered := takes(t, consumer, "[1]")
	require.NoError(t, (<-dialled).Close())
	requireOutcome(t, wire.BatchOutcomeUnknown, failure.CodeBatchUnknown, pending.Wait(t.Context()))
	require.NoError(t, entered.Ack(t.Context()))
	pending = submit(t, p, `[{"n":2}]`)
	require.NoError(t, takes(t, consumer, "[2]").Ack(t.Context()))
	require.NoError(t, pending.Wait(t.Context()))
}

func TestHandlesNeedTheRightToChange(t *testing.T) {
	server, admin := withPrograms(t, "CREATE USER ann WITH PASSWORD 'p';", "GRANT READ ON DOMAIN d TO ann;")
	ann := login(t, server, "ann", "p")
	_, err := ann.Consumer(t.Context(), "taken", client.ConsumerOptions{})
	require.ErrorIs(t, err, failure.CodePermissionDenied)
	must(t, admin, "GRANT CHANGE ON DOMAIN d TO ann;")
	_, err = ann.Producer(t.Context(), "taken", client.ProducerOptions{})
	require.ErrorIs(t, err, failure.CodeUnknownModel)
	p, consumer := producerOf(t, ann, "entry"), consumerOf(t, ann, "taken")
	pending := submit(t, p, `[{"n":1}]`)
	held := takes(t, consumer, "[1]")

	must(t, admin, "REVOKE CHANGE ON DOMAIN d FROM ann;")
	requireOutcome(t, wire.BatchOutcomeNotAdmitted, failure.CodePermissionDenied, p.Send(t.Context(), recordOf(t, p, `[{"n":2}]`)))
	requireOutcome(t, wire.BatchOutcomeUnknown, failure.CodePermissionDenied, pending.Wait(t.Context()))
	require.ErrorIs(t, held.Ack(t.Context()), failure.CodeStaleAttempt)
	_, err = consumer.Next(t.Context())
	require.ErrorIs(t, err, failure.CodePermissionDenied)
	require.NoError(t, takes(t, consumerOf(t, admin, "taken"), "[1]").Ack(t.Context()))
}

func TestBatchesAreCutByRelayBranchAndSize(t *testing.T) {
	_, c := withPrograms(t, `BEGIN; CREATE SCHEMA wide (n I64, text STRING, at DATETIME OPTIONAL); CREATE BRANCH b (odd BOOL) TTL 1h;
CREATE RELAY one SCHEMA wide BRANCHED BY b; CREATE RELAY two SCHEMA wide BRANCHED BY b;
CREATE INGESTOR both FROM CLIENT SCHEMA wide TIMESTAMP AT at
  TO one INHERIT ALL WHERE n < 10 BRANCHED BY b SET odd = input.n % 2 = 1 TO two INHERIT ALL WHERE n >= 10 BRANCHED BY b SET odd = false
  ON GENERAL ERROR SEND TO bad SET n = 0, why = error.payload;
CREATE EMITTER cut FROM one, two TO CLIENT SCHEMA wide INHERIT ALL BATCH MAX MESSAGES 4 MAX SIZE 2KiB FLUSH EACH 20ms MAX BATCH SIZE 1MiB
  ON MESSAGE ERROR IGNORE; COMMIT;`)
	p, consumer := producerOf(t, c, "both"), consumerOf(t, c, "cut")
	rows := `[{"n":99,"text":""}`
	for n, size := range map[int]int{1: 0, 2: 0, 10: 1000, 11: 1000, 12: 3000} {
		rows += fmt.Sprintf(`,{"n":%d,"text":%q,"at":1}`, n, strings.Repeat("x", size))
	}
	pending := submit(t, p, rows+"]")
	letter := takes(t, consumerOf(t, c, "letters"), "[0]")
	require.Equal(t, `{"n":99,"text":""}`, letter.Record.Column(1).ValueStr(0))
	require.NoError(t, letter.Ack(t.Context()))
	branches := map[string][]byte{}
	for range 4 {
		batch, err := consumer.Next(t.Context())
		require.NoError(t, err)
		branches[batch.Relay+batch.Record.Column(0).String()] = batch.Branch
		require.NoError(t, batch.Ack(t.Context()))
	}
	require.NoError(t, pending.Wait(t.Context()))
	odd, even := branches["one[1]"], branches["one[2]"]
	require.NotEqual(t, odd, even)
	require.Equal(t, map[string][]byte{"one[1]": odd, "one[2]": even, "two[10]": even, "two[11]": even}, branches)
}

func TestAnUnfitClientEmitterIsRefused(t *testing.T) {
	_, c := withPrograms(t)
	require.ErrorContains(t, run(t, c, "CREATE EMITTER e FROM r TO CLIENT SCHEMA note INHERIT ALL BATCH MAX MESSAGES 1 MAX SIZE 1KiB;").Err(), "why")
	require.ErrorIs(t, run(t, c, "CREATE EMITTER e FROM r TO CLIENT SCHEMA s BATCH MAX MESSAGES 1;").Err(), failure.ClassSyntax)
}
