package transaction

import (
	"slices"

	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// splittable refuses a change of partitions that saved state cannot follow. It fails with failure.PartitionsNotMultiple or
// failure.SplitWithVhost.
func (s *simulation) splittable(change *quiesce.Result, candidate *registry.Graph) error {
	ofKind := func(kind model.Kind) func(model.Key) bool {
		return func(key model.Key) bool { return key.Kind == kind }
	}
	if s.domain.StartVersion == 0 || !slices.ContainsFunc(change.Changed, ofKind(model.KindBranch)) {
		return nil
	}
	touched := slices.Concat(change.Created, change.Changed, change.Dropped)
	vhost := slices.IndexFunc(touched, ofKind(model.KindVhost))
	for _, after := range candidate.Models() {
		key := after.ModelKey()
		if before, existed := s.graph.Find(key); !existed || !scheduler.Saves(before) || !scheduler.Saves(after) {
			continue
		}
		from, present := s.graph.Partitions(key)
		switch to, wanted := candidate.Partitions(key); {
		case from != to || present == wanted:
		case wanted%present != 0:
			return &failure.PartitionsNotMultiple{Owner: violation.Owner(key), Present: present, Wanted: wanted}
		case vhost >= 0:
			return &failure.SplitWithVhost{Owner: violation.Owner(key), Vhost: touched[vhost].Name}
		}
	}
	return nil
}
