package distribution

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"
	"log/slog"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/fileset"
	"nervix/controlplane/resource"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/generated/record"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

// world is the nodes a, b and c on an in-memory network. The test plays their replicated state and availability.
type world struct {
	t       *testing.T
	network *simnet.Network
	a, b, c *site

	mu          sync.Mutex
	unavailable map[string]bool
}

// site is one node.
type site struct {
	*Distributor
	world      *world
	name, path string
	hub        *interconnect.Hub
	store      *resource.Store
	unfit      atomic.Pointer[error]
	arrivals   atomic.Int32
	log        lockedText
	stop       func()

	named   Named // under the mutex of the world
	changed chan struct{}
}

type lockedText struct {
	mu   sync.Mutex
	text []byte
}

func (l *lockedText) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.text = append(l.text, p...)
	return len(p), nil
}

func (l *lockedText) count(part string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return bytes.Count(l.text, []byte(part))
}

func elapse(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// inWorld connects three nodes. None of them distributes before its start.
func inWorld(t *testing.T, test func(t *testing.T, w *world)) {
	synctest.Test(t, func(t *testing.T) {
		defer elapse(time.Minute)
		w := &world{t: t, network: simnet.NewNetwork(1, simnet.Conditions{Latency: time.Millisecond}), unavailable: map[string]bool{}}
		ca := simnet.NewAuthority(t, w.network.Entropy("ca"))
		w.a, w.b, w.c = w.newSite(ca, "a"), w.newSite(ca, "b"), w.newSite(ca, "c")
		for _, s := range w.sites() {
			defer s.hub.Close()
			defer func() { s.stop() }()
			for _, other := range w.sites() {
				if other != s {
					require.NoError(t, s.hub.Join(interconnect.Target{Node: other.name, Endpoint: other.name + ":1"}))
				}
			}
		}
		elapse(time.Second)
		test(t, w)
	})
}

func (w *world) sites() []*site { return []*site{w.a, w.b, w.c} }

func (w *world) newSite(ca *simnet.Authority, name string) *site {
	identity, host := interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}, w.network.Host(name)
	certificate, key := ca.Issue(identity.URI(), name)
	credentials, err := interconnect.NewCredentials(identity, interconnect.Bundle{CA: ca.PEM, Certificate: certificate, Key: key}, nil)
	require.NoError(w.t, err)
	listener, err := host.Listen("1")
	require.NoError(w.t, err)
	s := &site{world: w, name: name, path: w.t.TempDir(), changed: make(chan struct{}), stop: func() {}}
	s.hub, err = interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener, Dial: host.Dial})
	require.NoError(w.t, err)
	s.store, err = resource.Open(s.path, fileset.Limits{Files: 10, Bytes: 1 << 30}, resource.Uploads{Places: 1, Idle: time.Minute})
	require.NoError(w.t, err)
	s.hub.Start()
	return s
}

func (w *world) nodes() (nodes []Node) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, s := range w.sites() {
		nodes = append(nodes, Node{Name: s.name, Available: !w.unavailable[s.name]})
	}
	return nodes
}

func (w *world) setAvailable(s *site, available bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unavailable[s.name] = !available
}

// commit gives all nodes the next state, which names these contents.
func (w *world) commit(contents ...*content) {
	for _, s := range w.sites() {
		s.apply(contents...)
	}
}

func (s *site) apply(contents ...*content) {
	s.world.mu.Lock()
	defer s.world.mu.Unlock()
	s.named = Named{Index: s.named.Index + 1}
	for _, c := range contents {
		s.named.Roots = append(s.named.Roots, c.Root)
	}
	close(s.changed)
	s.changed = make(chan struct{})
}

