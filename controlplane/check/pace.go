package check

import (
	"fmt"

	"nervix/controlplane/registry"
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/record"
	"nervix/runtime/ack"
)

// fewRows is the size below which a transaction costs far more than its rows.
const fewRows = 100

// PaceWarnings returns where the mode of an ingestor does not suit the emitters that it waits for.
func PaceWarnings(graph *registry.Graph, m *model.Ingestor) (warnings []error) {
	var most uint64
	var timeout *model.Duration // that no sign of life extends, if it is not the default
	mode, place := "ACK SEQUENTIAL", failure.AtPath("source.mode")
	use := connector.UseSource(m.Source)
	switch declared := use.Mode.(type) {
	case *model.AckSequential:
		most = 1
	case *model.AckParallel:
		most, mode = declared.Max, fmt.Sprint("ACK PARALLEL MAX ", declared.Max)
	}
	if endpoint, is := m.Source.(*model.EndpointSource); is && endpoint.Ack != nil {
		most, mode, place = endpoint.Ack.Max, fmt.Sprint("ACK PARALLEL MAX ", endpoint.Ack.Max), failure.AtPath("source.ack")
		if "ACK TIMEOUT "+endpoint.Ack.Timeout.Text != nspl.DefaultAckTimeout.Text {
			timeout = &endpoint.Ack.Timeout
		}
	}
	if most == 0 {
		return nil
	}
	for _, emitter := range awaitedEmitters(graph, m.ModelKey(), map[model.Key]bool{}) {
		commit, narrow := commitOf(emitter.Sink), &failure.NarrowSource{Mode: mode, Emitter: emitter.Name, Place: place}
		switch {
		case commit != nil && most < ack.ElasticMax:
			narrow.Unit = "commit"
		case commit == nil && most < fewRows && (connector.UseSink(emitter.Sink).Columns != nil || writesOnce(emitter.Sink)) && !use.SenderGroups:
			narrow.Unit = "transaction"
		}
		if narrow.Unit != "" {
			warnings = append(warnings, narrow)
		}
		if commit != nil && timeout != nil && commit.Interval.Nanoseconds > timeout.Nanoseconds {
			warnings = append(warnings, &failure.LateCommit{Interval: commit.Interval.Text, Emitter: emitter.Name, Timeout: timeout.Text, Place: place})
		}
	}
	return warnings
}

// awaitedEmitters lists those that the rows of a step or relay reach before any state or DETACHED step has taken them over.
func awaitedEmitters(graph *registry.Graph, from model.Key, seen map[model.Key]bool) (emitters []*model.Emitter) {
	relations := graph.Relations(from)
	if from.Kind == model.KindRelay {
		relations = graph.Met(from)
	}
	for _, relation := range relations {
		if relation.From != from || relation.Kind != record.EdgeKindDelivery || seen[relation.To] {
			continue
		}
		seen[relation.To] = true
		next, _ := graph.Find(relation.To)
		if model.IsDetached(next) || model.IsWriteAhead(next) {
			continue
		}
		emitter, is := next.(*model.Emitter)
		if is {
			emitters = append(emitters, emitter)
		} else {
			emitters = append(emitters, awaitedEmitters(graph, relation.To, seen)...)
		}
	}
	return emitters
}

// commitOf returns nil for a sink without COMMIT EACH.
func commitOf(sink model.Sink) *model.CommitPolicy {
	switch sink := sink.(type) {
	case *model.IcebergSink:
		return &sink.Commit
	case *model.ParquetSink:
		return &sink.Objects.Commit
	case *model.LinesSink:
		return &sink.Objects.Commit
	}
	return nil
}
