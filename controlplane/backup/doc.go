// Package backup carries out BACKUP and RESTORE, which package command has admitted like any other command.
//
// It owns the archives on their way from and to clients (staging.go), and the states that this node has pinned for a
// leader (pins.go). It moves the chains of package nodestate as they are stored, so no kind of state has code here. It knows
// the file only through package archive, and neither sessions nor their frames beyond the parts of a download.
//
// # A backup
//
// Each domain has a cut of its own (cut.go). The leader waits until every owner can save its states, takes the alteration
// lock, and pauses the domain. Each owner saves and pins, which takes one write whatever the size of the state. The domain
// goes on, and only then are the chains fetched. A live cut has no lock and no pause, and pins in the order of the flow.
// A cut that an owner has left begins again. Nothing of it is in the log, so a new leader begins the whole backup again.
//
// # A restore
//
// Nothing changes until the whole archive is verified and planned (plan.go). Each step is then one entry of the log with
// its record in the execution (restore.go). A domain is created with Restoring set, and loads nothing while that stands. The
// leader begins a reign over its states, and writes each to the owner and the replicas (install.go). One entry names the
// holders and clears Restoring. The owners then begin by ordinary succession. With RESUME that entry also leaves the offsets
// of consumer groups in the domain (groups.go), and their ingestors go back there before they read. The consumer
// of a stream is only compared with its position, also without RESUME (streams.go).
//
// # Invariants
//
//  1. A backup changes nothing but its own execution. Every way in which it ends resumes the domain.
//  2. An archive never has a domain from two cuts.
//  3. A refused restore and a dry run change nothing. A restore never touches a domain that exists.
//  4. A restored domain runs only when every state of the archive is on all its holders.
//  5. No step is applied twice, and no write of an earlier attempt lands after a later one has begun.
//  6. No node holds more of an archive in memory than its definitions and one piece of a state.
//
// Point names where a fault may strike. TestBackupsSurviveFaults of tools/test/scenario kills nodes and clients at each.
package backup
