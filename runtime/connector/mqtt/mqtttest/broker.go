package mqtttest

import (
	"context"
	"crypto/rand"
	"net"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/eclipse/paho.golang/paho"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/servertest"
	"nervix/tools/harness/effort"
)

const (
	patience = effort.Patience
	// mark begins the message that tells a recorder that it has read everything.
	mark = "mark "
)

// Broker is a Mosquitto that keeps its sessions over Stop and Start.
type Broker struct {
	*servertest.Server
	// Address is that of the listener under test. The test's own clients have another one, without TLS or login.
	Address string

	t         testing.TB
	own       string
	directory string
	port      string
	topic     string
	recorded  []string
	seen      map[uint16]string // the last payload of each packet identifier
}

// New starts a broker. The lines go into its configuration, behind the listener under test.
func New(t testing.TB, lines ...string) *Broker {
	program := servertest.Find(t, "mosquitto")
	b := &Broker{t: t, directory: t.TempDir()}
	b.Address, b.port = servertest.Address(t)
	b.own, _ = servertest.Address(t)
	b.Configure(lines...)
	b.Server = servertest.New(t, b.Address, program, "-c", filepath.Join(b.directory, "mosquitto.conf"))
	b.Start()
	return b
}

// Configure replaces the lines of New for the next start.
func (b *Broker) Configure(lines ...string) {
	me, err := user.Current()
	require.NoError(b.t, err)
	_, ownPort, _ := net.SplitHostPort(b.own)
	if !slices.ContainsFunc(lines, func(line string) bool { return strings.HasPrefix(line, "allow_anonymous") }) {
		lines = append(slices.Clip(lines), "allow_anonymous true")
	}
	text := strings.Join(slices.Concat([]string{
		"per_listener_settings true", "user " + me.Username, "persistence true", "persistence_location " + b.directory + "/",
		"max_queued_messages 1000000", "set_tcp_nodelay true",
		"listener " + ownPort + " 127.0.0.1", "allow_anonymous true", "listener " + b.port + " 127.0.0.1",
	}, lines), "\n")
	require.NoError(b.t, os.WriteFile(filepath.Join(b.directory, "mosquitto.conf"), []byte(text+"\n"), 0o600))
}

// URL is the addr of a client.
func (b *Broker) URL() string { return "mqtt://" + b.Address }

// Save returns when the broker has written its sessions to the disk, so that they survive Kill.
func (b *Broker) Save() {
	path := filepath.Join(b.directory, "mosquitto.db")
	require.NoError(b.t, os.RemoveAll(path))
	b.Signal(syscall.SIGUSR1)
	require.Eventually(b.t, func() bool { _, err := os.Stat(path); return err == nil }, patience, time.Millisecond)
}

// Forget restarts the broker without its sessions.
func (b *Broker) Forget() {
	b.Stop()
	require.NoError(b.t, os.RemoveAll(filepath.Join(b.directory, "mosquitto.db")))
	b.Start()
}

// Leave makes a persistent session with subscriptions, as another program would.
func (b *Broker) Leave(id string, qos byte, filters ...string) {
	require.NoError(b.t, b.with(paho.ClientConfig{ClientID: id}, func(ctx context.Context, client *paho.Client) (err error) {
		for _, filter := range filters {
			if _, err = client.Subscribe(ctx, &paho.Subscribe{Subscriptions: []paho.SubscribeOptions{{Topic: filter, QoS: qos}}}); err != nil {
				break
			}
		}
		return err
	}))
}

// with runs a function with a connected client. One with an id has a persistent session.
func (b *Broker) with(config paho.ClientConfig, use func(context.Context, *paho.Client) error) (err error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	if config.Conn, err = net.Dial("tcp", b.own); err != nil {
		return err
	}
	config.PacketTimeout = patience
	request := &paho.Connect{ClientID: rand.Text(), CleanStart: true}
	if config.ClientID != "" {
		request = &paho.Connect{ClientID: config.ClientID, Properties: &paho.ConnectProperties{SessionExpiryInterval: new(uint32(3600))}}
	}
	client := paho.NewClient(config)
	if _, err := client.Connect(ctx, request); err != nil {
		return err
	}
	defer func() { _ = client.Disconnect(&paho.Disconnect{}) }() // every request has had its answer
	return use(ctx, client)
}

// Publish returns when the broker has the messages.
func (b *Broker) Publish(messages ...*paho.Publish) error {
	return b.with(paho.ClientConfig{}, func(ctx context.Context, client *paho.Client) error {
		for _, message := range append(slices.Clip(messages), &paho.Publish{Topic: "mqtttest", QoS: 1}) {
			if _, err := client.Publish(ctx, message); err != nil {
				return err
			}
		}
		return nil
	})
}

// Send publishes payloads with QoS 1.
func (b *Broker) Send(topic string, payloads ...string) error {
	messages := make([]*paho.Publish, len(payloads))
	for i, payload := range payloads {
		messages[i] = &paho.Publish{Topic: topic, QoS: 1, Payload: []byte(payload)}
	}
	return b.Publish(messages...)
}

// Retained returns the message that the broker retains for a topic.
func (b *Broker) Retained(topic string) (payload string) {
	got := make(chan string, 1)
	take := func(message paho.PublishReceived) (bool, error) {
		if message.Packet.Retain {
			got <- string(message.Packet.Payload)
		}
		return true, nil
	}
	config := paho.ClientConfig{OnPublishReceived: []func(paho.PublishReceived) (bool, error){take}}
	require.NoError(b.t, b.with(config, func(ctx context.Context, client *paho.Client) error {
		if _, err := client.Subscribe(ctx, &paho.Subscribe{Subscriptions: []paho.SubscribeOptions{{Topic: topic}}}); err != nil {
			return err
		}
		select {
		case payload = <-got:
		case <-ctx.Done():
		}
		return ctx.Err()
	}))
	return payload
}

// Record makes the broker keep the messages of a topic for Recorded. Those of QoS 0 need upgrade_outgoing_qos.
func (b *Broker) Record(topic string) {
	b.topic, b.seen = topic, map[uint16]string{}
	require.NoError(b.t, b.with(paho.ClientConfig{ClientID: "recorder"}, func(ctx context.Context, client *paho.Client) error {
		_, err := client.Subscribe(ctx, &paho.Subscribe{Subscriptions: []paho.SubscribeOptions{{Topic: topic, QoS: 1}}})
		return err
	}))
}

// Recorded returns every payload that the broker has taken for the topic so far, in order.
func (b *Broker) Recorded() []string {
	end, done := mark+rand.Text(), make(chan struct{})
	take := func(got paho.PublishReceived) (bool, error) {
		message := got.Packet
		switch payload := string(message.Payload); {
		case payload == end:
			close(done)
		case strings.HasPrefix(payload, mark):
		case b.seen[message.PacketID] != payload: // else the broker missed an acknowledgement of the recorder
			b.seen[message.PacketID], b.recorded = payload, append(b.recorded, payload)
		}
		return true, nil
	}
	config := paho.ClientConfig{ClientID: "recorder", OnPublishReceived: []func(paho.PublishReceived) (bool, error){take}}
	require.NoError(b.t, b.with(config, func(ctx context.Context, client *paho.Client) error {
		if _, err := client.Publish(ctx, &paho.Publish{Topic: b.topic, QoS: 1, Payload: []byte(end)}); err != nil {
			return err
		}
		select {
		case <-done:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}))
	return slices.Clone(b.recorded)
}
