package nats

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"github.com/nats-io/nats.go"

	"nervix/runtime/connector"
)

const (
	subjectKind = "NATS subject"
	// longestSubject leaves room in the 4 KiB of a control line. A server closes the connection for a longer one.
	longestSubject = 3900
	// reservedReply makes a server refuse a message that has passed the check of its subject.
	reservedReply = "_R_.nervix"
)

// computedFault returns why a row may not publish to a subject, as a predicate; empty when it may.
func computedFault(subject string) string {
	switch {
	case len(subject) > longestSubject:
		return "is longer than 3900 bytes"
	case strings.HasPrefix(subject, "$") && !strings.HasPrefix(subject, "$KV."):
		return "belongs to the server" // such a message could delete a stream
	case strings.ContainsFunc(subject, unicode.IsControl):
		return "holds a control character"
	}
	return subjectFault(subject, false)
}

// denials holds what the server has forbidden on one connection. The client library tells of it on a goroutine of its own.
type denials struct {
	changed chan struct{}

	mu       sync.Mutex
	subjects map[string]error // a refusal that names none counts for all
	last     error
}

func (d *denials) note(_ *nats.Conn, _ *nats.Subscription, err error) {
	if !errors.Is(err, nats.ErrPermissionViolation) {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.last = err; !strings.HasSuffix(err.Error(), "Reply of "+strconv.Quote(reservedReply)) {
		_, quoted, _ := strings.Cut(err.Error(), "Publish to ")
		subject, _ := strconv.Unquote(quoted)
		d.subjects[subject] = err
	}
	select {
	case d.changed <- struct{}{}:
	default:
	}
}

// of returns the refusal of a subject, and the last of any.
func (d *denials) of(subject string) (refusal, last error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return cmp.Or(d.subjects[subject], d.subjects[""]), d.last
}

// flush returns once the denials have all that the server refuses of what was sent. A refusal arrives before the answer to a
// flush, and fails no call.
func (s *sink) flush(ctx context.Context) error {
	limit, cancel := context.WithTimeout(ctx, s.window.Timeout)
	defer cancel()
	err := s.conn.FlushWithContext(limit)
	for err == nil {
		latest := s.forbidden()
		if _, noted := s.denials.of(""); latest == nil || errors.Is(noted, latest) {
			break
		}
		select {
		case <-s.denials.changed:
		case <-limit.Done():
			err = latest
		}
	}
	return err
}

// denied returns the outcome of a message whose subject the server has forbidden; nil for another.
func (s *sink) denied(subject string) error {
	refusal, _ := s.denials.of(subject)
	switch {
	case refusal == nil:
		return nil
	case subject != s.subject:
		refusal = connector.InvalidTopic(subjectKind, subject, "is forbidden to the login")
	}
	return s.unavailable(refusal)
}

// writable reports whether the login may publish to a subject, and whether a stream has it if that is needed.
func (s *sink) writable(ctx context.Context, subject string, streams *streams) bool {
	if s.conn.PublishRequest(subject, reservedReply, nil) != nil || s.flush(ctx) != nil || s.denied(subject) != nil {
		return false
	}
	return streams == nil || streams.of(ctx, subject) != nil
}
