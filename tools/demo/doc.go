// Command demo shows the product at work and checks it: it starts a server, applies flights.nspl
// with the terminal client, sends data/flights.jsonl through the HTTP endpoint, follows three
// relays and compares everything that arrives with a plain computation over the same file.
//
// With -cluster it starts three nodes, posts the flights to all of them in ACK mode, and kills one in the middle.
// Every flight that was answered 200 must reach a broker in this process. The victim leads, and owns a junction that
// every flight passes. The state is on the others, so every total must be right. With -kill windows the victim owns
// the windows, which then begin anew; no unique or late flight may be missing.
//
// It owns the processes it starts and a temporary directory; it leaves nothing behind. It
// exits with 0 only when every total agrees and the server ended cleanly.
//
// Files: main (order of events), expect (the plain computation), server (the process), feed (the
// HTTP side), collect (the subscriptions), show (progress and summary), cluster and
// sink (the run with three nodes).
package main
