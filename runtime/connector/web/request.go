package web

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/net/httprule"
)

// sameRequest reports whether two records may share a request.
func sameRequest(a, b *connector.Message) bool {
	return a.Attributes.Method == b.Attributes.Method && a.Attributes.Path == b.Attributes.Path && slices.Equal(a.Headers, b.Headers)
}

// request returns the request of a record without its body. An error is that of the record.
func (s *sink) request(message *connector.Message) (*http.Request, error) {
	method := message.Attributes.Method
	if fault := httprule.MethodFault(method, s.plan.MediaType != ""); fault != "" {
		return nil, &failure.InvalidRequest{Part: "method", Requirement: fault}
	}
	target, err := s.target(message.Attributes.Path)
	if err != nil {
		return nil, err
	}
	header, err := s.headerOf(message.Headers)
	if err != nil {
		return nil, err
	}
	return &http.Request{Method: method, URL: target, Header: header}, nil
}

// target returns the URL of a path with its query. No path leads to another host, or upwards.
func (s *sink) target(path string) (*url.URL, error) {
	if fault := httprule.PathFault(path); fault != "" {
		return nil, &failure.InvalidRequest{Part: "path", Requirement: fault}
	}
	target, err := url.ParseRequestURI(escape(path))
	if err != nil {
		return nil, &failure.InvalidRequest{Part: "path", Requirement: "must be that of a URL"}
	}
	// Proxies decode slashes before they resolve dots, so the decoded path is judged.
	for segment := range strings.SplitSeq(target.Path, "/") {
		if segment == "." || segment == ".." {
			return nil, &failure.InvalidRequest{Part: "path", Requirement: "must not have the segment '.' or '..'"}
		}
	}
	target.Scheme, target.Host = s.endpoint.Scheme, s.endpoint.Host
	return target, nil
}

// escape encodes the bytes that a path or a query cannot hold (RFC 3986, 3.3 and 3.4). What is encoded stays so.
func escape(text string) string {
	const digits = "0123456789ABCDEF"
	isDigit := func(at int) bool { return at < len(text) && strings.IndexByte(digits+"abcdef", text[at]) >= 0 }
	escaped := make([]byte, 0, len(text))
	for i := range len(text) {
		switch c := text[i]; {
		case c|0x20-'a' < 26, c-'0' < 10, strings.IndexByte("-._~!$&'()*+,;=:@/?", c) >= 0, c == '%' && isDigit(i+1) && isDigit(i+2):
			escaped = append(escaped, c)
		default:
			escaped = append(escaped, '%', digits[c>>4], digits[c&15])
		}
	}
	return string(escaped)
}

// headerOf returns the written headers, and those of the client whose names are not written.
func (s *sink) headerOf(written []connector.Header) (http.Header, error) {
	if len(written) == 0 {
		return s.header, nil
	}
	header, size := make(http.Header, len(written)+len(s.header)), 0
	for _, field := range written {
		if fault := httprule.NameFault(field.Name); fault != "" {
			return nil, &failure.InvalidHeader{Reason: "its name " + fault}
		}
		if fault := httprule.ValueFault(field.Value); fault != "" {
			return nil, &failure.InvalidHeader{Reason: "its value " + fault}
		}
		if size += len(field.Name) + len(field.Value); size > httprule.MaximumHeaderBytes {
			return nil, &failure.InvalidHeader{Reason: "all headers together must not have more than 32 KiB"}
		}
		header.Add(field.Name, field.Value)
	}
	for name, values := range s.header {
		if header[name] == nil {
			header[name] = values
		}
	}
	return header, nil
}

// framing is what stands before, between and behind the records of a body.
type framing struct{ before, between, behind string }

var (
	asLines = framing{between: "\n", behind: "\n"}
	asArray = framing{before: "[", between: ",", behind: "]"}
)

// size returns the bytes of a body whose records have a number of bytes together.
func (f framing) size(records, bytes int) int {
	return len(f.before) + bytes + (records-1)*len(f.between) + len(f.behind)
}

// join returns a body in memory of its own: the transport may still read it after an early answer.
func (f framing) join(messages []connector.Message) []byte {
	bytes := 0
	for i := range messages {
		bytes += len(messages[i].Payload)
	}
	body := append(make([]byte, 0, f.size(len(messages), bytes)), f.before...)
	for i := range messages {
		if i > 0 {
			body = append(body, f.between...)
		}
		body = append(body, messages[i].Payload...)
	}
	return append(body, f.behind...)
}
