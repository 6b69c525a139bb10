// Package store opens what a release stored with a build of today, and tells what is in it and how it
// goes on: users, latest rows, resources, open windows, known duplicates, offsets, every model.
//
// It owns the copy of the store that it unpacks, and the Kafka stand-in that the stored domain reads
// from. The store names its address, so that one check runs at a time on a machine; another one waits.
// It never writes to the archive, and nothing that it tells depends on the time. What a store must tell
// is for the caller to compare.
//
// Main function: Check.
package store
