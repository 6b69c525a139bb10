package postgres

import (
	"context"
	"math"
	"slices"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	"github.com/jackc/pgx/v5/pgconn"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
)

// The stream names columns, but does not number them. So only the saved names tell a renamed column from a dropped column.

// columnNames lists names of the columns of one table. A column may have several names, and a name several columns.
type columnNames []checkpoint.ColumnName

func (c columnNames) has(name string, number uint32) bool {
	return slices.Contains(c, checkpoint.ColumnName{Name: name, Number: number})
}

func (c columnNames) named(name string) bool {
	return slices.ContainsFunc(c, func(n checkpoint.ColumnName) bool { return n.Name == name })
}

// same reports whether one column has had both names.
func (c columnNames) same(a, b string) bool {
	return slices.ContainsFunc(c, func(n checkpoint.ColumnName) bool { return n.Name == a && c.has(b, n.Number) })
}

// follow returns all names of those present columns that a field reads under any of their names.
func (c columnNames) follow(present columnNames, f fields) (next columnNames) {
	for _, column := range present {
		first := len(next)
		for _, former := range c {
			if former.Number == column.Number && former != column {
				next = append(next, former)
			}
		}
		next = append(next, column)
		if !slices.ContainsFunc(next[first:], func(n checkpoint.ColumnName) bool { return f.names(n.Name) }) {
			next = next[:first]
		}
	}
	return next
}

// lostFields returns the fields that have read a column of a table, and that find none in a description of the table.
func (s *session) lostFields(t *relation) (lost []string) {
	names := columnNames(s.published(t.oid).Columns)
	for _, field := range s.fields.list {
		if names.named(field.Name) && !slices.ContainsFunc(t.columns, func(c pgconn.FieldDescription) bool { return c.Name == field.Name }) {
			lost = append(lost, field.Name)
		}
	}
	return lost
}

// followRenames fails if a field would be null because its column has another name now. If the column had another name only
// when the change was made, the relation gets the name of the field.
func (s *session) followRenames(t *relation, now *definition) error {
	lost := s.lostFields(t)
	if len(lost) == 0 {
		return nil
	}
	names := columnNames(slices.Clone(s.published(t.oid).Columns))
	for _, column := range now.columns {
		read := slices.ContainsFunc(names, func(n checkpoint.ColumnName) bool { return n.Number == column.number })
		if read && !names.has(column.Name, column.number) {
			names = append(names, checkpoint.ColumnName{Name: column.Name, Number: column.number})
		}
	}
	s.bookmark.change(func(at *checkpoint.Capture) {
		at.Published = slices.Clone(at.Published)
		findPublished(at.Published, t.oid).Columns = names
	})
	for _, field := range lost {
		at := slices.IndexFunc(t.columns, func(c pgconn.FieldDescription) bool { return names.same(field, c.Name) })
		if at < 0 {
			at = now.placeIn(t.columns, field)
		}
		switch {
		case at < 0 && now.column(field) != nil && slices.ContainsFunc(t.columns, func(c pgconn.FieldDescription) bool { return now.column(c.Name) == nil }):
			s.config.Notices.Warn("column "+field, "earlier changes of table '"+t.name+"' have other columns than '"+field+"', so that field is null in them; "+
				"if the column had another name then, REWIND INGESTOR reads the rows again")
		case at < 0 || s.fields.names(t.columns[at].Name):
		case now.column(field) != nil:
			t.columns[at].Name = field
		default:
			return &failure.UnfitTable{
				Table:  t.name,
				Reason: "has had its column '" + field + "' renamed to '" + t.columns[at].Name + "'; let a field read the new name, or rename the column back",
			}
		}
	}
	return nil
}

// placeIn finds a column in an earlier description of its table, where it had a name that no look at the catalogue has seen.
// Columns keep their order, and new columns come last. It returns -1 unless the neighbours leave no doubt.
func (d *definition) placeIn(described []pgconn.FieldDescription, name string) int {
	column := d.column(name)
	if column == nil || column.generated {
		return -1
	}
	// Between the nearest neighbours that have kept their names, the description has the columns from first to end.
	first, end := 0, len(described)
	below, above := uint32(0), uint32(math.MaxUint32)
	for i, c := range described {
		switch known := d.column(c.Name); {
		case known == nil:
		case known.number < column.number:
			first, below = i+1, known.number
		case i < end:
			end, above = i, known.number
		}
	}
	between := slices.DeleteFunc(slices.Clone(d.columns), func(c definedColumn) bool { return c.generated || c.number <= below || c.number >= above })
	rank := slices.Index(between, *column)
	sure := int(column.number-below) == rank+1 || end < len(described) && end-first == len(between)
	if !sure || first+rank >= end || described[first+rank].DataTypeOID != column.DataTypeOID {
		return -1
	}
	return first + rank
}

// prepareRelation finds the kinds and the key of a table of the stream, and compares it with the codec.
func (s *session) prepareRelation(ctx context.Context, t *relation) (err error) {
	lacks := len(s.lostFields(t)) > 0
	if lacks { // the present transaction may have renamed the column
		if err := s.awaitVisible(ctx, []uint32{s.xid}); err != nil {
			return err
		}
		s.waitFor("")
	}
	var now *definition
	if t.full || lacks {
		if now, err = s.catalogue.define(ctx, t.oid); err != nil {
			return err
		}
	}
	if now != nil {
		if err := s.followRenames(t, now); err != nil {
			return err
		}
		now.names = s.published(t.oid).Columns
	}
	if t.shape, err = s.catalogue.shape(ctx, t.columns); err != nil {
		return err
	}
	for i, column := range t.columns {
		key := !t.full && !t.anonymous[i]
		if t.full && now != nil {
			defined := now.column(column.Name)
			key = defined != nil && defined.place > 0
			t.anonymous[i] = t.anonymous[i] || !key && now.narrow
		}
		if key {
			t.key = append(t.key, i)
		}
	}
	t.deletes = s.deletes
	return s.fields.fit(t)
}

// undecodable implements connector.Payloads.Undecodable. A delete is tried again without its optional fields, because it
// needs only its key.
func (s *session) undecodable(index int) []byte {
	r := &s.records[s.sent+index]
	s.config.Notices.Warn("values of "+r.of.name, "table '"+r.of.name+"' has had rows that do not fit the fields, so copies and totals lack them or keep "+
		"their former values; SHOW ERRORS names the field, and REWIND INGESTOR reads the rows again after a change of its type")
	var row map[string]jsontext.Value
	if r.operation != deleted || !s.fields.only || len(r.of.key) == 0 || json.Unmarshal(r.payload, &row, jsontext.AllowDuplicateNames(true)) != nil {
		return nil
	}
	for i, m := range r.of.shape {
		if !slices.Contains(r.of.key, i) && !s.fields.requires(m.name) {
			delete(row, m.name)
		}
	}
	payload, _ := json.Marshal(row, jsontext.AllowDuplicateNames(true)) // the values have just been parsed
	return payload
}
