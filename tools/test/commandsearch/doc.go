// Package commandsearch looks for faults of the control plane by itself. It has tests only.
//
// A run connects several real clients to the shipped server, which package simulation opens in fake time,
// with connections and a disk in memory. The users send random commands, transactions, takeovers and
// repeated or conflicting references to two domains that carry records. Meanwhile connections break, proposals are
// refused or end unknown, writes and syncs fail, pauses time out, and the node loses its power.
//
// The model is a set of counters. Every statement adds to or takes from one of them, and a user repeats a request
// until it has an outcome. The counters that the answers imply must equal those that are read from the store.
//
// A failure names its invariant:
//
//   - outcome: every request gets one in time, and a refusal is one that the request can deserve.
//   - effect: what was answered OK is stored exactly once, also after a power cut; what failed is not.
//   - repeat: a repeated reference gets the same result, and another statement under it is refused.
//   - transaction: a transaction holds exactly the statements accepted for it, and ends as its users were told.
//   - takeover: a displaced client is told, and no client is displaced by its own former session.
//   - deadline: a call returns when its context ends.
//   - rest: in the end nothing is applying, open, locked or paused.
//   - running: a domain runs what is stored, and a record passes all of its routes.
//
// A seed fixes what each user, connection and disk draws. It does not fix the order of goroutines within one instant,
// so a fault may need -count.
//
//	go test ./tools/test/commandsearch                                 # a few seeds
//	go test ./tools/test/commandsearch -timeout 0 -first 1000 -for 1h  # as many as fit
//	go test ./tools/test/commandsearch -seed 1234 -v                   # one run with its script
package commandsearch
