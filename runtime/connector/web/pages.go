package web

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/codec/jaq"
	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// longestValue bounds a cursor, and what leads to a page.
const longestValue = 8 << 10

// pages makes the requests of FROM HTTP: one for each page of a poll.
type pages struct {
	*poller
	plan         *revision.HTTPSource
	method       string
	next, cursor jaq.Script

	// at is the page that is asked for next; nil between polls. again is when the next poll is due.
	at    *url.URL
	again time.Time
	seen  map[[sha256.Size]byte]bool // the pages of this poll
	// found is the latest cursor of this poll, and reached that of the last whole one.
	found, reached string
	loaded         bool
}

func newPages(p *poller, plan *revision.HTTPSource, method string) *pages {
	g := &pages{poller: p, plan: plan, method: method, loaded: plan.Cursor == nil || p.config.Offsets == nil}
	if plan.Page != nil {
		g.next = jaq.NewScript(plan.Page.Program)
	}
	if plan.Cursor != nil {
		g.cursor, p.trail = jaq.NewScript(plan.Cursor.Program), newTrail(&p.config, g.scope(), &g.reached)
	}
	return g
}

// scope tells which cursor was saved. That of another request would skip records. The request may hold a secret, so it is hashed.
func (g *pages) scope() string {
	request := sha256.Sum256([]byte(origin(g.endpoint) + g.endpoint.RequestURI() + " " + g.body))
	return fmt.Sprintf("%s %s %x", g.config.Client.Name, g.plan.Cursor.Parameter, request[:8])
}

// turn asks for one page. After a failure that may pass it asks for the same again, and after another the poll begins anew.
func (g *pages) turn(ctx context.Context) (polled, time.Time, error) {
	if now := time.Now(); g.at == nil || g.again.Before(now) {
		g.again = now.Add(time.Duration(g.plan.Every))
	}
	if g.at == nil {
		if err := g.begin(ctx); err != nil {
			return polled{}, g.again, err
		}
	}
	answer, body, err := g.get(ctx, g.method, g.at, g.body)
	if err != nil {
		if len(g.seen) == 0 || answer != nil && answer.StatusCode < 500 && answer.StatusCode != http.StatusRequestTimeout && answer.StatusCode != http.StatusTooManyRequests {
			g.at = nil
		}
		return polled{}, g.again, err
	}
	if g.at, err = g.behind(ctx, answer, body); err != nil {
		return polled{}, g.again, err
	}
	if g.at != nil {
		return g.records(answer, body), time.Time{}, nil
	}
	g.reached, g.seen = g.found, nil
	return g.records(answer, body), g.again, nil
}

func (g *pages) begin(ctx context.Context) error {
	if !g.loaded {
		stored, err := g.config.Offsets.Load(ctx)
		if err != nil {
			return err
		}
		if g.loaded = true; stored != nil && stored.Topic == g.scope() {
			g.reached = stored.Cursor
		} else if stored != nil && stored.Cursor != "" {
			g.config.Notices.Warn("cursor", "the stored cursor belongs to another request, so the polls have begun anew")
		}
	}
	if g.at, g.found, g.seen = g.endpoint, g.reached, map[[sha256.Size]byte]bool{}; g.reached != "" {
		g.at = withParameter(g.endpoint, g.plan.Cursor.Parameter, g.reached)
	}
	return nil
}

