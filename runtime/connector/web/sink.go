package web

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// sink sends one request at a time, so that records arrive in order.
type sink struct {
	*link
	plan    *revision.HTTPSink
	emitter string
	framing framing
	// failing are the statuses of fail_on_status.
	failing []int
}

// OpenSink opens the sink of TO HTTP.
func OpenSink(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.HTTPSink)
	if !is {
		return nil, &failure.Internal{Detail: "an HTTP sink has another plan"}
	}
	c, err := newClient(config.Client, "http", "https")
	if err != nil {
		return nil, err
	}
	if c.endpoint.RequestURI() != "/" || c.endpoint.Fragment != "" {
		return nil, c.settings.Invalid("endpoint", "must end behind host and port for an emitter; PATH gives the rest")
	}
	c.transport.DisableCompression = true
	s, mediaType := &sink{link: newLink(c), plan: plan, emitter: config.Emitter}, plan.MediaType
	if s.failing, err = failingStatuses(c); err != nil {
		return nil, err
	}
	switch format := strings.ToLower(c.text("batch_format")); {
	case format != "" && format != "lines" && format != "array":
		return nil, c.settings.Invalid("batch_format", "must be lines or array")
	case plan.MaxMessages == 0:
	case format == "array":
		s.framing = asArray
	default:
		s.framing, mediaType = asLines, "application/x-ndjson"
	}
	if mediaType != "" {
		c.header.Set("Content-Type", mediaType)
	}
	return s, nil
}

func failingStatuses(c *client) (statuses []int, err error) {
	for word := range strings.FieldsSeq(strings.ReplaceAll(c.text("fail_on_status"), ",", " ")) {
		status, err := strconv.Atoi(word)
		if err != nil || status < 400 || status > 599 {
			return nil, c.settings.Invalid("fail_on_status", "must be statuses from 400 to 599, with commas between")
		}
		statuses = append(statuses, status)
	}
	return statuses, nil
}

// Publish stops at the first request that is to be repeated, so that no later record overtakes it.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	for len(messages) > 0 {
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
	for bytes := 0; count < len(messages) && uint64(count) < s.plan.MaxMessages; count++ {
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
		clear(outcomes)
	case len(messages) > 1 && (blamesContent(status) || slices.Contains(s.failing, status)):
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
	answer, err := s.call(ctx, &request)
	if err != nil {
		if isTimeout(err) {
			err = &failure.Unconfirmed{Waited: s.timeout}
		}
		return 0, s.unavailable(worded(err))
	}
	if mayPass(answer.StatusCode) && !slices.Contains(s.failing, answer.StatusCode) {
		delay, err := unwanted(answer)
		return 0, &connector.Postponed{Cause: s.unavailable(err), For: delay}
	}
	return answer.StatusCode, nil
}

func (s *sink) unavailable(cause error) error {
	return (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(cause)
}

// mayPass reports whether a status tells of the server or of the login, and not of the record.
func mayPass(status int) bool {
	switch status {
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusProxyAuthRequired,
		http.StatusRequestTimeout, http.StatusTooEarly, http.StatusTooManyRequests:
		return true
	}
	return status >= http.StatusInternalServerError
}

// blamesContent reports whether a part of a refused body may be taken.
func blamesContent(status int) bool {
	switch status {
	case http.StatusBadRequest, http.StatusConflict, http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity:
		return true
	}
	return false
}

// Close has nothing to flush.
func (s *sink) Close(context.Context) error {
	s.close()
	return nil
}
