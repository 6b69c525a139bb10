package frontend_test

import (
	"context"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// summing has a window, and an emitter that holds the batches of the producer until its consumer takes them.
const summing = `BEGIN; CREATE RELAY terms SCHEMA s UNBRANCHED; CREATE RELAY totals SCHEMA s UNBRANCHED;
CREATE INGESTOR logged FROM CLIENT SCHEMA s` + sequential + `ON QUIESCE SUSPEND TO terms INHERIT ALL UNBRANCHED TO r INHERIT ALL WHERE n = 1 UNBRANCHED;
CREATE WINDOW PROCESSOR total FROM terms WIDTH 4 MESSAGES STEP 4 MESSAGES UNBRANCHED TO totals SET n = sum(input.n);
CREATE EMITTER sums FROM totals TO CLIENT SCHEMA s INHERIT ALL BATCH MAX MESSAGES 1 MAX SIZE 1KiB; COMMIT;`

func logOf(t *testing.T, c *client.Client, options client.ProducerOptions) *client.Producer {
	t.Helper()
	options.Log = "l"
	p, err := c.Producer(t.Context(), "logged", options)
	require.NoError(t, err)
	return p
}

func TestALogOutlivesItsSessionAndItsProducer(t *testing.T) {
	server, admin := withPrograms(t, summing)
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
	p, consumer := logOf(t, c, client.ProducerOptions{}), consumerOf(t, admin, "taken")
	pending := submit(t, p, `[{"n":1},{"n":2}]`)
	entered := takes(t, consumer, "[1]")
	require.NoError(t, (<-dialled).Close())
	require.NoError(t, entered.Ack(t.Context()))
	require.NoError(t, takes(t, consumer, "[1]").Ack(t.Context()))
	require.NoError(t, pending.Wait(t.Context()))
	require.NoError(t, p.Send(t.Context(), recordOf(t, p, `[{"n":4}]`)))
	require.EqualValues(t, 3, p.Offset())

	// The next one begins earlier, and cuts its batches elsewhere.
	next := logOf(t, admin, client.ProducerOptions{Offset: 1})
	require.ErrorContains(t, p.Send(t.Context(), recordOf(t, p, `[{"n":99}]`)), "has ended: Replaced")
	require.NoError(t, next.Send(t.Context(), recordOf(t, p, `[{"n":2},{"n":4},{"n":8}]`)))
	require.NoError(t, takes(t, consumerOf(t, admin, "sums"), "[15]").Ack(t.Context()))
}

func TestALogSendsAFailedBatchAgain(t *testing.T) {
	_, c := withPrograms(t, summing, "ALTER INGESTOR logged SET FROM CLIENT SCHEMA s MODE ACK SEQUENTIAL ACK TIMEOUT 50ms RETRY POLICY BACKOFF 1ms MAX 4ms;")
	causes := make(chan error, 1)
	p := logOf(t, c, client.ProducerOptions{OnRepeat: func(cause error) {
		select {
		case causes <- cause:
		default:
		}
	}})
	submit(t, p, `[{"n":1},{"n":2}]`)
	last := submit(t, p, `[{"n":4},{"n":8}]`)
	require.ErrorIs(t, <-causes, failure.CodeAckTimeout)
	require.Zero(t, p.Offset())
	consumer := consumerOf(t, c, "taken")
	go func() {
		for batch, err := range consumer.Batches(t.Context()) {
			if err == nil {
				_ = batch.Ack(t.Context()) // the producer repeats what is lost
			}
		}
	}()
	require.NoError(t, last.Wait(t.Context()))
	require.NoError(t, takes(t, consumerOf(t, c, "sums"), "[15]").Ack(t.Context()))
}

func TestALogHasNoHoles(t *testing.T) {
	_, c := withPrograms(t, summing)
	p := logOf(t, c, client.ProducerOptions{})
	require.NoError(t, p.Send(t.Context(), recordOf(t, p, `[{"n":2}]`)))
	require.Error(t, p.Send(t.Context(), recordOf(t, p, `[{"n":null}]`)))
	require.Error(t, p.Send(t.Context(), recordOf(t, p, `[{"n":8}]`)))
	p.Close(t.Context())
	require.EqualValues(t, 1, p.Offset())
	p = logOf(t, c, client.ProducerOptions{Offset: 1})
	require.NoError(t, p.Send(t.Context(), recordOf(t, p, `[{"n":4},{"n":8},{"n":16}]`)))
	require.NoError(t, takes(t, consumerOf(t, c, "sums"), "[30]").Ack(t.Context()))

	// A batch that may have entered is never called NotAdmitted.
	pending := submit(t, p, `[{"n":1}]`)
	entered := takes(t, consumerOf(t, c, "taken"), "[1]")
	logOf(t, c, client.ProducerOptions{})
	requireOutcome(t, wire.BatchOutcomeUnknown, failure.CodeHandleEnded, pending.Wait(t.Context()))
	require.NoError(t, entered.Ack(t.Context()))
}
