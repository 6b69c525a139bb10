// Package rollout brings every domain to its committed state on all nodes. It runs on the leader, for one tenure.
//
// It owns what the leader knows of domains and nodes: which revision was tried last and how that ended, which
// incarnation of each node has it, and which nodes are lost. It asks the agent of each node to do the work, its own
// too, so a single server runs the same code as a cluster. It proposes one thing: new owners for what a lost node had
// (failover.go). It knows no command, and touches no task.
//
// # Installing
//
// A domain is installed whenever its schedule changes, whether or not a command waits for that. Every node is
// prepared before any source starts (install.go). The states are those of spec/machine/rollout.yaml, and decide says
// when an installation begins or begins again (progress.go). Installations of one domain never overlap; those of
// different domains do.
//
// The first installation of a tenure is an ordinary one that waits for its turn, and gives way to any change of a
// definition. While it lasts, the domain is "coming up" (comingup.go).
//
// # Who takes part
//
// Every voter takes part until it is lost: it has not answered for the unavailability interval (liveness.go, attendance.go). A
// command waits for a node that is silent but not lost. It does not wait for one that is lost.
//
// The leader sends a heartbeat four times a second (heartbeat.go). A node answers with its incarnation, and the leader
// installs every domain on an incarnation that lacks it. Neither a change of the leader nor a lost connection stops
// what a node runs (IC-393). A node that was lost gives up what others have taken over when the leader reaches it again.
//
// # Barriers
//
// A request goes to all live nodes (requests.go). Each works until it waits at a barrier, and the leader lets all go on
// when the last has come. A domain has one request with barriers at a time.
//
// Before a command is answered, every node that answers has applied its result (visibility.go).
//
// Main types: Rollout, Nodes, Liveness.
package rollout
