// Package clock gives domain time.
//
// An unpaced domain runs on the wall clock. A paced one runs on a clock that START sets and that
// the control plane stores as a mapping from UTC to domain time; every node derives its time
// from it, also after a restart, and in a cluster follows the leader's. A clock is a value that nobody drives: it never moves backwards,
// its ticks are computed, and who waits for an instant asks how long that takes on the wall.
// Acknowledgement timeouts, retries and connectors use package time and not a domain clock. Tests
// drive both with testing/synctest or a Clock of their own.
//
// Main types: Clock, Wall, Paced, Manual (that of a replay), Admission (which event times fit a paced domain), Alarm (exact
// waits below a millisecond).
package clock
