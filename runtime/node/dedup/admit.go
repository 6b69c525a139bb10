package dedup

import (
	"math"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/columnar"
)

// Rows are the selected rows of a batch. Values has read the key of each of them.
type Rows struct {
	Values    *columnar.RowKeys
	Selection []int32
	Count     int
	Branches  batch.Keys
	// Turns give each row a time of its own. They come from a replay, whose rows never come again.
	Turns []batch.Turn
}

// Admit lists the rows whose key is new or older than maxTime, and remembers their keys. It takes the shares of the
// repetitions that must wait out of acks.
func (k *Keys) Admit(r Rows, acks *ack.Set, now, maxTime int64) (fresh []int32, reserved *Reservation) {
	fresh = make([]int32, 0, r.Count)
	var repeated []repetition
	observed := acks.Tracked() && !acks.Unobserved() && r.Turns == nil
	k.mu.Lock()
	defer k.mu.Unlock()
	oldest := int64(math.MinInt64) // no key was seen before
	for i := range r.Count {
		row := batch.RowAt(r.Selection, i)
		if r.Turns != nil {
			now = r.Turns[row].At
		}
		if horizon := clock.Sub(now, maxTime); i == 0 || r.Turns != nil && horizon >= oldest && now > r.Turns[batch.RowAt(r.Selection, i-1)].At {
			oldest = min(now, k.expire(horizon))
		}
		k.scratch = r.Values.Append(append(k.scratch[:0], unbranched), i)
		key := key{rest: k.scratch}
		if branch := r.Branches.Key(int(row)); branch != nil {
			key.branch, key.rest = &branch.Digest, k.scratch[1:]
		}
		id, inserted := k.insert(key, now)
		if !inserted && k.abandoned(id) {
			k.remove(id)
			_, inserted = k.insert(key, now)
		}
		switch {
		case inserted:
			fresh = append(fresh, row)
		case observed:
			repeated = append(repeated, repetition{id, row})
		}
	}
	if observed && len(fresh) > 0 {
		reserved = k.reserve(fresh, *acks)
	}
	for _, repetition := range repeated {
		if share := acks.Row(int(repetition.row)); k.follow(repetition.of, share) || k.awaitSave(repetition.of, share) {
			acks.Remove(int(repetition.row))
		}
	}
	return fresh, reserved
}

// repetition is a row whose key has an entry.
type repetition struct {
	of  uint64
	row int32
}

// Guard takes the keys of rows that fail downstream back, so that their repetition by the source
// is not suppressed. Those of rows that succeed are saved before their source hears of it: a key is
// saved neither too early, which would suppress a repetition after a crash, nor too late.
func (k *Keys) Guard(acks ack.Set, rows int, reserved *Reservation) ack.Set {
	if reserved == nil {
		return acks
	}
	return ack.Intercept(acks, rows, func(row int, err error, share ack.Share) {
		taken, followers, err := k.settle(reserved, int32(row), err, share)
		if !taken {
			share.Resolve(err)
		}
		for _, follower := range followers {
			follower.Resolve(err)
		}
	})
}
