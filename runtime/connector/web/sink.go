package web

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/url"
	"slices"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

// mostRedirects bounds the redirects of one request.
const mostRedirects = 5

// sink sends one request at a time, so that records arrive in order.
type sink struct {
	*link
	plan    *revision.HTTPSink
	emitter string
	framing framing
	chunk   connector.Chunk
	// failing and repeated are the statuses of fail_on_status and retry_on_status.
	failing, repeated []int
}

// OpenSink opens the sink of TO HTTP.
func OpenSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.HTTPSink)
	if !is {
		return nil, &failure.Internal{Detail: "an HTTP sink has another plan"}
	}
	s, err := newSink(config.Client, plan)
	if err != nil {
		return nil, err
	}
	s.emitter, s.notices = config.Emitter, config.Notices
	return s, nil
}

// CheckSink implements connector.Check.
func CheckSink(declared *revision.Client, _ bool) error {
	_, err := newSink(declared, &revision.HTTPSink{})
	return err
}

func newSink(declared *revision.Client, plan *revision.HTTPSink) (*sink, error) {
	var given clientconfig.HTTP
	settings := connector.SettingsOf(declared)
	err := settings.Read(&given)
	if err != nil {
		return nil, err
	}
	c, err := newClient(settings, remote.HTTP("endpoint"), given.Endpoint, &given.RequestGroup, given.Timeout)
	if err != nil {
		return nil, err
	}
	if c.endpoint.RequestURI() != "/" || c.endpoint.Fragment != "" {
		return nil, c.settings.Invalid("endpoint", "must end behind host and port for an emitter or a lookup; PATH gives the rest")
	}
	c.transport.DisableCompression = true
	s, mediaType := &sink{link: newLink(c), plan: plan}, plan.MediaType
	if s.failing, err = c.statuses("fail_on_status", given.FailOnStatus); err != nil {
		return nil, err
	}
	if s.repeated, err = c.statuses("retry_on_status", given.RetryOnStatus); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(s.repeated, s.fails) {
		return nil, c.settings.Invalid("retry_on_status", "has a status that fail_on_status has too")
	}
	switch {
	case plan.MaxMessages == 0:
	case given.BatchFormat == "array":
		s.framing = asArray
	default:
		s.framing, mediaType = asLines, "application/x-ndjson"
	}
	if mediaType != "" && c.header.Get("Content-Type") == "" {
		c.header.Set("Content-Type", mediaType)
	}
	return s, nil
}

// Publish stops at the first request that is to be repeated, so that no later record overtakes it.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	for len(messages) > 0 {
		if err := s.logIn(ctx); err != nil {
			connector.Fill(outcomes, s.unavailable(err))
			return
		}
		count, fits := s.next(messages)
		request, err := s.request(&messages[0])
		if err == nil && !fits {
			err = &failure.MessageTooLarge{}
		}
		if err != nil {
			connector.Fill(outcomes[:count], &connector.RecordError{Cause: err})
		} else if err := s.deliver(ctx, request, messages[:count], outcomes[:count]); err != nil {
			connector.Fill(outcomes[count:], err)
			return
		}
		messages, outcomes = messages[count:], outcomes[count:]
	}
}

// next returns how many of the first records share a request, and whether the first one fits into a BATCH.
func (s *sink) next(messages []connector.Message) (count int, fits bool) {
	if s.plan.MaxMessages == 0 {
		return 1, true
	}
	for bytes, most := 0, s.chunk.Of(len(messages)); count < most && uint64(count) < s.plan.MaxMessages; count++ {
		bytes += len(messages[count].Payload)
		if uint64(s.framing.size(count+1, bytes)) > s.plan.MaxBytes || !sameRequest(&messages[0], &messages[count]) {
			break
		}
	}
	return max(count, 1), count > 0
}

