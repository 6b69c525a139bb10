// Package generator is the operation of a GENERATOR, which makes rows from materialized state at intervals. It saves nothing.
package generator
