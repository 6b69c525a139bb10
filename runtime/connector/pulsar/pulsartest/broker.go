package pulsartest

import (
	"crypto/tls"
	"encoding/json"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

// Largest is the size of a message that the broker announces.
const Largest = 64 << 10

// Policy is what a test may change about a broker.
type Policy struct {
	// Token is demanded unless it is empty.
	Token string
	// Partitions is their number for every topic.
	Partitions int
	// Refuse gives the error for a message, or none.
	Refuse func(payload string) string
}

// Broker makes topics on demand, and keeps all their messages. A topic may be named without persistent://public/default/.
type Broker struct {
	Address string

	mu     sync.Mutex
	policy Policy
	topics map[string]*topic
}

type topic struct {
	entries       [][]byte
	subscriptions map[string]*subscription
}

type subscription struct {
	consumers []*consumer
	// next is the first entry that nobody has had. Of those before, open has the consumer of each that is not acknowledged, and
	// again those whose consumer has left.
	next, turn int
	open       map[int]*consumer
	again      []int
}

type consumer struct {
	id           json.Number
	name         string
	permits      int
	out          chan<- []byte
	topic        *topic
	subscription *subscription
}

// Start serves until the test ends; with TLS if there is a directory with tls.crt and tls.key.
func Start(t testing.TB, certificates string) *Broker {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	if certificates != "" {
		pair, err := tls.LoadX509KeyPair(certificates+"/tls.crt", certificates+"/tls.key")
		require.NoError(t, err)
		listener = tls.NewListener(listener, &tls.Config{Certificates: []tls.Certificate{pair}})
	}
	b := &Broker{Address: listener.Addr().String(), topics: map[string]*topic{}}
	var running sync.WaitGroup
	running.Go(func() {
		var accepted []net.Conn
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			accepted = append(accepted, conn)
			running.Go(func() { b.serve(conn) })
		}
		for _, conn := range accepted {
			_ = conn.Close() // most are closed
		}
	})
	t.Cleanup(func() {
		require.NoError(t, listener.Close())
		running.Wait()
	})
	return b
}

// Set changes the policy.
func (b *Broker) Set(policy Policy) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.policy = policy
}

// Put publishes messages.
func (b *Broker) Put(name string, messages ...connector.Message) {
	for _, message := range messages {
		b.mu.Lock()
		b.topic(name).add(entryOf(message))
		b.mu.Unlock()
	}
}

// Damage changes the last byte of an entry.
func (b *Broker) Damage(name string, number int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	entry := b.topic(name).entries[number]
	entry[len(entry)-1]++
}

// Truncate removes the last entry, which no consumer has had.
func (b *Broker) Truncate(name string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t := b.topic(name)
	t.entries = t.entries[:len(t.entries)-1]
}

// Messages returns all that a topic has had.
func (b *Broker) Messages(name string) (messages []connector.Message) {
	b.mu.Lock()
	entries := b.topic(name).entries
	b.mu.Unlock()
	for _, entry := range entries {
		messages = append(messages, messageOf(entry))
	}
	return messages
}

// Subscription returns how many entries one has not acknowledged, and the names of its consumers.
func (b *Broker) Subscription(topic, name string) (backlog int, consumers []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t := b.topic(topic)
	s := t.subscriptions[name]
	if s == nil {
		return len(t.entries), nil
	}
	for _, c := range s.consumers {
		consumers = append(consumers, c.name)
	}
	return len(t.entries) - s.next + len(s.open) + len(s.again), consumers
}

func (b *Broker) topic(name string) *topic {
	if name = strings.TrimPrefix(name, "persistent://public/default/"); b.topics[name] == nil {
		b.topics[name] = &topic{subscriptions: map[string]*subscription{}}
	}
	return b.topics[name]
}

func (t *topic) add(entry []byte) {
	t.entries = append(t.entries, entry)
	t.dispatch()
}

// dispatch gives the entries to the consumers in turn, as far as their permits go.
func (t *topic) dispatch() {
	for _, s := range t.subscriptions {
		for idle := 0; idle < len(s.consumers) && (len(s.again) > 0 || s.next < len(t.entries)); s.turn++ {
			c, entry := s.consumers[s.turn%len(s.consumers)], s.next
			if c.permits <= 0 {
				idle++
				continue
			}
			if len(s.again) > 0 {
				entry, s.again = s.again[0], s.again[1:]
			} else {
				s.next++
			}
			s.open[entry], c.permits, idle = c, c.permits-sizeOf(t.entries[entry]), 0
			c.out <- frame(t.entries[entry], `"type": "MESSAGE", "message": {"consumer_id": %s, "message_id": {"ledgerId": 1, "entryId": %d}}`, c.id, entry)
		}
	}
}

func (c *consumer) leave() {
	s := c.subscription
	s.consumers = slices.DeleteFunc(s.consumers, func(other *consumer) bool { return other == c })
	maps.DeleteFunc(s.open, func(entry int, owner *consumer) bool {
		if owner == c {
			s.again = append(s.again, entry)
		}
		return owner == c
	})
	slices.Sort(s.again)
	c.topic.dispatch()
}
