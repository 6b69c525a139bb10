package meter

import (
	"encoding/binary"
	"fmt"
	"math"
)

// Refusal tells why a module is not taken, as a predicate of the module.
type Refusal string

func (r Refusal) Error() string { return string(r) }

const damaged Refusal = "is damaged or cut short"

// copier reads a part of a module and writes its new form. After a refusal it reads zeros, so that every loop ends.
type copier struct {
	in, out []byte
	refusal *Refusal // shared by the copiers of one module
}

func (c *copier) refuse(format string, args ...any) {
	if *c.refusal == "" {
		*c.refusal = Refusal(fmt.Sprintf(format, args...))
	}
	c.in = nil
}

func (c *copier) failed() bool { return *c.refusal != "" }

func (c *copier) take(count uint32) []byte {
	if uint64(count) > uint64(len(c.in)) {
		c.refuse("%s", damaged)
		return nil
	}
	taken := c.in[:count]
	c.in = c.in[count:]
	return taken
}

func (c *copier) readByte() byte {
	if taken := c.take(1); taken != nil {
		return taken[0]
	}
	return 0
}

func (c *copier) readNumber() uint32 {
	value, size := binary.Uvarint(c.in)
	if size <= 0 || size > binary.MaxVarintLen32 || value > math.MaxUint32 {
		c.refuse("%s", damaged)
		return 0
	}
	c.in = c.in[size:]
	return uint32(value)
}

// readSigned reads a signed number of so many bits.
func (c *copier) readSigned(bits int) (value int64) {
	for shift := 0; shift < bits; shift += 7 {
		b := c.readByte()
		if value |= int64(b&0x7f) << shift; b&0x80 != 0 {
			continue
		}
		if shift < 57 && b&0x40 != 0 {
			value |= -1 << (shift + 7)
		}
		if bits == 64 || value>>(bits-1) == 0 || value>>(bits-1) == -1 {
			return value
		}
		break
	}
	c.refuse("%s", damaged)
	return 0
}

// readCount reads the length of a list, whose entries have a byte at least.
func (c *copier) readCount() uint32 {
	count := c.readNumber()
	if uint64(count) > uint64(len(c.in)) {
		c.refuse("%s", damaged)
		return 0
	}
	return count
}

// part returns a copier of the bytes that follow their length.
func (c *copier) part() *copier { return &copier{in: c.take(c.readNumber()), refusal: c.refusal} }

// done returns what a copier has written, which must have read all of its bytes.
func (c *copier) done() []byte {
	if len(c.in) > 0 {
		c.refuse("%s", damaged)
	}
	return c.out
}

func (c *copier) write(bytes ...byte)      { c.out = append(c.out, bytes...) }
func (c *copier) writeNumber(value uint32) { c.out = binary.AppendUvarint(c.out, uint64(value)) }

func (c *copier) writeSigned(value int64) {
	for ; value < -64 || value >= 64; value >>= 7 {
		c.write(byte(value) | 0x80)
	}
	c.write(byte(value) & 0x7f)
}

func (c *copier) writeBytes(content []byte) {
	c.writeNumber(uint32(len(content)))
	c.write(content...)
}

func (c *copier) byte() byte {
	b := c.readByte()
	c.write(b)
	return b
}

func (c *copier) number() uint32 {
	value := c.readNumber()
	c.writeNumber(value)
	return value
}

func (c *copier) bytes() []byte {
	content := c.take(c.readNumber())
	c.writeBytes(content)
	return content
}

// list copies the length of a list that gets more entries, and calls entry for each of its own.
func (c *copier) list(more uint32, entry func()) uint32 {
	count := c.readCount()
	c.writeNumber(count + more)
	for i := uint32(0); i < count && !c.failed(); i++ {
		entry()
	}
	return count
}

// index copies one that must lie among the module's own: the appended ones would make it valid otherwise.
func (c *copier) index(count uint32, of string) {
	if c.number() >= count {
		c.refuse("names a %s that it does not have", of)
	}
}

// valueType copies a type of WebAssembly 2.0.
func (c *copier) valueType() {
	if kind := c.byte(); !isValueType(kind) {
		c.refuse("has the type 0x%02x, which is not of WebAssembly 2.0", kind)
	}
}

func isValueType(kind byte) bool { return kind >= 0x7b && kind <= 0x7f || kind == 0x70 || kind == 0x6f }
