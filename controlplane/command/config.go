package command

import (
	"context"
	"log/slog"
	"time"

	"nervix/controlplane/access/audit"
	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/consensus"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/setting"
	"nervix/runtime/pause"
)

// Log makes commands durable. *consensus.Node implements it.
type Log interface {
	// Propose commits and applies a command; the value of its result is a state.Answer.
	Propose(ctx context.Context, command []byte) (consensus.Result, error)
	// ReadIndex returns once everything committed before the call is applied here.
	ReadIndex(ctx context.Context) (consensus.Position, error)
}

// Runtime applies committed state on the nodes. Every method is idempotent, because a command that
// was interrupted is applied again, and is called for one change of a domain at a time. Failures are
// definitive unless the context has ended.
type Runtime interface {
	// Engage pauses what a model change asks for and returns once the affected work is drained. It is
	// called before anything is recorded, for running domains and levels above DYNAMIC only. On failure
	// the old graph has resumed; unless the failure is a timeout, nothing had paused.
	Engage(ctx context.Context, id pause.Identity, domain string, change *quiesce.Result) error
	// Status returns what the participants know of a pause.
	Status(ctx context.Context, id pause.Identity) (pause.Status, error)
	// Release ends a pause, with whatever graph is then installed. It follows every Engage, also a failed
	// one, and takes effect even if the context has ended.
	Release(ctx context.Context, id pause.Identity) error
	// Prepare brings every live node to the committed state of a domain, running or passive, with
	// no source started that did not run before. A stopped domain has no running source or task
	// afterwards. Widened tells that a change could not be applied in place and that the domain was
	// rebuilt instead, also when that failed in the end. Of a dropped domain nothing is left afterwards.
	Prepare(ctx context.Context, domain string) (widened bool, err error)
	// Activate starts the sources and listeners of a prepared running domain and returns when all
	// are past their startup boundary.
	Activate(ctx context.Context, domain string) error
}

// Config says how a Service runs.
type Config struct {
	// Node is the name of this cluster node; pauses are engaged under it.
	Node string
	// Log, State and Runtime are what commands go through.
	Log     Log
	State   *state.Machine
	Runtime Runtime
	// Members captures the cluster nodes that count for schedules.
	Members func() scheduler.Members
	// Spread tells that Runtime runs domains on all of them. Otherwise this node takes the domains over.
	Spread bool
	// Silent reports whether Runtime waits for a member that does not answer and is not lost yet. Default: never.
	Silent func() bool
	// Gather returns once the members that have restarted run a domain again. It fails only with the context. It may be nil.
	Gather func(ctx context.Context, domain string) error
	// Settings are the limits that the cluster goes by once this node leads.
	Settings record.Settings
	// DeriveQuiesce is the setting of the same name.
	DeriveQuiesce bool
	// PlainOnly tells that the nodes have no HTTPS listener.
	PlainOnly bool
	// ContentCheck judges the content of resources; nil takes it unread.
	ContentCheck registry.ContentCheck
	// Superuser and Password are the user that always exists. An empty password keeps the stored one.
	Superuser, Password string
	// NewAdmins makes every new user an ADMIN of the cluster.
	NewAdmins bool
	// Audit gets a line for every command; it may be nil.
	Audit *audit.Log
	// Writable fails while the store takes no changes. New commands are refused with its error; admitted
	// ones go on. Default: never.
	Writable func() error
	// Redirect returns failure.NotLeader or failure.NoLeaderAddress for a request that needs the leader.
	// Default: no leader is known.
	Redirect func() error
	// Remove takes a cluster node out of the membership. It fails with failure.LiveNode for one that is
	// available. A cluster of one needs none.
	Remove func(ctx context.Context, node string) error
	// Distribute returns once every available cluster node has the content of an upload. Its failures are
	// definitive unless the context has ended. A cluster of one needs none.
	Distribute func(ctx context.Context, upload *record.ResourceVersion) error
	// Forget removes what this cluster node has saved under the names of nodes of a domain. Namesakes may have
	// been dropped under another leader. Default: nothing is saved.
	Forget func(domain string, nodes []model.Key) error
	// Clock gives the time of the leader. Default: time.Now.
	Clock func() time.Time
	// Metrics count executions and changes; nil exposes nothing.
	Metrics *metric.Families
	// Logger takes what operators read. Default: slog.Default.
	Logger *slog.Logger
	// Concurrent bounds the executions that run at a time. Default 256.
	Concurrent int
	// Maintenance is the interval of fence, expiry and the pick-up of interrupted executions.
	// Default 5s.
	Maintenance time.Duration
	// Attempts counts the deaths of the process during commands and installations. Default: none are known.
	Attempts *crashloop.Attempts
	// Patience is how long reads and repairs wait for a domain that is coming up. Default 5s.
	Patience time.Duration
}

func (c *Config) prepare() {
	if c.Clock == nil {
		c.Clock = time.Now
	}
	if c.Writable == nil {
		c.Writable = func() error { return nil }
	}
	if c.Redirect == nil {
		c.Redirect = func() error { return &failure.NoLeaderAddress{Reason: "no leader is known"} }
	}
	if c.Forget == nil {
		c.Forget = func(string, []model.Key) error { return nil }
	}
	if c.Metrics == nil {
		// Without a registry nothing can collide.
		c.Metrics, _ = metric.New(nil)
	}
	if c.Logger == nil {
		c.Logger = slog.Default()
	}
	if c.Concurrent <= 0 {
		c.Concurrent = 256
	}
	if c.Attempts == nil {
		c.Attempts = new(crashloop.Attempts)
	}
	if c.Silent == nil {
		c.Silent = func() bool { return false }
	}
	if c.Patience <= 0 {
		c.Patience = 5 * time.Second
	}
	if c.Maintenance <= 0 {
		c.Maintenance = 5 * time.Second
	}
}

// SettingsOf returns the replicated limits that server settings ask for.
func SettingsOf(s *setting.Server) record.Settings {
	return record.Settings{
		RetryValidity:         s.CommandRetryValidity.Milliseconds(),
		HistoryCapacity:       uint64(s.CommandHistoryCapacity),
		TransactionIdle:       s.TransactionIdleTimeout.Milliseconds(),
		TransactionStatements: uint64(s.TransactionMaxStatements),
		TransactionSource:     uint64(s.TransactionMaxSourceBytes),
		TransactionsLive:      uint64(s.TransactionMaxOpen),
		TransactionsOwned:     uint64(s.TransactionMaxOpenPerOwner),
		TombstoneRetention:    s.TransactionTombstoneRetention.Milliseconds(),
	}
}
