package backup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/archive"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/statement"
	"nervix/runtime/clock"
	"nervix/runtime/execution/holdings"
	"nervix/runtime/store/nodestate"
)

const (
	// cutAttempts is how often the cut of a domain is begun.
	cutAttempts = 3
	// readyInterval lies between two questions whether the owners can save.
	readyInterval = 100 * time.Millisecond
	// farewell bounds the end of the pins on a node that may be gone.
	farewell = time.Second
)

// disturbed is why a cut begins again.
type disturbed struct{ reason string }

func (d disturbed) Error() string { return d.reason }

// cut is one attempt to take a domain.
type cut struct {
	*backup
	name, domain string
	kind         string
	// view is that of the cut, and has its places.
	view   *state.View
	places []place
	pause  *archive.Pause

	mu     sync.Mutex
	owners []string // that may have pinned something
	groups []message.GroupOffset
}

func (c *cut) failed(reason string) *failure.CutFailed {
	return &failure.CutFailed{Domain: c.domain, Reason: reason}
}

// take adds a domain with its state to the archive. It returns what the pauses of all attempts have cost, if any.
func (b *backup) take(ctx context.Context, domain string) (cost *archive.Pause, _ error) {
	for attempt := 1; ; attempt++ {
		c, rewind := &cut{backup: b, name: rand.Text(), domain: domain}, b.writer.Mark()
		err := c.run(ctx)
		again, is := errors.AsType[disturbed](err)
		if err != nil {
			rewind()
		}
		cost = added(cost, c.pause)
		switch {
		case !is || ctx.Err() != nil:
			return cost, err
		case attempt == cutAttempts:
			return nil, c.failed(fmt.Sprintf("%d attempts were disturbed; in the last, %s", attempt, again.reason))
		}
		b.config.Logger.Warn("the cut of a backup begins again", "domain", domain, "reason", again.reason)
	}
}

// added takes the waiting and unsent rows from the later pause only: they are no cost, but what its cut lacks.
func added(earlier, later *archive.Pause) *archive.Pause {
	if earlier == nil {
		return later
	}
	sum := *cmp.Or(later, &archive.Pause{})
	sum.Milliseconds, sum.Dropped, sum.Rejected = sum.Milliseconds+earlier.Milliseconds, sum.Dropped+earlier.Dropped, sum.Rejected+earlier.Rejected
	return &sum
}

func (c *cut) run(ctx context.Context) error {
	defer func() {
		limit, cancel := context.WithTimeout(context.WithoutCancel(ctx), farewell)
		defer cancel()
		c.tell(limit, true)
	}()
	if err := c.pinInTime(ctx); err != nil {
		return err
	}
	// A DROP may come while the states are fetched.
	for name := range c.view.Resources(c.domain) {
		declared, _ := c.view.Resource(c.domain, name)
		for _, v := range declared.Versions {
			defer c.config.Resources.Hold(v.Root)()
		}
	}
	c.config.Reached(ctx, Released)
	// The pins of one owner must outlast the fetch from another.
	var reminding sync.WaitGroup
	defer reminding.Wait()
	fetching, done := context.WithCancel(ctx)
	defer done()
	reminding.Go(func() {
		for clock.Sleep(fetching, pinPatience/4) {
			c.tell(fetching, false)
		}
	})
	var places []archive.Place
	for _, p := range c.places {
		taken, err := c.fetchPlace(ctx, p, len(places))
		if err != nil {
			return err
		}
		places = append(places, taken...)
	}
	return c.describe(places)
}

// tell lets the owners keep their pins, or end them. Those that do not hear it end them by themselves.
func (c *cut) tell(ctx context.Context, end bool) {
	var telling sync.WaitGroup
	for _, node := range c.owners {
		telling.Go(func() { _, _ = c.order(ctx, node, &message.CutOrder{Cut: c.name, End: end}) })
	}
	telling.Wait()
}

// pinInTime is all that TIMEOUT bounds.
func (c *cut) pinInTime(ctx context.Context) error {
	timeout := c.config.Timeout
	if c.statement.Timeout != nil {
		timeout = time.Duration(c.statement.Timeout.Nanoseconds)
	}
	limit, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	late := c.failed(fmt.Sprintf("it was not ready within %s", timeout))
	if err := c.awaitOwners(limit); err != nil {
		if last, is := errors.AsType[disturbed](err); is {
			late.Reason += "; " + last.reason
		} else if limit.Err() == nil {
			return err
		}
		return late
	}
	if c.statement.Mode == statement.BackupModeWithoutState {
		c.kind, c.places = archive.Configuration, nil
		return nil
	}
	err := c.pin(ctx, limit)
	switch {
	case errors.Is(err, failure.ClassTimeout):
		return c.failed(fmt.Sprintf("it did not drain within %s", timeout)).WithCause(err)
	case err != nil && limit.Err() != nil:
		return late
	}
	return err
}

