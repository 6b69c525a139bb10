// Command engine runs a graph without a control plane, for CPU profiles and for the benchmark from HTTP to a file.
//
// It takes NSPL text through the grammar, the registry and the planner and gives the revision to
// the host that a server uses, so that decoding, programs, relays, buffers and encoding are the
// server's own. With -sink it replaces one connector: NATS emitters append lines to that file.
//
//	engine -graph filter.nspl [-listen ADDR] [-sink PATH] [-profile PATH]
//
// It runs until SIGTERM or SIGINT.
package main
