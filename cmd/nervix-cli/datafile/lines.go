package datafile

import (
	"bytes"
	"slices"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	textcodec "nervix/runtime/codec/text"
	"nervix/runtime/text/instant"
)

const lineColumn = "line"

// TakesLines reports whether fields have one for the only column of the format Text.
func TakesLines(fields []revision.WireField) bool {
	return slices.ContainsFunc(fields, func(field revision.WireField) bool { return field.Name == lineColumn })
}

// plainLines is the table whose rows are the lines of a text. If the text is a log, each line also has a time: its
// own, or that of the line before, as those of a stack trace do.
type plainLines struct {
	in *Input
	// returns tells that a carriage return alone ends a line. In other texts it is a progress bar's.
	returns bool
	// dated tells that lines have instants, and inner that those do not begin them.
	dated, inner bool
	// unread tells that nothing reads the time.
	unread bool
	// suffix is what was read behind the digits of the instant that was found last, and rest what was not.
	suffix, rest []byte
	habit        habit
	// doubted tells that a notice has named a time that is not read.
	doubted bool
	time    []byte
	// year and month are those of the last date that has no year.
	year, month int
	// undated is the text of the instant that was found last, if the pattern has no year.
	undated []byte
}

// linesTable looks at the first lines for the place of their instants.
func (in *Input) linesTable() *textTable {
	p := &plainLines{in: in, returns: endsLinesByReturn(in.Text), year: in.options.Times.Year}
	lines, leading, inner := 0, 0, 0
	for text := in.Text; len(text) > 0 && lines < file.SniffedLines; {
		line, size := p.line(text, true)
		if text, line = text[size:], bytes.TrimSpace(line); len(line) == 0 {
			continue
		}
		if _, is := p.find(line, false); is {
			p.dated, leading = p.dated || lines == 0, leading+1
		} else if _, is := p.find(line, true); is {
			inner++
		}
		lines++
	}
	if p.dated = p.dated || 2*leading >= max(lines, 1); !p.dated && 2*inner > lines {
		p.dated, p.inner = true, true
	}
	columns := []Column{{Name: lineColumn, Type: text}}
	if p.dated {
		columns = append(columns, Column{Name: "time", Type: datetime, Instants: true})
	}
	return fixedTable(p, columns)
}

func (p *plainLines) line(text []byte, ended bool) (line []byte, size int) {
	if p.returns {
		return file.FirstLine(text, ended)
	}
	if size = bytes.IndexByte(text, '\n') + 1; size == 0 && ended {
		size = len(text)
	}
	return bytes.TrimRight(text[:size], "\r\n"), size
}

func (p *plainLines) scan(text []byte, ended bool, to []cell) ([]cell, int, error) {
	line, size := p.line(text, ended)
	if len(bytes.TrimSpace(line)) == 0 {
		return to, size, nil
	}
	if to = append(to, cell{Text: line}); !p.dated {
		return to, size, nil
	}
	if p.time == nil {
		line = bytes.TrimSpace(line)
	}
	if !p.unread {
		if found, is := p.find(line, p.inner); is {
			p.date(&found)
		} else if p.time != nil && !p.doubted {
			p.doubt(line)
		}
	}
	return append(to, cell{Text: p.time}), size, nil
}

// finding is an instant in a line.
type finding struct {
	stamp
	// before is the text in front of it.
	before []byte
}

// leapYear has every date.
const leapYear = 2024

const (
	// instantWithin bounds the place at which the instant of a line begins, and longestInstant its size.
	instantWithin  = 100
	longestInstant = 48
)

// find returns the instant that begins a line, or the first one that begins a word of it.
func (p *plainLines) find(line []byte, inner bool) (finding, bool) {
	for at := range min(len(line), instantWithin) {
		switch {
		case !inner && (at > 1 || at == 1 && line[0] != '['):
			return finding{}, false
		case at > 0 && bytes.IndexByte([]byte(" \t[=\">|("), line[at-1]) < 0:
			continue
		}
		if found, is := p.read(line[at:]); is && (found.year > 0 || at <= 1 || line[0] == '<') {
			return finding{found, line[:at]}, true
		}
	}
	return finding{}, false
}

// read returns the instant that a text begins with.
func (p *plainLines) read(text []byte) (stamp, bool) {
	times := &p.in.options.Times
	if times.Pattern == nil {
		s := speller{text: text}
		found, is := s.stamp()
		if p.suffix, p.rest = nil, nil; is && found.timed {
			p.suffix, p.rest = text[found.digitsEnd:s.at], text[s.at:]
		}
		return found, is && found.timed
	}
	for end := min(len(text), longestInstant); end > 0; end-- {
		if end < len(text) && text[end]-'0' <= 9 {
			continue
		}
		if at, is := times.patternedIn(text[:end], leapYear); is {
			if !times.Pattern.HasYear() {
				at, _ = times.Pattern.ParseIn(text[:end], instant.Zone{}, leapYear)
				p.undated = text[:end]
			}
			t := time.Unix(0, at).UTC()
			return stamp{
				year: t.Year(), month: int(t.Month()), day: t.Day(),
				seconds: t.Hour()*3600 + t.Minute()*60 + t.Second(), nanoseconds: t.Nanosecond(), zoned: true,
			}, true
		}
	}
	return stamp{}, false
}

// date makes an instant the time of this line and the next ones.
func (p *plainLines) date(found *finding) {
	times := &p.in.options.Times
	if found.unclear != nil && times.Zone == nil && len(p.in.told) < mostNotices {
		p.in.notice(signUnclearZoneInLog, found.unclear)
	}
	p.doubtSuffix(&found.stamp)
	keyed := bytes.TrimRight(found.before, `"`)
	if p.inner && p.time == nil && !bytes.HasSuffix(keyed, []byte("time=")) && !bytes.HasSuffix(keyed, []byte("ts=")) {
		p.in.notice(signInnerInstant)
	}
	if found.year == 0 || p.undated != nil {
		p.giveYear(&found.stamp)
	}
	at, is := times.of(&found.stamp)
	if p.undated != nil {
		at, is = times.patternedIn(p.undated, found.year)
	}
	if is {
		p.time = instant.Append(p.time[:0], at)
	} else {
		p.time = append(p.time[:0], textcodec.NoNumber...)
	}
}

// mostNotices bounds those that the words of a log can cause.
const mostNotices = 8

// giveYear dates a stamp of syslog. The year moves on where the months begin anew.
func (p *plainLines) giveYear(t *stamp) {
	switch {
	case p.year == 0:
		tomorrow := time.Now().AddDate(0, 0, 1)
		for t.year = tomorrow.Year(); t.year > tomorrow.Year()-leapYearsApart; t.year-- {
			if local, exists := t.local(); exists && local <= tomorrow.Unix() {
				break
			}
		}
		p.year = t.year
		p.in.notice(signLogWithoutYear, p.year)
	case p.month-t.month > 6:
		p.year++
	case p.month > 0 && t.month-p.month > 10:
		p.year--
	}
	t.year, p.month = p.year, t.month
}

// endsLinesByReturn reports whether a text has carriage returns, and a line feed at most at its end.
func endsLinesByReturn(text []byte) bool {
	text = bytes.TrimRight(text, "\r\n")
	return bytes.IndexByte(text, '\n') < 0 && bytes.IndexByte(text, '\r') >= 0
}

// countLines counts line ends of any system.
func countLines(text []byte) int {
	if lines := bytes.Count(text, newline); lines > 0 {
		return lines
	}
	return bytes.Count(text, []byte("\r"))
}
