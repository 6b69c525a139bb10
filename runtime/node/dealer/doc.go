// Package dealer divides saved state among the heirs of a partition that is split.
//
// It reads and writes stored sections alone, so it knows the stored form of every kind of step, and no task and no plan.
package dealer
