package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/runtime/watermark"
)

// change is a record as the graph has got it.
type change struct {
	connector.Position
	payload string
}

func (c change) does() string   { return c.Properties[0].Value }
func (c change) String() string { return c.does() + " " + c.payload }

func (c change) fields() (fields map[string]any) {
	decoder := json.NewDecoder(strings.NewReader(c.payload))
	decoder.UseNumber()
	_ = decoder.Decode(&fields) // none then differ from the table
	return fields
}

// fate is what becomes of a group.
type fate int

const (
	safe     fate = iota
	fails         // before any state has it
	stalls        // likewise, without an outcome
	lingers       // in state, but without an outcome
	crashes       // the process, when state has the group
	vanishes      // with the process, before any state has it
)

// rig runs one source after another on a table, a publication and a slot of one name. % stands for that in its SQL.
// It is their graph, with a state that counts each offset once, and their store.
type rig struct {
	t         *testing.T
	db        *tabletest.Database
	name      string
	addr      string
	plan      revision.PostgresSource
	config    connector.SourceConfig
	chunkRows int
	// decide is asked about each group, on the goroutine of the source. It is set while none runs.
	decide   func(group []change) fate
	heard    connectortest.Heard
	retained atomic.Int64
	// cancel ends the source, and dead keeps it from saving meanwhile.
	cancel context.CancelFunc
	ended  chan struct{}
	dead   atomic.Bool

	mu           sync.Mutex
	saved        *checkpoint.Offsets
	all, counted []change
	floors       map[uint64]int64
	offsets      map[int64]string
	reused       []string
	unready      error
}

const usual = "id int PRIMARY KEY, v int, big text"

// large is a value that is stored out of line.
const large = "(SELECT string_agg(md5(random()::text), '') FROM generate_series(1, 200))"

func newRig(t *testing.T, db *tabletest.Database, columns string) *rig {
	r := &rig{t: t, db: db, name: db.Create(t, columns), addr: db.URL(db.Address), chunkRows: 8192, floors: map[uint64]int64{}, offsets: map[int64]string{}}
	r.plan = revision.PostgresSource{Publication: r.name, Slot: r.name}
	r.config = connector.SourceConfig{
		Domain: "d", Ingestor: "i", Source: &r.plan, Offsets: r, Retained: r.retained.Store,
		Delivery: revision.Delivery{
			Mode: revision.AckModeParallel, Window: 1024, BatchTimeout: int64(5 * time.Millisecond), AckTimeout: int64(connectortest.Patience),
			Retry: revision.Retry{Backoff: int64(time.Millisecond)},
		},
	}
	r.sql("CREATE PUBLICATION % FOR TABLE %")
	t.Cleanup(func() {
		r.stop()
		_, _ = db.Query("SELECT pg_drop_replication_slot('" + r.name + "')") // one that stays only keeps WAL
	})
	return r
}

func (r *rig) sql(text string) []string { return r.db.Must(r.t, strings.ReplaceAll(text, "%", r.name)) }

// connect opens a session of its own, for transactions that stay open.
func (r *rig) connect() (exec func(text string) error) {
	conn, err := pgconn.Connect(r.t.Context(), r.db.URL(r.db.Address)+"?sslmode=disable")
	require.NoError(r.t, err)
	r.t.Cleanup(func() { _ = conn.Close(context.Background()) })
	return func(text string) error {
		return conn.Exec(context.Background(), strings.ReplaceAll(text, "%", r.name)).Close()
	}
}

func (r *rig) fill(rows int) {
	r.sql(fmt.Sprint("INSERT INTO % SELECT n, 0 FROM generate_series(1, ", rows, ") n"))
}

