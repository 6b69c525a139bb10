package replica

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/zeebo/xxh3"
	"go.uber.org/goleak"

	"nervix/generated/message"
	"nervix/generated/metric"
	"nervix/generated/operation"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/database"
	"nervix/runtime/store/nodestate"
	"nervix/tools/test/simulation/simnet"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const patience = time.Second

var place = nodestate.Place{Domain: "shop", Kind: "window processor", Name: "sums"}

// world is nodes with hubs and stores on a simulated network, in a bubble. They have one place.
type world struct {
	*testing.T
	*simnet.Network
	ca      *simnet.Authority
	metrics *metric.Families
	names   []string
	env     *database.Environment
	// erratic lets the log be slow and unreliable.
	erratic bool
	// started runs beside each process until that ends; it may be nil.
	started func(*process)
	tasks   sync.WaitGroup
	trap    atomic.Pointer[trap]

	mu      sync.Mutex
	dice    *rand.Rand
	entries []Copies
	grown   chan struct{}
	nodes   map[string]*process
	// left is when the leader heard a node last, while it does not hear it.
	left map[string]time.Time
	runs uint64
}

// process is one run of a node.
type process struct {
	*Node
	world       *world
	name        string
	incarnation uint64
	disk        *vfs.MemFS
	log         *follower
	life        context.Context
	end         context.CancelFunc
	ended       chan struct{}
	// using is held to use the store from outside the process.
	using sync.RWMutex
}

func simulate(t *testing.T, seed uint64, names []string, test func(w *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{
			T: t, Network: simnet.NewNetwork(seed, simnet.Conditions{Latency: time.Millisecond, Jitter: 4 * time.Millisecond}),
			names: names, dice: rand.New(rand.NewPCG(seed, 0)), entries: []Copies{{Primary: names[0]}}, grown: make(chan struct{}),
			nodes: map[string]*process{}, left: map[string]time.Time{},
		}
		w.ca = simnet.NewAuthority(t, w.Entropy("ca"))
		w.metrics, _ = metric.New(nil)
		defer func() {
			for _, p := range w.processes() {
				p.end()
			}
			w.tasks.Wait()
			time.Sleep(time.Minute)
		}()
		test(w)
	})
}

func (w *world) draw(n int) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.dice.IntN(n)
}

func (w *world) upTo(d time.Duration) time.Duration { return time.Duration(w.draw(int(d))) }
func (w *world) chance(oneIn int) bool              { return w.erratic && w.draw(oneIn) == 0 }

// delay is how long the log takes for one step.
func (w *world) delay() time.Duration {
	if w.chance(6) {
		return w.upTo(patience * 2 / 3)
	}
	return w.upTo(10 * time.Millisecond)
}

// start begins a process on a disk. Its applied state may have gone back by any number of entries.
func (w *world) start(name string, disk *vfs.MemFS) *process {
	if former := w.node(name); former != nil {
		<-former.ended
	}
	store, err := nodestate.Open(disk, "nodes", w.env)
	require.NoError(w, err)
	identity := interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}
	certificate, key := w.ca.Issue(identity.URI(), name)
	credentials, err := interconnect.NewCredentials(identity, interconnect.Bundle{CA: w.ca.PEM, Certificate: certificate, Key: key}, nil)
	require.NoError(w, err)
	listener, err := w.Host(name).Listen("1")
	require.NoError(w, err)
	w.runs++
	hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener, Dial: w.Host(name).Dial, Entropy: w.Entropy(fmt.Sprint(name, w.runs))})
	require.NoError(w, err)
	p := &process{world: w, name: name, incarnation: w.runs, disk: disk, ended: make(chan struct{})}
	p.life, p.end = context.WithCancel(context.Background())
	p.log = &follower{process: p}
	p.Node = New(Config{
		Self: name, Store: store, Log: p.log, Hub: hub, Nodes: func() []forward.Node { return w.others(name) },
		Patience: func() time.Duration { return patience }, Metrics: w.metrics, Logger: slog.New(slog.DiscardHandler),
	})
	require.NoError(w, errors.Join(
		interconnect.HandleCall(hub, operation.StateWrite, p.onWrite),
		interconnect.HandleCall(hub, operation.StatePosition, p.onPosition),
		interconnect.HandleCall(hub, operation.StateFetch, p.onFetch),
	))
	w.mu.Lock()
	p.log.show(w.entries[w.dice.IntN(len(w.entries))])
	w.nodes[name] = p
	delete(w.left, name)
	w.mu.Unlock()
	hub.Start()
	w.tasks.Go(p.run)
	for _, peer := range w.processes() {
		if peer != p {
			require.NoError(w, hub.Join(interconnect.Target{Node: peer.name, Endpoint: peer.name + ":1", Incarnation: peer.incarnation}))
		}
		if peer != p && peer.life.Err() == nil {
			require.NoError(w, peer.config.Hub.Join(interconnect.Target{Node: name, Endpoint: name + ":1", Incarnation: p.incarnation}))
		}
	}
	return p
}

