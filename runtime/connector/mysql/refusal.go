package mysql

import (
	"cmp"
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/go-sql-driver/mysql"

	"nervix/runtime/connector/table"
)

const (
	unfitValue = "a value does not fit the type of its column"
	nullValue  = "a value is null that must not be"
	failsCheck = "it fails a check"
)

// reasons name the errors that the values of a row cause, and classReasons their classes of SQLSTATEs. The server's
// own messages repeat the values.
var (
	reasons = map[uint16]string{
		1048: nullValue,
		1062: "its key exists",
		1118: "it is too large for the table",
		1264: "a number is out of the range of its column",
		1265: unfitValue,
		1300: "a text holds a character that its column cannot store",
		1366: unfitValue,
		1369: "it fails the check option of the view",
		1406: "a text is too long for its column",
		1411: unfitValue,
		1452: "it violates a foreign key",
		1526: "no partition takes it",
		1586: "its key exists",
		1644: "a trigger refuses it",
		3819: failsCheck,
		4025: failsCheck,
	}
	classReasons = map[string]string{"22": unfitValue, "23": "it violates a constraint", "45": "a trigger refuses it"}
)

// harmless are the errors of an INSERT whose messages hold no value: about the table, privileges, locks and the server.
var harmless = []uint16{1021, 1036, 1053, 1054, 1110, 1114, 1142, 1143, 1146, 1205, 1213, 1290, 1317, 1364, 1792, 1836, 1906, 1927, 3105}

// passing are the classes of SQLSTATEs about the session: connection, transaction state, rollback and interruption.
// overloads are the errors of a statement that is too much or too slow for the server. oversizes are those of a limit
// for one statement, which a row may exceed by itself.
var (
	passing   = []string{"08", "25", "40", "70"}
	overloads = []uint16{1037, 1041, 1206, 1969, 3024}
	oversizes = []uint16{1038, 1197, 3170}
)

var generated = regexp.MustCompile(`(?i)(VIRTUAL|STORED|PERSISTENT) GENERATED`)

// What a message says of the place. Values stand before the names that end a message, and messages about
// constraints have none.
var (
	columnName     = regexp.MustCompile("(?s)^Column '(.*)' cannot be null$|^.* column (?:'|`.*`\\.`)(.*)['`] at row \\d+$")
	keyName        = regexp.MustCompile(`(?s)^Duplicate entry .* for key '(.*)'$`)
	constraintName = regexp.MustCompile("CONSTRAINT `([^`]*)`|^Check constraint '([^']*)'")
)

// judge turns the error of an INSERT into the refusal of a row, into trouble, or into an unexplained answer.
func (d *database) judge(ctx context.Context, err error, alone bool) error {
	e, answered := errors.AsType[*mysql.MySQLError](err)
	if !answered || slices.Contains(harmless, e.Number) {
		return d.trouble(err)
	}
	code, class := fmt.Sprint("error ", e.Number), string(e.SQLState[:2])
	reason := cmp.Or(reasons[e.Number], classReasons[class])
	unknown := fmt.Errorf("the server refuses the statement (%s, SQLSTATE %s)", code, e.SQLState[:])
	switch column := d.unwritten(ctx, e); {
	case e.Number == 1526 && d.options.AwaitsPartition:
		return fmt.Errorf("no partition of table '%s' takes the next row (%s)", d.plan.Table, code)
	case reason != "" && column != "":
		// Mostly no row could avoid it, as when AUTO_INCREMENT is at its end. But a trigger may derive the column from the row.
		return &table.Unexplained{Code: code, Cause: fmt.Errorf("the server refuses column '%s', which VALUES does not name: %s (%s)", column, reason, code)}
	case reason != "":
		return table.Refused(d.plan.Table, fmt.Sprintf("%s (%s%s)", reason, d.place(e), code))
	case slices.Contains(passing, class) || slices.Contains(overloads, e.Number) || slices.Contains(oversizes, e.Number) && !alone:
		return unknown
	}
	return &table.Unexplained{Code: code, Cause: unknown}
}