var errCommitting = disturbed{"a COMMIT has not ended"}

// look reads the domain as soon as it is not between two steps of a COMMIT.
func (c *cut) look(ctx context.Context) (*state.Domain, error) {
	for {
		view, changed := c.config.State.Watch()
		d, err := view.Domain(c.domain)
		if err != nil {
			return nil, err
		}
		if d.Record.Fence == "" {
			c.view, c.places = view, placesOf(d)
			return d, view.Complete(c.domain)
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return nil, errCommitting
		}
	}
}

// awaitOwners returns once every state can be saved, so that nothing pauses for one that cannot. That save also takes a
// whole write out of the pause, if one is due.
func (c *cut) awaitOwners(ctx context.Context) (last error) {
	if c.statement.Mode == statement.BackupModeWithoutState {
		_, err := c.look(ctx)
		return err
	}
	for waiting := true; waiting; waiting = clock.Sleep(ctx, readyInterval) {
		if c.leader.Settle(ctx, c.domain) != nil {
			break
		}
		if _, err := c.look(ctx); err != nil {
			return err
		}
		err := c.watching(ctx, func(ctx context.Context) error { return c.orderAll(ctx, false) })
		if err == nil {
			return nil
		}
		if last == nil || ctx.Err() == nil {
			last = err
		}
	}
	return errors.Join(last, ctx.Err())
}

// pin has the owners keep all states. The limit has a deadline. A drain ends by that itself, and says what is left.
func (c *cut) pin(ctx, limit context.Context) error {
	d, err := c.look(limit)
	if err != nil {
		return err
	}
	if c.statement.Mode == statement.BackupModeWithoutPause && d.Running() {
		c.kind = archive.Live
		return c.watching(limit, func(ctx context.Context) error { return c.pinInFlowOrder(ctx, d) })
	}
	lock, err := c.leader.Lock(limit, c.domain)
	if err != nil {
		return err
	}
	defer lock.Release()
	c.config.Reached(ctx, Locked)
	// A COMMIT that was interrupted has no lock, and needs this one to go on.
	if now, dropped := c.Service.view().Domain(c.domain); dropped == nil && now.Record.Fence != "" {
		return errCommitting
	}
	if d, err = c.look(limit); err != nil {
		return err
	}
	pinAll := func() error {
		return c.watching(limit, func(ctx context.Context) error { return c.orderAll(ctx, true) })
	}
	if c.kind = archive.Stopped; !d.Running() {
		return pinAll()
	}
	if c.statement.Mode == statement.BackupModeWithoutPause {
		return disturbed{"the domain was started"}
	}
	c.kind, c.pause = archive.Quiesced, &archive.Pause{}
	began := time.Now()
	deadline, _ := limit.Deadline()
	held, err := c.leader.Paused(ctx, c.domain, time.Until(deadline), func() error {
		c.config.Reached(ctx, Paused)
		return pinAll()
	})
	c.pause.Milliseconds = time.Since(began).Milliseconds()
	if _, known := errors.AsType[disturbed](err); !held && !known && !errors.Is(err, failure.ClassTimeout) {
		return disturbed{"the pause did not hold on every node"}
	}
	return err
}

func (c *cut) pinInFlowOrder(ctx context.Context, d *state.Domain) error {
	graph, err := d.Graph()
	if err == nil {
		err = inFlowOrder(graph, c.places)
	}
	for i := 0; i < len(c.places) && err == nil; i++ {
		err = c.orderOne(ctx, c.places[i].Primary, c.places[i:i+1], true)
	}
	return err
}

// watching runs something unless the domain or the reign of a state changes. An idle owner that was deposed has not noticed it.
func (c *cut) watching(ctx context.Context, run func(context.Context) error) error {
	var watcher sync.WaitGroup
	defer watcher.Wait()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	before := c.view
	watcher.Go(func() {
		for ctx.Err() == nil {
			now, changed := c.config.State.Watch()
			if err := c.unchanged(before, now); err != nil {
				cancel(err)
			}
			select {
			case <-changed:
			case <-ctx.Done():
			}
		}
	})
	err := run(ctx)
	c.view = c.Service.view()
	if changed := c.unchanged(before, c.view); changed != nil {
		return changed
	}
	return err
}

