// Package lifecycle owns the rules of starting and stopping domains and of who may change one.
//
// It owns the alteration locks (one exclusive, leader-local lock per domain, CP-218), the plan of
// START and STOP, the texts of their results, and the lines that SHOW CLUSTER STATUS prints of
// domains and schedules. It runs the loop that installs the committed state, follows the first installation
// of a domain, and counts the deaths of the process in a local file. It stores no replicated state.
// Main types: Locks, Installer, Startup, Attempts; main functions: Plan, DomainLines, ScheduleLines.
package lifecycle
