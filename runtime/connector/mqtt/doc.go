// Package mqtt is the connector for MQTT 5 and 3.1.1.
//
// A source has one connection for each instance; package pushed runs it. It sends the PUBACK of a message when
// the graph has admitted it, or under an ACK mode when it has succeeded. A sink publishes with a window of
// unconfirmed messages, and follows messages of QoS 0 with a ping whose answer is their success.
//
// The package speaks the protocol itself. It needs few packets, and one read or write carries many of them.
// Client ids come from the graph and never from the node, so a session follows its ingestor through a cluster.
// A broker cannot list sessions or subscriptions, so the node remembers them, and a change ends those of the definition before.
// README.md lists what the code assumes of a broker.
package mqtt
