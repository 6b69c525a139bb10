// Package rabbitmq is the connector for the queues of RabbitMQ (AMQP 0-9-1).
//
// A source consumes one queue, and package pushed runs it. A sink publishes through the default exchange, and the broker's
// confirmation is its success in every mode. Neither declares anything. README.md lists what the code assumes of a broker.
package rabbitmq
