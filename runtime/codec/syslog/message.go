package syslog

import (
	"bytes"
	"time"
	"unicode/utf8"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/generated/shape"
	"nervix/runtime/codec"
	"nervix/runtime/text/charset"
	"nervix/runtime/text/instant"
)

// Name is the format in failures.
const Name = "SYSLOG"

// Parts of a message, in the order of shape.SyslogRecord.
const (
	facility = iota
	severity
	version
	timestamp
	hostname
	appName
	procID
	msgID
	structuredData
	text
	parts
)

// limits are the longest names by part (RFC 5424, section 6).
var limits = [parts]int{hostname: 255, appName: 48, procID: 128, msgID: 32}

const (
	nilValue   = '-'
	byteOrder  = "\xef\xbb\xbf"
	priorities = 192
	// usualPriority is that of a message without one (RFC 3164, section 4.3.3).
	usualPriority = 13
)

// message is what a scan finds; texts are views of the payload and nil where there is none.
type message struct {
	priority, version int
	texts             [parts][]byte
	// The older form needs the present year. A time in another form and texts in Latin-1 need memory.
	now            func() time.Time
	stamp, widened []byte
}

// columnsOf returns the part of every field. The failure is CodecMismatch for a field that is no part.
func columnsOf(name string, schema *revision.Schema) ([]int, error) {
	record := shape.SyslogRecord()
	columns := make([]int, len(schema.Fields))
	for i := range schema.Fields {
		columns[i] = -1
		for part := range record.Fields {
			if field := &schema.Fields[i]; record.Fields[part].Name == field.Name && record.Fields[part].Type.Equal(&field.Type) {
				columns[i] = part
			}
		}
		if columns[i] < 0 {
			return nil, &failure.CodecMismatch{Codec: name, Name: schema.Fields[i].Name}
		}
	}
	return columns, nil
}

// scanner reads one message.
type scanner struct {
	data []byte
	at   int
}

// scan reads a whole payload. Nobody can change what a device sends, so what fits no part is the text.
func (m *message) scan(payload []byte) error {
	s := &scanner{data: payload}
	m.texts, m.widened = [parts][]byte{}, m.widened[:0]
	if !m.scanPriority(s) {
		switch {
		case len(payload) == 0:
			return &failure.MalformedPayload{Format: Name, Reason: "the payload is empty"}
		case charset.Wide(payload):
			return &failure.MalformedPayload{Format: Name, Reason: codec.WideText}
		}
		m.priority, s.at = usualPriority, 0
	}
	if s.at == 0 || !m.scanNewer(*s) {
		m.texts = [parts][]byte{}
		m.scanOlder(s)
	}
	m.widen(structuredData)
	m.widen(text)
	return nil
}

func (m *message) scanPriority(s *scanner) bool {
	if !s.skip('<') {
		return false
	}
	priority, found := s.number()
	m.priority = priority
	return found && priority < priorities && s.skip('>')
}

// scanNewer reads what follows the priority in RFC 5424, and reports whether the message has that form. Without
// structured data it must begin with the version 1 and a time, because a text of the older form may begin with a number too.
func (m *message) scanNewer(s scanner) bool {
	m.version, _ = s.number()
	if m.version == 0 {
		return false
	}
	// ends has the index behind each part of the header that is there.
	var ends [parts]int
	last := timestamp - 1
	for ; last < msgID && s.skip(' '); last++ {
		name := s.name()
		if len(name) == 0 || !s.parted() {
			break
		}
		if len(name) > 1 || name[0] != nilValue {
			m.texts[last+1] = name
		}
		ends[last+1] = s.at
	}
	dated := m.texts[timestamp] == nil || m.readTime(m.texts[timestamp]) || m.readSeconds(m.texts[timestamp])
	if !dated {
		m.texts[timestamp] = nil
	}
	if last < msgID || !m.scanData(&s) {
		if m.version != 1 || last < timestamp || !dated {
			return false
		}
		// Words behind the application are a text, unless a dash stands for the id of the message.
		if last < msgID || m.texts[msgID] != nil {
			last, m.texts[procID], m.texts[msgID] = min(last, appName), nil, nil
		}
		s.at = ends[last]
	}
	if s.skip(' ') {
		m.texts[text] = bytes.TrimPrefix(s.data[s.at:], []byte(byteOrder))
	}
	return true
}

