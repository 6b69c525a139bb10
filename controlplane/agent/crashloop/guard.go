package crashloop

import (
	"context"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"sync"
	"time"
)

const (
	// mostDeaths is how often work may end the process before it is given up.
	mostDeaths = 2
	// SuspectWait bounds how long other work waits for work that ended the process once.
	SuspectWait = 30 * time.Second
)

// Attempts counts how often the process died during a piece of work. A file counts every running attempt as a
// death in advance. It is not synced for that: what a process wrote outlives it, and a power cut is not the fault
// of the work. The file is only an aid, so that damage and failed writes stop nothing.
//
// The zero value keeps no file. It is safe for concurrent use.
type Attempts struct {
	mu      sync.Mutex
	file    *os.File
	deaths  map[string]int
	running []string
	// suspect holds a value while work runs that has ended the process before.
	suspect chan struct{}
}

// OpenAttempts returns the counts of a file, which it creates if needed.
func OpenAttempts(path string) (*Attempts, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	a := &Attempts{file: file, suspect: make(chan struct{}, 1)}
	if json.NewDecoder(file).Decode(&a.deaths) != nil {
		a.deaths = nil
	}
	return a, nil
}

// Suspect reports whether the process died during the work.
func (a *Attempts) Suspect(work string) bool { return a.count(work) > 0 }

// Exhausted reports whether the work must not be tried again.
func (a *Attempts) Exhausted(work string) bool { return a.count(work) >= mostDeaths }

func (a *Attempts) count(work string) int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.deaths[work]
}

// Run makes an attempt and returns its error. Earlier deaths are forgotten unless the context cut it short.
// Suspects run one at a time, so that a second death counts only against its cause.
func (a *Attempts) Run(ctx context.Context, work string, attempt func() error) error {
	if a.Suspect(work) {
		select {
		case a.suspect <- struct{}{}:
			defer func() { <-a.suspect }()
		case <-time.After(SuspectWait):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	a.change(func() { a.running = append(a.running, work) })
	// Nothing below is deferred: a panic must leave the attempt counted.
	err := attempt()
	a.change(func() {
		a.running = slices.DeleteFunc(a.running, func(other string) bool { return other == work })
		if ctx.Err() == nil {
			delete(a.deaths, work)
		}
	})
	return err
}

// Keep forgets all other work.
func (a *Attempts) Keep(works []string) {
	a.change(func() {
		maps.DeleteFunc(a.deaths, func(work string, _ int) bool { return !slices.Contains(works, work) })
	})
}

// Close tells that the process ends for a known reason, which counts against no work. It may be called again.
func (a *Attempts) Close() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.file != nil {
		a.running = nil
		a.write()
		_ = a.file.Close()
		a.file = nil
	}
}

func (a *Attempts) change(edit func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	before := len(a.deaths)
	edit()
	if a.file == nil {
		return
	}
	a.write()
	if len(a.deaths) < before {
		_ = a.file.Sync() // A power cut must not bring a forgotten death back.
	}
}

// write replaces the first JSON value of the file in one call. What is left behind it is never read.
func (a *Attempts) write() {
	counts := map[string]int{}
	maps.Copy(counts, a.deaths)
	for _, work := range a.running {
		counts[work]++
	}
	text, _ := json.Marshal(counts)
	_, _ = a.file.WriteAt(append(text, '\n'), 0)
}
