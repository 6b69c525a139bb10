package mqtt

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

// formerCounts is the largest INSTANCES whose subscription a resumed session is rid of, unless the node remembers it.
const formerCounts = 64

// sharing is the subject of the warnings about shared subscriptions.
const sharing = "sharing"

// subscriber is what the instances of a source share.
type subscriber struct {
	*dialer
	plan             revision.MQTTSource
	domain, ingestor string
	group            string
	notices          *connector.Notices
	sessions         *connector.Sessions
	// ids has the client id of each instance, which alone uses it; it is empty while the broker must be asked.
	ids []string
	// asked tells for each instance that the broker had no session of release 2.
	asked []bool
	// newcomer tells that no session of the ingestor was remembered, and moved that one has another filter.
	newcomer, moved bool
	// returned are the client ids of sessions that were given up, and are taken again.
	returned []string
	// leaving are the sessions of earlier definitions, one for each leaver.
	leaving []checkpoint.Session
}

func openSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, ok := config.Source.(*revision.MQTTSource)
	if !ok {
		return nil, &failure.Internal{Detail: "an MQTT source has another plan"}
	}
	d, err := newDialer(config.Client, config.Notices)
	if err != nil {
		return nil, err
	}
	if reason := filterFault(plan.Topic); reason != "" {
		return nil, connector.InvalidTopic("MQTT topic", plan.Topic, reason)
	}
	if plan.Instances > 1 && d.clientID != "" && !strings.Contains(d.clientID, connector.InstanceTemplate) {
		return nil, connector.SettingsOf(config.Client).Invalid("client_id", "must contain {{instance}} for INSTANCES above 1")
	}
	s := &subscriber{
		dialer: d, plan: *plan, domain: config.Domain, ingestor: config.Ingestor, notices: config.Notices, sessions: config.Sessions,
		group: identity(config.Domain, config.Ingestor, "group "+d.clientID),
	}
	s.plan.Client, s.plan.Instances = 0, max(plan.Instances, 1) // the index of the client is no part of the subscription
	if err := s.planSessions(); err != nil {
		return nil, err
	}
	return pushed.NewSource(config, pushed.Subscription{
		Instances: len(s.ids), Leavers: len(s.leaving), Keeps: plan.Persistent && plan.QoS > 0, Lossy: plan.QoS == 0,
		Throttles: true, Key: s.plan, Receive: s.receive,
	}), nil
}

// filter returns what each of a number of instances subscribes to. Each number has a group of its own: the
// persistent session of an instance that is gone would go on taking its share of the messages.
func (s *subscriber) filter(instances uint64) string {
	if instances == 1 || strings.HasPrefix(s.plan.Topic, sharePrefix) {
		return s.plan.Topic
	}
	return sharePrefix + s.group + "-" + strconv.FormatUint(instances, 10) + "/" + s.plan.Topic
}

// offered returns the filter of an instance at the broker of a connection; empty for one that has to idle. A broker
// without shared subscriptions takes their filters for ordinary ones, which no message fits.
func (s *subscriber) offered(c *connection, instance int) (string, error) {
	filter := s.filter(s.plan.Instances)
	switch {
	case c.lacks(wildcardsAvailable) && strings.ContainsAny(filter, "+#"):
		return "", refusal("the subscription", wildcardsUnsupported)
	case !strings.HasPrefix(filter, sharePrefix):
	case c.version == version311:
		s.notices.Warn(sharing, "a broker of MQTT 3.1.1 cannot tell whether it has shared subscriptions, and no message has "+
			"shown it yet; without them nothing arrives")
	case !c.lacks(sharingAvailable):
		s.notices.Warn(sharing, "")
	case filter == s.plan.Topic:
		return "", refusal("the subscription", sharingUnsupported)
	default:
		s.notices.Warn(sharing, "the broker has no shared subscriptions, so one instance reads all messages")
		if filter = s.plan.Topic; instance > 0 {
			filter = ""
		}
	}
	return filter, nil
}

// receive implements pushed.Subscription.
func (s *subscriber) receive(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) error {
	if instance >= len(s.ids) {
		return s.retire(ctx, s.leaving[instance-len(s.ids)], inbox, subscribed)
	}
	c, err := s.resume(ctx, instance)
	if err != nil {
		return err
	}
	r := s.newReceiver(c, inbox)
	if r.filter, err = s.offered(c, instance); err != nil {
		return c.close(err)
	}
	s.showExpiry(c)
	before := s.recall(c, s.ids[instance])
	now := checkpoint.Session{ID: before.ID, Retained: s.readsRetained}
	if r.filter != "" {
		now.Filters = []string{r.filter}
	}
	// A subscription is remembered before it is made, and forgotten after it has ended.
	during := checkpoint.Session{ID: before.ID, Filters: slices.Concat(before.Filters, now.Filters)}
	slices.Sort(during.Filters)
	during.Filters = slices.Compact(during.Filters)
	during.Retained = before.Retained && slices.Equal(before.Filters, now.Filters)
	if err := s.remember(r, during); err != nil {
		return c.close(err)
	}
	r.reads = s.readsRetained && instance == 0
	r.fresh = r.reads && !during.Retained
	former := s.former(c, during.Filters)
	if r.filter != "" {
		r.subscribe(r.filter)
	}
	if plain := unshared(r.filter); r.fresh && plain != r.filter {
		r.subscribe(plain) // only some brokers give retained messages to a shared subscription
		former, r.retained = append(former, plain), map[string]bool{}
	}
	r.ending = map[uint16][]string{}
	r.unsubscribe(former)
	stood := false
	err = r.run(ctx, func() error {
		if r.ending = nil; instance == 0 {
			s.tellRemoved(r.ended, before.Filters)
		}
		err := s.remember(r, now)
		if stood = err == nil; stood {
			subscribed()
		}
		return err
	})
	switch {
	case ctx.Err() != nil && stood && r.kept && !s.plan.Persistent:
		s.conclude(ctx, r, before.ID)
	case s.clientID != "" && errors.Is(err, errClosed):
		err = fmt.Errorf("%w, as it also does when another connection takes the same client id", err)
	}
	return err
}

// former returns the subscriptions that a session may have from earlier definitions. They would bring messages twice.
func (s *subscriber) former(c *connection, remembered []string) []string {
	if !c.resumed {
		return nil
	}
	former := slices.Clone(remembered)
	if s.clientID == "" || strings.Contains(s.clientID, connector.InstanceTemplate) {
		for n := range uint64(formerCounts) {
			former = append(former, s.filter(n+1))
		}
	}
	return former
}

func (s *subscriber) showExpiry(c *connection) {
	const subject = "session expiry"
	switch seconds, told := c.told[sessionExpiry]; {
	case !s.plan.Persistent:
	case c.version == version311:
		s.notices.Show(subject, "unknown")
	case !told || seconds == math.MaxUint32:
		s.notices.Show(subject, "never")
	default:
		s.notices.Show(subject, (time.Duration(seconds) * time.Second).String())
	}
}
