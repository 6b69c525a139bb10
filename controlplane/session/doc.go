// Package session serves the client session protocol (spec/wire/session.fbs) over gRPC and WebSocket.
//
// It owns the listeners with their TLS, the places of clients that have not authenticated, authentication
// before anything else with its delay of refusals, the bytes of waiting frames, the
// verification of every frame, the order of requests (commands one by one, inspections beside
// them, cancel, credit and close at once), the bounded outbound queue, row subscriptions with
// blocking and dropping delivery, the credit of producers and consumers, clean and unclean ends, and the bounded stop.
//
// It knows nothing about commands, users, domains or relays: a Handler answers for those. It
// never decides the outcome of a command (CC-040) and never shows a row column that its handler
// did not hand over; masking happens before (see columnar.Mask).
//
// A session runs over a stream, of which there are three kinds: one of gRPC, a WebSocket, and a pipe from the node
// that a browser has dialled. Any web page may dial loopback, so Web decides which of them are heard.
//
// Every session has five goroutines: the stream's own, a receiver, a sender, and one worker for
// each of the two lanes. All end with the session and Server.Stop waits for them.
//
// Main types: Server, Config, Web, Handler, Conversation, Sink, Subscription.
package session
