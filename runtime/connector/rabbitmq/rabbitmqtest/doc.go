// Package rabbitmqtest runs RabbitMQ for a test, and makes, fills and reads its queues.
//
// The variable RABBITMQ names the folder into which conda-forge's rabbitmq-server is installed; `make rabbitmq` sets it.
// A broker takes seconds to start, so the cases of a test share one.
//
// Main types: Broker, Queue.
package rabbitmqtest
