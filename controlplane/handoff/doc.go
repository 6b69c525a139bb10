// Package handoff plans the moves of steps whose owner lives, and words their answers.
//
// A relocation is one step of the engine in package command (relocation.go). A drain and a rebalancing are lists of moves,
// each of which becomes a relocation of its own; the partitions of a branch share one (moves.go). Package target says what
// a statement selects, and package scheduler where a step goes. This package proposes and pauses nothing, so every node can
// preview a plan.
//
// Main entry points: Relocate, Drain, Rebalance, Account.
package handoff
