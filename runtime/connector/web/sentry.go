package web

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

const (
	// largestEvent is what Sentry takes.
	largestEvent = 1_000_000
	// usualLimit is the wait after a 429 that names none.
	usualLimit = time.Minute
)

// sentry sends one event in each request, in order.
type sentry struct {
	*link
	emitter string
	// unsettled is the payload that is to be repeated, and envelope what was sent for it. Sentry knows a repetition by its id.
	unsettled, envelope []byte
	// limited is the time until which Sentry would drop events.
	limited time.Time
}

// OpenSentry opens the sink of TO SENTRY.
func OpenSentry(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	if _, is := config.Sink.(*revision.SentrySink); !is {
		return nil, &failure.Internal{Detail: "a Sentry sink has another plan"}
	}
	c, err := sentryClient(config.Client)
	if err != nil {
		return nil, err
	}
	s := &sentry{link: newLink(c), emitter: config.Emitter}
	s.notices = config.Notices
	return s, nil
}

// CheckSentry implements connector.Check.
func CheckSentry(declared *revision.Client, _ bool) error {
	_, err := sentryClient(declared)
	return err
}

// sentryClient turns https://KEY@host/prefix/42 into the address of envelopes and the header of the login.
func sentryClient(declared *revision.Client) (*client, error) {
	var given clientconfig.Sentry
	var request clientconfig.RequestGroup // a proxy in front of Sentry may need its headers
	settings := connector.SettingsOf(declared)
	err := cmp.Or(settings.Read(&given), settings.Read(&request))
	if err != nil {
		return nil, err
	}
	c, err := newClient(settings, remote.HTTP("dsn"), given.DSN, &request, given.Timeout)
	if err != nil {
		return nil, err
	}
	dsn, _ := url.Parse(given.DSN) // newClient has read it
	prefix, project := path.Split(strings.TrimRight(dsn.Path, "/"))
	if key := dsn.User.Username(); key == "" || key != url.PathEscape(key) || project == "" {
		return nil, c.settings.Invalid("dsn", "is no DSN such as https://key@host/42")
	}
	c.endpoint = &url.URL{Scheme: dsn.Scheme, Host: dsn.Host, Path: prefix + "api/" + project + "/envelope/"}
	c.header.Del("Authorization")
	c.header.Set("X-Sentry-Auth", "Sentry sentry_version=7, sentry_client=nervix, sentry_key="+dsn.User.Username())
	c.header.Set("Content-Type", "application/x-sentry-envelope")
	return c, nil
}

// Publish stops at the first event that is to be repeated, so that no later one overtakes it.
func (s *sentry) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	for i := range messages {
		if outcomes[i] = s.send(ctx, messages[i].Payload); outcomes[i] != nil && !connector.IsRecordError(outcomes[i]) {
			connector.Fill(outcomes[i:], outcomes[i])
			return
		}
		s.unsettled = nil
	}
}

func (s *sentry) send(ctx context.Context, payload []byte) (err error) {
	if left := time.Until(s.limited); left > 0 {
		return s.postponed(&failure.BrokerRefusal{Request: "further events", Reason: "the project is above its rate or its quota"}, left)
	}
	if s.unsettled == nil || !bytes.Equal(payload, s.unsettled) {
		if s.envelope, err = envelopeOf(payload); err != nil {
			return &connector.RecordError{Cause: err}
		}
		s.unsettled = slices.Clone(payload)
	}
	answer, err := s.post(ctx, s.envelope)
	if err == nil && answer.StatusCode == http.StatusBadRequest {
		// A malformed DSN gets 400 too. The event is at fault only if an envelope without it passes.
		if answer, err = s.post(ctx, []byte("{}\n")); err == nil && answer.StatusCode/100 == 2 {
			return &connector.RecordError{Cause: &failure.RequestRefused{Status: statusText(http.StatusBadRequest)}}
		}
	}
	if isTimeout(err) {
		err = &failure.Unconfirmed{Waited: s.timeout}
	}
	if err != nil {
		return s.postponed(worded(err), 0)
	}
	limit := limitOf(answer)
	s.limited = time.Now().Add(limit)
	switch status := answer.StatusCode; {
	case status/100 == 2 && isPage(answer):
		return s.postponed(&failure.BrokerProtocol{Protocol: "the API of Sentry", Reason: "it answers with a web page, such as that of a login"}, 0)
	case status/100 == 2:
		return nil
	case status == http.StatusBadRequest:
		return s.postponed(&failure.BrokerRefusal{Request: "every event", Reason: "it answers 400, as it does to a malformed DSN"}, 0)
	case status == http.StatusRequestEntityTooLarge:
		return &connector.RecordError{Cause: &failure.RequestRefused{Status: statusText(status)}}
	}
	delay, err := unwanted(answer)
	return s.postponed(err, max(delay, limit))
}

