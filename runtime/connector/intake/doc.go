// Package intake receives records over HTTP: the ENDPOINT connector.
//
// It owns the routing table of all domains (Table), the certificates of their virtual hosts with TLS
// (Certificates), the sources that bind to the table (Source) and the request handling (Server). Table
// and certificates are immutable and swapped as a whole, so that a request or a handshake sees one
// state. A virtual host with TLS is known on the HTTPS listener alone, any other one on the plain
// listener alone.
//
// A body is cut into records as its media type and the codecs allow (framing.go), and goes on in
// bounded pieces, straight from the socket. The answer counts the records that every ingestor took and names
// the refused ones (answer.go). In ACK mode it waits for the outcome of each piece (flight.go).
//
// A WebSocket is a sequence of such pieces, whose records are its messages (socket.go).
//
// A compressed body is unpacked while it is read, and the limits count what comes out.
//
// A signed body is read as a whole, and no record of it is taken unless its signature holds (signature.go).
//
// It decodes no records, reads no file but the key of signatures, and keeps no payload after the answer.
package intake
