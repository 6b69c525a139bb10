package lake

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
	"nervix/runtime/connector/lake/files"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/table/tabletest"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/watermark"
)

// reading is an ingestor FROM FILES over its starts. Its files are lines of text.
type reading struct {
	t      *testing.T
	plan   revision.FileSource
	config connector.SourceConfig
	// Either folder or cloud has the files.
	folder string
	cloud  *laketest.Cloud
	graph  connectortest.Graph
	heard  connectortest.Heard
	disk   disk
}

func newReading(t *testing.T, system string) *reading {
	r := &reading{t: t, plan: revision.FileSource{Location: "in"}, graph: connectortest.Graph{Acknowledged: true}}
	r.config = connector.SourceConfig{
		Ingestor: "i", Source: &r.plan, Offsets: &r.disk, Limit: &ack.Limit{},
		Codec:    &revision.Codec{Wire: &revision.TextWire{Format: revision.TextFormatText}},
		Schema:   &revision.Schema{Fields: []revision.Field{tabletest.Column("line", datatype.KindString)}},
		Delivery: revision.Delivery{Mode: revision.AckModeParallel, Window: ack.ElasticMax, AckTimeout: int64(100 * time.Hour)},
	}
	if system == "FOLDER" {
		r.folder = t.TempDir()
		r.config.Client = &revision.Client{Name: "c", System: system, Settings: []revision.Setting{{Key: "path", Value: r.folder}}}
	} else {
		r.cloud = laketest.NewCloud(t, nil)
		r.config.Client, r.plan.Location = r.cloud.Client(system), buckets[system]+"/in"
	}
	return r
}

// put writes a file below the location.
func (r *reading) put(name string, lines ...string) {
	content := []byte(strings.Join(lines, "\n"))
	if r.cloud != nil {
		r.cloud.Set(filepath.Join("in", name), content)
		return
	}
	require.NoError(r.t, os.MkdirAll(filepath.Dir(r.path(name)), 0o700))
	require.NoError(r.t, os.WriteFile(r.path(name), content, 0o600))
}

func (r *reading) path(name string) string { return filepath.Join(r.folder, "in", name) }

// start runs a source until stop is called or the test ends.
func (r *reading) start() (stop func()) {
	r.config.Notices, r.config.Progress = r.heard.Notices(), watermark.New(clock.Wall{}, true)
	source, err := files.Folders{Shared: []string{r.folder}}.Open(r.t.Context(), r.config)
	require.NoError(r.t, err)
	ctx, cancel := context.WithCancel(r.t.Context())
	ended := make(chan error, 1)
	go func() { ended <- source.Run(ctx, admission{&r.graph, r.config.Progress}) }()
	stop = sync.OnceFunc(func() {
		cancel()
		require.NoError(r.t, <-ended)
	})
	r.t.Cleanup(stop)
	<-source.Ready()
	r.config.Progress.Stall(watermark.Starting, false)
	return stop
}

func (r *reading) until(what string, reached func() bool) {
	r.t.Helper()
	for limit := time.Now().Add(connectortest.Patience); !reached(); time.Sleep(time.Millisecond) {
		require.True(r.t, time.Now().Before(limit), "waited in vain for %s: %v", what, r.graph.State())
	}
}

func (r *reading) finished() bool {
	return strings.Contains(r.standing("files"), ", finished")
}

func (r *reading) standing(subject string) string {
	return connectortest.Standing(r.config.Notices, subject)
}

// once runs a source without EVERY to its end, and returns what it has admitted.
func (r *reading) once() []string {
	r.t.Helper()
	before := len(r.graph.Records())
	defer r.start()()
	r.until("the end", r.finished)
	return r.graph.Records()[before:]
}

// admission does for a Graph what an ingestor does. A record that is a time of RFC 3339 is dated so.
type admission struct {
	*connectortest.Graph
	progress *watermark.Source
}

func (a admission) Admit(ctx context.Context, p connector.Payloads) (connector.Attempt, error) {
	var times []int64
	if p.File.Damage != nil {
		p.Records = [][]byte{[]byte(p.File.Damage.Error())}
	}
	for row := range p.File.Lines {
		if p.Record != nil {
			p.Records = append(p.Records, []byte(p.Record.Column(0).ValueStr(row)))
		}
		if at, err := time.Parse(time.RFC3339, string(p.Records[row])); err == nil {
			times = append(times, at.UnixNano())
		}
		p.Positions = append(p.Positions, connector.Position{Topic: p.File.Path, Log: p.Log, Offset: p.Offset + int64(row)})
	}
	if times != nil {
		a.progress.Observe(0, p.Offset, p.Offset+int64(len(times))-1, times, nil)
	}
	return a.Graph.Admit(ctx, p)
}

// disk keeps offsets. It fails from the save with the number crash on, which it still stores with landing.
type disk struct {
	mu           sync.Mutex
	saved        *checkpoint.Offsets
	saves, crash int
	landing      bool
	// written counts the bytes of digests, and opened the entries of open files.
	written, opened int
}

func (d *disk) Load(context.Context) (*checkpoint.Offsets, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.saved, nil
}

func (d *disk) Save(_ context.Context, offsets *checkpoint.Offsets) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.saves++
	d.opened += len(offsets.Files.Open)
	if d.crash == 0 || d.saves < d.crash || d.saves == d.crash && d.landing {
		d.saved, d.written = nodestate.FollowOffsets(d.saved, offsets.Clone()), d.written+len(offsets.Files.Digests)
	}
	if d.crash > 0 && d.saves >= d.crash {
		return errors.New("the disk is gone")
	}
	return nil
}

func (d *disk) failed() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.saves >= d.crash
}

func numbered(prefix string, count int) (lines []string) {
	for i := range count {
		lines = append(lines, fmt.Sprintf("%s%04d", prefix, i))
	}
	return lines
}
