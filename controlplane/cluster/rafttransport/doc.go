// Package rafttransport carries the messages of package consensus over the interconnect.
//
// It stores nothing and repeats nothing. A message that cannot be sent is dropped and its member is
// reported unreachable; the algorithm then asks again.
//
//	appends and their answers  one kept stream for each follower, in order
//	snapshots                  one bulk stream each
//	everything else            events on the liveness quota; messages that wait travel together
//
// A full append window therefore delays no heartbeat and no vote. Appends without entries use the
// stream too: one that overtook its entries would be rejected.
//
// A message is accepted only if its sender is the member that the authenticated node advertises.
//
// # Use
//
//	transport := rafttransport.New(hub, directory)
//	defer transport.Close()
//	config.Transport = transport
//	node, err := consensus.Open(ctx, config)
//	err = transport.Serve(node)
//
// Main types: Transport, Directory.
package rafttransport
