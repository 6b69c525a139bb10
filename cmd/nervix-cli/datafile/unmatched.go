package datafile

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/grammar/near"
	"nervix/runtime/connector"
	"nervix/runtime/text/csv"
)

// sampledObjects bounds the records of JSON in which the fields of a graph are looked for.
const sampledObjects = 1000

// tellUnmatched tells of the optional fields of a graph that the first records of JSON seem to have under another name.
// A member that is just left out is how JSON says null. It returns the names of their members.
func (in *Input) tellUnmatched(fields []revision.WireField) map[string]bool {
	split, seen := connector.Splitter{Elements: true}, map[string]bool{}
	var finder finder
	for range sampledObjects {
		record, _ := split.Next(in.Text, in.Ended)
		if record == nil {
			break
		}
		finder.member(record, func(name []byte) bool {
			seen[string(name)] = true
			return false
		})
	}
	unread := slices.DeleteFunc(slices.Sorted(maps.Keys(seen)), func(name string) bool {
		return slices.ContainsFunc(fields, func(field revision.WireField) bool { return field.Name == name })
	})
	for _, field := range fields {
		if field.Optional && len(unread) > 0 && (!seen[field.Name] || csv.Find(unread, field.Name) >= 0) {
			in.notice(signFieldWithoutMember, field.Name, nearest(unread, field.Name))
		}
	}
	return seen
}

// A further pass over every record would double the time, so tellRespelled looks at one in so many bytes, or records.
const glanceBytes, glanceRecords = 16 << 10, 128

// tellRespelled tells of a member that the first records have not had, and whose name is that of a field that is read
// in other capitals or punctuation. The decoder takes it for an unknown one, and the field for null.
func (in *Input) tellRespelled(cut Cutter, fields []revision.WireField, sampled map[string]bool) Cutter {
	read, seen := map[string]string{}, map[string]bool{}
	maps.Copy(seen, sampled)
	for _, field := range fields {
		if seen[field.Name] = true; field.Optional && (in.inference == nil || in.inference.named(field.Name)) && plain(field.Name) != "" {
			read[plain(field.Name)] = field.Name
		}
	}
	if len(read) == 0 {
		return cut
	}
	var finder finder
	look := func(record []byte) {
		finder.member(record, func(name []byte) bool {
			if seen[string(name)] {
				return false
			}
			if field, is := read[plain(string(name))]; is {
				in.notice(signRespelledMember, shown(name), field)
				delete(read, plain(field))
			}
			return false
		})
	}
	return func() (Piece, error) {
		piece, err := cut()
		for i := len(piece.Records) - 1; i >= 0; i -= glanceRecords {
			look(piece.Records[i])
		}
		for text := bytes.TrimSpace(piece.Lines); len(text) > 0; {
			from := bytes.LastIndexByte(text, '\n') + 1
			look(text[from:])
			text = text[:max(0, from-glanceBytes)]
			text = text[:max(0, bytes.LastIndexByte(text, '\n'))]
		}
		return piece, err
	}
}

// plain is the same for names that differ only in capitals, accents or punctuation.
func plain(name string) string { return strings.ReplaceAll(csv.Latin(name), "_", "") }

// tellLacking tells of the columns that flags read, and that only other inputs have.
func (in *Input) tellLacking() {
	unread := slices.DeleteFunc(slices.Sorted(maps.Keys(in.members)), in.inference.named)
	for _, c := range in.inference.Columns {
		if len(in.members) > 0 && !in.members[c.Name] && !in.inFolder(c.Name) && in.inference.named(c.Name) {
			in.notice(signFlagWithoutMember, c.Name, nearest(unread, c.Name))
		}
	}
}

// tellTwins tells of the columns that nothing reads, although their header fits the name of a member as well as its own.
func (in *Input) tellTwins(members []member) {
	var names, header []string
	if in.table != nil {
		names, header = in.table.names, in.table.header
	} else {
		names, header = in.batchNames(), in.batches.Header()
	}
	members = slices.DeleteFunc(slices.Clone(members), func(m member) bool { return in.inference != nil && !in.inference.named(m.field.Name) })
	for other, written := range header {
		if written == "" || slices.ContainsFunc(members, func(m member) bool { return m.column == other }) {
			continue
		}
		for _, m := range members {
			if written == header[m.column] {
				in.notice(signSameHeading, other+1, shown([]byte(written)), m.column+1, csv.Latin(names[other]))
			} else if in.inference == nil && names[m.column] != m.field.Name && csv.Find(names[other:other+1], m.field.Name) == 0 {
				in.notice(signAlikeHeading, other+1, shown([]byte(written)), m.field.Name, m.column+1)
			}
		}
	}
}

// nearest ends a notice with the one of some names that a field may mean; empty if none is near.
func nearest(names []string, field string) string {
	known := make([]string, len(names))
	for i, name := range names {
		known[i] = plain(name)
	}
	wanted := plain(field)
	if !slices.Contains(known, wanted) {
		wanted = near.Nearest(wanted, known)
	}
	if wanted == "" {
		return ""
	}
	return "; the nearest is " + shown([]byte(names[slices.Index(known, wanted)]))
}
