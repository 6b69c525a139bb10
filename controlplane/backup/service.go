package backup

import (
	"context"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"nervix/controlplane/command"
	"nervix/controlplane/resource"
	"nervix/controlplane/resource/contentcheck"
	"nervix/controlplane/state"
	"nervix/generated/metric"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/runtime/clock"
	"nervix/runtime/execution"
	"nervix/runtime/interconnect"
	"nervix/runtime/replica"
	"nervix/runtime/store/content"
	"nervix/runtime/store/database"
	"nervix/runtime/store/nodestate"
)

// Point is a moment of a backup or restore at which a fault must do no harm.
type Point string

// The points of a backup, and then those of a restore.
const (
	Locked      Point = "locked"
	Paused      Point = "paused"
	Pinned      Point = "pinned" // an owner has answered, and others may not have
	Released    Point = "released"
	Fetching    Point = "fetching"
	Staged      Point = "staged"
	Undelivered Point = "undelivered" // the outcome is stored
	Downloading Point = "downloading"
	Delivered   Point = "delivered" // the client has yet to rename its file

	Uploading     Point = "uploading"
	Verified      Point = "verified"
	UsersImported Point = "users"
	Created       Point = "created"
	Versioned     Point = "versioned"
	Defined       Point = "defined"
	BetweenPieces Point = "pieces"
	BetweenPlaces Point = "places"
	Written       Point = "written"
	Completed     Point = "completed"
)

// Config assembles the Service of one node.
type Config struct {
	// Self is the name of this node, and Cluster that of its cluster.
	Self, Cluster, Superuser string
	State                    *state.Machine
	Host                     *execution.Host
	Store                    *nodestate.Store
	Replicas                 *replica.Node
	Resources                *resource.Store
	// Staging is the directory of the archives on their way. It is emptied. Directories tells how much room it has.
	Staging     string
	Directories *database.Directories
	// Folders and Secrets have what restored clients name.
	Folders contentcheck.Folders
	Secrets content.Secrets
	// Timeout is that of a cut whose statement names none.
	Timeout time.Duration
	// ProposalBytes bounds an entry of the log.
	ProposalBytes int
	Metrics       *metric.Families
	Logger        *slog.Logger
	// Reached is called at each point, and may hold the work up until the context ends. It may be nil.
	Reached func(context.Context, Point)
}

// Service is one node's part in backups and restores. It is safe for concurrent use.
type Service struct {
	config Config
	hub    *interconnect.Hub // nil on a single server
	pins   pins
	// delivered is when a client last took a whole archive, in Unix seconds.
	delivered atomic.Int64

	mu        sync.Mutex
	downloads map[string]*download // by reference
	offers    map[string]*offer    // likewise
	offered   chan struct{}        // closed and replaced with each offer
}

// Open returns a service that must Run. It fails with failure.StoreUnavailable.
func Open(config Config) (*Service, error) {
	if err := os.RemoveAll(config.Staging); err != nil {
		return nil, database.Unavailable(config.Staging, err)
	}
	if config.Reached == nil {
		config.Reached = func(context.Context, Point) {}
	}
	s := &Service{config: config, downloads: map[string]*download{}, offers: map[string]*offer{}, offered: make(chan struct{})}
	s.pins.cuts = map[cutName]*pinned{}
	config.Metrics.BackupLastSuccessTimestampSeconds.Watch(func() float64 { return float64(s.delivered.Load()) })
	for _, outcome := range []string{metric.OutcomeSuccess, metric.OutcomeFailure} {
		s.count(outcome, 0) // An alarm on an increase would miss the first of a series.
	}
	return s, nil
}

func (s *Service) count(outcome string, backups float64) {
	s.config.Metrics.BackupsTotal.With(metric.OutcomeLabels{Outcome: outcome}).Add(backups)
}

// sweepInterval lies between two looks for what nobody will ask for any more.
const sweepInterval = time.Second

// Run removes archives and pins that have expired, until the context ends.
func (s *Service) Run(ctx context.Context) {
	for clock.Sleep(ctx, sweepInterval) {
		s.pins.expire(time.Now().Add(-pinPatience))
		s.sweep(false)
	}
}

// Close removes all archives and pins. It comes before the store closes.
func (s *Service) Close() {
	s.pins.close()
	s.sweep(true)
}

// Execute is command.Config.Archives.
func (s *Service) Execute(ctx context.Context, leader command.Leader, e *record.Execution) (record.Outcome, error) {
	if m, is := e.Statement.(*statement.Backup); is {
		return s.backup(ctx, leader, e, m)
	}
	return s.restore(ctx, leader, e)
}

func (s *Service) view() *state.View { return s.config.State.View() }

// validity is how long an archive waits for its client, and a restore for its archive.
func (s *Service) validity() time.Duration {
	return time.Duration(s.view().Settings.RetryValidity) * time.Millisecond
}
