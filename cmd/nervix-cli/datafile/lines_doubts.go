package datafile

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	textcodec "nervix/runtime/codec/text"
)

// timeOfDay has its seconds, or follows a date that begins the line.
var timeOfDay = regexp.MustCompile(`^\[?\d{1,4}[-/.]\d\d?[-/.]\d{1,4}[ T](\d\d?(?:[:.]\d\d){1,2})|(?:^|[^\d:])([0-2]?\d:[0-5]\d:[0-6]\d)(?:$|\D)`)

// doubt tells of a line that takes the time of the one before, although it may have its own.
func (p *plainLines) doubt(line []byte) {
	if line = line[:min(len(line), instantWithin)]; bytes.Count(line, []byte(":")) < 2 && line[0] != '[' && line[0]-'0' > 9 {
		return
	}
	if found := partOf(timeOfDay, line); found != nil {
		p.doubted = true
		p.in.notice(signUnreadTime, found)
	}
}

// doubtSuffix tells of all behind a time that could be a half of the day or a zone, unless it is read as one beyond doubt.
func (p *plainLines) doubtSuffix(t *stamp) {
	times := &p.in.options.Times
	if times.Pattern != nil || len(p.in.told) >= mostNotices {
		return
	}
	if read := p.habit.doubt(t, p.suffix, p.rest); read != "" && !p.habit.told {
		p.habit.told = true
		p.in.notice(signDoubtfulSuffix, read)
	}
	if unread := unreadSuffix(t, p.rest, times.Zone != nil); unread != nil {
		p.in.notice(signUnreadSuffix, unread)
	}
}

// habit is what a log has had behind its times. PM or -1000 can end a time or begin a message, and one line cannot show which.
type habit struct {
	// bare tells that some time had nothing behind it, and morning that one had AM.
	bare, morning bool
	// moving is the first suffix that stood apart from its time and may have changed it, and offset is that of this time.
	moving string
	offset int
	told   bool
}

// doubt returns a suffix that was read although the message may own it; empty if there is none. A log writes all its
// times alike, and parts them from what follows.
func (h *habit) doubt(t *stamp, suffix, rest []byte) string {
	read := bytes.TrimSpace(suffix)
	apart, signed := len(read) < len(suffix), t.zoned && t.abbreviation == nil && bytes.ContainsAny(read, "+-"+minusSign)
	if apart && h.moving == "" && t.unclear == nil && (t.halved || signed || t.abbreviation != nil || t.place != nil) {
		h.moving, h.offset = string(read), t.offset
	}
	h.bare = h.bare || !t.halved && !t.zoned && t.place == nil && t.unclear == nil
	h.morning = h.morning || t.halved && t.seconds < noon
	switch {
	case h.bare && h.moving != "":
		return h.moving
	case signed && (t.offset%(15*60) != 0 || read[len(read)-1]-'0' <= 9 && runsOn(rest)),
		signed && apart && len(read) == len("-1000") && max(t.offset-h.offset, h.offset-t.offset) > 3600, // more than summer time does
		t.halved && apart && !h.morning && len(read) == len("PM") && bytes.HasPrefix(rest, []byte(":")):  // as the kernel tags its power management
		return string(read)
	}
	return ""
}

const noon = 12 * 3600

// runsOn reports whether digits go on as a word or a number, as in -1000ms and -1000.50.
func runsOn(rest []byte) bool {
	return len(rest) > 0 && (rest[0]|0x20-'a' < 26 || rest[0] == '%' || len(rest) > 1 && rest[0] == '.' && rest[1]-'0' <= 9)
}

// Capitals count up to the next sign. Small letters must be all of a word, or they are rather a host or a key, as in pm-db and pm=4.
var (
	halfLike   = regexp.MustCompile(`^(?:([AP]M)(?:$|[^\pL\d])|((?i:[ap]\.?m|nachm|vorm|μ\.?μ|π\.?μ)\.?|[上下]午|午[前後]|오[전후]|[مص]|Ö[ÖS])(?:$|:))`)
	offsetLike = regexp.MustCompile(`^((?i:utc|gmt)?[-+−–](?:0?\d|1[0-4])(?:(?::\d\d){1,2}|00|30|45|\.5|\.75)?)(?:\.?$|[-:/_](?:$|\D))`)
)

