//go:build !linux && !darwin

package jaq

import "time"

var started = time.Now()

// threadTime returns elapsed time, which stands in for processor time on this system.
func threadTime() time.Duration { return time.Since(started) }
