package scenario

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/effort"
)

var webKills = flag.Int("web-kills", effort.Times(1, 3), "how often TestKillsLoseNoConfirmedRequest kills each side")

// hookGraph has the ways in, for the emitters of each test.
const hookGraph = `BEGIN;
CREATE SCHEMA row (id I64, name STRING OPTIONAL);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER, name STRING OPTIONAL);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
CREATE CLIENT hook TYPE HTTP CONFIG {'endpoint' = '%s', 'timeout_ms' = 600000};
CREATE VHOST site localhost;
CREATE ENDPOINT rows ON site PATH '/rows' TYPE HTTP;
CREATE ENDPOINT frames ON site PATH '/frames' TYPE WEBSOCKETS;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE INGESTOR rows FROM ENDPOINT rows MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
    TO rows INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
CREATE INGESTOR frames FROM ENDPOINT frames MODE ACK PARALLEL MAX 100 ACK TIMEOUT 1m ON QUIESCE BUFFER MAX SIZE 1MiB DECODE USING json
    TO rows INHERIT id SET name = read_header('x-name') UNBRANCHED FLUSH EACH 2ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
%s
COMMIT;`

const (
	quickly = " MODE ACK RETRY POLICY BACKOFF 5ms MAX 20ms "
	atOnce  = " FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;"
)

// hook is a server whose emitters send to a web server of the test.
type hook struct {
	*process
	t        *testing.T
	ctx      context.Context
	session  *client.Client
	receiver *httptest.Server

	mu       sync.Mutex
	requests []string
}

// newHook starts both. answer gets method, target, the header X-Id and the body of each request.
func newHook(t *testing.T, emitters string, answer func(w http.ResponseWriter, r *http.Request, request string), flags ...string) *hook {
	h := &hook{process: begun(t, flags...), t: t}
	var cancel context.CancelFunc
	h.ctx, cancel = context.WithTimeout(t.Context(), 3*patience)
	t.Cleanup(cancel)
	h.receiver = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			panic(http.ErrAbortHandler)
		}
		request := strings.Join(strings.Fields(r.Method+" "+r.RequestURI+" "+r.Header.Get("X-Id")+" "+string(body)), " ")
		h.mu.Lock()
		h.requests = append(h.requests, request)
		h.mu.Unlock()
		answer(w, r, request)
	}))
	t.Cleanup(func() {
		h.receiver.CloseClientConnections()
		h.receiver.Close()
	})
	h.session = sessionOf(t, h.ctx, h.process, client.Config{Domain: "served"})
	h.execute("CREATE DOMAIN served;", fmt.Sprintf(hookGraph, h.receiver.URL, emitters), "START;")
	return h
}

func (h *hook) execute(texts ...string) string {
	return strings.Join(completed(h.t, h.ctx, h.session, texts...), "\n")
}

func (h *hook) post(lines ...string) {
	status, answer, err := send(nil, http.MethodPost, "http://"+h.intake+"/rows", strings.Join(lines, "\n"))
	require.NoError(h.t, err)
	require.Equal(h.t, http.StatusAccepted, status, answer)
}

func (h *hook) got() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.requests)
}

func (h *hook) expect(requests ...string) {
	h.t.Helper()
	require.Eventually(h.t, func() bool { return len(h.got()) >= len(requests) }, patience, glance)
	require.Equal(h.t, requests, h.got())
}

