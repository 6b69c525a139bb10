// Package socket receives the messages of a WebSocket, on the side of an endpoint and on that of a client.
//
// It owns the opening and closing handshakes, the pings that find a dead peer, the bound of a message, and
// signaling protocols, which decide from when on messages are data. It decodes no record and does not reconnect.
//
// Main types: Socket, Protocol.
package socket
