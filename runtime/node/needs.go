package node

import (
	"nervix/generated/revision"
	"nervix/runtime/node/window"
)

// Needs is what a step asks of the nodes upstream.
type Needs uint32

const (
	// needsPositions asks that a repeated row has the position of its first copy.
	needsPositions Needs = 1 << iota
	// needsProgress asks when the sources stall, needsWatermark for their watermarks, and needsMarks for that of every row.
	needsProgress
	needsWatermark
	needsMarks
)

// NeedsOf returns the needs of a node, also of one that runs on another cluster node.
func NeedsOf(plan revision.Plan) Needs {
	switch plan := plan.(type) {
	case *revision.Processor:
		return revision.VisitProcessorOperation[Needs](plan.Operation, needsOf{})
	case *revision.Emitter:
		if plan.Identifies || WritesOnce(plan.Sink) {
			return needsPositions
		}
	}
	return 0
}

// WritesOnce reports whether a sink has EXACTLY ONCE.
func WritesOnce(sink revision.Sink) bool {
	kafka, is := sink.(*revision.KafkaSink)
	return is && kafka.Positions != ""
}

// Need tells the task of an operation what it asks of the steps upstream.
func (b *Builder) Need(needs Needs) { b.task.needs = needs }

type needsOf struct{}

func (needsOf) VisitJunction(*revision.Junction) Needs         { return 0 }
func (needsOf) VisitDeduplicator(*revision.Deduplicator) Needs { return 0 }
func (needsOf) VisitReingest(*revision.Reingest) Needs         { return 0 }
func (needsOf) VisitGenerator(*revision.Generator) Needs       { return 0 }
func (needsOf) VisitInference(*revision.Inference) Needs       { return 0 }
func (needsOf) VisitReorderer(*revision.Reorderer) Needs       { return needsPositions }
func (needsOf) VisitCorrelator(*revision.Correlator) Needs     { return needsPositions }
func (needsOf) VisitGuest(*revision.Guest) Needs               { return needsPositions }

func (needsOf) VisitWindowProcessor(plan *revision.WindowProcessor) Needs {
	needs := needsPositions
	if plan.UntilEnd {
		return needs
	}
	if window.Span(plan) > 0 {
		needs |= needsProgress
	}
	if plan.Alignment != nil {
		needs |= needsWatermark | needsMarks
	}
	return needs
}

func (needsOf) VisitJoin(plan *revision.Join) Needs {
	if plan.Match == revision.JoinMatchLatest && plan.TTL == 0 {
		return needsPositions | needsProgress
	}
	return needsPositions | needsProgress | needsWatermark
}