// deliver gives every record of a request an outcome, and returns the one that asks for a repetition. A batch that
// is refused for its content is halved until the records at fault stand alone.
func (s *sink) deliver(ctx context.Context, request *http.Request, messages []connector.Message, outcomes []error) error {
	status, err := s.exchange(ctx, request, messages)
	switch {
	case err != nil:
		connector.Fill(outcomes, err)
		return err
	case status/100 == 2:
		s.chunk.Succeeded(len(messages))
		clear(outcomes)
	case len(messages) > 1 && (blamesContent(status) || s.fails(status)):
		half := len(messages) / 2
		if err := s.deliver(ctx, request, messages[:half], outcomes[:half]); err != nil {
			connector.Fill(outcomes[half:], err)
			return err
		}
		return s.deliver(ctx, request, messages[half:], outcomes[half:])
	default:
		connector.Fill(outcomes, &connector.RecordError{Cause: &failure.RequestRefused{Status: statusText(status)}})
	}
	return nil
}

// exchange sends a request and returns its final status. With an error it is to be sent again.
func (s *sink) exchange(ctx context.Context, bare *http.Request, messages []connector.Message) (status int, err error) {
	request := *bare
	if body := s.framing.join(messages); len(body) > 0 {
		request.ContentLength = int64(len(body))
		request.GetBody = func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(body)), nil }
	}
	answer, err := s.follow(ctx, &request, s.call)
	if err != nil {
		if s.chunk.Failed(len(messages)); isTimeout(err) {
			err = &failure.Unconfirmed{Waited: s.timeout}
		}
		return 0, s.unavailable(worded(err))
	}
	repeats := s.repeats(answer)
	if repeats || answer.StatusCode == http.StatusUnauthorized { // a 403 that fails its record must not cost a token
		repeats = s.expired(answer) || repeats
	}
	if !repeats {
		s.notices.Warn("redirect", "")
		return answer.StatusCode, nil
	}
	switch answer.StatusCode {
	case http.StatusMisdirectedRequest: // another connection may reach the right server (RFC 9110, 15.5.20)
		s.close()
	case http.StatusRequestTimeout, http.StatusRequestEntityTooLarge, http.StatusInternalServerError, http.StatusBadGateway, http.StatusGatewayTimeout:
		s.chunk.Failed(len(messages))
	}
	delay, err := unwanted(answer)
	return 0, &connector.Postponed{Cause: s.unavailable(err), For: delay}
}

// follow makes a call, and the calls that 307 and 308 ask for within the origin. Another origin would get the
// records and the credentials without anybody having named it.
func (s *sink) follow(ctx context.Context, request *http.Request, call func(context.Context, *http.Request) (*http.Response, error)) (*http.Response, error) {
	var detour *http.Response
	for left := mostRedirects; ; left-- {
		answer, err := call(ctx, request)
		// A gateway sends who is not logged in to a page that answers 200 to anything.
		if err == nil && detour != nil && answer.StatusCode/100 == 2 && isPage(answer) {
			s.notices.Warn("redirect", "307 leads to a web page, such as that of a login, so the records wait; if it does take them, name it in PATH")
			return detour, nil
		}
		if err != nil || left == 0 || answer.StatusCode != http.StatusTemporaryRedirect && answer.StatusCode != http.StatusPermanentRedirect {
			return answer, err
		}
		if answer.StatusCode == http.StatusTemporaryRedirect {
			detour = answer
		}
		target, err := request.URL.Parse(answer.Header.Get("Location"))
		if err != nil || origin(target) != origin(s.endpoint) || target.RequestURI() == request.URL.RequestURI() {
			return answer, nil
		}
		moved := *request
		moved.URL = &url.URL{Scheme: s.endpoint.Scheme, Host: s.endpoint.Host, Path: target.Path, RawPath: target.RawPath, RawQuery: escape(target.RawQuery)}
		request = &moved
	}
}

func (s *sink) unavailable(cause error) error {
	return (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(cause)
}

// Close has nothing to flush.
func (s *sink) Close(context.Context) error {
	s.close()
	return nil
}
