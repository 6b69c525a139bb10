package redis

import (
	"context"
	"sync"
	"time"

	"github.com/gomodule/redigo/redis"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

// leaveTimeout bounds the wait for messages that the server sent before it learned that a source ends.
const leaveTimeout = 2 * time.Second

type subscriber struct {
	*dialer
	channel string
}

func openSource(config connector.SourceConfig, silence time.Duration) (connector.Source, error) {
	plan, ok := config.Source.(*revision.RedisSource)
	if !ok {
		return nil, &failure.Internal{Detail: "a Redis source has another plan"}
	}
	d, err := newDialer(config.Client, silence, config.Notices)
	if err != nil {
		return nil, err
	}
	s := &subscriber{d, plan.Channel}
	return pushed.NewSource(config, pushed.Subscription{Instances: 1, Lossy: true, Key: plan.Channel, Receive: s.receive}), nil
}

// receive implements pushed.Subscription.
func (s *subscriber) receive(ctx context.Context, _ int, inbox *pushed.Inbox, subscribed func()) error {
	c, err := s.dial(ctx)
	if err != nil {
		return err
	}
	read := make(chan struct{})
	var writer sync.WaitGroup
	defer writer.Wait()
	defer c.cut()
	defer close(read)
	channel := redis.PubSubConn{Conn: c.Conn}
	if err := channel.Subscribe(s.channel); err != nil {
		return err
	}
	writer.Go(func() { s.attend(ctx, channel, c.cut, read) })
	for listens := false; ; {
		switch got := channel.Receive().(type) {
		case redis.Message:
			inbox.Put(ctx, pushed.Message{Payload: got.Data})
		case redis.Subscription:
			if listens = got.Count > 0; !listens {
				return &failure.BrokerRefusal{Request: "to go on", Reason: "the subscription has ended"}
			}
			subscribed()
		case error:
			// A user who may not ping gets a refusal instead of a pong, which shows as well that the server lives.
			if !listens || c.Err() != nil {
				return explain("the subscription", got)
			}
		}
	}
}

// attend pings until the reading is over. At the end of the context it unsubscribes: the answer follows the last
// message. The reader tells of failed writes, because they close the connection.
func (s *subscriber) attend(ctx context.Context, channel redis.PubSubConn, cut func(), read <-chan struct{}) {
	for tick := time.Tick(s.silence / 3); ; {
		select {
		case <-tick:
			_ = channel.Ping("")
		case <-ctx.Done():
			defer time.AfterFunc(leaveTimeout, cut).Stop()
			_ = channel.Unsubscribe()
			<-read
			return
		case <-read:
			return
		}
	}
}
