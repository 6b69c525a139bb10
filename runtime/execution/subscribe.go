package execution

import (
	"context"
	"time"

	"nervix/generated/revision"
	"nervix/runtime/execution/subscriptions"
	"nervix/runtime/relay"
)

// watchLimit bounds the wait for the other nodes to learn of a subscription.
const watchLimit = 5 * time.Second

// Subscribe attaches a subscriber to a relay. Rows come whenever the domain runs.
func (h *Host) Subscribe(request subscriptions.Request, to subscriptions.Subscriber) (*subscriptions.Subscription, error) {
	ctx, cancel := context.WithTimeout(h.overdue, watchLimit)
	defer cancel()
	s := h.slot(request.Domain)
	defer h.leave(s)
	return s.subscriptions.Add(request, to, h.config.Peers.port.Watch(ctx, request.Domain, request.Relay))
}

// moveSubscriptions brings the subscriptions to the present snapshot.
func (d *Domain) moveSubscriptions() {
	d.subscriptions.Follow(&subscriptions.Run{
		Running: d.revision.Mode == revision.BuildModeRunning, Clock: d.clock, Budget: d.config.Budget,
		Relay: func(name string) (*relay.Relay, *revision.Schema) {
			s := d.Snapshot()
			return d.remoteSubscriptions.of(s, name), relaySchema(s.Revision, name)
		},
	})
}
