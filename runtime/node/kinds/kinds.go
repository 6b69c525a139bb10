package kinds

import (
	"nervix/generated/revision"
	"nervix/runtime/node/correlator"
	"nervix/runtime/node/deduplicator"
	"nervix/runtime/node/generator"
	"nervix/runtime/node/inferencer"
	"nervix/runtime/node/join"
	"nervix/runtime/node/junction"
	"nervix/runtime/node/lookup"
	"nervix/runtime/node/operator"
	"nervix/runtime/node/reorderer"
	"nervix/runtime/node/wasmprocessor"
	"nervix/runtime/node/windowprocessor"
)

// Of returns the kind of a processor.
func Of(plan *revision.Processor) operator.Kind {
	return revision.VisitProcessorOperation[operator.Kind](plan.Operation, visitor{})
}

type visitor struct{}

func (visitor) VisitReingest(*revision.Reingest) operator.Kind { return junction.Reingestor{} }

func (visitor) VisitJunction(plan *revision.Junction) operator.Kind { return junction.Kind{Plan: plan} }

func (visitor) VisitDeduplicator(plan *revision.Deduplicator) operator.Kind {
	return deduplicator.Kind{Plan: plan}
}

func (visitor) VisitReorderer(plan *revision.Reorderer) operator.Kind {
	return reorderer.Kind{Plan: plan}
}

func (visitor) VisitGenerator(plan *revision.Generator) operator.Kind {
	return generator.Kind{Plan: plan}
}

func (visitor) VisitInference(plan *revision.Inference) operator.Kind {
	return inferencer.Kind{Plan: plan}
}

func (visitor) VisitGuest(plan *revision.Guest) operator.Kind { return wasmprocessor.Kind{Plan: plan} }

func (visitor) VisitWindowProcessor(plan *revision.WindowProcessor) operator.Kind {
	return windowprocessor.Kind{Plan: plan}
}

func (visitor) VisitCorrelator(plan *revision.Correlator) operator.Kind {
	return correlator.Kind{Plan: plan}
}

func (visitor) VisitJoin(plan *revision.Join) operator.Kind { return join.Kind{Plan: plan} }

func (visitor) VisitLookup(plan *revision.Lookup) operator.Kind { return lookup.Kind{Plan: plan} }
