package main

import (
	"context"

	paho "github.com/eclipse/paho.mqtt.golang"
	"github.com/redpanda-data/benthos/v4/public/service"
)

// The core of Benthos has no MQTT. This input and output do the least that QoS 0 needs with Eclipse Paho.
func init() {
	spec := service.NewConfigSpec().Fields(service.NewStringField("url"), service.NewStringField("topic"))
	service.MustRegisterInput("mqtt", spec, func(config *service.ParsedConfig, _ *service.Resources) (service.Input, error) {
		end, err := newMQTTEnd(config)
		return &mqttInput{end, make(chan []byte, 1024)}, err
	})
	service.MustRegisterBatchOutput("mqtt", spec,
		func(config *service.ParsedConfig, _ *service.Resources) (service.BatchOutput, service.BatchPolicy, int, error) {
			end, err := newMQTTEnd(config)
			return end, service.BatchPolicy{}, 1, err
		})
}

// mqttEnd is a connection with its topic. It is the output.
type mqttEnd struct {
	client paho.Client
	topic  string
}

func newMQTTEnd(config *service.ParsedConfig) (*mqttEnd, error) {
	url, err := config.FieldString("url")
	if err != nil {
		return nil, err
	}
	topic, err := config.FieldString("topic")
	return &mqttEnd{paho.NewClient(paho.NewClientOptions().AddBroker(url)), topic}, err
}

func finished(token paho.Token) error {
	<-token.Done()
	return token.Error()
}

func (e *mqttEnd) Connect(context.Context) error { return finished(e.client.Connect()) }

func (e *mqttEnd) WriteBatch(_ context.Context, batch service.MessageBatch) error {
	var last paho.Token
	for _, message := range batch {
		payload, err := message.AsBytes()
		if err != nil {
			return err
		}
		last = e.client.Publish(e.topic, 0, false, payload)
	}
	if last == nil {
		return nil
	}
	return finished(last)
}

func (e *mqttEnd) Close(context.Context) error {
	e.client.Disconnect(0)
	return nil
}

type mqttInput struct {
	*mqttEnd
	payloads chan []byte
}

func (i *mqttInput) Connect(ctx context.Context) error {
	if err := i.mqttEnd.Connect(ctx); err != nil {
		return err
	}
	return finished(i.client.Subscribe(i.topic, 0, func(_ paho.Client, message paho.Message) { i.payloads <- message.Payload() }))
}

func (i *mqttInput) Read(ctx context.Context) (*service.Message, service.AckFunc, error) {
	select {
	case payload := <-i.payloads:
		return service.NewMessage(payload), func(context.Context, error) error { return nil }, nil
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	}
}
