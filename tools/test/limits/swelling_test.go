package limits

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

// swelling declares what the graphs of large rows share. Each leads from the relay short to the relay results.
const swelling = `
CREATE SCHEMA row (id I64, t STRING);
CREATE SCHEMA key (id I64);
CREATE WIRE JSON SCHEMA row MODE STRICT (id INTEGER, t STRING);
CREATE CODEC plain FROM WIRE JSON SCHEMA row TO SCHEMA row;
CREATE RELAY short SCHEMA row UNBRANCHED CAPACITY 1000;
CREATE RELAY long SCHEMA row UNBRANCHED CAPACITY 1000;
CREATE RELAY results SCHEMA row UNBRANCHED;
CREATE JUNCTION measure FROM long UNBRANCHED TO results SET id = input.id, t = ` + lengthOfT + atOnce + `;
`

const (
	atOnce    = ` FLUSH IMMEDIATE ON MESSAGE ERROR LOG`
	lengthOfT = `(length(input.t) AS STRING)`
	toSink    = ` TO NATS bus SUBJECT results MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 1s ENCODE USING `
	reporting = `CREATE EMITTER results FROM results` + toSink + `plain INHERIT ALL` + atOnce + ` ON GENERAL ERROR LOG;`
)

func shortRows(count int, text string) (lines []byte) {
	for id := range count {
		lines = fmt.Appendf(lines, `{"id":%d,"t":"%s"}`+"\n", id, text)
	}
	return lines
}

// startSwelling runs nodes behind a source that awaits its records.
func startSwelling(t *testing.T, decoder, nodes string) *engine {
	return startEngine(t, swelling+nodes+reporting+`
CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = '127.0.0.1:1'};
CREATE CLIENT bus TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'};
CREATE INGESTOR rows_in FROM KAFKA log TOPIC items OFFSET BY CONSUMER GROUP g
    MODE ACK PARALLEL MAX 1000 BATCH TIMEOUT 10ms ACK TIMEOUT 1m RETRY POLICY BACKOFF 10ms MAX 10ms ON QUIESCE SUSPEND DECODE USING `+decoder+`
    TO short INHERIT ALL UNBRANCHED`+atOnce+` ON GENERAL ERROR LOG;`)
}

// Wherever a batch is split, each row gets its result once and in order, and its source hears of it.
func TestEveryPlaceSplitsItsBatch(t *testing.T) {
	const (
		rows    = 9
		large   = `repeat(input.t, 8000000)`
		toLong  = ` UNBRANCHED TO long SET id = input.id, t = ` + large + atOnce + `;`
		counted = ` SET id = input.id, t = (length(` + large + `) AS STRING)`
	)
	for name, nodes := range map[string]string{
		"filter":   `CREATE JUNCTION n FROM short FILTER WHERE length(` + large + `) > 0` + toLong,
		"constant": `CREATE JUNCTION n FROM short UNBRANCHED TO long SET id = input.id, t = lpad('', 8000000, 'y')` + atOnce + `;`,
		"collection": `CREATE SCHEMA list (id I64, l VEC<STRING>); CREATE RELAY lists SCHEMA list UNBRANCHED;
			CREATE WINDOW PROCESSOR n FROM short WIDTH 1 MESSAGES STEP 1 MESSAGES UNBRANCHED
			TO lists SET id = MAX(input.id), l = [FIRST(input.t), repeat('y', 8000000)] ON MESSAGE ERROR LOG;
			CREATE JUNCTION back FROM lists UNBRANCHED TO long SET id = input.id, t = last(input.l)` + atOnce + `;`,
		"deduplicator": `CREATE DEDUPLICATOR n FROM short DEDUPLICATE ON input.id + length(` + large + `) MAX TIME 1h` + toLong,
		"reorderer":    `CREATE REORDERER n FROM short BY input.id MAX TIME 1ms UNBRANCHED TO results` + counted + atOnce + `;`,
		"window": `CREATE WINDOW PROCESSOR n FROM short WIDTH 1 MESSAGES STEP 1 MESSAGES UNBRANCHED
			TO results SET id = MAX(input.id), t = (MAX(length(` + large + `)) AS STRING) ON MESSAGE ERROR LOG;`,
		"emitter": `CREATE EMITTER n FROM short` + toSink + `plain` + counted + atOnce + ` ON GENERAL ERROR LOG;`,
		"error route": `CREATE JUNCTION n FROM short UNBRANCHED TO long SET id = input.id / 0, t = input.t FLUSH IMMEDIATE
			ON MESSAGE ERROR SEND TO results` + counted + `;`,
		"branch key": `CREATE BRANCH by_id SCHEMA key TTL 1h; CREATE RELAY keyed SCHEMA row BRANCHED BY by_id;
			CREATE REINGESTOR n FROM short TO keyed INHERIT ALL BRANCHED BY by_id SET id = length(` + large + `)` + atOnce + `;
			CREATE REINGESTOR back FROM keyed TO results SET id = input.id, t = (branch.id AS STRING) UNBRANCHED` + atOnce + `;`,
	} {
		t.Run(name, func(t *testing.T) {
			got := startSwelling(t, "plain", nodes).exchange(shortRows(rows, "x"), rows)
			require.Equal(t, string(shortRows(rows, "8000000")), strings.Join(got, "\n")+"\n")
		})
	}
}