func (p *process) run() {
	defer close(p.ended)
	var parts sync.WaitGroup
	parts.Go(p.log.follow)
	if started := p.world.started; started != nil {
		parts.Go(func() { started(p) })
	}
	p.Run(p.life)
	parts.Wait()
	for _, r := range p.open() {
		r.Close()
	}
	p.config.Hub.Close()
	p.using.Lock()
	defer p.using.Unlock()
	assert.NoError(p.world, p.config.Store.Close())
}

// kill ends a process, and returns what its disk has synced. Nothing that it does from then on counts.
func (w *world) kill(name string) *vfs.MemFS {
	p := w.node(name)
	w.deafen(name)
	p.end()
	for _, other := range without(w.names, name) {
		w.Reset(name, other)
	}
	return p.disk.CrashClone(vfs.CrashCloneCfg{})
}

// deafen cuts a node off from the leader and its log alone.
func (w *world) deafen(name string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if _, gone := w.left[name]; !gone {
		w.left[name] = time.Now().Add(-1)
	}
}

func (w *world) cut(name string) {
	w.deafen(name)
	for _, other := range without(w.names, name) {
		w.Cut(name, other)
	}
}

func (w *world) heal(name string) {
	for _, other := range without(w.names, name) {
		w.Heal(name, other)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.left, name)
}

// away returns for how long the leader has not heard a node.
func (w *world) away(name string) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	if since, gone := w.left[name]; gone {
		return time.Since(since)
	}
	return 0
}

func (w *world) node(name string) *process {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.nodes[name]
}

func (w *world) processes() (all []*process) {
	for _, name := range w.names {
		if p := w.node(name); p != nil {
			all = append(all, p)
		}
	}
	return all
}

func (w *world) others(self string) (nodes []forward.Node) {
	for _, p := range w.processes() {
		if away := w.away(p.name); p.name != self {
			nodes = append(nodes, forward.Node{Name: p.name, Incarnation: p.incarnation, Silent: away > patience/2, Lost: away > patience})
		}
	}
	return nodes
}

// eventually fails the test for what does not come within a minute.
func (w *world) eventually(what string, holds func() bool) {
	for began := time.Now(); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			w.Fatalf("waited in vain until %s; the log says %+v", what, w.head())
		}
	}
}

// A state is a list of rows. Two sections of filling make a write longer than a piece.
var filling = sectionOf(make([]byte, 520<<10))

func sectionOf(body []byte) message.Chunk {
	return message.Chunk{Bytes: binary.LittleEndian.AppendUint64(body, xxh3.Hash(body))}
}

func writeOf(whole bool, rows ...uint64) nodestate.Write {
	var body []byte
	for _, row := range rows {
		body = binary.LittleEndian.AppendUint64(body, row)
	}
	return nodestate.Write{Whole: whole, Fingerprint: []byte("rows"), Sections: []message.Chunk{sectionOf(body)}}
}

// rows reads the copy on the disk of a process.
func (p *process) rows() (rows []uint64) {
	for offset, more := uint64(0), true; more; {
		piece, err := p.config.Store.Read(place, offset)
		if assert.NoError(p.world, err); piece == nil {
			return nil
		}
		for _, section := range piece.Sections {
			for body := section.Bytes; len(body) > 8 && len(section.Bytes) != len(filling.Bytes); body = body[8:] {
				rows = append(rows, binary.LittleEndian.Uint64(body))
			}
		}
		offset, more = offset+uint64(len(piece.Sections)), piece.More
	}
	return rows
}

// at returns the position of the copy on the disk of a process, unless that has ended.
func (p *process) at() (_ nodestate.Position, runs bool) {
	p.using.RLock()
	defer p.using.RUnlock()
	if p.life.Err() != nil {
		return nodestate.Position{}, false
	}
	found, err := p.config.Store.Copy(place)
	if assert.NoError(p.world, err); found == nil {
		return nodestate.Position{}, true
	}
	return found.At, true
}
