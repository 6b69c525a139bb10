package web

import (
	"context"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// record is one payload of an answer.
type record struct {
	payload []byte
	headers []connector.Header
}

// polled is an answer whose records are being handed out. The zero value has none.
type polled struct {
	body    []byte
	headers []connector.Header
	split   *connector.Splitter // nil when the body is one record
}

// next cuts JSON into records as an endpoint does. It is false behind the last one.
func (a *polled) next() (record, bool) {
	r := record{a.body, a.headers}
	if a.split != nil {
		if r.payload, _ = a.split.Next(a.body, true); r.payload != nil {
			r.payload = slices.Clone(r.payload) // a hold may keep one record of a large body
			return r, true
		}
		if a.split.InArray() {
			r.payload = []byte("[") // the codec reports that the array has no end
		}
	}
	*a = polled{}
	return r, len(r.payload) > 0
}

// fetch makes one request. An error is a *connector.Postponed if the server has refused.
func (p *poller) fetch() (polled, error) {
	ctx, cancel := context.WithTimeout(p.running, p.timeout)
	defer cancel()
	answer, err := p.transport.RoundTrip((&http.Request{Method: p.method, URL: p.endpoint, Header: p.header}).WithContext(ctx))
	if err != nil {
		return polled{}, p.overdue(ctx, err)
	}
	defer answer.Body.Close()
	if answer.StatusCode/100 != 2 {
		delay, err := unwanted(answer)
		return polled{}, &connector.Postponed{Cause: err, For: delay}
	}
	var got polled
	switch got.body, err = io.ReadAll(io.LimitReader(answer.Body, mostPayload+1)); {
	case err != nil:
		return polled{}, p.overdue(ctx, err)
	case len(got.body) > mostPayload:
		return polled{}, &failure.PayloadTooLarge{Limit: mostPayload}
	case p.config.Framing >= connector.FramingValues:
		got.body, got.split = charset.UTF8(got.body), &connector.Splitter{Elements: p.config.Framing == connector.FramingObjects}
	}
	if p.config.Headers {
		got.headers = fieldsOf(answer.Header)
	}
	return got, nil
}

// fieldsOf returns headers with lower-case names.
func fieldsOf(from http.Header) (list []connector.Header) {
	for _, name := range slices.Sorted(maps.Keys(from)) {
		for _, value := range from[name] {
			list = header.Text(list, strings.ToLower(name), value)
		}
	}
	return list
}
