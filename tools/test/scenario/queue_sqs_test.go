package scenario

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/sqs/sqstest"
	"nervix/tools/harness/effort"
)

// sqsQueues are those of the page, behind a proxy that plays the outages.
type sqsQueues struct {
	*servertest.Proxy
	service *sqstest.Service
}

func newSQSQueues(t *testing.T, moto sqstest.Moto, certificates string) sqsQueues {
	service := moto.Start(t, certificates, "readings", "alarms", "alarms.fifo", "failed")
	return sqsQueues{servertest.NewProxy(t, service.Address), service}
}

func (q sqsQueues) Recorded() []string { return q.service.Bodies("alarms") }

func (q sqsQueues) Send(_ string, payloads ...string) error {
	messages := make([]connector.Message, len(payloads))
	for i, payload := range payloads {
		messages[i].Payload = []byte(payload)
	}
	q.service.Put("readings", messages...)
	return nil
}

// at returns the replacement that leads the page to them.
func (q sqsQueues) at(scheme string) []string {
	return []string{"https://sqs.eu-west-1.amazonaws.com", scheme + q.Address}
}

// bySensor are the replacements that give the graph of a page a branch for each sensor.
var bySensor = []string{"CREATE INGESTOR", "CREATE BRANCH by_sensor (sensor STRING) TTL 1h; CREATE INGESTOR", "INTO readings", "INTO readings BRANCHED BY by_sensor"}

// losesNoAlarm ends the server and the connections of a queue in turns, while records flow. revive follows each end.
func (p plant) losesNoAlarm(q queue, revive func()) {
	const each = 100
	kills := effort.Kills(1)
	for round := range 2 * kills {
		before := len(q.Recorded())
		require.NoError(p.t, q.Send("", alarms(round*each, each)...))
		p.until(func() (any, bool) { n := len(q.Recorded()); return n, n > before })
		if round%2 == 0 {
			require.NoError(p.t, p.kill())
			require.NoError(p.t, p.start())
		} else {
			q.Stop()
			q.Start()
		}
	}
	p.until(func() (any, bool) {
		revive()
		got := q.Recorded()
		missing := slices.DeleteFunc(alarms(0, 2*kills*each), func(alarm string) bool { return slices.Contains(got, alarm) })
		return missing, len(missing) == 0
	})
}

func TestSQS(t *testing.T) {
	moto := sqstest.NewMoto(t)
	start := func(t *testing.T, q sqsQueues, pairs ...string) plant {
		return startPlant(t, withSecret(t, "aws", "private"), "sqs.md", append(q.at("http://"), pairs...)...)
	}
	t.Run("the graph of its page", func(t *testing.T) {
		certs, mount := secured(t)
		p, q := withSecret(t, "aws", "private"), newSQSQueues(t, moto, certs)
		startPlant(t, p, "sqs.md", slices.Concat(mount, q.at("https://"))...).passesAndSurvives(q, "")
		require.NotContains(t, p.written(), "private")
	})
	t.Run("programs and instances", func(t *testing.T) {
		q := newSQSQueues(t, moto, "")
		reshapes(t, begun(t), q, "", "rabbitmq.nspl", "TYPE RABBITMQ CONFIG {'addr' = 'amqp://localhost:5672'",
			"TYPE SQS CONFIG {'endpoint' = 'http://"+q.Address+"', 'region' = 'eu-west-1', 'access_key_id' = 'test', 'secret_access_key' = 'test'",
			"FROM RABBITMQ", "FROM SQS", "TO RABBITMQ", "TO SQS", "MODE NO_ACK", "MODE SINGLE")
		require.Len(t, q.service.Calls("SendMessage"), 1)
	})
	t.Run("a stalled batch with a wrong header", func(t *testing.T) {
		q := newSQSQueues(t, moto, "")
		q.service.Refuse(func(call *sqstest.Call, _ *sqstest.Entry) string {
			return map[string]string{"SendMessageBatch": "RequestThrottled"}[call.Operation]
		})
		running := start(t, q, "ENCODE JSON;", "ENCODE JSON INVOKE write_header(input.sensor, 'v') ON MESSAGE ERROR SEND TO failed SET sensor = input.sensor;",
			"CREATE EMITTER", "CREATE RELAY failed (sensor STRING); CREATE EMITTER failed FROM failed TO SQS aws QUEUE failed MODE SINGLE ENCODE JSON; CREATE EMITTER")
		require.NoError(t, q.Send("", alarms(0, 1)[0], `{"sensor":"AWS.s","celsius":99}`, alarms(1, 1)[0]))
		running.shows("EMITTER alarms", "transient error: .*RequestThrottled", "reconnect backoff: [0-9]")
		q.service.Refuse(nil)
		running.expect(q, alarms(0, 2))
		running.holds(func() []string { return q.service.Bodies("failed") }, `{"sensor":"AWS.s"}`)
	})
	for _, group := range []string{"FROM BRANCH", "input.sensor"} {
		t.Run("FIFO GROUP "+group, func(t *testing.T) {
			q := newSQSQueues(t, moto, "")
			running := start(t, q, append([]string{"QUEUE alarms", "QUEUE alarms.fifo FIFO GROUP " + group}, bySensor...)...)
			want := map[string][]string{}
			for n := range 8 {
				sensor := "ab"[n%2 : n%2+1]
				want[sensor] = append(want[sensor], fmt.Sprintf(`{"sensor":%q,"celsius":%d}`, sensor, 100+n/4))
				require.NoError(t, q.Send("", want[sensor][n/2]))
			}
			running.until(func() (any, bool) { got := q.service.Bodies("alarms.fifo"); return got, len(got) == 8 })
			got := map[string][]string{}
			for _, entry := range q.service.Held("alarms.fifo") {
				got[entry.MessageGroupID] = append(got[entry.MessageGroupID], entry.MessageBody)
			}
			require.Len(t, got, 2)
			for name, bodies := range got {
				require.Regexp(t, map[string]string{"FROM BRANCH": "^[0-9a-f]{32}$", "input.sensor": "^[ab]$"}[group], name)
				require.Equal(t, want[strings.Split(bodies[0], `"`)[3]], bodies)
			}
		})
	}
	t.Run("kills lose nothing", func(t *testing.T) {
		q := newSQSQueues(t, moto, "")
		start(t, q).losesNoAlarm(q, func() { q.service.Reveal("readings") })
	})
}
