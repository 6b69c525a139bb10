// Package application is the source FROM CLIENT and the sink TO CLIENT: the steps' ends of producers and consumers.
//
// A Table holds the client steps that run on this node. They outlive their tasks, and so do their handles, as long as a
// change keeps the contract. The package owns the window of a step, the turns of its handles, the order of batches across
// a pause, the check of a submitted batch, and the attempts of consumers with their timeouts.
//
// It knows no session and no right, and stores nothing. Main type: Table.
package application
