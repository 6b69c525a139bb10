// Package archive writes and verifies the file that BACKUP makes and RESTORE reads.
//
// An archive is a tar stream of regular files:
//
//	manifest.json            always first: the path, length and BLAKE3 of every entry but the last, in order
//	users.json               in the archive of a cluster
//	domains/D/state/N        the sections of place N as they are stored, each behind its length in four bytes
//	domains/D/domain.json    what NSPL cannot say of a domain
//	domains/D/models.nspl    its definitions, as SHOW CREATE DOMAIN gives them
//	resources/ROOT           one content of resource versions, as package fileset packs it
//	digest                   always last: the BLAKE3 of all bytes before its header
//
// Every byte follows from the manifest and the contents, so Read compares headers and parses none but the first. An
// archive is a user's file: it is trusted in nothing, no path of it becomes a file name, and no failure quotes it.
//
// What a release has written opens in every later one. A JSON document may gain members, whose absence means what
// earlier releases did. Anything else needs the next Format.
//
// The package imports neither consensus nor execution, so the client uses it too.
//
// Main types: Writer, Archive, Report.
package archive
