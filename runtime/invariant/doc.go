// Package invariant checks written invariants. A broken invariant panics in a test binary, and is ignored in the programs.
//
// No build tag selects this, because a tag would make the tests compile every package above this one a second time.
// The programs therefore evaluate each condition too, so a condition must be a cheap comparison without any effect.
package invariant
