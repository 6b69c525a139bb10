package json

import (
	"bytes"
	"encoding/binary"
	"math"
	"time"

	"nervix/generated/datatype"
	"nervix/runtime/codec"
)

// usual tells which values of a member scanUsual takes. Numbers have at most 15 digits and no exponent.
type usual uint8

const (
	usualNone    usual = iota
	usualText          // ASCII without escapes
	usualInteger       // of an I64
	usualDouble        // of an F64
	usualInstant       // in the minute and zone of the one before
	usualUnread        // a text that nobody reads, and that is left empty
	usualPassed        // such a text or number that no field takes
	usualKept          // the same, kept as it is spelt
)

// usualOf judges a member whose key, field and paths are set.
func (d *Decoder) usualOf(m *member) usual {
	switch f := m.field; {
	case !d.vectors || m.below != nil || len(m.key.text) > keySize:
	case f == nil:
		if d.others == nil {
			return usualPassed
		}
	case f.Kind == datatype.KindString && f.Verbatim:
		return usualKept
	case f.Kind == datatype.KindString:
		return usualText
	case f.Kind == datatype.KindI64 && !f.Decimal:
		return usualInteger
	case f.Kind == datatype.KindF64:
		return usualDouble
	case f.Kind == datatype.KindDatetime && f.Epoch == 0 && !f.Date:
		return usualInstant
	}
	return usualNone
}

// LeaveOut implements codec.Sparing.
func (d *Decoder) LeaveOut(unread []bool) {
	d.unread = unread
	for i := range unread {
		if m := &d.members[i]; unread[i] && m.usual == usualText {
			m.usual = usualUnread
		}
	}
}

// minute is what the instants of a member mostly share. The zero value matches no text.
type minute struct {
	text [len("2006-01-02T15:04")]byte
	// zone has the zoneSize bytes behind the seconds, with the quote, under zoneMask.
	zone, zoneMask uint64
	zoneSize       int
	nanoseconds    int64
}

// remember notes the minute of a value that was just written to a row.
func (m *minute) remember(quoted []byte, column *codec.Column, row int) {
	const seconds, length = len(`"2006-01-02T15:04:`), int64(time.Minute)
	value := int64(binary.NativeEndian.Uint64(column.Values[8*row:]))
	// A null is zero, a leap second counts for the next minute, and the last minute is not whole.
	if value <= 0 || value > math.MaxInt64-length || quoted[seconds] == '6' || bytes.IndexByte(quoted, '\\') >= 0 {
		return
	}
	zone := quoted[seconds:]
	for zone[0]-'0' <= 9 || zone[0] == '.' {
		zone = zone[1:]
	}
	m.zoneSize = len(zone)
	unused := 64 - 8*m.zoneSize
	m.zone, m.zoneMask = binary.LittleEndian.Uint64(quoted[len(quoted)-8:])>>unused, math.MaxUint64>>unused
	m.text, m.nanoseconds = [len(m.text)]byte(quoted[1:]), value-value%length
}
