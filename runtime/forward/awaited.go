package forward

import (
	"context"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/ack"
	"nervix/runtime/budget"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
)

const (
	// mostAwaited bounds the batches of a process whose outcomes are open. Each sender has one more place of its own.
	// Rows that leave a node twice would otherwise wait for the slots that they hold, and so would all other domains.
	mostAwaited = 8192
	// From crowded on all batches are hurried, because senders would soon wait for commits. One answer names mostHurried.
	crowded, mostHurried = mostAwaited / 8 * 7, 1024
	// Passes are counted instead of time, so that a process that was frozen fails nothing when it wakes.
	mutePasses    = int(ack.Lease / cadence)
	silencePasses = int(silenceBound / cadence)
)

// charge returns what each end of a channel keeps to settle the rows of a batch: the sender their shares, and the receiver
// their outcomes and positions.
func charge(rows int) int64 { return 1<<10 + 48*int64(rows) }

// awaited holds the shares of the rows that other nodes work on.
type awaited struct {
	slots  chan struct{} // holds a value for each batch
	notify chan struct{}
	// account has the charges of these batches, and of those that other nodes await from this one.
	account *budget.Account

	// Shares are resolved outside the lock: that may run code of any node upstream.
	mu      sync.Mutex
	batches map[uint64]*pending
}

// pending is one registered batch.
type pending struct {
	node, domain string
	since        time.Time
	// place holds a value for the batch.
	place chan struct{}
	// epoch is the process that admitted the batch; 0 before.
	epoch uint64
	// shares are zero once they are settled; open counts the others.
	shares []ack.Share
	open   int
	silent int // passes since the admission or the last report
	muted  bool
}

// settlement is a share with its outcome.
type settlement struct {
	share ack.Share
	err   error
}

func resolve(list []settlement) {
	for _, s := range list {
		s.share.Resolve(s.err)
	}
}

func (a *awaited) init() {
	a.slots, a.notify, a.batches = make(chan struct{}, mostAwaited), make(chan struct{}, 1), map[uint64]*pending{}
}

// register takes over shares before their batch is offered, because a report may overtake the verdict.
func (s *Sender) register(ctx context.Context, shares []ack.Share) (uint64, error) {
	p, a := s.port, &s.port.awaited
	place := a.slots
	select {
	case a.slots <- struct{}{}:
	case s.place <- struct{}{}:
		place = s.place
	case <-ctx.Done():
		return 0, ack.ErrStopped
	}
	number := p.numbers.Add(1)
	a.account.Add(charge(len(shares)))
	a.mu.Lock()
	a.batches[number] = &pending{node: s.channel.Peer, domain: s.channel.Domain, since: time.Now(), place: place, shares: shares, open: len(shares)}
	a.mu.Unlock()
	wake(a.notify)
	return number, nil
}

// conclude tells that a batch is admitted, or fails its rows.
func (a *awaited) conclude(number, epoch uint64, err error) {
	var settled []settlement
	a.mu.Lock()
	if p := a.batches[number]; p != nil && err == nil {
		p.epoch = epoch
	} else if p != nil {
		settled = a.end(number, p, err, nil)
	}
	a.mu.Unlock()
	resolve(settled)
}

// end forgets a batch and appends its open shares with an error. The caller holds the lock.
func (a *awaited) end(number uint64, p *pending, err error, settled []settlement) []settlement {
	p.mute(false)
	for row := 0; p.open > 0; row++ {
		settled = p.settle(row, err, settled)
	}
	delete(a.batches, number)
	a.account.Add(-charge(len(p.shares)))
	<-p.place
	return settled
}

func (p *pending) settle(row int, err error, settled []settlement) []settlement {
	share := p.shares[row]
	if share == (ack.Share{}) {
		return settled
	}
	p.shares[row], p.open = ack.Share{}, p.open-1
	return append(settled, settlement{share, err})
}

func (p *pending) mute(on bool) {
	if p.muted == on {
		return
	}
	p.muted = on
	for _, share := range p.shares {
		share.Mute(on)
	}
}

