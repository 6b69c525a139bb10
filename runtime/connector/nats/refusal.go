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
func messageFault(err error, message *nats.Msg, stream func() *jetstream.StreamConfig) error {
	api, is := errors.AsType[*jetstream.APIError](err)
	switch {
	case !is:
	case api.ErrorCode == messageTooLarge || api.ErrorCode == headersTooLarge:
		return (&failure.MessageTooLarge{}).WithCause(err)
	case api.ErrorCode == storeFailed:
		// A full stream gives the same answer as one that could not hold the message even if it were empty.
		if config := stream(); config != nil && config.MaxBytes > 0 && storedSize(message, config.Storage) > config.MaxBytes {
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

// stream asks for the stream of the subject; nil without an answer, or the right to ask.
func (s *sink) stream(ctx context.Context, timeout time.Duration) *jetstream.StreamInfo {
	limit, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	name, err := s.js.StreamNameBySubject(limit, s.subject)
	if err != nil {
		return nil
	}
	stream, err := s.js.Stream(limit, name)
	if err != nil {
		return nil
	}
	return stream.CachedInfo()
}
