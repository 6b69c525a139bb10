// Package cast generates the table of casts from spec/cast: generated/cast for the engine, and the reference page.
//
// It owns the check that every pair of scalar types has a rule and that every rule decides a pair. It converts no value.
package cast
