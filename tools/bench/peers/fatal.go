package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
)

// undoing has what a failure must do, because it skips the deferred calls.
var undoing struct {
	sync.Mutex
	steps []func()
}

func onFailure(step func()) {
	undoing.Lock()
	defer undoing.Unlock()
	undoing.steps = append(undoing.steps, step)
}

// temporary makes a folder that a failure removes.
func temporary(parent, prefix string) string {
	folder, err := os.MkdirTemp(parent, prefix)
	check(err)
	onFailure(func() { _ = os.RemoveAll(folder) })
	return folder
}

// fatal ends the benchmark with its children and folders. It prints the end of each log among the arguments, which goes with them.
func fatal(format string, arguments ...any) {
	undoing.Lock() // for good: the failures that the undoing causes are not heard
	fmt.Fprintf(os.Stderr, "peers: "+format+"\n", arguments...)
	for _, argument := range arguments {
		if path, is := argument.(string); is && strings.HasSuffix(path, ".log") {
			text, _ := os.ReadFile(path)
			fmt.Fprintf(os.Stderr, "%s", text[max(0, len(text)-8<<10):])
		}
	}
	for _, step := range slices.Backward(undoing.steps) {
		step()
	}
	os.Exit(1)
}

func check(err error) {
	if err != nil {
		fatal("%v", err)
	}
}
