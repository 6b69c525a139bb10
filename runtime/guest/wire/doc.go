// Package wire reads and writes the messages between Nervix and a guest: FlatBuffers with Arrow streams in them.
//
// Both sides use it. It imports the standard library alone, because a guest with the Arrow library is five times as
// large. Messages are written from front to back into one buffer, and a row costs no allocation.
//
// Readers check every offset, and what they return points into the message. They do not judge what a message means.
package wire
