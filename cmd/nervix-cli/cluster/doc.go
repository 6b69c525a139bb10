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
//
// # Files and output
//
// server.env has NAME=value lines. Comments, quotes, export, CRLF and byte order marks are understood, and no variables are
// expanded. An empty value means the default. A further node takes the cluster's name, TLS and the password file from the first
// folder. The authority lasts 20 years.
//
// With --output json, init and certify write documents of the type node, with node, folder, endpoint, sessions, http, expires
// and renewed. run writes the types started, log and ended, with node and text, and with pid and exit_code where they apply. It
// exits with 1 when a server does not stop cleanly, or when all have ended and one has failed.
package cluster
