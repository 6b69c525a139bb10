// Command nervix-server runs one node: the control plane, the data plane and their listeners. Without flags it is a
// cluster of one node on loopback with an embedded store.
//
// It owns flags, signals, the form of the log, the help, and the list of connectors (connectors.go). Everything else
// is package controlplane/server.
package main
