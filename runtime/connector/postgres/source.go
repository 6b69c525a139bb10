package postgres

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/zeebo/xxh3"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

// source captures the changes of a publication, in one session after another.
type source struct {
	*connector.Status
	config connector.SourceConfig
	plan   *revision.PostgresSource
	// queries and replication are the settings of the two connections of a session.
	queries, replication *pgconn.Config
	timeout              time.Duration
	fields               fields
	// chunkRows is the most rows of a chunk, and interval the time between two looks at the slot and the publication.
	chunkRows int
	interval  time.Duration

	admission connector.Admission
	bookmark  *bookmark // nil until it is loaded
	// impaired tells that the ingestor has yet to hear that the source delivers, and gap is the last interruption that was told.
	impaired bool
	gap      string
	// remark is the last remark about partitions.
	remark string
}

// OpenSource checks the client and prepares a source. It does not connect.
func OpenSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, ok := config.Source.(*revision.PostgresSource)
	if !ok || config.Client == nil || config.Offsets == nil {
		return nil, &failure.Internal{Detail: "a PostgreSQL source has another plan, no client or no place for its offsets"}
	}
	queries, own, err := read(config.Client, "nervix "+config.Domain+"."+config.Ingestor)
	if err != nil {
		return nil, err
	}
	fixFormats(queries)
	// A role that may only read is welcome, but a standby cannot tell how far its primary has come.
	queries.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsPrimary
	queries.RuntimeParams["search_path"], queries.RuntimeParams["statement_timeout"] = "pg_catalog", "0"
	replication := queries.Copy()
	replication.DialFunc = dialGathering(queries.DialFunc)
	replication.RuntimeParams["replication"] = "database"
	if config.Ownership != nil {
		replication.RuntimeParams["application_name"] = fmt.Sprintf("nervix %x", xxh3.HashString128(config.Ownership.ID()).Bytes())
	}
	// A policy must not hide rows from the snapshot, and a locked table must not stop the stream.
	queries.RuntimeParams["row_security"], queries.RuntimeParams["lock_timeout"] = "off", "500ms"
	queries.RuntimeParams["default_transaction_isolation"], queries.RuntimeParams["jit"] = "read committed", "off"
	config.Progress.BacklogUnknown()
	if !plan.WithoutSnapshot {
		config.Progress.Snapshot(config.Rewound.Number, false)
	}
	return &source{
		Status: connector.NewStatus(config.Ingestor), config: config, plan: plan, queries: queries, replication: replication,
		timeout: cmp.Or(own.Timeout, table.DefaultTimeout), fields: fieldsOf(config.Codec), chunkRows: 8192, interval: time.Second,
		impaired: true,
	}, nil
}

// Run reads until the context ends.
func (s *source) Run(ctx context.Context, admission connector.Admission) error {
	s.admission = admission
	s.ReportTo(admission)
	defer s.MarkReady()
	backoff := connector.NewBackoff(connector.DefaultRetry)
	for doubted := false; ; {
		c := &session{source: s, doubted: doubted}
		err := c.run(ctx)
		s.config.Progress.BacklogUnknown()
		if ctx.Err() != nil {
			return nil
		}
		if c.worked {
			backoff.Reset()
		}
		// What has stopped a running stream for a known reason will probably stop the next one too.
		_, typed := failure.Of(err)
		if doubted = typed && c.stream != nil; !typed {
			err = trouble(s.queries, err)
		}
		delay := backoff.Next()
		s.fail(err, delay)
		s.MarkReady()
		if !clock.Sleep(ctx, delay) {
			return nil
		}
	}
}

func (s *source) fail(err error, delay time.Duration) {
	s.impaired = true
	s.Report(err, delay)
}

func (s *source) recovered() {
	if s.impaired {
		s.impaired = false
		s.Report(nil, 0)
	}
}

func unprepared(reason, remedy string) error {
	return &failure.CaptureUnprepared{Reason: reason, Remedy: remedy}
}
