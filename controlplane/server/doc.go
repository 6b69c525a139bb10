// Package server assembles one node from its settings, runs it, and stops it in order.
//
//	node, err := server.Open(ctx, server.Config{Settings: settings, Connectors: connectors, Logger: log, Fatal: exit})
//	err = node.Run(ctx, func(server.Addresses) {}) // until the context ends
//
// It owns the store's directory, the listeners, health and metrics of the process, the loop that begins a tenure
// whenever the node leads (lead.go), and the phases of a shutdown (shutdown.go) with its deadline (deadline.go).
// It reads no flag, handles no signal, and
// knows no connector but the intake. It decides nothing about domains.
//
// A single server is a cluster of one, and runs the same commands, rollout and agent. Open chooses a topology:
// single.go for a node without an interconnect, member*.go for one of several. No other code tells them apart.
//
// Config takes the network and the file system, so that tools/test/simulation opens this very server in fake time.
// hooks.go has all that such a test can see and change beyond them.
package server
