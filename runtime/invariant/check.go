package invariant

// Check panics with the invariant unless it holds.
func Check(holds bool, invariant string) {
	if Enabled && !holds {
		panic("broken invariant: " + invariant)
	}
}
