package postgres

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"slices"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/generated/checkpoint"
	"nervix/runtime/connector"
)

const (
	// epoch is where the times of the protocol begin, in Unix microseconds.
	epoch = 946_684_800_000_000
	// blockBytes is the memory that small records share.
	blockBytes = 64 << 10
)

type operation uint8

const (
	inSnapshot operation = iota
	inserted
	updated
	deleted
)

var operations = [...][]connector.Header{
	inSnapshot: {{Name: "operation", Value: "snapshot"}},
	inserted:   {{Name: "operation", Value: "insert"}},
	updated:    {{Name: "operation", Value: "update"}},
	deleted:    {{Name: "operation", Value: "delete"}},
}

// record is a row on its way into the graph.
type record struct {
	// payload is nil while partial is not.
	payload      []byte
	partial      *partial
	of           *relation
	offset, time int64 // Unix microseconds
	// after is settled with the record and all before it.
	after     mark
	operation operation
}

// relation is a table as the stream, or a chunk, has described it.
type relation struct {
	oid     uint32
	name    string
	columns []pgconn.FieldDescription
	// anonymous marks the columns that a delete lacks. full tells that the old row comes whole.
	anonymous []bool
	full      bool

	// The others are set before its first row.
	shape shape
	key   []int
	// unread marks the columns that the codec ignores.
	unread []bool
	// deletes tells that the publication has them.
	deletes bool
}

// tableLabel is the name of a table in metadata and messages.
func tableLabel(schema, name string) string {
	if schema == "public" {
		return name
	}
	return schema + "." + name
}

// tuple is one row of a message. unchanged marks the large values that the server has left out.
type tuple struct {
	values     [][]byte
	unchanged  []bool
	incomplete bool
}

// decoder turns the messages of pgoutput, protocol 1, into numbered records.
type decoder struct {
	// prepare completes a relation, and truncated is told of a TRUNCATE.
	prepare   func(*relation) error
	truncated func(*relation)

	// at lies behind the last change that was read. Changes up to it, which the server sends again, are skipped.
	at mark
	// skips lie behind at.
	skips []checkpoint.OffsetSkip
	// verifying tells that the stream has begun before at, and has not reached that mark yet. awaited tells that the last
	// transaction of the mark has still to come.
	verifying, awaited bool
	// within tells that a transaction has begun. It has an id, so many of its changes have come, and so many were read before.
	within            bool
	xid               uint32
	changes, repeated uint64

	relations map[uint32]*relation
	last      *relation
	old, new  tuple
	block     []byte

	// records are those that are not settled, and bytes is their size.
	records []record
	bytes   int
}

// reading takes a message apart. Behind its end it gives zeros, and is cut.
type reading struct {
	rest []byte
	cut  bool
}

var zeros [8]byte

func (r *reading) take(n int) (taken []byte) {
	if n < 0 || n > len(r.rest) {
		r.rest, r.cut = nil, true
		return zeros[:]
	}
	taken, r.rest = r.rest[:n], r.rest[n:]
	return taken
}

func (r *reading) u8() byte    { return r.take(1)[0] }
func (r *reading) u16() uint16 { return binary.BigEndian.Uint16(r.take(2)) }
func (r *reading) u32() uint32 { return binary.BigEndian.Uint32(r.take(4)) }
func (r *reading) u64() uint64 { return binary.BigEndian.Uint64(r.take(8)) }

func (r *reading) text() string {
	text := string(r.take(bytes.IndexByte(r.rest, 0)))
	r.take(1)
	return text
}

func (r *reading) tuple(to *tuple, columns int) {
	to.values, to.unchanged, to.incomplete = slices.Grow(to.values[:0], columns)[:columns], slices.Grow(to.unchanged[:0], columns)[:columns], false
	r.cut = int(r.u16()) != columns || r.cut
	for i := range columns {
		to.values[i], to.unchanged[i] = nil, false
		switch r.u8() {
		case 't':
			to.values[i] = r.take(int(r.u32()))
		case 'u':
			to.unchanged[i], to.incomplete = true, true
		case 'n':
		default:
			r.cut = true
		}
	}
}

// decode takes the body of one CopyData, and reports whether the server wants an answer. After an error, at and records are as before.
func (d *decoder) decode(body []byte) (answer bool, err error) {
	r := reading{rest: body}
	switch r.u8() {
	case 'k':
		read, _ := r.u64(), r.u64()
		if answer = r.u8() != 0; !d.within && !r.cut {
			if d.awaited && read > d.at.commit {
				return false, errOtherHistory
			}
			d.reach(read)
		}
	case 'w':
		r.take(24) // positions and the time of sending
		err = d.message(&r)
	default:
		r.cut = true
	}
	if r.cut {
		return false, malformed()
	}
	return answer, err
}

// reach notes that every transaction which commits before a position has come.
func (d *decoder) reach(position uint64) {
	d.verifying = d.awaited || d.verifying && position < d.at.position
	if position > d.at.position {
		d.at.position, d.at.changes = position, 0
		d.skips = pass(d.skips, position, &d.at.next)
	}
}

// errOtherHistory tells that the WAL before the mark is not the WAL that was read.
var errOtherHistory = errors.New(goneBack)

