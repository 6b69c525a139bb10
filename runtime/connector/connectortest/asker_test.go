package connectortest

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/postgres"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/redis"
	"nervix/runtime/connector/redis/redistest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/web"
)

// questioned is an asker whose keys are texts.
type questioned struct {
	connector.Asker
	t *testing.T
	// columns makes the columns of some keys.
	columns func(keys []string) []arrow.Array
	notices *connector.Notices
}

// readsValue is the codec of answers with the member "value".
var readsValue = []revision.WireField{{Name: "value", Type: revision.WireTypeString}}

// question opens an asker. A codec without fields reads everything.
func question(t *testing.T, open connector.AskerOpener, target revision.LookupTarget, fields []revision.WireField, settings ...string) *questioned {
	config := connector.AskerConfig{Target: target, Client: &revision.Client{Name: "c"}, Codec: &revision.Codec{Wire: &revision.FieldWire{Fields: fields, Strict: fields == nil}}}
	for pair := range slices.Chunk(settings, 2) {
		config.Client.Settings = append(config.Client.Settings, revision.Setting{Key: pair[0], Value: pair[1]})
	}
	config.Notices = new(Heard).Notices()
	asker, err := open(config)
	require.NoError(t, err)
	t.Cleanup(func() { asker.Close(context.Background()) })
	return &questioned{asker, t, partsOf, config.Notices}
}

// partsOf makes a column of each part of the keys, which | divides.
func partsOf(keys []string) (columns []arrow.Array) {
	for part := 0; len(keys) > 0 && part <= strings.Count(keys[0], "|"); part++ {
		builder := array.NewStringBuilder(memory.DefaultAllocator)
		for _, key := range keys {
			builder.Append(strings.Split(key, "|")[part])
		}
		columns = append(columns, builder.NewArray())
	}
	return columns
}

// try returns the outcome of each key as a text. It asks from the last row to the first, so that places and rows differ.
func (q *questioned) try(ctx context.Context, keys ...string) (outcomes []string, err error) {
	var answers connector.Answers
	var rows []int32
	for row := range slices.Backward(keys) {
		rows = append(rows, int32(row))
	}
	answers.Reset(len(keys))
	err = q.Ask(ctx, q.columns(keys), rows, &answers)
	for row := range int32(len(keys)) {
		switch answers.Outcome(row) {
		case connector.Open:
			outcomes = append(outcomes, "open")
		case connector.Missing:
			outcomes = append(outcomes, "missing")
		case connector.Found:
			outcomes = append(outcomes, string(answers.Payload(row)))
		case connector.Failed:
			outcomes = append(outcomes, answers.Cause(row).Error())
		}
	}
	return outcomes, err
}

func (q *questioned) ask(keys ...string) []string {
	q.t.Helper()
	outcomes, err := q.try(q.t.Context(), keys...)
	require.NoError(q.t, err)
	return outcomes
}

func (q *questioned) requireOutage(reason string, keys ...string) {
	q.t.Helper()
	outcomes, err := q.try(q.t.Context(), keys...)
	require.ErrorContains(q.t, err, reason)
	require.Equal(q.t, append([]string(nil), slices.Repeat([]string{"open"}, len(keys))...), outcomes)
}

