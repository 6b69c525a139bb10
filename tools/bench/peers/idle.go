package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"
)

const (
	// settling is how long a new server is left alone.
	settling = 10 * time.Second
	// mostIdle is the resident memory that it aims at, in MB.
	mostIdle = 70
)

// idle measures the memory of a server with a new store and all its listeners. It returns its table.
func (b *bench) idle(chosen *regexp.Regexp) string {
	if !chosen.MatchString("idle") {
		return ""
	}
	var resident, private, peak []float64
	for range b.runs {
		program, store := filepath.Join(b.bin, "nervix-server"), filepath.Join(b.dir, "store")
		check(os.RemoveAll(store))
		coolDown(program)
		server := b.start("nervix", nil, program, "--db-path", store, "--grpc-listen", sessionAddress,
			"--http-listen", intakeAddress, "--https-listen", "127.0.0.1:0", "--observability-listen", "127.0.0.1:0")
		awaitPort(server, intakeAddress)
		if time.Sleep(settling); !server.running() {
			fatal("the idle server has ended: see %s", server.log)
		}
		megabytes := func(name string) float64 { return float64(server.memory(name)) / 1e6 }
		resident, private, peak = append(resident, megabytes("VmRSS")), append(private, megabytes("RssAnon")), append(peak, megabytes("VmHWM"))
		server.stop()
	}
	return "| row | resident MB | at most | of them not pages of the program | peak MB of the start |\n| --- | --: | --: | --: | --: |\n" +
		fmt.Sprintf("| idle | **%.0f** | %d | %.0f | %.0f |\n", middle(resident), mostIdle, middle(private), middle(peak))
}
