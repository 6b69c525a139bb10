package node

import "nervix/generated/revision"

// reingestor is a junction whose routes choose the branch. They flush on wall time, like those of an ingestor.
type reingestor struct{ junction }

func (b *processorBuilder) VisitReingest(*revision.Reingest) transform {
	b.routes(b.inputSide(), b.env.Wall)
	return &reingestor{junction{task: b.task}}
}

func (restorers) VisitReingest(*revision.Reingest) restoredTransform { return nil }
func (sideRelays) VisitReingest(*revision.Reingest) []uint32         { return nil }

func (r *reingestor) sameAs(next transform) bool {
	_, same := next.(*reingestor)
	return same
}
