// Package kafka is the Kafka connector.
//
// A source is a consumer group with the declared number of members. With acknowledgement it admits
// a group of records, waits for every outcome and commits the offsets behind what succeeded; a
// failed record is tried again alone, and holds back the commit of those behind it.
// No offset of a record
// that is not settled is ever committed, whatever a rebalance does. Where the domain owns the offsets
// there is no group: the source divides the partitions of each topic over consumers itself, follows them,
// and saves through connector.OffsetStore what a group would commit. A sink produces with a bounded
// window of unconfirmed records, in rounds that keep the order of each key. Only a broker creates topics.
// With EXACTLY ONCE each round is a transaction, which also stores the positions of its rows: once.go and journal.go.
//
// Client settings are librdkafka property names; settings.go and security.go map them.
package kafka
