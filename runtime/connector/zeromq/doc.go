// Package zeromq is the connector for ZeroMQ: a source is a PULL socket, and a sink a PUSH socket. Either connects or binds.
//
// It speaks ZMTP 3.0 and 3.1 with the mechanism NULL by itself. The library in pure Go sends each message to all peers and
// drops messages once the last has left, and libzmq needs cgo. The tests run against libzmq.
//
// Nothing is acknowledged. Each side ends by closing its half of a connection and reading the other to its end, so an
// orderly end loses nothing that was written to the socket.
package zeromq
