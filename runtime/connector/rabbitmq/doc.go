// Package rabbitmq is the connector for the queues of RabbitMQ (AMQP 0-9-1).
//
// A source consumes one queue, and package pushed runs it. A sink publishes along the route of each row, and the broker's
// confirmation is its success in every mode. Neither declares anything. README.md lists what the code assumes of a broker.
package rabbitmq
