// Package simulation runs shipped code on a seeded in-memory network.
//
// A test makes one Network inside a testing/synctest bubble, and gives each node the Listen and Dial
// of its own Host. Time is that of the bubble, so a partition of ten minutes takes milliseconds.
//
// The network behaves as TCP looks from above. Bytes arrive in order or not at all:
//
//	Conditions  latency and jitter; a lost packet is a stall, because TCP repeats it
//	Cut, Heal   nothing passes between two hosts; what was written arrives after healing
//	Reset       the connections between two hosts fail at both ends
//	Resolvable  a name stops resolving; its connections stay
//
// The delay of a write is a hash of the seed, the connection and the virtual instant. No generator
// runs, so traffic on one connection never shifts the delays of another. The order in which Go runs
// the goroutines of one instant is not fixed.
//
// A write never blocks: TLS writes under a mutex, and a bubble's time stands still while a goroutine
// waits for one. The flow control of the protocol above must bound what is in flight.
//
// # Worlds
//
// The tests run packages interconnect, gossip, cluster, rafttransport and consensus on three to five
// hosts, over a state machine that lists its commands. A seed chooses cuts, stalls, resets, rotations,
// crashes and lost disks. A crash drops what was not synced; it never interrupts a write. No answered
// command may be lost or repeated, and commands and reads must be linearizable. A seed takes 0.6 s of one core.
// CI runs 300 of them, and make fuzz 10,000:
//
//	tools/gate/check/worlds ./tools/test/simulation TestCommandsSurviveFaults 1 300
//
// A failing seed prints the command that runs it again, several times because of the order of goroutines.
//
// Main types: Network, Host, Authority.
package simulation
