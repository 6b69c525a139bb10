// Package database is the embedded database under the consensus log, the replicated state and the
// state of nodes. It owns how Pebble is opened, read and written, the format stamp, and what happens
// when a disk fails. It never interprets a key or a value.
//
// # Failed writes
//
// A nil result of Batch.Commit means that the batch survives a crash. The first write or sync that
// fails ends the database for good. It is never retried: after a failed sync the kernel may have
// dropped the pages, and a second sync would succeed without them. A server ends its process in
// Environment.Fatal, which is as safe as any crash.
//
// The failure is caught in the file system below Pebble. Recovering from Logger.Fatalf is not
// enough: when Pebble changes journals it panics with a mutex released that a deferred call unlocks
// again, and no recover survives that.
//
// # Damage
//
// Pebble takes an unreadable end of its newest journal or manifest for a write that a crash tore,
// and drops it. A mark beside each of the two tells how much of it was synced, so that Open can tell
// damage from a crash. Open also reads every table before it writes, so that damage shows at the
// start and not in some later compaction.
//
// # Types
//
// No field or method signature names a type of package pebble. Go would otherwise compile Pebble's generic types
// again in every package that can reach a DB.
//
//   - DB is an open database; Config and Format describe it.
//   - Environment is what the databases of one process share.
//   - Reader, Snapshot and Batch read and write.
//   - Directories checks that a store is in its place, is writable and has room.
package database
