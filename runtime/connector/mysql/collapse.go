package mysql

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"nervix/runtime/connector/table"
)

// collapsing is the subject of the warning that all rows replace each other.
const collapsing = "one key for all rows"

// clockDefault is the same for all rows of a statement.
var clockDefault = regexp.MustCompile(`(?i)^(current_timestamp|now|curdate|curtime|utc_\w+|unix_timestamp)(\(\d?\))?$`)

// warnOfCollapse looks for a unique key in which all rows have the same defaults. The server updates on any key, so
// DO UPDATE then leaves one row, and no statement fails. It is no refusal, because a trigger may fill the columns.
func (d *database) warnOfCollapse(ctx context.Context, defined [][]string) error {
	if d.plan.Conflict == nil || !d.plan.Conflict.Update {
		return nil
	}
	parts, err := d.uniqueParts(ctx)
	if err != nil {
		return err
	}
	varies := func(part []string) bool {
		return !slices.ContainsFunc(defined, func(column []string) bool { // field, type, null, key, default, extra
			computed := strings.Contains(column[4], "(") || strings.Contains(column[5], "GENERATED") || strings.Contains(column[5], "auto_increment")
			computed = computed && !clockDefault.MatchString(column[4])
			return strings.EqualFold(column[0], part[4]) && !d.statement.has(column[0]) && column[4] != fmt.Sprint(nil) && !computed
		})
	}
	warning := ""
	for _, part := range parts {
		if !slices.ContainsFunc(parts, func(other []string) bool { return other[2] == part[2] && varies(other) }) {
			warning = fmt.Sprintf("VALUES names no column of the unique key '%s' of table '%s', so rows replace each other, unless a trigger fills them", part[2], d.plan.Table)
		}
	}
	d.notices.Warn(collapsing, warning)
	return nil
}

// warnOfNoKey looks for a unique key with a column that VALUES writes, or that may be computed from one.
func (d *database) warnOfNoKey(ctx context.Context, defined [][]string) error {
	if d.plan.Conflict == nil {
		return nil
	}
	parts, err := d.uniqueParts(ctx)
	if err != nil {
		return err
	}
	table.WarnOfNoKey(d.notices, d.plan.Table, !slices.ContainsFunc(parts, func(part []string) bool {
		return !slices.ContainsFunc(defined, func(column []string) bool {
			return strings.EqualFold(column[0], part[4]) && !d.statement.has(column[0]) && !strings.Contains(column[5], " GENERATED")
		})
	}))
	return nil
}

// readNullKeys also ends the warning of such keys when the table has none any more.
func (d *database) readNullKeys(ctx context.Context) error {
	if d.plan.Conflict == nil {
		return nil
	}
	parts, err := d.uniqueParts(ctx)
	if err != nil {
		return err
	}
	const nullable = 9 // a column of SHOW INDEX
	d.nullKeys = table.NullKeys{}
	for _, part := range parts {
		at := slices.IndexFunc(d.statement.columns, func(c column) bool { return strings.EqualFold(c.name, part[4]) })
		d.nullKeys.Add(part[2], at, part[nullable] == "YES")
	}
	if !d.nullKeys.Possible() {
		d.notices.Warn(table.NullKeySubject, "")
	}
	return nil
}

// uniqueParts lists the columns of the unique keys: table, non_unique, key, place, column.
func (d *database) uniqueParts(ctx context.Context) ([][]string, error) {
	return d.query(ctx, "SHOW INDEX FROM "+tableName(d.plan.Table)+" WHERE Non_unique = 0")
}
