package datafile

import (
	"bytes"
	"net/netip"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"nervix/generated/failure"
	"nervix/runtime/codec/file"
	textcodec "nervix/runtime/codec/text"
)

// accessColumns are those of an access log. host is the virtual host where a line begins with one, and the client otherwise.
var accessColumns = []Column{
	{Name: "host", Type: text},
	{Name: "client", Type: text},
	{Name: "user", Type: text},
	{Name: "time", Type: datetime, Instants: true},
	{Name: "method", Type: text},
	{Name: "path", Type: text},
	{Name: "protocol", Type: text},
	{Name: "status", Type: integer},
	{Name: "bytes", Type: integer},
	{Name: "referrer", Type: text},
	{Name: "agent", Type: text},
	{Name: "rest", Type: text},
	{Name: "prefix", Type: text},
}

// usualColumns counts those that every access log has. The others hold what stands behind the agent and before the client.
const usualColumns = 11

// accessLog scans the common and the combined log format.
type accessLog struct{ unescaped []byte }

// accessTable returns the table of a log. An inference gets the further columns only if the first lines have them.
func (in *Input) accessTable() *textTable {
	table := fixedTable(new(accessLog), accessColumns)
	table.rare = map[string]bool{}
	for _, column := range accessColumns[usualColumns:] {
		table.rare[column.Name] = true
	}
	var cells []cell
	for at, size := 0, 1; size > 0 && at < file.PieceBytes; at += size {
		cells, size, _ = table.scan(in.Text[at:], in.Ended, cells[:0])
		for i := usualColumns; i < len(cells); i++ {
			if len(cells[i].Text) > 0 {
				delete(table.rare, table.names[i])
			}
		}
	}
	return table
}

var (
	space         = []byte(" ")
	errNoRequest  = &failure.MalformedPayload{Format: "access log", Reason: `expected: host ident user [time] "request" status bytes`}
	errTwoEntries = &failure.MalformedPayload{Format: "access log", Reason: "the line has two entries, as where one was cut off, or files are joined without a line end"}
	furtherEntry  = regexp.MustCompile(` \[\d\d/\w{3}/\d{4}:[^]]*\] "`)
)

func (a *accessLog) scan(text []byte, ended bool, to []cell) ([]cell, int, error) {
	line, size := file.FirstLine(text, ended)
	if len(bytes.TrimSpace(line)) == 0 {
		return to, size, nil
	}
	a.unescaped = a.unescaped[:0]
	front, rest, dated := bytes.Cut(line, []byte(`] "`))
	bracket := bytes.LastIndex(front, []byte(" ["))
	if !dated || bracket < 0 || bytes.Count(front[:bracket], space) < 2 {
		return to, size, errNoRequest
	}
	prefix, host, client, user := parties(front[:bracket])
	if client == nil {
		return to, size, errNoRequest
	}
	if isTorn(client, user, rest) {
		return to, size, errTwoEntries
	}
	request, rest := a.quoted(rest)
	method, target, _ := bytes.Cut(request, space)
	path, protocol := target, []byte(nil)
	if last := bytes.LastIndex(target, []byte(" HTTP/")); last >= 0 {
		path, protocol = target[:last], target[last+1:]
	} else if len(target) == 0 {
		method, path = nil, request // what a client sent instead of a request
	}
	status, rest, _ := bytes.Cut(bytes.TrimLeft(rest, " "), space)
	sent, rest, _ := bytes.Cut(rest, space)
	if len(status) != 3 || len(sent) == 0 {
		return to, size, errNoRequest
	}
	if string(sent) == "-" {
		sent = []byte("0") // that is what Apache means by it
	}
	var referrer, agent []byte
	if inner, is := bytes.CutPrefix(rest, []byte(`"`)); is {
		referrer, rest = a.quoted(inner)
		if inner, is := bytes.CutPrefix(rest, []byte(` "`)); is {
			agent, rest = a.quoted(inner)
		}
	}
	for _, value := range [...][]byte{host, client, user, front[bracket+2:], method, path, protocol, status, sent, referrer, agent, bytes.TrimSpace(rest), prefix} {
		if string(value) == "-" {
			value = nil
		}
		to = append(to, cell{Text: value})
	}
	return to, size, nil
}

// isTorn reports whether another entry begins within one: in the address of its client, before its request, or behind that.
func isTorn(client, user, rest []byte) bool {
	numeric := len(bytes.Trim(client, "0123456789.-")) == 0 && bytes.Count(client, []byte(".")) >= 3
	return numeric && (client[0] == '-' || len(client) > len("255.255.255.255") || bytes.Count(client, []byte(".")) > 3) ||
		bytes.Contains(user, noIdent) || bytes.Contains(rest, []byte(`] "`)) && furtherEntry.Match(rest)
}

// parties reads "client ident user", with or without a virtual host and its port in front. What else stands before them,
// such as "web-1  | " of Docker Compose, is the prefix. The client is nil where it cannot be told.
func parties(text []byte) (prefix, host, client, user []byte) {
	if name, rest, has := bytes.Cut(text, []byte("| ")); has && !bytes.Contains(name, noIdent) {
		prefix, text = bytes.TrimSpace(name), bytes.TrimSpace(rest)
	}
	front, user, anonymous := bytes.Cut(text, noIdent)
	if !anonymous {
		client, rest, _ := bytes.Cut(text, space)
		if _, user, _ = bytes.Cut(rest, space); bytes.Contains(user, space) && !isAddress(client) {
			return nil, nil, nil, nil
		}
		return prefix, client, client, user
	}
	last := bytes.LastIndexByte(front, ' ')
	front, client = bytes.TrimSpace(front[:max(last, 0)]), front[last+1:]
	if file, address, has := bytes.Cut(client, []byte(":")); has && !isAddress(client) && isAddress(address) {
		prefix, client = file, address // as grep names the file
	}
	switch {
	case len(client) == 0:
		return nil, nil, nil, nil
	case len(front) == 0:
		return prefix, client, client, user
	}
	if host = hostOf(front); host == nil {
		return bytes.TrimSpace(slices.Concat(prefix, space, front)), client, client, user
	}
	return prefix, host, client, user
}

// hostOf returns a name or an address without its port; nil for any other text.
func hostOf(text []byte) []byte {
	name, port, has := bytes.Cut(text, []byte(":"))
	if digits, rest := textcodec.LeadingDigits(port); has && (len(digits) == 0 || len(rest) > 0) {
		if last := bytes.LastIndexByte(text, ':'); isAddress(text) || isAddress(bytes.Trim(text[:last], "[]")) || isAddress(bytes.Trim(text, "[]")) {
			return text
		}
		return nil
	}
	foreign := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(".-_*", r)
	}
	if bytes.ContainsFunc(name, foreign) || anyDate.Match(text) {
		return nil
	}
	return name
}

// noIdent stands between the client and the user in all but a few logs.
var noIdent = []byte(" - ")

func isAddress(text []byte) bool {
	_, err := netip.ParseAddr(string(text))
	return err == nil
}

// quoted reads up to the closing quote. Servers escape quotes and backslashes; other escapes stay as they are written.
func (a *accessLog) quoted(text []byte) (value, rest []byte) {
	from := len(a.unescaped)
	for at := 0; at < len(text); at++ {
		if text[at] == '"' {
			return a.unescaped[from:], text[at+1:]
		}
		if text[at] == '\\' && at+1 < len(text) && (text[at+1] == '"' || text[at+1] == '\\') {
			at++
		}
		a.unescaped = append(a.unescaped, text[at])
	}
	return a.unescaped[from:], nil
}
