// Command nervix-server runs one cluster node: the control plane, the data plane and their
// listeners. Without flags it is a cluster of one node on loopback with an embedded store.
//
// node.go assembles the parts and run.go serves them. member.go joins a cluster. lead.go runs the domains
// whenever the node leads, on a new execution.Host each time.
package main