// behind notes the cursor of a page, and returns the page that follows; nil behind the last.
func (g *pages) behind(ctx context.Context, answer *http.Response, body []byte) (next *url.URL, err error) {
	page, cursor := g.plan.Page, g.plan.Cursor
	var document any
	if cursor != nil || page != nil && page.Program != "" {
		if body = charset.UTF8(body); len(bytes.TrimSpace(body)) > 0 {
			if document, err = jaq.Documents(revision.DocumentFormatJson).Read(body); err != nil {
				return nil, fmt.Errorf("NEXT PAGE and CURSOR need an answer that is one JSON value: %w", err)
			}
		}
	}
	if cursor != nil {
		value, err := g.value(ctx, "CURSOR", g.cursor, document)
		if err != nil {
			return nil, err
		}
		if value != "" {
			g.found = value
		}
	}
	if page == nil {
		return nil, nil
	}
	value := nextLink(answer.Header)
	if page.Program != "" {
		value, err = g.value(ctx, "NEXT PAGE", g.next, document)
	}
	if err != nil || value == "" {
		return nil, err
	}
	if page.Parameter != "" {
		next = withParameter(g.at, page.Parameter, value)
	} else if next, err = g.at.Parse(value); err != nil || origin(next) != origin(g.endpoint) {
		return nil, errors.New("the next page is no URL with the scheme, host and port of the endpoint; another server does not get the credentials")
	}
	next.User, next.Fragment, next.RawQuery = nil, "", escape(next.RawQuery)
	// Some servers end by naming the last page again.
	if g.seen[sha256.Sum256([]byte(g.at.RequestURI()))] = true; g.seen[sha256.Sum256([]byte(next.RequestURI()))] {
		return nil, nil
	}
	return next, nil
}

// value runs a program on a page. It is empty for an empty page, and where the program gives null, false or nothing.
func (g *pages) value(ctx context.Context, clause string, script jaq.Script, document any) (string, error) {
	if document == nil {
		return "", nil
	}
	query := map[string]any{}
	for name, values := range g.at.Query() {
		query[name] = values[0]
	}
	value, err := script.First(&budget.Work{Done: ctx.Done()}, document, query)
	text, isText := value.(string)
	switch {
	case err != nil:
		return "", fmt.Errorf("%s: %w", clause, err)
	case value == nil || value == false:
		return "", nil
	case !isText:
		written, err := jaq.Documents(revision.DocumentFormatJson).Append(nil, value)
		if text = string(written); err != nil || !strings.ContainsAny(text[:1], "-0123456789") {
			return "", errors.New(clause + " gives neither a string nor a number")
		}
	}
	if len(text) > longestValue {
		return "", errors.New(clause + " gives more than 8 KiB")
	}
	return text, nil
}

// withParameter returns a URL in which a parameter has a value. The others stay as they are written.
func withParameter(from *url.URL, name, value string) *url.URL {
	pairs := slices.DeleteFunc(strings.Split(from.RawQuery, "&"), func(pair string) bool {
		written, _, _ := strings.Cut(pair, "=")
		plain, _ := url.QueryUnescape(written)
		return pair == "" || plain == name
	})
	changed := *from
	changed.RawQuery = strings.Join(append(pairs, url.QueryEscape(name)+"="+url.QueryEscape(value)), "&")
	return &changed
}

// A link is a target in angle brackets and parameters, of which rel lists its relations (RFC 8288, 3).
var (
	linkValue     = regexp.MustCompile(`<([^>]*)>((?:"(?:\\.|[^"\\])*"|[^,"])*)`)
	linkParameter = regexp.MustCompile(`;\s*([\w*-]+)\s*=\s*("(?:\\.|[^"\\])*"|[^;\s]*)`)
)

// nextLink returns the target of the relation next; empty without one.
func nextLink(header http.Header) string {
	for _, link := range linkValue.FindAllStringSubmatch(strings.Join(header.Values("Link"), ","), -1) {
		for _, parameter := range linkParameter.FindAllStringSubmatch(strings.ToLower(link[2]), -1) {
			if parameter[1] == "rel" && slices.Contains(strings.Fields(strings.Trim(parameter[2], `"`)), "next") {
				return link[1]
			}
		}
	}
	return ""
}

// records prepares an answer for its records to be handed out.
func (g *pages) records(answer *http.Response, body []byte) polled {
	got := polled{body: body}
	if g.config.Framing >= connector.FramingValues {
		got.body, got.split = charset.UTF8(body), &connector.Splitter{Elements: g.config.Framing == connector.FramingObjects}
	}
	if g.config.Headers {
		got.headers = fieldsOf(answer.Header)
	}
	return got
}