func TestRowsBecomeRequests(t *testing.T) {
	refusals := 0 // one emitter sends one request at a time
	var mu sync.Mutex
	h := newHook(t, `CREATE RELAY failed SCHEMA row UNBRANCHED;
CREATE EMITTER out FROM rows TO HTTP hook METHOD CASE WHEN input.id = 1 THEN 'PUT' ELSE 'POST' END
    PATH concat('/v1/', url_encode(coalesce(input.name, '')), '?n=', output.id AS STRING)`+quickly+`
    ENCODE USING json SET id = input.id * 10 WHERE input.id > 0 INVOKE write_header('x-id', input.id AS STRING)
    FLUSH IMMEDIATE ON MESSAGE ERROR SEND TO failed SET id = input.id, name = error.message ON GENERAL ERROR LOG;`,
		func(w http.ResponseWriter, _ *http.Request, request string) {
			mu.Lock()
			defer mu.Unlock()
			switch {
			case strings.Contains(request, "/locked") && refusals < 5:
				refusals++
				w.WriteHeader(http.StatusUnauthorized)
			case strings.Contains(request, "/unfit"):
				w.WriteHeader(http.StatusUnprocessableEntity)
			case strings.Contains(request, "/busy"):
				w.Header().Set("Retry-After", "1800")
				w.WriteHeader(http.StatusTooManyRequests)
			}
		})
	h.execute(`CREATE EMITTER alarm FROM failed TO HTTP hook METHOD 'GET' PATH '/failed'` + quickly + `WITHOUT BODY INVOKE write_header('x-id', coalesce(input.name, ''))` + atOnce)
	h.post(`{"id":0,"name":"skipped"}`, `{"id":1,"name":"a/b?c=d é"}`, `{"id":2,"name":"locked"}`, `{"id":3,"name":"unfit"}`)
	want := slices.Concat(
		[]string{`PUT /v1/a%2Fb%3Fc%3Dd%20%C3%A9?n=10 1 {"id":10}`},
		slices.Repeat([]string{`POST /v1/locked?n=20 2 {"id":20}`}, 6),
		[]string{`POST /v1/unfit?n=30 3 {"id":30}`, `GET /failed emitter 'out' publish error request_refused: the server refused the request with status 422 Unprocessable Entity`})
	h.expect(want...)
	require.Eventually(t, func() bool { return strings.Contains(h.written(), "status 401") }, patience, glance)
	require.Equal(t, 1, strings.Count(h.written(), "status 401"), "five refused logins make one line of the log")

	h.post(`{"id":4,"name":"busy"}`)
	require.Eventually(t, func() bool { return strings.Contains(h.execute("DESCRIBE EMITTER out;"), "429 Too Many Requests") }, patience, glance)
	require.Contains(t, h.execute("DESCRIBE EMITTER out;"), "reconnect backoff: 30m")
	h.expect(append(want, `POST /v1/busy?n=40 4 {"id":40}`)...)
}

func TestAPendingRequestKeepsItsDestination(t *testing.T) {
	answered := make(chan struct{})
	h := newHook(t, `CREATE EMITTER out FROM rows TO HTTP hook METHOD 'POST' PATH '/old'`+quickly+`ENCODE USING json INHERIT ALL`+atOnce,
		func(_ http.ResponseWriter, r *http.Request, _ string) {
			select {
			case <-answered:
			case <-r.Context().Done():
			}
		}, "--entity-gate-timeout", "500ms")
	const change = `ALTER EMITTER out SET TO HTTP hook METHOD 'PUT' PATH '/new'` + quickly + ";"
	h.post(`{"id":1}`, `{"id":2}`)
	h.expect(`POST /old {"id":1}`)
	result, err := h.session.Execute(h.ctx, change)
	require.NoError(t, err)
	require.Error(t, result.Err(), "the emitter cannot drain")
	require.Contains(t, h.execute("SHOW CREATE EMITTER out;"), "'/old'")

	close(answered)
	require.Eventually(t, func() bool {
		result, err := h.session.Execute(h.ctx, change)
		return err == nil && result.Err() == nil
	}, patience, glance)
	h.post(`{"id":3}`)
	h.expect(`POST /old {"id":1}`, `POST /old {"id":2}`, `PUT /new {"id":3}`)
}