// unreadSuffix returns the first word of the rest of a line if it could change the time; else nil. A fraction or a key of
// a zone may stand before it. placed tells that a flag names the zone.
func unreadSuffix(t *stamp, rest []byte, placed bool) []byte {
	if t.coarse && !t.halved && !t.zoned && len(rest) > 1 && (rest[0] == ':' || rest[0] == '.') {
		if seconds, _ := textcodec.LeadingDigits(rest[1:]); len(seconds) > 0 { // as in 10:00:5 and 10:00.05
			return rest[:1+len(seconds)]
		}
	}
	attached := len(rest) > 0 && rest[0]|0x20 == 'p'
	word, rest := firstWord(rest)
	if digits, other := textcodec.LeadingDigits(word); len(other) == 0 && len(digits)%3 == 0 || slices.Contains(zoneKeys, string(word)) {
		word, rest = firstWord(rest)
	}
	var found []byte
	if !t.halved && t.seconds < noon+3600 && mayBegin(word, "aApPnNvV") {
		if found = partOf(halfLike, word); attached && len(word) == 1 {
			found = word
		}
	}
	open := !placed && !t.zoned && t.place == nil && t.unclear == nil
	if found == nil && (open || t.zoned && t.abbreviation != nil) && mayBegin(word, "+-uUgG") {
		found = partOf(offsetLike, word)
		if other := (stamp{}); (&speller{text: found}).offset(&other, true) && other.offset == t.offset {
			return nil
		}
	}
	if found == nil && open {
		found = nameOfZone(word)
	}
	if found != nil && (len(found) < len(word) || word[0] >= 'a') && t.year == 0 && syslogTag.Match(rest) { // a host such as EST-DB01
		return nil
	}
	return found
}

// mayBegin spares most words a regular expression.
func mayBegin(word []byte, letters string) bool {
	return len(word) > 0 && (word[0] >= utf8.RuneSelf || strings.IndexByte(letters, word[0]) >= 0)
}

// nameOfZone returns that of another than UTC if a word begins with it; else nil.
func nameOfZone(word []byte) []byte {
	s := speller{text: word}
	name := s.word()
	if s.take("/") && slices.ContainsFunc(areas, func(area string) bool { return strings.EqualFold(area, string(name)) }) {
		if len(s.word()) > 0 && !s.take("-") {
			return word[:s.at]
		}
		return nil
	}
	if len(name) == 0 || len(name) > len("ACWST") {
		return nil
	}
	capitals := bytes.ToUpper(name)
	rest := word[len(name):]
	whole := len(rest) == 0 || rest[0] == ':' || string(rest) == "."
	if next, _ := utf8.DecodeRune(rest); !whole && (!bytes.Equal(name, capitals) || unicode.IsLetter(next) || unicode.IsDigit(next) && !bytes.HasSuffix(rest, []byte("DT"))) {
		return nil // but EST5EDT is one
	}
	if hours, known := zoneHours[string(capitals)]; hours != 0 || !known && looksLikeZone(name) {
		return name
	}
	return nil
}

var zoneKeys = strings.Fields("tz= TZ= zone= timezone= TZ: tz:")

// firstWord passes the marks with which logs part their fields. A key keeps its sign.
func firstWord(text []byte) (word, rest []byte) {
	parts := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;|[](){}<>"'`, r) }
	for len(text) > 0 {
		r, size := utf8.DecodeRune(text)
		if dash := r == '-' && (len(text) == 1 || text[1]-'0' > 9); !dash && !parts(r) && !strings.ContainsRune(":._/@", r) {
			break
		}
		text = text[size:]
	}
	for end, r := range string(text[:min(len(text), longestInstant)]) {
		if parts(r) {
			return text[:end], text[end:]
		} else if r == '=' && slices.Contains(zoneKeys, string(text[:end+1])) {
			return text[:end+1], text[end+1:]
		}
	}
	return text[:min(len(text), longestInstant)], nil
}

// partOf returns the group of a form that matches a word; nil if none does.
func partOf(form *regexp.Regexp, word []byte) []byte {
	for _, group := range slices.Backward(form.FindSubmatch(word)) {
		if group != nil {
			return group
		}
	}
	return nil
}