const (
	hostileKey = `a'); DROP TABLE t; --"{,}\` + "\r\n@other.example/?#é"
	tooLarge   = "the answer for the key is larger than 1 MiB"
	// stocked keys are the numbers below it, and more than a pipeline or a chunk holds.
	stocked = 1100
)

// stock is what each system has: a value for each key.
func stock() map[string]string {
	values := map[string]string{hostileKey: "odd", "large": strings.Repeat("x", connector.MaximumAnswer), "huge": strings.Repeat("x", 5*connector.MaximumAnswer)}
	for key := range stocked {
		values[strconv.Itoa(key)] = "v" + strconv.Itoa(key)
	}
	return values
}

func answerOf(value string) string { return `{"value":"` + value + `"}` }

// askerConforms checks a system that has the stock, and refuses one key for a reason.
func askerConforms(t *testing.T, address string, open func(address string) *questioned, refused, reason string) {
	proxy := servertest.NewProxy(t, address)
	q := open(proxy.Address)
	require.Empty(t, q.ask(), "without keys it connects")
	require.Equal(t, []string{answerOf("v1"), reason, "missing", answerOf("odd"), tooLarge, tooLarge, answerOf("v2")},
		q.ask("1", refused, "absent", hostileKey, "large", "huge", "2"))
	var keys, want []string
	for key := range stocked {
		keys, want = append(keys, strconv.Itoa(key)), append(want, answerOf("v"+strconv.Itoa(key)))
	}
	require.Equal(t, want, q.ask(keys...))

	thaw := proxy.Freeze()
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	outcomes, err := q.try(ctx, "1", "absent")
	thaw()
	require.Error(t, err)
	require.Equal(t, []string{"open", "open"}, outcomes)
	require.Equal(t, []string{answerOf("v3")}, q.ask("3"), "an answer that came too late is not taken for the next one")

	proxy.Stop()
	q.requireOutage("", "1", "absent")
	q.requireOutage("connection refused")
	proxy.Start()
	require.Equal(t, []string{answerOf("v1"), "missing"}, q.ask("1", "absent"))
}

func TestPostgresAnswers(t *testing.T) {
	t.Parallel()
	database := postgrestest.Start(t)
	open := func(table string, fields []revision.WireField, columns ...string) *questioned {
		return question(t, postgres.OpenAsker, &revision.PostgresLookup{Table: table, Columns: columns}, fields, "addr", database.URL(database.Address))
	}
	database.Must(t, fmt.Sprintf(`CREATE TABLE stock (key text PRIMARY KEY, value text, unread text DEFAULT 'unread');
		INSERT INTO stock SELECT n, 'v' || n FROM generate_series(0, %d) n;
		INSERT INTO stock VALUES ($$%s$$, 'odd'), ('large', repeat('x', %d)), ('huge', repeat('x', 5 * %[3]d))`, stocked-1, hostileKey, connector.MaximumAnswer))
	askerConforms(t, database.Address, func(address string) *questioned {
		return question(t, postgres.OpenAsker, &revision.PostgresLookup{Table: "stock", Columns: []string{"key"}}, readsValue, "addr", database.URL(address))
	}, "a\x00b", "the key cannot be looked up: a text holds the character NUL (column 'key' of type text, SQLSTATE 22021)")

	// The server spells each of these keys in another way.
	const id = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11"
	database.Must(t, `CREATE EXTENSION citext; CREATE TABLE spelled (name citext, code char(4), price numeric(5,2), id uuid, value text);
		INSERT INTO spelled VALUES ('Ann', 'ab', 1.5, '`+id+`', 'one'), ('Bob', 'ab', 1.5, '`+id+`', 'two'), ('bob', 'ab', 1.5, '`+id+`', 'three')`)
	require.Equal(t, []string{
		answerOf("one"), answerOf("one"), "missing", "missing", "the answer for the key has several rows",
		"the key cannot be looked up: a value does not fit the type of its column (column 'id' of type uuid, SQLSTATE 22P02)",
	}, open("spelled", readsValue, "name", "code", "price", "id").ask(
		"ANN|ab|1.5|"+id, "ann|ab |1.500|"+id, "ann|ab  x|1.5|"+id, "ann|ab|1.501|"+id, "bob|ab|1.5|"+id, "ann|ab|1.5|secret"))

	database.Must(t, `ALTER ROLE writer SET DateStyle = 'German'; ALTER ROLE writer SET extra_float_digits = -3;
		CREATE TABLE typed (id int, at timestamptz, exact numeric, float float8, doc jsonb, list int[]);
		INSERT INTO typed VALUES (1, '2026-03-01 10:00:00.5+01', 12345678901234567890.10, 0.1::float8 + 0.2::float8, '{"a":[1]}', '{{1,2},{3,NULL}}')`)
	typed := open("typed", nil, "id")
	require.Equal(t, []string{`{"id":1,"at":"2026-03-01T09:00:00.5Z","exact":12345678901234567890.10,"float":0.30000000000000004,"doc":{"a": [1]},"list":[[1,2],[3,null]]}`}, typed.ask("1"))
	database.Must(t, "ALTER TABLE typed DROP at, DROP exact, DROP float, DROP doc, DROP list, ALTER id TYPE text, ADD new bool DEFAULT true")
	require.Equal(t, []string{`{"id":"1","new":true}`, "missing"}, typed.ask("1", "x"))

	database.Must(t, `CREATE TABLE numbers (id int PRIMARY KEY); INSERT INTO numbers SELECT generate_series(0, 5);
		CREATE VIEW shares AS SELECT id, (6 / id)::text AS value FROM numbers;
		CREATE VIEW broken AS SELECT id, 'x' AS value FROM numbers WHERE (SELECT sum(6 / id) FROM numbers) > 0`)
	require.Equal(t, []string{answerOf("3"), "the key cannot be looked up: the server cannot compute its row (SQLSTATE 22012)", answerOf("2")},
		open("shares", readsValue, "id").ask("2", "0", "3"))
	open("broken", readsValue, "id").requireOutage("fails for any key; the log of the server has the message (SQLSTATE 22012)", "2", "3")
	open("nowhere", readsValue, "id").requireOutage(`relation "nowhere" does not exist`, "1")
	open("stock", readsValue, "id").requireOutage(`column "id" does not exist`, "1")
	open("numbers", readsValue, "id").requireOutage("table 'numbers' has no column for the required field 'value'", "1")

	database.Must(t, "CREATE TABLE unfit (id int, value numeric, day date); INSERT INTO unfit VALUES (1, 2)")
	unfit := open("unfit", []revision.WireField{
		readsValue[0], {Name: "day", Type: revision.WireTypeString, RFC3339: true}, {Name: "note", Type: revision.WireTypeString, Optional: true},
	}, "id")
	require.Equal(t, []string{`{"value":2,"day":null}`}, unfit.ask("1"))
	require.Regexp(t, "numbers in column 'value'.*dates in column 'day'.*no column 'note'", Standing(unfit.notices, "columns"))
	database.Must(t, "ALTER TABLE unfit ALTER value TYPE text, ALTER day TYPE timestamptz, ADD note text")
	unfit.ask("1")
	require.Empty(t, unfit.notices.List())

	// A reader needs no more than the columns that it reads, and no server that takes writes.
	database.Must(t, "ALTER ROLE writer NOSUPERUSER; ALTER ROLE writer SET default_transaction_read_only = on")
	reader := open("stock", readsValue, "key")
	reader.requireOutage("permission denied for table stock")
	database.Must(t, "GRANT SELECT (key, value) ON stock TO writer")
	require.Equal(t, []string{answerOf("v1")}, reader.ask("1"))
	database.Must(t, "REVOKE SELECT (key, value) ON stock FROM writer")
	reader.requireOutage("permission denied for table stock", "1", "2")

	const hidden = "table 'stock' hides all its rows by row security"
	database.Must(t, "GRANT SELECT ON stock TO writer")
	require.Equal(t, []string{answerOf("v1")}, reader.ask("1"))
	database.Must(t, `ALTER TABLE stock ENABLE ROW LEVEL SECURITY; CREATE POLICY others ON stock TO test USING (true);
		CREATE POLICY deletes ON stock FOR DELETE USING (true); CREATE POLICY narrows ON stock AS RESTRICTIVE USING (true);
		CREATE VIEW privileged AS TABLE stock; GRANT SELECT ON privileged TO writer; CREATE VIEW own AS TABLE stock; ALTER VIEW own OWNER TO writer`)
	reader.requireOutage(hidden, "1", "2")
	reader.requireOutage(hidden)
	privileged, own := open("privileged", readsValue, "key"), open("own", readsValue, "key")
	require.Equal(t, []string{answerOf("v1")}, privileged.ask("1"))
	require.Empty(t, privileged.notices.List())
	require.Equal(t, []string{"missing"}, own.ask("1"))
	require.Contains(t, Standing(own.notices, "row security"), hidden)
	database.Must(t, "CREATE POLICY first ON stock FOR SELECT TO writer USING (key = '1')")
	for _, q := range []*questioned{reader, own} {
		require.Equal(t, []string{answerOf("v1")}, q.ask("1"))
		require.Empty(t, q.notices.List())
		require.Equal(t, []string{"missing"}, q.ask("2"), "a policy may hide some rows on purpose")
	}
	database.Must(t, "DROP POLICY first ON stock; ALTER TABLE stock OWNER TO writer")
	require.Equal(t, []string{"missing"}, reader.ask("absent"))
	database.Must(t, "ALTER TABLE stock FORCE ROW LEVEL SECURITY")
	reader.requireOutage(hidden, "1")
}

func TestRedisAnswers(t *testing.T) {
	t.Parallel()
	server := redistest.New(t)
	for _, hash := range []bool{false, true} {
		server.Do("FLUSHALL")
		server.Do("LPUSH", "list", 1)
		fill := []any{`for i = 1, #ARGV, 2 do redis.call('SET', ARGV[i], '{"value":"' .. ARGV[i+1] .. '"}') end`, 0}
		if hash {
			fill[0] = `for i = 1, #ARGV, 2 do redis.call('HSET', ARGV[i], 'unread', 'unread', 'value', ARGV[i+1]) end`
		}
		for key, value := range stock() {
			fill = append(fill, key, value)
		}
		server.Do("EVAL", fill...)
		askerConforms(t, server.Address, func(address string) *questioned {
			return question(t, redis.OpenAsker, &revision.RedisLookup{Hash: hash}, readsValue, "addr", "redis://"+address)
		}, "list", "the key cannot be looked up: it holds a value of another type")
	}

	server.Do("HSET", "typed", "value", "007", "count", "7", "on", "true", "odd", `1,"value":"x"`)
	server.Do("MOVE", "typed", 2)
	fields := append(slices.Clone(readsValue), revision.WireField{Name: "count", Type: revision.WireTypeInteger},
		revision.WireField{Name: "on", Type: revision.WireTypeBoolean}, revision.WireField{Name: "odd", Type: revision.WireTypeInteger})
	q := question(t, redis.OpenAsker, &revision.RedisLookup{Hash: true}, fields, "addr", server.URL()+"/2")
	require.Equal(t, []string{`{"value":"007","count":7,"on":true,"odd":"1,\"value\":\"x\""}`, "missing", "the key cannot be looked up: it is longer than 64 KiB"},
		q.ask("typed", "1", strings.Repeat("k", 1<<20)))
	server.Do("ACL", "SETUSER", "default", "-hgetall")
	q.requireOutage("NOPERM", "typed", "absent")
}

