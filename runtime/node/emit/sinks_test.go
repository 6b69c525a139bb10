package emit

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/node/operator"
)

// marker frames a payload with a mark, and refuses the payload "unfit".
type marker struct{ unready error }

func (m marker) Prepare(context.Context) error { return m.unready }

func (marker) Append(to, payload []byte) ([]byte, error) {
	if string(payload) == "unfit" {
		return nil, errors.New("unfit")
	}
	return append(append(to, '#'), payload...), nil
}

type payloadSink struct {
	connector.Sink
	payloads []string
}

func (s *payloadSink) Publish(_ context.Context, messages []connector.Message, _ []error) {
	for _, message := range messages {
		s.payloads = append(s.payloads, string(message.Payload))
	}
}

func TestFramingSparesTombstonesAndCondemnsOnlyUnfitRecords(t *testing.T) {
	messages := []connector.Message{{Payload: []byte("unfit")}, {Payload: []byte("a")}, {Attributes: &connector.Attributes{Tombstone: true}}, {Payload: []byte("b")}}
	to, outcomes, missing := &payloadSink{}, make([]error, len(messages)), errors.New("no schema")

	(&framedSink{Sink: to, framer: marker{missing}}).Publish(t.Context(), messages, outcomes)
	require.Empty(t, to.payloads)
	require.Equal(t, []error{missing, missing, missing, missing}, outcomes)

	(&framedSink{Sink: to, framer: marker{}}).Publish(t.Context(), messages, outcomes)
	require.Equal(t, []string{"#a", "", "#b"}, to.payloads)
	require.True(t, connector.IsRecordError(outcomes[0]))
	require.Equal(t, []error{nil, nil, nil}, outcomes[1:])
}

type lossySink struct{ payloadSink }

func (s *lossySink) Undelivered() uint64 { return uint64(len(s.payloads)) }

func TestASinkThatOpensLateTellsWhatItHasNotDelivered(t *testing.T) {
	late := &reopeningSink{Opener: operator.Opener[connector.Sink]{
		Client: func() (*revision.Client, error) { return &revision.Client{}, nil },
		With:   func(context.Context, *revision.Client) (connector.Sink, error) { return &lossySink{}, nil },
	}}
	require.Zero(t, undeliveredOf(late))
	late.Publish(t.Context(), make([]connector.Message, 2), make([]error, 2))
	require.EqualValues(t, 2, undeliveredOf(late))
}