func (s *sentry) post(ctx context.Context, envelope []byte) (*http.Response, error) {
	return s.call(ctx, &http.Request{
		Method: http.MethodPost, URL: s.endpoint, Header: s.header, ContentLength: int64(len(envelope)),
		GetBody: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(envelope)), nil },
	})
}

func (s *sentry) postponed(cause error, delay time.Duration) error {
	return &connector.Postponed{Cause: (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(cause), For: delay}
}

// limitOf returns how long an answer forbids events. X-Sentry-Rate-Limits lists "seconds:categories:…", also with status 200.
func limitOf(answer *http.Response) (limit time.Duration) {
	listed := strings.Join(answer.Header.Values("X-Sentry-Rate-Limits"), ",")
	if listed == "" && answer.StatusCode == http.StatusTooManyRequests {
		if limit = retryAfter(answer.Header, time.Now()); limit == 0 {
			return usualLimit
		}
	}
	for entry := range strings.SplitSeq(listed, ",") {
		delay, rest, _ := strings.Cut(strings.TrimSpace(entry), ":")
		categories, _, _ := strings.Cut(rest, ":")
		ours := slices.ContainsFunc(strings.Split(categories, ";"), func(name string) bool { return name == "error" || name == "default" })
		if seconds, err := strconv.ParseFloat(delay, 64); err == nil && seconds > 0 && (ours || categories == "") {
			limit = max(limit, time.Duration(min(seconds, longestDelay.Seconds())*float64(time.Second)))
		}
	}
	return limit
}

// envelopeOf wraps an event, and gives it the id, time and platform that it lacks.
func envelopeOf(payload []byte) ([]byte, error) {
	var event map[string]json.RawMessage
	if json.Unmarshal(payload, &event) != nil || event == nil {
		return nil, &failure.NotRepresentable{Format: "Sentry", Reason: "an event is one JSON object"}
	}
	var id [16]byte
	rand.Read(id[:])
	for name, value := range map[string]string{"event_id": hex.EncodeToString(id[:]), "timestamp": time.Now().UTC().Format(time.RFC3339Nano), "platform": "other"} {
		if given := string(event[name]); given == "" || given == "null" {
			event[name] = json.RawMessage(`"` + value + `"`)
		}
	}
	var given string
	_ = json.Unmarshal(event["event_id"], &given) // what is no text stays empty
	digits, err := hex.DecodeString(strings.ReplaceAll(given, "-", ""))
	if err != nil || len(digits) != len(id) {
		return nil, &failure.NotRepresentable{Format: "Sentry", Reason: "event_id is not 32 hexadecimal digits"}
	}
	event["event_id"] = fmt.Appendf(nil, `"%x"`, digits)
	var item bytes.Buffer
	encoder := json.NewEncoder(&item)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(event); err != nil || item.Len()-1 > largestEvent {
		return nil, &failure.MessageTooLarge{}
	}
	return fmt.Appendf(nil, "{\"event_id\":%s}\n{\"type\":\"event\",\"length\":%d}\n%s", event["event_id"], item.Len()-1, item.Bytes()), nil
}

// Close has nothing to flush.
func (s *sentry) Close(context.Context) error {
	s.close()
	return nil
}