func (d *decoder) begin(commit uint64, time int64, xid uint32) error {
	expected := commit == d.at.commit && time == d.at.commitTime
	if d.awaited && !expected || !d.awaited && commit < d.at.position {
		return errOtherHistory
	}
	d.awaited = false
	d.reach(commit)
	d.within, d.xid, d.changes, d.repeated = true, xid, 0, d.at.changes
	d.at.commit, d.at.commitTime = commit, time
	if commit < d.at.position {
		d.repeated = math.MaxUint64
	}
	return nil
}

func (d *decoder) message(r *reading) error {
	switch tag := r.u8(); tag {
	case 'B':
		commit, time, xid := r.u64(), r.u64(), r.u32()
		r.cut = r.cut || d.within
		if !r.cut {
			return d.begin(commit, int64(time)+epoch, xid)
		}
	case 'C':
		r.take(9)
		end, _ := r.u64(), r.u64()
		if r.cut = r.cut || !d.within; !r.cut {
			d.reach(end)
			d.within = false
		}
	case 'R':
		d.describe(r)
	case 'I', 'U', 'D', 'T':
		if r.cut = r.cut || !d.within; r.cut {
			return nil
		}
		d.changes++
		if d.changes > d.repeated {
			return d.change(tag, r)
		}
	case 'O', 'Y': // the origin of a transaction, and the name of a type
	default:
		r.cut = true
	}
	return nil
}

func (d *decoder) describe(r *reading) {
	t := &relation{oid: r.u32(), name: tableLabel(r.text(), r.text()), full: r.u8() == 'f'}
	for n := r.u16(); n > 0 && !r.cut; n-- {
		t.anonymous = append(t.anonymous, r.u8()&1 == 0)
		t.columns = append(t.columns, pgconn.FieldDescription{Name: r.text(), DataTypeOID: r.u32(), TypeModifier: int32(r.u32())})
	}
	if d.relations == nil {
		d.relations = map[uint32]*relation{}
	}
	d.relations[t.oid], d.last = t, nil
}

func (d *decoder) truncate(r *reading) {
	n, _ := r.u32(), r.u8()
	for ; n > 0 && !r.cut; n-- {
		t := d.relations[r.u32()]
		if r.cut = r.cut || t == nil; !r.cut {
			d.truncated(t)
		}
	}
	if !r.cut {
		d.at.changes++
	}
}

func (d *decoder) change(tag byte, r *reading) error {
	if tag == 'T' {
		d.truncate(r)
		return nil
	}
	if oid := r.u32(); d.last == nil || d.last.oid != oid {
		t := d.relations[oid]
		if r.cut = r.cut || t == nil; r.cut {
			return nil
		}
		if t.unread == nil {
			if err := d.prepare(t); err != nil {
				return err
			}
		}
		d.last = t
	}
	t, part := d.last, r.u8()
	hasOld := tag != 'I' && (part == 'K' || part == 'O')
	if hasOld {
		r.tuple(&d.old, len(t.columns))
		for i := range t.columns {
			d.old.unchanged[i] = d.old.unchanged[i] || t.anonymous[i] && (part == 'K' || d.old.values[i] == nil)
		}
	}
	if tag == 'D' {
		if r.cut = r.cut || !hasOld; !r.cut {
			d.at.changes++
			d.add(deleted, &d.old)
		}
		return nil
	}
	if hasOld {
		part = r.u8()
	}
	r.tuple(&d.new, len(t.columns))
	if r.cut = r.cut || part != 'N'; r.cut {
		return nil
	}
	does := updated
	if tag == 'I' || hasOld && d.leave() {
		does = inserted
	}
	d.at.changes++
	d.add(does, &d.new)
	return nil
}

// leave takes what an update needs of its old row, and adds the delete of a key that it has changed. That has an offset
// in any case, because the key of a table with whole old rows comes from the catalogue, and may differ at a second reading.
func (d *decoder) leave() (moved bool) {
	for i, unchanged := range d.new.unchanged {
		if unchanged && !d.old.unchanged[i] {
			d.new.values[i], d.new.unchanged[i] = d.old.values[i], false
		}
	}
	for _, i := range d.last.key {
		moved = moved || !bytes.Equal(d.old.values[i], d.new.values[i])
	}
	if !moved || !d.last.deletes {
		d.at.next++
		return false
	}
	before := d.at
	d.add(deleted, &d.old)
	d.records[len(d.records)-1].after = before // a change is settled as a whole
	return true
}

// add gives a row the next offset.
func (d *decoder) add(does operation, row *tuple) {
	t := d.last
	made := record{of: t, offset: d.at.next, time: d.at.commitTime, operation: does}
	d.at.next++
	made.after = d.at
	if does != deleted && row.incomplete {
		made.partial = newPartial(t, row, d.xid)
	}
	if made.partial == nil {
		made.payload = d.write(t.shape, row.values, row.unchanged)
	}
	d.records, d.bytes = append(d.records, made), d.bytes+made.size()
}

func (r *record) size() int {
	if r.partial != nil {
		return r.partial.size
	}
	return len(r.payload)
}

// write returns the JSON of a row. Its memory is never used again.
func (d *decoder) write(s shape, values [][]byte, omitted []bool) []byte {
	size := 2
	for i := range s {
		size += len(s[i].label) + len(values[i]) + 5
	}
	if size > cap(d.block) {
		d.block = make([]byte, 0, max(size+size/16, blockBytes))
	}
	payload := s.append(d.block, values, omitted)
	d.block = payload[len(payload):]
	return payload
}
