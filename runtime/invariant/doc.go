// Package invariant checks written invariants in builds with the tag "invariants", which `make test`
// gives. In every other build the checks compile to nothing.
//
// A check never has an effect that the program needs. One that costs more than a comparison stands behind
// `if invariant.Enabled`.
package invariant
