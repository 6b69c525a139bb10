package csv

// findStops notes where the cells of a line end, up to the first quote or line end, and returns their number. That is 0 if
// it comes to the last bytes of the text or has no room before.
//
//go:noescape
func findStops(text []byte, separator byte, to *stops) int
