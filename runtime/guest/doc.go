// Package guest runs WebAssembly modules of users, within limits of fuel and memory.
//
// An Engine compiles modules, and counts the memory of all instances. A Program is a module with the limits and
// schemas of one processor. An Instance works for one branch at a time, and has one method for each operation of the
// guest interface. Package meter bounds the instructions, and package wire has the messages.
//
// A guest reaches nothing but the functions of host.go: no file, socket or other instance. The package knows no relay,
// token or acknowledgement, and does not judge what a guest emits.
package guest
