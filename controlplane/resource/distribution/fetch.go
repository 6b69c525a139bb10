package distribution

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

const (
	// maxFetches is the streams of the resource quota. The last one is kept for contents that an upload waits for.
	maxFetches = 2
	// firstPause follows a fetch that failed. It doubles up to lastPause, which also lies between two looks at the store.
	firstPause, lastPause = 200 * time.Millisecond, 10 * time.Second
)

// Run keeps the store at what the state names, until the context ends. It returns when no fetch runs.
func (d *Distributor) Run(ctx context.Context) {
	var fetches sync.WaitGroup
	defer fetches.Wait()
	timer := time.NewTimer(lastPause)
	defer timer.Stop()
	var before, held [][]byte
	for woken := true; ctx.Err() == nil; {
		named, changed := d.config.Watch()
		if woken || !slices.EqualFunc(before, named.Roots, bytes.Equal) {
			gone := d.compare(slices.Concat(before, held), named.Roots)
			d.remove(gone...)
			// An upload that has failed holds its content a little longer than the state names it.
			held = slices.DeleteFunc(gone, func(root []byte) bool { return !d.config.Store.Ready(root) })
			timer.Reset(d.begin(ctx, &fetches, named))
		}
		before, woken = named.Roots, true
		select {
		case <-changed:
			woken = false
		case <-d.wake:
		case <-timer.C:
		case <-ctx.Done():
		}
	}
}

// compare notes which contents are lacking, and gives up those that are no longer named. It returns the roots that went.
func (d *Distributor) compare(before, roots [][]byte) (gone [][]byte) {
	ready := make(map[string]bool, len(roots))
	for _, root := range roots {
		ready[string(root)] = d.config.Store.Ready(root)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for root, l := range d.lacking {
		switch here, named := ready[root]; {
		case named && !here:
		case l.cancel == nil:
			delete(d.lacking, root)
			if here {
				d.config.Arrived() // An upload has brought it.
			}
		case !named:
			l.cancel()
		}
	}
	for root, here := range ready {
		if !here && d.lacking[root] == nil {
			d.lacking[root] = new(lack)
		}
	}
	for _, root := range before {
		if _, named := ready[string(root)]; !named {
			gone = append(gone, root)
		}
	}
	return gone
}

// remove frees the disk of those contents that nothing names or holds.
func (d *Distributor) remove(roots ...[]byte) {
	if len(roots) == 0 {
		return
	}
	err := d.config.Store.Remove(roots, func() [][]byte {
		named, _ := d.config.Watch()
		return named.Roots
	})
	if err != nil {
		d.config.Logger.Warn("unused content of resources stays", "error", err)
	}
}

// begin starts the fetches that are due and have room, and returns the time until the next is due. The one that
// has waited longest goes first, so that contents which keep failing hold up no other.
func (d *Distributor) begin(ctx context.Context, fetches *sync.WaitGroup, named Named) time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	var due [][]byte
	running, next := 0, lastPause
	for _, l := range d.lacking {
		if l.cancel != nil {
			running++
		}
	}
	for _, root := range named.Roots {
		l := d.lacking[string(root)]
		if l == nil || l.cancel != nil {
			continue
		}
		if wait := time.Until(l.due); wait > 0 {
			next = min(next, wait)
		} else {
			due = append(due, root)
		}
	}
	slices.SortStableFunc(due, func(a, b []byte) int { return d.lacking[string(a)].due.Compare(d.lacking[string(b)].due) })
	for _, root := range due {
		l := d.lacking[string(root)]
		if l.cancel != nil || running >= maxFetches || running == maxFetches-1 && !l.urgent {
			continue
		}
		ctx, cancel := context.WithCancel(ctx)
		l.cancel, l.tried, l.fault = cancel, named.Index, ""
		running++
		fetches.Go(func() {
			defer cancel()
			d.attempt(ctx, root, l)
		})
	}
	return next
}

// attempt tries once to make a content usable here, and notes how that ended.
func (d *Distributor) attempt(ctx context.Context, root []byte, l *lack) {
	defer d.review()
	release := d.config.Store.Hold(root)
	var err error
	if !d.config.Store.Has(root) {
		err = d.fetch(ctx, root)
	}
	release()
	d.remove(root) // A drop has left the content alone while it was held.
	d.mu.Lock()
	defer d.mu.Unlock()
	l.cancel = nil
	if err == nil || ctx.Err() != nil {
		return
	}
	l.pause = min(max(2*l.pause, firstPause), lastPause)
	// A node that has just started finds no holder at first, which is worth no line.
	if !l.logged && (l.pause == lastPause || ownFault(err)) {
		l.logged = true
		d.config.Logger.Warn("the content of a resource could not be fetched; this node keeps trying", "root", hex.EncodeToString(root), "error", err)
	}
	if l.due = time.Now().Add(l.pause); ownFault(err) {
		l.fault = textOf(err)
	}
}

// ownFault reports whether an error lies in this node's disk, so that no other node would help.
func ownFault(err error) bool {
	return errors.Is(err, failure.CodeStoreWrite) || errors.Is(err, failure.CodeStoreUnfit)
}

// textOf returns what may be told of an error to a user.
func textOf(err error) string {
	var texts []string
	for _, projection := range failure.Project(err) {
		texts = append(texts, projection.Message)
	}
	return strings.Join(texts, ": ")
}

// fetch installs a content from the first node that has it whole. All are asked at once, so a dead one delays nothing.
func (d *Distributor) fetch(ctx context.Context, root []byte) error {
	if err := d.config.Writable(); err != nil {
		return err
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	others := slices.DeleteFunc(d.available(), func(n Node) bool { return n.Name == d.config.Self })
	holders := make(chan string, len(others)) // one answer of each; empty for a node without the content
	for _, n := range others {
		asking.Go(func() {
			if !d.ask(ctx, n.Name, 0, root)[0].Ready {
				n.Name = ""
			}
			holders <- n.Name
		})
	}
	var err error = &failure.RemoteUnavailable{Subject: "the content"}
	for range others {
		if holder := <-holders; holder != "" {
			if err = d.download(ctx, holder, root); err == nil || ownFault(err) {
				break
			}
		}
	}
	return err
}

func (d *Distributor) download(ctx context.Context, holder string, root []byte) error {
	body, err := interconnect.Fetch(ctx, d.config.Hub, holder, operation.ResourceArchiveFetch, &message.Content{Root: root})
	if err != nil {
		return err
	}
	defer body.Close()
	if err := d.config.Store.Restore(ctx, root, body); err != nil {
		return err
	}
	if !d.config.Store.Has(root) {
		return &failure.StoreWrite{Operation: "the content of a resource"}
	}
	d.config.Logger.Info("the content of a resource was fetched", "root", hex.EncodeToString(root), "from", holder, "bytes", body.Length)
	return nil
}
