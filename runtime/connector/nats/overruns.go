package nats

import (
	"sync"

	"github.com/nats-io/nats.go"

	"nervix/runtime/connector"
)

// overruns counts each message once that the client library has dropped. The library keeps a total for each
// subscription, and tells only of the first drop in a row.
type overruns struct {
	mu      sync.Mutex
	counted map[*nats.Subscription]int
}

// count passes on what a subscription has dropped since the last call.
func (o *overruns) count(subscription *nats.Subscription, backlog *connector.Backlog) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if total, _ := subscription.Dropped(); total > o.counted[subscription] { // an ended one gives -1
		backlog.Drop(total-o.counted[subscription], connector.DropOverrun)
		o.counted[subscription] = total
	}
}
