package main

import (
	"fmt"
	"os"
	"strings"
	"syscall"
)

// releaseProgram unmaps the pages of the program's code and constants. Most of them were read only by the start, above all by
// the initializers of libraries that no graph may ever use. The others come back from the system's cache when they are needed.
func releaseProgram() {
	program, _ := os.Readlink("/proc/self/exe")
	mappings, _ := os.ReadFile("/proc/self/smaps")
	for _, span := range untouched(string(mappings), program) {
		_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, span[0], span[1]-span[0], syscall.MADV_DONTNEED) // a refusal only leaves them mapped
	}
}

// untouched returns the read-only mappings of a file that equal the file. A loader or a debugger may have written to others.
func untouched(mappings, file string) (spans [][2]uintptr) {
	var span [2]uintptr
	copied := true
	for line := range strings.Lines(mappings) {
		switch fields := strings.Fields(line); {
		case len(fields) < 2:
		case !strings.HasSuffix(fields[0], ":"):
			_, err := fmt.Sscanf(fields[0], "%x-%x", &span[0], &span[1])
			copied = err != nil || !strings.HasPrefix(fields[1], "r-") || !strings.HasSuffix(line, " "+file+"\n") || file == ""
		case fields[0] == "Anonymous:":
			copied = copied || fields[1] != "0"
		case fields[0] == "Swap:" && fields[1] == "0" && !copied:
			spans = append(spans, span)
		}
	}
	return spans
}
