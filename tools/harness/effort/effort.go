package effort

import "os"

// Times returns the first number, or the second under THOROUGH=1.
func Times[N int | uint64](usual, thorough N) N {
	if os.Getenv("THOROUGH") == "1" {
		return thorough
	}
	return usual
}
