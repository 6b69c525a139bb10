package wire

import "math"

// NoSource stands for the source token of a row that has none.
const NoSource = math.MaxUint64

// Sidecar tells which rows of the input some rows stand for, and what becomes of others.
type Sidecar struct {
	// Sources has the source token of each row. Its tokens end at its entry of Ends.
	Sources []uint64
	Ends    []int32
	Tokens  []uint64

	Acknowledged []uint64
	// Failed come again from their source. Refused are message errors.
	Failed, Refused []Reason
}

// Reason is why some rows have failed.
type Reason struct {
	Tokens []uint64
	Text   string
}

// Add appends a row that stands for its source alone.
func (s *Sidecar) Add(source uint64) {
	s.Sources, s.Tokens = append(s.Sources, source), append(s.Tokens, source)
	s.Ends = append(s.Ends, int32(len(s.Tokens)))
}

// TokensOf returns the tokens of a row.
func (s *Sidecar) TokensOf(row int) []uint64 {
	if row == 0 {
		return s.Tokens[:s.Ends[0]]
	}
	return s.Tokens[s.Ends[row-1]:s.Ends[row]]
}

// Clear empties the sidecar, and keeps its memory.
func (s *Sidecar) Clear() {
	*s = Sidecar{Sources: s.Sources[:0], Ends: s.Ends[:0], Tokens: s.Tokens[:0], Acknowledged: s.Acknowledged[:0]}
}

func (b *builder) sidecar(from int, s *Sidecar) {
	fields := b.table(from, offset, offset, offset, offset)
	b.rows(fields[0], s)
	if first := b.vector(fields[1], min(len(s.Acknowledged), 1), offset); len(s.Acknowledged) > 0 {
		b.numbers(b.table(first, offset)[0], s.Acknowledged)
	}
	b.reasons(fields[2], s.Failed)
	b.reasons(fields[3], s.Refused)
}

// rows share two vtables. Each has 16 bytes of table, 4 of padding, and its vector of tokens.
func (b *builder) rows(from int, s *Sidecar) {
	const table, head = 16, 24
	link := b.vector(from, len(s.Sources), offset)
	withSource, _, _ := b.vtable(offset, 8)
	without, _, _ := b.vtable(offset)
	b.align(8, 0)
	at, first := b.grow(head*len(s.Sources)+8*len(s.Tokens)), 0
	for row, source := range s.Sources {
		vtable, end := withSource, int(s.Ends[row])
		if source == NoSource {
			vtable = without
		}
		b.put32(link, at-link)
		fixed := b.bytes[at : at+head]
		order.PutUint64(fixed, uint64(at-vtable)|table<<32)
		order.PutUint64(fixed[8:], source)
		order.PutUint32(fixed[20:], uint32(end-first))
		for at, link = at+head, link+offset; first < end; at, first = at+8, first+1 {
			b.put64(at, s.Tokens[first])
		}
	}
}

func (b *builder) reasons(from int, list []Reason) {
	first := b.vector(from, len(list), offset)
	for i := range list {
		fields := b.table(first+offset*i, offset, offset)
		b.numbers(fields[0], list[i].Tokens)
		b.text(fields[1], list[i].Text)
	}
}

func (s *Sidecar) read(t table) {
	s.Clear()
	first, count := t.vector(0, offset)
	for i := 0; i < count && !t.bad; i++ {
		row, source := t.table(first+offset*i), uint64(NoSource)
		if place := row.field(1); place != 0 {
			source = t.get64(place)
		}
		s.Sources, s.Tokens = append(s.Sources, source), row.appendNumbers(s.Tokens, 0)
		s.Ends = append(s.Ends, int32(len(s.Tokens)))
	}
	t.children(1, func(set table) { s.Acknowledged = set.appendNumbers(s.Acknowledged, 0) })
	s.Failed, s.Refused = readReasons(t, 2), readReasons(t, 3)
}

