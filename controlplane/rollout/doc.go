// Package rollout makes all nodes of a cluster one runtime.
//
// It implements command.Runtime on the leader, and obeys the leader on every node. It decides nothing about schedules,
// and stores nothing.
//
// # Who takes part
//
// Every voter takes part until it is lost: it has not answered for the unavailability interval (attendance.go). A
// command waits for a node that is silent but not lost. It does not wait for one that is lost.
//
// The leader calls the roll four times a second (lead.go). A node answers with its run, a number that is new after each
// start. The leader installs every domain on a run that it has not seen, and has the schedules repaired that count on a
// lost node. Neither a change of the leader nor a lost connection stops what a node runs (IC-393). A node that was lost
// gives up what others have taken over when the leader reaches it again.
//
// # Orders
//
// An order gives all nodes one duty for one domain (orders.go). Each works on it in the background (duties.go) and is
// asked again until it is done, so a lost connection costs nothing.
//
// Nodes meet within a duty: each waits until all have come as far, and learns whether any was busy. The first meeting
// makes sure that all are there and see the same state of the domain. The others pace a drain; see pause.Barrier.
// A domain has one order with meetings at a time. A node whose leader has changed finishes without meetings.
//
// Main types: Fleet, Config.
package rollout