// fail ends the chosen batches. It calls chosen under the lock.
func (a *awaited) fail(chosen func(*pending) bool) {
	var settled []settlement
	a.mu.Lock()
	for number, p := range a.batches {
		if chosen(p) {
			settled = a.end(number, p, &failure.OutcomeLost{Node: p.node}, settled)
		}
	}
	a.mu.Unlock()
	resolve(settled)
}

// count returns the number of registered batches.
func (a *awaited) count() int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.batches)
}

// oldest returns how long the first of them has been registered; 0 without one.
func (a *awaited) oldest() (age time.Duration) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := time.Now()
	for _, p := range a.batches {
		age = max(age, now.Sub(p.since))
	}
	return age
}

// sweep counts the silence of admitted batches while there are any.
func (p *Port) sweep() {
	a := &p.awaited
	for {
		if a.count() == 0 {
			select {
			case <-a.notify:
			case <-p.life.Done():
			}
		}
		if !clock.Sleep(p.life, cadence) {
			return
		}
		present := map[string]bool{}
		for _, node := range p.config.Nodes() {
			present[node.Name] = !node.Lost
		}
		failed := map[way]int{}
		a.fail(func(batch *pending) bool {
			if batch.epoch == 0 {
				return false
			}
			batch.silent++
			batch.mute(batch.silent >= mutePasses)
			fails := batch.silent >= silencePasses || batch.muted && !present[batch.node]
			if fails {
				failed[way{batch.node, batch.domain}] += batch.open
			}
			return fails
		})
		for to, rows := range failed {
			p.noteSilence(to, rows)
		}
	}
}

// hear takes a report.
func (p *Port) hear(_ context.Context, from interconnect.Peer, report *message.Report) (*message.ReportAnswer, error) {
	a, answer := &p.awaited, &message.ReportAnswer{}
	p.silences.end(from.Node)
	// A report for an earlier process must not settle what this one has registered under the same number.
	find := func(number uint64) *pending {
		if found := a.batches[number]; found != nil && found.node == from.Node && report.Epoch == p.config.Hub.Epoch() {
			found.silent = 0
			found.mute(false)
			return found
		}
		return nil
	}
	var settled []settlement
	a.mu.Lock()
	for _, outcomes := range report.Outcomes {
		if found := find(outcomes.Registration); found != nil {
			if settled = found.apply(outcomes, settled); found.open == 0 {
				a.end(outcomes.Registration, found, nil, nil)
			}
		}
	}
	room := reportBytes
	for _, number := range report.Held {
		var rows bits
		if found := find(number); found != nil {
			if len(answer.Hurried) < mostHurried && (len(a.slots) >= crowded || ack.Shares(found.shares).Hurried()) {
				answer.Hurried = append(answer.Hurried, number)
			}
			if rows = found.abandoned(); rows == nil {
				continue
			}
		}
		if room > 0 {
			answer.Abandoned, room = append(answer.Abandoned, message.AbandonedRows{Registration: number, Rows: rows}), room-len(rows)-32
		}
	}
	a.mu.Unlock()
	resolve(settled)
	return answer, nil
}

// apply appends the shares that have got an outcome.
func (p *pending) apply(outcomes message.Outcomes, settled []settlement) []settlement {
	take := func(rows bits, err error) {
		for row := range p.shares {
			if rows.has(row) {
				settled = p.settle(row, err, settled)
			}
		}
	}
	settled = slices.Grow(settled, p.open)
	for _, failed := range outcomes.Failed {
		take(failed.Rows, errorOf(&failed.Fault))
	}
	take(outcomes.Succeeded, nil)
	return settled
}

// abandoned returns the open rows for which no source waits any more; nil for none.
func (p *pending) abandoned() (rows bits) {
	for row, share := range p.shares {
		if share.Abandoned() {
			if rows == nil {
				rows = newBits(len(p.shares))
			}
			rows.set(row)
		}
	}
	return rows
}
