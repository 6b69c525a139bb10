// Package redis is the connector for the channels (Pub/Sub) and the streams of Redis.
//
// A source subscribes to one channel by its exact name, or reads one stream as consumers of a group; package pushed runs
// both. A sink sends PUBLISH or XADD commands in a pipeline, and the answer to each is its success. A channel keeps no
// message, whether or not anybody listens. README.md lists what the code assumes of a server.
package redis
