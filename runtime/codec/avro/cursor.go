package avro

import (
	"encoding/binary"

	"nervix/generated/failure"
	"nervix/runtime/codec"
)

// cursor reads a datum of any schema. After a failure it reads zeros.
type cursor struct {
	data []byte
	at   int
	err  error
}

func (c *cursor) fail(reason string) {
	if c.err == nil {
		c.err = &failure.MalformedPayload{Format: format, Offset: int64(c.at), Reason: reason}
	}
	c.at = len(c.data)
}

func (c *cursor) long() int64 {
	value, size := binary.Varint(c.data[c.at:])
	if size <= 0 {
		c.fail("an integer is cut short or has more than 64 bits")
		return 0
	}
	c.at += size
	return value
}

func (c *cursor) take(size int64) []byte {
	if size < 0 || size > int64(len(c.data)-c.at) {
		c.fail("the record is cut short")
		return nil
	}
	c.at += int(size)
	return c.data[c.at-int(size) : c.at]
}

// index reads the choice of a union or an enum.
func (c *cursor) index(choices int) (int64, bool) {
	index := c.long()
	if index < 0 || index >= int64(choices) {
		c.fail("a union or an enum has no such choice")
	}
	return index, c.err == nil
}

// block returns the number of items of the next block of an array or a map; 0 at the end.
func (c *cursor) block() int64 {
	count := c.long()
	if count < 0 {
		count = -count
		c.long() // the size in bytes
	}
	if count < 0 {
		c.fail("a block is cut short")
		return 0
	}
	return count
}

// skip passes a value and checks its structure.
func (c *cursor) skip(s *Schema, depth int) {
	if depth > codec.MaximumDepth {
		c.fail("the record nests too deep")
	}
	if c.err != nil {
		return
	}
	switch s.kind {
	case kindNull:
	case kindBoolean:
		c.take(1)
	case kindInt, kindLong:
		c.long()
	case kindFloat:
		c.take(4)
	case kindDouble:
		c.take(8)
	case kindString, kindBytes:
		c.take(c.long())
	case kindEnum:
		c.index(len(s.symbols))
	case kindFixed:
		c.take(int64(s.size))
	case kindArray, kindMap:
		c.skipItems(s, depth)
	case kindRecord:
		for i := range s.members {
			c.skip(s.members[i].schema, depth+1)
		}
	case kindUnion:
		if index, ok := c.index(len(s.branches)); ok {
			c.skip(s.branches[index], depth)
		}
	}
}

func (c *cursor) skipItems(s *Schema, depth int) {
	for count := c.block(); count > 0; count = c.block() {
		// An item without bytes stands for all of its block, so the size of the datum bounds the work.
		for before := -1; count > 0 && c.at > before; count-- {
			if before = c.at; s.kind == kindMap {
				c.take(c.long())
			}
			c.skip(s.items, depth+1)
		}
	}
}
