// Package gossip spreads what each process of a cluster says about itself, and judges which processes are up.
//
// It is a state machine without goroutine, clock or network. Its owner passes the time in, carries the messages, and
// calls it from one goroutine at a time. It knows the meaning of no key.
//
// # Keys
//
// Only a process changes its own keys, and it numbers the changes. One number therefore tells how much another process
// knows of it (Scuttlebutt). Changes travel oldest first, so a message may end anywhere. Messages may be lost, repeated
// or reordered. A newer incarnation of a node replaces the older one and inherits nothing.
//
// A deletion is a tombstone for an hour. Whoever is further behind drops its copy and gets the whole state again.
//
// # An exchange
//
// The owner calls Round once a second, and exchanges with the processes that it returns and with its seeds:
//
//	answer := b.Answer(a.Open(now), now)         // the first request and its answer
//	if rest := a.Close(answer, now); rest != nil {
//		b.Answer(rest, now)                      // the second request, when b lacks something
//	}
//
// # Who is up
//
// A process is live once its heartbeat was seen to grow, and dead after about 20 s of silence (phi accrual). A dead
// process is tried for 24 hours, so that a healed partition ends by itself. It is spoken of for 12 hours only, so that
// nobody learns again what it has forgotten.
//
// Main types: Gossip, Process. The messages are declared in spec/wire/message.yaml.
package gossip
