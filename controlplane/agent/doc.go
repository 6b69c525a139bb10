// Package agent carries out, on every node, what the leader asks for one domain.
//
// It owns what this node has installed. For a request it reads one committed view, plans the revision and its delta
// from the revision that was applied last, and hands both to the host (domains.go). A revision counts as applied only
// when the host has applied it, so a failed attempt is repeated from the same predecessor (EP-012 to EP-020). It also
// removes what dropped domains have left (dropped.go). It decides nothing about schedules or other nodes, and proposes
// nothing: that is package rollout.
//
// # Requests and operations
//
// The leader repeats a request until it is done. The first copy begins an operation in the background, and each
// later copy returns its status, so a lost connection costs nothing. The leader calls its own agent directly, and the
// others through the interconnect (remote.go).
//
// An operation is the pause.Barrier of its drain: it reports that it waits, and the next copy of the request lets it
// go on. The first wait makes sure that all nodes see the same revision of the domain. An operation whose leader has
// changed is detached, and finishes without waiting.
//
// Main types: Agent, Domains, Request, Status.
package agent
