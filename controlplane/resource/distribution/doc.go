// Package distribution brings the content of resources to every node of a cluster.
//
// It owns the operations resource_status and resource_archive_fetch. It stores nothing of its own: the replicated
// state names the contents, and package resource verifies and installs them.
//
// # Fetching
//
// Each node fetches what its state names and its store lacks. It asks the other nodes who has the content, and
// tries those in the order of their answers. One content has one fetch at a time. A fetch holds its content against
// removal. It is cancelled when the state no longer names the content, and what it has installed is then removed.
//
// # Waiting for all nodes
//
// The state names the content of an upload from its admission on. The leader records the version only after Await
// has found the content on all available nodes, so an upload that fails makes no version. Await keeps nothing between
// its rounds. A node that joins or loses its disk meanwhile is therefore waited for, and a new leader simply asks again.
//
// Main types: Distributor, Config.
package distribution
