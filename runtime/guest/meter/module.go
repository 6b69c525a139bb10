package meter

import (
	"bytes"
	"slices"
)

// What a metered module imports and exports beside its own.
const (
	// Host and Refuel name a function (i64) → i64. It gets the fuel, which is below zero, and returns the new amount.
	Host, Refuel = "nervix:meter", "refuel"
	// Fuel names the mutable i64 that holds the fuel.
	Fuel = "nervix:fuel"
)

// Limits of a module. Those of locals and of the results of a function are the ones that browsers have.
const (
	MaximumSize     = 32 << 20
	maximumEntries  = 1 << 20 // of all tables together, which live on the heap of the host
	maximumLocals   = 50_000
	allLocals       = 1 << 24
	maximumInTuples = 1000
)

// Sections, by their numbers.
const (
	custom = iota
	types
	imports
	functions
	tables
	memories
	globals
	exports
	start
	elements
	code
	data
	dataCount
)

var (
	header = []byte("\x00asm\x01\x00\x00\x00")
	order  = []byte{types, imports, functions, tables, memories, globals, exports, start, elements, dataCount, code, data}
)

// module is what the sections so far have declared.
type module struct {
	types, imported, globals uint32
	locals                   uint64
	// parameters and results are the most that any type has.
	parameters, results uint32
	// effort is nil for a module that is not held to its bounds.
	effort *effort
}

// Rewrite returns the metered form of a module. Every error is a Refusal.
func Rewrite(binary []byte) ([]byte, error) { return new(module).rewrite(binary) }

// Admit fails like Rewrite, and also for a module that would take the engine too long. Earlier releases have stored such
// modules, so Rewrite takes them.
func Admit(binary []byte) error {
	_, err := (&module{effort: new(effort)}).rewrite(binary)
	return err
}

func (m *module) rewrite(binary []byte) ([]byte, error) {
	switch {
	case len(binary) > MaximumSize:
		return nil, Refusal("is larger than 32 MiB")
	case bytes.HasPrefix(binary, header[:4]) && len(binary) >= len(header) && !bytes.HasPrefix(binary, header):
		return nil, Refusal("is a component, or of another version than 1; build a core module")
	case bytes.Contains(binary[:min(len(binary), 4096)], []byte("(module")) && !bytes.HasPrefix(binary, header):
		return nil, Refusal("is WebAssembly text; convert it with wat2wasm")
	case !bytes.HasPrefix(binary, header):
		return nil, Refusal("is no WebAssembly module")
	}
	whole := &copier{in: binary[len(header):], out: slices.Clone(header), refusal: new(Refusal)}
	sections, names := split(whole)
	for _, id := range order {
		if section := sections[id]; section != nil {
			m.copy(id, section)
			whole.write(id)
			whole.writeBytes(section.done())
		}
	}
	if whole.failed() {
		return nil, *whole.refusal
	}
	if kept := m.names(names); kept != nil {
		whole.write(custom)
		whole.writeBytes(kept)
	}
	return whole.out, nil
}

// split returns the sections by their numbers, among them those that get an entry, and the content of the section of names.
func split(whole *copier) (sections map[byte]*copier, names []byte) {
	sections = map[byte]*copier{}
	for _, id := range []byte{types, imports, globals, exports} {
		sections[id] = &copier{in: []byte{0}, refusal: whole.refusal}
	}
	for last := -1; len(whole.in) > 0; {
		id, section := whole.readByte(), whole.part()
		switch at := slices.Index(order, id); {
		case id == custom:
			if string(section.take(section.readNumber())) == "name" {
				names = section.in
			}
		case at < 0:
			whole.refuse("has the section %d, which is not of WebAssembly 2.0", id)
		case at <= last:
			whole.refuse("%s", damaged)
		default:
			sections[id], last = section, at
		}
	}
	return sections, names
}

func (m *module) copy(id byte, c *copier) {
	switch id {
	case types:
		m.types = c.list(1, func() { m.signature(c) })
		c.write(0x60, 1, i64, 1, i64)
	case imports:
		m.imported = c.list(1, func() { m.imports(c) })
		c.writeBytes([]byte(Host))
		c.writeBytes([]byte(Refuel))
		c.write(kindFunction)
		c.writeNumber(m.types)
	case functions:
		c.list(0, func() { c.index(m.types, "type") })
	case tables:
		count := (&copier{in: c.in, refusal: c.refusal}).readCount()
		c.list(0, func() { table(c, maximumEntries/count) })
	case memories:
		c.list(0, func() { memory(c) })
	case globals:
		m.globals = c.list(2, func() {
			c.valueType()
			c.byte()
			m.constant(c)
		})
		c.write(i64, mutable, opI64Const, 0, opEnd, i32, mutable, opI32Const, 0, opEnd)
	case exports:
		c.list(1, func() { m.export(c) })
		c.writeBytes([]byte(Fuel))
		c.write(kindGlobal)
		c.writeNumber(m.fuel())
	case start:
		m.function(c)
	case elements:
		c.list(0, func() { m.segment(c) })
	case dataCount:
		c.number()
	case code:
		c.list(0, func() { c.writeBytes(m.body(c.part())) })
	case data:
		c.list(0, func() { m.data(c) })
	}
}

