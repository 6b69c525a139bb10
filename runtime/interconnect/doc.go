// Package interconnect is the transport between the nodes of a cluster.
//
// It owns authentication, connections, framing, deadlines and the isolation of traffic. It knows the
// meaning of no operation, repeats none, and stores nothing. Every number below is declared in
// spec/wire/interconnect/operation.yaml.
//
// # Use
//
// A node has one Hub. It registers its handlers, starts, and joins the peers that discovery finds:
//
//	hub, err := interconnect.New(interconnect.Config{Credentials: credentials, Listener: listener})
//	err = interconnect.HandleCall(hub, operation.ApplicationHealth, answerProbe)
//	hub.Start()
//	defer hub.Close()
//	err = hub.Join(interconnect.Target{Node: "node-2", Endpoint: "two.example:47395", Incarnation: 7})
//	process, err := interconnect.Call(ctx, hub, "node-2", operation.ApplicationHealth, expected)
//
// To add an operation, declare it in the spec and its records in spec/wire/message.yaml. The declaration
// fixes its form, records, quota, deadline and size limit, so a caller chooses none of them.
//
//	form      caller   receiver        what travels
//	event     Notify   HandleEvent     a record, then a confirmation
//	request   Call     HandleCall      a record, then a record
//	download  Fetch    HandleFetch     a record, then a length and exactly that many bytes
//	duplex    Open     HandleStream    a record, then records both ways in order
//	delivery  Deliver  HandleDelivery  a record and a length, a grant, the body, then a record
//
// Bootstrap is a Call to a seed, of which only the endpoint is known. Deliveries in quick succession share a KeptStream.
//
// # Connections
//
// Connections are directed: a node sends requests only on those that it dialled. It keeps seven slots for
// each peer: management, commands, replication, two for relays, bulk and state. The last two connect at their first
// use. One goroutine keeps each slot connected. A connection is mutual TLS 1.3 with HTTP/2. Its first
// stream is the hello, which binds it for life to a node, a process epoch, a class and the contract.
// Until Config.Raised, a node speaks the contract of the last release too, so that a cluster is upgraded node by node.
//
// Connections for relays and state are wide: their listener has larger windows and takes larger frames.
// Beneath HTTP/2, a request with its headers, and an answer with its credit, each leave in one system call (wire.go).
//
// # What an exchange holds
//
//	a stream   of its quota, on one connection  the caller waits
//	admission  of its quota, for the node       the caller waits; the receiver refuses
//	a worker   while it encodes or decodes      a bounded queue, then a refusal
//	memory     of its quota's budget            senders and open streams wait; other receivers refuse
//
// The stream comes first. Callers that wait for a stalled peer therefore hold nothing that other peers
// need. A receiver refuses where waiting would leave a request unread, because unread bytes use up the
// HTTP/2 window that all streams of the connection share. For the same reason the owner of a stream
// must keep reading: four unread streams stop their connection.
//
// # Failures
//
// A handler declines with failure.RemoteRejected, RemoteUnavailable, RemoteNotReady or RemoteFailed, and
// the caller gets the same. Any other error of a handler arrives as RemoteFailed, without its causes.
// All other failures are those of the transport. After ExchangeTimeout, ExchangeStalled, ExchangeBroken,
// PeerDeparted and InterconnectFull the operation may have run; its owner decides whether to repeat it.
//
// # Rotation
//
// A GOAWAY loses the requests that cross it: net/http neither repeats them nor gives their error a
// type. So the dialling end always drains. The hello's stream stays open, and a listener with new
// credentials sends Reconnect on it. The dialler then stops leasing, dials again, and closes the old
// connection when its last stream has ended, after ten seconds at the latest. Stream.Draining tells the
// owner of a long stream to open another. No connection outlives a certificate of either end.
//
// # Simulation
//
// Config.Listener, Config.Dial, Config.Entropy and the clock of the Credentials are all that touches
// the world. The tests run this same code on tools/test/simulation inside testing/synctest.
package interconnect