func (w *world) start(sites ...*site) {
	for _, s := range sites {
		var err error
		s.Distributor, err = New(Config{
			Self: s.name, Hub: s.hub, Store: s.store, Nodes: w.nodes, Watch: s.watch, Writable: s.writable,
			Arrived: func() { s.arrivals.Add(1) }, Logger: slog.New(slog.NewTextHandler(&s.log, nil)),
		})
		require.NoError(w.t, err)
		ctx, cancel := context.WithCancel(w.t.Context())
		var running sync.WaitGroup
		running.Go(func() { s.Run(ctx) })
		s.stop = func() { cancel(); running.Wait() }
	}
}

func (s *site) watch() (Named, <-chan struct{}) {
	s.world.mu.Lock()
	defer s.world.mu.Unlock()
	return s.named, s.changed
}

func (s *site) writable() error {
	if err := s.unfit.Load(); err != nil {
		return *err
	}
	return nil
}

// entries lists the directory of the store.
func (s *site) entries() []os.DirEntry {
	entries, err := os.ReadDir(s.path)
	require.NoError(s.world.t, err)
	return entries
}

// await begins the barrier of an upload.
func (s *site) await(c *content) <-chan error {
	result := make(chan error, 1)
	go func() { result <- s.Await(s.world.t.Context(), &c.ResourceVersion) }()
	return result
}

// content is an empty file, and one with bytes in a folder.
type content struct {
	record.ResourceVersion
	manifest fileset.Manifest
	bytes    []byte
}

func newContent(t *testing.T, text string, times int) *content {
	c := &content{bytes: bytes.Repeat([]byte(text), times)}
	empty, full := sha256.Sum256(nil), sha256.Sum256(c.bytes)
	c.manifest.Files = []fileset.ManifestFile{{Path: "empty", SHA256: empty[:]}, {Path: "in/rows", Size: uint64(len(c.bytes)), SHA256: full[:]}}
	var err error
	c.ResourceVersion, err = resource.Describe(&c.manifest)
	require.NoError(t, err)
	return c
}

// take stores a content as an upload does.
func (s *site) take(c *content) {
	t := s.world.t
	u, err := s.store.Begin(t.Context(), "ann", &c.manifest)
	require.NoError(t, err)
	defer u.Close()
	_, err = u.Write(t.Context(), c.bytes)
	require.NoError(t, err)
	_, err = u.Complete(t.Context())
	require.NoError(t, err)
}

// pretend makes a node that is not started claim every content, and send what a function makes of its archive.
// It returns the number of downloads.
func (s *site) pretend(change func(ctx context.Context, archive []byte) io.Reader) *atomic.Int32 {
	t, downloads := s.world.t, new(atomic.Int32)
	require.NoError(t, interconnect.HandleCall(s.hub, operation.ResourceStatus,
		func(_ context.Context, _ interconnect.Peer, q *message.ContentQuestion) (*message.ContentAnswer, error) {
			return &message.ContentAnswer{Contents: slices.Repeat([]message.ContentStatus{{Ready: true}}, len(q.Contents))}, nil
		}))
	require.NoError(t, interconnect.HandleFetch(s.hub, operation.ResourceArchiveFetch,
		func(ctx context.Context, _ interconnect.Peer, c *message.Content) (io.ReadCloser, int64, error) {
			downloads.Add(1)
			archive, length, err := s.store.Archive(c.Root)
			if err != nil {
				return nil, 0, err
			}
			defer archive.Close()
			whole, err := io.ReadAll(archive)
			return io.NopCloser(change(ctx, whole)), length, err
		}))
	return downloads
}

// halting sends half of an archive, and the rest once a gate is closed.
func halting(gate <-chan struct{}) func(context.Context, []byte) io.Reader {
	return func(ctx context.Context, archive []byte) io.Reader {
		half := len(archive) / 2
		return io.MultiReader(bytes.NewReader(archive[:half]), gated{ctx, gate}, bytes.NewReader(archive[half:]))
	}
}

type gated struct {
	ctx  context.Context
	gate <-chan struct{}
}

func (g gated) Read([]byte) (int, error) {
	select {
	case <-g.gate:
		return 0, io.EOF
	case <-g.ctx.Done():
		return 0, g.ctx.Err()
	}
}
