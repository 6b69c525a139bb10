package mysql

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/go-sql-driver/mysql"

	"nervix/runtime/clock"
)

const (
	// cancelPatience bounds the cancellation in Disconnect, where the server is often gone.
	cancelPatience = time.Second
	// cancelPause lies between two looks at a statement that is being rolled back.
	cancelPause = 10 * time.Millisecond
)

// newMark returns the comment that begins the statements of one sink. The id of a connection would not do: after a
// restart of the server, or behind a proxy, it belongs to somebody else.
func newMark() string { return "/* nervix " + rand.Text() + " */ " }

// cancelAbandoned ends the statement that lost its connection, and waits until it is gone. The server does not notice
// a closed socket while it waits for a row lock, so the statement could commit after later rows and overwrite them.
// Every user may list and cancel their own statements. A server that refuses either is not asked again.
func (d *database) cancelAbandoned(ctx context.Context) error {
	marked := func(text string) bool { return strings.HasPrefix(text, d.statement.mark) }
	for d.abandoned {
		processes, err := d.query(ctx, "SHOW PROCESSLIST")
		found := slices.IndexFunc(processes, func(row []string) bool { return slices.ContainsFunc(row, marked) })
		if err == nil && found >= 0 {
			_, err = d.conn.ExecContext(ctx, "KILL QUERY "+processes[found][0], nil)
		}
		if err != nil && !isAnswer(err) {
			return err
		}
		if d.abandoned = err == nil && found >= 0; d.abandoned {
			if !clock.Sleep(ctx, cancelPause) {
				return ctx.Err()
			}
		}
	}
	return nil
}

// isAnswer reports whether an error is an answer of the server.
func isAnswer(err error) bool {
	_, is := errors.AsType[*mysql.MySQLError](err)
	return is
}
