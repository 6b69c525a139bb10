package main

import (
	"context"
	"errors"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/redpanda-data/benthos/v4/public/service"
)

// underWay is how many messages are delivered and not acknowledged, as with the defaults of Nervix.
const underWay = 2048

// The core of Benthos has no AMQP. This input and output do the least that acknowledged, persistent messages need.
func init() {
	spec := service.NewConfigSpec().Fields(service.NewStringField("url"), service.NewStringField("queue"))
	service.MustRegisterInput("rabbitmq", spec, func(config *service.ParsedConfig, _ *service.Resources) (service.Input, error) {
		end, err := newQueueEnd(config)
		return &queueInput{queueEnd: end}, err
	})
	service.MustRegisterOutput("rabbitmq", spec, func(config *service.ParsedConfig, _ *service.Resources) (service.Output, int, error) {
		end, err := newQueueEnd(config)
		return end, underWay, err
	})
}

// queueEnd is a connection with its queue. It is the output.
type queueEnd struct {
	url, queue string
	conn       *amqp.Connection
	channel    *amqp.Channel
}

func newQueueEnd(config *service.ParsedConfig) (*queueEnd, error) {
	url, err := config.FieldString("url")
	if err != nil {
		return nil, err
	}
	queue, err := config.FieldString("queue")
	return &queueEnd{url: url, queue: queue}, err
}

func (e *queueEnd) Connect(context.Context) (err error) {
	if e.conn, err = amqp.Dial(e.url); err != nil {
		return err
	}
	if e.channel, err = e.conn.Channel(); err != nil {
		return err
	}
	return e.channel.Confirm(false)
}

func (e *queueEnd) Write(_ context.Context, message *service.Message) error {
	payload, err := message.AsBytes()
	if err != nil {
		return err
	}
	confirmation, err := e.channel.PublishWithDeferredConfirm("", e.queue, true, false, amqp.Publishing{DeliveryMode: amqp.Persistent, Body: payload})
	if err == nil && !confirmation.Wait() {
		return errors.New("a message was not confirmed")
	}
	return err
}

func (e *queueEnd) Close(context.Context) error {
	if e.conn == nil {
		return nil
	}
	return e.conn.Close()
}

type queueInput struct {
	*queueEnd
	deliveries <-chan amqp.Delivery
}

func (i *queueInput) Connect(ctx context.Context) (err error) {
	if err = i.queueEnd.Connect(ctx); err == nil {
		err = i.channel.Qos(underWay, 0, false)
	}
	if err == nil {
		i.deliveries, err = i.channel.Consume(i.queue, "", false, false, false, false, nil)
	}
	return err
}

func (i *queueInput) Read(ctx context.Context) (*service.Message, service.AckFunc, error) {
	select {
	case delivery, open := <-i.deliveries:
		if !open {
			return nil, nil, service.ErrNotConnected
		}
		return service.NewMessage(delivery.Body), func(_ context.Context, err error) error {
			if err != nil {
				return delivery.Nack(false, true)
			}
			return delivery.Ack(false)
		}, nil
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	}
}
