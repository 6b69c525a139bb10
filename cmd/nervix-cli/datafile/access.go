package datafile

import (
	"bytes"

	"nervix/generated/failure"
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
}

// accessLog scans the common and the combined log format. What stands behind the agent is left out.
type accessLog struct{ unescaped []byte }

var (
	space        = []byte(" ")
	errNoRequest = &failure.MalformedPayload{Format: "access log", Reason: `expected: host ident user [time] "request" status bytes`}
)

func (a *accessLog) scan(text []byte, ended bool, to []cell) ([]cell, int, error) {
	line, size := firstLine(text, ended)
	if len(bytes.TrimSpace(line)) == 0 {
		return to, size, nil
	}
	a.unescaped = a.unescaped[:0]
	front, rest, dated := bytes.Cut(line, []byte(`] "`))
	bracket := bytes.LastIndex(front, []byte(" ["))
	if !dated || bracket < 0 || bytes.Count(front[:bracket], space) < 2 {
		return to, size, errNoRequest
	}
	host, client, user := parties(front[:bracket])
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
	if rest, is := bytes.CutPrefix(rest, []byte(`"`)); is {
		referrer, rest = a.quoted(rest)
		if rest, is := bytes.CutPrefix(rest, []byte(` "`)); is {
			agent, _ = a.quoted(rest)
		}
	}
	for _, value := range [...][]byte{host, client, user, front[bracket+2:], method, path, protocol, status, sent, referrer, agent} {
		if string(value) == "-" {
			value = nil
		}
		to = append(to, cell{text: value})
	}
	return to, size, nil
}

// parties reads "client ident user", with or without a virtual host and its port in front.
func parties(text []byte) (host, client, user []byte) {
	host, rest, _ := bytes.Cut(text, space)
	second, rest, _ := bytes.Cut(rest, space)
	if user, virtual := bytes.CutPrefix(rest, []byte("- ")); virtual && string(second) != "-" {
		if name, port, has := bytes.Cut(host, []byte(":")); has && bytes.IndexByte(port, ':') < 0 {
			host = name
		}
		return bytes.TrimSuffix(host, []byte(",")), second, user
	}
	return host, host, rest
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