// Codes within sections.
const (
	i32, i64                 = 0x7f, 0x7e
	mutable                  = 1
	kindFunction, kindGlobal = 0, 3
)

// fuel and scratch are the appended globals, and refuel is the appended import.
func (m *module) fuel() uint32    { return m.globals }
func (m *module) scratch() uint32 { return m.globals + 1 }
func (m *module) refuel() uint32  { return m.imported }

// function copies the index of a function, which the appended import moves up.
func (m *module) function(c *copier) {
	index := c.readNumber()
	if index >= m.imported && index <= MaximumSize { // a larger one stays invalid
		index++
	}
	c.writeNumber(index)
}

func (m *module) signature(c *copier) {
	if c.byte() != 0x60 {
		c.refuse("has types of the garbage collection, which is not of WebAssembly 2.0")
	}
	m.parameters = max(m.parameters, c.list(0, c.valueType))
	m.results = max(m.results, c.list(0, c.valueType))
	if max(m.parameters, m.results) > maximumInTuples {
		c.refuse("has a function with more than %d parameters or results", maximumInTuples)
	}
}

func (m *module) imports(c *copier) {
	from, name := c.bytes(), c.bytes()
	switch kind := c.byte(); {
	case c.failed():
	case kind != kindFunction:
		c.refuse("imports %.64q from %.64q, which is no function", name, from)
	case string(from) == Host:
		c.refuse("imports from %q", Host)
	}
	c.index(m.types, "type")
}

func (m *module) export(c *copier) {
	c.bytes()
	switch c.byte() {
	case kindFunction:
		m.function(c)
	case kindGlobal:
		c.index(m.globals, "global")
	default:
		c.number()
	}
}

// table gives a table a maximum.
func table(c *copier, most uint32) {
	c.valueType()
	bounded, least := c.readByte(), c.readNumber()
	if least > most || bounded > 1 {
		c.refuse("has tables of more than %d entries", maximumEntries)
	}
	if bounded == 1 {
		most = min(most, c.readNumber())
	}
	c.write(1)
	c.writeNumber(least)
	c.writeNumber(most)
}

func memory(c *copier) {
	bounded := c.byte()
	if bounded > 1 {
		c.refuse("has a shared memory, or one of 64 bits")
	}
	if c.number(); bounded == 1 {
		c.number()
	}
}

// segment copies the elements of a table. The bits of its first number tell which parts it has.
func (m *module) segment(c *copier) {
	const passive, explicit, expressions = 1, 2, 4
	form := c.number()
	if form > passive|explicit|expressions {
		c.refuse("%s", damaged)
	}
	if form&(passive|explicit) == explicit {
		c.number()
	}
	if form&passive == 0 {
		m.constant(c)
	}
	if form&(passive|explicit) != 0 {
		if kind := c.byte(); kind != 0 && !isValueType(kind) {
			c.refuse("%s", damaged)
		}
	}
	if form&expressions == 0 {
		c.list(0, func() { m.function(c) })
	} else {
		c.list(0, func() { m.constant(c) })
	}
}

func (m *module) data(c *copier) {
	switch c.number() {
	case 2:
		c.number()
		fallthrough
	case 0:
		m.constant(c)
	case 1:
	default:
		c.refuse("%s", damaged)
	}
	c.bytes()
}

// names returns a section with the names of functions, for the text of a trap; nil without any. A damaged one is left out.
func (m *module) names(content []byte) []byte {
	const ofFunctions = 1
	c := &copier{in: content, refusal: new(Refusal)}
	for len(c.in) > 0 {
		if id, part := c.readByte(), c.part(); id == ofFunctions {
			part.list(0, func() {
				m.function(part)
				name := part.take(part.readNumber())
				part.writeBytes(bytes.ToValidUTF8(name[:min(len(name), 200)], nil))
			})
			c.writeBytes([]byte("name"))
			c.write(ofFunctions)
			c.writeBytes(part.done())
			break
		}
	}
	if c.failed() {
		return nil
	}
	return c.out
}
