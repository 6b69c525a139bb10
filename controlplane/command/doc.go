// Package command executes ordered commands: the one place where a statement changes anything.
//
// It owns execution references from admission to their terminal result, the goroutines that apply
// admitted commands whether or not somebody waits, the rule that a result is OK only when its effect
// is durable and usable, the queueing and committing of transactions, recovery after a restart, and
// the maintenance of retention. It plans with package transaction, stores through package state, and
// asks package rollout to pause and install. It hands out views and checks passwords for sessions. It parses
// nothing and decides nothing about models.
//
// # The life of a command
//
// Execute checks the reference, admits the command durably, and waits for the goroutine that owns its
// execution. A waiter may leave at any time.
//
// Every change of a domain is a frozen plan that one engine runs (engine.go). COMMIT freezes the steps of
// its transaction (commit.go); an ordinary command freezes one step (ordinary.go). For each step the
// engine pauses, records the effect, installs it, releases the pause and records the end. It records each
// attempt to pause before making it (pause.go, history.go). The plan of a COMMIT fences its domain. That of an
// ordinary command does not, so that commands of different domains never refuse each other; it is frozen
// again under the same reference when its inputs have changed. After a restart Recover runs the same loop
// from the same records, and nothing recorded is done twice.
//
// RELOCATE is one such step (relocation.go). DRAIN NODE, REBALANCE and the request of a stopping node admit a
// relocation for each of their moves (moves.go, departure.go).
//
// A command that no node has to install, such as BEGIN, is one write (decide.go).
//
// # Tenures
//
// All of that runs inside a tenure (tenure.go), which Recover begins and Resign ends. Outside of one the
// service plans, pauses and proposes nothing: it redirects, also a command that it finds admitted. A
// command does not install its effect. The rollout of the tenure does, and the command waits.
//
// Domains come up beside the sessions (install.go). A command or an installation during which the process
// crashed twice is not tried again.
//
// Main types: Service, Config, Cluster, Request, Item, Result.
package command
