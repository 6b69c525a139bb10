package datafile

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// zoneHours are the offsets of the abbreviations that have one meaning in practice.
var zoneHours = map[string]float64{
	"UTC": 0, "GMT": 0, "CET": 1, "CEST": 2, "MEZ": 1, "MESZ": 2, "EET": 2, "EEST": 3, "MSK": 3, "SAST": 2, "HKT": 8, "SGT": 8, "JST": 9, "KST": 9,
	"AWST": 8, "ACST": 9.5, "ACDT": 10.5, "AEST": 10, "AEDT": 11, "NZST": 12, "NZDT": 13,
	"EST": -5, "EDT": -4, "CDT": -5, "MST": -7, "MDT": -6, "PST": -8, "PDT": -7, "AKST": -9, "AKDT": -8, "HST": -10,
}

// otherZones are the names of zones that have not the usual three or four capitals with a T at their end.
var otherZones = strings.Fields("UTC MSK MSD WIB WITA WEZ WESZ OEZ OESZ ACWST CHAST CHADT ANAST ChST HNE HAE HNEC HAEC ET CT MT PT")

// noZones are the words of logs that look like the abbreviation of a zone.
var noZones = strings.Fields("GET PUT POST CRIT INIT EXIT TEST OUT NOT SET HOST PORT BOOT WAIT NET ROOT SENT LIST MQTT REST JWT CERT CHAT")

// areas begin the names of zones, as in Europe/Berlin.
var areas = strings.Fields("Africa America Antarctica Arctic Asia Atlantic Australia Canada Etc Europe Indian Pacific US")

// spelledZone is the name of one as Windows and Java write it in full.
var spelledZone = regexp.MustCompile(`^([A-Z][a-z.]* ){1,3}(Standard|Daylight|Summer) Time\b`)

// zone takes an offset or the name of a zone, which may stand in brackets.
func (s *speller) zone(t *stamp) {
	end := s.at
	if s.bracketedZone(t) {
		return
	}
	s.at = end
	if !s.plainZone(t, s.gap()) {
		s.at = end
	}
}

// bracketedZone takes one such as (UTC+01:00) or [+0200], also behind the bracket that ends the time.
func (s *speller) bracketedZone(t *stamp) bool {
	s.take("]")
	if s.blanks(); !s.take("([") {
		return false
	}
	from, inner := s.at, *t
	if !s.plainZone(&inner, true) || !s.take(")]") {
		return false
	}
	if s.at-from == len("+01]") && s.text[from] < 'A' { // it may be any difference
		inner.zoned, inner.offset, inner.unclear = false, 0, s.text[from:s.at-1]
	}
	*t = inner
	return true
}

// plainZone reports whether it took a zone. detached tells that a blank or a bracket stands before it.
func (s *speller) plainZone(t *stamp, detached bool) bool {
	from := s.at
	name := s.word()
	hours, known := zoneHours[string(name)]
	switch {
	case len(name) == 0:
		if !s.offset(t, false) {
			return false
		}
		t.spanned = t.coarse && t.offset < 0 && s.text[s.at-len(":00")] == ':'
		// A blank and two digits may be a number of the message. PostgreSQL writes its process behind such an offset.
		if rest := s.text[s.at:]; detached && s.at-from == len("+01") && len(rest) > 0 && !bytes.HasPrefix(rest, []byte(" [")) && rest[0] != ']' {
			t.zoned, t.offset, t.unclear = false, 0, s.text[from:s.at]
		} else if end := s.at; !s.blanks() || !looksLikeZone(s.word()) {
			s.at = end
		}
	case slices.Contains(areas, string(name)) && s.take("/"):
		for len(s.word()) > 0 && s.take("/_-") {
		}
		if string(name) == "Etc" {
			s.take("+")
			s.number(2)
		}
		if t.place = placeOf(s.text[from:s.at]); t.place == nil {
			t.unclear = s.text[from:s.at]
		}
	case len(name) == 1 && name[0]|0x20 == 'z' && (!detached || s.at == len(s.text)):
		t.zoned = true
	case !known && name[0] <= 'Z' && s.hasSoon(" Time") && spelledZone.Match(s.text[from:]):
		t.unclear = spelledZone.Find(s.text[from:])
		s.at = from + len(t.unclear)
	case !known && !looksLikeZone(name), detached && s.isHost(t, name):
		return false
	case known && hours == 0:
		return s.fromUTC(t, from, detached)
	case detached && s.inName():
		if known && t.year > 0 { // PostgreSQL may write its session there. Without a year it is the host of syslog.
			t.unclear = name
		}
		return false
	case known:
		t.zoned, t.offset, t.abbreviation = true, int(hours*3600), name
	default:
		t.unclear, t.abbreviation = name, name
	}
	return true
}

// fromUTC takes the offset that may follow UTC or GMT, which begins at an index.
func (s *speller) fromUTC(t *stamp, from int, detached bool) bool {
	end, shifted := s.at, *t
	apart := s.blanks()
	certain := !apart || s.hasLongOffset()
	if s.offset(&shifted, true) {
		if certain && !s.inName() {
			*t = shifted
			return true
		}
		// UTC +2 and UTC+5.5 may be offsets. UTC-5f3e is the session that PostgreSQL writes.
		if !s.inName() || s.take(".") {
			s.number(2)
			t.unclear = s.text[from:s.at]
			return true
		}
	}
	s.at = end
	t.zoned = !detached || !s.inName() || t.year > 0 && s.text[end] == '-'
	return t.zoned
}

// hasSoon spares most lines a regular expression.
func (s *speller) hasSoon(text string) bool {
	return bytes.Contains(s.text[s.at:min(s.at+longestInstant, len(s.text))], []byte(text))
}

func looksLikeZone(name []byte) bool {
	usual := len(name) >= 3 && len(name) <= 4 && name[len(name)-1] == 'T' && !slices.ContainsFunc(name, func(b byte) bool { return b > 'Z' })
	return usual && !slices.Contains(noZones, string(name)) || len(name) > 1 && name[0] <= 'Z' && slices.Contains(otherZones, string(name))
}

// hasLongOffset reports whether an offset with minutes follows.
func (s *speller) hasLongOffset() bool {
	ahead := *s
	return ahead.offset(new(stamp), true) && ahead.at-s.at >= len("+0100")
}

const minusSign = "\u2212"

// offset takes +hh, +hhmm or +hh:mm; behind a name also +h.
func (s *speller) offset(t *stamp, named bool) bool {
	if bytes.HasPrefix(s.text[s.at:], []byte(minusSign)) {
		s.at += len(minusSign)
	} else if !s.take("+-") {
		return false
	}
	west := s.text[s.at-1] != '+'
	hours, digits := s.number(5)
	minutes := 0
	if end := s.at; digits == 4 {
		hours, minutes = hours/100, hours%100
	} else if !s.take(":") || !s.exactly(2, &minutes) {
		s.at, minutes = end, 0
	}
	if digits != 2 && digits != 4 && (digits != 1 || !named) || hours > 14 || minutes > 59 {
		return false
	}
	if t.zoned, t.offset = true, hours*3600+minutes*60; west {
		t.offset = -t.offset
	}
	return true
}
