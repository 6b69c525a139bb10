// Package pacing keeps the clocks of paced domains together on all nodes.
//
// Each node derives domain time from the committed mapping and its own wall clock, and a fast clock multiplies the
// difference between two machines. So the leader is the authority: it tells the others how far each of its clocks has
// come, and they follow (clock.Paced.Follow). A new leader goes on from where it has followed to.
//
// Progress is replaceable. One report at a time is on its way to a node, and none is repeated: the next one is newer.
// A report never makes or replaces a clock, and counts only for the same START and from the leader of the present term.
//
// Main type: Pacer.
package pacing
