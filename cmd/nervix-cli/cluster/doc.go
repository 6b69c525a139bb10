// Package cluster makes the files of a cluster and runs its servers in the foreground.
//
//	DIR/ca.crt, ca.key       the authority; no server needs its key
//	DIR/NODE/server.env      the settings of the node, with paths relative to its folder
//	DIR/NODE/node.crt, node.key, ca.crt
//	DIR/NODE/superuser.password   only where the nodes have real hosts
//	DIR/NODE/nervix-data     the store, which the server makes
//
// These files are all that the package knows of a cluster. It never talks to a server and never touches a store.
//
// Main types: Plan, Node, Settings, Group.
package cluster
