package datafile

import (
	"bytes"
	"regexp"
	"unicode"
)

var timeOfDay = regexp.MustCompile(`(?:^|[^\d:])([0-2]?\d:[0-5]\d:[0-5]\d)(?:$|\D)`)

// doubt tells of a line that takes the time of the one before, although it may have its own.
func (p *plainLines) doubt(line []byte) {
	if line = line[:min(len(line), instantWithin)]; bytes.Count(line, []byte(":")) < 2 {
		return
	}
	if found := timeOfDay.FindSubmatch(line); found != nil {
		p.doubted = true
		p.in.notice("the line with '%s' has no instant in a known spelling and place, so it takes the time of the line before, as all such lines do; --time-format names a spelling", found[1])
	}
}

var (
	unreadOffset = regexp.MustCompile(`^[\s,;|]{0,3}([+-][01]?\d:[0-5]\d|[+-][01]\d[034][05])\b`)
	unreadHalf   = regexp.MustCompile(`^\s?(nachm\.|μ\.?μ\.?|下午|午後|오후)`)
)

// doubtSuffix gives a notice when the text behind a time may be misread. PM or -1000 can end the time or begin the message,
// and one line cannot show which. A log writes all its times alike, so a suffix that only some lines have is doubtful.
func (p *plainLines) doubtSuffix(found *finding) {
	if p.in.options.Times.Pattern != nil || len(p.in.told) >= mostNotices {
		return
	}
	mixed, read := p.bare && p.moving != "", bytes.TrimSpace(p.suffix)
	switch {
	case len(read) == 0:
		p.bare = true
	case p.moving == "" && len(read) < len(p.suffix) && found.unclear == nil && moves(read):
		p.moving = string(read)
	}
	if !mixed && p.bare && p.moving != "" {
		p.in.notice("'%s' is read as a part of the time before it, although other times have nothing behind them; if it begins a message, --time-format names the spelling", p.moving)
	}
	if found.zoned || found.unclear != nil || !bytes.ContainsFunc(p.rest[:min(len(p.rest), 4)], func(r rune) bool { return r == '+' || r == '-' || r == 'n' || r > unicode.MaxASCII }) {
		return
	}
	for _, unread := range [...]*regexp.Regexp{unreadOffset, unreadHalf} {
		if part := unread.FindSubmatch(p.rest); part != nil {
			p.in.notice("'%s' behind the time is not read as a part of it; --zone names a zone, and --time-format a spelling", part[1])
		}
	}
}

// moves reports whether a suffix is more than the year of syslog and the name of UTC.
func moves(suffix []byte) bool {
	if suffix[0]-'0' <= 9 {
		return false
	}
	return string(suffix) != "UTC" && string(suffix) != "GMT"
}
