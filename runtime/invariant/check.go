package invariant

import "testing"

// Check panics with the invariant if it does not hold and the caller runs in a test.
func Check(holds bool, invariant string) {
	if !holds && testing.Testing() {
		panic("broken invariant: " + invariant)
	}
}
