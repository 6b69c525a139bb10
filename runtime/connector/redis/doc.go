// Package redis is the connector for the channels of Redis (Pub/Sub).
//
// A source subscribes to one channel by its exact name; package pushed runs it. A sink sends PUBLISH commands in
// a pipeline, and the answer to each is its success, whether or not anybody listens. Redis keeps no message, and
// the connector makes no key. README.md lists what the code assumes of a server.
package redis
