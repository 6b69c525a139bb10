// Package simulation opens shipped servers in a testing/synctest bubble, with a network (package simnet) and disks in memory.
// A bound on time is exact there, and a wait of minutes takes milliseconds.
//
//	simulation.Run(t, simulation.Config{}, func(t *testing.T, c *simulation.Cluster) {
//		c.Found("a", "b", "c")
//		c.Nodes[0].Kill()
//	})
//
// A kill is a power cut: the disk keeps what was synced, and no write is ever torn. Nothing can halt a goroutine, so
// a frozen process, signals, real disks and upgrades are left to tools/test/scenario.
//
// The tests of controlplane/rollout keep a world of their own. They script the log and the probes, as no cluster would
// let them, and would take more than twice the time with real ones.
//
// # Scenarios
//
// The files scenario*_test.go show elections, timeouts and handoffs as a user sees them, through sessions and posts.
// Only the sink is a double.
//
// # Worlds
//
// The other tests look at interconnect, gossip and consensus inside the servers. Beside the commands of the product,
// their logs carry some that a journal lists. A seed chooses cuts, stalls, resets, rotations, crashes and lost disks
// for three to five nodes. No answered command may be lost or repeated, and commands and reads must be linearizable.
// make simulation runs 300 seeds, and make fuzz 10,000:
//
//	tools/gate/check/worlds ./tools/test/simulation TestCommandsSurviveFaults 1 300
//
// A failing seed prints the command that runs it again, several times because of the order of goroutines.
//
// Main types: Cluster, Node, Process.
package simulation
