// Package clientcheck judges the settings of clients before anything connects.
//
// Warnings names the settings that have no effect; the language ignores them, so they are never refused. Checker
// refuses what can never work, with the rules and words of the connector that would use the client. It refuses only
// what is new: a stored definition keeps running, and Stored tells what is wrong with it.
//
// The package reads no secret and no file, so it gives the same answer on every machine.
package clientcheck
