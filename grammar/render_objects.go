package grammar

import (
	"strings"

	"nervix/generated/model"
)

// VisitParquetSink renders TO PARQUET.
func (renderer) VisitParquetSink(s *model.ParquetSink) string {
	return "PARQUET" + renderObjects(s.Storage, s.Client, values(s.Values), &s.Objects) + requestMode(s.Retry)
}

// VisitLinesSink renders TO LINES.
func (renderer) VisitLinesSink(s *model.LinesSink) string {
	return "LINES" + renderObjects(s.Storage, s.Client, "", &s.Objects) + requestMode(s.Retry)
}

func renderObjects(storage model.ObjectStorage, client, columns string, o *model.Objects) string {
	partitions := when(len(o.Partitions) > 0, " PARTITION BY"+strings.TrimPrefix(values(o.Partitions), " VALUES"))
	return " ON " + storage.String() + " " + client + " LOCATION " + quote(o.Location) + columns + partitions +
		" COMPRESSION " + o.Compression.String() + " " + renderCommit(o.Commit)
}
