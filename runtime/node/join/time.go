package join

import (
	"context"
	"maps"
	"math"

	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/table"
	"nervix/runtime/watermark"
)

// none is no time yet. end is the time after all input, and that of what the join does not wait for.
const none, end = watermark.None, int64(math.MaxInt64)

// behind returns the time that lies a span before another. Nothing lies behind the end.
func behind(time, span int64) int64 {
	if time == end {
		return end
	}
	return clock.Sub(time, span)
}

func (j *join) Deadline() (int64, bool) {
	if j.unfinished {
		return math.MinInt64, !j.braked()
	}
	due, pending := j.sides.Deadline(&j.waitingFor)
	if own := j.nextForgetting(); own != end && (!pending || own < due) {
		return own, true
	}
	return due, pending
}

func (j *join) Tick(ctx context.Context, now int64) bool {
	read := j.sides.Read(now, &j.waitingFor)
	for side := range read {
		j.times[side], j.slowest[side] = max(j.times[side], read[side].Time), read[side].Slowest
	}
	if j.plan.Match == revision.JoinMatchLatest {
		j.caughtUp = max(j.caughtUp, read[right].CaughtUp)
	} else {
		j.horizon = max(j.horizon, behind(min(j.times[left], j.times[right]), j.plan.Lateness))
	}
	j.work(ctx, now)
	j.followSources()
	return j.unfinished
}

func (j *join) followSources() {
	if latest := j.sides.Latest(); len(latest) > 0 && !maps.Equal(latest, j.sources) {
		j.sources, j.sourcesSaved = maps.Clone(latest), false
	}
}

// dueBefore returns the number in the queue of the left rows before which they leave.
func (j *join) dueBefore() int64 {
	switch {
	case j.plan.Match == revision.JoinMatchWithin:
		return behind(j.horizon, j.plan.After)
	case j.plan.Match == revision.JoinMatchAsof:
		return max(j.horizon, behind(j.times[right], j.plan.Lateness))
	case j.caughtUp == none:
		return none
	}
	return clock.Add(j.caughtUp, j.plan.MaxLag)
}

// forget removes the right rows that no left row can match any more. After the end of all input that is not worth the time.
func (j *join) forget(now int64) {
	switch {
	case j.horizon == end || j.caughtUp == end && j.times[left] == end:
	case j.plan.Match == revision.JoinMatchWithin:
		rows, waiting, before := j.rows[right], &j.waiting[right], behind(j.horizon, j.plan.Before)
		for id, at := waiting.First(rows); id != 0 && at < before; id, at = waiting.First(rows) {
			rows.ExpectQueue(rows, waiting)
			rows.Remove(id)
		}
	case j.plan.Match == revision.JoinMatchAsof:
		if j.table.Prune(j.horizon); j.plan.TTL > 0 {
			j.table.Expire(j.horizon, j.plan.TTL)
		}
	case j.plan.TTL > 0 && j.times[left] >= j.table.NextExpiry(j.plan.TTL):
		j.table.Expire(min(j.times[left], j.Earliest()), j.plan.TTL)
	}
	if j.forgetsDeletions() {
		arrived := clock.Sub(now, j.host.DomainTime(table.DeletionMemory))
		if arrived < j.started {
			arrived = none
		}
		if j.committing = end; j.table.Forget(arrived) {
			j.committing = clock.Add(now, j.host.DomainTime(table.CommitPause))
		}
	}
}

// forgetsDeletions is false in a replay, where hours pass between the rows that a server reads in a moment.
func (j *join) forgetsDeletions() bool {
	return j.plan.Match == revision.JoinMatchLatest && !j.host.Env().Replayed
}

func (j *join) nextForgetting() int64 {
	if !j.forgetsDeletions() || j.deletionsSince == end {
		return end
	}
	return min(j.committing, clock.Add(max(j.deletionsSince, j.started), j.host.DomainTime(table.DeletionMemory)))
}

// planWaiting finds the next times of the sides that would change something.
func (j *join) planWaiting() {
	plan, waitingFor := j.plan, &j.waitingFor
	waitingFor.Time, waitingFor.CaughtUp, waitingFor.Latest, j.deletionsSince = [2]int64{end, end}, end, j.latest, end
	await := func(time int64, sides ...int) {
		for _, side := range sides {
			if time > j.times[side] {
				waitingFor.Time[side] = min(waitingFor.Time[side], time)
			}
		}
	}
	// passed returns the time at which the sides have left another one behind by a span and the lateness.
	passed := func(time, span int64) int64 { return clock.Add(clock.Add(clock.Add(time, span), plan.Lateness), 1) }
	first, at := j.waiting[left].First(j.rows[left])
	switch plan.Match {
	case revision.JoinMatchWithin:
		if first != 0 {
			await(passed(at, plan.After), left, right)
		}
		if first, at = j.waiting[right].First(j.rows[right]); first != 0 {
			await(passed(at, plan.Before), left, right)
		}
	case revision.JoinMatchAsof:
		if first != 0 {
			await(passed(at, 0), right)
		}
		if at, pending := j.table.NextEnding(); pending {
			await(passed(at, 0), left, right)
		}
		if plan.TTL > 0 {
			await(clock.Add(j.table.NextExpiry(plan.TTL), plan.Lateness), left, right)
		}
	case revision.JoinMatchLatest:
		if first != 0 {
			waitingFor.CaughtUp = clock.Sub(at+1, plan.MaxLag)
		}
		if at, pending := j.table.NextEnding(); pending {
			j.deletionsSince = at
		}
		if plan.TTL > 0 {
			await(j.table.NextExpiry(plan.TTL), left)
		}
	}
}
