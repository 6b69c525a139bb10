// Package fileset describes the files of one resource version, for clients and servers alike.
//
// It owns the rules and the digest of a manifest, and reads local directories for uploads. Paths are
// relative, slash-separated and clean; links, devices and what leads out of a directory are refused.
// It stores nothing.
//
// Main types: Limits, Directory; main functions: Scan, Root.
package fileset
