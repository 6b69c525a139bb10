package crashloop

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/failure"
)

const (
	// maxCrashes is how often work may end the process before it is given up.
	maxCrashes = 2
	// RetryTimeout bounds how long other work waits for work that ended the process once.
	RetryTimeout = 30 * time.Second
)

// Command returns the name under which a command is counted.
func Command(reference string) string { return "command " + reference }

// Installation returns the name under which the installation of a domain is counted. Each START begins a new
// count, also on the nodes that did not lead then, and so does a namesake of a dropped domain.
func Installation(view *state.View, domain string) string {
	d, err := view.Domain(domain)
	if err != nil {
		return "dropped domain " + domain
	}
	name := "domain " + domain
	if d.Record.StartVersion != 1 {
		name += fmt.Sprintf(", start %d", d.Record.StartVersion)
	}
	if d.Record.Born != 0 {
		name += fmt.Sprintf(", born %d", d.Record.Born)
	}
	return name
}

// Guard counts how often the process crashed during a piece of work. A file counts every running attempt as a
// crash in advance. It is not synced for that: what a process wrote outlives it, and a power cut is not the fault
// of the work. The file is only an aid, so that damage and failed writes stop nothing.
//
// The zero value keeps no file. It is safe for concurrent use.
type Guard struct {
	mu      sync.Mutex
	file    File
	crashes map[string]int
	// running has a work once for each of its attempts. One that was cancelled may last into the next.
	running []string
	// retrying holds a value while work runs that has ended the process before.
	retrying chan struct{}
}

// File keeps the counts.
type File interface {
	io.ReadCloser
	io.WriterAt
	Sync() error
}

// Open returns the counts of a file, which may be empty. The guard closes it.
func Open(file File) *Guard {
	g := &Guard{file: file, retrying: make(chan struct{}, 1)}
	if json.NewDecoder(file).Decode(&g.crashes) != nil {
		g.crashes = nil
	}
	return g
}

// Crashed reports whether the process crashed during the work.
func (g *Guard) Crashed(work string) bool { return g.count(work) > 0 }

// Exhausted reports whether the work must not be tried again.
func (g *Guard) Exhausted(work string) bool { return g.count(work) >= maxCrashes }

// Down returns failure.DomainDown for a domain that this node does not install again before its next START.
func (g *Guard) Down(view *state.View, domain string) error {
	if g.Exhausted(Installation(view, domain)) {
		return &failure.DomainDown{Domain: domain}
	}
	return nil
}

func (g *Guard) count(work string) int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.crashes[work]
}

// Run makes an attempt and returns its error. Earlier crashes are forgotten unless the context cut it short.
// Retries run one at a time, so that a second crash counts only against its cause.
func (g *Guard) Run(ctx context.Context, work string, attempt func() error) error {
	return g.RunPart(ctx, work, true, attempt)
}

// RunPart is Run for one part of a work. If a part other than the last succeeds, earlier crashes still count: the next
// part may be their cause.
func (g *Guard) RunPart(ctx context.Context, work string, last bool, attempt func() error) error {
	if g.Crashed(work) {
		select {
		case g.retrying <- struct{}{}:
			defer func() { <-g.retrying }()
		case <-time.After(RetryTimeout):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	g.change(func() { g.running = append(g.running, work) })
	// Nothing below is deferred: a panic must leave the attempt counted.
	err := attempt()
	g.change(func() {
		if at := slices.Index(g.running, work); at >= 0 { // Close empties the list
			g.running = slices.Delete(g.running, at, at+1)
		}
		if ctx.Err() == nil && (last || err != nil) {
			delete(g.crashes, work)
		}
	})
	return err
}

// Prune forgets the work that a view no longer has.
func (g *Guard) Prune(view *state.View) {
	var works []string
	for _, d := range view.Domains() {
		works = append(works, Installation(view, d.Record.Name))
	}
	for _, e := range view.Unfinished() {
		works = append(works, Command(e.Reference))
	}
	g.change(func() {
		maps.DeleteFunc(g.crashes, func(work string, _ int) bool { return !slices.Contains(works, work) })
	})
}

// Close tells that the process ends for a known reason, which counts against no work. It may be called again.
func (g *Guard) Close() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.file != nil {
		g.running = nil
		g.write()
		_ = g.file.Close()
		g.file = nil
	}
}

func (g *Guard) change(edit func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	before := len(g.crashes)
	edit()
	if g.file == nil {
		return
	}
	g.write()
	if len(g.crashes) < before {
		_ = g.file.Sync() // A power cut must not bring a forgotten crash back.
	}
}

// write replaces the first JSON value of the file in one call. What is left behind it is never read.
func (g *Guard) write() {
	counts := map[string]int{}
	maps.Copy(counts, g.crashes)
	for _, work := range g.running {
		counts[work] = g.crashes[work] + 1
	}
	text, _ := json.Marshal(counts)
	_, _ = g.file.WriteAt(append(text, '\n'), 0)
}
