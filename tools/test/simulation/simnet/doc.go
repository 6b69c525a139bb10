// Package simnet is a seeded in-memory network. It imports nothing of the product, so the tests of any layer can use it.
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
//	Host.Kill   a process loses its listeners and connections, and its peers read the end
//
// The delay of a write is a hash of the seed, the connection and the virtual instant. No generator
// runs, so traffic on one connection never shifts the delays of another. The order in which Go runs
// the goroutines of one instant is not fixed.
//
// A write never blocks: TLS writes under a mutex, and a bubble's time stands still while a goroutine
// waits for one. The flow control of the protocol above must bound what is in flight.
//
// Main types: Network, Host, Authority.
package simnet
