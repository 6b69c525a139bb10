package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/runtime/connector/table"
)

// asReplica lasts for one transaction. Behind a pooler, a setting of the session would miss the next transaction, and reach other clients.
const asReplica = "SELECT pg_catalog.set_config('session_replication_role', 'replica', true)"

const replicaSetting = "'session_replication_role' = 'replica'"

// setRole comes before the statements of a transaction.
func (d *database) setRole(batch *pgconn.Batch) {
	if d.replica {
		batch.ExecParams(asReplica, nil, nil, nil, nil)
	}
}

// checkRole tells of a missing privilege before the first row, and with its remedy.
func (d *database) checkRole(ctx context.Context) error {
	if !d.replica {
		return nil
	}
	err := d.conn.Exec(ctx, asReplica).Close()
	if e, answered := errors.AsType[*pgconn.PgError](err); answered && e.Code == "42501" {
		return fmt.Errorf("%w; the user must be a superuser, or have GRANT SET ON PARAMETER session_replication_role", d.trouble(err))
	}
	return d.trouble(err)
}

// warnOfRole names the setting if a foreign key has refused a row.
func (d *database) warnOfRole(err error) {
	e, answered := errors.AsType[*pgconn.PgError](err)
	if answered && e.Code == "23503" && !d.replica {
		table.WarnOfForeignKey(d.notices, d.plan.Table, replicaSetting)
	}
}
