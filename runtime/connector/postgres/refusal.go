package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/runtime/connector/table"
)

// reasons name the SQLSTATEs, and the classes of them, that the values of a row cause. The server's own messages
// repeat the values.
var reasons = map[string]string{
	"21":    "its key stands for several rows",
	"22":    "a value does not fit the type of its column",
	"22001": "a text is too long for its column",
	"22003": "a number is out of the range of its column",
	"22021": "a text holds the character NUL",
	"22P05": "a text holds a character that the database cannot store",
	"23":    "it violates a constraint",
	"23502": "a value is null that must not be",
	"23503": "it violates a foreign key",
	"23505": "its key exists",
	"23514": "it fails a check, or no partition takes it",
	"23P01": "it violates an exclusion constraint",
	"44":    "it fails the check option of the view",
	"54000": "a value is too large for the table or an index",
	"54001": "a value is nested too deeply",
	"P0":    "a trigger refuses it",
}

// passing are the classes of SQLSTATEs about the session and the server: connection, transaction state, rollback,
// resources, locks, operator and system.
const passing = "08 25 40 53 55 57 58"

// raised is the routine behind RAISE of PL/pgSQL, whose code and message are the author's choice.
const raised = "exec_stmt_raise"

// reason returns why a row is refused; empty when the error is not about a row.
func reason(e *pgconn.PgError) string {
	class := e.Code[:min(2, len(e.Code))]
	switch {
	case e.SeverityUnlocalized != "ERROR" || strings.Contains(passing, class):
		return ""
	case e.Routine == raised:
		return reasons["P0"]
	case e.Code == "42501" && e.Routine == "ExecWithCheckOptions":
		return "it violates a row security policy"
	case e.Code == "42601" && e.Position == 0 && e.Where == "": // how tsvector and others refuse their input
		return reasons["22"]
	}
	return cmp.Or(reasons[e.Code], reasons[class])
}

// judge turns the error of an insertion into the refusal of a row, or into trouble.
func (d *database) judge(ctx context.Context, err error, alone bool) error {
	e, answered := errors.AsType[*pgconn.PgError](err)
	if !answered {
		return d.trouble(err)
	}
	facts := "SQLSTATE " + e.Code
	if reason(e) == "" {
		// An unknown name in a regclass value has the same code as an unknown name in the statement.
		// The batch is halved until one row is left, and a cast of its values then tells the two apart.
		if lookup := strings.HasPrefix(e.Code, "42") || e.Code == "3F000"; !lookup || e.Position != 0 {
			return d.trouble(err)
		}
		if alone {
			column := d.unfit(ctx, e.Code)
			if column == "" {
				return d.trouble(err)
			}
			facts = column + facts
		}
		return table.Refused(d.plan.Table, reasons["22"]+" ("+facts+")")
	}
	switch {
	case e.Routine == raised:
	case e.ConstraintName != "":
		facts = "constraint '" + e.ConstraintName + "', " + facts
	case e.ColumnName != "":
		facts = "column '" + e.ColumnName + "', " + facts
	case alone && !strings.HasPrefix(e.Code, "23"):
		facts = d.unfit(ctx, e.Code) + facts
	}
	return table.Refused(d.plan.Table, reason(e)+" ("+facts+")")
}

// unfit names the column whose type refuses the value of the only row, which the server does not. It is empty when
// the type takes the value and the length of the column does not.
func (d *database) unfit(ctx context.Context, code string) string {
	var batch pgconn.Batch
	for i := range d.columns {
		batch.ExecParams("SELECT "+d.columns[i].value(1)+" IS NULL", d.arrays[i:i+1], nil, binaryFormat, nil)
	}
	results, err := d.conn.ExecBatch(ctx, &batch).ReadAll()
	fit := 0
	for fit < len(results) && results[fit].Err == nil {
		fit++
	}
	if e, answered := errors.AsType[*pgconn.PgError](err); !answered || e.Code != code || fit == len(d.columns) {
		return ""
	}
	return "column '" + d.columns[fit].name + "' of type " + d.columns[fit].cast + ", "
}

// trouble words a failure that is not about a row, without the login and without values.
func (d *database) trouble(err error) error {
	if e, answered := errors.AsType[*pgconn.PgError](err); answered {
		message := strings.ReplaceAll(e.Message, quote(d.config.User), `"…"`)
		if e.Routine == raised || strings.HasPrefix(e.Code, "XX") {
			message = "the server reports an error; its log has the message"
		}
		return fmt.Errorf("%s (SQLSTATE %s)", message, e.Code)
	}
	if e, connecting := errors.AsType[*pgconn.ConnectError](err); connecting {
		attempts := slices.Compact(strings.Split(e.Unwrap().Error(), "\n")) // a host is tried with TLS and without
		return errors.New(strings.Join(attempts, "; "))
	}
	if errors.Is(err, io.ErrUnexpectedEOF) {
		return errors.New("the connection was lost")
	}
	return err
}
