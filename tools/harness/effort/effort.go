package effort

import (
	"os"
	"strconv"
)

// Times returns the first number, or the second under THOROUGH=1.
func Times[N int | uint64](usual, thorough N) N {
	if os.Getenv("THOROUGH") == "1" {
		return thorough
	}
	return usual
}

// Kills returns the length of a series of kills: $KILLS, or else that of the sample which make test and CI run.
func Kills(sample int) int {
	given := os.Getenv("KILLS")
	if given == "" {
		return sample
	}
	kills, err := strconv.Atoi(given)
	if err != nil {
		panic("KILLS is no number")
	}
	return kills
}