func (c *cut) unchanged(before, now *state.View) error {
	was, _ := before.Domain(c.domain)
	d, dropped := now.Domain(c.domain)
	if dropped != nil || d.Record.Born != was.Record.Born || d.Running() != was.Running() || d.Record.StartVersion != was.Record.StartVersion ||
		d.Record.Fence != "" || !slices.Equal(d.Schedule.Models, was.Schedule.Models) {
		return disturbed{"the domain was changed"}
	}
	for _, p := range placesOf(was) {
		former, _ := before.Copies(c.domain, p.Key)
		if present, _ := now.Copies(c.domain, p.Key); present.Owned != former.Owned || present.Reign != former.Reign {
			return disturbed{p.String() + " got a new owner"}
		}
	}
	return nil
}

// orderAll asks all owners and all other live nodes side by side. Those tell of their ingestors.
func (c *cut) orderAll(ctx context.Context, pin bool) error {
	owned := map[string][]place{}
	for _, node := range c.leader.Inputs().Members.Live {
		owned[node] = nil
	}
	for _, p := range c.places {
		if _, live := owned[p.Primary]; !live {
			return disturbed{fmt.Sprintf("node '%s' is away, and owns %s", p.Primary, p)}
		}
		owned[p.Primary] = append(owned[p.Primary], p)
	}
	c.groups = nil
	var ordering sync.WaitGroup
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	for node, places := range owned {
		ordering.Go(func() {
			if err := c.orderOne(ctx, node, places, pin); err != nil {
				fail(err)
			}
		})
	}
	ordering.Wait()
	return context.Cause(ctx)
}

func (c *cut) orderOne(ctx context.Context, node string, places []place, pin bool) error {
	order := &message.CutOrder{Cut: c.name, Domain: c.domain, Pin: pin}
	for _, p := range places {
		order.Places = append(order.Places, message.StatePlace(p.Place))
	}
	pins := pin && len(places) > 0
	c.mu.Lock()
	if pins && !slices.Contains(c.owners, node) {
		c.owners = append(c.owners, node)
	}
	c.mu.Unlock()
	report, err := c.order(ctx, node, order)
	switch {
	case err != nil:
		return disturbed{fmt.Sprintf("node '%s' did not answer", node)}
	case report.Fault != "":
		return disturbed{report.Fault}
	case pins:
		c.config.Reached(ctx, Pinned)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	// A live cut keeps the offsets from before its first pin: every record behind them is in the state.
	if !pin || c.kind != archive.Live {
		c.groups = append(c.groups, report.Offsets...)
	}
	if c.pause != nil {
		c.pause.Dropped, c.pause.Rejected = c.pause.Dropped+report.Dropped, c.pause.Rejected+report.Rejected
		c.pause.Waiting += report.Waiting
		c.pause.Unsent += report.Unsent
	}
	return nil
}

// fetchPlace adds a pinned state to the archive under a number. It returns no place for one that holds nothing.
func (c *cut) fetchPlace(ctx context.Context, p place, number int) ([]archive.Place, error) {
	next := func(offset uint64) (*nodestate.Piece, error) {
		piece, err := c.fetch(ctx, p.Primary, &message.CutQuestion{Cut: c.name, Place: message.StatePlace(p.Place), Offset: offset})
		if err != nil {
			return nil, disturbed{fmt.Sprintf("node '%s' did not send %s: %v", p.Primary, p, err)}
		}
		c.config.Reached(ctx, Fetching)
		return piece, ctx.Err()
	}
	piece, err := next(0)
	if err != nil {
		return nil, err
	}
	d, _ := c.view.Domain(c.domain)
	meaning, counts := holdings.Renamed(p.Place, piece.Fingerprint, d.Record.StartVersion, d.Record.Resumes, p.strandings(), 0)
	if !counts || len(piece.Sections) == 0 {
		return nil, nil
	}
	taken := archive.Place{Kind: p.Place.Kind, Name: p.Place.Name, Meaning: meaning, Rewound: piece.Rewound || c.kind == archive.Live}
	_, err = c.writer.State(c.domain, number, func(add func([]byte) error) (err error) {
		for ; err == nil; piece, err = next(piece.Offset + uint64(len(piece.Sections))) {
			for _, section := range piece.Sections {
				if err := add(section.Bytes); err != nil {
					return err
				}
			}
			if !piece.More {
				return nil
			}
		}
		return err
	})
	return []archive.Place{taken}, err
}
