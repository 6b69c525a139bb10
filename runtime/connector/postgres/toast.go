package postgres

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/generated/failure"
)

// partial is a row without the large values that its update has not changed.
type partial struct {
	tuple
	xid  uint32
	size int
}

// newPartial copies a row; nil if the codec reads none of the values that it lacks.
func newPartial(t *relation, row *tuple, xid uint32) *partial {
	lacks := false
	for i, unchanged := range row.unchanged {
		lacks = lacks || unchanged && !t.unread[i]
	}
	if !lacks {
		return nil
	}
	p := &partial{tuple: tuple{values: make([][]byte, len(row.values)), unchanged: slices.Clone(row.unchanged)}, xid: xid}
	for i, value := range row.values {
		p.values[i], p.size = bytes.Clone(value), p.size+len(value)
	}
	return p
}

// complete reads large values for the next records, and returns how many of at most so many are whole.
// Those whose rows are gone leave the queue. Their offsets stay used, so that a second reading numbers the others alike.
func (s *session) complete(ctx context.Context, most int) (whole int, _ error) {
	for before := s.bytes; ; {
		next := s.records[s.sent:min(s.sent+most, len(s.records))]
		first := slices.IndexFunc(next, func(r record) bool { return r.partial != nil })
		if first < 0 {
			return len(next), nil
		}
		if first > 0 && s.bytes-before > groupBytes {
			return first, nil
		}
		var wanted []*record
		var xids []uint32
		for i := first; i < len(next) && len(wanted) < s.toast.limit(most); i++ {
			if r := &next[i]; r.partial != nil && r.of == next[first].of {
				wanted, xids = append(wanted, r), append(xids, r.partial.xid)
			}
		}
		if err := s.awaitVisible(ctx, xids); err != nil {
			return 0, err
		}
		err := s.fetch(ctx, wanted)
		if s.waitFor(""); locked(err) {
			s.waitFor("a lock on table '" + next[first].of.name + "'")
		} else if err != nil {
			return 0, err
		}
		s.records = slices.DeleteFunc(s.records, func(r record) bool { return r.partial == nil && r.payload == nil })
	}
}

// fetch reads the present values for records of one relation, until they take the memory of a group.
func (s *session) fetch(ctx context.Context, wanted []*record) error {
	t := wanted[0].of
	now, err := s.catalogue.define(ctx, t.oid)
	if err != nil {
		return err
	}
	if now == nil {
		for _, r := range wanted {
			s.bytes, r.partial = s.bytes-r.size(), nil
		}
		return nil
	}
	now.names = s.published(t.oid).Columns
	lacking, err := s.lacking(ctx, now, wanted)
	if err != nil {
		return err
	}
	text, parameters := fetching(now, lacking, wanted)
	done, size := 0, 0
	err = s.catalogue.scan(ctx, now, text, parameters, func(values [][]byte) {
		// A key that is unique no more has several rows.
		if size > groupBytes || done == len(wanted) || int(number(values[0])) != done+1 {
			return
		}
		r, gone := wanted[done], values[1] == nil
		row := r.partial
		for at, i := range lacking {
			if row.unchanged[i] {
				// A value that is null now was changed later, so this update is followed by another too.
				row.values[i], row.unchanged[i], gone = values[2+at], false, gone || values[2+at] == nil
			}
		}
		if r.partial = nil; !gone {
			r.payload = s.write(t.shape, row.values, row.unchanged)
		} else if values[1] == nil && !t.deletes {
			s.config.Notices.Gap(1, "a row of table '"+t.name+"' was deleted before the large values of its update were read; give the table REPLICA IDENTITY FULL")
		}
		s.bytes, size, done = s.bytes-row.size+len(r.payload), size+len(r.payload), done+1
	})
	s.toast.learn(done, size)
	return s.denied(now, err)
}

// lacking returns the columns to read. The table may have changed since the update.
func (s *session) lacking(ctx context.Context, now *definition, wanted []*record) (columns []int, _ error) {
	t := wanted[0].of
	changed := func(name string) error {
		return &failure.UnfitTable{Table: t.name, Reason: "has lost or changed the column '" + name + "', which an earlier update needs; REWIND INGESTOR " + s.config.Ingestor}
	}
	if len(t.key) == 0 {
		return nil, &failure.UnfitTable{Table: t.name, Reason: "has an update without its large values, and no key; give its partitions REPLICA IDENTITY FULL"}
	}
	for i, m := range t.shape {
		column := now.column(m.name)
		switch key := slices.Contains(t.key, i); {
		case key && column == nil:
			return nil, changed(m.name)
		case t.unread[i] || !slices.ContainsFunc(wanted, func(r *record) bool { return r.partial.unchanged[i] }):
		case column == nil && s.fields.requires(m.name):
			return nil, changed(m.name)
		case column != nil:
			if column.DataTypeOID != t.columns[i].DataTypeOID {
				retyped, err := s.catalogue.shape(ctx, []pgconn.FieldDescription{column.FieldDescription})
				if err != nil {
					return nil, err
				}
				if retyped[0].kind != m.kind {
					return nil, changed(m.name)
				}
			}
			columns = append(columns, i)
		}
	}
	return columns, nil
}

// fetching returns the query that has a row for each record: its place, a value unless the row is gone, and the columns.
func fetching(now *definition, columns []int, wanted []*record) (text string, parameters [][]byte) {
	t := wanted[0].of
	var arrays, names, equal []string
	for n, i := range t.key {
		column := now.column(t.shape[i].name)
		arrays, names = append(arrays, fmt.Sprintf("$%d::text[]", n+1)), append(names, fmt.Sprintf("k%d", n))
		equal = append(equal, fmt.Sprintf("t.%s = k.k%d::%s", quote(column.Name), n, column.cast))
		keys := []byte{'{'}
		for _, r := range wanted {
			keys = append(append(append(keys, '"'), quoteElement.Replace(string(r.partial.values[i]))...), '"', ',')
		}
		keys[len(keys)-1] = '}'
		parameters = append(parameters, keys)
	}
	text = "SELECT k.place, t." + quote(now.column(t.shape[t.key[0]].name).Name)
	for _, i := range columns {
		text += ", t." + quote(now.column(t.shape[i].name).Name)
	}
	return text + " FROM unnest(" + strings.Join(arrays, ", ") + ") WITH ORDINALITY k (" + strings.Join(names, ", ") + ", place) LEFT JOIN " +
		now.from + " t ON " + strings.Join(equal, " AND ") + " ORDER BY k.place", parameters
}

var quoteElement = strings.NewReplacer(`\`, `\\`, `"`, `\"`)
