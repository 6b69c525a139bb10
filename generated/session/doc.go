// Code generated from spec/ by go generate. DO NOT EDIT.

// Package session holds the frames described by its session.fbs.
//
// It owns the value types of the frames, their sealed unions, a verifier for bytes of
// unknown origin, views that read a verified frame without copying, and encoding and
// decoding. It never talks to a network and knows nothing about what frames mean.
//
// Main types: Frame, Limits, MalformedError.
//
// The client session protocol of Nervix.
//
// A client opens the bidirectional gRPC stream `nervix.Session/Open`, or the WebSocket `/session`
// with the subprotocol `nervix.session`. Every message, in both directions, is one finished
// FlatBuffer with root `Frame` and the identifier NVXS; there is no protobuf message. Frames are
// checked in full before any field is read, so these rules hold for every accepted frame:
//   - a (required) field is present, a union tag and an enum value are known, a string is UTF-8;
//   - the `limit` of a field bounds the bytes of a string or byte vector and the elements of
//     any other vector;
//   - a table carries no field that this schema does not declare.
//
// The page generated/reference/clients.md walks through the conversations, and states keep-alive,
// frame sizes and the Arrow types.
//
// Conversation. The first frame of the client is an Authenticate request and the server answers
// Welcome, or Refused and the end of the stream. After that requests may be pipelined. The
// commands of one session (Execute, BeginUpload, UploadPart, EndUpload) run in the order they
// arrive. Its inspections (Complete, SelectDomain, ListDomains, Edit, Plan) are answered while a
// command waits; Credit, Cancel and Close take effect at once. Every command and every inspection gets
// exactly one answering event. An Execute of DESCRIBE TRANSACTION is also answered while the command
// before it waits, unless that one begins, extends, attaches or reverts a transaction.
//
// Handles. A producer submits batches to a client ingestor, and a consumer takes those of a client
// emitter. OpenProducer and OpenConsumer are inspections. Submit, Settle and CloseHandle wait for no
// other request, and get exactly one answer each. Handles end with their session.
//
// Reconnection. A client names the session that it lost in the gRPC metadata `nervix-replaces`, or
// in the query parameter `replaces` of a WebSocket. If that session is still open and has the same
// user, the server ends it before it answers Welcome, so that no request runs beside its repeat.
package session

import _ "embed"

// Schema is the text of session.fbs, for authors of other clients.
//
//go:embed session.fbs
var Schema string

// Identifier is the file identifier of every frame.
const Identifier = "NVXS"

// Fingerprint is the wire-contract fingerprint: the BLAKE3 digest of the schema without its
// comments and layout. Peers with another fingerprint do not understand each other.
var Fingerprint = [32]byte{
	0x1e, 0x0b, 0x0b, 0x47, 0x38, 0xbb, 0x62, 0x56,
	0xcd, 0x5f, 0x76, 0x30, 0x74, 0x72, 0x3d, 0x06,
	0x8e, 0xd5, 0x3f, 0xf7, 0x1f, 0x59, 0x62, 0xf7,
	0x9f, 0xc3, 0x8a, 0x54, 0x97, 0xdb, 0x42, 0x3a,
}
