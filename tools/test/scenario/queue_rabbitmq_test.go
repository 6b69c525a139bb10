package scenario

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/rabbitmq/rabbitmqtest"
	"nervix/runtime/connector/servertest"
)

// rabbitQueues are those of the page, behind a proxy that plays the outages.
type rabbitQueues struct {
	*servertest.Proxy
	in, out *rabbitmqtest.Queue
}

func (r rabbitQueues) Send(_ string, payloads ...string) error { return r.in.Send(payloads...) }
func (r rabbitQueues) Recorded() []string                      { return r.out.Payloads() }

// names returns the replacements that lead the page to them.
func (r rabbitQueues) names(scheme string) []string {
	return []string{"amqp://localhost:5672", scheme + r.Address, "'readings'", "'" + r.in.Name + "'", "'alarms'", "'" + r.out.Name + "'"}
}

func TestRabbitMQ(t *testing.T) {
	rabbitmqtest.Need(t)
	certs, mount := secured(t)
	secure, _ := servertest.Address(t)
	b := rabbitmqtest.New(t, "listeners.ssl.default = "+secure, "ssl_options.cacertfile = "+certs+"/ca.crt",
		"ssl_options.certfile = "+certs+"/tls.crt", "ssl_options.keyfile = "+certs+"/tls.key")
	queues := func(t *testing.T, address string) rabbitQueues {
		return rabbitQueues{servertest.NewProxy(t, address), b.Queue(t, nil), b.Queue(t, nil)}
	}
	t.Run("while it runs", func(t *testing.T) {
		t.Run("the graph of its page", func(t *testing.T) {
			p, q := begun(t), queues(t, secure)
			startPlant(t, p, "rabbitmq.md", slices.Concat(mount, q.names("amqps://"))...).passesAndSurvives(q, "")
		})
		t.Run("a frozen connection holds the offset of Kafka", func(t *testing.T) {
			p, q, log := begun(t), queues(t, b.Address), startCountingBrokers(t)
			source := fromKafka(log, "RABBITMQ broker QUEUE '"+q.in.Name+"' INSTANCES 2")
			startPlant(t, p, "rabbitmq.nspl", slices.Concat(q.names("amqp://"), source, []string{"NO_ACK", "ACK SEQUENTIAL ACK TIMEOUT 30s"})...).holdsItsOffset(log, q.Proxy, q)
		})
		t.Run("two sources and two paths", func(t *testing.T) { joinsTwoSources(t, begun(t), queues(t, b.Address)) })
		t.Run("programs and instances", func(t *testing.T) {
			p, q := begun(t), queues(t, b.Address)
			reshapes(t, p, q, "", "rabbitmq.nspl", q.names("amqp://")...)
			require.Equal(t, 2, q.in.Declare().Consumers)
		})
	})
	t.Run("kills lose nothing", func(t *testing.T) {
		p, q := begun(t), queues(t, b.Address)
		startPlant(t, p, "rabbitmq.md", q.names("amqp://")...).losesNothing(q, b, func() int { return q.out.Declare().Messages })
	})
}
