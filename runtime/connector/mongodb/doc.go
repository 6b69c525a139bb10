// Package mongodb is the sink of a MongoDB collection. README.md lists what it assumes of a server.
//
// The makers' driver finds the primary, logs in and carries commands. The commands are written here, straight from
// the columns, and are ordered: the server stops at the first row that it refuses, and says which it is.
// The package must not create a collection, show a text of the server, or use a file or a credential of the host.
package mongodb
