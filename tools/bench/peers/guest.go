package main

import (
	"os"
	"os/exec"
	"path/filepath"
)

// guestFolder has the module of the rows with a guest.
func (b *bench) guestFolder() string { return filepath.Join(b.dir, "guest") }

// buildGuest builds tools/bench/guest. A server compiles it before the measurement begins.
func (b *bench) buildGuest() {
	build := exec.Command("go", "build", "-C", "tools/bench", "-buildmode=c-shared", "-buildvcs=false", "-o", filepath.Join(b.guestFolder(), "guest.wasm"), "./guest")
	build.Env, build.Stderr = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm"), os.Stderr
	check(build.Run())
}
