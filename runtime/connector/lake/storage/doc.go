// Package storage writes and reads whole objects in S3, GCS, Azure Blob Storage and local folders.
//
// It owns the settings of those clients, their logins, and the HTTP that a catalogue shares with them. It repeats no
// request, follows no redirect, creates no bucket, and never looks for credentials of the host. Its errors show
// statuses and codes, and no text of a server.
//
// Main types: Store, Service, Refusal.
package storage
