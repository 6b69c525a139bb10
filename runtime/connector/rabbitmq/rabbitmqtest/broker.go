package rabbitmqtest

import (
	"crypto/rand"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
	"nervix/runtime/connector/servertest"
)

// Largest is the max_message_size of a broker.
const Largest = 1 << 20

// Broker is one node with the user guest.
type Broker struct {
	*servertest.Server
	Address string

	t           testing.TB
	home        string
	environment []string
}

// Need skips a test if no broker can be had.
func Need(t testing.TB) (home string) {
	if home = os.Getenv("RABBITMQ"); home == "" {
		t.Skip("make rabbitmq installs RabbitMQ and tests against it")
	}
	return home
}

// New starts a broker with further lines of its configuration.
func New(t testing.TB, lines ...string) *Broker {
	b, directory := &Broker{t: t, home: Need(t)}, t.TempDir()
	mapper, mapperPort := servertest.Address(t)
	servertest.New(t, mapper, b.home+"/bin/epmd", "-address", "127.0.0.1", "-port", mapperPort).Start()
	_, nodePort := servertest.Address(t)
	b.Address, _ = servertest.Address(t)
	for name, text := range map[string]string{
		"plugins": "[].", "rabbitmq.conf": strings.Join(append(lines,
			"listeners.tcp.default = "+b.Address, "distribution.listener.interface = 127.0.0.1", "max_message_size = 1048576", ""), "\n"),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(directory, name), []byte(text), 0o600))
	}
	b.environment = []string{
		"PATH=" + b.home + "/bin:/usr/bin:/bin", "HOME=" + directory, "LANG=C.UTF-8", "ERL_EPMD_PORT=" + mapperPort, "ERL_EPMD_ADDRESS=127.0.0.1",
		"RABBITMQ_NODENAME=test@localhost", "RABBITMQ_DIST_PORT=" + nodePort, "RABBITMQ_MNESIA_BASE=" + directory, "RABBITMQ_LOG_BASE=" + directory,
		"RABBITMQ_CONFIG_FILE=" + directory + "/rabbitmq.conf", "RABBITMQ_ENABLED_PLUGINS_FILE=" + directory + "/plugins",
		"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-start_epmd false +sbwt none", "RABBITMQ_CTL_ERL_ARGS=-kernel inet_dist_use_interface {127,0,0,1}",
		"RUNNING_UNDER_SYSTEMD=true", // The script then becomes the broker, so that a kill reaches that.
	}
	b.Server = servertest.New(t, b.Address, b.home+"/lib/rabbitmq/sbin/rabbitmq-server")
	b.Prepare = func(command *exec.Cmd) { command.Env = b.environment }
	b.Ready = func() bool { return b.on(func(*amqp.Channel) error { return nil }) == nil }
	b.Start()
	return b
}

// Control runs rabbitmqctl.
func (b *Broker) Control(arguments ...string) {
	command := exec.Command(b.home+"/lib/rabbitmq/sbin/rabbitmqctl", arguments...)
	command.Env = b.environment
	output, err := command.CombinedOutput()
	require.NoError(b.t, err, "%s", output)
}

// on does some work on a connection of its own.
func (b *Broker) on(work func(*amqp.Channel) error) error {
	conn, err := amqp.Dial("amqp://" + b.Address)
	if err != nil {
		return err
	}
	defer conn.Close()
	channel, err := conn.Channel()
	if err != nil {
		return err
	}
	return work(channel)
}

// Queue is a durable one.
type Queue struct {
	Name string

	t         testing.TB
	broker    *Broker
	arguments amqp.Table
	taken     []connector.Message
}

// Queue declares one with a new name; arguments may be nil.
func (b *Broker) Queue(t testing.TB, arguments amqp.Table) *Queue {
	q := &Queue{Name: rand.Text(), t: t, broker: b, arguments: arguments}
	q.Declare()
	return q
}

func (q *Queue) must(work func(*amqp.Channel) error) { require.NoError(q.t, q.broker.on(work)) }

// Declare makes the queue again, if it is missing. It returns its waiting messages and its consumers.
func (q *Queue) Declare() (state amqp.Queue) {
	q.must(func(c *amqp.Channel) (err error) {
		state, err = c.QueueDeclare(q.Name, true, false, false, false, q.arguments)
		return err
	})
	return state
}

// Bind declares a topic exchange, and leads the messages with a key from it to the queue.
func (q *Queue) Bind(exchange, key string) {
	q.must(func(c *amqp.Channel) error {
		return errors.Join(c.ExchangeDeclare(exchange, amqp.ExchangeTopic, true, false, false, false, nil), c.QueueBind(q.Name, key, exchange, false, nil))
	})
}

// Delete removes the queue with its messages.
func (q *Queue) Delete() {
	q.must(func(c *amqp.Channel) error {
		_, err := c.QueueDelete(q.Name, false, false, false)
		return err
	})
}

// Publish returns when the broker has confirmed the messages. Any goroutine may call it.
func (q *Queue) Publish(messages ...amqp.Publishing) error {
	return q.broker.on(func(c *amqp.Channel) error {
		err, confirms := c.Confirm(false), make([]*amqp.DeferredConfirmation, len(messages))
		for i := 0; i < len(messages) && err == nil; i++ {
			messages[i].DeliveryMode = amqp.Persistent
			confirms[i], err = c.PublishWithDeferredConfirm("", q.Name, false, false, messages[i])
		}
		if err == nil && slices.ContainsFunc(confirms, func(c *amqp.DeferredConfirmation) bool { return !c.Wait() }) {
			return errors.New("a message was not confirmed")
		}
		return err
	})
}

// Send publishes payloads.
func (q *Queue) Send(payloads ...string) error {
	messages := make([]amqp.Publishing, len(payloads))
	for i, payload := range payloads {
		messages[i].Body = []byte(payload)
	}
	return q.Publish(messages...)
}

// Taken empties the queue, and returns all that it has taken so far. Each message must be persistent.
func (q *Queue) Taken() []connector.Message {
	q.must(func(c *amqp.Channel) error {
		for {
			got, found, err := c.Get(q.Name, true)
			if err != nil || !found {
				return err
			}
			require.Equal(q.t, amqp.Persistent, got.DeliveryMode)
			message := connector.Message{Payload: got.Body}
			for name, value := range got.Headers {
				if text, is := value.(string); is {
					message.Headers = append(message.Headers, connector.Header{Name: name, Value: text})
				}
			}
			q.taken = append(q.taken, message)
		}
	})
	return slices.Clone(q.taken)
}

// Payloads is Taken without headers.
func (q *Queue) Payloads() (payloads []string) {
	for _, message := range q.Taken() {
		payloads = append(payloads, string(message.Payload))
	}
	return payloads
}
