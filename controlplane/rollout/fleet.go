package rollout

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"nervix/controlplane/agent"
	"nervix/controlplane/state"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// Commands is what a fleet asks of the command service. *command.Service implements it.
type Commands interface {
	View() *state.View
	Outdated(d *state.Domain) bool
	Reassign(ctx context.Context, domain string) error
	Reinstall(domain string)
	Failure(domain string) error
	ContentArrived()
	// Attempt runs a part of the installation of a domain, unless that has ended this process too often.
	Attempt(ctx context.Context, domain string, install func() error) error
}

// Config assembles the part of one node.
type Config struct {
	Self        string
	Hub         *interconnect.Hub
	Attendance  *Attendance
	Application *agent.Application
	// Applied returns once this node has applied a log index.
	Applied func(ctx context.Context, index uint64) error
	// Current is called when the leader has installed every domain here.
	Current func()
	Logger  *slog.Logger
}

// Fleet is one node's part in the runtime of a cluster. It is safe for concurrent use.
type Fleet struct {
	config   Config
	commands Commands
	life     context.Context
	end      context.CancelFunc
	tasks    sync.WaitGroup

	// The leader's side.
	orders atomic.Uint64 // numbers them
	notify chan struct{}
	roster roster

	// The side of every node.
	run      uint64 // never 0
	arrivals atomic.Uint64
	left     atomic.Bool
	mu       sync.Mutex
	term     uint64 // the latest one that was heard of
	duties   map[slot]*duty
	working  sync.WaitGroup // of the duties
}

// New returns a fleet that obeys nobody before Serve.
func New(config Config) *Fleet {
	f := &Fleet{config: config, notify: make(chan struct{}, 1), run: rand.Uint64() | 1, duties: map[slot]*duty{}}
	f.life, f.end = context.WithCancel(context.Background())
	f.roster.reset()
	return f
}

// Serve begins to obey the leader, until Close.
func (f *Fleet) Serve(commands Commands) error {
	f.commands = commands
	f.tasks.Go(f.watch)
	return errors.Join(
		interconnect.HandleCall(f.config.Hub, operation.RollCall, f.attend),
		interconnect.HandleCall(f.config.Hub, operation.DomainOrder, f.obey),
	)
}

// Leave refuses further orders, and lets the duties finish without meetings. It comes before the host closes: a drain
// that was cut short would lose rows, and one that waited at a meeting would keep the host from its own. The leader
// still learns how these duties end, so that the other nodes finish theirs.
func (f *Fleet) Leave() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.left.Store(true)
	for _, d := range f.duties {
		d.leave()
	}
}

// Close ends all duties and waits for them. It may be called again.
func (f *Fleet) Close() {
	f.mu.Lock()
	f.end()
	f.mu.Unlock()
	f.tasks.Wait()
	f.working.Wait()
}

// ContentArrived lets the leader try the domains again that lacked the content of a resource here.
func (f *Fleet) ContentArrived() { f.arrivals.Add(1) }

// sleep returns false if the context ends before the time has passed.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
