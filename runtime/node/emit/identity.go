package emit

import (
	"encoding/binary"
	"encoding/hex"
	"math/rand/v2"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/zeebo/xxh3"

	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
)

// idDigits is the length of what row_id gives.
const idDigits = 32

// idSeed tells the ids of an emitter from those of others, which may make other rows of the same ones for the same table.
func idSeed(domain, emitter string) uint64 { return xxh3.HashString(domain + " " + emitter) }

// positionOf returns none for a row that no source awaits: its share may stand for many rows.
func positionOf(share ack.Share) ack.Position {
	if !share.Awaited() {
		return ack.Position{}
	}
	return share.Position()
}

// rowIDs returns what row_id gives for some rows. Sinks keep these ids, so no release may derive others.
func rowIDs(seed uint64, acks ack.Set, rows int) arrow.Array {
	text, ends := make([]byte, idDigits*rows), make([]int32, rows+1)
	var key [36]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	for row := range rows {
		var id xxh3.Uint128
		if at := positionOf(acks.Row(row)); at.Log != nil {
			binary.LittleEndian.PutUint64(key[8:], at.Log.ID)
			binary.LittleEndian.PutUint64(key[16:], uint64(at.Offset))
			binary.LittleEndian.PutUint64(key[24:], at.Item)
			binary.LittleEndian.PutUint32(key[32:], at.Path)
			id = xxh3.Hash128(key[:])
		} else {
			id = xxh3.Uint128{Hi: rand.Uint64(), Lo: rand.Uint64()}
		}
		bytes := id.Bytes()
		hex.Encode(text[idDigits*row:], bytes[:])
		ends[row+1] = int32(idDigits * (row + 1))
	}
	return columnar.Strings(rows, nil, ends, text)
}

// locate gives the messages of a batch the positions of their rows.
func (e *emitter) locate(b *batch.Batch) {
	e.positions = slices.Grow(e.positions[:0], len(e.open))[:len(e.open)]
	for i, row := range e.open {
		e.positions[i] = positionOf(b.Acks.Row(int(row)))
		e.messages[i].Position = &e.positions[i]
	}
}
