package execution

import (
	"nervix/runtime/budget"
	"nervix/runtime/node"
)

// keptRows are the rows that one node retained, between two executions of a running domain.
type keptRows struct {
	*node.Retained
	account *budget.Account
}

// keepRetained takes over what halted tasks retain.
func (k *keptState) keepRetained(tasks []*node.Task) {
	for _, task := range tasks {
		if rows := task.TakeRetained(); rows != nil {
			identity := task.Identity()
			kept := keptRows{rows, k.saved.account(identity.Kind.String(), identity.Name)}
			kept.account.Set(rows.Bytes())
			k.retained[identity] = kept
		}
	}
}

// passRetained gives the rows to the successors of their nodes. Those without one are lost.
func (k *keptState) passRetained(successors nodes) {
	for identity, kept := range k.retained {
		next, _ := successors.status(identity)
		kept.PassTo(next.task)
		kept.account.Close()
	}
	clear(k.retained)
}
