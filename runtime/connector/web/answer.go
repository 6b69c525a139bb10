package web

import (
	"context"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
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

// get makes a request, and makes it again if its token was refused. A refusal is a *connector.Postponed, and comes with its answer.
func (c *client) get(ctx context.Context, method string, target *url.URL, body string) (*http.Response, []byte, error) {
	for first := true; ; first = false {
		if err := c.logIn(ctx); err != nil {
			return nil, nil, err
		}
		request := &http.Request{Method: method, URL: target, Header: c.header, ContentLength: int64(len(body))}
		if body != "" {
			request.GetBody = func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(body)), nil }
		}
		if c.sign != nil {
			request = request.Clone(ctx)
			if err := c.sign(request, []byte(body)); err != nil {
				return nil, nil, err
			}
		}
		if answer, got, err := c.roundTrip(ctx, withBody(request), mostPayload); !c.expired(answer) || !first {
			return answer, got, err
		}
	}
}

// roundTrip makes one request, whose answer may have so many bytes.
func (c *client) roundTrip(ctx context.Context, request *http.Request, most int) (*http.Response, []byte, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	answer, err := c.transport.RoundTrip(request.WithContext(ctx))
	if err != nil {
		return nil, nil, c.overdue(ctx, err)
	}
	defer answer.Body.Close()
	if answer.StatusCode/100 != 2 {
		defer time.AfterFunc(bodyTimeout, cancel).Stop()
		body, _ := io.ReadAll(io.LimitReader(answer.Body, skippedBody)) // the status says enough
		delay, err := unwanted(answer)
		return answer, body, &connector.Postponed{Cause: err, For: delay}
	}
	switch body, err := io.ReadAll(io.LimitReader(answer.Body, int64(most)+1)); {
	case err != nil:
		return nil, nil, c.overdue(ctx, err)
	case len(body) > most:
		return nil, nil, &failure.PayloadTooLarge{Limit: uint64(most)}
	default:
		return answer, body, nil
	}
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
