package outbox

import (
	"nervix/runtime/store/nodestate"
)

// Each row of a result must be owed by exactly one heir of a split. Its key decides that. But the
// hash of a key includes the name of its branch, and a step may go to another. So the branch counts in which a result was made.

// originPrefix and the name of a branch name the table of an origin. A chain of an undivided step has none.
const originPrefix = "origin "

var savedOrigin = nodestate.IntegerSchema("first")

// origin is the branch of the results from an offset on.
type origin struct {
	branch string
	first  int64
}

// EnterBranch tells in which partitioned branch the next results are made. The first one counts for the earlier results too.
func (o *Outbox) EnterBranch(name string) {
	if len(o.origins) == 0 {
		o.origins = []origin{{name, 0}}
	} else if o.origins[len(o.origins)-1].branch != name {
		o.origins = append(o.origins, origin{name, o.next})
	}
}

// Divide leaves of each restored result only the rows that own returns, given its branch. Present stands for an unknown branch.
func (o *Outbox) Divide(present string, own func(branch string, result nodestate.Named) []int32) {
	for r := range o.all {
		if r.Route == nil {
			r.Left = own(o.originOf(r, present), r.table)
		}
	}
}

func (o *Outbox) originOf(r *Result, present string) string {
	branch := present
	for _, each := range o.origins {
		if each.first <= r.First {
			branch = each.branch
		}
	}
	return branch
}

func (o *Outbox) captureOrigins(changes *nodestate.Changes, whole bool) {
	if whole {
		o.savedOrigins = 0
	}
	for _, each := range o.origins[o.savedOrigins:] {
		changes.AddIntegers(originPrefix+each.branch, savedOrigin, []int64{each.first})
	}
	o.savedOrigins = len(o.origins)
}