func TestASocketHearsWhatBecameOfItsMessages(t *testing.T) {
	h := newHook(t, `CREATE EMITTER out FROM rows TO HTTP hook METHOD 'POST' PATH '/'`+quickly+`ENCODE USING json INHERIT ALL`+atOnce,
		func(http.ResponseWriter, *http.Request, string) {})
	address := "ws://" + h.intake + "/frames"
	conn, _, err := websocket.Dial(h.ctx, address, &websocket.DialOptions{HTTPHeader: http.Header{"X-Name": {"ann"}}})
	require.NoError(t, err)
	defer conn.CloseNow()
	exchange := func(message string) string {
		require.NoError(t, conn.Write(h.ctx, websocket.MessageText, []byte(message)))
		_, answer, err := conn.Read(h.ctx)
		require.NoError(t, err)
		return string(answer)
	}
	require.Equal(t, `{"taken":1,"refused":0,"settled":1,"errors":[]}`, exchange(`{"id":1}`))
	require.Equal(t, []string{`POST / {"id":1,"name":"ann"}`}, h.got())
	require.Regexp(t, `^\{"taken":1,"refused":1,"settled":2,"errors":\[\{"record":2,.*"field":"id"`, exchange(`{"id":"x"}`))

	// The socket outlasts a change of its ingestor, and ends with its domain.
	h.execute("ALTER INGESTOR frames SET QUIESCE BUFFER MAX SIZE 2MiB;")
	require.Equal(t, `{"taken":2,"refused":1,"settled":3,"errors":[]}`, exchange(`{"id":3}`))
	closed := make(chan error, 1)
	go func() {
		_, _, err := conn.Read(h.ctx)
		closed <- err
	}()
	h.execute("STOP;")
	require.Equal(t, websocket.StatusGoingAway, websocket.CloseStatus(<-closed))
	_, answer, err := websocket.Dial(h.ctx, address, nil)
	require.Error(t, err)
	require.Equal(t, http.StatusServiceUnavailable, answer.StatusCode)
}

// TestKillsLoseNoConfirmedRequest sends over a WebSocket in ACK mode, through an emitter with batches, to a web server.
// In each round that server dies with a request in hand, and then Nervix is killed. Every settled record was stored.
func TestKillsLoseNoConfirmedRequest(t *testing.T) {
	var stored sync.Map
	deaths := make(chan struct{})
	h := newHook(t, `CREATE EMITTER out FROM rows TO HTTP hook METHOD 'POST' PATH '/'`+quickly+`ENCODE USING json INHERIT ALL
    BATCH MAX MESSAGES 7 MAX SIZE 1MiB FLUSH EACH 3ms MAX BATCH SIZE 1MiB ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`,
		func(_ http.ResponseWriter, _ *http.Request, request string) {
			select {
			case <-deaths:
				panic(http.ErrAbortHandler)
			default:
			}
			for _, record := range strings.Fields(request) {
				stored.Store(record, true)
			}
		})
	settled := 0
	for round := range *webKills {
		if round > 0 {
			require.NoError(t, h.start())
		}
		answered, done := make(chan struct{}, 1), make(chan struct{})
		go func() {
			defer close(done)
			settled = sendUntilGone(h.ctx, "ws://"+h.intake+"/frames", settled, answered)
		}()
		for _, turn := range []chan struct{}{nil, deaths, nil, nil} {
			heard := answered
			if turn != nil {
				heard = nil
			}
			select {
			case turn <- struct{}{}:
			case <-heard:
			case <-done:
				t.Fatal("the sender has lost its socket")
			}
		}
		<-time.After(rand.N(15 * time.Millisecond)) // anywhere in the cycle of the flushes
		require.NoError(t, h.kill())
		<-done
	}
	require.Positive(t, settled)
	for id := range settled {
		_, found := stored.Load(fmt.Sprintf(`{"id":%d}`, id))
		require.True(t, found, "record %d was settled and is missing", id)
	}
	t.Logf("%d records were settled over %d kills of each side", settled, *webKills)
}

// sendUntilGone sends numbered records from the first unsettled one, and returns how many are settled when the socket ends.
func sendUntilGone(ctx context.Context, address string, first int, answered chan<- struct{}) (settled int) {
	var conn *websocket.Conn
	for conn == nil {
		if conn, _, _ = websocket.Dial(ctx, address, nil); ctx.Err() != nil {
			return first
		}
	}
	defer conn.CloseNow()
	var tally struct{ Settled int }
	for sent := 0; ; {
		for ; sent < tally.Settled+50; sent++ {
			_ = conn.Write(ctx, websocket.MessageText, fmt.Appendf(nil, `{"id":%d}`, first+sent)) // the read fails too
		}
		if _, answer, err := conn.Read(ctx); err != nil || json.Unmarshal(answer, &tally) != nil {
			return first + tally.Settled
		}
		select {
		case answered <- struct{}{}:
		default:
		}
	}
}
