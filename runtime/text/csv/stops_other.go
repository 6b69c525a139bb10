//go:build !amd64

package csv

func findStops([]byte, byte, *stops) int { return 0 }
