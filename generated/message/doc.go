// Code generated from spec/ by go generate. DO NOT EDIT.

// Package message holds generated records.
//
// What nodes send to each other. Nothing of it is stored. Package operation says which operation
// carries which record.
package message
