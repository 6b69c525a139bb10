// Package pulsartest is a stand-in for a Pulsar broker within a test: lookups, producers and shared subscriptions of the
// binary protocol, in memory. It reads commands by the descriptors of the makers' client library.
package pulsartest
