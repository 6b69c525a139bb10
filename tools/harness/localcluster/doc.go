// Package localcluster runs a cluster of real server processes, for the programs and tests below tools. The nodes
// run on loopback, or in network namespaces that no other process reaches.
//
// It makes the files with nervix-cli cluster init, gives every listener a free port, and starts each
// nervix-server in its folder with the settings of its server.env. It builds nothing.
//
//	c := localcluster.Start(t, localcluster.Config{Binaries: "bin"})
//	leader, err := c.Settle(ctx)
//	err = leader.Kill()
//
// Every wait ends with its condition or its context. One goroutine at a time may start and end nodes.
//
// Main types: Cluster, Node, Status, Sender.
package localcluster
