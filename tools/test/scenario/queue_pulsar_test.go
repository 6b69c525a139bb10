package scenario

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
	"nervix/runtime/connector/pulsar/pulsartest"
	"nervix/runtime/connector/servertest"
)

// pulsarTopics are those of the page, behind a proxy that plays the outages.
type pulsarTopics struct {
	*servertest.Proxy
	broker *pulsartest.Broker
}

func newPulsarTopics(t *testing.T, certificates string) pulsarTopics {
	broker := pulsartest.Start(t, certificates)
	return pulsarTopics{servertest.NewProxy(t, broker.Address), broker}
}

func (q pulsarTopics) Recorded() (payloads []string) {
	for _, message := range q.broker.Messages("alarms") {
		payloads = append(payloads, string(message.Payload))
	}
	return payloads
}

func (q pulsarTopics) Send(_ string, payloads ...string) error {
	for _, payload := range payloads {
		q.broker.Put("readings", connector.Message{Payload: []byte(payload)})
	}
	return nil
}

// awaits waits until the subscription of the page has not acknowledged a number of messages.
func (q pulsarTopics) awaits(p plant, backlog int) {
	p.t.Helper()
	p.until(func() (any, bool) { got, _ := q.broker.Subscription("readings", "nervix"); return got, got == backlog })
}

func TestPulsar(t *testing.T) {
	const address = "pulsar://localhost:6650"
	t.Run("the graph of its page", func(t *testing.T) {
		certs, mount := secured(t)
		q := newPulsarTopics(t, certs)
		q.broker.Set(pulsartest.Policy{Token: "private"})
		p := withSecret(t, "broker", "private")
		startPlant(t, p, "pulsar.md", append(mount, address, "pulsar+ssl://"+q.Address+"', 'token' = '{{ secret broker }}")...).passesAndSurvives(q, "")
		require.NotContains(t, p.written(), "private")
	})
	t.Run("instances and branches", func(t *testing.T) {
		q := newPulsarTopics(t, "")
		running := startPlant(t, begun(t), "pulsar.md", slices.Concat(bySensor, []string{address, "pulsar://" + q.Address, "SUBSCRIPTION nervix", "SUBSCRIPTION nervix INSTANCES 2"})...)
		running.connected()
		require.NoError(t, q.Send("", alarms(0, 10)...))
		q.awaits(running, 0)
		require.ElementsMatch(t, alarms(0, 10), q.Recorded())
		_, consumers := q.broker.Subscription("readings", "nervix")
		require.ElementsMatch(t, []string{"plant~sensors-0", "plant~sensors-1"}, consumers)
	})
	for mode, held := range map[string]int{"NO_ACK": 0, "ACK SEQUENTIAL ACK TIMEOUT 500ms": 1} {
		t.Run("a frozen broker under "+mode, func(t *testing.T) {
			q := newPulsarTopics(t, "")
			running := startPlant(t, begun(t), "pulsar.md", address, "pulsar://"+q.broker.Address, "TO PULSAR broker TOPIC alarms", "TO PULSAR far TOPIC alarms MODE "+mode,
				"CREATE EMITTER", "CREATE CLIENT far TYPE PULSAR CONFIG {'addr' = 'pulsar://"+q.Address+"'}; CREATE EMITTER")
			require.NoError(t, q.Send("", alarms(0, 1)...))
			running.expect(q, alarms(0, 1))
			q.awaits(running, 0)
			thaw := q.Freeze()
			defer thaw()
			require.NoError(t, q.Send("", alarms(1, 1)...))
			if held > 0 {
				running.shows("EMITTER alarms", "transient error: .*did not confirm", "reconnect backoff: [0-9]")
			}
			q.awaits(running, held)
			require.Equal(t, alarms(0, 1), q.Recorded())
			thaw()
			running.until(func() (any, bool) { got := q.Recorded(); return got, slices.Contains(got, alarms(1, 1)[0]) })
			q.awaits(running, 0)
		})
	}
	t.Run("kills lose nothing", func(t *testing.T) {
		q := newPulsarTopics(t, "")
		startPlant(t, begun(t), "pulsar.md", address, "pulsar://"+q.Address).losesNoAlarm(q, func() {})
	})
}
