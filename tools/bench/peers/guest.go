package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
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

// guestTable compares the rows with a guest with the same filter in NSPL.
func (b *bench) guestTable() string {
	var text strings.Builder
	plain, compared := b.median(&rows[0], "nervix", cpuOf)
	for i := range rows {
		r := &rows[i]
		cpu, measured := b.median(r, "nervix", cpuOf)
		if !r.guest || !measured {
			continue
		}
		if text.Len() == 0 {
			fmt.Fprintf(&text, "\n| row | work | CPU s per million | times %s | peak MB | lost |\n| --- | --- | --: | --: | --: | --: |\n", rows[0].name)
		}
		rss, _ := b.median(r, "nervix", rssOf)
		lost, _ := b.median(r, "nervix", lostOf)
		times := "-"
		if compared {
			times = fmt.Sprintf("%.1f", cpu/plain)
		}
		fmt.Fprintf(&text, "| %s | %s | **%.2f** | %s | %.0f | %.0f |\n", r.name, r.work, cpu, times, rss, lost)
	}
	return text.String()
}
