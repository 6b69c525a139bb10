package interconnect

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"io"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// Config assembles a hub. Credentials and Listener are required.
type Config struct {
	Credentials *Credentials
	// Listener accepts all traffic from other nodes. Hub.Close closes it.
	Listener net.Listener
	// Dial resolves and dials an endpoint, anew for each attempt. The default is a net.Dialer.
	Dial func(ctx context.Context, network, endpoint string) (net.Conn, error)
	// Entropy is the source of the process epoch. The default is crypto/rand.
	Entropy io.Reader
	// Raised tells that every member has this build, so that a peer of the last release is refused. Default: never.
	Raised func() bool
	// Ended is told how long each outgoing request and event took, and its failure. It must not block.
	Ended  func(operation.Quota, time.Duration, error)
	Logger *slog.Logger
}

// Peer is the authenticated other end of a connection.
type Peer struct {
	Node, Endpoint string
	// Epoch tells one process of the node from another.
	Epoch uint64
	// SameBuild tells that the peer can decode what was added since the last release. Sending any other one a later
	// operation, or a record in which a later field has a value, fails with failure.ReleasePending.
	SameBuild bool
}

// Hub is the transport of one node. It is safe for concurrent use.
type Hub struct {
	config Config
	self   Identity
	epoch  uint64
	life   context.Context
	end    context.CancelCauseFunc
	tasks  sync.WaitGroup

	in, out     direction
	budgets     [len(operation.Budgets)]budget
	workerPools [len(operation.Crews)]workerPool

	grants atomic.Int64

	// These are replaced whole under mu, and read without it.
	current  atomic.Pointer[generation]
	targets  atomic.Pointer[map[string]*target]
	handlers atomic.Pointer[map[string]handler]

	mu       sync.Mutex
	live     map[string]bool // nil until discovery has published
	bound    map[binding]int
	failures Failures

	closing sync.RWMutex // orders the start of tasks before the wait for them
}

// New returns a hub that accepts no connection before Start.
func New(config Config) (*Hub, error) {
	if config.Dial == nil {
		config.Dial = new(net.Dialer).DialContext
	}
	if config.Entropy == nil {
		config.Entropy = rand.Reader
	}
	if config.Raised == nil {
		config.Raised = func() bool { return false }
	}
	if config.Ended == nil {
		config.Ended = func(operation.Quota, time.Duration, error) {}
	}
	config.Logger = cmp.Or(config.Logger, slog.New(slog.DiscardHandler))
	h := &Hub{config: config, self: config.Credentials.identity, bound: map[binding]int{}}
	if err := binary.Read(config.Entropy, binary.BigEndian, &h.epoch); err != nil {
		return nil, fmt.Errorf("drawing the process epoch: %w", err)
	}
	h.life, h.end = context.WithCancelCause(context.Background())
	h.current.Store(&generation{config.Credentials, 1, make(chan struct{})})
	h.targets.Store(&map[string]*target{})
	h.handlers.Store(&map[string]handler{})
	h.in.init()
	h.out.init()
	for i, c := range operation.Crews {
		h.workerPools[i] = workerPool{make(semaphore, c.Workers), make(semaphore, c.Workers+c.Waiting)}
	}
	return h, nil
}

// Epoch returns the random number that names this process.
func (h *Hub) Epoch() uint64 { return h.epoch }

// Start begins to accept connections.
func (h *Hub) Start() { h.spawn(h.accept) }

// Close refuses new exchanges, fails those that wait, and closes inbound connections at once. Outgoing
// exchanges in flight get ten seconds. Close waits for the handlers, which must end with their context.
func (h *Hub) Close() {
	h.closing.Lock()
	h.end(&failure.InterconnectClosed{})
	h.closing.Unlock()
	_ = h.config.Listener.Close()
	h.tasks.Wait()
}

// enter counts a task that Close waits for. It returns false once the hub is closing.
func (h *Hub) enter() bool {
	h.closing.RLock()
	defer h.closing.RUnlock()
	if h.life.Err() != nil {
		return false
	}
	h.tasks.Add(1)
	return true
}

// spawn starts a task unless the hub is closing.
func (h *Hub) spawn(task func()) {
	if h.enter() {
		go func() {
			defer h.tasks.Done()
			task()
		}()
	}
}

func (h *Hub) full(resource string) error {
	return &failure.InterconnectFull{Node: h.self.Node, Resource: resource}
}

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
