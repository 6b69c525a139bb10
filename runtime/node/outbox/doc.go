// Package outbox holds the results of a step until their consumers have taken them, and delivers again what fails.
//
// It owns their order, their offsets, the pins on their branches and their form on disk. It publishes nothing and
// writes nothing: its caller says which write is durable, and takes the rows to their routes. It knows no task.
package outbox
