// Package handle is what a session and a client step know of each other.
//
// A handle is a producer of an ingestor FROM CLIENT, or a consumer of an emitter TO CLIENT. Every answer and event is a
// call that may come later, so a session cannot tell whether the step runs on its own node.
//
// The package holds no state but the credit of a node. Main types: Handle, Producer, Consumer, Client, Terms, Reserves.
package handle
