// Code generated from spec/ by go generate. DO NOT EDIT.

// Package manifest holds generated records.
//
// The list of the files of a resource version. Clients need it for uploads and archives, and need
// none of the other records.
package manifest
