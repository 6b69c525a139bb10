// Command nervix-server runs one node: the control plane, the data plane and their listeners. Without flags it is a
// cluster of one node on loopback with an embedded store.
//
// It owns flags, signals, the form of the log, and the help. Package cmd/connectors lists the connectors, and
// everything else is package controlplane/server.
package main
