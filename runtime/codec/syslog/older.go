package syslog

import (
	"bytes"
	"time"
	"unicode/utf8"

	"nervix/runtime/text/instant"
)

// olderStamp is the layout of the time in RFC 3164, which has neither year nor zone.
const olderStamp = "Jan _2 15:04:05"

// hasVersion reports whether a number and a blank follow, as in RFC 5424. A counter of Cisco ends in a colon instead.
func (s scanner) hasVersion() bool {
	start := s.at
	s.number(true, 3)
	return s.at == len(s.data) || s.at > start && s.data[s.at] == ' '
}

// scanOlder reads what follows the priority in RFC 3164: time, host, tag and text. That RFC only describes what senders do, so
// each part may be missing, and what fits no part is text.
func (m *message) scanOlder(s *scanner) {
	m.version = 0
	if s.skip(' '); m.scanStamp(s) {
		before := *s
		if host := s.name(); len(host) > 0 && !bytes.HasSuffix(host, []byte(":")) && !bytes.Contains(host, []byte("[")) && s.skip(' ') {
			m.texts[hostname] = host
		} else {
			*s = before
		}
	}
	m.scanTag(s)
	if m.texts[text] = s.data[s.at:]; !utf8.Valid(m.texts[text]) {
		m.widened = m.widened[:0]
		for _, latin1 := range m.texts[text] {
			m.widened = utf8.AppendRune(m.widened, rune(latin1))
		}
		m.texts[text] = m.widened
	}
}

// scanStamp reads a time of RFC 3339, or an older one. That counts as UTC, in the year that is nearest to now.
func (m *message) scanStamp(s *scanner) bool {
	start := s.at
	if word := s.name(); len(word) > 0 && word[0]-'0' < 10 {
		if _, is := instant.Parse(word); is {
			m.texts[timestamp] = word
			s.skip(' ')
			return true
		}
	}
	// Month, day and time are three words, and a day of one digit has a further blank.
	for range 2 {
		for s.skip(' ') {
		}
		s.name()
	}
	at, err := time.Parse(olderStamp, string(s.data[start:s.at]))
	if err != nil {
		s.at = start
		return false
	}
	s.skip(' ')
	m.stamp = instant.Append(m.stamp[:0], nearest(at, m.now()).UnixNano())
	m.texts[timestamp] = m.stamp
	return true
}

// nearest gives a time without a year the one that brings it nearest to now, so that December read in January is the last.
func nearest(at, now time.Time) (best time.Time) {
	const leap = 4
	for year := now.Year() - leap; year <= now.Year()+1; year++ {
		dated := at.AddDate(year, 0, 0)
		if dated.Day() == at.Day() && (best.IsZero() || dated.Sub(now).Abs() < best.Sub(now).Abs()) {
			best = dated
		}
	}
	return best
}

// scanTag reads "name:" or "name[process]:".
func (m *message) scanTag(s *scanner) {
	start := s.at
	word := s.name()
	tag, _, found := bytes.Cut(word, []byte(":"))
	name, process, bracketed := bytes.Cut(tag, []byte("["))
	process, closed := bytes.CutSuffix(process, []byte("]"))
	// A colon within a word is part of a text, such as a URL, unless a process shows the tag.
	if s.at = start; !found || len(name) == 0 || bracketed != closed || !bracketed && len(word) > len(tag)+1 {
		return
	}
	if m.texts[appName] = name; len(process) > 0 {
		m.texts[procID] = process
	}
	s.at += len(tag) + 1
	s.skip(' ')
}
