// Package confluent reads and writes the header that Confluent's serializers put before AVRO, JSON and Protobuf
// payloads: a zero byte, a schema id of four bytes, and for Protobuf the indexes of the message in its file.
//
// Schemas finds the schema of an id among the uploaded files of a Kafka client or in its registry, and binds it to
// one codec. Its Decoder wraps that of the codec, and its Framer writes the header. Decoding never waits: Prepare fetches
// what a group of records needs beforehand. Nothing is ever registered.
package confluent
