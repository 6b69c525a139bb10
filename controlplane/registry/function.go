package registry

import (
	"slices"

	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/script"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// functions judges the code of a function, and the calls of any model. A release has stored both unchecked, so only
// what is new is refused; the rest is when it is to run.
func (b *batch) functions(report *violation.Report, m model.Model) {
	stored, _ := b.base.Find(m.ModelKey())
	if function, is := m.(*model.UDF); is && function.Body == nil && (stored == nil || !model.EqualModel(stored, m)) {
		for _, fault := range script.Check(function) {
			report.Add(fault.Where().Path, fault)
		}
	}
	for _, fault := range contract.Calls(b.graph, m) {
		if unusable, is := fault.(*failure.FunctionUnusable); is && b.touched[model.Key{Kind: model.KindUdf, Name: unusable.Function}] {
			continue // the function itself is refused
		}
		if !slices.ContainsFunc(contract.Calls(b.base, stored), func(known failure.Placed) bool { return failure.Alike(known, fault) }) {
			report.Add(fault.Where().Path, fault)
		}
	}
}
