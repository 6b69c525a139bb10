package contract

import (
	"slices"
	"strings"

	"nervix/controlplane/registry/typing"
	"nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/net/location"
)

func (r *resolver) commit(path string, m model.CommitPolicy) {
	r.positive(path+".interval", "COMMIT EACH", m.Interval.Nanoseconds)
	r.atLeastOne(path+".max_size", "MAX SIZE", m.MaxSize.Bytes)
}

func (r *resolver) location(path string, storage model.ObjectStorage, text string) {
	if _, fault := location.Parse(storage.String(), text); fault != "" {
		r.report.Add(path, &failure.MisplacedClause{Clause: "LOCATION", Requirement: fault})
	}
}

// files checks FROM FILES. The marks that other patterns have are refused, because they would silently match nothing.
func (r *resolver) files(m *model.FileSource) {
	if m.SkipsChanged {
		r.released("source.skips_changed", "ON CHANGE SKIP")
	}
	r.location("source.location", m.Storage, m.Location)
	if m.Every != nil {
		r.positive("source.every", "EVERY", m.Every.Nanoseconds)
	}
	switch {
	case m.Match == nil:
	case *m.Match == "" || strings.HasPrefix(*m.Match, "/"):
		r.report.Add("source.match", &failure.MisplacedClause{Clause: "MATCH", Requirement: "must be a pattern of names relative to LOCATION, such as '**.csv'"})
	case strings.ContainsAny(*m.Match, "[{"):
		r.report.Add("source.match", &failure.MisplacedClause{Clause: "MATCH", Requirement: "knows only *, ** and ?; write ? for a bracket in a name"})
	}
}

// decodesFiles checks the codec of FROM FILES.
func (r *resolver) decodesFiles(codec *Codec) {
	if codec.isParquet() {
		return
	}
	if Extension(codec) == "" {
		r.report.Add("codec", &failure.MisplacedClause{Clause: "FROM FILES", Requirement: "needs a JSON, CSV, PARQUET, text or SYSLOG codec"})
	}
	r.decodes("codec", codec)
}

func (c *Codec) isParquet() bool {
	text, is := c.Model.Wire.(*model.WireText)
	return is && text.Format == model.TextFormatParquet
}

// objects checks what TO PARQUET and TO LINES share.
func (r *resolver) objects(storage model.ObjectStorage, m *model.Objects, columns []model.ColumnValue) {
	r.commit("sink.objects.commit", m.Commit)
	r.location("sink.objects.location", storage, m.Location)
	for i, level := range m.Partitions {
		path := at("sink.objects", ".partitions", i)
		r.external(path+".column", "the name of a partition", level.Column)
		// Readers make a column of each level, and skip folders that begin with these marks.
		if hasColumn(m.Partitions[:i], level.Column) || hasColumn(columns, level.Column) {
			r.report.Add(path, &failure.DuplicateItem{Item: "column", Name: level.Column})
		} else if strings.IndexAny(level.Column, "._") == 0 {
			r.report.Add(path, &failure.MisplacedClause{Clause: "the name of a partition", Requirement: "must not begin with . or _"})
		}
	}
}

// hasColumn ignores capitals, as DuckDB does when it lets a level replace a column.
func hasColumn(columns []model.ColumnValue, name string) bool {
	return slices.ContainsFunc(columns, func(column model.ColumnValue) bool { return strings.EqualFold(column.Column, name) })
}

// holdsField reports whether a level has the name and the value of a field, which the files then need not repeat.
func holdsField(levels []model.ColumnValue, name string) bool {
	return slices.ContainsFunc(levels, func(level model.ColumnValue) bool {
		field, is := level.Value.(*model.FieldReference)
		return is && field.Field == name && level.Column == name
	})
}

func (r *resolver) partitions(m *model.Objects, around *frame) (levels []typing.Expression) {
	for i, level := range m.Partitions {
		levels = append(levels, r.text(at("sink.objects", ".partitions", i)+".value", level.Column, clause.Partition, around, level.Value))
	}
	return levels
}

func (r *resolver) lines(m *model.LinesSink, codec *Codec) {
	if m.Objects.Compression == model.CompressionSnappy {
		r.report.Add("sink.objects.compression", &failure.MisplacedClause{Clause: "COMPRESSION SNAPPY", Requirement: "is not available for TO LINES"})
	}
	if codec == nil {
		return
	}
	text, _ := codec.Model.Wire.(*model.WireText)
	if Extension(codec) == "" || text != nil && text.Format == model.TextFormatCsv && !text.WithoutHeader {
		r.report.Add("codec", &failure.MisplacedClause{Clause: "ENCODE USING", Requirement: "needs a JSON, CSV WITHOUT HEADER, text or SYSLOG codec for TO LINES"})
	}
}

// Extension returns that of a file with a record of a codec on each line; empty if its records are no lines.
func Extension(codec *Codec) string {
	return map[string]string{jsonType: "jsonl", csvType: "csv", textType: "txt"}[MediaType(codec)]
}