func TestHTTPAnswers(t *testing.T) {
	t.Parallel()
	const parallel = 4
	values, together := stock(), sync.WaitGroup{}
	var tokens, uses, running, most atomic.Int64
	routes := http.NewServeMux()
	routes.HandleFunc("/values", func(w http.ResponseWriter, r *http.Request) {
		defer running.Add(-1)
		if now := running.Add(1); now > most.Load() {
			most.Store(now)
		}
		key := r.URL.Query().Get("key")
		if value, known := values[key]; known {
			_, _ = io.WriteString(w, answerOf(value))
		} else if key == "bad" {
			w.WriteHeader(http.StatusUnprocessableEntity)
		} else {
			http.NotFound(w, r)
		}
	})
	routes.HandleFunc("/status/{code}", func(w http.ResponseWriter, r *http.Request) {
		code, _ := strconv.Atoi(r.PathValue("code"))
		w.Header().Set("Location", r.URL.Query().Get("to"))
		w.WriteHeader(code)
	})
	routes.HandleFunc("/together/", func(http.ResponseWriter, *http.Request) {
		together.Done()
		together.Wait()
	})
	routes.HandleFunc("POST /echo", func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		_, _ = fmt.Fprintf(w, "%s %s", r.Header.Get("Content-Type"), body)
	})
	routes.HandleFunc("/token", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"access_token":"t%d","expires_in":3600}`, tokens.Add(1))
		uses.Store(0)
	})
	routes.HandleFunc("/guarded/", func(w http.ResponseWriter, r *http.Request) {
		if uses.Add(1) > 2 || strings.HasSuffix(r.URL.Path, "never") {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = io.WriteString(w, r.Header.Get("Authorization"))
	})
	server := httptest.NewServer(routes)
	t.Cleanup(server.Close)
	open := func(plan revision.HTTPLookup, settings ...string) *questioned {
		return question(t, web.OpenAsker, &plan, nil, append(settings, "endpoint", server.URL)...)
	}
	askerConforms(t, server.Listener.Addr().String(), func(address string) *questioned {
		q := question(t, web.OpenAsker, &revision.HTTPLookup{Parallel: parallel}, nil, "endpoint", "http://"+address)
		q.columns = func(keys []string) []arrow.Array {
			var requests []string
			for _, key := range keys {
				requests = append(requests, "GET|/values?key="+url.QueryEscape(key))
			}
			return partsOf(requests)
		}
		return q
	}, "bad", "the server refused the request with status 422 Unprocessable Entity")
	require.LessOrEqual(t, most.Load(), int64(parallel+2), "two requests were given up")

	q := open(revision.HTTPLookup{Parallel: parallel})
	together.Add(parallel)
	require.Equal(t, []string{"", "", "", ""}, q.ask("GET|/together/1", "GET|/together/2", "GET|/together/3", "GET|/together/4"))

	// No key leads a request to a server that the client does not name.
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("another server was asked") }))
	t.Cleanup(other.Close)
	host, slash := other.Listener.Addr().String(), "the path of the request must start with exactly one '/'"
	require.Equal(t, []string{slash, slash, slash, "the path of the request must not have the segment '.' or '..'", answerOf("v1")},
		q.ask("GET|//"+host+"/", "GET|@"+host+"/", "GET|"+other.URL, "GET|/status/%2e%2e/values", "GET|/status/307?to=/values?key=1"))
	q.requireOutage("307 Temporary Redirect", "GET|/status/307?to="+other.URL)

	for _, status := range []string{"401", "403", "429", "500", "503"} {
		q.requireOutage("status "+status, "GET|/status/"+status)
	}
	require.Equal(t, []string{"missing"}, q.ask("GET|/status/410"))
	require.Contains(t, open(revision.HTTPLookup{Parallel: 1}, "fail_on_status", "410").ask("GET|/status/410")[0], "410 Gone")
	open(revision.HTTPLookup{Parallel: 1}, "retry_on_status", "404").requireOutage("404 Not Found", "GET|/status/404")
	require.Equal(t, []string{"the server refused the request with status 500 Internal Server Error"},
		open(revision.HTTPLookup{Parallel: 1}, "fail_on_status", "500").ask("GET|/status/500"))
	require.Equal(t, []string{`application/json {"id":1}`}, open(revision.HTTPLookup{Parallel: 1, MediaType: "application/json"}).ask(`POST|/echo|{"id":1}`))

	q = open(revision.HTTPLookup{Parallel: 1}, "oauth_token_url", server.URL+"/token", "oauth_client_id", "id")
	require.Equal(t, []string{"Bearer t3", "Bearer t2", "Bearer t2", "Bearer t1", "Bearer t1"},
		q.ask("GET|/guarded/1", "GET|/guarded/2", "GET|/guarded/3", "GET|/guarded/4", "GET|/guarded/5"))
	q.requireOutage("401 Unauthorized", "GET|/guarded/never")
}
