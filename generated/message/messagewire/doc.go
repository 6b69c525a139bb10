// Code generated from spec/ by go generate. DO NOT EDIT.

// Package messagewire holds the Cap'n Proto form of package message. It is compiled from
// message.capnp, which is written for client authors too; Go programs use package message.
package messagewire
