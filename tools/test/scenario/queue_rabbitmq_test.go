package scenario

import (
	"slices"
	"strings"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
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
		for _, kind := range []string{"classic", "quorum"} {
			t.Run("the prefetch of a "+kind+" queue follows a change of the graph", func(t *testing.T) {
				q, rows := b.Queue(t, amqp.Table{"x-queue-type": kind}), idRows(0, 10000)
				p := startPairing(t, func(plant) feed {
					return feed{declared: clientAt("RABBITMQ", "amqp://"+b.Address), from: "RABBITMQ source QUEUE '" + q.Name + "'"}
				})
				p.cli("START;")
				p.shows("INGESTOR rows", "ready: true$")
				p.cli(toFiles)
				require.NoError(t, q.Send(rows...))
				p.stages("files", len(rows))
				p.cli("STOP;")
				require.LessOrEqual(t, p.commits(rows), 3)
			})
		}
		t.Run("two sources and two paths", func(t *testing.T) { joinsTwoSources(t, begun(t), queues(t, b.Address)) })
		t.Run("rows choose their routes, and read their properties", func(t *testing.T) {
			p, q := begun(t), queues(t, b.Address)
			between := b.Queue(t, nil)
			between.Bind("plant", "hot.*")
			running := startPlant(t, p, "rabbitmq.md", append(q.names("amqp://"), "INTO readings;", "INTO readings INHERIT ALL SET known = coalesce(metadata.message_id, '-'), "+
				"kind = metadata.type, rank = metadata.priority, sent = metadata.timestamp, again = metadata.redelivered;"+
				"CREATE EMITTER routed FROM readings TO RABBITMQ broker QUEUE unused ENCODE JSON INVOKE write_exchange('plant'), write_routing_key(input.sensor);"+
				"CREATE INGESTOR back FROM RABBITMQ broker QUEUE '"+between.Name+"' DECODE JSON (known STRING, kind STRING OPTIONAL, rank I32, sent DATETIME OPTIONAL, again BOOL) "+
				"INTO returned INHERIT ALL SET route = concat(metadata.exchange, ' ', metadata.routing_key);", "readings WHERE celsius > 90", "returned")...)
			require.NoError(t, q.in.Publish(
				amqp.Publishing{Body: []byte(`{"sensor":"hot.a","celsius":1}`), MessageId: "m", Type: "t", Priority: 3, Timestamp: time.Unix(86400, 0)},
				amqp.Publishing{Body: []byte(`{"sensor":"cold","celsius":2}`)}, amqp.Publishing{Body: []byte(`{"sensor":"hot.b","celsius":3}`)}))
			running.holds(q.Recorded, `{"known":"m","kind":"t","rank":3,"sent":"1970-01-02T00:00:00+00:00","again":false,"route":"plant hot.a"}`,
				`{"known":"-","rank":0,"again":false,"route":"plant hot.b"}`)
			running.until(func() (any, bool) {
				log := p.written()
				return log, strings.Contains(log, "'cold' is bound to no queue")
			})
		})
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
