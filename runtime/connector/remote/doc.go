// Package remote reaches the external system that a client names.
//
// It owns how an address is read, when it has TLS, and how sockets, HTTP clients and tokens of OAuth are made. It speaks no
// protocol of a system. No failure shows a part of an address, which may hold a password.
//
// Main types: Form, Address, HTTPClient. Main function: Dial.
package remote
