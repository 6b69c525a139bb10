// Package laketest holds the other side of the sinks that write files. It is for tests only.
//
// Cloud stands in for S3, GCS, Azure Blob Storage and a REST catalogue within the process, and plays their faults. It checks
// no signature. Seaweed is a real S3 server with a catalogue, and PyIceberg and PyArrow as its foreign readers; make lake
// installs them.
//
// Main types: Cloud, Seaweed, Table.
package laketest
