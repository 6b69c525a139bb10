package pulsartest

import (
	"bufio"
	"encoding/json"
	"net"
	"slices"
	"sync"
)

// session is one connection.
type session struct {
	*Broker
	// out has room for all that permits and windows let be on its way.
	out       chan []byte
	producers map[json.Number]*topic
	consumers map[json.Number]*consumer
}

func (b *Broker) serve(conn net.Conn) {
	s := &session{b, make(chan []byte, 1<<13), map[json.Number]*topic{}, map[json.Number]*consumer{}}
	var writer sync.WaitGroup
	writer.Go(func() {
		for data := range s.out {
			_, _ = conn.Write(data) // the reader learns of the end
		}
	})
	for from := bufio.NewReader(conn); ; {
		kind, c, entry, err := read(from)
		if err != nil {
			break
		}
		s.handle(kind, c, entry)
	}
	_ = conn.Close() // also twice
	b.mu.Lock()
	for _, c := range s.consumers {
		c.leave()
	}
	b.mu.Unlock()
	close(s.out)
	writer.Wait()
}

func (s *session) say(format string, values ...any) { s.out <- frame(nil, format, values...) }

func (s *session) succeed(c command) {
	s.say(`"type": "SUCCESS", "success": {"request_id": %s}`, c.RequestID)
}

func (s *session) handle(kind string, c command, entry []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch reader := s.consumers[c.ConsumerID]; {
	case kind == "CONNECT" && string(c.AuthData) != s.policy.Token:
		s.say(`"type": "ERROR", "error": {"request_id": 0, "error": "AuthenticationError", "message": %q}`, c.AuthData)
	case kind == "CONNECT":
		s.say(`"type": "CONNECTED", "connected": {"server_version": "stand-in", "protocol_version": 20, "max_message_size": %d}`, Largest)
	case kind == "PING":
		s.say(`"type": "PONG", "pong": {}`)
	case kind == "PARTITIONED_METADATA":
		s.say(`"type": "PARTITIONED_METADATA_RESPONSE", "partitionMetadataResponse": {"request_id": %s, "response": "Success", "partitions": %d}`, c.RequestID, s.policy.Partitions)
	case kind == "LOOKUP": // As a proxy answers, so that the client stays with the address that it has.
		s.say(`"type": "LOOKUP_RESPONSE", "lookupTopicResponse": {"request_id": %s, "response": "Connect", "proxy_through_service_url": true,
			"brokerServiceUrl": "pulsar://%[2]s", "brokerServiceUrlTls": "pulsar+ssl://%[2]s"}`, c.RequestID, s.Address)
	case kind == "PRODUCER":
		s.producers[c.ProducerID] = s.topic(c.Topic)
		s.say(`"type": "PRODUCER_SUCCESS", "producer_success": {"request_id": %s, "producer_name": "p", "last_sequence_id": -1}`, c.RequestID)
	case kind == "SEND":
		s.send(c, entry)
	case kind == "SUBSCRIBE":
		s.subscribe(c)
	case kind == "CLOSE_PRODUCER":
		s.succeed(c)
	case reader == nil:
	case kind == "FLOW":
		reader.permits += c.MessagePermits
		reader.topic.dispatch()
	case kind == "ACK":
		s.acknowledge(reader.subscription, c)
	case kind == "CLOSE_CONSUMER":
		delete(s.consumers, c.ConsumerID)
		reader.leave()
		s.succeed(c)
	}
}

func (s *session) send(c command, entry []byte) {
	if s.policy.Refuse != nil {
		if code := s.policy.Refuse(string(messageOf(entry).Payload)); code != "" {
			s.say(`"type": "SEND_ERROR", "send_error": {"producer_id": %s, "sequence_id": %s, "error": %q, "message": "private"}`, c.ProducerID, c.SequenceID, code)
			return
		}
	}
	t := s.producers[c.ProducerID]
	t.add(entry)
	s.say(`"type": "SEND_RECEIPT", "send_receipt": {"producer_id": %s, "sequence_id": %s, "message_id": {"ledgerId": 1, "entryId": %d}}`, c.ProducerID, c.SequenceID, len(t.entries)-1)
}

func (s *session) subscribe(c command) {
	t := s.topic(c.Topic)
	joined := t.subscriptions[c.Subscription]
	if joined == nil {
		if joined = (&subscription{open: map[int]*consumer{}}); c.InitialPosition != "Earliest" {
			joined.next = len(t.entries)
		}
		t.subscriptions[c.Subscription] = joined
	}
	if len(joined.consumers) > 0 && c.SubType != "Shared" {
		s.say(`"type": "ERROR", "error": {"request_id": %s, "error": "ConsumerBusy", "message": "private"}`, c.RequestID)
		return
	}
	s.consumers[c.ConsumerID] = &consumer{id: c.ConsumerID, name: c.ConsumerName, out: s.out, topic: t, subscription: joined}
	joined.consumers = append(joined.consumers, s.consumers[c.ConsumerID])
	s.succeed(c)
}

// acknowledge ignores parts of a batch, as a broker does by default.
func (s *session) acknowledge(of *subscription, c command) {
	for _, id := range c.MessageID {
		if len(id.AckSet) == 0 {
			delete(of.open, id.EntryID)
			of.again = slices.DeleteFunc(of.again, func(entry int) bool { return entry == id.EntryID })
		}
	}
	if c.RequestID != "" {
		s.say(`"type": "ACK_RESPONSE", "ackResponse": {"consumer_id": %s, "request_id": %s}`, c.ConsumerID, c.RequestID)
	}
}