// ofForeignKey reports whether a row lacks its parent, or still has children. A user without privileges on the other table may get the first two numbers.
func ofForeignKey(err error) bool {
	e, answered := errors.AsType[*mysql.MySQLError](err)
	return answered && slices.Contains([]uint16{1216, 1217, 1451, 1452}, e.Number)
}

// unwritten names a column of the table that an error is about, if VALUES lacks all such columns and none is
// generated; else it is empty.
func (d *database) unwritten(ctx context.Context, e *mysql.MySQLError) (name string) {
	about := d.constrained(ctx, e)
	if column := columnName.FindStringSubmatch(e.Message); column != nil && !keyName.MatchString(e.Message) {
		about = quote(column[1] + column[2])
	}
	for _, defined := range d.defined { // field, type, null, key, default, extra
		if strings.Contains(strings.ToLower(about), strings.ToLower(quote(defined[0]))) {
			if d.statement.has(defined[0]) || generated.MatchString(defined[5]) {
				return ""
			}
			name = defined[0]
		}
	}
	return name
}

// constrained returns the part of CREATE TABLE that has the columns of the key or constraint of an error; empty if that
// is not known. SHOW CREATE TABLE has a line for each, and needs only the privilege to insert.
func (d *database) constrained(ctx context.Context, e *mysql.MySQLError) string {
	_, of := table.Split(d.plan.Table)
	if key := keyName.FindStringSubmatch(e.Message); key != nil {
		if name := strings.TrimPrefix(key[1], of+"."); name != "PRIMARY" { // MySQL puts the table before the name
			return d.lineOf(ctx, "UNIQUE KEY "+quote(name))
		}
		return d.lineOf(ctx, "PRIMARY KEY ")
	}
	constraint := constraintName.FindStringSubmatch(e.Message)
	if constraint == nil {
		return ""
	}
	if column, is := strings.CutPrefix(constraint[1], of+"."); is { // so MariaDB names the check of a column
		return d.lineOf(ctx, quote(column))
	}
	columns, _, _ := strings.Cut(d.lineOf(ctx, "CONSTRAINT "+quote(constraint[1]+constraint[2])), " REFERENCES ")
	return columns
}

// lineOf returns the rest of the line of CREATE TABLE that starts with a text.
func (d *database) lineOf(ctx context.Context, start string) string {
	if d.created == nil {
		d.created = []string{}
		if rows, err := d.query(ctx, "SHOW CREATE TABLE "+tableName(d.plan.Table)); err == nil && len(rows) == 1 {
			d.created = strings.Split(rows[0][1], "\n")
		}
	}
	for _, line := range d.created {
		if rest, found := strings.CutPrefix(strings.TrimSpace(line), start); found {
			return rest
		}
	}
	return ""
}

// place names the column, key or constraint of a refusal; empty when the message does not.
func (d *database) place(e *mysql.MySQLError) string {
	switch e.Number {
	case 1062, 1586:
		if found := keyName.FindStringSubmatch(e.Message); found != nil {
			return "key '" + found[1] + "', "
		}
	case 1452, 3819, 4025:
		if found := constraintName.FindStringSubmatch(e.Message); found != nil {
			return "constraint '" + found[1] + found[2] + "', "
		}
	default:
		found := columnName.FindStringSubmatch(e.Message)
		for _, c := range d.statement.columns {
			if found != nil && strings.EqualFold(c.name, found[1]+found[2]) {
				return "column '" + c.name + "', "
			}
		}
	}
	return ""
}

// trouble words a failure that is not about a row, without the login. It keeps nil.
func (d *database) trouble(err error) error {
	if e, answered := errors.AsType[*mysql.MySQLError](err); answered {
		return fmt.Errorf("%s (error %d)", strings.ReplaceAll(e.Message, "'"+d.user+"'", "'…'"), e.Number)
	}
	if errors.Is(err, mysql.ErrInvalidConn) || errors.Is(err, driver.ErrBadConn) {
		return errors.New("the connection was lost")
	}
	return err
}
