package main

import (
	"os"
	"os/exec"
	"path/filepath"
)

// guestFolder has the module of the rows with a guest, and its compiled form.
func (b *bench) guestFolder() string { return filepath.Join(b.dir, "guest") }

// buildGuest builds tools/bench/guest, and has the engine compile it: a server does that once, and not for each run.
func (b *bench) buildGuest(r *row) {
	build := exec.Command("go", "build", "-C", "tools/bench", "-buildmode=c-shared", "-buildvcs=false", "-o", filepath.Join(b.guestFolder(), "guest.wasm"), "./guest")
	build.Env, build.Stderr = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm"), os.Stderr
	check(build.Run())
	d := b.dataset(leastRecords, false)
	defer d.close()
	b.run(r, d, b.nervix(r, "nervix", b.bin))
}
