// Package storage writes, lists and reads objects in S3, GCS, Azure Blob Storage and local folders.
//
// It owns the settings of those clients, their logins, and the HTTP that a catalogue shares with them. It repeats no
// request, follows no redirect, creates no bucket, and uses the identity of the host only where a client asks for it. Its errors show
// statuses and codes, and no text of a server.
//
// Main types: Store, Archive, Vended, Service, Refusal.
package storage