func (r *rig) start() {
	r.config.Client = &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: r.addr}}}
	r.config.Notices, r.config.Progress = r.heard.Notices(), watermark.New(&clock.Wall{}, false)
	r.config.Progress.Open()
	r.config.Progress.Await(true)
	opened, err := OpenSource(r.t.Context(), r.config)
	require.NoError(r.t, err)
	s := opened.(*source)
	s.chunkRows, s.interval = r.chunkRows, 50*time.Millisecond
	ctx, cancel := context.WithCancel(context.Background())
	r.cancel, r.ended = cancel, make(chan struct{})
	r.dead.Store(false)
	r.Unready(errors.New("no report has come"), 0)
	go func() {
		defer close(r.ended)
		_ = s.Run(ctx, r)
	}()
	<-s.Ready()
}

func (r *rig) stop() {
	if r.cancel != nil {
		r.cancel()
		<-r.ended
	}
}

func (r *rig) crash() {
	r.dead.Store(true)
	r.stop()
}

// startUntilCrash runs a source until decide ends it.
func (r *rig) startUntilCrash(decide func([]change) fate) {
	r.decide = decide
	r.start()
	r.await("the crash", r.dead.Load)
	r.stop()
	r.decide = nil
}

// stream starts a source and waits until it has caught up.
func (r *rig) stream() {
	r.start()
	r.catchUp()
}

func (r *rig) rewind() {
	r.stop()
	r.config.Rewound.Number++
	r.stream()
}

func (r *rig) Load(context.Context) (*checkpoint.Offsets, error) { return r.stored(), nil }

func (r *rig) stored() *checkpoint.Offsets {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.saved
}

func (r *rig) Save(_ context.Context, offsets *checkpoint.Offsets) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.dead.Load() {
		return errors.New("the process is gone")
	}
	r.saved = offsets
	return nil
}

func (r *rig) Unready(err error, _ time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unready = err
}

func (r *rig) Admit(ctx context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	var group []change
	for i, payload := range payloads.Records {
		group = append(group, change{payloads.Positions[i], string(payload)})
	}
	becomes := safe
	if r.decide != nil {
		becomes = r.decide(group)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.dead.Load() {
		return nil, errors.New("the process is gone")
	}
	if becomes == safe || becomes == crashes || becomes == lingers {
		for _, c := range group {
			r.count(c)
		}
	}
	if becomes == crashes || becomes == vanishes {
		r.dead.Store(true)
		r.cancel()
		return nil, context.Cause(ctx)
	}
	return &outcome{records: len(group), becomes: becomes}, nil
}

func (r *rig) count(c change) {
	// A large value is read anew each time.
	fields := c.fields()
	delete(fields, "big")
	identity := fmt.Sprint(c.does(), fields)
	before, seen := r.offsets[c.Offset]
	if r.all, r.offsets[c.Offset] = append(r.all, c), identity; seen && before != identity {
		r.reused = append(r.reused, before+" and "+identity)
	}
	if r.floors[c.Log.ID] = max(r.floors[c.Log.ID], c.Log.Committed.Load()); !seen && c.Offset >= r.floors[c.Log.ID] {
		r.counted = append(r.counted, c)
	}
}

type outcome struct {
	records int
	becomes fate
}

func (o *outcome) Len() int      { return o.records }
func (o *outcome) Abandon(error) {}

func (o *outcome) Wait(ctx context.Context, _ time.Duration) (bool, error) {
	if o.becomes == stalls || o.becomes == lingers {
		<-ctx.Done()
	}
	return true, nil
}

func (o *outcome) Err(int) error {
	if o.becomes != safe {
		return connectortest.ErrFailed
	}
	return nil
}

// changes returns what state has counted, and with repeats all that it has got.
func (r *rig) changes(repeats bool) []change {
	r.mu.Lock()
	defer r.mu.Unlock()
	if repeats {
		return slices.Clone(r.all)
	}
	return slices.Clone(r.counted)
}

func (r *rig) problem() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.unready == nil {
		return ""
	}
	return r.unready.Error()
}

func (r *rig) shows(subject string) string { return connectortest.Standing(r.config.Notices, subject) }

