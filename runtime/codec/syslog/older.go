package syslog

import (
	"bytes"
	"slices"
	"strings"
	"time"

	"nervix/runtime/text/instant"
)

// olderStamps are the layouts of the time by their words. That of RFC 3164 has no year; devices put one in, or behind.
var olderStamps = []struct {
	words  int
	layout string
}{{4, "Jan _2 15:04:05 2006"}, {4, "Jan _2 2006 15:04:05"}, {3, "Jan _2 15:04:05"}}

// zones are words behind a time that are no host: the abbreviations of the time zone database. Several have more than one
// offset, so none is applied.
var zones = strings.Fields(`UTC GMT CET CEST EET EEST WET WEST MET MEST BST MSK IST IDT JST KST HKT PKT SGT WIB WIT WITA ChST SST
	EST EDT CST CDT MST MDT PST PDT AST ADT NST NDT AKST AKDT HST HDT AEST AEDT ACST ACDT AWST NZST NZDT SAST WAT CAT EAT`)

// offsetLayouts are those of a zone that is written as a number.
var offsetLayouts = []string{"-0700", "-07:00", "-07"}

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
	m.texts[text] = s.data[s.at:]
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

// scanStamp reads a time of RFC 3339, or an older one. Without an offset that counts as UTC, in the year that is nearest to now.
func (m *message) scanStamp(s *scanner) bool {
	start := s.at
	if word := s.name(); len(word) > 0 && word[0]-'0' < 10 && m.readTime(word) {
		s.skip(' ')
		return true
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
		m.stamp = instant.Append(m.stamp[:0], at.Add(-s.zone()).UnixNano())
		m.texts[timestamp] = m.stamp
		return true
	}
	s.at = start
	return false
}

// zone reads the zone behind a time, if there is one, and returns its offset.
func (s *scanner) zone() time.Duration {
	start := s.at
	word := bytes.TrimSuffix(s.name(), []byte(":"))
	if len(word) > 0 && s.skip(' ') {
		if slices.Contains(zones, string(word)) {
			return 0
		}
		for i := 0; i < len(offsetLayouts) && (word[0] == '+' || word[0] == '-'); i++ {
			if at, err := time.Parse(offsetLayouts[i], string(word)); err == nil {
				_, seconds := at.Zone()
				return time.Duration(seconds) * time.Second
			}
		}
	}
	s.at = start
	return 0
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