// scanData reads a blank and the structured data, or the dash in its place.
func (m *message) scanData(s *scanner) bool {
	if !s.skip(' ') {
		return false
	}
	start := s.at
	if s.skip(nilValue) {
		return s.parted()
	}
	if !s.elements() || !s.parted() {
		return false
	}
	m.texts[structuredData] = s.data[start:s.at]
	return true
}

// readTime takes a time of RFC 3339. One without an offset counts as UTC.
func (m *message) readTime(word []byte) bool {
	_, is := instant.Parse(word)
	if !is {
		m.stamp = append(append(m.stamp[:0], word...), 'Z')
		word = m.stamp
		_, is = instant.Parse(word)
	}
	if is {
		m.texts[timestamp] = word
	}
	return is
}

// readSeconds takes a time in seconds since 1970. A number of fewer than ten digits is more likely a count.
func (m *message) readSeconds(word []byte) bool {
	whole, fraction, _ := bytes.Cut(word, []byte("."))
	if len(whole) != 10 || len(fraction) > 9 || whole[0] > '8' {
		return false
	}
	var nanoseconds int64
	for _, digits := range [...][]byte{whole, fraction, []byte("000000000")[len(fraction):]} {
		for _, digit := range digits {
			if digit-'0' > 9 {
				return false
			}
			nanoseconds = nanoseconds*10 + int64(digit-'0')
		}
	}
	m.stamp = instant.Append(m.stamp[:0], nanoseconds)
	m.texts[timestamp] = m.stamp
	return true
}

// widen reads each byte of a part that is no UTF-8 as a letter of Latin-1.
func (m *message) widen(part int) {
	if utf8.Valid(m.texts[part]) {
		return
	}
	start := len(m.widened)
	for rest := m.texts[part]; len(rest) > 0; {
		letter, size := utf8.DecodeRune(rest)
		if size == 1 {
			letter = rune(rest[0])
		}
		m.widened, rest = utf8.AppendRune(m.widened, letter), rest[size:]
	}
	m.texts[part] = m.widened[start:]
}

// parted reports whether a blank or the end follows.
func (s *scanner) parted() bool { return s.at == len(s.data) || s.data[s.at] == ' ' }

func (s *scanner) skip(c byte) bool {
	if s.at < len(s.data) && s.data[s.at] == c {
		s.at++
		return true
	}
	return false
}

// number reads up to three digits.
func (s *scanner) number() (value int, found bool) {
	start := s.at
	for ; s.at < len(s.data) && s.data[s.at]-'0' < 10 && s.at-start < 3; s.at++ {
		value = value*10 + int(s.data[s.at]-'0')
	}
	return value, s.at > start
}

// name reads visible ASCII characters.
func (s *scanner) name() []byte {
	start := s.at
	for s.at < len(s.data) && visible(s.data[s.at]) {
		s.at++
	}
	return s.data[start:s.at]
}

func visible(c byte) bool { return c-'!' <= '~'-'!' }

// elements reads at least one element of structured data.
func (s *scanner) elements() bool {
	if !s.skip('[') {
		return false
	}
	for {
		if !s.label() {
			return false
		}
		for s.skip(' ') {
			if !s.label() || !s.skip('=') || !s.quoted() {
				return false
			}
		}
		if !s.skip(']') {
			return false
		}
		if !s.skip('[') {
			return true
		}
	}
}

// label reads the name of an element or of a parameter.
func (s *scanner) label() bool {
	start := s.at
	for s.at < len(s.data) && visible(s.data[s.at]) && s.data[s.at] != '=' && s.data[s.at] != ']' && s.data[s.at] != '"' {
		s.at++
	}
	return s.at > start
}

// quoted reads the value of a parameter, in which a backslash goes before quotes and itself. Not all senders put one before a bracket.
func (s *scanner) quoted() bool {
	if !s.skip('"') {
		return false
	}
	for s.at < len(s.data) && s.data[s.at] != '"' {
		if s.skip('\\'); s.at < len(s.data) {
			s.at++
		}
	}
	return s.skip('"')
}