func (r *rig) await(what string, condition func() bool) {
	r.t.Helper()
	for end := time.Now().Add(connectortest.Patience); !condition(); time.Sleep(2 * time.Millisecond) {
		require.True(r.t, time.Now().Before(end), "waited in vain for %s; the source reports %q and waits for %q", what, r.problem(), r.shows("waits for"))
	}
}

func (r *rig) awaitProblem(part string) {
	r.t.Helper()
	r.await(part, func() bool { return strings.Contains(r.problem(), strings.ReplaceAll(part, "%", r.name)) })
}

// awaitWaiting returns when the source waits for something, or has got past it.
func (r *rig) awaitWaiting(part string, past func() bool) {
	r.t.Helper()
	r.await(part, func() bool { return strings.Contains(r.shows("waits for"), part) || past() })
}

func (r *rig) complete() bool { return strings.HasPrefix(r.shows("snapshot"), "complete") }

// catchUp waits as a join does, until all is settled that the database has now.
func (r *rig) catchUp() {
	r.t.Helper()
	since := time.Now()
	r.await("the source to catch up", func() bool {
		asked := time.Now()
		lag := r.config.Progress.Tell("i", "node").Lag
		return lag != watermark.NoLag && asked.Add(-time.Duration(lag)).After(since)
	})
}

// expect catches up, and wants exactly these changes to have been counted.
func (r *rig) expect(changes ...string) {
	r.t.Helper()
	r.catchUp()
	var got []string
	for _, c := range r.changes(false) {
		got = append(got, c.String())
	}
	require.Equal(r.t, changes, got)
}

// agree catches up, and compares the usual columns of a table with those of a state and of a sink.
func (r *rig) agree(table string) {
	r.t.Helper()
	r.catchUp()
	want := r.sql("SELECT id, v, big FROM " + table)
	slices.Sort(want)
	for _, repeats := range []bool{false, true} {
		rows := map[any]string{}
		for _, c := range r.changes(repeats) {
			if f := c.fields(); c.Topic != strings.ReplaceAll(table, "%", r.name) {
				continue
			} else if delete(rows, f["id"]); !c.Tombstone {
				rows[f["id"]] = strings.ReplaceAll(fmt.Sprintf("%v|%v|%v", f["id"], f["v"], f["big"]), "<nil>", "NULL")
			}
		}
		if got := slices.Sorted(maps.Values(rows)); !slices.Equal(want, got) {
			r.t.Fatalf("the judge: the copy differs from the table:\n%.24q\n%.24q", got, want)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.reused) > 0 {
		r.t.Fatalf("the judge: one offset was given to %s", r.reused[0])
	}
}

// deferOutcomes lets the source see a distant commit downstream.
func (r *rig) deferOutcomes() {
	r.config.Limit = &ack.Limit{Free: func() int64 { return 1 << 30 }}
	r.config.Limit.Expect(time.Minute)
}

// linger starts a source whose records reach state, but are never confirmed, and waits until state has so many in all.
func (r *rig) linger(records int) {
	r.t.Helper()
	r.deferOutcomes()
	r.decide = func([]change) fate { return lingers }
	r.start()
	r.await("the records", func() bool { return len(r.changes(false)) == records })
}

func (r *rig) holdsTotals() bool {
	_, pending := r.config.Progress.LatestSnapshot()
	return pending
}

// use lets the next source read another server.
func (r *rig) use(db *tabletest.Database) { r.db, r.addr, r.decide = db, db.URL(db.Address), nil }

func (r *rig) gapTexts() (texts []string) {
	for _, gap := range r.heard.Gaps() {
		texts = append(texts, strings.ReplaceAll(gap.Text, r.name, "%"))
	}
	return texts
}

func has(group []change, does string) bool {
	return slices.ContainsFunc(group, func(c change) bool { return c.does() == does })
}
