package nats

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"nervix/generated/failure"
)

// Codes of JetStream.
const (
	messageTooLarge jetstream.ErrorCode = 10054
	headersTooLarge jetstream.ErrorCode = 10097
	storeFailed     jetstream.ErrorCode = 10077
)

// streamStates have the status 400 of a bad message, but tell of the stream or its account, which an operator can mend.
var streamStates = []jetstream.ErrorCode{
	10002,                             // the account is at its limit
	10109,                             // the stream is sealed
	10164,                             // another write to the subject is under way
	10172,                             // its counter is broken
	10166, 10168, 10174, 10188, 10205, // it does not allow TTLs, counters, batches or schedules
}

// messageFault returns why JetStream will never store a message; nil for a refusal that can pass. The description of
// an error may repeat a header, so only its code is shown.
func messageFault(err error, message *nats.Msg, stream func() *jetstream.StreamInfo) error {
	api, is := errors.AsType[*jetstream.APIError](err)
	switch {
	case !is:
	case api.ErrorCode == messageTooLarge || api.ErrorCode == headersTooLarge:
		return (&failure.MessageTooLarge{}).WithCause(err)
	case api.ErrorCode == storeFailed:
		// A full stream gives the same answer as one that could not hold the message even if it were empty.
		if info := stream(); info != nil && info.Config.MaxBytes > 0 && storedSize(message, info.Config.Storage) > info.Config.MaxBytes {
			return (&failure.MessageTooLarge{}).WithCause(err)
		}
	case api.Code == http.StatusBadRequest && !slices.Contains(streamStates, api.ErrorCode):
		return &failure.MessageDeclined{Reason: "JetStream error " + strconv.Itoa(int(api.ErrorCode))}
	}
	return nil
}

// storedSize is what a message counts against the limit of its stream.
func storedSize(message *nats.Msg, storage jetstream.StorageType) int64 {
	size := int64((&nats.Msg{Subject: message.Subject, Header: message.Header, Data: message.Data}).Size())
	switch {
	case storage == jetstream.MemoryStorage:
		return size + 16
	case len(message.Header) > 0:
		return size + 34
	}
	return size + 30
}

// streams asks for the streams of subjects, once for each.
type streams struct {
	js      jetstream.JetStream
	timeout time.Duration
	known   map[string]*jetstream.StreamInfo
	// mute tells that a question got no answer, as without the right to ask. No other follows.
	mute bool
}

// of returns nil without a stream or an answer.
func (s *streams) of(ctx context.Context, subject string) *jetstream.StreamInfo {
	if info, asked := s.known[subject]; asked || s.mute {
		return info
	}
	if s.known == nil {
		s.known = map[string]*jetstream.StreamInfo{}
	}
	limit, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	var stream jetstream.Stream
	name, err := s.js.StreamNameBySubject(limit, subject)
	if err == nil {
		stream, err = s.js.Stream(limit, name)
	}
	if s.known[subject], s.mute = nil, err != nil && !errors.Is(err, jetstream.ErrStreamNotFound); err == nil {
		s.known[subject] = stream.CachedInfo()
	}
	return s.known[subject]
}
