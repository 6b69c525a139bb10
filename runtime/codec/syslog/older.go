package syslog

import (
	"bytes"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"nervix/runtime/text/instant"
)

// olderStamps are the layouts of the time by their words. That of RFC 3164 has no year; devices put one in, or behind.
var olderStamps = []struct {
	words  int
	layout string
}{{4, "Jan _2 15:04:05 2006"}, {4, "Jan _2 2006 15:04:05"}, {3, "Jan _2 15:04:05"}}

// zones are words behind a time that are no host. Several have more than one offset, so none is applied.
var zones = strings.Fields("UTC GMT CET CEST EET EEST WET WEST BST MSK IST JST KST EST EDT CST CDT MST MDT PST PDT")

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
	if s.skip(' '); !m.scanCounted(s) && m.scanStamp(s) {
		before := *s
		if host := s.name(); len(host) > 0 && !bytes.HasSuffix(host, []byte(":")) && !bytes.Contains(host, []byte("[")) && s.skip(' ') {
			m.texts[hostname] = host
		} else {
			*s = before
		}
	}
	m.scanTag(s)
	if m.texts[text] = s.data[s.at:]; !utf8.Valid(m.texts[text]) {
		// Each byte that is no UTF-8 is a letter of Latin-1.
		m.widened = m.widened[:0]
		for rest := m.texts[text]; len(rest) > 0; {
			letter, size := utf8.DecodeRune(rest)
			if size == 1 {
				letter = rune(rest[0])
			}
			m.widened, rest = utf8.AppendRune(m.widened, letter), rest[size:]
		}
		m.texts[text] = m.widened
	}
}

// scanCounted reads the beginning that Cisco writes: "123: ", perhaps "host: ", and the time.
func (m *message) scanCounted(s *scanner) bool {
	start := s.at
	if counter, is := bytes.CutSuffix(s.name(), []byte(":")); !is || len(bytes.Trim(counter, "0123456789")) > 0 || !s.skip(' ') {
		s.at = start
		return false
	}
	if start = s.at; m.scanStamp(s) {
		return true
	}
	if host, is := bytes.CutSuffix(s.name(), []byte(":")); is && len(host) > 0 && s.skip(' ') && m.scanStamp(s) {
		m.texts[hostname] = host
	} else {
		s.at = start
	}
	return true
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
	for _, form := range olderStamps {
		s.at = start
		for range form.words {
			for s.skip(' ') {
			}
			s.name()
		}
		// A star or a point before it tells of a clock that is not set.
		at, err := time.Parse(form.layout, string(bytes.Trim(s.data[start:s.at], "*.:")))
		if err != nil || form.words == 4 && (at.Year() < 1970 || at.Year() > 2200) {
			continue
		}
		if form.words == 3 {
			at = nearest(at, m.now())
		}
		s.skip(' ')
		if end := s.at; !slices.Contains(zones, string(bytes.TrimSuffix(s.name(), []byte(":")))) || !s.skip(' ') {
			s.at = end
		}
		m.stamp = instant.Append(m.stamp[:0], at.UnixNano())
		m.texts[timestamp] = m.stamp
		return true
	}
	s.at = start
	return false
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
