// Package duration lets the flags of both programs take durations as statements spell them. It declares no flag.
package duration