// exchange admits lines and returns so many records of the sink, once the lines are acknowledged.
func (e *engine) exchange(lines []byte, records int) (got []string) {
	var mu sync.Mutex
	e.take = func(messages []connector.Message) {
		mu.Lock()
		defer mu.Unlock()
		size := 0
		for _, message := range messages {
			got, size = append(got, string(message.Payload)), size+len(message.Payload)
		}
		if size > 32<<20 {
			e.t.Errorf("%d bytes were encoded at once", size)
		}
	}
	attempt, err := e.admission.Admit(e.t.Context(), connector.Payloads{Lines: lines, Arrived: time.Now().UnixNano()})
	require.NoError(e.t, err)
	e.await("the records", func() bool { return e.emitted.Load() == int64(records) })
	settled, err := attempt.Wait(e.t.Context(), patience)
	require.True(e.t, settled, err)
	for record := range attempt.Len() {
		require.NoError(e.t, attempt.Err(record))
	}
	return got
}

func TestJaqCodecsWorkInParts(t *testing.T) {
	e := startSwelling(t, "wide", `
CREATE CODEC wide FROM JSON TO SCHEMA row WITH JAQ TRANSFORMATIONS ON INGESTION '.t *= 2000000' ON EMITTING '[.id, .t * 3]';
CREATE EMITTER n FROM short`+toSink+`wide INHERIT ALL`+atOnce+` ON GENERAL ERROR LOG;`)
	for id, record := range e.exchange(shortRows(12, "x"), 12) {
		require.True(t, record == fmt.Sprintf(`[%d,"%s"]`, id, strings.Repeat("x", 6_000_000)), id)
	}
	e.await("an empty budget", func() bool { return e.budget.Reserved() == 0 })
}

// A record whose program ends with the source is not taken for undecodable, which the engine would report.
func TestDecodingEndsWithItsSource(t *testing.T) {
	e := startSwelling(t, "endless", `CREATE CODEC endless FROM JSON TO SCHEMA row WITH JAQ TRANSFORMATIONS ON INGESTION 'def f: f; f';`)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := e.admission.Admit(ctx, connector.Payloads{Lines: shortRows(1000, "x")})
	require.ErrorIs(t, err, context.Canceled)
}

func TestLimitsOfOneRow(t *testing.T) {
	huge := strings.Repeat("upper(", 17) + "repeat(input.t, 16000000 * input.id)" + strings.Repeat(")", 17)
	for _, c := range []struct{ value, text, want string }{
		{huge, "x", "larger than 256 MiB"},
		{`regexp_replace('', repeat(input.t, 16 * input.id), '')`, "[ab]*a[ab]{900}c|", "more than 8192 instructions"},
		{`left(translate(repeat('éb', 1000000 * input.id), concat(repeat(input.t, 4000000), 'é'), 'y'), 3)`, "x", `"bbb"`},
	} {
		got := startSwelling(t, "plain", `CREATE JUNCTION n FROM short UNBRANCHED TO results SET id = input.id, t = `+c.value+`
			FLUSH IMMEDIATE ON MESSAGE ERROR SEND TO results SET id = input.id, t = error.message;`).exchange(shortRows(2, c.text), 2)
		slices.Sort(got)
		require.Equal(t, `{"id":0,"t":""}`, got[0])
		require.Contains(t, got[1], c.want)
	}
}
