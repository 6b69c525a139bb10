package node

import (
	"nervix/generated/metric"
	"nervix/runtime/budget"
	"nervix/runtime/node/operator"
)

// accounts are what a node holds, by purpose. They are open while the task is started.
type accounts struct {
	// intake are decoded records that wait for an ingestor.
	intake *budget.Account
	// relays are batches in the inboxes, and those that wait for materialized state.
	relays *budget.Account
	// routes are rows that are collected, wait for a flush, or are being published.
	routes *budget.Account
	// state is what the operation remembers.
	state *budget.Account
	// scratch is what expressions and jaq programs hold while they run.
	scratch *budget.Account
	// oversized is what RefuseOversized has let in since the accounts were brought up to date.
	oversized int64
}

// openAccounts opens the accounts that the node needs.
func (t *Task) openAccounts() {
	open := func(kind string) *budget.Account {
		return t.env.Budget.Open(kind, t.env.Revision.Domain, operator.OwnerOf(t.identity))
	}
	t.accounts.routes, t.accounts.scratch = open(metric.HoldingRoutes), open(metric.HoldingRoutes)
	if t.Progress() != nil {
		t.accounts.intake = open(metric.HoldingIntake)
	}
	if t.stateful != nil {
		t.accounts.state = open(metric.HoldingState)
	}
	if len(t.inputs) > 0 {
		t.accounts.relays = open(metric.HoldingRelays)
	}
	for _, in := range t.inputs {
		in.consumer.Inbox.Account = t.accounts.relays
	}
}

// closeAccounts ends the accounts after everything is settled.
func (t *Task) closeAccounts() {
	for _, account := range [...]*budget.Account{t.accounts.intake, t.accounts.relays, t.accounts.routes, t.accounts.state, t.accounts.scratch} {
		account.Close()
	}
}

// accountRoutes brings the account of the routes up to date.
func (t *Task) accountRoutes() {
	routes := t.work.Unpublished()
	for b := range t.buffers() {
		routes += b.buffer.Bytes()
	}
	t.accounts.routes.Set(routes)
	t.accounts.oversized = 0
}
