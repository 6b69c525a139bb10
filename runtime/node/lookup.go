package node

import (
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/node/operator"
)

func (b *processorBuilder) VisitLookup(*revision.Lookup) operator.Transform {
	b.Fault(&failure.ConnectorMissing{Side: "lookup"})
	return nil
}

func (restorers) VisitLookup(*revision.Lookup) operator.RestoredTransform { return nil }
func (sideRelays) VisitLookup(*revision.Lookup) []uint32                  { return nil }
func (needsOf) VisitLookup(*revision.Lookup) Needs                        { return 0 }