func readReasons(t table, id int) (list []Reason) {
	t.children(id, func(set table) {
		if tokens := set.appendNumbers(nil, 0); len(tokens) > 0 {
			list = append(list, Reason{tokens, string(set.data(1))})
		}
	})
	return list
}

// Input is rows for a guest. Their tokens count up.
type Input struct {
	Rows    int
	Columns []Column
	First   uint64 // token

	sidecar Sidecar
}

// Encode writes the message over a buffer.
func (m *Input) Encode(buffer []byte, id Identifier, fields []Field) []byte {
	b, from := begin(buffer, id, tagInput)
	input := b.table(from, offset, offset)
	b.stream(input[0], fields, m.Columns, m.Rows)
	m.sidecar.Clear()
	for row := range uint64(m.Rows) {
		m.sidecar.Add(m.First + row)
	}
	b.sidecar(input[1], &m.sidecar)
	return b.end()
}

// Decode reads a message with the identifier Earlier.
func (m *Input) Decode(message []byte, fields []Field) (err error) {
	t := open(message, Earlier, tagInput)
	if m.Columns, m.Rows, err = readStream(m.Columns[:0], t.data(0), fields); err != nil || m.Rows == 0 {
		return err
	}
	first, count := t.child(1).vector(0, offset)
	if m.First = t.table(first).uint64(1); count != m.Rows || t.table(first+offset*(count-1)).uint64(1) != m.First+uint64(count-1) {
		return ErrMalformed
	}
	return t.err()
}

// Origin tells where the values of a field come from.
type Origin uint8

// The origins.
const (
	FromInput Origin = iota
	FromPool
	Uninitialised
)

// Reference names the column of a field.
type Reference struct {
	Origin Origin
	Index  uint32
}

// Routed is rows for one relay.
type Routed struct {
	Relay   string
	Columns []Reference
	Sidecar
}

// Output is what a guest emits.
type Output struct {
	// Pool is an Arrow stream with the columns that the guest has made, or empty.
	Pool   []byte
	Routed []Routed
}

// EncodeOutput writes a message with one routed output over a buffer. The pool has its number of rows.
func EncodeOutput(buffer []byte, id Identifier, routed *Routed, fields []Field, pool []Column) []byte {
	b, from := begin(buffer, id, tagOutput)
	output := b.table(from, offset, offset)
	if len(pool) == 0 {
		b.vector(output[0], 0, 1)
	} else {
		b.stream(output[0], fields, pool, len(routed.Sources))
	}
	route := b.table(b.vector(output[1], 1, offset), offset, offset, offset)
	b.text(route[0], routed.Relay)
	first := b.vector(route[1], len(routed.Columns), offset)
	for i, column := range routed.Columns {
		reference := b.table(first+offset*i, 1, 4)
		b.bytes[reference[0]] = byte(column.Origin)
		b.put32(reference[1], int(column.Index))
	}
	b.sidecar(route[2], &routed.Sidecar)
	return b.end()
}

// Decode reads a message, and uses the memory of the previous one again.
func (m *Output) Decode(message []byte, id Identifier) error {
	t := open(message, id, tagOutput)
	m.Pool, m.Routed = t.data(0), m.Routed[:0]
	t.children(1, func(route table) {
		if len(m.Routed) < cap(m.Routed) {
			m.Routed = m.Routed[:len(m.Routed)+1]
		} else {
			m.Routed = append(m.Routed, Routed{})
		}
		t.left -= 32 // a routed output has at least so many bytes of its own
		routed := &m.Routed[len(m.Routed)-1]
		if name := route.data(0); routed.Relay != string(name) {
			routed.Relay = string(name)
		}
		routed.Columns = routed.Columns[:0]
		route.children(1, func(reference table) {
			routed.Columns = append(routed.Columns, Reference{Origin(reference.byte(0)), reference.uint32(1)})
		})
		routed.read(route.child(2))
	})
	return t.err()
}
