package planner

import (
	"slices"

	"nervix/controlplane/registry/contract"
	"nervix/generated/model"
	"nervix/generated/revision"
)

func (l connectorLowering) IcebergSink(m *model.IcebergSink) *revision.IcebergSink {
	return &revision.IcebergSink{Client: l.client(m.Client), Catalog: l.client(m.Catalog), Table: m.Table, Location: m.Location, Commit: commit(m.Commit)}
}

func (l connectorLowering) ParquetSink(m *model.ParquetSink) *revision.ParquetSink {
	return &revision.ParquetSink{Client: l.client(m.Client), Objects: objects(&m.Objects)}
}

func (l connectorLowering) LinesSink(m *model.LinesSink) *revision.LinesSink {
	return &revision.LinesSink{Client: l.client(m.Client), Objects: objects(&m.Objects)}
}

func commit(m model.CommitPolicy) revision.Commit {
	return revision.Commit{Interval: m.Interval.Nanoseconds, MaxBytes: m.MaxSize.Bytes}
}

func objects(m *model.Objects) revision.Objects {
	lowered := revision.Objects{Location: m.Location, Commit: commit(m.Commit)}
	lowered.Compression, _ = revision.ParseCompression(m.Compression.String())
	for _, level := range m.Partitions {
		lowered.Partitions = append(lowered.Partitions, level.Column)
	}
	return lowered
}

// partitioned adds the values of PARTITION BY to a construction, as the levels of the path of each record.
func partitioned(built *contract.Construction, m *contract.Emitter) *contract.Construction {
	whole := *built
	whole.Attributes = slices.Clone(built.Attributes)
	for _, level := range m.Partitions {
		whole.Attributes = append(whole.Attributes, contract.Attribute{Kind: revision.RecordAttributePath, Position: len(whole.Headers) + len(whole.Attributes), Value: level})
	}
	return &whole
}
