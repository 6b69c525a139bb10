package command

import (
	"context"
	"log/slog"
	"time"

	"nervix/controlplane/access/audit"
	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/consensus"
	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/setting"
)

// Log makes commands durable. *consensus.Node implements it.
type Log interface {
	// Propose commits and applies a command; the value of its result is a state.Answer.
	Propose(ctx context.Context, command []byte) (consensus.Result, error)
	// ReadIndex returns once everything committed before the call is applied here.
	ReadIndex(ctx context.Context) (consensus.Position, error)
}

// Config says how a Service runs.
type Config struct {
	// Node is the name of this cluster node; pauses are engaged under it.
	Node string
	// Log, State and Cluster are what commands go through.
	Log     Log
	State   *state.Machine
	Cluster Cluster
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
	// Archives carries a BACKUP or RESTORE to its result. Nil executes neither.
	Archives func(context.Context, Leader, *record.Execution) (record.Outcome, error)
	// Retained counts the rows in the state of each part of a domain. Default: none are known.
	Retained func(ctx context.Context, domain string) func(model.Key) int
	// Unready tells why each step of a domain has no working connection. Default: no reason is known.
	Unready func(ctx context.Context, domain string) func(model.Key) error
	// ResetDropped makes all nodes forget the dropped rows of a domain, and returns the lines of the answer. Default: no node counts any.
	ResetDropped func(ctx context.Context, domain string) []string
	// Writable fails while the store takes no changes. New commands are refused with its error; admitted
	// ones go on. Default: never.
	Writable func() error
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
	// Crashes counts the crashes of the process during commands and installations. Default: none are known.
	Crashes *crashloop.Guard
	// ComingUpTimeout is how long repairs wait for a domain that is coming up. Default 5s.
	ComingUpTimeout time.Duration

	// members are those that plans see. Default: Cluster.Members.
	members func() scheduler.Members
}

func (c *Config) prepare() {
	if c.Clock == nil {
		c.Clock = time.Now
	}
	if c.Writable == nil {
		c.Writable = func() error { return nil }
	}
	if c.ResetDropped == nil {
		c.ResetDropped = func(context.Context, string) []string { return nil }
	}
	if c.members == nil {
		c.members = c.Cluster.Members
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
	if c.Crashes == nil {
		c.Crashes = new(crashloop.Guard)
	}
	if c.ComingUpTimeout <= 0 {
		c.ComingUpTimeout = 5 * time.Second
	}
	if c.Maintenance <= 0 {
		c.Maintenance = 5 * time.Second
	}
}

// SettingsOf returns the replicated limits that server settings ask for.
func SettingsOf(s *setting.Server) record.Settings {
	return record.Settings{
		ReplicaCount:          uint32(s.ReplicaCount),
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
