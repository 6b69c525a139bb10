package main

import (
	"context"
	"errors"

	"github.com/nats-io/nats.go"
	"github.com/redpanda-data/benthos/v4/public/service"
)

// The core of Benthos has no NATS. This input and output do the least that the row needs.
func init() {
	spec := service.NewConfigSpec().Fields(service.NewStringField("url"), service.NewStringField("subject"))
	service.MustRegisterBatchInput("nats", spec, func(config *service.ParsedConfig, _ *service.Resources) (service.BatchInput, error) {
		return newNATSEnd(config, make(chan *nats.Msg, 1<<16))
	})
	service.MustRegisterBatchOutput("nats", spec,
		func(config *service.ParsedConfig, _ *service.Resources) (service.BatchOutput, service.BatchPolicy, int, error) {
			end, err := newNATSEnd(config, nil)
			return end, service.BatchPolicy{}, 1, err
		})
}

const natsBatch = 500

type natsEnd struct {
	url, subject string
	connection   *nats.Conn
	received     chan *nats.Msg // nil for the output
}

func newNATSEnd(config *service.ParsedConfig, received chan *nats.Msg) (*natsEnd, error) {
	url, noURL := config.FieldString("url")
	subject, noSubject := config.FieldString("subject")
	return &natsEnd{url: url, subject: subject, received: received}, errors.Join(noURL, noSubject)
}

func (e *natsEnd) Connect(context.Context) (err error) {
	if e.connection, err = nats.Connect(e.url); err == nil && e.received != nil {
		_, err = e.connection.ChanSubscribe(e.subject, e.received)
	}
	return err
}

func (e *natsEnd) ReadBatch(ctx context.Context) (batch service.MessageBatch, _ service.AckFunc, _ error) {
	select {
	case first := <-e.received:
		batch = append(batch, service.NewMessage(first.Data))
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	}
	for range min(len(e.received), natsBatch-1) {
		batch = append(batch, service.NewMessage((<-e.received).Data))
	}
	return batch, func(context.Context, error) error { return nil }, nil
}

func (e *natsEnd) WriteBatch(_ context.Context, batch service.MessageBatch) error {
	for _, message := range batch {
		payload, err := message.AsBytes()
		if err == nil {
			err = e.connection.Publish(e.subject, payload)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *natsEnd) Close(context.Context) error {
	e.connection.Close()
	return nil
}
