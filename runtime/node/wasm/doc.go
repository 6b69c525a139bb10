// Package wasm has the data structures of a WASM processor.
//
// A Set holds what each branch has: its save and timers, which go to disk, and the rows that its guest holds, which do
// not. Tokens are those rows. Decide checks what a callback has emitted against them, and makes batches of it.
//
// The package calls no guest, runs no route and reads no clock.
package wasm
