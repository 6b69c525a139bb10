// The post-quantum key exchange decides nothing in a world, and takes a twentieth of its time.
//go:debug tlsmlkem=0

package rollout_test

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
