package simulation_test

import (
	"runtime"
	"runtime/debug"
	"testing"
)

// In fake time few goroutines can run at once. A second thread would mostly spin, on a core that other packages need.
func TestMain(m *testing.M) {
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	m.Run()
}
