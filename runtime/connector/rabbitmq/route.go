package rabbitmq

import (
	"bytes"
	"context"
	"errors"
	"strings"

	amqp "github.com/rabbitmq/amqp091-go"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// exchangeMark tells the place of an exchange from that of a queue.
const exchangeMark = "\x00"

// route is where a message goes. In the default exchange, which has no name, the key names a queue.
type route struct{ exchange, key string }

func (s *sink) route(message *connector.Message) route {
	if message.Attributes == nil {
		return s.own
	}
	return route{message.Attributes.Exchange, message.Topic(s.own.key)}
}

// place names what must exist for a route.
func (r route) place() string {
	if r.exchange == "" {
		return r.key
	}
	return exchangeMark + r.exchange
}

// look fails if a place is missing. It has a channel of its own, because a refusal closes that.
func (s *sink) look(ctx context.Context, place string) error {
	if err := s.connect(ctx); err != nil || s.computed && place == s.own.place() {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, silence)
	defer cancel()
	defer context.AfterFunc(ctx, s.line.cut)()
	name, exchange := strings.CutPrefix(place, exchangeMark)
	missing := &failure.ExternalMissing{Kind: "queue", Name: name}
	channel, err := s.line.conn.Channel()
	if err == nil {
		if exchange {
			missing.Kind, err = "exchange", channel.ExchangeDeclarePassive(name, "", false, false, false, false, nil)
		} else {
			_, err = channel.QueueDeclarePassive(name, false, false, false, false, nil)
		}
		_ = channel.Close() // the answer is there
	}
	switch answer, is := errors.AsType[*amqp.Error](err); {
	case is && answer.Code == amqp.NotFound:
		return missing
	case s.line.IsClosed():
		return explain("the look for the "+missing.Kind, err)
	}
	return nil
}

// returned reports whether the broker has sent a confirmed message back. Returns have no numbers, but they keep the order
// of the publications, and each comes before its confirmation.
func (s *sink) returned(message *connector.Message) bool {
	if s.back == nil && len(s.returns) > 0 {
		s.back = new(<-s.returns)
	}
	if s.back == nil || (route{s.back.Exchange, s.back.RoutingKey}) != s.route(message) || !bytes.Equal(s.back.Body, message.Payload) {
		return false
	}
	sent, _ := s.publishing(message)
	for name, value := range sent.Headers {
		if s.back.Headers[name] != value {
			return false
		}
	}
	s.back = nil
	return true
}

// stray is the refusal of a place that a row has computed. It passes for the fault of the record until judge has seen it,
// so that it stops no other.
type stray struct{ *failure.InvalidTopic }

// unrouted returns the outcome of a message that has reached no queue.
func (s *sink) unrouted(to route) error {
	switch {
	case to == s.own && to.exchange == "":
		if s.filled {
			s.filled = false
			s.config.Notices.Gap(0, queueGone)
		}
		return errNoQueue
	case to == s.own:
		return errUnbound
	case to.exchange == "":
		return &connector.RecordError{Cause: stray{connector.InvalidTopic("queue", to.key, "does not exist")}}
	}
	return &connector.RecordError{Cause: connector.InvalidTopic("routing key", to.key, "is bound to no queue of its exchange")}
}

// refused returns the outcome of a message for which the broker has closed the channel with 403 or 404; nil if no row has chosen the cause.
func (s *sink) refused(to route, reason *amqp.Error) error {
	switch {
	case strings.Contains(reason.Reason, "access to topic") && to != s.own:
		return &connector.RecordError{Cause: connector.InvalidTopic("routing key", to.key, "is forbidden to the login")}
	case to.exchange == s.own.exchange:
		return nil
	case reason.Code == amqp.NotFound:
		return &connector.RecordError{Cause: stray{connector.InvalidTopic("exchange", to.exchange, "does not exist")}}
	}
	return &connector.RecordError{Cause: stray{connector.InvalidTopic("exchange", to.exchange, "is internal, or forbidden to the login")}}
}

// judge lets each stray wait, or blames its row.
func (s *sink) judge(ctx context.Context, messages []connector.Message, outcomes []error) {
	s.strays.Judge(len(messages), func(i int) (string, *error) {
		if failed, is := outcomes[i].(*connector.RecordError); is {
			if refusal, is := failed.Cause.(stray); is {
				outcomes[i] = s.unavailable(refusal.InvalidTopic)
			}
		}
		return s.route(&messages[i]).place(), &outcomes[i]
	}, func(place string) bool { return s.look(ctx, place) == nil })
}
