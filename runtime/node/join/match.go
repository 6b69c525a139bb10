package join

import (
	"context"
	"math"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/node/table"
)

const mostPartners = 1_000_000

var errTooManyPartners = &failure.TooManyPartners{Limit: mostPartners}

// cursor is how far the rows of WITHIN have looked for partners. A row looks among those that came before it, so each pair is
// found once, wherever changes end.
type cursor struct {
	// row is the serial of the first one that has not finished. If that has begun, time and serial are those of its last partner.
	row, time, serial int64
}

// pair sends the pairs of the new rows of WITHIN, and reports whether it has finished.
func (j *join) pair(ctx context.Context) (finished bool) {
	defer j.sendPairs(ctx)
	for {
		side := left
		id, serial := j.unpaired[left].First(j.rows[left])
		if other, earlier := j.unpaired[right].First(j.rows[right]); other != 0 && (id == 0 || earlier < serial) {
			side, id, serial = right, other, earlier
		}
		if id == 0 {
			j.cursor = cursor{row: j.shared.Serial() + 1}
			return true
		}
		if j.cursor.row != serial {
			j.cursor = cursor{row: serial}
		}
		j.rows[1-side].ExpectQueue(j.rows[side], &j.unpaired[side])
		if !j.pairRow(ctx, side, id) {
			return false
		}
	}
}

// pairRow goes on with the row at the cursor, and reports whether that has left its queue.
func (j *join) pairRow(ctx context.Context, side int, id table.ID) bool {
	own, others := j.rows[side], j.rows[1-side]
	row, before, after := own.At(id), j.plan.Before, j.plan.After
	if side == right {
		before, after = after, before
	}
	if j.cursor.serial == 0 {
		j.cursor.time = clock.Sub(row.Time, before)
	}
	_, first := others.Around(own, id, j.cursor.time, j.cursor.serial)
	until := clock.Add(row.Time, after)
	if j.cursor.serial == 0 && others.Len() > mostPartners && partners(others, first, until, row.Serial) > mostPartners {
		j.fail(ctx, side, []table.ID{id}, errTooManyPartners)
		own.Remove(id)
		return true
	}
	for next := first; next != 0 && others.At(next).Time <= until; next = others.At(next).Next() {
		partner := others.At(next)
		if partner.Serial > row.Serial {
			continue
		}
		if j.results.spent() {
			return false
		}
		var pair [2]table.ID
		pair[side], pair[1-side], j.cursor.time, j.cursor.serial = id, next, partner.Time, partner.Serial
		if j.addPair(pair[left], pair[right]); j.results.full() {
			j.sendPairs(ctx)
		}
	}
	j.unpaired[side].Pop()
	return true
}

// partners counts the rows from the first one up to a time that came before a serial, but at most one too many.
func partners(rows *table.Rows, first table.ID, until, serial int64) (count int) {
	for id := first; id != 0 && rows.At(id).Time <= until && count <= mostPartners; id = rows.At(id).Next() {
		if rows.At(id).Serial < serial {
			count++
		}
	}
	return count
}

// release sends the left rows on whose time has come, and reports whether it has finished.
func (j *join) release(ctx context.Context) (finished bool) {
	defer j.sendReleased(ctx)
	rows, waiting, before := j.rows[left], &j.waiting[left], j.dueBefore()
	for id, at := waiting.First(rows); id != 0 && (at < before || before == math.MaxInt64); id, at = waiting.First(rows) {
		if j.results.spent() {
			return false
		}
		if j.table != nil {
			j.table.ExpectQueue(rows, waiting)
		}
		waiting.Pop()
		row := rows.At(id)
		if j.plan.Match == revision.JoinMatchAsof {
			j.released = max(j.released, row.Time)
		}
		if j.addReleased(id, row, j.version(id, row)); j.results.full() {
			j.sendReleased(ctx)
		}
	}
	return true
}

// version returns the row of the table that a left row matches; 0 for none.
func (j *join) version(id table.ID, row *table.Row) table.ID {
	if j.table == nil || row.Flags&table.Keyless != 0 {
		return 0
	}
	found := j.table.Find(j.rows[left], id, row.Time)
	if found != 0 && j.plan.TTL > 0 && clock.Sub(row.Time, j.table.At(found).Time) >= j.plan.TTL {
		return 0
	}
	return found
}
